//! The state machine of a run.

use core::time::Duration;

use super::{Checks, Gate, JobResult, JournalRecord, RunOrder, RunStep, RunTag, WaitState};
use crate::wire::{Exit, NodeKey, Stamp};

/// The longest delay until a change is visible to [`Checks`].
pub const NEWS: Duration = Duration::from_secs(8);

/// The longest wait for a lost connection.
pub const LOST: Duration = Duration::from_secs(90);

/// The extra time after its deadline before a job without a result counts as timed out.
pub const GRACE: Duration = Duration::from_secs(10);

/// The number of attempts for a query, for a job that did not start, or for an undo that was lost.
const TRIES: u32 = 3;

/// The pause after `tries` failed attempts: 1 s, 2 s, 4 s, 5 s. A daemon that restarts refuses everything for a moment.
fn pause(tries: u32) -> Duration {
    Duration::from_secs(1 << tries.saturating_sub(1).min(3)).min(Duration::from_secs(5))
}

/// How much of the output of a running job is kept, in bytes.
const MAX_OUTPUT: usize = 400;

/// A run of steps.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Run<J> {
    pub(super) parts: Vec<TrackedStep<J>>,
    orders: Vec<RunOrder<J>>,
    tags: u32,
    /// Why the run failed; afterwards only undo steps run.
    pub failed: Option<String>,
    /// What remains after a cancel; `None`: not cancelled.
    pub cancelled: Option<String>,
    /// Whether there is a step for which it is unknown if it took effect.
    pub unknown: bool,
    /// Notes, in the order of events.
    pub notes: Vec<String>,
}

/// A step and its state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct TrackedStep<J> {
    pub(super) step: RunStep<J>,
    pub(super) stage: StepStage,
    effect: TookEffect,
    /// Whether an effect may remain that another step undoes.
    pub(super) needs_undo: bool,
    /// Whether its effect existed before, and therefore proves nothing.
    held_before: bool,
    /// Failed attempts.
    tries: u32,
    /// How often an undo step was lost without effect.
    losses: u32,
    /// Since when an undo step has been looking for a node.
    retrying_since: Option<Stamp>,
}

/// Whether a step took effect, as far as known.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum TookEffect {
    No,
    Maybe,
    Yes,
}

/// The stage of a step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StepStage {
    /// Not started.
    Due,
    /// A query decides whether it may start.
    Asking {
        /// The query.
        tag: RunTag,
        /// The start.
        since: Stamp,
        /// The deadline.
        until: Stamp,
    },
    /// The job runs.
    Running {
        /// The job.
        tag: RunTag,
        /// The start.
        since: Stamp,
        /// The deadline.
        until: Stamp,
        /// The end of its output: see [`StepStage::last_line`].
        output: Vec<u8>,
    },
    /// The job failed or its result was lost: whether it took effect is being checked.
    Unsure {
        /// The job; its result may still arrive.
        tag: RunTag,
        /// The start.
        since: Stamp,
        /// Since when the checks have continuously reported no effect.
        absent: Option<Stamp>,
        /// The failure.
        why: String,
        /// The kind of failure.
        missed: UnsureCause,
        /// How long a missing effect proves nothing.
        settled: Duration,
        /// How long to wait for the result of the check.
        patience: Duration,
    },
    /// The job was not started, or its query failed. It is retried after a pause; an undo step when a node is connected.
    Reaching {
        /// The start.
        since: Stamp,
        /// The next attempt.
        next: Stamp,
        /// The reason of the last failure.
        why: String,
    },
    /// The step took effect; its expected result is awaited.
    Waiting {
        /// The start.
        since: Stamp,
    },
    /// Ended, with any result.
    Over,
}

/// Why it is unknown whether a job took effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UnsureCause {
    /// The job failed.
    Failed,
    /// Its result was lost.
    Lost,
    /// hatui ended while it ran.
    CutOff,
}

impl StepStage {
    /// The stage after a lost or failed job, which may still run for `under_way`.
    pub(super) fn unsure(tag: RunTag, since: Stamp, why: String, missed: UnsureCause, under_way: Duration) -> Self {
        let patience = if missed == UnsureCause::Failed { NEWS } else { LOST.max(under_way) };
        Self::Unsure { tag, since, absent: None, why, missed, settled: NEWS.max(under_way), patience }
    }

