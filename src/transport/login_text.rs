//! Separates the text of login scripts from the output of a program.
//!
//! sshd runs each command in the user's shell, whose scripts can print anything, also without a final newline. So the
//! command prints a marker first, and its output is what follows the marker.

use crate::wire::Argv;

/// The line before the output of a program. With its newline it is not part of the command, which a script may print.
const MARKER: &str = "hatui-output\n";

/// The most login text that is kept for an error message, in bytes.
const MAX_KEPT: usize = 4096;

/// The command that prints the marker, and replaces itself with `argv`. With `BASH_ENV`, a program in bash would run one
/// more script after the marker.
pub(super) fn with_marker(argv: &Argv) -> Argv {
    let script = format!("unset BASH_ENV; echo {}; exec \"$@\"", MARKER.trim_end());
    Argv::new("sh").args(["-c", &script, "sh"]).args(argv.as_slice().iter().cloned())
}

/// A filter for the standard output of a program.
#[derive(Debug)]
pub(super) enum LoginText {
    /// The marker is still to come; the end of the text so far.
    Reading(Vec<u8>),
    /// All further bytes are from the program.
    Over,
}

impl LoginText {
    /// The part of `piece` that is from the program.
    pub(super) fn skip(&mut self, piece: Vec<u8>) -> Vec<u8> {
        let Self::Reading(text) = self else { return piece };
        text.extend(piece);
        let Some(at) = text.windows(MARKER.len()).position(|window| window == MARKER.as_bytes()) else {
            text.drain(..text.len().saturating_sub(MAX_KEPT));
            return Vec::new();
        };
        let output = text.split_off(at + MARKER.len());
        *self = Self::Over;
        output
    }

    /// The text of a login that did not start the program. It usually has the reason.
    pub(super) fn into_refusal(self) -> Option<Vec<u8>> {
        match self {
            Self::Reading(text) if !text.is_empty() => Some(text),
            Self::Reading(_) | Self::Over => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn login_text_is_skipped_in_pieces_of_any_size() {
        let stream = format!("{}hatui-{MARKER}key{MARKER}", "x".repeat(2 * MAX_KEPT));
        for size in [7, 100, MAX_KEPT + 5, stream.len()] {
            let mut login = LoginText::Reading(Vec::new());
            let output: Vec<u8> = stream.as_bytes().chunks(size).flat_map(|piece| login.skip(piece.to_vec())).collect();
            assert_eq!((output, login.into_refusal()), (format!("key{MARKER}").into_bytes(), None), "{size}");
        }
    }
}
