//! Constraints and fencing levels as sentences.

use super::conditions::{assignments, condition, spaced};
use crate::model::tools::cib::{CibElement, parse_bool};
use crate::model::tools::pacemaker::config::Score;
use crate::model::tools::pacemaker::resource::Role;

/// The summary of an element.
pub(super) struct ElementSummary {
    pub(super) text: String,
    /// The attributes and the inner elements that the text stands for.
    pub(super) worded: &'static [&'static str],
}

pub(super) fn location(constraint: CibElement<'_>) -> ElementSummary {
    let subject = match constraint.attribute("rsc-pattern") {
        Some(pattern) => match pattern.strip_prefix('!') {
            Some(excluded) => format!("each resource that does not match {excluded}"),
            None => format!("each resource that matches {pattern}"),
        },
        None => subjects(constraint),
    };
    let role = constraint.attribute("role");
    let mut clauses = Vec::new();
    if let Some(node) = constraint.attribute("node") {
        clauses.push(format!("{} {}", in_role(&subject, role), preference(constraint.get("score"), node)));
    }
    for written in constraint.each("rule") {
        let rule = written.referenced().unwrap_or(written);
        let nodes = format!("nodes where {}", condition(rule));
        let wish = match rule.attribute("score-attribute") {
            Some(attribute) => format!("prefers {nodes} (score: their attribute {attribute})"),
            None => preference(rule.get("score"), &nodes),
        };
        clauses.push(format!("{} {wish}", in_role(&subject, rule.attribute("role").or(role))));
    }
    let text = if clauses.is_empty() { subject } else { clauses.join("; ") };
    ElementSummary { text, worded: &["rsc", "rsc-pattern", "role", "node", "score", "rule", "resource_set"] }
}

/// With `INFINITY` a resource still runs elsewhere if the node is away, so only `-INFINITY` is a must.
fn preference(score: &str, nodes: &str) -> String {
    match Score::parse(score) {
        Some(Score::MinusInfinity) => format!("must not run on {nodes}"),
        Some(Score::Of(0)) => format!("may run on {nodes} (score 0)"),
        Some(Score::Of(..0)) => format!("avoids {nodes} (score {score})"),
        _ => format!("prefers {nodes} (score {score})"),
    }
}

pub(super) fn colocation(constraint: CibElement<'_>) -> ElementSummary {
    let score = constraint.get("score");
    let mut clauses = Vec::new();
    if let Some(dependent) = constraint.attribute("rsc") {
        let primary = in_role(constraint.get("with-rsc"), constraint.attribute("with-rsc-role"));
        clauses.push(together(&in_role(dependent, constraint.attribute("rsc-role")), score, &primary));
    }
    let sets = sets(constraint);
    for (index, set) in sets.iter().copied().enumerate() {
        let names = set_name(set, &["score", "sequential"]);
        let is_chain = is_sequential(set) && members(set).len() > 1;
        if is_chain {
            let own = set.attribute("score").unwrap_or(score);
            let partner = if own.starts_with('-') { "the others" } else { "the one before it" };
            clauses.push(together(&format!("each of {names}"), own, partner));
        }
        if let Some(next) = sets.get(index + 1) {
            clauses.push(together(&names, score, &set_name(*next, &["score", "sequential"])));
        } else if index == 0 && !is_chain {
            clauses.push(format!("no effect on {names}: no second set (score {score})"));
        }
    }
    let worded = &["rsc", "rsc-role", "with-rsc", "with-rsc-role", "score", "resource_set"];
    ElementSummary { text: clauses.join("; "), worded }
}

fn together(dependent: &str, score: &str, primary: &str) -> String {
    match Score::parse(score) {
        Some(Score::Infinity) => format!("{dependent} must run with {primary}"),
        Some(Score::MinusInfinity) => format!("{dependent} must not run with {primary}"),
        Some(Score::Of(..0)) => format!("{dependent} prefers to run apart from {primary} (score {score})"),
        Some(Score::Of(0)) => format!("{dependent} may run with {primary} (score 0)"),
        _ if score.is_empty() => format!("{dependent} may run with {primary} (no score)"),
        _ => format!("{dependent} prefers to run with {primary} (score {score})"),
    }
}

