//! What one tool reports wakes the tools whose last answer it contradicts.
//!
//! A watcher that runs as root has triggers of its own, and is woken only if they have failed. Under sudo it has none.

use super::Cluster;
use crate::model::reports::connection::{Feed, Freshness};
use crate::model::reports::observation::DrbdMode;
use crate::model::reports::view::View;
use crate::model::tools::corosync::QuorumStatus;
use crate::wire::{NodeKey, Stamp};

/// A feed whose last answer is older than a report that does not fit it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Contradiction {
    pub node: NodeKey,
    pub feed: Feed,
    /// When that report has arrived.
    pub since: Stamp,
}

impl Cluster {
    pub fn contradictions(&self, now: Stamp) -> Vec<Contradiction> {
        let mut all = Vec::new();
        for (node, view) in &self.views {
            // A node that a peer has lost is asked by its cheapest tools. A stream of DRBD needs no question.
            let lost = view.lost_since(Feed::Drbd);
            let drbd_lost = lost.filter(|_| view.drbd_mode == Some(DrbdMode::Polled));
            let votes = view.votes_refuted_since().max(self.votes_doubted_since(view));
            for (feed, since) in [
                (
                    Feed::Corosync,
                    votes.max(self.links_doubted_since(view)).max(self.timers_doubted_since(view)).max(lost),
                ),
                (Feed::Pacemaker, view.status_contradicted_since().max(self.overtaken_since(node, view, now))),
                (Feed::Drbd, view.roles_contradicted_since().max(drbd_lost)),
            ] {
                all.extend(since.map(|since| Contradiction { node: node.clone(), feed, since }));
            }
        }
        all
    }

    /// Marks each status that is older than the one shown, and differs. A node that follows another DC has its own line of states.
    pub(super) fn note_overtaken_statuses(&mut self) {
        let Some((newest, looked)) = self.source().and_then(|source| source.status().cloned().zip(source.looked))
        else {
            return;
        };
        for view in self.views.values_mut().filter(|view| view.status_confirmed_at() < Some(looked)) {
            if view.status().is_some_and(|own| own.dc.name() == newest.dc.name() && *own != newest) {
                view.answers.overtaken.get_or_insert(looked);
            }
        }
    }

    /// Since when a status that counts has been overtaken: that of the source at once, the DC's when it has had its time, and
    /// each other one when the source falls silent.
    fn overtaken_since(&self, node: &NodeKey, view: &View, now: Stamp) -> Option<Stamp> {
        let since = view.answers.overtaken?;
        let is_source = self.state.source.as_ref().is_some_and(|(source, _)| source == node);
        let is_dc = view.name().is_some() && view.status()?.dc.name() == view.name();
        let is_needed = self.source().is_some_and(|source| {
            source.is_past(Feed::Pacemaker) || source.feed_freshness(Feed::Pacemaker, now) != Freshness::Live
        });
        (is_source || is_needed || (is_dc && now.since(since) >= Freshness::LATE)).then_some(since)
    }

    /// The last sign of another membership, for a watcher that cannot notice one.
    fn votes_doubted_since(&self, view: &View) -> Option<Stamp> {
        let votes = &view.quorum.as_ref().filter(|_| view.answers.lacks_triggers)?.value;
        let lists =
            |one: &QuorumStatus, other: &QuorumStatus| one.members.iter().any(|voter| Some(voter.id) == other.local);
        let others = self.views.values().filter_map(|other| other.quorum.as_ref());
        let of_rings = others
            .filter(|other| {
                other.value.ring != votes.ring && (lists(votes, &other.value) || lists(&other.value, votes))
            })
            .map(|other| other.since);
        let header =
            view.cib.as_ref().filter(|cib| cib.value.have_quorum.is_some_and(|own| Some(own) != votes.quorate));
        let signs = of_rings.chain(view.changes.members_at).chain(header.map(|cib| cib.since));
        signs.max().filter(|at| view.is_after_answer(*at, Feed::Corosync))
    }

    /// When the other end of a link has reported another state, for a watcher that cannot notice one.
    fn links_doubted_since(&self, view: &View) -> Option<Stamp> {
        let name = view.name().filter(|_| view.answers.lacks_triggers)?;
        let disputed = self.state.links.iter().filter(|link| link.disputed());
        let peers: Vec<_> =
            disputed.filter(|link| link.a == *name || link.b == *name).flat_map(|link| [&link.a, &link.b]).collect();
        let others =
            self.views.values().filter(|other| other.name().is_some_and(|own| own != name && peers.contains(&own)));
        others
            .filter_map(|other| Some(other.links.as_ref()?.since))
            .max()
            .filter(|at| view.is_after_answer(*at, Feed::Corosync))
    }

    /// When a peer has reported new timers, which this node has not. Without a log file, its watcher does not notice a reload.
    fn timers_doubted_since(&self, view: &View) -> Option<Stamp> {
        let others = self.views.values().filter(|other| view.timers.is_some() && other.timers != view.timers);
        others.filter_map(|other| other.timers_changed_at).max().filter(|at| view.is_after_answer(*at, Feed::Corosync))
    }

    /// Whether Pacemaker has reported other members than the votes that are shown, and Corosync has not answered since.
    pub fn has_refuted_votes(&self) -> bool {
        let Some(shown) = &self.state.quorum else { return false };
        let is_shown = |view: &&View| view.quorum.as_ref().is_some_and(|votes| votes.value.ring == shown.ring);
        let confirmed =
            self.views.values().filter(is_shown).filter_map(|view| view.answers.arrived.get(&Feed::Corosync)).max();
        let refuted = self.views.values().filter(is_shown).filter_map(View::votes_refuted_since).max();
        refuted > confirmed.copied()
    }
}
