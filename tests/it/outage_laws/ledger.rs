//! What the cluster owes: each acknowledged write and each change of the configuration, until a confirmed preview gives it up.

use std::collections::{BTreeMap, BTreeSet};

use hatui_action::situation::remark::Remark;
use hatui_sim::CopyTruth;

use super::shape::{Shape, nodes_in, numbered};
use super::site::Site;
use super::{Law, Reached};

#[derive(Default)]
pub(super) struct Ledger {
    pub(super) volumes: Vec<VolumeLedger>,
    /// The ids of the options that the operator has set.
    pub(super) changes: BTreeSet<String>,
    /// Whether hatui is the cause of what happens now: an action has begun, and no fault has followed.
    pub(super) is_acting: bool,
    forks: Vec<AnnouncedFork>,
    /// The nodes that had quorum last.
    last_active: Vec<usize>,
    /// Whether nodes that are no majority have got quorum at their boot, without any that had it before: from a qdevice, or from a
    /// peer whose Pacemaker they never met. They keep their own configuration, and no command of hatui has started them.
    has_parted_at_boot: bool,
}

#[derive(Default, Clone)]
pub(super) struct VolumeLedger {
    writes: BTreeSet<u64>,
    /// For each copy that was absent when another one was forced: the writes since.
    since_forcing: BTreeMap<usize, BTreeSet<u64>>,
    /// For each copy that has left in order and is down since: the Primary that saw it become Outdated.
    pub(super) outdated_by: BTreeMap<usize, usize>,
}

/// A preview has said that the absent nodes can get quorum by themselves.
struct AnnouncedFork {
    survivors: Vec<usize>,
}

impl Ledger {
    pub(super) fn new(shape: &Shape) -> Self {
        Self { volumes: vec![VolumeLedger::default(); shape.volumes.len()], ..Self::default() }
    }

    pub(super) fn is_complete(&self, volume: usize, copy: &CopyTruth) -> bool {
        self.volumes[volume].writes.is_subset(&copy.records)
    }
}

impl Site {
    /// Gives up what the remarks of a confirmed plan name, and no more.
    pub(super) fn accept(&mut self, remarks: &[Remark]) {
        self.accept_lost_changes(remarks.iter().map(|remark| remark.text.as_str()));
        for Remark { text: words, .. } in remarks {
            let subject = words.split(':').next().unwrap();
            if let [volume] = numbered(subject, "vol")[..] {
                if words.contains("Lost: ") {
                    self.keep_only(volume, &nodes_in(subject));
                    for node in self.absent() {
                        self.ledger.volumes[volume].since_forcing.entry(node).or_default();
                    }
                } else if words.contains("may have a newer copy") {
                    self.keep_only(volume, &self.present());
                } else if subject.ends_with("is current") && words.contains("forced") {
                    self.give_up_forced_writes(volume, &nodes_in(subject));
                }
            }
            if words.contains("get quorum without") || words.contains("have quorum without") {
                self.ledger.forks.push(AnnouncedFork { survivors: self.present() });
            }
        }
    }

