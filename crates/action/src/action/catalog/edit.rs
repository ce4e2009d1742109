//! A change of the configuration: one patch, after the stops of the resources that it deletes.

use std::collections::BTreeSet;

use super::bans;
use crate::action::draft::{PlanDraft, QUICK};
use crate::action::expect::{Expect, concerns};
use crate::action::journal::TemporaryChange;
use crate::action::plan::{ActionPlan, ActionStep, Guard, Undo};
use crate::edit::prepare::{EditIntent, PreparedEdit, StopMeans, Unprepared};
use crate::forecast::settle::PlacedPrimitive;
use crate::model::{Failure, Fix, ResourceId, fix, own};
use crate::observe::chains;
use crate::situation::Situation;
use crate::situation::ban::TimedBan;
use crate::situation::change::PreviewStep;
use crate::situation::command::native::{self, TARGET_ROLE};
use crate::situation::operands::{ActionTarget, list};
use crate::situation::remark::{Refusal, Remark, RemarkLevel};
use crate::wire::Stamp;

/// The plan of a change, or why it is not possible now.
pub(in crate::action) fn plan(mut draft: PlanDraft<'_>, intent: &EditIntent) -> Result<ActionPlan, Refusal> {
    let title = intent.title.clone();
    let edit = match &intent.prepared {
        Ok(edit) => edit,
        Err(Unprepared::Needs(need)) => return Err(Refusal::because(title, need.description(), Fix::default())),
        Err(Unprepared::Refused(reasons)) => return Err(Refusal { title, reasons: reasons.clone() }),
    };

    let situation = draft.situation;
    draft.about = [edit.changed.as_slice(), &edit.deleted].concat();
    draft.name = draft.about.first().map_or_default(ToString::to_string);
    draft.keys = situation.keys(&draft.about.iter().collect::<Vec<_>>());
    draft.remarks.extend(edit.problems.iter().map(Remark::of_problem));
    draft.remarks.extend(edit.notes.iter().cloned());
    draft.remarks.extend(edit.watchdog.as_ref().and_then(|change| change.remark(situation)));
    let running: Vec<_> = edit.deleted.iter().filter(|id| runs(situation, id)).collect();
    if running.is_empty() {
        require_writable_cluster(&mut draft);
    } else {
        require_stoppable(&mut draft, edit, &running);
    }
    warn_of_later_effect(&mut draft, edit);
    draft.remarks.extend(intent.checks.iter().cloned());

    add_stops(&mut draft, edit);
    draft.change("change the configuration", edit.patch.clone(), Vec::new());
    add_releases(&mut draft, edit);
    add_cleanups(&mut draft, edit);
    add_probes(&mut draft, &running);
    draft.request = draft.preview_request();
    let undo = if edit.record.is_undo() { fix!["run the original command again"] } else { own!["undo"].into() };
    draft.finish(Undo::Words(undo.to_string()))
}

fn runs(situation: Situation<'_>, id: &ResourceId) -> bool {
    situation.find(id).is_some_and(|found| found.parts().iter().any(|part| !part.on.is_empty()))
}

/// A change can be what ends maintenance or a lack of quorum, so neither refuses it.
fn require_writable_cluster(draft: &mut PlanDraft<'_>) {
    if draft.situation.cluster.is_recorded() {
        return;
    }
    draft.require_dc();
    if draft.situation.has_quorum() == Some(false) || draft.situation.cluster.state().is_partitioned() {
        let message = "no quorum, or partitioned: when the nodes join, only the CIB with the highest epoch is kept";
        draft.remark(RemarkLevel::Raise, message, draft.situation.cluster.bring_online_first("the other nodes"));
    }
}

fn require_stoppable(draft: &mut PlanDraft<'_>, edit: &PreparedEdit, running: &[&ResourceId]) {
    let situation = draft.situation;
    draft.require_working_cluster();
    for id in running {
        let is_managed = situation.find(id).is_none_or(|found| draft.require_managed(&found, id));
        if is_managed && edit.stops.iter().all(|stop| stop.resource != **id) {
            draft.refuse(format!("{id} is disabled, but still runs"), Fix::advice("wait until it has stopped"));
        }
    }
    let has_fencing = situation.status().and_then(|status| status.options.fencing_enabled) != Some(false);
    let result = if has_fencing { "fences the node" } else { "blocks the resource" };
    draft.warn(format!("{} must stop before the deletion: a failed stop {result}", list(running)));
}

/// The scheduler plans nothing for a resource that it does not manage now.
fn warn_of_later_effect(draft: &mut PlanDraft<'_>, edit: &PreparedEdit) {
    let situation = draft.situation;
    for id in edit.changed.iter().filter(|id| runs(situation, id)) {
        if situation.find(id).is_some_and(|found| found.parts().iter().any(|part| part.managed == Some(false))) {
            draft.warn(format!("{id} is unmanaged: a changed parameter can restart it once it is managed again"));
        }
    }
}

