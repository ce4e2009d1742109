//! The reasons that follow from a simulation.

use std::collections::BTreeSet;

use super::super::preview::phrase;
use super::claims::{AnswerClaims, Grounds};
use super::guests::with_guests;
use super::outcome::active;
use super::{AnswerReason, Question, ResourceOutcome, ServiceOutcome, Votes, data, takeover};
use crate::model::claim::ClaimCondition::{Fencing, Quorum};
use crate::model::claim::Verdict;
use crate::model::claim::{ClaimEvidence, ClaimStanding};
use crate::model::{
    Change, Fenceability, Fix, Item, NodeName, Placement, Primitive, Remedy, ResourceId, Simulation, Skeleton,
};
use crate::situation::Situation;
use crate::situation::operands::list;

/// Reasons about fencing: which nodes would be fenced, and whether it works.
pub(super) fn fencing(
    question: &Question,
    simulation: &Simulation,
    votes: &Votes,
    situation: Situation<'_>,
) -> Vec<AnswerReason> {
    let mut reasons = Vec::new();
    let lost: &[NodeName] = if let Question::NodesDown(nodes) = question { nodes } else { &[] };
    let expected = with_guests(situation, lost);
    for (node, task, why) in &simulation.nodes {
        if !expected.contains(node) {
            let why = why.as_ref().map_or_else(String::new, |why| format!(": {why}"));
            reasons.push(AnswerReason::new(Verdict::Degraded, format!("side effect on {node}: {task}{why}")));
        }
    }
    if lost.is_empty() {
        return reasons;
    }
    let enabled = situation.status().and_then(|status| status.options.fencing_enabled);
    if enabled == Some(false) {
        let message = "fencing disabled: if a lost node still runs, services run twice";
        reasons.push(AnswerReason::new(Verdict::Degraded, message).help("configure fencing"));
    } else if !votes.stops_recovery() {
        // The simulation has a Remote node in standby.
        let members = lost.iter().filter(|node| situation.is_member(node));
        let spared: Vec<&NodeName> =
            members.filter(|node| !simulation.nodes.iter().any(|(fenced, ..)| fenced == *node)).collect();
        if !spared.is_empty() {
            let message = format!("{} would not be fenced", list(&spared));
            reasons.push(AnswerReason::new(Verdict::Degraded, message));
        }
    }
    reasons
}

/// The reasons for the loss of nodes that need no simulation: votes, DRBD copies, and fence devices.
pub(super) fn without_scheduler(question: &Question, votes: &Votes, situation: Situation<'_>) -> Grounds {
    if question.lost().is_empty() {
        return Grounds { reasons: Vec::new(), evidence: AnswerClaims::without_lost_node().into() };
    }
    let mut of_votes = votes.reason();
    // The services have moved before the vote is gone.
    if matches!(question, Question::Reboot(_)) && votes.stops_recovery() && !votes.stops_services() {
        of_votes.level = Verdict::Degraded;
        of_votes.description.push_str(": services keep running, but are not recovered");
    }
    let mut grounds = Grounds::of(Quorum, vec![of_votes]);
    grounds.append(data::grounds_without(situation, question.lost(), question.departure()));
    if let Question::NodesDown(lost) = question {
        if let Some(pause) = situation.cluster.write_pause(lost) {
            grounds.reasons.push(AnswerReason::new(Verdict::Healthy, pause.to_string()));
        }
        for node in lost.iter().filter(|node| situation.cluster.fenceability(node, lost) != Fenceability::Disabled) {
            grounds.reasons.extend(of_devices(node, situation));
        }
    }
    grounds.evidence.push(fencing_evidence(question, situation));
    if let Some(obstacle) = takeover::fence_obstacle(question, situation) {
        grounds.add(Fencing, [takeover::as_reason(&obstacle, Verdict::Degraded, situation)]);
    } else if let Some(what) = unchecked_fencing(question, situation).filter(|_| !votes.stops_recovery()) {
        let devices =
            situation.primitives().filter(|primitive| primitive.is_fence_device() && is_broken(primitive, situation));
        let broken: Vec<_> = devices.map(|device| &device.id).collect::<BTreeSet<_>>().into_iter().collect();
        if !broken.is_empty() {
            let message = format!("{} not working: if fencing fails, nothing is recovered", list(&broken));
            grounds.add(Fencing, [AnswerReason::new(Verdict::Degraded, message).help("repair it first")]);
        } else if situation.cluster.readiness().configuration.is_some() {
            grounds.reasons.push(AnswerReason::new(Verdict::Healthy, what));
        }
    }
    grounds
}

