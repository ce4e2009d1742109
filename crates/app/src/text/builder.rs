//! A builder for the lines of a page: wraps text to a width, in terminal columns.
//!
//! It removes control characters from all text, so that no page can send terminal commands.

use std::borrow::Cow;

use unicode_truncate::UnicodeTruncateStr as _;
use unicode_width::UnicodeWidthStr;

use super::fit::{BlockStart, FittedPage, Importance, RankedRow, TerminalSize, fit};
use super::{Line, Tone};
use crate::model::phrases::FIX;
use crate::model::{Text, is_plain};

/// The width of the labels of fields.
const LABEL_WIDTH: usize = 15;

/// The limit of characters on a line, as a multiple of its width: some characters have no width.
const MAX_CHARS_PER_COLUMN: usize = 4;

/// The width of a text on a terminal, in columns.
pub fn columns(text: &str) -> usize {
    if is_plain(text) { text.len() } else { UnicodeWidthStr::width(text) }
}

impl Line {
    /// A fix behind its label.
    pub(crate) fn fix(text: impl Into<String>) -> Self {
        Self::of(Tone::Dim, format!("{FIX} ")).and(Tone::Accent, text)
    }

    /// Its width on a terminal, in columns.
    pub fn columns(&self) -> usize {
        self.0.iter().map(|(_, text)| columns(text)).sum()
    }

    /// Whether it is a row with a label.
    pub fn has_label(&self) -> bool {
        matches!(self.0.first(), Some((Tone::Label, _)))
    }

    /// Its text without tones.
    pub fn text(&self) -> String {
        self.0.iter().map(|(_, text)| text.as_str()).collect()
    }

    /// A line with one plain piece.
    pub fn plain(text: impl Into<String>) -> Self {
        Self::of(Tone::Plain, text)
    }

    /// The line with one more plain piece.
    #[must_use]
    pub fn then(self, text: impl Into<String>) -> Self {
        self.and(Tone::Plain, text)
    }

    /// The line with another line appended.
    #[must_use]
    pub fn joined(mut self, other: Self) -> Self {
        self.0.extend(other.0);
        self
    }

    fn push(&mut self, tone: Tone, piece: &str) {
        match self.0.last_mut() {
            Some((last, text)) if *last == tone => text.push_str(piece),
            _ => self.0.push((tone, piece.to_owned())),
        }
    }

    fn clean(mut self) -> Self {
        for (_, text) in &mut self.0 {
            let clean = Text::new(text);
            clean.as_str().clone_into(text);
        }
        self
    }
}

/// The longest start of `text` that fits into `width` columns, and the rest.
pub(crate) fn split(text: &str, width: usize) -> (&str, &str) {
    // The character after the last one that fits could change its width.
    if is_plain(text.get(..=width.min(text.len())).unwrap_or(text)) {
        return text.split_at_checked(width).unwrap_or((text, ""));
    }
    let limit = text.char_indices().nth(most_characters(width)).map_or(text.len(), |(at, _)| at);
    let end = text.get(..limit).unwrap_or(text).unicode_truncate(width).0.len();
    text.split_at_checked(end).unwrap_or((text, ""))
}

/// `text` in at most `width` columns, with `…` at the end if cut.
pub fn cut(text: &str, width: usize) -> Cow<'_, str> {
    // No character has more columns than bytes.
    if text.len() <= width || split(text, width).1.is_empty() {
        return Cow::Borrowed(text);
    }
    let Some(room) = width.checked_sub(1) else { return Cow::Borrowed("") };
    Cow::Owned(format!("{}…", split(text, room).0.trim_end()))
}

/// `text` in at most `width` columns, with `…` in the middle if cut: for names with the same beginning.
pub fn cut_middle(text: &str, width: usize) -> String {
    if split(text, width).1.is_empty() || width < 3 {
        return cut(text, width).into_owned();
    }
    let (start, rest) = split(text, width / 2);
    format!("{start}…{}", tail(rest, width - 1 - columns(start)))
}

