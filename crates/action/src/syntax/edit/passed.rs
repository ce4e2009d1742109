//! The lines that make no change, as the preview lists them.

use core::ops::Range;
use std::collections::BTreeMap;

use crate::edit::apply::ConfigEdit;
use crate::model::Text;
use crate::model::units::joined;

/// Why a line is skipped.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum PassReason {
    /// It would do something, but not to the configuration.
    NotRun,
    /// A command after `#`, among commands without one.
    CommentOrPrompt,
    Shows,
    /// `set -e`, `commit`, `exit` and their like.
    NoEffect,
    Output,
}

impl PassReason {
    fn label(self) -> &'static str {
        match self {
            Self::NotRun => "not run",
            Self::CommentOrPrompt => "read as a comment, although the # can be a prompt",
            Self::Shows => "only for display",
            Self::NoEffect => "without effect",
            Self::Output => "output",
        }
    }

    fn fix(self) -> Option<&'static str> {
        match self {
            Self::NotRun => Some("if the change needs these commands, run them yourself"),
            Self::CommentOrPrompt => Some("remove the # before each command that is meant"),
            Self::Shows | Self::NoEffect | Self::Output => None,
        }
    }
}

/// Lines that follow each other, and have the same name.
struct PassedRun {
    lines: Range<usize>,
    /// The name of their command. Arguments and output are never repeated, because they can be secret.
    name: String,
}

#[derive(Default)]
pub(super) struct PassedLines(BTreeMap<PassReason, Vec<PassedRun>>);

impl PassedLines {
    pub(super) fn add(&mut self, reason: PassReason, lines: Range<usize>, name: &str) {
        let runs = self.0.entry(reason).or_default();
        match runs.last_mut().filter(|run| run.name == name && (run.lines.start..=run.lines.end).contains(&lines.start))
        {
            Some(run) => run.lines.end = lines.end,
            None => runs.push(PassedRun { lines, name: name.to_owned() }),
        }
    }

    /// One remark for each reason.
    pub(super) fn into_edits(self) -> impl Iterator<Item = ConfigEdit> {
        self.0.into_iter().map(|(reason, mut runs)| {
            runs.sort_by_key(|run| run.lines.start);
            let noun = if matches!(&runs[..], [only] if only.lines.len() == 1) { "line" } else { "lines" };
            let all = joined(runs.iter().map(PassedRun::description), ", ");
            ConfigEdit::PassOver { text: format!("skipped, {}: {noun} {all}", reason.label()), fix: reason.fix() }
        })
    }
}

impl PassedRun {
    fn description(&self) -> String {
        let Range { start, end } = self.lines;
        let numbers = if end > start + 1 { format!("{start}-{}", end - 1) } else { start.to_string() };
        if self.name.is_empty() { numbers } else { format!("{numbers} ({})", Text::new(&self.name)) }
    }
}
