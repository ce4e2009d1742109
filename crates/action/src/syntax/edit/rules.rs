//! The expressions of rules. The notations of pcs and crmsh do not conflict, so one grammar reads both.

use core::iter::repeat_n;

use super::{Operands, Parsed, split_command};
use crate::edit::apply::known::{COMPARED_TYPES, COMPARISONS};
use crate::edit::apply::{Assignment, RuleCondition};

/// The most parentheses around an expression. It bounds the recursion.
const MAX_DEPTH: usize = 8;

/// Reads the operands up to the next rule. pcs 0.12 wants them as one argument.
pub(super) fn condition(operands: &mut Operands<'_>) -> Parsed<RuleCondition> {
    let mut tokens: Vec<String> =
        core::iter::from_fn(|| operands.take_if(|token| token != "rule")).map(str::to_owned).collect();
    if let [whole] = tokens.as_slice() {
        // At the start of a line, `#uname` would begin a comment.
        tokens = split_command(&format!("( {whole} )"))?;
    }
    let mut expression = Operands::of(tokens.iter().flat_map(|token| apart_from_brackets(token)).collect());
    let condition = combination(&mut expression, 0)?;
    expression.require_end()?;
    Ok(condition)
}

/// `(a` and `b]` as two operands each.
pub(super) fn apart_from_brackets(token: &str) -> Vec<&str> {
    let opening = if token.starts_with('[') { "[" } else { "(" };
    let closing = if token.ends_with(']') { "]" } else { ")" };
    let opened = token.trim_start_matches(opening);
    let inner = opened.trim_end_matches(closing);
    let mut parts = vec![opening; token.len() - opened.len()];
    parts.extend(Some(inner).filter(|inner| !inner.is_empty() || token.is_empty()));
    parts.extend(repeat_n(closing, opened.len() - inner.len()));
    parts
}

fn combination(operands: &mut Operands<'_>, depth: usize) -> Parsed<RuleCondition> {
    let first = term(operands, depth)?;
    let Some(operator @ ("and" | "or")) = operands.peek() else { return Ok(first) };
    let mut terms = vec![first];
    while operands.accept(operator) {
        terms.push(term(operands, depth)?);
    }
    if matches!(operands.peek(), Some("and" | "or")) {
        return Err("a rule with both `and` and `or` needs parentheses".to_owned());
    }
    Ok(if operator == "and" { RuleCondition::All(terms) } else { RuleCondition::Any(terms) })
}

fn term(operands: &mut Operands<'_>, depth: usize) -> Parsed<RuleCondition> {
    match value(operands, "EXPRESSION", &[")"])? {
        "(" if depth == MAX_DEPTH => Err("too many parentheses".to_owned()),
        "(" => {
            let inner = combination(operands, depth + 1)?;
            operands.keyword(&[")"]).map(|_| inner)
        }
        operation @ ("defined" | "not_defined") => {
            let attribute = Assignment::plain("attribute", value(operands, "ATTRIBUTE", &["(", ")"])?);
            Ok(RuleCondition::Attribute(vec![attribute, Assignment::plain("operation", operation)]))
        }
        "date" => date(operands),
        "date-spec" => date_parts(operands).map(RuleCondition::Recurring),
        attribute => comparison(attribute, operands),
    }
}

fn value<'a>(operands: &mut Operands<'a>, label: &str, excluded: &[&str]) -> Parsed<&'a str> {
    operands.take_if(|token| !excluded.contains(&token)).ok_or_else(|| operands.expected(label))
}

/// `gt number 5` of pcs, or `number:gt 5` of crmsh.
fn comparison(attribute: &str, operands: &mut Operands<'_>) -> Parsed<RuleCondition> {
    let token = operands.peek().unwrap_or("");
    let operation = token.rsplit(':').next().filter(|operation| COMPARISONS.contains(operation));
    let operation = operation.ok_or_else(|| operands.expected(&COMPARISONS.join("|")))?;
    operands.skip(1);
    let kind = token.rsplit_once(':').map(|(kind, _)| kind).or_else(|| operands.take_one_of(COMPARED_TYPES));
    let value = value(operands, "VALUE", &["(", ")"])?;
    if value.contains('{') {
        return Err(format!("a value from a parameter or meta attribute is not supported in a rule: {value}"));
    }
    let mut attributes = vec![Assignment::plain("attribute", attribute), Assignment::plain("operation", operation)];
    attributes.push(Assignment::plain("value", value));
    attributes.extend(kind.map(|kind| Assignment::plain("type", kind)));
    Ok(RuleCondition::Attribute(attributes))
}

fn date(operands: &mut Operands<'_>) -> Parsed<RuleCondition> {
    let operation = operands.keyword(&["gt", "lt", "in_range", "in", "spec", "date_spec"])?;
    let limit = match operation {
        "gt" => "start",
        "lt" => "end",
        "in_range" | "in" => return date_range(operands),
        _ => return date_parts(operands).map(RuleCondition::Recurring),
    };
    let attributes = vec![Assignment::plain("operation", operation), Assignment::plain(limit, &operands.name("DATE")?)];
    Ok(RuleCondition::Date { attributes, duration: Vec::new() })
}

/// `[START] to END` and `START to duration PART=N...` of pcs; crmsh gives each a name.
fn date_range(operands: &mut Operands<'_>) -> Parsed<RuleCondition> {
    let mut duration = operands.attributes();
    if duration.is_empty() {
        duration.extend(operands.optional_name(&["to"]).map(|start| Assignment::plain("start", &start)));
        operands.keyword(&["to"])?;
        if operands.accept("duration") {
            duration.extend(date_parts(operands)?);
        } else {
            duration.push(Assignment::plain("end", &operands.name("DATE")?));
        }
    }
    let mut attributes: Vec<_> =
        duration.extract_if(.., |part| matches!(part.name.as_str(), "start" | "end")).collect();
    if !duration.is_empty() && !matches!(attributes.as_slice(), [only] if only.name == "start") {
        return Err("a range with a duration needs a start and no end".to_owned());
    }
    attributes.insert(0, Assignment::plain("operation", "in_range"));
    Ok(RuleCondition::Date { attributes, duration })
}

fn date_parts(operands: &mut Operands<'_>) -> Parsed<Vec<Assignment>> {
    Some(operands.attributes()).filter(|parts| !parts.is_empty()).ok_or_else(|| operands.expected("PART=VALUE"))
}
