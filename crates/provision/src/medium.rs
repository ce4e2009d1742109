//! The system on a cloud image or an ISO, before a machine has booted from it.
//!
//! An ISO names its system in its label. A cloud image cannot be read without mounting it, so its file name counts.

use super::facts::Installer;
use super::os::Os;
use super::spec::Spec;
use super::{Facts, Host, Machine, Machines, Probe};

/// The `ID` of each distribution in os-release, which is also in the names of its media, and its title.
const DISTRIBUTIONS: [(&str, &str); 6] = [
    ("debian", "Debian"),
    ("ubuntu", "Ubuntu"),
    ("almalinux", "AlmaLinux"),
    ("rocky", "Rocky Linux"),
    ("centos", "CentOS Stream"),
    ("rhel", "RHEL"),
];

/// A release that has a code name.
struct NamedRelease {
    codename: &'static str,
    system: &'static str,
    version: &'static str,
}

static RELEASES: [NamedRelease; 10] = [
    NamedRelease { codename: "bullseye", system: "debian", version: "11" },
    NamedRelease { codename: "bookworm", system: "debian", version: "12" },
    NamedRelease { codename: "trixie", system: "debian", version: "13" },
    NamedRelease { codename: "focal", system: "ubuntu", version: "20.04" },
    NamedRelease { codename: "jammy", system: "ubuntu", version: "22.04" },
    NamedRelease { codename: "noble", system: "ubuntu", version: "24.04" },
    NamedRelease { codename: "oracular", system: "ubuntu", version: "24.10" },
    NamedRelease { codename: "plucky", system: "ubuntu", version: "25.04" },
    NamedRelease { codename: "questing", system: "ubuntu", version: "25.10" },
    NamedRelease { codename: "resolute", system: "ubuntu", version: "26.04" },
];

/// The system on a medium. The default is an unknown system.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Medium {
    /// `ID` and `VERSION_ID`, as a machine will report them.
    pub(super) system: String,
    pub(super) version: String,
}

impl Medium {
    /// The system that a file name or a label names. The folders of a path do not count.
    pub fn named(name: &str) -> Self {
        let name = name.rsplit('/').next().unwrap_or_default().to_ascii_lowercase();
        Self::by_number(&name).or_else(|| Self::by_codename(&name)).unwrap_or_default()
    }

    fn by_number(name: &str) -> Option<Self> {
        let (system, rest) = DISTRIBUTIONS.iter().find_map(|(id, _)| Some((*id, name.split_once(id)?.1)))?;
        let rest = rest.replace("x86_64", "");
        let release = rest.split(['-', '_', ' ']).find(|part| part.starts_with(|c: char| c.is_ascii_digit()))?;
        // A larger number is a date.
        let mut numbers = release.split('.').map_while(|number| number.parse::<u8>().ok());
        let major = numbers.next()?;
        let version = if system == "ubuntu" { format!("{major}.{:02}", numbers.next()?) } else { major.to_string() };
        Some(Self { system: system.to_owned(), version })
    }

    fn by_codename(name: &str) -> Option<Self> {
        let mut parts = name.split(|c: char| !c.is_ascii_alphabetic());
        let release = parts.find_map(|part| RELEASES.iter().find(|release| release.codename == part))?;
        Some(Self { system: release.system.to_owned(), version: release.version.to_owned() })
    }

    /// The system of a machine that was read.
    pub fn of_machine(machine: &Machine) -> Self {
        Self { system: machine.system.clone(), version: machine.version.clone() }
    }

    /// The system of the nodes: that of the medium for new machines, or else that of a node that was read.
    pub fn of(spec: &Spec, facts: &Facts) -> Self {
        let host = facts.hosts.iter().find_map(Probe::read);
        let medium = spec.machines.as_ref().map(|machines| Self::on_host(machines, host)).filter(Self::is_known);
        medium.or_else(|| facts.nodes.iter().find_map(Probe::read).map(Self::of_machine)).unwrap_or_default()
    }

    /// The system of the image or ISO. What the host has read of an ISO counts more than its name.
    pub(super) fn on_host(machines: &Machines, host: Option<&Host>) -> Self {
        let by_name = Self::named(machines.medium());
        let Some(host) = host else { return by_name };
        let candidates = host.iso_label.as_deref().map(Self::named).into_iter().chain([by_name]);
        let found = candidates.filter(Self::is_known).find(|medium| match host.installer {
            Some(Installer::Debian) => medium.system == "debian",
            Some(Installer::Ubuntu) => medium.system == "ubuntu",
            Some(Installer::Other) | None => true,
        });
        found.unwrap_or_default()
    }

    pub(super) fn is_known(&self) -> bool {
        !self.system.is_empty()
    }

    /// `Ubuntu 24.10`; `None`: unknown.
    pub fn title(&self) -> Option<String> {
        let known = DISTRIBUTIONS.iter().find(|(id, _)| *id == self.system);
        let name = known.map_or(self.system.as_str(), |(_, title)| title);
        self.is_known().then(|| format!("{name} {}", self.version))
    }

    /// `None`: the system is too old.
    pub(super) fn os(&self) -> Option<Os> {
        Os::of_release(&self.system, &self.version)
    }

    /// The name of the release on a mirror: `oracular`.
    pub(super) fn codename(&self) -> Option<&'static str> {
        let release = RELEASES.iter().find(|release| release.system == self.system && release.version == self.version);
        release.map(|release| release.codename)
    }

    /// Where the cloud image with this file name is published.
    pub(super) fn download_url(&self, file: &str) -> Option<String> {
        let version = &self.version;
        let folder = match self.system.as_str() {
            "debian" => format!("cloud.debian.org/images/cloud/{}/latest", self.codename()?),
            "ubuntu" if file.starts_with("ubuntu-") => format!("cloud-images.ubuntu.com/releases/{version}/release"),
            "ubuntu" => format!("cloud-images.ubuntu.com/{}/current", self.codename()?),
            "almalinux" => format!("repo.almalinux.org/almalinux/{version}/cloud/x86_64/images"),
            _ => return None,
        };
        Some(format!("https://{folder}/{file}"))
    }
}

impl Machines {
    /// The ISO or the cloud image, as the cluster file names it.
    pub(super) fn medium(&self) -> &str {
        self.installer.as_ref().unwrap_or(&self.image)
    }
}

/// Whether a volume of a libvirt pool is a supported cloud image, by its name.
pub fn is_image(volume: &str) -> bool {
    let is_iso = volume.rsplit('.').next().is_some_and(|extension| extension.eq_ignore_ascii_case("iso"));
    !is_iso && Medium::named(volume).os().is_some_and(|os| os != Os::Other)
}

/// The architecture of a medium that is not for x86-64, by its label or else by its file name.
pub(super) fn other_architecture(path: &str, label: Option<&str>) -> Option<&'static str> {
    const OTHERS: [&str; 8] = ["arm64", "aarch64", "armhf", "ppc64el", "ppc64le", "riscv64", "s390x", "i386"];
    let name = format!("{} {}", label.unwrap_or_default(), path.rsplit('/').next()?).to_ascii_lowercase();
    let mut parts = name.split(|c: char| !c.is_ascii_alphanumeric()).take_while(|part| *part != "amd64");
    parts.find_map(|part| OTHERS.into_iter().find(|other| *other == part))
}
