//! The first line of a preview, an answer or a verdict. It is selected from the details, and cannot be written beside them.

use core::cmp::Reverse;

use super::remark::RemarkLevel;

/// A line of a summary, an answer or a verdict, with its level.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Detail<L = RemarkLevel> {
    /// The level.
    pub level: L,
    /// The fact, without a full stop.
    pub description: String,
    /// The next step: a command or an instruction.
    pub helps: Option<String>,
}

impl<L> Detail<L> {
    /// A detail.
    pub fn new(level: L, message: impl Into<String>) -> Self {
        Self { level, description: message.into(), helps: None }
    }

    /// Adds the next step.
    #[must_use]
    pub fn help(mut self, fix: impl Into<String>) -> Self {
        self.helps = Some(fix.into());
        self
    }
}

/// Details, the worst first. Those of one level keep their order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WorstFirst<L>(Vec<Detail<L>>);

/// The worst of some details.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Headline<'a, L>(&'a Detail<L>);

impl<'a, L: Ord + Copy> Headline<'a, L> {
    /// The first of the worst details; `None`: there are no details.
    pub(crate) fn of(details: &'a [Detail<L>]) -> Option<Self> {
        details.iter().min_by_key(|detail| Reverse(detail.level)).map(Self)
    }

    pub(crate) fn level(self) -> L {
        self.0.level
    }

    pub fn text(self) -> &'a str {
        &self.0.description
    }
}

impl<L: Ord + Copy> WorstFirst<L> {
    pub(crate) fn new(mut details: Vec<Detail<L>>) -> Self {
        details.sort_by_key(|detail| Reverse(detail.level));
        Self(details)
    }

    pub fn headline(&self) -> Option<Headline<'_, L>> {
        Headline::of(&self.0)
    }

    /// All details, beginning with the headline.
    pub fn into_lines(self) -> Vec<Detail<L>> {
        self.0
    }
}
