//! The history of replication: the progress of resyncs and verifies, and when copies were last equal.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::replicas::{CopyPair, Equality, ReplicaSet, Resync, VerifyResult, VolumeCopy};
use crate::model::tools::drbd::replication::Replication;
use crate::model::values::bounds::RESOURCES;
use crate::model::values::ids::{DrbdName, NodeName};
use crate::model::values::progress::Progress;
use crate::wire::Stamp;

/// The time span of the average rate.
const AVERAGE_WINDOW: Duration = Duration::from_secs(30);

/// The shortest time for an average rate.
const MIN_AVERAGE_MS: u64 = 2000;

/// DRBD started again if the progress is smaller by this much, in percent. Between the two ends it differs by
/// less: DRBD 8.4 counts small resyncs in large steps.
const RESTART_DROP: u16 = 10;

/// The history of replication. It is kept while a resource is not reported.
#[derive(Debug, Clone, Default)]
pub(in crate::model) struct ReplicationHistory {
    /// Each volume between each two nodes, by resource.
    histories: BTreeMap<DrbdName, Vec<PairHistory>>,
    /// The connections with a split brain that DRBD reported. A new dump of its state does not contain it.
    splits: Vec<(DrbdName, NodeName, NodeName)>,
}

#[derive(Debug, Clone)]
struct PairHistory {
    volume: u32,
    a: NodeName,
    b: NodeName,
    equal_at: Option<Stamp>,
    verified: Option<VerifyResult>,
    /// The running resync or verify.
    run: Option<ResyncRun>,
}

/// The progress of one resync or verify over time.
#[derive(Debug, Clone)]
struct ResyncRun {
    verify: bool,
    source: NodeName,
    /// Whether its start was observed.
    start_observed: bool,
    /// The data left at its start, in KiB.
    total_kib: u64,
    done: Option<Progress>,
    /// The data left in KiB, oldest first: the last 30 s, but at least two values.
    samples: Vec<(Stamp, u64)>,
    progressed_at: Stamp,
}

impl ReplicationHistory {
    /// Completes the DRBD resources with values from the history, and updates the history.
    pub(in crate::model) fn update(&mut self, replicas: &mut [ReplicaSet], now: Stamp) {
        if self.histories.len() > RESOURCES {
            let known: BTreeSet<&DrbdName> = replicas.iter().map(|replica| &replica.name).collect();
            self.histories.retain(|name, _| known.contains(name));
            self.splits.retain(|(name, ..)| known.contains(name));
        }
        for replica in replicas {
            for connection in &mut replica.ties {
                let is_same = |(name, a, b): &(DrbdName, NodeName, NodeName)| {
                    *name == replica.name && *a == connection.a && *b == connection.b
                };
                match self.splits.iter().position(is_same) {
                    None if connection.split_reported => {
                        self.splits.push((replica.name.clone(), connection.a.clone(), connection.b.clone()));
                    }
                    Some(at) if !connection.split_reported && connection.is_connected() => {
                        self.splits.remove(at);
                    }
                    known => connection.split_reported = known.is_some(),
                }
            }
            let histories = self.histories.entry(replica.name.clone()).or_default();
            for volume in &mut replica.volumes {
                for pair in &mut volume.pairs {
                    let mut between = volume.syncs.iter_mut();
                    let resync = between.find(|resync| resync.is_of(&pair.a) && resync.is_of(&pair.b));
                    let is_same = |history: &&mut PairHistory| {
                        history.volume == volume.number && history.a == pair.a && history.b == pair.b
                    };
                    if let Some(history) = histories.iter_mut().find(is_same) {
                        history.update(pair, &volume.copies, resync, true, now);
                    } else {
                        let (a, b) = (pair.a.clone(), pair.b.clone());
                        let mut history =
                            PairHistory { volume: volume.number, a, b, equal_at: None, verified: None, run: None };
                        history.update(pair, &volume.copies, resync, false, now);
                        histories.push(history);
                    }
                }
            }
        }
    }
}

