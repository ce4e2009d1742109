//! All that depends on the operating system: what is supported, its images, the names of its packages, and its package tools.

use core::fmt;

use super::{Agent, Machine, Module, ModuleSource};
use crate::wire::Argv;

/// A supported operating system.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Os {
    /// With its release: 12.
    Debian(u32),
    /// With the year and the month of its release: 22 and 4.
    Ubuntu(u32, u32),
}

/// What a machine needs packages for.
#[derive(Debug, Clone, Copy)]
pub(super) enum Need<'a> {
    /// Corosync, Pacemaker, their agents and the tools of DRBD.
    Cluster,
    Xfs,
    Qdevice,
    /// The tools of the agent that monitors a network card. Two packages have `arping`, and exclude each other.
    CardMonitor {
        has_arping: bool,
    },
    Sbd,
    /// A fence agent, by its name: `fence_sbd`.
    FenceAgent(&'a str),
    /// The tool that a fence agent calls.
    ToolOf(&'a Agent),
    /// What brings or builds a module, without the headers of the kernel.
    Module(&'a Module),
}

/// A cloud image.
pub(super) struct Image {
    /// A part of its file name.
    marker: &'static str,
    pub(super) os: Os,
    /// Where it is published.
    pub(super) folder: &'static str,
}

static IMAGES: [Image; 5] = [
    Image { marker: "debian-12", os: Os::Debian(12), folder: "https://cloud.debian.org/images/cloud/bookworm/latest/" },
    Image { marker: "debian-13", os: Os::Debian(13), folder: "https://cloud.debian.org/images/cloud/trixie/latest/" },
    Image { marker: "jammy", os: Os::Ubuntu(22, 4), folder: "https://cloud-images.ubuntu.com/jammy/current/" },
    Image { marker: "noble", os: Os::Ubuntu(24, 4), folder: "https://cloud-images.ubuntu.com/noble/current/" },
    Image { marker: "resolute", os: Os::Ubuntu(26, 4), folder: "https://cloud-images.ubuntu.com/resolute/current/" },
];

/// The packages that a libvirt host needs for an installer.
pub(super) const INSTALLER_PACKAGES: [&str; 2] = ["virtinst", "cpio"];

/// The package of the server for a qdevice.
pub(super) const QNETD_PACKAGE: &str = "corosync-qnetd";

/// The prefixes of the packages that only a cluster needs.
const CLUSTER_PACKAGES: [&str; 6] = ["corosync", "pacemaker", "resource-agents", "fence-", "drbd", "sbd"];

/// The build of DRBD compiles a helper program. gcc only recommends this package, and hatui installs no recommendations.
const LIBC: &str = "libc6-dev";

/// A package that restarts Corosync and Pacemaker by itself, and the file that keeps it from that.
pub(super) struct RestartGuard {
    pub(super) package: &'static str,
    pub(super) path: &'static str,
    pub(super) text: &'static str,
}

pub(super) const RESTART_GUARDS: [RestartGuard; 2] = [
    RestartGuard {
        package: "needrestart",
        path: "/etc/needrestart/conf.d/hatui.conf",
        text: "# Written by hatui. A restart of Corosync or Pacemaker stops services.\n\
               $nrconf{override_rc}->{qr(^(corosync|pacemaker))} = 0;\n",
    },
    RestartGuard {
        package: "unattended-upgrades",
        path: "/etc/apt/apt.conf.d/52hatui",
        text: "// Written by hatui. An upgrade of these packages stops services. Upgrade one node after the other.\n\
               Unattended-Upgrade::Package-Blacklist { \"corosync\"; \"pacemaker\"; \"drbd-utils\"; };\n",
    },
];

impl Image {
    /// The known image with this file name.
    pub(super) fn named(file: &str) -> Option<&'static Self> {
        IMAGES.iter().find(|image| file.contains(image.marker))
    }
}

/// Whether a volume of a libvirt pool is a supported cloud image, by its name.
pub fn is_image(volume: &str) -> bool {
    Image::named(volume).is_some()
}

impl Os {
    /// The system that is assumed until it has been read.
    pub(super) const USUAL: Self = Self::Debian(12);

    /// The fix for any other system.
    pub(super) const SUPPORTED: &str = "install Debian 12 or 13, or Ubuntu 22.04 or later";

    /// The system of a machine; `None`: it is not supported.
    pub(super) fn of(machine: &Machine) -> Option<Self> {
        let mut numbers = machine.version.split('.').map_while(|number| number.parse().ok());
        match (machine.system.as_str(), numbers.next()?) {
            ("debian", release @ (12 | 13)) => Some(Self::Debian(release)),
            ("ubuntu", year @ 22..) => Some(Self::Ubuntu(year, numbers.next().unwrap_or(4))),
            _ => None,
        }
    }

    /// Its `ID` in os-release.
    pub(super) fn id(self) -> &'static str {
        match self {
            Self::Debian(_) => "debian",
            Self::Ubuntu(..) => "ubuntu",
        }
    }

    /// Its `VERSION_ID` in os-release.
    pub(super) fn version(self) -> String {
        match self {
            Self::Debian(release) => release.to_string(),
            Self::Ubuntu(year, month) => format!("{year}.{month:02}"),
        }
    }

    /// Whether hatui is tested on it.
    pub(super) fn is_tested(self) -> bool {
        matches!(self, Self::Debian(_))
    }

    /// The version of the DRBD module in its cloud image; empty: none.
    pub(super) fn module_of_image(self) -> &'static str {
        match self {
            Self::Debian(_) | Self::Ubuntu(26.., _) => "8.4.11",
            Self::Ubuntu(..) => "",
        }
    }

    /// Whether its coccinelle can patch the source of DRBD.
    pub(super) fn builds_from_git(self) -> bool {
        matches!(self, Self::Debian(_))
    }

    /// The packages for a need.
    pub(super) fn packages(self, need: Need<'_>) -> Vec<String> {
        // The agent for file systems needs psmisc, but Debian 12 does not install it.
        let cluster = |agents| vec!["corosync", "pacemaker", "pacemaker-cli-utils", agents, "psmisc", "drbd-utils"];
        let names = match (need, self) {
            (Need::Cluster, Self::Debian(_)) => cluster("resource-agents"),
            (Need::Cluster, Self::Ubuntu(..)) => {
                [cluster("resource-agents-base"), vec!["resource-agents-extra"]].concat()
            }
            (Need::Xfs, _) => vec!["xfsprogs"],
            (Need::Qdevice, _) => vec!["corosync-qdevice"],
            (Need::CardMonitor { has_arping: true }, _) => vec!["bc"],
            (Need::CardMonitor { has_arping: false }, _) => vec!["bc", "iputils-arping"],
            (Need::Sbd, _) => vec!["sbd"],
            (Need::FenceAgent("fence_xvm" | "fence_virt"), _) => vec!["fence-virt"],
            (Need::FenceAgent(_), Self::Ubuntu(24, 4)) => vec!["fence-agents-base", "fence-agents-extra"],
            // All agents together need 1.5 GB there.
            (Need::FenceAgent(name), Self::Ubuntu(24.., _) | Self::Debian(13..)) => {
                return vec![own_package(name)];
            }
            (Need::FenceAgent(_), _) => vec!["fence-agents"],
            (Need::ToolOf(agent), _) if agent.is_ipmi() => vec!["ipmitool"],
            (Need::ToolOf(agent), _) if agent.name.contains("snmp") => vec!["snmp"],
            (Need::ToolOf(agent), _) if agent.name == "fence_scsi" => vec!["sg3-utils"],
            (Need::ToolOf(_), _) => Vec::new(),
            (Need::Module(module), _) => module_packages(module),
        };
        names.into_iter().map(str::to_owned).collect()
    }
}

