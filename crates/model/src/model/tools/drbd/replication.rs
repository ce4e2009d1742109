//! The DRBD status from one node, updated by events.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::tools::tool_value::ToolValue;
use crate::model::values::bounds::{PEERS, RESOURCES, VOLUMES};
use crate::model::values::ids::{DrbdName, NodeName};
use crate::model::values::progress::Progress;
use crate::model::values::state_macros::named_states;
use crate::model::values::text::Text;

/// The DRBD resources of one node.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct DrbdStatus {
    /// The resources, by name.
    pub resources: BTreeMap<DrbdName, DrbdResource>,
    /// The states that are passing or a trouble.
    pub values: Vec<ToolValue>,
}

/// A DRBD resource on one node.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct DrbdResource {
    /// The role of the node.
    pub role: Option<DrbdRole>,
    /// Why I/O is suspended, in DRBD's words; empty: not suspended; `None`: unknown.
    pub suspended: Option<Vec<Text>>,
    /// Its volumes on this node.
    pub volumes: BTreeMap<u32, DrbdVolume>,
    /// Its connections, by the DRBD node id of the peer (0 in DRBD 8.4, which has one peer).
    pub peers: BTreeMap<u32, Peer>,
}

named_states! {
    /// A DRBD role.
    DrbdRole {
        /// The device can be used.
        Primary = "Primary",
        /// The device cannot be used.
        Secondary = "Secondary",
        /// Unknown.
        Unknown = "Unknown",
    }
}

/// A volume on one node.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct DrbdVolume {
    /// Its minor number (`/dev/drbdN`).
    pub minor: Option<u32>,
    /// The state of the copy on this node.
    pub disk: Option<DiskState>,
    /// Whether it is diskless on purpose.
    pub client: Option<bool>,
    /// Whether it has DRBD quorum.
    pub quorum: Option<bool>,
    /// Its size in KiB.
    pub size_kib: Option<u64>,
    /// The data read from its disk since it was attached, in KiB.
    pub read_kib: Option<u64>,
    /// The data written to its disk since it was attached, in KiB.
    pub written_kib: Option<u64>,
}

named_states! {
    /// The state of a copy, worst first.
    DiskState {
        /// No disk.
        Diskless = "Diskless",
        /// Being attached.
        Attaching = "Attaching",
        /// Being detached.
        Detaching = "Detaching",
        /// The disk failed.
        Failed = "Failed",
        /// Being negotiated with the peer.
        Negotiating = "Negotiating",
        /// Partly old, partly new: cannot be used alone.
        Inconsistent = "Inconsistent",
        /// Complete, but known to be old.
        Outdated = "Outdated",
        /// Unknown; for peers only.
        DUnknown = "DUnknown",
        /// Complete, but perhaps old.
        Consistent = "Consistent",
        /// Complete and current.
        UpToDate = "UpToDate",
    }
}

/// A connection to a peer, as one end reports it.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Peer {
    /// The host name of the peer; DRBD 8.4 does not report it.
    pub name: Option<NodeName>,
    /// The state of the connection.
    pub connection: Option<ConnectionState>,
    /// The role of the peer.
    pub role: Option<DrbdRole>,
    /// The writes in flight to the peer, in KiB; DRBD 8.4 does not report it.
    pub in_flight_kib: Option<u64>,
    /// Whether DRBD reported a split brain since they were last connected. Only events contain it.
    pub split: bool,
    /// Its volumes.
    pub volumes: BTreeMap<u32, PeerVolume>,
}

named_states! {
    /// The state of a connection.
    ConnectionState {
        /// Not connected and not trying: after a split brain, or a disconnect by hand.
        StandAlone = "StandAlone",
        /// Disconnecting.
        Disconnecting = "Disconnecting",
        /// Before the next attempt.
        Unconnected = "Unconnected",
        /// The peer did not answer.
        Timeout = "Timeout",
        /// The connection broke.
        BrokenPipe = "BrokenPipe",
        /// The network failed.
        NetworkFailure = "NetworkFailure",
        /// The peer violated the protocol.
        ProtocolError = "ProtocolError",
        /// The peer closes the connection.
        TearDown = "TearDown",
        /// Trying to connect.
        Connecting = "Connecting",
        /// Connected.
        Connected = "Connected",
    }
}

