//! Lines of text with tones, and pages of them.

use super::PageBuilder;

/// The meaning of a piece of text; the theme gives it a colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Tone {
    /// Nothing special.
    Plain,
    /// Less important.
    Dim,
    /// A heading.
    Title,
    /// A key to press.
    Key,
    /// The label of a row, beside which its text wraps.
    Label,
    /// OK.
    Good,
    /// Warning.
    Warn,
    /// Critical.
    Bad,
    /// Neutral, but important: promoted, primary, DC.
    Accent,
    /// Nodes report different values.
    Differs,
}

/// A line: pieces of text, each with a tone.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Line(pub Vec<(Tone, String)>);

impl Line {
    /// A line with one piece.
    pub fn of(tone: Tone, text: impl Into<String>) -> Self {
        Self(vec![(tone, text.into())])
    }

    /// The line with one more piece.
    #[must_use]
    pub fn and(mut self, tone: Tone, text: impl Into<String>) -> Self {
        self.0.push((tone, text.into()));
        self
    }
}

/// A page.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Page {
    /// Its title.
    pub title: String,
    /// Its lines, folded to the requested width.
    pub lines: Vec<Line>,
    /// The number of lines at the top that do not scroll.
    pub fixed: usize,
    /// Its keys, with their labels; scrolling and closing are left out.
    pub keys: &'static [(&'static str, &'static str)],
}

impl Page {
    /// A page without data, with the reason.
    pub(crate) fn placeholder(title: &str, why: &str, width: usize) -> Self {
        let mut page = PageBuilder::new(width);
        page.put(Line::of(Tone::Dim, why));
        Self { title: title.to_owned(), lines: page.into_lines(), fixed: 0, keys: &[] }
    }
}
