//! The pages and forms of the configuration.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use super::boxes;
use crate::app::ConfigView;
use crate::text::{Line, Tone};
use crate::ui::scene::Scene;
use crate::ui::theme::ScreenPart;
use crate::ui::widgets::input::draw_input;
use crate::ui::widgets::line::{after, cut, put_line, put_lines};

/// Draws the page; returns the place of the text cursor.
pub(super) fn draw(buffer: &mut Buffer, body: Rect, view: &ConfigView, scene: &Scene<'_>) -> Option<Position> {
    let place = if view.place.is_empty() { Line::default() } else { Line::of(Tone::Dim, format!(" {} ", view.place)) };
    let room = usize::from(boxes::inside(body).width).saturating_sub(place.columns() + 1);
    let title = Line::of(Tone::Key, format!(" {} ", cut(&view.title, room)));
    let inside = boxes::draw(buffer, body, (&title, &place), scene);
    put_lines(buffer, inside, &view.lines, scene);

    let mut list = inside;
    if let Some(details) = &view.details {
        list.width = u16::try_from(details.column).unwrap_or(inside.width);
        for (row, line) in after(inside, list.width).rows().skip(details.row).zip(&details.lines) {
            put_line(buffer, row, line, scene);
        }
    }
    scene.hits().add_in_lines(list, &view.hits);
    for row in list.rows().take(view.selected.end).skip(view.selected.start) {
        buffer.set_style(row, scene.part(ScreenPart::Selected));
    }
    let input = view.input.as_ref()?;
    // The field begins with a space.
    let area = after(inside.rows().nth(input.row)?, u16::try_from(input.column).ok()?.checked_sub(1)?);
    draw_input(buffer, area, "", &input.line, scene)
}
