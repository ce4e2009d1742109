//! The status line of an action that has not begun, while its page is closed.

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
    /// What it waits for.
    pub description: String,
    /// When its preview started; `None`: none is running.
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

    /// The action that has not begun; `None`: there is none, or its page is open.
    pub fn action_status(&self) -> Option<StatusLine> {
        let current = self.session.actions.current().filter(|_| !self.screen.shows_action())?;
        let title = current.stage.plan().map_or_else(String::new, |plan| plan.title.clone());
        let (tone, message, since) = match &current.stage {
            Stage::Running { .. } | Stage::Over { .. } => return None,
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
