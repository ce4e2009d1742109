//! Remarks and refusals as released. They have no kind, so their text tells it.

use core::fmt;

use super::Remark;
use crate::action::catalog::{AFTERWARDS, SPLIT_BRAIN};
use crate::model::Fix;
use crate::situation::RemarkLevel;
use crate::situation::remark::{NOTHING_TO_DO, Refusal as WorkingRefusal, Remark as WorkingRemark, RemarkKind};
use crate::spelling::NO_SUCH;
use crate::wire::released::convert_all;

/// Why an action is not possible now: all reasons, each with the next step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Refusal {
    /// The title of the action.
    pub title: String,
    /// The reasons; at least one.
    pub reasons: Vec<Remark>,
}

impl Refusal {
    /// A refusal with one reason.
    pub fn because(title: impl Into<String>, message: impl Into<String>, fix: impl Into<String>) -> Self {
        Self { title: title.into(), reasons: vec![Remark::new(RemarkLevel::Refuse, message).help(fix)] }
    }

    /// Whether the target state is already reached, and nothing is wrong.
    pub fn is_needless(&self) -> bool {
        self.reasons.iter().all(|reason| kind_of(reason) == RemarkKind::Needless)
    }

    /// The refusal of a name that does not exist, with the existing ones; `None`: all names exist.
    pub fn no_such_name(&self) -> Option<&Remark> {
        self.reasons.iter().find(|reason| kind_of(reason) == RemarkKind::UnknownName)
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        WorkingRefusal { title: self.title.clone(), reasons: convert_all(self.reasons.clone()) }.fmt(f)
    }
}

impl From<WorkingRefusal> for Refusal {
    fn from(refusal: WorkingRefusal) -> Self {
        Self { title: refusal.title, reasons: convert_all(refusal.reasons) }
    }
}

impl From<WorkingRemark> for Remark {
    fn from(remark: WorkingRemark) -> Self {
        Self { level: remark.level, words: remark.text, helps: remark.fix.map(|fix| fix.to_string()) }
    }
}

impl From<Remark> for WorkingRemark {
    fn from(remark: Remark) -> Self {
        Self { level: remark.level, kind: kind_of(&remark), text: remark.words, fix: remark.helps.map(Fix::advice) }
    }
}

fn kind_of(remark: &Remark) -> RemarkKind {
    if remark.words.starts_with(NOTHING_TO_DO) {
        RemarkKind::Needless
    } else if remark.words.starts_with(NO_SUCH) {
        RemarkKind::UnknownName
    } else if remark.level == RemarkLevel::Raise && remark.words.ends_with(SPLIT_BRAIN) {
        let fix = remark.helps.as_deref().unwrap_or_default().trim_start_matches(AFTERWARDS);
        RemarkKind::SplitBrain { fix: Fix::advice(fix) }
    } else {
        RemarkKind::General
    }
}
