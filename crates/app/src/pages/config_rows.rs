//! The rows of the page, and of `hatui config`.
//!
//! ```text
//! Resources
//!   group web  web-ip, web-server
//!     web-ip  ocf:heartbeat:IPaddr2
//!       parameter  ip = 192.168.122.230
//! ```

use super::config_listing::ConfigListing;
use crate::model::Text;
use crate::model::tools::listing::{
    ConfigEntry, ConfigHeading, ConfigKind, ConfigValue, EntryKey, NeedDirection, NeedRow, ValueForce, ValueKind,
};
use crate::model::units::{count, joined};
use crate::text::{Line, PageBuilder, Tone};

/// The deepest level of a tree that is drawn further to the right. Deeper rows give their level as a number.
const DEEPEST_BRANCH: usize = 10;

/// One row, which can take several lines.
#[derive(Clone, Default)]
pub struct ConfigRow {
    /// The body is wrapped beside it.
    start: Line,
    body: Line,
    /// `None`: the row cannot be selected.
    pub(crate) target: Option<RowTarget>,
    pub(crate) is_heading: bool,
}

/// What the keys act on.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct RowTarget {
    pub(crate) entry: EntryKey,
    pub(crate) value: Option<ConfigValue>,
}

/// Which rows are listed.
#[derive(Clone, Default)]
pub struct RowSelection {
    /// Ids and sections; none: everything.
    pub names: Vec<String>,
    /// Each of its words must occur in an entry, or in a value or its entry.
    pub search: String,
    /// Whether values are left out while there is no search.
    pub is_outline: bool,
}

impl RowSelection {
    /// The whole configuration begins as an outline.
    pub(crate) fn of(names: Vec<String>) -> Self {
        Self { is_outline: names.is_empty(), names, search: String::new() }
    }

    pub(crate) fn hides_values(&self) -> bool {
        self.is_outline && self.search.is_empty()
    }
}

impl ConfigRow {
    fn note(tone: Tone, text: impl Into<String>) -> Self {
        Self { body: Line::of(tone, text), ..Self::default() }
    }

    pub fn lines(&self, width: usize) -> Vec<Line> {
        let mut page = PageBuilder::new(width);
        if self.start.columns() <= width / 2 {
            page.hanging(self.start.clone(), self.body.clone());
            return page.into_lines();
        }
        let whole = self.start.clone().joined(self.body.clone());
        if whole.columns() <= width {
            page.verbatim(whole);
        } else {
            let indent = self.start.text().chars().take_while(|c| *c == ' ').count();
            page.item(indent, self.start.clone());
            if !self.body.text().is_empty() {
                page.hanging(Line::plain(" ".repeat(indent + 4)), self.body.clone());
            }
        }
        page.into_lines()
    }

    /// The row on one line. The details beside it have what does not fit.
    pub(crate) fn short_lines(&self, width: usize) -> Vec<Line> {
        if self.target.is_none() {
            return self.lines(width);
        }

        let whole = self.start.clone().joined(self.body.clone());
        let has_name = self.target.as_ref().is_some_and(|target| !is_sentence(target.entry.kind));
        let mut page = PageBuilder::new(width);
        page.verbatim(match whole {
            _ if whole.columns() <= width => whole,
            _ if has_name => self.start.clone(),
            _ => indent(0).joined(Line(self.body.0.iter().take(1).cloned().collect())),
        });
        page.into_lines()
    }

    pub(crate) fn searchable_text(&self) -> String {
        (self.start.text() + &self.body.text()).replace(" = ", "=").to_lowercase()
    }
}

impl ConfigListing {
    pub fn rows(&self, selection: &RowSelection) -> Vec<ConfigRow> {
        let search = selection.search.to_lowercase();
        let mut list =
            RowList { listing: self, search, is_outline: selection.hides_values(), heading: None, rows: Vec::new() };
        if let Some(denied) = &self.denied {
            list.rows.push(ConfigRow::note(Tone::Warn, format!("not read: {}", denied.names.join(", "))));
            list.rows.push(ConfigRow::note(Tone::Dim, denied.why.as_str()));
        }
        if selection.names.is_empty() {
            list.put_sections(&self.entries.iter().collect::<Vec<_>>());
            list.put_comments();
        }
        for name in &selection.names {
            list.put_named(name);
        }
        if list.rows.is_empty() && !selection.search.is_empty() {
            list.rows.push(ConfigRow::note(Tone::Dim, format!("no match for \"{}\"", selection.search)));
        }
        list.rows
    }

