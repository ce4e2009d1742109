//! What a stop and a start need to know of the CIB of one node.

use std::collections::{BTreeMap, BTreeSet};

use super::StoredDatabase;
use crate::model::tools::fencing::fence_setup::FenceSetup;
use crate::model::tools::outage::survival::{DisabledUnits, Survival};
use crate::model::tools::pacemaker::config::HANDLER_PREFIX;
use crate::model::tools::pacemaker::placement_rules::TicketRule;
use crate::model::values::ids::{CibVersion, DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::Stamp;

/// The cluster option that shows that hatui has set `stop-all-resources`.
pub const STOP_MARK: &str = "hatui-stopped";

/// Pacemaker's option that stops all resources.
pub const STOP_OPTION: &str = "stop-all-resources";

/// The id of that option where provisioning set it, up to release 0.2.0.
pub const PROVISIONING_STOP_ID: &str = "hatui-provision-apply";

/// What a CIB says about a stop of all services.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct StopMarks {
    pub stops_all: bool,
    pub is_marked: bool,
    pub has_provisioning_stop: bool,
}

impl StopMarks {
    /// Whether the services are stopped, and not by hatui.
    pub fn is_by_operator(self) -> bool {
        self.stops_all && !self.is_marked && !self.has_provisioning_stop
    }
}

/// Ends the id of the rule that hatui puts into the handler's constraint, which lasts until the next resync.
pub const FORCED_MARK: &str = "-forced";

/// The only name that the handler's constraint allows while hatui keeps a volume down. No node has it.
pub const HELD: &str = "hatui-held";

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct StoredCib {
    pub version: CibVersion,
    /// When Pacemaker last wrote it, by the clock of this node: at each change, and at each start.
    pub written: Option<Stamp>,
    /// A hash of each element of the configuration, except those that Pacemaker, DRBD and hatui set for themselves.
    pub elements: BTreeSet<u64>,
    pub has_resources: bool,
    /// Without Remote nodes.
    pub members: BTreeMap<NodeName, StoredMember>,
    pub stop: StopMarks,
    pub survival: Option<Survival>,
    /// What a start without some nodes has disabled.
    pub disabled_units: DisabledUnits,
    pub is_in_maintenance: bool,
    pub ignores_quorum: bool,
    pub fencing: FenceSetup,
    /// `stonith-timeout`.
    pub fencing_timeout: Option<Text>,
    pub drbd: BTreeMap<DrbdName, ManagedDrbd>,
    /// By their primitives.
    pub databases: BTreeMap<ResourceId, StoredDatabase>,
    pub agent_attributes: Vec<AgentAttribute>,
    pub tickets: Vec<TicketRule>,
    /// Grants are part of the status, which Pacemaker does not write to the disk.
    pub granted_tickets: BTreeSet<Text>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredMember {
    pub id: Text,
    pub is_in_standby: bool,
    pub is_in_maintenance: bool,
}

/// A node attribute that an agent sets once it runs, with its value on a sound node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AgentAttribute {
    pub primitive: ResourceId,
    pub name: String,
    pub value: usize,
    /// How long Pacemaker holds a new value back.
    pub delay_ms: u64,
}

/// A DRBD resource under Pacemaker.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ManagedDrbd {
    pub primitive: ResourceId,
    pub clone: ResourceId,
    /// The top-level resources that constraints tie to it, also through others.
    pub dependents: BTreeSet<ResourceId>,
    pub handler_constraint: Option<HandlerConstraint>,
}

/// The constraint by which DRBD's fence handler allows a promotion only on some nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HandlerConstraint {
    pub role: Text,
    pub(crate) allowed: Vec<NodeName>,
    pub(crate) is_forced: bool,
}

pub fn handler_constraint_id(name: &DrbdName, clone: &ResourceId) -> String {
    format!("{HANDLER_PREFIX}{name}-{clone}")
}

impl StoredCib {
    /// Of two CIBs that meet, the one with the higher rank replaces the other.
    pub fn rank(&self) -> [u64; 2] {
        self.version.epochs().into()
    }
}

impl ManagedDrbd {
    /// Whether the handler's constraint, if there is one, allows a promotion on a node.
    pub fn allows(&self, node: &NodeName) -> bool {
        self.handler_constraint.as_ref().is_none_or(|constraint| constraint.allowed.contains(node))
    }

    /// Whether hatui keeps it down.
    pub fn is_held(&self) -> bool {
        self.handler_constraint.is_some() && self.allows(&NodeName::new(HELD))
    }

    /// Whether hatui has chosen the nodes that may promote it.
    pub fn is_forced(&self) -> bool {
        self.handler_constraint.as_ref().is_some_and(|constraint| constraint.is_forced) && !self.is_held()
    }
}
