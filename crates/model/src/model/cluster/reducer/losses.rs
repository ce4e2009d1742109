//! The reports by which one node shows that the last report of another may be the past.
//!
//! A dead node sends no last word, and its data stays fresh for some seconds. Combined with what its peers report later, that
//! would be a state which has never existed. So such a report ends the present of the older facts, until their node answers.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::Cluster;
use crate::model::reports::connection::{Feed, Freshness};
use crate::model::reports::peer_names::PeerNames;
use crate::model::reports::view::View;
use crate::model::tools::corosync::LinkState;
use crate::model::tools::drbd::replication::{ConnectionState, DrbdResource, DrbdRole};
use crate::model::values::ids::{DrbdName, NodeName};
use crate::wire::{NodeKey, Stamp};

/// The resolution of the fence history.
const SECOND: Duration = Duration::from_secs(1);

/// What a node reports about a peer, against the peer's own last report.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum LossSign {
    /// DRBD has lost its connection to the peer.
    Disconnected(DrbdName),
    /// The node is Primary, as the peer was.
    Promoted(DrbdName),
    /// All links of Corosync to the peer are down.
    LinksDown,
    /// The peer is no member of its ring.
    OtherRing,
    /// The peer was fenced at this time.
    Fenced(Stamp),
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct LossReport {
    reporter: NodeKey,
    lost: NodeKey,
    sign: LossSign,
}

/// What was known at the last refresh. Only a new report ends the present of a node.
#[derive(Debug, Clone, Default)]
pub(super) struct LossReports {
    reports: BTreeSet<LossReport>,
    /// The feeds that had data.
    reporters: BTreeSet<(NodeKey, Feed)>,
}

impl LossSign {
    fn feed(&self) -> Feed {
        match self {
            Self::Disconnected(_) | Self::Promoted(_) => Feed::Drbd,
            Self::LinksDown | Self::OtherRing => Feed::Corosync,
            Self::Fenced(_) => Feed::Pacemaker,
        }
    }

    /// When the data with this sign has arrived.
    fn arrival(&self, reporter: &View) -> Option<Stamp> {
        Some(match self {
            Self::Disconnected(_) | Self::Promoted(_) => reporter.drbd.as_ref()?.since,
            Self::LinksDown => reporter.links.as_ref()?.since,
            Self::OtherRing => reporter.quorum.as_ref()?.since,
            Self::Fenced(_) => reporter.pacemaker.as_ref()?.since,
        })
    }
}

fn has_data(view: &View, feed: Feed) -> bool {
    match feed {
        Feed::Pacemaker => view.status().is_some(),
        Feed::Corosync => view.quorum.is_some() && view.links.is_some(),
        Feed::Drbd => view.drbd.is_some(),
    }
}

/// Whether a connection has ended without the will of this end.
fn is_broken(state: &ConnectionState) -> bool {
    use ConnectionState::{BrokenPipe, Connecting, NetworkFailure, ProtocolError, Timeout, Unconnected};
    matches!(state, Timeout | BrokenPipe | NetworkFailure | ProtocolError | Unconnected | Connecting)
}

fn drbd_signs(reporter: &View, other: &View, names: &PeerNames<'_>, signs: &mut Vec<LossSign>) {
    let (Some(own), Some(others)) = (&reporter.drbd, &other.drbd) else { return };
    let (Some(me), Some(peer)) = (reporter.name(), other.name()) else { return };
    for (name, resource) in &own.value.resources {
        let Some(of_peer) = others.value.resources.get(name) else { continue };
        let state = |resource: &DrbdResource, from: &NodeName, to: &NodeName| {
            let mut peers = resource.peers.iter();
            peers.find(|(id, peer)| names.name(name, from, **id, peer).as_ref() == Some(to))?.1.connection.clone()
        };
        let has_lost_any = resource.peers.values().any(|peer| peer.connection.as_ref().is_some_and(is_broken));
        if has_lost_any
            && state(resource, me, peer).as_ref().is_some_and(is_broken)
            && state(of_peer, peer, me) == Some(ConnectionState::Connected)
        {
            signs.push(LossSign::Disconnected(name.clone()));
        }
        if resource.role == Some(DrbdRole::Primary) && of_peer.role == Some(DrbdRole::Primary) {
            signs.push(LossSign::Promoted(name.clone()));
        }
    }
}