    /// The details of an entry for a narrow column: its values under the heading of their kind, then its relations.
    pub(crate) fn detail_rows(&self, entry: &ConfigEntry) -> Vec<ConfigRow> {
        let mut list =
            RowList { listing: self, search: String::new(), is_outline: false, heading: None, rows: Vec::new() };
        list.put(ConfigRow::note(Tone::Title, entry.key.title()));
        list.rows.extend((!entry.summary.is_empty()).then(|| ConfigRow::note(Tone::Plain, entry.summary.as_str())));

        let mut kind = None;
        for value in &entry.values {
            if kind.replace(value.kind) != Some(value.kind) {
                list.heading = Some(heading_of(value.kind));
            }
            list.put(ConfigRow { start: indent(0), ..value_row(entry, value, 0) });
        }

        list.put_relations(entry);
        list.rows
    }
}

struct RowList<'l> {
    listing: &'l ConfigListing,
    search: String,
    is_outline: bool,
    /// The heading of the next row. One without rows is left out.
    heading: Option<&'static str>,
    rows: Vec<ConfigRow>,
}

impl RowList<'_> {
    fn matches(&self, rows: &[&ConfigRow]) -> bool {
        self.search.split_whitespace().all(|word| rows.iter().any(|row| row.searchable_text().contains(word)))
    }

    fn put(&mut self, row: ConfigRow) {
        if let Some(heading) = self.heading.take() {
            if !self.rows.is_empty() {
                self.rows.push(ConfigRow::default());
            }
            self.rows.push(ConfigRow { is_heading: true, ..ConfigRow::note(Tone::Title, heading) });
        }
        self.rows.push(row);
    }

    fn put_if_found(&mut self, row: ConfigRow) {
        if self.matches(&[&row]) {
            self.put(row);
        }
    }

    fn put_comments(&mut self) {
        let comments = self.listing.document.configuration().comment_count();
        if comments > 0 {
            self.heading = Some("Comments");
            self.put_absence(&format!("{} not shown: comments can contain secrets", count(comments, "XML comment")));
        }
    }

    fn put_absence(&mut self, text: &str) {
        self.put_if_found(ConfigRow { start: indent(0), ..ConfigRow::note(Tone::Dim, text) });
    }

    fn put_named(&mut self, name: &str) {
        let listing = self.listing;
        self.rows.extend(listing.unknown(name).map(|error| ConfigRow::note(Tone::Warn, error)));
        match listing.section(name).as_deref() {
            Some([]) if listing.denied.is_none() => self.rows.push(ConfigRow::note(Tone::Dim, format!("{name}: none"))),
            entries => self.put_sections(entries.unwrap_or_default()),
        }
        for entry in listing.named(name) {
            self.put_details(entry);
        }
    }

    fn put_sections(&mut self, entries: &[&ConfigEntry]) {
        for heading in ConfigHeading::ALL {
            self.heading = Some(heading.title());
            for entry in entries.iter().filter(|entry| entry.heading == heading) {
                self.put_entry(entry, entry.own_values());
            }
        }
    }

    /// Puts an entry with all its values if the search finds it, or else with those that the search finds.
    fn put_entry<'v>(&mut self, entry: &ConfigEntry, values: impl Iterator<Item = &'v ConfigValue>) {
        // A search leaves out the groups, so that an indented member would seem to belong to the entry above it.
        let depth = if self.search.is_empty() { entry.depth } else { 0 };
        let head = entry_row(entry, depth);
        let is_found = self.matches(&[&head]);
        let values = values.map(|value| value_row(entry, value, depth + 1));
        let values: Vec<_> =
            values.filter(|row| if is_found { !self.is_outline } else { self.matches(&[row, &head]) }).collect();
        if is_found || !values.is_empty() {
            self.put(head);
            self.rows.extend(values);
        }
    }

    fn put_details(&mut self, entry: &ConfigEntry) {
        let listing = self.listing;
        self.heading = Some(entry.heading.title());
        let outer: Vec<_> = listing.outer(entry).collect();
        outer.into_iter().rev().for_each(|outer| self.put_entry(outer, core::iter::empty()));
        self.put_entry(entry, entry.values.iter());
        for member in listing.with_members(entry).skip(1) {
            self.put_entry(member, member.own_values());
        }
        self.put_relations(entry);
    }

    fn put_relations(&mut self, entry: &ConfigEntry) {
        let listing = self.listing;
        if entry.key.kind.is_resource() {
            self.put_tree("Needs", &listing.graph(NeedDirection::Needs).tree(&entry.key.id));
            self.put_tree("Needed by", &listing.graph(NeedDirection::NeededBy).tree(&entry.key.id));
        }
        self.heading = Some("Named in");
        listing.referring(entry).into_iter().for_each(|other| self.put_if_found(entry_row(other, 0)));
        self.heading = Some("Refers to");
        for other in listing.entries.iter().filter(|other| entry.references.contains(&other.key.id)) {
            self.put_if_found(entry_row(other, 0));
        }
    }

    fn put_tree(&mut self, heading: &'static str, tree: &[NeedRow<'_>]) {
        self.heading = Some(heading);
        if tree.is_empty() {
            self.put_absence("no other resource");
        }
        let mut trunks = Vec::new();
        for branch in tree {
            trunks.truncate(branch.depth);
            let drawn: String = trunks.iter().take(DEEPEST_BRANCH).copied().collect();
            let twig = match branch.depth {
                depth if depth > DEEPEST_BRANCH => format!("{}. ", depth + 1),
                _ if branch.is_last => "└ ".to_owned(),
                _ => "├ ".to_owned(),
            };
            trunks.push(if branch.is_last { "  " } else { "│ " });
            let start = indent(0).and(Tone::Dim, drawn + &twig).and(Tone::Accent, branch.id.as_str()).then("  ");
            let target = self.listing.resource(branch.id).map(RowTarget::of);
            self.put_if_found(ConfigRow { start, body: reasons(branch), target, is_heading: false });
        }
    }
}

