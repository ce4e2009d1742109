//! DRBD: the copies of a disk, and what each of them knows of the others. An end is a copy, by its DRBD node id.

use core::ops::Range;
use std::collections::BTreeSet;

use super::drbd_quorum::QuorumOptions;
use super::rng::Rng;
use super::scenario::{DrbdSpec, Scenario};
use super::status::{Ix, SimRole};
use super::world::World;
use crate::wire::Stamp;

/// The generation of new metadata.
pub(super) const NO_DATA: u64 = 0;

/// The generation with which a scenario begins.
const FIRST_GENERATION: u64 = 1;

/// The state of a copy, as DRBD names it, from the worst to the best.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(super) enum SimDiskState {
    #[default]
    Inconsistent,
    Outdated,
    /// Complete, but a peer may have newer data.
    Consistent,
    UpToDate,
}

impl SimDiskState {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::UpToDate => "UpToDate",
            Self::Consistent => "Consistent",
            Self::Outdated => "Outdated",
            Self::Inconsistent => "Inconsistent",
        }
    }
}

/// The connection state on one end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum SimConnectionState {
    StandAlone,
    #[default]
    Connecting,
    Connected,
}

impl SimConnectionState {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::StandAlone => "StandAlone",
            Self::Connecting => "Connecting",
            Self::Connected => "Connected",
        }
    }
}

/// What a copy knows of one peer. Amounts are KiB.
#[derive(Debug, Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent flags of DRBD")]
pub(super) struct SimPeer {
    pub(super) connection: SimConnectionState,
    /// It was last seen Outdated or worse, or was fenced. Later changes of the peer are not known here.
    pub(super) is_outdated: bool,
    /// It is absent, and this side has had quorum since then.
    pub(super) is_outvoted: bool,
    /// Its states when the metadata was last written.
    pub(super) was_connected: bool,
    pub(super) was_up_to_date: bool,
    /// The connection was made with `--discard-my-data`.
    pub(super) discards: bool,
    /// The resync was paused by hand on this side.
    pub(super) paused: bool,
    /// A resync to it stays in `WFBitMapS` until they connect again. DRBD 9.3.3 did so when a copy was forced while
    /// it was connected to an Outdated one.
    pub(super) is_stalled: bool,
    /// The last generation that both had, once this side has a newer one.
    pub(super) bitmap: Option<u64>,
    /// Data that the peer may not have.
    pub(super) ahead: u64,
    pub(super) sent: u64,
    pub(super) received: u64,
}

/// The copy on one node. Amounts are KiB.
#[derive(Debug, Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent flags of DRBD")]
pub(super) struct SimCopy {
    pub(super) node: Ix,
    pub(super) up: bool,
    pub(super) primary: bool,
    pub(super) data: SimDiskState,
    /// One for each end; its own is not used.
    pub(super) peers: Vec<SimPeer>,
    /// The generation of the data, and the earlier ones.
    pub(super) generation: u64,
    pub(super) past_generations: Vec<u64>,
    /// It lost its power while Primary: its activity log must be resynced.
    pub(super) crashed: bool,
    /// `MDF_PRIMARY_IND`: it was Primary or, with DRBD 9, connected to one.
    pub(super) was_written_to: bool,
    /// It was Primary without quorum, and has had none since.
    pub(super) lost_quorum: bool,
    /// Since when its fence handler runs.
    pub(super) fences_since: Option<Stamp>,
    pub(super) quorum_in_file: QuorumOptions,
    pub(super) quorum_in_force: QuorumOptions,
    pub(super) is_mounted_by_hand: bool,
    /// The tracked writes that it has.
    pub(super) records: BTreeSet<u64>,
    /// The last record of a failover test.
    pub(super) record: u64,
    pub(super) read: u64,
    pub(super) written: u64,
    /// The LVM snapshots of its disk: `GROUP/VOLUME`.
    pub(super) snapshots: Vec<String>,
}

impl SimCopy {
    /// A new disk, in a resource with this many copies.
    pub(super) fn blank(node: Ix, copies: usize) -> Self {
        Self { node, generation: NO_DATA, peers: vec![SimPeer::default(); copies], ..Self::default() }
    }

