//! The rows of an action above the footer. They lie over the last rows of the screen, so that no border moves.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};
use ratatui::widgets::{Clear, Widget};

use super::layout::Regions;
use super::overlays;
use super::scene::Scene;
use super::symbols;
use super::widgets::line::{columns, put_line};
use crate::app::event::Hit;
use crate::text::Line;

/// Draws the rows over what is there. In a box, the last one is a caption on its lower border.
pub(super) fn draw(buffer: &mut Buffer, regions: &Regions, scene: &Scene<'_>) {
    let has_status = if overlays::hides_overview(scene) {
        overlays::shows_stage(scene) && scene.app.paused_since().is_some()
    } else {
        regions.status.is_some()
    };
    let last = Rect { y: regions.footer.y - 1 - u16::from(has_status), ..regions.footer };
    let corner = buffer[(last.x, last.y)].symbol();
    let is_boxed = [symbols::FRAME, symbols::FOCUS, symbols::PAUSED, symbols::PAUSED_FOCUS]
        .iter()
        .any(|frame| frame.bottom_left == corner);
    let last = last.inner(Margin::new(u16::from(is_boxed), 0));

    let lines = scene.app.action_rows(usize::from(last.width - 2));
    for (above, line) in (0..).zip(lines.into_iter().rev()) {
        let line = Line::plain(" ").joined(line).then(" ");
        let width = if is_boxed && above == 0 { columns(&line).min(last.width) } else { last.width };
        let row = Rect { y: last.y - above, width, ..last };
        Clear.render(row, buffer);
        put_line(buffer, row, &line, scene);
        scene.hits().add(row, Hit::Overlay);
        scene.hits().add_keys(row, [&line]);
    }
}
