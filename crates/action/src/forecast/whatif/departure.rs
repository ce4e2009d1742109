//! A node goes away, as steps on a copy of the CIB. A what-if and the action that takes that node away ask for the same steps.

use super::Votes;
use crate::forecast::settle::{NODE_DOWN, NODE_FAIL, QUORUM, scores_without};
use crate::model::{NodeName, QuorumPolicy};
use crate::situation::Situation;
use crate::situation::change::{ConfigChange, Owner, PreviewStep};
use crate::wire::Argv;

/// The loss of nodes. `crm_simulate` cannot let a Remote node fail; in standby its resources go the same way.
pub(crate) fn loss_steps(situation: Situation<'_>, nodes: &[NodeName]) -> Vec<PreviewStep> {
    let (mut steps, mut events) = (scores_without(situation, nodes), Vec::new());
    for node in nodes {
        if situation.is_member(node) {
            events.extend([NODE_FAIL.to_owned(), node.to_string()]);
        } else {
            steps.push(ConfigChange::standby(node, true).on_copy);
        }
    }
    steps.extend(plan_with_votes(situation, &Votes::without(situation, nodes), events));
    steps
}

/// The orderly stop of a node. Its services move while its vote still counts, so the vote matters only if they stop afterwards.
pub(crate) fn shutdown_steps(situation: Situation<'_>, node: &NodeName) -> Vec<PreviewStep> {
    let nodes = core::slice::from_ref(node);
    let votes = Votes::without(situation, nodes);
    let mut steps = scores_without(situation, nodes);
    steps.push(ConfigChange::standby(node, true).on_copy);
    if votes.stops_services() && super::members(situation).iter().any(|other| other != node) {
        steps.extend(plan_with_votes(situation, &votes, vec![NODE_DOWN.to_owned(), node.to_string()]));
    } else {
        steps.push(PreviewStep::Plan(Vec::new()));
    }
    steps
}

/// The scheduler does not count votes, and would use the current quorum state of the CIB.
fn plan_with_votes(situation: Situation<'_>, votes: &Votes, mut events: Vec<String>) -> Vec<PreviewStep> {
    let mut steps = Vec::new();
    if let Some(kept) = votes.kept {
        events.extend([QUORUM.to_owned(), u8::from(kept).to_string()]);
    }
    // A watchdog ends the services whatever the policy.
    if votes.kept == Some(false) && votes.policy != situation.cluster.quorum_policy() {
        steps.push(PreviewStep::Attribute(Owner::Cluster, "no-quorum-policy".to_owned(), Some("stop".to_owned())));
    }
    // The scheduler fences a partition only if the controller has noted that it had quorum before.
    if votes.kept == Some(false) && votes.policy == QuorumPolicy::Fence && situation.has_quorum() == Some(true) {
        let had_quorum = Argv::new("cibadmin").args(["--modify", "--xml-text", r#"<cib no-quorum-panic="1"/>"#]);
        steps.push(PreviewStep::Try(had_quorum));
    }
    steps.push(PreviewStep::Plan(events));
    steps
}
