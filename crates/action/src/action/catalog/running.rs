//! Start, stop, restart and demotion of a resource.

use super::super::expect::{ExpectResult, is_disabled, is_promotion_disabled, is_stopped_temporarily};
use super::super::journal::TemporaryChange;
use super::{
    ActionPlan, ActionStep, ConfigChange, Expect, FoundResource, Guard, Intent, PlanDraft, Refusal, RemarkLevel,
    ResourceId, Text, Undo, bans, refuse_guest_connection, root_id,
};
use crate::model::{Fix, Item as Resource, Restriction, Role, TEMPORARY_STOP, fix, own};
use crate::situation::ban::TimedBan;
use crate::situation::change::PreviewStep;
use crate::situation::command::native::TARGET_ROLE;
use crate::situation::remark::RemarkMessage;

/// The resource that gets the target role: the whole group or clone, or a single member of a group.
fn target(found: &FoundResource<'_>, resource: &ResourceId) -> ResourceId {
    match found.root {
        Resource::Group(_) if found.member.is_some() => resource.clone(),
        _ => root_id(found),
    }
}

fn prepare(draft: &mut PlanDraft<'_>, resource: &ResourceId) -> Result<(ResourceId, bool), Refusal> {
    let found = draft.find(resource)?;
    let situation = draft.situation;
    let id = target(&found, resource);
    draft.name = id.to_string();
    draft.about.push(id.clone());
    draft.keys = situation.keys(&[&id]);
    draft.require_working_cluster();
    refuse_guest_connection(draft, &id);
    let part = id != root_id(&found);
    let found = if part { found } else { draft.find(&id)? };
    draft.require_managed(&found, &id);
    let stopped = is_disabled(&found);
    let sets_role = matches!(draft.intent, Intent::Stop(_) | Intent::Start(_));
    if is_stopped_temporarily(situation, &id) || (sets_role && bans::is_stopping(situation, &id)) {
        tell_of_temporary_stop(draft, &id);
    }
    if part && found.root.primitives().last().is_some_and(|last| last.id != id) {
        draft.note(format!("{id} is part of {}: later members of the group are affected too", root_id(&found)));
    }
    Ok((id, stopped))
}

/// Tells of the stop by another session, which still runs or was killed.
fn tell_of_temporary_stop(draft: &mut PlanDraft<'_>, id: &ResourceId) {
    let state = format!("{id} is stopped only temporarily, for a restart or deletion by hatui");
    match draft.intent {
        Intent::Stop(_) => draft.warn(format!("{state}: this stop ends that action")),
        Intent::Start(_) => draft.warn(format!("{state}: that action may still be running")),
        Intent::PutBack { .. } => {}
        _ => draft.refuse(state, fix!["wait for that action; if it was killed: ", own!["resource", "start", id]]),
    }
}

/// A role as the cluster's version spells it for `target-role`.
fn target_role(role: &Role, situation: super::Situation<'_>) -> String {
    match role {
        Role::Promoted => situation.promoted_name().to_owned(),
        Role::Unpromoted if situation.promoted_name() == "Master" => "Slave".to_owned(),
        role => role.word().to_owned(),
    }
}

/// Starts a resource.
pub(super) fn start(mut draft: PlanDraft<'_>, resource: &ResourceId) -> Result<ActionPlan, Refusal> {
    let (id, stopped) = prepare(&mut draft, resource)?;
    let found = draft.find(&id)?;
    let root = root_id(&found);
    let disabled: Vec<&ResourceId> =
        found.parts().iter().filter(|part| part.target == Some(Role::Stopped)).map(|part| &part.id).collect();
    // A refusal lists only its reasons.
    let mut level = RemarkLevel::Warn;
    if id != root && found.root.is_disabled() {
        draft.refuse(format!("{root} is disabled (target-role=Stopped)"), own!["resource", "start", root]);
    } else if !stopped && let Some(first) = disabled.first() {
        draft.refuse(
            format!("{id} is enabled, but not {}", crate::situation::operands::list(&disabled)),
            own!["resource", "start", first],
        );
    } else if !stopped {
        let runs = Expect::Runs(id.clone()).holds(draft.situation) == ExpectResult::Yes;
        if runs {
            draft.refuse_needless(&format!("{id} already runs"));
        } else {
            let fix = Fix::ask_why(&id);
            draft.refuse(format!("{id} is enabled, but does not run"), fix);
            level = RemarkLevel::Refuse;
        }
    }
    let cluster = draft.situation.cluster;
    for obstacle in cluster.obstacles_everywhere(found.root) {
        draft.remark(level, obstacle.description(), obstacle.fix_in(cluster));
    }
    for device in cluster.refuted_devices().iter().filter(|device| device.target.id == id) {
        draft.remark(RemarkLevel::Raise, device.description(), device.fix());
    }
    let enabled = Expect::ToldToStop(id.clone(), false);
    let runs = Expect::Runs(id.clone());
    let role = draft.value_against(&id, Restriction::Stopped);
    draft.change(format!("start {id}"), ConfigChange::meta(&id, TARGET_ROLE, role), vec![enabled.clone()]);
    draft.wait(format!("until {id} runs"), vec![enabled, runs.clone()], format!("{id} stays enabled"));
    draft.expected.push(runs);
    draft.request = draft.preview_request();
    draft.finish(Undo::By(Intent::Stop(id)))
}

