//! The mouse on the page of the history.

use super::layout::HistoryPanel;
use super::view::ClickTargets;
use crate::app::App;
use crate::app::event::Hit;
use crate::app::screen::Overlay;

impl App {
    pub(in crate::app) fn is_history_on_top(&self) -> bool {
        matches!(self.screen_state().overlays.last(), Some(Overlay::History { .. } | Overlay::Incident { .. }))
    }

    /// What the page has at a column and row of the terminal; `None`: no panel is there.
    pub(crate) fn history_hit(&self, column: usize, row: usize) -> Option<Hit> {
        let view = self.is_history_on_top().then(|| self.history_view())??;
        let panels = [HistoryPanel::Timeline, HistoryPanel::List, HistoryPanel::CloseUp, HistoryPanel::Story];
        panels.into_iter().find_map(|panel| {
            let place = view.place(panel)?;
            let column = column.checked_sub(place.left).filter(|column| *column < place.width)?.saturating_sub(2);
            let row = row.checked_sub(place.top).filter(|row| *row < place.height)?;
            let line = row.checked_sub(1).filter(|line| *line < place.rows());
            let target = line.and_then(|line| match view.panel(panel, place).targets {
                ClickTargets::Nothing => None,
                ClickTargets::Lines(rows) => rows.get(line).copied(),
                ClickTargets::Columns(marks) => {
                    let marked = (0..marks.len()).filter(|row| marks[*row].is_some());
                    marked.min_by_key(|row| marks[*row].map(|mark| mark.abs_diff(column)))
                }
            });
            Some(Hit::History(panel, target))
        })
    }

    pub(in crate::app) fn click_history(&mut self, panel: HistoryPanel, row: Option<usize>) {
        self.remember_history_view();
        match panel {
            HistoryPanel::Timeline | HistoryPanel::List => {
                self.focus_panel(HistoryPanel::List);
                if let Some(position) = row {
                    self.select_entry(position);
                }
            }
            HistoryPanel::CloseUp | HistoryPanel::Story => {
                self.focus_panel(HistoryPanel::Story);
                self.past.story_row = row.unwrap_or(self.past.story_row);
            }
        }
    }

    pub(in crate::app) fn turn_wheel_on_history(&mut self, panel: HistoryPanel, rows: isize) {
        self.remember_history_view();
        match panel {
            HistoryPanel::List => self.move_in_panel(HistoryPanel::List, rows.signum()),
            HistoryPanel::Timeline => self.move_in_panel(HistoryPanel::Timeline, rows),
            HistoryPanel::CloseUp | HistoryPanel::Story => {
                self.focus_panel(HistoryPanel::Story);
                self.move_in_panel(HistoryPanel::Story, rows);
            }
        }
    }
}
