//! What is asked of the planner, and the one way from there to a plan.

use super::repair::{self, Repair};
use super::{Check, Plan, Planner, Workstation, adopted, erase, gaps, machines, phases, record, workstation};
use crate::spec::Spec;
use crate::{Erasure, Facts};

/// The inputs of a plan besides the cluster file and the facts.
#[derive(Debug, Clone, Default)]
pub struct Request {
    pub task: Task,
    /// The permissions for disks that are not blank.
    pub permissions: Vec<Erasure>,
    /// The host on which hatui runs; `None`: it is not checked.
    pub workstation: Option<Workstation>,
    /// What the scheduler of an adopted cluster would do if a node were lost.
    pub node_losses: Vec<Check>,
    /// The id of the run of which the operator has stated that it has stopped or died.
    pub beside_run: Option<String>,
    /// Whether the plan is only shown, and so needs no confirmation yet.
    pub is_preview: bool,
}

/// What the plan is for.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum Task {
    /// Make the machines as the file says.
    #[default]
    Apply,
    /// Apply the file, with a new machine or disk for the dead node of this name.
    Replace(String),
    /// Find out whether the cluster is ready for a failover test.
    Test,
    /// Remove the cluster, and the data of these volumes.
    Destroy(Vec<String>),
    /// One change of a running cluster.
    Repair(Repair),
}

impl Request {
    fn of(task: Task) -> Self {
        Self { task, ..Self::default() }
    }

    /// The plan. Nothing changes it afterwards.
    pub fn plan(&self, spec: &Spec, facts: &Facts) -> Plan {
        // Each repair names the facts that it cannot do without.
        if let Task::Repair(repair) = &self.task {
            return Planner::run(self, spec, facts, |planner| repair::steps(planner, repair));
        }
        self.build(spec, facts, |planner| {
            match &self.task {
                Task::Destroy(volumes) => super::destroy::steps(planner, volumes),
                Task::Replace(node) if spec.is_adopted => adopted::refuse_replacement(planner, node),
                Task::Replace(node) if super::replace::steps(planner, node) => {}
                _ if spec.completion().is_some() => drop(super::complete::steps(planner)),
                _ if spec.is_adopted => adopted::check(planner),
                _ => erase::with_permissions(planner, phases::steps),
            }
            workstation::check(planner);
        })
    }

    fn build(&self, spec: &Spec, facts: &Facts, build: impl FnOnce(&mut Planner<'_>)) -> Plan {
        Planner::run(self, spec, facts, |planner| {
            if record::check_versions(planner) {
                gaps::report(planner);
                build(planner);
            }
        })
    }
}

/// What has to be done so that the machines are as the specification says.
pub fn plan(spec: &Spec, facts: &Facts) -> Plan {
    Request::default().plan(spec, facts)
}

/// The plan if these disks may be erased. A disk is erased only if the plan writes to it, and never while it is in use, has a
/// copy of a volume under Pacemaker, or cannot be read.
pub fn plan_erasing(spec: &Spec, facts: &Facts, allowed: &[Erasure]) -> Plan {
    Request { permissions: allowed.to_vec(), ..Request::default() }.plan(spec, facts)
}

/// What comes before the ordinary plan, if the machine of a dead node is replaced; `None`: nothing.
pub fn replace(spec: &Spec, facts: &Facts, name: &str) -> Option<Plan> {
    let plan = Request::of(Task::Replace(name.to_owned())).build(spec, facts, |planner| {
        super::replace::steps(planner, name);
    });
    (plan.is_refused() || !plan.steps.is_empty()).then_some(plan)
}

/// The steps that remove a cluster. `delete`: the volumes whose data is deleted too. Nothing is left to do when they ended.
pub fn destroy(spec: &Spec, facts: &Facts, delete: &[String]) -> Plan {
    Request::of(Task::Destroy(delete.to_vec())).plan(spec, facts)
}

/// Removes the machines of a cluster, with their disks. The data disks stay, except those of the volumes in `data`.
pub fn removal(spec: &Spec, facts: &Facts, data: &[String]) -> Plan {
    Request::of(Task::Destroy(data.to_vec())).build(spec, facts, |planner| machines::remove_all(planner, data))
}
