//! The DRBD resources of the cluster, combined from the reports of all nodes.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::reports::connection::Feed;
use crate::model::reports::peer_names::PeerNames;
use crate::model::reports::view::View;
use crate::model::tools::drbd::replication::{
    ConnectionState, DiskState, DrbdPolicies, DrbdResource, DrbdRole, Peer, PeerVolume, Replication,
};
use crate::model::values::ids::{DrbdName, NodeName};
use crate::model::values::progress::Progress;
use crate::model::values::text::Text;
use crate::wire::{NodeKey, Stamp};

/// A DRBD resource.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReplicaSet {
    /// Its name in DRBD.
    pub name: DrbdName,
    /// Its volumes, by number.
    pub volumes: Vec<ReplicaVolume>,
    /// The connections between its nodes.
    pub ties: Vec<DrbdConnection>,
    /// Its role on each node.
    pub roles: BTreeMap<NodeName, DrbdRole>,
    /// The nodes with suspended I/O, and the reasons.
    pub suspended: BTreeMap<NodeName, Vec<Text>>,
    /// Its configuration on each node.
    pub policies: BTreeMap<NodeName, DrbdPolicies>,
    /// For each node, the peers that have no vote in its quorum.
    pub non_voters: BTreeMap<NodeName, BTreeSet<NodeName>>,
    /// The nodes that were Primary when they were lost. Until they are fenced or answer, they may still be.
    pub lost_primaries: BTreeSet<NodeName>,
    /// The copies without which a Primary went on until it was lost, each with that Primary.
    pub left_behind: BTreeMap<NodeName, NodeName>,
}

/// A volume of a DRBD resource.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ReplicaVolume {
    /// Its number.
    pub number: u32,
    /// Its size in KiB: the largest value reported.
    pub size_kib: Option<u64>,
    /// Its copies, by node.
    pub copies: Vec<VolumeCopy>,
    /// The data out of sync in KiB: the largest value reported; `None`: unknown.
    pub out_of_sync_kib: Option<u64>,
    /// Its resyncs and verifies.
    pub syncs: Vec<Resync>,
    /// Its replication between each two nodes.
    pub pairs: Vec<CopyPair>,
}

/// One node's copy of a volume.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VolumeCopy {
    /// The node.
    pub node: NodeName,
    /// Its state; `None`: unknown.
    pub disk: Option<DiskState>,
    /// Whether the node itself reports the state; otherwise a peer does.
    pub self_reported: bool,
    /// Whether the node is diskless on purpose.
    pub client: bool,
}

/// A resync or verify.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Resync {
    /// The node that sends the data.
    pub source: NodeName,
    /// The node that receives the data.
    pub target: NodeName,
    /// The state, as `reported_by` reports it.
    pub state: Replication,
    /// The source of these values: the target if it reports them, since its end of the resync is exact.
    pub reported_by: NodeName,
    /// Whether it is a verify.
    pub verify: bool,
    /// Progress in hundredths of a percent, 0 to 10000; `None`: unknown. Of two ends the one that is further. It decreases
    /// only if DRBD started again.
    pub done: Option<Progress>,
    /// The data left, in KiB.
    pub left_kib: Option<u64>,
    /// The differences that a verify found so far, in KiB; `None`: no verify, or unknown.
    pub found_kib: Option<u64>,
    /// The current rate in KiB/s, from DRBD, or measured by hatui.
    pub rate_kib_s: Option<u64>,
    /// The average rate of the last 30 s in KiB/s; `None`: unknown yet.
    pub smooth_kib_s: Option<u64>,
    /// The seconds left at the average rate, or as DRBD reports them.
    pub eta_s: Option<u64>,
    /// Why it is paused (`user`, `peer`, `dependency`); empty: not paused.
    pub held_back: Vec<Text>,
    /// The nodes on which it was paused by hand. Only there it can be resumed.
    pub paused_on: Vec<NodeName>,
    /// Since when it has made no progress.
    pub still_since: Option<Stamp>,
}

/// The replication of a volume between two nodes, with the reports of both ends. They can differ.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CopyPair {
    /// One end, the first by name.
    pub a: NodeName,
    /// The other end.
    pub b: NodeName,
    /// The report of the first end; `None`: no current data.
    pub a_report: Option<PeerVolume>,
    /// The report of the other end.
    pub b_report: Option<PeerVolume>,
    /// Whether the two copies are equal.
    pub equality: Equality,
    /// The last verify.
    pub verified: Option<VerifyResult>,
}

