//! What each part of the planner works with: inputs that it only reads, the predicted nodes, and the plan in the making.
//!
//! What the steps will change is in `Predicted`; nobody edits a finished plan. Random keys are part of the facts, so
//! that the planner stays pure. `adopt` and the inventory do not import it.

use core::cell::OnceCell;
use core::time::Duration;
use std::collections::BTreeMap;

use super::builder::PlanBuilder;
use super::downtime::DowntimeCause;
use super::predicted::Predicted;
use super::{Level, Phase, Plan, PlanState, Request, Section, Task, identity};
use crate::inventory::{self, Cib, Inventory};
use crate::model::DrbdName;
use crate::os::Os;
use crate::spec::{Spec, Volume};
use crate::wire::Argv;
use crate::{Facts, Job, MachineId};

/// How many times as long an emulated machine computes.
const EMULATION_FACTOR: u64 = 6;

#[derive(Clone)]
pub(super) struct Planner<'a> {
    pub(super) spec: &'a Spec,
    pub(super) facts: &'a Facts,
    pub(super) inventory: &'a Inventory<'a>,
    pub(super) request: &'a Request,
    pub(super) machines: Predicted,
    /// By volume.
    pub(super) minors: OnceCell<BTreeMap<String, u32>>,
    /// The first volume whose service has each id of the CIB.
    pub(super) id_owners: OnceCell<BTreeMap<String, String>>,
    builder: PlanBuilder<'a>,
}

impl<'a> Planner<'a> {
    /// The plan that `build` makes.
    pub(super) fn run(request: &Request, spec: &Spec, facts: &Facts, build: impl FnOnce(&mut Planner<'_>)) -> Plan {
        let inventory = &Inventory::of(facts);
        let spec = &spec.anchored(inventory);
        let machines = Predicted::new(spec, facts);
        let (minors, id_owners, builder) = (OnceCell::new(), OnceCell::new(), PlanBuilder::new(spec));
        let mut planner = Planner { spec, facts, inventory, request, machines, minors, id_owners, builder };
        build(&mut planner);
        planner.builder.finish()
    }

    /// The node whose Pacemaker status counts for the cluster; `None`: Pacemaker runs nowhere.
    pub(super) fn leader(&self) -> Option<usize> {
        inventory::leader(self.machines.iter().enumerate())
    }

    /// Where commands for the whole cluster run.
    pub(super) fn leader_place(&self) -> MachineId {
        MachineId::Node(self.leader().unwrap_or_default())
    }

    /// The configuration of Pacemaker, as it was read.
    pub(super) fn cib(&self) -> &'a Cib {
        self.inventory.cib()
    }

    /// The operating system of a node.
    pub(super) fn os(&self, node_index: usize) -> Os {
        self.machines[node_index].os()
    }

    /// The operating system of all nodes. That of a machine which is still to be made is only expected.
    pub(super) fn cluster_os(&self) -> Os {
        self.inventory.nodes().next().map_or_else(|| self.os(0), |node| node.report.os())
    }

    /// The packages of the service of a volume that hatui has still to install on a node.
    pub(super) fn due_packages(&self, volume: &Volume, node_index: usize) -> Vec<String> {
        let machine = &self.machines[node_index];
        let is_due = |name: &String| machine.os().installs() && !machine.packages.contains_key(name);
        volume.service.all_packages(machine.os()).into_iter().filter(is_due).collect()
    }

    /// Whether Pacemaker manages a volume.
    pub(super) fn manages(&self, volume: &str) -> bool {
        self.cib().manages(volume)
    }

    /// The node on which the service of a volume runs.
    pub(super) fn active_node(&self, volume: &str) -> Option<usize> {
        self.machines.iter().position(|machine| machine.replica(volume).is_primary()).filter(|_| self.manages(volume))
    }

