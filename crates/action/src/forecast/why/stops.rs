//! The scheduler's reason for a stopped resource, as the model takes it.

use super::answer::{FurtherEvidence, PlacementStatus, WhyAnswer, explain};
use super::cause::{Cause, ChainLink};
use crate::model::cluster::findings::placement::{PlacementCause, PlacementReason};
use crate::model::{NodeState, PreviewOutput, ResourceId};
use crate::situation::Situation;

/// `None`: the scores tell no more than the findings.
pub fn placement_cause(situation: Situation<'_>, id: &ResourceId, previewed: &PreviewOutput) -> Option<PlacementCause> {
    let answer = explain(situation, id, previewed, &FurtherEvidence::default())?;
    let mut reasons: Vec<PlacementReason> = Vec::new();
    if answer.causes.is_empty() {
        for link in missing_instances(situation, &answer).into_iter().filter(is_news) {
            let description = format!("{id} is stopped on {}, because {}", link.node, link.reason.description());
            reasons.push(reason_of(situation, &link, description));
        }
    }
    for link in answer.causes.iter().filter(|link| is_news(link)) {
        reasons.push(reason_of(situation, link, link.description()));
    }
    (answer.missing.is_none() && !reasons.is_empty()).then(|| PlacementCause { resource: id.clone(), reasons })
}

/// Of a clone that runs elsewhere: the first obstacle on each online node. A node that is left out on purpose comes last.
fn missing_instances(situation: Situation<'_>, answer: &WhyAnswer) -> Vec<ChainLink> {
    let mut links = Vec::new();
    for place in answer.nodes.iter().filter(|place| place.standing == PlacementStatus::Away && !place.is_foreign()) {
        let reason = place.obstacles().next().filter(|_| situation.state(&place.node) == Some(NodeState::Online));
        links.extend(reason.map(|reason| ChainLink { node: place.node.clone(), reason: reason.clone() }));
    }
    links.sort_by_key(|link| {
        matches!(link.reason.cause, Cause::NotEnabled | Cause::Exclusive { .. } | Cause::Rule { .. })
    });
    links
}

/// A failure and a copy have findings of their own. A score that is missing only follows from something else.
fn is_news(link: &ChainLink) -> bool {
    !matches!(
        link.reason.innermost().cause,
        Cause::HardFailure(_)
            | Cause::Misconfigured { .. }
            | Cause::BadCopy { .. }
            | Cause::NoPromotionScore
            | Cause::NotRunningYet
            | Cause::PromotedOn { .. }
            | Cause::Named { .. }
            | Cause::Unexplained(_)
    )
}

fn reason_of(situation: Situation<'_>, link: &ChainLink, description: String) -> PlacementReason {
    let ChainLink { node, reason } = link;
    let constraint = reason.constraint().cloned();
    let fix = match (&reason.cause, &constraint) {
        (Cause::With { on, .. }, Some(id)) if !on.is_empty() => {
            Some(crate::model::fix!["correct the constraint; see it with: ", crate::model::own!["config", id]])
        }
        _ => reason.fix_in_hatui(node, situation.cluster),
    };
    PlacementReason { description, constraint, fix }
}
