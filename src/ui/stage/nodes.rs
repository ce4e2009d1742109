//! The box of a node: its state, and a bar for each service.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};
use ratatui::style::Modifier;

use super::{boxes_per_row, lanes, put_centred};
use crate::app::{Line, PlacedService, Presence, Tone};
use crate::model::NodeRow;
use crate::ui::panes::node_label;
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::frame::frame;
use crate::ui::widgets::line::{fit, width};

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
    let dc =
        if node.is_dc && has_room && tone == Tone::Good { Line::of(Tone::Accent, " DC ") } else { Line::default() };
    frame(buffer, (area, true), (border, scene.tone(border_tone)), (&name, &dc), scene);
    put_centred(buffer, inside, &Line::of(tone, state), scene);
    let below = Rect { y: inside.y + 1, height: inside.height.saturating_sub(1), ..inside };
    draw_services(buffer, below, &services, scene);
}

/// The tone and the text of the state of a node.
fn state(node: &NodeRow, room: usize, scene: &Scene<'_>) -> (Tone, String) {
    if scene.app.is_lost(&node.name) && !node.state.is_unclean() {
        return (Tone::Bad, format!("{} no answer", symbols::BAD));
    }
    let (tone, word, sign) = node_label(node, scene);
    // `UNCLEAN (offline)` is clear without its second word.
    let word = if width(&word) + 2 > room { word.split(" (").next().unwrap_or_default() } else { &word };
    (tone, format!("{sign} {word}"))
}

fn draw_services(buffer: &mut Buffer, area: Rect, services: &[PlacedService<'_>], scene: &Scene<'_>) {
    // The same bars on all nodes, and during the whole failover.
    let all = u16::try_from(scene.app.services().count()).unwrap_or(u16::MAX);
    let thickness = if all.saturating_mul(THICK_BAR) <= area.height { THICK_BAR } else { 1 };
    let spacing = u16::from(all.saturating_mul(thickness + 1) <= area.height);
    let used = all.saturating_mul(thickness + spacing).saturating_sub(spacing);
    let top = area.y + area.height.saturating_sub(used) / 2;
    let places = usize::from((area.bottom() - top + spacing) / (thickness + spacing));
    let margin = Margin::new(if area.width >= 20 { 2 } else { 0 }, 0);
    for (at, y) in (top..area.bottom()).step_by(usize::from(thickness + spacing)).enumerate() {
        let place = Rect { y, height: thickness, ..area }.inner(margin).intersection(area);
        match services.get(at..).unwrap_or_default() {
            [] => return,
            rest @ [_, _, ..] if at + 1 == places => {
                let present = rest.iter().filter(|service| service.presence != Presence::Next).count();
                let more = if at == 0 { format!("{present} services") } else { format!("+{present} more") };
                let line = if present == 0 { Line::default() } else { Line::of(Tone::Plain, more) };
                return put_centred(buffer, place, &line, scene);
            }
            [service, ..] => draw_bar(buffer, place, *service, scene),
        }
    }
}

fn draw_bar(buffer: &mut Buffer, area: Rect, service: PlacedService<'_>, scene: &Scene<'_>) {
    let (tone, sign, note) = match service.presence {
        Presence::Running => (Tone::Good, symbols::GOOD, String::new()),
        Presence::Starting => (Tone::Warn, symbols::MOVING, " starting".to_owned()),
        Presence::Stopping => (Tone::Warn, symbols::MOVING, " stopping".to_owned()),
        Presence::Partly { running, members } => (Tone::Warn, symbols::WARN, format!(" {running} of {members}")),
        Presence::Failed => (Tone::Bad, symbols::BAD, " FAILED".to_owned()),
        Presence::Unknown => (Tone::Bad, symbols::UNKNOWN, " unknown".to_owned()),
        Presence::Next => (Tone::Dim, symbols::INACTIVE, " can fail over here".to_owned()),
    };
    let (short, room) = (format!("{sign} {}", service.id), usize::from(area.width));
    let text = if width(&short) + width(&note) <= room { short + &note } else { fit(&short, room).into_owned() };
    let middle = Rect { y: area.y + area.height / 2, height: area.height.min(1), ..area };
    put_centred(buffer, middle, &Line::of(tone, text), scene);
    if service.presence != Presence::Next {
        buffer.set_style(area, scene.tone(tone).add_modifier(Modifier::REVERSED | Modifier::BOLD));
    }
}

/// Draws many nodes in rows. If they do not all fit, those that are online and idle are left out first.
pub(super) fn draw_tiles(buffer: &mut Buffer, area: Rect, mut nodes: Vec<&NodeRow>, scene: &Scene<'_>) {
    let per_row = boxes_per_row(area);
    let mut rows = usize::from(area.height / TILE_HEIGHT);
    if nodes.len() > rows * per_row {
        rows = usize::from(area.height.saturating_sub(1) / TILE_HEIGHT);
        nodes.sort_by_cached_key(|node| {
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
