//! All that depends on the operating system: what is supported, the names of its packages, and its package tools.

mod parts;

pub(super) use parts::{MODULE, header_folder, parts};

use super::{Machine, Module, ModuleSource};
use crate::model::tools::known_agents::{FenceTool, FenceTraits};
use crate::spec::Agent;
use crate::wire::Argv;

/// A supported operating system.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Os {
    /// With its release: 12.
    Debian(u32),
    /// With the year and the month of its release: 22 and 4.
    Ubuntu(u32, u32),
    /// Red Hat Enterprise Linux, with its major release.
    RedHat(u32),
    /// A rebuild of that: its `ID`, and its major release.
    Rebuild(&'static str, u32),
    /// SUSE Linux Enterprise or openSUSE.
    Suse,
    /// Any other Linux with systemd.
    Other,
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

/// The `ID`s of the rebuilds of Red Hat Enterprise Linux.
const REBUILDS: [&str; 3] = ["almalinux", "rocky", "centos"];

/// The configuration of SBD on Debian and Ubuntu, and elsewhere.
const SBD_CONFIGS: [&str; 2] = ["/etc/default/sbd", "/etc/sysconfig/sbd"];

/// The version of DRBD in the kernel itself.
pub(super) const KERNEL_MODULE: &str = "8.4.11";

/// The package of the server for a qdevice.
pub(super) const QNETD_PACKAGE: &str = "corosync-qnetd";

/// The prefixes of the packages that only a cluster needs.
const CLUSTER_PACKAGES: [&str; 6] = ["corosync", "pacemaker", "resource-agents", "fence-", "drbd", "sbd"];

/// The build of DRBD compiles a helper program. gcc only recommends this package, and hatui installs no recommendations.
pub(super) const LIBC: &str = "libc6-dev";

/// A package that restarts Corosync and Pacemaker by itself, and the file that keeps it from that.
pub(super) struct RestartGuard {
    pub(super) package: &'static str,
    pub(super) path: &'static str,
    text: &'static str,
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

/// The servers that Pacemaker runs on a node.
#[derive(Default)]
pub(super) struct Servers {
    pub(super) units: Vec<String>,
    /// How the names of their packages begin.
    pub(super) packages: std::collections::BTreeSet<String>,
}

impl RestartGuard {
    /// The content of its file, on a node with these servers.
    pub(super) fn text(&self, servers: &Servers) -> String {
        let exemptions: String = if self.package == "needrestart" {
            servers.units.iter().map(|unit| exempt_unit(unit)).collect()
        } else {
            servers.packages.iter().map(|package| exempt_package(package)).collect()
        };
        self.text.to_owned() + &exemptions
    }
}

fn exempt_unit(unit: &str) -> String {
    let quote = |c: char| (!c.is_ascii_alphanumeric()).then_some('\\').into_iter().chain([c]);
    let name: String = unit.trim_end_matches(".service").chars().flat_map(quote).collect();
    format!("$nrconf{{override_rc}}->{{qr(^{name}(\\.service)?$)}} = 0;\n")
}

/// The entry is a regular expression for the start of a name.
fn exempt_package(package: &str) -> String {
    let plain = |c: char| if c.is_ascii_alphanumeric() || c == '-' { c } else { '.' };
    format!("Unattended-Upgrade::Package-Blacklist {{ \"{}\"; }};\n", package.chars().map(plain).collect::<String>())
}

impl Os {
    /// The fix for a system that is too old.
    pub(super) const SUPPORTED: &str = "install Debian 12, Ubuntu 22.04, Enterprise Linux 9, or a later release";

    /// The system of a machine; `None`: it is too old, and its `lsblk` cannot list what uses a disk.
    pub(super) fn of(machine: &Machine) -> Option<Self> {
        Self::of_release(&machine.system, &machine.version)
    }

    /// The system with this `ID` and `VERSION_ID` in its os-release; `None`: it is too old.
    pub(super) fn of_release(system: &str, version: &str) -> Option<Self> {
        let mut numbers = version.split('.').map_while(|number| number.parse().ok());
        let rebuild = REBUILDS.into_iter().find(|id| *id == system);
        match (system, numbers.next(), rebuild) {
            ("debian", Some(release @ (12 | 13)), _) => Some(Self::Debian(release)),
            ("ubuntu", Some(year @ 22..), _) => Some(Self::Ubuntu(year, numbers.next().unwrap_or(4))),
            ("rhel", Some(release @ 9..), _) => Some(Self::RedHat(release)),
            (_, Some(release @ 9..), Some(id)) => Some(Self::Rebuild(id, release)),
            ("debian", Some(..12), _) | ("ubuntu" | "rhel", Some(_), _) | (_, Some(_), Some(_)) => None,
            (id, ..) if id.starts_with("opensuse") || id.starts_with("sles") => Some(Self::Suse),
            _ => Some(Self::Other),
        }
    }

    /// The line of kernels that it is released with; `None`: unknown.
    pub(super) fn first_kernel(self) -> Option<&'static str> {
        Some(match self {
            Self::Debian(12) => "6.1",
            Self::Debian(13) => "6.12",
            Self::Ubuntu(22, 4) => "5.15",
            Self::Ubuntu(24, 4) => "6.8",
            Self::Ubuntu(24, 10) => "6.11",
            Self::Ubuntu(25, 4) => "6.14",
            Self::Ubuntu(25, 10) => "6.17",
            Self::Ubuntu(26, 4) => "7.0",
            _ => return None,
        })
    }

    /// The version of drbd-utils in its archive; `None`: unknown.
    pub(super) fn drbd_tools(self) -> Option<&'static str> {
        match self {
            Self::Ubuntu(22, 4) => Some("9.15.0"),
            Self::Debian(_) | Self::Ubuntu(24 | 25, _) => Some("9.22.0"),
            _ => None,
        }
    }

    /// Whether hatui is tested on it, and not only on an imitation.
    pub(super) fn is_tested(self) -> bool {
        matches!(self, Self::Debian(_))
    }

    /// Whether hatui installs packages there. Elsewhere the owner does.
    pub(super) fn installs(self) -> bool {
        matches!(self, Self::Debian(_) | Self::Ubuntu(..))
    }

    /// The version of the DRBD module in its cloud image; empty: none.
    pub(super) fn module_of_image(self) -> &'static str {
        if self.installs() && !self.has_extra_modules() { KERNEL_MODULE } else { "" }
    }

    /// Whether the DRBD module of a kernel is in a package of its own.
    fn has_extra_modules(self) -> bool {
        matches!(self, Self::Ubuntu(year, month) if (year, month) < (25, 10))
    }

    /// The packages that bring the DRBD module of the running kernel, and that of each later one. Empty: it needs none.
    pub(super) fn extra_modules(self, machine: &Machine) -> Vec<String> {
        let own = format!("linux-modules-extra-{}", machine.kernel);
        // Else the module is from another source.
        if !self.has_extra_modules() || !(machine.drbd.module.is_empty() || machine.packages.contains_key(&own)) {
            return Vec::new();
        }
        let installed = |prefix: &str| machine.packages.keys().find_map(|name| name.strip_prefix(prefix));
        let later = match flavour(&machine.kernel).as_str() {
            // The kernel of a server installation has the modules.
            "generic" if installed("linux-image-generic").is_some() => None,
            // A newer line of kernels has a suffix: `-hwe-24.04`.
            "generic" | "" => {
                let lines = machine.packages.keys().filter_map(|name| name.strip_prefix("linux-image-virtual"));
                Some(format!("linux-image-extra-virtual{}", lines.max().unwrap_or_default()))
            }
            other => Some(format!("linux-modules-extra-{other}")),
        };
        (!machine.kernel.is_empty()).then_some(own).into_iter().chain(later).collect()
    }

    /// The log file of Corosync; `None`: no folder is known to exist, and Corosync does not start without its file.
    pub(super) fn corosync_log(self) -> Option<&'static str> {
        match self {
            Self::Debian(_) | Self::Ubuntu(..) => Some("/var/log/corosync/corosync.log"),
            Self::RedHat(_) | Self::Rebuild(..) | Self::Suse => Some("/var/log/cluster/corosync.log"),
            Self::Other => None,
        }
    }

    /// Whether its coccinelle can patch the source of DRBD.
    pub(super) fn has_usable_coccinelle(self) -> bool {
        !matches!(self, Self::Ubuntu(..))
    }

    /// The packages for a need, where hatui installs them.
    pub(super) fn packages(self, need: Need<'_>) -> Vec<String> {
        // The agent for file systems needs psmisc, but Debian 12 does not install it.
        let cluster = |agents| vec!["corosync", "pacemaker", "pacemaker-cli-utils", agents, "psmisc", "drbd-utils"];
        let names = match (need, self) {
            (Need::Cluster, Self::Ubuntu(..)) => {
                [cluster("resource-agents-base"), vec!["resource-agents-extra"]].concat()
            }
            (Need::Cluster, _) => cluster("resource-agents"),
            (Need::Xfs, _) => vec!["xfsprogs"],
            (Need::Qdevice, _) => vec!["corosync-qdevice"],
            (Need::CardMonitor { has_arping: true }, _) => vec!["bc"],
            (Need::CardMonitor { has_arping: false }, _) => vec!["bc", "iputils-arping"],
            (Need::Sbd, _) => vec!["sbd"],
            (Need::FenceAgent(name), _) if FenceTraits::of(name).tool == Some(FenceTool::Virtd) => vec!["fence-virt"],
            // All agents together need 1.5 GB there.
            (Need::FenceAgent(name), Self::Ubuntu(24.., _) | Self::Debian(13..)) => {
                return vec![own_package(name)];
            }
            (Need::FenceAgent(_), _) => vec!["fence-agents"],
            (Need::ToolOf(agent), _) => match FenceTraits::of(&agent.name).tool {
                Some(FenceTool::Ipmitool) => vec!["ipmitool"],
                Some(FenceTool::Snmp) => vec!["snmp"],
                Some(FenceTool::SgPersist) => vec!["sg3-utils"],
                Some(FenceTool::Virsh | FenceTool::Virtd) | None => Vec::new(),
            },
            (Need::Module(module), _) => module_packages(self, module),
        };
        names.into_iter().map(str::to_owned).collect()
    }
}

