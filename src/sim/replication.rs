//! DRBD: two copies of a disk, the writes, and the commands of Pacemaker and administrators.

use super::rng::Rng;
use super::scenario::{DrbdSpec, Scenario};
use super::status::{AgentTask, Ix};
use super::world::{SimEvent, World};
use super::xml::Element;
use crate::wire::Stamp;

/// The state of a copy, as DRBD names it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum SimDiskState {
    #[default]
    UpToDate,
    Outdated,
    Inconsistent,
}

impl SimDiskState {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::UpToDate => "UpToDate",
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

/// The copy on one node. Amounts are KiB.
#[derive(Debug, Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is so or not by itself")]
pub(super) struct SimCopy {
    pub(super) node: Ix,
    pub(super) up: bool,
    pub(super) primary: bool,
    pub(super) data: SimDiskState,
    pub(super) connection: SimConnectionState,
    /// The generation of the data, and the earlier ones.
    pub(super) generation: u64,
    pub(super) past_generations: Vec<u64>,
    /// It lost its power while Primary: its activity log must be resynced.
    pub(super) crashed: bool,
    /// It saw the peer become Outdated as the connection ended. Later changes of the peer are not known here.
    pub(super) saw_peer_outdated: bool,
    /// It was connected with `--discard-my-data`.
    pub(super) discards: bool,
    /// Data that the peer may not have.
    pub(super) ahead: u64,
    /// The last record of a failover test.
    pub(super) record: u64,
    pub(super) read: u64,
    pub(super) written: u64,
    pub(super) sent: u64,
    pub(super) received: u64,
    /// The LVM snapshots of its disk: `GROUP/VOLUME`.
    pub(super) snapshots: Vec<String>,
}

/// A running resync or verify.
#[derive(Debug, Clone)]
pub(super) struct SimResync {
    /// The copy that is the source: 0 or 1.
    pub(super) source: usize,
    /// The bitmaps are still being exchanged.
    pub(super) exchanging: bool,
    /// It is a verify.
    pub(super) verify: bool,
    pub(super) total: u64,
    pub(super) left: u64,
    /// The rate in KiB/s until the next update.
    pub(super) rate: u64,
}

/// A DRBD resource with one volume and two copies.
#[derive(Debug, Clone)]
pub(super) struct SimDrbd {
    pub(super) spec: DrbdSpec,
    pub(super) slow: bool,
    pub(super) copies: [SimCopy; 2],
    pub(super) resync: Option<SimResync>,
    /// Ends where resync was paused by hand.
    pub(super) paused: [bool; 2],
    /// When the connection was lost last.
    pub(super) lost: Option<Stamp>,
    accounted: Option<Stamp>,
}

impl SimDrbd {
    /// For a Secondary that leaves its Primary in order: both record it.
    fn outdate_on_leaving(&mut self, end: usize) {
        self.copies[end].data = SimDiskState::Outdated;
        self.copies[1 - end].saw_peer_outdated = true;
    }

    pub(super) fn all(scenario: &Scenario) -> Vec<Self> {
        let copy = |name: &String| SimCopy {
            node: scenario.node.iter().position(|node| node.name == *name).unwrap_or(0),
            generation: 1,
            read: 786_372,
            written: 82_652,
            ..SimCopy::default()
        };
        let disk = |spec: &DrbdSpec| Self {
            spec: spec.clone(),
            slow: false,
            copies: spec.nodes.each_ref().map(copy),
            resync: None,
            paused: [false; 2],
            lost: None,
            accounted: None,
        };
        scenario.drbd.iter().map(disk).collect()
    }

    /// Which of the two copies is on the node.
    pub(super) fn end(&self, node: Ix) -> Option<usize> {
        self.copies.iter().position(|copy| copy.node == node)
    }

    /// Which of the two copies is on the node, if DRBD runs there.
    pub(super) fn end_up(&self, node: Ix) -> Option<usize> {
        self.end(node).filter(|end| self.copies[*end].up)
    }

    pub(super) fn connected(&self) -> bool {
        self.copies.iter().all(|copy| copy.up && copy.connection == SimConnectionState::Connected)
    }

