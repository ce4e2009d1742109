//! Progress on standard error: lines that are refreshed on a terminal, plain lines elsewhere.

use crossterm::terminal::size;

use crate::runtime::output_queue;
use crate::runtime::stream::{Stream, erase_lines, print_notice};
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
        Self { is_terminal: Stream::Error.is_terminal() && !matches!(term, "" | "dumb"), is_ascii, shown: 0 }
    }

    /// The width for the lines that are refreshed; `None`: not a terminal.
    pub(crate) fn width(&self) -> Option<usize> {
        // A line as wide as the terminal would wrap on some.
        self.is_terminal.then(|| size().map_or(79, |(width, _)| usize::from(width.saturating_sub(1)).max(20)))
    }

    /// Replaces the lines of the last refresh.
    pub(crate) fn refresh(&mut self, lines: &[String]) {
        if output_queue::is_stalled() {
            return;
        }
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
        erase_lines(core::mem::take(&mut self.shown));
    }

    fn write(&self, line: &str) {
        let line: String = if self.is_ascii { line.chars().map(to_ascii).collect() } else { line.to_owned() };
        print_notice(&line);
    }
}
