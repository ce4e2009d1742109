//! What keeps the DRBD devices and the file systems of a node open.

use core::fmt;
use std::collections::{BTreeMap, BTreeSet};

use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;

/// The openers on each node that was asked, or why they are unknown.
pub type Openers = BTreeMap<NodeName, Result<NodeOpeners, Text>>;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeOpeners {
    pub devices: Vec<Opener>,
    /// The programs that use a file system, or why they are unknown.
    pub programs: Result<Vec<OpenProgram>, Text>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Opener {
    pub resource: DrbdName,
    pub minor: u32,
    pub kind: OpenerKind,
    /// The mount point, or the name of the device or the program.
    pub place: Text,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OpenerKind {
    /// A mount of the whole file system. The agent `Filesystem` unmounts bound subfolders itself.
    Mount,
    /// A device on top of it, such as a logical volume.
    MappedDevice,
    /// A program that no resource has started.
    Program,
}

/// A process with an open file, its working directory or its executable on a mount.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OpenProgram {
    pub(crate) pid: u32,
    pub name: Text,
    /// The mount point.
    pub place: Text,
    /// Whether it only uses the file system of which the mount binds a part.
    pub is_below: bool,
    pub owner: ProgramOwner,
}

/// Whose stop ends a process.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProgramOwner {
    Resource(ResourceId),
    /// Pacemaker has started it, and it has overwritten the name of its resource.
    SomeResource,
    Outside,
}

impl NodeOpeners {
    /// Whether a forecast by an earlier reading is outdated. Processes of the services come and go, and so do process ids.
    pub fn differs_from(&self, earlier: &Self) -> bool {
        let before = earlier.outside_programs().unwrap_or_default();
        self.devices != earlier.devices || self.outside_programs().is_some_and(|now| now != before)
    }

    fn outside_programs(&self) -> Option<BTreeSet<[&Text; 2]>> {
        let outside = self.programs.as_ref().ok()?.iter().filter(|program| program.owner == ProgramOwner::Outside);
        Some(outside.map(|program| [&program.name, &program.place]).collect())
    }
}

impl fmt::Display for OpenProgram {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} (pid {})", self.name, self.pid)
    }
}