    /// The names of the volumes whose services run.
    pub(super) fn running_volumes(&self) -> Vec<&'a str> {
        let names = self.spec.volumes.iter().map(|volume| volume.name.as_str());
        names.filter(|name| self.active_node(name).is_some()).collect()
    }

    /// The plan so far.
    pub(super) fn plan(&self) -> &Plan {
        self.builder.plan()
    }

    /// Whether a check so far allows no step.
    pub(super) fn is_refused(&self) -> bool {
        self.plan().is_refused()
    }

    /// Whether all that was needed so far could be read.
    pub(super) fn is_known(&self) -> bool {
        self.plan().state() != PlanState::Unknown
    }

    /// Puts the next steps into a later phase.
    pub(super) fn begin(&mut self, phase: Phase) {
        self.builder.begin(phase);
    }

    /// Sets the section of the next checks, and returns the one before.
    pub(super) fn enter(&mut self, section: Section) -> Section {
        self.builder.enter(section)
    }

    /// Plans a part whose checks are about this section of the cluster file.
    pub(super) fn section<T>(&mut self, section: Section, part: impl FnOnce(&mut Self) -> T) -> T {
        let outer = self.builder.enter(section);
        let result = part(self);
        self.builder.enter(outer);
        result
    }

    /// Marks the plan as that of a cluster which nobody can be using yet.
    pub(super) fn mark_as_new(&mut self) {
        self.builder.mark_as_new();
    }

    pub(super) fn name_purpose(&mut self, purpose: String) {
        self.builder.name_purpose(purpose);
    }

    /// Adds the result of a check.
    pub(super) fn check(&mut self, level: Level, node: Option<&str>, what: impl Into<String>, fix: impl Into<String>) {
        self.builder.check(level, node, what.into(), fix.into());
    }

    /// Adds a downtime. `subjects`: the services that are down, and what is stopped or changed meanwhile.
    pub(super) fn announce(&mut self, cause: DowntimeCause, subjects: &[&str], what: String) {
        self.builder.announce(cause, subjects.iter().map(|subject| (*subject).to_owned()).collect(), what);
    }

    /// Adds a refusal about a node.
    pub(super) fn refuse(&mut self, node_index: usize, what: impl Into<String>, fix: impl Into<String>) {
        self.check(Level::Refused, Some(&self.spec.nodes[node_index].name), what, fix);
    }

    /// Refuses the plan for lack of the confirmation that `fix` names. A preview only shows it.
    pub(super) fn demand_confirmation(&mut self, node: Option<&str>, what: impl Into<String>, fix: String) {
        let level = if self.request.is_preview { Level::Warning } else { Level::Refused };
        self.check(level, node, what, fix);
    }

    pub(super) fn warn_of_unknown_downtime(&mut self, why: &str) {
        self.builder.warn_of_unknown_downtime(format!("downtime unknown: {why}"));
    }

    /// Adds a step after all earlier ones at the same place, and returns its index. `seconds`: how long it normally takes.
    pub(super) fn step(&mut self, place: MachineId, description: impl Into<String>, job: Job, seconds: u64) -> usize {
        if let Job::Run(argv, _) | Job::Erase(_, argv) | Job::Await(_, argv) = &job {
            self.check_drbd_command(argv);
        }
        self.builder.step(place, description.into(), job, Duration::from_secs(seconds))
    }

    /// Refuses a command of DRBD for a volume whose name it reads as other resources.
    fn check_drbd_command(&mut self, argv: &Argv) {
        if !["drbdadm", "drbdsetup"].contains(&argv.program()) {
            return;
        }
        let names =
            argv.arguments().iter().filter(|word| !word.starts_with('-')).map(|word| word.trim_end_matches("/0"));
        for (name, meaning) in names.filter_map(|name| Some((name, DrbdName::other_meaning(name)?))) {
            let what = format!("`{argv}` would not act on the volume {name} alone: {meaning}");
            self.check(
                Level::Refused,
                None,
                what,
                "do this step by hand, or move the data to a volume with another name",
            );
        }
    }

    /// How long work for the processor of a node takes, if it takes `seconds` on real hardware.
    pub(super) fn compute_time(&self, node_index: usize, seconds: u64) -> u64 {
        if self.facts.is_emulated(self.spec, node_index) { seconds * EMULATION_FACTOR } else { seconds }
    }

    /// Whether the plan adds what release 0.1.0 did not configure. A failover test takes a cluster of that release as it is.
    pub(super) fn upgrades(&self) -> bool {
        self.request.task != Task::Test || identity::recorded_id(self).is_some()
    }

    /// Whether the plan adds precautions that release 0.2.0 did not take. A failover test does not wait for them.
    pub(super) fn adds_precautions(&self) -> bool {
        self.request.task != Task::Test
    }

    /// Lets a step start only after others.
    pub(super) fn after(&mut self, step: usize, before: &[usize]) {
        self.builder.after(step, before);
    }

    /// Lets the next steps start only after all earlier ones, on whichever machine.
    pub(super) fn barrier(&mut self) {
        self.builder.barrier();
    }
}
