//! The places of all parts of the screen, for drawing and for the mouse.

use core::ops::Range;

use ratatui::layout::{Margin, Rect};

use super::outlook::OutlookHeights;
use super::pane_height::{PaneDemand, PaneDemands, fence_device_rows};
use super::panes;
use super::widgets::time_chart::MIN_CHART_HEIGHT;
use crate::app::screen::MIN_SIZE;
use crate::app::{App, Pane, Row, TroubleRoom};

/// From this width on, the panes are in two columns, with the findings below both.
const SIDE_BY_SIDE: u16 = 100;

/// From this many unused rows on, they show details of the selection.
const MIN_SPARE_ROWS: u16 = 8;

/// From this height on, a pane scrolls before it shortens a row to one line.
const MIN_TALL_PANE: u16 = 8;

/// The rows of the box around a pane.
const BOX_FRAME: u16 = 2;

/// The most rows that the charts of a pane get.
const MAX_CHART_ROWS: u16 = 14;

/// The columns of the quorum and its links, beside the replication.
const MIN_QUORUM_WIDTH: u16 = 38;

/// At these widths, the left column gets a few more columns, so that a service's row has room for its spare node.
const UNEVEN_COLUMNS: Range<u16> = 120..126;

/// The panes in the order of priority.
const RANKS: [Pane; 6] = [Pane::Nodes, Pane::Findings, Pane::Resources, Pane::Replication, Pane::Quorum, Pane::Events];

/// The places of all parts of the screen.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Regions {
    /// Whether the terminal is too small; the other fields are not valid then.
    pub too_small: bool,
    /// The lines of the header.
    pub header: Rect,
    /// The area between header and footer, for panes and overlays.
    pub body: Rect,
    /// The visible panes.
    pub panes: Vec<PaneArea>,
    /// The details of the selection, if there are spare rows.
    pub aside: Option<DetailsArea>,
    /// The line with a summary of the hidden panes.
    pub strip: Option<Rect>,
    /// The hidden panes, in the order of the strip.
    pub hidden: Vec<Pane>,
    /// The line for filter, pause and running action.
    pub status: Option<Rect>,
    /// The line of keys.
    pub footer: Rect,
}

/// A visible pane.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PaneArea {
    /// The pane.
    pub pane: Pane,
    /// Its area.
    pub area: Rect,
    /// The part inside its frame.
    pub inner: Rect,
    /// Whether it has a box around it; else a line above it.
    pub boxed: bool,
    /// All its rows, also those outside the visible part.
    pub rows: Vec<Row>,
    /// The visible rows: the first, and the one after the last.
    pub shown: (usize, usize),
    /// The rows of the fence devices, if they share one line.
    pub folded: Range<usize>,
}

/// The place of the details of the selection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DetailsArea {
    /// Its area.
    pub area: Rect,
    /// Whether it has a box around it; else a line above it.
    pub boxed: bool,
}

impl PaneArea {
    /// Whether the heads of its columns have a row of their own, above `inner`.
    pub(super) fn has_head_row(&self) -> bool {
        self.inner.y > self.area.y + 1
    }

    /// The lines of a row. Of the folded rows, the first has their line.
    fn row_height(&self, app: &App, at: usize) -> u16 {
        match self.rows.get(at) {
            _ if self.folded.contains(&at) => u16::from(at == self.folded.start),
            Some(row) if self.inner.height >= MIN_TALL_PANE && self.pane != Pane::Events => {
                panes::whole_height(app, self.pane, row, self.inner.width).min(2)
            }
            Some(row) => panes::height(app, self.pane, row, self.inner.width),
            None => 1,
        }
    }

    /// The visible rows, each with its place.
    pub fn visible_rows<'a>(&'a self, app: &'a App) -> impl Iterator<Item = (usize, &'a Row, Rect)> {
        let mut y = self.inner.y;
        let bottom = self.inner.y + self.inner.height;
        let (from, to) = self.shown;
        let least: u16 = (from..to).map(|at| self.row_height(app, at)).sum();
        // Spare lines go to the rows that would be cut, from the top on.
        let mut spare = self.inner.height.saturating_sub(least);
        let rows = self.rows.iter().enumerate().take(to).skip(from);
        rows.filter(move |(at, _)| !self.folded.contains(at) || *at == self.folded.start).map(move |(at, row)| {
            let mut wanted = self.row_height(app, at);
            if spare > 0 {
                let more = (panes::whole_height(app, self.pane, row, self.inner.width) - wanted).min(spare);
                (wanted, spare) = (wanted + more, spare - more);
            }
            let height = wanted.min(bottom.saturating_sub(y));
            let place = Rect { y, height, ..self.inner };
            y += height;
            (at, row, place)
        })
    }
}

