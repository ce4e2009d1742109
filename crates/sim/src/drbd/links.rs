//! The connections between the copies of a disk: how they are made, lost and ended.

use super::replication::{SimConnectionState, SimDiskState, SimDrbd};
use super::resync::Comparison;
use super::roles::DrbdError;
use crate::world::{SimEvent, World};

impl SimDrbd {
    fn set_connection(&mut self, [a, b]: [usize; 2], state: SimConnectionState) {
        self.copies[a].peers[b].connection = state;
        self.copies[b].peers[a].connection = state;
    }

    /// One end gives up its connection. The rest of an aborted resync is still missing.
    fn lose_peer(&mut self, end: usize, peer: usize) {
        let left = self.abort_resync(end, peer);
        let known = &mut self.copies[end].peers[peer];
        known.ahead = known.ahead.max(left);
        known.connection = SimConnectionState::Connecting;
        if self.is_lenient() && self.copies[end].primary {
            self.start_generation(end);
        }
    }

    /// Agrees on the end of a connection: a Secondary that parts from its Primary is outdated, and both record it. The
    /// Primary refuses if it could not go on.
    pub(crate) fn negotiate_parting(&mut self, end: usize, peer: usize) -> Result<(), DrbdError> {
        let primary = if self.copies[end].primary && !self.is_lenient() { end } else { peer };
        let secondary = if primary == end { peer } else { end };
        if !self.connected(end, peer)
            || !self.copies[primary].primary
            || self.copies[secondary].data != SimDiskState::UpToDate
        {
            return Ok(());
        }
        if self.good_copies(primary).all(|good| good == secondary) {
            return Err(DrbdError::NoGoodData);
        }
        if self.has_quorum(primary) && !self.has_quorum_without(primary, &[secondary]) {
            return Err(if primary == end { DrbdError::NoQuorum } else { DrbdError::RefusedByPeer });
        }
        if self.is_lenient() || self.has_handlers() || self.uses_quorum(end) {
            self.copies[secondary].outdate();
            for witness in self.reached_by(secondary).collect::<Vec<_>>() {
                self.copies[witness].peers[secondary].is_outdated = true;
            }
        }
        Ok(())
    }
}

impl World {
    /// Whether the network connection of DRBD between two ends of a disk works.
    pub(crate) fn is_replication_link_up(&self, disk: &SimDrbd, pair: [usize; 2]) -> bool {
        let copies = pair.map(|end| &disk.copies[end]);
        let alive = copies.iter().all(|copy| copy.up && self.machines[copy.node].runs());
        let is_cut = self.hardships.cut_replications.contains(&disk.spec.name);
        alive && !is_cut && self.isolated.contains(&copies[0].node) == self.isolated.contains(&copies[1].node)
    }

    /// Checks the connections between the ends of a disk, and compares the data of those that meet.
    pub(crate) fn check_drbd_connection(&mut self, index: usize) {
        let mut has_changed = false;
        let mut met = Vec::new();
        for [a, b] in self.disk(index).pairs() {
            let disk = &self.disks[index];
            let works = self.is_replication_link_up(disk, [a, b]);
            let states = [disk.copies[a].peers[b].connection, disk.copies[b].peers[a].connection];
            if works && states == [SimConnectionState::Connecting; 2] {
                self.handshake(index, [a, b]);
                met.push([a, b]);
            } else if !(works && disk.connected(a, b)) && self.notice_loss(index, [a, b]) {
                if works {
                    self.soon(1000, SimEvent::DrbdConnect(index));
                }
                self.report_helper(index, [a, b], "disconnected");
                has_changed = true;
            }
        }
        if !met.is_empty() {
            self.begin_due_resyncs(index);
            has_changed = true;
        }
        for [a, b] in met {
            self.disks[index].copies[a].peers[b].discards = false;
            self.disks[index].copies[b].peers[a].discards = false;
        }
        has_changed |= self.continue_fence_handlers(index);
        if has_changed {
            self.drbd_changed(index);
        }
    }

