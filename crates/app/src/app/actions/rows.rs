//! A confirmed action leaves the screen to the cluster: it has rows above the footer, and only trouble opens its page again.

use core::time::Duration;

use crate::action::Outcome;
use crate::app::App;
use crate::app::command::{Command, KeyPage};
use crate::app::pages::is_part_of_rolling;
use crate::app::screen::{KeyTarget, Overlay};
use crate::pages::action::{has_ended_well, rows};
use crate::session::actions::{CurrentAction, Stage};
use crate::text::{Line, Tone};

/// How long the rows show a good result. They cover a line of the screen, and the key for the details still works later.
const GOOD_RESULT_TIME: Duration = Duration::from_mins(1);

impl App {
    /// The rows of an action that runs or has ended; none while its page is open.
    pub fn action_rows(&self, width: usize) -> Vec<Line> {
        let Some(current) = self.action_in_rows() else { return Vec::new() };
        let key = KeyPage::Any.key_name(Command::Action).unwrap_or_default();
        let key = Line::of(Tone::Dim, "  (").and(Tone::Key, key).and(Tone::Dim, ": details)");
        rows(&self.session, current, key, width)
    }

    pub(in crate::app) fn action_in_rows(&self) -> Option<&CurrentAction> {
        let current = self.session.actions.current()?;
        let is_shown = match &current.stage {
            Stage::Running { .. } => true,
            Stage::Over { verdict, .. } => verdict.outcome != Outcome::Done || !self.is_result_old(),
            Stage::Refused { .. } | Stage::Previewing { .. } | Stage::Ready { .. } => false,
        };
        (is_shown && (!self.screen.shows_action() || self.is_action_on_stage())).then_some(current)
    }

    /// An old success would also read as the result of a new outage.
    fn is_result_old(&self) -> bool {
        let finished_at = self.session.actions.finished_at;
        self.session.now().since(finished_at) >= GOOD_RESULT_TIME
            || self.session.actions().stopwatch().latest().is_some_and(|outage| outage.began > finished_at)
    }

    /// Runs the previewed action, and closes its page.
    pub(in crate::app) fn run_confirmed(&mut self) {
        self.session.actions.confirm(&mut self.session.context);
        // The page of a rolling maintenance hides the cluster anyway, and the result leads to its next step.
        if !self.session.actions.is_running() || is_part_of_rolling(self) {
            return;
        }
        self.screen.overlays.retain(|overlay| !matches!(overlay, Overlay::Action { .. }));
        // The list of changes would hide what the undo moves.
        self.screen.overlays.pop_if(|overlay| matches!(overlay, Overlay::Changes { .. }));
        self.awaits_result = true;
    }

    /// Opens the page of a confirmed action that has not ended well, or whose preview is new. It waits for a user who types or chooses.
    pub(in crate::app) fn open_on_trouble(&mut self) {
        if !self.awaits_result || self.session.actions.is_running() {
            return;
        }
        if self.screen.shows_action() || self.session.actions.current().is_none_or(has_ended_well) {
            self.awaits_result = false;
        } else if self.can_navigate() && !self.is_typing() {
            self.awaits_result = false;
            self.screen.open(Overlay::Action { scroll: 0 });
            self.screen.turned.insert(KeyTarget::Action, self.session.now());
            self.session.changed = true;
        }
    }

    /// Opens the page of the action.
    pub(in crate::app) fn show_action(&mut self) {
        self.session.actions.shows_commands = true;
        // No key was aimed at an earlier state of this page.
        if self.session.actions.current().is_some_and(has_ended_well) {
            self.screen.turned.remove(&KeyTarget::Action);
        }
        self.screen.open(Overlay::Action { scroll: 0 });
    }

    /// Removes the rows of a result; `false`: there are none.
    pub(in crate::app) fn dismiss_result(&mut self) -> bool {
        let has_result = self.action_in_rows().is_some() && !self.session.actions.is_running();
        // Trouble may have opened its page between two Esc that were meant for another one.
        let has_trouble = has_result && !self.session.actions.current().is_some_and(has_ended_well);
        if has_result && !(has_trouble && self.screen.is_too_soon(KeyTarget::Action, &mut self.session.context)) {
            self.session.actions.drop_current(&mut self.screen);
        }
        has_result
    }
}
