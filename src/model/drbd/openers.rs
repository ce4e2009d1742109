//! What keeps the DRBD devices of a node open.

use std::collections::BTreeMap;

use crate::model::{DrbdName, NodeName, Text};

/// The openers on each node that was asked, or why they are unknown.
pub(crate) type Openers = BTreeMap<NodeName, Result<Vec<Opener>, Text>>;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Opener {
    pub(crate) resource: DrbdName,
    pub(crate) minor: u32,
    pub(crate) kind: OpenerKind,
    /// The mount point, or the name of the device.
    pub(crate) place: Text,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OpenerKind {
    /// A mount of the whole file system. The agent `Filesystem` unmounts bound subfolders itself.
    Mount,
    /// A device on top of it, such as a logical volume.
    MappedDevice,
}