/// `text` in at most `width` columns, with `…` at the front if cut.
pub(crate) fn cut_front(text: &str, width: usize) -> String {
    if split(text, width).1.is_empty() || width == 0 {
        return cut(text, width).into_owned();
    }
    format!("…{}", tail(text, width - 1))
}

/// The longest end of `text` that fits into `width` columns.
fn tail(text: &str, width: usize) -> &str {
    let limit = text.char_indices().nth_back(most_characters(width) - 1).map_or(0, |(at, _)| at);
    text.get(limit..).unwrap_or(text).unicode_truncate_start(width).0
}

fn most_characters(width: usize) -> usize {
    width.max(1).saturating_mul(MAX_CHARS_PER_COLUMN)
}

/// `content` in exactly `width` columns: cut, or padded with spaces.
pub fn padded(content: &str, width: usize) -> String {
    let mut text = cut(content, width).into_owned();
    text.extend(core::iter::repeat_n(' ', width.saturating_sub(columns(&text))));
    text
}

/// The layout of commands, and of fixes, which contain commands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CommandLayout {
    /// Folded to the width of the page.
    Folded,
    /// Each on one line. A shell would run the first line of a folded command without the rest of its arguments.
    Whole,
}

/// The builder for the lines of a page.
#[derive(Debug)]
pub struct PageBuilder {
    width: usize,
    layout: CommandLayout,
    lines: Vec<Line>,
    /// `None`: the page is not meant to be fitted, and records no blocks.
    topic: Option<&'static str>,
    importance: Importance,
    blocks: Vec<BlockStart>,
}

impl PageBuilder {
    /// An empty page of `width` columns, at least 1.
    pub fn new(width: usize) -> Self {
        Self::with_layout(width, CommandLayout::Folded)
    }

    /// An empty page on which, with [`CommandLayout::Whole`], no line is wrapped after `fix:`.
    pub fn with_layout(width: usize, layout: CommandLayout) -> Self {
        Self {
            width: width.max(1),
            layout,
            lines: Vec::new(),
            topic: None,
            importance: Importance::default(),
            blocks: Vec::new(),
        }
    }

    /// The width of the page, in columns.
    pub(crate) fn width(&self) -> usize {
        self.width
    }

    pub(crate) fn layout(&self) -> CommandLayout {
        self.layout
    }

    pub fn line_count(&self) -> usize {
        self.lines.len()
    }

    /// The finished lines.
    pub fn into_lines(self) -> Vec<Line> {
        self.lines
    }

    /// The lines since the first topic, as far as they fit on a terminal.
    pub fn fitted(&self, size: TerminalSize) -> FittedPage {
        fit(&self.lines, &self.blocks, size)
    }

    /// Names what follows, for the case that it is left out.
    pub fn topic(&mut self, name: &'static str, importance: Importance) {
        self.topic = Some(name);
        self.rank(importance);
    }

    /// Sets the importance of what follows.
    pub fn rank(&mut self, importance: Importance) {
        self.importance = importance;
    }

    fn start_block(&mut self, line: usize) {
        self.blocks.extend(self.topic.map(|topic| BlockStart { line, topic, importance: self.importance }));
    }

    /// Puts an empty line; not at the top, and not twice.
    pub fn blank(&mut self) {
        if self.lines.last().is_some_and(|line| !line.0.is_empty()) {
            self.lines.push(Line::default());
        }
    }

    /// Puts a heading, with an empty line above.
    pub fn heading(&mut self, text: &str) {
        self.blank();
        let importance = core::mem::replace(&mut self.importance, Importance::Heading);
        self.put(Line::of(Tone::Title, text));
        self.rank(importance);
    }

    /// Puts text at the left edge.
    pub fn put(&mut self, line: Line) {
        self.wrap(Line::default(), 0, line);
    }

