//! What ends a fault, if the cluster does not end it by itself.

use super::engine::{POWER_ON_DELAY, RunningFault};
use super::guards::stays_off;
use super::plan::FaultCause;
use super::script::WatchedFault;
use super::serving_node;
use super::survey::DrillSurvey;
use crate::action::full_stop::Daemon;
use crate::action::intent::Intent;
use crate::model::cluster::votes::QdeviceFault;
use crate::model::tools::copies::CopyRole;
use crate::model::{NodeName, NodeState, ResourceId};
use crate::sequence::guard::has_fencing_failed;
use crate::situation::Situation;
use crate::situation::operands::{ActionTarget, FenceAction, StackTask};

/// The repairs that are possible now, the most urgent first.
pub(super) fn possible(
    current: &RunningFault<WatchedFault>,
    survey: &DrillSurvey,
    situation: Situation<'_>,
) -> Vec<FaultCause> {
    let plan = &current.fault.plan;
    let mut repairs = Vec::from_iter(match &current.fault.verification {
        Some(verification) => verification.repair(situation),
        None => restored_power(current, survey, situation),
    });
    if !situation.is_cluster_idle() {
        return repairs;
    }
    for node in plan.victims.iter().filter(|node| situation.cluster.not_reset(node).is_none()) {
        let start = || FaultCause::Action(Intent::Stack(StackTask::Start(vec![node.clone()])));
        let state = situation.state(node).unwrap_or(NodeState::Unknown);
        if state.is_up() && situation.cluster.qdevice_faults().contains(&(node, QdeviceFault::NotRunning)) {
            repairs.push(start());
        }
        for id in plan.crashed.iter().filter(|id| has_recovered(id, node, situation)) {
            repairs.push(FaultCause::Action(Intent::Cleanup(vec![ActionTarget::ResourceOn(id.clone(), node.clone())])));
        }
        if !matches!(state, NodeState::Offline | NodeState::OfflineStandby) {
            continue;
        }
        if let Some(cut) = plan.cut.as_ref().filter(|_| *node != plan.target) {
            repairs.push(FaultCause::Command { node: plan.target.clone(), argv: cut.lift.clone() });
        }
        if situation.is_back_without_stack(node, current.began) {
            repairs.extend((!survey.starts_at_boot(node)).then(start));
        } else if plan.switch.is_none() && is_left_off(current, node, situation) {
            repairs.push(FaultCause::Action(Intent::Fence(node.clone(), FenceAction::On)));
        }
    }
    if let Some(killed) = plan.killed.clone().filter(|_| current.fault.is_noticed)
        && serving_node(situation, &survey.service).is_some()
    {
        repairs.push(FaultCause::Action(Intent::Cleanup(vec![ActionTarget::ResourceOn(killed, plan.target.clone())])));
    }
    repairs
}

/// Whether a copy has a failure on record, and runs again with nothing against it.
fn has_recovered(id: &ResourceId, node: &NodeName, situation: Situation<'_>) -> bool {
    let mut failures = situation.status().into_iter().flat_map(|status| &status.failures);
    let set = situation.cluster.databases().of(id).filter(|set| !set.is_pending && situation.is_cluster_idle());
    let copy = set.and_then(|set| set.copy(node));
    failures.any(|failure| failure.node == *node && failure.is_of(id))
        && copy.is_some_and(|copy| copy.role == CopyRole::Replica && !copy.state.is_bad())
}

fn is_left_off(current: &RunningFault<WatchedFault>, node: &NodeName, situation: Situation<'_>) -> bool {
    let is_fenced = situation.state(node).is_some_and(|state| state.is_gone() && !state.is_unclean());
    let is_asked_to_reboot = matches!(current.fault.plan.cause, FaultCause::Action(_));
    situation.now.since(current.began) >= POWER_ON_DELAY
        || (is_fenced && stays_off(node, !is_asked_to_reboot, situation))
}

/// The power that hatui has cut returns by the same direct call, because the fencing is what is being tested. The plan has
/// checked that the node cannot run services alone. No fencing is ever confirmed: the node ends its UNCLEAN state by joining.
fn restored_power(
    current: &RunningFault<WatchedFault>,
    survey: &DrillSurvey,
    situation: Situation<'_>,
) -> Option<FaultCause> {
    let (plan, node) = (&current.fault.plan, &current.fault.plan.target);
    let (switch, state) = (plan.switch.as_ref()?, situation.state(node).filter(|_| situation.is_fresh())?);
    if !state.is_gone() || !situation.being_fenced().is_empty() {
        return None;
    }
    if situation.is_back_without_stack(node, current.began) {
        // The action `cluster start` does not start an UNCLEAN node unattended. This is what an enabled stack does at boot.
        let is_due = state.is_unclean() && !survey.starts_at_boot(node);
        return is_due.then(|| FaultCause::Command { node: node.clone(), argv: Daemon::Pacemaker.start() });
    }
    let has_booted = situation.cluster.connected_view(node).is_some_and(|view| view.contact.since > current.began);
    let is_due = has_fencing_failed(node, current.began, situation) || is_left_off(current, node, situation);
    (is_due && !has_booted).then(|| FaultCause::Switch { switch: Box::new(switch.clone()), on: true })
}
