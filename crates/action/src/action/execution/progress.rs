//! The progress of an execution, and the result of a cancel.

use super::super::catalog::cancel_result;
use super::super::draft::QUICK;
use super::{Execution, ExecutionStage, SETTLE_TIMEOUT, Situation};
use crate::model::Resync;
use crate::steps::{self, LOST};
use crate::wire::Stamp;

/// The progress of an execution.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExecutionProgress {
    /// The current step, counted from 0; the number of steps once all are done.
    pub step: usize,
    /// The current activity, as an imperative phrase.
    pub description: String,
    /// Its start time.
    pub since: Stamp,
    /// Its latest end.
    pub until: Stamp,
    /// The result of a cancel; `None`: it cannot be cancelled now.
    pub cancel_leaves: Option<String>,
}

impl Execution {
    /// The progress at `now`.
    pub fn progress(&self, now: Stamp) -> ExecutionProgress {
        let timeout = self.verifier.timeout(self.step());
        let (description, since, until, cancel) = match &self.stage {
            ExecutionStage::Steps => self.progress_of_step(now),
            ExecutionStage::Settling { since } => {
                let leaves = "completed steps stay in effect; the result is not checked";
                let (description, timeout) = if let Some(busy) = self.idle.busy_since(now) {
                    ("wait until the cluster is idle", busy.since(*since) + super::IDLE_LIMIT)
                } else if self.verifier.awaits_deferred() {
                    ("wait for the changes that follow the resync", timeout + super::deferred::BEGIN_LIMIT)
                } else {
                    ("check the result", timeout.max(SETTLE_TIMEOUT))
                };
                (description.to_owned(), *since, *since + timeout, Some(leaves.to_owned()))
            }
            ExecutionStage::Calming { since } => {
                let cause = self.run.failed.as_deref().unwrap_or("cancelled");
                let description = format!("{cause}; wait until the cluster is idle");
                let cancel_leaves = Some("the result is shown at once".to_owned());
                let (step, since, until) = (self.step(), *since, *since + super::IDLE_LIMIT);
                return ExecutionProgress { step, description, since, until, cancel_leaves };
            }
            ExecutionStage::Diagnosing { since, .. } => ("query the cause".to_owned(), *since, *since + QUICK, None),
            ExecutionStage::Ended(verdict) => (verdict.outcome.word().to_owned(), now, now, None),
        };
        let of_stack = cancel_result(&self.plan().intent).filter(|_| self.has_begun());
        let mut cancel_leaves = cancel.filter(|_| !self.run.is_stopped()).map(|of_step| of_stack.unwrap_or(of_step));
        if let Some(result) = self.deferred_result() {
            cancel_leaves = Some(result.to_owned());
        }
        let description = match self.finishing() {
            Some(part) => format!("cancelled, but the {part} goes on; {description}"),
            None => description,
        };
        ExecutionProgress { step: self.step(), description, since, until, cancel_leaves }
    }

    /// The resyncs or verifies that the action waits for, unless they are stalled.
    pub fn syncs<'a>(&self, situation: Situation<'a>) -> Vec<&'a Resync> {
        self.verifier.syncs(situation)
    }

    /// The activity of the current step, its start, its latest end, and the result of a cancel.
    fn progress_of_step(&self, now: Stamp) -> (String, Stamp, Stamp, Option<String>) {
        let at = self.step();
        let step = self.plan().steps.get(at);
        let wait = step.and_then(|step| step.wait.as_ref());
        let stays = "completed steps stay in effect";
        let so_far = if self.has_begun() { stays } else { "nothing was changed" };
        match self.run.stages().nth(at) {
            Some(steps::StepStage::Asking { since, until, .. }) => {
                ("check for changes since the preview".to_owned(), *since, *until, Some(so_far.to_owned()))
            }
            Some(steps::StepStage::Running { since, until, .. }) => {
                let description = step.map_or_else(String::new, |step| step.description.clone());
                // An undo cannot be cancelled.
                let leaves = step
                    .filter(|step| !step.releases)
                    .map(|_| wait.map_or_else(|| stays.to_owned(), |wait| wait.cancel_leaves.clone()));
                (description, *since, *until, leaves)
            }
            Some(steps::StepStage::Unsure { since, why, patience, .. }) => {
                (format!("check whether it took effect: {why}"), *since, *since + *patience, None)
            }
            Some(steps::StepStage::Reaching { since, next, why }) if step.is_some_and(|step| !step.releases) => {
                (format!("try again after a pause: {why}"), *since, *next, Some(so_far.to_owned()))
            }
            Some(steps::StepStage::Reaching { since, why, .. }) => {
                (format!("wait for a node to undo temporary changes: {why}"), *since, *since + LOST, None)
            }
            Some(steps::StepStage::Waiting { since }) => {
                let description = wait.map_or_else(String::new, |wait| format!("wait {}", wait.description));
                let leaves = wait.map(|wait| wait.cancel_leaves.clone());
                let last = self.verifier.last_sync.map_or(*since, |synced| synced.max(*since));
                (description, *since, last + self.verifier.timeout(at), leaves)
            }
            Some(steps::StepStage::Due | steps::StepStage::Over) | None => (String::new(), now, now, None),
        }
    }
}
