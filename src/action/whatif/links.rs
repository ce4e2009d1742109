//! The loss of a Corosync link, answered from the model: the scheduler does not consider links.

use std::collections::{BTreeMap, BTreeSet};

use super::super::intent::list;
use super::super::situation::Situation;
use super::{Answer, AnswerReason, Outlook, Question, votes};
use crate::model::{LinkState, NodeName};

/// The answer for a link that is down between all nodes.
pub(super) fn answer(number: u32, situation: Situation<'_>) -> Answer {
    let question = Question::LinkDown(number);
    let rows = &situation.cluster.state().links;
    if rows.is_empty() {
        let message = "Corosync links unknown";
        return Answer::of_reasons(question, situation, vec![AnswerReason::new(Outlook::Unknown, message)]);
    }
    let mut left: BTreeMap<(&NodeName, &NodeName), Vec<u32>> = BTreeMap::new();
    for row in rows {
        let connected = left.entry((&row.a, &row.b)).or_default();
        if row.number != number && row.state() == Some(&LinkState::Connected) {
            connected.push(row.number);
        }
    }
    let mut reasons = Vec::new();
    let mut broken = Vec::new();
    for ((a, b), connected) in &left {
        match connected.as_slice() {
            [] => broken.push((*a, *b)),
            [one] => {
                reasons.push(AnswerReason::new(Outlook::Fine, format!("{a} and {b}: only link {one} left")));
            }
            more => reasons.push(AnswerReason::new(Outlook::Fine, format!("{a} and {b}: links {} left", list(more)))),
        }
    }
    let mut kept = Some(true);
    if !broken.is_empty() {
        for (a, b) in &broken {
            let message = format!("{a} and {b}: no link left");
            reasons
                .push(AnswerReason::new(Outlook::Degraded, message).help("repair another link first, see `:quorum`"));
        }
        let nodes: BTreeSet<&NodeName> = left.keys().flat_map(|(a, b)| [*a, *b]).collect();
        let joined: Vec<(&NodeName, &NodeName)> =
            left.iter().filter(|(_, connected)| !connected.is_empty()).map(|(pair, _)| *pair).collect();
        let parts = connected_groups(&nodes, &joined);
        let (reason, quorum) = partitioned(&parts, situation);
        reasons.extend(reason);
        kept = quorum;
    }
    let mut answer = Answer::of_reasons(question, situation, reasons);
    answer.quorum = kept;
    answer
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
        return (vec![AnswerReason::new(Outlook::Unknown, message)], None);
    }
    let mut reasons = Vec::new();
    let sides = votes::sides(situation, parts);
    for (side, votes) in &sides {
        let message = match votes.kept {
            Some(true) => format!("{side} would be a partition with quorum"),
            Some(false) => format!("{side} would be a partition without quorum: it stops its services or is fenced"),
            None => format!("{side} would be a partition, quorum unknown: {}", votes.why),
        };
        reasons.push(AnswerReason::new(Outlook::Degraded, message));
    }
    let quorate = sides.iter().filter(|(_, votes)| votes.kept == Some(true)).count();
    let unknown = sides.iter().any(|(_, votes)| votes.kept.is_none());
    let kept = match quorate {
        0 if unknown => {
            reasons.push(AnswerReason::new(Outlook::Unknown, "unknown whether any partition keeps quorum"));
            None
        }
        0 => {
            reasons.push(AnswerReason::new(Outlook::Down, "no partition keeps quorum: all services stop"));
            Some(false)
        }
        1 => {
            let winner = sides.iter().find(|(_, votes)| votes.kept == Some(true)).map_or("", |(side, _)| side.as_str());
            let losers: Vec<&NodeName> = parts.iter().filter(|part| list(part) != winner).flatten().collect();
            let message = format!("{winner} would fence {} and recover the resources there", list(&losers));
            reasons.push(AnswerReason::new(Outlook::Degraded, message).help("see `hatui what-if node-down NODE…`"));
            Some(true)
        }
        _ => {
            let message = "several partitions keep quorum: they fence each other, the first one wins";
            reasons.push(AnswerReason::new(Outlook::Degraded, message));
            Some(true)
        }
    };
    (reasons, kept)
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
