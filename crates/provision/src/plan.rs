//! From the specification and the facts to checks and steps. Pure.

mod adopted;
mod alert;
mod builder;
mod checks;
mod cib;
mod cluster;
pub mod complete;
mod conversion;
mod corosync_conf;
mod destroy;
mod disks;
pub(crate) mod downtime;
mod edits;
mod erase;
pub mod fencing;
mod files;
mod forecast;
mod gaps;
mod grow;
mod identity;
mod in_force;
mod lock;
pub(super) mod machines;
mod mirror;
mod module;
mod networkd;
mod objections;
mod phases;
mod planner;
mod predicted;
mod prerequisites;
mod qdevice;
mod record;
mod reload;
mod remove;
pub mod repair;
mod replace;
mod request;
mod resource_file;
mod restart;
mod sbd;
pub(super) mod service;
mod storage;
mod survival;
mod system;
mod workstation;

use core::time::Duration;

pub use forecast::forecast_steps;
pub use lock::{BESIDE_RUN, LockSite};
pub use machines::{expected_host, host_key, is_new_machine};
pub use objections::refused_values;
use planner::Planner;
pub(crate) use record::is_recorded;
pub use record::is_tested;
pub use record::record_failover_test;
pub use request::{Request, Task};
pub use request::{destroy, plan, plan_erasing, removal, replace};
pub use workstation::Workstation;

use super::{Job, MachineId};
use crate::model::states;

/// What has to be done.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Plan {
    /// What was checked, refusals first.
    pub checks: Vec<Check>,
    /// What some of the downtimes among the checks consist of.
    pub downtimes: Vec<downtime::PlannedDowntime>,
    /// The warning among the checks that the downtime is unknown.
    pub unknown_downtime: Option<Check>,
    /// The steps, in an order in which they can run. Empty: all is as the file says.
    pub steps: Vec<Step>,
    /// Whether the steps make all machines and the file system: nobody can be using the cluster, and its failover may be tested.
    pub is_new: bool,
    /// What a repair is for: `set the token to 5000 ms`. `None`: the plan is for a whole cluster.
    pub purpose: Option<String>,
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
    pub description: String,
    /// The description without the name of its machine.
    pub work: String,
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
        Self {
            phase: Phase::Service,
            place,
            work: description.clone(),
            description,
            job,
            after: Vec::new(),
            lasts: Duration::from_secs(5),
        }
    }
}