/// Whether two copies are equal: connected, UpToDate, and without known differences. Ordered by age, the oldest
/// difference first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Equality {
    /// They have not been equal since hatui started.
    NotSeen,
    /// They were last equal at this time.
    Until(Stamp),
    /// They are equal.
    Equal,
}

/// A verify that has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct VerifyResult {
    /// When it ended.
    pub at: Stamp,
    /// The differences that it found, in KiB; `None`: it did not reach the end of the volume.
    pub found_kib: Option<u64>,
}

/// A DRBD connection, with the reports of both ends.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DrbdConnection {
    /// One end, the first by name.
    pub a: NodeName,
    /// The other end.
    pub b: NodeName,
    /// The state on the first end; `None`: no current data.
    pub a_report: Option<ConnectionState>,
    /// The state on the other end.
    pub b_report: Option<ConnectionState>,
    /// The writes in flight between the ends, in KiB; `None`: unknown, as in DRBD 8.4.
    pub in_flight_kib: Option<u64>,
    /// Whether DRBD reported a split brain since they were last connected. `false`: none since hatui started.
    pub split_reported: bool,
}

impl DrbdConnection {
    /// The worse state of the two ends.
    pub fn state(&self) -> Option<&ConnectionState> {
        worst([&self.a_report, &self.b_report].into_iter().flatten())
    }

    /// Whether an end is StandAlone.
    pub fn is_standalone(&self) -> bool {
        [&self.a_report, &self.b_report].into_iter().flatten().any(|state| *state == ConnectionState::StandAlone)
    }
}

/// An unknown state is worse than Connected.
pub(super) fn worst<'a>(states: impl Iterator<Item = &'a ConnectionState>) -> Option<&'a ConnectionState> {
    states.min_by_key(|state| (**state == ConnectionState::Connected, *state))
}

impl ReplicaVolume {
    /// The number of UpToDate copies.
    pub fn up_to_date(&self) -> usize {
        self.copies.iter().filter(|copy| copy.is_good()).count()
    }

    /// The number of copies that should exist, without nodes that are diskless on purpose.
    pub fn wanted(&self) -> usize {
        self.copies.iter().filter(|copy| !copy.client).count()
    }
}

/// The report of one node about a resource.
struct NodeReport<'a> {
    me: &'a NodeName,
    resource: &'a DrbdResource,
}

/// Combines the reports of all nodes.
pub(super) fn replicas(views: &BTreeMap<NodeKey, View>, now: Stamp) -> Vec<ReplicaSet> {
    let mut by_name: BTreeMap<&DrbdName, Vec<NodeReport<'_>>> = BTreeMap::new();
    for view in views.values().filter(|view| view.is_fresh(Feed::Drbd, now)) {
        let (Some(me), Some(drbd)) = (view.name(), &view.drbd) else { continue };
        for (name, resource) in &drbd.value.resources {
            by_name.entry(name).or_default().push(NodeReport { me, resource });
        }
    }
    let lost = views.values().filter(|view| is_lost(view, views, now)).filter_map(View::name).collect();
    let peers = Peers { names: PeerNames::new(views), lost };
    by_name.into_iter().map(|(name, reports)| replica(name, &reports, &peers, policies(views, name, now))).collect()
}

/// Whether a node was lost or fenced, has not answered since, and is in no later membership of Corosync.
fn is_lost(view: &View, views: &BTreeMap<NodeKey, View>, now: Stamp) -> bool {
    let Some(lost_at) = view.lost_since(Feed::Corosync) else { return false };
    let Some(last) = view.quorum.as_ref().map(|own| &own.value) else { return true };
    let rings = views.values().filter(|other| other.is_fresh(Feed::Corosync, now)).flat_map(|other| &other.quorum);
    let mut members =
        rings.filter(|ring| ring.since > lost_at && ring.value.ring != last.ring).flat_map(|ring| &ring.value.members);
    !members.any(|voter| Some(voter.id) == last.local)
}

