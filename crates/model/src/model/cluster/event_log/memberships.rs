//! The joins and fencings that were seen, by node and time. The texts of the log do not tell one from the next.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::state::NodeRow;
use crate::model::tools::pacemaker::status::PacemakerStatus;
use crate::model::values::ids::NodeName;
use crate::wire::Stamp;

/// How far the times of one fencing can differ, in seconds: each node notes its own, by its own clock.
const FENCING_TIME_ERROR_S: u64 = 3;

#[derive(Debug, Clone, Default)]
pub(in crate::model) struct Memberships {
    away: BTreeSet<NodeName>,
    joins: BTreeMap<NodeName, Stamp>,
    /// The end of the last successful fencing of each node, in seconds since 1970.
    fencings: BTreeMap<NodeName, u64>,
}

impl Memberships {
    pub(in crate::model) fn last_join(&self, node: &NodeName) -> Option<Stamp> {
        self.joins.get(node).copied()
    }

    pub(in crate::model) fn note_joins(&mut self, nodes: &[NodeRow], now: Stamp) {
        for row in nodes {
            if row.state.is_gone() {
                self.away.insert(row.name.clone());
            } else if row.state.is_up() && self.away.remove(&row.name) {
                self.joins.insert(row.name.clone(), now);
            }
        }
    }

    /// Notes the fencings of a status, and returns the nodes whose newest one was seen before. After a split, the status can come
    /// from the other side, where an old fencing is the newest again.
    pub(in crate::model) fn with_known_fencing(&mut self, status: &PacemakerStatus) -> Vec<NodeName> {
        let mut targets = BTreeSet::new();
        let mut known = Vec::new();
        for event in status.fencing.iter().flatten().filter(|event| targets.insert(&event.target)) {
            let Some(end) = event.completed_epoch.filter(|_| event.has_fenced()) else { continue };
            if self.fencings.get(&event.target).is_some_and(|last| end <= last.saturating_add(FENCING_TIME_ERROR_S)) {
                known.push(event.target.clone());
            } else {
                self.fencings.insert(event.target.clone(), end);
            }
        }
        known
    }
}
