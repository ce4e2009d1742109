//! The connection between two copies of a disk: its loss, the comparison of the data, and the resync.

use core::time::Duration;

use super::replication::{SimConnectionState, SimDiskState, SimDrbd, SimResync};
use super::world::{SimEvent, World};

impl World {
    /// Whether the network connection of DRBD between the ends of a disk works.
    fn is_replication_link_up(&self, disk: &SimDrbd) -> bool {
        let [a, b] = &disk.copies;
        let alive = [a, b].iter().all(|copy| copy.up && self.machines[copy.node].runs());
        alive && self.isolated.contains(&a.node) == self.isolated.contains(&b.node)
    }

    /// Checks the connection between the ends of a disk, and compares their data.
    pub(super) fn check_drbd_connection(&mut self, index: usize) {
        let (generation, now) = (self.next_id(), self.now);
        let works = self.is_replication_link_up(&self.disks[index]);
        let runs = self.disks[index].copies.each_ref().map(|copy| self.machines[copy.node].runs());
        let awake = self.disks[index].copies.each_ref().map(|copy| !self.machines[copy.node].frozen);
        let disk = self.disk(index);
        let ends = [disk.copies[0].connection, disk.copies[1].connection];
        if works && ends == [SimConnectionState::Connecting; 2] {
            self.handshake(index);
            return;
        }
        let broken = !works || ends != [SimConnectionState::Connected; 2];
        let mut changed = false;
        for (end, is_awake) in awake.into_iter().enumerate() {
            let copy = &disk.copies[end];
            if broken && copy.up && is_awake && copy.connection == SimConnectionState::Connected {
                // The rest of an aborted resync is still missing.
                let left = disk.abort_resync();
                disk.copies[end].ahead = disk.copies[end].ahead.max(left);
                disk.copies[end].connection = SimConnectionState::Connecting;
                // A peer that goes down in order says so first.
                disk.lost = (disk.copies[1 - end].up || !runs[1 - end]).then_some(now);
                if disk.copies[end].primary {
                    disk.diverge(end, generation);
                }
                changed = true;
            }
        }
        if changed {
            if works {
                self.soon(1000, SimEvent::DrbdConnect(index));
            }
            self.report_helper(index, "disconnected");
            self.drbd_changed(index);
        }
    }

    /// Connects two ends: equal data connect, older data is resynced, diverged data is a split brain.
    fn handshake(&mut self, index: usize) {
        let disk = &mut self.disks[index];
        let [a, b] = &disk.copies;
        let crashed = a.crashed || b.crashed;
        let [a_yields, b_yields] = [a, b].map(|copy| copy.discards && !copy.primary);
        let source = if a.generation == b.generation {
            let unequal = crashed || a.data != b.data || a.ahead + b.ahead > 0;
            let first =
                a.primary || (a.data == SimDiskState::UpToDate && (b.data != SimDiskState::UpToDate || a.crashed));
            Ok(unequal.then_some(usize::from(!first)))
        } else if a.past_generations.contains(&b.generation) && !b.primary {
            Ok(Some(0))
        } else if b.past_generations.contains(&a.generation) && !a.primary {
            Ok(Some(1))
        } else if a_yields != b_yields {
            Ok(Some(usize::from(a_yields)))
        } else {
            Err(())
        };
        let missing = a.ahead + b.ahead + if crashed { disk.spec.activity_log_kib } else { 0 };
        for copy in &mut disk.copies {
            copy.discards = false;
            if source.is_ok() {
                copy.connection = SimConnectionState::Connected;
                (copy.sent, copy.received) = (0, 0);
                copy.crashed = false;
                copy.saw_peer_outdated = false;
            } else {
                copy.connection = SimConnectionState::StandAlone;
            }
        }
        match source {
            Err(()) => self.report_helper(index, "split-brain"),
            Ok(None) => {}
            Ok(Some(source)) => {
                disk.copies[1 - source].data = SimDiskState::Outdated;
                disk.copies[0].ahead = 0;
                disk.copies[1].ahead = 0;
                self.begin_resync(index, source, missing);
            }
        }
        self.drbd_changed(index);
    }

    /// Starts a resync from `source` of this many KiB. The bitmaps are exchanged first.
    pub(super) fn begin_resync(&mut self, index: usize, source: usize, missing: u64) {
        let total = missing.clamp(4, self.disks[index].spec.size_kib);
        let resync = SimResync { source, exchanging: true, verify: false, total, left: total, rate: 0 };
        self.disks[index].resync = Some(resync);
        self.soon(240, SimEvent::Resync(index));
    }

    pub(super) fn resync_step(&mut self, index: usize) {
        let disk = &mut self.disks[index];
        disk.account(self.now);
        if !disk.connected() {
            return;
        }
        if disk.is_paused() {
            self.wake_drbd_watchers(index);
            return;
        }
        let rate = disk.next_rate(&mut self.rng);
        let Some(resync) = disk.resync.as_mut() else { return };
        let (source, begins, ends, verify) = (resync.source, resync.exchanging, resync.left == 0, resync.verify);
        let rest = resync.left.saturating_mul(1_000_000) / rate + 1000;
        (resync.exchanging, resync.rate) = (false, rate);
        if begins {
            disk.copies[1 - source].data = SimDiskState::Inconsistent;
            self.report_helper(index, "before-resync");
        } else if ends {
            disk.resync = None;
            if !verify {
                let (generation, past) = (disk.copies[source].generation, disk.copies[source].past_generations.clone());
                disk.copies[1 - source].record = disk.copies[source].record;
                let target = &mut disk.copies[1 - source];
                (target.generation, target.past_generations, target.data) = (generation, past, SimDiskState::UpToDate);
                self.report_helper(index, "after-resync");
            }
        }
        if !ends {
            self.after(Duration::from_micros(rest.min(3_000_000)), SimEvent::Resync(index));
        }
        if begins || ends {
            self.drbd_changed(index);
        } else {
            self.wake_drbd_watchers(index);
        }
    }
}
