//! What an action does to the copies of databases: which one it promotes, starts or leaves behind.
//!
//! These remarks are derived from the present copies and not stored in the forecast, so that a later answer of an instance counts.

use std::collections::{BTreeMap, BTreeSet};

use crate::action::expect::Expect;
use crate::action::intent::Intent;
use crate::action::plan::ActionPlan;
use crate::action::stack_state::StackState;
use crate::forecast::preview::losses::{effect_remark, loss_remark};
use crate::forecast::settle::{Forecast, PlacedPrimitive};
use crate::model::cluster::copies::changes::{DataEffect, DataEffectKind, InstanceMoves};
use crate::model::cluster::findings::databases::problem;
use crate::model::tools::copies::profiles::Election;
use crate::model::tools::copies::{CopyLoss, CopySet, CopyState, DataCopy};
use crate::model::{Fix, NodeName, NodeState, Role, fix, shell};
use crate::situation::Situation;
use crate::situation::operands::StackTask;
use crate::situation::remark::{Consequence, Remark, RemarkKind, RemarkLevel};

pub(in crate::action) fn remarks(plan: &ActionPlan, situation: Situation<'_>) -> Vec<Remark> {
    let mut remarks = Vec::new();
    let forecast = plan.forecast.as_deref();
    for set in &situation.cluster.databases().sets {
        let moves = moves(plan, set, situation);
        let old = set.copies.iter().filter(|copy| copy.state == CopyState::OldPrimary);
        let started = old.filter(|copy| moves.started.contains(&copy.node));
        remarks.extend(started.filter_map(|copy| old_primary(set, copy, situation)));
        let mut is_doubted = false;
        for effect in effects(plan, set, &moves, situation) {
            is_doubted |= matches!(effect.kind, DataEffectKind::NotChecked | DataEffectKind::StaleCopy);
            let is_futile = effect.kind == DataEffectKind::NoTakeover && matches!(plan.intent, Intent::Move { .. });
            let remark = effect_remark(set, effect);
            remarks.push(if is_futile { Remark { level: RemarkLevel::Refuse, ..remark } } else { remark });
        }
        let Some(forecast) = forecast else { continue };
        if let Some((chosen, elected)) = election(forecast, set, plan) {
            let text = format!(
                "{} is then promoted on {elected} instead of {chosen}: its agent elects the newest copy",
                set.name
            );
            remarks.push(Remark::new(RemarkLevel::Note, text));
        }
        remarks.extend(forgotten_state(forecast, set));
        remarks.extend(clients_on_bad_member(forecast, set, situation));
        for (instance, is_certain) in forecast.promoted.iter().filter(|(own, _)| own.resource == set.name) {
            let remark = lost_writes(plan, set, instance, *is_certain, situation);
            remarks.extend(remark.filter(|remark| !is_doubted || remark.kind != RemarkKind::UncheckedCopy));
        }
    }
    for (instance, is_certain) in forecast.iter().flat_map(|forecast| &forecast.promoted) {
        remarks.extend(veto(instance, situation).filter(|_| *is_certain));
    }
    // A node that hangs must be fenced, whatever becomes of the data.
    if matches!(plan.intent, Intent::Fence(..)) {
        remarks.iter_mut().for_each(Remark::reduce_to_warning);
    }
    remarks
}

fn effects(plan: &ActionPlan, set: &CopySet, moves: &InstanceMoves, situation: Situation<'_>) -> Vec<DataEffect> {
    let mut effects = situation.cluster.data_effects(set, moves);
    // No other copy is promoted after a stop of the whole cluster, so the next start removes the lock of this one.
    effects.retain(|effect| !(plan.intent.stops_cluster() && matches!(effect.kind, DataEffectKind::OldPrimary(_))));
    effects
}

/// The node that the scheduler chooses after the fencing of a primary, and the other one that the agent then elects.
fn election(forecast: &Forecast, set: &CopySet, plan: &ActionPlan) -> Option<(NodeName, NodeName)> {
    let victim = plan.intent.victim()?;
    let (chosen, _) = forecast.promoted.iter().find(|(own, is_certain)| **is_certain && own.resource == set.name)?;
    let elected = &set.successor(&chosen.node, core::slice::from_ref(victim))?.node;
    let runs = PlacedPrimitive::new(&set.name, elected).role_in(&forecast.placements).is_some();
    (runs && *elected != chosen.node).then(|| (chosen.node.clone(), elected.clone()))
}

