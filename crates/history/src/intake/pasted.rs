//! Log lines that a mail program or a terminal has wrapped, or that a pager has cut off.
//!
//! One row does not show that. A block of rows does, because all of them end at the same margin.

use std::collections::BTreeSet;

use crate::model::Text;
use hatui_parsers::history::meaning::{LogWarning, Meaning, WarningKind, meaning};
use hatui_parsers::history::{LogLine, log_line, take_time};

/// The widths of mails and terminals.
const WIDTHS: core::ops::RangeInclusive<usize> = 30..=320;

/// Up to this width, one wrapped line is evidence enough.
const MAIL_WIDTH: usize = 100;

/// So many rows do not end at one margin by chance.
const ENOUGH_ROWS: usize = 3;

/// How far the true margin can be beyond the rows that show it.
const LONG_WORD: usize = 30;

/// The most rows of one line.
const MOST_ROWS: usize = 40;

/// How markup, omissions and the remarks of tools begin.
const OTHER_STARTS: [&str; 9] = ["```", "~~~", "--", "==", "#=", "..", "[..", "<cib", "░"];

/// What has happened to a log line before it was saved.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LineDamage {
    None,
    Wrapped,
    /// The line has only its whole words.
    Cut,
}

pub enum PastedLine<'a> {
    Log(LogLine<'a>, LineDamage),
    Other(&'a str),
}

struct PastedRow<'a> {
    text: &'a str,
    line: Option<LogLine<'a>>,
    /// A narrow margin also divides the head of a line.
    has_time: bool,
}

#[derive(Clone, Copy)]
pub struct WrapMargin {
    width: usize,
    /// A terminal wraps at its last column, and a mail program between words.
    divides_words: bool,
    /// Some programs wrap a quoted line without quoting its rest.
    loses_quotes: bool,
}

struct JoinedLine {
    text: String,
    rows: usize,
}

fn unquoted(text: &str) -> &str {
    text.trim_start_matches([' ', '\t', '>'])
}

fn columns(text: &str) -> usize {
    text.split_inclusive('\t').fold(0, |before, part| {
        (before + part.chars().count()).next_multiple_of(if part.ends_with('\t') { 8 } else { 1 })
    })
}

/// Whether a log line begins in a row, so that a block can end before it.
pub fn begins_log_line(row: &str) -> bool {
    PastedRow::of(row).has_time
}

