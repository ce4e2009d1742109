//! The panel with the story of the selection. Only its visible rows are folded, because a story can have thousands.

use super::layout::{HistoryPanel, PanelPlace};
use super::view::{ClickTargets, HistoryView, PanelView, position_note};
use crate::pages::history::{ReportRow, SourcePlace, story_title};
use crate::text::{Line, Tone};

/// From this width on, each sentence has its source beside it.
const WITH_SOURCES: usize = 100;

impl HistoryView<'_> {
    /// The selected row. Until the user selects one, it is the first.
    pub(super) fn story_row(&self) -> usize {
        let wanted = self.browser.story_row.min(self.story.len().saturating_sub(1));
        (wanted..self.story.len()).find(|row| !self.story[*row].is_heading()).unwrap_or(wanted)
    }

    fn row_lines(&self, row: usize, place: PanelPlace) -> Vec<Line> {
        let Some(content) = self.story.get(row) else { return Vec::new() };
        let sources = if place.columns() >= WITH_SOURCES { SourcePlace::Column } else { SourcePlace::Nowhere };
        let gap = (row > 0 && content.is_heading()).then(Line::default);
        gap.into_iter().chain(content.lines(self.history, place.columns(), sources)).collect()
    }

    /// The first row of a panel that ends with the row `last`.
    fn first_row_up_to(&self, last: usize, place: PanelPlace) -> usize {
        let mut height = 0;
        let beyond = (0..=last).rev().find(|row| {
            height += self.row_lines(*row, place).len();
            height > place.rows()
        });
        beyond.map_or(0, |row| (row + 1).min(last))
    }

    /// The first visible row: the story scrolls only as far as the selection needs. Without the focus it shows its cause.
    pub(super) fn first_story_row(&self, place: PanelPlace) -> usize {
        if self.focus != HistoryPanel::Story {
            return 0;
        }
        let selected = self.story_row();
        let with_heading = selected.checked_sub(1).filter(|above| self.story[*above].is_heading());
        let at_the_end = self.first_row_up_to(self.story.len().saturating_sub(1), place);
        let first = self.browser.first_story_row.min(at_the_end).min(with_heading.unwrap_or(selected));
        first.max(self.first_row_up_to(selected, place))
    }

    pub(super) fn story_panel(&self, place: PanelPlace) -> PanelView {
        let first = self.first_story_row(place);
        let selected = (self.focus == HistoryPanel::Story).then_some(self.story_row());
        let mut panel = PanelView { title: story_title(self.history, self.incident()), ..PanelView::default() };
        let mut targets = Vec::new();
        let mut whole_rows = 0;
        for row in first..self.story.len() {
            let top = panel.lines.len();
            panel.lines.extend(self.row_lines(row, place));
            targets.resize(panel.lines.len(), row);
            if selected == Some(row) {
                panel.selected = top..panel.lines.len();
            }
            if panel.lines.len() > place.rows() {
                break;
            }
            whole_rows += 1;
        }
        if let Some(ReportRow::Sentence { sentence, .. }) = selected.and_then(|row| self.story.get(row))
            && place.columns() < WITH_SOURCES
        {
            panel.caption = Line::of(Tone::Dim, format!(" source: {} ", sentence.source));
        }
        let position = position_note("", first, whole_rows.max(1), self.story.len());
        PanelView { position, targets: ClickTargets::Lines(targets), ..panel }
    }
}
