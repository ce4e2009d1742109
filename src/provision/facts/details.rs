//! More facts of a machine and of a libvirt host, which only the planner reads.

use core::net::IpAddr;
use std::collections::BTreeMap;

/// More facts of a machine. What could not be read is in [`super::Machine::unread`].
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct MachineDetails {
    /// What is at the paths that the cluster file names.
    pub(in crate::provision) paths: BTreeMap<String, PathContent>,
    /// The metadata on the disks, by the names of the DRBD resources. A missing one is unknown.
    pub(in crate::provision) metadata: BTreeMap<String, CopyMetadata>,
    pub(in crate::provision) fail_counts: Vec<ResourceFailures>,
    /// Whether its processor is emulated.
    pub(in crate::provision) is_emulated: bool,
}

/// What is at a path.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::provision) enum PathContent {
    Missing,
    /// A directory without files.
    Empty,
    /// A directory with files.
    Used,
    /// A mounted file system.
    Mounted,
    /// A mounted file system that is read-only or full.
    Unwritable,
    File,
    Program,
}

/// DRBD's metadata on a disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::provision) struct CopyMetadata {
    /// The current generation of the data.
    pub(in crate::provision) generation: u64,
    /// With DRBD 8.4: the copy is consistent, not Primary, and its bitmap marks nothing for the peer.
    pub(in crate::provision) is_clean: bool,
}

/// The fail count of a resource on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::provision) struct ResourceFailures {
    pub(in crate::provision) node: String,
    pub(in crate::provision) resource: String,
    pub(in crate::provision) count: u32,
}

/// More facts of a libvirt host.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct HostDetails {
    /// The free space of the pool in bytes; `None`: unknown.
    pub(in crate::provision) free: Option<u64>,
    /// By the names of the machines.
    pub(in crate::provision) domains: BTreeMap<String, DomainDetails>,
    /// The files of the disks of machines, each disk from its top file to its last backing file.
    pub(in crate::provision) layers: Vec<DiskLayer>,
}

/// More facts of a virtual machine.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(in crate::provision) struct DomainDetails {
    /// The id of its cluster and its address; `None`: not recorded, as by release 0.1.0.
    pub(in crate::provision) id: Option<String>,
    pub(in crate::provision) address: Option<IpAddr>,
    /// The address that this host has known it by, if none is recorded.
    pub(in crate::provision) known_address: Option<IpAddr>,
    pub(in crate::provision) snapshots: Vec<String>,
}

/// A file that a disk of a virtual machine needs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::provision) struct DiskLayer {
    pub(in crate::provision) domain: String,
    /// `vda`.
    pub(in crate::provision) device: String,
    pub(in crate::provision) path: String,
    pub(in crate::provision) exists: bool,
}

impl super::Host {
    /// Adds the address at which each machine was known, by its public host key.
    pub(crate) fn recall_addresses(&mut self, address_of: impl Fn(&str) -> Option<IpAddr>) {
        for (name, domain) in &self.domains {
            self.details.domains.entry(name.clone()).or_default().known_address = address_of(&domain.host_key);
        }
    }
}
