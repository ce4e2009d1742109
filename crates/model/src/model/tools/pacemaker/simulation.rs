//! Results of `crm_simulate`, and the configured operations of the resources (the skeleton of the CIB).

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::config::Score;
use super::member::Member;
use super::resource::{Item, Role};
use crate::model::values::ids::{CibVersion, NodeName, ResourceId};
use crate::model::values::state_macros::named_states;
use crate::model::values::text::Text;

/// The nodes where each primitive is active, with its role; an empty set: stopped.
pub type Placement = BTreeMap<ResourceId, BTreeSet<(NodeName, Role)>>;

/// The nodes where the primitives of these resources are active.
pub fn placements_of(resources: &[Item]) -> Placement {
    let mut placements = Placement::new();
    for primitive in resources.iter().flat_map(Item::primitives) {
        let on = primitive.on.iter().map(|node| (node.clone(), primitive.role.clone()));
        placements.entry(primitive.id.clone()).or_default().extend(on);
    }
    placements
}

/// The result of one run of `crm_simulate`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Simulation {
    /// The nodes that would be fenced or shut down, in order: node, action (`fencing (reboot)`), reason.
    pub nodes: Vec<(NodeName, Text, Option<Text>)>,
    /// The planned changes of resources, in the order of the output; `None`: unknown.
    pub changes: Option<Vec<Change>>,
    /// The planned steps, in order; `None` if only the plan was requested.
    pub steps: Option<Vec<SimulatedStep>>,
    /// The cluster afterwards; `None` if only the plan was requested.
    pub after: Option<SimulatedStatus>,
    /// Whether the copy of the CIB kept its old status: then further simulations on it start from the wrong state.
    pub status_stays: bool,
    /// The score of each node for each primitive; `None`: not requested, or unknown.
    pub scores: Option<Vec<NodeScore>>,
    /// Unreadable output, and errors of the tool.
    pub troubles: Vec<Text>,
}

impl Simulation {
    /// The nodes that would be fenced. The action `on` is an unfencing.
    pub fn fenced_nodes(&self) -> impl Iterator<Item = &NodeName> {
        let fencings = self.nodes.iter().filter(|(_, task, _)| task.starts_with("fencing") && !task.ends_with("(on)"));
        fencings.map(|(node, ..)| node)
    }
}

/// The final score of a node for a primitive; for clones the highest of all instances.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeScore {
    /// The primitive, without an instance number.
    pub resource: ResourceId,
    /// The node.
    pub node: NodeName,
    /// The score.
    pub score: Score,
    /// Whether it is a promotion score.
    pub promotion: bool,
}

impl Simulation {
    /// Whether the simulation shows no change.
    pub fn is_noop(&self) -> bool {
        self.nodes.is_empty() && self.changes.as_ref().is_some_and(Vec::is_empty)
    }
}

/// The cluster after a simulated transition.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct SimulatedStatus {
    /// The nodes.
    pub members: Vec<Member>,
    /// The resources.
    pub resources: Vec<Item>,
}

impl SimulatedStatus {
    /// The nodes where each primitive would be active.
    pub fn placements(&self) -> Placement {
        placements_of(&self.resources)
    }
}

/// A planned change of a resource.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Change {
    /// The kind of change.
    pub kind: ChangeKind,
    /// The primitive, without an instance number.
    pub resource: ResourceId,
    /// The current node.
    pub from: Option<NodeName>,
    /// The node afterwards.
    pub to: Option<NodeName>,
    /// Its role before and after, if it changes.
    pub roles: Option<(Role, Role)>,
    /// The reason, in Pacemaker's words.
    pub reason: Option<Text>,
    /// Whether the change is blocked.
    pub blocked: bool,
}

named_states! {
    /// The kinds of changes, in Pacemaker's words.
    ChangeKind {
        /// Start.
        Start = "start",
        /// Stop.
        Stop = "stop",
        /// Stop on one node, start on another.
        Move = "move",
        /// Live migration.
        Migrate = "migrate",
        /// Stop and start after a failure.
        Recover = "recover",
        /// Stop and start on the same node.
        Restart = "restart",
        /// Reload the parameters.
        Reload = "reload",
        /// Promote.
        Promote = "promote",
        /// Demote.
        Demote = "demote",
        /// Demote and promote on the same node.
        RePromote = "re-promote",
    }
}

impl ChangeKind {
    /// Whether the service is down during the change.
    pub fn interrupts(&self) -> bool {
        !matches!(self, Self::Start | Self::Reload | Self::Promote | Self::Migrate)
    }
}

/// A step of a simulated transition, without pseudo actions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SimulatedStep {
    /// An operation of a resource agent.
    Operation {
        /// `start`, `stop`, `promote`, `demote`, `monitor`, …
        task: Text,
        /// The primitive, without an instance number.
        resource: ResourceId,
        /// The node.
        node: Option<NodeName>,
        /// The interval in milliseconds; 0: not recurring.
        interval_ms: u64,
    },
    /// A fencing: action and node.
    Fence(Text, NodeName),
}

/// The configured resources: nesting, operations and meta attributes. No parameters, since they may be secret.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Skeleton {
    /// All resources, by id.
    pub resources: BTreeMap<ResourceId, ResourceConfig>,
}

/// The configuration of one resource.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ResourceConfig {
    /// Its own meta attributes: name, value.
    pub meta: BTreeMap<Text, Text>,
    /// The operation timeouts, by task; for recurring monitors the longest.
    pub timeouts: BTreeMap<Text, Duration>,
    pub monitors: Vec<RecurringMonitor>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecurringMonitor {
    pub interval: Duration,
    pub timeout: Duration,
    pub role: Option<Role>,
}

/// Pacemaker's default operation timeout.
pub(crate) const DEFAULT_TIMEOUT: Duration = Duration::from_secs(20);

/// The longest accepted operation timeout: the sum of many must not overflow.
const LONGEST_TIMEOUT: Duration = Duration::from_hours(24);

impl Skeleton {
    /// The timeout of an operation of a primitive, at most a day.
    pub fn timeout(&self, resource: &ResourceId, task: &str) -> Duration {
        let configured = self.resources.get(resource).and_then(|resource| resource.timeouts.get(task));
        configured.copied().unwrap_or(DEFAULT_TIMEOUT).min(LONGEST_TIMEOUT)
    }

    /// The value of a meta attribute that is set on the resource itself.
    pub fn own_meta(&self, resource: &ResourceId, name: &str) -> Option<&Text> {
        self.resources.get(resource)?.meta.get(name)
    }
}

/// The output of the preview program on a node.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PreviewOutput {
    /// The version of the copied CIB.
    pub revision: Option<CibVersion>,
    /// Its resources.
    pub skeleton: Skeleton,
    /// The result of each simulation, in order.
    pub simulations: Vec<Simulation>,
    /// Why it stopped early: the failed part and its error.
    pub failed: Option<Text>,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::tools::pacemaker::resource::Primitive;

    #[test]
    fn placements_combine_all_instances() {
        let on = |node: &str, role: Role| {
            Item::Primitive(Primitive { role, on: vec![NodeName::new(node)], ..Primitive::named("store", "ocf:x:y") })
        };
        let placements = placements_of(&[on("a", Role::Promoted), on("b", Role::Unpromoted)]);
        let store = &placements[&ResourceId::new("store")];
        assert!(store.contains(&(NodeName::new("a"), Role::Promoted)) && store.len() == 2);
    }

    #[test]
    fn missing_timeout_uses_pacemaker_default() {
        assert_eq!(Skeleton::default().timeout(&ResourceId::new("x"), "stop"), DEFAULT_TIMEOUT);
    }
}
