//! The rules of location constraints.

use super::editor::{Editor, refusal};
use super::known::{DATE_SPEC, DURATION, EXPRESSION, KnownNames, RULE};
use super::values::{element, invalid_value};
use super::{Assignment, Checked, NewRule, RuleCondition, assigned};
use crate::model::Fix;
use crate::model::tools::cib::CibBranch;
use crate::situation::remark::no_such;

/// The attributes that Pacemaker gives each node.
const BUILT_IN: [&str; 7] = ["#uname", "#id", "#kind", "#is_dc", "#cluster-name", "#site-name", "#role"];

impl Editor<'_> {
    pub(super) fn rules(&mut self, constraint: &str, rules: &[NewRule]) -> Checked<Vec<CibBranch>> {
        if rules.len() > 1 && self.schema.major >= 4 {
            return Err(refusal(
                "the schema allows one rule in a constraint",
                Fix::advice("add a constraint for each rule"),
            ));
        }
        rules.iter().map(|rule| self.outer_rule(constraint, rule)).collect()
    }

    fn outer_rule(&mut self, constraint: &str, rule: &NewRule) -> Checked<CibBranch> {
        let mut attributes = self.attributes(RULE, &rule.attributes)?;
        match (assigned(&attributes, "score"), assigned(&attributes, "score-attribute")) {
            (None, None) => attributes.push(Assignment::plain("score", "INFINITY")),
            (Some(_), Some(_)) => {
                return Err(refusal("score and score-attribute exclude each other", Fix::advice("give one of them")));
            }
            _ => {}
        }
        let id = self.id_or(assigned(&attributes, "id"), &format!("{constraint}-rule"))?;
        self.rule(&id, &attributes, &rule.condition)
    }

    fn rule(&mut self, id: &str, attributes: &[Assignment], condition: &RuleCondition) -> Checked<CibBranch> {
        let rule = element("rule", id, attributes);
        let (RuleCondition::All(terms) | RuleCondition::Any(terms)) = condition else {
            return Ok(rule.with_children([self.term(id, condition)?]));
        };
        let operator = if matches!(condition, RuleCondition::All(_)) { "and" } else { "or" };
        let terms = terms.iter().map(|term| self.term(id, term)).collect::<Checked<Vec<_>>>()?;
        Ok(rule.with("boolean-op", operator).with_children(terms))
    }

    fn term(&mut self, rule: &str, condition: &RuleCondition) -> Checked<CibBranch> {
        let id = format!("{rule}-expr");
        match condition {
            RuleCondition::All(_) | RuleCondition::Any(_) => {
                let id = self.free_id(&format!("{rule}-rule"));
                // An inner rule has no use for a score, but the schemas of Pacemaker 2 require one.
                let score = (self.schema.major < 4).then(|| Assignment::plain("score", "0"));
                self.rule(&id, score.as_slice(), condition)
            }
            RuleCondition::Attribute(attributes) => {
                self.check_comparison(attributes);
                self.part("expression", &id, EXPRESSION, attributes)
            }
            RuleCondition::Date { attributes, duration } => {
                let expression = self.part("date_expression", &id, EXPRESSION, attributes)?;
                if duration.is_empty() {
                    return Ok(expression);
                }
                Ok(expression.with_children([self.part("duration", &format!("{id}-duration"), DURATION, duration)?]))
            }
            RuleCondition::Recurring(parts) => {
                parts.iter().try_for_each(require_in_calendar)?;
                let expression = element("date_expression", &self.free_id(&id), &[]).with("operation", "date_spec");
                Ok(expression.with_children([self.part("date_spec", &format!("{id}-datespec"), DATE_SPEC, parts)?]))
            }
        }
    }

    fn part(&mut self, name: &str, id: &str, known: KnownNames, attributes: &[Assignment]) -> Checked<CibBranch> {
        Ok(element(name, &self.free_id(id), &self.attributes(known, attributes)?))
    }

    fn check_comparison(&mut self, attributes: &[Assignment]) {
        let name = assigned(attributes, "attribute").unwrap_or_default();
        if name.starts_with('#') && !name.starts_with("#health") && !BUILT_IN.contains(&name) {
            self.object(no_such("built-in attribute", name, BUILT_IN), Fix::advice("check the name"));
        }
        let Some(value) = assigned(attributes, "value") else { return };
        if name == "#uname" && matches!(assigned(attributes, "operation"), Some("eq" | "ne")) {
            self.check_node(value);
        }
        let is_valid = match assigned(attributes, "type") {
            Some("integer") => value.parse::<i64>().is_ok(),
            Some("number") => value.parse::<f64>().is_ok(),
            Some("version") => value.split('.').all(|part| part.parse::<u32>().is_ok()),
            _ => true,
        };
        if !is_valid {
            self.object(invalid_value(name, value, []), Fix::advice("give a value of the stated type"));
        }
    }
}

fn require_in_calendar(part: &Assignment) -> Checked {
    let possible = match part.name.as_str() {
        "months" => 1..=12,
        "monthdays" => 1..=31,
        "weeks" => 1..=53,
        "weekdays" => 1..=7,
        "yeardays" => 1..=366,
        "hours" => 0..=23,
        "minutes" | "seconds" => 0..=59,
        _ => return Ok(()),
    };
    let text = part.text().unwrap_or_default();
    if text.split('-').filter_map(|limit| limit.parse::<u32>().ok()).all(|limit| possible.contains(&limit)) {
        return Ok(());
    }
    Err(refusal(
        invalid_value(&part.name, text, []),
        Fix::advice(format!("give numbers from {} to {}", possible.start(), possible.end())),
    ))
}