/// Stops a resource.
pub(super) fn stop(mut draft: PlanDraft<'_>, resource: &ResourceId) -> Result<ActionPlan, Refusal> {
    let (id, stopped) = prepare(&mut draft, resource)?;
    if stopped && !is_stopped_temporarily(draft.situation, &id) {
        draft.refuse_needless(&format!("{id} is already disabled (target-role=Stopped)"));
    }
    let found = draft.find(&id)?;
    let refuted = draft.situation.cluster.refuted_devices().into_iter().find(|device| device.target.id == id);
    if let Some(device) = refuted {
        let message =
            format!("{id} is refuted; without it, the services of a lost node stay down, and cannot run twice");
        draft.remark(RemarkLevel::Warn, message, device.fix());
    } else if found.parts().iter().any(|primitive| primitive.is_fence_device()) {
        let message = format!("{id} is a fence device: fencing may fail without it");
        draft.remark(RemarkLevel::Raise, message, Fix::advice("put the node in standby or maintenance instead"));
    }
    draft.warn(RemarkMessage::outage(format!("{id} stays stopped until it is started again")));
    let disabled = Expect::ToldToStop(id.clone(), true);
    let is_stopped = Expect::Stopped(id.clone());
    draft.change(format!("stop {id}"), ConfigChange::meta(&id, TARGET_ROLE, Some("Stopped")), vec![disabled.clone()]);
    // If it is down already, only the setting shows that the status is new.
    let is_down = is_stopped.holds(draft.situation) == ExpectResult::Yes;
    draft.wait(
        format!("until {id} is stopped"),
        if is_down { vec![disabled, is_stopped.clone()] } else { vec![is_stopped.clone()] },
        format!("{id} still stops, and stays stopped"),
    );
    draft.expected.push(is_stopped);
    draft.request = draft.preview_request();
    draft.finish(Undo::By(Intent::Start(id)))
}

/// The resource's own target role, as far as the status shows it. The preview has the exact value.
fn own_target_role(found: &FoundResource<'_>, situation: super::Situation<'_>) -> Option<Text> {
    let own = match found.root {
        Resource::Clone(set) => set.target.as_ref(),
        _ => found.member.and_then(|member| member.target.as_ref()),
    };
    own.map(|role| Text::from(target_role(role, situation)))
}

/// Demotes all instances of a promotable clone. They keep running.
pub(super) fn demote(mut draft: PlanDraft<'_>, resource: &ResourceId) -> Result<ActionPlan, Refusal> {
    let (id, stopped) = prepare(&mut draft, resource)?;
    let situation = draft.situation;
    let found = draft.find(&id)?;
    let promoted = found.serves_on();
    if !found.is_promotable() {
        draft.refuse(format!("{id} has no promoted role"), own!["resource", "stop", id]);
    } else if stopped {
        draft.refuse_needless(&format!("{id} is disabled (target-role=Stopped)"));
    } else if is_promotion_disabled(&found) {
        draft.refuse_needless(&format!("promotion of {id} is already disabled (target-role)"));
    } else if promoted.is_empty() {
        draft.refuse_needless(&format!("no instance of {id} is promoted"));
    }
    let fix = fix!["to allow promotion again: ", own!["resource", "promote", id]];
    draft.remark(RemarkLevel::Warn, format!("{id} stays demoted"), fix);
    let demoted = Expect::ToldToDemote(id.clone(), true);
    let word = target_role(&Role::Unpromoted, situation);
    draft.change(format!("demote {id}"), ConfigChange::meta(&id, TARGET_ROLE, Some(&word)), vec![demoted]);
    let unpromoted: Vec<Expect> = promoted.into_iter().map(|node| Expect::Promoted(id.clone(), node, false)).collect();
    draft.wait(
        format!("until no instance of {id} is promoted"),
        unpromoted.clone(),
        format!("{id} is still demoted, and stays demoted"),
    );
    draft.expected.extend(unpromoted);
    draft.request = draft.preview_request();
    let role = own_target_role(&found, situation);
    draft.finish(Undo::By(Intent::PutBack { resource: id, role }))
}