/// What the devices of a node were not seen to do, and what their platform cannot do. A refuted device that Pacemaker would rely on is
/// an obstacle as well.
fn of_devices(node: &NodeName, situation: Situation<'_>) -> Vec<AnswerReason> {
    let mut reasons: Vec<AnswerReason> = Vec::new();
    for device in situation.cluster.device_states(node).unwrap_or_default() {
        if device.state.is_refuted() || !(device.is_sound() || device.target.is_disabled) {
            let has_failed = device.state.is_refuted() || device.target.failed_call().is_some();
            reasons.push(AnswerReason::new(
                if has_failed { Verdict::Degraded } else { Verdict::Healthy },
                device.description(),
            ));
        }
        for limit in &device.target.limits {
            let way_out = limit.way_out(&device.target.id, node);
            let reason =
                AnswerReason::new(Verdict::Healthy, limit.description(node)).with_fix(Some(&way_out), situation);
            if !reasons.contains(&reason) {
                reasons.push(reason);
            }
        }
    }
    reasons
}

/// An obstacle to the fencing counts only for the services that wait for it.
fn fencing_evidence(question: &Question, situation: Situation<'_>) -> ClaimEvidence {
    let Question::NodesDown(lost) = question else { return Fencing.shown("an orderly stop needs none") };
    if let Some(what) = unchecked_fencing(question, situation) {
        return Fencing.not_checked("fencing not checked").because(what);
    }
    let is_possible =
        |node: &NodeName| matches!(situation.cluster.fenceability(node, lost), Fenceability::Possible { .. });
    if lost.iter().all(is_possible) {
        let limit = situation.cluster.fencing_limit(lost);
        limit.unwrap_or_else(|| Fencing.shown(format!("the other nodes can fence {}", list(lost))))
    } else {
        Fencing.is(ClaimStanding::Accepted, "without a fencing")
    }
}

/// What is unknown about the fencing of the lost nodes.
pub(super) fn unchecked_fencing(question: &Question, situation: Situation<'_>) -> Option<String> {
    let Question::NodesDown(lost) = question else { return None };
    let node = lost.iter().find(|node| situation.cluster.fenceability(node, lost) == Fenceability::Unknown)?;
    Some(format!("fence devices of {node} unknown"))
}

/// A lost Remote node whose loss the cluster may not notice.
pub(super) fn unmonitored_remote(question: &Question, skeleton: &Skeleton, situation: Situation<'_>) -> Option<String> {
    let has_monitor =
        |node: &NodeName| skeleton.resources.get(&ResourceId::new(node)).is_some_and(|own| !own.monitors.is_empty());
    let node = question.lost().iter().find(|node| !situation.is_member(node) && !has_monitor(node))?;
    Some(format!("the connection to {node} has no monitor: its loss may not be detected"))
}

/// Of a cloned device, one running instance is enough.
fn is_broken(device: &Primitive, situation: Situation<'_>) -> bool {
    let mut instances = situation.primitives().filter(|part| part.id == device.id);
    device.failed == Some(true) || (device.is_enabled() && instances.all(|instance| instance.on.is_empty()))
}

/// The reason about services that are down with or without the loss.
pub(super) fn already_down(
    question: &Question,
    services: &[ServiceOutcome],
    situation: Situation<'_>,
) -> Option<AnswerReason> {
    let roots = situation.status().into_iter().flat_map(|status| &status.resources);
    let is_down_now = |(root, service): &(&Item, &ServiceOutcome)| {
        let should_run = !service.fence_device && !root.is_disabled() && root.primitives().any(Primitive::is_enabled);
        should_run && service.now.is_empty() && service.fate == ResourceOutcome::Unchanged
    };
    let already: Vec<_> = roots.zip(services).filter(is_down_now).map(|(_, service)| &service.id).collect();
    let first = already.first().filter(|_| matches!(question, Question::NodesDown(_)))?;
    let message = format!(
        "{} {} down already, and would stay down",
        list(&already),
        if already.len() == 1 { "is" } else { "are" }
    );
    Some(
        AnswerReason::new(Verdict::Degraded, message)
            .help(situation.cluster.render(&Fix::from(Remedy::Why((*first).clone())))),
    )
}