/// A volume of a peer.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PeerVolume {
    /// The replication state.
    pub replication: Option<Replication>,
    /// The state of the copy on the peer.
    pub disk: Option<DiskState>,
    /// Whether the peer is diskless on purpose.
    pub client: Option<bool>,
    /// Why the resync is paused, in DRBD's words; empty: not paused; `None`: unknown.
    pub resync_suspended: Option<Vec<Text>>,
    /// The progress of a resync or verify, 0 to 10000.
    pub done: Option<Progress>,
    /// The data out of sync, in KiB.
    pub out_of_sync_kib: Option<u64>,
    /// The rate of the resync from DRBD, in KiB/s.
    pub rate_kib_s: Option<u64>,
    /// The seconds left from DRBD; `None`: unknown.
    pub eta_s: Option<u64>,
    /// The data sent to the peer since the connection, in KiB.
    pub sent_kib: Option<u64>,
    /// The data received from the peer since the connection, in KiB.
    pub received_kib: Option<u64>,
    /// The number of requests to the peer that it has not answered yet.
    pub pending: Option<u64>,
    /// The number of requests of the peer that are not answered yet.
    pub unacked: Option<u64>,
}

named_states! {
    /// The replication state of a volume.
    Replication {
        /// Not connected.
        Off = "Off",
        /// Writes are replicated.
        Established = "Established",
        /// A full resync from this node starts.
        StartingSyncS = "StartingSyncS",
        /// A full resync to this node starts.
        StartingSyncT = "StartingSyncT",
        /// Exchanging bitmaps, as source.
        WFBitMapS = "WFBitMapS",
        /// Exchanging bitmaps, as target.
        WFBitMapT = "WFBitMapT",
        /// Waiting for the source to start.
        WFSyncUUID = "WFSyncUUID",
        /// A resync from this node is running.
        SyncSource = "SyncSource",
        /// A resync to this node is running.
        SyncTarget = "SyncTarget",
        /// A verify is running, as source.
        VerifyS = "VerifyS",
        /// A verify is running, as target.
        VerifyT = "VerifyT",
        /// A resync from this node is paused.
        PausedSyncS = "PausedSyncS",
        /// A resync to this node is paused.
        PausedSyncT = "PausedSyncT",
        /// The peer is behind, because the network is too slow.
        Ahead = "Ahead",
        /// This node is behind, because the network is too slow.
        Behind = "Behind",
    }
}

impl Replication {
    /// Whether a resync is starting, running or paused.
    pub fn is_resync(&self) -> bool {
        matches!(
            self,
            Self::StartingSyncS
                | Self::StartingSyncT
                | Self::WFBitMapS
                | Self::WFBitMapT
                | Self::WFSyncUUID
                | Self::SyncSource
                | Self::SyncTarget
                | Self::PausedSyncS
                | Self::PausedSyncT
        )
    }

    /// Whether DRBD holds back the writes because the link is congested (`on-congestion pull-ahead`). A resync follows.
    pub fn is_congested(&self) -> bool {
        matches!(self, Self::Ahead | Self::Behind)
    }

    /// Whether one end lacks data that the other will send.
    pub fn lacks_data(&self) -> bool {
        self.is_resync() || self.is_congested()
    }

    /// Whether both ends get each write, and have all earlier ones.
    pub(crate) fn is_sound(&self) -> bool {
        *self == Self::Established || self.is_verify()
    }

    /// Whether this node is the source of the resync.
    pub(crate) fn is_source(&self) -> bool {
        matches!(self, Self::StartingSyncS | Self::WFBitMapS | Self::SyncSource | Self::PausedSyncS)
    }

    /// Whether a verify is running.
    pub fn is_verify(&self) -> bool {
        matches!(self, Self::VerifyS | Self::VerifyT)
    }

    /// Whether a resync or verify is past its start: running or paused.
    pub fn is_moving(&self) -> bool {
        self.is_verify() || self.is_paused() || matches!(self, Self::SyncSource | Self::SyncTarget)
    }

    /// Whether a resync is paused.
    pub fn is_paused(&self) -> bool {
        matches!(self, Self::PausedSyncS | Self::PausedSyncT)
    }
}