    /// Puts text `indent` columns from the left; further lines two columns more.
    pub fn item(&mut self, indent: usize, line: Line) {
        let indent = indent.min(self.width / 4);
        self.wrap(Line::plain(" ".repeat(indent)), indent + 2, line);
    }

    /// Puts an item whose last lines may be left out: a long list.
    pub fn divisible_item(&mut self, indent: usize, line: Line) {
        let first = self.lines.len();
        self.item(indent, line);
        (first + 1..self.lines.len()).for_each(|line| self.start_block(line));
    }

    /// Puts `start` with its spaces, and text beside it that wraps within its own column.
    pub fn hanging(&mut self, start: Line, body: Line) {
        let hang = start.columns();
        if hang > self.width / 2 {
            self.item(0, start.joined(body));
        } else {
            self.wrap(start, hang, body);
        }
    }

    /// Puts the lines of a fix, `indent` columns from the left; nothing without lines.
    pub fn fix(&mut self, indent: usize, lines: &[Text]) {
        for (at, line) in lines.iter().enumerate() {
            let start = padded(if at == 0 { FIX } else { "" }, FIX.len() + 1);
            let start = Line::plain(" ".repeat(indent)).and(Tone::Dim, start);
            let line = Line::of(Tone::Accent, line.as_str());
            match self.layout {
                CommandLayout::Folded => self.hanging(start, line),
                CommandLayout::Whole => self.unwrapped(start.joined(line)),
            }
        }
    }

    /// Puts a line of a log. Like a command, it stays in one line where it may be copied or searched.
    pub fn quotation(&mut self, indent: usize, line: Line) {
        match self.layout {
            CommandLayout::Folded => self.item(indent, line),
            CommandLayout::Whole => self.unwrapped(Line::plain(" ".repeat(indent)).joined(line)),
        }
    }

    /// Puts dim text, two columns from the left.
    pub fn note(&mut self, text: &str) {
        self.item(2, Line::of(Tone::Dim, text));
    }

    /// Puts a label with its value.
    pub(crate) fn field(&mut self, label: &str, line: Line) {
        let room = if self.width >= 3 * LABEL_WIDTH { LABEL_WIDTH } else { 0 };
        if columns(label) + 2 > room || room == 0 {
            self.item(2, Line::of(Tone::Dim, format!("{label}:")).then(" ").joined(line));
        } else {
            let label = Line::of(Tone::Dim, format!("  {}", padded(label, room)));
            self.wrap(label, room + 2, line);
        }
    }

    /// Puts a line with its spaces, cut if it does not fit.
    pub fn verbatim(&mut self, line: Line) {
        let mut rest = self.width;
        let mut kept = Line::default();
        let line = line.clean();
        let whole = line.columns();
        for (tone, text) in &line.0 {
            let room = if whole > self.width { rest.saturating_sub(1) } else { rest };
            let (start, more) = split(text, room);
            kept.push(*tone, start);
            rest = rest.saturating_sub(columns(start));
            if !more.is_empty() {
                if rest > 0 {
                    kept.push(*tone, "…");
                }
                break;
            }
        }
        self.lines.push(kept);
    }

    /// Puts a line without a limit to its width, for copying.
    pub fn unwrapped(&mut self, line: Line) {
        self.start_block(self.lines.len());
        self.lines.push(line.clean());
    }

    /// The widths of all columns but the last, without first cells wider than `longest_name`; `None`: they do not fit.
    fn column_widths(&self, indent: usize, rows: &[Vec<(Tone, String)>], longest_name: usize) -> Option<Vec<usize>> {
        let widest = |at: usize| {
            let cells = rows.iter().filter_map(|row| row.get(at)).map(|(_, text)| columns(text));
            cells.filter(|width| at > 0 || *width <= longest_name).max()
        };
        let mut widths: Vec<usize> = (0..).map_while(widest).collect();
        let last = widths.pop()?;
        let before = indent + widths.iter().map(|width| width + 2).sum::<usize>();
        (before + last.min(16) <= self.width && before <= self.width * 2 / 3).then_some(widths)
    }

