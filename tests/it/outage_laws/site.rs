//! The simulated cluster of one history, with its clock, its log, and the first law that was broken.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::time::Duration;

use hatui_base::wire::{Argv, NodeKey, Output, RunId, Stamp};
use hatui_sim::{CopyTruth, Fault, FaultTarget, Sim};

use super::ledger::Ledger;
use super::shape::Shape;
use super::{Breach, Law, Reached};

const START: Stamp = Stamp::from_secs(1_800_000_000);

pub(super) struct Site {
    pub(super) shape: Shape,
    pub(super) sim: Sim,
    pub(super) now: Stamp,
    pub(super) ledger: Ledger,
    pub(super) is_qnetd_up: bool,
    pub(super) broken_devices: BTreeSet<usize>,
    pub(super) reached: BTreeSet<Reached>,
    pub(super) breach: Option<Breach>,
    pub(super) log: Vec<String>,
    runs: u64,
}

impl Site {
    pub(super) fn new(shape: &Shape, seed: u64) -> Self {
        Self {
            shape: shape.clone(),
            sim: Sim::new(&shape.scenario(), seed, START),
            now: START,
            ledger: Ledger::new(shape),
            is_qnetd_up: true,
            broken_devices: BTreeSet::new(),
            reached: BTreeSet::new(),
            breach: None,
            log: Vec::new(),
            runs: 0,
        }
    }

    pub(super) fn note(&mut self, line: String) {
        if self.breach.is_none() {
            self.log.push(line);
        }
    }

    pub(super) fn fail(&mut self, law: Law, message: String) {
        self.note(self.state());
        self.breach.get_or_insert(Breach { law, message });
    }

    pub(super) fn present(&self) -> Vec<usize> {
        (0..self.shape.nodes).filter(|node| self.sim.node_truth(*node).answers_ssh).collect()
    }

    pub(super) fn absent(&self) -> Vec<usize> {
        (0..self.shape.nodes).filter(|node| !self.sim.node_truth(*node).answers_ssh).collect()
    }

    /// The nodes whose Pacemaker has quorum.
    pub(super) fn active(&self) -> Vec<usize> {
        let nodes = (0..self.shape.nodes).map(|node| (node, self.sim.node_truth(node)));
        nodes.filter(|(_, truth)| truth.runs_pacemaker && truth.has_quorum).map(|(node, _)| node).collect()
    }

    pub(super) fn volumes(&self) -> std::ops::Range<usize> {
        0..self.shape.volumes.len()
    }

    pub(super) fn present_copies(&self, volume: usize) -> Vec<CopyTruth> {
        let present = self.present();
        self.sim.copies(volume).into_iter().filter(|copy| present.contains(&copy.node)).collect()
    }

    /// The node on which the service of a volume runs and can write.
    pub(super) fn server(&self, volume: usize) -> Option<usize> {
        let mut in_use = self.sim.copies(volume).into_iter().filter(|copy| copy.is_mounted && copy.may_write);
        in_use.find(|copy| self.sim.node_truth(copy.node).serves.contains(&format!("fs{volume}"))).map(|copy| copy.node)
    }

    pub(super) fn start(&mut self, node: &NodeKey, argv: &Argv) -> RunId {
        self.runs += 1;
        self.sim.start(RunId(self.runs), node, argv);
        RunId(self.runs)
    }

    /// Runs a command without hatui.
    pub(super) fn shell(&mut self, node: usize, command: &str) {
        self.note(format!("  by hand on n{node}: {command}"));
        let mut arguments = command.split(' ');
        let argv = Argv::new(arguments.next().unwrap()).args(arguments);
        self.start(&NodeKey::new(&format!("n{node}")), &argv);
    }

    pub(super) fn boot(&mut self, node: usize) {
        if self.broken_devices.remove(&node) {
            self.sim.inject(&Fault { what: FaultTarget::Fencing(node), repairs: true });
        }
        self.sim.repair_node(node);
        self.sim.power_on(node);
    }

    pub(super) fn pass(&mut self, time: Duration) -> Vec<(Stamp, RunId, Output)> {
        self.now = self.now + time;
        let outputs = self.sim.advance(self.now);
        self.write_and_check();
        outputs
    }

    /// Waits until the cluster has come to rest, or only repeats what fails.
    pub(super) fn settle(&mut self) {
        let end = self.now + Duration::from_mins(4);
        while let Some(next) = self.sim.next_event().filter(|next| *next < end) {
            self.pass(next.since(self.now) + Duration::from_secs(4));
        }
        self.pass(end.since(self.now));
        self.check_at_rest();
        let state = self.state();
        if self.log.iter().rfind(|line| line.starts_with("  =")) != Some(&state) {
            self.note(state);
        }
    }

    fn state(&self) -> String {
        let mut line = "  =".to_owned();
        for node in 0..self.shape.nodes {
            let truth = self.sim.node_truth(node);
            let flags = [
                (!truth.is_powered, " off"),
                (truth.runs_corosync && !truth.runs_pacemaker, " corosync"),
                (truth.runs_pacemaker, " pacemaker"),
                (truth.has_quorum, " quorum"),
            ];
            let _ = write!(line, " n{node}{}", set_flags(&flags));
            for volume in self.volumes() {
                let Some(copy) = self.sim.copies(volume).into_iter().find(|copy| copy.node == node) else { continue };
                let flags = [
                    (copy.is_up, " up"),
                    (copy.is_standalone, " StandAlone"),
                    (copy.is_primary, " Primary"),
                    (copy.is_mounted, " mounted"),
                    (copy.is_mounted && !copy.may_write, " frozen"),
                    (!self.ledger.is_complete(volume, &copy), " behind"),
                ];
                let _ = write!(line, " [vol{volume} {}{}]", copy.disk, set_flags(&flags));
            }
            line.push(';');
        }
        line
    }
}

fn set_flags(flags: &[(bool, &str)]) -> String {
    flags.iter().filter(|(is_so, _)| *is_so).map(|(_, word)| *word).collect()
}
