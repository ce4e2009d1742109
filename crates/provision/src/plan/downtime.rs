//! A downtime that concerns several things, of which a later plan of the same run can have fewer.

use std::collections::BTreeSet;

use super::Check;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlannedDowntime {
    /// How the plan announces it.
    pub(crate) check: Check,
    pub(crate) cause: DowntimeCause,
    /// The services that are down, and what is stopped or changed meanwhile.
    pub(crate) subjects: BTreeSet<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DowntimeCause {
    ClusterStop { seconds: u32 },
    Unfencing,
    ServiceChange { copies_data: bool },
}

impl PlannedDowntime {
    /// Whether it is what is left of a confirmed one, once some services have stopped.
    pub(crate) fn is_part_of(&self, confirmed: &Self) -> bool {
        self.cause == confirmed.cause && self.subjects.is_subset(&confirmed.subjects)
    }
}
