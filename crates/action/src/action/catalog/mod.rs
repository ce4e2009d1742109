//! The plans of all actions: commands, facts they rely on, expected results and reasons to refuse.

mod bans;
mod cleanup;
mod constraints;
mod drbd;
mod edit;
mod fence;
mod maintenance;
mod moving;
mod nodes;
mod resolve;
mod returns;
mod running;
mod stack;

pub(super) use cleanup::disturbed_by_probes;
use stack::AFTERWARDS;
pub(super) use stack::{cancel_result, closing_notes, shortfalls};

use std::collections::BTreeMap;

use super::danger::{Danger, Statement};
use super::draft::{PlanDraft, QUICK, drbd_node};
use super::expect::Expect;
use super::intent::Intent;
use super::plan::{ActionPlan, ActionStep, Guard, PreviewRequest, StepNode, Undo};
use crate::forecast::whatif::Votes;
use crate::model::{
    Fix, Item as Resource, NodeName, Remedy, ReplicaSet, ResourceId, Rule, Score, StartObstacle, Text, fix,
};
use crate::situation::change::{ConfigChange, PreviewStep};
use crate::situation::drbd_quorum::{Departure, LeavingCopies, agents};
use crate::situation::operands::{FenceAction, StackTask};
use crate::situation::remark::{Refusal, Remark, RemarkLevel};
use crate::situation::{FoundResource, Situation};

/// The plan for an action, or why it is not possible now.
///
/// # Errors
///
/// A [`Refusal`] with all reasons, each with the next step.
pub fn plan(intent: &Intent, situation: Situation<'_>) -> Result<ActionPlan, Refusal> {
    let title = intent.title();
    if situation.status().is_none()
        && drbd_node(intent, situation).is_none()
        && !intent.is_of_stack()
        && !intent.is_edit()
    {
        let fix = fix!["wait until a node reports, or see ", Remedy::Pane("nodes")];
        return Err(Refusal::because(title, "cluster state unknown", fix));
    }
    let mut draft = PlanDraft::new(intent, situation);
    warn_of_run(&mut draft);
    warn_of_no_return(&mut draft);
    match intent {
        Intent::Move { resource, to, keep } => moving::plan(draft, resource, to, *keep),
        Intent::Ban { resource, node, promoted_only } => moving::ban(draft, resource, node, *promoted_only),
        Intent::Vacate { node, services } => bans::vacate(draft, node, services),
        Intent::Standby(nodes, on) => nodes::standby(draft, nodes, *on),
        Intent::Fence(node, how) => fence::plan(draft, node, *how),
        Intent::Maintenance(of, on) => maintenance::plan(draft, of, *on),
        Intent::Manage(resource, on) => maintenance::manage(draft, resource, *on),
        Intent::Cleanup(of) => cleanup::cleanup(draft, of),
        Intent::Refresh(of) => cleanup::refresh(draft, of),
        Intent::Start(resource) => running::start(draft, resource),
        Intent::Stop(resource) => running::stop(draft, resource),
        Intent::Restart(resource) => running::restart(draft, resource),
        Intent::Demote(resource) => running::demote(draft, resource),
        Intent::PutBack { resource, role } => running::restore_target_role(draft, resource, role.as_ref()),
        Intent::Stack(task) => stack::plan(draft, task),
        Intent::Clear(ids) => constraints::clear(draft, ids),
        Intent::Drbd { resource, node, task } => drbd::plan(draft, resource, node, *task),
        Intent::Resolve { resource, keep, snapshot } => resolve::plan(draft, resource, keep, *snapshot),
        Intent::Edit(edit) => super::catalog::edit::plan(draft, edit),
    }
}

/// Warns if a drill or a rolling run is working on a node of the action. It never refuses: the action may be the rescue.
fn warn_of_run(draft: &mut PlanDraft<'_>) {
    let Situation { cluster, now } = draft.situation;
    if let Some(mark) = cluster.run_mark().filter(|mark| mark.nodes.iter().any(|node| draft.intent.concerns(node))) {
        draft.remark(RemarkLevel::Warn, cluster.describe_run(&mark, now), mark.way_on());
    }
}

/// Warns before a node leaves that the others would not accept again.
fn warn_of_no_return(draft: &mut PlanDraft<'_>) {
    let (Intent::Fence(node, FenceAction::Reboot | FenceAction::Off) | Intent::Stack(StackTask::Stop(node))) =
        &draft.intent
    else {
        return;
    };
    let cluster = draft.situation.cluster;
    let barring = cluster.boot_findings(node).filter(|problem| problem.rule == Rule::CannotRejoin);
    let remarks: Vec<Remark> = barring.map(Remark::of_problem).collect();
    draft.remarks.extend(remarks);
}

