//! The panels with lanes: the whole period, and the close-up of one incident.

use core::ops::Range;
use core::time::Duration;
use std::collections::BTreeSet;

use super::axis::TimeAxis;
use super::lanes::{LaneKind, LaneMark, TimeLane};
use super::layout::{AROUND_LANES, HistoryPanel, PanelPlace};
use super::view::{ClickTargets, HistoryView, PanelView, position_note};
use crate::history::Incident;
use crate::text::{Line, Tone, columns, cut_middle, padded};
use crate::wire::Stamp;

/// The columns of the availability beside a lane.
const SHARE_WIDTH: usize = 11;

/// From this width on, the figures are shown.
const WITH_FIGURES: usize = 70;

/// One column of a lane or of the ruler.
#[derive(Clone, Copy)]
struct LaneCell {
    tone: Tone,
    sign: char,
}

impl LaneCell {
    const RULER: Self = Self { tone: Tone::Dim, sign: '─' };
    const TICK: Self = Self { tone: Tone::Dim, sign: '┬' };
    const INCIDENT: Self = Self { tone: Tone::Warn, sign: '◆' };
    const SELECTED: Self = Self { tone: Tone::Key, sign: '▼' };
    const CURSOR: Self = Self { tone: Tone::Accent, sign: '┿' };

    fn of(state: LaneMark) -> Self {
        match state {
            LaneMark::Up => Self { tone: Tone::Good, sign: '━' },
            LaneMark::Unknown => Self { tone: Tone::Dim, sign: '·' },
            LaneMark::Stopped => Self { tone: Tone::Dim, sign: '░' },
            LaneMark::Frozen => Self { tone: Tone::Warn, sign: '▒' },
            LaneMark::Down => Self { tone: Tone::Bad, sign: '■' },
        }
    }

    fn put(self, cells: &mut [Self], column: usize) {
        if let Some(cell) = cells.get_mut(column) {
            *cell = self;
        }
    }
}

fn cell_line(cells: &[LaneCell]) -> Line {
    let runs = cells.chunk_by(|one, next| one.tone == next.tone);
    Line(runs.map(|run| (run[0].tone, run.iter().map(|cell| cell.sign).collect())).collect())
}

/// The worst state in each column. A moment without records does not hide what is known of the rest of its column.
fn states(lane: &TimeLane, axis: &TimeAxis) -> Vec<LaneMark> {
    let mut states = vec![LaneMark::Up; axis.width];
    for span in lane.spans.iter().filter(|span| span.state > LaneMark::Unknown || !axis.is_tiny(&span.time)) {
        for state in states.get_mut(axis.columns(&span.time)).unwrap_or_default() {
            *state = span.state.max(*state);
        }
    }
    states
}

fn legend(states: &BTreeSet<LaneMark>) -> Line {
    states.iter().fold(Line::default(), |line, state| {
        let cell = LaneCell::of(*state);
        line.then(" ").and(cell.tone, cell.sign).and(Tone::Dim, format!(" {} ", state.label()))
    })
}

/// The time of an incident with a margin. A service can have failed before the first line of the story.
fn time_around(incident: &Incident) -> Range<Stamp> {
    let began = incident.downtimes.iter().map(|down| down.span().from).fold(incident.began, Stamp::min);
    let margin = (incident.ended().since(began) / 12).max(Duration::from_secs(2));
    began.before(margin)..incident.ended() + margin
}

