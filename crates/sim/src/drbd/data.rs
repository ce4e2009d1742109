//! The data on the volumes: mounts and writes. A test can read which records each copy really has.

use std::collections::BTreeSet;

use super::quorum::QuorumOptions;
use super::replication::SimCopy;
use super::roles::Promotion;
use crate::Sim;
use crate::pacemaker::status::{Ix, SimRole};
use crate::wire::{Exit, Output, RunId};
use crate::world::{SimEvent, World};

/// A write that its application may rely on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Acknowledged {
    /// The index of the volume in the scenario.
    pub volume: usize,
    /// Where it was written.
    pub node: usize,
    /// Unique on its volume.
    pub record: u64,
}

/// The real state of a copy.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts for a test")]
pub struct CopyTruth {
    /// The index of its node in the scenario.
    pub node: usize,
    /// The writes that it has.
    pub records: BTreeSet<u64>,
    /// The state of its disk, or the last one if it is down.
    pub disk: &'static str,
    /// DRBD has attached it.
    pub is_up: bool,
    /// It is Primary.
    pub is_primary: bool,
    /// By Pacemaker, or by hand.
    pub is_mounted: bool,
    /// Someone has mounted it beside Pacemaker.
    pub is_mounted_by_hand: bool,
    /// A write to the device would be acknowledged now.
    pub may_write: bool,
    /// The nodes that it is connected to.
    pub connected: Vec<usize>,
    /// The nodes that it counts as connected. A lost one stays among them until the next check of the connection.
    pub sees: Vec<usize>,
    /// It has writes that a peer may lack.
    pub is_ahead: bool,
    /// It is the source or the target of a resync.
    pub is_resyncing: bool,
    /// It does not try to reach one of its peers.
    pub is_standalone: bool,
    /// DRBD's quorum is switched off, in its file or in the kernel.
    pub quorum_is_overridden: bool,
}

impl World {
    pub(crate) fn is_mounted(&self, index: usize, end: usize) -> bool {
        let disk = &self.disks[index];
        let copy = &disk.copies[end];
        let instance = disk.filesystem.as_ref().and_then(|id| self.machines[copy.node].lrm.get(id));
        copy.is_mounted_by_hand || instance.is_some_and(|instance| instance.role != SimRole::Stopped)
    }

    /// A write waits for the fence handler, and for each peer whose loss is not noticed yet.
    pub(crate) fn writes_hang(&self, index: usize, end: usize) -> bool {
        let disk = &self.disks[index];
        disk.is_suspended(end)
            || self.machines[disk.copies[end].node].frozen
            || disk
                .seen_by(end)
                .any(|peer| !disk.connected(end, peer) || !self.is_replication_link_up(disk, [end, peer]))
    }

    pub(crate) fn may_write(&self, index: usize, end: usize) -> bool {
        self.disks[index].accepts_writes(end) && !self.writes_hang(index, end)
    }

    /// The writer of a failover test: adds `more` records to the first volume, and prints the last one.
    pub(crate) fn write_record(&mut self, id: RunId, more: u64) {
        let Some((run, disk)) = self.runs.get(&id).zip(self.disks.first()) else { return };
        let Some(end) = disk.end_up(run.node).filter(|end| disk.copies[*end].primary) else {
            return self.emit(id, Output::Exit(Exit::Code(74)));
        };
        if more > 0 && !self.may_write(0, end) {
            return self.soon(300, SimEvent::Record(id));
        }
        let disk = &mut self.disks[0];
        let record = disk.copies[end].record + more;
        for written in disk.reached_by(end).chain([end]).collect::<Vec<_>>() {
            disk.copies[written].record = record;
        }
        self.emit(id, Output::Stdout(format!("{record}\n").into_bytes()));
        self.soon(300, SimEvent::Record(id));
    }

    /// The copy of a volume on a node that someone can log in to.
    pub(crate) fn accessible_end(&self, index: usize, node: Ix) -> Option<usize> {
        self.disks.get(index)?.end(node).filter(|_| self.machines[node].runs() && self.machines[node].ssh)
    }

    pub(crate) fn attach_by_hand(&mut self, index: usize, node: Ix) {
        if let Some(end) = self.accessible_end(index, node) {
            self.adjust(index, end);
            self.drbd_changed(index);
        }
    }

    pub(crate) fn mount_by_hand(&mut self, index: usize, node: Ix) -> bool {
        let Some(end) = self.accessible_end(index, node) else { return false };
        self.attach_by_hand(index, node);
        let is_mounted = self.promote(index, end, Promotion::ByHand).is_ok() && self.may_write(index, end);
        if is_mounted {
            self.disks[index].copies[end].is_mounted_by_hand = true;
            self.disks[index].prepare_write(end);
        }
        self.drbd_changed(index);
        self.inspect_copies(node);
        is_mounted
    }

