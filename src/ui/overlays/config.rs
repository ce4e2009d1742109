//! The pages and forms of the configuration, in the place of the overview.

use ratatui::buffer::Buffer;
use ratatui::layout::Position;

use super::{boxes, fitting_keys};
use crate::app::{Line, Tone};
use crate::ui::layout::Regions;
use crate::ui::scene::Scene;
use crate::ui::theme::ScreenPart;
use crate::ui::widgets::input::draw_input;
use crate::ui::widgets::line::{after, fit, put_line, put_lines};

/// Draws the page, if one is open; returns the place of the text cursor.
pub(super) fn draw(buffer: &mut Buffer, regions: &Regions, scene: &Scene<'_>) -> Option<Position> {
    let view = scene.app.config_view()?;
    let place = if view.place.is_empty() { Line::default() } else { Line::of(Tone::Dim, format!(" {} ", view.place)) };
    let room = usize::from(boxes::inside(regions.body).width).saturating_sub(place.columns() + 1);
    let title = Line::of(Tone::Key, format!(" {} ", fit(&view.title, room)));
    let inside = boxes::draw(buffer, regions.body, (&title, &place), scene);
    put_lines(buffer, inside, &view.lines, scene);
    for row in inside.rows().take(view.selected.end).skip(view.selected.start) {
        buffer.set_style(row, scene.part(ScreenPart::Selected));
    }
    let screen = scene.app.screen();
    if screen.notice.is_none() && screen.overlays.is_empty() {
        put_line(buffer, regions.footer, &fitting_keys(view.keys, usize::from(regions.footer.width)), scene);
    }
    let input = view.input?;
    // The field begins with a space.
    let area = after(inside.rows().nth(input.row)?, u16::try_from(input.column).ok()?.checked_sub(1)?);
    draw_input(buffer, area, "", &input.line, scene)
}
