//! Cleanup of failures, and refresh of states.

use core::time::Duration;
use std::collections::BTreeSet;

use super::super::expect::{ExpectResult, is_failure_of};
use super::{
    ActionPlan, ActionStep, Expect, Guard, Intent, NodeName, PlanDraft, PreviewRequest, QUICK, Refusal, RemarkLevel,
    ResourceId, Situation, Undo,
};
use crate::model::cluster::unproven_stops::UnprovenStop;
use crate::model::{Fix, Item, Primitive};
use crate::situation::change::PreviewStep;
use crate::situation::command::native;
use crate::situation::dependencies::contained_ids;
use crate::situation::operands::{ActionTarget, list};

/// The time in which the DC notices a deleted history. `crm_resource` can end before that.
const DELETION_TIME: Duration = Duration::from_secs(1);

/// The top-level resources that can stop or restart because of the probes after the action. The scheduler's preview lacks them.
pub(in crate::action) fn disturbed_by_probes<'a>(intent: &Intent, situation: Situation<'a>) -> Vec<&'a Item> {
    let mut disturbed = followers_of_probes(intent, situation);
    for stop in unproven_stops(intent, situation) {
        disturbed.extend(service_with_followers(&stop, situation));
    }
    disturbed
}

/// The running top-level resources that are ordered after one whose history the action deletes.
///
/// Until its probes have ended, the scheduler takes that one for stopped. It plans its start, and with that the restart of these.
/// Usually the probes come first, and end that transition.
fn followers_of_probes<'a>(intent: &Intent, situation: Situation<'a>) -> Vec<&'a Item> {
    let Some(status) = situation.status() else { return Vec::new() };
    let loses_history = |part: &Primitive, node: &NodeName| match intent {
        Intent::Refresh(target) => is_failure_of(target, &part.id, node, situation),
        // A resource that is still failed is recovered, as the preview shows.
        Intent::Cleanup(targets) => {
            !part.has_failed()
                && status.failures.iter().any(|failure| failure.is_of(&part.id) && failure.node == *node)
                && targets.iter().any(|target| is_failure_of(target, &part.id, node, situation))
        }
        _ => false,
    };
    followers_of(|root| root.primitives().any(|part| part.on.iter().any(|node| loses_history(part, node))), situation)
}

/// The running top-level resources that are ordered after the first ones, directly or through others.
fn followers_of(is_first: impl Fn(&Item) -> bool, situation: Situation<'_>) -> Vec<&Item> {
    let Some(status) = situation.status() else { return Vec::new() };
    let mut firsts: BTreeSet<_> =
        status.resources.iter().filter(|root| is_first(root)).flat_map(contained_ids).collect();

    let mut others: Vec<&Item> = status.resources.iter().filter(|root| !is_first(root)).collect();
    others.retain(|root| root.primitives().any(|part| !part.on.is_empty()));
    let mut followers = Vec::new();
    loop {
        let orders = situation.orders().flatten().filter(|order| firsts.contains(&order.first));
        let thens: BTreeSet<_> = orders.map(|order| &order.then).collect();
        let next: Vec<_> = others.extract_if(.., |root| !contained_ids(root).is_disjoint(&thens)).collect();
        if next.is_empty() {
            return followers;
        }
        firsts.extend(next.iter().copied().flat_map(contained_ids));
        followers.extend(next);
    }
}

/// The resources that the action probes on a node where they may still run.
fn unproven_stops<'a>(intent: &Intent, situation: Situation<'a>) -> Vec<UnprovenStop<'a>> {
    let targets = match intent {
        Intent::Cleanup(targets) => targets.as_slice(),
        Intent::Refresh(target) => core::slice::from_ref(target),
        _ => return Vec::new(),
    };
    let mut stops = situation.cluster.unproven_stops();
    stops.retain(|UnprovenStop { failure, .. }| {
        targets.iter().any(|target| is_failure_of(target, &failure.resource, &failure.node, situation))
    });
    stops
}