/// Puts the promoted role, and the services that move with it, on the node that the agent elects.
pub(super) fn follow_elections(forecast: &mut Forecast, plan: &ActionPlan, situation: Situation<'_>) {
    for set in &situation.cluster.databases().sets {
        let Some((chosen, elected)) = election(forecast, set, plan) else { continue };
        if !PlacedPrimitive::new(&set.name, &chosen).is_promoted_in(&forecast.placements) {
            continue;
        }
        let mut dependents = BTreeMap::from([(set.service.clone(), set)]);
        situation.add_dependents(&mut dependents);
        let parts = dependents.keys().filter_map(|id| situation.find(id)).flat_map(|found| found.root.primitives());
        let ids: BTreeSet<_> =
            parts.map(|part| &part.id).filter(|id| **id == set.name || forecast.moves(id, situation)).collect();
        for (_, places) in forecast.placements.iter_mut().filter(|(id, _)| ids.contains(id)) {
            let is_on_chosen = places.iter().any(|(node, _)| *node == chosen);
            let swapped = |(node, role): (NodeName, Role)| match node {
                _ if node == chosen => (elected.clone(), role),
                _ if node == elected && is_on_chosen => (chosen.clone(), role),
                _ => (node, role),
            };
            *places = core::mem::take(places).into_iter().map(swapped).collect();
        }
    }
}

fn lost_writes(
    plan: &ActionPlan,
    set: &CopySet,
    chosen: &PlacedPrimitive,
    is_certain: bool,
    situation: Situation<'_>,
) -> Option<Remark> {
    if set.profile.election == Election::All || set.last_primary.as_ref() == Some(&chosen.node) {
        return None;
    }
    let victim = plan.intent.victim().cloned();
    let copy = if victim.is_some() { set.successor(&chosen.node, victim.as_slice()) } else { set.copy(&chosen.node) };
    let name = &set.name;
    match copy.map(|copy| (copy, copy.loss())) {
        Some((copy, loss)) if loss.is_harm() => Some(loss_remark(set, copy, is_certain, situation)),
        Some((copy, CopyLoss::LastCommits)) if victim.is_some() => {
            let text =
                format!("{name} loses its last commits, because its replication to {} is asynchronous", copy.node);
            Some(Remark::new(RemarkLevel::Warn, text))
        }
        Some((copy, _)) if copy.state == CopyState::Unapplied => {
            let text = format!("{name} must first replay its log on {}: {}", copy.node, copy.trouble());
            Some(
                Remark::new(RemarkLevel::Warn, text)
                    .help(Fix::advice("check that the timeout of its promotion allows for that")),
            )
        }
        Some((_, CopyLoss::Nothing | CopyLoss::LastCommits)) => None,
        _ => {
            let why = copy.map_or_else(|| "it does not run yet".to_owned(), DataCopy::trouble);
            let text = format!("the copy of {name} on {} is not checked: {why}", chosen.node);
            Some(Remark { kind: RemarkKind::UncheckedCopy, ..Remark::new(RemarkLevel::Warn, text) })
        }
    }
}

/// Only a constraint promotes an instance with a negative score.
fn veto(PlacedPrimitive { resource, node }: &PlacedPrimitive, situation: Situation<'_>) -> Option<Remark> {
    let is_standby =
        situation.primitives().any(|own| own.id == *resource && own.role == Role::Unpromoted && own.on.contains(node));
    let copy = situation.cluster.databases().of(resource).and_then(|set| set.copy(node));
    if !is_standby || copy.is_some_and(|copy| copy.awaits_election) {
        return None;
    }
    let score = situation.cluster.veto(resource, node)?;
    let text = format!(
        "this overrides the veto of the agent: {resource} has the score {score} on {node}. Its promotion can fail, \
         and then the service is down for longer"
    );
    let remark = Remark::of_consequence(Consequence::Veto(node.clone()), text);
    Some(remark.help(Fix::advice("wait until its score is positive, or choose another node")))
}

