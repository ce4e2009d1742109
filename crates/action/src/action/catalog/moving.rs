//! Moves and promotions by Pacemaker, and bans.

use super::super::expect::{is_disabled, is_promotion_disabled};
use super::super::journal::TemporaryChange;
use super::super::lease::Lease;
use super::{
    ActionPlan, ActionStep, ConfigChange, Departure, Expect, FoundResource, Guard, Intent, NodeName, PlanDraft,
    PreviewRequest, PreviewStep, Refusal, RemarkLevel, ResourceId, Situation, Text, Undo, check_drbd_quorum, could_run,
    existing_constraints, kind, refuse_guest_connection, require_usable, root_id,
};
use crate::forecast::preview::drbd_risks::{chosen_copy_remark, copies_in_use};
use crate::forecast::settle::withheld_scores;
use crate::model::{Fix, Location, NodeState, Remedy, Restriction, Role, StartObstacle, View, fix, own};
use crate::situation::command::native;
use crate::situation::remark::{Remark, RemarkKind, RemarkMessage};

/// Moves a resource or group to `to`; of a promotable clone, the promoted role.
pub(super) fn plan(
    mut draft: PlanDraft<'_>,
    resource: &ResourceId,
    to: &NodeName,
    keep: bool,
) -> Result<ActionPlan, Refusal> {
    let situation = draft.situation;
    let root = root_id(&draft.find(resource)?);
    let found = draft.find(&root)?;
    draft.about.push(root.clone());
    draft.keys = situation.keys(&[&root]);
    draft.name = root.to_string();
    draft.require_working_cluster();
    refuse_guest_connection(&mut draft, &root);
    if root != *resource {
        draft.note(format!("{resource} is part of {root}: the whole {} moves", kind(&found)));
    }
    if found.is_plain_clone() {
        draft.refuse(
            format!("{root} is a clone: it runs on all allowed nodes"),
            fix!["ban it from the other nodes: ", own!["resource", "ban", root, "NODE"]],
        );
    }
    if found.primitives().iter().all(|primitive| primitive.is_fence_device()) {
        draft.warn(format!("{root} is a fence device: all nodes can use it, wherever it runs"));
    }
    require_usable(&mut draft, to);
    let from = found.serves_on();
    if from.contains(to) {
        let runs = if found.is_promotable() { "is already promoted" } else { "already runs" };
        draft.refuse_needless(&format!("{root} {runs} on {to}"));
    }
    for node in from.iter().filter(|node| situation.state(node).is_some_and(NodeState::is_unclean)) {
        draft.refuse(
            format!("{root} was on {node}, which is UNCLEAN: the cluster recovers it after fencing"),
            fix![Remedy::Fence(node.clone()), ", or if it is powered off: ", Remedy::ConfirmOff(node.clone())],
        );
    }
    check_obstacles(&mut draft, &found, to);
    check_copies(&mut draft, &found, to);
    let clone = found.is_promotable().then_some(&root).or_else(|| unscored_clone(situation, &root, to));
    let role = clone.map(|_| situation.promoted_name());
    let lease = Lease::new(clone.unwrap_or(&root), to, role, keep, situation.now_on_nodes());
    let earlier = earlier_lease(&mut draft, &lease);
    note_other_constraints(&mut draft, &found, to, earlier.map(|earlier| &earlier.id));
    let (kept, expired) = (earlier.filter(|own| own.ends.is_none()), earlier.filter(|own| own.ends.is_some()));
    // Between a removal and an addition, the resource could go to a third node.
    let write = if kept.is_some() { native::replace_constraint(&lease.xml()) } else { lease.add() };
    let restore = kept.and_then(|kept| restoration(&root, kept));
    let relies_on = draft.relied_on();
    if expired.is_some() {
        let removed = Expect::Constraint(lease.id.clone(), false);
        draft.change(
            format!("remove expired constraint {}", lease.id),
            ConfigChange::constraint(lease.remove()),
            vec![removed],
        );
    }
    let added = Expect::Leased(lease.clone());
    let (serves, runs) = if found.is_promotable() {
        (Expect::Promoted(root.clone(), to.clone(), true), "is promoted")
    } else {
        (Expect::Serves(root.clone(), to.clone()), "runs")
    };
    let description = if keep {
        format!("add constraint {}", lease.id)
    } else {
        format!("add temporary constraint {} (expires in 1 h)", lease.id)
    };
    draft.change(description, ConfigChange::constraint(write.clone()), vec![added.clone()]);
    if let Some(step) = draft.steps.last_mut() {
        // An expired constraint has no effect: its removal moves nothing.
        step.guard = Guard::Unchanged(relies_on);
    }
    // Wait for the new constraint too: the status may still show the earlier one with the same id.
    let until = if earlier.is_some() { vec![added, serves.clone()] } else { vec![serves.clone()] };
    draft.wait(
        format!("until {root} {runs} on {to}"),
        until,
        if keep {
            format!("constraint {} stays", lease.id)
        } else {
            format!("constraint {} is removed; the cluster decides where {root} runs", lease.id)
        },
    );
    draft.expected.push(serves);
    if keep {
        draft.request = draft.preview_request();
        return draft.finish(restore.unwrap_or(Undo::By(Intent::Clear(vec![lease.id]))));
    }
    if let Some(step) = draft.steps.last_mut() {
        step.leaves = Some(TemporaryChange::Constraint { id: lease.id.clone() });
    }
    let mut items = if expired.is_some() { vec![PreviewStep::Try(lease.remove())] } else { Vec::new() };
    items.extend([
        PreviewStep::Try(write),
        PreviewStep::Plan(Vec::new()),
        PreviewStep::Try(lease.remove()),
        PreviewStep::Plan(Vec::new()),
    ]);
    draft.request = PreviewRequest::Copy(items);
    draft.steps.push(release_step(&lease));
    let undo = from.iter().next().map_or_else(
        || Undo::Words("nothing to restore: it did not run before".to_owned()),
        |from| Undo::By(Intent::Move { resource: root.clone(), to: from.clone(), keep: false }),
    );
    draft.finish(restore.unwrap_or(undo))
}