/// The options of a DRBD resource that matter for a failover, on one node.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct DrbdPolicies {
    /// `fencing`; `None`: DRBD's default, `dont-care`.
    pub fencing: Option<Text>,
    /// The `fence-peer` handler with its arguments; `None`: not configured.
    pub fence_peer: Option<Text>,
    /// `quorum`; `None`: DRBD's default, `off`.
    pub quorum: Option<Text>,
    /// `after-sb-0pri`, `after-sb-1pri` and `after-sb-2pri`: the policies after a split brain with 0, 1 and 2
    /// Primaries. `None`: DRBD's default, `disconnect`.
    pub after_split: [Option<Text>; 3],
    /// `quorum-minimum-redundancy`; `None`: DRBD's default, `off`.
    pub minimum_redundancy: Option<Text>,
    /// The weakest `protocol` among its connections; `None`: DRBD's default, `C`.
    pub protocol: Option<Text>,
    /// The node ids of the peers with `allow-remote-read no`, which have no vote in its quorum.
    pub unreadable_peers: BTreeSet<u32>,
    /// Those with `peer-tiebreaker no`, which have none if they are diskless on purpose.
    pub no_tiebreakers: BTreeSet<u32>,
}

impl DrbdPolicies {
    /// Whether the quorum of this node counts the peer with a node id.
    pub(in crate::model) fn counts_vote(&self, id: u32, peer: &Peer) -> bool {
        let is_diskless = peer.volumes.values().any(|volume| volume.client == Some(true));
        !(self.unreadable_peers.contains(&id) || (is_diskless && self.no_tiebreakers.contains(&id)))
    }

    /// The protocol if a write is acknowledged before it is on the peer's disk.
    pub fn weak_protocol(&self) -> Option<&Text> {
        self.protocol.as_ref().filter(|protocol| !protocol.eq_ignore_ascii_case("c"))
    }

    /// The policies that give up changes after a split brain, by their number of Primaries. `discard-zero-changes` gives up none,
    /// and `consensus` only follows the option before it.
    pub fn discarding(&self) -> impl Iterator<Item = (usize, &Text)> {
        let set = self.after_split.iter().enumerate().filter_map(|(primaries, own)| Some((primaries, own.as_ref()?)));
        set.filter(|(_, policy)| !matches!(policy.as_str(), "disconnect" | "discard-zero-changes" | "consensus"))
    }
}

/// Replaces a value unless the new one is unknown.
fn set_if_known<T>(old: &mut Option<T>, new: Option<T>) {
    if new.is_some() {
        *old = new;
    }
}

/// Updates all parts in `new`. Returns `false` if there is no room for one of them.
fn merge<K: Ord, V: Default>(
    all: &mut BTreeMap<K, V>,
    new: BTreeMap<K, V>,
    limit: usize,
    update: impl Fn(&mut V, V) -> bool,
) -> bool {
    let mut fits = true;
    for (key, new) in new {
        let has_room = all.len() < limit || all.contains_key(&key);
        fits &= has_room && update(all.entry(key).or_default(), new);
    }
    fits
}

impl DrbdStatus {
    /// Takes over all values of `new`, which may be a part of the status: what is `None` or missing there stays. Returns
    /// `false` if a limit is reached.
    pub fn update(&mut self, new: Self) -> bool {
        merge(&mut self.resources, new.resources, RESOURCES, DrbdResource::update)
    }

    /// The status without the counters of what was read, written, sent and received.
    pub(in crate::model) fn without_traffic(&self) -> Self {
        let mut status = self.clone();
        for resource in status.resources.values_mut() {
            for volume in resource.volumes.values_mut() {
                (volume.read_kib, volume.written_kib) = (None, None);
            }
            for volume in resource.peers.values_mut().flat_map(|peer| peer.volumes.values_mut()) {
                (volume.sent_kib, volume.received_kib) = (None, None);
            }
        }
        status
    }
}

impl DrbdResource {
    fn update(&mut self, new: Self) -> bool {
        set_if_known(&mut self.role, new.role);
        set_if_known(&mut self.suspended, new.suspended);
        let fits = merge(&mut self.volumes, new.volumes, VOLUMES, DrbdVolume::update);
        merge(&mut self.peers, new.peers, PEERS, Peer::update) && fits
    }
}

