//! The box of a node: its state, and a bar for each service.

use ratatui::buffer::Buffer;
use ratatui::layout::{Constraint, Layout, Margin, Rect};
use ratatui::style::Modifier;

use super::{at_most, boxes_per_row, lanes, put_centred, stack};
use crate::app::{NodeTrouble, PlacedService, Presence};
use crate::model::claim::ClaimWord;
use crate::model::{Item, NodeRow};
use crate::text::{Line, Tone, first_fitting};
use crate::ui::panes::node_label;
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::frame::frame;
use crate::ui::widgets::line::{put, width};

/// The frame, the state and one service.
const TILE_HEIGHT: u16 = 4;
const THICK_BAR: u16 = 3;

pub(super) fn draw(buffer: &mut Buffer, area: Rect, node: &NodeRow, scene: &Scene<'_>) {
    let services = scene.app.services_on(&node.name);
    let inside = area.inner(Margin::new(1, 1));
    let (tone, state) = state(node, usize::from(inside.width), scene);
    let serves = services.iter().any(|service| service.presence != Presence::Next);
    let border = if serves { symbols::FOCUS } else { symbols::FRAME };
    let border_tone = if tone == Tone::Good && !serves { Tone::Dim } else { tone };
    let name = Line::of(Tone::Title, format!(" {} ", node.name));
    let has_room = name.columns() + 5 <= usize::from(inside.width);
    let dc = if node.is_dc && scene.app.has_stage_details() && has_room && tone == Tone::Good {
        Line::of(Tone::Accent, " DC ")
    } else {
        Line::default()
    };
    frame(buffer, (area, true), (border, scene.tone(border_tone)), (&name, &dc), scene);
    let below = Rect { y: inside.y + 1, height: inside.height.saturating_sub(1), ..inside };
    let below = below.inner(Margin::new(if below.width >= 20 { 2 } else { 0 }, 0));
    let mut first = Line::of(tone, state);
    let staged = scene.app.staged_service().map(Item::id);
    let for_others = u16::from(scene.app.services().nth(1).is_some()).min(below.height);
    let [for_parts, last] = Layout::vertical([Constraint::Fill(1), Constraint::Length(for_others)]).areas(below);
    if !stack::draw(buffer, for_parts, &scene.app.stack_on(&node.name), scene) {
        draw_services(buffer, below, &services, scene);
        return put_centred(buffer, inside, &first, scene);
    }
    let (own, others): (Vec<_>, Vec<_>) = services.into_iter().partition(|service| Some(service.id) == staged);
    put_centred(buffer, last, &other_services(&others, last.width), scene);
    if let Some(service) = own.first() {
        let label = ServiceLabel::of(*service, inside.width);
        if first.columns() + 3 + width(&label.text) <= usize::from(inside.width) {
            first = first.then("   ").and(label.tone, label.text);
        }
    }
    put_centred(buffer, inside, &first, scene);
}

