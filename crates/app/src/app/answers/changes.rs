//! The page of one's own changes.

use crate::app::App;
use crate::app::command::Command;
use crate::app::navigate::delta;
use crate::app::screen::Overlay;
use crate::pages::changes::ROW_HEIGHT;

/// The changes that page up and page down move by.
const PAGE: usize = 5;

impl App {
    /// Keeps the rows up to date, and the selected one in sight.
    pub(in crate::app) fn poll_changes_page(&mut self) {
        let before = self.session.undo_list().selected;
        self.session.poll_changes();
        if self.session.undo_list().selected != before {
            self.select_change(self.session.undo_list().selected);
        }
    }

    /// Opens the list with the newest change selected.
    pub(in crate::app) fn open_changes(&mut self) {
        self.session.renew_changes();
        self.screen.open(Overlay::Changes { scroll: 0 });
    }

    /// Runs a command on the list; `false`: it has its usual meaning.
    pub(in crate::app) fn run_on_changes(&mut self, command: Command) -> bool {
        match (command, delta(command, PAGE)) {
            (_, Some(rows)) => self.select_change(self.session.undo_list().selected.saturating_add_signed(rows)),
            (Command::Open, _) => self.session.preview_selected_undo(),
            (Command::Refresh, _) => self.open_changes(),
            _ => return false,
        }
        true
    }

    fn select_change(&mut self, row: usize) {
        let row = row.min(self.session.undo_list().rows.len().saturating_sub(1));
        self.session.actions.undo_list.selected = row;
        self.scroll_to_row((row + 1) * ROW_HEIGHT - 1);
        self.scroll_to_row(row * ROW_HEIGHT);
    }
}
