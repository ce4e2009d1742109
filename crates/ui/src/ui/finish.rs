//! What happens to each frame after it is painted.

use ratatui::Frame;
use ratatui::buffer::{Buffer, Cell};
use ratatui::layout::Position;

use super::{Appearance, Symbols, symbols};
use crate::secrets::covered_parts;

/// Passes the frame through the gate for secrets, translates it to ASCII if that is wanted, and places the text cursor.
pub(super) fn finish(frame: &mut Frame<'_>, cursor: Option<Position>, appearance: Appearance) {
    cover_secrets(frame.buffer_mut());
    appearance.theme.colour_selected_text(frame.buffer_mut());
    if appearance.symbols == Symbols::Ascii {
        symbols::convert_to_ascii(frame.buffer_mut());
    }
    if let Some(cursor) = cursor {
        frame.set_cursor_position(cursor);
    }
}

fn cover_secrets(buffer: &mut Buffer) {
    let rows = buffer.content.chunks_mut(usize::from(buffer.area.width.max(1)));
    for row in rows.filter(|row| row.iter().any(|cell| matches!(cell.symbol(), "=" | "@"))) {
        let parts = covered_parts(&row.iter().map(Cell::symbol).collect::<String>());
        let mut at = 0;
        for cell in row {
            let length = cell.symbol().len();
            if parts.iter().any(|part| part.contains(&at)) {
                cell.set_char('*');
            }
            at += length;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secret_that_a_pane_has_drawn_is_covered() {
        let mut buffer = Buffer::with_lines(["│ä passwd=hunter2 port=1│", "│ftp://a:hunter2@b      │"]);
        cover_secrets(&mut buffer);
        assert_eq!(buffer, Buffer::with_lines(["│ä passwd=******* port=1│", "│ftp://a:*******@b      │"]));
    }
}
