//! From the specification and the facts to checks and steps. Pure.

mod checks;
mod cib;
mod cluster;
pub(super) mod corosync_conf;
mod destroy;
pub(super) mod disks;
pub(super) mod fencing;
mod files;
mod grow;
pub(super) mod machines;
pub(super) mod module;
mod qdevice;
mod record;
mod remove;
mod replace;
pub(super) mod resource_file;
mod restart;
mod sbd;
mod service;
mod storage;
mod system;

use core::time::Duration;

pub use destroy::destroy;
pub use record::{is_recorded, is_tested, record_failover_test};
pub use replace::replace;

use super::{Facts, Job, Machine, MachineId, Probe, Spec, Volume, adopt};
use crate::model::states;

pub use machines::{expected_host, host_key, is_image, is_new_machine, removal};

/// What has to be done.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Plan {
    /// What was checked, refusals first.
    pub checks: Vec<Check>,
    /// The steps, in an order in which they can run. Empty: all is as the file says.
    pub steps: Vec<Step>,
    /// Whether the steps configure the first service of the cluster: nobody can be using it yet.
    pub is_new: bool,
}

impl Plan {
    /// Whether nothing may be done.
    pub fn is_refused(&self) -> bool {
        self.checks.iter().any(|check| check.level <= Level::Refused)
    }

    /// Its result in one word.
    pub fn state(&self) -> PlanState {
        let has = |level| self.checks.iter().any(|check| check.level == level);
        let worst = [
            (Level::Unread, PlanState::Unknown),
            (Level::Refused, PlanState::Refused),
            (Level::Drift, PlanState::Drifted),
        ];
        let otherwise = if self.steps.is_empty() { PlanState::Done } else { PlanState::Due };
        worst.into_iter().find(|(level, _)| has(*level)).map_or(otherwise, |(_, state)| state)
    }

    /// The exit code: 0 nothing to do, 1 something to do, also by hand, 2 refused, 3 a machine cannot be read.
    pub fn exit_code(&self) -> u8 {
        match self.state() {
            PlanState::Done => u8::from(self.checks.iter().any(|check| check.level == Level::Critical)),
            PlanState::Due | PlanState::Drifted => 1,
            PlanState::Refused => 2,
            PlanState::Unknown => 3,
        }
    }
}

states! {
    /// The result of a plan.
    PlanState {
        /// All is as the file says.
        Done = "done",
        /// There are steps.
        Due = "due",
        /// An adopted cluster differs from its file.
        Drifted = "drifted",
        /// Nothing may be done.
        Refused = "refused",
        /// A machine cannot be read.
        Unknown = "unknown",
    }
}

/// The result of a check.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Check {
    /// How serious it is.
    pub level: Level,
    /// The part of the cluster file that it is about.
    pub section: Section,
    /// The node; `None`: the cluster or the libvirt host.
    pub node: Option<String>,
    /// What is wrong, with the evidence: `disk /dev/vdb is not blank: ext4, mounted on /data`.
    pub what: String,
    /// The fix, or what would allow the change.
    pub fix: String,
}

/// How serious the result of a check is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// A machine could not be read: nothing is known, and nothing is done.
    Unread,
    /// Nothing is done until the problem is solved.
    Refused,
    /// The steps interrupt a service that runs.
    Downtime,
    /// The next failover will fail, or lose data.
    Critical,
    /// An adopted cluster differs from its file.
    Drift,
    /// The plan can run, but the user should be warned.
    Warning,
    /// A choice that hatui made for the user.
    Note,
}

/// A part of the cluster file, and the page of the wizard that asks for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Section {
    /// The machines and their systems.
    Machines,
    /// Addresses and Corosync.
    Network,
    /// The replicated volume and its disks.
    Storage,
    /// What runs on the volume.
    Service,
    /// The fence devices.
    Fencing,
}

/// The phases, in order. After each one the machines are read again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// Make and start machines.
    Machines,
    /// Names, packages, files.
    System,
    /// Corosync, fence devices, Pacemaker.
    Cluster,
    /// The replicated volume and its file system.
    Storage,
    /// The resources of the service.
    Service,
}

impl Phase {
    /// All phases, in order.
    pub const ALL: [Self; 5] = [Self::Machines, Self::System, Self::Cluster, Self::Storage, Self::Service];

    /// Its name.
    pub fn word(self) -> &'static str {
        match self {
            Self::Machines => "machines",
            Self::System => "system",
            Self::Cluster => "cluster",
            Self::Storage => "storage",
            Self::Service => "service",
        }
    }
}

