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
pub(super) use traffic::rates;

use std::collections::BTreeSet;

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};
use ratatui::style::Style;

use super::Appearance;
use super::layout::PaneArea;
use super::scene::Scene;
use super::theme::ScreenPart;
use super::widgets::frame::frame;
use super::widgets::line::{after, put, put_line, put_quiet_lines, width};
use crate::app::event::Hit;
use crate::app::{App, Pane, Row, Subject};
use crate::model::Feed;
use crate::model::claim::Verdict;
use crate::model::units::joined;
use crate::text::{Line, Tone};
use crate::ui::symbols;

/// The number of lines of a row in `width` columns.
pub(super) fn height(app: &App, pane: Pane, row: &Row, width: u16) -> u16 {
    match (pane, &row.subject) {
        (Pane::Quorum, Subject::Quorum) => {
            let lines = quorum::lines(&row.subject, text_room(width), &Scene::new(app, Appearance::default()));
            1 + u16::from(lines.len() > 1)
        }
        _ => 1,
    }
}

/// The number of lines that a row takes if its pane has them to spare.
pub(super) fn whole_height(app: &App, pane: Pane, row: &Row, width: u16) -> u16 {
    let lines = match &row.subject {
        Subject::Finding(key) if pane == Pane::Findings => {
            findings::whole_height(app.cluster(), key, row, text_room(width))
        }
        Subject::Happening(at) => events::whole_height(*at, text_room(width), &Scene::new(app, Appearance::default())),
        Subject::Sync(..) if text_room(width) < replication::ONE_LINE => 2,
        Subject::Partition(_) => 2,
        _ => 0,
    };
    u16::try_from(lines).unwrap_or(u16::MAX).max(height(app, pane, row, width))
}

/// The columns in which the rows of a sound replication are whole; `None`: it has a database, which needs the whole width.
pub(super) fn calm_replication_width(app: &App) -> Option<u16> {
    let cluster = app.cluster();
    if !cluster.databases().sets.is_empty() {
        return None;
    }
    let heads = cluster.state().replicas.iter().map(replication::sound_head_width);
    let longest_name = widest(cluster.state().nodes.iter().map(|row| row.name.as_str()), usize::MAX);
    u16::try_from(heads.fold(2 * longest_name + 17, usize::max) + 2).ok()
}

/// The number of lines of the text in an empty pane of `width` columns.
pub(super) fn empty_height(app: &App, pane: Pane, width: u16) -> u16 {
    let lines = empty::lines(pane, text_room(width), &Scene::new(app, Appearance::default()));
    u16::try_from(lines.len()).unwrap_or(u16::MAX)
}

/// The columns for text in a pane of `width` columns: the cursor has one at the left, and one stays free at the right.
fn text_room(width: u16) -> usize {
    usize::from(width.saturating_sub(2))
}

/// Draws a pane.
pub(super) fn draw(buffer: &mut Buffer, pane: &PaneArea, scene: &Scene<'_>) {
    let focused = scene.app.screen().focus == pane.pane;
    let title = title(pane, focused, scene);
    let right = note(pane.pane, scene);
    let (set, mut style) = scene.frame(focused);
    if let Some(tone) = trouble(pane.pane, scene).filter(|_| !focused) {
        style = scene.tone(tone).not_bold().not_underlined();
    }
    frame(buffer, (pane.area, pane.boxed), (set, style), (&title, &right), scene);
    scene.hits().add(pane.area, Hit::Pane(pane.pane, None));
    if pane.rows.is_empty() {
        let lines = empty::lines(pane.pane, text_room(pane.inner.width), scene);
        put_quiet_lines(buffer, after(pane.inner, 1), lines, scene);
        return;
    }
    let selected = scene.app.selected_row(pane.pane, &pane.rows);
    let columns = Columns::of(pane, scene);
    if right.0.is_empty() || pane.has_head_row() {
        draw_heads(buffer, pane, &columns.heads(scene), title.columns(), scene);
    }
    for (at, row, place) in pane.visible_rows(scene.app) {
        let chosen = focused && selected == Some(at);
        let marked = scene.app.screen().marked.contains(&row.subject);
        let sign = match (chosen, marked) {
            (true, true) => symbols::MARK_CURSOR,
            (true, false) => symbols::CURSOR,
            (false, true) => symbols::MARK,
            (false, false) => " ",
        };
        let room = Rect { width: place.width.saturating_sub(2), ..after(place, 1) };
        let lines = match &columns {
            Columns::Resources(columns) if pane.folded.contains(&at) => {
                vec![resources::fence_devices_line(&pane.rows[pane.folded.clone()], columns, room.width.into(), scene)]
            }
            _ => columns.lines(row, (usize::from(room.width), usize::from(room.height)), scene),
        };
        put_quiet_lines(buffer, room, lines, scene);
        scene.hits().add(place.intersection(pane.inner), Hit::Pane(pane.pane, Some(at)));
        put(buffer, Rect { width: 1, ..place }, sign, scene.tone(Tone::Key));
        if chosen {
            buffer.set_style(place, scene.part(ScreenPart::Selected));
        }
    }

    if let Some((.., last)) = pane.visible_rows(scene.app).last() {
        let spare = Rect { y: last.bottom(), height: pane.inner.bottom() - last.bottom(), ..pane.inner };
        let subject = selected.and_then(|at| pane.rows.get(at)).map(|row| &row.subject);
        draw_chart(buffer, spare.inner(Margin::new(1, 0)), subject, scene);
    }
}

