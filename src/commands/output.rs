//! Text for people: coloured and folded on a terminal, plain in a pipe.

use super::Context;
use crate::app::screen::MIN_SIZE;
use crate::cli::ThemeChoice;
use crate::report;
use crate::runtime::stream::Stream;
use crate::secrets::Outgoing;
use crate::text::ascii::to_ascii;
use crate::text::{Line, TerminalSize};
use crate::ui::{Theme, coloured_text};

impl Context {
    /// The text of the lines for standard output.
    pub(super) fn render(&self, lines: Vec<Line>) -> Outgoing {
        self.render_for(Stream::Output, lines)
    }

    pub(super) fn render_for(&self, stream: Stream, mut lines: Vec<Line>) -> Outgoing {
        let Some(theme) = self.text_theme(stream) else { return report::plain(lines, self.is_ascii()).into() };
        if self.is_ascii() {
            for (_, piece) in lines.iter_mut().flat_map(|line| &mut line.0) {
                *piece = piece.chars().map(to_ascii).collect();
            }
        }
        coloured_text(&lines, theme)
    }

    /// The text of the lines for standard output, with each character as it is: a plan shows the content of files.
    pub(super) fn render_verbatim(&self, lines: &[Line]) -> Outgoing {
        match self.text_theme(Stream::Output) {
            Some(theme) => coloured_text(lines, theme),
            None => lines.iter().map(|line| line.text() + "\n").collect::<String>().into(),
        }
    }

    /// The theme for text on this stream; `None`: no escape sequence at all.
    fn text_theme(&self, stream: Stream) -> Option<Theme> {
        if !stream.is_terminal() || matches!(self.environment.term.as_str(), "" | "dumb") {
            return None;
        }
        match self.options.theme.or_else(|| self.config().ok()?.theme).unwrap_or_default() {
            ThemeChoice::None => None,
            ThemeChoice::Auto if self.environment.no_color => None,
            // The background is rarely known, and the terminal's own colours are made for it.
            ThemeChoice::Auto | ThemeChoice::Sixteen => Some(Theme::Sixteen),
            ThemeChoice::Dark => Some(Theme::Dark),
            ThemeChoice::Light => Some(Theme::Light),
        }
    }
}

/// `None`: standard output is no terminal, or one without a size, such as a serial console.
pub(super) fn terminal_size() -> Option<TerminalSize> {
    let (columns, rows) = Stream::Output.is_terminal().then(crossterm::terminal::size)?.ok()?;
    (columns > 0 && rows > 0).then(|| TerminalSize { columns: columns.into(), rows: rows.into() })
}

/// The columns of the terminal; `None`: standard output is none, or is too narrow to fold text to it.
pub(super) fn terminal_width() -> Option<usize> {
    terminal_size().map(|size| size.columns).filter(|columns| *columns >= usize::from(MIN_SIZE.0))
}

/// The columns for running text.
pub(super) fn prose_width() -> usize {
    const WIDEST: usize = 100;
    terminal_width().map_or(WIDEST, |columns| columns.min(WIDEST))
}