fn corosync_signs(reporter: &View, other: &View, signs: &mut Vec<LossSign>) {
    let (Some(own), Some(others)) = (&reporter.quorum, &other.quorum) else { return };
    let (Some(me), Some(peer)) = (own.value.local, others.value.local) else { return };
    let lists = |view: &View, id| view.quorum.iter().flat_map(|own| &own.value.members).any(|voter| voter.id == id);
    if lists(reporter, me) && !lists(reporter, peer) && lists(other, me) {
        signs.push(LossSign::OtherRing);
    }
    let links_to = |view: &View, id| -> Vec<LinkState> {
        let links = view.links.iter().flat_map(|stamped| &stamped.value);
        links.filter_map(|link| link.peers.get(&id).cloned()).collect()
    };
    let to_peer = links_to(reporter, peer);
    let are_down = !to_peer.is_empty() && to_peer.iter().all(|state| *state == LinkState::Disconnected);
    if are_down && links_to(other, me).contains(&LinkState::Connected) {
        signs.push(LossSign::LinksDown);
    }
}

impl Cluster {
    /// Marks the nodes that a peer has reported as lost since the last refresh.
    pub(super) fn note_losses(&mut self) {
        if self.is_recorded {
            return;
        }
        let known = core::mem::take(&mut self.loss_reports);
        self.loss_reports = self.present_loss_reports();
        for report in self.loss_reports.reports.difference(&known.reports) {
            let Some(reporter) = self.views.get(&report.reporter) else { continue };
            let Some(arrival) = report.sign.arrival(reporter) else { continue };
            if report.sign.feed() == Feed::Corosync && reporter.has_just_resumed(arrival) {
                continue;
            }
            // The first data of two nodes arrives in any order, so it does not show which report is the later one.
            if !known.reporters.contains(&(report.reporter.clone(), report.sign.feed())) {
                continue;
            }
            let at = if let LossSign::Fenced(end) = report.sign { arrival.min(end + SECOND) } else { arrival };
            if let Some(view) = self.views.get_mut(&report.lost) {
                view.note_loss(report.sign.feed(), at);
            }
        }
    }

    fn present_loss_reports(&self) -> LossReports {
        let names = PeerNames::new(&self.views);
        let mut present = LossReports::default();
        for (reporter_key, reporter) in &self.views {
            let feeds = Feed::ALL.into_iter().filter(|feed| has_data(reporter, *feed));
            present.reporters.extend(feeds.map(|feed| (reporter_key.clone(), feed)));
            let fencings = self.last_fencings([reporter]);
            for (key, other) in self.views.iter().filter(|(key, _)| *key != reporter_key) {
                let fenced = other.name().and_then(|name| fencings.get(name));
                let mut signs = Vec::from_iter(fenced.copied().map(LossSign::Fenced));
                drbd_signs(reporter, other, &names, &mut signs);
                corosync_signs(reporter, other, &mut signs);
                for sign in signs {
                    present.reports.insert(LossReport { reporter: reporter_key.clone(), lost: key.clone(), sign });
                }
            }
        }
        present
    }

    /// The end of the last successful fencing of each node, in the statuses of these nodes.
    pub(super) fn last_fencings<'a>(&self, reporters: impl IntoIterator<Item = &'a View>) -> BTreeMap<NodeName, Stamp> {
        let mut ends: BTreeMap<NodeName, Stamp> = BTreeMap::new();
        let events = reporters.into_iter().filter_map(View::status).flat_map(|status| status.fencing.iter().flatten());
        for event in events.filter(|event| event.has_fenced()) {
            if let Some(end) = self.time_of_fencing(event) {
                let last = ends.entry(event.target.clone()).or_default();
                *last = end.max(*last);
            }
        }
        ends
    }

    /// Whether a feed of a node has its data from before a peer reported that node as lost.
    pub(in crate::model) fn is_unanswered(&self, node: &NodeName, feed: Feed) -> bool {
        self.views.values().any(|view| view.name() == Some(node) && view.is_past(feed))
    }

    /// Whether the last report of a node is the past, although it is recent. What was derived from it no longer holds.
    pub fn awaits_lost_node(&self, now: Stamp) -> bool {
        self.views.values().any(|view| view.is_past(Feed::Drbd) && view.freshness(now) <= Freshness::Late)
    }
}
