//! Parse errors: what was expected, and where.

use core::fmt;

/// The longest excerpt, in bytes of the input.
const EXCERPT_BYTES: usize = 60;

/// What a grammar expected: a phrase that completes "expected …".
pub(crate) type Expected = &'static str;

/// A parse error with its position in the input.
///
/// The excerpt is safe to show: control characters are replaced by `·`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ParseError {
    /// The tool or format, for example `crm_mon`.
    pub format: &'static str,
    /// What was expected at [`offset`](Self::offset).
    pub expected: Expected,
    /// The position, in bytes from the start of the input.
    pub offset: usize,
    /// Its line, from 1.
    pub line: usize,
    /// Its column, in bytes, from 1.
    pub column: usize,
    /// The input at this position, shortened, with control characters replaced.
    pub excerpt: String,
}

impl ParseError {
    /// An error at `offset` bytes into `input`; an offset past the end means the end.
    pub fn at(format: &'static str, input: &[u8], offset: usize, expected: Expected) -> Self {
        let offset = offset.min(input.len());
        let (before, after) = input.split_at(offset);
        let line = 1 + memchr::memchr_iter(b'\n', before).count();
        let column = 1 + offset - memchr::memrchr(b'\n', before).map_or(0, |at| at + 1);
        let upto_line_end = memchr::memchr(b'\n', after).unwrap_or(after.len()).min(EXCERPT_BYTES);
        let excerpt = printable(&after[..upto_line_end]);
        Self { format, expected, offset, line, column, excerpt }
    }
}

/// The text of `bytes`, with control characters replaced by `·`.
pub(crate) fn printable(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).chars().map(|c| if c.is_control() { '·' } else { c }).collect()
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { format, expected, line, column, excerpt, .. } = self;
        if excerpt.is_empty() {
            write!(f, "{format}: expected {expected} at line {line}, column {column}, found end of input")
        } else {
            write!(f, "{format}: expected {expected} at line {line}, column {column}, found `{excerpt}`")
        }
    }
}

impl core::error::Error for ParseError {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn error_position_has_line_and_column() {
        let error = ParseError::at("test", b"one\ntwo three\nfour", 8, "a word");
        assert_eq!((error.line, error.column), (2, 5));
        assert_eq!(error.to_string(), "test: expected a word at line 2, column 5, found `three`");
    }

    #[test]
    fn offset_past_end_is_clamped() {
        let error = ParseError::at("test", b"abc", 99, "more");
        assert_eq!(error.offset, 3);
        assert!(error.to_string().ends_with("found end of input"));
    }

    #[test]
    fn excerpt_contains_no_control_characters() {
        let error = ParseError::at("test", b"\x1b[2Jx\x07\x9b\xff", 0, "a word");
        assert!(!error.excerpt.chars().any(char::is_control), "{:?}", error.excerpt);
    }
}
