//! The things that a node can have or lack: programs, files, units, users and the like.

use core::fmt;

use super::known_agents::{FenceSwitch, FenceTraits};
use crate::model::values::text::Text;

/// One thing that a node can have.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Asset {
    pub kind: AssetKind,
    pub name: Text,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum AssetKind {
    Agent,
    Unit,
    Program,
    /// A file whose content is compared too.
    File,
    Path,
    User,
    Group,
    Card,
    /// A route without a gateway to this address.
    Network,
    MountPoint,
    /// The owners of the files below this mount point.
    Owners,
    /// That a path does not exist.
    Absence,
    /// Where an application keeps its data. The name is the question of a `VolumeUser`.
    Data,
    /// What listens, and the rules of the firewall.
    Ports,
    /// Whether this address of another node answers a ping.
    Peer,
    /// An address on one of its cards.
    Address,
    /// The packages, the owners of the other assets, and the files that have changed before this time.
    Trouble,
    /// The lines of a file.
    Content,
    /// The signatures on a disk.
    Signatures,
    /// What Corosync has logged in the last minutes, at any level.
    Log,
    /// The CIBs that Pacemaker has saved.
    SavedCibs,
}

impl fmt::Display for Asset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = &self.name;
        match self.kind {
            AssetKind::Program | AssetKind::File | AssetKind::Path if name.starts_with('/') => f.write_str(name),
            AssetKind::Card => write!(f, "network card {name}"),
            AssetKind::Network => write!(f, "a network for {name}"),
            AssetKind::MountPoint => write!(f, "mount point {name}"),
            AssetKind::Owners => write!(f, "the owners of the files in {name}"),
            AssetKind::Absence => write!(f, "a condition of the unit ({name} must not exist)"),
            kind => write!(f, "{} {name}", kind.keyword()),
        }
    }
}

impl Asset {
    /// The agent or unit behind a name such as `ocf:heartbeat:nginx`; `None`: its class has no file to look for.
    pub fn of_agent(agent: &str) -> Option<Self> {
        const UNIT_TYPES: [&str; 6] = ["service", "socket", "mount", "timer", "path", "target"];
        let (class, name) = agent.split_once(':')?;
        let has_type = name.rsplit_once('.').is_some_and(|(_, end)| UNIT_TYPES.contains(&end));
        Some(match class {
            // Before Pacemaker 2.1, the status has two colons after the class.
            "ocf" | "lsb" => AssetKind::Agent.named(&agent.replace("::", ":")),
            // The plugins of cluster-glue are no programs, and the fencer itself stands in for the watchdog's agent.
            "stonith" if name.starts_with("fence_") && FenceTraits::of(name).switches != FenceSwitch::Watchdog => {
                AssetKind::Agent.named(name)
            }
            "systemd" | "service" if has_type => AssetKind::Unit.named(name),
            "systemd" | "service" => AssetKind::Unit.named(&format!("{name}.service")),
            _ => return None,
        })
    }

    /// The file of an OCF agent.
    pub(crate) fn agent_file(&self) -> Option<Text> {
        let name = self.name.strip_prefix("ocf:").filter(|_| self.kind == AssetKind::Agent)?;
        Some(format!("/usr/lib/ocf/resource.d/{}", name.replacen(':', "/", 1)).into())
    }

    /// A fence agent has no class in its name.
    pub(crate) fn is_resource_agent(&self) -> bool {
        self.kind == AssetKind::Agent && self.name.contains(':')
    }
}

impl AssetKind {
    const ALL: [Self; 21] = [
        Self::Agent,
        Self::Unit,
        Self::Program,
        Self::File,
        Self::Path,
        Self::User,
        Self::Group,
        Self::Card,
        Self::Network,
        Self::MountPoint,
        Self::Owners,
        Self::Absence,
        Self::Data,
        Self::Ports,
        Self::Peer,
        Self::Address,
        Self::Trouble,
        Self::Content,
        Self::Signatures,
        Self::Log,
        Self::SavedCibs,
    ];

    /// Its name for the program on the nodes.
    pub(crate) fn keyword(self) -> &'static str {
        match self {
            Self::Agent => "agent",
            Self::Unit => "unit",
            Self::Program => "program",
            Self::File => "file",
            Self::Path => "path",
            Self::User => "user",
            Self::Group => "group",
            Self::Card => "card",
            Self::Network => "network",
            Self::MountPoint => "mount",
            Self::Owners => "owners",
            Self::Absence => "absence",
            Self::Data => "data",
            Self::Ports => "ports",
            Self::Peer => "peer",
            Self::Address => "address",
            Self::Trouble => "trouble",
            Self::Content => "content",
            Self::Signatures => "signatures",
            Self::Log => "log",
            Self::SavedCibs => "saved_cibs",
        }
    }

    pub(crate) fn from_keyword(keyword: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.keyword() == keyword)
    }

    pub fn named(self, name: &str) -> Asset {
        Asset { kind: self, name: Text::new(name) }
    }
}
