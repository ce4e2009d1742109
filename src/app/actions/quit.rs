//! Quitting while an action runs: its temporary changes are undone first, if possible.

use core::time::Duration;

use super::{Actions, Stage};
use crate::action::{Execution, JournalEntry};
use crate::app::context::AppContext;
use crate::app::{App, Overlay};
use crate::model::NodeName;
use crate::wire::Stamp;

/// The time limit for undoing: a session manager sends SIGKILL not long after this.
const AT_MOST: Duration = Duration::from_secs(10);

/// The state of quitting.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum QuitState {
    /// Not quitting.
    #[default]
    No,
    /// Quit was pressed while an action runs, or a node is in standby for rolling maintenance: a second time confirms it.
    Asked,
    /// The action is being stopped, since this time.
    Since(Stamp),
}

impl Actions {
    /// Quits; while an action runs, or if a node (`left`) stays in standby, only after a second press.
    pub(super) fn leave(&mut self, left: Option<&NodeName>, context: &mut AppContext) {
        match (self.leaving, left) {
            (QuitState::No, _) if self.is_running() => {
                self.leaving = QuitState::Asked;
                context.screen.lay(Overlay::Action { scroll: 0 });
                context.notify("action still running: press again to cancel it, undo its changes and quit");
            }
            (QuitState::Asked, _) if self.is_running() => self.wind_up(context),
            (QuitState::No, Some(node)) => {
                self.leaving = QuitState::Asked;
                context.notify(format!("rolling maintenance: {node} stays in standby; press q again to quit"));
            }
            _ => context.quit(),
        }
    }

    /// Quits without confirmation, for signals.
    pub(in crate::app) fn terminate(&mut self, context: &mut AppContext) {
        match self.leaving {
            _ if !self.is_running() => context.quit(),
            QuitState::Since(_) => {}
            QuitState::No | QuitState::Asked => self.wind_up(context),
        }
    }

    /// Cancels the first press of quit: another key was pressed.
    pub(in crate::app) fn stay(&mut self) {
        if self.leaving == QuitState::Asked {
            self.leaving = QuitState::No;
        }
    }

    fn wind_up(&mut self, context: &mut AppContext) {
        self.leaving = QuitState::Since(context.now);
        self.carry(context, Execution::cancel);
        let seconds = AT_MOST.as_secs();
        context.notify(format!("stopping the action, then quitting (max. {seconds} s); press again to quit now"));
    }

    /// Whether hatui can end: the changes are undone, or the time limit is over.
    pub(super) fn is_done_leaving(&self, context: &AppContext) -> bool {
        let QuitState::Since(since) = self.leaving else { return false };
        (self.own.is_empty() && !context.is_changing()) || context.now.since(since) >= AT_MOST
    }
}

impl App {
    /// Quits; if an action runs, or rolling maintenance leaves a node in standby, only after a second press.
    pub(in crate::app) fn leave(&mut self) {
        let situation = self.context.situation();
        let left = self.rolling.as_ref().and_then(|rolling| rolling.in_standby(situation)).cloned();
        self.actions.leave(left.as_ref(), &mut self.context);
    }

    /// Messages for the shell after quitting: the result of the action, and what is left over, with its fix.
    pub fn parting(&self) -> Vec<String> {
        let QuitState::Since(_) = self.actions.leaving else { return Vec::new() };
        let mut messages = Vec::new();
        if let Some(current) = &self.actions.current {
            let title = current.stage.plan().map(|plan| plan.title.clone()).unwrap_or_default();
            messages.push(match &current.stage {
                Stage::Over { verdict, .. } => {
                    let notes: Vec<String> = verdict.notes.iter().map(|note| format!("; {note}")).collect();
                    format!("{title}: {}{}", verdict.outcome.word(), notes.concat())
                }
                Stage::Running { execution, .. } if !execution.has_begun() => {
                    format!("{title}: cancelled; nothing was changed")
                }
                Stage::Running { .. } if self.actions.own.is_empty() => {
                    format!("{title}: cancelled, result unknown; nothing left over")
                }
                Stage::Running { .. } => format!("{title}: cancelled"),
                _ => format!("{title}: nothing was run"),
            });
        }
        for left in self.actions.own.iter().filter_map(JournalEntry::left) {
            messages.push(format!(
                "left over: {}; fix: {}; or start hatui again and press U",
                left.description(),
                left.undo()
            ));
        }
        messages
    }
}