/// The undo of a move that replaces a kept constraint.
fn restoration(root: &ResourceId, kept: &Location) -> Option<Undo> {
    Some(Undo::By(Intent::Move { resource: root.clone(), to: kept.node.clone()?, keep: true }))
}

/// The DRBD clone below a service, if its copy on a node has no promotion score yet. Only a constraint on that clone promotes it.
fn unscored_clone<'a>(situation: Situation<'a>, service: &ResourceId, node: &NodeName) -> Option<&'a ResourceId> {
    let unscored = withheld_scores(situation).into_iter().filter(|copy| copy.node == node);
    let clones = unscored.filter_map(|copy| Some(situation.find(copy.agent)?.root.id()));
    let mut followers = clones.map(|clone| (clone.clone(), clone)).collect();
    situation.add_dependents(&mut followers);
    followers.get(service).copied()
}

/// The constraint of an earlier hatui move that has expired or was kept. If that move may still run, the new one is refused.
fn earlier_lease<'a>(draft: &mut PlanDraft<'a>, lease: &Lease) -> Option<&'a Location> {
    let situation = draft.situation;
    let existing = situation.locations().into_iter().flatten().find(|location| location.id == lease.id)?;
    let is_own = existing.resource.as_ref() == Some(&lease.resource);
    // The rules of `hatui sudoers` allow no replacement.
    if is_own && existing.ends.is_none() && !situation.cluster.views().values().any(View::has_sudo_rules) {
        let text = format!("constraint {} of an earlier move is replaced", lease.id);
        draft.remarks.push(Remark::new(RemarkLevel::Note, RemarkMessage { kind: RemarkKind::ReplacedPin, text }));
        return Some(existing);
    }
    if is_own && existing.is_over(situation.now_on_nodes()) {
        draft.note(format!("expired constraint {} of an earlier move is removed first", lease.id));
        return Some(existing);
    }
    let fix = fix!["remove it first: ", own!["constraint", "remove", lease.id]];
    let text = format!("pinned by constraint {} of an earlier move", lease.id);
    draft.refuse(RemarkMessage { kind: RemarkKind::PendingMove, text }, fix);
    None
}

