//! An action of a sequence: performs the orders of its `ActionFollower`.

use super::Stage;
use crate::action::intent::Intent;
use crate::sequence::follower::{ActionFollower, ActionState, FollowOrder, OrderEnd, PlanObjection};
use crate::session::Session;
use crate::session::context::SessionNews;

impl Session {
    /// Takes an action a step further. Returns its end. The caller takes the effects.
    pub fn follow(&mut self, follower: &mut ActionFollower, objection: &PlanObjection<'_>) -> Option<OrderEnd> {
        match follower.next_order(self.action_state(&follower.intent.clone()), self.situation(), objection) {
            FollowOrder::Wait => {}
            FollowOrder::Begin => {
                self.begin_action(&follower.intent);
                self.context.announce(SessionNews::ActionHidden);
            }
            FollowOrder::Confirm(name) => {
                let effects = self.confirm_action(&name, true);
                self.context.effects.extend(effects);
            }
            FollowOrder::End(end) => {
                // One that has failed stays, with its timeline.
                if !matches!(end, OrderEnd::Failed(_) | OrderEnd::Cancelled(_))
                    && follower.has_begun()
                    && self.actions.has_intent(&follower.intent)
                {
                    self.actions.discard(&mut self.context);
                }
                return Some(end);
            }
        }
        None
    }

    fn action_state(&self, intent: &Intent) -> ActionState<'_> {
        let Some(current) = self.actions.current().filter(|_| self.actions.has_intent(intent)) else {
            let other = ActionState::Other { is_running: self.actions.is_running() };
            return if self.actions.is_active() { other } else { ActionState::Absent };
        };
        match &current.stage {
            Stage::Previewing { .. } => ActionState::Planning,
            Stage::Refused { .. } if self.is_reading_for_action() => ActionState::Planning,
            Stage::Refused { refusal, .. } => ActionState::Refused(refusal),
            Stage::Ready { plan, .. } => ActionState::Ready(plan),
            Stage::Running { execution, .. } => ActionState::Running(execution.progress(self.context.now).description),
            Stage::Over { verdict, .. } => ActionState::Over { verdict, must_not_repeat: current.must_not_repeat },
        }
    }
}