/// Refuses a node that does not exist, or cannot run a resource. Returns whether it can.
fn require_usable(draft: &mut PlanDraft<'_>, node: &NodeName) -> bool {
    if draft.situation.state(node).is_none() {
        draft.no_such_node(node);
        return false;
    }
    !draft.refuse_for(draft.situation.cluster.node_obstacle(node))
}

/// Pacemaker creates the connection to a guest node by itself, and places it with the guest's machine. The configuration cannot name it.
fn refuse_guest_connection(draft: &mut PlanDraft<'_>, id: &ResourceId) {
    if let Some(machine) = draft.situation.status().and_then(|status| status.creator_of(id)) {
        let message = format!("{id} is the connection to a guest node, and runs where {machine} does");
        draft.refuse(message, Fix::advice(format!("name {machine} instead")));
    }
}

/// The id of the whole group or clone that contains the resource.
fn root_id(found: &FoundResource<'_>) -> ResourceId {
    found.root.id().clone()
}

/// Warns about DRBD copies that depend on a node, and refuses to stop one that the quorum of its volume needs.
fn warn_of_copies(draft: &mut PlanDraft<'_>, node: &NodeName) {
    let situation = draft.situation;
    for (_, why, fix) in situation.dependent_replicas(node) {
        draft.remark(RemarkLevel::Raise, why, Fix::advice(fix));
    }
    for replica in &situation.cluster.state().replicas {
        check_emptied_nodes(draft, replica, node);
    }
    for (name, progress) in situation.incoming_resyncs(node) {
        let message = format!("{name} on {node}: target of a resync{progress}, which resumes when the node is back");
        draft.remark(RemarkLevel::Warn, message, Fix::advice("wait for the resync"));
    }
}

/// Checks the quorum of a DRBD resource without a node, and without those that the plan empties before it.
fn check_emptied_nodes(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName) {
    if matches!(draft.intent, Intent::Fence(..)) {
        return check_drbd_quorum(draft, replica, core::slice::from_ref(node), Departure::Loss);
    }
    let emptied = draft.intent.emptied().iter().take_while(|earlier| *earlier != node).chain([node]);
    let stopped = emptied.filter(|node| agents(draft.situation, replica).any(|agent| agent.on.contains(node)));
    let nodes: Vec<NodeName> = stopped.cloned().collect();
    check_drbd_quorum(draft, replica, &nodes, Departure::Stop);
}

/// Checks the quorum of a DRBD resource without the copies on these nodes.
fn check_drbd_quorum(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, nodes: &[NodeName], departure: Departure) {
    if let Some(remark) = (LeavingCopies { situation: draft.situation, replica, nodes, departure }).remark()
        && draft.remarks.iter().all(|known| known.text != remark.text)
    {
        // The stop of a service comes before all other remarks of its level.
        draft.remarks.insert(0, remark);
    }
}

/// Whether a node could run a resource: it is online, and no known ban or failure prevents it.
fn could_run(situation: Situation<'_>, found: &FoundResource<'_>, node: &NodeName) -> bool {
    let is_final =
        |obstacle: &StartObstacle| matches!(obstacle, StartObstacle::Ban { .. } | StartObstacle::FailCount { .. });
    situation.cluster.node_obstacle(node).is_none()
        && !situation.cluster.obstacles_on(found.root, node).iter().any(is_final)
}

/// The kind of a resource.
fn kind(found: &FoundResource<'_>) -> &'static str {
    match found.root {
        Resource::Primitive(_) => "resource",
        Resource::Group(_) => "group",
        Resource::Clone(set) if set.promotable => "promotable clone",
        Resource::Clone(_) => "clone",
        Resource::Bundle(_) => "bundle",
    }
}

/// The existing constraints of a resource: the effect of each, and the node that it pins the resource to.
fn existing_constraints(
    situation: Situation<'_>,
    found: &FoundResource<'_>,
) -> BTreeMap<Text, (String, Option<NodeName>)> {
    let parts: Vec<&ResourceId> = found.primitives().into_iter().map(|primitive| &primitive.id).collect();
    let applies_to = |id: &ResourceId| id == found.root.id() || parts.contains(&id);
    let all = situation.locations().into_iter().flatten();
    all.filter(|location| location.resource.as_ref().is_some_and(applies_to))
        .map(|location| {
            let node = location.node.as_ref().map_or_else(|| "some nodes".to_owned(), ToString::to_string);
            let effect = match location.score {
                Some(Score::MinusInfinity) => "bans it from",
                Some(Score::Of(score)) if score < 0 => "negative score on",
                Some(Score::Infinity) => "pins it to",
                Some(_) => "preference for",
                None => "rule for",
            };
            let pinned_node = location.node.clone().filter(|_| location.score == Some(Score::Infinity));
            (location.id.clone(), (format!("{effect} {node}"), pinned_node))
        })
        .collect()
}
