//! Pasted text. It goes only into a field: as keys, its letters would run commands.

use super::screen::Overlay;
use super::{App, Key};

impl App {
    /// Whether a letter is text now, and no command.
    pub(crate) fn is_typing(&self) -> bool {
        match self.context.screen.overlays.last() {
            _ if self.context.screen.is_too_small() => false,
            Some(Overlay::Palette { .. } | Overlay::FilterInput { .. }) => true,
            Some(Overlay::Action { .. }) => self.action_takes_text(),
            Some(Overlay::Config) => self.config_takes_text(),
            _ => false,
        }
    }

    /// Puts one line into the open field. The end of that line confirms nothing.
    #[doc(hidden)]
    pub fn paste(&mut self, text: &str) {
        let line = text.trim_matches(['\r', '\n']);
        if line.contains(['\r', '\n']) {
            return self.refuse_pasted_lines();
        }
        for letter in line.replace('\t', " ").chars().filter(|letter| !letter.is_control()) {
            // A space can open the list of a field, in which letters select.
            if !self.is_typing() {
                return self.context.notify("paste ignored: no text field is open");
            }
            self.press(Key::Char(letter));
        }
    }

    pub(crate) fn refuse_pasted_lines(&mut self) {
        let fix = match self.context.screen.overlays.last() {
            Some(Overlay::Palette { .. }) => "save them, then use :edit FILE",
            _ => "paste one line into an empty field",
        };
        self.context.notify(format!("several lines pasted, none run: {fix}"));
    }
}
