//! The gate for all that leaves hatui: the screen, standard output and error, reports, logs and the audit file.
//!
//! A finished output mixes hatui's sentences with names and quotations, and `api-token: Started` has no secret. So the gate hides only
//! the forms that are a secret in any text. The eager rule has run before, where a text was known to be foreign.

use core::ops::{Add, Range};

use super::free_text::sure_secrets;
use super::{HIDDEN_IN_TEXT, replaced};

/// A text that has passed the gate. The writers take nothing else.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Outgoing(String);

/// What must stay whole to work.
#[derive(Debug, Clone, Copy)]
pub enum Exception {
    Backup,
    /// The journal and the stored edits, from which a change is undone.
    Undo,
    /// A file that the user keeps, or that a node gets.
    Configuration,
    /// The manual page, which is part of the program.
    Manual,
}

impl Outgoing {
    /// Hides secrets, and replaces each control character but tabs and line ends. JSON and metrics stay valid.
    pub fn of(text: &str) -> Self {
        let mut clean = String::with_capacity(text.len());
        for line in text.split_inclusive('\n') {
            let public = replaced(line.as_bytes(), covered_parts(line), HIDDEN_IN_TEXT);
            let is_kept = |c: char| matches!(c, '\n' | '\t') || !is_unsafe_char(c);
            clean.extend(String::from_utf8_lossy(&public).chars().map(|c| if is_kept(c) { c } else { '·' }));
        }
        Self(clean)
    }

    /// The same for a text that hatui has coloured: the sequences that select a style stay.
    pub fn coloured(text: &str) -> Self {
        const START: &str = "\x1b[";
        let mut parts = text.split(START);
        let mut clean = Self::of(parts.next().unwrap_or_default()).0;
        for part in parts {
            let is_style = part.trim_start_matches(|c: char| c.is_ascii_digit() || c == ';').starts_with('m');
            clean.push_str(if is_style { START } else { "·[" });
            clean.push_str(&Self::of(part).0);
        }
        Self(clean)
    }

    pub fn whole(text: impl Into<String>, _: Exception) -> Self {
        Self(text.into())
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    pub fn as_bytes(&self) -> &[u8] {
        self.0.as_bytes()
    }
}

impl From<String> for Outgoing {
    fn from(text: String) -> Self {
        Self::of(&text)
    }
}

impl Add for Outgoing {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self(self.0 + &other.0)
    }
}

/// The bytes of a row of the screen that must be covered. Its cells cannot hold a control character.
pub fn covered_parts(row: &str) -> Vec<Range<usize>> {
    [sure_secrets(row), super::known::secrets(row)].concat()
}

/// Whether `c` can move the cursor, hide text or change its direction.
pub fn is_unsafe_char(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{061C}' | '\u{200B}'..='\u{200F}' | '\u{2028}'..='\u{202E}' | '\u{2060}'..='\u{206F}' | '\u{FEFF}' | '\u{FFF9}'..='\u{FFFB}' | '\u{E0000}'..='\u{E007F}')
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEAKS: [&str; 6] = [
        "PGPASSWORD=hunter2 psql",
        "fence_x --password=hunter2",
        "passwd=\"hunter2\" next",
        "shared-secret='hunter2'",
        "cannot reach postgres://app:hunter2@db/shop",
        "https://app:hun/ter2#@db",
    ];

    #[test]
    fn secret_that_no_reader_has_hidden_does_not_leave() {
        for text in LEAKS {
            assert!(!Outgoing::of(text).as_str().contains("hun"), "{text}");
        }
    }

    #[test]
    fn json_stays_valid() {
        let ends = ["password=", "password=\\", "a://b:", "@c", "secret=x\\\"", "passwd=\u{9b}\u{1b}"];
        for first in LEAKS.iter().chain(&ends) {
            for second in LEAKS.iter().chain(&ends) {
                let document = serde_json::json!({ *first: [first, second], "last": second });
                for text in [format!("{document}"), format!("{document:#}")] {
                    let gated = Outgoing::of(&text);
                    assert!(serde_json::from_str::<serde_json::Value>(gated.as_str()).is_ok(), "{gated:?}");
                    assert!(!gated.as_str().contains("hun"), "{gated:?}");
                }
            }
        }
    }

    #[test]
    fn own_sentences_are_unchanged() {
        for text in [
            "api-token: Started on ha-node-1\n\ttoken=3000 auth=md5\n",
            "write passwd=prompt:, passwd=file:PATH or passwd=env:VARIABLE",
            "password=SOURCE passwd=••• passwd=**** password=$(<file) passwd=pro passwd=(hidden)",
            "passwd_script=/usr/bin/get secret=/etc/booth/key use_password=false",
            "qemu+ssh://root@host:22/system ssh://[::1]:22 by root@host",
        ] {
            assert_eq!(Outgoing::of(text).as_str(), text);
        }
    }

    #[test]
    fn only_colours_of_a_coloured_text_stay() {
        assert_eq!(Outgoing::of("\x1b[1ma\r\u{202e}").as_str(), "·[1ma··");
        assert_eq!(Outgoing::coloured("\x1b[1;31ma\x1b[0m\x1b[2J\x1b]0;").as_str(), "\x1b[1;31ma\x1b[0m·[2J·]0;");
    }
}
