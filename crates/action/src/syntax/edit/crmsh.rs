//! `crm configure`.

use std::collections::{BTreeMap, BTreeSet};

use super::constraints::constraint;
use super::resources::{operation, position, promotable_meta};
use super::settings::{accept_id, set};
use super::{Operands, Parsed, ParsedEdits, rules};
use crate::edit::apply::{
    AdvisedOperations, Assignment, ConfigEdit, ConstraintType, DeletionScope, EditCommand, GroupPosition,
    NewConstraint, NewResource, NewResourceSet, NewRule, OperationChange, OperationSpec, SettingTarget, assigned,
};
use crate::model::Score;
use crate::model::tools::cib::is_true;

pub(super) fn primitive(operands: &mut Operands<'_>) -> ParsedEdits {
    let id = operands.name("ID")?;
    let agent = operands.name("AGENT")?;
    if agent.starts_with('@') {
        return Err(format!("a new resource from a template is not supported: {agent}"));
    }
    let description = operands.peek().and_then(|token| token.strip_prefix("description=")).map(str::to_owned);
    operands.skip(usize::from(description.is_some()));
    let mut parameters = operands.settings()?;
    let mut operations = Vec::new();
    let mut edits = Vec::new();
    loop {
        match operands.take_one_of(&["params", "meta", "utilization", "operations", "op"]) {
            Some("params") => parameters.extend(operands.settings()?),
            Some("operations") if accept_id(operands) => {}
            Some("operations") => return Err(operands.expected("$id=ID")),
            Some("meta") => edits.extend(set(SettingTarget::Meta(id.clone()), operands.some_settings()?)),
            Some("utilization") => edits.extend(set(SettingTarget::Utilization(id.clone()), operands.some_settings()?)),
            Some(_) => operations.push(operation_with_parameters(operands)?),
            None => break,
        }
    }
    let resource = NewResource { id, agent, description, parameters, operations, advised: AdvisedOperations::None };
    edits.insert(0, ConfigEdit::Create(resource));
    Ok(edits)
}

fn operation_with_parameters(operands: &mut Operands<'_>) -> Parsed<OperationSpec> {
    let mut spec = operation(operands)?;
    if operands.accept("op_params") {
        spec.properties.extend(operands.attributes());
    }
    Ok(spec)
}

/// The nodes are those of Corosync, so a line without values changes nothing.
pub(super) fn node(operands: &mut Operands<'_>) -> ParsedEdits {
    operands.take_if(|token| token.starts_with("$id=") || token.ends_with(':'));
    let name = operands.name("NODE")?.split(':').next().unwrap_or_default().to_owned();
    let mut edits = Vec::from_iter(set(SettingTarget::NodeAttributes(name.clone()), operands.settings()?));
    while let Some(keyword) = operands.take_one_of(&["attributes", "utilization"]) {
        let target =
            if keyword == "attributes" { SettingTarget::NodeAttributes } else { SettingTarget::NodeUtilization };
        edits.extend(set(target(name.clone()), operands.settings()?));
    }
    Ok(edits)
}

pub(super) fn monitor(operands: &mut Operands<'_>) -> ParsedEdits {
    let subject = operands.name("RESOURCE")?;
    let resource = subject.split(':').next().unwrap_or_default().to_owned();
    let mut properties = around_colon(&operands.name("INTERVAL")?, "interval", "timeout");
    properties.extend(subject.split_once(':').map(|(_, role)| Assignment::plain("role", role)));
    let operation = OperationSpec { name: "monitor".to_owned(), properties };
    Ok(vec![ConfigEdit::Operation { resource, change: OperationChange::Add, operation }])
}

/// `A[:B]` as one or two attributes.
fn around_colon(token: &str, first: &str, second: &str) -> Vec<Assignment> {
    [first, second].into_iter().zip(token.splitn(2, ':')).map(|(name, value)| Assignment::plain(name, value)).collect()
}

fn meta(operands: &mut Operands<'_>) -> Parsed<Vec<Assignment>> {
    if operands.peek().is_some_and(|token| token == "params" || token.contains('=')) {
        return Err("without `meta` before them, crmsh makes parameters of these values".to_owned());
    }
    let mut meta = Vec::new();
    while operands.accept("meta") {
        meta.extend(operands.settings()?);
    }
    Ok(meta)
}

pub(super) fn group(operands: &mut Operands<'_>) -> ParsedEdits {
    let group = operands.name("ID")?;
    let members = operands.names("RESOURCE", &["meta", "params"])?;
    let meta = set(SettingTarget::Meta(group.clone()), meta(operands)?);
    Ok([ConfigEdit::Group { group, members, position: GroupPosition::InNewGroup }].into_iter().chain(meta).collect())
}

