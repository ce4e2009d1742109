//! The screen of a terminal that is too small: the verdict, and the needed size.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use crate::app::screen::MIN_SIZE;
use crate::model::cluster::headline::verdict_word;
use crate::text::Tone;
use crate::ui::scene::Scene;
use crate::ui::widgets::line::{after, put, width, wrap};
use crate::ui::{header, symbols};

/// Draws the lines that fit, the most important first.
pub(in crate::ui) fn draw(buffer: &mut Buffer, area: Rect, scene: &Scene<'_>) {
    let mut lines = (area.y..area.y + area.height).map(|y| Rect { y, height: 1, ..area });
    let (tone, sign) = symbols::of_cluster(scene.cluster);
    if let Some(line) = lines.next() {
        let mut rest = line;
        for (part, text) in header::banners(scene, true) {
            rest = put(buffer, rest, &text, scene.part(part));
        }
        put(buffer, rest, &format!(" {sign} {}", verdict_word(scene.cluster)), scene.tone(tone));
    }
    let text = [
        (Tone::Title, format!("hatui needs {} x {}", MIN_SIZE.0, MIN_SIZE.1)),
        (Tone::Plain, format!("this terminal has {} x {}", area.width, area.height)),
        (Tone::Dim, "columns x rows; q: quit".to_owned()),
    ];
    // The notice asks for confirmation when quitting during an action.
    let notice_lines = scene.app.screen().notice.iter();
    let notice_lines = notice_lines.flat_map(|notice| wrap(notice, usize::from(area.width), 4));
    for ((tone, text), line) in notice_lines.map(|line| (Tone::Warn, line)).chain(text).zip(lines) {
        let wide = u16::try_from(width(&text)).unwrap_or(u16::MAX).min(line.width);
        put(buffer, after(line, (line.width - wide) / 2), &text, scene.tone(tone));
    }
}
