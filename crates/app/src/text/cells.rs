//! Lines whose columns have a fixed width.

use super::{Line, Tone, columns, cut};

impl Line {
    /// The line with one more column of fixed width; longer text is cut.
    pub fn cell(self, room: usize, tone: Tone, text: &str) -> Self {
        let fitted = cut(text, room);
        let pad = room.saturating_sub(columns(&fitted));
        self.and(tone, fitted).space(pad)
    }

    /// The line with one more column of fixed width, aligned to the right.
    pub fn right(self, room: usize, tone: Tone, text: &str) -> Self {
        let fitted = cut(text, room);
        let pad = room.saturating_sub(columns(&fitted));
        self.space(pad).and(tone, fitted)
    }

    /// The line with empty columns appended.
    pub fn space(self, count: usize) -> Self {
        if count == 0 { self } else { self.and(Tone::Plain, " ".repeat(count)) }
    }
}