/// The reason about fence devices that stay down.
pub(super) fn devices_down(
    question: &Question,
    services: &[ServiceOutcome],
    situation: Situation<'_>,
) -> Option<AnswerReason> {
    let down = services.iter().filter(|service| service.fate == ResourceOutcome::Down && service.fence_device);
    let devices: Vec<&ResourceId> = down.map(|service| &service.id).collect();
    // With one node left, there is no node to fence.
    let left = super::members(situation).into_iter().filter(|node| !question.lost().contains(node)).count();
    (!devices.is_empty() && left > 1)
        .then(|| AnswerReason::new(Verdict::Degraded, format!("fence devices stay down: {}", list(&devices))))
}

/// Reasons about clones with fewer instances. Instances on lost nodes do not count.
pub(super) fn fewer_instances(
    services: &[ServiceOutcome],
    now: &Placement,
    after: &Placement,
    question: &Question,
    situation: Situation<'_>,
) -> Vec<AnswerReason> {
    let mut reasons = Vec::new();
    let roots = situation.status().into_iter().flat_map(|status| &status.resources);
    for (root, service) in roots.zip(services) {
        if !matches!(root, Item::Clone(_) | Item::Bundle(_)) || service.fate == ResourceOutcome::Down {
            continue;
        }
        let gone: Vec<NodeName> = active(root, now).difference(&active(root, after)).cloned().collect();
        let beyond: Vec<&NodeName> = gone.iter().filter(|node| !question.lost().contains(node)).collect();
        if !beyond.is_empty() {
            let message = format!("{} loses its instance on {}", service.id, list(&beyond));
            reasons.push(AnswerReason::new(Verdict::Degraded, message));
        }
    }
    reasons
}

/// Reasons about blocked changes.
pub(super) fn blocked(changes: &[Change], lost: &[NodeName]) -> Vec<AnswerReason> {
    let stuck = changes.iter().filter(|change| {
        let at_lost = change.from.as_ref().is_some_and(|node| lost.contains(node));
        change.blocked && !at_lost
    });
    stuck.map(|change| AnswerReason::new(Verdict::Degraded, format!("blocked: {}", phrase(change)))).collect()
}

/// The reason if the cluster would not react to the failure of a primitive.
pub(super) fn unhandled_failure(id: &ResourceId, node: &NodeName, simulation: &Simulation) -> Option<AnswerReason> {
    let touched = simulation.changes.iter().flatten().any(|change| change.resource.as_str() == id.without_instance());
    let fenced = simulation.nodes.iter().any(|(fenced, ..)| fenced == node);
    if touched || fenced {
        return None;
    }
    let mut left = None;
    for root in simulation.after.iter().flat_map(|after| &after.resources) {
        root.each_primitive(&mut |primitive| {
            if primitive.id == *id && primitive.on.contains(node) {
                left = Some(primitive.failed == Some(true) || primitive.blocked == Some(true));
            }
        });
    }
    Some(match left {
        Some(true) => {
            let message = format!("the cluster would not recover {id}");
            AnswerReason::new(Verdict::Critical, message).help("check its on-fail, maintenance and is-managed")
        }
        _ => AnswerReason::new(
            Verdict::Unknown,
            format!("no reaction of the cluster: unknown whether it counts {id} as failed"),
        ),
    })
}

/// The changes that the cluster is about to make anyway.
pub(super) fn pending_changes(simulation: &Simulation) -> Vec<String> {
    let nodes = simulation.nodes.iter().map(|(node, task, _)| format!("{node}: {task}"));
    nodes.chain(simulation.changes.iter().flatten().map(phrase)).collect()
}