/// The configuration of a resource on each node.
fn policies(views: &BTreeMap<NodeKey, View>, name: &DrbdName, now: Stamp) -> BTreeMap<NodeName, DrbdPolicies> {
    let fresh = views.values().filter(|view| view.is_fresh(Feed::Corosync, now));
    fresh
        .filter_map(|view| Some((view.name()?.clone(), view.drbd_policies.as_ref()?.value.get(name)?.clone())))
        .collect()
}

/// What other sources than DRBD tell about its peers.
struct Peers<'a> {
    names: PeerNames<'a>,
    /// The nodes that were lost or fenced, and have not answered since. DRBD takes some seconds to notice that.
    lost: BTreeSet<&'a NodeName>,
}

/// The name of a peer whose node is unknown, so that its copy still counts.
fn unnamed_peer() -> NodeName {
    NodeName::new("peer")
}

/// Two nodes, the first by name first, and whether that is `me`.
fn ends(me: &NodeName, other: &NodeName) -> (NodeName, NodeName, bool) {
    if me < other { (me.clone(), other.clone(), true) } else { (other.clone(), me.clone(), false) }
}

/// The connections of a resource, by their ends.
#[derive(Default)]
struct ConnectionMap(BTreeMap<(NodeName, NodeName), DrbdConnection>);

impl ConnectionMap {
    /// Adds the connection to `other`, as `me` reports it.
    fn add(&mut self, me: &NodeName, other: &NodeName, report: &Peer) {
        let (a, b, first) = ends(me, other);
        let (in_flight_kib, split_reported) = (None, false);
        let new = || DrbdConnection {
            a: a.clone(),
            b: b.clone(),
            a_report: None,
            b_report: None,
            in_flight_kib,
            split_reported,
        };
        let connection = self.0.entry((a.clone(), b.clone())).or_insert_with(new);
        (if first { &mut connection.a_report } else { &mut connection.b_report }).clone_from(&report.connection);
        connection.in_flight_kib = connection.in_flight_kib.max(report.in_flight_kib);
        connection.split_reported |= report.split;
    }
}

fn volume(volumes: &mut BTreeMap<u32, ReplicaVolume>, number: u32) -> &mut ReplicaVolume {
    volumes.entry(number).or_insert_with(|| ReplicaVolume { number, ..ReplicaVolume::default() })
}

