//! The parts of the configuration that decide where resources run, and that the status does not show.

use std::collections::BTreeMap;

use super::{DrbdName, NodeName, ResourceId, Text};

/// Amounts by the name of a utilization attribute: `cpu`, `memory`.
pub(crate) type Utilization = BTreeMap<Text, u64>;

/// Rules, tickets and capacities.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct PlacementRules {
    /// The location constraints, by their own ids and by those of their rules: the status names a ban by either.
    pub(crate) locations: BTreeMap<Text, LocationRule>,
    pub(crate) tickets: Vec<TicketRule>,
    /// What each primitive needs; empty unless `placement-strategy` considers it.
    pub(crate) needs: BTreeMap<ResourceId, Utilization>,
    pub(crate) capacities: BTreeMap<NodeName, Utilization>,
    /// The DRBD resource that each primitive manages.
    pub(crate) drbd_resources: BTreeMap<ResourceId, DrbdName>,
}

/// A location constraint, or one of its rules.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct LocationRule {
    pub(crate) constraint: Text,
    /// A node attribute that it tests and that agents set while the cluster runs; `None`: it depends on the configuration only.
    pub(crate) variable: Option<Text>,
}

/// A constraint that makes resources depend on a ticket.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct TicketRule {
    pub(crate) constraint: Text,
    pub(crate) ticket: Text,
    pub(crate) resources: Vec<ResourceId>,
}