/// Gives each line of a block of rows to `take`. Returns the margin, because the next block can have too few long lines to show it.
pub fn read_pasted(
    block: &str,
    earlier: Option<WrapMargin>,
    mut take: impl FnMut(PastedLine<'_>),
) -> Option<WrapMargin> {
    let rows: Vec<_> = block.lines().map(PastedRow::of).collect();
    let margin = WrapMargin::of(&rows)
        .or_else(|| earlier.filter(|margin| rows.iter().all(|row| columns(row.text) <= margin.width)));
    let cut_width = if margin.is_none() { cut_width(&rows) } else { None };
    let mut rest = &rows[..];
    while let Some(row) = rest.first() {
        if let Some(joined) = margin.and_then(|margin| margin.join(rest)).or_else(|| join_by_wording(rest))
            && let Some(line) = log_line(&joined.text)
        {
            take(checked(line, false, LineDamage::Wrapped));
            rest = &rest[joined.rows..];
            continue;
        }
        // A space at the margin is lost.
        let is_at_margin = cut_width.is_some_and(|width| row.text.len() + 1 >= width);
        take(match row.line {
            Some(line) => checked(line, is_at_margin, LineDamage::None),
            None => PastedLine::Other(row.text.trim_ascii_end()),
        });
        rest = &rest[1..];
    }
    margin
}

/// Joins two rows without a margin, if the first ends with the space of a break and has a known wording only with the second.
fn join_by_wording(rows: &[PastedRow<'_>]) -> Option<JoinedLine> {
    let [first, second, ..] = rows else { return None };
    if !first.text.ends_with(' ') || !second.can_continue() || has_known_wording(first.line?) {
        return None;
    }
    let margin = WrapMargin { width: columns(first.text), divides_words: false, loses_quotes: true };
    let joined = margin.join(&rows[..2])?;
    has_known_wording(log_line(&joined.text)?).then_some(joined)
}

fn has_known_wording(line: LogLine<'_>) -> bool {
    !matches!(meaning(&line.entry()), None | Some(Meaning::Warning(LogWarning { kind: WarningKind::Unknown, .. })))
}

/// The length of the longest rows, if they are different messages.
fn cut_width(rows: &[PastedRow<'_>]) -> Option<usize> {
    let texts = rows.iter().filter(|row| row.has_time).map(|row| row.text);
    let width =
        texts.clone().fold(0, |most, text| if text.len() > most && text.is_ascii() { text.len() } else { most });
    WIDTHS.contains(&width).then_some(())?;
    let ends = texts.filter(|text| text.len() == width).filter_map(|text| text.bytes().last());
    (ends.filter(|end| !end.is_ascii_digit()).collect::<BTreeSet<_>>().len() > ENOUGH_ROWS).then_some(width)
}

/// The text before the mark of `less -S`, or before the ellipsis of `systemctl status`.
fn before_cut_mark(text: &str) -> Option<&str> {
    let tail = text.floor_char_boundary(text.len().saturating_sub(24));
    let ellipsis = text[tail..].match_indices(['…', '.']).find_map(|(at, mark)| {
        // In a whole message, dots are followed by a space or a bracket.
        let rest = text[tail + at..].strip_prefix("...");
        (mark == "…" || rest?.starts_with(char::is_alphanumeric)).then(|| &text[..tail + at])
    });
    ellipsis.or_else(|| text.strip_suffix('>').filter(|rest| !rest.contains('<')))
}

/// A part of a word would be read as another name or result, so a line that is cut off loses its last word.
fn checked(line: LogLine<'_>, is_at_margin: bool, damage: LineDamage) -> PastedLine<'_> {
    let has_open_change =
        line.program == "kernel" && line.text.rsplit_once("( ").is_some_and(|(_, rest)| !rest.contains(')'));
    match before_cut_mark(line.text).or((is_at_margin || has_open_change).then_some(line.text)) {
        // After the bar follow only details for developers.
        Some(rest) if !rest.contains("| ") => {
            PastedLine::Log(LogLine { text: &rest[..rest.rfind(' ').unwrap_or(0)], ..line }, LineDamage::Cut)
        }
        _ => PastedLine::Log(line, damage),
    }
}

impl<'a> PastedRow<'a> {
    fn of(text: &'a str) -> Self {
        let is_xml = matches!(text.trim_ascii_start().as_bytes(), [b'<', b'/' | b'a'..=b'z', ..]);
        if is_xml || !text.contains(':') {
            return Self { text, line: None, has_time: false };
        }
        let line = log_line(text);
        Self { text, line, has_time: line.is_some() || take_time(&mut unquoted(text)).is_some() }
    }

    fn quote(&self) -> &'a str {
        &self.text[..self.text.len() - unquoted(self.text).len()]
    }

    fn is_quoted_like(&self, other: &Self) -> bool {
        self.quote().matches('>').count() == other.quote().matches('>').count()
    }

    fn can_continue(&self) -> bool {
        let text = unquoted(self.text);
        !self.has_time
            && !text.is_empty()
            && !has_prompt(text)
            && !OTHER_STARTS.iter().any(|start| text.starts_with(start))
    }

    /// Whether the first word of the next row had no room in this one.
    fn is_full(&self, next: &Self, width: usize) -> bool {
        let word = unquoted(next.text).split(' ').next().unwrap_or_default();
        // The spaces at a break are lost, and Pacemaker aligns its columns with many.
        let has_columns = self.text.contains('\t') || unquoted(self.text).contains("    ");
        columns(self.text) + if has_columns { LONG_WORD } else { 3 } + word.len() >= width
    }
}

impl WrapMargin {
    /// `None`: the rows are not wrapped.
    fn of(rows: &[PastedRow<'_>]) -> Option<Self> {
        let breaks: Vec<_> = rows.windows(2).filter(|pair| pair[0].has_time && pair[1].can_continue()).collect();
        let mut widths: Vec<_> = breaks.iter().map(|pair| columns(pair[0].text)).collect();
        widths.sort_unstable();
        let width = *widths.get(widths.len() * 9 / 10).filter(|width| WIDTHS.contains(width))?;
        let full = breaks.iter().filter(|pair| pair[0].is_full(&pair[1], width)).count();
        let longer = rows.iter().filter(|row| row.has_time && columns(row.text) > width + LONG_WORD).count();
        let is_usual_terminal = width % 20 == 0 || width == 132;
        let is_evident = full >= ENOUGH_ROWS || width <= MAIL_WIDTH || is_usual_terminal;
        // A text can have two pastes, of which only one is wrapped.
        let is_exact =
            widths.iter().filter(|own| **own == width).count() >= ENOUGH_ROWS && widths.first() == Some(&width);
        if !is_evident || full * 4 < breaks.len() * 3 || (longer * 2 > full && !is_exact) {
            return None;
        }
        let unquoted_rests = breaks.iter().filter(|pair| !pair[0].is_quoted_like(&pair[1])).count();
        let loses_quotes = unquoted_rests >= ENOUGH_ROWS.max(full / 2);
        let of_mail = Self { width, divides_words: false, loses_quotes };
        let of_terminal = Self { divides_words: true, ..of_mail };
        if widths[widths.len() / 4] + 1 < width {
            return Some(of_mail);
        }
        // Similar lines of a mail have equal lengths too.
        let bonus = usize::from(full >= ENOUGH_ROWS || is_usual_terminal);
        Some(if of_terminal.understood(rows) + bonus > of_mail.understood(rows) { of_terminal } else { of_mail })
    }

    /// The number of lines that have a known wording after they are joined.
    fn understood(self, rows: &[PastedRow<'_>]) -> usize {
        let joined = (0..rows.len()).filter_map(|first| self.join(&rows[first..]));
        let known = joined.filter(|joined| {
            let message = log_line(&joined.text).and_then(|line| meaning(&line.entry()));
            !matches!(message, None | Some(Meaning::Warning(_)))
        });
        known.count()
    }

    /// The line that begins in the first row; `None`: it has no second row.
    fn join(self, rows: &[PastedRow<'_>]) -> Option<JoinedLine> {
        let first = rows.first().filter(|row| row.has_time)?;
        let mut joined = JoinedLine { text: first.text.to_owned(), rows: 1 };
        for pair in rows.windows(2).take(MOST_ROWS) {
            let rest = if self.divides_words {
                self.rest_in_terminal(first, &pair[0], &pair[1])
            } else {
                self.rest_in_mail(first, &pair[0], &pair[1])
            };
            let Some(rest) = rest else { break };
            let is_divided = self.divides_words && columns(pair[0].text) >= self.width;
            if !is_divided && is_prose(&joined.text, rest) {
                break;
            }
            let has_lost_space =
                !is_divided && !joined.text.ends_with([' ', '\t']) && !self.ends_within_word(pair[0].text);
            let likely = if has_lost_space { " " } else { "" };
            joined.text.push_str(separator_for_secret(pair[0].text, rest).unwrap_or(likely));
            joined.text.push_str(rest);
            joined.rows += 1;
        }
        (joined.rows > 1).then_some(joined)
    }

    /// Some mail programs also wrap after the hyphen in a name.
    fn ends_within_word(self, text: &str) -> bool {
        !self.divides_words && text.strip_suffix('-').is_some_and(|rest| rest.ends_with(char::is_alphanumeric))
    }

    fn rest_in_terminal<'a>(self, first: &PastedRow<'_>, row: &PastedRow<'_>, next: &PastedRow<'a>) -> Option<&'a str> {
        let rest = next.text.strip_prefix(first.quote()).or(self.loses_quotes.then_some(next.text))?;
        let is_text = next.can_continue() || (!next.has_time && columns(row.text) == self.width && rest.len() < 3);
        (is_text && row.is_full(next, self.width) && row.text.chars().count() <= self.width).then_some(rest)
    }

    fn rest_in_mail<'a>(self, first: &PastedRow<'_>, row: &PastedRow<'_>, next: &PastedRow<'a>) -> Option<&'a str> {
        let is_within = columns(first.text) <= self.width + LONG_WORD;
        let is_same_author = self.loses_quotes || next.is_quoted_like(first);
        (next.can_continue() && is_within && is_same_author && row.is_full(next, self.width))
            .then(|| unquoted(next.text))
    }
}

/// The space at a break is a guess, and a wrong one can make a secret unrecognisable. `None`: no secret depends on it.
fn separator_for_secret(row: &str, rest: &str) -> Option<&'static str> {
    [rest.split(' ').next()?, rest].into_iter().find_map(|end| {
        match ["", " "].map(|separator| Text::foreign(&[row, separator, end].concat()).ends_with(end)) {
            [false, true] => Some(""),
            [true, false] => Some(" "),
            _ => None,
        }
    })
}

/// Whether a row is a command after the prompt of a shell: `node1:~ # ls`, `[user@node1 ~]$ ls`.
fn has_prompt(row: &str) -> bool {
    row.split(' ').take(2).any(|word| word.ends_with(['#', '$']))
}

/// Whether a row is a remark of the author after a complete line.
fn is_prose(line: &str, row: &str) -> bool {
    let Some(message) = log_line(line).map(|line| line.text) else { return false };
    if [": ok", ": OK", "(ok)", ": not running"].iter().any(|end| message.ends_with(end)) {
        return !row.trim_start().starts_with(['|', '(']);
    }
    let is_open = message.split(' ').count() < 4
        || message.ends_with([':', ',', ']', '>'])
        || message.matches('(').count() > message.matches(')').count();
    let is_sentence = (row.starts_with(char::is_uppercase) || row.starts_with("- "))
        && (row.split_whitespace().count() > 3 || row.ends_with('?'));
    !is_open && is_sentence && !row.contains(['=', '|', '(', '[', '_', '>', '/']) && !row.trim_end().contains(": ")
}
