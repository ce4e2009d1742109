//! The progress of an execution, and the result of a cancel.

use super::super::catalog::cancel_result;
use super::super::draft::QUICK;
use super::{Execution, ExecutionStage, SETTLE_TIMEOUT, Situation};
use crate::model::Resync;
use crate::steps::{LOST, StepStage};
use crate::wire::Stamp;

/// The progress of an execution.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExecutionProgress {
    /// The current step, counted from 0; the number of steps once all are done.
    pub step: usize,
    /// The current activity: `waiting until …`, or the step whose command runs, as the preview has it.
    pub description: String,
    /// Whether the description is only the name of that step.
    pub runs_command: bool,
    /// Its start time.
    pub since: Stamp,
    /// Its latest end.
    pub until: Stamp,
    /// The result of a cancel; `None`: it cannot be cancelled now.
    pub cancel_leaves: Option<String>,
}

/// What an execution does at a moment.
struct Activity {
    description: String,
    since: Stamp,
    until: Stamp,
    cancel_leaves: Option<String>,
}

impl Activity {
    /// One that cannot be cancelled.
    fn new(description: impl Into<String>, since: Stamp, until: Stamp) -> Self {
        Self { description: description.into(), since, until, cancel_leaves: None }
    }

    fn cancel_leaves(self, result: impl Into<String>) -> Self {
        Self { cancel_leaves: Some(result.into()), ..self }
    }
}

const STEPS_STAY: &str = "completed steps stay in effect";

impl Execution {
    /// The progress at `now`.
    pub fn progress(&self, now: Stamp) -> ExecutionProgress {
        let activity = match &self.stage {
            ExecutionStage::Steps => self.as_a_whole(self.activity_of_step(now)),
            ExecutionStage::Settling { since } => self.as_a_whole(self.settling(*since, now)),
            ExecutionStage::Calming { since } => self.calming(*since),
            ExecutionStage::Diagnosing { since, .. } => {
                self.as_a_whole(Activity::new("querying the cause", *since, *since + QUICK))
            }
            ExecutionStage::Ended(verdict) => self.as_a_whole(Activity::new(verdict.outcome.word(), now, now)),
        };
        let Activity { description, since, until, cancel_leaves } = activity;
        let runs_command = matches!(self.stage, ExecutionStage::Steps)
            && self.finishing().is_none()
            && matches!(self.run.stages().nth(self.step()), Some(StepStage::Running { .. }));
        ExecutionProgress { step: self.step(), description, runs_command, since, until, cancel_leaves }
    }

    /// The resyncs or verifies that the action waits for, unless they are stalled.
    pub fn syncs<'a>(&self, situation: Situation<'a>) -> Vec<&'a Resync> {
        self.verifier.syncs(situation)
    }

    /// Adds what a cancel means, or has meant, for the whole action.
    fn as_a_whole(&self, mut activity: Activity) -> Activity {
        if let Some(result) = self.deferred_result() {
            activity.cancel_leaves = Some(result.to_owned());
        } else if self.run.is_stopped() {
            activity.cancel_leaves = None;
        } else if activity.cancel_leaves.is_some()
            && self.has_begun()
            && let Some(result) = cancel_result(&self.plan().intent)
        {
            activity.cancel_leaves = Some(result);
        }
        if let Some(part) = self.finishing() {
            activity.description = format!("cancelled, but the {part} goes on; {}", activity.description);
        }
        activity
    }

    fn settling(&self, since: Stamp, now: Stamp) -> Activity {
        let timeout = self.verifier.timeout(self.step());
        let activity = if let Some(busy) = self.idle.busy_since(now) {
            Activity::new("waiting until the cluster is idle", since, busy.max(since) + super::IDLE_LIMIT)
        } else if self.verifier.awaits_deferred() {
            let until = since + timeout + super::deferred::BEGIN_LIMIT;
            Activity::new("waiting for the changes that follow the resync", since, until)
        } else {
            Activity::new("checking the result", since, since + timeout.max(SETTLE_TIMEOUT))
        };
        activity.cancel_leaves(format!("{STEPS_STAY}; the result is not checked"))
    }

    fn calming(&self, since: Stamp) -> Activity {
        let cause = self.run.failed.as_deref().unwrap_or("cancelled");
        Activity::new(format!("{cause}; waiting until the cluster is idle"), since, since + super::IDLE_LIMIT)
            .cancel_leaves("the result is shown at once")
    }

    fn activity_of_step(&self, now: Stamp) -> Activity {
        let at = self.step();
        let (Some(step), Some(stage)) = (self.plan().steps.get(at), self.run.stages().nth(at)) else {
            return Activity::new("", now, now);
        };
        let so_far = if self.has_begun() { STEPS_STAY } else { "nothing was changed" };
        match stage {
            StepStage::Asking { since, until, .. } => {
                Activity::new("checking for changes since the preview", *since, *until).cancel_leaves(so_far)
            }
            // An undo cannot be cancelled.
            StepStage::Running { since, until, .. } if step.releases => {
                Activity::new(&step.description, *since, *until)
            }
            StepStage::Running { since, until, .. } => {
                let result = step.wait.as_ref().map_or(STEPS_STAY, |wait| &wait.cancel_leaves);
                Activity::new(&step.description, *since, *until).cancel_leaves(result)
            }
            StepStage::Unsure { since, why, patience, .. } => {
                Activity::new(format!("checking whether it took effect: {why}"), *since, *since + *patience)
            }
            StepStage::Reaching { since, why, .. } if step.releases => {
                Activity::new(format!("waiting for a node to undo temporary changes: {why}"), *since, *since + LOST)
            }
            StepStage::Reaching { since, next, why } => {
                Activity::new(format!("trying again after a pause: {why}"), *since, *next).cancel_leaves(so_far)
            }
            StepStage::Waiting { since } => {
                let last_change = self.verifier.last_sync.map_or(*since, |synced| synced.max(*since));
                let until = last_change + self.verifier.timeout(at);
                match &step.wait {
                    Some(wait) => Activity::new(format!("waiting {}", wait.description), *since, until)
                        .cancel_leaves(&wait.cancel_leaves),
                    None => Activity::new("", *since, until),
                }
            }
            StepStage::Due | StepStage::Over => Activity::new("", now, now),
        }
    }
}
