//! Whether a rule holds. `tests/processes/foreign` compares the results with Pacemaker.

use core::cmp::Ordering;
use core::fmt;

use super::{CibElement, CibSetting, NodeAttributes, Resolution, SetKind, rule_dates};
use crate::model::values::text::Text;
use crate::wire::Stamp;

/// The most conditions that one rule is evaluated with. Through `id-ref`, a rule can contain itself.
const MOST_CONDITIONS: usize = 256;

/// What a rule can depend on.
#[derive(Clone, Copy)]
pub struct RuleInputs<'a> {
    now: Option<Stamp>,
    node: Option<&'a NodeAttributes>,
    resource: Option<CibElement<'a>>,
    operation: Option<&'a str>,
    /// Whether a duration, in any notation, is the interval of the operation.
    is_interval: Option<&'a dyn Fn(&str) -> bool>,
    /// What `%0` to `%9` stand for in a constraint with `rsc-pattern`.
    submatches: &'a [Text],
}

/// Why a rule cannot be evaluated. Its text follows "depends on".
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MissingInput {
    Node,
    NodeAttribute(Text),
    Resource,
    Operation,
    Time,
    TimeZone,
    Secret,
    /// The id of a rule or an expression that is missing or invalid.
    Unreadable(Text),
}

/// The evaluation of one rule with the rules in it.
struct RuleEvaluation<'i, 'a> {
    inputs: &'i RuleInputs<'a>,
    /// Pacemaker knows a node only for locations and parameters. Elsewhere, each test of a node attribute fails.
    has_node: bool,
    conditions_left: usize,
}

impl fmt::Display for MissingInput {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node => f.write_str("the node"),
            Self::NodeAttribute(name) => write!(f, "the node attribute {name}"),
            Self::Resource => f.write_str("the resource"),
            Self::Operation => f.write_str("the operation"),
            Self::Time => f.write_str("the time"),
            Self::TimeZone => f.write_str("the time zone of the nodes"),
            Self::Secret => f.write_str("a secret value"),
            Self::Unreadable(id) => write!(f, "{id}, which is missing or invalid"),
        }
    }
}

impl<'a> RuleInputs<'a> {
    /// What an element and its document provide: the resource, the name of the operation, and the time of the document.
    pub fn of(element: CibElement<'a>) -> Self {
        let mut around = core::iter::successors(Some(element), |inner| inner.parent());
        Self {
            now: element.time_of_document(),
            node: None,
            resource: around.find(|outer| outer.is_resource()),
            operation: (element.name() == "op").then(|| element.get("name")),
            is_interval: None,
            submatches: &[],
        }
    }

    pub fn at(self, now: Stamp) -> Self {
        Self { now: Some(now), ..self }
    }

    pub(crate) fn on(self, node: &'a NodeAttributes) -> Self {
        Self { node: Some(node), ..self }
    }

    pub(crate) fn for_operation(self, name: &'a str, is_interval: &'a dyn Fn(&str) -> bool) -> Self {
        Self { operation: Some(name), is_interval: Some(is_interval), ..self }
    }

    pub(crate) fn with_submatches(self, submatches: &'a [Text]) -> Self {
        Self { submatches, ..self }
    }

    /// The value of a node attribute, whose name can contain submatches.
    pub(crate) fn node_attribute(&self, name: &str) -> Result<Option<&'a str>, MissingInput> {
        self.node.ok_or(MissingInput::Node)?.get(&Self::expand(name, self.submatches))
    }

    /// The name of a node attribute, with the submatches of `rsc-pattern` in place of `%0` to `%9`.
    pub fn expand(name: &str, submatches: &[Text]) -> String {
        let mut name = name.to_owned();
        for (number, submatch) in submatches.iter().enumerate() {
            name = name.replace(&format!("%{number}"), submatch);
        }
        name
    }
}

impl CibElement<'_> {
    /// Whether a rule or a date expression holds.
    pub fn evaluate(self, inputs: &RuleInputs<'_>) -> Result<bool, MissingInput> {
        let has_node = self.parent().is_some_and(|holder| match holder.name() {
            "instance_attributes" => holder.parent().is_none_or(|owner| owner.name() != "node"),
            other => other == "rsc_location",
        });
        RuleEvaluation { inputs, has_node, conditions_left: MOST_CONDITIONS }.condition(self)
    }

    pub(super) fn unreadable(self) -> MissingInput {
        MissingInput::Unreadable(Text::new(self.attribute("id-ref").unwrap_or(self.id())))
    }
}

impl CibSetting<'_> {
    pub(super) fn applies(self, inputs: &RuleInputs<'_>) -> Result<bool, MissingInput> {
        self.rule.map_or(Ok(true), |rule| rule.evaluate(inputs))
    }
}

