//! The summary of the service, or else the start of the details of the selection, on screens with spare rows.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};

use super::layout::DetailsArea;
use super::scene::Scene;
use super::widgets::frame::frame;
use super::widgets::line::put_lines;
use crate::app::pages::{page, service};
use crate::app::screen::Overlay;
use crate::app::{Line, Tone};

/// Draws the details.
pub(super) fn draw(buffer: &mut Buffer, details: DetailsArea, scene: &Scene<'_>) {
    let Some(subject) = scene.app.selected() else { return };
    let area = details.area;
    let row = Rect { y: area.y + 1, height: area.height.saturating_sub(1), ..area };
    let inner = if details.boxed { area.inner(Margin::new(2, 1)) } else { row.inner(Margin::new(1, 0)) };
    let overlay = Overlay::Details { subject, scroll: 0 };
    let summary = scene.app.shown_service().map(|shown| service::page(scene.app, shown, inner.width.into()));
    let is_summary = summary.is_some();
    let Some(mut page) = summary.or_else(|| page(scene.app, &overlay, inner.width.into())) else { return };
    if is_summary && page.lines.len() > inner.height.into() {
        page.lines.retain(|line| !line.0.is_empty());
        page.lines.truncate(inner.height.into());
        page.lines.pop_if(|line| line.0.iter().any(|(tone, _)| *tone == Tone::Title));
    }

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
