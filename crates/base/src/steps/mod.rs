//! Runs steps on nodes in order, and in parallel where possible: a state machine without I/O.
//!
//! Results of jobs and checks go in, orders come out. It is independent of Pacemaker and DRBD: the caller implements [`Checks`]
//! to find out whether a step took effect. A step that may have run is checked, never repeated blindly.

mod cancel;
mod journal;
mod run;

use core::time::Duration;

pub use cancel::Cancel;
pub use journal::JournalRecord;
use run::UnsureCause;
pub use run::{GRACE, LOST, NEWS, Run, StepStage};

use crate::wire::{Exit, NodeKey, Stamp};

/// One step on one node. `J` is the type of its job, such as a command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunStep<J> {
    /// The description, unique in a run: the journal identifies the step by it.
    pub description: String,
    /// The job.
    pub job: J,
    /// The indexes of the earlier steps that must end before it starts.
    pub after: Vec<usize>,
    /// The timeout of the job.
    pub deadline: Duration,
    /// Whether the job may continue until its deadline after the connection is lost.
    pub lingers: bool,
    /// The earlier step that this one undoes, also after a failure or a cancel.
    pub undoes: Option<usize>,
}

/// The id of an order, unique in a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RunTag(pub u32);

/// An order of a run. Orders must be carried out in sequence.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RunOrder<J> {
    /// Write a record to the journal. If that fails, the following orders are not run.
    Write(JournalRecord),
    /// Run a job, and pass its result to [`Run::ended`].
    Run {
        /// The id.
        tag: RunTag,
        /// The node.
        node: NodeKey,
        /// The job.
        job: J,
        /// The timeout.
        deadline: Duration,
        /// Whether it changes something.
        changes: bool,
    },
}

/// The result of a job.
#[derive(Debug, Clone, Copy)]
pub struct JobResult<'a> {
    /// The exit.
    pub exit: &'a Exit,
    /// The standard output.
    pub stdout: &'a [u8],
    /// The error message, safe to display; empty if none.
    pub message: &'a str,
}

impl JobResult<'_> {
    /// The result in one line.
    pub fn summary(&self) -> String {
        if self.message.is_empty() { self.exit.to_string() } else { format!("{}: {}", self.exit, self.message) }
    }
}

/// Whether a step may start.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Gate<J> {
    /// It may start.
    Open,
    /// Nothing to do, with an optional note.
    Skip(Option<String>),
    /// A query on a node decides; its result is passed to [`Checks::answered`].
    Ask {
        /// The node.
        node: NodeKey,
        /// The query.
        job: J,
        /// The timeout.
        deadline: Duration,
    },
    /// Currently unknown, with the reason. The step is tried again after a pause, twice; then as [`Gate::Shut`].
    Unknown(String),
    /// It must not start, and the run stops, with the reason.
    Shut(String),
}

/// The state of the wait after a step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum WaitState {
    /// Not yet.
    Not,
    /// The wait is over, with an optional note.
    Over(Option<String>),
    /// The expected result will not come, with the reason.
    Failed(String),
}

/// What a run needs to know about its steps. Steps are passed by index.
pub trait Checks<J> {
    /// The current time.
    fn now(&self) -> Stamp;

    /// The node for a step after `tries` attempts that did not start; `None`: no suitable node is connected.
    fn node(&mut self, step: usize, tries: u32) -> Option<NodeKey>;

    /// Whether the effect of a step exists; `None`: unknown.
    fn holds(&mut self, step: usize) -> Option<bool>;

    /// What remains after a failed undo step, and whether the run has failed because of it.
    fn stays(&mut self, step: usize, why: &str) -> (String, bool);

    /// Whether a step may start.
    fn may_begin(&mut self, _step: usize) -> Gate<J> {
        Gate::Open
    }

    /// Whether a step may start, after a query.
    fn answered(&mut self, _step: usize, end: &JobResult<'_>) -> Gate<J> {
        if end.exit.success() { Gate::Open } else { Gate::Shut(end.summary()) }
    }

    /// The state of the wait that began at `_since`.
    fn waited(&mut self, _step: usize, _since: Stamp) -> WaitState {
        WaitState::Over(None)
    }

    /// Why this exit code means that the step had no effect; `None`: it does not.
    fn refused(&mut self, _step: usize, _code: u8) -> Option<&'static str> {
        None
    }
}
