//! Pasted text. It goes into a field or into a preview: as keys, its letters would run commands.

use super::App;
use super::screen::Overlay;
use crate::syntax::without_prompt;
use crate::text::{Key, LineEdit};

impl App {
    /// Whether a letter is text now, and no command.
    pub fn is_typing(&self) -> bool {
        match self.screen.overlays.last() {
            _ if self.screen.is_too_small() => false,
            Some(Overlay::Palette { .. } | Overlay::FilterInput { .. }) => true,
            Some(Overlay::Menu(menu)) => menu.search_text().is_some(),
            Some(Overlay::Action { .. }) => self.action_takes_text(),
            Some(Overlay::Config) => self.config_takes_text(),
            _ => false,
        }
    }

    /// Puts one line into the open field, or previews several as one change. The end of a line confirms nothing.
    pub fn paste(&mut self, text: &str) {
        let line = text.trim_matches(['\r', '\n']);
        if line.contains(['\r', '\n']) {
            return self.paste_lines(text);
        }
        let line = if self.palette_line() == Some("") { without_prompt(line) } else { line.to_owned() };
        for letter in line.replace('\t', " ").chars().filter(|letter| !letter.is_control()) {
            // A space can open the list of a field, in which letters select.
            if !self.is_typing() {
                return self.session.context.notify("paste ignored: no text field is open");
            }
            self.press(Key::Char(letter));
        }
    }

    fn palette_line(&self) -> Option<&str> {
        match self.screen.overlays.last() {
            Some(Overlay::Palette { line, .. }) if self.is_typing() => Some(line.text()),
            _ => None,
        }
    }

    fn paste_lines(&mut self, text: &str) {
        if let Some(typed) = self.palette_line() {
            let text = format!("{typed}{text}");
            self.screen.overlays.pop();
            self.session.edit_pasted_lines(&text);
        } else if matches!(self.screen.overlays.last(), None | Some(Overlay::Config)) && !self.is_typing() {
            self.session.edit_pasted_lines(text);
        } else {
            self.refuse_pasted_lines();
        }
    }

    /// Keeps the lines of a paste that is not marked until Enter is pressed. More of it can follow after a pause, and the end
    /// of a line must not confirm the preview.
    pub(super) fn hold_pasted_lines(&mut self, lines: &str) {
        let Some(first) = self.palette_line().map(str::to_owned) else { return self.refuse_pasted_lines() };
        let (whole, unfinished) = lines.rsplit_once('\n').unwrap_or(("", lines));
        self.held_lines.extend([first].into_iter().chain(whole.lines().map(str::to_owned)).map(|line| line + "\n"));
        self.open_palette(LineEdit::new(unfinished));
        self.session.context.notify("several lines pasted: press Enter for their preview");
    }

    /// Previews the held lines, with this one as their last; `false`: there are none.
    pub(super) fn run_held_lines(&mut self, last: &str) -> bool {
        let held = core::mem::take(&mut self.held_lines);
        if !held.is_empty() {
            self.session.edit_pasted_lines(&format!("{held}{last}"));
        }
        !held.is_empty()
    }

    fn refuse_pasted_lines(&mut self) {
        self.session.context.notify("several lines pasted, none run: close this page first (Esc)");
    }
}
