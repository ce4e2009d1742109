//! hatui's own remarks on a plan: refusals, dangers, warnings and notes.

use core::fmt;

use crate::model::states;

states! {
    /// The level of a remark.
    RemarkLevel {
        /// For information.
        Note = "note",
        /// A warning.
        Warn = "warning",
        /// A danger: it requires a stronger confirmation.
        Raise = "danger",
        /// The action is refused.
        Refuse = "refusal",
    }
}

/// A remark to read before an action is confirmed, or about an answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Remark<L = RemarkLevel> {
    /// The level.
    pub level: L,
    /// The fact, without a full stop.
    pub words: String,
    /// The next step: a command or an instruction.
    pub helps: Option<String>,
}

/// The start of a refusal because the target state is already reached.
const NEEDLESS: &str = "nothing to do: ";
/// The start of a refusal because of a name that does not exist.
const NO_SUCH: &str = "no such ";

impl Remark {
    /// The refusal of an action without effect: its target state is already reached.
    pub(super) fn needless(message: &str) -> Self {
        Self::new(RemarkLevel::Refuse, format!("{NEEDLESS}{message}"))
    }
}

impl<L> Remark<L> {
    /// A remark.
    pub fn new(level: L, message: impl Into<String>) -> Self {
        Self { level, words: message.into(), helps: None }
    }

    /// Adds the next step.
    #[must_use]
    pub fn help(mut self, fix: impl Into<String>) -> Self {
        self.helps = Some(fix.into());
        self
    }
}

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
        self.reasons.iter().all(|reason| reason.words.starts_with(NEEDLESS))
    }

    /// The refusal of a name that does not exist, with the existing ones; `None`: all names exist.
    pub fn no_such_name(&self) -> Option<&Remark> {
        self.reasons.iter().find(|reason| reason.words.starts_with(NO_SUCH))
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot {}", self.title)?;
        for reason in &self.reasons {
            write!(f, ": {}", reason.words)?;
            if let Some(fix) = &reason.helps {
                write!(f, " ({fix})")?;
            }
        }
        Ok(())
    }
}
