//! The rest of an arrow, End or function key that a slow link has split after its Esc, such as `[F`.

use super::Key;

/// How much of such a key the last keys can have been.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum EscapeTail {
    #[default]
    None,
    Esc,
    /// `Esc [`, and any parameters.
    Csi,
    /// `Esc O`.
    Ss3,
}

impl EscapeTail {
    /// Takes the next key; `true`: it is part of a tail.
    pub(super) fn take(&mut self, key: Key) -> bool {
        *self = match (*self, key) {
            (Self::Esc, Key::Char('[')) | (Self::Csi, Key::Char('0'..='9' | ';' | '<' | '[')) => Self::Csi,
            (Self::Esc, Key::Char('O')) => Self::Ss3,
            (Self::Csi, Key::Char('@'..='~')) | (Self::Ss3, Key::Char('A'..='Z' | 'a'..='d')) => Self::None,
            _ => {
                *self = if key == Key::Esc { Self::Esc } else { Self::None };
                return false;
            }
        };
        true
    }
}
