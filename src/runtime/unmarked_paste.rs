//! Recognises pasted lines on a terminal that does not mark a paste, such as a serial console.
//!
//! The end of the first line would submit the field, and the other lines would run as keys. Nobody types that fast.

use core::time::Duration;

use crossterm::event::{Event as Raw, EventStream};
use futures_util::StreamExt as _;
use tokio::time::timeout;

use super::input;
use crate::app::Key;

/// The longest pause between two keys that counts as one paste. A key that is held down repeats more slowly.
const KEY_GAP: Duration = Duration::from_millis(20);

/// The longest pause within a paste that is already recognised: a long one comes in several packets.
const PACKET_GAP: Duration = Duration::from_millis(300);

/// Reads what follows an Enter at once. Returns it if it was typed ahead, and `None` if it is pasted text, which is dropped.
pub(super) async fn keys_after_enter(keys: &mut EventStream) -> Option<Vec<Raw>> {
    let mut events = Vec::new();
    let mut text = String::new();
    while let Ok(Some(Ok(raw))) = timeout(KEY_GAP, keys.next()).await {
        let key = input::key(&raw);
        events.push(raw);
        match key {
            // A further command is meant for hatui.
            Some(Key::Char(':')) if text.is_empty() => break,
            Some(Key::Char(letter)) => text.push(letter),
            Some(Key::Tab) => text.push(' '),
            Some(Key::Enter | Key::Ctrl('j')) => text.push('\n'),
            _ => break,
        }
        if is_text(&text) {
            while let Ok(Some(Ok(_))) = timeout(PACKET_GAP, keys.next()).await {}
            return None;
        }
    }
    Some(events)
}

/// Whether this is more than a person types ahead: a whole line, or a word as long as `exit`.
fn is_text(text: &str) -> bool {
    let letters = text.chars().filter(|letter| !letter.is_whitespace()).count();
    letters >= "exit".len() || (letters > 0 && text.ends_with('\n'))
}