    pub fn has_room_for_table(&self, indent: usize, rows: &[Vec<(Tone, String)>]) -> bool {
        self.column_widths(indent, rows, usize::MAX).is_some()
    }

    /// Puts rows with aligned columns. If they do not fit, each long name gets a line of its own, or else they are running text.
    pub fn table(&mut self, indent: usize, rows: Vec<Vec<(Tone, String)>>) {
        let importance = self.importance;
        self.ranked_table(indent, rows.into_iter().map(|cells| RankedRow { importance, cells }));
    }

    /// Puts a table whose rows differ in their importance.
    pub fn ranked_table(&mut self, indent: usize, rows: impl IntoIterator<Item = RankedRow>) {
        const LONG_NAME: usize = 30;
        let (ranks, rows): (Vec<_>, Vec<_>) = rows.into_iter().map(|row| (row.importance, row.cells)).unzip();
        let widths = [usize::MAX, LONG_NAME].into_iter().find_map(|longest| self.column_widths(indent, &rows, longest));
        for (importance, mut row) in ranks.into_iter().zip(rows) {
            self.rank(importance);
            let Some(widths) = &widths else {
                let mut line = Line::default();
                for (tone, text) in row.into_iter().filter(|(_, text)| !text.is_empty()) {
                    line = line.and(tone, text).then(" ");
                }
                self.item(indent, line);
                continue;
            };
            if let Some((tone, name)) = row.first_mut()
                && widths.first().is_some_and(|width| columns(name) > *width)
            {
                self.item(indent + name.len() - name.trim_start().len(), Line::of(*tone, core::mem::take(name)));
            }
            let mut prefix = Line::plain(" ".repeat(indent));
            let mut rest = Line::default();
            for (at, (tone, text)) in row.into_iter().enumerate() {
                match widths.get(at) {
                    Some(width) => prefix = prefix.and(tone, format!("{}  ", padded(&text, *width))),
                    None => rest = rest.and(tone, text),
                }
            }
            self.wrap(prefix, indent + widths.iter().map(|width| width + 2).sum::<usize>(), rest);
        }
    }

    /// Puts `prefix` and the wrapped text of `body`; lines after the first are indented by `hang` columns.
    fn wrap(&mut self, prefix: Line, hang: usize, body: Line) {
        self.start_block(self.lines.len());
        let hang = hang.min(self.width / 2);
        let mut line = prefix.clean();
        let mut used = line.columns();
        if used >= self.width {
            (line, used) = (Line::default(), 0);
        }
        let mut limit = self.width;
        let mut bare = true;
        let mut spaced = false;
        for (tone, text) in body.clean().0 {
            for (at, word) in text.split(' ').enumerate() {
                spaced |= at > 0;
                if word.is_empty() {
                    continue;
                }
                let mut gap = usize::from(spaced && !bare);
                spaced = false;
                if !bare && used + gap + columns(word) > limit {
                    self.flush(&mut line, &mut used, hang);
                    gap = 0;
                }
                if gap > 0 {
                    line.push(tone, " ");
                }
                used += gap;
                let mut rest = word;
                while !rest.is_empty() {
                    let (mut start, mut more) = split(rest, limit - used);
                    if start.is_empty() {
                        if used > hang {
                            self.flush(&mut line, &mut used, hang);
                            continue;
                        }
                        // Not even one character fits: `·` replaces it.
                        let next = rest.chars().next().map_or(rest.len(), char::len_utf8);
                        (start, more) = ("·", rest.get(next..).unwrap_or(""));
                    }
                    line.push(tone, start);
                    used += columns(start);
                    rest = more;
                    if !rest.is_empty() {
                        self.flush(&mut line, &mut used, hang);
                    }
                }
                bare = false;
                if word == FIX && self.layout == CommandLayout::Whole {
                    limit = usize::MAX;
                }
            }
        }
        self.lines.push(trimmed(line));
    }

