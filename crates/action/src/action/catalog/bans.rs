//! The steps with bans that end by themselves: the stop of a restart, and the move of all services off a node.

use super::super::journal::TemporaryChange;
use super::{
    ActionPlan, ActionStep, ConfigChange, Expect, Guard, Intent, NodeName, PlanDraft, PreviewStep, Refusal,
    RemarkLevel, ResourceId, Situation, Undo,
};
use crate::model::{LEASE_LIFETIME, fix, own};
use crate::situation::ban::{BanExpiry, STOP_LIFETIME, TimedBan};
use crate::situation::command::native;

/// Removes an earlier ban with the same id that has expired. Returns whether one is in force.
fn is_in_force(draft: &mut PlanDraft<'_>, ban: &TimedBan) -> bool {
    let (situation, id) = (draft.situation, ban.id());
    let Some(earlier) = situation.locations().into_iter().flatten().find(|location| location.id == id) else {
        return false;
    };
    if !earlier.has_ended(situation.now_on_dc()) {
        return true;
    }
    let removal = ConfigChange::constraint(native::remove_constraint(&id));
    draft.change(format!("remove expired constraint {id}"), removal, vec![Expect::Constraint(id, false)]);
    false
}

/// Whether the ban of another action stops a resource now.
pub(super) fn is_stopping(situation: Situation<'_>, resource: &ResourceId) -> bool {
    let id = TimedBan::everywhere(resource).id();
    let mut locations = situation.locations().into_iter().flatten();
    locations.any(|location| location.id == id && !location.has_ended(situation.now_on_dc()))
}

/// Refuses an action on a resource while the ban of another one stops it.
pub(super) fn require_no_stop(draft: &mut PlanDraft<'_>, ban: &TimedBan) {
    if is_in_force(draft, ban) {
        let fix = fix!["wait for its end, or end it now: ", own!["constraint", "remove", ban.id()]];
        draft.refuse(format!("another action of hatui is stopping {}", ban.resource), fix);
    }
}

/// The execution sets the end of the ban again when it sends the command.
pub(super) fn stop(draft: &mut PlanDraft<'_>, ban: &TimedBan) {
    let (id, now) = (ban.id(), draft.situation.now_on_dc());
    let change =
        ConfigChange { argv: ban.add(now + STOP_LIFETIME), on_copy: PreviewStep::Try(ban.add(now + LEASE_LIFETIME)) };
    draft.change(format!("stop {}", ban.resource), change, vec![Expect::Constraint(id.clone(), true)]);
    if let Some(step) = draft.steps.last_mut() {
        step.leaves = Some(TemporaryChange::Constraint { id });
    }
}

/// Says what becomes of a stop by a ban if hatui is cut off.
pub(super) fn tell_of_expiry(draft: &mut PlanDraft<'_>, id: &ResourceId) {
    match BanExpiry::of(draft.situation.cluster) {
        BanExpiry::OnTime => {
            draft.note(format!("if hatui is cut off, {id} starts again by itself after {} s", STOP_LIFETIME.as_secs()));
        }
        BanExpiry::AtRecheck => draft.remark(
            RemarkLevel::Warn,
            format!(
                "if hatui is cut off, {id} stays stopped until the next recheck, because Pacemaker is older than 2.0.3"
            ),
            own!["property", "set", "cluster-recheck-interval=1min"],
        ),
        BanExpiry::Never => draft.remark(
            RemarkLevel::Warn,
            format!("if hatui is cut off, {id} stays stopped, because cluster-recheck-interval is 0"),
            own!["property", "unset", "cluster-recheck-interval"],
        ),
        BanExpiry::Unknown => draft.note(format!("if hatui is cut off, {id} may stay stopped")),
    }
}

/// The same for a stop by `target-role`, which has no end.
pub(super) fn warn_of_lasting_stop(draft: &mut PlanDraft<'_>, id: &ResourceId) {
    let reason =
        if TimedBan::is_allowed(draft.situation.cluster) { "" } else { ", because the sudo rules allow no timed stop" };
    let fix = fix!["in that case: ", own!["resource", "start", id]];
    draft.remark(RemarkLevel::Warn, format!("if hatui is cut off, {id} stays stopped{reason}"), fix);
}

pub(super) fn release(description: String, ban: &TimedBan) -> ActionStep {
    let removed = vec![Expect::Constraint(ban.id(), false)];
    let step = ActionStep::new(description, native::remove_constraint(&ban.id()), Guard::Always, removed);
    ActionStep { bumps: 1, releases: true, ..step }
}

/// Moves services off a node that stays online. Of a promotable clone only the role leaves, so that its copy stays connected.
pub(super) fn vacate(
    mut draft: PlanDraft<'_>,
    node: &NodeName,
    services: &[ResourceId],
) -> Result<ActionPlan, Refusal> {
    let situation = draft.situation;
    draft.require_working_cluster();
    draft.name = node.to_string();
    draft.about = services.to_vec();
    draft.keys = situation.keys(&services.iter().collect::<Vec<_>>());
    let mut bans = Vec::new();
    for id in services {
        let has_roles = draft.find(id)?.is_promotable();
        let ban = TimedBan::from_node(id, node, has_roles.then(|| situation.promoted_name()));
        if is_in_force(&mut draft, &ban) {
            draft.skip_operand(format!("{id} is already banned from {node}"));
            continue;
        }
        let has_left = if has_roles {
            Expect::Promoted(id.clone(), node.clone(), false)
        } else {
            Expect::NotOn(id.clone(), node.clone())
        };
        draft.expected.extend([has_left, Expect::Runs(id.clone())]);
        bans.push(ban);
    }
    let ids: Vec<_> = bans.iter().map(TimedBan::id).collect();
    if !bans.is_empty() {
        let change = ConfigChange::constraint(TimedBan::add_all(&bans, situation.now_on_dc() + LEASE_LIFETIME));
        let added = ids.iter().map(|id| Expect::Constraint(id.clone(), true)).collect();
        draft.change(format!("ban them from {node} (expires in 1 h)"), change, added);
        draft.wait(format!("until the services have left {node}"), draft.expected.clone(), "the services still move");
    }
    draft.request = draft.preview_request();
    draft.finish(Undo::By(Intent::Clear(ids)))
}
