//! What `inputs.rs` has brought into a cluster, to read.

use std::collections::BTreeMap;

use super::{
    Agents, Audience, CibStore, Cluster, ClusterTables, Databases, FailureDetails, Forecasts, OwnHost, StoredReport,
};
use crate::model::cluster::open_incident::PastIncidents;
use crate::model::tools::cib::HiddenPairs;
use crate::model::values::ids::NodeName;

impl Cluster {
    pub fn audience(&self) -> Audience {
        self.audience
    }

    pub fn hidden_pairs(&self) -> &HiddenPairs {
        &self.hidden_pairs
    }

    pub fn is_out_of_time(&self) -> bool {
        self.is_out_of_time
    }

    /// Whether ssh can ask the user for a password.
    pub fn has_terminal(&self) -> bool {
        self.has_terminal
    }

    pub(crate) fn needs_complete_data(&self) -> bool {
        self.needs_complete_data
    }

    pub fn own_host(&self) -> &OwnHost {
        &self.own_host
    }

    pub fn cib_store(&self) -> &CibStore {
        &self.cib_store
    }

    pub fn agents(&self) -> &Agents {
        &self.agents
    }

    pub fn databases(&self) -> &Databases {
        &self.databases
    }

    pub fn tables(&self) -> &ClusterTables {
        &self.tables
    }

    pub fn failure_details(&self) -> &FailureDetails {
        &self.failure_details
    }

    /// Also those that are no longer valid.
    pub fn stored_reports(&self) -> &BTreeMap<NodeName, StoredReport> {
        &self.stored
    }

    /// The scheduler's answers for the start that is being planned.
    pub fn forecasts(&self) -> &Forecasts {
        &self.forecasts
    }

    /// `None`: the records were not read for the present trouble.
    pub fn past(&self) -> Option<&PastIncidents> {
        self.past.as_deref()
    }
}