/// A pane while the rows of its column are given out.
struct PaneHeight {
    pane: Pane,
    demand: PaneDemand,
    /// The assigned height, with the frame; `None`: hidden.
    height: Option<u16>,
    has_head_row: bool,
    /// The width of the quorum, if that stands at its right and shares its rows.
    quorum_width: Option<u16>,
}

impl PaneHeight {
    fn of(demands: &PaneDemands<'_>, pane: Pane, width: u16) -> Self {
        Self { pane, demand: demands.of_pane(pane, width), height: None, has_head_row: false, quorum_width: None }
    }

    fn has(&self, pane: Pane) -> bool {
        self.pane == pane || (pane == Pane::Quorum && self.quorum_width.is_some())
    }
}

/// The layout for a terminal of `size` columns and rows.
pub fn layout(size: (u16, u16), app: &App) -> Regions {
    let (columns, rows) = size;
    let line = |y: u16| Rect { x: 0, y, width: columns, height: 1 };
    let header = app.screen().header_height();
    let mut regions = Regions {
        too_small: columns < MIN_SIZE.0 || rows < MIN_SIZE.1,
        header: Rect { height: header.min(rows), ..line(0) },
        body: Rect { y: header.min(rows), height: rows.saturating_sub(header + 1), ..line(0) },
        panes: Vec::new(),
        aside: None,
        strip: None,
        hidden: Vec::new(),
        status: None,
        footer: Rect { height: rows.min(1), ..line(rows.saturating_sub(1)) },
    };
    if regions.too_small {
        return regions;
    }
    let mut room = regions.body;
    if app.paused_since().is_some() || !app.screen().filter.is_empty() {
        room.height -= 1;
        regions.status = Some(line(room.bottom()));
    }
    let demands = PaneDemands::of(app, size);
    if app.screen().zoomed {
        let need = PaneHeight::of(&demands, app.screen().focus, columns - 2);
        place_column(&demands, &mut regions, room, vec![need], true);
    } else if columns >= SIDE_BY_SIDE {
        place_side_by_side(&demands, &mut regions, room);
    } else {
        place_below_each_other(&demands, &mut regions, room);
    }
    // An action moves no border: its line takes the place of the strip, or lies on the lowest border.
    if regions.status.is_none() && app.action_status().is_some() {
        let on_border = line(room.bottom() - 1).inner(Margin::new(1, 0));
        regions.status = regions.strip.take().or(Some(on_border));
    }
    regions
}

/// Two columns of boxes, and the findings below both.
fn place_side_by_side(demands: &PaneDemands<'_>, regions: &mut Regions, mut room: Rect) {
    let outlook = OutlookHeights::of(demands.app);
    room.height = room.height.saturating_sub(outlook.timeline);
    let mut findings = PaneHeight::of(demands, Pane::Findings, room.width - 2);
    let has_focus = demands.app.screen().focus == Pane::Findings;
    let most = (room.height / if has_focus { 2 } else { 4 }).max(findings.demand.min + BOX_FRAME);
    let height = match (demands.is_still, has_focus) {
        (true, true) => room.height / 3,
        (true, false) => (room.height + 4) / 8 + BOX_FRAME,
        (false, _) => (findings.demand.roomy + BOX_FRAME).min(most),
    };
    findings.demand.roomy = height;

    let above = Rect { height: room.height - height, ..room };
    let width = if UNEVEN_COLUMNS.contains(&room.width) { UNEVEN_COLUMNS.end / 2 } else { room.width / 2 };
    let left = Rect { width, height: above.height.saturating_sub(outlook.failovers), ..above };
    let right = Rect { x: left.width, width: room.width - left.width, ..above };
    let needs = |panes: &[Pane], column: Rect| {
        panes.iter().map(|pane| PaneHeight::of(demands, *pane, column.width - 2)).collect()
    };
    place_column(demands, regions, left, needs(&[Pane::Nodes, Pane::Resources], left), true);
    place_column(demands, regions, right, needs(&[Pane::Replication, Pane::Quorum, Pane::Events], right), true);
    place_column(demands, regions, Rect { y: above.bottom(), height, ..room }, vec![findings], true);
}

/// One column of panes with a line above each, and the strip below them.
fn place_below_each_other(demands: &PaneDemands<'_>, regions: &mut Regions, mut room: Rect) {
    room.height -= 1;
    regions.strip = Some(Rect { y: room.bottom(), height: 1, ..room });
    let mut needs: Vec<PaneHeight> = Pane::ALL.map(|pane| PaneHeight::of(demands, pane, room.width)).into();
    let fixed = needs.iter().filter(|need| !matches!(need.pane, Pane::Events | Pane::Findings));
    let findings = demands.of_pane(Pane::Findings, room.width).wanted + 1;
    if fixed.map(|need| need.demand.roomy + 1).sum::<u16>() + findings > room.height {
        put_quorum_beside_replication(demands, &mut needs, room.width);
    }
    place_column(demands, regions, room, needs, false);
}

