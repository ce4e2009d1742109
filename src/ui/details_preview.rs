//! The start of the details of the selection, on screens with spare rows.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};

use super::layout::DetailsArea;
use super::scene::Scene;
use super::widgets::frame::frame;
use super::widgets::line::put_lines;
use crate::app::pages::page;
use crate::app::screen::Overlay;
use crate::app::{Line, Tone};

/// Draws the details.
pub(super) fn draw(buffer: &mut Buffer, details: DetailsArea, scene: &Scene<'_>) {
    let Some(subject) = scene.app.selected() else { return };
    let area = details.area;
    let row = Rect { y: area.y + 1, height: area.height.saturating_sub(1), ..area };
    let inner = if details.boxed { area.inner(Margin::new(2, 1)) } else { row.inner(Margin::new(1, 0)) };
    let overlay = Overlay::Details { subject, scroll: 0 };
    let Some(page) = page(scene.app, &overlay, usize::from(inner.width)) else { return };
    let title = Line::of(Tone::Title, format!(" {} ", page.title));
    let rest = page.lines.len().saturating_sub(usize::from(inner.height));
    let more = match rest {
        0 => Line::default(),
        1 => Line::of(Tone::Dim, " Enter: 1 more line "),
        rest => Line::of(Tone::Dim, format!(" Enter: {rest} more lines ")),
    };
    frame(buffer, (area, details.boxed), scene.frame(false), (&title, &more), scene);
    put_lines(buffer, inner, &page.lines, scene);
}