    fn healthy(node: Ix, copies: usize) -> Self {
        Self {
            node,
            up: true,
            data: SimDiskState::UpToDate,
            peers: vec![SimPeer { connection: SimConnectionState::Connected, ..SimPeer::default() }; copies],
            generation: FIRST_GENERATION,
            read: 786_372,
            written: 82_652,
            ..Self::default()
        }
    }

    pub(super) const fn is_blank(&self) -> bool {
        self.generation == NO_DATA
    }

    pub(super) fn descends_from(&self, other: &Self) -> bool {
        self.past_generations.contains(&other.generation)
    }

    pub(super) fn is_standalone(&self) -> bool {
        self.up && self.peers.iter().any(|peer| peer.connection == SimConnectionState::StandAlone)
    }

    pub(super) fn outdate(&mut self) {
        self.data = self.data.min(SimDiskState::Outdated);
    }

    /// What a monitor of the agent finds.
    pub(super) const fn role(&self) -> SimRole {
        match (self.up, self.primary) {
            (false, _) => SimRole::Stopped,
            (true, false) => SimRole::Unpromoted,
            (true, true) => SimRole::Promoted,
        }
    }
}

/// A running resync or verify between two ends.
#[derive(Debug, Clone, Copy)]
pub(super) struct SimResync {
    pub(super) source: usize,
    pub(super) target: usize,
    /// The bitmaps are still being exchanged.
    pub(super) exchanging: bool,
    /// It is a verify.
    pub(super) verify: bool,
    pub(super) total: u64,
    pub(super) left: u64,
    /// The rate in KiB/s until the next update.
    pub(super) rate: u64,
}

impl SimResync {
    pub(super) const fn involves(&self, end: usize) -> bool {
        self.source == end || self.target == end
    }
}

/// The ids under which Pacemaker runs a DRBD resource.
#[derive(Debug, Clone)]
pub(super) struct DrbdAgentIds {
    pub(super) clone: String,
    pub(super) primitive: String,
}

/// A DRBD resource with one volume.
#[derive(Debug, Clone)]
pub(super) struct SimDrbd {
    pub(super) spec: DrbdSpec,
    pub(super) is_84: bool,
    pub(super) agent: Option<DrbdAgentIds>,
    /// The resource that mounts it.
    pub(super) filesystem: Option<String>,
    pub(super) slow: bool,
    pub(super) copies: Vec<SimCopy>,
    pub(super) resyncs: Vec<SimResync>,
    /// When a connection was lost last.
    pub(super) lost: Option<Stamp>,
    /// When a fence handler that waits reads the CIB again.
    pub(super) next_handler_poll: Stamp,
    pub(super) last_generation: u64,
    pub(super) last_record: u64,
    accounted: Option<Stamp>,
}

impl SimDrbd {
    pub(super) fn all(scenario: &Scenario) -> Vec<Self> {
        scenario.drbd.iter().map(|spec| Self::new(scenario, spec)).collect()
    }

    fn new(scenario: &Scenario, spec: &DrbdSpec) -> Self {
        let nodes = spec.nodes.iter().filter_map(|name| scenario.node.iter().position(|node| node.name == *name));
        let device = format!("/dev/drbd{}", spec.minor);
        let cib = &scenario.configuration;
        let agent = cib.primitives().find(|(_, member)| member.pair("drbd_resource") == Some(&spec.name));
        let filesystem = cib.primitives().find(|(_, member)| member.pair("device") == Some(&device));
        Self {
            spec: spec.clone(),
            is_84: scenario.drbd_84,
            agent: agent
                .map(|(top, member)| DrbdAgentIds { clone: top.id().to_owned(), primitive: member.id().to_owned() }),
            filesystem: filesystem.map(|(_, member)| member.id().to_owned()),
            slow: false,
            copies: nodes.map(|node| SimCopy::healthy(node, spec.nodes.len())).collect(),
            resyncs: Vec::new(),
            lost: None,
            next_handler_poll: Stamp::default(),
            last_generation: FIRST_GENERATION,
            last_record: 0,
            accounted: None,
        }
    }

