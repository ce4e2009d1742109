//! The panels of the history: timeline, incidents and story.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};

use super::{KeyLabels, boxes};
use crate::app::PanelView;
use crate::app::event::Hit;
use crate::text::{Line, Tone};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::theme::ScreenPart;
use crate::ui::widgets::frame::{frame, put_on_frame};
use crate::ui::widgets::line::{cut, put, put_lines};

/// Draws the page, and returns its keys; `None`: no history is read.
pub(super) fn draw(buffer: &mut Buffer, body: Rect, scene: &Scene<'_>) -> Option<KeyLabels> {
    for (kind, panel) in scene.app.history_panels()? {
        let place = panel.place;
        let area = Rect::new(place.left as u16, place.top as u16, place.width as u16, place.height as u16);
        let area = area.intersection(body);
        draw_panel(buffer, area, &panel, scene);
        scene.hits().add(area, Hit::History(kind, None));
        scene.hits().add_in_lines(area.inner(Margin::new(0, 1)), &panel.hits(kind));
    }
    Some(scene.app.history_keys())
}

pub(in crate::ui) fn draw_panel(buffer: &mut Buffer, area: Rect, panel: &PanelView, scene: &Scene<'_>) {
    let inside = boxes::inside(area);
    if inside.is_empty() {
        return;
    }
    let tone = if panel.is_focused { Tone::Key } else { Tone::Title };
    let title = Line::of(tone, format!(" {} ", cut(&panel.title, inside.width.into())));
    frame(buffer, (area, true), scene.frame(panel.is_focused), (&title, &Line::default()), scene);
    let position = match panel.position.as_str() {
        "" => Line::default(),
        text => Line::of(Tone::Dim, format!(" {text} ")),
    };
    put_on_frame(buffer, Rect { y: inside.bottom(), ..area }, &panel.caption, &position, scene.theme);
    put_lines(buffer, inside, &panel.lines, scene);
    let with_margins = Rect { x: inside.x - 1, width: inside.width + 2, ..inside };
    for (index, row) in with_margins.rows().take(panel.selected.end).skip(panel.selected.start).enumerate() {
        if index == 0 {
            put(buffer, row, symbols::CURSOR, scene.tone(Tone::Key));
        }
        if panel.is_focused {
            buffer.set_style(row, scene.part(ScreenPart::Selected));
        }
    }
}
