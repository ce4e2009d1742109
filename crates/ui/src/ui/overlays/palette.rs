//! The palette: the typed text and its completions.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use super::boxes;
use crate::app::event::Hit;
use crate::app::{MAX_COMPLETIONS, completions};
use crate::text::{Line, LineEdit, Tone};
use crate::ui::layout::Regions;
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::theme::ScreenPart;
use crate::ui::widgets::input::draw_input;
use crate::ui::widgets::line::{put, put_line, width};

/// The number of visible completions.
const MAX_VISIBLE: usize = 10;

/// The place of the palette: at the top of the body, so that the panes below stay visible.
pub(super) fn area(regions: &Regions, scene: &Scene<'_>) -> Rect {
    let body = regions.body;
    let width = body.width.min(90);
    let offered = completions(scene.app).len().clamp(1, MAX_VISIBLE);
    let rows = u16::try_from(offered + 3).unwrap_or(u16::MAX);
    Rect { x: body.x + (body.width - width) / 2, y: body.y, width, height: rows.min(body.height) }
}

/// Draws the palette; returns the place of the cursor.
pub(super) fn draw(
    buffer: &mut Buffer,
    area: Rect,
    line: &LineEdit,
    chosen: Option<usize>,
    scene: &Scene<'_>,
) -> Option<Position> {
    let title = Line::of(Tone::Key, " Command ");
    let offered = completions(scene.app);
    let room = usize::from(area.height.saturating_sub(3));
    let from = chosen.unwrap_or(0).saturating_sub(room.saturating_sub(1)).min(offered.len().saturating_sub(room));
    let place = if offered.len() > room {
        let all =
            if offered.len() == MAX_COMPLETIONS { format!("{MAX_COMPLETIONS}+") } else { offered.len().to_string() };
        Line::of(Tone::Dim, format!(" {}-{} of {all} ", from + 1, from + room))
    } else {
        Line::default()
    };
    let inner = boxes::draw(buffer, area, (&title, &place), scene);
    let cursor = draw_input(buffer, Rect { height: 1, ..inner }, ":", line, scene);
    let text_width =
        offered.iter().map(|offer| width(&offer.description)).max().unwrap_or(0).min(usize::from(inner.width) / 2);
    for (index, offer) in offered.iter().enumerate().skip(from).take(room) {
        let Ok(down) = u16::try_from(index - from) else { break };
        let place = Rect { y: inner.y + 1 + down, height: 1, ..inner };
        let sign = if chosen == Some(index) { symbols::CURSOR } else { " " };
        let line = Line::of(Tone::Key, format!("{sign} "))
            .cell(text_width, Tone::Plain, &offer.description)
            .space(2)
            .and(Tone::Dim, offer.doc.as_str());
        put_line(buffer, place, &line, scene);
        scene.hits().add(place, Hit::Entry(index));
        if chosen == Some(index) {
            buffer.set_style(place, scene.part(ScreenPart::Selected));
        }
    }
    if offered.is_empty() && room > 0 {
        let place = Rect { y: inner.y + 1, height: 1, ..inner };
        put(buffer, place, "unknown command", scene.tone(Tone::Warn));
    }
    cursor
}