    fn flush(&mut self, line: &mut Line, used: &mut usize, hang: usize) {
        let next = if hang > 0 { Line::plain(" ".repeat(hang)) } else { Line::default() };
        self.lines.push(trimmed(core::mem::replace(line, next)));
        *used = hang;
    }
}

/// The line without trailing spaces.
fn trimmed(mut line: Line) -> Line {
    while let Some((_, text)) = line.0.last_mut() {
        text.truncate(text.trim_end_matches(' ').len());
        if !text.is_empty() {
            break;
        }
        line.0.pop();
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    fn wrapped(width: usize, text: &str) -> Vec<String> {
        let mut page = PageBuilder::new(width);
        page.item(2, Line::plain(text));
        page.into_lines().iter().map(Line::text).collect()
    }

    #[test]
    fn text_wraps_with_an_indent() {
        assert_eq!(wrapped(12, "one two three four"), ["  one two", "    three", "    four"]);
    }

    #[test]
    fn a_fix_at_the_end_of_a_text_stays_whole_for_a_shell() {
        let mut page = PageBuilder::with_layout(12, CommandLayout::Whole);
        page.put(Line::plain("web is still down; fix: hatui why web"));
        let lines: Vec<String> = page.into_lines().iter().map(Line::text).collect();
        assert_eq!(lines, ["web is still", "down; fix: hatui why web"]);
    }

    #[test]
    fn a_long_name_gets_its_own_line_in_a_table() {
        let long = format!("  {}", "x".repeat(62));
        let rows = [["web", "group", ""], [&long, "Started", "a"], ["  ip", "Stopped", ""]];
        let mut page = PageBuilder::new(80);
        page.table(2, rows.map(|row| row.map(|cell| (Tone::Plain, cell.to_owned())).into()).into());
        let lines: Vec<String> = page.into_lines().iter().map(Line::text).collect();
        assert_eq!(lines, ["  web   group", &format!("  {long}"), "        Started  a", "    ip  Stopped"]);
    }

    #[test]
    fn a_long_word_is_broken_and_a_wide_character_is_replaced() {
        assert_eq!(wrapped(8, "abcdefghijkl"), ["  abcdef", "    ghij", "    kl"]);
        assert_eq!(wrapped(1, "日本"), ["·", "·"]);
        assert_eq!(wrapped(6, "日本語日本"), [" 日本", "   語", "   日", "   本"]);
    }

    #[test]
    fn cut_text_fits_and_has_an_ellipsis() {
        assert_eq!([cut("abcdef", 6), cut("abcdef", 4), cut("日本語", 4), cut("x", 0)], ["abcdef", "abc…", "日…", ""]);
        assert_eq!(padded("日", 4), "日  ");
        assert_eq!(
            [cut_middle("ha-node-1", 6), cut_middle("ha-node-1", 9), cut_middle("日本語", 5)],
            ["ha-…-1", "ha-node-1", "日…語"]
        );
        assert_eq!([cut_front("ha-node-1", 6), cut_front("日本語", 4), cut_front("x", 0)], ["…ode-1", "…語", ""]);
    }

    #[test]
    fn a_character_with_a_modifier_is_measured_as_a_whole() {
        let heart = "\u{2764}\u{fe0f}".repeat(20);
        for width in 1..20 {
            let mut rest = heart.as_str();
            while !rest.is_empty() {
                let (start, more) = split(rest, width);
                assert!(columns(start) <= width);
                if start.is_empty() {
                    break;
                }
                rest = more;
            }
        }
    }

    #[test]
    fn control_characters_are_removed() {
        assert_eq!(wrapped(40, "a\x1b[2Jb\nc"), ["  a·[2Jb·c"]);
    }
}
