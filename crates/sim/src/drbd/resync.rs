//! The comparison of two copies of a disk, and the resync.

use core::cmp::Reverse;
use core::time::Duration;

use super::replication::{SimDiskState, SimDrbd, SimResync};
use crate::world::{SimEvent, World};

/// What DRBD concludes from the generations of two copies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Comparison {
    NoResync,
    /// This copy overwrites the other.
    Source(usize),
    SplitBrain,
}

impl SimDrbd {
    pub(crate) fn compare(&self, first: usize, second: usize) -> Comparison {
        let a = &self.copies[first];
        let b = &self.copies[second];
        if a.primary && b.primary {
            return Comparison::SplitBrain;
        }
        match [first, second].map(|end| self.is_incomplete(end)) {
            [false, false] => {}
            [false, true] if !b.descends_from(a) => return Comparison::Source(first),
            [true, false] if !a.descends_from(b) => return Comparison::Source(second),
            _ => return Comparison::NoResync,
        }
        if a.generation == b.generation {
            return self.compare_one_generation(first, second);
        }
        if a.descends_from(b) && !b.primary {
            return Comparison::Source(first);
        }
        if b.descends_from(a) && !a.primary {
            return Comparison::Source(second);
        }
        match [a.peers[second].discards && !a.primary, b.peers[first].discards && !b.primary] {
            [false, true] => Comparison::Source(first),
            [true, false] => Comparison::Source(second),
            _ => Comparison::SplitBrain,
        }
    }

    /// Copies of one generation differ in the blocks that a Primary was writing when it crashed.
    fn compare_one_generation(&self, first: usize, second: usize) -> Comparison {
        let states_differ = self.is_lenient() && self.copies[first].data != self.copies[second].data;
        let has_crashed = self.copies[first].crashed || self.copies[second].crashed;
        if !states_differ && !has_crashed && self.missing_kib(first, second) == 0 {
            return Comparison::NoResync;
        }
        Comparison::Source(if self.rank_as_source(first) > self.rank_as_source(second) { first } else { second })
    }

    fn rank_as_source(&self, end: usize) -> impl Ord + use<> {
        let copy = &self.copies[end];
        (copy.primary, copy.generation, copy.data, copy.crashed)
    }

    fn missing_kib(&self, first: usize, second: usize) -> u64 {
        let a = &self.copies[first];
        let b = &self.copies[second];
        if a.is_blank() || b.is_blank() {
            return self.spec.size_kib;
        }
        a.peers[second].ahead
            + b.peers[first].ahead
            + if a.crashed || b.crashed { self.spec.activity_log_kib } else { 0 }
    }

    /// The target gets the data and the generations of the source.
    fn complete_resync(&mut self, resync: &SimResync) {
        self.copies[resync.source].peers[resync.target].bitmap = None;
        let source = self.copies[resync.source].clone();
        let data = if self.is_lenient() { SimDiskState::UpToDate } else { source.data };
        let target = &mut self.copies[resync.target];
        for (own, theirs) in target.peers.iter_mut().zip(&source.peers) {
            own.bitmap = theirs.bitmap;
            own.ahead = theirs.ahead;
        }
        target.data = data;
        target.record = source.record;
        target.records = source.records;
        target.generation = source.generation;
        target.past_generations = source.past_generations;
        for other in self.reached_by(resync.target).collect::<Vec<_>>() {
            self.copies[other].peers[resync.target].ahead = 0;
        }
    }
}

impl World {
    /// Starts a resync to each copy that is connected to a better one, from the best of them.
    pub(crate) fn begin_due_resyncs(&mut self, index: usize) {
        let mut sources: Vec<usize> = self.disks[index].ends().collect();
        sources.sort_by_key(|end| Reverse(self.disks[index].rank_as_source(*end)));
        let mut involved = Vec::new();
        for source in sources {
            for target in self.disks[index].others(source) {
                let disk = &mut self.disks[index];
                let may_begin = disk.connected(source, target) && !disk.is_target(target) && !disk.is_cut_off(target);
                if !may_begin || disk.compare(source.min(target), source.max(target)) != Comparison::Source(source) {
                    continue;
                }
                let missing = disk.missing_kib(source, target);
                disk.copies[source].peers[target].ahead = 0;
                disk.copies[target].peers[source].ahead = 0;
                self.begin_resync(index, source, target, missing);
                involved.extend([source, target]);
            }
        }
        for end in involved {
            self.disks[index].copies[end].crashed = false;
        }
    }

    /// Starts a resync of this many KiB. The bitmaps are exchanged first.
    pub(crate) fn begin_resync(&mut self, index: usize, source: usize, target: usize, missing: u64) {
        let disk = &mut self.disks[index];
        let total = missing.min(disk.spec.size_kib).max(4);
        disk.copies[target].outdate();
        disk.resyncs.retain(|resync| !resync.involves(target));
        disk.resyncs.push(SimResync { source, target, exchanging: true, verify: false, total, left: total, rate: 0 });
        self.soon(240, SimEvent::Resync(index));
    }

    pub(crate) fn resync_step(&mut self, index: usize) {
        let disk = &mut self.disks[index];
        disk.account(self.now);
        if !disk.has_connection() {
            return;
        }
        let moving: Vec<usize> = (0..disk.resyncs.len()).filter(|at| disk.progresses(&disk.resyncs[*at])).collect();
        if moving.is_empty() && !disk.resyncs.is_empty() {
            return self.wake_drbd_watchers(index);
        }
        let rate = disk.next_rate(&mut self.rng);
        if moving.is_empty() {
            return;
        }
        let mut has_changed = false;
        // From the last one, since a resync that ends is removed.
        for at in moving.into_iter().rev() {
            has_changed |= self.advance_resync(index, at, rate);
        }
        let disk = &self.disks[index];
        if let Some(left) = disk.resyncs.iter().filter(|resync| disk.progresses(resync)).map(|resync| resync.left).min()
        {
            let rest = left.saturating_mul(1_000_000) / rate + 1000;
            self.after(Duration::from_micros(rest.min(3_000_000)), SimEvent::Resync(index));
        }
        if has_changed {
            self.drbd_changed(index);
        } else {
            self.wake_drbd_watchers(index);
        }
    }

    /// Returns whether the resync has begun or ended.
    fn advance_resync(&mut self, index: usize, at: usize, rate: u64) -> bool {
        let disk = &mut self.disks[index];
        let resync = disk.resyncs[at];
        let pair = [resync.source, resync.target];
        disk.resyncs[at] = SimResync { exchanging: false, rate, ..resync };
        if resync.exchanging {
            let common = &disk.copies[resync.source].records & &disk.copies[resync.target].records;
            disk.copies[resync.target].records = common;
            disk.copies[resync.target].data = SimDiskState::Inconsistent;
            self.report_helper(index, pair, "before-resync");
        } else if resync.left == 0 {
            disk.resyncs.remove(at);
            if !resync.verify {
                disk.complete_resync(&resync);
                self.report_helper(index, pair, "after-resync");
                // DRBD 8.4 unfences only here: a connection without a resync leaves the constraint.
                if self.scenario.drbd_84 {
                    self.unfence_peers(index, resync.target);
                }
            }
        }
        resync.exchanging || resync.left == 0
    }
}