fn add_stops(draft: &mut PlanDraft<'_>, edit: &PreparedEdit) {
    if edit.stops.is_empty() {
        return;
    }
    for stop in &edit.stops {
        let id = &stop.resource;
        match &stop.means {
            StopMeans::Ban => {
                bans::stop(draft, &TimedBan::everywhere(id));
                bans::tell_of_expiry(draft, id);
            }
            StopMeans::TargetRole { before, patch } => {
                if stop.has_followers {
                    bans::warn_of_lasting_stop(draft, id);
                }
                draft.change(format!("stop {id}"), patch.clone(), vec![Expect::ToldToStop(id.clone(), true)]);
                if let Some(step) = draft.steps.last_mut() {
                    step.leaves = Some(TemporaryChange::TargetRole { resource: id.clone(), before: before.clone() });
                }
            }
        }
    }
    let known = edit.deleted.iter().filter(|id| draft.situation.has_resource(id));
    let stopped = known.cloned().map(Expect::Stopped).collect();
    draft.wait(
        format!("for the stop of {}", list(&edit.deleted)),
        stopped,
        "nothing is deleted, and the stop is undone",
    );
    draft.on_copy.push(PreviewStep::Plan(Vec::new()));
}

/// These steps are no patches: they must also work after someone else has raised the epoch.
fn add_releases(draft: &mut PlanDraft<'_>, edit: &PreparedEdit) {
    for stop in &edit.stops {
        let id = &stop.resource;
        let description = format!("if the deletion fails: start {id} again");
        draft.steps.push(match &stop.means {
            StopMeans::Ban => bans::release(description, &TimedBan::everywhere(id)),
            StopMeans::TargetRole { before, .. } => {
                let (argv, started) =
                    (native::meta(id, TARGET_ROLE, before.as_deref()), Expect::ToldToStop(id.clone(), false));
                ActionStep {
                    bumps: 1,
                    releases: true,
                    ..ActionStep::new(description, argv, Guard::Always, vec![started])
                }
            }
        });
    }
}

/// An undo cleans up the failures since its change, because they would keep the resources down.
fn add_cleanups(draft: &mut PlanDraft<'_>, edit: &PreparedEdit) {
    let situation = draft.situation;
    let Some(status) = situation.status() else { return };
    let mut cleaned = BTreeSet::new();
    for failure in status.failures.iter().chain(&status.failed_probes) {
        let id = ResourceId::new(failure.resource.without_instance());
        if follows_undone_change(failure, edit, situation) && situation.has_resource(&id) && !edit.deleted.contains(&id)
        {
            cleaned.insert(id.clone());
        } else if !edit.reconfigured.contains(&id) || failure.task.as_deref() == Some("stop") {
            continue;
        }

        draft.on_copy.push(PreviewStep::Forget(Some(id.clone()), Some(failure.node.clone())));
        if !situation.primitives().any(|part| part.id == id && part.on.contains(&failure.node)) {
            draft.on_copy.push(PreviewStep::Lose(id, failure.node.clone()));
        }
    }

    for target in cleaned.into_iter().map(ActionTarget::Resource) {
        let effect = vec![Expect::NoFailures(target.clone())];
        let step = ActionStep::new(
            format!("clean up failures of {target}"),
            native::cleanup(&target),
            Guard::Holds(Vec::new()),
            effect,
        );
        draft.steps.push(ActionStep { deadline: QUICK * 3, ..step });
    }
}

/// The stop of a deleted resource also removes what another one holds. A probe has that one started again at once.
fn add_probes(draft: &mut PlanDraft<'_>, deleted: &[&ResourceId]) {
    let situation = draft.situation;
    let Some(cib) = situation.cluster.whole_cib().filter(|_| !deleted.is_empty()) else { return };
    let present = chains(cib.configuration(), situation.cluster);
    let is_deleted = |id: &ResourceId| deleted.iter().any(|own| concerns(situation, own, id));
    let nodes = |id: &ResourceId| situation.find(id).map_or_default(|found| found.runs_on());

    let mut deprived = BTreeSet::new();
    for holding in present.holdings.iter().filter(|holding| is_deleted(&holding.primitive)) {
        for twin in present.twins(holding).filter(|twin| !is_deleted(twin)) {
            let shared = &nodes(twin) & &nodes(&holding.primitive);
            deprived.extend(shared.iter().map(|node| PlacedPrimitive::new(twin, node)));
        }
    }
    for PlacedPrimitive { resource, node } in deprived {
        draft.on_copy.push(PreviewStep::Lose(resource.clone(), node.clone()));
        let target = ActionTarget::ResourceOn(resource, node);
        let probe = ActionStep::new(
            format!("refresh {target}"),
            native::refresh(&target),
            Guard::Holds(Vec::new()),
            Vec::new(),
        );
        draft.steps.push(ActionStep { deadline: QUICK * 3, ..probe });
    }
}

/// Whether a failure came after the change to undo, and is either of a changed resource or keeps its own from a node.
fn follows_undone_change(failure: &Failure, edit: &PreparedEdit, situation: Situation<'_>) -> bool {
    let Some((changed_at, second)) = edit.record.undoes.zip(failure.epoch()) else { return false };
    // The time of a failure is in whole seconds, by a clock that can be two seconds behind.
    let is_later = situation.cluster.by_clock_of(&failure.node, second + 3) > Stamp::from_micros(changed_at);

    let is_changed = edit.changed.iter().any(|id| concerns(situation, id, &failure.resource));
    let found = situation.find(&failure.resource);
    is_later
        && (is_changed || found.is_some_and(|found| situation.exhausted_fail_count(&found, &failure.node).is_some()))
}
