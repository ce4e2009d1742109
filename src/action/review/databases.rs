//! What an action does to the copies of databases: which one it promotes, starts or leaves behind.
//!
//! These remarks are derived from the present copies and not stored in the forecast, so that a later answer of an instance counts.

use crate::action::intent::Intent;
use crate::action::plan::ActionPlan;
use crate::forecast::preview::losses::{against_switchover, loss_remark, stall_remark};
use crate::forecast::settle::{Forecast, PlacedPrimitive};
use crate::model::copies::profiles::{Election, Switchover};
use crate::model::copies::{CopyLoss, CopySet, CopyState, DataCopy};
use crate::model::findings::databases::problem;
use crate::model::{Fix, NodeName, NodeState, Role};
use crate::situation::Situation;
use crate::situation::operands::StackTask;
use crate::situation::remark::{Consequence, Remark, RemarkKind, RemarkLevel};

pub(in crate::action) fn remarks(plan: &ActionPlan, situation: Situation<'_>) -> Vec<Remark> {
    let mut remarks = Vec::new();
    let forecast = plan.forecast.as_deref();
    for set in &situation.cluster.databases.sets {
        let old = set.copies.iter().filter(|copy| copy.state == CopyState::OldPrimary);
        let started = old.filter(|copy| starts(plan, set, &copy.node, situation));
        remarks.extend(started.filter_map(|copy| old_primary(set, copy, situation)));
        remarks.extend(forecast.and_then(|forecast| change_of_primary(plan, forecast, set, situation)));
        remarks.extend(forecast.and_then(|forecast| stalled_commits(forecast, set)));
        remarks.extend(forecast.and_then(|forecast| forgotten_state(forecast, set)));
    }
    for (instance, is_certain) in forecast.iter().flat_map(|forecast| &forecast.promoted) {
        remarks.extend(lost_writes(plan, instance, *is_certain, situation));
        remarks.extend(veto(instance, situation).filter(|_| *is_certain));
    }
    // A node that hangs must be fenced, whatever becomes of the data.
    if matches!(plan.intent, Intent::Fence(..)) {
        remarks.iter_mut().for_each(Remark::reduce_to_warning);
    }
    remarks
}

fn lost_writes(
    plan: &ActionPlan,
    chosen: &PlacedPrimitive,
    is_certain: bool,
    situation: Situation<'_>,
) -> Option<Remark> {
    let set = situation.cluster.databases.of(&chosen.resource).filter(|set| set.profile.election != Election::All)?;
    let victim = plan.intent.victim().cloned();
    let copy = if victim.is_some() { set.successor(&chosen.node, victim.as_slice()) } else { set.copy(&chosen.node) };
    let name = &set.name;
    match copy.map(|copy| (copy, copy.loss())) {
        Some((copy, loss)) if loss.is_harm() => Some(loss_remark(set, copy, is_certain, situation)),
        Some((copy, CopyLoss::LastCommits)) if victim.is_some() => {
            let text = format!("{name} loses its last commits: they do not wait for {}", copy.node);
            Some(Remark::new(RemarkLevel::Warn, text))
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
    let score = situation.cluster.veto(resource, node).filter(|_| is_standby)?;
    let text = format!(
        "this overrides the veto of the agent: {resource} has the score {score} on {node}. Its promotion can fail, \
         and then the service is down for longer"
    );
    let remark = Remark::of_consequence(Consequence::Veto(node.clone()), text);
    Some(remark.help("wait until its score is positive, or choose another node"))
}

fn starts(plan: &ActionPlan, set: &CopySet, node: &NodeName, situation: Situation<'_>) -> bool {
    if let Intent::Stack(StackTask::Start(named)) = &plan.intent {
        return (named.is_empty() || named.contains(node)) && !situation.state(node).is_some_and(NodeState::is_up);
    }
    let instance = PlacedPrimitive::new(&set.name, node);
    let runs_now = instance.role_in(&situation.placements()).is_some();
    !runs_now && plan.forecast.as_ref().is_some_and(|forecast| instance.role_in(&forecast.placements).is_some())
}

fn old_primary(set: &CopySet, copy: &DataCopy, situation: Situation<'_>) -> Option<Remark> {
    let finding = problem(situation.cluster, set, copy);
    let text = format!("{}. {}", finding.title, set.profile.repair?.harm);
    Some(
        Remark::of_consequence(Consequence::OldPrimary(copy.node.clone()), text)
            .help(Fix::joined(finding.steps.clone())),
    )
}

/// What the maker says about a primary that another copy replaces.
fn change_of_primary(
    plan: &ActionPlan,
    forecast: &Forecast,
    set: &CopySet,
    situation: Situation<'_>,
) -> Option<Remark> {
    let (name, old) = (&set.name, &set.primary()?.node);
    let is_replaced =
        |(new, is_certain): (&PlacedPrimitive, &bool)| *is_certain && new.resource == *name && new.node != *old;
    forecast.promoted.iter().any(is_replaced).then_some(())?;
    if !forecast.fenced.contains(old) && plan.intent.victim() != Some(old) {
        let remark = against_switchover(set, situation)?;
        let is_futile =
            matches!(plan.intent, Intent::Move { .. }) && set.profile.switchover != Switchover::LeavesOldPrimary;
        return Some(if is_futile { Remark { level: RemarkLevel::Refuse, ..remark } } else { remark });
    }
    let need = situation.cluster.published(set, old).need_after_loss()?;
    Some(Remark::new(RemarkLevel::Warn, format!("afterwards, {name} must be {need} on {old} before it starts there")))
}

/// Without a primary nothing shows which copy is old, and the next start can promote it.
fn forgotten_state(forecast: &Forecast, set: &CopySet) -> Option<Remark> {
    let (name, bad) = (&set.name, set.bad_copies().next().filter(|_| set.profile.election == Election::ByStart)?);
    let is_promoted = |copy: &DataCopy| {
        let instance = PlacedPrimitive::new(name, &copy.node);
        instance.is_promoted_in(&forecast.placements) || forecast.promoted.contains_key(&instance)
    };
    let cause = format!("later, {name} can be promoted on {}, whose copy does not follow: {}", bad.node, bad.trouble());
    (!set.copies.iter().any(is_promoted)).then(|| Remark::lost_writes(name, false, &cause))
}

fn stalled_commits(forecast: &Forecast, set: &CopySet) -> Option<Remark> {
    let keeps_running = |node: &NodeName| PlacedPrimitive::new(&set.name, node).role_in(&forecast.placements).is_some();
    set.stalls_with(keeps_running).then(|| stall_remark(set))
}
