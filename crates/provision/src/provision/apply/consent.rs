//! The confirmed plan is all that happens: later plans of a run may add no downtime, and nothing that cannot be undone.

use crate::provision::{Check, Job, Level, MachineId, Plan, Section, Step, pool};

/// What the first plan of a run announced.
pub(super) struct Consent {
    downtimes: Vec<Check>,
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
            warnings: plan.steps.iter().any(Step::edits_for_owner).then(|| warnings(plan).cloned().collect()),
            steps: plan.steps.iter().filter(|step| step.needs_consent()).cloned().collect(),
            set_aside: plan.steps.iter().filter_map(disk_aside).cloned().collect(),
        }
    }

    /// Why a later plan needs a confirmation of its own; `None`: it does not.
    pub(super) fn refusal(&self, plan: &Plan) -> Option<Check> {
        if let Some(check) =
            downtimes(plan).find(|check| !self.downtimes.iter().any(|confirmed| is_part_of(check, confirmed)))
        {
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

/// Whether a downtime is the confirmed one, or what is left of it: with fewer services, once some have stopped.
fn is_part_of(downtime: &Check, confirmed: &Check) -> bool {
    let is_separator = |character: char| matches!(character, ' ' | ',' | ':');
    let is_confirmed = |word: &str| confirmed.what.split(is_separator).any(|known| known == word);
    downtime.node == confirmed.node && downtime.what.split(is_separator).all(is_confirmed)
}

/// The path of the disk that a step sets aside or deletes.
fn disk_aside(step: &Step) -> Option<&String> {
    let Job::Run(argv, _) = &step.job else { return None };
    argv.as_slice().iter().find(|word| pool::is_set_aside(word))
}

#[cfg(test)]
mod tests {
    use super::*;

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
        let downtime = |what: &str| Check {
            level: Level::Downtime,
            section: Section::Storage,
            node: None,
            what: what.to_owned(),
            fix: String::new(),
        };
        let confirmed = downtime("db, web down for about 60 s: the cluster stops to change its links");
        assert!(is_part_of(&downtime("web down for about 60 s: the cluster stops to change its links"), &confirmed));
        assert!(!is_part_of(&downtime("mail down for about 60 s: the cluster stops to change its links"), &confirmed));
        assert!(!is_part_of(&downtime("web down for about 30 s: the change stops web-ip"), &confirmed));
    }
}