    /// See [`DrbdSpec::fencing`].
    pub(super) const fn is_lenient(&self) -> bool {
        self.spec.fencing.is_none()
    }

    pub(super) const fn has_handlers(&self) -> bool {
        self.spec.has_handlers()
    }

    pub(super) const fn has_metadata_of_9(&self) -> bool {
        !self.is_84 && !self.is_lenient()
    }

    pub(super) fn ends(&self) -> Range<usize> {
        0..self.copies.len()
    }

    pub(super) fn others(&self, end: usize) -> impl Iterator<Item = usize> + use<> {
        self.ends().filter(move |other| *other != end)
    }

    pub(super) fn pairs(&self) -> impl Iterator<Item = [usize; 2]> + use<> {
        self.ends().flat_map(|second| (0..second).map(move |first| [first, second]))
    }

    /// Which of the copies is on the node.
    pub(super) fn end(&self, node: Ix) -> Option<usize> {
        self.copies.iter().position(|copy| copy.node == node)
    }

    /// Which of the copies is on the node, if DRBD runs there.
    pub(super) fn end_up(&self, node: Ix) -> Option<usize> {
        self.end(node).filter(|end| self.copies[*end].up)
    }

    /// Whether an end counts a peer as connected. It does so for a lost one, until the next check of the connection.
    pub(super) fn sees(&self, end: usize, peer: usize) -> bool {
        self.copies[end].up && self.copies[end].peers[peer].connection == SimConnectionState::Connected
    }

    pub(super) fn connected(&self, a: usize, b: usize) -> bool {
        self.sees(a, b) && self.sees(b, a)
    }

    pub(super) fn has_connection(&self) -> bool {
        self.pairs().any(|[a, b]| self.connected(a, b))
    }

    pub(super) fn seen_by(&self, end: usize) -> impl Iterator<Item = usize> {
        self.others(end).filter(move |peer| self.sees(end, *peer))
    }

    pub(super) fn reached_by(&self, end: usize) -> impl Iterator<Item = usize> {
        self.others(end).filter(move |peer| self.connected(end, *peer))
    }

    /// The peers whose disk is `DUnknown`.
    pub(super) fn unknown_to(&self, end: usize) -> impl Iterator<Item = usize> {
        self.others(end).filter(move |peer| !self.sees(end, *peer) && !self.copies[end].peers[*peer].is_outdated)
    }

    /// The UpToDate ones among an end and its connected peers.
    pub(super) fn good_copies(&self, end: usize) -> impl Iterator<Item = usize> {
        core::iter::once(end)
            .chain(self.reached_by(end))
            .filter(|copy| self.copies[*copy].data == SimDiskState::UpToDate)
    }

    pub(super) fn has_good_data(&self, end: usize) -> bool {
        self.good_copies(end).next().is_some()
    }

    pub(super) fn reaches_primary(&self, end: usize) -> bool {
        self.reached_by(end).any(|peer| self.copies[peer].primary)
    }

    /// Whether a Secondary knows of a Primary only through a peer, and so misses its writes.
    pub(super) fn is_cut_off(&self, end: usize) -> bool {
        !self.copies[end].primary
            && !self.reaches_primary(end)
            && self.reached_by(end).any(|peer| self.reaches_primary(peer))
    }

    /// Whether a Primary holds its writes back until its lost peers are fenced.
    pub(super) fn is_suspended(&self, end: usize) -> bool {
        self.has_handlers() && self.copies[end].primary && self.unknown_to(end).next().is_some()
    }

    pub(super) fn accepts_writes(&self, end: usize) -> bool {
        self.copies[end].primary && self.has_good_data(end) && self.has_quorum(end) && !self.is_suspended(end)
    }

    /// The resync or verify between two ends, while they are connected.
    pub(super) fn resync(&self, a: usize, b: usize) -> Option<&SimResync> {
        self.resyncs.iter().find(|resync| resync.involves(a) && resync.involves(b) && self.connected(a, b))
    }

