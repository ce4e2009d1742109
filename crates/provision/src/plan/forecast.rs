//! What a plan does to a running cluster, by the same forecast as for an action.
//!
//! The planner stays pure: a first plan gives the question, the answer is added to the facts, and a second plan has it as checks.
//! The other parts name the downtimes that they cause on purpose. Only the forecast can say that there is none.

use super::{Level, Plan, PlanState, Planner, Section, Step};
use crate::action::full_stop::{Daemon, StopStep};
use crate::forecast::impact::{Impact, full_stop};
use crate::forecast::preview::{Owner, PreviewStep};
use crate::forecast::settle::NODE_UP;
use crate::inventory::Inventory;
use crate::model::claim::ClaimWord;
use crate::model::{NodeName, ResourceId};
use crate::spec::Spec;
use crate::wire::Argv;
use crate::{Facts, Input, Job, Probe, without_plain_secrets};

/// Whether a plan has all steps of its run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PlanReach {
    Whole,
    /// The rest is planned when all machines run.
    UntilBoot,
}

/// The plan as steps on a copy of the CIB; `None`: it can interrupt nothing.
pub fn forecast_steps(spec: &Spec, facts: &Facts, plan: &Plan) -> Option<Vec<PreviewStep>> {
    let inventory = Inventory::of(facts);
    // A completion asks the scheduler at each change of the CIB, when the probes have their results.
    // So does a rebuild.
    if spec.completion().is_some() || !spec.origin.carried.is_empty() || !needs_forecast(plan, facts, &inventory) {
        return None;
    }

    let absent = spec.nodes.iter().filter(|node| !inventory.is_online(&node.name));
    let mut joins: Vec<_> = absent.flat_map(|node| [NODE_UP.to_owned(), node.name.clone()]).collect();
    let leaving = spec.leaving.iter().filter(|node| inventory.is_online(&node.name));
    let mut steps: Vec<_> = leaving.map(|node| set(Owner::Node(NodeName::new(&node.name)), "standby", "on")).collect();

    for Step { job, .. } in &plan.steps {
        let Job::Run(argv, input) = job else { continue };
        if *argv == StopStep::StopServices.argv() {
            // What follows meets no running service.
            steps.extend([full_stop(), PreviewStep::Plan(Vec::new())]);
            return Some(steps);
        }
        if *argv == Daemon::Pacemaker.start() && !joins.is_empty() {
            steps.push(PreviewStep::Plan(core::mem::take(&mut joins)));
        }
        steps.extend(on_copy(argv, input));
    }
    steps.push(PreviewStep::Plan(joins));
    steps.dedup();
    Some(steps)
}

fn needs_forecast(plan: &Plan, facts: &Facts, inventory: &Inventory<'_>) -> bool {
    let machines = facts.nodes.iter().chain(facts.others.values()).filter_map(Probe::read);
    let mut copies = machines.flat_map(|machine| &machine.drbd.replicas);
    plan.state() == PlanState::Due && copies.any(|(name, copy)| copy.is_primary() && inventory.cib().manages(name))
}

/// What a command means to the scheduler; `None`: nothing.
fn on_copy(argv: &Argv, input: &Input) -> Option<PreviewStep> {
    let arguments: Vec<&str> = argv.as_slice().iter().map(String::as_str).collect();
    Some(match (arguments.as_slice(), input) {
        (["cibadmin", options @ .., "--xml-pipe"], Input::Text(xml)) => {
            let xml: String = without_plain_secrets(xml).lines().map(str::trim).collect();
            PreviewStep::Try(Argv::new("cibadmin").args(options.iter().copied()).arg("--xml-text").arg(xml))
        }
        (["cibadmin", ..], _) => PreviewStep::Try(argv.clone()),
        (["crm_resource", "--wait", ..], _) => PreviewStep::Plan(Vec::new()),
        (["crm_resource", "--resource", id, "--meta", "--set-parameter", name, "--parameter-value", value], _) => {
            set(Owner::Resource(ResourceId::new(id)), name, value)
        }
        (["crm_resource", "--refresh", "--resource", id, "--node", node], _) => {
            PreviewStep::Forget(Some(ResourceId::new(id)), Some(NodeName::new(node)))
        }
        _ => return None,
    })
}

fn set(owner: Owner, name: &str, value: &str) -> PreviewStep {
    PreviewStep::Attribute(owner, name.to_owned(), Some(value.to_owned()))
}

impl Facts {
    /// Adds the answer to [`forecast_steps`].
    pub fn add_impact(&mut self, impact: &Impact) {
        for node in &mut self.nodes {
            if let Probe::Read(machine) = node {
                machine.impact = Some(impact.clone());
            }
        }
    }
}

/// Adds the checks that follow from the forecast, after the last step.
pub(super) fn report(planner: &mut Planner<'_>, reach: PlanReach) {
    if !needs_forecast(planner.plan(), planner.facts, planner.inventory) {
        return;
    }
    let impact = planner.facts.nodes.iter().find_map(|node| node.read()?.impact.as_ref());
    planner.section(Section::Service, |planner| match impact {
        Some(impact) => report_impact(planner, impact, reach),
        None if has_downtime(planner) => {}
        None => planner.check(Level::Note, None, "downtime unknown: the scheduler was not asked", ""),
    });
}

fn report_impact(planner: &mut Planner<'_>, impact: &Impact, reach: PlanReach) {
    for danger in &impact.dangers {
        planner.check(Level::Refused, None, &danger.text, danger.fix.clone().unwrap_or_default().to_string());
    }
    for interruption in &impact.interruptions {
        planner.check(Level::Downtime, None, format!("by the scheduler: {interruption}"), "");
    }
    for unchecked in &impact.unchecked {
        planner.check(Level::Warning, None, unchecked, "");
    }

    let unplanned = (reach == PlanReach::UntilBoot).then_some("further steps are planned when all machines run");
    if let Some(why) = impact.unknown.as_deref().or(unplanned) {
        planner.warn_of_unknown_downtime(why);
    } else if let Some(claim) = &impact.undisturbed
        && !has_downtime(planner)
        && !planner.is_refused()
    {
        planner.check(Level::Note, None, claim.statement(ClaimWord::NoDowntime), "");
    }
}

fn has_downtime(planner: &Planner<'_>) -> bool {
    planner.plan().checks.iter().any(|check| check.level == Level::Downtime)
}