    /// The last output line of a running job, unfiltered; empty if there is none.
    pub fn last_line(&self) -> &[u8] {
        let Self::Running { output, .. } = self else { return &[] };
        let mut lines = output.rsplit(|byte| matches!(byte, b'\n' | b'\r')).map(<[u8]>::trim_ascii);
        lines.find(|line| !line.is_empty()).unwrap_or_default()
    }
}

impl<J> TrackedStep<J> {
    pub(super) fn new(step: RunStep<J>) -> Self {
        let (stage, effect) = (StepStage::Due, TookEffect::No);
        Self { step, stage, effect, needs_undo: false, held_before: false, tries: 0, losses: 0, retrying_since: None }
    }

    /// Marks the step as started: from now on it may have taken effect.
    pub(super) fn begin(&mut self, held_before: bool) {
        (self.effect, self.needs_undo, self.held_before) = (TookEffect::Maybe, true, held_before);
    }

    pub(super) fn has_begun(&self) -> bool {
        self.effect != TookEffect::No
    }

    /// Ends the step successfully.
    pub(super) fn succeed(&mut self) {
        self.stage = StepStage::Over;
        if self.has_begun() {
            self.effect = TookEffect::Yes;
        }
    }
}

impl<J: Clone> Run<J> {
    /// A new run. The first [`Run::poll`] starts it.
    pub fn new(steps: Vec<RunStep<J>>) -> Self {
        Self {
            parts: steps.into_iter().map(TrackedStep::new).collect(),
            orders: Vec::new(),
            tags: 0,
            failed: None,
            cancelled: None,
            unknown: false,
            notes: Vec::new(),
        }
    }

    /// Whether the run failed or was cancelled: only undo steps still run.
    pub fn is_stopped(&self) -> bool {
        self.failed.is_some() || self.cancelled.is_some()
    }

    /// Whether all steps have ended.
    pub fn is_over(&self) -> bool {
        self.parts.iter().all(|part| part.stage == StepStage::Over)
    }

    /// Whether any step may have taken effect.
    pub fn has_begun(&self) -> bool {
        self.parts.iter().any(TrackedStep::has_begun)
    }

    /// The indexes of the steps that took effect.
    pub fn done(&self) -> impl Iterator<Item = usize> {
        self.parts.iter().enumerate().filter(|(_, part)| part.effect == TookEffect::Yes).map(|(at, _)| at)
    }

    /// The indexes of the steps whose effect may remain.
    pub fn not_undone(&self) -> impl Iterator<Item = usize> {
        self.parts.iter().enumerate().filter(|(_, part)| part.needs_undo).map(|(at, _)| at)
    }

    /// The stages of all steps, in order.
    pub fn stages(&self) -> impl Iterator<Item = &StepStage> {
        self.parts.iter().map(|part| &part.stage)
    }

    /// A new id, also for queries of the caller.
    pub fn tag(&mut self) -> RunTag {
        self.tags += 1;
        RunTag(self.tags)
    }

    /// Continues the run after new data or some time. The first call starts it.
    pub fn poll(&mut self, checks: &mut impl Checks<J>) -> Vec<RunOrder<J>> {
        let timed_out = JobResult { exit: &Exit::TimedOut, stdout: b"", message: "" };
        let now = checks.now();
        for at in 0..self.parts.len() {
            match &self.parts[at].stage {
                StepStage::Asking { until, .. } if now >= *until + GRACE => self.answered(at, &timed_out, checks),
                StepStage::Running { until, .. } if now >= *until + GRACE => self.job_ended(at, &timed_out, checks),
                StepStage::Unsure { .. } => self.verify_effect(at, checks),
                StepStage::Reaching { .. } => self.retry(at, checks),
                StepStage::Waiting { .. } => self.wait(at, checks),
                _ => {}
            }
        }
        self.advance(checks)
    }

    /// Adds output of a running job, split at any place.
    pub fn output(&mut self, tag: RunTag, bytes: &[u8]) {
        for part in &mut self.parts {
            if let StepStage::Running { tag: pending, output, .. } = &mut part.stage
                && *pending == tag
            {
                output.extend_from_slice(bytes);
                output.drain(..output.len().saturating_sub(MAX_OUTPUT));
            }
        }
    }

