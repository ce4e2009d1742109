//! Keys on the page of an action.

use crate::action::Danger;
use crate::action::intent::Intent;
use crate::action::plan::{ActionPlan, Undo};
use crate::action::review::SummaryLevel;
use crate::app::App;
use crate::app::acts::{Act, MonitorGuard};
use crate::app::command::{Command, KeyPage};
use crate::app::screen::{KeyTarget, Overlay, Screen};
use crate::forecast::preview::Preview;
use crate::session::actions::quit::QuitState;
use crate::session::actions::{Actions, CurrentAction, Stage};
use crate::session::context::SessionContext;
use crate::text::{ActKind, Key, LineEdit};

/// The keys that the page has at a stage.
fn key_page(stage: &Stage) -> KeyPage {
    match stage {
        Stage::Ready { plan, .. } if plan.refused() => KeyPage::ActionResult,
        Stage::Ready { plan, .. } if plan.confirmation.danger == Danger::Confirm => KeyPage::Preview,
        Stage::Ready { .. } => KeyPage::PreviewWithName,
        Stage::Running { .. } => KeyPage::RunningAction,
        _ => KeyPage::ActionResult,
    }
}

fn loses_data(plan: &ActionPlan, preview: &Preview, context: &SessionContext) -> bool {
    let summary = preview.summary(plan, context.situation(), |_| None);
    summary.into_lines().iter().any(|line| line.level == SummaryLevel::LostData)
}

/// Whether the name to confirm cannot be typed without this key.
fn is_part_of_name(key: Key, stage: &Stage) -> bool {
    matches!((key, stage), (Key::Char(c), Stage::Ready { plan, .. }) if plan.confirmation.name.contains(c))
}

impl App {
    /// Runs the previewed action, unless it loses data.
    pub(in crate::app) fn say_yes(&mut self) {
        let Some(current) = &mut self.session.actions.current else { return };
        let Stage::Ready { plan, preview } = &current.stage else { return };
        if loses_data(plan, preview, &self.session.context) {
            current.chosen = true;
            return self.session.context.notify("nothing was run: this loses data, so it also needs Enter");
        }
        self.run_confirmed();
    }

    /// Previews the undo of the action that has ended. Without one, lists the changes that can be undone.
    pub(in crate::app) fn undo_last_action(&mut self) {
        if !self.session.actions.undo_ended(&mut self.session.context) {
            self.open_changes();
        }
    }
}

impl Actions {
    /// Handles a key; `false`: not handled, and the caller may only scroll with it.
    pub(in crate::app) fn press(
        &mut self,
        key: Key,
        screen: &mut Screen,
        guard: &mut MonitorGuard,
        context: &mut SessionContext,
    ) -> bool {
        if self.type_secret(key, context) || self.is_too_soon(key, screen, context) {
            return true;
        }
        let Some(current) = &mut self.current else {
            screen.overlays.pop();
            return true;
        };
        let command = key_page(&current.stage).command(key);
        if command == Some(Command::CommandLog) && !is_part_of_name(key, &current.stage) {
            current.is_unfolded = !current.is_unfolded;
            self.shows_commands = true;
            if let Some(Overlay::Action { scroll }) = screen.overlays.last_mut() {
                *scroll = 0;
            }
            return true;
        }
        // A fix on this page is a command of the palette. A name has a colon only after its first letter.
        if Command::of_key(key) == Some(Command::Palette) && current.typed.text().is_empty() {
            return false;
        }
        match &current.stage {
            Stage::Ready { plan, .. } if !plan.refused() => match (plan.confirmation.danger, command) {
                (_, Some(Command::Back)) => self.cancel_preview(screen, context),
                (_, Some(Command::KeepConstraint)) => self.toggle_keep(context),
                (Danger::Confirm, Some(Command::Toggle)) => current.chosen = !current.chosen,
                (Danger::Confirm, Some(Command::ChooseRun)) => guard.request(Act::SayYes, ActKind::Answer),
                (Danger::Confirm, Some(Command::Open)) if !current.chosen => self.cancel_preview(screen, context),
                (Danger::Confirm, Some(Command::Open)) => guard.request(Act::RunAction, ActKind::Answer),
                (Danger::Statement, Some(Command::Toggle)) => current.stated = !current.stated,
                (_, Some(Command::Open)) if plan.confirmation.is_given(current.typed.text(), current.stated) => {
                    guard.request(Act::RunAction, ActKind::Name);
                }
                (Danger::Statement, Some(Command::Open)) if !current.stated => {
                    context.notify("type the name and confirm the statement (Tab)");
                }
                (_, Some(Command::Open)) => context.notify("wrong name: nothing was run"),
                (Danger::Confirm, _) | (_, Some(Command::Up | Command::Down | Command::PageUp | Command::PageDown)) => {
                    return false;
                }
                _ => {
                    current.typed.press(key);
                }
            },
            // Enter only starts another preview here, as the key of a preview does.
            Stage::Ready { plan, preview }
                if (command == Some(Command::Open)
                    || KeyPage::Preview.command(key) == Some(Command::KeepConstraint))
                    && preview.needs_lasting_constraint(plan, context.situation()) =>
            {
                self.toggle_keep(context);
            }
            Stage::Running { .. } => match command {
                Some(Command::Quit) if self.quit_state != QuitState::No => guard.request(Act::Quit, ActKind::Stop),
                Some(Command::Back | Command::Quit) => {
                    screen.overlays.pop();
                }
                Some(Command::Stage) if self.shows_commands => {
                    self.shows_commands = false;
                    current.is_unfolded = false;
                }
                Some(Command::Action | Command::Stage) => {
                    self.shows_commands = true;
                    current.is_unfolded = true;
                }
                Some(Command::Cancel) => guard.request(Act::CancelAction, ActKind::Stop),
                _ => return false,
            },
            Stage::Previewing { .. }
                if matches!(KeyPage::Preview.command(key), Some(Command::Open | Command::ChooseRun)) =>
            {
                context.notify(format!("nothing was run: {} was typed before the preview appeared", key.label()));
            }
            stage => match (command, stage) {
                (Some(Command::Back | Command::Open), _) => self.drop_current(screen),
                (Some(Command::Undo), Stage::Over { .. }) => {
                    self.undo_ended(context);
                }
                _ => return false,
            },
        }
        true
    }

