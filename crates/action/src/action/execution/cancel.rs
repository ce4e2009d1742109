//! What a cancel does. It never lengthens an outage: a move whose constraint is written goes on, unless it is cancelled again. So does
//! a stop that demotes, because an agent can refuse to promote the instance that it has just demoted.

use super::{Execution, ExecutionOrder, ExecutionStage};
use crate::action::expect::Expect;
use crate::action::intent::Intent;
use crate::action::plan::ActionStep;
use crate::situation::Situation;
use crate::steps::StepStage;

/// The state of a cancel that waits, because a turn would lengthen the outage.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum DeferredCancel {
    No,
    Waiting,
    /// The stop of a deletion is complete, and is undone now.
    Due,
}

impl Execution {
    /// Cancels as soon as it is safe. No effect while `cancel_leaves` of its progress is `None`.
    pub fn cancel(&mut self, situation: Situation<'_>) -> Vec<ExecutionOrder> {
        let mut orders = Vec::new();
        if self.deferred_result().is_some() {
            self.verifier.cancel = DeferredCancel::Waiting;
            return orders;
        }
        let Some(leaves) = self.progress(situation.now).cancel_leaves else { return orders };
        match self.stage {
            ExecutionStage::Calming { .. } => {
                self.run.notes.push("the cluster was still at work".to_owned());
                self.diagnose(situation, &mut orders);
            }
            ExecutionStage::Settling { .. } => {
                self.run.cancelled = Some(leaves);
                self.conclude(situation, &mut orders);
            }
            _ => orders = self.advance(situation, |run, checks| run.cancel(leaves, checks)),
        }
        orders
    }

    /// The part of the action that continues after a cancel: `move`. `None`: it was not cancelled, or has turned.
    pub fn finishing(&self) -> Option<&'static str> {
        (self.verifier.cancel != DeferredCancel::No && !self.run.is_stopped()).then(|| self.finished_part())
    }

    /// The same, or it still undoes its temporary changes after that part.
    pub fn is_ending_late(&self) -> bool {
        self.finishing().is_some()
            || (self.verifier.cancel != DeferredCancel::No && self.stage == ExecutionStage::Steps)
    }

    pub(super) fn finished_part(&self) -> &'static str {
        match self.plan().intent {
            Intent::Restart(_) => "restart",
            Intent::Edit(_) => "stop",
            _ => "move",
        }
    }

    /// The result of a cancel that would wait now; `None`: it would not.
    pub(super) fn deferred_result(&self) -> Option<&'static str> {
        let plan = self.plan();
        let is_sent = |stage: &StepStage| {
            !matches!(stage, StepStage::Due | StepStage::Asking { .. } | StepStage::Reaching { .. })
        };
        let mut steps = plan.steps.iter().zip(self.run.stages());
        let is_constraint = |step: &ActionStep| {
            step.effect.iter().any(|effect| matches!(effect, Expect::Leased(_) | Expect::Constraint(_, true)))
        };
        let is_open = matches!(self.stage, ExecutionStage::Steps | ExecutionStage::Settling { .. });
        if !is_open || self.verifier.cancel != DeferredCancel::No || self.run.is_stopped() {
            return None;
        }
        if matches!(plan.intent, Intent::Move { .. } | Intent::Vacate { .. }) {
            let is_written = steps.any(|(step, stage)| is_constraint(step) && is_sent(stage));
            return is_written.then_some("the move is finished first, and can then be undone");
        }
        let is_demoting = self.verifier.demotes
            && self.verifier.is_of_stop(self.step())
            && steps.all(|(step, stage)| step.leaves.is_none() || is_sent(stage));
        match plan.intent {
            Intent::Restart(_) if is_demoting => Some("the restart is finished first, because it demotes"),
            Intent::Edit(_) if is_demoting => Some("nothing is deleted, and the stop is undone once it is complete"),
            _ => None,
        }
    }
}
