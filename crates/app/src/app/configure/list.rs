//! A page that lists the configuration, or a part of it: its selected row, its search, its visible lines.

use super::view::ViewDetails;
use super::{ConfigView, PageSize, ViewInput};
use crate::app::event::{Hit, LineHit};
use crate::model::tools::listing::EntryKey;
use crate::pages::config_listing::ConfigListing;
use crate::pages::config_rows::{ConfigRow, RowSelection, RowTarget};
use crate::text::{Key, Line, LineEdit, Tone};

/// The column of the cursor.
const GUTTER: usize = 1;

/// It stands between an outline and the details.
const DIVIDER: &str = " │ ";

/// The rows that stay visible above and below the selected one.
const CONTEXT_ROWS: usize = 3;

#[derive(Default)]
pub(super) struct ListPage {
    pub(super) selection: RowSelection,
    rows: Vec<ConfigRow>,
    cursor: usize,
    /// The first row that was visible after the last key.
    top: usize,
    /// The search, while it is typed.
    pub(super) input: Option<LineEdit>,
    /// The entry to select as soon as there are rows.
    wanted: Option<String>,
}

impl ListPage {
    pub(super) fn new(names: Vec<String>, selected: Option<String>) -> Self {
        let wanted = selected.or_else(|| names.first().cloned());
        Self { selection: RowSelection::of(names), wanted, ..Self::default() }
    }

    pub(super) fn target(&self) -> Option<&RowTarget> {
        self.rows.get(self.cursor)?.target.as_ref()
    }

    /// Lists the rows again. The selection stays on its value, or else on its entry, or else at its place.
    pub(super) fn fill(&mut self, listing: &ConfigListing) {
        let before = self.target().cloned();
        self.rows = listing.rows(&self.selection);
        let wanted = self.wanted.take().and_then(|id| self.first_row(|target| target.entry.id == id.as_str()));
        let same = before.and_then(|before| {
            let in_place = self.target().filter(|target| target.is_place_of(&before)).map(|_| self.cursor);
            in_place
                .or_else(|| self.first_row(|target| target.is_place_of(&before)))
                .or_else(|| self.first_row(|target| target.entry == before.entry))
        });
        self.top = wanted.unwrap_or(self.top);
        self.cursor = wanted.or(same).unwrap_or(self.cursor);
        self.move_by(0);
    }

    /// Lists a changed configuration. If the last entry that a search found is deleted, the search ends at its neighbour.
    pub(super) fn follow(&mut self, old: Option<&ConfigListing>, new: &ConfigListing) {
        let deleted = self.target().map(|target| target.entry.clone()).filter(|entry| new.entry(entry).is_none());
        self.fill(new);
        if self.target().is_some() || self.input.is_some() || !self.selection.names.is_empty() {
            return;
        }
        let Some(old) = old else { return };
        let Some(place) = old.entries.iter().position(|entry| Some(&entry.key) == deleted.as_ref()) else { return };
        let mut nearest = old.entries[place..].iter().chain(old.entries[..place].iter().rev());
        if let Some(neighbour) = nearest.find(|entry| new.entry(&entry.key).is_some()) {
            self.reveal(&neighbour.key, new);
        }
    }

    /// Selects an entry. If the page leaves it out, the page lists everything from now on.
    pub(super) fn reveal(&mut self, entry: &EntryKey, listing: &ConfigListing) {
        if self.first_row(|target| target.entry == *entry).is_none() {
            self.selection = RowSelection::of(Vec::new());
        }
        self.wanted = Some(entry.id.to_string());
        self.fill(listing);
    }

    fn first_row(&self, is_wanted: impl Fn(&RowTarget) -> bool) -> Option<usize> {
        self.rows.iter().position(|row| row.target.as_ref().is_some_and(&is_wanted))
    }

    /// Moves to the nearest row that can be selected.
    pub(super) fn move_by(&mut self, delta: isize) {
        let aim = self.cursor.saturating_add_signed(delta).min(self.rows.len().saturating_sub(1));
        let above = self.rows.iter().take(aim + 1).rposition(|row| row.target.is_some());
        let below = self.rows.iter().skip(aim).position(|row| row.target.is_some()).map(|offset| aim + offset);
        self.cursor = if delta < 0 { above.or(below) } else { below.or(above) }.unwrap_or(0);
    }

    /// Selects a row. Returns whether it was selected already.
    pub(super) fn point_at(&mut self, row: usize) -> bool {
        let was_selected = self.cursor == row;
        self.move_by(row.cast_signed() - self.cursor.cast_signed());
        was_selected
    }

    /// Moves to the next or previous section, and wraps around.
    pub(super) fn move_by_section(&mut self, step: isize) {
        let pairs = self.rows.iter().zip(self.rows.iter().enumerate().skip(1));
        let starts = pairs.filter(|(above, (_, row))| above.is_heading && row.target.is_some());
        let starts: Vec<usize> = starts.map(|(_, (index, _))| index).collect();
        let next = if step < 0 {
            starts.iter().rfind(|start| **start < self.cursor).or(starts.last())
        } else {
            starts.iter().find(|start| **start > self.cursor).or(starts.first())
        };
        self.cursor = next.copied().unwrap_or(self.cursor);
        self.top = self.cursor;
    }

