//! The types of values, and their spelling in the schema of a CIB.

use std::collections::BTreeSet;

use super::editor::{Editor, refusal};
use super::known::{KnownNames, LATER_ADDITIONS, ROLES};
use super::{Assignment, Checked, EditSecret, EditValue};
use crate::model::tools::cib::{CibBranch, CibDocument, CibValue, is_rule_date, parse_bool};
use crate::model::{Fix, Score};
use crate::observe::{public_value, read_milliseconds};
use crate::situation::remark::no_such;
use crate::spelling::suggestion;

/// The version of the schema in `validate-with`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Schema {
    pub(super) major: u32,
    pub(super) minor: u32,
}

impl Schema {
    /// The first one with `Promoted` and `Unpromoted`.
    const NEW_ROLES: Self = Self::new(3, 7);

    pub(super) const fn new(major: u32, minor: u32) -> Self {
        Self { major, minor }
    }

    /// A CIB without a schema counts as one of Pacemaker 2.1, which allows the most.
    pub(super) fn of(document: &CibDocument) -> Self {
        Self::parse(document.root().get("validate-with")).unwrap_or(Self::new(3, 9))
    }

    fn parse(name: &str) -> Option<Self> {
        let (major, minor) = name.strip_prefix("pacemaker-")?.split_once('.')?;
        Some(Self::new(major.parse().ok()?, minor.parse().ok()?))
    }

