//! What leaves a fault out although the scheduler would recover its service.

use core::time::Duration;

use super::delays::fence_delay;
use super::plan::FaultPlan;
use super::survey::DrillSurvey;
use super::{DrillFault, service_item};
use crate::action::Situation;
use crate::model::{Item, NodeName, Primitive, ResourceId};
use crate::observe::stored::{cuts_off_only, knows_power};

/// The least time by which the winner of a split must be ahead.
const LEAST_LEAD: Duration = Duration::from_secs(2);

/// The agents of virtual machines and system containers.
const GUEST_AGENTS: [&str; 3] = [":VirtualDomain", ":Xen", ":lxc"];

/// `Err`: why the fault is left out.
pub(super) fn check(plan: &FaultPlan, survey: &DrillSurvey, situation: Situation<'_>) -> Result<(), String> {
    let is_moved = |guest: &&Primitive| {
        let mut services = plan.others.iter().chain([&survey.service]).filter_map(|id| service_item(situation, id));
        services.any(|item| item.primitives().any(|part| part.id == guest.id))
    };
    let is_hit = |guest: &&Primitive| plan.victims.iter().any(|node| guest.on.contains(node));
    let mut own_guests = situation.primitives().filter(|part| is_own_guest(part, survey, situation));
    if let Some(guest) = own_guests.find(|guest| is_hit(guest) || plan.fault == DrillFault::Move && is_moved(guest)) {
        return Err(format!("hatui runs in {}", guest.id));
    }
    let target = (plan.fault != DrillFault::Move).then_some(&plan.target);
    if let Some(own) = plan.victims.iter().chain(target).find(|node| survey.is_own_host(node)) {
        return Err(format!("hatui runs on {own}"));
    }
    plan.victims
        .iter()
        .try_for_each(|node| check_data(node, survey, situation).and_then(|()| check_return(node, situation)))
}

/// Whether a resource runs the host of hatui: as a guest node, or as a machine with the name of the host in its id.
fn is_own_guest(part: &Primitive, survey: &DrillSurvey, situation: Situation<'_>) -> bool {
    let mut names = survey.own_identity.iter().filter_map(|own| own.split('.').next()).filter(|own| !own.is_empty());
    let is_machine = GUEST_AGENTS.iter().any(|agent| part.agent.ends_with(agent));
    names.any(|own| {
        is_machine && part.id.to_ascii_lowercase().contains(&own.to_ascii_lowercase())
            || situation.status().and_then(|status| status.resource_of_guest(&NodeName::new(own))) == Some(&part.id)
    })
}

fn check_data(node: &NodeName, survey: &DrillSurvey, situation: Situation<'_>) -> Result<(), String> {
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

fn check_return(node: &NodeName, situation: Situation<'_>) -> Result<(), String> {
    let setup = situation.cluster.readiness().fence_setup().ok_or("the configuration of fencing is unknown")?;
    if !setup.is_enabled {
        return Err("fencing is disabled".to_owned());
    }
    if setup.fence_methods(node).into_iter().flat_map(|(_, devices)| devices).any(|device| cuts_off_only(&device.agent))
    {
        return Err(format!("a fencing only cuts {node} off, and does not restart it"));
    }
    if stays_off(situation) && !can_power_on(node, situation) {
        return Err(format!("a fencing leaves {node} off, and the cluster cannot power it on"));
    }
    Ok(())
}

/// Whether the devices that Pacemaker would choose are power switches. SBD reports success, and leaves the node off.
pub(crate) fn can_power_on(node: &NodeName, situation: Situation<'_>) -> bool {
    let methods =
        situation.cluster.readiness().fence_setup().map(|setup| setup.fence_methods(node)).unwrap_or_default();
    let mut working =
        methods.iter().filter(|(_, devices)| devices.iter().any(|device| device.agent != "fence_kdump")).peekable();
    let first_level = working.peek().map(|(level, _)| *level);
    let mut chosen = working.filter(|(level, _)| Some(*level) == first_level).flat_map(|(_, devices)| devices);
    first_level.is_some() && chosen.all(|device| knows_power(&device.agent))
}

/// Both sides of a split can fence. `Err`: nothing decides for one of them.
pub(super) fn check_race(others: &[NodeName], survey: &DrillSurvey, situation: Situation<'_>) -> Result<(), String> {
    let quorum = situation.cluster.state().quorum.as_ref().filter(|_| !situation.cluster.ignores_quorum());
    // The winner's device must have switched before the loser's begins.
    let needed = survey.switch.as_ref().map_or(Duration::ZERO, |switch| switch.answer_time).max(LEAST_LEAD);
    let lead = |other| Some(fence_delay(situation, &survey.active)?.lead(fence_delay(situation, other)?));
    let why = match (others, quorum) {
        ([_], Some(quorum)) if quorum.qdevice_votes.is_some_and(|votes| votes > 0) => return Ok(()),
        ([other], _) if lead(other).is_none_or(|lead| lead < needed) => {
            format!("no fence delay gives one of them a certain lead of {} s", needed.as_millis().div_ceil(1000))
        }
        ([_], Some(quorum)) if quorum.has_flag("WaitForAll") => return Ok(()),
        ([_], _) => "without wait_for_all, the loser fences the winner after its boot".to_owned(),
        _ => "both sides would fence".to_owned(),
    };
    Err(format!("both nodes could die: {why}"))
}

/// Whether the cluster leaves a node off that it has fenced.
pub(super) fn stays_off(situation: Situation<'_>) -> bool {
    situation.cluster.option("stonith-action").is_some_and(|action| action != "reboot")
}

/// The promoted clones on these nodes that replicate without DRBD. hatui cannot see whether they are synchronous.
pub(crate) fn self_replicating<'a>(nodes: &[NodeName], situation: Situation<'a>) -> Vec<&'a ResourceId> {
    let clones =
        situation.status().into_iter().flat_map(|status| &status.resources).filter(|item| item.is_promotable());
    let lost = clones.filter(|item| item.only_node().is_some_and(|node| nodes.contains(node)));
    lost.filter(|item| !item.primitives().any(Primitive::is_drbd)).map(Item::id).collect()
}
