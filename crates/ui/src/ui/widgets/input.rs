//! The text field of a line.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use super::line::{put, width};
use crate::text::{LineEdit, Tone};
use crate::ui::theme::Theme;

/// Draws an input line, scrolled to the cursor; returns the place of the cursor.
pub(in crate::ui) fn draw_input(
    buffer: &mut Buffer,
    area: Rect,
    prompt: &str,
    line: &LineEdit,
    theme: impl Into<Theme>,
) -> Option<Position> {
    let theme = theme.into();
    let room = put(buffer, area, &format!("{prompt} "), theme.tone(Tone::Key));
    // One column is reserved for the cursor after the last character.
    let columns = usize::from(room.width.saturating_sub(1));
    let before: Vec<char> = line.text().chars().take(line.cursor()).collect();
    let mut from = before.len();
    let mut used = 0;
    while from > 0 {
        let wide = before.get(from - 1).map_or(0, |c| width(&c.to_string()));
        if used + wide > columns {
            break;
        }
        used += wide;
        from -= 1;
    }
    let shown: String = line.text().chars().skip(from).collect();
    let style = theme.tone(Tone::Plain);
    put(buffer, room, &shown, if line.is_proposed() { style.reversed() } else { style });
    let x = room.x + u16::try_from(used).unwrap_or(0);
    (room.width > 0).then_some(Position { x: x.min(room.x + room.width - 1), y: room.y })
}
