//! The confirmed plan is all that happens: later plans of a run may add no downtime, and nothing that cannot be undone.

use crate::plan::downtime::PlannedDowntime;
use crate::{Check, Job, Level, MachineId, Plan, Section, Step, pool};

/// What the first plan of a run announced.
pub(super) struct Consent {
    downtimes: Vec<Check>,
    /// What some of them consist of.
    divisible: Vec<PlannedDowntime>,
    /// Its warnings, if it edits a cluster that hatui did not make.
    warnings: Option<Vec<Check>>,
    /// Its steps that cannot be undone, or that edit what the cluster's owner wrote.
    steps: Vec<Step>,
    /// The paths of the disks that it sets aside, to delete them after the resync.
    set_aside: Vec<String>,
}

impl Consent {
    pub(super) fn of(plan: &Plan) -> Self {
        Self {
            downtimes: downtimes(plan).cloned().collect(),
            divisible: plan.downtimes.clone(),
            warnings: plan.steps.iter().any(Step::edits_for_owner).then(|| warnings(plan).cloned().collect()),
            steps: plan.steps.iter().filter(|step| step.needs_consent()).cloned().collect(),
            set_aside: plan.steps.iter().filter_map(disk_aside).cloned().collect(),
        }
    }

    /// Why a later plan needs a confirmation of its own; `None`: it does not.
    pub(super) fn refusal(&self, plan: &Plan) -> Option<Check> {
        if let Some(check) = downtimes(plan).find(|check| !self.covers_downtime(check, plan)) {
            let fix = "this downtime was not in the plan: apply again to confirm it".to_owned();
            return Some(Check { level: Level::Refused, fix, ..check.clone() });
        }
        let step = plan.steps.iter().find(|step| step.needs_consent() && !self.covers(step))?;
        let why =
            if step.edits_for_owner() { "differs from the plan" } else { "cannot be undone, and was not in the plan" };
        Some(Check {
            level: Level::Refused,
            section: Section::Storage,
            node: None,
            what: format!("{}: {why}", step.description),
            fix: "run the command again to confirm it".to_owned(),
        })
    }

    /// The warnings of the last plan that the first one did not have.
    pub(super) fn unforeseen(&self, plan: &Plan) -> Vec<Check> {
        let Some(shown) = &self.warnings else { return Vec::new() };
        let new = warnings(plan).filter(|check| shown.iter().all(|known| known.what != check.what));
        new.map(|check| Check { what: format!("not in the plan: {}", check.what), ..check.clone() }).collect()
    }

    fn covers_downtime(&self, check: &Check, plan: &Plan) -> bool {
        match plan.downtimes.iter().find(|downtime| downtime.check == *check) {
            Some(downtime) => self.divisible.iter().any(|confirmed| downtime.is_part_of(confirmed)),
            None => self.downtimes.contains(check),
        }
    }

    fn covers(&self, step: &Step) -> bool {
        if disk_aside(step).is_some_and(|path| self.set_aside.contains(path)) {
            return true;
        }
        if step.edits_for_owner() {
            return self.steps.iter().any(|confirmed| confirmed.job.input() == step.job.input());
        }
        // A command for a whole volume follows its service to another node.
        let may_move = matches!((&step.job, step.place), (Job::Run(..), MachineId::Node(_)));
        self.steps.iter().any(|confirmed| confirmed.job == step.job && (may_move || confirmed.place == step.place))
    }
}

/// The findings of a completion. Warnings about one reading of a machine come and go.
fn warnings(plan: &Plan) -> impl Iterator<Item = &Check> {
    plan.checks
        .iter()
        .filter(|check| check.level == Level::Warning && check.section == Section::Storage && check.node.is_none())
}

fn downtimes(plan: &Plan) -> impl Iterator<Item = &Check> {
    plan.checks.iter().filter(|check| check.level == Level::Downtime)
}

/// The path of the disk that a step sets aside or deletes.
fn disk_aside(step: &Step) -> Option<&String> {
    let Job::Run(argv, _) = &step.job else { return None };
    argv.as_slice().iter().find(|word| pool::is_set_aside(word))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::downtime::DowntimeCause;

    #[test]
    fn completion_is_done_only_without_a_new_warning() {
        let warning = |what: &str| Check {
            level: Level::Warning,
            section: Section::Storage,
            node: None,
            what: what.to_owned(),
            fix: String::new(),
        };
        let last = Plan { checks: vec![warning("shown"), warning("new")], ..Plan::default() };
        let mut consent = Consent::of(&Plan::default());
        assert_eq!(consent.unforeseen(&last), []);
        consent.warnings = Some(vec![warning("shown")]);
        assert_eq!(consent.unforeseen(&last), [warning("not in the plan: new")]);
    }

    #[test]
    fn rest_of_a_confirmed_downtime_needs_no_second_confirmation() {
        let stop = DowntimeCause::ClusterStop { seconds: 60 };
        let plan = |cause, services: &[&str]| {
            let what = format!("{} down", services.join(", "));
            let check =
                Check { level: Level::Downtime, section: Section::Storage, node: None, what, fix: String::new() };
            let subjects = services.iter().map(|service| (*service).to_owned()).collect();
            let downtimes = vec![PlannedDowntime { check: check.clone(), cause, subjects }];
            Plan { checks: vec![check], downtimes, ..Plan::default() }
        };
        let consent = Consent::of(&plan(stop, &["db", "web"]));
        assert_eq!(consent.refusal(&plan(stop, &["web"])), None);
        assert!(consent.refusal(&plan(stop, &["mail"])).is_some());
        assert!(consent.refusal(&plan(DowntimeCause::Unfencing, &["db", "web"])).is_some());
        assert!(consent.refusal(&Plan { downtimes: Vec::new(), ..plan(stop, &["web"]) }).is_some());
    }
}
