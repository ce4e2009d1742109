//! The remarks that follow from the forecast: fencings, lost writes and operations that must fail.

use std::collections::BTreeSet;

use crate::action::intent::Intent;
use crate::action::plan::{ActionPlan, PreviewRequest};
use crate::forecast::preview::Preview;
use crate::forecast::preview::drbd_risks::ways_of_stranded;
use crate::forecast::preview::losses::{
    fencing, is_accepted, is_healthy, lost_writes, unsent_writes, way_to_newer_copy,
};
use crate::forecast::returns::NOT_TO_THE_END;
use crate::forecast::settle::{FIND_LOOP, Forecast, PlacedPrimitive, WaitingCopy};
use crate::model::cluster::equipment::LocalData;
use crate::model::tools::chain::Chains;
use crate::model::units::joined;
use crate::model::{DrbdName, Fix, Location, Rule, fix, own};
use crate::observe::OpenEnd;
use crate::situation::Situation;
use crate::situation::command::native;
use crate::situation::operands::{ActionTarget, list};
use crate::situation::remark::{Consequence, Remark, RemarkKind, RemarkLevel, RemarkMessage};

pub(super) fn remarks(plan: &ActionPlan, forecast: &Forecast, situation: Situation<'_>) -> Vec<Remark> {
    // The copy to keep after a split brain was chosen.
    let old_copies = forecast.old_copies.iter();
    let unchosen =
        old_copies.filter(|old| !matches!(&plan.intent, Intent::Resolve { resource, .. } if *resource == old.name));
    let mut remarks: Vec<_> = unchosen.map(|old| lost_writes(old, situation)).collect();

    let unasked =
        forecast.fenced.iter().filter(|node| plan.intent.victim() != Some(node) && is_healthy(node, situation));
    remarks.extend(unasked.map(|node| fencing(node, forecast, situation)));
    let victims = Vec::from_iter(plan.intent.victim().cloned());
    remarks.extend(unsent_writes(&forecast.lost_with(&victims), situation));
    remarks.extend(forecast.left_data(situation).into_iter().map(|data| left_data(data, situation)));
    if let Intent::Fence(victim, _) = &plan.intent {
        // A node that hangs must be fenced, whatever follows. One that is online is not worth a second one.
        let is_optional = is_healthy(victim, situation);
        let reduced = remarks.iter_mut().filter(|remark| remark.loses_data() || !is_optional);
        reduced.for_each(Remark::reduce_to_warning);
    }

    remarks.extend(plan.intent.prepared_edit().into_iter().flat_map(|edit| lost_protections(&edit.chains, situation)));

    let mut reported = BTreeSet::new();
    for failure in &forecast.failures {
        let is_reported =
            forecast.fenced.contains(&failure.node) && forecast.cause_of_fencing(&failure.node) == Some(failure);
        let remark = Remark::new(RemarkLevel::Warn, failure.to_string()).help(failure.fix.clone());
        // `equipment.rs` names a lack.
        let service = situation.find(&failure.resource);
        let lack = service.and_then(|found| situation.cluster.lack_on(&failure.node, found.root.id()));
        let is_reported = is_reported || lack.is_some_and(|lack| lack.description == failure.reason);
        if !is_reported && !has_objection(plan, &remark) && reported.insert((&failure.resource, &failure.reason)) {
            remarks.push(remark);
        }
    }

    for (id, problem) in &forecast.endangered {
        let remark = Remark::new(RemarkLevel::Warn, Forecast::risk(id, problem));
        remarks.extend(Some(remark.citing(problem)).filter(|remark| !has_objection(plan, remark)));
    }
    let unchecked = situation.cluster.readiness().inspection.data.unchecked.iter();
    let moving = unchecked.filter(|(id, _)| forecast.moves(id, situation));
    remarks.extend(moving.map(|(_, text)| Remark::new(RemarkLevel::Note, text.as_str())));
    for (id, nodes) in &forecast.rivals {
        if nodes.iter().any(|node| PlacedPrimitive::new(id, node).is_promoted_in(&forecast.placements)) {
            let text = format!("the services on {id} would run on {}: the faster copy can win", joined(nodes, " or "));
            remarks.push(Remark::new(RemarkLevel::Note, text));
        } else if let Some(remote) = nodes.iter().find(|node| forecast.fenced.contains(*node)) {
            let text = format!("{id} would run on {remote} or another node: it moves only if reconnecting fails");
            remarks.push(Remark::new(RemarkLevel::Note, text));
        }
    }
    remarks.extend(situation.scheduler_doubt(plan.intent.leaving()).map(|text| Remark::new(RemarkLevel::Warn, text)));
    remarks.extend(forecast.waiting_copies.iter().map(|copy| waiting(copy, situation)));
    remarks.extend(forecast.ended_mounts.iter().map(|text| Remark::new(RemarkLevel::Warn, text.as_str())));
    let killed = forecast.killed_programs.iter().map(|text| Remark::new(RemarkLevel::Warn, text.as_str()));
    remarks.extend(killed.map(|remark| remark.help(Fix::advice(Forecast::SPARE_PROGRAMS))));
    remarks.extend(forecast.deprived.iter().map(|(instance, text)| deprived(instance, text, plan)));
    remarks.extend(forecast.assumptions.iter().map(|text| Remark::new(RemarkLevel::Note, text.as_str())));
    let level = if situation.cluster.is_recorded() { RemarkLevel::Note } else { RemarkLevel::Warn };
    remarks.extend(forecast.unchecked.iter().map(|text| Remark::new(level, text.as_str())));
    remarks
}

