//! The status line of an action while its page is closed.

use crate::action::Outcome;
use crate::app::App;
use crate::session::actions::Stage;
use crate::text::Tone;
use crate::wire::Stamp;

/// An action in one line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StatusLine {
    /// The tone of its state.
    pub tone: Tone,
    /// Its title.
    pub title: String,
    /// Its progress or result.
    pub description: String,
    /// When it started; `None`: not running.
    pub since: Option<Stamp>,
}

impl App {
    /// Whether the page of the action shows the stage. It does so only while the action runs.
    pub fn is_action_on_stage(&self) -> bool {
        self.screen.shows_action() && self.session.actions.is_running() && !self.session.actions.shows_commands
    }

    /// Whether an action runs that can be cancelled now.
    pub(crate) fn can_cancel(&self) -> bool {
        let stage = self.session.actions.current.as_ref().map(|current| &current.stage);
        matches!(stage, Some(Stage::Running { execution, .. }) if execution.progress(self.session.context.now).cancel_leaves.is_some())
    }

    fn has_outage_since_verdict(&self) -> bool {
        let finished_at = self.session.actions.finished_at;
        self.session.actions().stopwatch().latest().is_some_and(|outage| outage.began > finished_at)
    }

    /// The action whose page is closed; `None`: no action, or its page is open.
    pub fn action_status(&self) -> Option<StatusLine> {
        let current = self
            .session
            .actions
            .current
            .as_ref()
            .filter(|_| !self.screen.shows_action() || self.is_action_on_stage())?;
        let title = current.stage.plan().map_or_else(String::new, |plan| plan.title.clone());
        let (tone, message, since) = match &current.stage {
            Stage::Running { execution, .. } => {
                (Tone::Key, execution.progress(self.session.context.now).description, Some(execution.began()))
            }
            // An old success would read as the result of the new outage.
            Stage::Over { verdict, .. } if verdict.outcome == Outcome::Done && self.has_outage_since_verdict() => {
                return None;
            }
            Stage::Over { verdict, .. } => {
                let tone = if verdict.outcome == Outcome::Done { Tone::Good } else { Tone::Warn };
                (tone, verdict.headline(), None)
            }
            Stage::Refused { refusal, .. } => {
                let why = refusal.reasons.first().map_or("", |remark| remark.text.as_str());
                let refused =
                    if refusal.is_needless() || self.session.edit_need().is_some() { "" } else { "refused: " };
                (Tone::Warn, format!("{refused}{why}"), None)
            }
            Stage::Previewing { since, .. } => (Tone::Key, "preview running".to_owned(), Some(*since)),
            Stage::Ready { .. } => (Tone::Warn, "preview refreshed, not confirmed".to_owned(), None),
        };
        Some(StatusLine { tone, title, description: message, since })
    }
}