/// What a plan does to the instances of a database. A node that starts probes its copy, whatever the scheduler plans.
pub(super) fn moves(plan: &ActionPlan, set: &CopySet, situation: Situation<'_>) -> InstanceMoves {
    let mut moves =
        plan.forecast.as_ref().map_or_else(|| set.stop_of(&[]), |own| own.moves_of(set, plan.intent.victim()));
    if let Intent::Stack(StackTask::Start(_)) = &plan.intent {
        let absent = situation.nodes().into_iter().filter(|node| !situation.state(node).is_some_and(NodeState::is_up));
        let joins = |node: &NodeName| plan.expected.contains(&Expect::Stack(StackState::Joined(node.clone())));
        moves.started.extend(absent.filter(|node| joins(node)).cloned());
        // Without quorum there is no forecast.
        if plan.forecast.is_none() && set.primary().is_none() && !set.is_disabled {
            for node in situation.nodes() {
                let is_there = moves.started.contains(node) || situation.state(node) == Some(NodeState::Online);
                if is_there && situation.member(node).is_some_and(|member| member.standby != Some(true)) {
                    moves.running.insert(node.clone());
                }
            }
            let offered = moves.running.iter().filter(|node| situation.cluster.published(set, node).may_be_first());
            moves.promoted.extend(offered.max_by_key(|node| set.last_primary.as_ref() == Some(node)).cloned());
        }
    }
    moves
}

/// The instances that a plan leaves as old primaries.
pub(super) fn old_primaries(plan: &ActionPlan, situation: Situation<'_>) -> Vec<PlacedPrimitive> {
    let mut instances = Vec::new();
    for set in &situation.cluster.databases().sets {
        for effect in effects(plan, set, &moves(plan, set, situation), situation) {
            if let DataEffectKind::OldPrimary(node) = effect.kind {
                instances.push(PlacedPrimitive::new(&set.name, &node));
            }
        }
    }
    instances
}

fn old_primary(set: &CopySet, copy: &DataCopy, situation: Situation<'_>) -> Option<Remark> {
    let finding = problem(situation.cluster, set, copy);
    let text = format!("{}. {}", finding.title, set.profile.repair?.harm);
    // The steps have the paths of the configuration.
    let steps = situation.cluster.configured_resource(&set.name).map(|_| Fix::joined(finding.steps.clone()));
    let fix = steps.unwrap_or_else(|| fix![shell!["status"], " shows the steps"]);
    Some(Remark::of_consequence(Consequence::OldPrimary(copy.node.clone()), text).help(fix))
}

/// Without a primary nothing shows which copy is old, and the next start can promote it.
fn forgotten_state(forecast: &Forecast, set: &CopySet) -> Option<Remark> {
    let (name, bad) = (&set.name, set.bad_copies().next().filter(|_| set.profile.election == Election::ByStart)?);
    let is_promoted = |copy: &DataCopy| {
        let instance = PlacedPrimitive::new(name, &copy.node);
        instance.is_promoted_in(&forecast.placements) || forecast.promoted.contains_key(&instance)
    };
    let cause =
        format!("later, {name} can be promoted on {}, whose copy is not replicating ({})", bad.node, bad.trouble());
    (!set.copies.iter().any(is_promoted)).then(|| Remark::lost_writes(name, false, &cause))
}

/// Where all instances write, the clients follow an address, and no instance changes.
fn clients_on_bad_member(forecast: &Forecast, set: &CopySet, situation: Situation<'_>) -> Option<Remark> {
    if set.profile.election != Election::All {
        return None;
    }
    let mut dependents = BTreeMap::from([(set.service.clone(), set)]);
    situation.add_dependents(&mut dependents);
    dependents.remove(&set.service);
    let parts = dependents.keys().filter_map(|id| situation.find(id)).flat_map(|found| found.root.primitives());
    for part in parts.filter(|part| forecast.moves(&part.id, situation)) {
        let is_used =
            |copy: &&DataCopy| PlacedPrimitive::new(&part.id, &copy.node).role_in(&forecast.placements).is_some();
        if let Some(copy) = set.bad_copies().find(is_used) {
            let text = format!("{} moves to a member whose clients can wait, or read old rows", part.id);
            return Some(Remark::new(RemarkLevel::Raise, text).citing(&problem(situation.cluster, set, copy)));
        }
    }
    None
}
