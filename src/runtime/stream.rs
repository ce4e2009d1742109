//! Standard output and standard error. Apart from the full screen, nothing else writes to them.

use std::io::{self, IsTerminal as _, Write as _, stderr, stdout};

use crossterm::cursor::MoveToPreviousLine;
use crossterm::queue;
use crossterm::terminal::{Clear, ClearType};

use super::{demo_commands, output_queue};
use crate::secrets::Outgoing;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stream {
    Output,
    Error,
}

impl Stream {
    /// The stream for text that people read: JSON has standard output for itself.
    pub(crate) fn for_people(has_json: bool) -> Self {
        if has_json { Self::Error } else { Self::Output }
    }

    pub(crate) fn is_terminal(self) -> bool {
        match self {
            Self::Output => stdout().is_terminal(),
            Self::Error => stderr().is_terminal(),
        }
    }

    pub(crate) fn write(self, text: &Outgoing) -> io::Result<()> {
        output_queue::write(self, demo_commands::printed(text.as_str()).as_bytes())
    }

    pub(super) fn write_blocking(self, bytes: &[u8]) -> io::Result<()> {
        match self {
            Self::Output => stdout().write_all(bytes).and_then(|()| stdout().flush()),
            Self::Error => stderr().write_all(bytes),
        }
    }

    /// A terminal that is gone ends no work, so an error is ignored.
    pub(crate) fn show(self, text: &Outgoing) {
        let _ = self.write(text);
    }
}

/// Prints a line to standard error.
pub(crate) fn print_notice(line: &str) {
    Stream::Error.show(&Outgoing::of(&format!("{line}\n")));
}

/// Erases the last whole lines of standard error, which must be a terminal.
pub(crate) fn erase_lines(count: u16) {
    if count > 0 {
        let mut bytes = Vec::new();
        let _ = queue!(bytes, MoveToPreviousLine(count), Clear(ClearType::FromCursorDown));
        let _ = output_queue::write(Stream::Error, &bytes);
    }
}