    /// Gives up the changes of the configuration that these texts call lost.
    pub(super) fn accept_lost_changes<'a>(&mut self, texts: impl Iterator<Item = &'a str>) {
        let named = texts.filter_map(|text| text.split_once("changes of the configuration that only"));
        let losers: Vec<_> = named.flat_map(|(_, rest)| nodes_in(rest.split("are lost").next().unwrap())).collect();
        if !losers.is_empty() {
            self.keep_changes_of(&(0..self.shape.nodes).filter(|node| !losers.contains(node)).collect::<Vec<_>>());
        }
    }

    fn records_on(&self, volume: usize, nodes: &[usize]) -> BTreeSet<u64> {
        self.sim
            .copies(volume)
            .into_iter()
            .filter(|copy| nodes.contains(&copy.node))
            .flat_map(|copy| copy.records)
            .collect()
    }

    /// Gives up the writes that none of these nodes has.
    pub(super) fn keep_only(&mut self, volume: usize, nodes: &[usize]) {
        let kept = self.records_on(volume, nodes);
        let writes = &mut self.ledger.volumes[volume].writes;
        if !writes.is_subset(&kept) {
            self.reached.insert(Reached::WritesGivenUp);
            writes.retain(|record| kept.contains(record));
        }
    }

    fn give_up_forced_writes(&mut self, volume: usize, nodes: &[usize]) {
        let kept = self.records_on(volume, nodes);
        let VolumeLedger { writes, since_forcing, .. } = &mut self.ledger.volumes[volume];
        for forced in nodes.iter().filter_map(|node| since_forcing.get(node)).filter(|forced| forced.is_disjoint(&kept))
        {
            writes.retain(|record| !forced.contains(record));
        }
    }

    fn keep_changes_of(&mut self, nodes: &[usize]) {
        let before = self.ledger.changes.len();
        self.ledger.changes.retain(|id| nodes.iter().any(|node| self.sim.is_configured(*node, id)));
        if self.ledger.changes.len() < before {
            self.reached.insert(Reached::ChangesGivenUp);
        }
    }

    /// Whether the nodes do by themselves, after a boot, what a preview has warned of.
    fn is_forked_as_announced(&self) -> bool {
        if self.ledger.forks.is_empty() {
            return false;
        }
        let active = self.active();
        let runs_without = |fork: &AnnouncedFork| !fork.survivors.iter().any(|node| active.contains(node));
        !active.is_empty() && self.ledger.forks.iter().any(runs_without) && !self.ledger.is_acting
    }

    /// Each service writes once. A write is lost as soon as a service runs without it.
    pub(super) fn write_and_check(&mut self) {
        let is_forked = self.is_forked_as_announced();
        for write in self.sim.write_everywhere() {
            let copies = self.sim.copies(write.volume);
            let copy = copies.iter().find(|copy| copy.node == write.node).unwrap();
            if is_forked {
                self.keep_only(write.volume, &[write.node]);
            } else if !self.ledger.is_complete(write.volume, copy) {
                self.fail(
                    Law::Writes,
                    format!("vol{} is in use on n{} without acknowledged writes", write.volume, write.node),
                );
            }
            let ledger = &mut self.ledger.volumes[write.volume];
            ledger.writes.insert(write.record);
            // A copy that gets writes again knows of the forcing.
            ledger.since_forcing.retain(|node, _| {
                !copies.iter().any(|copy| copy.node == *node && copy.records.contains(&write.record))
            });
            for forced in ledger.since_forcing.values_mut() {
                forced.insert(write.record);
            }
        }
        for (volume, ledger) in self.ledger.volumes.iter_mut().enumerate() {
            ledger
                .outdated_by
                .retain(|node, _| !self.sim.copies(volume).iter().any(|copy| copy.node == *node && copy.is_up));
        }
    }

    pub(super) fn check_at_rest(&mut self) {
        let active = self.active();
        let is_forked = self.is_forked_as_announced();
        let all: Vec<_> = (0..self.shape.nodes).collect();
        for volume in self.volumes() {
            if !self.ledger.volumes[volume].writes.is_subset(&self.records_on(volume, &all)) {
                self.fail(Law::Writes, format!("acknowledged writes of vol{volume} are on no disk"));
            }
        }
        if !active.is_empty() && (self.parts_at_boot(&active) || is_forked) {
            self.keep_changes_of(&active);
        }
        for node in &active {
            if self.ledger.changes.iter().any(|id| !self.sim.is_configured(*node, id)) {
                self.fail(Law::Configuration, format!("n{node} has quorum, and lacks a change of the configuration"));
            }
        }
        if active == all {
            self.ledger.forks.clear();
            self.ledger.has_parted_at_boot = false;
        }
    }

    fn parts_at_boot(&mut self, active: &[usize]) -> bool {
        let before = std::mem::replace(&mut self.ledger.last_active, active.to_vec());
        let are_others = !before.is_empty() && !before.iter().any(|node| active.contains(node));
        let has_borrowed_votes = if self.shape.qdevice {
            2 * before.len() == self.shape.nodes
        } else {
            2 * active.len() <= self.shape.nodes && self.shape.starts_at_boot
        };
        self.ledger.has_parted_at_boot |= are_others && has_borrowed_votes && !self.ledger.is_acting;
        self.ledger.has_parted_at_boot && !self.ledger.is_acting
    }
}
