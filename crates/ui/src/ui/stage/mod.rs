//! The stage: the cluster as a picture for an audience.
//!
//! From top to bottom: a caption, the client, the nodes with their services, the Corosync links, the DRBD copies, the last outage. Each part keeps
//! its place during a failover. Nodes that do not fit into one row become tiles, and links and copies become lines of text.

mod client;
mod copies;
mod large_text;
mod links;
mod nodes;
mod outage;
mod stack;

use ratatui::buffer::Buffer;
use ratatui::layout::{Constraint, Flex, Layout, Margin, Rect};

pub(super) use outage::{COUNTER_HEIGHT, draw_counter};

use super::footer;
use super::overlays::KeyLabels;
use super::scene::Scene;
use super::symbols::Symbols;
use super::theme::Theme;
use super::widgets::line::{columns, put_line};
use crate::model::NodeRow;
use crate::pages::drill::stage_status;
use crate::text::Line;

/// The narrowest box of a node: `Inconsistent` fits into it.
const MIN_BOX_WIDTH: u16 = 14;
const MAX_BOX_WIDTH: u16 = 90;
const MIN_GAP: u16 = 2;
/// The widest gap between two boxes: it has room for an arrow and its label.
const MAX_GAP: u16 = 20;
/// The frame and the state.
const BOX_HEIGHT_WITHOUT_SERVICES: u16 = 3;
const MIN_BOX_HEIGHT: u16 = BOX_HEIGHT_WITHOUT_SERVICES + 2;
/// Up to this number, services get their rows before DRBD copies get boxes.
const WANTED_SERVICES: u16 = 6;
/// Room for three thick bars.
const USUAL_BOX_HEIGHT: u16 = 18;
/// From this height on, a recovery ends with the bar of its phases.
const TALL: u16 = 28;
/// From this height on, the caption and the counter have their largest forms.
const VERY_TALL: u16 = 41;
/// The narrowest stage on which each caption fits into two lines of large letters.
const VERY_WIDE: u16 = 150;

const THICK_CAPTION: u16 = 3;
/// Two lines of large letters, and the same sentence as text.
const LARGE_CAPTION: u16 = 2 * large_text::LINE_HEIGHT + 2;

/// The columns of a node; everything of this node is drawn in them.
#[derive(Debug, Clone, Copy)]
struct NodeLane<'a> {
    node: &'a NodeRow,
    x: u16,
    width: u16,
}

impl NodeLane<'_> {
    fn within(self, rows: Rect) -> Rect {
        Rect { x: self.x, width: self.width, ..rows }
    }

    fn centre(self) -> u16 {
        self.x + self.width / 2
    }
}

/// The number of boxes that fit side by side.
fn boxes_per_row(area: Rect) -> usize {
    usize::from((area.width + MIN_GAP) / (MIN_BOX_WIDTH + MIN_GAP)).max(1)
}

/// The lanes of nodes in a row that has `places` places, centred.
fn lanes<'a>(nodes: &[&'a NodeRow], places: usize, area: Rect) -> Vec<NodeLane<'a>> {
    let count = u16::try_from(places).unwrap_or(u16::MAX).max(1);
    let gaps = count - 1;
    let spare = area.width.saturating_sub(count.saturating_mul(MIN_BOX_WIDTH));
    let gap = (spare / (2 * gaps + 1)).clamp(MIN_GAP, MAX_GAP);
    let width = (area.width.saturating_sub(gap * gaps) / count).min(MAX_BOX_WIDTH);
    let left = area.x + area.width.saturating_sub(width * count + gap * gaps) / 2;
    (0..count).zip(nodes).map(|(at, node)| NodeLane { node, x: left + at * (width + gap), width }).collect()
}

/// The rows of each part, and whether the larger forms fit.
struct Heights {
    nodes: u16,
    links: u16,
    copies: u16,
    outage: u16,
    copies_are_boxes: bool,
}

impl Heights {
    /// Boxes for copies are given up first, then the large counter.
    fn fitting(room: u16, is_one_row: bool, scene: &Scene<'_>) -> Self {
        let links = links::height(scene);
        // Each service gets a bar and an empty row, if there is room.
        let for_bars = BOX_HEIGHT_WITHOUT_SERVICES + 2 * at_most(scene.app.services().count(), WANTED_SERVICES) + 1;
        let max_box_height = for_bars.max(USUAL_BOX_HEIGHT);
        let with = |copies_are_boxes: bool, outage: u16| {
            let copies = copies::height(copies_are_boxes, scene);
            let rest = room.saturating_sub(links + copies + outage);
            let nodes = if is_one_row { rest.min(max_box_height) } else { rest };
            Self { nodes, links, copies, outage, copies_are_boxes }
        };
        // After a failover, one node can have all services.
        let parts = scene.state.nodes.first().map_or(0, |row| scene.app.stack_on(&row.name).len());
        let services = scene.app.services().count();
        let rows = if parts > 0 { parts + usize::from(services > 1) } else { services };
        let wanted = BOX_HEIGHT_WITHOUT_SERVICES + at_most(rows, WANTED_SERVICES).max(1);
        let large = match room + client::FRAMED {
            height if height >= VERY_TALL - client::THICK + client::FRAMED => outage::HUGE,
            TALL.. => outage::WITH_BAR,
            _ => outage::LARGE,
        };
        let with_boxes = Some(with(is_one_row, large)).filter(|heights| heights.nodes >= wanted);
        let with_counter =
            Some(with(false, outage::LARGE)).filter(|heights| heights.nodes >= wanted.max(MIN_BOX_HEIGHT));
        let tight = Some(with(false, outage::TIGHT))
            .filter(|heights| heights.nodes >= if parts > 0 { wanted } else { MIN_BOX_HEIGHT });
        with_boxes.or(with_counter).or(tight).unwrap_or_else(|| with(false, outage::SMALL))
    }
}

