//! Progress on standard error: lines that are refreshed on a terminal, plain lines elsewhere. Or on a page of the wizard.

use std::io::{IsTerminal as _, Write as _, stderr};

use crossterm::cursor::MoveToPreviousLine;
use crossterm::queue;
use crossterm::terminal::{Clear, ClearType, size};
use tokio::sync::mpsc::UnboundedSender;

use crate::app::ascii::to_ascii;

/// The lines at the end of the output.
#[derive(Debug)]
pub(crate) struct ProgressLines {
    /// Whether standard error is a terminal that can move its cursor.
    is_terminal: bool,
    is_ascii: bool,
    /// The number of lines that the next refresh replaces.
    shown: u16,
    /// The page that gets all lines instead, and those that stay there.
    page: Option<(UnboundedSender<Vec<String>>, Vec<String>)>,
}

impl ProgressLines {
    /// Lines on standard error. `term`: the type of the terminal.
    pub(crate) fn new(term: &str, is_ascii: bool) -> Self {
        Self { is_terminal: stderr().is_terminal() && !matches!(term, "" | "dumb"), is_ascii, shown: 0, page: None }
    }

    /// Lines for a page, which gets all of them after each change.
    pub(crate) fn on_page(page: UnboundedSender<Vec<String>>) -> Self {
        Self { is_terminal: true, is_ascii: false, shown: 0, page: Some((page, Vec::new())) }
    }

    /// Whether the lines go to a page of the wizard.
    pub(crate) fn is_page(&self) -> bool {
        self.page.is_some()
    }

    /// The width for the lines that are refreshed; `None`: not a terminal.
    pub(crate) fn width(&self) -> Option<usize> {
        // A line as wide as the terminal would wrap on some.
        self.is_terminal.then(|| size().map_or(79, |(width, _)| usize::from(width.saturating_sub(1)).max(20)))
    }

    /// Replaces the lines of the last refresh.
    pub(crate) fn refresh(&mut self, lines: &[String]) {
        if let Some((page, printed)) = &self.page {
            // The page is gone if the user left.
            let _ = page.send([printed.as_slice(), lines].concat());
            return;
        }
        self.wipe();
        for line in lines {
            self.write(line);
        }
        self.shown = u16::try_from(lines.len()).unwrap_or_default();
    }

    /// Prints a line that stays.
    pub(crate) fn print(&mut self, line: &str) {
        if let Some((_, printed)) = &mut self.page {
            printed.push(line.to_owned());
            return self.refresh(&[]);
        }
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