/// The services beside the one in question, in one line.
fn other_services(services: &[PlacedService<'_>], room: u16) -> Line {
    let present: Vec<_> = services.iter().filter(|service| service.presence != Presence::Next).collect();
    let line = present.iter().fold(Line::default(), |line, service| {
        let label = ServiceLabel::of(**service, room / at_most(present.len(), room).max(1));
        let gap = if line.0.is_empty() { "" } else { "  " };
        line.then(gap).and(label.tone, label.text)
    });
    if line.columns() <= usize::from(room) { line } else { Line::plain(format!("+{} more", present.len())) }
}

/// The tone and the text of the state of a node.
fn state(node: &NodeRow, room: usize, scene: &Scene<'_>) -> (Tone, String) {
    let is_plain = !scene.app.has_stage_details() || !node.state.is_unclean();
    if let Some(trouble) = scene.app.trouble_of(node).filter(|_| is_plain) {
        let (tone, sign, text) = match trouble {
            NodeTrouble::CutOff => (Tone::Good, symbols::GOOD, "online"),
            NodeTrouble::Silent => (Tone::Bad, symbols::BAD, "no answer"),
            NodeTrouble::BeingFenced => (Tone::Bad, symbols::BAD, "fencing"),
            NodeTrouble::FencingFailed => (Tone::Bad, symbols::BAD, "not fenced"),
            NodeTrouble::Fenced => (Tone::Bad, symbols::BAD, "fenced"),
        };
        return (tone, format!("{sign} {text}"));
    }
    let (tone, word, sign) = node_label(node, scene);
    // `UNCLEAN (offline)` is clear without its second word.
    let word = if width(&word) + 2 > room { word.split(" (").next().unwrap_or_default() } else { &word };
    (tone, format!("{sign} {word}"))
}

/// The rows of each of `count` bars. `None`: without an empty row between them they would merge, so they are lines of text.
pub(super) fn bar_thickness(count: u16, height: u16) -> Option<u16> {
    [THICK_BAR, 1].into_iter().find(|rows| count.saturating_mul(rows + 1) <= height + 1)
}

/// Each service has the same rows on all nodes, so that a failover moves it sideways.
fn draw_services(buffer: &mut Buffer, area: Rect, services: &[PlacedService<'_>], scene: &Scene<'_>) {
    let all = u16::try_from(scene.app.services().count()).unwrap_or(u16::MAX);
    if all > area.height {
        return draw_list(buffer, area, services, scene);
    }
    let thickness = bar_thickness(all, area.height);
    let step = thickness.map_or(1, |rows| rows + 1);
    let top = area.y + (area.height + 1).saturating_sub(all * step) / 2;
    for (item, y) in scene.app.services().zip((top..area.bottom()).step_by(usize::from(step))) {
        let Some(service) = services.iter().find(|service| service.id == item.id()) else { continue };
        let place = Rect { y, height: thickness.unwrap_or(1), ..area }.intersection(area);
        let label = ServiceLabel::of(*service, place.width);
        if thickness.is_none() {
            put(buffer, place, &label.text, scene.tone(label.tone));
            continue;
        }
        let middle = Rect { y: place.y + place.height / 2, height: place.height.min(1), ..place };
        put_centred(buffer, middle, &Line::of(label.tone, label.text), scene);
        if service.presence != Presence::Next {
            buffer.set_style(place, scene.tone(label.tone).add_modifier(Modifier::REVERSED | Modifier::BOLD));
        }
    }
}

/// Lists the services of this node. The last row counts those that have no room.
fn draw_list(buffer: &mut Buffer, area: Rect, services: &[PlacedService<'_>], scene: &Scene<'_>) {
    let present = services.iter().filter(|service| service.presence != Presence::Next).count();
    for (at, (row, service)) in area.rows().zip(services).enumerate() {
        if row.bottom() == area.bottom() && present > at + 1 {
            let more = if at == 0 { format!("{present} services") } else { format!("+{} more", present - at) };
            put(buffer, row, &more, scene.tone(Tone::Plain));
        } else {
            let label = ServiceLabel::of(*service, row.width);
            put(buffer, row, &label.text, scene.tone(label.tone));
        }
    }
}

/// The tone and the sign of a service or of one of its parts.
pub(super) fn tone_and_sign(presence: Presence) -> (Tone, &'static str) {
    match presence {
        Presence::Running => (Tone::Good, symbols::GOOD),
        Presence::Starting | Presence::Stopping => (Tone::Warn, symbols::MOVING),
        Presence::Partly { .. } => (Tone::Warn, symbols::WARN),
        Presence::Failed => (Tone::Bad, symbols::BAD),
        Presence::Unknown => (Tone::Bad, symbols::UNKNOWN),
        Presence::Next => (Tone::Dim, symbols::INACTIVE),
    }
}

struct ServiceLabel {
    tone: Tone,
    text: String,
}

impl ServiceLabel {
    fn of(service: PlacedService<'_>, room: u16) -> Self {
        let (tone, sign) = tone_and_sign(service.presence);
        let note = match service.presence {
            Presence::Running => String::new(),
            Presence::Starting => " starting".to_owned(),
            Presence::Stopping => " stopping".to_owned(),
            Presence::Partly { running, members } => format!(" {running} of {members}"),
            Presence::Failed => " FAILED".to_owned(),
            Presence::Unknown => " unknown".to_owned(),
            Presence::Next => {
                format!(" ({})", service.takeover.and_then(|claim| claim.label(ClaimWord::Spare)).unwrap_or_default())
            }
        };
        let name = format!("{sign} {}", service.id);
        Self { tone, text: first_fitting([format!("{name}{note}")], usize::from(room)).unwrap_or(name) }
    }
}

/// Draws many nodes in rows. If they do not all fit, those that are online and idle are left out first.
pub(super) fn draw_tiles(buffer: &mut Buffer, area: Rect, mut nodes: Vec<&NodeRow>, scene: &Scene<'_>) {
    let per_row = boxes_per_row(area);
    let mut rows = usize::from(area.height / TILE_HEIGHT);
    if nodes.len() > rows * per_row {
        rows = usize::from(area.height.saturating_sub(1) / TILE_HEIGHT);
        nodes.sort_by_key(|node| {
            let is_online = state(node, 0, scene).0 == Tone::Good;
            (is_online, scene.app.services_on(&node.name).is_empty())
        });
        let more = Line::of(Tone::Plain, format!("+{} more nodes", nodes.len() - rows * per_row));
        put_centred(buffer, area.rows().next_back().unwrap_or_default(), &more, scene);
    }
    let tops = (area.y..).step_by(usize::from(TILE_HEIGHT));
    for (row, y) in nodes.chunks(per_row).take(rows).zip(tops) {
        for lane in lanes(row, per_row, area) {
            draw(buffer, lane.within(Rect { y, height: TILE_HEIGHT, ..area }), lane.node, scene);
        }
    }
}