impl fmt::Display for Os {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = if let Self::Debian(_) = self { "Debian" } else { "Ubuntu" };
        write!(f, "{name} {}", self.version())
    }
}

/// The package of a fence agent, where each has its own. An agent that is another name of one is in the package of that one.
fn own_package(agent: &str) -> String {
    let name = match agent.trim_start_matches("fence_") {
        "ilo" => "ilo2",
        "ilo3_ssh" | "ilo4_ssh" | "ilo5_ssh" => "ilo_ssh",
        "tripplite_snmp" => "apc_snmp",
        "lindypdu" => "lindy_pdu",
        "zvmip" => "zvm",
        "epsr2" => "eps",
        "evacuate" => "compute",
        name => name,
    };
    format!("fence-agents-{}", name.replace('_', "-"))
}

fn module_packages(module: &Module) -> Vec<&str> {
    let build = ["dkms", "gcc", LIBC, "make", "patch", "ca-certificates"];
    match &module.source {
        ModuleSource::Packages(names) => {
            names.iter().map(String::as_str).chain(is_built(module).then_some(LIBC)).collect()
        }
        // A tarball contains the patches that these make.
        ModuleSource::Git(..) => [&build[..], &["git", "coccinelle", "python3"]].concat(),
        ModuleSource::Tarball(..) => [&build[..], &["curl"]].concat(),
    }
}

