//! Quitting while an action runs: its temporary changes are undone first, if possible. A lost terminal cancels nothing.

use core::time::Duration;

use super::{Actions, Stage};
use crate::action::Execution;
use crate::action::intent::Intent;
use crate::action::journal::JournalEntry;
use crate::action::open_outage::last_words;
use crate::action::plan::Undo;
use crate::model::units::joined;
use crate::model::{Fix, own};
use crate::session::Session;
use crate::session::context::{SessionContext, SessionNews};
use crate::syntax::to_command;
use crate::wire::Stamp;

/// The time limit for undoing: a session manager sends SIGKILL not long after this.
const UNDO_TIMEOUT: Duration = Duration::from_secs(10);

/// The state of quitting.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum QuitState {
    /// Not quitting.
    #[default]
    No,
    /// Quit was pressed while an action runs, or a node is in standby for rolling maintenance: a second time confirms it.
    Asked,
    /// The action is being stopped, since this time.
    Since(Stamp),
    /// The terminal is gone: hatui ends when the action has its verdict.
    AfterAction,
}

impl QuitState {
    /// Whether hatui ends with the action, at the latest.
    pub(super) fn is_ending(self) -> bool {
        matches!(self, Self::Since(_) | Self::AfterAction)
    }
}

impl Actions {
    /// Quits; while an action runs, or if something else stays `unfinished`, only after a second press.
    pub(crate) fn request_quit(&mut self, unfinished: Option<String>, context: &mut SessionContext) {
        match (self.quit_state, unfinished) {
            (QuitState::No, _) if self.is_running() => {
                self.quit_state = QuitState::Asked;
                context.announce(SessionNews::ActionInTheWay);
                context.notify("action still running: press again to cancel it and quit");
            }
            (QuitState::Asked, _) if self.is_running() => self.cancel_and_quit(context),
            (QuitState::No, Some(unfinished)) => {
                self.quit_state = QuitState::Asked;
                context.notify(format!("{unfinished}; press q again to quit"));
            }
            _ => context.quit(),
        }
    }

    /// Quits without confirmation, for signals.
    pub(crate) fn terminate(&mut self, context: &mut SessionContext) {
        match self.quit_state {
            _ if !self.is_running() => context.quit(),
            QuitState::Since(_) => {}
            QuitState::No | QuitState::Asked | QuitState::AfterAction => self.cancel_and_quit(context),
        }
    }

    /// Quits without a terminal. A cancel halfway would interrupt the service for nothing, so a confirmed action goes on.
    pub(crate) fn hang_up(&mut self, context: &mut SessionContext) {
        if !self.is_running() {
            context.quit();
        } else if !self.quit_state.is_ending() {
            self.quit_state = QuitState::AfterAction;
        }
    }

    /// Cancels the first press of quit: another key was pressed.
    pub(crate) fn cancel_quit(&mut self) {
        if self.quit_state == QuitState::Asked {
            self.quit_state = QuitState::No;
        }
    }

    fn cancel_and_quit(&mut self, context: &mut SessionContext) {
        self.quit_state = QuitState::Since(context.now);
        self.advance(context, Execution::cancel);
        if let Some(part) = self.finishing() {
            return context.notify(format!("finishing the {part}, then quitting; press again to quit now"));
        }
        let seconds = UNDO_TIMEOUT.as_secs();
        context.notify(format!("stopping the action, then quitting (max. {seconds} s); press again to quit now"));
    }

    /// The part of the action that goes on after a cancel: `move`.
    pub fn finishing(&self) -> Option<&'static str> {
        let Stage::Running { execution, .. } = &self.current.as_ref()?.stage else { return None };
        execution.finishing()
    }

    /// Whether hatui ends without the verdict of its action, because the time limit is over.
    pub(super) fn can_quit(&self, context: &SessionContext) -> bool {
        let QuitState::Since(since) = self.quit_state else { return false };
        let stage = self.current.as_ref().map(|current| &current.stage);
        let has_begun = matches!(stage, Some(Stage::Running { execution, .. }) if execution.has_begun());
        let is_late = matches!(stage, Some(Stage::Running { execution, .. }) if execution.is_ending_late());
        let awaits_result = is_late || (self.is_attended && self.own_leftovers.is_empty());
        !has_begun || (context.now.since(since) >= UNDO_TIMEOUT && !awaits_result)
    }
}

impl Session {
    /// A person has interrupted hatui, and can do so again. So a cancelled action gets the time for its result.
    pub fn expect_second_interrupt(&mut self) {
        self.actions.is_attended = true;
    }

    /// What is known of an action that has no verdict, with what stays changed and its undo.
    fn unfinished_state(&self, execution: &Execution) -> String {
        let (plan, lasting) = (execution.plan(), execution.lasting_changes());
        let has_leftovers = !self.actions.own_leftovers.is_empty();
        let state = match plan.intent {
            Intent::Stack(_) => "cancelled, result unknown; nothing is undone: run it again to continue",
            Intent::Move { .. } | Intent::Vacate { .. } if execution.finishing().is_some() => {
                "the cluster finishes the move by itself"
            }
            _ if has_leftovers => "cancelled",
            _ if lasting.is_empty() => "cancelled, result unknown; nothing left over",
            _ => "cancelled, result unknown",
        };
        let undo = match &plan.undo {
            Undo::By(intent) if !lasting.is_empty() && !has_leftovers => to_command(intent, self.situation()),
            _ => None,
        };
        let undo = undo.map(|command| format!("to undo it: hatui {command}"));
        joined([state.to_owned()].into_iter().chain(lasting).chain(undo), "; ")
    }

    /// Messages for the shell after quitting: the result of the action, and what is left over, with its fix.
    pub fn exit_messages(&self) -> Vec<String> {
        let resume = Fix::from(own!["cluster", "rolling", "--resume"]);
        let unfinished = self.is_patching().then(|| format!("rolling maintenance has not ended; fix: {resume}"));
        let mut messages = Vec::from_iter(unfinished);
        let is_acting = matches!(self.actions.current.as_ref().map(|own| &own.stage), Some(Stage::Running { execution, .. })
            if execution.has_begun() && !execution.plan().intent.stops_cluster());
        // A drill has its own.
        let is_unfinished = (self.is_patching() || is_acting) && !self.is_drilling();
        let present = if is_unfinished { last_words(self.situation(), None) } else { Vec::new() };
        if !self.actions.quit_state.is_ending() {
            return [messages, present].concat();
        }
        if let Some(current) = &self.actions.current {
            let title = current.stage.plan().map_or_default(|plan| plan.title.clone());
            messages.push(match &current.stage {
                Stage::Over { verdict, .. } => {
                    let notes: Vec<String> = verdict.notes.iter().map(|note| format!("; {note}")).collect();
                    format!("{title}: {}{}", verdict.outcome.word(), notes.concat())
                }
                Stage::Running { execution, .. } if !execution.has_begun() => {
                    format!("{title}: cancelled; nothing was changed")
                }
                Stage::Running { execution, .. } => format!("{title}: {}", self.unfinished_state(execution)),
                _ => format!("{title}: nothing was run"),
            });
        }
        for leftover in self.actions.own_leftovers.iter().filter_map(JournalEntry::left) {
            messages.push(format!(
                "left over: {}; fix: {}; or start hatui again and press U",
                leftover.description(),
                leftover.undo()
            ));
        }
        [messages, present].concat()
    }
}