    /// Updates the amounts written and resynced since the last call.
    pub(super) fn account(&mut self, now: Stamp) {
        let since = self.accounted.replace(now).map_or(0, |last| now.since(last).as_millis());
        let millis = u64::try_from(since).unwrap_or(u64::MAX);
        let wrote = self.spec.writes_kib.saturating_mul(millis) / 1000;
        let connected = self.connected();
        for end in 0..2 {
            if !self.copies[end].primary {
                continue;
            }
            self.copies[end].written += wrote;
            if connected {
                self.copies[end].sent += wrote;
                self.copies[1 - end].received += wrote;
                self.copies[1 - end].written += wrote;
            } else {
                self.copies[end].ahead = (self.copies[end].ahead + wrote).min(self.spec.size_kib);
            }
        }
        let progresses = connected && !self.is_paused();
        if let Some(resync) = self.resync.as_mut().filter(|resync| progresses && !resync.exchanging) {
            let moved = (resync.rate.saturating_mul(millis) / 1000).min(resync.left);
            resync.left -= moved;
            if resync.verify {
                self.copies.iter_mut().for_each(|copy| copy.read += moved);
                return;
            }
            let source = resync.source;
            self.copies[source].sent += moved;
            self.copies[source].read += moved;
            self.copies[1 - source].received += moved;
            self.copies[1 - source].written += moved;
        }
    }

    /// Whether a resync is paused. A verify cannot be paused.
    pub(super) fn is_paused(&self) -> bool {
        self.paused.contains(&true) && self.resync.as_ref().is_some_and(|resync| !resync.verify)
    }

    /// Aborts a resync, and returns the amount that is still missing.
    pub(super) fn abort_resync(&mut self) -> u64 {
        self.resync.take().filter(|resync| !resync.verify).map_or(0, |resync| resync.left)
    }

    /// Writes without the peer start a new generation.
    pub(super) fn diverge(&mut self, end: usize, generation: u64) {
        let copy = &mut self.copies[end];
        copy.past_generations.push(copy.generation);
        copy.generation = generation;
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

    /// Starts both copies, connected and UpToDate: a scenario begins healthy.
    pub(super) fn connect_at_start(&mut self) {
        for index in 0..self.disks.len() {
            for copy in &mut self.disks[index].copies {
                copy.generation = 1;
                copy.past_generations.clear();
                copy.connection = SimConnectionState::Connected;
            }
            self.disk(index);
        }
    }

    /// Runs an operation of the DRBD agent on a node. The error is the reason of a failure.
    pub(super) fn run_drbd_agent(&mut self, node: Ix, rsc: &str, task: AgentTask) -> Option<String> {
        let name = self.scenario.configuration.primitive(rsc)?.1.pair("drbd_resource")?.to_owned();
        let index = self.disk_named(&name)?;
        let generation = self.next_id();
        let disk = self.disk(index);
        let end = disk.end(node)?;
        let connected = disk.connected();
        let peer_primary = connected && disk.copies[1 - end].primary;
        let copy = &mut disk.copies[end];
        let mut refused = None;
        match task {
            AgentTask::Start => {
                copy.up = true;
                copy.connection = SimConnectionState::Connecting;
            }
            AgentTask::Stop => {
                copy.up = false;
                copy.primary = false;
                copy.connection = SimConnectionState::Connecting;
                if peer_primary {
                    disk.outdate_on_leaving(end);
                }
            }
            AgentTask::Promote if copy.data != SimDiskState::UpToDate => {
                refused = Some("(-2) Need access to UpToDate data");
            }
            AgentTask::Promote if peer_primary => refused = Some("(-1) Multiple primaries not allowed by config"),
            AgentTask::Promote => {
                copy.primary = true;
                if !connected {
                    disk.diverge(end, generation);
                }
            }
            AgentTask::Demote => copy.primary = false,
            AgentTask::Monitor => {}
        }
        if matches!(task, AgentTask::Start | AgentTask::Stop) {
            self.soon(if task == AgentTask::Start { 700 } else { 60 }, SimEvent::DrbdConnect(index));
        }
        self.wake_drbd_watchers(index);
        refused.map(|why| format!("{name}: State change failed: {why}"))
    }

    /// The promotion score that the DRBD agent sets on a node.
    pub(super) fn drbd_score(&self, node: Ix, name: &str) -> Option<&'static str> {
        let disk = &self.disks[self.disk_named(name)?];
        match disk.copies[disk.end(node)?].data {
            SimDiskState::UpToDate => Some("10000"),
            SimDiskState::Inconsistent if disk.connected() => Some("10"),
            SimDiskState::Inconsistent | SimDiskState::Outdated => None,
        }
    }

