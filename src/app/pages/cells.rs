//! Lines whose columns have a fixed width.

use std::borrow::Cow;

use unicode_width::UnicodeWidthChar;

use super::{Line, Tone, columns};

/// `text` in at most `room` columns, with `…` at the end if cut.
pub(crate) fn fit(text: &str, room: usize) -> Cow<'_, str> {
    if columns(text) <= room {
        return Cow::Borrowed(text);
    }
    let Some(room) = room.checked_sub(1) else { return Cow::Borrowed("") };
    let mut used = 0;
    let mut kept = String::new();
    for c in text.chars() {
        used += c.width().unwrap_or(0);
        if used > room {
            break;
        }
        kept.push(c);
    }
    // No space before the `…`.
    kept.truncate(kept.trim_end().len());
    kept.push('…');
    Cow::Owned(kept)
}

impl Line {
    /// The line with one more column of fixed width; longer text is cut.
    pub(crate) fn cell(self, room: usize, tone: Tone, text: &str) -> Self {
        let fitted = fit(text, room);
        let pad = room.saturating_sub(columns(&fitted));
        self.and(tone, fitted).space(pad)
    }

    /// The line with one more column of fixed width, aligned to the right.
    pub(crate) fn right(self, room: usize, tone: Tone, text: &str) -> Self {
        let fitted = fit(text, room);
        let pad = room.saturating_sub(columns(&fitted));
        self.space(pad).and(tone, fitted)
    }

    /// The line with empty columns appended.
    pub(crate) fn space(self, count: usize) -> Self {
        if count == 0 { self } else { self.and(Tone::Plain, " ".repeat(count)) }
    }
}
