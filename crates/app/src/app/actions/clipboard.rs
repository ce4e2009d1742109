//! Copies to the terminal's clipboard: the commands of an action, or the text of a page.

use crate::action::Danger;
use crate::action::plan::ActionPlan;
use crate::app::App;
use crate::app::command::Command;
use crate::app::pages::page;
use crate::app::screen::Overlay;
use crate::edit::prepare::EditNeed;
use crate::model::Text;
use crate::session::actions::Stage;
use crate::session::effect::Effect;
use crate::text::Key;

/// The largest copy, in bytes: the limit that all terminals with OSC 52 accept.
const MAX_BYTES: usize = 74_000;

/// The columns of a copied page: no line is folded.
const PAGE_WIDTH: usize = 4000;

/// The columns of the copied help: on a wider page it has two columns.
const HELP_WIDTH: usize = 80;

impl App {
    /// Whether a key copies the commands. While a name is typed, `Y` is text input.
    pub(in crate::app) fn is_copy_key(&self, key: Key) -> bool {
        Command::of_key(key) == Some(Command::Copy) && !(matches!(key, Key::Char(_)) && self.action_takes_text())
    }

    /// Whether the page of the action asks for a name or a secret.
    pub(in crate::app) fn action_takes_text(&self) -> bool {
        match self.session.actions().current().map(|current| &current.stage) {
            Some(Stage::Ready { plan, .. }) => !plan.refused() && plan.confirmation.danger > Danger::Confirm,
            _ => matches!(self.session.edit_need(), Some(EditNeed::Prompt(_))),
        }
    }

    /// Copies the commands of the action on top, one per line; else the page on top, or the details of the selection.
    pub(in crate::app) fn copy(&mut self) {
        let top = self.screen.overlays.last();
        let action = self.session.actions.current().filter(|_| matches!(top, Some(Overlay::Action { .. })));
        // The commands of a change are of no use without their patches, which can contain secrets.
        let plan = action.and_then(|current| current.stage.plan()).filter(|plan| !plan.intent.is_edit());
        let commands: Vec<String> = plan.into_iter().flat_map(ActionPlan::commands).map(ToString::to_string).collect();
        if commands.iter().any(|command| Text::new(command).as_str() != command) {
            return self.session.context.notify("not copied: a command contains control characters");
        }
        match commands.len() {
            0 => self.copy_page(),
            // No newline at the end: pasted into a shell by mistake, the last command does not run.
            1 => self.send_to_clipboard("command", commands.concat()),
            number => self.send_to_clipboard(&format!("{number} commands"), commands.join("\n")),
        }
    }

    fn copy_page(&mut self) {
        let details = || self.selected().map(|subject| Overlay::Details { subject, scroll: 0 });
        let shown = self.screen.overlays.last().cloned().or_else(details);
        let width = if let Some(Overlay::Help { .. }) = shown { HELP_WIDTH } else { PAGE_WIDTH };
        let Some(page) = shown.and_then(|shown| page(self, &shown, width)) else {
            return self.session.context.notify("nothing to copy");
        };
        let (mut text, mut copied) = (page.title, 0);
        for line in &page.lines {
            let line_text = line.text();
            let line_text = line_text.trim_end();
            if text.len() + 1 + line_text.len() > MAX_BYTES {
                break;
            }
            text.push('\n');
            text.push_str(line_text);
            copied += 1;
        }
        let total = page.lines.len();
        let what = if copied < total { format!("{copied} of {total} lines") } else { "page".to_owned() };
        self.send_to_clipboard(&what, text);
    }

    fn send_to_clipboard(&mut self, what: &str, text: String) {
        self.session.context.notify(format!("{what} sent to the terminal's clipboard; tmux needs set-clipboard on"));
        self.session.context.effects.push(Effect::Copy(text));
    }
}
