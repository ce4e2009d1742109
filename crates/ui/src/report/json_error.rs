//! An error in JSON output.

use serde::Serialize;

/// An error, its cause and its fix.
#[derive(Debug, Clone, Copy, Serialize)]
pub struct JsonError<'a> {
    what: &'a str,
    why: Option<&'a str>,
    helps: Option<&'a str>,
}

impl<'a> JsonError<'a> {
    /// What failed, the cause and the fix; empty texts become `null`.
    pub fn of(what: &'a str, why: &'a str, fix: &'a str) -> Self {
        let non_empty = |text: &'a str| (!text.is_empty()).then_some(text);
        Self { what, why: non_empty(why), helps: non_empty(fix) }
    }
}
