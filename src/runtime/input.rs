//! Terminal input → events.

use crossterm::event::{Event as Raw, KeyCode, KeyEventKind, KeyModifiers, MouseButton, MouseEvent, MouseEventKind};

use crate::app::event::{Event, Mouse};
use crate::text::Key;
use crate::ui::hits::HitMap;

/// The event for a terminal event; `None` if hatui does not use it. `hits`: those of the frame on the terminal.
pub(super) fn event_of(raw: &Raw, hits: &HitMap) -> Option<Event> {
    match raw {
        Raw::Key(joined) if is_joined_to_esc(raw) => {
            Some(key_of(joined.code, joined.modifiers).map_or(Event::Key(Key::Esc), Event::JoinedKey))
        }
        Raw::Key(_) => key(raw).map(Event::Key),
        Raw::Mouse(raw) => mouse(*raw, hits).map(Event::Mouse),
        Raw::Paste(text) => Some(Event::Paste(text.clone())),
        Raw::Resize(columns, rows) => Some(Event::Resize { columns: *columns, rows: *rows }),
        _ => None,
    }
}

/// A click or a turn of the wheel; `None`: the mouse has done something else.
pub(super) fn mouse(raw: MouseEvent, hits: &HitMap) -> Option<Mouse> {
    let hit = hits.at(raw.column, raw.row);
    match raw.kind {
        MouseEventKind::Down(MouseButton::Left) => Some(Mouse::Click(hit)),
        MouseEventKind::ScrollUp => Some(Mouse::Wheel(hit, -3)),
        MouseEventKind::ScrollDown => Some(Mouse::Wheel(hit, 3)),
        _ => None,
    }
}

/// The key of a terminal event; `None` if it is another event, or hatui does not use the key. A key with Alt is Esc.
pub(crate) fn key(raw: &Raw) -> Option<Key> {
    match raw {
        _ if is_joined_to_esc(raw) => Some(Key::Esc),
        Raw::Key(key) if key.kind != KeyEventKind::Release => key_of(key.code, key.modifiers),
        _ => None,
    }
}

/// Whether this can be Esc and a further key: a terminal sends that as it sends Alt and the key. Ctrl-C keeps its meaning.
pub(super) fn is_joined_to_esc(raw: &Raw) -> bool {
    let Raw::Key(key) = raw else { return false };
    key.kind != KeyEventKind::Release
        && key.modifiers.contains(KeyModifiers::ALT)
        && key_of(key.code, key.modifiers) != Some(Key::Ctrl('c'))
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