    /// Passes the result of a job. Results of abandoned jobs are ignored.
    pub fn ended(&mut self, tag: RunTag, end: &JobResult<'_>, checks: &mut impl Checks<J>) -> Vec<RunOrder<J>> {
        let is_pending = |stage: &StepStage| match stage {
            StepStage::Asking { tag: pending, .. } | StepStage::Running { tag: pending, .. } => *pending == tag,
            // The result arrived after the timeout.
            StepStage::Unsure { tag: pending, .. } => *pending == tag && matches!(end.exit, Exit::Code(_)),
            _ => false,
        };
        let pending = self.stages().position(is_pending);
        if let Some(at) = pending {
            if let StepStage::Asking { .. } = self.parts[at].stage {
                self.answered(at, end, checks);
            } else {
                self.job_ended(at, end, checks);
            }
        }
        self.advance(checks)
    }

    /// Cancels the run: waits end, running jobs finish, and only undo steps start. `leaves` describes what remains.
    pub fn cancel(&mut self, leaves: String, checks: &mut impl Checks<J>) -> Vec<RunOrder<J>> {
        self.cancelled.get_or_insert(leaves);
        for part in &mut self.parts {
            let retries = matches!(part.stage, StepStage::Reaching { .. }) && part.step.undoes.is_none();
            if retries || matches!(part.stage, StepStage::Waiting { .. }) {
                part.stage = StepStage::Over;
            }
        }
        self.advance(checks)
    }

    /// Starts every step that is due.
    fn advance(&mut self, checks: &mut impl Checks<J>) -> Vec<RunOrder<J>> {
        while let Some(at) =
            (0..self.parts.len()).find(|at| self.parts[*at].stage == StepStage::Due && self.is_unblocked(*at))
        {
            let needed = match self.parts[at].step.undoes {
                None => !self.is_stopped(),
                // There is nothing to undo if the other step was never started.
                Some(undone) => self.parts.get(undone).is_some_and(|part| part.needs_undo),
            };
            if needed {
                let gate = checks.may_begin(at);
                self.apply_gate(at, gate, checks);
            } else {
                self.parts[at].stage = StepStage::Over;
            }
        }
        core::mem::take(&mut self.orders)
    }

    /// Whether all steps before this one have ended.
    pub(super) fn is_unblocked(&self, at: usize) -> bool {
        let step = &self.parts[at].step;
        let mut before = step.after.iter().chain(&step.undoes).filter(|before| **before < at);
        before.all(|before| self.parts[*before].stage == StepStage::Over)
    }

    fn apply_gate(&mut self, at: usize, gate: Gate<J>, checks: &mut impl Checks<J>) {
        match gate {
            Gate::Open => self.run(at, checks),
            Gate::Skip(note) => {
                self.notes.extend(note);
                self.mark_target_undone(at);
                self.complete(at);
            }
            Gate::Ask { node, job, deadline } => {
                let (tag, since) = (self.order(node, job, deadline, false), checks.now());
                self.parts[at].stage = StepStage::Asking { tag, since, until: since + deadline };
            }
            Gate::Unknown(why) => self.try_again(at, why, checks),
            Gate::Shut(why) => self.give_up(at, &why, checks),
        }
    }

    /// Starts a step without effect again after a pause, or gives up.
    fn try_again(&mut self, at: usize, why: String, checks: &mut impl Checks<J>) {
        let since = checks.now();
        self.parts[at].tries += 1;
        let tries = self.parts[at].tries;
        if tries < TRIES {
            self.parts[at].stage = StepStage::Reaching { since, next: since + pause(tries), why };
        } else {
            self.give_up(at, &why, checks);
        }
    }

    fn answered(&mut self, at: usize, end: &JobResult<'_>, checks: &mut impl Checks<J>) {
        if self.is_stopped() && self.parts[at].step.undoes.is_none() {
            self.parts[at].stage = StepStage::Over;
            return;
        }
        let gate = checks.answered(at, end);
        self.apply_gate(at, gate, checks);
    }

    fn run(&mut self, at: usize, checks: &mut impl Checks<J>) {
        let Some(node) = checks.node(at, 0) else {
            self.give_up(at, "node not connected", checks);
            return;
        };
        let held_before = checks.holds(at) == Some(true);
        self.parts[at].begin(held_before);
        let (step, now) = (self.parts[at].step.description.clone(), checks.now());
        self.orders.push(RunOrder::Write(JournalRecord::Begins { step, at: now.micros(), held_before }));
        self.command(at, node, now);
    }

