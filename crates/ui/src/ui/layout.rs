//! The places of all parts of the screen, for drawing and for the mouse.

use ratatui::layout::{Margin, Rect};

use super::outlook::OutlookHeights;
use super::panes;
use super::widgets::time_chart::MIN_CHART_HEIGHT;
use crate::app::screen::MIN_SIZE;
use crate::app::{App, Pane, Row};
use crate::model::claim::Verdict;

/// From this width on, the panes are in two columns, with the findings below both.
const SIDE_BY_SIDE: u16 = 100;

/// From this many unused rows on, they show details of the selection.
const MIN_SPARE_ROWS: u16 = 8;

/// The rows of the box around a pane.
const BOX_FRAME: u16 = 2;

/// The most rows that the charts of a pane get.
const MAX_CHART_ROWS: u16 = 14;

/// The columns of the quorum and its links, beside the replication.
const MIN_QUORUM_WIDTH: u16 = 38;

/// Up to this many findings ask for all their lines, each for at most [`MAX_ROW_HEIGHT`].
const FEW_FINDINGS: usize = 8;
const MAX_ROW_HEIGHT: u16 = 4;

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

    /// The visible rows, each with its place.
    pub fn visible_rows<'a>(&'a self, app: &'a App) -> impl Iterator<Item = (usize, &'a Row, Rect)> {
        let mut y = self.inner.y;
        let bottom = self.inner.y + self.inner.height;
        let (from, to) = self.shown;
        let least: u16 =
            self.rows.iter().take(to).skip(from).map(|row| panes::height(app, self.pane, row, self.inner.width)).sum();
        // Spare lines go to the rows that would be cut, from the top on.
        let mut spare = self.inner.height.saturating_sub(least);
        self.rows.iter().enumerate().take(to).skip(from).map(move |(at, row)| {
            let mut wanted = panes::height(app, self.pane, row, self.inner.width);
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

/// The height that a pane needs, in rows inside its frame.
struct PaneHeight {
    pane: Pane,
    rows: Vec<Row>,
    min: u16,
    /// A height that is useful, though not all rows are visible.
    useful: u16,
    wanted: u16,
    /// The assigned height, with the frame; `None`: hidden.
    height: Option<u16>,
    has_head_row: bool,
    /// The pane at its right, which shares its rows.
    beside: Option<SidePane>,
}

struct SidePane {
    pane: Pane,
    rows: Vec<Row>,
    width: u16,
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
    if app.paused_since().is_some() || !app.screen().filter.is_empty() || app.action_status().is_some() {
        room.height -= 1;
        regions.status = Some(line(room.bottom()));
    }
    let focus = app.screen().focus;
    if app.screen().zoomed {
        place_column(app, &mut regions, room, vec![need(app, focus, columns - 2)], true);
        return regions;
    }
    if columns >= SIDE_BY_SIDE {
        let outlook = OutlookHeights::of(app);
        room.height = room.height.saturating_sub(outlook.timeline);
        let findings = need(app, Pane::Findings, columns - 2);
        let most = if focus == Pane::Findings { room.height / 2 } else { room.height / 4 };
        let height = (findings.wanted + BOX_FRAME).min(most.max(findings.min + BOX_FRAME));
        let above = Rect { height: room.height - height, ..room };
        let left = Rect { width: columns / 2, height: above.height.saturating_sub(outlook.failovers), ..above };
        let right = Rect { x: left.width, width: columns - left.width, ..above };
        let needs =
            |panes: &[Pane], column: Rect| panes.iter().map(|pane| need(app, *pane, column.width - 2)).collect();
        place_column(app, &mut regions, left, needs(&[Pane::Nodes, Pane::Resources], left), true);
        place_column(app, &mut regions, right, needs(&[Pane::Replication, Pane::Quorum, Pane::Events], right), true);
        place_column(app, &mut regions, Rect { y: above.bottom(), height, ..room }, vec![findings], true);
    } else {
        let mut needs: Vec<PaneHeight> = Pane::ALL.map(|pane| need(app, pane, columns)).into();
        let whole = |needs: &[PaneHeight]| -> u16 {
            needs.iter().filter(|need| need.pane != Pane::Events).map(|need| need.wanted + 1).sum()
        };
        if whole(&needs) >= room.height {
            put_quorum_beside_replication(app, &mut needs, columns);
        }
        // The last line is reserved for the strip, unless it would only name the events, and cost a finding its line.
        let lacks_one_line = whole(&needs) == room.height && !app.cluster().findings().is_empty();
        if !lacks_one_line || focus == Pane::Events {
            room.height -= 1;
            regions.strip = Some(line(room.bottom()));
        }
        place_column(app, &mut regions, room, needs, false);
    }
    regions
}

/// Lets the two panes share their rows, if both are whole then.
fn put_quorum_beside_replication(app: &App, needs: &mut Vec<PaneHeight>, columns: u16) {
    let width = panes::calm_replication_width(app).map(|left| columns.saturating_sub(left.max(columns / 2)));
    let Some(width) = width.filter(|width| *width >= MIN_QUORUM_WIDTH) else { return };
    let quorum = need(app, Pane::Quorum, width - 1);
    needs.retain(|need| need.pane != Pane::Quorum);
    if let Some(replication) = needs.iter_mut().find(|need| need.pane == Pane::Replication) {
        replication.wanted = replication.wanted.max(quorum.wanted);
        replication.beside = Some(SidePane { pane: Pane::Quorum, rows: quorum.rows, width: width - 1 });
    }
}

fn need(app: &App, pane: Pane, width: u16) -> PaneHeight {
    let rows = app.rows(pane);
    // No screen shows more than 300 rows.
    let height = if pane == Pane::Findings && rows.len() <= FEW_FINDINGS { panes::whole_height } else { panes::height };
    let wanted: u16 = rows.iter().take(300).map(|row| height(app, pane, row, width).min(MAX_ROW_HEIGHT)).sum();
    let screen = app.screen();
    let is_at_top = matches!(screen.focus, Pane::Nodes | Pane::Resources);
    let (min, useful) = match pane {
        // Trouble adds rows to the other panes. The few resources of a pair must not make room for them.
        Pane::Resources if is_at_top && wanted <= screen.size.1 / 8 * 3 => (wanted.max(3), wanted.max(3)),
        Pane::Resources => (3, 7),
        Pane::Nodes => (3, 5),
        Pane::Replication => (3, 7),
        Pane::Findings => (2, 4),
        Pane::Quorum => (rows.first().map_or(1, |row| panes::height(app, pane, row, width)), 2),
        Pane::Events => (2, 3),
    };
    let wanted = if rows.is_empty() { panes::empty_height(app, pane, width).max(1) } else { wanted };
    // Many nodes must leave room for the resources. Those that are not online come first.
    let is_folded = pane == Pane::Nodes && app.cluster().has_many_nodes() && !app.screen().zoomed;
    let wanted = if is_folded { wanted.min(useful.max(app.screen().size.1 / 5)) } else { wanted };
    PaneHeight {
        pane,
        rows,
        min: wanted.min(min),
        useful: wanted.min(useful),
        wanted,
        height: None,
        has_head_row: false,
        beside: None,
    }
}

impl PaneHeight {
    fn has(&self, pane: Pane) -> bool {
        self.pane == pane || self.beside.as_ref().is_some_and(|beside| beside.pane == pane)
    }

    /// Whether it is shown only in rows that the other panes do not need.
    fn is_optional(&self, app: &App) -> bool {
        match self.pane {
            pane if pane == app.screen().focus => false,
            Pane::Nodes | Pane::Resources => false,
            Pane::Replication => self.rows.is_empty(),
            Pane::Findings => self.rows.is_empty() && app.cluster().verdict() == Verdict::Healthy,
            // The panes that show the trouble need the rows, and the strip tells of a lost quorum.
            Pane::Quorum => match app.cluster().verdict() {
                Verdict::Healthy => self.rows.is_empty(),
                Verdict::Critical => true,
                _ => self.rows.is_empty() || panes::is_sound(app, Pane::Quorum),
            },
            Pane::Events => true,
        }
    }
}

/// Places panes below each other: the focused one first, the others by rank, as many as fit.
fn place_column(app: &App, regions: &mut Regions, room: Rect, mut needs: Vec<PaneHeight>, boxed: bool) {
    let frame: u16 = if boxed { BOX_FRAME } else { 1 };
    let focus = app.screen().focus;
    let place = |panes: &[Pane], need: &PaneHeight| panes.iter().position(|pane| *pane == need.pane);
    let order: Vec<Pane> = needs.iter().map(|need| need.pane).collect();
    needs.sort_by_key(|need| (!need.has(focus), need.is_optional(app), place(&RANKS, need)));
    let mut free = room.height;
    let mut kept = 0;
    for need in &mut needs {
        let min = (need.min + frame).min(room.height);
        let displaces = !boxed && need.is_optional(app) && kept + min > room.height;
        if free >= min && !displaces {
            need.height = Some(min);
            free -= min;
            kept += need.wanted.min(2 * need.useful) + frame;
        }
    }
    // First up to the useful height, then up to the wanted height.
    for useful_only in [true, false] {
        for need in &mut needs {
            let Some(height) = &mut need.height else { continue };
            // The events would take all rows, so they get theirs last.
            let is_last = boxed && need.pane == Pane::Events;
            let most = if useful_only || is_last { need.useful } else { need.wanted };
            let more = (most + frame).saturating_sub(*height).min(free);
            *height += more;
            free -= more;
        }
    }
    needs.sort_by_key(|need| place(&order, need));
    if boxed {
        free = add_heads_and_charts(app, &mut needs, free);
    }
    // Unused rows show details of the selection.
    let right = needs.iter().any(|need| need.pane == Pane::Events) && boxed && needs.len() > 1;
    let details_height =
        if free >= MIN_SPARE_ROWS && !right && app.selected().is_some() { core::mem::take(&mut free) } else { 0 };
    let fills = |need: &PaneHeight| (need.height.is_some(), need.pane == Pane::Events, need.pane == Pane::Resources);
    if let Some(height) = needs.iter_mut().max_by_key(|need| fills(need)).and_then(|need| need.height.as_mut()) {
        *height += free;
    }
    let mut y = room.y;
    for need in needs {
        let Some(height) = need.height else {
            regions.hidden.extend([need.pane].into_iter().chain(need.beside.map(|beside| beside.pane)));
            continue;
        };
        let mut area = Rect { y, height, ..room };
        y += height;
        let beside = need.beside.map(|SidePane { pane, rows, width }| {
            area.width -= width + 1;
            pane_area(app, pane, rows, Rect { x: area.right() + 1, width, ..area }, PaneFrame::Rule)
        });
        let frame = match (boxed, need.has_head_row) {
            (false, _) => PaneFrame::Rule,
            (true, false) => PaneFrame::Box,
            (true, true) => PaneFrame::BoxWithHeads,
        };
        regions.panes.push(pane_area(app, need.pane, need.rows, area, frame));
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

fn pane_area(app: &App, pane: Pane, rows: Vec<Row>, area: Rect, frame: PaneFrame) -> PaneArea {
    let below_first_row = |area: Rect| Rect { y: area.y + 1, height: area.height.saturating_sub(1), ..area };
    let inner = match frame {
        PaneFrame::Rule => below_first_row(area),
        PaneFrame::Box => area.inner(Margin::new(1, 1)),
        PaneFrame::BoxWithHeads => below_first_row(area.inner(Margin::new(1, 1))),
    };
    let selected = app.selected_row(pane, &rows).unwrap_or(0);
    let row_height = |at: usize| rows.get(at).map_or(1, |row| panes::height(app, pane, row, inner.width));
    let shown = window(rows.len(), selected, inner.height, row_height);
    PaneArea { pane, area, inner, boxed: frame != PaneFrame::Rule, rows, shown }
}

/// Gives free rows to the heads of the tables and to the charts, and returns the rest.
fn add_heads_and_charts(app: &App, needs: &mut [PaneHeight], mut free: u16) -> u16 {
    let charts = needs.iter().filter(|need| need.height.is_some() && panes::has_chart(app, need.pane)).count();
    let mut later_charts = u16::try_from(charts).unwrap_or(0);
    let has_events = needs.iter().any(|need| need.pane == Pane::Events);
    for need in needs.iter_mut().filter(|need| !need.rows.is_empty()) {
        let Some(height) = &mut need.height else { continue };
        let has_chart = panes::has_chart(app, need.pane);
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