impl Machine {
    /// Its system. One that is too old is refused by the checks.
    pub(super) fn os(&self) -> Os {
        Os::of(self).unwrap_or(Os::Other)
    }

    /// The file that its SBD reads.
    pub(super) fn sbd_config(&self) -> &'static str {
        let [debian, usual] = SBD_CONFIGS;
        let is_like_debian = self.os() == Os::Other && self.files.contains_key(debian);
        if self.os().installs() || is_like_debian { debian } else { usual }
    }
}

/// The package of a fence agent, where each has its own. An agent that is another name of one is in the package of that one.
fn own_package(agent: &str) -> String {
    let name = FenceTraits::of(agent).package.unwrap_or(agent.trim_start_matches("fence_"));
    format!("fence-agents-{}", name.replace('_', "-"))
}

/// The packages with which a build gets its patch for the kernel: from coccinelle, or from the server of LINBIT.
pub(super) const PATCH_TOOLS: [&str; 3] = ["coccinelle", "python3", "curl"];

fn module_packages(os: Os, module: &Module) -> Vec<&str> {
    let build = ["dkms", "gcc", LIBC, "make", "patch", "ca-certificates"];
    let mut names: Vec<&str> = match &module.source {
        ModuleSource::Packages(names) => {
            names.iter().map(String::as_str).chain(is_built(module).then_some(LIBC)).collect()
        }
        ModuleSource::Git(..) => [&build[..], &["git"]].concat(),
        ModuleSource::Tarball(..) => [&build[..], &["curl"]].concat(),
    };
    if !matches!(module.source, ModuleSource::Packages(_)) {
        // The build prefers any coccinelle to the server, so an unusable one is installed only as the last resort.
        names.extend((os.has_usable_coccinelle() || !module.patch_server).then_some("coccinelle"));
        names.push("python3");
    }
    names.extend((module.patch_server && is_built(module) && !names.contains(&"curl")).then_some("curl"));
    names
}