/// What the cluster stops if it finds the resource active twice: its service, and all that is ordered after it.
fn service_with_followers<'a>(stop: &UnprovenStop<'_>, situation: Situation<'a>) -> Vec<&'a Item> {
    let is_own = |root: &Item| root.primitives().any(|part| stop.failure.is_of(&part.id));
    let roots = situation.status().into_iter().flat_map(|status| &status.resources);
    let mut services: Vec<&Item> = roots.filter(|root| is_own(root)).collect();
    services.extend(followers_of(is_own, situation));
    services
}

fn warn_of_probes(draft: &mut PlanDraft<'_>) {
    let situation = draft.situation;
    for stop in unproven_stops(&draft.intent, situation) {
        let (id, node) = (&stop.failure.resource, &stop.failure.node);
        let outcome = match stop.also_on {
            Some(other) => {
                let services: Vec<_> = service_with_followers(&stop, situation).into_iter().map(Item::id).collect();
                format!("the cluster can stop {}, on {other} too", list(&services))
            }
            None => "the cluster can stop it".to_owned(),
        };
        let danger = format!("{id} may still run on {node}: if the probe finds it, {outcome}");
        let first =
            format!("first look for {id} on {node}, and stop it by hand; a probe that cannot look only hides it");
        draft.remark(RemarkLevel::Raise, danger, Fix::advice(first));
    }
    let followers: Vec<_> = followers_of_probes(&draft.intent, situation).into_iter().map(Item::id).collect();
    if !followers.is_empty() {
        draft.warn(format!("can restart during the probes, because of an order constraint: {}", list(&followers)));
    }
}

/// Checks that the target exists, and adds its facts to those that the plan relies on.
fn add_target(draft: &mut PlanDraft<'_>, target: &ActionTarget) -> Result<(), Refusal> {
    let situation = draft.situation;
    match target {
        ActionTarget::Cluster => {}
        ActionTarget::Node(node) => {
            if situation.state(node).is_none() {
                draft.no_such_node(node);
            }
        }
        ActionTarget::Resource(id) | ActionTarget::ResourceOn(id, _) => {
            draft.find(id)?;
            if let ActionTarget::ResourceOn(_, node) = target
                && situation.state(node).is_none()
            {
                draft.no_such_node(node);
            }
            draft.about.push(id.clone());
            draft.keys.extend(situation.keys(&[id]));
        }
    }
    Ok(())
}

/// The name to type for the confirmation.
fn confirmation_name(target: &ActionTarget) -> String {
    match target {
        ActionTarget::Cluster => "cluster".to_owned(),
        ActionTarget::ResourceOn(id, _) => id.to_string(),
        other => other.to_string(),
    }
}

/// Cleans up failures: the cluster then tries again.
pub(super) fn cleanup(mut draft: PlanDraft<'_>, targets: &[ActionTarget]) -> Result<ActionPlan, Refusal> {
    let situation = draft.situation;
    if targets.is_empty() {
        draft.refuse("no target given", Fix::advice("give a resource or a node"));
    }
    draft.name = targets.iter().map(confirmation_name).collect::<Vec<_>>().join(" ");
    let mut items = Vec::new();
    let mut until = Vec::new();
    for target in targets {
        add_target(&mut draft, target)?;
        let expect = Expect::NoFailures(target.clone());
        match expect.holds(situation) {
            ExpectResult::Yes => {
                draft.skip_operand(format!("{target} has no failures"));
                continue;
            }
            ExpectResult::Unknown(why) => draft.refuse(why, Fix::advice("wait until a node reports")),
            ExpectResult::No(_) => {}
        }
        let status = situation.status();
        for failure in status.into_iter().flat_map(|status| &status.failures) {
            if is_failure_of(target, &failure.resource, &failure.node, situation)
                && let Some(reason) = failure.reason.as_ref().filter(|reason| !reason.is_empty())
            {
                draft.note(format!("{} on {}: {reason}", failure.resource, failure.node));
            }
        }
        items.extend(failures_to_remove(situation, target));
        items.extend(stopped_by_monitor(situation, target));
        draft.steps.push(step(
            format!("clean up failures of {target}"),
            native::cleanup(target),
            &draft,
            vec![expect.clone()],
        ));
        until.push(expect.clone());
        draft.expected.push(expect);
    }
    draft.warn("a cleanup does not fix the cause, so the failure may return");
    warn_of_probes(&mut draft);
    items.push(PreviewStep::Plan(Vec::new()));
    draft.wait("until no failures are left", until, "the cluster keeps trying");
    draft.request = PreviewRequest::Copy(items);
    draft.finish(Undo::No("the failure history is deleted; the logs of the nodes still contain it".to_owned()))
}

