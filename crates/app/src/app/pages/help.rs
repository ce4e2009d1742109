//! The help: one screen with all that one must learn; below it all keys from the table of commands, signs and terms.

use std::collections::BTreeSet;

use crate::app::App;
use crate::app::command::{Command, CommandEntry, HelpGroup, KeyLabel, KeyPage};
use crate::app::screen::Overlay;
use crate::text::{Key, Line, Page, PageBuilder, PageContext, Tone, padded};

/// From this width on, the help has two columns.
const TWO_COLUMN_WIDTH: usize = 100;

/// The columns for the keys of a command.
const KEYS_WIDTH: usize = 13;

/// The signs, with their meaning.
const SIGNS: &[(&str, Tone, &str)] = &[
    ("●", Tone::Good, "OK"),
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
    ("…", Tone::Plain, "shortened; details show the full text"),
    ("▁▃█", Tone::Plain, "latency of a link, newest at the right"),
];

/// The keys that work only on pages, or differently there, in short.
pub fn page_keys() -> Vec<KeyLabel> {
    vec![
        KeyPage::Any.label(&[Command::Up, Command::Down], "scroll; all navigation keys scroll"),
        KeyPage::PerNode.label(&[Command::Differences], "per-node view: only differences, or all"),
        KeyPage::Raw.label(&[Command::PreviousTool, Command::NextTool], "raw output: previous or next tool"),
        KeyPage::Raw.label(&[Command::NextNode], "raw output: next node (Shift-Tab: previous)"),
        Command::Filter.label("help, per-node view, events, logs, commands, raw output: filter"),
        KeyPage::Palette.label(&[Command::Complete, Command::Open], "palette: complete, run"),
        KeyPage::Any.label(&[Command::Back, Command::Quit], "close the page"),
    ]
}

/// What the mouse does.
const MOUSE: &[(&str, &str)] = &[
    ("click", "press a key or a button, take a choice, open a tab, select a row"),
    ("wheel", "move the selection, scroll a page"),
    ("Shift-drag", "select text; or start hatui with --no-mouse"),
];

/// Terms that hatui uses everywhere.
const TERMS: &[(&str, &str)] = &[
    ("source", "the node that reported the data; v compares all nodes"),
    ("live", "the data from a node is less than 3 s old"),
    ("last update", "age of the data from a node: late after 3 s, old after 6 s"),
    ("spare", "the node where a service recovers if its own node is lost"),
    ("since", "start of a state, by the clock of this machine"),
    ("unknown", "not reported by any node; never means no"),
];

/// A key, sign or term with its explanation.
struct HelpRow {
    tone: Tone,
    name: String,
    doc: &'static str,
    /// The name of the command in the palette, by which a search finds it too.
    palette_word: &'static str,
}

impl HelpRow {
    fn new(tone: Tone, name: &str, doc: &'static str) -> Self {
        Self { tone, name: name.to_owned(), doc, palette_word: "" }
    }

    fn of_command(entry: &CommandEntry) -> Self {
        Self { tone: Tone::Key, name: keys(entry), doc: entry.doc, palette_word: entry.word }
    }

    fn matches(&self, context: &PageContext<'_>) -> bool {
        let joined = self.palette_word.replace('-', "");
        [self.name.as_str(), self.doc, self.palette_word, &joined].into_iter().any(|text| context.matches(text))
    }

    fn put(&self, page: &mut PageBuilder) {
        page.hanging(Line::plain("  ").and(self.tone, padded(&self.name, KEYS_WIDTH)), Line::plain(self.doc));
    }
}

/// Rows under a heading.
struct HelpSection {
    heading: String,
    rows: Vec<HelpRow>,
    /// Whether the rows are short enough for two columns.
    has_short_rows: bool,
}

impl HelpSection {
    fn of_keys(heading: &str, keys: Vec<KeyLabel>) -> Self {
        Self { heading: heading.to_owned(), rows: key_rows(keys), has_short_rows: false }
    }
}

