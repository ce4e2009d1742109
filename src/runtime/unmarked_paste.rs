//! Recognises pasted lines on a terminal that does not mark a paste, such as a serial console.
//!
//! The end of the first line would submit the field, and the other lines would run as keys. Nobody types that fast.

use core::time::Duration;

use crossterm::event::Event as Raw;
use futures_util::StreamExt as _;
use tokio::time::timeout;

use super::input;
use super::terminal_input::TerminalInput;
use crate::text::Key;

/// The longest pause between two keys that counts as one paste. A key that is held down repeats more slowly.
const KEY_GAP: Duration = Duration::from_millis(20);

/// The longest pause within a paste that is already recognised: a long one comes in several packets.
const PACKET_GAP: Duration = Duration::from_millis(300);

/// What follows an Enter at once.
pub(super) enum AfterEnter {
    Typed(Vec<Raw>),
    Pasted(String),
}

pub(super) async fn keys_after_enter(keys: &mut TerminalInput) -> AfterEnter {
    let mut events = Vec::new();
    let mut text = String::new();
    while let Ok(Some(Ok(raw))) = timeout(KEY_GAP, keys.next()).await {
        let letter = letter_of(&raw);
        events.push(raw);
        match letter {
            // A further command is meant for hatui.
            Some(':') if text.is_empty() => break,
            Some(letter) => text.push(letter),
            None => break,
        }
        if is_text(&text) {
            while let Ok(Some(Ok(raw))) = timeout(PACKET_GAP, keys.next()).await {
                text.extend(letter_of(&raw));
            }
            // The Enter was the first half of a line break that has two characters.
            let text = text.strip_prefix('\n').unwrap_or(&text);
            return AfterEnter::Pasted(text.replace("\r\n", "\n").replace('\r', "\n"));
        }
    }
    AfterEnter::Typed(events)
}

fn letter_of(raw: &Raw) -> Option<char> {
    match input::key(raw)? {
        Key::Char(letter) => Some(letter),
        Key::Tab => Some(' '),
        Key::Enter => Some('\r'),
        Key::Ctrl('j') => Some('\n'),
        _ => None,
    }
}

/// Whether this is more than a person types ahead: a whole line, or a word as long as `exit`.
fn is_text(text: &str) -> bool {
    let letters = text.chars().filter(|letter| !letter.is_whitespace()).count();
    letters >= "exit".len() || (letters > 0 && text.ends_with(['\r', '\n']))
}