/// The exit code of an agent for a stopped resource (`OCF_NOT_RUNNING`).
const NOT_RUNNING: u32 = 7;

/// Resources that a monitor found stopped, and that the status still shows as running there. After the cleanup the cluster
/// probes them again, and starts them where they belong.
fn stopped_by_monitor(situation: Situation<'_>, target: &ActionTarget) -> Vec<PreviewStep> {
    let failures = situation.status().into_iter().flat_map(|status| &status.failures);
    let dead = failures.filter(|failure| {
        let is_failed_there = |primitive: &Primitive| {
            primitive.id == failure.resource && primitive.failed == Some(true) && primitive.on.contains(&failure.node)
        };
        let is_targeted = is_failure_of(target, &failure.resource, &failure.node, situation);
        failure.code == Some(NOT_RUNNING) && is_targeted && situation.primitives().any(is_failed_there)
    });
    let mut all: Vec<(&ResourceId, &NodeName)> = dead.map(|failure| (&failure.resource, &failure.node)).collect();
    all.sort();
    all.dedup();
    all.into_iter().map(|(id, node)| PreviewStep::Lose(id.clone(), node.clone())).collect()
}

/// The failures that the preview removes from the copy: of a group or clone, those of each part.
fn failures_to_remove(situation: Situation<'_>, target: &ActionTarget) -> Vec<PreviewStep> {
    let parts = |id: &ResourceId| -> Vec<ResourceId> {
        let found = situation.find(id);
        let parts = found.iter().flat_map(super::FoundResource::parts);
        let mut ids: Vec<ResourceId> = parts.map(|primitive| primitive.id.clone()).collect();
        ids.sort();
        ids.dedup();
        ids
    };
    match target {
        ActionTarget::Cluster => vec![PreviewStep::Forget(None, None)],
        ActionTarget::Node(node) => vec![PreviewStep::Forget(None, Some(node.clone()))],
        ActionTarget::Resource(id) => parts(id).into_iter().map(|id| PreviewStep::Forget(Some(id), None)).collect(),
        ActionTarget::ResourceOn(id, node) => {
            parts(id).into_iter().map(|id| PreviewStep::Forget(Some(id), Some(node.clone()))).collect()
        }
    }
}

fn step(description: String, argv: crate::wire::Argv, draft: &PlanDraft<'_>, effect: Vec<Expect>) -> ActionStep {
    ActionStep {
        deadline: QUICK * 3,
        ..ActionStep::new(description, argv, Guard::Unchanged(draft.relied_on()), effect)
    }
}

/// Deletes all history: the cluster then probes the current state.
pub(super) fn refresh(mut draft: PlanDraft<'_>, target: &ActionTarget) -> Result<ActionPlan, Refusal> {
    let situation = draft.situation;
    add_target(&mut draft, target)?;
    draft.name = confirmation_name(target);
    let all = matches!(target, ActionTarget::Cluster);
    let level = if all { RemarkLevel::Raise } else { RemarkLevel::Note };
    let message = "starts new probes: on a loaded cluster, monitors may time out";
    draft.remark(level, message, Fix::advice("use cleanup to delete failures only"));
    let expect = Expect::NoFailures(target.clone());
    draft.steps.push(step(format!("refresh {target}"), native::refresh(target), &draft, vec![expect.clone()]));
    draft.wait("until no failures are left", vec![expect.clone()], "the cluster finishes the probes");
    if let Some(wait) = draft.steps.last_mut().and_then(|step| step.wait.as_mut()) {
        wait.at_least = DELETION_TIME;
    }
    warn_of_probes(&mut draft);
    draft.expected.push(expect);
    let mut items = failures_to_remove(situation, target);
    items.extend(stopped_by_monitor(situation, target));
    items.push(PreviewStep::Plan(Vec::new()));
    draft.request = PreviewRequest::Copy(items);
    draft.finish(Undo::No("a refresh changes no setting".to_owned()))
}