impl HistoryView<'_> {
    pub(super) fn timeline(&self, place: PanelPlace) -> PanelView {
        let history = self.history;
        let has_figures = place.columns() >= WITH_FIGURES;
        let down_width =
            self.browser.lanes.iter().map(|lane| lane.downtime.len()).fold("downtime".len(), usize::max) + 2;
        let beside = self.name_width(place) + if has_figures { down_width + SHARE_WIDTH } else { 0 };
        let axis = TimeAxis { time: history.since..history.until, width: place.columns().saturating_sub(beside) };
        let marks: Vec<Option<usize>> =
            self.entries.iter().map(|entry| entry.incident(history).map(|it| axis.column(it.began))).collect();
        let cursor = marks.get(self.position).copied().flatten();
        let lanes = self.visible_lanes(place, self.first_lane(place));
        let mut panel = self.lane_panel(place, &axis, &lanes, &marks, cursor);
        if has_figures {
            let heading = Line::of(Tone::Dim, format!("{:>down_width$}{:>SHARE_WIDTH$}", "downtime", "available"));
            let figures = lanes.iter().map(|lane| {
                Line::plain(format!("{:>down_width$}", lane.downtime))
                    .and(Tone::Title, format!("{:>SHARE_WIDTH$}", lane.availability))
            });
            for (line, figures) in panel.lines.iter_mut().skip(1).zip([heading].into_iter().chain(figures)) {
                line.0.extend(figures.0);
            }
        }
        let indent = self.name_width(place);
        PanelView {
            title: format!("History, {}", history.period()),
            position: position_note("lanes ", self.first_lane(place), lanes.len(), self.browser.lanes.len()),
            targets: ClickTargets::Columns(marks.iter().map(|mark| mark.map(|column| column + indent)).collect()),
            ..panel
        }
    }

    pub(super) fn close_up(&self, place: PanelPlace) -> PanelView {
        let Some(incident) = self.incident() else { return PanelView::default() };
        let indent = self.name_width(place);
        let axis = TimeAxis { time: time_around(incident), width: place.columns().saturating_sub(indent) };
        let times = self.story.iter().map(|row| row.at().filter(|at| axis.time.contains(at)));
        let marks: Vec<Option<usize>> = times.map(|at| at.map(|at| axis.column(at))).collect();
        let cursor = marks.get(self.story_row()).copied().flatten().filter(|_| self.focus == HistoryPanel::Story);
        let lanes = self.visible_lanes(place, 0);
        PanelView {
            title: "Close-up".to_owned(),
            position: position_note("lanes ", 0, lanes.len(), self.browser.lanes.len()),
            targets: ClickTargets::Columns(marks.iter().map(|mark| mark.map(|column| column + indent)).collect()),
            ..self.lane_panel(place, &axis, &lanes, &marks, cursor)
        }
    }

    pub(super) fn first_lane(&self, place: PanelPlace) -> usize {
        self.browser.first_lane.min(self.browser.lanes.len().saturating_sub(place.height.saturating_sub(AROUND_LANES)))
    }

    fn name_width(&self, place: PanelPlace) -> usize {
        self.browser.lanes.iter().map(|lane| columns(&lane.name)).max().unwrap_or(0).min(place.columns() / 4) + 2
    }

    /// If not all lanes fit, those of the selected incident come first, and its nodes before its many services.
    fn visible_lanes(&self, place: PanelPlace, first: usize) -> Vec<&TimeLane> {
        let room = place.height.saturating_sub(AROUND_LANES);
        let mut lanes: Vec<&TimeLane> = self.browser.lanes.iter().collect();
        if lanes.len() > room {
            let period = self.history.since..self.history.until;
            let time = self.incident().map_or_else(|| period.clone(), time_around);
            lanes.sort_by_key(|lane| match lane.kind {
                LaneKind::Node if lane.has_trouble(&time) => 0,
                _ if lane.has_trouble(&time) => 1,
                _ if lane.has_trouble(&period) => 2,
                _ => 3,
            });
        }
        lanes.into_iter().skip(first).take(room).collect()
    }

    fn lane_panel(
        &self,
        place: PanelPlace,
        axis: &TimeAxis,
        lanes: &[&TimeLane],
        marks: &[Option<usize>],
        cursor: Option<usize>,
    ) -> PanelView {
        let indent = self.name_width(place);
        let mut labels = String::new();
        let mut ruler = vec![LaneCell::RULER; axis.width];
        for tick in axis.ticks(self.history) {
            LaneCell::TICK.put(&mut ruler, tick.column);
            let start = (indent + tick.column).saturating_sub(tick.label.len() / 2);
            if start > labels.len() && start + tick.label.len() <= place.columns() {
                labels = padded(&labels, start) + &tick.label;
            }
        }
        for column in marks.iter().flatten() {
            LaneCell::INCIDENT.put(&mut ruler, *column);
        }
        if let Some(column) = cursor {
            LaneCell::SELECTED.put(&mut ruler, column);
        }
        let mut lines = vec![Line::of(Tone::Dim, labels), Line::plain(" ".repeat(indent)).joined(cell_line(&ruler))];
        let mut shown = BTreeSet::new();
        for lane in lanes {
            let states = states(lane, axis);
            let mut cells: Vec<LaneCell> = states.iter().copied().map(LaneCell::of).collect();
            if let Some(column) = cursor.filter(|column| states.get(*column) == Some(&LaneMark::Up)) {
                LaneCell::CURSOR.put(&mut cells, column);
            }
            let tone = if lane.kind == LaneKind::Node { Tone::Plain } else { Tone::Title };
            lines.push(Line::of(tone, padded(&cut_middle(&lane.name, indent - 2), indent)).joined(cell_line(&cells)));
            shown.extend(states);
        }
        PanelView { lines, caption: legend(&shown), ..PanelView::default() }
    }
}
