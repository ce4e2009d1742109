//! The confirmed plan is all that happens: later plans of a run may add no downtime, and nothing that cannot be undone.

use crate::provision::{Check, Job, Level, MachineId, Plan, Section, Step, pool};

/// What the first plan of a run announced.
pub(super) struct Consent {
    has_downtime: bool,
    /// Its steps that cannot be undone.
    steps: Vec<Step>,
    /// The paths of the disks that it sets aside, to delete them after the resync.
    set_aside: Vec<String>,
}

impl Consent {
    pub(super) fn of(plan: &Plan) -> Self {
        Self {
            has_downtime: plan.checks.iter().any(|check| check.level == Level::Downtime),
            steps: plan.steps.iter().filter(|step| step.needs_consent()).cloned().collect(),
            set_aside: plan.steps.iter().filter_map(disk_aside).cloned().collect(),
        }
    }

    /// Why a later plan needs a confirmation of its own; `None`: it does not.
    pub(super) fn refusal(&self, plan: &Plan) -> Option<Check> {
        let downtime = plan.checks.iter().find(|check| check.level == Level::Downtime && !self.has_downtime);
        if let Some(check) = downtime {
            let fix = "this downtime was not in the plan: apply again to confirm it".to_owned();
            return Some(Check { level: Level::Refused, fix, ..check.clone() });
        }
        let step = plan.steps.iter().find(|step| step.needs_consent() && !self.covers(step))?;
        Some(Check {
            level: Level::Refused,
            section: Section::Storage,
            node: None,
            what: format!("{}: cannot be undone, and was not in the plan", step.words),
            fix: "run the command again to confirm it".to_owned(),
        })
    }

    fn covers(&self, step: &Step) -> bool {
        if disk_aside(step).is_some_and(|path| self.set_aside.contains(path)) {
            return true;
        }
        // A command for a whole volume follows its service to another node.
        let may_move = matches!((&step.job, step.place), (Job::Run(..), MachineId::Node(_)));
        self.steps.iter().any(|confirmed| confirmed.job == step.job && (may_move || confirmed.place == step.place))
    }
}

/// The path of the disk that a step sets aside or deletes.
fn disk_aside(step: &Step) -> Option<&String> {
    let Job::Run(argv, _) = &step.job else { return None };
    argv.as_slice().iter().find(|word| pool::is_set_aside(word))
}
