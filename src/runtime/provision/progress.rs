//! Progress on standard error: lines that are refreshed on a terminal, plain lines elsewhere.

use std::io::{IsTerminal as _, Write as _, stderr};

use crossterm::cursor::MoveToPreviousLine;
use crossterm::queue;
use crossterm::terminal::{Clear, ClearType, size};

use crate::text::ascii::to_ascii;

/// The lines at the end of the output.
#[derive(Debug)]
pub(crate) struct ProgressLines {
    /// Whether standard error is a terminal that can move its cursor.
    is_terminal: bool,
    is_ascii: bool,
    /// The number of lines that the next refresh replaces.
    shown: u16,
}

impl ProgressLines {
    /// Lines on standard error. `term`: the type of the terminal.
    pub(crate) fn new(term: &str, is_ascii: bool) -> Self {
        Self { is_terminal: stderr().is_terminal() && !matches!(term, "" | "dumb"), is_ascii, shown: 0 }
    }

    /// The width for the lines that are refreshed; `None`: not a terminal.
    pub(crate) fn width(&self) -> Option<usize> {
        // A line as wide as the terminal would wrap on some.
        self.is_terminal.then(|| size().map_or(79, |(width, _)| usize::from(width.saturating_sub(1)).max(20)))
    }

    /// Replaces the lines of the last refresh.
    pub(crate) fn refresh(&mut self, lines: &[String]) {
        self.wipe();
        for line in lines {
            self.write(line);
        }
        self.shown = u16::try_from(lines.len()).unwrap_or_default();
    }

    /// Shows one line until the next refresh, only on a terminal.
    pub(crate) fn status(&mut self, line: &str) {
        if let Some(width) = self.width() {
            self.refresh(&[crate::text::cut(line, width).into_owned()]);
        }
    }

    /// Prints a line that stays.
    pub(crate) fn print(&mut self, line: &str) {
        self.wipe();
        self.write(line);
    }

    fn wipe(&mut self) {
        let shown = core::mem::take(&mut self.shown);
        if shown > 0 {
            let _ = queue!(stderr(), MoveToPreviousLine(shown), Clear(ClearType::FromCursorDown));
        }
    }

    fn write(&self, line: &str) {
        let line: String = if self.is_ascii { line.chars().map(to_ascii).collect() } else { line.to_owned() };
        let _ = writeln!(stderr(), "{line}");
    }
}
