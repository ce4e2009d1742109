//! Raw output of a tool: passwords hidden, control characters visible, length limited.

use crate::app::App;
use crate::model::units::count;
use crate::text::builder::columns;
use crate::text::clock::span;
use crate::text::{Line, Page, PageBuilder, PageContext, Tone, padded};
use crate::wire::NodeKey;

/// The largest number of lines.
const MAX_LINES: usize = 4000;

/// The largest number of rows for one line.
const MAX_FOLDS: usize = 8;

/// The width of tabs.
const TAB: usize = 8;

/// The page: output number `which` of `node`, or of the first node that has output.
pub(super) fn page(app: &App, context: &PageContext<'_>, node: &NodeKey, which: usize, width: usize) -> Page {
    let keys = &[("h l", "other tool"), ("Tab", "other node")];
    let nodes = app.session.raw_nodes();
    let node = if nodes.contains(&node) { Some(node) } else { nodes.first().copied() };
    let Some(node) = node else {
        return Page::placeholder("raw output", "no output yet", width);
    };
    let number = app.session.raw_of(node).count();
    let Some(raw) = app.session.raw_of(node).nth(which % number.max(1)) else { return Page::default() };
    let text = String::from_utf8_lossy(&raw.bytes);
    let lines =
        || text.strip_suffix('\n').unwrap_or(&text).split('\n').take(if text.is_empty() { 0 } else { usize::MAX });
    let total = lines().count();
    let mut page = PageBuilder::new(width);
    let head = Line::of(Tone::Accent, raw.tool)
        .and(Tone::Dim, format!("  {} of {number}", which % number.max(1) + 1))
        .and(Tone::Dim, format!("  {} old", span(context.now.since(raw.at))))
        .and(Tone::Dim, format!("  {}", count(total, "line")));
    page.verbatim(head);
    let mut rows = 0;
    for line in lines().filter(|line| context.matches(line)) {
        rows += 1 + put_folded(line, &mut page);
        if rows >= MAX_LINES {
            break;
        }
    }
    if raw.bytes.is_empty() {
        page.verbatim(Line::of(Tone::Dim, "empty output"));
    } else if rows == 0 {
        page.verbatim(Line::of(Tone::Dim, context.no_match()));
    }
    if rows >= MAX_LINES || raw.printed > raw.bytes.len() {
        let message = format!("cut here: full output has {} bytes", raw.printed);
        page.verbatim(Line::of(Tone::Warn, message));
    }
    Page {
        title: format!("raw output of {}{}", context.node_name(node), context.filter_suffix()),
        lines: page.into_lines(),
        fixed: 1,
        keys,
    }
}

/// Puts a line on the page, folded with `\` at the edge; returns the number of extra rows.
fn put_folded(line: &str, page: &mut PageBuilder) -> usize {
    let width = page.width().saturating_sub(1).max(1);
    let shown = visible(line, MAX_FOLDS * width);
    let mut rest = shown.as_str();
    for fold in 0..MAX_FOLDS {
        if columns(rest) <= page.width() || fold + 1 == MAX_FOLDS {
            page.verbatim(Line::plain(rest));
            return fold;
        }
        let (start, more) = crate::text::builder::split(rest, width);
        if start.is_empty() {
            page.verbatim(Line::plain(rest));
            return fold;
        }
        page.verbatim(Line::plain(padded(start, width)).and(Tone::Dim, "\\"));
        rest = more;
    }
    MAX_FOLDS
}

/// A line with control characters as `^X` and tabs as spaces, cut to about what is shown.
fn visible(line: &str, width: usize) -> String {
    let mut shown = String::new();
    for c in line.chars().take(4 * width + 4) {
        match c {
            '\t' => {
                let to = TAB - shown.chars().count() % TAB;
                shown.extend(core::iter::repeat_n(' ', to));
            }
            '\0'..='\x1f' | '\x7f' => {
                shown.push('^');
                shown.push(char::from((c as u32 as u8) ^ 0x40));
            }
            c => shown.push(c),
        }
    }
    shown
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_are_visible() {
        assert_eq!(visible("a\x1b[31m\tb\r\x7f\0", 80), "a^[[31m b^M^?^@");
    }
}