/// A step of a plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Step {
    /// Its phase.
    pub phase: Phase,
    /// Where it runs.
    pub place: MachineId,
    /// The description, unique in a plan: `ha-node-1: install corosync and pacemaker`.
    pub words: String,
    /// The job.
    pub job: Job,
    /// The indexes of the earlier steps of the same phase that must end before it starts.
    pub after: Vec<usize>,
    /// How long it normally takes.
    pub lasts: Duration,
}

impl Step {
    /// A step outside a plan.
    pub(super) fn standalone(place: MachineId, description: String, job: Job) -> Self {
        Self { phase: Phase::Service, place, words: description, job, after: Vec::new(), lasts: Duration::from_secs(5) }
    }
}

/// Collects checks and steps.
#[derive(Debug)]
pub(super) struct Planner<'a> {
    pub(super) spec: &'a Spec,
    pub(super) facts: &'a Facts,
    /// The machines of the nodes: as read or as hatui will make them, and changed by steps that later ones rely on.
    pub(super) machines: Vec<Machine>,
    /// The steps before this index end before later ones of their phase start.
    barrier: usize,
    /// Whether a step stops all resources.
    is_stopping: bool,
    plan: Plan,
    phase: Phase,
    /// What the next checks are about.
    section: Section,
}

impl<'a> Planner<'a> {
    fn new(spec: &'a Spec, facts: &'a Facts) -> Self {
        let machine =
            |index| facts.machine(MachineId::Node(index)).cloned().unwrap_or_else(|| machines::expected(spec, index));
        let (machines, phase, section) =
            (spec.node_indexes().map(machine).collect(), Phase::Machines, Section::Machines);
        Self { spec, facts, machines, barrier: 0, is_stopping: false, plan: Plan::default(), phase, section }
    }

    /// The node whose Pacemaker status is used for the cluster; `None`: Pacemaker runs nowhere.
    fn leader(&self) -> Option<usize> {
        let online = self.spec.node_indexes().rev().filter(|index| !self.machines[*index].online.is_empty());
        online.max_by_key(|index| (self.machines[*index].quorate, self.machines[*index].online.len()))
    }

    /// Where commands for the whole cluster run.
    fn leader_place(&self) -> MachineId {
        MachineId::Node(self.leader().unwrap_or_default())
    }

    /// The configuration of Pacemaker as XML; empty: there is none.
    pub(super) fn cib(&self) -> &str {
        let leader = self.leader().and_then(|index| self.machines[index].cib.as_deref());
        // The CIB of a node that never joined is almost empty.
        let longest = || self.machines.iter().filter_map(|machine| machine.cib.as_deref()).max_by_key(|cib| cib.len());
        leader.filter(|cib| cib.contains("<primitive")).or_else(longest).unwrap_or_default()
    }

    /// Whether Pacemaker manages a volume.
    fn manages(&self, volume: &str) -> bool {
        service::manages(self.cib(), volume)
    }

    /// The node on which the service of a volume runs.
    fn active_node(&self, volume: &str) -> Option<usize> {
        self.machines.iter().position(|machine| machine.replica(volume).is_primary()).filter(|_| self.manages(volume))
    }

    /// The names of the volumes whose services run.
    fn running_volumes(&self) -> Vec<&'a str> {
        self.spec
            .volumes
            .iter()
            .map(|volume| volume.name.as_str())
            .filter(|name| self.active_node(name).is_some())
            .collect()
    }

    /// Adds a refusal about a node.
    fn refuse(&mut self, node_index: usize, what: impl Into<String>, fix: impl Into<String>) {
        self.check(Level::Refused, Some(&self.spec.nodes[node_index].name), what, fix);
    }

    /// Lets the next steps start only after all earlier ones, on whichever machine.
    fn barrier(&mut self) {
        self.barrier = self.plan.steps.len();
    }

    fn begin(&mut self, phase: Phase, section: Section) {
        (self.phase, self.section) = (phase, section);
    }

    /// The plan, refusals first.
    fn finish(mut self) -> Plan {
        self.plan.checks.sort_by_key(|check| check.level);
        self.plan
    }

    /// Adds the result of a check.
    pub(super) fn check(&mut self, level: Level, node: Option<&str>, what: impl Into<String>, fix: impl Into<String>) {
        let node = node.map(str::to_owned);
        let section = self.section;
        self.plan.checks.push(Check { level, section, node, what: what.into(), fix: fix.into() });
    }

    /// Adds a step after all earlier ones at the same place, and returns its index. `seconds`: how long it normally takes.
    pub(super) fn step(&mut self, place: MachineId, description: impl Into<String>, job: Job, seconds: u64) -> usize {
        let description = match place {
            MachineId::Host(_) if self.spec.hosts().len() < 2 => description.into(),
            _ => format!("{}: {}", place.name(self.spec), description.into()),
        };
        let phase = self.phase;
        let last =
            |place, end| self.plan.steps[..end].iter().rposition(|step| step.phase == phase && step.place == place);
        let after = match last(place, self.plan.steps.len()) {
            Some(before) if before >= self.barrier => vec![before],
            _ => self.spec.machine_ids().into_iter().filter_map(|place| last(place, self.barrier)).collect(),
        };
        self.plan.steps.push(Step {
            phase,
            place,
            words: description,
            job,
            after,
            lasts: Duration::from_secs(seconds),
        });
        self.plan.steps.len() - 1
    }

    /// Lets a step start only after others.
    pub(super) fn after(&mut self, step: usize, before: &[usize]) {
        if let Some(step) = self.plan.steps.get_mut(step) {
            step.after.extend(before);
            step.after.sort_unstable();
            step.after.dedup();
        }
    }
}

