//! Terminal input → events.

use crossterm::event::{Event as Raw, KeyCode, KeyEventKind, KeyModifiers, MouseButton, MouseEventKind};
use ratatui::layout::Position;

use crate::app::App;
use crate::app::event::{Event, Mouse};
use crate::text::Key;
use crate::ui::clicks::Click;
use crate::ui::{self, Appearance};

pub use super::released::in_input::*;

/// The event for a terminal event; `None` if hatui does not use it.
#[doc(hidden)]
pub fn event_of(raw: &Raw, app: &App, appearance: &Appearance) -> Option<Event> {
    match raw {
        Raw::Key(_) => key(raw).map(Event::Key),
        Raw::Mouse(mouse) => {
            let hit = ui::hits::hit(app, appearance, mouse.column, mouse.row);
            match mouse.kind {
                MouseEventKind::Down(MouseButton::Left) => Some(Event::Mouse(Mouse::Click(hit))),
                MouseEventKind::ScrollUp => Some(Event::Mouse(Mouse::Wheel(hit, -3))),
                MouseEventKind::ScrollDown => Some(Event::Mouse(Mouse::Wheel(hit, 3))),
                _ => None,
            }
        }
        Raw::Paste(text) => Some(Event::Paste(text.clone())),
        Raw::Resize(columns, rows) => Some(Event::Resize { columns: *columns, rows: *rows }),
        _ => None,
    }
}

/// A click that stands for keys; `None`: it is another event, or a click that the app knows itself.
pub(super) fn click_of(raw: &Raw, app: &App, appearance: Appearance) -> Option<Click> {
    let at = clicked_place(raw)?;
    Click::on_monitor(app, &appearance, at.x, at.y)
}

pub(super) fn clicked_place(raw: &Raw) -> Option<Position> {
    let Raw::Mouse(mouse) = raw else { return None };
    (mouse.kind == MouseEventKind::Down(MouseButton::Left)).then(|| Position::new(mouse.column, mouse.row))
}

/// The key of a terminal event; `None` if it is another event, or hatui does not use the key.
pub fn key(raw: &Raw) -> Option<Key> {
    match raw {
        Raw::Key(key) if key.kind != KeyEventKind::Release => key_of(key.code, key.modifiers),
        _ => None,
    }
}

fn key_of(code: KeyCode, modifiers: KeyModifiers) -> Option<Key> {
    Some(match code {
        KeyCode::Char(c) if modifiers.contains(KeyModifiers::CONTROL) => Key::Ctrl(c.to_ascii_lowercase()),
        KeyCode::Char(c) => Key::Char(c),
        KeyCode::Enter => Key::Enter,
        KeyCode::Esc => Key::Esc,
        KeyCode::Tab => Key::Tab,
        KeyCode::BackTab => Key::BackTab,
        KeyCode::Backspace => Key::Backspace,
        KeyCode::Delete => Key::Delete,
        KeyCode::Up => Key::Up,
        KeyCode::Down => Key::Down,
        KeyCode::Left => Key::Left,
        KeyCode::Right => Key::Right,
        KeyCode::PageUp => Key::PageUp,
        KeyCode::PageDown => Key::PageDown,
        KeyCode::Home => Key::Home,
        KeyCode::End => Key::End,
        _ => return None,
    })
}