impl DrbdVolume {
    fn update(&mut self, new: Self) -> bool {
        set_if_known(&mut self.minor, new.minor);
        set_if_known(&mut self.disk, new.disk);
        set_if_known(&mut self.client, new.client);
        set_if_known(&mut self.quorum, new.quorum);
        set_if_known(&mut self.size_kib, new.size_kib);
        set_if_known(&mut self.read_kib, new.read_kib);
        set_if_known(&mut self.written_kib, new.written_kib);
        true
    }
}

impl Peer {
    fn update(&mut self, new: Self) -> bool {
        set_if_known(&mut self.name, new.name);
        self.split = new.split || (self.split && new.connection != Some(ConnectionState::Connected));
        set_if_known(&mut self.connection, new.connection);
        set_if_known(&mut self.role, new.role);
        set_if_known(&mut self.in_flight_kib, new.in_flight_kib);
        merge(&mut self.volumes, new.volumes, VOLUMES, PeerVolume::update)
    }
}

impl PeerVolume {
    fn update(&mut self, new: Self) -> bool {
        set_if_known(&mut self.replication, new.replication);
        set_if_known(&mut self.disk, new.disk);
        set_if_known(&mut self.client, new.client);
        set_if_known(&mut self.resync_suspended, new.resync_suspended);
        set_if_known(&mut self.out_of_sync_kib, new.out_of_sync_kib);
        set_if_known(&mut self.sent_kib, new.sent_kib);
        set_if_known(&mut self.received_kib, new.received_kib);
        set_if_known(&mut self.pending, new.pending);
        set_if_known(&mut self.unacked, new.unacked);
        let runs = self.replication.as_ref().is_some_and(|state| state.is_resync() || state.is_verify());
        if runs {
            set_if_known(&mut self.done, new.done);
            set_if_known(&mut self.rate_kib_s, new.rate_kib_s);
            // New progress without an estimate makes the old estimate invalid.
            if new.done.is_some() || new.eta_s.is_some() {
                self.eta_s = new.eta_s;
            }
        } else {
            // The next resync starts with new values.
            (self.done, self.rate_kib_s, self.eta_s) = (None, None, None);
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn store(resource: DrbdResource) -> DrbdStatus {
        DrbdStatus { resources: BTreeMap::from([(DrbdName::new("store"), resource)]), values: Vec::new() }
    }

    fn synced(volume: PeerVolume) -> DrbdStatus {
        let peer = Peer { volumes: BTreeMap::from([(0, volume)]), ..Peer::default() };
        store(DrbdResource { peers: BTreeMap::from([(1, peer)]), ..DrbdResource::default() })
    }

    fn syncing(done: u16, eta: Option<u64>) -> DrbdStatus {
        let replication = Some(Replication::SyncTarget);
        synced(PeerVolume {
            replication,
            done: Some(Progress::from_hundredths(done)),
            eta_s: eta,
            ..PeerVolume::default()
        })
    }

    #[test]
    fn missing_values_stay_unchanged() {
        let mut status = store(DrbdResource { role: Some(DrbdRole::Primary), ..DrbdResource::default() });
        status.update(store(DrbdResource { suspended: Some(vec![Text::new("quorum")]), ..DrbdResource::default() }));
        let resource = &status.resources[&DrbdName::new("store")];
        assert_eq!((resource.role.as_ref(), resource.suspended.is_some()), (Some(&DrbdRole::Primary), true));
    }

    #[test]
    fn progress_ends_with_the_resync() {
        let mut status = DrbdStatus::default();
        status.update(syncing(5000, Some(30)));
        status.update(syncing(6000, None));
        let volume = |status: &DrbdStatus| status.resources[&DrbdName::new("store")].peers[&1].volumes[&0].clone();
        assert_eq!((volume(&status).done, volume(&status).eta_s), (Some(Progress::from_hundredths(6000)), None));
        status.update(synced(PeerVolume { replication: Some(Replication::Established), ..PeerVolume::default() }));
        assert_eq!(volume(&status).done, None);
    }
}