/// Draws the chart of the selected volume or link. For the votes, it is that of the first link.
fn draw_chart(buffer: &mut Buffer, area: Rect, subject: Option<&Subject>, scene: &Scene<'_>) {
    let mut links = scene.state.links.iter().filter(|link| traffic::is_measured(link));
    let link = match subject {
        Some(Subject::Link(_, a, b)) => links.find(|link| link.a == *a && link.b == *b),
        Some(Subject::Quorum | Subject::Partition(_)) => links.next(),
        _ => None,
    };
    let name = subject.and_then(Subject::replica);
    if let Some(link) = link {
        traffic::draw_latency(buffer, area, link, scene);
    } else if let Some(replica) = scene.state.replicas.iter().find(|replica| Some(&replica.name) == name) {
        traffic::draw_rates(buffer, area, replica, scene);
    }
}

/// Draws the heads of the columns. Without a row of their own, those that the title leaves free stand on the frame.
fn draw_heads(buffer: &mut Buffer, pane: &PaneArea, heads: &Line, title_width: usize, scene: &Scene<'_>) {
    let row = after(Rect { y: pane.inner.y - 1, height: 1, ..pane.inner }, 1);
    if pane.has_head_row() {
        return put_line(buffer, row, heads, scene);
    }
    let mut column = 0;
    for head in heads.text().split(' ') {
        if !head.is_empty() && column > title_width + 1 && column + head.len() < row.width.into() {
            let place = after(row, u16::try_from(column - 1).unwrap_or(row.width));
            put(buffer, place, &format!(" {head} "), Style::reset().patch(scene.tone(Tone::Dim)));
        }
        column += head.len() + 1;
    }
}

/// The tone of the frame of the findings. No other frame has one, because the rows show where the trouble is.
fn trouble(pane: Pane, scene: &Scene<'_>) -> Option<Tone> {
    let is_marked = pane == Pane::Findings && scene.cluster.verdict() != Verdict::Healthy;
    is_marked.then(|| summary::summarize(pane, 0, scene).0).filter(|tone| matches!(tone, Tone::Warn | Tone::Bad))
}

/// The title: key, name, visible rows, and the counts of findings.
fn title(pane: &PaneArea, focused: bool, scene: &Scene<'_>) -> Line {
    let tone = if focused { Tone::Key } else { Tone::Title };
    let cursor = if focused { symbols::CURSOR } else { " " };
    let mut line = Line::of(tone, format!("{cursor}{} {} ", pane.pane.number(), pane.pane.title()));
    if pane.pane == Pane::Replication && !scene.cluster.databases().sets.is_empty() {
        let programs: BTreeSet<&str> = scene.cluster.copy_sets().iter().map(|set| set.profile.program).collect();
        line = line.and(tone, format!("({}) ", joined(programs, ", ")));
    }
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

/// A warning at the right of the title: the data of the pane is old, or copies differ.
fn note(pane: Pane, scene: &Scene<'_>) -> Line {
    let feed = match pane {
        Pane::Nodes | Pane::Resources => Feed::Pacemaker,
        Pane::Replication => Feed::Drbd,
        Pane::Quorum => Feed::Corosync,
        Pane::Events | Pane::Findings => return Line::default(),
    };
    match scene.old_since(feed) {
        Some(since) => Line::of(Tone::Bad, format!(" {} OLD: last update {} ago ", symbols::SILENT, scene.age(since))),
        None if pane == Pane::Replication => replication::divergence(scene),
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
        let room = text_room(pane.inner.width);
        match pane.pane {
            Pane::Nodes => Self::Nodes(nodes::NodeColumns::of(scene, room)),
            Pane::Resources => Self::Resources(resources::ResourceColumns::of(scene, room)),
            Pane::Replication => Self::Replication(replication::ReplicationColumns::of(scene, room)),
            Pane::Quorum => Self::Quorum,
            Pane::Events => Self::Events(events::EventColumns::of(scene, room)),
            Pane::Findings => Self::Findings,
        }
    }

    fn heads(&self, scene: &Scene<'_>) -> Line {
        match self {
            Self::Nodes(columns) => columns.heads(),
            Self::Resources(columns) => columns.heads(),
            Self::Replication(columns) => columns.heads(scene),
            Self::Quorum | Self::Events(_) | Self::Findings => Line::default(),
        }
    }

    /// The lines of a row, for the given columns and lines.
    fn lines(&self, row: &Row, (room, max_lines): (usize, usize), scene: &Scene<'_>) -> Vec<Line> {
        match (self, &row.subject) {
            (Self::Nodes(columns), Subject::Node(name)) => vec![nodes::line(name, columns, room, scene)],
            (Self::Resources(columns), Subject::Resource(path)) => {
                vec![resources::line(path, row, columns, room, scene)]
            }
            (Self::Replication(columns), subject) => replication::lines(subject, columns, room, max_lines, scene),
            (Self::Quorum, subject) => quorum::lines(subject, room, scene),
            (Self::Events(columns), Subject::Happening(at)) => events::lines(*at, columns, room, max_lines, scene),
            (Self::Findings | Self::Resources(_), Subject::Finding(key)) => {
                findings::lines(key, row, room, max_lines, scene)
            }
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
