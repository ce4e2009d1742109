//! The chain of each service: application → paths → mount → device → DRBD volume, and what the agents refuse.
//!
//! `observe::chains` derives it from a configuration. Findings, the objections to an edit, `why` and the forecast read it.

pub(crate) mod agents;
mod data;
mod facts;
mod hazard;
mod known_data;

use super::{DrbdName, Fix, NodeName, ResourceId, Text};

use agents::HeldThing;
pub(crate) use data::{DataClue, DataLayout, VolumeUser};
pub(crate) use facts::{DeviceName, HostFacts, PresentMount};
pub(crate) use hazard::{Hazard, MissingTie, Omission};
pub(crate) use known_data::known_data_directory;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Chains {
    pub(crate) volumes: Vec<VolumeChain>,
    pub(crate) faults: Vec<AgentFault>,
    pub(crate) hazards: Vec<Hazard>,
    pub(crate) omissions: Vec<Omission>,
    /// The directories of the bind mounts.
    pub(crate) bind_mounts: Vec<Text>,
    pub(crate) holdings: Vec<Holding>,
    pub(crate) program_logs: Vec<ProgramLog>,
    /// The ids of the constraints that DRBD's fence-peer handler has set.
    pub(crate) fence_constraints: Vec<Text>,
}

/// The file to which the program of a primitive logs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ProgramLog {
    pub(crate) primitive: ResourceId,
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
pub(crate) struct Holding {
    pub(crate) primitive: ResourceId,
    pub(crate) claim: HeldThing,
    pub(crate) kills: KilledPrograms,
}

/// The programs that the stop of a mount kills.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum KilledPrograms {
    /// The stop fails while a program uses the mount.
    None,
    OfMount,
    /// Of a bind mount, also those that use other parts of its file system.
    OfFileSystem,
}

impl Chains {
    /// The other primitives that hold the same.
    pub(crate) fn twins<'c>(&'c self, holding: &'c Holding) -> impl Iterator<Item = &'c ResourceId> {
        let alike = self.holdings.iter().filter(|other| other.claim == holding.claim);
        alike.map(|other| &other.primitive).filter(|other| **other != holding.primitive)
    }
}

/// A DRBD resource that Pacemaker promotes, with what uses its devices.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct VolumeChain {
    pub(crate) primitive: ResourceId,
    pub(crate) clone: ResourceId,
    pub(crate) name: Option<DrbdName>,
    pub(crate) holders: Vec<DeviceHolder>,
}

/// A primitive that keeps the DRBD device open while it runs, and whose start needs the Primary.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct DeviceHolder {
    pub(crate) primitive: ResourceId,
    /// The outermost resource around it, or itself.
    pub(crate) service: ResourceId,
    pub(crate) directory: Option<Text>,
    /// Whether mandatory orders put its start after the promotion, and its stop before the demotion.
    pub(crate) is_ordered: bool,
    /// Whether a mandatory colocation keeps it with the promoted instance.
    pub(crate) is_colocated: bool,
    pub(crate) order_flaw: Option<LinkFlaw>,
    pub(crate) colocation_flaw: Option<LinkFlaw>,
}

/// What is wrong with a constraint that exists.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum LinkFlaw {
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
pub(crate) struct AgentFault {
    pub(crate) resource: ResourceId,
    /// `None`: on each node.
    pub(crate) node: Option<NodeName>,
    pub(crate) exit_code: u8,
    /// Whether the monitor of a running instance fails too.
    pub(crate) fails_monitor: bool,
    pub(crate) fails_stop: bool,
    pub(crate) reason: Text,
    pub(crate) fix: Fix,
}
