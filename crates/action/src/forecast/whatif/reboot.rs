//! Whether a node is safe to reboot: the simulated standby of the node, plus the state of the other nodes, votes and DRBD.
//! These checks decide. Each other gap of the cluster is named beside the answer (`claims.rs`).

use super::super::preview::{self, phrase};
use super::claims::Grounds;
use super::{Answer, AnswerReason, Assessment, Question};
use crate::forecast::returns::{NOT_TO_THE_END, ReturnAnswer};
use crate::model::claim::ClaimCondition::{Copies, Nodes, Services};
use crate::model::claim::Verdict;
use crate::model::{NodeName, NodeState, ResourceId};
use crate::situation::operands::list;
use crate::situation::remark::Remark;
use crate::situation::{Situation, progress_suffix};

/// More changes are only counted.
const MOST_CHANGES: usize = 3;

/// The services that are interrupted by the standby before a reboot, each with its primitives; those that stay down are left out.
pub fn interrupted(answer: &Answer, situation: Situation<'_>) -> Vec<(ResourceId, Vec<ResourceId>)> {
    if !matches!(answer.question, Question::Reboot(_)) {
        return Vec::new();
    }
    let mut services = preview::interrupted(&answer.changes, situation);
    let down = answer.services_down();
    services.retain(|(id, _)| !down.contains(&id));
    services
}

