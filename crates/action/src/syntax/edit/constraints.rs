//! `pcs constraint`.

use super::{Operands, Parsed, ParsedEdits, rules};
use crate::edit::apply::known::{ACTIONS, ROLES};
use crate::edit::apply::{
    Assignment, ConfigEdit, ConstraintType, DeletionScope, NewConstraint, NewResourceSet, NewRule,
};

pub(super) fn constraint(kind: ConstraintType, attributes: Vec<Assignment>) -> NewConstraint {
    NewConstraint { kind, attributes, rules: Vec::new(), sets: Vec::new() }
}

/// `ID`, `resource%ID` or `regexp%PATTERN`.
fn subject(operands: &mut Operands<'_>) -> Parsed<Assignment> {
    let token = operands.any("RESOURCE")?;
    Ok(match token.split_once('%') {
        Some(("regexp", pattern)) => Assignment::plain("rsc-pattern", pattern),
        Some(("resource" | "", id)) => Assignment::plain("rsc", id),
        _ => Assignment::plain("rsc", token),
    })
}

pub(super) fn location(operands: &mut Operands<'_>) -> ParsedEdits {
    let subject = subject(operands)?;
    let keyword = operands.keyword(&["prefers", "avoids", "rule"])?;
    if keyword == "rule" {
        return location_by_rule(subject, operands);
    }
    let mut edits = Vec::new();
    while edits.is_empty() || operands.peek().is_some() {
        let token = operands.any("NODE")?;
        let (node, score) = token.split_once('=').unwrap_or((token, "INFINITY"));
        let score = if keyword == "avoids" { negated(score) } else { score.to_owned() };
        let attributes = vec![subject.clone(), Assignment::plain("node", node), Assignment::plain("score", &score)];
        edits.push(ConfigEdit::Constrain(constraint(ConstraintType::Location, attributes)));
    }
    Ok(edits)
}

fn negated(score: &str) -> String {
    score.strip_prefix('-').map_or_else(|| format!("-{}", score.trim_start_matches('+')), str::to_owned)
}

fn location_by_rule(subject: Assignment, operands: &mut Operands<'_>) -> ParsedEdits {
    let mut location = constraint(ConstraintType::Location, vec![subject]);
    let mut attributes = Vec::new();
    for option in operands.attributes() {
        match option.name.as_str() {
            "constraint-id" => location.attributes.push(Assignment { name: "id".to_owned(), ..option }),
            "resource-discovery" => location.attributes.push(option),
            _ => attributes.push(option),
        }
    }
    location.rules.push(NewRule { attributes, condition: rules::condition(operands)? });
    Ok(vec![ConfigEdit::Constrain(location)])
}

pub(super) fn add_location(operands: &mut Operands<'_>) -> ParsedEdits {
    let id = Assignment::plain("id", &operands.name("ID")?);
    let mut attributes = vec![id, subject(operands)?, Assignment::plain("node", &operands.name("NODE")?)];
    attributes.extend(score_and_options(operands));
    Ok(vec![ConfigEdit::Constrain(constraint(ConstraintType::Location, attributes))])
}

/// Before pcs 0.12, the score has no name.
fn score_and_options(operands: &mut Operands<'_>) -> Vec<Assignment> {
    let score = operands.optional_name(&[]).map(|score| Assignment::plain("score", &score));
    score.into_iter().chain(operands.attributes()).collect()
}

/// The role or action before a resource. A resource can have such a name itself: then no other name follows it.
fn qualifier<'a>(operands: &mut Operands<'a>, known: &[&str]) -> Option<&'a str> {
    let next = *operands.rest().get(1)?;
    let is_name = !matches!(next, "with" | "then" | "INFINITY")
        && !next.contains('=')
        && next.starts_with(|c: char| c.is_alphabetic() || c == '_');
    operands.take_if(|token| is_name && known.iter().any(|name| name.eq_ignore_ascii_case(token)))
}

pub(super) fn colocation(operands: &mut Operands<'_>) -> ParsedEdits {
    let mut attributes = colocated("rsc", operands)?;
    // pcs 0.9 needs no `with`.
    operands.accept("with");
    attributes.extend(colocated("with-rsc", operands)?);
    attributes.extend(score_and_options(operands));
    Ok(vec![ConfigEdit::Constrain(constraint(ConstraintType::Colocation, attributes))])
}

fn colocated(side: &str, operands: &mut Operands<'_>) -> Parsed<Vec<Assignment>> {
    let role = qualifier(operands, ROLES).map(|role| Assignment::plain(&format!("{side}-role"), role));
    Ok([Assignment::plain(side, &operands.name("RESOURCE")?)].into_iter().chain(role).collect())
}

pub(super) fn order(operands: &mut Operands<'_>) -> ParsedEdits {
    let mut attributes = ordered("first", operands)?;
    operands.keyword(&["then"])?;
    attributes.extend(ordered("then", operands)?);
    attributes.extend(operands.attributes());
    if let Some(word) = operands.take_one_of(&["symmetrical", "nonsymmetrical"]) {
        attributes.push(Assignment::plain("symmetrical", if word == "symmetrical" { "true" } else { "false" }));
        attributes.extend(operands.attributes());
    }
    Ok(vec![ConfigEdit::Constrain(constraint(ConstraintType::Order, attributes))])
}

/// pcs means `start` where no action is given, whereas Pacemaker would repeat the first action.
fn ordered(side: &str, operands: &mut Operands<'_>) -> Parsed<Vec<Assignment>> {
    let action = Assignment::plain(&format!("{side}-action"), qualifier(operands, ACTIONS).unwrap_or("start"));
    Ok(vec![Assignment::plain(side, &operands.name("RESOURCE")?), action])
}

pub(super) fn colocation_sets(operands: &mut Operands<'_>) -> ParsedEdits {
    with_sets(ConstraintType::Colocation, operands)
}

pub(super) fn order_sets(operands: &mut Operands<'_>) -> ParsedEdits {
    with_sets(ConstraintType::Order, operands)
}

fn with_sets(kind: ConstraintType, operands: &mut Operands<'_>) -> ParsedEdits {
    let mut sets = Vec::new();
    while sets.is_empty() || operands.accept("set") {
        let resources = operands.names("RESOURCE", &["set", "setoptions"])?;
        sets.push(NewResourceSet { resources, attributes: operands.attributes() });
    }
    let attributes = if operands.accept("setoptions") { operands.attributes() } else { Vec::new() };
    Ok(vec![ConfigEdit::Constrain(NewConstraint { sets, ..constraint(kind, attributes) })])
}

pub(super) fn delete(operands: &mut Operands<'_>) -> ParsedEdits {
    Ok(vec![ConfigEdit::Delete { scope: DeletionScope::Constraint, ids: operands.names("CONSTRAINT", &[])? }])
}

pub(super) fn delete_colocation(operands: &mut Operands<'_>) -> ParsedEdits {
    Ok(vec![ConfigEdit::DeleteColocation { resource: operands.name("RESOURCE")?, with: operands.name("RESOURCE")? }])
}

pub(super) fn delete_orders(operands: &mut Operands<'_>) -> ParsedEdits {
    Ok(vec![ConfigEdit::DeleteOrders { resources: operands.names("RESOURCE", &["then"])? }])
}
