//! From the specification and the facts to checks and steps. Pure.

mod checks;
mod cib;
mod cluster;
pub(super) mod corosync_conf;
mod destroy;
pub(super) mod disks;
pub(super) mod fencing;
mod files;
pub(super) mod machines;
mod record;
mod replace;
mod service;
mod storage;
mod system;

use core::time::Duration;

pub use destroy::destroy;
pub use record::{is_proof_due, is_recorded, record_proof};
pub use replace::replace;

use super::{Facts, Job, Machine, Place, Seen, Spec, adopt};

pub use machines::{host_key, is_image, removal};

/// What has to be done.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Plan {
    /// What was checked, refusals first.
    pub checks: Vec<Check>,
    /// The steps, in an order in which they can run. Empty: all is as the file says.
    pub steps: Vec<Step>,
}

impl Plan {
    /// Whether nothing may be done.
    pub fn is_refused(&self) -> bool {
        self.checks.iter().any(|check| check.level <= Level::Refused)
    }

    /// The exit code: 0 nothing to do, 1 something to do, 2 refused, 3 a machine cannot be read.
    pub fn exit_code(&self) -> u8 {
        match self.checks.iter().map(|check| check.level).min() {
            Some(Level::Unread) => 3,
            Some(Level::Refused) => 2,
            _ => u8::from(!self.steps.is_empty()),
        }
    }

    /// Whether it creates the file system of the volume. Otherwise the service may be in use already.
    pub fn makes_filesystem(&self) -> bool {
        self.steps.iter().any(|step| matches!(&step.job, Job::Erase(blank, _) if blank.path == storage::DEVICE))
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
    /// What is wrong, with the fact that proves it: `disk /dev/vdb is not blank: ext4, mounted on /data`.
    pub what: String,
    /// What would allow it, or what helps.
    pub fix: String,
}

/// How serious the result of a check is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// A machine could not be read: nothing is known, and nothing is done.
    Unread,
    /// Nothing is done until it is solved.
    Refused,
    /// It is done, but the owner should know.
    Warning,
    /// A choice that was made for the owner.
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
    pub place: Place,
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
    pub(super) fn alone(place: Place, words: String, job: Job) -> Self {
        Self { phase: Phase::Service, place, words, job, after: Vec::new(), lasts: Duration::from_secs(5) }
    }
}

/// Collects checks and steps.
#[derive(Debug)]
pub(super) struct Planner<'a> {
    pub(super) spec: &'a Spec,
    pub(super) facts: &'a Facts,
    /// The machines of the nodes: as read, or as they will be when hatui has made them.
    pub(super) machines: [Machine; 2],
    plan: Plan,
    phase: Phase,
    /// What the next checks are about.
    section: Section,
}

impl<'a> Planner<'a> {
    fn new(spec: &'a Spec, facts: &'a Facts) -> Self {
        let machines = [0, 1].map(|at| match &facts.nodes[at] {
            Seen::Read(machine) => (**machine).clone(),
            Seen::Absent | Seen::Unread(_) => machines::expected(spec, at),
        });
        Self { spec, facts, machines, plan: Plan::default(), phase: Phase::Machines, section: Section::Machines }
    }

    /// The plan, refusals first.
    fn done(mut self) -> Plan {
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
    pub(super) fn step(&mut self, place: Place, words: impl Into<String>, job: Job, seconds: u64) -> usize {
        let words = match place {
            Place::Host => words.into(),
            Place::Node(at) => format!("{}: {}", self.spec.nodes[at].name, words.into()),
        };
        let phase = self.phase;
        let before = self.plan.steps.iter().rposition(|step| step.phase == phase && step.place == place);
        let after = before.into_iter().collect();
        self.plan.steps.push(Step { phase, place, words, job, after, lasts: Duration::from_secs(seconds) });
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
    let mut planner = Planner::new(spec, facts);
    if facts.nodes.iter().filter_map(Seen::read).any(adopt::is_foreign) {
        adopt::check(&mut planner);
        return planner.done();
    }
    if spec.fencing.is_none() && spec.machines.is_none() {
        planner.section = Section::Fencing;
        let what = "no fencing: the service of a failed node cannot be recovered safely";
        planner.check(Level::Refused, None, what, "in the cluster file: [fencing] with the name of an agent");
    }
    // Without its host, nothing can be said about the machines.
    if spec.machines.is_some() && matches!(facts.host, None | Some(Seen::Unread(_))) {
        machines::host_is_unknown(&mut planner);
        return planner.done();
    }
    checks::check(&mut planner);
    // Pacemaker would start DRBD on a replaced node at once, and fail without its files and metadata.
    let is_storage_first = storage::is_joined(&planner);
    for phase in Phase::ALL {
        // Nothing is planned for a machine that cannot be read.
        if planner.plan.checks.iter().any(|check| check.level == Level::Unread) {
            break;
        }
        planner.phase = phase;
        planner.section = match phase {
            Phase::Machines | Phase::System => Section::Machines,
            Phase::Cluster => Section::Network,
            Phase::Storage => Section::Storage,
            Phase::Service => Section::Service,
        };
        match phase {
            Phase::Machines => machines::steps(&mut planner),
            Phase::System => system::steps(&mut planner),
            Phase::Cluster => {
                if is_storage_first {
                    storage::steps(&mut planner);
                }
                cluster::steps(&mut planner);
            }
            Phase::Storage => {
                if !is_storage_first {
                    storage::steps(&mut planner);
                }
                storage::wait_for_resync(&mut planner);
            }
            Phase::Service => service::steps(&mut planner),
        }
        if machines::are_off(spec, facts) {
            break;
        }
    }
    planner.done()
}