    /// Handles a key of the search, which applies while it is typed.
    pub(super) fn type_search(&mut self, key: Key, listing: Option<&ConfigListing>) {
        let Some(line) = &mut self.input else { return };
        line.press(key);
        let search = if key == Key::Esc { "" } else { line.text().trim() };
        if search != self.selection.search {
            search.clone_into(&mut self.selection.search);
            if let Some(listing) = listing {
                self.fill(listing);
            }
            self.cursor = self.best_match().unwrap_or(self.cursor);
        }
        match key {
            Key::Enter | Key::Esc => self.input = None,
            Key::Up => self.move_by(-1),
            Key::Down => self.move_by(1),
            _ => {}
        }
    }

    /// The row that the last word of the search means: the entry with that id, and not the group that names it.
    fn best_match(&self) -> Option<usize> {
        let word = self.selection.search.split_whitespace().last()?.to_lowercase();
        self.first_row(|target| target.entry.id.to_lowercase() == word)
            .or_else(|| self.first_row(|target| target.entry.id.to_lowercase().contains(&word)))
            .or_else(|| self.rows.iter().position(|row| row.target.is_some() && row.searchable_text().contains(&word)))
    }

    fn lines_of(&self, row: &ConfigRow, size: PageSize) -> Vec<Line> {
        if self.selection.hides_values() {
            row.short_lines(outline_width(size).saturating_sub(GUTTER))
        } else {
            row.lines(size.width.saturating_sub(GUTTER))
        }
    }

    /// The details of the selected entry, if the list is an outline. They begin in this row of the view.
    pub(super) fn details(&self, listing: &ConfigListing, row: usize, size: PageSize) -> Option<ViewDetails> {
        let entry = listing.entry(&self.target().filter(|_| self.selection.hides_values())?.entry)?;
        let column = outline_width(size);
        let width = size.width.saturating_sub(column + DIVIDER.chars().count());

        let rows = listing.detail_rows(entry);
        let mut lines: Vec<Line> = rows.iter().flat_map(|row| row.lines(width)).take(size.height + 1).collect();
        if lines.len() > size.height {
            lines.truncate(size.height.saturating_sub(1));
            lines.push(Line::of(Tone::Dim, "Enter shows the rest"));
        }
        lines.resize(size.height, Line::default());

        let lines = lines.into_iter().map(|line| Line::of(Tone::Dim, DIVIDER).joined(line)).collect();
        Some(ViewDetails { row, column, lines })
    }

    /// The first row from which all rows up to `last` fit on the page.
    fn top_for(&self, last: usize, size: PageSize) -> usize {
        let height = size.height.saturating_sub(usize::from(self.input.is_some()));
        let mut used = 0;
        let too_many = self.rows.iter().take(last + 1).rposition(|row| {
            used += self.lines_of(row, size).len();
            used > height
        });
        too_many.map_or(0, |index| index + 1)
    }

    fn visible_top(&self, size: PageSize) -> usize {
        let is_first = self.first_row(|_| true) == Some(self.cursor);
        let highest = if is_first { 0 } else { self.cursor.saturating_sub(CONTEXT_ROWS) };
        let is_last = self.rows.iter().skip(self.cursor + 1).all(|row| row.target.is_none());
        let at_end = self.top_for(self.rows.len(), size);
        let lowest = if is_last { at_end } else { self.top_for(self.cursor + CONTEXT_ROWS, size) };
        self.top.min(highest).min(at_end).max(lowest).min(self.cursor)
    }

    pub(super) fn keep_scroll(&mut self, size: PageSize) {
        self.top = self.visible_top(size);
    }

    pub(super) fn title(&self) -> String {
        let RowSelection { names, search, .. } = &self.selection;
        let part = if names.is_empty() { String::new() } else { format!(": {}", names.join(", ")) };
        let search = if search.is_empty() { String::new() } else { format!(", search \"{search}\"") };
        format!("configuration{part}{search}")
    }

    pub(super) fn all_lines(&self, listing: &ConfigListing, width: usize) -> Vec<Line> {
        listing
            .rows(&RowSelection { is_outline: false, ..self.selection.clone() })
            .iter()
            .flat_map(|row| row.lines(width))
            .collect()
    }

    /// Adds the visible lines to a view.
    pub(super) fn put(&self, view: &mut ConfigView, size: PageSize) {
        let end = view.lines.len() + size.height;
        if let Some(line) = &self.input {
            view.input = Some(ViewInput { row: view.lines.len(), column: 3, line: line.clone() });
            view.lines.push(Line::of(Tone::Key, " /"));
        }
        for (index, row) in self.rows.iter().enumerate().skip(self.visible_top(size)) {
            if view.lines.len() >= end {
                break;
            }
            let lines = self.lines_of(row, size);
            let is_selected = index == self.cursor && row.target.is_some();
            if is_selected {
                view.selected = view.lines.len()..view.lines.len() + lines.len();
            }
            for (number, line) in lines.into_iter().enumerate() {
                view.hits.extend(row.target.is_some().then(|| LineHit::whole(view.lines.len(), Hit::Entry(index))));
                view.lines
                    .push(Line::of(Tone::Accent, if is_selected && number == 0 { "▸" } else { " " }).joined(line));
            }
        }
        if self.top_for(self.rows.len(), size) > 0 {
            view.place = format!("row {} of {}", self.cursor + 1, self.rows.len());
        }
    }
}

fn outline_width(size: PageSize) -> usize {
    size.width * 9 / 20
}

impl RowTarget {
    /// Whether both are the same entry or value, whatever its text is now.
    pub(super) fn is_place_of(&self, other: &Self) -> bool {
        let [own, others] = [self, other].map(|target| target.value.as_ref().map(|value| [&value.id, &value.name]));
        self.entry == other.entry && own == others
    }
}
