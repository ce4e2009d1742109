//! The history of replication: the progress of resyncs and verifies, and when copies were last equal.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::bounds::RESOURCES;
use super::{Copy, DrbdName, Equality, NodeName, Pair, ReplicaSet, Replication, Sync, Verified};
use crate::wire::Stamp;

/// The time span of the average rate.
const SPAN: Duration = Duration::from_secs(30);

/// The shortest time for an average rate.
const SHORTEST_MS: u64 = 2000;

/// DRBD started again if the progress is smaller by this much, in hundredths of a percent. Between the two ends it differs by
/// less: DRBD 8.4 counts small resyncs in large steps.
const AGAIN: u16 = 1000;

/// The history of replication. It is kept while a resource is not reported.
#[derive(Debug, Clone, Default)]
pub(super) struct Progress {
    /// Each volume between each two nodes, by resource.
    pasts: BTreeMap<DrbdName, Vec<Past>>,
    /// The connections with a split brain that DRBD reported. A new dump of its state does not contain it.
    splits: Vec<(DrbdName, NodeName, NodeName)>,
}

#[derive(Debug, Clone)]
struct Past {
    volume: u32,
    a: NodeName,
    b: NodeName,
    equal_at: Option<Stamp>,
    verified: Option<Verified>,
    /// The running resync or verify.
    run: Option<Run>,
}

/// The progress of one resync or verify over time.
#[derive(Debug, Clone)]
struct Run {
    verify: bool,
    source: NodeName,
    /// Whether its start was observed.
    is_whole: bool,
    /// The data left at its start, in KiB.
    total_kib: u64,
    done: Option<u16>,
    /// The data left in KiB, oldest first: the last 30 s, but at least two values.
    points: Vec<(Stamp, u64)>,
    still_since: Stamp,
}

impl Progress {
    /// Completes the DRBD resources with values from the history, and updates the history.
    pub(super) fn follow(&mut self, replicas: &mut [ReplicaSet], now: Stamp) {
        if self.pasts.len() > RESOURCES {
            let known: BTreeSet<&DrbdName> = replicas.iter().map(|replica| &replica.name).collect();
            self.pasts.retain(|name, _| known.contains(name));
            self.splits.retain(|(name, ..)| known.contains(name));
        }
        for replica in replicas {
            for tie in &mut replica.ties {
                let is_it =
                    |(name, a, b): &(DrbdName, NodeName, NodeName)| *name == replica.name && *a == tie.a && *b == tie.b;
                match self.splits.iter().position(is_it) {
                    None if tie.split_reported => {
                        self.splits.push((replica.name.clone(), tie.a.clone(), tie.b.clone()));
                    }
                    Some(at) if !tie.split_reported && tie.is_connected() => {
                        self.splits.remove(at);
                    }
                    known => tie.split_reported = known.is_some(),
                }
            }
            let pasts = self.pasts.entry(replica.name.clone()).or_default();
            for volume in &mut replica.volumes {
                for pair in &mut volume.pairs {
                    let mut between = volume.syncs.iter_mut();
                    let sync = between.find(|sync| sync.is_of(&pair.a) && sync.is_of(&pair.b));
                    let is_it = |past: &&mut Past| past.volume == volume.number && past.a == pair.a && past.b == pair.b;
                    if let Some(past) = pasts.iter_mut().find(is_it) {
                        past.follow(pair, &volume.copies, sync, true, now);
                    } else {
                        let (a, b) = (pair.a.clone(), pair.b.clone());
                        let mut past = Past { volume: volume.number, a, b, equal_at: None, verified: None, run: None };
                        past.follow(pair, &volume.copies, sync, false, now);
                        pasts.push(past);
                    }
                }
            }
        }
    }
}

