//! A key that arrives together with an Esc. tmux joins the two within its `escape-time`, and Alt with a key looks the same.
//!
//! The user has not seen what the Esc uncovers. So the key may open something there, but it answers, changes and ends nothing.

use super::App;
use super::command::Command;
use super::screen::Overlay;
use crate::text::Key;

impl App {
    /// Handles the Esc, and then the key if it only opens something.
    pub(super) fn type_joined_key(&mut self, key: Key) {
        self.type_key(Key::Esc);
        self.follow_news();
        self.follow_question();

        if self.only_opens(key) {
            self.type_key(key);
        } else {
            let ignored = format!("{} right after Esc was ignored", key.label());
            let of_esc = self.screen.notice.take().map(|notice| notice + "; ");
            self.session.context.notify(of_esc.unwrap_or_default() + &ignored);
        }
        // `E` can ask to leave the monitor for the wizard.
        if let Some(notice) = self.guard.note_joined_key() {
            self.session.context.notify(notice);
        }
    }

    /// Whether a key now moves, or opens a page, a list, a field or a preview.
    fn only_opens(&self, key: Key) -> bool {
        use Command::{Back, Copy, LogIn, Mark, Pause, Quit, Suspend, Undo};

        let can_confirm = matches!(key, Key::Enter | Key::Char('y'));
        if can_confirm || !self.can_navigate() || self.open_question().is_some() {
            return false;
        }
        let page = self.screen().overlays.last().and_then(Overlay::key_page);
        match page.and_then(|page| page.command(key)).or_else(|| Command::of_key(key)) {
            None | Some(Back | Copy | LogIn | Mark | Pause | Quit | Suspend) => false,
            // On the configuration, it drops the last collected change.
            Some(Undo) => !self.is_config_on_top() || self.session.collected_edits().is_empty(),
            // The commands that exist only on pages save, skip or cancel.
            Some(command) => command.entry().is_some(),
        }
    }
}