    fn command(&mut self, at: usize, node: NodeKey, since: Stamp) {
        let (job, deadline) = (self.parts[at].step.job.clone(), self.parts[at].step.deadline);
        let tag = self.order(node, job, deadline, true);
        self.parts[at].stage = StepStage::Running { tag, since, until: since + deadline, output: Vec::new() };
    }

    fn order(&mut self, node: NodeKey, job: J, deadline: Duration, changes: bool) -> RunTag {
        let tag = self.tag();
        self.orders.push(RunOrder::Run { tag, node, job, deadline, changes });
        tag
    }

    fn job_ended(&mut self, at: usize, end: &JobResult<'_>, checks: &mut impl Checks<J>) {
        match end.exit {
            Exit::Code(0) => self.took_effect(at, checks),
            Exit::NotStarted(why) => self.not_started(at, &why.to_string(), checks),
            Exit::Code(code) => {
                if let Some(message) = checks.refused(at, *code) {
                    self.mark_undone(at);
                    self.give_up(at, &format!("{message}: {}", end.summary()), checks);
                } else {
                    self.mark_unsure(at, end.summary(), UnsureCause::Failed, checks);
                }
            }
            Exit::Lost | Exit::TimedOut | Exit::Cancelled => {
                self.mark_unsure(at, end.exit.to_string(), UnsureCause::Lost, checks);
            }
        }
    }

    /// Retries a job that did not start after a pause, if possible on another node.
    fn not_started(&mut self, at: usize, why: &str, checks: &mut impl Checks<J>) {
        if self.parts[at].step.undoes.is_some() {
            let now = checks.now();
            let part = &mut self.parts[at];
            part.tries += 1;
            let since = *part.retrying_since.get_or_insert(now);
            part.stage = StepStage::Reaching { since, next: now + pause(part.tries), why: why.to_owned() };
            self.retry(at, checks);
        } else {
            self.parts[at].effect = TookEffect::No;
            self.mark_undone(at);
            let message = format!("\"{}\" not started: {why}", self.parts[at].step.description);
            self.try_again(at, message, checks);
        }
    }

    /// Retries a step after its pause. An undo step is retried until a node is connected.
    fn retry(&mut self, at: usize, checks: &mut impl Checks<J>) {
        let StepStage::Reaching { since, next, why } = &self.parts[at].stage else { return };
        let (now, next) = (checks.now(), *next);
        if self.parts[at].step.undoes.is_none() {
            if now >= next {
                // The situation may have changed during the pause: everything is checked again.
                self.parts[at].stage = StepStage::Due;
            }
        } else if now.since(*since) >= LOST {
            let message = format!("command not started: {why}");
            self.give_up(at, &message, checks);
        } else if now >= next
            && let Some(node) = checks.node(at, self.parts[at].tries)
        {
            self.command(at, node, now);
        }
    }

    fn took_effect(&mut self, at: usize, checks: &mut impl Checks<J>) {
        self.parts[at].effect = TookEffect::Yes;
        self.mark_target_undone(at);
        let undoes = self.parts[at].step.undoes.is_some();
        if self.failed.is_none() && (self.cancelled.is_none() || undoes) {
            self.parts[at].stage = StepStage::Waiting { since: checks.now() };
            self.wait(at, checks);
        } else {
            self.parts[at].stage = StepStage::Over;
        }
    }

    fn wait(&mut self, at: usize, checks: &mut impl Checks<J>) {
        let StepStage::Waiting { since } = self.parts[at].stage else { return };
        match checks.waited(at, since) {
            WaitState::Not => {}
            WaitState::Over(note) => {
                self.notes.extend(note);
                self.complete(at);
            }
            WaitState::Failed(why) => self.fail(at, &why),
        }
    }

    fn complete(&mut self, at: usize) {
        let step = self.parts[at].step.description.clone();
        self.orders.push(RunOrder::Write(JournalRecord::Done { step }));
        self.parts[at].succeed();
    }

    /// Marks the step that this one undoes, if any, as without effect.
    fn mark_target_undone(&mut self, at: usize) {
        if let Some(undone) = self.parts[at].step.undoes {
            self.mark_undone(undone);
        }
    }