/// Whether a module is compiled on the node.
pub(super) fn is_built(module: &Module) -> bool {
    match &module.source {
        ModuleSource::Packages(names) => names.iter().any(|name| name.ends_with("dkms")),
        ModuleSource::Git(..) | ModuleSource::Tarball(..) => true,
    }
}

/// The packages with the headers of these kernels, and of all later ones of the flavour of `running`: `linux-headers-cloud-amd64`.
pub(super) fn kernel_headers<'k>(kernels: impl Iterator<Item = &'k str>, running: &str) -> Vec<String> {
    let names = kernels.map(str::to_owned).chain([flavour(running)]);
    names.filter(|name| !name.is_empty()).map(|name| format!("linux-headers-{name}")).collect()
}

/// The fix for a kernel without the DRBD module. The second package brings the module of each later kernel.
pub(super) fn module_hint(kernel: &str) -> String {
    let later = match flavour(kernel).as_str() {
        "generic" => "linux-image-extra-virtual".to_owned(),
        other => format!("linux-modules-extra-{other}"),
    };
    format!("on Ubuntu: {}", install_hint(&[format!("linux-modules-extra-{kernel}"), later]))
}

/// `cloud-amd64` for `6.1.0-18-cloud-amd64`.
fn flavour(kernel: &str) -> String {
    kernel.split('-').skip_while(|part| part.starts_with(|c: char| c.is_ascii_digit())).collect::<Vec<_>>().join("-")
}

/// Whether this is the name of the cluster that the package of Corosync starts.
pub(super) fn is_stock_cluster(name: &str) -> bool {
    name == "debian"
}

/// Whether only a cluster needs a package. Purging others would purge the programs that need them.
pub(super) fn is_cluster_package(name: &str) -> bool {
    CLUSTER_PACKAGES.iter().any(|prefix| name.starts_with(prefix))
}

/// The version of a package without the revision of the distribution.
pub(super) fn upstream_version(version: &str) -> &str {
    version.rsplit_once('-').map_or(version, |(upstream, _)| upstream)
}

/// The command that removes packages with their configuration.
pub(super) fn purge(packages: &[&str]) -> Argv {
    let command = ["DEBIAN_FRONTEND=noninteractive", "apt-get", "-q", "-y", "-o", "DPkg::Lock::Timeout=300", "purge"];
    Argv::new("env").args(command).args(packages.iter().copied())
}

/// How a user installs packages.
pub(crate) fn install_hint(packages: &[impl AsRef<str>]) -> String {
    packages.iter().fold("apt-get install".to_owned(), |line, name| format!("{line} {}", name.as_ref()))
}

/// How a user installs the latest version of a package.
pub(super) fn upgrade_hint(package: &str) -> String {
    format!("apt-get update; {}", install_hint(&[package]))
}

/// How a user removes packages.
pub(super) fn purge_hint(packages: &[&str]) -> String {
    format!("apt-get purge {}", packages.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_names_of_an_agent_are_in_its_package() {
        let packages = |agent| Os::Debian(13).packages(Need::FenceAgent(agent)).concat();
        let agents = ["fence_ilo", "fence_ilo4_ssh", "fence_tripplite_snmp", "fence_vmware_rest"];
        assert_eq!(
            agents.map(packages),
            ["ilo2", "ilo-ssh", "apc-snmp", "vmware-rest"].map(|name| format!("fence-agents-{name}"))
        );
    }

    #[test]
    fn fix_for_a_missing_module_serves_later_kernels_too() {
        assert!(module_hint("6.8.0-51-generic").ends_with("extra-6.8.0-51-generic linux-image-extra-virtual"));
        assert!(module_hint("6.8.0-1017-azure").ends_with("extra-6.8.0-1017-azure linux-modules-extra-azure"));
    }
}
