//! hatui's own remarks on a plan: refusals, dangers, warnings and notes.

use core::fmt;

use crate::model::{Cluster, Problem, Severity, states};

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

impl RemarkLevel {
    fn of(severity: Severity) -> Self {
        match severity {
            Severity::Info => Self::Note,
            Severity::Warning => Self::Warn,
            Severity::Critical => Self::Raise,
        }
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

/// What a refusal means for a script.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum RefusalKind {
    /// The target state is already reached.
    Needless,
    UnknownName,
}

impl RefusalKind {
    /// The start of its message. [`Remark`] and [`Refusal`] are released, and can gain no field for the kind.
    const fn label(self) -> &'static str {
        match self {
            Self::Needless => "nothing to do: ",
            Self::UnknownName => crate::spelling::NO_SUCH,
        }
    }
}

impl Remark {
    /// A finding that an action would bring.
    pub(crate) fn of_problem(problem: &Problem, cluster: &Cluster) -> Self {
        Self::new(RemarkLevel::of(problem.severity), problem.title.as_str()).citing(problem, cluster)
    }

    /// Adds the id and the fix of the finding about the same fault. The level says what the fault means for this action, so a
    /// finding that is worse than that is named with its severity.
    pub(super) fn citing(self, problem: &Problem, cluster: &Cluster) -> Self {
        let is_worse = RemarkLevel::of(problem.severity) > self.level;
        let severity = if is_worse { format!(" ({})", problem.severity.word()) } else { String::new() };
        let fix = problem.steps.first().map(|step| cluster.render(&step.clone().without_keys()));
        Self {
            level: self.level,
            words: format!("{}{severity} [{}]", self.words, problem.rule),
            helps: fix.or(self.helps),
        }
    }

    /// The refusal of an action without effect: its target state is already reached.
    pub(super) fn needless(message: &str) -> Self {
        Self::new(RemarkLevel::Refuse, format!("{}{message}", RefusalKind::Needless.label()))
    }

    fn is(&self, kind: RefusalKind) -> bool {
        self.words.starts_with(kind.label())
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
        self.reasons.iter().all(|reason| reason.is(RefusalKind::Needless))
    }

    /// The refusal of a name that does not exist, with the existing ones; `None`: all names exist.
    pub fn no_such_name(&self) -> Option<&Remark> {
        self.reasons.iter().find(|reason| reason.is(RefusalKind::UnknownName))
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
