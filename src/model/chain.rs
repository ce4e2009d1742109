//! The chain of each service: application → paths → mount → device → DRBD volume, and what the agents refuse.
//!
//! `observe::chains` derives it from a configuration. Findings, the objections to an edit, `why` and the forecast read it.

use super::{DrbdName, Fix, NodeName, ResourceId, Text};

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Chains {
    pub(crate) volumes: Vec<VolumeChain>,
    pub(crate) faults: Vec<AgentFault>,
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
