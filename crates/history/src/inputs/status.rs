//! The membership, the transient attributes and the tickets in the status.

use super::super::changes::InputChange;
use super::super::occurrence::NodeNews;
use super::super::story::IncidentKind;
use super::{ReadInput, deadlines, enclosing};
use crate::model::tools::cib::{CibChange, CibElement, is_true};

/// The attributes that the scheduler reads without a rule begin like this.
const BUILT_IN: [&str; 8] =
    ["standby", "maintenance", "terminate", "#health", "master-", "fail-count-", "site-name", "resource-discovery"];

/// Joined, shutting down or lost; `None`: unknown, or it is about to join.
pub(super) fn membership(node: CibElement<'_>) -> Option<NodeNews> {
    if !is_member(node.attribute("in_ccm")?) || !node.attribute("crmd").is_none_or(is_member) {
        return Some(NodeNews::Lost);
    }
    if attributes(node).any(|pair| pair.get("name") == "shutdown" && pair.get("value") != "0") {
        return Some(NodeNews::Shutdown);
    }
    matches!(node.get("join"), "member" | "").then_some(NodeNews::Joined)
}

/// From Pacemaker 2.1.7, membership is the time at which it began, or 0.
fn is_member(value: &str) -> bool {
    is_true(Some(value)) || value == "online" || value.parse::<u64>().is_ok_and(|since| since > 0)
}

pub(super) fn attributes(node: CibElement<'_>) -> impl Iterator<Item = CibElement<'_>> {
    node.each("transient_attributes").flat_map(CibElement::children).flat_map(CibElement::children)
}

/// The changes of attributes and tickets that the scheduler can react to.
pub(super) fn changes_in(changes: &[CibChange<'_>], input: &ReadInput) -> Vec<InputChange> {
    let mut found = Vec::new();
    for change in changes {
        match *change {
            CibChange::Added(top) => found.extend(top.tree().filter_map(|new| meaning(None, Some(new), input))),
            CibChange::Removed(top) => found.extend(top.tree().filter_map(|old| meaning(Some(old), None, input))),
            CibChange::Modified { old, new } => found.extend(meaning(Some(old), Some(new), input)),
            CibChange::Moved(_) => {}
        }
    }
    found
}

fn meaning<'c>(old: Option<CibElement<'c>>, new: Option<CibElement<'c>>, input: &ReadInput) -> Option<InputChange> {
    let element = new.or(old)?;
    if element.name() == "ticket_state" {
        let text = format!("ticket {} was {}", element.id(), ticket_state(new));
        let change = InputChange::new(IncidentKind::TicketChanged, Some(element.id()), text);
        return (ticket_state(old) != ticket_state(new)).then_some(change);
    }
    let name = element.attribute("name").filter(|name| is_read(name, input.document.configuration()))?;
    let node = enclosing(element, "node_state")?.get("uname");
    // A node that leaves takes its attributes along.
    input.nodes().find(|state| state.get("uname") == node && membership(*state) == Some(NodeNews::Joined))?;
    if new.is_none() && deadlines::has_expired(element, input.number("execution-date")) {
        return Some(failure_expired(failed_resource(name)?, node));
    }
    attribute_change(node, name, new.map(|pair| pair.attribute("value").unwrap_or("hidden")))
}

fn ticket_state(ticket: Option<CibElement<'_>>) -> &'static str {
    match ticket.filter(|ticket| is_true(ticket.attribute("granted"))) {
        Some(ticket) if is_true(ticket.attribute("standby")) => "put in standby",
        Some(_) => "granted",
        None => "revoked",
    }
}

/// Whether the scheduler reads a node attribute. `%1` in a name stands for a part of the name of a resource.
fn is_read(name: &str, configuration: CibElement<'_>) -> bool {
    let mut named = configuration
        .tree()
        .flat_map(|element| ["attribute", "score-attribute", "node-attribute"].map(|key| element.get(key)));
    BUILT_IN.iter().any(|start| name.starts_with(start))
        || named.any(|used| used.split_once('%').map_or(used == name, |(start, _)| name.starts_with(start)))
}

/// The resource in `fail-count-web#monitor_10000`.
pub(super) fn failed_resource(name: &str) -> Option<&str> {
    name.strip_prefix("fail-count-")?.split(['#', ':']).next()
}

pub(crate) fn failure_expired(resource: &str, node: &str) -> InputChange {
    let text = format!("the failure of {resource} on {node} expired (failure-timeout)");
    InputChange::new(IncidentKind::FailureExpired, Some(resource), text)
}

/// The meaning of a new value of a transient attribute; `None`: it only repeats a failure or a shutdown.
pub(crate) fn attribute_change(node: &str, name: &str, value: Option<&str>) -> Option<InputChange> {
    if let Some(resource) = failed_resource(name) {
        let text = format!("the fail count of {resource} on {node} was cleared");
        let change = InputChange::new(IncidentKind::FailureCleared, Some(resource), text);
        return matches!(value, None | Some("0")).then_some(change);
    }
    if name == "terminate" {
        let text = format!("the fencing of {node} was requested (attribute terminate)");
        return value.is_some_and(is_member).then(|| InputChange::new(IncidentKind::FencedOnRequest, Some(node), text));
    }
    let is_internal = ["#", "last-failure-", "shutdown", "probe_complete"].iter().any(|start| name.starts_with(start));
    if is_internal && !name.starts_with("#health") {
        return None;
    }
    let outcome = value.map_or_else(|| "was removed".to_owned(), |value| format!("changed to {value}"));
    let promotable = name.strip_prefix("master-");
    let what = promotable.map_or_else(|| format!("attribute {name}"), |name| format!("the promotion score of {name}"));
    let change = InputChange::new(IncidentKind::AttributeChanged, Some(node), format!("{what} on {node} {outcome}"));
    Some(if promotable.is_some() { change.by_cluster() } else { change })
}