    /// Returns whether an end of a broken connection had still counted on it.
    fn notice_loss(&mut self, index: usize, [a, b]: [usize; 2]) -> bool {
        let disk = &mut self.disks[index];
        let mut is_news = false;
        for [end, peer] in [[a, b], [b, a]] {
            if !disk.sees(end, peer) || self.machines[disk.copies[end].node].frozen {
                continue;
            }
            disk.lose_peer(end, peer);
            // A peer that goes down in order says so first.
            disk.lost = (disk.copies[peer].up || !self.machines[disk.copies[peer].node].runs()).then_some(self.now);
            if disk.is_suspended(end) {
                disk.copies[end].fences_since = Some(self.now);
            }
            is_news = true;
        }
        is_news
    }

    /// Connects two ends, unless their data has diverged.
    fn handshake(&mut self, index: usize, [a, b]: [usize; 2]) {
        let disk = &mut self.disks[index];
        disk.abort_resync(a, b);
        if disk.compare(a, b) == Comparison::SplitBrain {
            return self.refuse_split_brain(index, [a, b]);
        }
        disk.set_connection([a, b], SimConnectionState::Connected);
        for [end, peer] in [[a, b], [b, a]] {
            let known = &mut disk.copies[end].peers[peer];
            known.is_stalled = false;
            known.sent = 0;
            known.received = 0;
            known.is_outdated = false;
        }
    }

    pub(crate) fn refuse_split_brain(&mut self, index: usize, pair: [usize; 2]) {
        self.disks[index].set_connection(pair, SimConnectionState::StandAlone);
        self.report_helper(index, pair, "split-brain");
    }

    /// `drbdadm connect` on one end.
    pub(crate) fn connect(&mut self, index: usize, end: usize, peers: &[usize]) {
        let mut is_new = false;
        for peer in peers {
            let known = &mut self.disks[index].copies[end].peers[*peer];
            if known.connection == SimConnectionState::StandAlone {
                known.connection = SimConnectionState::Connecting;
                is_new = true;
            }
        }
        if is_new {
            self.soon(900, SimEvent::DrbdConnect(index));
        }
    }

    /// `drbdadm disconnect` on one end. The connections before one that is refused stay ended.
    pub(crate) fn disconnect(&mut self, index: usize, end: usize, peers: &[usize]) -> Result<(), DrbdError> {
        let now = self.now;
        for &peer in peers {
            let disk = self.disk(index);
            if disk.copies[end].peers[peer].connection == SimConnectionState::StandAlone {
                continue;
            }
            disk.negotiate_parting(end, peer)?;
            disk.lost = Some(now);
            disk.copies[end].peers[peer].connection = SimConnectionState::StandAlone;
            if disk.sees(peer, end) {
                disk.lose_peer(peer, end);
            }
            self.report_helper(index, [end, peer], "disconnected");
        }
        Ok(())
    }

    /// `drbdadm connect` on all ends, with `--discard-my-data` on all but the Primary, or the last one.
    pub(crate) fn reconnect(&mut self, index: usize) {
        let disk = self.disk(index);
        let kept = disk.copies.iter().position(|copy| copy.primary).unwrap_or(disk.copies.len() - 1);
        for (end, copy) in disk.copies.iter_mut().enumerate() {
            for peer in copy.peers.iter_mut().filter(|peer| peer.connection != SimConnectionState::Connected) {
                peer.connection = SimConnectionState::Connecting;
                peer.discards = end != kept;
            }
        }
        self.wake_drbd_watchers(index);
        self.soon(900, SimEvent::DrbdConnect(index));
    }

    /// Creates a split brain: the first end and another were Primary while disconnected, and changed this many KiB.
    pub(crate) fn split_brain(&mut self, index: usize, changed: [u64; 2]) {
        let now = self.now;
        let disk = self.disk(index);
        disk.resyncs.clear();
        disk.lost = Some(now);
        for other in disk.others(0) {
            disk.set_connection([0, other], SimConnectionState::StandAlone);
            for ([end, peer], kib) in [[0, other], [other, 0]].into_iter().zip(changed) {
                let copy = &mut disk.copies[end];
                copy.data = SimDiskState::UpToDate;
                copy.peers[peer].ahead += kib;
                copy.peers[peer].is_outdated |= disk.spec.has_handlers();
            }
        }
        disk.start_generation(0);
        disk.start_generation(1);
        self.report_helper(index, [0, 1], "split-brain");
        self.drbd_changed(index);
    }
}
