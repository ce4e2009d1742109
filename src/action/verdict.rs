//! The result of an action.

use core::time::Duration;

use super::basis::BasisChange;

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