impl RowTarget {
    pub(crate) fn of(entry: &ConfigEntry) -> Self {
        Self { entry: entry.key.clone(), value: None }
    }
}

fn indent(depth: usize) -> Line {
    Line::plain("  ".repeat(depth + 1))
}

/// Tools give constraints long ids, which say less than their sentences.
fn is_sentence(kind: ConfigKind) -> bool {
    kind.is_constraint() || kind == ConfigKind::FenceLevel
}

fn heading_of(kind: ValueKind) -> &'static str {
    match kind {
        ValueKind::Parameter => "Parameters",
        ValueKind::Meta => "Meta attributes",
        ValueKind::Operation => "Operations",
        ValueKind::Utilization => "Utilization",
        _ => "Values",
    }
}

fn entry_row(entry: &ConfigEntry, depth: usize) -> ConfigRow {
    let EntryKey { kind, id } = &entry.key;
    let is_sentence = is_sentence(*kind);
    let name = match kind {
        _ if kind.is_single() => Line::of(Tone::Accent, kind.word()),
        _ if is_sentence => Line::of(Tone::Accent, format!("{kind:<10}")),
        ConfigKind::Primitive | ConfigKind::FenceDevice | ConfigKind::Node => Line::of(Tone::Accent, id.as_str()),
        _ => Line::of(Tone::Dim, format!("{kind} ")).and(Tone::Accent, id.as_str()),
    };
    let mut body = Line::plain(entry.summary.as_str());
    if is_sentence {
        body = body.and(Tone::Dim, format!(" [{id}]"));
    }
    if let Some(force) = &entry.force {
        body = body.and(Tone::Dim, format!(" [{}]", force.description()));
    }
    ConfigRow {
        start: indent(depth).joined(name).then("  "),
        body,
        target: Some(RowTarget::of(entry)),
        is_heading: false,
    }
}

fn value_row(entry: &ConfigEntry, value: &ConfigValue, depth: usize) -> ConfigRow {
    let start = match value.kind {
        ValueKind::Part => indent(depth),
        ValueKind::Property | ValueKind::Meta if entry.key.kind.is_single() => indent(depth),
        kind => indent(depth).and(Tone::Dim, format!("{kind:<11} ")),
    };
    let is_unused = matches!(value.force, ValueForce::NotInForce(_));
    let tone = if is_unused { Tone::Dim } else { Tone::Plain };
    let mut body = Line::of(tone, value.name.as_str())
        .and(Tone::Dim, value.separator())
        .and(if value.text.is_some() { tone } else { Tone::Dim }, value.shown());
    let mut remarks = Vec::new();
    remarks.extend(value.inherited_from.as_ref().map(|source| format!("from {}", source.title())));
    remarks.extend(value.shared_with.as_ref().map(|source| format!("shared with {}", source.title())));
    remarks.extend(value.condition.as_ref().map(|condition| format!("if {condition}")));
    remarks.extend(value.score.as_ref().map(|score| format!("score {score}")));
    if value.condition.is_some() || value.force != ValueForce::InForce {
        remarks.push(value.force.description());
    }
    if !remarks.is_empty() {
        // To override an inherited value is ordinary, and needs no attention.
        let tone = if is_unused && value.inherited_from.is_none() { Tone::Warn } else { Tone::Dim };
        body = body.and(tone, format!(" [{}]", remarks.join("; ")));
    }
    let target = RowTarget { entry: entry.key.clone(), value: Some(value.clone()) };
    ConfigRow { start, body, target: Some(target), is_heading: false }
}

fn reasons(branch: &NeedRow<'_>) -> Line {
    let mut reasons: Vec<&str> = branch.needs.iter().map(|need| need.reason.as_str()).collect();
    let mut sources: Vec<&Text> = branch.needs.iter().map(|need| &need.source).collect();
    reasons.dedup();
    sources.dedup();
    let repeated = if branch.is_repeated { "; see above" } else { "" };
    Line::plain(reasons.join(", ")).and(Tone::Dim, format!(" [{}{repeated}]", joined(sources, ", ")))
}
