//! Errors for the user: what failed, the cause, and how to fix it.

use core::fmt;

use color_eyre::eyre::Report;

/// The kind of an error; it determines the exit code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UserErrorKind {
    /// Wrong use of the command line. Exit code 64.
    Usage,
    /// Invalid configuration. Exit code 78.
    Config,
    /// A failure outside hatui: ssh, a file, the terminal. Exit code 69.
    Outside,
    /// Cluster status unknown. Exit code 3, as for the verdict `unknown`.
    Unknown,
}

/// An error with its cause and a fix.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UserError {
    /// The kind.
    pub kind: UserErrorKind,
    /// What failed.
    pub what: String,
    /// The cause; empty if unknown.
    pub cause: String,
    /// The fix: a command or step; empty if there is none.
    pub hint: String,
}

impl UserError {
    /// For the screen.
    pub(crate) fn in_one_line(&self) -> String {
        let separator = if self.cause.is_empty() { "" } else { ": " };
        format!("{}{separator}{}; fix: {}", self.what, self.cause, self.hint)
    }

    /// A usage error.
    pub fn usage(what: impl Into<String>, hint: impl Into<String>) -> Self {
        Self { kind: UserErrorKind::Usage, what: what.into(), cause: String::new(), hint: hint.into() }
    }

    /// A configuration error.
    pub fn config(what: impl Into<String>, cause: impl Into<String>, hint: impl Into<String>) -> Self {
        Self { kind: UserErrorKind::Config, what: what.into(), cause: cause.into(), hint: hint.into() }
    }

    /// A failure outside hatui.
    pub fn outside(what: impl Into<String>, cause: impl Into<String>, hint: impl Into<String>) -> Self {
        Self { kind: UserErrorKind::Outside, what: what.into(), cause: cause.into(), hint: hint.into() }
    }

    /// An unknown cluster status.
    pub fn unknown(what: impl Into<String>, cause: impl Into<String>, hint: impl Into<String>) -> Self {
        Self { kind: UserErrorKind::Unknown, what: what.into(), cause: cause.into(), hint: hint.into() }
    }

    /// The error in a report. An unexpected one counts as a failure outside hatui.
    pub(crate) fn from_report(report: &Report) -> Self {
        let causes = || report.chain().skip(1).map(ToString::to_string).collect::<Vec<_>>().join(": ");
        report.downcast_ref().cloned().unwrap_or_else(|| Self::outside(report.to_string(), causes(), ""))
    }

    /// The exit code, from `sysexits.h` except for [`UserErrorKind::Unknown`].
    pub fn exit_code(&self) -> u8 {
        match self.kind {
            UserErrorKind::Usage => 64,
            UserErrorKind::Config => 78,
            UserErrorKind::Outside => 69,
            UserErrorKind::Unknown => 3,
        }
    }
}

impl fmt::Display for UserError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.what)?;
        if !self.cause.is_empty() {
            write!(f, "\n  cause: {}", self.cause.trim_end().replace('\n', "\n         "))?;
        }
        if !self.hint.is_empty() {
            write!(f, "\n  fix:   {}", self.hint)?;
        }
        Ok(())
    }
}

impl core::error::Error for UserError {}

impl From<std::io::Error> for UserError {
    /// An I/O error that has no message of its own: of the terminal, a pipe or the system.
    fn from(error: std::io::Error) -> Self {
        Self::outside(error.to_string(), "", "")
    }
}