/// The answer with all further reasons against a reboot.
pub(super) fn add_reasons(simulated: Assessment, node: &NodeName, situation: Situation<'_>) -> Assessment {
    type RebootCheck = fn(&NodeName, Situation<'_>, &mut Vec<AnswerReason>);
    let checks: [(_, RebootCheck); 5] = [
        (Nodes, check_node),
        (Nodes, check_other_nodes),
        (Services, check_unmanaged),
        (Copies, check_replication),
        (Nodes, check_next_boot),
    ];
    let mut grounds = Grounds::default();
    for (condition, check) in checks {
        let mut reasons = Vec::new();
        check(node, situation, &mut reasons);
        grounds.add(condition, reasons);
    }
    let own = simulated.with(grounds);
    let answer = &own.answer;
    // The scheduler ignores DRBD's state: what it would promote may fail. Its changes are shown only if the reboot is safe.
    if answer.outlook >= Verdict::Unknown {
        return own;
    }
    let moved: Vec<String> = answer.changes.iter().map(phrase).collect();
    let services: Vec<_> = preview::interrupted(&answer.changes, situation).into_iter().map(|(id, _)| id).collect();
    let message = match moved.len() {
        0 => "nothing moves".to_owned(),
        1..=MOST_CHANGES => format!("the cluster would {}", moved.join(", ")),
        steps if services.is_empty() => format!("the cluster would take {steps} steps, and move no service"),
        steps => format!("the cluster would move {} away, in {steps} steps", list(&services)),
    };
    own.with(Grounds::of(Services, vec![AnswerReason::new(Verdict::Healthy, message)]))
}

/// What the return of the node adds to the answer.
pub(super) fn of_return(answer: &ReturnAnswer, situation: Situation<'_>) -> Grounds {
    let mut grounds = Grounds::default();
    match answer {
        Err(why) => grounds.evidence.push(Services.not_checked("its return is not checked").because(why.as_str())),
        Ok(itinerary) => {
            grounds
                .evidence
                .extend(itinerary.doubt.as_deref().map(|why| Services.not_checked(NOT_TO_THE_END).because(why)));
            for one in itinerary.at_returns() {
                let level = if one.to.is_empty() { Verdict::Critical } else { Verdict::Healthy };
                grounds.add(Services, [AnswerReason::new(level, one.at_return())]);
            }
            if let Some(failure) = &itinerary.failure {
                let reason = AnswerReason::new(Verdict::Critical, failure.cause.clone());
                grounds.add(Services, [reason.with_fix(Some(&failure.fix), situation)]);
            }
        }
    }
    grounds
}

fn check_node(node: &NodeName, situation: Situation<'_>, reasons: &mut Vec<AnswerReason>) {
    if !situation.is_fresh() {
        let message = "no current Pacemaker status";
        reasons.push(AnswerReason::new(Verdict::Unknown, message).help("wait until a node reports"));
    }
    match situation.state(node) {
        None | Some(NodeState::Unknown) => {
            reasons.push(AnswerReason::new(Verdict::Unknown, format!("state of {node} unknown")));
        }
        Some(state) if state.is_unclean() => {
            let message = format!("{node} is {}: the cluster waits for its fencing", state.word());
            reasons.push(AnswerReason::new(Verdict::Critical, message));
        }
        Some(state) if !state.is_up() => {
            reasons.push(
                AnswerReason::new(Verdict::Critical, format!("{node} is already {}", state.word()))
                    .help("bring it online first"),
            );
        }
        Some(_) => {}
    }
}

fn check_other_nodes(node: &NodeName, situation: Situation<'_>, reasons: &mut Vec<AnswerReason>) {
    for other in situation.nodes().into_iter().filter(|other| *other != node) {
        match situation.state(other) {
            Some(state) if state.is_unclean() => {
                let message = format!("{other} is {}: it must be fenced first", state.word());
                reasons.push(AnswerReason::new(Verdict::Critical, message).help("wait for the fencing"));
            }
            Some(NodeState::Online) => {}
            Some(state) => {
                let message = format!("{other} is {}: redundancy already reduced", state.phrase());
                reasons.push(AnswerReason::new(Verdict::Degraded, message).help("bring it online first"));
            }
            None => {}
        }
    }
    let pending = situation.being_fenced();
    if !pending.is_empty() {
        reasons.push(AnswerReason::new(Verdict::Critical, format!("fencing of {} pending", list(&pending))));
    }
}

/// Reasons about resources that the cluster would not move away.
fn check_unmanaged(node: &NodeName, situation: Situation<'_>, reasons: &mut Vec<AnswerReason>) {
    let here: Vec<_> = situation.primitives().filter(|primitive| primitive.on.contains(node)).collect();
    let cluster_maintenance = situation.status().and_then(|status| status.options.maintenance_mode) == Some(true);
    let node_maintenance = situation.state(node) == Some(NodeState::Maintenance);
    if here.is_empty() {
        return;
    }
    if cluster_maintenance || node_maintenance {
        let what = if cluster_maintenance { "the cluster".to_owned() } else { node.to_string() };
        let message = format!("{what} is in maintenance: resources on {node} go down and are not recovered");
        reasons.push(AnswerReason::new(Verdict::Critical, message).help("end the maintenance first"));
        return;
    }
    let mut unmanaged: Vec<_> =
        here.iter().filter(|primitive| primitive.managed == Some(false)).map(|primitive| &primitive.id).collect();
    unmanaged.dedup();
    if !unmanaged.is_empty() {
        let message = format!("unmanaged, and not moved away: {}", list(&unmanaged));
        reasons.push(AnswerReason::new(Verdict::Critical, message).help("manage it again, or stop it by hand"));
    }
}

/// Reasons about split brain and other resyncs.
fn check_replication(node: &NodeName, situation: Situation<'_>, reasons: &mut Vec<AnswerReason>) {
    for replica in &situation.cluster.state().replicas {
        if replica.split().is_some() {
            let message = format!("the copies of {} differ (split brain)", replica.name);
            reasons.push(AnswerReason::new(Verdict::Critical, message).help("resolve the split brain first"));
        }
        if let Some(resync) = replica.resyncs().find(|resync| !resync.is_of(node)) {
            let message = format!(
                "resync of {} running from {} to {}{}",
                replica.name,
                resync.source,
                resync.target,
                progress_suffix(resync)
            );
            reasons.push(AnswerReason::new(Verdict::Degraded, message).help("wait for the resync"));
        }
    }
}

fn check_next_boot(node: &NodeName, situation: Situation<'_>, reasons: &mut Vec<AnswerReason>) {
    for problem in situation.cluster.boot_findings(node) {
        let remark = Remark::of_problem(problem);
        reasons.push(AnswerReason::new(Verdict::Degraded, remark.text).with_fix(remark.fix.as_ref(), situation));
    }
}
