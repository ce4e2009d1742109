//! The screen of the wizard: a header, one page in a frame, and its keys.

use ratatui::Frame;
use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Position, Rect};

use super::symbols::{self, Symbols};
use super::theme::ScreenPart;
use super::widgets::frame::frame as draw_frame;
use super::widgets::input::draw_input;
use super::widgets::line::{after, put, put_line, put_lines, width};
use super::{Appearance, Theme};
use crate::app::{Line, MIN_SIZE, Tone};
use crate::wizard::Wizard;

/// Draws the wizard into a frame.
pub fn draw_wizard(frame: &mut Frame<'_>, wizard: &Wizard, appearance: &Appearance) {
    let cursor = paint(frame.buffer_mut(), wizard, appearance.theme);
    if appearance.symbols == Symbols::Ascii {
        symbols::convert_to_ascii(frame.buffer_mut());
    }
    if let Some(cursor) = cursor {
        frame.set_cursor_position(cursor);
    }
}

/// Draws the screen; returns the place of the text cursor, if there is one.
fn paint(buffer: &mut Buffer, wizard: &Wizard, theme: Theme) -> Option<Position> {
    let area = buffer.area;
    let row = |y: u16| Rect { y: area.y + y, height: 1, ..area };
    if area.width < MIN_SIZE.0 || area.height < MIN_SIZE.1 {
        let message = format!("hatui needs {} x {}; Ctrl-C: quit", MIN_SIZE.0, MIN_SIZE.1);
        put(buffer, row(0).intersection(area), &message, theme.tone(Tone::Title));
        return None;
    }
    let heading = Line::of(Tone::Title, " hatui provision  ").and(Tone::Accent, wizard.title());
    put_line(buffer, row(0), &heading, theme);
    if wizard.is_demo() {
        let message = " DEMO ";
        let left = area.width.saturating_sub(u16::try_from(width(message)).unwrap_or(u16::MAX));
        put(buffer, after(row(0), left), message, theme.part(ScreenPart::Banner));
    }
    put_line(buffer, row(1), &wizard.steps(), theme);
    let view = wizard.view();
    let page = Rect { y: area.y + 2, height: area.height - 3, ..area };
    let titles = (&Line::of(Tone::Key, format!(" {} ", view.title)), &Line::of(Tone::Dim, view.place));
    draw_frame(buffer, (page, true), (symbols::FOCUS, theme.part(ScreenPart::Focus)), titles, theme);
    let inside = page.inner(Margin::new(2, 1));
    put_lines(buffer, inside, &view.lines, theme);
    let footer = row(area.height - 1);
    let notice = wizard.notice();
    if notice.is_empty() {
        let keys = view.keys.into_iter().fold(Line::of(Tone::Plain, " "), |line, (key, word)| {
            line.and(Tone::Key, key).and(Tone::Plain, format!(" {word}  "))
        });
        put_line(buffer, footer, &keys, theme);
    } else {
        let line = Line::of(Tone::Warn, format!(" {} ", symbols::WARN)).and(Tone::Plain, notice);
        put_line(buffer, footer, &line, theme);
    }
    let (column, line, text) = view.input?;
    let (column, line) = (u16::try_from(column).ok()?, u16::try_from(line).ok()?);
    // The field begins with a space.
    let place = after(Rect { y: inside.y + line, height: 1, ..inside }, column.checked_sub(1)?);
    if line < inside.height { draw_input(buffer, place, "", &text, theme) } else { None }
}
