//! Lines of text in columns. All text on the screen is written here: cleaned of control characters and cut to fit.

use std::borrow::Cow;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Style;

use crate::model::{Text, is_plain};
pub(in crate::ui) use crate::text::cut;
use crate::text::{Line, PageBuilder, Tone};
use crate::ui::symbols;
use crate::ui::theme::Theme;

/// The width of a text, in columns.
pub(in crate::ui) fn width(text: &str) -> usize {
    crate::text::columns(text)
}

/// The width of a line, in columns.
pub(in crate::ui) fn columns(line: &Line) -> u16 {
    u16::try_from(line.columns()).unwrap_or(u16::MAX)
}

/// A line of the overview, where what is sound has no colour: its sign is dim, and its words are plain.
pub(in crate::ui) fn quiet(line: Line) -> Line {
    let mut quiet = Line::default();
    for (tone, text) in line.0 {
        quiet = match (tone, text.strip_prefix(symbols::GOOD)) {
            (Tone::Good, Some(words)) => quiet.and(Tone::Dim, symbols::GOOD).then(words),
            (Tone::Good, None) if text.contains(char::is_alphanumeric) => quiet.then(text),
            (Tone::Good, None) => quiet.and(Tone::Dim, text),
            _ => quiet.and(tone, text),
        };
    }
    quiet
}

/// Writes lines of the overview below each other, each [`quiet`].
pub(in crate::ui) fn put_quiet_lines(buffer: &mut Buffer, area: Rect, lines: Vec<Line>, theme: impl Into<Theme>) {
    put_lines(buffer, area, &lines.into_iter().map(quiet).collect::<Vec<_>>(), theme);
}

/// Wraps `text` into at most `most` lines of `room` columns; the last line is cut if it does not fit.
pub(in crate::ui) fn wrap(text: &str, room: usize, most: usize) -> Vec<String> {
    let room = room.max(1);
    let words: Vec<_> = text.split(' ').map(|word| cut(word, room)).collect();
    let mut page = PageBuilder::new(room);
    page.put(Line::plain(words.join(" ")));
    let mut lines: Vec<String> = page.into_lines().iter().map(Line::text).collect();
    if lines.len() > most {
        let rest = lines.split_off(most.saturating_sub(1)).join(" ");
        lines.push(rest);
    }
    lines.into_iter().map(|line| cut(&line, room).into_owned()).collect()
}

/// Writes a text into the first row of `area`, cut to fit; returns the rest of the row.
pub(in crate::ui) fn put(buffer: &mut Buffer, area: Rect, text: &str, style: Style) -> Rect {
    if area.is_empty() {
        return area;
    }
    // Control characters are replaced.
    let text = if is_plain(text) { Cow::Borrowed(text) } else { Cow::Owned(Text::new(text).to_string()) };
    let fitted = cut(&text, usize::from(area.width));
    let (end, _) = buffer.set_stringn(area.x, area.y, &fitted, usize::from(area.width), style);
    after(area, end.saturating_sub(area.x))
}

/// The rest of a row after its first columns.
pub(in crate::ui) fn after(row: Rect, columns: u16) -> Rect {
    Rect { x: row.x + columns, width: row.width.saturating_sub(columns), ..row }
}

/// Writes a line into the first row of `area`, cut to fit.
pub(in crate::ui) fn put_line(buffer: &mut Buffer, area: Rect, line: &Line, theme: impl Into<Theme>) {
    let theme = theme.into();
    let mut rest = area;
    for (at, (tone, text)) in line.0.iter().enumerate() {
        let later = line.0.iter().skip(at + 1).any(|(_, text)| !text.trim_end().is_empty());
        // If the next pieces do not fit at all, this piece shows the `…`.
        let over = later && width(text) >= usize::from(rest.width);
        let text = if over { Cow::Owned(format!("{text} ")) } else { Cow::Borrowed(text.as_str()) };
        rest = put(buffer, rest, &text, theme.tone(*tone));
    }
}

/// Writes lines below each other, as many as fit into `area`.
pub(in crate::ui) fn put_lines<'a>(
    buffer: &mut Buffer,
    area: Rect,
    lines: impl IntoIterator<Item = &'a Line>,
    theme: impl Into<Theme>,
) {
    let theme = theme.into();
    for (row, line) in area.rows().zip(lines) {
        put_line(buffer, row, line, theme);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cut_text_fits_and_has_an_ellipsis() {
        assert_eq!(cut("ha-node-1", 9), "ha-node-1");
        assert_eq!(cut("ha-node-1", 5), "ha-n…");
        assert_eq!(cut("so long", 4), "so…");
        assert_eq!(cut("日本語", 5), "日本…");
        assert_eq!(cut("x", 0), "");
    }

    #[test]
    fn text_wraps_and_the_last_line_is_cut() {
        assert_eq!(wrap("one two three four", 9, 3), ["one two", "three", "four"]);
        assert_eq!(wrap("one two three four", 9, 2), ["one two", "three fo…"]);
        assert_eq!(wrap("unbreakable", 5, 2), ["unbr…"]);
        assert_eq!(wrap("", 5, 2), [""]);
    }

    #[test]
    fn columns_are_aligned() {
        let row = |name: &str| Line::default().cell(6, Tone::Plain, name).right(4, Tone::Plain, "7").space(1).text();
        assert_eq!([row("a"), row("much longer")], ["a        7 ", "much…    7 "]);
    }
}
