//! The result of a rule as released. The rules themselves return problems.

use core::time::Duration;

use crate::model::{Finding, FindingKey, Text};

/// The result of a rule for one subject.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RuleResult {
    /// Found. Shown once it has lasted this long: many states are normal for a moment.
    Found(Finding, Duration),
    /// Not enough data: which data is missing.
    Unknown(FindingKey, Text),
}
