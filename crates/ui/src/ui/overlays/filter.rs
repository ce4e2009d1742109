//! The input line of the filter, in place of the footer, so that the matching rows stay visible.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::widgets::{Clear, Widget};

use crate::text::{Line, LineEdit, Tone};
use crate::ui::scene::Scene;
use crate::ui::widgets::input::draw_input;
use crate::ui::widgets::line::put_line;

/// Draws the line; returns the place of the cursor.
pub(super) fn draw(buffer: &mut Buffer, area: Rect, line: &LineEdit, scene: &Scene<'_>) -> Option<Position> {
    Clear.render(area, buffer);
    let hint =
        Line::of(Tone::Key, "Enter").and(Tone::Plain, " keep  ").and(Tone::Key, "Esc").and(Tone::Plain, " clear ");
    let wide = 23.min(area.width / 2);
    let left = Rect { x: area.x + 1, width: area.width.saturating_sub(wide + 2), ..area };
    let right = Rect { x: area.x + area.width - wide, width: wide, ..area };
    put_line(buffer, right, &hint, scene);
    scene.hits().add_keys(right, [&hint]);
    draw_input(buffer, left, "/", line, scene)
}
