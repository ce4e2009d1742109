//! The loss of a Corosync link, answered from the model: the scheduler does not consider links.

use std::collections::{BTreeMap, BTreeSet};

use super::{AnswerReason, Assessment, Question, takeover, votes};
use crate::model::claim::Verdict;
use crate::model::{NodeName, Remedy, fix, shell};
use crate::situation::Situation;
use crate::situation::operands::list;

/// The answer for a link that is down between all nodes.
pub(super) fn answer(number: u32, situation: Situation<'_>) -> Assessment {
    let question = Question::LinkDown(number);
    let rows = &situation.cluster.state().links;
    if rows.is_empty() {
        let message = "Corosync links unknown";
        return Assessment::of_link(question, situation, vec![AnswerReason::new(Verdict::Unknown, message)]);
    }
    let mut left: BTreeMap<(&NodeName, &NodeName), Vec<u32>> = BTreeMap::new();
    for row in rows {
        let connected = left.entry((&row.a, &row.b)).or_default();
        if row.number != number && row.is_up() {
            connected.push(row.number);
        }
    }
    let mut reasons = Vec::new();
    let mut broken = Vec::new();
    for ((a, b), connected) in &left {
        match connected.as_slice() {
            [] => broken.push((*a, *b)),
            [one] => {
                reasons.push(AnswerReason::new(Verdict::Healthy, format!("{a} and {b}: only link {one} left")));
            }
            more => {
                reasons.push(AnswerReason::new(Verdict::Healthy, format!("{a} and {b}: links {} left", list(more))));
            }
        }
    }
    let mut kept = Some(true);
    if !broken.is_empty() {
        for (a, b) in &broken {
            let message = format!("{a} and {b}: no link left");
            reasons.push(
                AnswerReason::new(Verdict::Degraded, message)
                    .help(situation.cluster.render(&fix!["repair another link first, see ", Remedy::Pane("quorum")])),
            );
        }
        let nodes: BTreeSet<&NodeName> = left.keys().flat_map(|(a, b)| [*a, *b]).collect();
        let joined: Vec<(&NodeName, &NodeName)> =
            left.iter().filter(|(_, connected)| !connected.is_empty()).map(|(pair, _)| *pair).collect();
        let parts = connected_groups(&nodes, &joined);
        let (reason, quorum) = partitioned(&parts, situation);
        // The consequence comes before its causes.
        reasons.splice(..0, reason);
        kept = quorum;
    }
    let mut own = Assessment::of_link(question, situation, reasons);
    own.answer.quorum = kept;
    own
}

/// The groups of nodes that still reach each other.
fn connected_groups(nodes: &BTreeSet<&NodeName>, joined: &[(&NodeName, &NodeName)]) -> Vec<Vec<NodeName>> {
    let mut parts: Vec<BTreeSet<&NodeName>> = nodes.iter().map(|node| BTreeSet::from([*node])).collect();
    for (a, b) in joined {
        let (with, without): (Vec<_>, Vec<_>) =
            parts.into_iter().partition(|part: &BTreeSet<&NodeName>| part.contains(a) || part.contains(b));
        parts = without;
        parts.push(with.into_iter().flatten().collect());
    }
    parts.sort();
    parts.into_iter().map(|part| part.into_iter().cloned().collect()).collect()
}

/// The reasons if some pairs do not reach each other, and whether any partition keeps quorum.
fn partitioned(parts: &[Vec<NodeName>], situation: Situation<'_>) -> (Vec<AnswerReason>, Option<bool>) {
    if parts.len() < 2 {
        let message = "Corosync needs a link between every pair: unknown which nodes would stay together";
        return (vec![AnswerReason::new(Verdict::Unknown, message)], None);
    }
    let mut reasons = Vec::new();
    let sides = votes::sides(situation, parts);
    for (side, votes) in &sides {
        let message = match votes.kept {
            Some(true) => format!("{side} would be a partition with quorum"),
            Some(false) => format!("{side} would be a partition without quorum: it stops its services or is fenced"),
            None => format!("{side} would be a partition, quorum unknown: {}", votes.why),
        };
        reasons.push(AnswerReason::new(Verdict::Degraded, message));
    }
    let quorate = parts.iter().zip(&sides).filter(|(_, (_, votes))| votes.kept == Some(true));
    let quorate: Vec<&Vec<NodeName>> = quorate.map(|(part, _)| part).collect();
    let is_unknown = quorate.is_empty() && sides.iter().any(|(_, votes)| votes.kept.is_none());
    let consequence = if situation.cluster.ignores_quorum() {
        split_reason(parts, &parts.iter().collect::<Vec<_>>(), situation)
    } else if is_unknown {
        AnswerReason::new(Verdict::Unknown, "the cluster splits: unknown whether any partition keeps quorum")
    } else {
        split_reason(parts, &quorate, situation)
    };
    reasons.insert(0, consequence);
    reasons.extend(super::data::discards_after_split(situation));
    (reasons, (!is_unknown).then_some(!quorate.is_empty()))
}

/// The consequence of a split, after which the `active` partitions fence the others and run the services.
fn split_reason(parts: &[Vec<NodeName>], active: &[&Vec<NodeName>], situation: Situation<'_>) -> AnswerReason {
    let has_fencing = situation.status().and_then(|status| status.options.fencing_enabled) != Some(false);
    let obstacles: Option<Vec<_>> = active
        .iter()
        .map(|winner| takeover::fence_obstacle(&Question::NodesDown(losers(parts, winner)), situation))
        .collect();
    match (active, obstacles.as_deref()) {
        ([], _) => {
            AnswerReason::new(Verdict::Critical, "the cluster splits, and no partition keeps quorum: all services stop")
        }
        ([_], _) if !has_fencing => {
            AnswerReason::new(Verdict::Degraded, "the cluster splits without fencing: services may run twice")
                .help("configure fencing")
        }
        _ if !has_fencing => {
            AnswerReason::new(Verdict::Critical, "the cluster splits without fencing: services run twice")
                .help("configure fencing")
        }
        (_, Some([obstacle, ..])) => AnswerReason {
            description: format!("the cluster splits, and nothing is recovered: {}", obstacle.description),
            ..takeover::as_reason(obstacle, Verdict::Critical, situation)
        },
        ([winner], _) => {
            let losers = list(&losers(parts, winner));
            let message =
                format!("the cluster splits: {} would fence {losers} and recover the resources there", list(winner));
            AnswerReason::new(Verdict::Degraded, message)
                .help(fix!["see `", shell!["what-if", "node-down", "NODE"], "…`"].to_string())
        }
        _ => AnswerReason::new(
            Verdict::Degraded,
            "the cluster splits, and one side is fenced with its services: the faster side wins",
        ),
    }
}

/// The nodes outside a partition.
fn losers(parts: &[Vec<NodeName>], winner: &[NodeName]) -> Vec<NodeName> {
    parts.iter().flatten().filter(|node| !winner.contains(node)).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn indirectly_linked_nodes_form_one_group() {
        let names: Vec<NodeName> = ["a", "b", "c", "d"].map(NodeName::new).to_vec();
        let [a, b, c, d] = &names[..] else { panic!() };
        let nodes = names.iter().collect();
        assert_eq!(
            connected_groups(&nodes, &[(a, b), (c, b)]),
            [vec![a.clone(), b.clone(), c.clone()], vec![d.clone()]]
        );
        assert_eq!(connected_groups(&nodes, &[]).len(), 4);
    }
}
