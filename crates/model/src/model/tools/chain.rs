//! The chain of each service: application → paths → mount → device → DRBD volume, and what the agents refuse.
//!
//! `observe::chains` derives it from a configuration. Findings, the objections to an edit, `why` and the forecast read it.

pub mod agents;
mod data;
mod facts;
mod hazard;
mod known_data;

use crate::model::values::fixes::Fix;
use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;

use agents::HeldThing;
pub use data::DataLayout;
pub(crate) use data::{DataClue, VolumeUser};
pub use facts::HostFacts;
pub(crate) use facts::{DeviceName, PresentMount};
pub(crate) use hazard::UnsafeSetting;
pub use hazard::{Hazard, MissingTie, Omission};
pub use known_data::known_data_directory;
use std::collections::BTreeMap;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Chains {
    pub volumes: Vec<VolumeChain>,
    pub faults: Vec<AgentFault>,
    pub hazards: Vec<Hazard>,
    pub omissions: Vec<Omission>,
    /// The directories of the bind mounts.
    pub bind_mounts: Vec<Text>,
    pub holdings: Vec<Holding>,
    /// The primitive that provides each block device, or else the one that mounts it.
    pub devices: BTreeMap<Text, ResourceId>,
    pub program_logs: Vec<ProgramLog>,
    /// The ids of the constraints that DRBD's fence-peer handler has set.
    pub fence_constraints: Vec<Text>,
}

/// The file to which the program of a primitive logs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProgramLog {
    pub primitive: ResourceId,
    /// The newest counts. One that ends with a slash stands for the logs in that folder.
    pub(crate) paths: Vec<String>,
    /// The setting in `configuration` that names a further one. Both can be empty.
    pub(crate) key: &'static str,
    pub(crate) configuration: String,
    /// The user of the program.
    pub(crate) user: Text,
}

/// What a primitive holds while it runs, and its stop removes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Holding {
    pub primitive: ResourceId,
    pub claim: HeldThing,
    pub kills: KilledPrograms,
}

/// The programs that the stop of a mount kills.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KilledPrograms {
    /// The stop fails while a program uses the mount.
    None,
    OfMount,
    /// Of a bind mount, also those that use other parts of its file system.
    OfFileSystem,
}

impl Chains {
    /// The other primitives that hold the same.
    pub fn twins<'c>(&'c self, holding: &'c Holding) -> impl Iterator<Item = &'c ResourceId> {
        let alike = self.holdings.iter().filter(|other| other.claim == holding.claim);
        alike.map(|other| &other.primitive).filter(|other| **other != holding.primitive)
    }
}

/// A DRBD resource that Pacemaker promotes, with what uses its devices.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VolumeChain {
    pub primitive: ResourceId,
    pub clone: ResourceId,
    pub name: Option<DrbdName>,
    pub holders: Vec<DeviceHolder>,
}

/// A primitive that keeps the DRBD device open while it runs, and whose start needs the Primary.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeviceHolder {
    pub primitive: ResourceId,
    /// The outermost resource around it, or itself.
    pub service: ResourceId,
    pub directory: Option<Text>,
    /// Whether mandatory orders put its start after the promotion, and its stop before the demotion.
    pub is_ordered: bool,
    /// Whether a mandatory colocation keeps it with the promoted instance.
    pub is_colocated: bool,
    pub order_flaw: Option<LinkFlaw>,
    pub colocation_flaw: Option<LinkFlaw>,
}

/// What is wrong with a constraint that exists.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LinkFlaw {
    Optional {
        id: Text,
        has_score: bool,
    },
    /// This constraint has the opposite direction, role or score.
    Contrary(Text),
    /// The start waits for the promotion, but the demotion does not wait for the stop.
    OnlyForStart,
}

impl DeviceHolder {
    pub(crate) fn is_tied(&self) -> bool {
        self.is_ordered && self.is_colocated
    }
}

/// A configuration with which the start of a primitive must fail.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AgentFault {
    pub resource: ResourceId,
    /// `None`: on each node.
    pub node: Option<NodeName>,
    pub exit_code: u8,
    /// Whether the monitor of a running instance fails too.
    pub fails_monitor: bool,
    pub fails_stop: bool,
    pub reason: Text,
    pub fix: Fix,
}
