//! The panel with the incidents.

use super::HistoryEntry;
use super::layout::PanelPlace;
use super::view::{ClickTargets, HistoryView, PanelView};
use crate::pages::history::{IncidentEffect, cause_summary, period_summary};
use crate::text::{Line, PageBuilder, Tone, columns, cut, first_fitting};

/// The lines of an entry: the time with the effect, and the cause.
pub(super) const ENTRY_HEIGHT: usize = 2;

/// The most lines of an entry in a short list, which also has an empty line after each.
const ROOMY_HEIGHT: usize = 4;

impl HistoryView<'_> {
    /// The first visible entry: the list scrolls only as far as the selection needs.
    pub(super) fn first_entry(&self, place: PanelPlace) -> usize {
        let room = (place.rows() / ENTRY_HEIGHT).max(1);
        let first = self.browser.first_entry.min(self.entries.len().saturating_sub(room));
        first.clamp((self.position + 1).saturating_sub(room), self.position)
    }

    pub(super) fn list(&self, place: PanelPlace) -> PanelView {
        let first = self.first_entry(place);
        let room = place.rows() / ENTRY_HEIGHT;
        let is_roomy = self.entries.len() * (ROOMY_HEIGHT + 1) <= place.rows() + 1;
        let mut lines = Vec::new();
        let mut targets = Vec::new();
        let mut selected = 0..0;
        for (position, entry) in self.entries.iter().enumerate().skip(first).take(room) {
            let top = lines.len();
            lines.extend(self.entry_lines(*entry, place.columns(), if is_roomy { ROOMY_HEIGHT } else { ENTRY_HEIGHT }));
            if position == self.position {
                selected = top..lines.len();
            }
            lines.extend(is_roomy.then(Line::default));
            targets.resize(lines.len(), position);
        }
        let found = self.entries.len() - 1;
        if found == 0 {
            let mut page = PageBuilder::new(place.columns());
            self.put_empty_list(&mut page);
            lines.extend(page.into_lines());
        }
        let all = self.history.incidents.len();
        PanelView {
            title: match self.filter {
                "" => format!("Incidents: {all}"),
                filter => format!("{found} of {all}, filter \"{filter}\""),
            },
            position: if found >= room && self.position > 0 {
                format!("{} of {found}", self.position)
            } else {
                String::new()
            },
            lines,
            selected,
            targets: ClickTargets::Lines(targets),
            ..PanelView::default()
        }
    }

    fn put_empty_list(&self, page: &mut PageBuilder) {
        if !self.history.incidents.is_empty() {
            return page.put(Line::of(Tone::Dim, format!("no match for \"{}\"", self.filter)));
        }
        page.put(Line::plain("no incident in the records"));
        if self.history.is_simulated {
            page.put(Line::of(Tone::Dim, "cause one with !, or run:"));
            page.put(Line::of(Tone::Accent, "hatui demo last-night"));
        }
    }

    fn entry_lines(&self, entry: HistoryEntry, width: usize, height: usize) -> Vec<Line> {
        let Some(incident) = entry.incident(self.history) else {
            let title = Line::of(Tone::Dim, "· ").and(Tone::Title, "Whole period");
            return vec![title, Line::plain("  ").joined(period_summary(self.history))];
        };
        let effect = IncidentEffect::of(incident);
        let time = self.history.format(incident.began, if width < 50 { "%b %d %H:%M" } else { "%b %d %H:%M:%S" });
        let start = Line::of(effect.tone.max(Tone::Warn), effect.sign).and(Tone::Title, format!(" {time} "));
        let room = width.saturating_sub(start.columns());
        let text = first_fitting(&effect.forms, room).or(effect.forms.last()).cloned().unwrap_or_default();
        let gap = " ".repeat(room.saturating_sub(columns(&text)));
        let mut page = PageBuilder::new(width);
        page.verbatim(start.then(gap).and(effect.tone, text));
        page.hanging(Line::plain("  "), Line::plain(cause_summary(incident)));
        let mut lines = page.into_lines();
        if lines.len() > height {
            let rest: Vec<String> = lines.drain(height - 1..).map(|line| line.text().trim().to_owned()).collect();
            lines.push(Line::plain(cut(&format!("  {}", rest.join(" ")), width)));
        }
        lines
    }
}