/// Draws the stage; returns its keys.
pub(super) fn draw(buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) -> KeyLabels {
    let [picture, status] = Layout::vertical([Constraint::Fill(1), Constraint::Length(1)]).areas(area);
    let picture = picture.inner(Margin::new(1, 0));
    let all: Vec<&NodeRow> = scene.state.nodes.iter().collect();
    let is_one_row = all.len() <= boxes_per_row(picture);
    // Tiles need each row.
    let caption_height = match picture.height {
        height if height >= VERY_TALL + LARGE_CAPTION && picture.width >= VERY_WIDE => LARGE_CAPTION,
        height if height >= TALL + THICK_CAPTION => THICK_CAPTION,
        _ => u16::from(is_one_row),
    };
    let [for_caption, picture] =
        Layout::vertical([Constraint::Length(caption_height), Constraint::Fill(1)]).areas(picture);
    draw_caption(buffer, for_caption, scene);
    let client_height = match picture.height {
        _ if scene.app.session.client().is_none_or(|client| client.target.is_none()) => 0,
        VERY_TALL.. => client::THICK,
        TALL.. => client::FRAMED,
        _ => client::SMALL,
    };
    let heights = Heights::fitting(picture.height.saturating_sub(client_height), is_one_row, scene);
    let parts = [client_height, heights.nodes, heights.links, heights.copies, heights.outage].map(Constraint::Length);
    let [for_client, for_nodes, for_links, for_copies, for_outage] =
        Layout::vertical(parts).flex(Flex::Center).areas(picture);
    let row = if is_one_row { lanes(&all, all.len(), picture) } else { Vec::new() };
    let span = row.iter().map(|lane| lane.within(for_client)).reduce(Rect::union).filter(|_| row.len() > 1);
    client::draw(buffer, span.unwrap_or(for_client), &row, scene);
    if is_one_row {
        for lane in &row {
            nodes::draw(buffer, lane.within(for_nodes), lane.node, scene);
        }
    } else {
        nodes::draw_tiles(buffer, for_nodes, all, scene);
    }
    links::draw(buffer, for_links, &row, scene);
    copies::draw(buffer, for_copies, if heights.copies_are_boxes { &row } else { &[] }, scene);
    outage::draw(buffer, for_outage, scene);
    match scene.app.session.drill().and_then(|drill| stage_status(drill, scene.app.has_stage_details())) {
        Some(line) if scene.app.paused_since().is_none() && scene.app.action_status().is_none() => {
            put_centred(buffer, status, &line, scene);
        }
        _ => footer::draw_status(buffer, status, scene),
    }
    scene.app.stage_keys()
}

/// A band in the colour of its news.
fn draw_caption(buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) {
    if area.is_empty() {
        return;
    }
    let (caption, width) = (scene.app.caption(), usize::from(area.width));
    let is_large = area.height >= LARGE_CAPTION && scene.symbols != Symbols::Ascii;
    let mut rows = large_text::sentence(&caption.text, width).filter(|_| is_large).unwrap_or_default();
    rows.extend((!rows.is_empty()).then(String::new));
    rows.push(scene.shortener().fit(&caption.text, width));
    let lines: Vec<Line> = rows.into_iter().map(Line::plain).collect();
    let middle = area.centered_vertically(Constraint::Length(at_most(lines.len(), area.height)));
    put_centred_lines(buffer, middle, &lines, scene);
    buffer.set_style(area, scene.theme.badge(caption.tone));
}

/// Writes a line into the middle of the first row of `area`.
pub(super) fn put_centred(buffer: &mut Buffer, area: Rect, line: &Line, theme: impl Into<Theme>) {
    let indent = area.width.saturating_sub(columns(line)) / 2;
    put_line(buffer, Rect { x: area.x + indent, width: area.width - indent, ..area }, line, theme);
}

/// Writes lines below each other, each in the middle of its row.
fn put_centred_lines(buffer: &mut Buffer, area: Rect, lines: &[Line], scene: &Scene<'_>) {
    for (row, line) in area.rows().zip(lines) {
        put_centred(buffer, row, line, scene);
    }
}

/// A count of rows, of which there are at most `most`.
fn at_most(count: usize, most: u16) -> u16 {
    u16::try_from(count).unwrap_or(most).min(most)
}
