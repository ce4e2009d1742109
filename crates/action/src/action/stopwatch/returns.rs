//! The nodes that have answered again after a silence. One that was frozen still has the status of before.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use crate::action::evidence;
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::{Freshness, NodeName, View};
use crate::situation::Situation;
use crate::wire::Stamp;

/// The longest time that a node needs to join the others, and to get their status.
const JOINING_TIME: Duration = Duration::from_secs(8);

/// The longest time from the last report of a node that is being fenced to the end of its fencing.
const FENCING_TIME: Duration = Duration::from_secs(20);

/// A node that returns can pause again while its watchers start.
const MOST_SILENCES: usize = 8;

#[derive(Debug, Clone, Default)]
pub(super) struct NodeReturns {
    observed_at: Stamp,
    last_reports: BTreeMap<NodeName, Stamp>,
    /// The last silences of each node, oldest first: from its last report before one to the first after it.
    silences: BTreeMap<NodeName, Vec<TimeRange>>,
}

impl NodeReturns {
    pub(super) fn observe(&mut self, situation: Situation<'_>) {
        self.observed_at = situation.now;
        for view in situation.cluster.views().values() {
            let Some((node, report)) = view.name().zip(view.last_update()) else { continue };
            if let Some(before) = self.last_reports.insert(node.clone(), report)
                && report.since(before) > Freshness::LATE
            {
                let own = self.silences.entry(node.clone()).or_default();
                own.drain(..own.len().saturating_sub(MOST_SILENCES - 1));
                own.push(TimeRange::between(before, report));
            }
        }
    }

    /// The silence of a node in which it was at this time. One that lasts ends with the present.
    pub(super) fn silence_at(&self, node: &NodeName, at: Stamp) -> Option<TimeRange> {
        let last = *self.last_reports.get(node)?;
        let lasting =
            (self.observed_at.since(last) > Freshness::LATE).then(|| TimeRange::between(last, self.observed_at));
        let mut all = self.silences.get(node).into_iter().flatten().copied().chain(lasting);
        all.find(|silence| (silence.earliest..=silence.latest).contains(&at))
    }

    /// Whether a node has reported until shortly before its fencing, so that this is what silenced it.
    pub(super) fn was_alive_until(&self, node: &NodeName, fenced: Stamp) -> bool {
        let silence = self.silence_at(node, fenced).map(|silence| silence.earliest);
        silence.or(self.last_reports.get(node).copied()).is_some_and(|last| fenced.since(last) <= FENCING_TIME)
    }

    /// When the first of these nodes answered again after this time.
    pub(super) fn first_after(&self, nodes: &BTreeSet<NodeName>, at: Stamp) -> Option<Stamp> {
        let silences = nodes.iter().filter_map(|node| self.silences.get(node)).flatten();
        silences.map(|silence| silence.latest).filter(|back| *back > at).min()
    }

    /// Whether the status is that of a lost node which has just returned, and shows nothing that has happened since.
    pub(super) fn has_old_status(&self, lost: &BTreeSet<NodeName>, situation: Situation<'_>) -> bool {
        let source = situation.cluster.source().and_then(View::name).filter(|node| lost.contains(*node));
        source.and_then(|node| self.silences.get(node)?.last()).is_some_and(|silence| {
            situation.now.since(silence.latest) < JOINING_TIME
                && !evidence::has_operation_since(situation, silence.latest)
        })
    }
}