/// The last step of a move with a temporary constraint.
fn release_step(lease: &Lease) -> ActionStep {
    let description = format!("remove temporary constraint {}", lease.id);
    let removed = vec![Expect::Constraint(lease.id.clone(), false)];
    ActionStep { bumps: 1, releases: true, ..ActionStep::new(description, lease.remove(), Guard::Always, removed) }
}

/// Notes on other constraints of the resource: they stay, and may move it back. `own` is removed by the plan.
fn note_other_constraints(draft: &mut PlanDraft<'_>, found: &FoundResource<'_>, to: &NodeName, own: Option<&Text>) {
    let situation = draft.situation;
    if situation.locations().is_none() {
        draft.warn("constraints unknown: another one may move it back");
    }
    for (id, (effect, pinned_node)) in &existing_constraints(situation, found) {
        if own.is_some_and(|own| own == id) {
            continue;
        }
        if pinned_node.as_ref().is_some_and(|node| node != to) && native::is_id(id) {
            let fix = fix!["remove it first: ", own!["constraint", "remove", id]];
            draft.remark(RemarkLevel::Warn, format!("{id}: {effect}; it may move back there"), fix);
        } else {
            draft.note(format!("{id}: {effect} (unchanged)"));
        }
    }
}

/// Refuses and warns about everything known that prevents a resource from running on a node.
fn check_obstacles(draft: &mut PlanDraft<'_>, found: &FoundResource<'_>, to: &NodeName) {
    let situation = draft.situation;
    let root = found.root.id();
    let parts = found.primitives();
    draft.require_managed(found, root);
    let restriction = if is_disabled(found) {
        Some(Restriction::Stopped)
    } else {
        is_promotion_disabled(found).then_some(Restriction::Unpromoted)
    };
    draft.refuse_for(
        restriction.zip(parts.first()).map(|(restriction, part)| situation.cluster.restricted(restriction, part, root)),
    );
    for obstacle in situation.cluster.obstacles_on(found.root, to) {
        let level =
            if matches!(obstacle, StartObstacle::NodeHealth(_)) { RemarkLevel::Warn } else { RemarkLevel::Refuse };
        // A ban usually keeps a fence device off the node that it fences.
        let is_ban_of_device =
            matches!(obstacle, StartObstacle::Ban { .. }) && parts.iter().all(|part| part.is_fence_device());
        let fix = if is_ban_of_device { Fix::advice("leave it where it runs") } else { obstacle.fix() };
        draft.remark(level, obstacle.description(), fix);
    }
    if parts.iter().any(|primitive| primitive.role.is_moving()) {
        draft.warn(format!("{root} is already in transition"));
    }
    for stopped in parts.iter().filter(|primitive| primitive.target == Some(Role::Stopped)) {
        if !is_disabled(found) {
            let fix = situation.cluster.restricted(Restriction::Stopped, stopped, &stopped.id).fix();
            draft.remark(RemarkLevel::Note, format!("{} in {root} is disabled, and stays stopped", stopped.id), fix);
        }
    }
}