    /// Previews the undo of the current action; `false`: it has not ended, or has no undo.
    fn undo_ended(&mut self, context: &mut SessionContext) -> bool {
        let Some(CurrentAction { stage: Stage::Over { plan, .. }, .. }) = &self.current else { return false };
        if plan.intent.is_edit() {
            return self.undo_ended_edit(context);
        }
        let Undo::By(intent) = plan.undo.clone() else { return false };
        self.start(&intent, context);
        true
    }

    /// Whether the page has just changed by itself: the key may be aimed at the old one.
    fn is_too_soon(&self, key: Key, screen: &mut Screen, context: &mut SessionContext) -> bool {
        let Some(CurrentAction { stage, .. }) = &self.current else { return false };
        if screen.is_stable(KeyTarget::Action, context.now) {
            return false;
        }
        let is_letter = matches!(key, Key::Char(_));
        let scrolls = matches!(Command::of_key(key), Some(Command::Up | Command::Down));
        match (stage, key_page(stage).command(key)) {
            // Scrolling and unfolding do no harm, and the undo only opens a preview.
            _ if scrolls => false,
            (Stage::Running { .. }, _) | (_, Some(Command::CommandLog)) | (Stage::Over { .. }, Some(Command::Undo)) => {
                false
            }
            // The rows above the footer show the result.
            (Stage::Over { .. }, Some(Command::Back)) => screen.overlays.pop().is_some(),
            // Typing a name continues.
            _ if is_letter && key_page(stage) == KeyPage::PreviewWithName => false,
            (_, Some(Command::Open)) => screen.is_too_soon(KeyTarget::Action, context),
            _ if is_letter => {
                screen.is_too_soon(KeyTarget::Action, context);
                // The delay restarts with each letter typed for the old page.
                screen.turned.insert(KeyTarget::Action, context.now);
                true
            }
            _ => false,
        }
    }

    /// Switches a move between a temporary and a permanent constraint.
    fn toggle_keep(&mut self, context: &mut SessionContext) {
        let Some(CurrentAction { stage: Stage::Ready { plan, .. }, refreshed, .. }) = &self.current else { return };
        let Intent::Move { resource, to, keep } = &plan.intent else { return };
        let intent = Intent::Move { resource: resource.clone(), to: to.clone(), keep: !keep };
        let reason = refreshed.clone();
        self.replan(&intent, reason, LineEdit::default(), context);
    }

    fn cancel_preview(&mut self, screen: &mut Screen, context: &mut SessionContext) {
        self.drop_current(screen);
        context.notify("cancelled: nothing was run");
    }

    pub(super) fn drop_current(&mut self, screen: &mut Screen) {
        screen.overlays.retain(|overlay| !matches!(overlay, Overlay::Action { .. }));
        self.current = None;
        self.edits.drop_current();
    }
}
