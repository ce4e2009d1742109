//! Navigation: focus, selection, branches, scrolling.

use super::App;
use super::command::Command;
use super::filter_text::search_text;
use super::folding::Folding;
use super::screen::Overlay;
use super::subject::{self, Pane, Row, Subject};
use crate::model::tools::pacemaker::tree::Branch;

/// The rows that page up and page down move by.
const PAGE: usize = 10;

/// The rows that a command moves by, negative for up, with pages of this many rows; `None`: it does not move.
pub(super) fn delta(command: Command, page: usize) -> Option<isize> {
    Some(match command {
        Command::Up => -1,
        Command::Down => 1,
        Command::PageUp => -page.cast_signed(),
        Command::PageDown => page.cast_signed(),
        Command::First => isize::MIN / 2,
        Command::Last => isize::MAX / 2,
        _ => return None,
    })
}

impl App {
    /// The rows of a pane that match the filter, with their parents.
    pub fn rows(&self, pane: Pane) -> Vec<Row> {
        let screen = self.screen();
        let mut rows = self.unfiltered_rows(pane);
        if !screen.filter.is_empty() {
            // Parents of a match stay, to show where it belongs.
            let mut below = 0;
            rows.reverse();
            rows.retain(|row| {
                let keep = row.depth < below || self.matches(row);
                if keep {
                    below = row.depth;
                }
                keep
            });
            rows.reverse();
        }
        rows
    }

    pub(super) fn unfiltered_rows(&self, pane: Pane) -> Vec<Row> {
        subject::rows(self.cluster(), pane, Folding { screen: self.screen(), choices: &self.folds })
    }

    /// Whether a row matches the filter.
    fn matches(&self, row: &Row) -> bool {
        let text = search_text(self.cluster(), &row.subject).unwrap_or_default();
        text.to_lowercase().contains(&self.screen().filter.to_lowercase())
    }

    /// The index of the selected row of a pane; `None`: the pane is empty.
    pub fn selected_row(&self, pane: Pane, rows: &[Row]) -> Option<usize> {
        let wanted = self.screen().selected.get(&pane);
        (!rows.is_empty()).then(|| wanted.and_then(|wanted| index_of(rows, wanted)).unwrap_or(0))
    }

    /// The selection of the focused pane.
    pub fn selected(&self) -> Option<Subject> {
        let screen = self.screen();
        // Called for each key of the footer, in each frame: while no row is hidden, the search through all rows is not needed.
        if let Some(Subject::Resource(path)) = screen.selected.get(&screen.focus)
            && screen.focus == Pane::Resources
            && screen.filter.is_empty()
            && screen.closed.is_empty()
            && let Some(status) = self.cluster().state().status.as_deref()
            && Branch::at(&status.resources, &path.place).is_some_and(|branch| *branch.id() == path.id)
        {
            return Some(Subject::Resource(path.clone()));
        }
        let rows = self.rows(screen.focus);
        let at = self.selected_row(screen.focus, &rows)?;
        rows.into_iter().nth(at).map(|row| row.subject)
    }

    pub(super) fn focus_next(&mut self, step: isize) {
        let at = Pane::ALL.iter().position(|pane| *pane == self.screen().focus).unwrap_or(0);
        let next = at.cast_signed().saturating_add(step).rem_euclid(Pane::ALL.len().cast_signed());
        if let Some(pane) = Pane::ALL.get(next.cast_unsigned()) {
            self.screen.focus = *pane;
        }
    }

    /// Scrolls the page on top, or moves the selection.
    pub(super) fn step(&mut self, command: Command) {
        let range = self.scroll_range();
        if let Some(delta) = delta(command, PAGE.min(range.height))
            && !self.scroll_overlay(delta, range.last)
        {
            self.move_selection(self.screen().focus, delta);
        }
    }

    /// Scrolls the page on top, at most to the position `last`; `false`: there is none.
    pub(super) fn scroll_overlay(&mut self, delta: isize, last: usize) -> bool {
        let Some(scroll) = self.screen.overlays.last_mut().and_then(Overlay::scroll_mut) else { return false };
        *scroll = (*scroll).min(last).saturating_add_signed(delta).min(last);
        self.keep_logs_at_end(last);
        true
    }

    pub(super) fn move_selection(&mut self, pane: Pane, delta: isize) {
        let rows = self.rows(pane);
        let Some(at) = self.selected_row(pane, &rows) else { return };
        self.select(pane, rows.get(at.saturating_add_signed(delta).min(rows.len() - 1)));
    }

    pub(super) fn select(&mut self, pane: Pane, row: Option<&Row>) {
        if let Some(row) = row {
            self.screen.selected.insert(pane, row.subject.clone());
        }
    }

    /// Selects the next or previous row that matches the filter; wraps around.
    pub(super) fn match_step(&mut self, forward: bool) {
        if self.screen().filter.is_empty() {
            return self.session.context.notify("no filter set (press /)");
        }
        let pane = self.screen().focus;
        let rows = self.rows(pane);
        let Some(at) = self.selected_row(pane, &rows) else { return };
        let (before, after) = rows.split_at(at + usize::from(forward));
        let mut wrapped = after.iter().chain(before);
        let hit = if forward { wrapped.find(|row| self.matches(row)) } else { wrapped.rfind(|row| self.matches(row)) };
        self.select(pane, hit);
    }

    /// Opens or closes the selected branch; closing a row without a branch selects its parent.
    pub(super) fn fold(&mut self, open: bool) {
        let pane = self.screen().focus;
        let rows = self.rows(pane);
        let Some(at) = self.selected_row(pane, &rows) else { return };
        let Some(row) = rows.get(at) else { return };
        match (&row.subject, row.open, open) {
            (Subject::Resource(path), Some(_), true) => {
                self.screen.closed.remove(path);
                self.folds.insert(row.subject.clone(), true);
            }
            (Subject::Finding(_), Some(_), _) => {
                self.folds.insert(row.subject.clone(), open);
            }
            (Subject::Resource(path), Some(true), false) => {
                self.screen.closed.insert(path.clone());
            }
            (_, _, false) => self.select(pane, rows.iter().take(at).rfind(|above| above.depth < row.depth)),
            (_, None, true) => self.session.context.notify("nothing to open here: Enter shows the details, L the logs"),
            _ => {}
        }
    }
}

/// The index of a subject; a resource that moved in the tree is found by its id.
fn index_of(rows: &[Row], wanted: &Subject) -> Option<usize> {
    rows.iter().position(|row| row.subject == *wanted).or_else(|| {
        let Subject::Resource(wanted) = wanted else { return None };
        rows.iter().position(|row| matches!(&row.subject, Subject::Resource(path) if path.id == wanted.id))
    })
}
