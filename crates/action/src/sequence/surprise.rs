//! What stops a sequence.

use core::fmt;

use crate::model::Fix;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Surprise {
    pub cause: String,
    /// What must happen before the sequence can go on.
    pub fix: Option<Fix>,
    /// Whether hatui does not know what has happened.
    pub(crate) is_unknown: bool,
}

impl Surprise {
    pub fn new(cause: impl Into<String>) -> Self {
        Self { cause: cause.into(), fix: None, is_unknown: false }
    }

    pub(crate) fn unknown(cause: impl Into<String>) -> Self {
        Self { is_unknown: true, ..Self::new(cause) }
    }

    pub fn help(self, fix: impl Into<Fix>) -> Self {
        Self { fix: Some(fix.into()), ..self }
    }

    /// The same, with its subject before the cause.
    pub(super) fn of(self, subject: impl fmt::Display) -> Self {
        Self { cause: format!("{subject}: {}", self.cause), ..self }
    }
}

impl fmt::Display for Surprise {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.cause)?;
        self.fix.iter().try_for_each(|fix| write!(f, " ({fix})"))
    }
}
