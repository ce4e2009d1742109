//! What DRBD concludes by itself after each change: the states of the disks, new generations, and its metadata.

use super::replication::{SimDiskState, SimDrbd};
use super::resync::Comparison;
use crate::world::World;

impl SimDrbd {
    /// Starts a new generation on the good copies that an end writes to.
    pub(crate) fn start_generation(&mut self, end: usize) {
        self.last_generation += 1;
        let written: Vec<usize> = self.good_copies(end).collect();
        for at in &written {
            let copy = &mut self.copies[*at];
            for (_, peer) in copy.peers.iter_mut().enumerate().filter(|(peer, _)| !written.contains(peer)) {
                peer.bitmap.get_or_insert(copy.generation);
            }
            copy.past_generations.push(copy.generation);
            copy.generation = self.last_generation;
        }
    }

    /// The first write without a peer starts a new generation.
    pub(crate) fn prepare_write(&mut self, end: usize) {
        let Some(good) = self.good_copies(end).next().map(|good| &self.copies[good]) else { return };
        let is_due = self.others(end).filter(|peer| !self.sees(end, *peer)).any(|peer| {
            let absent = &self.copies[peer];
            good.peers[peer].bitmap.is_none() || absent.generation == good.generation || absent.descends_from(good)
        });
        if is_due {
            self.start_generation(end);
        }
    }

    /// Follows a promotion that has made the disk UpToDate.
    pub(crate) fn declare_newest(&mut self, end: usize) {
        self.resyncs.retain(|resync| resync.target != end);
        if !self.has_metadata_of_9() {
            return self.start_generation(end);
        }
        let peers: Vec<usize> = self.reached_by(end).collect();
        if peers.is_empty() {
            return self.prepare_write(end);
        }
        for peer in peers {
            let is_outdated = self.copies[peer].data == SimDiskState::Outdated;
            self.copies[end].peers[peer].is_stalled = is_outdated && !self.is_target(peer);
        }
        self.start_generation(end);
    }

    pub(crate) fn outdate_absent_peers(&mut self, end: usize) {
        for peer in self.unknown_to(end).collect::<Vec<_>>() {
            self.copies[end].peers[peer].is_outdated = true;
        }
    }

    /// Raises the state of each disk as far as its connections prove.
    fn upgrade_disks(&mut self) {
        while let Some(end) = self.ends().find(|end| self.proven_state(*end) > self.copies[*end].data) {
            self.copies[end].data = self.proven_state(end);
        }
    }

    fn proven_state(&self, end: usize) -> SimDiskState {
        let copy = &self.copies[end];
        if self.is_incomplete(end) || self.is_cut_off(end) || self.reached_by(end).next().is_none() {
            return copy.data;
        }
        if self.is_84 || (copy.data == SimDiskState::Consistent && self.unknown_to(end).next().is_none()) {
            return SimDiskState::UpToDate;
        }
        let peers = self.reached_by(end).map(|peer| &self.copies[peer]);
        peers.filter(|peer| peer.generation == copy.generation).map(|peer| peer.data).fold(copy.data, Ord::max)
    }

    /// Records what a copy knows now. It is what a loss of power leaves on its disk.
    pub(crate) fn write_metadata(&mut self, end: usize) {
        let has_quorum = self.has_quorum(end);
        self.copies[end].lost_quorum = !has_quorum && (self.copies[end].primary || self.copies[end].lost_quorum);
        self.copies[end].was_written_to = self.copies[end].primary || (!self.is_84 && self.reaches_primary(end));
        for peer in self.others(end) {
            let is_seen = self.sees(end, peer);
            let is_connected = self.connected(end, peer);
            let data = self.copies[peer].data;
            let is_equal = self.copies[peer].generation == self.copies[end].generation;
            let known = &mut self.copies[end].peers[peer];
            known.was_connected = is_seen;
            known.is_outvoted = has_quorum && !is_seen;
            known.was_up_to_date = is_connected && data == SimDiskState::UpToDate;
            if is_connected {
                known.is_outdated = data <= SimDiskState::Outdated;
                known.bitmap.take_if(|_| is_equal);
            }
        }
    }

    /// Whether a peer has become UpToDate since the metadata was written: DRBD 9 then calls `unfence-peer`.
    fn has_new_good_peer(&self, end: usize) -> bool {
        self.good_copies(end).any(|good| good != end && !self.copies[end].peers[good].was_up_to_date)
    }
}

impl World {
    /// Reacts to a change of a disk: draws DRBD's conclusions, and updates its watchers and the promotion scores.
    pub(crate) fn drbd_changed(&mut self, index: usize) {
        if !self.disks[index].is_lenient() {
            self.settle_copies(index);
        }
        self.write_drbd_log(index);
        self.wake_drbd_watchers(index);
        let Some(agent) = self.disks[index].agent.clone() else { return };
        for end in self.disks[index].ends() {
            let node = self.disks[index].copies[end].node;
            if self.machines[node].runs_corosync() && self.machines[node].pacemaker {
                self.update_agent_attributes(node, &agent.primitive);
            }
        }
    }

    fn settle_copies(&mut self, index: usize) {
        for [a, b] in self.disk(index).pairs() {
            if self.disks[index].connected(a, b) && self.disks[index].compare(a, b) == Comparison::SplitBrain {
                self.refuse_split_brain(index, [a, b]);
            }
        }
        self.begin_due_resyncs(index);
        let disk = &mut self.disks[index];
        let running: Vec<usize> = disk.ends().filter(|end| disk.copies[*end].up).collect();
        for &end in &running {
            if disk.is_cut_off(end) {
                disk.copies[end].outdate();
            }
        }
        disk.upgrade_disks();
        for end in running {
            let disk = &self.disks[index];
            // DRBD 9 waits for the first write, DRBD 8.4 does not.
            let is_written = disk.is_84 || (disk.spec.writes_kib > 0 && self.is_mounted(index, end));
            if is_written && self.may_write(index, end) {
                self.disks[index].prepare_write(end);
            }
            let unfences = !self.scenario.drbd_84 && self.disks[index].has_new_good_peer(end);
            self.disks[index].write_metadata(end);
            if unfences {
                self.unfence_peers(index, end);
            }
        }
    }
}