impl Past {
    /// Updates the pair and its history. `known`: whether the pair was observed before.
    fn follow(&mut self, pair: &mut Pair, copies: &[Copy], sync: Option<&mut Sync>, known: bool, now: Stamp) {
        if pair.is_equal(copies) {
            self.equal_at = Some(now);
            pair.equality = Equality::Equal;
        } else {
            pair.equality = self.equal_at.map_or(Equality::NotSeen, Equality::Until);
        }
        if let Some(sync) = sync {
            let mut run = self.run.take().filter(|run| run.is_same(sync)).unwrap_or_else(|| Run::new(sync, known, now));
            run.follow(sync, now);
            self.run = Some(run);
        } else if self.run.take().is_some_and(|run| run.verify) {
            // A verify ends early if the connection is lost.
            let ended = |state: &Replication| *state == Replication::Established;
            let whole = pair.reports().any(|(.., report)| report.replication.as_ref().is_some_and(ended));
            let found_kib = pair.reports().filter_map(|(.., report)| report.out_of_sync_kib).max().filter(|_| whole);
            self.verified = Some(Verified { at: now, found_kib });
        }
        pair.verified = self.verified;
    }
}

impl Run {
    fn new(sync: &Sync, is_whole: bool, now: Stamp) -> Self {
        Self {
            verify: sync.verify,
            source: sync.source.clone(),
            is_whole,
            total_kib: 0,
            done: None,
            points: Vec::new(),
            still_since: now,
        }
    }

    /// Whether this is still the same run.
    fn is_same(&self, sync: &Sync) -> bool {
        let fell = self.done.zip(sync.done).is_some_and(|(before, done)| done.saturating_add(AGAIN) <= before);
        // Each resync begins with an exchange of the bitmaps, without progress.
        let begins = sync.done.is_none() && !sync.state.is_moving() && self.done.is_some_and(|done| done > 0);
        self.verify == sync.verify && self.source == sync.source && !fell && !begins
    }

    /// Completes a resync or verify: progress, average rate, time left, and since when it has made no progress.
    fn follow(&mut self, sync: &mut Sync, now: Stamp) {
        if let Some(left) = sync.left_kib {
            self.note(left, sync, now);
        }
        // DRBD 8.4 reports the progress a moment later than the start.
        let by_amount = || {
            let left = sync.left_kib.filter(|_| self.is_whole && sync.state.is_moving())?.min(self.total_kib);
            let part = left.saturating_mul(10_000).checked_div(self.total_kib)?;
            u16::try_from(10_000_u64.saturating_sub(part)).ok()
        };
        self.done = sync.done.or_else(by_amount).max(self.done);
        let average = self.average_kib_s();
        sync.done = self.done;
        sync.smooth_kib_s = average;
        sync.rate_kib_s = sync.rate_kib_s.or(average);
        sync.still_since = Some(self.still_since);
        if !sync.state.is_paused() {
            let at = |rate: Option<u64>| sync.left_kib?.checked_div(rate?);
            sync.eta_s = at(average).or(sync.eta_s).or_else(|| at(sync.rate_kib_s));
        }
    }

    fn note(&mut self, left: u64, sync: &Sync, now: Stamp) {
        // Before the bitmaps are exchanged, the amount is unknown.
        if !sync.state.is_moving() {
            return;
        }
        self.total_kib = self.total_kib.max(left);
        // A pause does not count, neither for the average nor as standstill.
        if sync.state.is_paused() {
            self.points.clear();
        }
        if self.points.last().is_some_and(|&(_, before)| before == left) {
            return;
        }
        self.still_since = now;
        self.points.push((now, left));
        while self.points.len() > 2 && self.points.first().is_some_and(|&(from, _)| now.since(from) > SPAN) {
            self.points.remove(0);
        }
    }

    /// The average rate in KiB/s; `None`: unknown, or no progress.
    fn average_kib_s(&self) -> Option<u64> {
        let (&(from, before), &(to, now)) = (self.points.first()?, self.points.last()?);
        let millis = u64::try_from(to.since(from).as_millis()).ok()?;
        let synced = before.checked_sub(now)?;
        (millis >= SHORTEST_MS && synced > 0).then(|| synced.saturating_mul(1000) / millis)
    }
}
