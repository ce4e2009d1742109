//! The text output of `crm_simulate`, the only format before 2.1.0.
//!
//! ```text
//! Transition Summary:
//!  * Fence (reboot) n3 'peer is no longer part of the cluster'
//!  * Move       web      (       n1 -> n2 )   due to no quorum (blocked)
//!  * Promote    db:0     ( Slave -> Master n1 )
//!  * Move    old        (Started n1 -> n2)       1.1.17 and earlier
//! ```

use super::actions::{Action, NodeAction, ResourceAction, node_name};
use super::{FORMAT, Simulation, scores, steps};
use crate::ParseError;
use crate::error::printable;
use crate::xml::Text;

/// The most unreadable lines that are kept.
const MAX_UNREAD: usize = 16;

/// The actions on resources, as the XML names them.
const ACTIONS: [&str; 10] =
    ["start", "stop", "move", "migrate", "recover", "restart", "reload", "promote", "demote", "re-promote"];

/// The roles of all releases.
const ROLES: [&str; 7] = ["Unknown", "Stopped", "Started", "Promoted", "Unpromoted", "Master", "Slave"];

const STEPS_HEADING: &str = "executing cluster transition";

/// The headings of the other sections in all releases, in lower case and without colon.
const OTHER_HEADINGS: [&str; 9] = [
    "current cluster status",
    "performing requested modifications",
    STEPS_HEADING,
    "revised cluster status",
    "allocation scores",
    "assignment scores",
    "utilization information",
    "original: ",
    "using the original execution date",
];

pub(super) fn read(output: &[u8]) -> Result<Simulation<'_>, ParseError> {
    let fail = |offset, expected| ParseError::at(FORMAT, output, offset, expected);
    let text = std::str::from_utf8(output).map_err(|error| fail(error.valid_up_to(), "UTF-8"))?;
    let mut simulation = Simulation::default();
    // Whether the current section contains the plan.
    let mut in_plan = None;
    for line in text.lines() {
        let begins = |heading: &str| line.get(..heading.len()).is_some_and(|begin| begin.eq_ignore_ascii_case(heading));
        if begins("transition summary") {
            in_plan = Some(true);
            simulation.actions.get_or_insert_default();
            continue;
        }
        if begins(STEPS_HEADING) {
            simulation.transition.get_or_insert_default();
        }
        if OTHER_HEADINGS.into_iter().any(begins) {
            in_plan = Some(false);
            continue;
        }
        let body = line.trim().trim_start_matches(['*', '+']).trim_start();
        // With scores some releases print no headings.
        if let Some(score) = scores::line(body) {
            simulation.scores.get_or_insert_default().push(score);
        } else if in_plan == Some(true) && !body.is_empty() {
            match action(body) {
                Some(action) => simulation.actions.get_or_insert_default().push(action),
                None if simulation.unread.len() < MAX_UNREAD => simulation.unread.push(printable(line.as_bytes())),
                None => {}
            }
        } else if let Some(transition) = &mut simulation.transition {
            transition.extend(steps::line(body));
        }
    }
    if in_plan.is_none() && simulation.scores.is_none() {
        return Err(fail(0, "Current cluster status, or another section"));
    }
    Ok(simulation)
}

fn action(line: &str) -> Option<Action<'_>> {
    let (task, rest) = line.split_once(char::is_whitespace)?;
    if matches!(task, "Fence" | "Shutdown") {
        node_action(task, rest.trim()).map(Action::Node)
    } else {
        resource_action(task, rest).map(Action::Resource)
    }
}

/// `(reboot) n3 'reason'`, `g1 (resource: vm) 'reason'` or `n1`, after the action.
fn node_action<'a>(task: &'a str, rest: &'a str) -> Option<NodeAction<'a>> {
    let (task, rest) = match rest.strip_prefix('(').and_then(|rest| rest.split_once(')')) {
        Some((operation, rest)) => (format!("{task} ({operation})").into(), rest.trim()),
        None => (task.into(), rest),
    };
    let (node, reason) = match rest.split_once(" '") {
        Some((node, reason)) => (node, Some(reason.strip_suffix('\'').unwrap_or(reason).into())),
        None => (rest, None),
    };
    let node = node_name(node.trim().into());
    (!node.is_empty() && !node.contains(char::is_whitespace)).then_some(NodeAction {
        node: Some(node),
        task: Some(task),
        reason,
    })
}

/// `web ( n1 -> n2 ) due to …`, after the action.
fn resource_action<'a>(task: &str, rest: &'a str) -> Option<ResourceAction<'a>> {
    let action = ACTIONS.into_iter().find(|known| known.eq_ignore_ascii_case(task))?;
    let (resource, rest) = rest.split_once('(')?;
    let (details, tail) = rest.split_once(')')?;
    let (resource, details, tail) = (resource.trim(), details.trim(), tail.trim());
    if resource.is_empty() || resource.contains(char::is_whitespace) {
        return None;
    }
    let (reason, blocked) = match tail.strip_suffix("(blocked)") {
        Some(reason) => (reason.trim_end(), true),
        None if tail == "blocked" => ("", true),
        None => (tail, details.ends_with("- blocked")),
    };
    let reason = reason.strip_prefix("due to ").unwrap_or(reason);
    let mut parsed = ResourceAction {
        action: Some(action.into()),
        resource: Some(resource.into()),
        reason: Some(reason).filter(|reason| !reason.is_empty()).map(Text::from),
        blocked: blocked.then_some(true),
        ..ResourceAction::default()
    };
    read_placements(details.strip_suffix("- blocked").unwrap_or(details), &mut parsed)?;
    Some(parsed)
}

/// The text between the parentheses, converted to the fields of the XML:
/// `n1`, `ROLE n1`, `n1 -> n2`, `n1 -> n2 ROLE`, `ROLE -> ROLE n1`, `ROLE n1 -> ROLE n2`, and `ROLE n1 -> n2` of
/// 1.1.17.
fn read_placements<'a>(details: &'a str, action: &mut ResourceAction<'a>) -> Option<()> {
    let Some((now, then)) = details.split_once("->") else {
        let (role, node) = role_and_node(details)?;
        action.role = role;
        // The XML uses `node` for these actions.
        let uses_node_field = matches!(action.action.as_deref(), Some("start" | "stop" | "recover"));
        *(if uses_node_field { &mut action.node } else { &mut action.source }) = Some(node?);
        return Some(());
    };
    let ((now, from), (then, to)) = (role_and_node(now)?, role_and_node(then)?);
    let to = Some(to?);
    // A stopped resource has no current node.
    let stopped = now.as_deref() == Some("Stopped");
    (action.source, action.dest) = if from.is_some() || stopped { (from, to) } else { (to, None) };
    (action.role, action.next_role) = if now.is_some() { (now, then) } else { (then, None) };
    Some(())
}

/// A role and a node; one of them may be missing. A node is unlikely to have the name of a role.
fn role_and_node(text: &str) -> Option<(Option<Text<'_>>, Option<Text<'_>>)> {
    let (roles, nodes): (Vec<&str>, Vec<&str>) = text.split_whitespace().partition(|word| ROLES.contains(word));
    (nodes.len() < 2).then(|| (roles.last().copied().map(Text::from), nodes.first().copied().map(Text::from)))
}
