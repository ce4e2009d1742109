//! Systems on which the owner installs the packages: the programs and agents that hatui looks for, and the commands that bring them.

use super::{Need, Os, install_hint, own_package};
use crate::model::tools::known_agents::{FenceTool, FenceTraits, KnownAgent};
use crate::wire::Argv;
use crate::{Module, ModuleSource};

/// The name of the kernel module among the parts.
pub(crate) const MODULE: &str = "drbd.ko";

/// Where a package of Enterprise Linux comes from, in the order in which they are enabled.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Repository {
    Base,
    HighAvailability,
    Epel,
    ElRepo,
}

const MOUNT_AGENT: &str = KnownAgent::Filesystem.full_name();
const ADDRESS_AGENT: &str = KnownAgent::IpAddr2.full_name();
const DRBD_AGENT: &str = KnownAgent::Drbd.full_name();

/// The programs and agents of a need, as `facts.sh` names them. Those of a vendor's module are unknown.
pub(crate) fn parts(need: Need<'_>) -> Vec<&str> {
    let build = ["dkms", "gcc", "make", "patch"];
    match need {
        Need::Cluster => {
            vec!["corosync", "pacemakerd", "cibadmin", MOUNT_AGENT, ADDRESS_AGENT, "fuser", "drbdadm", DRBD_AGENT]
        }
        Need::Xfs => vec!["mkfs.xfs"],
        Need::Qdevice => vec!["corosync-qdevice"],
        Need::CardMonitor { .. } => vec!["bc", "arping"],
        Need::Sbd => vec!["sbd"],
        Need::FenceAgent(name) => vec![name],
        Need::ToolOf(agent) => match FenceTraits::of(&agent.name).tool {
            Some(FenceTool::Ipmitool) => vec!["ipmitool"],
            Some(FenceTool::Snmp) => vec!["snmpget"],
            Some(FenceTool::SgPersist) => vec!["sg_persist"],
            Some(FenceTool::Virsh | FenceTool::Virtd) | None => Vec::new(),
        },
        Need::Module(Module { source: ModuleSource::Git(..), patch_server: true, .. }) => {
            [&build[..], &["git", "curl"]].concat()
        }
        Need::Module(Module { source: ModuleSource::Git(..), .. }) => [&build[..], &["git", "spatch"]].concat(),
        Need::Module(Module { source: ModuleSource::Tarball(..), .. }) => [&build[..], &["curl", "tar"]].concat(),
        Need::Module(_) => Vec::new(),
    }
}

/// The name of the headers of a kernel among the parts.
pub(crate) fn header_folder(kernel: &str) -> String {
    format!("/lib/modules/{kernel}/build")
}

impl Os {
    /// The commands that install these parts or packages, with their repositories.
    pub(crate) fn install_commands(self, parts: &[&str]) -> String {
        self.install_commands_with_drbd(parts, None)
    }

    /// The commands that install these parts for a version of DRBD; `None`: the latest.
    pub(crate) fn install_commands_with_drbd(self, parts: &[&str], drbd: Option<&str>) -> String {
        let is_drbd_8 = drbd.is_some_and(|version| version.starts_with('8'));
        let found: Vec<_> = parts.iter().map(|part| self.package_of(part, is_drbd_8)).collect();
        let mut names: Vec<&str> = Vec::new();
        for name in found.iter().flat_map(|(_, names)| names.split(' ')) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        let install = |tool| Argv::new(tool).args(["install", "-y"]).args(names.iter().copied()).to_string();
        let needs = |wanted| found.iter().any(|(repository, _)| *repository == wanted);
        match self {
            Self::Debian(_) | Self::Ubuntu(..) => install_hint(&names),
            Self::RedHat(_) | Self::Rebuild(..) => {
                let repositories = [Repository::HighAvailability, Repository::Epel, Repository::ElRepo];
                let enable = repositories.into_iter().filter(|one| needs(*one)).map(|one| self.enable(one));
                enable.chain([install("dnf")]).collect::<Vec<_>>().join(" && ")
            }
            Self::Suse if needs(Repository::HighAvailability) || needs(Repository::ElRepo) => {
                install("zypper") + "  # SLES needs its High Availability extension"
            }
            Self::Suse => install("zypper"),
            Self::Other => format!("install the packages that have: {}", parts.join(", ")),
        }
    }