impl PairHistory {
    /// Updates the pair and its history. `known`: whether the pair was observed before.
    fn update(
        &mut self,
        pair: &mut CopyPair,
        copies: &[VolumeCopy],
        resync: Option<&mut Resync>,
        known: bool,
        now: Stamp,
    ) {
        if pair.is_equal(copies) {
            self.equal_at = Some(now);
            pair.equality = Equality::Equal;
        } else {
            pair.equality = self.equal_at.map_or(Equality::NotSeen, Equality::Until);
        }
        if let Some(resync) = resync {
            let mut run =
                self.run.take().filter(|run| run.is_same(resync)).unwrap_or_else(|| ResyncRun::new(resync, known, now));
            run.update(resync, now);
            self.run = Some(run);
        } else if self.run.take().is_some_and(|run| run.verify) {
            // A verify ends early if the connection is lost.
            let ended = |state: &Replication| *state == Replication::Established;
            let completed = pair.reports().any(|(.., report)| report.replication.as_ref().is_some_and(ended));
            let found_kib =
                pair.reports().filter_map(|(.., report)| report.out_of_sync_kib).max().filter(|_| completed);
            self.verified = Some(VerifyResult { at: now, found_kib });
        }
        pair.verified = self.verified;
    }
}

impl ResyncRun {
    fn new(resync: &Resync, start_observed: bool, now: Stamp) -> Self {
        Self {
            verify: resync.verify,
            source: resync.source.clone(),
            start_observed,
            total_kib: 0,
            done: None,
            samples: Vec::new(),
            progressed_at: now,
        }
    }

    /// Whether this is still the same run.
    fn is_same(&self, resync: &Resync) -> bool {
        let fell = self.done.zip(resync.done).is_some_and(|(before, done)| done.percent_behind(before) >= RESTART_DROP);
        // Each resync begins with an exchange of the bitmaps, without progress.
        let begins = resync.done.is_none()
            && !resync.state.is_moving()
            && self.done.is_some_and(|done| done > Progress::default());
        self.verify == resync.verify && self.source == resync.source && !fell && !begins
    }

    /// Completes a resync or verify: progress, average rate, time left, and since when it has made no progress.
    fn update(&mut self, resync: &mut Resync, now: Stamp) {
        if let Some(left) = resync.left_kib {
            self.add_sample(left, resync, now);
        }
        // DRBD 8.4 reports the progress a moment later than the start.
        let by_amount = || {
            let left = resync.left_kib.filter(|_| self.start_observed && resync.state.is_moving())?;
            Progress::with_left(left, self.total_kib)
        };
        self.done = resync.done.or_else(by_amount).max(self.done);
        let average = self.average_kib_s();
        resync.done = self.done;
        resync.smooth_kib_s = average;
        resync.rate_kib_s = resync.rate_kib_s.or(average);
        resync.still_since = Some(self.progressed_at);
        if !resync.state.is_paused() {
            let eta_at = |rate: Option<u64>| resync.left_kib?.checked_div(rate?);
            resync.eta_s = eta_at(average).or(resync.eta_s).or_else(|| eta_at(resync.rate_kib_s));
        }
    }

    fn add_sample(&mut self, left: u64, resync: &Resync, now: Stamp) {
        // Before the bitmaps are exchanged, the amount is unknown.
        if !resync.state.is_moving() {
            return;
        }
        self.total_kib = self.total_kib.max(left);
        // A pause does not count, neither for the average nor as standstill.
        if resync.state.is_paused() {
            self.samples.clear();
        }
        if self.samples.last().is_some_and(|&(_, before)| before == left) {
            return;
        }
        self.progressed_at = now;
        self.samples.push((now, left));
        while self.samples.len() > 2 && self.samples.first().is_some_and(|&(from, _)| now.since(from) > AVERAGE_WINDOW)
        {
            self.samples.remove(0);
        }
    }

    /// The average rate in KiB/s; `None`: unknown, or no progress.
    fn average_kib_s(&self) -> Option<u64> {
        let (&(from, before), &(to, now)) = (self.samples.first()?, self.samples.last()?);
        let millis = u64::try_from(to.since(from).as_millis()).ok()?;
        let synced = before.checked_sub(now)?;
        (millis >= MIN_AVERAGE_MS && synced > 0).then(|| synced.saturating_mul(1000) / millis)
    }
}
