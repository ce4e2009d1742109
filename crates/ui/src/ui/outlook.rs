//! What a large screen adds to the panes: the next failovers below the left column, and the timeline of the last day at the bottom.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};

use super::layout::Regions;
use super::overlays::history::draw_panel;
use super::scene::Scene;
use super::widgets::frame::frame;
use super::widgets::line::{put_quiet_lines, quiet};
use crate::app::pages::next_failovers;
use crate::app::{App, Pane, PanelPlace};
use crate::text::{Line, Tone};

/// The most rows of either part, inside its frame and below its head.
const MAX_ROWS: usize = 7;

/// The rows of both parts, with their frames; 0: the screen has no room for them.
#[derive(Clone, Copy, Default)]
pub(super) struct OutlookHeights {
    pub(super) failovers: u16,
    pub(super) timeline: u16,
}

impl OutlookHeights {
    pub(super) fn of(app: &App) -> Self {
        let state = app.cluster().state();
        let Some(resources) = app.known_resources().filter(|_| app.shows_outlook()) else { return Self::default() };
        let with_lane = resources.iter().filter(|item| item.primitives().any(|part| !part.is_fence_device()));
        let rows = |count: usize| u16::try_from((count + state.nodes.len()).min(MAX_ROWS)).unwrap_or_default();
        Self { failovers: rows(app.known_service_count()) + 3, timeline: rows(with_lane.count()) + 4 }
    }
}

pub(super) fn draw(buffer: &mut Buffer, regions: &Regions, scene: &Scene<'_>) {
    let heights = OutlookHeights::of(scene.app);
    let findings = regions.panes.iter().find(|pane| pane.pane == Pane::Findings && heights.timeline > 0);
    let Some(findings) = findings.map(|pane| pane.area) else { return };

    let area = Rect { y: findings.bottom(), height: heights.timeline, ..findings }.intersection(regions.body);
    let place = PanelPlace { left: 0, top: 0, width: area.width.into(), height: area.height.into() };
    let mut timeline = scene.app.outlook_timeline(place);
    timeline.lines = timeline.lines.into_iter().map(quiet).collect();
    timeline.caption = quiet(timeline.caption);
    draw_panel(buffer, area, &timeline, scene);

    let y = findings.y.saturating_sub(heights.failovers);
    let area = Rect { x: 0, y, width: findings.width / 2, height: heights.failovers }.intersection(regions.body);
    let inner = area.inner(Margin::new(2, 1));
    let lines = next_failovers::lines(scene.app, inner.width.into());
    let more = if lines.len() > inner.height.into() { Line::of(Tone::Dim, " W: all ") } else { Line::default() };
    frame(buffer, (area, true), scene.frame(false), (&Line::of(Tone::Title, " Next failovers "), &more), scene);
    put_quiet_lines(buffer, inner, lines, scene);
}