impl<'c> Resolution<'c> {
    /// The setting that is in force; `None`: the default of Pacemaker or of the agent.
    pub(crate) fn in_force(&self, inputs: &RuleInputs<'_>) -> Result<Option<CibSetting<'c>>, MissingInput> {
        for setting in &self.conditional {
            if setting.applies(inputs)? {
                return Ok(Some(*setting));
            }
        }
        Ok(self.unconditional)
    }

    /// The strongest setting that is known to apply.
    pub(crate) fn certain(&self, inputs: &RuleInputs<'_>) -> Option<CibSetting<'c>> {
        self.conditional.iter().copied().find(|setting| setting.applies(inputs) == Ok(true)).or(self.unconditional)
    }
}

impl RuleEvaluation<'_, '_> {
    fn condition(&mut self, written: CibElement<'_>) -> Result<bool, MissingInput> {
        self.conditions_left = self.conditions_left.checked_sub(1).ok_or_else(|| written.unreadable())?;
        let condition = written.referenced().ok_or_else(|| written.unreadable())?;
        match condition.name() {
            "rule" => self.rule(condition),
            "expression" if self.has_node => self.attribute_expression(condition),
            "expression" => Ok(false),
            "date_expression" => rule_dates::evaluate(condition, self.inputs.now.ok_or(MissingInput::Time)?),
            "rsc_expression" => Ok(has_agent(self.inputs.resource.ok_or(MissingInput::Resource)?, condition)),
            "op_expression" => self.operation_expression(condition),
            _ => Err(condition.unreadable()),
        }
    }

    /// A missing input does not matter if another condition decides.
    fn rule(&mut self, rule: CibElement<'_>) -> Result<bool, MissingInput> {
        let decisive = rule.get("boolean-op").eq_ignore_ascii_case("or");
        let mut result = Ok(!decisive);
        for condition in rule.children() {
            match self.condition(condition) {
                Ok(holds) if holds == decisive => return Ok(decisive),
                other => result = result.and(other),
            }
        }
        result
    }

    fn operation_expression(&self, expression: CibElement<'_>) -> Result<bool, MissingInput> {
        if self.inputs.operation.ok_or(MissingInput::Operation)? != expression.get("name") {
            return Ok(false);
        }
        let Some(interval) = expression.attribute("interval") else { return Ok(true) };
        self.inputs.is_interval.map(|is_interval| is_interval(interval)).ok_or(MissingInput::Operation)
    }

    fn attribute_expression(&self, expression: CibElement<'_>) -> Result<bool, MissingInput> {
        let actual = self.inputs.node_attribute(expression.get("attribute"))?;
        let operation = expression.get("operation");
        let wanted = match expression.get("value-source") {
            "param" => self.value_of_resource(SetKind::Instance, expression)?,
            "meta" => self.value_of_resource(SetKind::Meta, expression)?,
            _ => expression.attribute("value"),
        };
        let order = actual.zip(wanted).map(|(actual, wanted)| compare(actual, wanted, expression));
        let is_equal = order.map_or(actual == wanted, Ordering::is_eq);
        match operation {
            "defined" => Ok(actual.is_some()),
            "not_defined" => Ok(actual.is_none()),
            "eq" => Ok(is_equal),
            "ne" => Ok(!is_equal),
            "lt" => Ok(order.is_some_and(Ordering::is_lt)),
            "lte" => Ok(order.is_some_and(Ordering::is_le)),
            "gt" => Ok(order.is_some_and(Ordering::is_gt)),
            "gte" => Ok(order.is_some_and(Ordering::is_ge)),
            _ => Err(expression.unreadable()),
        }
    }

    fn value_of_resource(&self, kind: SetKind, expression: CibElement<'_>) -> Result<Option<&str>, MissingInput> {
        let resolution = self.inputs.resource.ok_or(MissingInput::Resource)?.resolve(kind, expression.get("value"));
        // Without the resource, the rule of that value cannot ask for the value again.
        let setting = resolution.in_force(&RuleInputs { resource: None, ..*self.inputs })?;
        setting.map(|setting| setting.text().ok_or(MissingInput::Secret)).transpose()
    }
}

fn has_agent(resource: CibElement<'_>, expression: CibElement<'_>) -> bool {
    let parts = [("class", resource.class()), ("provider", resource.provider()), ("type", resource.agent())];
    parts.into_iter().all(|(name, actual)| expression.attribute(name).is_none_or(|wanted| wanted == actual))
}

/// Values that are no numbers are compared as texts.
fn compare(actual: &str, wanted: &str, expression: CibElement<'_>) -> Ordering {
    let usual_type = match expression.get("operation") {
        "eq" | "ne" => "string",
        _ if actual.contains('.') || wanted.contains('.') => "number",
        _ => "integer",
    };
    let by_type = match expression.attribute("type").unwrap_or(usual_type) {
        "integer" => compare_numbers::<i64>(actual, wanted),
        "number" => compare_numbers::<f64>(actual, wanted),
        "version" => Some(version_numbers(actual).cmp(&version_numbers(wanted))),
        _ => None,
    };
    by_type.unwrap_or_else(|| actual.to_ascii_lowercase().cmp(&wanted.to_ascii_lowercase()))
}

fn compare_numbers<T: core::str::FromStr + PartialOrd>(actual: &str, wanted: &str) -> Option<Ordering> {
    leading_number::<T>(actual)?.partial_cmp(&leading_number(wanted)?)
}

/// Pacemaker ignores what follows a number, such as a unit.
fn leading_number<T: core::str::FromStr>(text: &str) -> Option<T> {
    const LONGEST: usize = 32;
    (1..=text.len().min(LONGEST)).rev().find_map(|end| text.get(..end)?.trim_start().parse().ok())
}

/// Without zeros at the end, because 1.2 and 1.2.0 are the same version.
fn version_numbers(text: &str) -> Vec<u64> {
    let mut numbers: Vec<u64> = text.split('.').map_while(leading_number).collect();
    while numbers.last() == Some(&0) {
        numbers.pop();
    }
    numbers
}
