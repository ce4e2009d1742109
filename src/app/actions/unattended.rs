//! An action of a drill, which nobody confirms by hand.

use super::Stage;
use crate::action::Outcome;
use crate::action::plan::ActionPlan;
use crate::action::remark::Remark;
use crate::app::App;
use crate::app::event::Effect;
use crate::sequence::drill::script::OrderEnd;

/// What became of the current action.
#[derive(Debug)]
pub(crate) enum UnattendedStep {
    Waiting,
    /// It was confirmed just now.
    Confirmed(Vec<Effect>),
    Ended(OrderEnd),
}

impl App {
    /// Confirms the previewed action, unless there is an objection.
    pub(crate) fn follow_unattended(&mut self, objection: fn(&ActionPlan) -> Option<&Remark>) -> UnattendedStep {
        let refused = |why: String| UnattendedStep::Ended(OrderEnd::Refused(why));
        let Some(current) = self.actions.current_action() else { return refused("it was cancelled".to_owned()) };
        let plan = match &current.stage {
            Stage::Previewing { .. } | Stage::Running { .. } => return UnattendedStep::Waiting,
            Stage::Refused { refusal, .. } => return refused(refusal.to_string()),
            Stage::Ready { plan, .. } => plan,
            Stage::Over { verdict, .. } => {
                let notes = verdict.notes.join("; ");
                return UnattendedStep::Ended(match &verdict.outcome {
                    Outcome::Done => OrderEnd::Done(None),
                    Outcome::DoneWithWarnings => OrderEnd::Done(Some(notes)),
                    outcome => OrderEnd::Failed(format!("{}: {notes}", outcome.word())),
                });
            }
        };
        if let Some(objection) = objection(plan) {
            return refused(objection.text.clone());
        }
        let name = plan.confirmation.name.clone();
        UnattendedStep::Confirmed(self.confirm_action(&name, true))
    }
}
