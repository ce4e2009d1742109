//! The states that are not sound and that no other rule reports, also those that hatui has never seen.

use super::context::RuleContext;
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, raise_after, warning};
use crate::model::reports::connection::Feed;
use crate::model::reports::facts::known_name;
use crate::model::tools::tool_value::{Soundness, ToolValue, ValueSubject};
use crate::model::values::fixes::{Fix, Remedy, argv, fix};
use crate::model::values::ids::NodeName;

/// DRBD is Connected for a moment before it replicates.
const DELAY_S: u64 = 3;

pub(super) fn unsound(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for (node, value) in context.cluster.tool_values(context.now) {
        if value.soundness == Soundness::Trouble {
            results.push(raise_after(of_value(context, node, value), DELAY_S));
        }
    }
    results.extend(unknown_peer(context));
    results
}

fn of_value(context: &RuleContext<'_>, node: &NodeName, value: &ToolValue) -> Finding {
    let raw_output = || fix!["read the output of the tool: ", Remedy::RawOutput];
    let (feed, topic, title, help) = match &value.subject {
        ValueSubject::Drbd { name, volume, .. } => {
            let id = Topic::Drbd { name: name.clone(), volume: *volume, node: None };
            let status = Fix::at_prompt(node, argv!["drbdsetup", "status", "--verbose", name]);
            (Feed::Drbd, id.on(node), format!("DRBD {id}: {node} reports {value}"), status)
        }
        ValueSubject::Node(name) => (Feed::Pacemaker, Topic::from(name), format!("{name}: {value}"), raw_output()),
        ValueSubject::Resource(id) => (Feed::Pacemaker, Topic::from(id), format!("{id}: {value}"), raw_output()),
    };
    let meaning = value.meaning.unwrap_or("hatui does not know this state, and so does not count it as healthy");
    let finding = warning(Rule::UnsoundState, topic, title).meaning(meaning).help(help);
    context.with_evidence(feed, finding, [(node, value.to_string())])
}

/// A peer of a link whose id no node has. Its links are in no row.
fn unknown_peer(context: &RuleContext<'_>) -> Option<RuleOutcome> {
    if !context.status_is_fresh() || context.full_members().any(|member| member.id.is_none()) {
        return None;
    }
    for (key, view) in context.fresh(Feed::Corosync) {
        for link in view.links.iter().flat_map(|links| &links.value) {
            for (id, state) in &link.peers {
                if context.cluster.views().values().all(|view| known_name(view, *id).is_none()) {
                    let title = format!("link {} to node id {id} {}: no node has this id", link.number, state.word());
                    let finding = warning(Rule::UnsoundState, Topic::Link(link.number), title)
                        .evidence(key, context.now, format!("nodeid {id}: {}", state.word()))
                        .help(Fix::advice("start that node, or remove it from the node list in corosync.conf"));
                    return Some(raise_after(finding, 10));
                }
            }
        }
    }
    None
}