/// The help page.
pub(super) fn page(app: &App, context: &PageContext<'_>, width: usize) -> Page {
    let mut page = PageBuilder::new(width);
    let mut found = BTreeSet::new();
    for mut section in sections(app) {
        // A search lists each row once, and the name of a section finds all its rows.
        if !context.filter.is_empty() && !section.heading.eq_ignore_ascii_case(context.filter) {
            section.rows.retain(|row| row.matches(context) && found.insert(row.doc));
        }
        if section.rows.is_empty() {
            continue;
        }
        page.heading(&section.heading);
        if section.has_short_rows && width >= TWO_COLUMN_WIDTH {
            side_by_side(&mut page, &section.rows);
        } else {
            for row in &section.rows {
                row.put(&mut page);
            }
        }
    }
    let mut lines = page.into_lines();
    if lines.is_empty() {
        lines = Page::placeholder("", &context.no_match(), width).lines;
    }
    Page { title: format!("help{}", context.filter_suffix()), lines, fixed: 0, keys: &[("/", "search")] }
}

fn sections(app: &App) -> Vec<HelpSection> {
    let mut sections = first_screen(app);
    sections.insert(1, HelpSection::of_keys("This page", current_keys(app)));
    for group in HelpGroup::ALL {
        let entries = KeyPage::Any.entries().iter().filter(|entry| entry.group == group && is_listed(app, entry));
        let rows = match group {
            HelpGroup::Page => key_rows(page_keys()),
            _ => entries.map(HelpRow::of_command).collect(),
        };
        sections.push(HelpSection { heading: group.word().to_owned(), rows, has_short_rows: group != HelpGroup::Page });
    }
    for (heading, rows) in [
        ("Mouse", rows_of(Tone::Key, MOUSE)),
        ("Signs", SIGNS.iter().map(|(sign, tone, doc)| HelpRow::new(*tone, sign, doc)).collect()),
        ("Terms", rows_of(Tone::Accent, TERMS)),
    ] {
        sections.push(HelpSection { heading: heading.to_owned(), rows, has_short_rows: false });
    }
    sections
}

fn is_listed(app: &App, entry: &CommandEntry) -> bool {
    (app.has_faults() || entry.command != Command::Faults)
        && !(entry.command.changes_cluster() && app.session.is_read_only())
}

fn rows_of(tone: Tone, table: &[(&str, &'static str)]) -> Vec<HelpRow> {
    table.iter().map(|(name, doc)| HelpRow::new(tone, name, doc)).collect()
}

fn key_rows(keys: Vec<KeyLabel>) -> Vec<HelpRow> {
    keys.into_iter().map(|key| HelpRow::new(Tone::Key, &key.keys, key.label)).collect()
}

/// It fits into a terminal of 80 columns and 24 rows.
fn first_screen(app: &App) -> Vec<HelpSection> {
    use Command::{
        Back, Down, Failover, Fence, Menu, NextPane, NextTab, Palette, PreviousTab, Promote, Standby, Undo, Up,
    };

    let basics = vec![
        KeyPage::Any.label(&[PreviousTab, NextTab], "switch tabs; or press the letter of a tab, or click it"),
        KeyPage::Any.label(&[Up, Down, NextPane], "select a row; Tab goes to the next pane"),
        Menu.label("open the menu: every action and its key"),
        Back.label("go back, or cancel"),
    ];
    let daily = [Failover, Promote, Standby, Fence, Undo, Palette].into_iter().filter_map(Command::entry);
    let daily = daily.filter(|entry| is_listed(app, entry)).map(|entry| entry.command.label(entry.doc));
    let rest = vec![Down.label("scroll for all keys, signs and terms"), Command::Filter.label("search them")];

    vec![
        HelpSection::of_keys("Four things are enough", basics),
        HelpSection::of_keys("Shortcuts: each change shows a preview and asks first", daily.collect()),
        HelpSection::of_keys("More help", rest),
    ]
}

/// The keys of the page below the help.
fn current_keys(app: &App) -> Vec<KeyLabel> {
    let below = app.screen().overlays.iter().take_while(|overlay| !matches!(overlay, Overlay::Help { .. }));
    match below.last().and_then(Overlay::key_page) {
        Some(KeyPage::Configuration) => [KeyPage::Configuration.help(), KeyPage::Form.help()].concat(),
        page => page.map_or_default(KeyPage::help),
    }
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

/// Two columns: the first half at the left, the second at the right.
fn side_by_side(page: &mut PageBuilder, entries: &[HelpRow]) {
    let half = page.width() / 2;
    let rows = entries.len().div_ceil(2);
    for at in 0..rows {
        let [left, right] = [entries.get(at), entries.get(at + rows)].map(|entry| {
            let mut side = PageBuilder::new(half - 2);
            if let Some(entry) = entry {
                entry.put(&mut side);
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
