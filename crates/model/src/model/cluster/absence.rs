//! The nodes whose resources serve no one: those that the status shows as gone, and those that it has yet to notice.

use core::time::Duration;
use std::collections::BTreeSet;

use super::reducer::Cluster;
use crate::model::reports::connection::{Feed, Freshness};
use crate::model::reports::view::Stamped;
use crate::model::state::NodeRow;
use crate::model::tools::corosync::QuorumStatus;
use crate::model::tools::pacemaker::status::PacemakerStatus;
use crate::model::values::ids::NodeName;
use crate::wire::Stamp;

/// For so long after a fencing, Corosync may still list the fenced node.
const MEMBERSHIP_DELAY: Duration = Duration::from_secs(30);

/// The resolution of the fence history.
const SECOND: Duration = Duration::from_secs(1);

impl PacemakerStatus {
    /// The nodes that have left the cluster: shut down, fenced or lost.
    pub fn gone_nodes(&self) -> BTreeSet<NodeName> {
        self.members.iter().filter(|member| member.state().is_gone()).map(|member| member.name.clone()).collect()
    }
}

impl Cluster {
    /// On a busy machine, Pacemaker records a loss long after Corosync, and lists the resources of a dead node until then.
    pub fn absent_nodes(&self, now: Stamp) -> BTreeSet<NodeName> {
        let rows = self.state().nodes.iter().filter(|row| row.member.is_some());
        let absent = rows.filter(|row| row.state.is_gone() || self.has_left(row, now) || self.is_just_fenced(row, now));
        absent.map(|row| row.name.clone()).collect()
    }

    /// Whether a node was fenced and has not answered since, while the status still has it as a member or as UNCLEAN.
    pub fn is_fenced_unrecorded(&self, node: &NodeName, now: Stamp) -> bool {
        let Some(row) = self.state().node(node) else { return false };
        self.is_unanswered(node, Feed::Pacemaker)
            && (row.state.is_unclean() || !row.state.is_gone())
            && self.standing_fencing(node).is_some()
            && self.is_just_fenced(row, now)
    }

    /// The last report of a node to hatui; `None`: it has sent none.
    pub fn last_report(&self, node: &NodeName) -> Option<Stamp> {
        self.views().values().find(|view| view.name() == Some(node))?.last_update()
    }

    pub fn is_silent(&self, node: &NodeName, now: Stamp) -> bool {
        matches!(Freshness::of(self.last_report(node), now), Freshness::Late | Freshness::Silent)
    }

    /// Since when the Corosync of the source has not listed a node; `None`: it does, or that is unknown.
    pub fn unlisted_since(&self, node: &NodeName, now: Stamp) -> Option<Stamp> {
        let has_id = self.state().node(node).is_some_and(|row| row.id.is_some());
        self.membership(now).filter(|_| has_id && !self.is_listed(node, now)).map(|quorum| quorum.since)
    }

    /// Whether the Corosync of the source lists a node now.
    pub fn is_listed(&self, node: &NodeName, now: Stamp) -> bool {
        let id = self.state().node(node).and_then(|row| row.id);
        self.membership(now).is_some_and(|quorum| quorum.value.members.iter().any(|voter| Some(voter.id) == id))
    }

    fn membership(&self, now: Stamp) -> Option<&Stamped<QuorumStatus>> {
        let view = self.source().filter(|view| view.is_fresh(Feed::Corosync, now))?;
        view.quorum.as_ref().filter(|quorum| !quorum.value.members.is_empty())
    }

    /// A node that still reports can be one that Corosync's watcher has not seen join yet.
    fn has_left(&self, row: &NodeRow, now: Stamp) -> bool {
        self.is_silent(&row.name, now) && self.unlisted_since(&row.name, now).is_some()
    }

    fn is_just_fenced(&self, row: &NodeRow, now: Stamp) -> bool {
        let Some(report) = self.last_report(&row.name) else { return false };
        let events = self.state().status.iter().flat_map(|status| status.fencing.iter().flatten());
        let own = events.filter(|event| event.target == row.name && event.has_fenced());
        let mut ends = own.filter_map(|event| self.time_of_fencing(event));
        let listed = self.membership(now).filter(|_| self.is_listed(&row.name, now));
        let has_rejoined = |end: Stamp| listed.is_some_and(|quorum| quorum.since > end + SECOND);
        ends.any(|end| report < end + SECOND && now.since(end) < MEMBERSHIP_DELAY && !has_rejoined(end))
    }
}
