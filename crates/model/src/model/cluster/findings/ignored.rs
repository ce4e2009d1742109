//! Findings that the operator accepts. They stay visible and still guard actions, but do not count for the verdict.

use super::rule::Counts;
use super::{FindingKey, Rule, named};
use crate::model::values::text::Text;

/// The findings of one rule, or the one about one subject: `node-standby`, `node-standby:ha-node-3`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FindingPattern {
    pub rule: Rule,
    pub subject: Option<Text>,
}

/// Why a text is no pattern.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PatternError {
    NoSuchRule,
    Essential,
}

impl FindingPattern {
    pub fn parse(text: &str) -> Result<Self, PatternError> {
        let (name, subject) = text.split_once(':').map_or((text, None), |(name, subject)| (name, Some(subject)));
        let rule = named(name.trim()).ok_or(PatternError::NoSuchRule)?;
        if rule.row().counts == Some(Counts::Always) {
            return Err(PatternError::Essential);
        }
        Ok(Self { rule, subject: subject.map(|subject| Text::new(subject.trim())) })
    }

    pub(in crate::model) fn matches(&self, key: &FindingKey) -> bool {
        self.rule == key.rule && self.subject.as_ref().is_none_or(|subject| *subject == key.subject)
    }
}