    /// Reacts to a change of a disk: updates its watchers and the promotion scores.
    pub(super) fn drbd_changed(&mut self, index: usize) {
        self.wake_drbd_watchers(index);
        let disk = &self.disks[index];
        let nodes = [disk.copies[0].node, disk.copies[1].node];
        let of_disk = |member: &Element| member.pair("drbd_resource") == Some(&disk.spec.name);
        let agents = self.scenario.configuration.primitives().filter(|(_, member)| of_disk(member));
        let ids: Vec<String> = agents.map(|(_, member)| member.id().to_owned()).collect();
        for id in ids {
            for node in nodes {
                if self.machines[node].runs_corosync() && self.machines[node].pacemaker {
                    self.update_agent_attributes(node, &id);
                }
            }
        }
    }

    /// Updates the copies on a machine that lost its power.
    pub(super) fn drbd_power_lost(&mut self, node: Ix) {
        for index in 0..self.disks.len() {
            let disk = self.disk(index);
            let Some(end) = disk.end(node) else { continue };
            let copy = &mut disk.copies[end];
            copy.crashed |= copy.primary;
            copy.up = false;
            copy.primary = false;
            copy.connection = SimConnectionState::Connecting;
        }
    }

    /// `drbdadm disconnect` on one end.
    pub(super) fn disconnect(&mut self, index: usize, end: usize) {
        let (generation, now) = (self.next_id(), self.now);
        let disk = self.disk(index);
        if disk.copies[end].connection == SimConnectionState::StandAlone {
            return;
        }
        disk.lost = Some(now);
        let peer_primary = disk.copies[1 - end].primary;
        let left = disk.abort_resync();
        disk.copies[1 - end].ahead = disk.copies[1 - end].ahead.max(left);
        if disk.copies[end].data == SimDiskState::UpToDate && peer_primary && disk.connected() {
            disk.outdate_on_leaving(end);
        }
        disk.copies[end].connection = SimConnectionState::StandAlone;
        if disk.copies[1 - end].connection == SimConnectionState::Connected {
            disk.copies[1 - end].connection = SimConnectionState::Connecting;
        }
        if peer_primary {
            disk.diverge(1 - end, generation);
        }
        self.report_helper(index, "disconnected");
        self.drbd_changed(index);
    }

    /// `drbdadm connect`, with `--discard-my-data` on the end that is not primary where data diverged.
    pub(super) fn reconnect(&mut self, index: usize) {
        let disk = self.disk(index);
        let victim = usize::from(disk.copies[0].primary);
        let generation = disk.copies[victim].generation;
        disk.copies[1 - victim].past_generations.push(generation);
        for copy in disk.copies.iter_mut().filter(|copy| copy.connection == SimConnectionState::StandAlone) {
            copy.connection = SimConnectionState::Connecting;
        }
        self.wake_drbd_watchers(index);
        self.soon(900, SimEvent::DrbdConnect(index));
    }

    /// Creates a split brain: both ends were Primary while disconnected, and changed this many KiB.
    pub(super) fn split_brain(&mut self, index: usize, changed: [u64; 2]) {
        let (generations, now) = ([self.next_id(), self.next_id()], self.now);
        let disk = self.disk(index);
        disk.resync = None;
        disk.lost = Some(now);
        for (end, generation) in generations.into_iter().enumerate() {
            disk.diverge(end, generation);
            let copy = &mut disk.copies[end];
            copy.connection = SimConnectionState::StandAlone;
            copy.data = SimDiskState::UpToDate;
            copy.ahead += changed[end];
        }
        self.report_helper(index, "split-brain");
        self.drbd_changed(index);
    }
}
