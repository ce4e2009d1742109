//! What has become of each node, for an audience.

use crate::action::OutagePhase;
use crate::app::App;
use crate::model::{FenceStatus, Freshness, LinkRow, NodeConnection, NodeName, NodeRow, Rule};

/// Why the cluster cannot count on a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NodeTrouble {
    /// It runs, but without contact to the others. It can be the one that goes on.
    CutOff,
    Silent,
    BeingFenced,
    FencingFailed,
    Fenced,
}

impl App {
    /// `None`: it has none, though it can be in standby or stopped.
    pub fn trouble_of(&self, row: &NodeRow) -> Option<NodeTrouble> {
        if self.cluster().is_fenced_unrecorded(&row.name, self.shown_at()) {
            return Some(NodeTrouble::Fenced);
        }
        let status = self.cluster().state().status.as_deref();
        let mut findings = self.cluster().findings().iter();
        let is_unreachable = findings.any(|finding| finding.is(Rule::NodeUnreachable, &(&row.name).into()));
        let answers = matches!(row.sight, NodeConnection::Connected(Freshness::Live, _)) && !is_unreachable;
        let mut fencings = status.iter().flat_map(|status| status.fencing.iter().flatten());
        Some(if !row.state.is_unclean() && !is_unreachable {
            return self.is_fenced(row).then_some(NodeTrouble::Fenced);
        } else if answers && self.has_no_link(&row.name) {
            NodeTrouble::CutOff
        } else if row.state.is_unclean() && status.is_some_and(|status| status.failed_fencing(&row.name).is_some()) {
            NodeTrouble::FencingFailed
        } else if answers || fencings.any(|event| event.status == FenceStatus::Pending && event.target == row.name) {
            NodeTrouble::BeingFenced
        } else {
            NodeTrouble::Silent
        })
    }

    /// Whether a node is lost, also before the cluster status shows it.
    pub fn is_lost(&self, node: &NodeName) -> bool {
        let trouble = self.cluster().state().node(node).and_then(|row| self.trouble_of(row));
        matches!(trouble, Some(NodeTrouble::Silent | NodeTrouble::BeingFenced | NodeTrouble::FencingFailed))
            || self.cluster().is_fenced_unrecorded(node, self.shown_at())
    }

    pub(super) fn is_undecided_split(&self) -> bool {
        self.cluster().state().nodes.iter().any(|row| self.trouble_of(row) == Some(NodeTrouble::CutOff))
    }

    /// Whether all links between this node and another one are down.
    fn has_no_link(&self, node: &NodeName) -> bool {
        let state = self.cluster().state();
        let is_apart = |peer: &NodeRow| {
            let is_between = |link: &&LinkRow| [[&link.a, &link.b], [&link.b, &link.a]].contains(&[node, &peer.name]);
            let mut links = state.links.iter().filter(is_between).peekable();
            links.peek().is_some() && links.all(|link| !link.is_up())
        };
        self.cluster().is_split() || state.nodes.iter().filter(|peer| peer.state.is_up()).any(is_apart)
    }

    /// Whether a node that is away was fenced in the last outage.
    fn is_fenced(&self, row: &NodeRow) -> bool {
        let mut marks = self.session.actions().stopwatch().latest().into_iter().flat_map(|outage| &outage.marks);
        !row.state.is_up()
            && marks.any(|mark| {
                mark.phase == OutagePhase::Fenced && mark.of == row.name.as_str() && mark.at <= self.shown_at()
            })
    }
}
