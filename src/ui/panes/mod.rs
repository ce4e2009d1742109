//! The panes of the overview: each converts a row into lines; this module draws them.

mod empty;
mod events;
mod findings;
mod nodes;
mod quorum;
mod replication;
mod resources;
pub(super) mod summary;
mod traffic;

pub(super) use nodes::state as node_label;
pub(super) use replication::head as replica_line;
pub(super) use traffic::MIN_CHART_HEIGHT;

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};

use super::Appearance;
use super::layout::PaneArea;
use super::scene::Scene;
use super::theme::ScreenPart;
use super::widgets::frame::frame;
use super::widgets::line::{after, put, put_lines, width};
use crate::app::{App, Line, Pane, Row, Subject, Tone};
use crate::model::Feed;
use crate::ui::symbols;

/// The number of lines of a row in `width` columns.
pub(super) fn height(app: &App, pane: Pane, row: &Row, width: u16) -> u16 {
    match (pane, &row.subject) {
        (Pane::Findings, Subject::Finding(key)) => findings::height(app.cluster(), key, row, usize::from(width)),
        (Pane::Replication, Subject::Sync(..)) if usize::from(width) < replication::ONE_LINE => 2,
        (Pane::Quorum, Subject::Quorum)
            if app
                .cluster()
                .state()
                .quorum
                .as_ref()
                .is_some_and(|votes| !quorum::fits_one_line(votes, width.into())) =>
        {
            2
        }
        (Pane::Quorum, Subject::Partition(_)) => 2,
        _ => 1,
    }
}

/// The number of lines of the text in an empty pane of `width` columns.
pub(super) fn empty_height(app: &App, pane: Pane, width: u16) -> u16 {
    let lines = empty::lines(pane, empty_room(width), &Scene::new(app, Appearance::default()));
    u16::try_from(lines.len()).unwrap_or(u16::MAX)
}

/// The columns for the text in an empty pane of `width` columns.
fn empty_room(width: u16) -> usize {
    usize::from(width.saturating_sub(2))
}

/// Draws a pane.
pub(super) fn draw(buffer: &mut Buffer, pane: &PaneArea, scene: &Scene<'_>) {
    let focused = scene.app.screen_state().focus == pane.pane;
    let title = title(pane, focused, scene);
    let right = age(pane.pane, scene);
    frame(buffer, (pane.area, pane.boxed), scene.frame(focused), (&title, &right), scene);
    if pane.rows.is_empty() {
        let lines = empty::lines(pane.pane, empty_room(pane.inner.width), scene);
        put_lines(buffer, after(pane.inner, 1), &lines, scene);
        return;
    }
    let selected = scene.app.selected_row(pane.pane, &pane.rows);
    let columns = Columns::of(pane, scene);
    for (at, row, place) in pane.visible_rows(scene.app) {
        let chosen = focused && selected == Some(at);
        let marked = scene.app.screen_state().marked.contains(&row.subject);
        let sign = match (chosen, marked) {
            (true, true) => symbols::MARK_CURSOR,
            (true, false) => symbols::CURSOR,
            (false, true) => symbols::MARK,
            (false, false) => " ",
        };
        let room = after(place, 1);
        let lines = columns.lines(row, (usize::from(room.width), usize::from(room.height)), scene);
        put_lines(buffer, room, &lines, scene);
        put(buffer, Rect { width: 1, ..place }, sign, scene.tone(Tone::Key));
        if chosen {
            buffer.set_style(place, scene.part(ScreenPart::Selected));
        }
    }

    if let Some(name) = selected.and_then(|at| pane.rows.get(at)?.subject.replica())
        && let Some(replica) = scene.state.replicas.iter().find(|replica| replica.name == *name)
        && let Some((.., last)) = pane.visible_rows(scene.app).last()
    {
        let spare = Rect { y: last.bottom(), height: pane.inner.bottom() - last.bottom(), ..pane.inner };
        traffic::draw(buffer, spare.inner(Margin::new(1, 0)), replica, scene);
    }
}

/// The title: key, name, visible rows, and the counts of findings.
fn title(pane: &PaneArea, focused: bool, scene: &Scene<'_>) -> Line {
    let tone = if focused { Tone::Key } else { Tone::Title };
    let cursor = if focused { symbols::CURSOR } else { " " };
    let mut line = Line::of(tone, format!("{cursor}{} {} ", pane.pane.number(), pane.pane.title()));
    let count = pane.rows.len();
    let (from, to) = pane.shown;
    if to - from < count {
        line = line.and(Tone::Dim, format!("{}-{to} of {count} ", from + 1));
    }
    if pane.pane == Pane::Findings {
        line = line.joined(findings::counts(scene));
    }
    line
}

/// A warning at the right of the title if the data of a pane is old.
fn age(pane: Pane, scene: &Scene<'_>) -> Line {
    let feed = match pane {
        Pane::Nodes | Pane::Resources => Feed::Pacemaker,
        Pane::Replication => Feed::Drbd,
        Pane::Quorum => Feed::Corosync,
        Pane::Events | Pane::Findings => return Line::default(),
    };
    match scene.old_since(feed) {
        Some(since) => Line::of(Tone::Bad, format!(" {} OLD: last update {} ago ", symbols::SILENT, scene.age(since))),
        None => Line::default(),
    }
}

/// The widths of the columns of a pane: from all its rows, so that they do not change while scrolling.
enum Columns {
    Nodes(nodes::NodeColumns),
    Resources(resources::ResourceColumns),
    Replication(replication::ReplicationColumns),
    Quorum,
    Events(events::EventColumns),
    Findings,
}

impl Columns {
    fn of(pane: &PaneArea, scene: &Scene<'_>) -> Self {
        let room = usize::from(pane.inner.width.saturating_sub(1));
        match pane.pane {
            Pane::Nodes => Self::Nodes(nodes::NodeColumns::of(scene, room)),
            Pane::Resources => Self::Resources(resources::ResourceColumns::of(&pane.rows, scene, room)),
            Pane::Replication => Self::Replication(replication::ReplicationColumns::of(scene, room)),
            Pane::Quorum => Self::Quorum,
            Pane::Events => Self::Events(events::EventColumns::of(pane, scene, room)),
            Pane::Findings => Self::Findings,
        }
    }

    /// The lines of a row, for the given columns and lines.
    fn lines(&self, row: &Row, (room, max_lines): (usize, usize), scene: &Scene<'_>) -> Vec<Line> {
        match (self, &row.subject) {
            (Self::Nodes(columns), Subject::Node(name)) => vec![nodes::line(name, columns, scene)],
            (Self::Resources(columns), Subject::Resource(path)) => {
                vec![resources::line(path, row, columns, room, scene)]
            }
            (Self::Replication(columns), subject) => replication::lines(subject, columns, room, scene),
            (Self::Quorum, subject) => quorum::lines(subject, room, scene),
            (Self::Events(columns), Subject::Happening(at)) => vec![events::line(*at, columns, room, scene)],
            (Self::Findings, Subject::Finding(key)) => findings::lines(key, row, room, max_lines, scene),
            _ => Vec::new(),
        }
    }
}

/// Two lines, the second one indented; a single line in a wide pane.
fn folded(first: Line, second: Line, one_line: bool, indent: usize) -> Vec<Line> {
    if one_line {
        vec![first.space(2).joined(second)]
    } else {
        vec![first, Line::default().space(indent).joined(second)]
    }
}

/// The width of the widest text, at most `most` columns.
fn widest<'a>(texts: impl Iterator<Item = &'a str>, most: usize) -> usize {
    texts.map(width).max().unwrap_or(0).min(most)
}
