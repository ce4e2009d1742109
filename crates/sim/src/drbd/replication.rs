//! DRBD: the copies of a disk, and what each of them knows of the others. An end is a copy, by its DRBD node id.

use core::ops::Range;
use core::time::Duration;
use std::collections::BTreeSet;

use super::quorum::QuorumOptions;
use crate::pacemaker::status::{Ix, SimRole};
use crate::rng::Rng;
use crate::scenario::{DrbdSpec, Scenario};
use crate::wire::Stamp;
use crate::world::World;

/// The generation of new metadata.
pub(crate) const NO_DATA: u64 = 0;

/// The generation with which a scenario begins.
const FIRST_GENERATION: u64 = 1;

/// The state of a copy, as DRBD names it, from the worst to the best.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(crate) enum SimDiskState {
    #[default]
    Inconsistent,
    Outdated,
    /// Complete, but a peer may have newer data.
    Consistent,
    UpToDate,
}

impl SimDiskState {
    pub(crate) const fn name(self) -> &'static str {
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
pub(crate) enum SimConnectionState {
    StandAlone,
    #[default]
    Connecting,
    Connected,
}

impl SimConnectionState {
    pub(crate) const fn name(self) -> &'static str {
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
pub(crate) struct SimPeer {
    pub(crate) connection: SimConnectionState,
    /// It was last seen Outdated or worse, or was fenced. Later changes of the peer are not known here.
    pub(crate) is_outdated: bool,
    /// It is absent, and this side has had quorum since then.
    pub(crate) is_outvoted: bool,
    /// Its states when the metadata was last written.
    pub(crate) was_connected: bool,
    pub(crate) was_up_to_date: bool,
    /// The connection was made with `--discard-my-data`.
    pub(crate) discards: bool,
    /// The resync was paused by hand on this side.
    pub(crate) paused: bool,
    /// A resync to it stays in `WFBitMapS` until they connect again. DRBD 9.3.3 did so when a copy was forced while
    /// it was connected to an Outdated one.
    pub(crate) is_stalled: bool,
    /// The last generation that both had, once this side has a newer one.
    pub(crate) bitmap: Option<u64>,
    /// Data that the peer may not have.
    pub(crate) ahead: u64,
    pub(crate) sent: u64,
    pub(crate) received: u64,
}

/// The copy on one node. Amounts are KiB.
#[derive(Debug, Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent flags of DRBD")]
pub(crate) struct SimCopy {
    pub(crate) node: Ix,
    pub(crate) up: bool,
    pub(crate) primary: bool,
    pub(crate) data: SimDiskState,
    /// One for each end; its own is not used.
    pub(crate) peers: Vec<SimPeer>,
    /// The generation of the data, and the earlier ones.
    pub(crate) generation: u64,
    pub(crate) past_generations: Vec<u64>,
    /// It lost its power while Primary: its activity log must be resynced.
    pub(crate) crashed: bool,
    /// `MDF_PRIMARY_IND`: it was Primary or, with DRBD 9, connected to one.
    pub(crate) was_written_to: bool,
    /// It was Primary without quorum, and has had none since.
    pub(crate) lost_quorum: bool,
    /// Since when its fence handler runs.
    pub(crate) fences_since: Option<Stamp>,
    pub(crate) quorum_in_file: QuorumOptions,
    pub(crate) quorum_in_force: QuorumOptions,
    pub(crate) is_mounted_by_hand: bool,
    /// A program outside the cluster has a file on it open.
    pub(crate) is_busy: bool,
    /// The tracked writes that it has.
    pub(crate) records: BTreeSet<u64>,
    /// The last record of a failover test.
    pub(crate) record: u64,
    pub(crate) read: u64,
    pub(crate) written: u64,
    /// The LVM snapshots of its disk: `GROUP/VOLUME`.
    pub(crate) snapshots: Vec<String>,
}

impl SimCopy {
    /// A new disk, in a resource with this many copies.
    pub(crate) fn blank(node: Ix, copies: usize) -> Self {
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

    pub(crate) const fn is_blank(&self) -> bool {
        self.generation == NO_DATA
    }

    pub(crate) fn descends_from(&self, other: &Self) -> bool {
        self.past_generations.contains(&other.generation)
    }

    pub(crate) fn is_standalone(&self) -> bool {
        self.up && self.peers.iter().any(|peer| peer.connection == SimConnectionState::StandAlone)
    }

    pub(crate) fn outdate(&mut self) {
        self.data = self.data.min(SimDiskState::Outdated);
    }

    /// What a monitor of the agent finds.
    pub(crate) const fn role(&self) -> SimRole {
        match (self.up, self.primary) {
            (false, _) => SimRole::Stopped,
            (true, false) => SimRole::Unpromoted,
            (true, true) => SimRole::Promoted,
        }
    }
}

/// A running resync or verify between two ends.
#[derive(Debug, Clone, Copy)]
pub(crate) struct SimResync {
    pub(crate) source: usize,
    pub(crate) target: usize,
    /// The bitmaps are still being exchanged.
    pub(crate) exchanging: bool,
    /// It is a verify.
    pub(crate) verify: bool,
    pub(crate) total: u64,
    pub(crate) left: u64,
    /// The rate in KiB/s until the next update.
    pub(crate) rate: u64,
}

impl SimResync {
    pub(crate) const fn involves(&self, end: usize) -> bool {
        self.source == end || self.target == end
    }
}

/// The ids under which Pacemaker runs a DRBD resource.
#[derive(Debug, Clone)]
pub(crate) struct DrbdAgentIds {
    pub(crate) clone: String,
    pub(crate) primitive: String,
}

/// A DRBD resource with one volume.
#[derive(Debug, Clone)]
pub(crate) struct SimDrbd {
    pub(crate) spec: DrbdSpec,
    pub(crate) is_84: bool,
    pub(crate) agent: Option<DrbdAgentIds>,
    /// The resource that mounts it.
    pub(crate) filesystem: Option<String>,
    pub(crate) slow: bool,
    pub(crate) copies: Vec<SimCopy>,
    pub(crate) resyncs: Vec<SimResync>,
    /// When a connection was lost last.
    pub(crate) lost: Option<Stamp>,
    /// When a fence handler that waits reads the CIB again.
    pub(crate) next_handler_poll: Stamp,
    pub(crate) last_generation: u64,
    pub(crate) last_record: u64,
    accounted: Option<Stamp>,
}

impl SimDrbd {
    pub(crate) fn all(scenario: &Scenario) -> Vec<Self> {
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
    pub(crate) const fn is_lenient(&self) -> bool {
        self.spec.fencing.is_none()
    }

    pub(crate) const fn has_handlers(&self) -> bool {
        self.spec.has_handlers()
    }

    pub(crate) const fn has_metadata_of_9(&self) -> bool {
        !self.is_84 && !self.is_lenient()
    }

    pub(crate) fn ends(&self) -> Range<usize> {
        0..self.copies.len()
    }

    pub(crate) fn others(&self, end: usize) -> impl Iterator<Item = usize> + use<> {
        self.ends().filter(move |other| *other != end)
    }

    pub(crate) fn pairs(&self) -> impl Iterator<Item = [usize; 2]> + use<> {
        self.ends().flat_map(|second| (0..second).map(move |first| [first, second]))
    }

    /// Which of the copies is on the node.
    pub(crate) fn end(&self, node: Ix) -> Option<usize> {
        self.copies.iter().position(|copy| copy.node == node)
    }

    /// Which of the copies is on the node, if DRBD runs there.
    pub(crate) fn end_up(&self, node: Ix) -> Option<usize> {
        self.end(node).filter(|end| self.copies[*end].up)
    }

    /// Whether an end counts a peer as connected. It does so for a lost one, until the next check of the connection.
    pub(crate) fn sees(&self, end: usize, peer: usize) -> bool {
        self.copies[end].up && self.copies[end].peers[peer].connection == SimConnectionState::Connected
    }

    pub(crate) fn connected(&self, a: usize, b: usize) -> bool {
        self.sees(a, b) && self.sees(b, a)
    }

    pub(crate) fn has_connection(&self) -> bool {
        self.pairs().any(|[a, b]| self.connected(a, b))
    }

    pub(crate) fn seen_by(&self, end: usize) -> impl Iterator<Item = usize> {
        self.others(end).filter(move |peer| self.sees(end, *peer))
    }

    pub(crate) fn reached_by(&self, end: usize) -> impl Iterator<Item = usize> {
        self.others(end).filter(move |peer| self.connected(end, *peer))
    }

    /// The peers whose disk is `DUnknown`.
    pub(crate) fn unknown_to(&self, end: usize) -> impl Iterator<Item = usize> {
        self.others(end).filter(move |peer| !self.sees(end, *peer) && !self.copies[end].peers[*peer].is_outdated)
    }

    /// The UpToDate ones among an end and its connected peers.
    pub(crate) fn good_copies(&self, end: usize) -> impl Iterator<Item = usize> {
        core::iter::once(end)
            .chain(self.reached_by(end))
            .filter(|copy| self.copies[*copy].data == SimDiskState::UpToDate)
    }

    pub(crate) fn has_good_data(&self, end: usize) -> bool {
        self.good_copies(end).next().is_some()
    }

    pub(crate) fn reaches_primary(&self, end: usize) -> bool {
        self.reached_by(end).any(|peer| self.copies[peer].primary)
    }

    /// Whether a Secondary knows of a Primary only through a peer, and so misses its writes.
    pub(crate) fn is_cut_off(&self, end: usize) -> bool {
        !self.copies[end].primary
            && !self.reaches_primary(end)
            && self.reached_by(end).any(|peer| self.reaches_primary(peer))
    }

    /// Whether a Primary holds its writes back until its lost peers are fenced.
    pub(crate) fn is_suspended(&self, end: usize) -> bool {
        self.has_handlers() && self.copies[end].primary && self.unknown_to(end).next().is_some()
    }

    pub(crate) fn accepts_writes(&self, end: usize) -> bool {
        self.copies[end].primary && self.has_good_data(end) && self.has_quorum(end) && !self.is_suspended(end)
    }

    /// The resync or verify between two ends, while they are connected.
    pub(crate) fn resync(&self, a: usize, b: usize) -> Option<&SimResync> {
        self.resyncs.iter().find(|resync| resync.involves(a) && resync.involves(b) && self.connected(a, b))
    }

    pub(crate) fn is_target(&self, end: usize) -> bool {
        self.resyncs.iter().any(|resync| resync.target == end && !resync.verify && self.connected(resync.source, end))
    }

    /// Whether a copy is being overwritten, or was when a resync broke off.
    pub(crate) fn is_incomplete(&self, end: usize) -> bool {
        self.copies[end].data == SimDiskState::Inconsistent || self.is_target(end)
    }

    /// Updates the amounts written and resynced since the last call.
    pub(crate) fn account(&mut self, now: Stamp) {
        let since = self.accounted.replace(now).map_or(0, |last| now.since(last).as_millis());
        let millis = u64::try_from(since).unwrap_or(u64::MAX);
        for end in self.ends() {
            if self.accepts_writes(end) {
                // Without its peers the rate is steady, so that the size of a resync follows from the scenario.
                let is_replicated = self.others(end).into_iter().all(|peer| self.connected(end, peer));
                let busy = if is_replicated {
                    busy_ms(now).saturating_sub(busy_ms(now.before(Duration::from_millis(millis))))
                } else {
                    millis
                };
                self.account_write(end, self.spec.writes_kib.saturating_mul(busy) / 1000);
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
    pub(crate) fn progresses(&self, resync: &SimResync) -> bool {
        let is_paused = self.copies[resync.source].peers[resync.target].paused
            || self.copies[resync.target].peers[resync.source].paused;
        let is_stalled = self.copies[resync.source].peers[resync.target].is_stalled;
        self.connected(resync.source, resync.target) && !is_stalled && (resync.verify || !is_paused)
    }

    /// Aborts the resync between two ends, and returns the amount that is still missing.
    pub(crate) fn abort_resync(&mut self, a: usize, b: usize) -> u64 {
        let found = self.resyncs.iter().position(|resync| resync.involves(a) && resync.involves(b));
        found.map(|at| self.resyncs.remove(at)).filter(|resync| !resync.verify).map_or(0, |resync| resync.left)
    }

    pub(crate) fn next_rate(&self, rng: &mut Rng) -> u64 {
        (self.rate() / 100 * (90 + rng.below(21))).max(1)
    }

    /// The resync rate in KiB/s.
    pub(crate) const fn rate(&self) -> u64 {
        if self.slow { self.spec.rate_kib / 8 } else { self.spec.rate_kib }
    }
}

impl World {
    pub(crate) fn disk_named(&self, name: &str) -> Option<usize> {
        self.disks.iter().position(|disk| disk.spec.name == name)
    }

    /// A disk with its current amounts.
    pub(crate) fn disk(&mut self, index: usize) -> &mut SimDrbd {
        let disk = &mut self.disks[index];
        disk.account(self.now);
        disk
    }

    /// Connects all copies in one generation: a scenario begins healthy.
    pub(crate) fn connect_at_start(&mut self) {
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

/// A clock that runs as fast as the clients write. Their load rises and falls around its average, and never ends.
fn busy_ms(now: Stamp) -> u64 {
    /// The period of each wave of the load in seconds, and its share of the average.
    const WAVES: [(f64, f64); 3] = [(67.0, 0.3), (23.0, 0.2), (9.0, 0.1)];
    let seconds = now.micros() as f64 / 1e6;
    let ahead = |(period, share): (f64, f64)| {
        let speed = core::f64::consts::TAU / period;
        share / speed * (1.0 + (seconds * speed).sin())
    };
    ((seconds + WAVES.map(ahead).iter().sum::<f64>()) * 1000.0) as u64
}
