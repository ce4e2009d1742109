//! The mouse on the page of the history.

use super::layout::HistoryPanel;
use super::view::{ClickTargets, PanelView};
use crate::app::App;
use crate::app::event::{Hit, LineHit};

impl PanelView {
    /// The parts of its lines that select a row. Their columns include the frame and its margin.
    pub fn hits(&self, panel: HistoryPanel) -> Vec<LineHit> {
        let mut hits = Vec::new();
        match &self.targets {
            ClickTargets::Nothing => {}
            ClickTargets::Lines(rows) => {
                for (line, row) in rows.iter().enumerate() {
                    hits.push(LineHit::whole(line, Hit::History(panel, Some(*row))));
                }
            }
            ClickTargets::Columns(marks) => {
                for column in 0..self.place.width {
                    let marked = (0..marks.len()).filter(|row| marks[*row].is_some());
                    let nearest = marked.min_by_key(|row| marks[*row].map(|mark| (mark + 2).abs_diff(column)));
                    let hit = Hit::History(panel, nearest);
                    hits.extend((0..self.place.rows()).map(|line| LineHit { line, columns: column..column + 1, hit }));
                }
            }
        }
        hits
    }
}

impl App {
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