    fn mark_undone(&mut self, at: usize) {
        if let Some(part) = self.parts.get_mut(at).filter(|part| part.needs_undo) {
            part.needs_undo = false;
            self.orders.push(RunOrder::Write(JournalRecord::Gone { step: part.step.description.clone() }));
        }
    }

    fn fail(&mut self, at: usize, why: &str) {
        self.failed.get_or_insert_with(|| why.to_owned());
        self.parts[at].stage = StepStage::Over;
    }

    fn give_up(&mut self, at: usize, why: &str, checks: &mut impl Checks<J>) {
        if self.parts[at].step.undoes.is_some() {
            let (note, fails) = checks.stays(at, why);
            self.notes.push(note);
            if !fails {
                self.parts[at].stage = StepStage::Over;
                return;
            }
        }
        self.fail(at, why);
    }

    fn mark_unsure(&mut self, at: usize, why: String, missed: UnsureCause, checks: &mut impl Checks<J>) {
        let (StepStage::Running { tag, .. } | StepStage::Unsure { tag, .. }) = self.parts[at].stage else { return };
        let step = &self.parts[at].step;
        let lingers = missed == UnsureCause::Lost && step.lingers;
        let under_way = if lingers { LOST.max(step.deadline) } else { Duration::ZERO };
        self.parts[at].stage = StepStage::unsure(tag, checks.now(), why, missed, under_way);
        self.verify_effect(at, checks);
    }

    /// Starts an undo step again that has had no effect, because a service may be down until it has. Its gate decides again.
    fn resend_undo(&mut self, at: usize, why: &str, checks: &mut impl Checks<J>) {
        let part = &mut self.parts[at];
        let (losses, lost) = (part.losses + 1, format!("{why} during \"{}\"", part.step.description));
        if losses >= TRIES {
            return self.give_up(at, &format!("{lost}: it did not take effect in {TRIES} attempts"), checks);
        }
        if losses == 1 {
            self.notes.push(format!("{lost}; the first attempt had no effect"));
        }
        *part = TrackedStep { losses, ..TrackedStep::new(part.step.clone()) };
    }

    /// Checks whether a job with a failed or lost result took effect.
    fn verify_effect(&mut self, at: usize, checks: &mut impl Checks<J>) {
        let part = &self.parts[at];
        let StepStage::Unsure { since, absent, why, missed, settled, patience, .. } = part.stage.clone() else {
            return;
        };
        let (step, held_before, undoes) = (part.step.description.clone(), part.held_before, part.step.undoes.is_some());
        let (now, holds) = (checks.now(), checks.holds(at));
        // An effect that existed before proves nothing. For an undo step, the absence of the other effect is enough.
        if holds == Some(true) && (!held_before || undoes) {
            if !held_before {
                self.notes.push(match missed {
                    UnsureCause::Failed => format!("\"{step}\" failed with {why}, but took effect"),
                    UnsureCause::Lost | UnsureCause::CutOff => format!("{why} during \"{step}\"; it took effect"),
                });
            }
            self.took_effect(at, checks);
            return;
        }
        // Reports count only after NEWS: an older state could be reported before.
        let absent = absent.or(Some(now)).filter(|_| holds == Some(false));
        let waited = now.since(since);
        let is_settled = waited >= settled && absent.is_some_and(|absent| now.since(absent) >= NEWS);
        let message = match missed {
            UnsureCause::Failed if is_settled || holds == Some(true) => format!("\"{step}\" failed: {why}"),
            UnsureCause::Lost if is_settled && undoes => return self.resend_undo(at, &why, checks),
            UnsureCause::Lost if is_settled => {
                format!("{why} during \"{step}\": it did not take effect, and was not repeated")
            }
            UnsureCause::CutOff if is_settled => {
                self.mark_undone(at);
                self.parts[at] = TrackedStep::new(self.parts[at].step.clone());
                return;
            }
            _ if waited >= patience * 2 || (waited >= patience.max(LOST) && absent.is_none()) => {
                self.unknown = true;
                format!("{why} during \"{step}\": unknown whether it took effect")
            }
            _ => {
                if let StepStage::Unsure { absent: known, .. } = &mut self.parts[at].stage {
                    *known = absent;
                }
                return;
            }
        };
        self.give_up(at, &message, checks);
    }
}
