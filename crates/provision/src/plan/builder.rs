//! Collects the checks and the steps of a plan, and the order of the steps.

use core::time::Duration;
use std::collections::BTreeSet;

use super::downtime::{DowntimeCause, PlannedDowntime};
use super::{Check, Level, Phase, Plan, Section, Step};
use crate::spec::Spec;
use crate::{Job, MachineId};

/// A plan in the making. Nothing that was added can be changed, except that a step can wait for more others.
#[derive(Clone)]
pub(super) struct PlanBuilder<'a> {
    spec: &'a Spec,
    plan: Plan,
    phase: Phase,
    /// What the next checks are about.
    section: Section,
    /// The steps before this index end before later ones of their phase start.
    barrier: usize,
}

impl<'a> PlanBuilder<'a> {
    pub(super) fn new(spec: &'a Spec) -> Self {
        Self { spec, plan: Plan::default(), phase: Phase::Machines, section: Section::Machines, barrier: 0 }
    }

    /// The plan so far.
    pub(super) fn plan(&self) -> &Plan {
        &self.plan
    }

    /// The plan, refusals first.
    pub(super) fn finish(mut self) -> Plan {
        self.plan.checks.sort_by_key(|check| check.level);
        self.plan
    }

    /// Puts the next steps into a later phase.
    pub(super) fn begin(&mut self, phase: Phase) {
        self.phase = phase;
    }

    /// Sets the section of the next checks, and returns the one before.
    pub(super) fn enter(&mut self, section: Section) -> Section {
        core::mem::replace(&mut self.section, section)
    }

    pub(super) fn mark_as_new(&mut self) {
        self.plan.is_new = true;
    }

    pub(super) fn name_purpose(&mut self, purpose: String) {
        self.plan.purpose = Some(purpose);
    }

    pub(super) fn check(&mut self, level: Level, node: Option<&str>, what: String, fix: String) {
        self.plan.checks.push(Check { level, section: self.section, node: node.map(str::to_owned), what, fix });
    }

    pub(super) fn announce(&mut self, cause: DowntimeCause, subjects: BTreeSet<String>, what: String) {
        let check = Check { level: Level::Downtime, section: self.section, node: None, what, fix: String::new() };
        self.plan.checks.push(check.clone());
        self.plan.downtimes.push(PlannedDowntime { check, cause, subjects });
    }

    pub(super) fn warn_of_unknown_downtime(&mut self, what: String) {
        self.check(Level::Warning, None, what, String::new());
        self.plan.unknown_downtime = self.plan.checks.last().cloned();
    }

    pub(super) fn barrier(&mut self) {
        self.barrier = self.plan.steps.len();
    }

    pub(super) fn step(&mut self, place: MachineId, work: String, job: Job, estimate: Duration) -> usize {
        let description = match place {
            MachineId::Host(_) if self.spec.hosts().len() < 2 => work.clone(),
            _ => format!("{}: {work}", place.name(self.spec)),
        };
        let phase = self.phase;
        let last =
            |place, end| self.plan.steps[..end].iter().rposition(|step| step.phase == phase && step.place == place);
        let after = match last(place, self.plan.steps.len()) {
            Some(before) if before >= self.barrier => vec![before],
            _ => self.spec.machine_ids().into_iter().filter_map(|place| last(place, self.barrier)).collect(),
        };
        self.plan.steps.push(Step { phase, place, description, work, job, after, lasts: estimate });
        self.plan.steps.len() - 1
    }

    pub(super) fn after(&mut self, step: usize, before: &[usize]) {
        if let Some(step) = self.plan.steps.get_mut(step) {
            step.after.extend(before);
            step.after.sort_unstable();
            step.after.dedup();
        }
    }
}