/// The packages that a module needs on any system.
pub(super) fn possible_module_packages(module: &Module) -> Vec<String> {
    Os::Other.packages(Need::Module(module))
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
pub fn install_hint(packages: &[impl AsRef<str>]) -> String {
    packages.iter().fold("apt-get install".to_owned(), |line, name| format!("{line} {}", name.as_ref()))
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
    fn module_of_ubuntu_serves_later_kernels_too() {
        let extra = |version: &str, kernel: &str, module: &str, installed: &[&str]| {
            let mut machine = Machine { system: "ubuntu".to_owned(), ..Machine::default() };
            [machine.version, machine.kernel, machine.drbd.module] = [version, kernel, module].map(str::to_owned);
            machine.packages = installed.iter().map(|name| ((*name).to_owned(), String::new())).collect();
            machine.os().extra_modules(&machine).join(" ")
        };
        let (kernel, own) = ("6.8.0-51-generic", "linux-modules-extra-6.8.0-51-generic");
        assert_eq!(extra("24.04", kernel, "", &[]), format!("{own} linux-image-extra-virtual"));
        assert_eq!(extra("24.04", kernel, "8.4.11", &[own]), format!("{own} linux-image-extra-virtual"));
        assert_eq!(extra("24.04", kernel, "8.4.11", &[own, "linux-image-generic"]), own);
        assert!(extra("22.04", kernel, "", &["linux-image-virtual-hwe-22.04"]).ends_with("extra-virtual-hwe-22.04"));
        assert!(extra("24.04", "6.8.0-1017-azure", "", &[]).ends_with("1017-azure linux-modules-extra-azure"));
        assert_eq!([extra("24.04", kernel, "9.3.3", &[]), extra("26.04", kernel, "", &[])], [""; 2]);
    }

    #[test]
    fn needrestart_leaves_out_the_units_of_services() {
        let text = RESTART_GUARDS[0]
            .text(&Servers { units: vec!["postgresql@16-main.service".to_owned()], ..Servers::default() });
        assert!(text.ends_with("{qr(^postgresql\\@16\\-main(\\.service)?$)} = 0;\n"), "{text}");
    }
}
