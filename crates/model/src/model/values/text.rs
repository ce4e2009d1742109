//! Text from a node, made safe to show.

use core::borrow::Borrow;
use core::fmt;
use core::ops::Deref;
use std::sync::Arc;

use serde::{Serialize, Serializer};

use crate::secrets::{hidden, is_unsafe_char};

/// The longest text, in bytes. A longer one is cut and ends in `…`.
const MAX_BYTES: usize = 4096;

/// Text from outside, without characters that can control a terminal.
///
/// Control characters (C0, DEL, C1), line and paragraph separators, bidirectional overrides and invisible marks are
/// replaced by `·`; the length is limited. The model keeps all output of nodes in this type, so that no screen, report
/// or log can forget to clean it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Text(Arc<str>);

impl Text {
    /// Cleans `raw`.
    pub fn new(raw: &str) -> Self {
        if raw.len() <= MAX_BYTES && (is_plain(raw) || !raw.chars().any(is_unsafe_char)) {
            return Self(Arc::from(raw));
        }
        let mut clean = String::with_capacity(raw.len().min(MAX_BYTES) + 3);
        for c in raw.chars() {
            if clean.len() >= MAX_BYTES {
                clean.push('…');
                break;
            }
            clean.push(if is_unsafe_char(c) { '·' } else { c });
        }
        Self(Arc::from(clean))
    }

    /// Free text from a node, a file or a program, without its secrets. [`Self::new`] is for names, and for hatui's own sentences.
    pub fn foreign(raw: &str) -> Self {
        Self::new(&hidden(raw))
    }

    /// Cleans bytes. Invalid UTF-8 becomes `�`.
    pub fn from_bytes(raw: &[u8]) -> Self {
        let cut = raw.get(..4 * MAX_BYTES).unwrap_or(raw);
        Self::new(&String::from_utf8_lossy(cut))
    }

    /// The text.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// Whether a text has only printable ASCII, as most have: it needs no cleaning, and each byte takes one column.
pub fn is_plain(text: &str) -> bool {
    let mut rest = text.as_bytes();
    while let [b' '..=b'~', after @ ..] = rest {
        rest = after;
    }
    rest.is_empty()
}

impl Deref for Text {
    type Target = str;

    fn deref(&self) -> &str {
        &self.0
    }
}

impl Borrow<str> for Text {
    fn borrow(&self) -> &str {
        &self.0
    }
}

impl From<&str> for Text {
    fn from(raw: &str) -> Self {
        Self::new(raw)
    }
}

impl From<String> for Text {
    fn from(raw: String) -> Self {
        Self::new(&raw)
    }
}

impl PartialEq<str> for Text {
    fn eq(&self, other: &str) -> bool {
        &*self.0 == other
    }
}

impl PartialEq<&str> for Text {
    fn eq(&self, other: &&str) -> bool {
        &*self.0 == *other
    }
}

impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.0)
    }
}

impl fmt::Debug for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}", &*self.0)
    }
}

impl Serialize for Text {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_are_replaced() {
        let text = Text::new("a\x1b[2Jb\u{9b}31mc\u{202e}d\u{200b}e\nf\u{7f}");
        assert_eq!(text, "a·[2Jb·31mc·d·e·f·");
    }

    #[test]
    fn text_in_any_language_is_unchanged() {
        assert_eq!(Text::new("Überwachung läuft 日本"), "Überwachung läuft 日本");
    }

    #[test]
    fn length_is_limited() {
        assert!(Text::new(&"x".repeat(100_000)).len() <= MAX_BYTES + 3);
        assert!(Text::from_bytes(&vec![0xff; 100_000]).len() <= MAX_BYTES + 6);
    }
}
