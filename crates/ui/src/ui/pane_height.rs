//! The rows that each pane asks for. They follow the terminal and the shape of the overview, so no border moves with the state.

use core::ops::Range;

use super::panes;
use crate::app::{App, OverviewShape, Pane, Row, Subject, TroubleRoom};
use crate::model::Item;
use crate::model::tools::pacemaker::tree::Branch;

/// From this size on, the panes always have their room for trouble.
const STILL_SIZE: (u16, u16) = (120, 35);

/// No screen shows more rows.
const MAX_ROWS: usize = 300;

/// The lines of a resync.
const RESYNC_LINES: u16 = 2;

/// The rows of a DRBD resource on two nodes: its head, both copies, and their connection.
const PAIR_ROWS: u16 = 4;

/// Below this width, a quorum device has its own line below the votes.
const VOTES_IN_ONE_LINE: u16 = 60;

/// The heights of a pane inside its frame, in the order in which rows are given out.
#[derive(Debug, Clone, Copy)]
pub(super) struct PaneDemand {
    pub(super) min: u16,
    /// A height that is useful, though not all rows are visible.
    pub(super) useful: u16,
    /// All rows are visible, with the fence devices folded.
    pub(super) wanted: u16,
    /// What it takes if the other panes have what they want.
    pub(super) roomy: u16,
    /// Whether it is shown only in rows that the other panes do not need.
    pub(super) is_optional: bool,
}

impl PaneDemand {
    fn of(min: u16, useful: u16, wanted: u16) -> Self {
        Self { min: min.min(wanted), useful: useful.max(min).min(wanted), wanted, roomy: wanted, is_optional: false }
    }

    fn optional(self, is_optional: bool) -> Self {
        Self { is_optional, ..self }
    }
}

/// What decides the heights in one frame.
#[derive(Clone, Copy)]
pub(super) struct PaneDemands<'a> {
    pub(super) app: &'a App,
    pub(super) shape: OverviewShape,
    /// Whether no border moves, also in trouble.
    pub(super) is_still: bool,
    screen_rows: u16,
}

fn lines(count: usize) -> u16 {
    u16::try_from(count.min(MAX_ROWS)).unwrap_or(u16::MAX)
}

/// The rows of a branch with all that is below it.
fn tree_rows(branch: Branch<'_>) -> usize {
    1 + branch.children().into_iter().map(tree_rows).sum::<usize>()
}

/// The rows of the last fence devices that stand together. Empty if there are fewer than two.
pub(super) fn fence_device_rows(app: &App, rows: &[Row]) -> Range<usize> {
    let resources = app.known_resources().unwrap_or_default();
    let is_device = |row: &Row| {
        let Subject::Resource(path) = &row.subject else { return false };
        let item = if let [index] = path.place.as_slice() { resources.get(*index) } else { None };
        matches!(item, Some(Item::Primitive(primitive)) if primitive.is_fence_device())
    };
    let end = rows.iter().rposition(is_device).map_or(0, |last| last + 1);
    let count = rows.iter().take(end).rev().take_while(|row| is_device(row)).count();
    if count < 2 { 0..0 } else { end - count..end }
}

impl<'a> PaneDemands<'a> {
    pub(super) fn of(app: &'a App, (columns, rows): (u16, u16)) -> Self {
        let is_still = columns >= STILL_SIZE.0 && rows >= STILL_SIZE.1;
        Self { app, shape: app.overview_shape(), is_still, screen_rows: rows }
    }

    pub(super) fn has_room_for_trouble(&self) -> bool {
        self.is_still || self.shape.trouble > TroubleRoom::None
    }

    fn is_filtered(&self) -> bool {
        !self.is_still && !self.app.screen().filter.is_empty()
    }

    /// Whether a pane has a chart for its spare rows.
    pub(super) fn has_chart(&self, pane: Pane) -> bool {
        match pane {
            Pane::Replication => self.shape.has_volumes,
            Pane::Quorum => self.shape.has_latency,
            _ => false,
        }
    }