/// Restores the target role of a resource.
pub(super) fn restore_target_role(
    mut draft: PlanDraft<'_>,
    resource: &ResourceId,
    role: Option<&Text>,
) -> Result<ActionPlan, Refusal> {
    let (id, stopped) = prepare(&mut draft, resource)?;
    let situation = draft.situation;
    let found = draft.find(&id)?;
    let spells = |word: &str, role: &Role| word.eq_ignore_ascii_case(&target_role(role, situation));
    let to_stop = role.is_some_and(|word| spells(word, &Role::Stopped));
    let to_demote = role.is_some_and(|word| spells(word, &Role::Unpromoted));
    if id != root_id(&found) && found.root.is_disabled() {
        draft.refuse(
            format!("{} is disabled (target-role=Stopped)", root_id(&found)),
            own!["resource", "start", root_id(&found)],
        );
    } else if stopped == to_stop && is_promotion_disabled(&found) == to_demote {
        draft.refuse_needless(&format!("target-role of {id} is already restored"));
    }
    let mut states = vec![Expect::ToldToStop(id.clone(), to_stop)];
    if found.is_promotable() {
        states.push(Expect::ToldToDemote(id.clone(), to_demote));
    }
    let after = if to_stop { Expect::Stopped(id.clone()) } else { Expect::Runs(id.clone()) };
    let description = role.map_or_else(
        || format!("remove target-role of {id}"),
        |role| format!("set target-role of {id} back to {role}"),
    );
    draft.change(description, ConfigChange::meta(&id, TARGET_ROLE, role.map(|role| &**role)), states.clone());
    states.push(after.clone());
    draft.wait(format!("until {}", after.description()), states, format!("the target-role of {id} stays restored"));
    draft.expected.push(after);
    draft.request = draft.preview_request();
    let undo = match (stopped, is_promotion_disabled(&found)) {
        (true, _) => Undo::By(Intent::Stop(id)),
        (false, true) => Undo::By(Intent::Demote(id)),
        (false, false) => Undo::No("there was no other target-role before".to_owned()),
    };
    draft.finish(undo)
}

/// Stops a resource, and lets it start again.
pub(super) fn restart(mut draft: PlanDraft<'_>, resource: &ResourceId) -> Result<ActionPlan, Refusal> {
    let (id, stopped) = prepare(&mut draft, resource)?;
    let situation = draft.situation;
    let ban = TimedBan::everywhere(&id);
    bans::require_no_stop(&mut draft, &ban);
    if stopped {
        draft.refuse(format!("{id} is disabled (target-role=Stopped)"), own!["resource", "start", id]);
    } else if Expect::Stopped(id.clone()).holds(situation) == ExpectResult::Yes {
        draft.refuse(format!("{id} does not run"), Fix::cleanup_after_repair(&id));
    }
    let is_stopped = Expect::Stopped(id.clone());
    let runs = Expect::Runs(id.clone());
    let found = draft.find(&id)?;
    let before = own_target_role(&found, situation);
    // The fencer would not notice the end of a ban, because it rebuilds its devices only after a change of the configuration.
    let is_device = found.parts().iter().any(|primitive| primitive.is_fence_device());
    if is_device {
        draft.warn(format!("{id} is a fence device: fencing may fail during the restart"));
    }
    let start = format!("start {id} again");
    let (start, release) = if TimedBan::is_allowed(situation.cluster) && !is_device {
        bans::stop(&mut draft, &ban);
        bans::tell_of_expiry(&mut draft, &id);
        let start = bans::release(start, &ban);
        let release = PreviewStep::Try(start.argv.clone());
        (start, release)
    } else {
        let change = ConfigChange::meta(&id, TARGET_ROLE, Some(TEMPORARY_STOP));
        draft.change(format!("stop {id}"), change, vec![Expect::ToldToStop(id.clone(), true)]);
        if let Some(step) = draft.steps.last_mut() {
            step.leaves = Some(TemporaryChange::TargetRole { resource: id.clone(), before: before.clone() });
        }
        bans::warn_of_lasting_stop(&mut draft, &id);
        let release = ConfigChange::meta(&id, TARGET_ROLE, before.as_deref());
        let start = ActionStep::new(start, release.argv, Guard::Always, vec![Expect::ToldToStop(id.clone(), false)]);
        (ActionStep { bumps: 1, releases: true, ..start }, release.on_copy)
    };
    draft.wait(format!("until {id} is stopped"), vec![is_stopped], format!("{id} is started again at once"));
    draft.steps.push(start);
    draft.wait(format!("until {id} runs again"), vec![runs.clone()], format!("{id} still starts"));
    draft.expected.push(runs);
    draft.on_copy.extend([PreviewStep::Plan(Vec::new()), release]);
    draft.request = draft.preview_request();
    draft.finish(Undo::No("a restart leaves nothing to undo".to_owned()))
}