pub(super) fn order(constraint: CibElement<'_>) -> ElementSummary {
    let mut steps = Vec::new();
    if let Some(first) = constraint.attribute("first") {
        let action = constraint.attribute("first-action").unwrap_or("start");
        steps.push(format!("{action} {first}"));
        steps.push(format!("{} {}", constraint.attribute("then-action").unwrap_or(action), constraint.get("then")));
    }
    steps.extend(sets(constraint).into_iter().map(ordered_set));
    let kind = match constraint.attribute("kind") {
        None if Score::parse(constraint.get("score")) == Some(Score::Of(0)) => "Optional",
        kind => kind.unwrap_or("Mandatory"),
    };
    let remark = match kind {
        "Mandatory" => String::new(),
        "Optional" => "(Optional: only if both happen)".to_owned(),
        "Serialize" => "(Serialize: one at a time, in any order)".to_owned(),
        other => format!("({other})"),
    };
    let worded = &["first", "first-action", "then", "then-action", "kind", "resource_set"];
    ElementSummary { text: spaced([steps.join(", then "), remark]), worded }
}

fn ordered_set(set: CibElement<'_>) -> String {
    let needs_all = parse_bool(set.get("require-all")) != Some(false);
    let sequence = match members(set).len() {
        0 | 1 => "",
        _ if is_sequential(set) => "in this order",
        _ => "in any order",
    };
    let names = set_name(set, &["action", "sequential", "require-all"]);
    spaced([set.attribute("action").unwrap_or("start"), if needs_all { "" } else { "one of" }, &names, sequence])
}

pub(super) fn ticket(constraint: CibElement<'_>) -> ElementSummary {
    let subject = in_role(&subjects(constraint), constraint.attribute("rsc-role"));
    let loss = constraint.attribute("loss-policy").map_or_default(|policy| format!("; on its loss: {policy}"));
    let text = format!("{subject} needs ticket {}{loss}", constraint.get("ticket"));
    ElementSummary { text, worded: &["rsc", "rsc-role", "ticket", "loss-policy", "resource_set"] }
}

pub(super) fn fence_level(level: CibElement<'_>) -> ElementSummary {
    let target = if let Some(pattern) = level.attribute("target-pattern") {
        format!("nodes that match {pattern}")
    } else if let Some(attribute) = level.attribute("target-attribute") {
        format!("nodes where {attribute} eq {}", level.get("target-value"))
    } else {
        level.get("target").to_owned()
    };
    ElementSummary {
        text: format!(
            "at level {}, fence {target} with {}",
            level.get("index"),
            level.get("devices").replace(',', " and ")
        ),
        worded: &["index", "devices", "target", "target-pattern", "target-attribute", "target-value"],
    }
}

/// The resource of a location or ticket constraint, or its sets.
fn subjects(constraint: CibElement<'_>) -> String {
    let of_sets: Vec<String> = sets(constraint).into_iter().map(|set| set_name(set, &[])).collect();
    constraint.attribute("rsc").map_or_else(|| format!("each of {}", of_sets.join(" and ")), str::to_owned)
}

fn in_role(resource: &str, role: Option<&str>) -> String {
    match role.map(Role::from) {
        None | Some(Role::Started) => resource.to_owned(),
        Some(role) => format!("{resource} ({role})"),
    }
}

pub(super) fn sets(constraint: CibElement<'_>) -> Vec<CibElement<'_>> {
    constraint.each("resource_set").map(|set| set.referenced().unwrap_or(set)).collect()
}

/// The ids of the elements in a set or a tag.
pub(super) fn members(set: CibElement<'_>) -> Vec<&str> {
    set.children().map(CibElement::id).collect()
}

fn is_sequential(set: CibElement<'_>) -> bool {
    parse_bool(set.get("sequential")) != Some(false)
}

/// `[a, b] (Promoted)`, with the options that the sentence around it does not express.
fn set_name(set: CibElement<'_>, worded: &[&str]) -> String {
    let names = match members(set).as_slice() {
        [only] => (*only).to_owned(),
        all => format!("[{}]", all.join(", ")),
    };
    let names = in_role(&names, set.attribute("role"));
    match assignments(set, &[worded, &["role"]].concat()).as_str() {
        "" => names,
        options => format!("{names} ({options})"),
    }
}