/// Lets the two panes share their rows, if both are whole then.
fn put_quorum_beside_replication(demands: &PaneDemands<'_>, needs: &mut Vec<PaneHeight>, columns: u16) {
    let shape = demands.shape;
    if shape.trouble == TroubleRoom::WideRows || !shape.has_volumes || shape.quorum < 2 {
        return;
    }
    let width = panes::calm_replication_width(demands.app).map(|left| columns.saturating_sub(left.max(columns / 2)));
    let Some(width) = width.filter(|width| *width >= MIN_QUORUM_WIDTH) else { return };
    let quorum = demands.of_pane(Pane::Quorum, width - 1).wanted;
    needs.retain(|need| need.pane != Pane::Quorum);
    if let Some(replication) = needs.iter_mut().find(|need| need.pane == Pane::Replication) {
        let demand = &mut replication.demand;
        (demand.wanted, demand.roomy) = (demand.wanted.max(quorum), demand.roomy.max(quorum));
        replication.quorum_width = Some(width - 1);
    }
}

/// Gives rows to the focused pane first and to the others by rank, as many as fit. Returns the rest.
fn give_out_rows(needs: &mut [PaneHeight], focus: Pane, room: u16, boxed: bool) -> u16 {
    let frame: u16 = if boxed { BOX_FRAME } else { 1 };
    let rank = |need: &PaneHeight| RANKS.iter().position(|pane| *pane == need.pane);
    needs.sort_by_key(|need| (!need.has(focus), need.demand.is_optional, rank(need)));
    let mut free = room;
    let mut kept = 0;
    for need in needs.iter_mut() {
        let min = (need.demand.min + frame).min(room);
        let displaces = !boxed && need.demand.is_optional && kept + min > room;
        if free >= min && !displaces {
            need.height = Some(min);
            free -= min;
            kept += need.demand.wanted.min(2 * need.demand.useful) + frame;
            // The newest event has a place in the strip, so the fence devices do not fold for it.
            if need.pane == Pane::Resources {
                kept += need.demand.roomy - need.demand.wanted;
            }
        }
    }
    for step in 0..3 {
        for need in needs.iter_mut() {
            let Some(height) = &mut need.height else { continue };
            let most = [need.demand.useful, need.demand.wanted, need.demand.roomy][step];
            let more = (most + frame).saturating_sub(*height).min(free);
            *height += more;
            free -= more;
        }
    }
    needs.sort_by_key(|need| need.pane);
    free
}

/// Places panes below each other.
fn place_column(demands: &PaneDemands<'_>, regions: &mut Regions, room: Rect, mut needs: Vec<PaneHeight>, boxed: bool) {
    let app = demands.app;
    let mut free = give_out_rows(&mut needs, app.screen().focus, room.height, boxed);
    if boxed {
        free = add_heads_and_charts(demands, &mut needs, free);
    }
    // Unused rows show details of the selection.
    let right = needs.iter().any(|need| need.pane == Pane::Events) && boxed && needs.len() > 1;
    let has_details = free >= MIN_SPARE_ROWS && !right && demands.row_count(Pane::Nodes) > 0;
    let details_height = if has_details { core::mem::take(&mut free) } else { 0 };
    let fills = |need: &PaneHeight| {
        let grows = if demands.has_room_for_trouble() { Pane::Findings } else { Pane::Resources };
        (need.height.is_some(), need.pane == Pane::Events, need.pane == grows)
    };
    if let Some(height) = needs.iter_mut().max_by_key(|need| fills(need)).and_then(|need| need.height.as_mut()) {
        *height += free;
    }
    let mut y = room.y;
    for need in needs {
        let Some(height) = need.height else {
            regions.hidden.extend(Pane::ALL.into_iter().filter(|pane| need.has(*pane)));
            continue;
        };
        let mut area = Rect { y, height, ..room };
        y += height;
        let beside = need.quorum_width.map(|width| {
            area.width -= width + 1;
            pane_area(app, Pane::Quorum, Rect { x: area.right() + 1, width, ..area }, PaneFrame::Rule)
        });
        let frame = match (boxed, need.has_head_row) {
            (false, _) => PaneFrame::Rule,
            (true, false) => PaneFrame::Box,
            (true, true) => PaneFrame::BoxWithHeads,
        };
        regions.panes.push(pane_area(app, need.pane, area, frame));
        regions.panes.extend(beside);
    }
    if details_height > 0 {
        regions.aside = Some(DetailsArea { area: Rect { y, height: details_height, ..room }, boxed });
    }
}

/// What stands around the rows of a pane.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PaneFrame {
    Rule,
    Box,
    BoxWithHeads,
}

