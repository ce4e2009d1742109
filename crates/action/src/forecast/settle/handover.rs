//! The promotion scores that follow the promoted role.
//!
//! An agent scores its promoted instance highest, so that the role stays where it is. With `remove_master_score_if_peer_primary`,
//! DRBD's agent gives the other copies no score at all until the Primary is gone.

use std::collections::{BTreeMap, BTreeSet};

use super::Forecast;
use super::rounds::{Round, delete_attribute, set_score};
use super::transition::{PlacedPrimitive, Transition, nodes_of, running_on};
use crate::model::tools::copies::CopySet;
use crate::model::tools::copies::profiles::Election;
use crate::model::tools::known_agents::AgentJob;
use crate::model::{NodeName, Primitive, ResourceId, Role, VolumeCopy};
use crate::situation::Situation;
use crate::situation::change::PreviewStep;

/// A copy that could be promoted, and gets its score only when the primary is gone.
pub(crate) struct WithheldScore<'a> {
    pub(crate) agent: &'a ResourceId,
    pub(crate) node: &'a NodeName,
    primary: &'a NodeName,
    score: &'a str,
}

/// Nothing else leaves an UpToDate peer of the Primary without a score for long, if it has quorum.
pub(crate) fn withheld_scores(situation: Situation<'_>) -> Vec<WithheldScore<'_>> {
    let unpromoted = situation.primitives().filter(|part| part.is_drbd() && part.role == Role::Unpromoted);
    let withheld = unpromoted.filter_map(|part| {
        let node = part.on.first().filter(|node| situation.cluster.promotion_score(&part.id, node).is_none())?;
        let replica = situation.replica_of(part)?;
        let primary = replica.primaries().find(|primary| replica.sends_writes(primary, node))?;
        let has_quorum = situation.cluster.volumes_without_quorum(&replica.name, node, situation.now).is_empty();
        let is_good = replica.copies_on(node).all(VolumeCopy::is_good) && has_quorum && !part.has_failed();
        let score =
            situation.cluster.promotion_score(&part.id, primary).filter(|_| is_good && part.managed != Some(false))?;
        Some(WithheldScore { agent: &part.id, node, primary, score })
    });
    withheld.chain(situation.cluster.databases().sets.iter().flat_map(|set| unelected(set, situation))).collect()
}

/// The replicas of a database whose agent scores only the winner of an election.
fn unelected<'a>(set: &'a CopySet, situation: Situation<'a>) -> impl Iterator<Item = WithheldScore<'a>> {
    set.copies.iter().filter(|copy| copy.awaits_election).filter_map(move |copy| {
        let primary = &set.primary()?.node;
        let score = situation.cluster.promotion_score(&set.name, primary)?;
        Some(WithheldScore { agent: &set.name, node: &copy.node, primary, score })
    })
}

/// The scores that the agents set as soon as these nodes are gone.
pub(in crate::forecast) fn scores_without(situation: Situation<'_>, gone: &[NodeName]) -> Vec<PreviewStep> {
    let released = withheld_scores(situation).into_iter().filter(|own| gone.contains(own.primary));
    released.filter_map(|own| set_score(situation, own.agent, own.node, own.score)).collect()
}

/// The scores that the agents change after a transition.
pub(super) fn scores_after(
    transition: &Transition,
    situation: Situation<'_>,
    forecast: &mut Forecast,
) -> Vec<PreviewStep> {
    let mut steps = Vec::new();
    let role = |id, node| PlacedPrimitive::new(id, node).role_in(&transition.after);
    for WithheldScore { agent, node, primary, score } in withheld_scores(situation) {
        if role(agent, node).is_some() && role(agent, primary) != Some(&Role::Promoted) {
            steps.extend(set_score(situation, agent, node, score));
            if situation.cluster.databases().of(agent).is_some() {
                forecast.rivals.entry(agent.clone()).or_default().insert(node.clone());
            }
        }
        if role(agent, node) == Some(&Role::Promoted) && role(agent, primary).is_some() {
            steps.extend(delete_attribute(situation, primary, &format!("master-{agent}")));
        }
    }

    for PlacedPrimitive { resource, node: new } in &transition.promoted {
        let Some(part) = situation.primitives().find(|part| part.id == *resource && !part.is_drbd()) else { continue };
        let Some(old) =
            nodes_of(&transition.demoted, resource).find(|old| role(resource, old) == Some(&Role::Unpromoted))
        else {
            continue;
        };
        let score_on = |node: &NodeName| situation.cluster.promotion_score(resource, node);
        let Some((high, low)) = score_on(old).zip(score_on(new)) else { continue };
        let set = situation.cluster.databases().of(resource);
        if rank(high) <= rank(low) || set.is_some_and(|set| set.profile.election == Election::ByStart) {
            continue;
        }

        steps.extend(set_score(situation, resource, new, high));
        steps.extend(set_score(situation, resource, old, low));
        if part.job() != Some(AgentJob::StateFile) && rank(low) >= 0 {
            forecast
                .assumptions
                .insert(format!("{resource} stays promoted on {new} if its agent raises the score there"));
        }
    }
    steps
}

/// Follows the instances that are demoted and promoted again. In between, their agent lowers the score. That aborts the plan, and
/// the next one can promote another instance, and restart dependents that the first one has spared.
pub(super) fn follow_repromotions(
    transition: &Transition,
    reaction: &mut Round,
    situation: Situation<'_>,
    forecast: &mut Forecast,
) {
    for instance in transition.promoted.intersection(&transition.demoted) {
        let Some(found) =
            situation.find(&instance.resource).filter(|found| !found.root.primitives().any(Primitive::is_drbd))
        else {
            continue;
        };
        let nodes: BTreeSet<_> = running_on(&transition.after, &instance.resource).into_iter().cloned().collect();
        if nodes.len() > 1 {
            forecast.rivals.insert(instance.resource.clone(), nodes);
        }

        let mut dependents = BTreeMap::from([(found.root.id().clone(), instance)]);
        situation.add_dependents(&mut dependents);
        let parts = dependents.keys().filter_map(|id| situation.find(id)).flat_map(|found| found.root.primitives());
        let mut running = parts.filter(|part| !part.on.is_empty() && part.id != instance.resource);
        if running.any(|part| nodes_of(&transition.stopped, &part.id).next().is_none()) {
            reaction.inject(instance, "demote_0", 0);
        }
    }
}

fn rank(score: &str) -> i64 {
    score.parse().unwrap_or(if score.starts_with('-') { i64::MIN } else { i64::MAX })
}