    fn role(self, role: &'static str) -> &'static str {
        match role {
            "Promoted" if self < Self::NEW_ROLES => "Master",
            "Unpromoted" if self < Self::NEW_ROLES => "Slave",
            "Master" if self >= Self::NEW_ROLES => "Promoted",
            "Slave" if self >= Self::NEW_ROLES => "Unpromoted",
            other => other,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ValueType {
    Text,
    Boolean,
    Integer,
    /// An integer that is not negative.
    Count,
    Score,
    Duration,
    /// A time, for which a negative value has a meaning of its own.
    SignedDuration,
    Percentage,
    Role,
    Date,
    /// A number, or two with a dash between them.
    Range,
    Choice(&'static [&'static str]),
}

impl ValueType {
    /// The values to offer; empty if there is no list.
    pub fn choices(self) -> &'static [&'static str] {
        match self {
            Self::Boolean => &["true", "false"],
            Self::Role => &["Started", "Stopped", "Promoted", "Unpromoted"],
            Self::Choice(choices) => choices,
            _ => &[],
        }
    }

    /// The value as the schema spells it; `None`: it is not of this type.
    pub(super) fn spelling(self, text: &str, schema: Schema) -> Option<String> {
        let is_valid = match self {
            Self::Boolean => return parse_bool(text).map(|value| value.to_string()),
            Self::Score => return Score::parse(text).map(|score| score.to_string()),
            Self::Role => return one_of(ROLES, text).map(|role| schema.role(role).to_owned()),
            Self::Choice(choices) => return one_of(choices, text).map(str::to_owned),
            Self::Text => true,
            Self::Integer => text.parse::<i64>().is_ok(),
            Self::Count => text.parse::<u32>().is_ok(),
            // Pacemaker would read 0.5h as 0.
            Self::Duration => read_milliseconds(text).is_some() && !text.contains('.'),
            Self::SignedDuration => Self::Duration.spelling(text.strip_prefix('-').unwrap_or(text), schema).is_some(),
            Self::Percentage => text.trim_end_matches('%').parse::<u32>().is_ok(),
            Self::Date => is_rule_date(text),
            Self::Range => {
                let limits: Option<Vec<u32>> = text.splitn(2, '-').map(|limit| limit.parse().ok()).collect();
                limits.is_some_and(|limits| limits.is_sorted())
            }
        };
        is_valid.then(|| text.to_owned())
    }

    /// The fix for a value of another type.
    pub(super) fn advice(self) -> String {
        let wanted = match self {
            Self::Text => "a text",
            Self::Boolean => "true or false",
            Self::Integer => "a whole number",
            Self::Count => "a whole number from 0",
            Self::Score => "a whole number, INFINITY or -INFINITY",
            Self::Duration | Self::SignedDuration => "a time such as 30s or 2min",
            Self::Percentage => "a percentage such as 80%",
            Self::Date => "a date such as 2030-01-31 or '2030-01-31 18:00:00'",
            Self::Range => "a number or a rising range such as 9-16",
            Self::Role | Self::Choice(_) => return format!("give one of {}", self.choices().join(", ")),
        };
        format!("give {wanted}")
    }
}

fn one_of(choices: &[&'static str], text: &str) -> Option<&'static str> {
    choices.iter().copied().find(|choice| choice.eq_ignore_ascii_case(text))
}

pub(super) fn invalid_value<'a>(name: &str, text: &str, choices: impl IntoIterator<Item = &'a str>) -> String {
    format!("invalid value of {name}: {text}{}", suggestion(text, choices))
}

/// Whether XML allows this id. As in pcs, it is limited to ASCII.
pub(super) fn is_id(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
        && text.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
}

/// Whether a character is a control character, or another one that XML forbids.
pub(crate) fn is_unprintable(c: char) -> bool {
    c.is_control() || matches!(c, '\u{fffe}' | '\u{ffff}')
}

/// The value for the document, as secret as it will be when the CIB is read again; `None`: it is unset.
pub(super) fn cib_value(Assignment { name, value }: &Assignment) -> Checked<Option<CibValue>> {
    let text = match value {
        EditValue::Unset => return Ok(None),
        EditValue::Plain(text) | EditValue::Secret(EditSecret(text)) => text,
        EditValue::Unread(_) => {
            return Err(refusal(format!("the value of {name} was not read"), Fix::advice("give it again")));
        }
    };
    if text.is_empty() || text.contains(|c: char| is_unprintable(c) && !matches!(c, '\t' | '\n')) {
        return Err(refusal(
            format!("the value of {name} is empty or has a control character"),
            Fix::advice("check its source"),
        ));
    }
    Ok(Some(match public_value(name, text) {
        Some(public) if public == *text => CibValue::Plain(public),
        public => CibValue::secret(text.clone(), public),
    }))
}

/// Refuses a name that has two values.
pub(super) fn require_distinct(values: &[Assignment]) -> Checked {
    let distinct: BTreeSet<_> = values.iter().collect();
    let mut names = BTreeSet::new();
    match distinct.into_iter().find(|assignment| !names.insert(&assignment.name)) {
        Some(twice) => Err(refusal(format!("two values for {}", twice.name), Fix::advice("give one"))),
        None => Ok(()),
    }
}

/// A new element with attributes that are no secrets.
pub(super) fn element(name: &str, id: &str, attributes: &[Assignment]) -> CibBranch {
    let mut element = CibBranch::named(name).with("id", id);
    for attribute in attributes {
        if let Some(text) = attribute.text() {
            element = element.with(&attribute.name, text);
        }
    }
    element
}

impl Editor<'_> {
    /// Checks the attributes of a new element against the schema, and spells them as it does.
    pub(super) fn attributes(&self, known: KnownNames, values: &[Assignment]) -> Checked<Vec<Assignment>> {
        require_distinct(values)?;
        let checked = values.iter().map(|value| self.attribute(known, value)).collect::<Checked<_>>()?;
        if let Some(empty) = values.iter().find(|value| value.value == EditValue::Unset) {
            return Err(refusal(format!("missing value of {}", empty.name), Fix::advice("give one")));
        }
        Ok(checked)
    }

    /// The same for one attribute, which can be unset. `--force` does not help, because Pacemaker would refuse the patch.
    pub(super) fn attribute(&self, known: KnownNames, value: &Assignment) -> Checked<Assignment> {
        let name = value.name.as_str();
        let Some(kind) = known.kind(name) else {
            let fix = format!("use {}", known.names().collect::<Vec<_>>().join(", "));
            return Err(refusal(no_such(known.subject, name, known.names()), Fix::advice(fix)));
        };
        let Some(text) = value.text() else { return Ok(value.clone()) };
        let Some(text) = kind.spelling(text, self.schema) else {
            return Err(refusal(invalid_value(name, text, kind.choices().iter().copied()), Fix::advice(kind.advice())));
        };
        self.require_in_schema(name)?;
        self.require_in_schema(&format!("{name}={text}"))?;
        Ok(Assignment::plain(name, &text))
    }

    pub(super) fn require_in_schema(&self, feature: &str) -> Checked {
        match LATER_ADDITIONS
            .iter()
            .find(|addition| addition.features.contains(&feature) && self.schema < addition.since)
        {
            Some(addition) => {
                let Schema { major, minor } = addition.since;
                let own = format!("pacemaker-{}.{}", self.schema.major, self.schema.minor);
                let message = format!("{feature} needs the schema pacemaker-{major}.{minor}; the CIB uses {own}");
                Err(refusal(message, Fix::advice("cibadmin --upgrade --force")))
            }
            None => Ok(()),
        }
    }

    /// Checks the type of a value in a set. The schema allows any text there.
    pub(super) fn check_type(&mut self, kind: ValueType, value: &Assignment) {
        if let Some(text) = value.text().filter(|text| kind.spelling(text, self.schema).is_none()) {
            self.object(invalid_value(&value.name, text, kind.choices().iter().copied()), Fix::advice(kind.advice()));
        }
    }
}