pub(super) fn modgroup(operands: &mut Operands<'_>) -> ParsedEdits {
    let group = operands.name("GROUP")?;
    let keyword = operands.keyword(&["add", "remove"])?;
    let members = vec![operands.name("RESOURCE")?];
    if keyword == "remove" {
        return Ok(vec![ConfigEdit::Ungroup { group, members }]);
    }
    let position = match position(operands)? {
        GroupPosition::Last => GroupPosition::InExistingGroup,
        beside => beside,
    };
    Ok(vec![ConfigEdit::Group { group, members, position }])
}

pub(super) fn clone(operands: &mut Operands<'_>) -> ParsedEdits {
    clone_with(Vec::new(), operands)
}

pub(super) fn promotable(operands: &mut Operands<'_>) -> ParsedEdits {
    clone_with(promotable_meta(), operands)
}

fn clone_with(implied: Vec<Assignment>, operands: &mut Operands<'_>) -> ParsedEdits {
    let id = Some(operands.name("ID")?);
    let resource = operands.name("RESOURCE")?;
    Ok(vec![ConfigEdit::Clone { resource, id, meta: implied.into_iter().chain(meta(operands)?).collect() }])
}

pub(super) fn delete(operands: &mut Operands<'_>) -> ParsedEdits {
    Ok(vec![ConfigEdit::Delete { scope: DeletionScope::Object, ids: operands.names("ID", &[])? }])
}

/// The next operand without its colon, if it ends with one.
fn label<'a>(operands: &mut Operands<'a>) -> Option<&'a str> {
    operands.take_if(|token| token.ends_with(':'))?.strip_suffix(':')
}

fn score_of(label: &str) -> Option<Score> {
    match label.to_ascii_lowercase().as_str() {
        "inf" | "+inf" | "mandatory" => Some(Score::Infinity),
        "-inf" => Some(Score::MinusInfinity),
        "advisory" => Some(Score::Of(0)),
        other => Score::parse(other),
    }
}

/// A score, or else the attribute with this name.
fn score_or(name: &str, label: &str) -> Assignment {
    score_of(label)
        .map_or_else(|| Assignment::plain(name, label), |score| Assignment::plain("score", &score.to_string()))
}

fn score(operands: &mut Operands<'_>) -> Parsed<Assignment> {
    label(operands).map(|label| score_or("score", label)).ok_or_else(|| operands.expected("SCORE:"))
}

fn with_id(kind: ConstraintType, operands: &mut Operands<'_>) -> Parsed<NewConstraint> {
    Ok(constraint(kind, vec![Assignment::plain("id", &operands.name("ID")?)]))
}

pub(super) fn location(operands: &mut Operands<'_>) -> ParsedEdits {
    let mut location = with_id(ConstraintType::Location, operands)?;
    let subject = operands.any("RESOURCE")?;
    if subject == "{" {
        location.sets = sets(operands, "role")?;
        operands.keyword(&["}"])?;
    } else if let Some(pattern) = subject.strip_prefix('/').and_then(|rest| rest.strip_suffix('/')) {
        location.attributes.push(Assignment::plain("rsc-pattern", pattern));
    } else {
        location.attributes.push(Assignment::plain("rsc", subject));
    }
    location.attributes.extend(operands.attributes());
    while operands.accept("rule") {
        let mut attributes = operands.attributes();
        attributes.extend(label(operands).map(|label| score_or("score-attribute", label)));
        location.rules.push(NewRule { attributes, condition: rules::condition(operands)? });
    }
    if location.rules.is_empty() {
        location.attributes.extend([score(operands)?, Assignment::plain("node", &operands.name("NODE")?)]);
        location.attributes.extend(operands.attributes());
    }
    Ok(vec![ConfigEdit::Constrain(location)])
}

pub(super) fn colocation(operands: &mut Operands<'_>) -> ParsedEdits {
    let mut colocation = with_id(ConstraintType::Colocation, operands)?;
    colocation.attributes.push(score(operands)?);
    relate(colocation, ["rsc", "with-rsc"], "role", operands)
}

pub(super) fn order(operands: &mut Operands<'_>) -> ParsedEdits {
    let mut order = with_id(ConstraintType::Order, operands)?;
    order.attributes.extend(label(operands).map(|label| match score_of(label) {
        Some(Score::Of(0)) => Assignment::plain("kind", "Optional"),
        Some(_) => Assignment::plain("kind", "Mandatory"),
        None => Assignment::plain("kind", label),
    }));
    relate(order, ["first", "then"], "action", operands)
}