    pub(crate) fn unmount_by_hand(&mut self, index: usize, node: Ix) {
        let Some(end) = self.accessible_end(index, node) else { return };
        let was_mounted = core::mem::take(&mut self.disks[index].copies[end].is_mounted_by_hand);
        if was_mounted && self.demote(index, end).is_ok() {
            self.drbd_changed(index);
            self.inspect_copies(node);
        }
    }

    /// Gives a node new disks with new metadata.
    pub(crate) fn blank_copies(&mut self, node: Ix) {
        for disk in &mut self.disks {
            if let Some(end) = disk.end(node) {
                disk.copies[end] = SimCopy::blank(node, disk.copies.len());
            }
        }
    }

    fn copy_truth(&self, index: usize, end: usize) -> CopyTruth {
        let disk = &self.disks[index];
        let copy = &disk.copies[end];
        CopyTruth {
            node: copy.node,
            records: copy.records.clone(),
            disk: copy.data.name(),
            is_up: copy.up,
            is_primary: copy.primary,
            is_mounted: self.is_mounted(index, end),
            is_mounted_by_hand: copy.is_mounted_by_hand,
            may_write: self.may_write(index, end),
            connected: disk.reached_by(end).map(|peer| disk.copies[peer].node).collect(),
            sees: disk.seen_by(end).map(|peer| disk.copies[peer].node).collect(),
            is_ahead: copy.peers.iter().any(|peer| peer.ahead > 0),
            is_resyncing: disk.others(end).any(|peer| disk.resync(end, peer).is_some_and(|resync| !resync.verify)),
            is_standalone: copy.is_standalone(),
            quorum_is_overridden: copy.quorum_in_file == QuorumOptions::SwitchedOff
                || (copy.up && copy.quorum_in_force == QuorumOptions::SwitchedOff),
        }
    }
}

/// For tests. Volumes and nodes are identified by their index in the scenario.
impl Sim {
    pub fn power_off(&mut self, node: usize) {
        self.world.power_off(node);
    }

    pub fn power_on(&mut self, node: usize) {
        self.world.power_on(node);
    }

    /// Writes a new record. `None`: the volume is not mounted there, or the write fails or hangs.
    pub fn write(&mut self, volume: usize, node: usize) -> Option<u64> {
        let end = self.world.disks.get(volume)?.end(node)?;
        if !self.world.is_mounted(volume, end) || !self.world.may_write(volume, end) {
            return None;
        }
        let disk = &mut self.world.disks[volume];
        disk.prepare_write(end);
        disk.last_record += 1;
        // The target of a resync gets it too, though its disk is of no use before the end.
        for written in disk.reached_by(end).chain([end]).collect::<Vec<_>>() {
            disk.copies[written].records.insert(disk.last_record);
        }
        Some(disk.last_record)
    }

    /// Writes a new record wherever that is possible.
    pub fn write_everywhere(&mut self) -> Vec<Acknowledged> {
        let mut acknowledged = Vec::new();
        for volume in 0..self.world.disks.len() {
            for node in 0..self.world.machines.len() {
                acknowledged.extend(self.write(volume, node).map(|record| Acknowledged { volume, node, record }));
            }
        }
        acknowledged
    }

    /// `drbdadm up`.
    pub fn attach_by_hand(&mut self, volume: usize, node: usize) {
        self.world.attach_by_hand(volume, node);
    }

    /// `drbdadm up`, `drbdadm primary` and `mount`. Returns whether DRBD has allowed it.
    pub fn mount_by_hand(&mut self, volume: usize, node: usize) -> bool {
        self.world.mount_by_hand(volume, node)
    }

    /// Starts a program outside the cluster that keeps a file on a volume open.
    pub fn open_file_by_hand(&mut self, volume: usize, node: usize) {
        if let Some(end) = self.world.accessible_end(volume, node).filter(|end| self.world.is_mounted(volume, *end)) {
            self.world.disks[volume].copies[end].is_busy = true;
        }
    }

    /// `umount` and `drbdadm secondary`.
    pub fn unmount_by_hand(&mut self, volume: usize, node: usize) {
        self.world.unmount_by_hand(volume, node);
    }

    /// Replaces the DRBD disks of a node that is off.
    #[cfg(test)]
    pub(crate) fn blank_disks(&mut self, node: usize) {
        self.world.blank_copies(node);
    }

    pub fn copies(&self, volume: usize) -> Vec<CopyTruth> {
        let ends = self.world.disks.get(volume).map_or(0, |disk| disk.copies.len());
        (0..ends).map(|end| self.world.copy_truth(volume, end)).collect()
    }
}