    /// The rows that a pane is laid out for; 0: it only tells why it is empty.
    pub(super) fn row_count(&self, pane: Pane) -> u16 {
        lines(match pane {
            // A small screen gives the rows that a filter frees to the matches of other panes.
            Pane::Findings if self.is_filtered() => self.shape.findings.min(2 * self.app.rows(pane).len()),
            _ if self.is_filtered() => self.app.rows(pane).len(),
            Pane::Nodes => self.shape.nodes,
            // In a large cluster, trouble opens branches.
            Pane::Resources if self.is_still => {
                let items = self.app.known_resources().unwrap_or_default().iter().take(MAX_ROWS);
                items.map(|item| tree_rows(Branch::Item(item))).sum()
            }
            Pane::Resources => self.shape.resources,
            Pane::Replication => self.shape.replication,
            Pane::Quorum => self.shape.quorum,
            Pane::Events => self.app.cluster().log().numbers().count(),
            Pane::Findings => self.shape.findings,
        })
    }

    /// The demand of a pane that is `width` columns wide inside its frame.
    pub(super) fn of_pane(&self, pane: Pane, width: u16) -> PaneDemand {
        let screen = self.app.screen();
        let count = self.row_count(pane);
        let explanation = || panes::empty_height(self.app, pane, width).max(1);
        let demand = match pane {
            Pane::Events | Pane::Findings if screen.zoomed => PaneDemand::of(2, 3, count.max(self.screen_rows / 2)),
            Pane::Events if screen.focus == pane && !self.is_still => PaneDemand::of(2, 3, self.screen_rows / 2),
            Pane::Events => PaneDemand::of(2, 3, 3).optional(true),
            Pane::Findings if self.has_room_for_trouble() => self.findings_in_trouble(count),
            Pane::Findings if count == 0 => PaneDemand::of(2, 4, explanation()).optional(true),
            Pane::Findings => PaneDemand::of(2, 4, count),
            _ if count == 0 => {
                PaneDemand::of(3, 7, explanation()).optional(matches!(pane, Pane::Replication | Pane::Quorum))
            }
            // Many nodes must leave room for the resources. Those that are not online come first.
            Pane::Nodes if self.app.cluster().has_many_nodes() && !screen.zoomed => {
                PaneDemand::of(3, 5, count.min((self.screen_rows / 5).max(5)))
            }
            Pane::Nodes => PaneDemand::of(3, 5, count),
            Pane::Resources => self.resources(count),
            Pane::Replication => {
                let has_resync = self.shape.has_volumes && self.has_room_for_trouble();
                PaneDemand::of(count.min(PAIR_ROWS), count.min(7), count + if has_resync { RESYNC_LINES } else { 0 })
            }
            Pane::Quorum => self.quorum(count, width),
        };
        demand.optional(demand.is_optional && pane != screen.focus)
    }

    fn findings_in_trouble(&self, count: u16) -> PaneDemand {
        let wanted = if self.app.screen().focus == Pane::Findings { count.max(3) } else { 3 };
        PaneDemand { roomy: count.max(3), ..PaneDemand::of(2, 3, wanted) }
    }

    fn resources(&self, count: u16) -> PaneDemand {
        let is_device = |item: &&Item| matches!(item, Item::Primitive(primitive) if primitive.is_fence_device());
        let devices = self.app.known_resources().unwrap_or_default().iter().filter(is_device).count();
        let saved = if self.is_filtered() { 0 } else { lines(devices).saturating_sub(1) };
        let folded = count.saturating_sub(saved).max(1);
        // Trouble adds rows to the other panes. The few resources of a pair must not make room for them.
        let is_at_top = matches!(self.app.screen().focus, Pane::Nodes | Pane::Resources);
        let min = if is_at_top && count <= self.screen_rows / 8 * 3 { folded } else { 3 };
        PaneDemand { roomy: count, ..PaneDemand::of(min, 7, folded) }
    }

    fn quorum(&self, count: u16, width: u16) -> PaneDemand {
        let state = self.app.cluster().state();
        let has_device = state.quorum.as_ref().is_some_and(|quorum| quorum.qdevice_votes.is_some());
        // Corosync 2 has no rows for its links, and tells of a faulty one below the votes.
        let votes = 1 + u16::from((has_device || count == 1) && width < VOTES_IN_ONE_LINE);
        let mut demand = PaneDemand::of(votes, 2, count - 1 + votes);
        // In a split, two partitions replace the votes. Beside a chart of DRBD, only a tall screen has that row to spare.
        let has_spare_row = !self.shape.has_volumes || self.screen_rows > STILL_SIZE.1;
        if self.has_room_for_trouble() && has_spare_row {
            demand.roomy = count + 1;
        }
        // The panes that show the trouble need the rows, and the strip tells of a lost quorum.
        demand.optional(!self.is_still && self.shape.trouble > TroubleRoom::None)
    }
}