/// Reads the resources of a constraint: two are its sides, and more are sets. `qualifier` names what follows a colon.
fn relate(
    mut constraint: NewConstraint,
    sides: [&str; 2],
    qualifier: &str,
    operands: &mut Operands<'_>,
) -> ParsedEdits {
    let mut tokens = Operands::of(operands.rest().iter().flat_map(|token| rules::apart_from_brackets(token)).collect());
    operands.skip(operands.rest().len());
    if tokens.rest().iter().filter(|token| !token.contains('=') || is_option_of_set(token)).count() > 2 {
        constraint.sets = sets(&mut tokens, qualifier)?;
    } else {
        for side in sides {
            constraint.attributes.extend(around_colon(&tokens.name("RESOURCE")?, side, &format!("{side}-{qualifier}")));
        }
    }
    constraint.attributes.extend(tokens.attributes());
    tokens.require_end()?;
    Ok(vec![ConfigEdit::Constrain(constraint)])
}

/// The resources in parentheses are not sequential. Of those in square brackets, one is enough too.
fn sets(operands: &mut Operands<'_>, qualifier: &str) -> Parsed<Vec<NewResourceSet>> {
    let mut sets: Vec<NewResourceSet> = Vec::new();
    while sets.is_empty() || operands.peek().is_some_and(|token| token != "}" && !token.contains('=')) {
        let bracket = operands.take_one_of(&["(", "["]);
        let members = operands.names("RESOURCE", &["(", ")", "[", "]", "}"])?;
        let attributes = match bracket {
            Some("(") => bracket_attributes(operands, &["sequential"], ")")?,
            Some(_) => bracket_attributes(operands, &["sequential", "require-all"], "]")?,
            None => Vec::new(),
        };
        let members: Vec<_> = members.into_iter().filter(|member| member != "_rsc_set_").collect();
        // A role or action belongs to a whole set.
        for alike in members.chunk_by(|one, other| after_colon(one) == after_colon(other)) {
            let resources = alike.iter().filter_map(|member| member.split(':').next()).map(str::to_owned).collect();
            let own =
                alike.first().and_then(|member| after_colon(member)).map(|value| Assignment::plain(qualifier, value));
            sets.push(NewResourceSet { resources, attributes: attributes.iter().cloned().chain(own).collect() });
        }
        while let Some((name, value)) = operands.take_if(is_option_of_set).and_then(|token| token.split_once('=')) {
            if let Some(set) = sets.last_mut().filter(|_| !is_true(Some(value))) {
                set.attributes.push(Assignment::plain(name, value));
            }
        }
    }
    Ok(sets)
}

fn is_option_of_set(token: &str) -> bool {
    token.starts_with("sequential=") || token.starts_with("require-all=")
}

fn bracket_attributes(
    operands: &mut Operands<'_>,
    false_by_default: &[&str],
    closing: &str,
) -> Parsed<Vec<Assignment>> {
    let mut attributes = operands.attributes();
    for name in false_by_default {
        if assigned(&attributes, name).is_none() {
            attributes.push(Assignment::plain(name, "false"));
        }
    }
    operands.keyword(&[closing]).map(|_| attributes)
}

fn after_colon(member: &str) -> Option<&str> {
    member.split_once(':').map(|(_, qualifier)| qualifier)
}

pub(super) fn is_configure(command: &EditCommand) -> bool {
    command.text.starts_with("configure ")
}

/// crmsh loads a file as a whole, so a line can name a resource that a later one defines. That one is put first.
pub(super) fn defined_before_use(commands: Vec<EditCommand>) -> Vec<EditCommand> {
    let mut order = Vec::new();
    let mut is_placed = vec![false; commands.len()];
    let numbers: Vec<_> = (0..commands.len()).collect();
    for run in numbers.chunk_by(|one, next| is_definition(&commands[*one]) && is_definition(&commands[*next])) {
        let defined: BTreeMap<_, _> =
            run.iter().rev().filter_map(|at| Some((defined_id(&commands[*at])?, *at))).collect();
        let mut stack: Vec<_> = run.iter().rev().copied().collect();
        let mut is_expanded = BTreeSet::new();
        while let Some(at) = stack.pop() {
            if is_expanded.insert(at) {
                let named = commands[at].edits.iter().flat_map(ConfigEdit::named_ids);
                let needed: Vec<_> = named.filter_map(|id| defined.get(id).copied()).collect();
                stack.push(at);
                stack.extend(needed.into_iter().rev().filter(|other| !is_expanded.contains(other)));
            } else if !core::mem::replace(&mut is_placed[at], true) {
                order.push(at);
            }
        }
    }
    let mut commands: Vec<_> = commands.into_iter().map(Some).collect();
    order.into_iter().filter_map(|at| commands[at].take()).collect()
}

fn is_definition(command: &EditCommand) -> bool {
    is_configure(command) && !matches!(command.edits.first(), Some(ConfigEdit::Delete { .. }))
}

fn defined_id(command: &EditCommand) -> Option<&str> {
    match command.edits.first()? {
        ConfigEdit::Create(NewResource { id, .. })
        | ConfigEdit::Group { group: id, position: GroupPosition::InNewGroup, .. }
        | ConfigEdit::Clone { id: Some(id), .. } => Some(id),
        _ => None,
    }
}