/// Pacemaker notices the loss only at the next monitor, unless the resource is probed.
fn deprived(PlacedPrimitive { resource, node }: &PlacedPrimitive, text: &str, plan: &ActionPlan) -> Remark {
    let probe = native::refresh(&ActionTarget::ResourceOn(resource.clone(), node.clone()));
    if plan.steps.iter().any(|step| step.argv == probe) {
        return Remark::new(RemarkLevel::Warn, RemarkMessage::outage(format!("{resource} interrupted: {text}")));
    }
    let message = RemarkMessage::outage(format!("{resource} down until its next monitor: {text}"));
    let fix = fix!["afterwards: ", own!["resource", "refresh", resource, node]];
    Remark::new(RemarkLevel::Warn, message).help(fix)
}

/// This needs no confirmation if the operator has accepted the finding, or if the application is down anyway.
fn left_data(data: &LocalData, situation: Situation<'_>) -> Remark {
    let (id, text) = (&data.user.resource, format!("{} [{}]", data.loss(), Rule::DataOutsideVolume));
    let runs = situation.primitives().any(|part| part.id == *id && part.on.contains(&data.node) && !part.has_failed());
    let remark = if runs && !is_accepted(data, situation) {
        Remark::of_consequence(Consequence::DataLoss(id.as_str().into()), text)
    } else {
        Remark { kind: RemarkKind::LeftData, ..Remark::new(RemarkLevel::Warn, text) }
    };
    remark.help(Fix::advice(LocalData::FIX))
}

/// Whether an edit has named the same mistake already.
fn has_objection(plan: &ActionPlan, remark: &Remark) -> bool {
    remark.fix.is_some() && plan.remarks.iter().any(|own| own.fix == remark.fix)
}

/// Adds the consequences of an edit that the scheduler cannot know.
pub(super) fn complete(forecast: &mut Forecast, plan: &ActionPlan) {
    for consequence in plan.remarks.iter().filter_map(Remark::consequence) {
        match consequence {
            Consequence::ClusterExit => {
                forecast.placements.values_mut().for_each(BTreeSet::clear);
                forecast.down = forecast.placements.keys().cloned().collect();
            }
            Consequence::NodeLoss => forecast.unsettled = Some("a node can be lost".into()),
            Consequence::DataLoss(_)
            | Consequence::Fencing(_)
            | Consequence::Veto(_)
            | Consequence::OldPrimary(_)
            | Consequence::OtherCluster(_)
            | Consequence::WrongPlug(_)
            | Consequence::NoMaintenance
            | Consequence::PowerOn(_)
            | Consequence::UncheckedClone(_) => {}
        }
    }
}

