//! Keys on the page of an action.

use super::quit::QuitState;
use super::{Actions, CurrentAction, Stage};
use crate::action::intent::Intent;
use crate::action::plan::Undo;
use crate::action::{Danger, Execution};
use crate::app::context::AppContext;
use crate::app::screen::Overlay;
use crate::app::{Key, KeyTarget, LineEdit};

impl Actions {
    /// Handles a key; `false`: not handled, and the caller may only scroll with it.
    pub(in crate::app) fn press(&mut self, key: Key, context: &mut AppContext) -> bool {
        if self.type_secret(key, context) || self.is_too_soon(key, context) {
            return true;
        }
        let Some(current) = &mut self.current else {
            context.screen.overlays.pop();
            return true;
        };
        match &current.stage {
            Stage::Ready { plan, .. } if !plan.refused() => match (plan.confirmation.danger, key) {
                (_, Key::Esc) | (Danger::Confirm, Key::Char('n' | 'q')) => self.drop_current(context),
                // While a name is typed, `p` is text input.
                (Danger::Confirm, Key::Char('p')) | (_, Key::Ctrl('p')) => self.toggle_keep(context),
                (Danger::Confirm, Key::Left | Key::Right | Key::Tab | Key::BackTab | Key::Char('h' | 'l')) => {
                    current.chosen = !current.chosen;
                }
                (Danger::Confirm, Key::Char('y')) => current.chosen = true,
                (Danger::Confirm, Key::Enter) if !current.chosen => self.drop_current(context),
                (Danger::Statement, Key::Tab | Key::BackTab) => current.stated = !current.stated,
                (_, Key::Enter) if plan.confirmation.is_given(current.typed.text(), current.stated) => {
                    self.confirm(context);
                    // An action that was started on the stage runs there.
                    if let [.., Overlay::Stage, Overlay::Action { .. }] = context.screen.overlays.as_slice() {
                        context.screen.overlays.pop();
                    }
                }
                (Danger::Statement, Key::Enter) if !current.stated => {
                    context.notify("type the name and confirm the statement (Tab)");
                }
                (_, Key::Enter) => context.notify("wrong name: nothing was run"),
                (Danger::Confirm, _) | (_, Key::Up | Key::Down | Key::PageUp | Key::PageDown) => return false,
                _ => {
                    current.typed.press(key);
                }
            },
            // Enter only starts another preview here.
            Stage::Ready { plan, preview }
                if key == Key::Enter && preview.needs_lasting_constraint(plan, context.situation()) =>
            {
                self.toggle_keep(context);
            }
            Stage::Running { .. } => match key {
                Key::Char('q') if self.quit_state != QuitState::No => self.request_quit(None, context),
                Key::Esc | Key::Char('q') => {
                    context.screen.overlays.pop();
                    context.notify("action still running (press a)");
                }
                Key::Char('S') if self.shows_commands => self.shows_commands = false,
                Key::Char('a' | 'S') => self.shows_commands = true,
                Key::Char('x') => self.advance(context, Execution::cancel),
                _ => return false,
            },
            Stage::Previewing { .. } if key == Key::Enter => {
                context.notify("nothing was run: Enter came before the end of the preview");
            }
            stage => match (key, stage) {
                (Key::Esc | Key::Char('q') | Key::Enter, _) => self.drop_current(context),
                (Key::Char('u'), Stage::Over { plan, .. }) if plan.is_edit() => self.undo_ended_edit(context),
                (Key::Char('u'), Stage::Over { plan, .. }) => {
                    if let Undo::By(intent) = plan.undo.clone() {
                        self.start(&intent, context);
                    }
                }
                _ => return false,
            },
        }
        true
    }

    /// Whether the page has just changed by itself: the key may be aimed at the old one.
    fn is_too_soon(&self, key: Key, context: &mut AppContext) -> bool {
        let Some(CurrentAction { stage, .. }) = &self.current else { return false };
        if context.screen.is_stable(KeyTarget::Action, context.now) {
            return false;
        }
        match (stage, key) {
            // Scrolling does no harm, and the undo only opens a preview.
            (Stage::Running { .. }, _) | (_, Key::Char('j' | 'k')) | (Stage::Over { .. }, Key::Char('u')) => false,
            // The status line shows the result.
            (Stage::Over { .. }, Key::Esc | Key::Char('q')) => context.screen.overlays.pop().is_some(),
            // Typing a name continues.
            (Stage::Ready { plan, .. }, Key::Char(_))
                if !plan.refused() && plan.confirmation.danger != Danger::Confirm =>
            {
                false
            }
            (_, Key::Enter) => context.is_too_soon(KeyTarget::Action),
            (_, Key::Char(_)) => {
                context.is_too_soon(KeyTarget::Action);
                // The delay restarts with each letter typed for the old page.
                context.screen.turned.insert(KeyTarget::Action, context.now);
                true
            }
            _ => false,
        }
    }

    /// Switches a move between a temporary and a permanent constraint.
    fn toggle_keep(&mut self, context: &mut AppContext) {
        let Some(CurrentAction { stage: Stage::Ready { plan, .. }, refreshed, .. }) = &self.current else { return };
        let Intent::Move { resource, to, keep } = &plan.intent else { return };
        let intent = Intent::Move { resource: resource.clone(), to: to.clone(), keep: !keep };
        let reason = refreshed.clone();
        self.replan(&intent, reason, LineEdit::default(), context);
    }

    fn drop_current(&mut self, context: &mut AppContext) {
        context.screen.overlays.retain(|overlay| !matches!(overlay, Overlay::Action { .. }));
        self.current = None;
        self.edits.drop_current();
    }
}