/// What has to be done so that the machines are as the specification says.
pub fn plan(spec: &Spec, facts: &Facts) -> Plan {
    if let Some(refusal) = record::refuse_newer(spec, facts) {
        return refusal;
    }
    let mut planner = Planner::new(spec, facts);
    if spec.is_adopted {
        if checks::check_readable(&mut planner) {
            adopt::compare(&mut planner);
        }
    } else if facts.nodes.iter().filter_map(Probe::read).any(adopt::is_foreign) {
        let fix = "use other machines, or describe it: hatui provision adopt --node NAME --node NAME";
        planner.check(Level::Refused, None, "a cluster that hatui did not make is configured here", fix);
    } else if machines::check_hosts_readable(&mut planner) {
        checks::check(&mut planner);
        adopt::report_manual_changes(&mut planner);
        let is_in_use = !planner.running_volumes().is_empty();
        if planner.plan.state() != PlanState::Unknown {
            steps(&mut planner);
        }
        let has_no_downtime = planner.plan.checks.iter().all(|check| check.level != Level::Downtime);
        if is_in_use && has_no_downtime && planner.plan.state() == PlanState::Due && !machines::are_off(spec, facts) {
            planner.check(Level::Note, None, "no downtime: the services keep running", "");
        }
    }
    planner.finish()
}

/// The steps of all phases.
fn steps(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    planner.begin(Phase::Machines, Section::Machines);
    machines::steps(planner);
    if machines::are_off(spec, planner.facts) {
        return;
    }
    planner.begin(Phase::System, Section::Machines);
    system::steps(planner);
    qdevice::prepare(planner);
    sbd::prepare(planner);
    planner.section = Section::Network;
    remove::stop_nodes(planner);
    // What is slow or can fail comes before the cluster stops.
    planner.begin(Phase::Cluster, Section::Network);
    let Some(fencing) = fencing::prepare(planner) else { return };
    module::build(planner);
    restart::stop(planner);
    module::load(planner);
    // Pacemaker starts DRBD on a joining node at once, which fails without files, metadata and constraints.
    let is_joining = planner.machines.iter().any(|machine| machine.online.is_empty());
    let is_early = |volume: &&Volume| is_joining && planner.manages(&volume.name);
    let (early, late): (Vec<_>, Vec<_>) = spec.volumes.iter().partition(is_early);
    let (first, last): (Vec<_>, Vec<_>) =
        spec.volumes.iter().partition(|volume| is_early(volume) && planner.leader().is_some());
    planner.section = Section::Storage;
    storage::steps(planner, &early);
    planner.section = Section::Service;
    service::steps(planner, &first);
    planner.section = Section::Network;
    cluster::steps(planner, &fencing);
    planner.begin(Phase::Storage, Section::Storage);
    remove::volumes(planner);
    storage::steps(planner, &late);
    planner.begin(Phase::Service, Section::Service);
    service::steps(planner, &last);
    // A new copy starts only when the constraints allow it. An old one is given up only after that.
    planner.barrier();
    for volume in &spec.volumes {
        storage::wait_for_resync(planner, volume);
        grow::steps(planner, volume);
    }
    planner.barrier();
    sbd::retire(planner);
    remove::forget_nodes(planner);
}