    /// How a user installs the latest version of a package.
    pub(crate) fn upgrade_hint(self, package: &str) -> String {
        match self {
            Self::Debian(_) | Self::Ubuntu(..) => format!("apt-get update; {}", install_hint(&[package])),
            Self::RedHat(_) | Self::Rebuild(..) if package == "drbd-utils" => "dnf upgrade 'drbd*-utils'".to_owned(),
            Self::RedHat(_) | Self::Rebuild(..) => format!("dnf upgrade {package}"),
            Self::Suse => format!("zypper update {package}"),
            Self::Other => format!("upgrade {package}"),
        }
    }

    /// The packages of a part, with spaces between them. Any other name is that of a package.
    fn package_of(self, part: &str, is_drbd_8: bool) -> (Repository, String) {
        use Repository::{Base, ElRepo, Epel, HighAvailability};
        let (repository, names) = match (part, self) {
            ("virt-install", Self::Debian(_) | Self::Ubuntu(..)) => (Base, "virtinst"),
            ("qemu-img", Self::Debian(_) | Self::Ubuntu(..)) => (Base, "qemu-utils"),
            ("qemu-img", Self::Suse) => (Base, "qemu-tools"),
            ("corosync" | "sbd" | "corosync-qdevice" | "corosync-qnetd", Self::Suse) => (HighAvailability, part),
            // The ciphers of knet are plugins.
            ("corosync", _) => (HighAvailability, "corosync libknet1-plugins-all"),
            ("sbd" | "corosync-qdevice" | "corosync-qnetd", _) => (HighAvailability, part),
            ("pacemakerd" | "cibadmin", _) => (HighAvailability, "pacemaker"),
            (MOUNT_AGENT | ADDRESS_AGENT, _) => (HighAvailability, "resource-agents"),
            ("drbdadm" | DRBD_AGENT | MODULE, Self::Suse) => (HighAvailability, "drbd"),
            ("drbdadm" | DRBD_AGENT, _) => (ElRepo, if is_drbd_8 { "drbd84-utils" } else { "drbd9x-utils" }),
            (MODULE, _) => (ElRepo, if is_drbd_8 { "kmod-drbd84" } else { "kmod-drbd9x" }),
            ("kmod-drbd84" | "kmod-drbd9x", _) => (ElRepo, part),
            _ if FenceTraits::of(part).tool == Some(FenceTool::Virtd) => (HighAvailability, "fence-virt"),
            (_, Self::Suse) if part.starts_with("fence_") => (HighAvailability, "fence-agents"),
            _ if part.starts_with("fence_") => return (HighAvailability, own_package(part)),
            (_, Self::Suse) if part.starts_with("/lib/modules/") => (Base, "kernel-default-devel"),
            _ if part.starts_with("/lib/modules/") => {
                return (Base, format!("kernel-devel-{}", part.split('/').nth(3).unwrap_or_default()));
            }
            ("dkms", _) => (Epel, part),
            ("spatch", _) => (Epel, "coccinelle"),
            ("fuser", _) => (Base, "psmisc"),
            ("mkfs.xfs", _) => (Base, "xfsprogs"),
            ("arping", _) => (Base, "iputils"),
            ("snmpget", Self::Suse) => (Base, "net-snmp"),
            ("snmpget", _) => (Base, "net-snmp-utils"),
            ("sg_persist", _) => (Base, "sg3_utils"),
            _ => (Base, part),
        };
        (repository, names.to_owned())
    }

    /// The command that enables a repository of Enterprise Linux.
    fn enable(self, repository: Repository) -> String {
        match (repository, self) {
            (Repository::HighAvailability, Self::RedHat(release)) => {
                format!("subscription-manager repos --enable rhel-{release}-for-$(uname -m)-highavailability-rpms")
            }
            (Repository::HighAvailability, _) => "dnf config-manager --set-enabled highavailability".to_owned(),
            (Repository::Epel, Self::RedHat(release)) => {
                format!("dnf install -y https://dl.fedoraproject.org/pub/epel/epel-release-latest-{release}.noarch.rpm")
            }
            (Repository::Epel, _) => "dnf install -y epel-release".to_owned(),
            (Repository::ElRepo, Self::RedHat(release) | Self::Rebuild(_, release)) => format!(
                "rpm --import https://www.elrepo.org/RPM-GPG-KEY-v2-elrepo.org && \
                 dnf install -y https://www.elrepo.org/elrepo-release-{release}.el{release}.elrepo.noarch.rpm"
            ),
            (Repository::Base | Repository::ElRepo, _) => String::new(),
        }
    }
}