fn replica(
    name: &DrbdName,
    reports: &[NodeReport<'_>],
    peers: &Peers<'_>,
    policies: BTreeMap<NodeName, DrbdPolicies>,
) -> ReplicaSet {
    let mut roles = BTreeMap::new();
    let mut suspended = BTreeMap::new();
    let mut non_voters: BTreeMap<NodeName, BTreeSet<NodeName>> = BTreeMap::new();
    let mut connections = ConnectionMap::default();
    let mut volumes: BTreeMap<u32, ReplicaVolume> = BTreeMap::new();
    for NodeReport { me, resource } in reports {
        if let Some(role) = &resource.role {
            roles.insert((*me).clone(), role.clone());
        }
        if let Some(why) = resource.suspended.as_ref().filter(|why| !why.is_empty()) {
            suspended.insert((*me).clone(), why.clone());
        }
        for (&number, own) in &resource.volumes {
            let row = volume(&mut volumes, number);
            row.size_kib = row.size_kib.max(own.size_kib);
            let client = own.client == Some(true);
            row.copies.push(VolumeCopy { node: (*me).clone(), disk: own.disk.clone(), self_reported: true, client });
        }
    }
    let reporting: BTreeSet<&NodeName> = reports.iter().map(|report| report.me).collect();
    for NodeReport { me, resource } in reports {
        // DRBD 8.4 does not list a StandAlone connection.
        if resource.peers.is_empty() && !resource.volumes.is_empty() {
            let standalone = Peer { connection: Some(ConnectionState::StandAlone), ..Peer::default() };
            let other = peers.names.only_other(name, me).unwrap_or_else(unnamed_peer);
            connections.add(me, &other, &standalone);
            let off = PeerVolume { replication: Some(Replication::Off), ..PeerVolume::default() };
            for &number in resource.volumes.keys() {
                volume(&mut volumes, number).add_pair_report(me, &other, &off);
            }
        }
        for (&id, peer) in &resource.peers {
            let other = peers.names.name(name, me, id, peer).unwrap_or_else(unnamed_peer);
            let is_lost = peers.lost.contains(&other) && peer.connection == Some(ConnectionState::Connected);
            connections.add(me, &other, peer);
            if policies.get(*me).is_some_and(|own| !own.counts_vote(id, peer)) {
                non_voters.entry((*me).clone()).or_default().insert(other.clone());
            }
            if !reporting.contains(&other)
                && !is_lost
                && let Some(role) = &peer.role
            {
                roles.insert(other.clone(), role.clone());
            }
            for (&number, peer_volume) in &peer.volumes {
                let row = volume(&mut volumes, number);
                row.add_peer_copy(&other, peer_volume, is_lost);
                row.add_pair_report(me, &other, peer_volume);
            }
        }
    }
    let mut volumes: Vec<_> = volumes.into_values().collect();
    for row in &mut volumes {
        row.copies.sort_by(|a, b| a.node.cmp(&b.node));
        row.pairs.sort_by(|a, b| (&a.a, &a.b).cmp(&(&b.a, &b.b)));
        row.syncs = without_spare_sources(row.pairs.iter().filter_map(|pair| pair.resync(row.size_kib)).collect());
    }
    ReplicaSet {
        name: name.clone(),
        volumes,
        ties: connections.0.into_values().collect(),
        roles,
        suspended,
        policies,
        non_voters,
        lost_primaries: BTreeSet::new(),
        left_behind: BTreeMap::new(),
    }
}

/// A copy with several good peers takes its data from one of them. DRBD pauses the others, and they end with that resync.
fn without_spare_sources(mut syncs: Vec<Resync>) -> Vec<Resync> {
    let running = syncs.iter().filter(|resync| !resync.verify && !resync.is_paused());
    let served: Vec<NodeName> = running.map(|resync| resync.target.clone()).collect();
    syncs
        .retain(|resync| !(resync.state.is_paused() && resync.paused_on.is_empty() && served.contains(&resync.target)));
    syncs
}

impl ReplicaVolume {
    /// Adds the copy of a peer, unless the peer reports it.
    fn add_peer_copy(&mut self, peer: &NodeName, report: &PeerVolume, is_lost: bool) {
        let disk = report.disk.clone().filter(|disk| !is_lost && *disk != DiskState::DUnknown);
        match self.copies.iter_mut().find(|copy| copy.node == *peer) {
            None => {
                let client = report.client == Some(true);
                self.copies.push(VolumeCopy { node: peer.clone(), disk, self_reported: false, client });
            }
            Some(copy) if !copy.self_reported && copy.disk.is_none() => copy.disk = disk,
            Some(_) => {}
        }
    }

    /// Adds what `me` reports about the replication with a peer.
    fn add_pair_report(&mut self, me: &NodeName, peer: &NodeName, report: &PeerVolume) {
        self.out_of_sync_kib = self.out_of_sync_kib.max(report.out_of_sync_kib);
        let (a, b, first) = ends(me, peer);
        let report = Some(report.clone());
        match self.pairs.iter_mut().find(|pair| pair.a == a && pair.b == b) {
            Some(pair) if first => pair.a_report = report,
            Some(pair) => pair.b_report = report,
            None => {
                let (a_report, b_report) = if first { (report, None) } else { (None, report) };
                self.pairs.push(CopyPair { a, b, a_report, b_report, equality: Equality::NotSeen, verified: None });
            }
        }
    }
}

impl CopyPair {
    /// The reports: node, peer, report.
    pub fn reports(&self) -> impl Iterator<Item = (&NodeName, &NodeName, &PeerVolume)> {
        let ends = [(&self.a, &self.b, &self.a_report), (&self.b, &self.a, &self.b_report)];
        ends.into_iter().filter_map(|(node, peer, report)| Some((node, peer, report.as_ref()?)))
    }

    /// Whether the two copies are equal.
    pub(in crate::model) fn is_equal(&self, copies: &[VolumeCopy]) -> bool {
        let good = |node: &NodeName| copies.iter().any(|copy| copy.node == *node && copy.is_good());
        let same = |report: &PeerVolume| {
            report.out_of_sync_kib.unwrap_or_default() == 0
                && report.replication.as_ref().is_some_and(Replication::is_sound)
        };
        good(&self.a) && good(&self.b) && self.reports().all(|(.., report)| same(report))
    }

    /// The resync or verify that any end reports. A congestion counts as a resync that waits.
    fn resync(&self, size_kib: Option<u64>) -> Option<Resync> {
        let is_source =
            |state: &Replication| state.is_source() || matches!(state, Replication::VerifyS | Replication::Ahead);
        let running = self.reports().filter_map(|(node, peer, end_report)| {
            let state = end_report.replication.as_ref().filter(|state| state.lacks_data() || state.is_verify())?;
            Some((node, peer, end_report, state))
        });
        // The target reports the exact end.
        let (node, peer, end_report, state) = running.min_by_key(|(.., state)| is_source(state))?;
        let (source, target) = if is_source(state) { (node, peer) } else { (peer, node) };
        let verify = state.is_verify();
        // Each end updates its numbers every few seconds: the larger progress is the later one. While the bitmaps are
        // exchanged there is none.
        let moving = || {
            let moves = |end_report: &&PeerVolume| end_report.replication.as_ref().is_some_and(Replication::is_moving);
            self.reports().map(|(.., end_report)| end_report).filter(moves)
        };
        let done = moving().filter_map(|end_report| end_report.done).max();
        let out_of_sync = moving().filter_map(|end_report| end_report.out_of_sync_kib);
        let (left_kib, found_kib) = if verify {
            let left = |(done, size): (Progress, u64)| done.left_of(size);
            (done.zip(size_kib).map(left), out_of_sync.max())
        } else if state.is_congested() {
            (self.reports().filter_map(|(.., report)| report.out_of_sync_kib).max(), None)
        } else {
            (out_of_sync.min().or(end_report.out_of_sync_kib), None)
        };
        // One end reports `peer`, and the other the reason.
        let mut held_back = end_report.resync_suspended.clone().unwrap_or_default();
        for why in self.reports().flat_map(|(.., report)| report.resync_suspended.iter().flatten()) {
            if !held_back.is_empty() && !held_back.contains(why) && !matches!(why.as_str(), "user" | "peer") {
                held_back.push(why.clone());
            }
        }
        let by_hand =
            self.reports().filter(|(.., report)| report.resync_suspended.iter().flatten().any(|why| *why == "user"));
        Some(Resync {
            source: source.clone(),
            target: target.clone(),
            state: state.clone(),
            reported_by: node.clone(),
            verify,
            done,
            left_kib,
            found_kib,
            rate_kib_s: end_report.rate_kib_s,
            smooth_kib_s: None,
            eta_s: end_report.eta_s.filter(|_| !state.is_paused()),
            held_back,
            paused_on: by_hand.map(|(node, ..)| node.clone()).collect(),
            still_since: None,
        })
    }
}

impl ReplicaSet {
    /// Whether a Primary suspends its I/O when it loses a peer; `None`: unknown.
    pub(crate) fn suspends_for_fencing(&self, primary: &NodeName) -> Option<bool> {
        Some(self.policies.get(primary)?.fencing.as_deref() == Some("resource-and-stonith"))
    }

    /// Whether the loss of a peer leaves a Primary in doubt about the data there. A copy that is known to be old needs no fencing.
    pub(crate) fn must_fence(&self, primary: &NodeName, peer: &NodeName) -> bool {
        let is_old =
            self.copies_on(peer).all(|copy| matches!(copy.disk, Some(DiskState::Inconsistent | DiskState::Outdated)));
        if is_old {
            return false;
        }
        let is_waiting = self.suspended.get(primary).is_some_and(|reasons| reasons.iter().any(|why| *why == "fencing"));
        is_waiting || self.are_connected(primary, peer)
    }

    /// The nodes with a disk for this resource.
    pub fn holders(&self) -> BTreeSet<&NodeName> {
        let copies = self.volumes.iter().flat_map(|volume| &volume.copies);
        copies.filter(|copy| !copy.client).map(|copy| &copy.node).collect()
    }

    /// The nodes with a copy that is not connected with that of `node`, directly or through others.
    pub fn apart_from<'a>(&'a self, node: &'a NodeName) -> Vec<&'a NodeName> {
        let mut side = BTreeSet::from([node]);
        loop {
            let ends = side.iter().flat_map(|one| self.ends(one)).filter(|end| end.tie.is_connected());
            let more: Vec<&NodeName> = ends.map(|end| end.peer).filter(|peer| !side.contains(peer)).collect();
            if more.is_empty() {
                break;
            }
            side.extend(more);
        }
        self.holders().into_iter().filter(|holder| !side.contains(holder)).collect()
    }
}