/// Checks the state of the DRBD copies.
fn check_copies(draft: &mut PlanDraft<'_>, found: &FoundResource<'_>, to: &NodeName) {
    let situation = draft.situation;
    if !found.is_promotable() {
        // The effect of colocations is only in the preview.
        for copy in copies_in_use(situation, &found.serves_on(), to) {
            let message = format!("{}; resources that need it cannot run there", copy.text);
            draft.remark(RemarkLevel::Warn, message, copy.fix.unwrap_or_default());
        }
        return;
    }
    let mut checked: Vec<&ResourceId> = Vec::new();
    for primitive in found.primitives() {
        if checked.contains(&&primitive.id) || !primitive.is_drbd() {
            continue;
        }
        checked.push(&primitive.id);
        match situation.replica_of(primitive) {
            Some(replica) => {
                draft.remarks.extend(chosen_copy_remark(draft.situation, replica, to));
                if !replica.volumes.iter().any(|volume| volume.copies.iter().any(|copy| copy.node == *to)) {
                    draft.refuse(
                        format!("{to} has no copy of {}", replica.name),
                        Fix::advice("choose a node that has one"),
                    );
                }
                for from in found.serves_on() {
                    let resyncs = replica.volumes.iter().flat_map(|volume| &volume.syncs);
                    if resyncs.into_iter().any(|resync| !resync.verify && resync.source == from) {
                        draft.warn(format!("resync of {} from {from} still running", replica.name));
                    }
                }
            }
            None => draft.remark(
                RemarkLevel::Raise,
                format!("state of the DRBD copies of {} unknown", primitive.id),
                Fix::advice("connect to their nodes"),
            ),
        }
    }
}

/// Bans a resource from a node.
pub(super) fn ban(
    mut draft: PlanDraft<'_>,
    resource: &ResourceId,
    node: &NodeName,
    promoted_only: bool,
) -> Result<ActionPlan, Refusal> {
    let situation = draft.situation;
    let root = root_id(&draft.find(resource)?);
    let found = draft.find(&root)?;
    draft.about.push(root.clone());
    draft.keys = situation.keys(&[&root]);
    draft.name = root.to_string();
    draft.require_working_cluster();
    refuse_guest_connection(&mut draft, &root);
    if root != *resource {
        draft.note(format!("{resource} is part of {root}: bans the whole {}", kind(&found)));
    }
    if situation.state(node).is_none() {
        draft.no_such_node(node);
    }
    if promoted_only && !found.is_promotable() {
        draft.refuse(format!("{root} has no promoted role"), own!["resource", "ban", root, node]);
    }
    let role = promoted_only.then(|| situation.promoted_name());
    let id = Text::from(format!("cli-ban-{root}-on-{node}"));
    if situation.locations().into_iter().flatten().any(|location| location.id == id) {
        draft.refuse(format!("already banned from {node} by constraint {id}"), own!["constraint", "remove", id]);
    }
    let on = if promoted_only { found.serves_on() } else { found.runs_on() };
    if on.contains(node) {
        draft.require_managed(&found, &root);
    }
    if found.is_promotable() && found.primitives().iter().any(|primitive| primitive.is_drbd()) {
        for (_, why, fix) in situation.dependent_replicas(node) {
            draft.remark(RemarkLevel::Raise, format!("{why}; no other copy can be promoted"), Fix::advice(fix));
        }
    }
    let stopped = found.primitives().into_iter().filter(|part| !promoted_only && part.on.contains(node));
    for replica in stopped.filter_map(|part| situation.replica_of(part)) {
        check_drbd_quorum(&mut draft, replica, core::slice::from_ref(node), Departure::Stop);
    }
    let mut others = situation.nodes().into_iter().filter(|other| *other != node);
    if on.contains(node) && on.len() == 1 && !others.any(|other| could_run(situation, &found, other)) {
        draft.remark(
            RemarkLevel::Raise,
            format!("no other node can run {root}: it would stop"),
            situation.cluster.bring_online_first("another node"),
        );
    }
    let added = Expect::Constraint(id.clone(), true);
    let (off, what, verb) = if promoted_only {
        let off = Expect::Promoted(root.clone(), node.clone(), false);
        (off, format!("{root} (Promoted)"), "is not promoted")
    } else {
        (Expect::NotOn(root.clone(), node.clone()), root.to_string(), "is not")
    };
    draft.change(format!("ban {what} from {node}"), ConfigChange::ban(&root, node, role), vec![added.clone()]);
    draft.wait(
        format!("until {root} {verb} on {node}"),
        vec![added, off.clone()],
        format!("constraint {id} stays until you remove it"),
    );
    draft.expected.push(off);
    draft.request = draft.preview_request();
    draft.finish(Undo::By(Intent::Clear(vec![id])))
}