    pub(super) fn is_target(&self, end: usize) -> bool {
        self.resyncs.iter().any(|resync| resync.target == end && !resync.verify && self.connected(resync.source, end))
    }

    /// Whether a copy is being overwritten, or was when a resync broke off.
    pub(super) fn is_incomplete(&self, end: usize) -> bool {
        self.copies[end].data == SimDiskState::Inconsistent || self.is_target(end)
    }

    /// Updates the amounts written and resynced since the last call.
    pub(super) fn account(&mut self, now: Stamp) {
        let since = self.accounted.replace(now).map_or(0, |last| now.since(last).as_millis());
        let millis = u64::try_from(since).unwrap_or(u64::MAX);
        for end in self.ends() {
            if self.accepts_writes(end) {
                self.account_write(end, self.spec.writes_kib.saturating_mul(millis) / 1000);
            }
        }
        for at in 0..self.resyncs.len() {
            let resync = self.resyncs[at];
            if resync.exchanging || !self.progresses(&resync) {
                continue;
            }
            let moved = (resync.rate.saturating_mul(millis) / 1000).min(resync.left);
            self.resyncs[at].left -= moved;
            self.copies[resync.source].read += moved;
            if resync.verify {
                self.copies[resync.target].read += moved;
            } else {
                self.account_transfer(resync.source, resync.target, moved);
            }
        }
    }

    fn account_write(&mut self, end: usize, kib: u64) {
        self.copies[end].written += kib;
        for peer in self.others(end) {
            if self.connected(end, peer) {
                self.account_transfer(end, peer, kib);
            } else {
                let known = &mut self.copies[end].peers[peer];
                known.ahead = (known.ahead + kib).min(self.spec.size_kib);
            }
        }
    }

    fn account_transfer(&mut self, from: usize, to: usize, kib: u64) {
        self.copies[from].peers[to].sent += kib;
        self.copies[to].peers[from].received += kib;
        self.copies[to].written += kib;
    }

    /// Whether a resync has its connection, and is not paused. A verify cannot be paused.
    pub(super) fn progresses(&self, resync: &SimResync) -> bool {
        let is_paused = self.copies[resync.source].peers[resync.target].paused
            || self.copies[resync.target].peers[resync.source].paused;
        let is_stalled = self.copies[resync.source].peers[resync.target].is_stalled;
        self.connected(resync.source, resync.target) && !is_stalled && (resync.verify || !is_paused)
    }

    /// Aborts the resync between two ends, and returns the amount that is still missing.
    pub(super) fn abort_resync(&mut self, a: usize, b: usize) -> u64 {
        let found = self.resyncs.iter().position(|resync| resync.involves(a) && resync.involves(b));
        found.map(|at| self.resyncs.remove(at)).filter(|resync| !resync.verify).map_or(0, |resync| resync.left)
    }

    pub(super) fn next_rate(&self, rng: &mut Rng) -> u64 {
        (self.rate() / 100 * (90 + rng.below(21))).max(1)
    }

    /// The resync rate in KiB/s.
    pub(super) const fn rate(&self) -> u64 {
        if self.slow { self.spec.rate_kib / 8 } else { self.spec.rate_kib }
    }
}

impl World {
    pub(super) fn disk_named(&self, name: &str) -> Option<usize> {
        self.disks.iter().position(|disk| disk.spec.name == name)
    }

    /// A disk with its current amounts.
    pub(super) fn disk(&mut self, index: usize) -> &mut SimDrbd {
        let disk = &mut self.disks[index];
        disk.account(self.now);
        disk
    }

    /// Connects all copies in one generation: a scenario begins healthy.
    pub(super) fn connect_at_start(&mut self) {
        for index in 0..self.disks.len() {
            for copy in &mut self.disk(index).copies {
                copy.generation = FIRST_GENERATION;
                copy.past_generations.clear();
                for peer in &mut copy.peers {
                    peer.connection = SimConnectionState::Connected;
                    peer.bitmap = None;
                }
            }
        }
    }
}