fn pane_area(app: &App, pane: Pane, area: Rect, frame: PaneFrame) -> PaneArea {
    let below_first_row = |area: Rect| Rect { y: area.y + 1, height: area.height.saturating_sub(1), ..area };
    let inner = match frame {
        PaneFrame::Rule => below_first_row(area),
        PaneFrame::Box => area.inner(Margin::new(1, 1)),
        PaneFrame::BoxWithHeads => below_first_row(area.inner(Margin::new(1, 1))),
    };
    let rows = app.rows(pane);
    let selected = app.selected_row(pane, &rows).unwrap_or(0);
    let is_cut = pane == Pane::Resources && rows.len() > inner.height.into();
    let folded = if is_cut { foldable_rows(app, &rows, selected) } else { 0..0 };
    let mut placed = PaneArea { pane, area, inner, boxed: frame != PaneFrame::Rule, rows, shown: (0, 0), folded };
    placed.shown = window(placed.rows.len(), selected, inner.height, |at| placed.row_height(app, at));
    placed
}

/// The fence devices, unless the user has selected, marked or searched for one: a key acts only on what is in view.
fn foldable_rows(app: &App, rows: &[Row], selected: usize) -> Range<usize> {
    let devices = fence_device_rows(app, rows);
    let screen = app.screen();
    let is_marked = rows[devices.clone()].iter().any(|row| screen.marked.contains(&row.subject));
    if devices.contains(&selected) || is_marked || !screen.filter.is_empty() { 0..0 } else { devices }
}

/// Gives free rows to the heads of the tables and to the charts, and returns the rest.
fn add_heads_and_charts(demands: &PaneDemands<'_>, needs: &mut [PaneHeight], mut free: u16) -> u16 {
    let charts = needs.iter().filter(|need| need.height.is_some() && demands.has_chart(need.pane)).count();
    let mut later_charts = u16::try_from(charts).unwrap_or(0);
    let has_events = needs.iter().any(|need| need.pane == Pane::Events);
    for need in needs.iter_mut().filter(|need| demands.row_count(need.pane) > 0) {
        let Some(height) = &mut need.height else { continue };
        let has_chart = demands.has_chart(need.pane);
        let is_table = matches!(need.pane, Pane::Nodes | Pane::Resources | Pane::Replication);
        need.has_head_row = is_table && free > if has_chart { MIN_CHART_HEIGHT } else { 0 };
        let mut more = u16::from(need.has_head_row);
        if has_chart && free - more >= MIN_CHART_HEIGHT {
            // Each chart and the events get an equal share. If a share is too small for a chart, the first chart gets most.
            let share = (free - more) / (later_charts + u16::from(has_events)).max(1);
            let rows = if share >= MIN_CHART_HEIGHT { share + 2 } else { (free - more) * 4 / 5 };
            more += rows.clamp(MIN_CHART_HEIGHT, MAX_CHART_ROWS).min(free - more);
            later_charts = later_charts.saturating_sub(1);
        }
        *height += more;
        free -= more;
    }
    free
}

/// The visible part of `count` rows in `room` lines: the selected row is in it, in the middle if possible.
fn window(count: usize, selected: usize, room: u16, row_height: impl Fn(usize) -> u16) -> (usize, usize) {
    if count == 0 || room == 0 {
        return (0, 0);
    }
    let selected = selected.min(count - 1);
    let (mut from, mut to) = (selected, selected + 1);
    let mut used = row_height(selected);
    while from > 0 && used + row_height(from - 1) <= room.div_ceil(2) {
        from -= 1;
        used += row_height(from);
    }
    while to < count && used + row_height(to) <= room {
        used += row_height(to);
        to += 1;
    }
    while from > 0 && used + row_height(from - 1) <= room {
        from -= 1;
        used += row_height(from);
    }
    // A tall row that does not fit is shown in part.
    if to < count && used < room {
        to += 1;
    }
    (from, to)
}

#[cfg(test)]
mod tests {
    use super::window;

    #[test]
    fn all_rows_are_visible_if_they_fit() {
        assert_eq!(window(5, 0, 5, |_| 1), (0, 5));
        assert_eq!(window(5, 4, 9, |_| 1), (0, 5));
        assert_eq!(window(0, 0, 9, |_| 1), (0, 0));
    }

    #[test]
    fn the_selected_row_is_always_visible() {
        for count in 1..30 {
            for selected in 0..count {
                for room in 1..12 {
                    let row_height = |at: usize| if at.is_multiple_of(3) { 2 } else { 1 };
                    let (from, to) = window(count, selected, room, row_height);
                    assert!(from <= selected && selected < to && to <= count, "{count} {selected} {room}");
                    let before: u16 = (from..to - 1).map(row_height).sum();
                    assert!(before < room, "{count} {selected} {room}: a row without a line");
                }
            }
        }
    }
}
