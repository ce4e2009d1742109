//! What the agents meet on the nodes. All of it can be missing, and then proves nothing.

use core::net::IpAddr;
use std::collections::{BTreeMap, BTreeSet};

use crate::model::values::ids::{DrbdName, NodeName};
use crate::model::values::text::Text;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct HostFacts {
    pub(crate) volumes: BTreeMap<DrbdName, VolumeFacts>,
    /// Whether `drbdadm` itself has listed the resources, so that there is no other one.
    pub(crate) has_all_volumes: bool,
    /// Whether a node has the module of DRBD 8.
    pub(crate) has_drbd_8: bool,
    pub(crate) mounts: BTreeSet<PresentMount>,
    /// The addresses that belong to a node, and not to a service.
    pub(crate) addresses: BTreeMap<IpAddr, NodeName>,
    pub without_sbd: BTreeSet<NodeName>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct VolumeFacts {
    /// Empty: unknown.
    pub(crate) minors: BTreeSet<u32>,
    pub(crate) disks: BTreeSet<Text>,
    /// `None`: its file was not read.
    pub(crate) allows_two_primaries: Option<bool>,
}

/// A block device that some node has mounted.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PresentMount {
    pub(crate) device: Text,
    pub(crate) directory: Text,
    pub(crate) fstype: Text,
}

/// What the name of a device says about it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DeviceName<'a> {
    DrbdResource(&'a str),
    /// A DRBD device whose resource is unknown.
    Drbd,
    /// A label, a UUID or a link, which can stand for any DRBD device.
    Alias,
    /// A disk or a partition.
    Disk,
    Other,
}

impl HostFacts {
    /// The parameters and meta attributes that only an inspection of the nodes can show as wrong.
    pub const SETTINGS: [&str; 6] = ["ip", "device", "fstype", "promoted-max", "master-max", "clone-max"];

    pub(crate) fn volume(&self, name: &str) -> Option<&VolumeFacts> {
        self.volumes.get(&DrbdName::new(name))
    }

    pub(crate) fn device<'a>(&'a self, path: &'a str) -> DeviceName<'a> {
        const ALIASES: [&str; 6] =
            ["-", "UUID=", "LABEL=", "/dev/disk/by-uuid/", "/dev/disk/by-label/", "/dev/drbd/by-disk/"];
        const DISKS: [&str; 4] = ["/dev/sd", "/dev/vd", "/dev/xvd", "/dev/nvme"];

        if let Some(rest) = path.strip_prefix("/dev/drbd/by-res/") {
            DeviceName::DrbdResource(rest.split('/').next().unwrap_or(rest))
        } else if let Some(minor) = drbd_minor(path) {
            let owner = self.volumes.iter().find(|(_, volume)| volume.minors.contains(&minor));
            owner.map_or(DeviceName::Drbd, |(name, _)| DeviceName::DrbdResource(name))
        } else if ALIASES.iter().any(|start| path.starts_with(start)) {
            DeviceName::Alias
        } else if path.matches('/').count() != 2 {
            DeviceName::Other
        } else if path.starts_with("/dev/drbd_") {
            DeviceName::Alias
        } else if DISKS.iter().any(|start| path.starts_with(start)) {
            DeviceName::Disk
        } else {
            DeviceName::Other
        }
    }

    pub(crate) fn is_same_device(&self, one: &str, other: &str) -> bool {
        one == other
            || (matches!(self.device(one), DeviceName::DrbdResource(_)) && self.device(one) == self.device(other))
    }

    /// Whether this is the name of a DRBD device that no resource has.
    pub(super) fn lacks_device(&self, path: &str) -> bool {
        self.has_all_volumes
            && match self.device(path) {
                DeviceName::DrbdResource(name) => self.volume(name).is_none(),
                DeviceName::Drbd => self.volumes.values().all(|volume| !volume.minors.is_empty()),
                _ => false,
            }
    }
}

fn drbd_minor(path: &str) -> Option<u32> {
    path.strip_prefix("/dev/drbd")?.parse().ok()
}
