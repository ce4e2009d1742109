//! The result of an action.

use core::time::Duration;

use super::basis::BasisChange;
use crate::situation::headline::{Headline, WorstFirst};

/// How an action ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ActionVerdict {
    /// The outcome.
    pub outcome: Outcome,
    /// The duration, from the first command to the end of the last wait.
    pub took: Duration,
    /// Notes, most important first: the cause, missing states, temporary changes that are left.
    pub notes: Vec<String>,
}

/// What a note means for the outcome, from harmless to bad.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum NoteLevel {
    Information,
    Warning,
    Cancelled,
    Failure,
    Unknown,
}

impl ActionVerdict {
    /// The verdict whose outcome is that of its worst note.
    pub(super) fn of(notes: WorstFirst<NoteLevel>, took: Duration) -> Self {
        let outcome = match notes.headline().map(Headline::level) {
            None | Some(NoteLevel::Information) => Outcome::Done,
            Some(NoteLevel::Warning) => Outcome::DoneWithWarnings,
            Some(NoteLevel::Cancelled) => Outcome::Cancelled,
            Some(NoteLevel::Failure) => Outcome::NotDone,
            Some(NoteLevel::Unknown) => Outcome::Unknown,
        };
        Self { outcome, took, notes: notes.into_lines().into_iter().map(|note| note.description).collect() }
    }

    /// The verdict of an action that was not started, because of these changes since its preview.
    pub(super) fn not_started(changes: Vec<BasisChange>, took: Duration) -> Self {
        Self { outcome: Outcome::Moved(changes), took, notes: Vec::new() }
    }

    /// The outcome with the first note.
    pub fn headline(&self) -> String {
        let word = self.outcome.word();
        self.notes.first().map_or_else(|| word.to_owned(), |note| format!("{word}: {note}"))
    }
}

/// The outcome of an action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outcome {
    /// The result is as expected.
    Done,
    /// The required result is there, but not everything is as previewed.
    DoneWithWarnings,
    /// The required result is not there.
    NotDone,
    /// Something changed since the preview: nothing was run. A new preview is needed.
    Moved(Vec<BasisChange>),
    /// The operator cancelled it.
    Cancelled,
    /// Unknown whether a command took effect. It was not run again.
    Unknown,
}

impl Outcome {
    /// The word shown.
    pub fn word(&self) -> &'static str {
        match self {
            Self::Done => "done",
            Self::DoneWithWarnings => "done, with warnings",
            Self::NotDone => "failed",
            Self::Moved(_) => "not started",
            Self::Cancelled => "cancelled",
            Self::Unknown => "unknown",
        }
    }

    /// The exit code of `hatui run`: 0 done, 1 done with warnings, 2 failed or cancelled, 3 unknown, 4 not started.
    pub fn exit_code(&self) -> u8 {
        match self {
            Self::Done => 0,
            Self::DoneWithWarnings => 1,
            Self::NotDone | Self::Cancelled => 2,
            Self::Unknown => 3,
            Self::Moved(_) => 4,
        }
    }
}
