//! A text field of one line.

use super::Key;

/// The text and the cursor of the field.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct LineEdit {
    text: String,
    /// In characters from the start.
    cursor: usize,
    /// Whether the text is only a proposal: typing replaces it, any other key of the field edits it.
    is_proposed: bool,
}

/// The longest text, in characters.
const MAX_CHARS: usize = 4000;

impl LineEdit {
    /// A field with `text`, the cursor at its end.
    pub fn new(text: &str) -> Self {
        Self { text: text.to_owned(), cursor: text.chars().count(), is_proposed: false }
    }

    /// A field with a text that typing replaces.
    pub(crate) fn proposed(text: &str) -> Self {
        Self { is_proposed: true, ..Self::new(text) }
    }

    /// Whether typing replaces the text.
    pub fn is_proposed(&self) -> bool {
        self.is_proposed
    }

    /// The text.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Where the cursor is, in characters from the start.
    pub fn cursor(&self) -> usize {
        self.cursor
    }

    /// A copy of this field with a `*` for each character.
    #[must_use]
    pub fn masked(&self) -> Self {
        Self { text: "*".repeat(self.text.chars().count()), ..*self }
    }

    fn byte_offset(&self, char_index: usize) -> usize {
        self.text.char_indices().nth(char_index).map_or(self.text.len(), |(at, _)| at)
    }

    /// Handles a key; `false` if the field does not use it.
    pub fn press(&mut self, key: Key) -> bool {
        // A pasted line feed arrives as Ctrl-J. It separates values, as a space does.
        let key = if key == Key::Ctrl('j') { Key::Char(' ') } else { key };
        // A space begins the next item of a list.
        if core::mem::take(&mut self.is_proposed) && matches!(key, Key::Char(c) if c != ' ') {
            *self = Self::default();
        }
        match key {
            Key::Char(c) if !c.is_control() && self.text.chars().count() < MAX_CHARS => {
                let at = self.byte_offset(self.cursor);
                self.text.insert(at, c);
                self.cursor += 1;
            }
            Key::Backspace if self.cursor > 0 => {
                self.cursor -= 1;
                let at = self.byte_offset(self.cursor);
                self.text.remove(at);
            }
            Key::Delete if self.cursor < self.text.chars().count() => {
                let at = self.byte_offset(self.cursor);
                self.text.remove(at);
            }
            Key::Left => self.cursor = self.cursor.saturating_sub(1),
            Key::Right => self.cursor = (self.cursor + 1).min(self.text.chars().count()),
            Key::Home | Key::Ctrl('a') => self.cursor = 0,
            Key::End | Key::Ctrl('e') => self.cursor = self.text.chars().count(),
            Key::Ctrl('u') => *self = Self::default(),
            Key::Char(_) | Key::Backspace | Key::Delete => {}
            _ => return false,
        }
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_edited_at_the_cursor() {
        let mut line = LineEdit::new("wéb");
        for key in [Key::Left, Key::Backspace, Key::Char('e'), Key::End, Key::Char('!')] {
            assert!(line.press(key));
        }
        assert_eq!((line.text(), line.cursor()), ("web!", 4));
        assert!(!line.press(Key::Enter));
    }
}
