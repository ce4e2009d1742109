//! The votes as each node counts them. A node counts the vote of the quorum device only while its own `corosync-qdevice` gets it.

use crate::model::cluster::reducer::Cluster;
use crate::model::reports::view::View;
use crate::model::tools::corosync::{QuorumStatus, Voter};
use crate::model::tools::pacemaker::member::NodeKind;
use crate::model::values::fixes::{Fix, own};
use crate::model::values::ids::NodeName;

/// Why a node has no vote from the quorum device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum QdeviceFault {
    /// `corosync-qdevice` does not run there.
    NotRunning,
    /// It runs, and gets no vote from its server.
    NoVote,
}

impl QdeviceFault {
    pub fn description(self, node: &NodeName) -> String {
        match self {
            Self::NotRunning => format!("{node} does not run corosync-qdevice"),
            Self::NoVote => format!("{node} has no vote from the quorum device"),
        }
    }

    pub(crate) fn fix(self, node: &NodeName) -> Fix {
        match self {
            Self::NotRunning => own!["cluster", "start", node].into(),
            Self::NoVote => Fix::repair_qdevice(),
        }
    }
}

impl Cluster {
    /// The nodes that report the shown ring.
    fn ring_views(&self) -> impl Iterator<Item = &View> {
        let sources = self.state().partitions.first().into_iter().flat_map(|partition| &partition.sources);
        sources.filter_map(|key| self.views().get(key))
    }

    fn own_report(&self, voter: &Voter) -> Option<&QuorumStatus> {
        let mut reports = self.ring_views().filter_map(|view| Some(&view.quorum.as_ref()?.value));
        reports.find(|report| report.local == Some(voter.id))
    }

    /// Whether another node reports that a member has not registered a quorum device.
    fn is_reported_without_qdevice(&self, voter: &Voter) -> bool {
        let mut reports = self.ring_views().filter_map(|view| view.quorum.as_ref());
        reports.any(|report| report.value.without_qdevice.contains(&voter.id))
    }

    /// The total that a member of the shown ring counts: by its own report, or else by those of the others.
    fn total_of(&self, voter: &Voter) -> Option<u32> {
        if let Some(own) = self.own_report(voter) {
            return own.total_votes;
        }
        let shown = self.state().quorum.as_ref()?;
        let lacking = shown.qdevice_votes.filter(|_| self.is_reported_without_qdevice(voter));
        Some(shown.total_votes?.saturating_sub(lacking.unwrap_or(0)))
    }

    /// The lowest total that one of these members counts; `None`: there is none, or their votes are unknown.
    pub fn least_total<'v>(&self, voters: impl IntoIterator<Item = &'v Voter>) -> Option<u32> {
        voters.into_iter().map(|voter| self.total_of(voter)).min().flatten()
    }

    /// Corosync may not list a quorum device whose daemon has never run.
    pub fn has_qdevice(&self) -> bool {
        let mut reports = self.views().values().filter_map(|view| view.quorum.as_ref());
        self.readiness().inspection.has_qdevice || reports.any(|report| report.value.qdevice_votes.is_some())
    }

    /// The members of the shown ring that have no vote from a configured quorum device.
    pub fn qdevice_faults(&self) -> Vec<(&NodeName, QdeviceFault)> {
        let Some(shown) = self.state().quorum.as_ref().filter(|_| self.has_qdevice()) else { return Vec::new() };
        let fault_of = |voter: &Voter| {
            let report = match self.own_report(voter) {
                Some(own) => own,
                None if self.is_reported_without_qdevice(voter) => return Some(QdeviceFault::NotRunning),
                None => shown,
            };
            match report.qdevice_votes {
                _ if report.total_votes >= report.expected_votes => None,
                Some(1..) => None,
                Some(0) if report.has_flag("Qdevice") => Some(QdeviceFault::NoVote),
                Some(0) | None => Some(QdeviceFault::NotRunning),
            }
        };
        shown.members.iter().filter_map(|voter| Some((&voter.name, fault_of(voter)?))).collect()
    }

    pub fn qdevice_fix(&self) -> Fix {
        match self.qdevice_faults()[..] {
            [(node, fault)] => fault.fix(node),
            _ => Fix::repair_qdevice(),
        }
    }

    /// Whether all nodes vote, and one of them lacks the vote of the quorum device.
    pub fn lacks_only_qdevice(&self) -> bool {
        let members = self.state().status.iter().flat_map(|status| &status.members);
        let nodes = members.filter(|member| member.kind == NodeKind::Member).count();
        let are_all_there = self.state().quorum.as_ref().is_some_and(|quorum| quorum.members.len() >= nodes);
        are_all_there && !self.qdevice_faults().is_empty()
    }

    /// Whether a node that boots and finds no other one can run services; `None`: its votes are unknown.
    pub fn may_run_alone(&self, node: &NodeName) -> Option<bool> {
        if self.ignores_quorum() {
            return Some(true);
        }
        let quorum = self.state().quorum.as_ref()?;
        let own = quorum.members.iter().find(|voter| voter.name == *node)?.votes?;
        let (expected, needed) = (quorum.expected_votes?, quorum.quorum?);
        let of_members: u32 = quorum.members.iter().filter_map(|voter| voter.votes).fold(0, u32::saturating_add);
        let of_device = if self.has_qdevice() { expected.saturating_sub(of_members) } else { 0 };
        let may_win_tie = quorum.has_flag("AutoTieBreaker") && own.saturating_mul(2) >= expected;
        Some(!quorum.has_flag("WaitForAll") && (own.saturating_add(of_device) >= needed || may_win_tie))
    }
}
