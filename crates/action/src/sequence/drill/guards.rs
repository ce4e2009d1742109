//! What leaves a fault out although the scheduler would recover its service.

use core::time::Duration;

use super::devices::{DescribedDevice, first_methods};
use super::plan::{FaultCause, FaultPlan};
use super::survey::DrillSurvey;
use super::{DrillFault, service_item};
use crate::model::cluster::own_host::{OwnHostLoss, Removal};
use crate::model::tools::copies::CopySet;
use crate::model::tools::copies::profiles::Election;
use crate::model::units::span;
use crate::model::{Item, NodeName};
use crate::situation::Situation;
use crate::situation::delays::fence_delay;

/// The least time by which the winner of a split must be ahead.
const LEAST_LEAD: Duration = Duration::from_secs(2);

/// `Err`: why the fault is left out.
pub(super) fn check(plan: &FaultPlan, survey: &DrillSurvey, situation: Situation<'_>) -> Result<(), String> {
    if let Some(loss) = own_host_loss(plan, survey, situation) {
        return Err(loss.to_string());
    }
    for node in &plan.victims {
        check_data(node, survey, situation)?;
        check_return(node, plan, situation)?;
    }
    // A stop that fails, or a second link that does not hold, ends in a fencing too.
    let at_risk =
        survey.machines.keys().filter(|node| plan.has_cut() || **node == plan.target || plan.victims.contains(node));
    for node in at_risk.filter(|_| !matches!(plan.fault, DrillFault::Move | DrillFault::Shutdown)) {
        situation.cluster.require_verified(node)?;
        if let Some(failure) = survey.without_switch.get(node) {
            return Err(failure.clone());
        }
    }
    if plan.fault == DrillFault::Power && situation.cluster.may_run_alone(&plan.target) != Some(false) {
        return Err(format!(
            "{} could gain quorum alone, so hatui could not power it on after a failed fencing",
            plan.target
        ));
    }
    Ok(())
}

/// Each fault but the move can end in the fencing of its target.
fn own_host_loss(plan: &FaultPlan, survey: &DrillSurvey, situation: Situation<'_>) -> Option<OwnHostLoss> {
    let loss = |removal, node| survey.own_host_loss(removal, node, situation.cluster);
    if plan.fault != DrillFault::Move {
        return plan.victims.iter().chain([&plan.target]).find_map(|node| loss(Removal::Machine, node));
    }
    let services = plan.others.iter().chain([&survey.service]).filter_map(|id| service_item(situation, id));
    services.flat_map(Item::primitives).find_map(|part| loss(Removal::Resource(&part.id), &survey.active))
}

fn check_data(node: &NodeName, survey: &DrillSurvey, situation: Situation<'_>) -> Result<(), String> {
    for set in promoted_on(core::slice::from_ref(node), situation) {
        if let Some(need) = situation.cluster.published(set, node).need_after_loss() {
            return Err(format!("afterwards, {} would have to be {need} on {node}", set.name));
        }
    }
    if !situation.cluster.state().replicas.iter().any(|replica| replica.is_primary(node)) {
        return Ok(());
    }
    match survey.machines.get(node).filter(|own| !own.replications.is_empty()) {
        None => Err(format!("`drbdsetup show` gives no answer on {node}")),
        Some(own) if own.is_asynchronous => {
            Err(format!("DRBD uses protocol A, so the loss of {node} would lose acknowledged writes"))
        }
        Some(_) => Ok(()),
    }
}

/// Whether a node that the fault takes away comes back.
fn check_return(node: &NodeName, plan: &FaultPlan, situation: Situation<'_>) -> Result<(), String> {
    if let Some(problem) = situation.cluster.boot_findings(node).find(|problem| problem.rule.bars_return()) {
        return Err(problem.title.to_string());
    }
    if situation.cluster.readiness().fence_setup().is_some_and(|setup| !setup.is_enabled) {
        return Err("fencing is disabled".to_owned());
    }
    let devices: Vec<_> = first_methods(node, situation)?.into_iter().flatten().collect();
    if devices.iter().any(|device| device.cuts_off_only()) {
        return Err(format!("a fencing only cuts {node} off, and does not restart it"));
    }
    let can_power_on = !devices.is_empty() && devices.iter().all(|device| device.switches_power());
    if stays_off(node, !matches!(plan.cause, FaultCause::Action(_)), situation) && !can_power_on {
        return Err(format!("a fencing leaves {node} off, and the cluster cannot power it on"));
    }
    Ok(())
}

/// Both sides of a split can fence. `Err`: nothing decides for one of them.
pub(super) fn check_race(others: &[NodeName], survey: &DrillSurvey, situation: Situation<'_>) -> Result<(), String> {
    let quorum = situation.cluster.state().quorum.as_ref().filter(|_| !situation.cluster.ignores_quorum());
    let why = match (others, quorum) {
        ([_], Some(_)) if situation.cluster.has_qdevice() && situation.cluster.qdevice_faults().is_empty() => {
            return Ok(());
        }
        ([other], _) => match check_lead(other, survey, situation) {
            Err(why) => why,
            Ok(()) if quorum.is_some_and(|quorum| quorum.has_flag("WaitForAll")) => return Ok(()),
            Ok(()) => "without wait_for_all, the loser fences the winner after its boot".to_owned(),
        },
        _ => "both sides would fence".to_owned(),
    };
    Err(format!("both nodes could die: {why}"))
}

/// The loser of a split must be off before its own fencing of the winner begins.
fn check_lead(other: &NodeName, survey: &DrillSurvey, situation: Situation<'_>) -> Result<(), String> {
    let delays = fence_delay(situation, &survey.active).zip(fence_delay(situation, other));
    let Some((own, others)) = delays.filter(|(own, others)| own.lead(others) >= LEAST_LEAD) else {
        return Err(format!("no fence delay gives one of them a certain lead of {}", span(LEAST_LEAD, 0)));
    };
    let (lead, loser) = (own.lead(&others), if own.least < others.least { &survey.active } else { other });
    let limits = first_methods(loser, situation)?.into_iter().flatten().map(DescribedDevice::fencing_limit);
    let lead_text = span(lead, 0);
    match (survey.measured.switch_time(loser), limits.sum::<Option<Duration>>()) {
        (Some(took), _) if took >= lead => {
            Err(format!("the lead is {lead_text}, and switching {loser} off has taken up to {}", span(took, 60)))
        }
        (None, limit) if !survey.will_time_devices && limit.is_none_or(|limit| limit.is_zero() || limit > lead) => {
            Err(format!("the lead is {lead_text}, and no drill has timed a fencing of {loser}; fence both nodes first"))
        }
        _ => Ok(()),
    }
}

/// Whether a node stays off after its fencing. `is_by_cluster`: nobody has asked for a reboot, so `stonith-action` decides.
pub(super) fn stays_off(node: &NodeName, is_by_cluster: bool, situation: Situation<'_>) -> bool {
    let mut devices = first_methods(node, situation).unwrap_or_default().into_iter().flatten();
    let is_off_wanted = situation.cluster.option("stonith-action").is_some_and(|action| action != "reboot");
    (is_by_cluster && is_off_wanted) || devices.any(DescribedDevice::leaves_off)
}

/// The databases whose only primary is on one of these nodes.
pub fn promoted_on<'a>(nodes: &[NodeName], situation: Situation<'a>) -> Vec<&'a CopySet> {
    let sets = situation.cluster.databases().sets.iter().filter(|set| set.profile.election != Election::All);
    sets.filter(|set| set.primary().is_some_and(|copy| nodes.contains(&copy.node))).collect()
}
