//! The parts of the configuration that decide where resources run, and that the status does not show.

use std::collections::{BTreeMap, BTreeSet};

use super::config::{Colocation, StartOrder};
use super::restrictions::MetaAttributes;
use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;

/// Amounts by the name of a utilization attribute: `cpu`, `memory`.
pub type Utilization = BTreeMap<Text, u64>;

/// Rules, tickets and capacities.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PlacementRules {
    /// The location constraints, by their own ids and by those of their rules: the status names a ban by either.
    pub locations: BTreeMap<Text, LocationRule>,
    pub located: super::locations::LocationIndex,
    pub tickets: Vec<TicketRule>,
    /// What each primitive needs; empty unless `placement-strategy` considers it.
    pub needs: BTreeMap<ResourceId, Utilization>,
    pub capacities: BTreeMap<NodeName, Utilization>,
    /// The DRBD resource that each primitive manages.
    pub(crate) drbd_resources: BTreeMap<ResourceId, DrbdName>,
    pub(crate) meta: MetaAttributes,
    /// The `on-fail` of each primitive, by the name of the operation.
    pub(crate) on_fail: BTreeMap<ResourceId, BTreeMap<Text, Text>>,
    /// The `on-fail` of `op_defaults`.
    pub(crate) default_on_fail: Option<Text>,
    /// What the resource sets say about starts.
    pub of_sets: Dependencies,
    /// What must hold for a promotion.
    pub of_promotions: Dependencies,
    pub(crate) by_attribute: Vec<AttributeColocation>,
}

/// Constraints as pairs of resources.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Dependencies {
    pub colocations: Vec<Colocation>,
    /// Of each list, one order is enough.
    pub orders: Vec<Vec<StartOrder>>,
    /// The ids of the constraints that these come from.
    pub constraints: BTreeSet<Text>,
}

/// A mandatory colocation on nodes with the same value of an attribute.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AttributeColocation {
    pub rule: Colocation,
    pub attribute: Text,
}

impl Dependencies {
    pub(crate) fn new(colocations: Vec<Colocation>, orders: Vec<Vec<StartOrder>>) -> Self {
        let ids = colocations.iter().map(|rule| &rule.id).chain(orders.iter().flatten().map(|order| &order.id));
        Self { constraints: ids.cloned().collect(), colocations, orders }
    }
}

impl PlacementRules {
    /// What the cluster does after an operation has failed; `None`: Pacemaker's default.
    pub fn on_fail_of(&self, id: &ResourceId, task: &str) -> Option<&Text> {
        self.on_fail.get(id).and_then(|tasks| tasks.get(task)).or(self.default_on_fail.as_ref())
    }
}

/// A location constraint, or one of its rules.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LocationRule {
    pub constraint: Text,
    /// A node attribute that gives its score, or that it tests and that agents set; `None`: it depends on the configuration only.
    pub variable: Option<Text>,
    /// Its expressions: `site eq west or date gt 2030-01-01`; `None`: it names a node.
    pub condition: Option<Text>,
}

/// A constraint that makes resources depend on a ticket.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TicketRule {
    pub constraint: Text,
    pub ticket: Text,
    pub resources: Vec<ResourceId>,
    /// Whether only their promotion depends on it.
    pub(crate) promoted: bool,
    /// `loss-policy=freeze`: without the ticket, the resources that run are blocked.
    pub(crate) freezes: bool,
}
