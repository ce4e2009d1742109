//! The page of the history as panels with lines.

use core::ops::Range;

use super::layout::{HistoryLayout, HistoryPanel, PanelPlace};
use super::{HistoryBrowser, HistoryEntry};
use crate::app::App;
use crate::app::screen::Overlay;
use crate::history::{History, Incident};
use crate::pages::explanation::entry_line;
use crate::pages::history::{ReportRow, incident_rows, period_rows};
use crate::text::{Line, PageContext, Tone};

#[derive(Default)]
pub struct PanelView {
    pub place: PanelPlace,
    pub title: String,
    /// The text at the left of the lower frame.
    pub caption: Line,
    /// Which part is visible, if not all is.
    pub position: String,
    pub lines: Vec<Line>,
    /// The lines of the selection.
    pub selected: Range<usize>,
    pub is_focused: bool,
    pub(super) targets: ClickTargets,
}

/// Which row of the list or of the story a click selects.
#[derive(Default)]
pub(super) enum ClickTargets {
    #[default]
    Nothing,
    /// The row on each line.
    Lines(Vec<usize>),
    /// The column of each row that has a time. A click selects the nearest.
    Columns(Vec<Option<usize>>),
}

/// What all panels show: the history, and the selection in it.
pub(super) struct HistoryView<'a> {
    pub(super) history: &'a History,
    pub(super) browser: &'a HistoryBrowser,
    pub(super) filter: &'a str,
    /// The rows of the list.
    pub(super) entries: Vec<HistoryEntry>,
    /// The selected one.
    pub(super) position: usize,
    /// The rows of its story.
    pub(super) story: Vec<ReportRow<'a>>,
    pub(super) focus: HistoryPanel,
    pub(super) places: Vec<(HistoryPanel, PanelPlace)>,
}

/// `3-9 of 20`; empty if all are shown.
pub(super) fn position_note(prefix: &str, first: usize, shown: usize, all: usize) -> String {
    if shown < all { format!("{prefix}{}-{} of {all}", first + 1, first + shown) } else { String::new() }
}

/// The period, then the incidents that contain each word of the filter, newest first.
pub(in crate::app) fn listed(history: &History, filter: &str) -> Vec<HistoryEntry> {
    let filter = filter.to_lowercase();
    let incidents = history.incidents.iter().enumerate().rev();
    let found = incidents.filter(|(_, incident)| filter.is_empty() || matches(history, incident, &filter));
    [HistoryEntry::Period].into_iter().chain(found.map(|(index, _)| HistoryEntry::Incident(index))).collect()
}

fn matches(history: &History, incident: &Incident, filter: &str) -> bool {
    let mut text = history.format(incident.began, "%F %b %d %T");
    for row in incident_rows(history, incident) {
        text.extend([" ", row.text()]);
    }
    let text = text.to_lowercase();
    filter.split_whitespace().all(|word| text.contains(word))
}

/// The rows of an incident, with the bar of its phases below its results. The open one has its explanation there too.
fn story_rows<'a>(context: &PageContext<'_>, history: &History, incident: &'a Incident) -> Vec<ReportRow<'a>> {
    let mut rows = incident_rows(history, incident);
    let phases = crate::pages::history::phases_of(incident);
    if !phases.is_empty() {
        rows.insert(rows.iter().position(ReportRow::is_heading).unwrap_or(rows.len()), ReportRow::Phases(phases));
    }
    let is_open = context.cluster.open_incident(context.now).is_some_and(|open| open.began == incident.began);
    if let Some(explanation) = context.cluster.first_explanation(context.now).filter(|_| is_open) {
        let entries = explanation.top().into_iter().map(|entry| entry_line(context, &explanation, entry).text());
        let at = rows.iter().position(ReportRow::is_heading).unwrap_or(rows.len());
        let items = entries.map(|text| ReportRow::Item { tone: Tone::Plain, text: text.into() });
        rows.splice(at..at, core::iter::once(ReportRow::Heading("Still open")).chain(items));
    }
    rows
}

impl HistoryView<'_> {
    pub(super) fn entry(&self) -> HistoryEntry {
        self.entries.get(self.position).copied().unwrap_or_default()
    }

    pub(super) fn incident(&self) -> Option<&Incident> {
        self.entry().incident(self.history)
    }

    pub(super) fn place(&self, panel: HistoryPanel) -> Option<PanelPlace> {
        self.places.iter().find(|(placed, _)| *placed == panel).map(|(_, place)| *place)
    }

    pub(super) fn panel(&self, panel: HistoryPanel, place: PanelPlace) -> PanelView {
        let content = match panel {
            HistoryPanel::Timeline => self.timeline(place),
            HistoryPanel::List => self.list(place),
            HistoryPanel::CloseUp => self.close_up(place),
            HistoryPanel::Story => self.story_panel(place),
        };
        PanelView { place, is_focused: panel == self.focus, ..content }
    }
}

impl App {
    /// The panels of the page; `None`: no history is read.
    pub fn history_panels(&self) -> Option<Vec<(HistoryPanel, PanelView)>> {
        let view = self.history_view()?;
        Some(view.places.iter().map(|(panel, place)| (*panel, view.panel(*panel, *place))).collect())
    }

    pub(super) fn history_focus(&self) -> HistoryPanel {
        if self.screen().above_config().iter().any(|overlay| matches!(overlay, Overlay::Incident { .. })) {
            HistoryPanel::Story
        } else if self.past.is_on_timeline {
            HistoryPanel::Timeline
        } else {
            HistoryPanel::List
        }
    }

    pub(super) fn history_view(&self) -> Option<HistoryView<'_>> {
        let browser = &self.past;
        let history = browser.history()?;
        let screen = self.screen();
        let entries = listed(history, &screen.page_filter);
        let newest = usize::from(entries.len() > 1);
        let position = entries.iter().position(|entry| *entry == browser.selected).unwrap_or(newest);
        let incident = entries.get(position).and_then(|entry| entry.incident(history));
        let layout = HistoryLayout {
            body: PanelPlace {
                left: 0,
                top: screen.header_height().into(),
                width: screen.size.0.into(),
                height: screen.body_height(),
            },
            lanes: browser.lanes.len(),
            focus: self.history_focus(),
            is_zoomed: browser.is_zoomed,
            has_incident: incident.is_some(),
        };
        Some(HistoryView {
            history,
            browser,
            filter: &screen.page_filter,
            entries,
            position,
            story: incident.map_or_else(
                || period_rows(history),
                |incident| story_rows(&crate::pages::context(&self.session), history, incident),
            ),
            focus: layout.focus,
            places: layout.places(),
        })
    }
}
