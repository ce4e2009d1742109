//! Whether the cluster was stopped on purpose.

use super::findings::{Finding, Rule};
use crate::model::cluster::reducer::Cluster;
use crate::model::reports::connection::{ConnectionError, ConnectionErrorKind, Feed};
use crate::model::tools::outage::planned_stop::PlannedStop;
use crate::model::values::fixes::{Fix, FixReader, Remedy};
use crate::model::values::units::joined;
use crate::wire::Stamp;

impl Cluster {
    /// Whether all nodes report a stop by hatui. The screen then raises no alarm; monitoring does, because no service runs.
    pub fn is_stopped_as_planned(&self) -> bool {
        self.planned_stop().is_some_and(|stop| stop.is_complete) && self.has_finding(Rule::ClusterDown)
    }

    /// Whether a finding only reports that stop.
    pub fn is_planned(&self, finding: &Finding) -> bool {
        self.is_stopped_as_planned() && finding.rule == Rule::ClusterDown
    }

    /// Whether an error of a tool only says that a daemon does not run, which a planned stop explains.
    pub fn is_due_to_stop(&self, error: &ConnectionError) -> bool {
        self.planned_stop().is_some() && error.kind == ConnectionErrorKind::NotRunning
    }
}

impl PlannedStop {
    /// There is one if Pacemaker runs on no node that answers, and the newest known CIB has the mark. An older CIB proves
    /// nothing: its node may have been off while the cluster was started again.
    pub(in crate::model) fn of(cluster: &Cluster, now: Stamp) -> Option<Self> {
        let answering = cluster.views().iter().filter(|(_, view)| view.is_fresh(Feed::Pacemaker, now));
        if answering.clone().any(|(_, view)| view.runs_pacemaker() != Some(false)) || cluster.state().status.is_some() {
            return None;
        }
        let last_cibs = answering.filter_map(|(key, view)| Some((key, view.last_cib?)));
        let (source, newest) = last_cibs.max_by_key(|(_, cib)| cib.version).filter(|(_, cib)| cib.has_stop_mark)?;
        let members = cluster
            .connected()
            .filter(|(_, view)| view.is_fresh(Feed::Corosync, now) && view.runs_corosync() == Some(true));
        let members = joined(members.map(|(node, _)| node), ", ");
        if !members.is_empty() {
            return Some(Self {
                source: source.clone(),
                description: format!("partly stopped: Corosync runs on {members}"),
                is_complete: false,
            });
        }
        let moment = newest.written.and_then(|at| cluster.audience().moment(at, now));
        let moment = moment.map_or_else(String::new, |moment| format!(" {moment}"));
        let key = match cluster.audience().reader {
            FixReader::Screen(key_of) => key_of(&Remedy::StartCluster),
            FixReader::Shell | FixReader::ReadOnlyScreen(_) => None,
        };
        let start = key.unwrap_or_else(|| format!("`{}`", Fix::from(Remedy::StartCluster)));
        Some(Self {
            source: source.clone(),
            description: format!("stopped by hatui{moment}; {start} starts it"),
            is_complete: true,
        })
    }
}
