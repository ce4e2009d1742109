//! The help: keys, from the table of commands, signs and terms.

use super::{Line, Page, PageBuilder, Tone, padded};
use crate::app::{COMMANDS, ClusterKind, Command, CommandEntry, HelpGroup, Key};

/// From this width on, the help has two columns.
const TWO_COLUMN_WIDTH: usize = 100;

/// The columns for the keys of a command.
const KEYS_WIDTH: usize = 12;

/// The signs, with their meaning.
const SIGNS: &[(&str, Tone, &str)] = &[
    ("●", Tone::Good, "OK; before a time: live data"),
    ("▲", Tone::Warn, "warning"),
    ("✗", Tone::Bad, "critical: service down, or data at risk"),
    ("·", Tone::Plain, "information"),
    ("?", Tone::Dim, "unknown"),
    ("↻", Tone::Accent, "in progress"),
    ("○", Tone::Dim, "stopped on purpose; before a time: no data"),
    ("◐", Tone::Warn, "data is late"),
    ("▸ ▾", Tone::Plain, "closed and open branch; ▸ at the left edge: selected row"),
    ("◆ ◈", Tone::Accent, "marked; marked and selected"),
    ("⇔", Tone::Plain, "Corosync link or DRBD connection"),
    ("⇒", Tone::Accent, "resync, from source to target"),
    ("▓ ░", Tone::Plain, "progress of a resync"),
    ("…", Tone::Plain, "cut off; details show the full text"),
    ("▁▃█", Tone::Plain, "latency of a link, newest at the right"),
];

/// Keys that work only on pages, or differently there.
const PAGE_KEYS: &[(&str, &str)] = &[
    ("Up Down", "scroll; all navigation keys scroll"),
    ("d", "per-node view: only differences, or all"),
    ("h l", "raw output: previous or next tool"),
    ("Tab", "raw output: next node (Shift-Tab: previous)"),
    ("/", "per-node view, events, logs, commands, raw output: filter"),
    ("Tab Enter", "palette: complete, run"),
    ("Esc q", "close the page"),
];

/// What the mouse does.
const MOUSE: &[(&str, &str)] = &[
    ("click", "focus a pane, select a row, press a key of the footer"),
    ("wheel", "move the selection, scroll a page"),
];

/// Terms that hatui uses everywhere.
const TERMS: &[(&str, &str)] = &[
    ("source", "the node that reported the data; v compares all nodes"),
    ("last update", "age of the data from a node: late after 3 s, old after 6 s"),
    ("since", "start of a state, by the clock of this machine"),
    ("unknown", "not reported by any node; never means no"),
];

/// The help page.
pub(super) fn page(source: &ClusterKind, read_only: bool, width: usize) -> Page {
    let demo = matches!(source, ClusterKind::Simulated(_));
    let mut page = PageBuilder::new(width);
    for group in HelpGroup::ALL {
        let entries: Vec<&CommandEntry> = COMMANDS
            .iter()
            .filter(|entry| entry.group == group && (demo || entry.command != Command::Faults))
            .filter(|_| group != HelpGroup::Act || !read_only)
            .collect();
        if entries.is_empty() {
            continue;
        }
        page.heading(group.word());
        if width >= TWO_COLUMN_WIDTH {
            side_by_side(&mut page, &entries);
        } else {
            for entry in entries {
                row(&mut page, Tone::Key, &keys(entry), entry.doc);
            }
        }
    }
    for (heading, rows) in [("On pages", PAGE_KEYS), ("Mouse", MOUSE)] {
        page.heading(heading);
        for (keys, doc) in rows {
            row(&mut page, Tone::Key, keys, doc);
        }
    }
    page.heading("Signs");
    for (sign, tone, doc) in SIGNS {
        row(&mut page, *tone, sign, doc);
    }
    page.heading("Terms");
    for (word, doc) in TERMS {
        row(&mut page, Tone::Accent, word, doc);
    }
    Page { title: "help".to_owned(), lines: page.into_lines(), fixed: 0, keys: &[] }
}

/// The keys of a command, as many as fit.
fn keys(entry: &CommandEntry) -> String {
    let mut labels = String::new();
    for label in entry.keys.iter().copied().map(Key::label) {
        if !labels.is_empty() && labels.len() + 1 + label.len() >= KEYS_WIDTH {
            break;
        }
        if !labels.is_empty() {
            labels.push(' ');
        }
        labels.push_str(&label);
    }
    labels
}

/// A key, sign or term with its explanation.
fn row(page: &mut PageBuilder, tone: Tone, what: &str, doc: &str) {
    page.hanging(Line::plain("  ").and(tone, padded(what, KEYS_WIDTH)), Line::plain(doc));
}

/// Two columns: the first half at the left, the second at the right.
fn side_by_side(page: &mut PageBuilder, entries: &[&CommandEntry]) {
    let half = page.width() / 2;
    let rows = entries.len().div_ceil(2);
    for at in 0..rows {
        let [left, right] = [entries.get(at), entries.get(at + rows)].map(|entry| {
            let mut side = PageBuilder::new(half - 2);
            if let Some(entry) = entry {
                row(&mut side, Tone::Key, &keys(entry), entry.doc);
            }
            side.into_lines()
        });
        for line in 0..left.len().max(right.len()) {
            let mut whole = left.get(line).cloned().unwrap_or_default();
            let room = half.saturating_sub(whole.columns());
            if let Some(other) = right.get(line) {
                whole = whole.then(" ".repeat(room)).joined(other.clone());
            }
            page.verbatim(whole);
        }
    }
}