/// Who puts a maintenance around a change wants no service touched, so an interruption is then more than a line of the preview.
pub(super) fn raise_skipped_maintenance(plan: &mut ActionPlan, preview: &Preview) {
    let later = plan.forecast.iter().flat_map(|forecast| &forecast.later);
    let mut changes = preview.changes().iter().chain(preview.later_changes()).chain(later);
    let Some(change) = changes.find(|change| change.kind.interrupts() && !change.blocked) else { return };
    let harm = format!("{} would be interrupted", change.resource);
    for remark in plan.remarks.iter_mut().filter(|remark| remark.kind == RemarkKind::SkippedMaintenance) {
        let text = format!("{harm}, because {}", remark.text);
        *remark = Remark { fix: remark.fix.take(), ..Remark::of_consequence(Consequence::NoMaintenance, text) };
    }
}

/// The warning that the cluster may do more than the preview shows.
pub(super) fn unsettled(plan: &ActionPlan) -> Option<Remark> {
    let forecast = plan.forecast.as_ref().filter(|_| matches!(plan.request, PreviewRequest::Copy(_)))?;
    let why = forecast.doubt()?;
    Some(match forecast.open_end {
        Some(OpenEnd::Cyclic) => Remark::new(RemarkLevel::Raise, why).help(Fix::advice(FIND_LOOP)),
        Some(OpenEnd::Endless) => Remark::new(RemarkLevel::Raise, why)
            .help(Fix::advice("look for constraints that contradict each other, or set a resource-stickiness")),
        _ if forecast.unsettled.is_some() => Remark::new(RemarkLevel::Warn, format!("further changes unknown: {why}")),
        _ => Remark::new(RemarkLevel::Note, format!("{NOT_TO_THE_END}: {why}")),
    })
}

/// The removal of DRBD's fence constraint has the consequence that it protects from, at once or at the next failover.
/// `None`: it is another constraint, or all copies are UpToDate again.
pub(in crate::action) fn lost_protection(location: &Location, situation: Situation<'_>) -> Option<Remark> {
    let name = location.fenced_drbd().filter(|_| !situation.cluster.state().is_in_sync_for(location))?;
    let text = format!("data may be lost: only {} keeps an old copy of {name} from being promoted", location.id);
    let fix = ways_of_stranded(&DrbdName::new(name), situation)
        .unwrap_or_else(|| Fix::advice("connect the copies, and wait for the resync: DRBD's handler then removes it"));
    Some(Remark::of_consequence(Consequence::DataLoss(name.into()), text).help(fix))
}

/// The protections that an edit removes from a volume that it keeps.
fn lost_protections(chains: &Chains, situation: Situation<'_>) -> Vec<Remark> {
    let removed = situation.locations().into_iter().flatten().filter(|location| {
        chains.volumes.iter().any(|volume| Some(&volume.clone) == location.resource.as_ref())
            && !chains.fence_constraints.contains(&location.id)
    });
    removed.filter_map(|location| lost_protection(location, situation)).collect()
}

fn waiting(WaitingCopy { name, node, awaited }: &WaitingCopy, situation: Situation<'_>) -> Remark {
    let mut remark =
        Remark::new(RemarkLevel::Warn, format!("DRBD does not promote {name} on {node} without {}", list(awaited)));
    remark.fix = ways_of_stranded(name, situation)
        .or_else(|| awaited.first().map(|other| way_to_newer_copy(name, other, situation)));
    remark
}
