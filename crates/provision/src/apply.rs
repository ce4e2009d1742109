//! Carries out a plan: facts → plan → steps of the first phase → facts → … until nothing is left. A state machine without I/O.
//!
//! Each phase is verified by the next facts, and a run that was interrupted continues in the same way. A step with an unknown
//! result is never repeated blindly: the facts show whether it still runs and whether it took effect.
//!
//! A step that succeeded and is planned again is an error. A command whose effect no fact shows has a file
//! `/etc/hatui/due-*` until it has run.

mod consent;
mod pace;

use core::time::Duration;
use std::sync::Arc;

use consent::Consent;
use pace::Pace;

use super::platforms::Platform;
use super::{Check, Facts, Input, Job, Level, Phase, Plan, Probe, Step};
use crate::steps::{self, Checks, JobResult, Run, RunTag, StepStage};
use crate::wire::{Exit, NodeKey, Stamp};

/// The pause before the machines are read again.
const PAUSE: Duration = Duration::from_secs(5);

/// The longest pause between two readings, reached after a long wait.
const LONGEST_PAUSE: Duration = Duration::from_mins(1);

/// How often a step is tried in one run.
const MAX_TRIES: usize = 3;

/// The exit codes of `step.sh` if another step runs on that machine, and if the disk is not as it was planned. Both call for a
/// new plan, which refuses what must not be done.
const REPLAN_CODES: [u8; 2] = [75, 76];

/// Makes a plan from facts.
pub type PlanFn = Arc<dyn Fn(&Facts) -> Plan + Send + Sync>;

/// An order of [`Apply`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ApplyOrder {
    /// Read all machines, and pass their facts to [`Apply::read`].
    Read,
    /// Run a step, and pass its end to [`Apply::ended`], at the latest after the deadline.
    Run {
        /// The id.
        tag: RunTag,
        /// The step.
        step: Box<Step>,
        /// The timeout.
        deadline: Duration,
    },
}

/// The result of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ApplyOutcome {
    /// Nothing is left to do.
    Done,
    /// The plan was refused, or what is left needs the operator: the checks give the reasons.
    Refused(Vec<Check>),
    /// A machine cannot be read, or still runs a step, with the reason.
    Unknown(String),
    /// A step failed, with the reason.
    Failed(String),
    /// Cancelled. A step with a lost result may still run.
    Cancelled,
}

/// A running step.
#[derive(Debug, Clone, Copy)]
pub struct RunningStep<'a> {
    /// The step.
    pub step: &'a Step,
    /// Its start.
    pub since: Stamp,
    /// The last line of its output, unfiltered.
    pub line: &'a [u8],
}

/// A step that has ended.
#[derive(Debug, Clone)]
pub struct EndedStep {
    pub step: Step,
    pub exit: Exit,
}

impl EndedStep {
    /// Whether it has succeeded, or its result is lost.
    pub(crate) fn may_have_effect(&self) -> bool {
        !matches!(self.exit, Exit::Code(1..) | Exit::NotStarted(_))
    }
}

/// A plan that is carried out.
pub struct Apply {
    /// The names of the nodes.
    names: Vec<String>,
    plan: PlanFn,
    state: ApplyState,
    /// Why nothing runs now, and since when.
    waiting: Option<(String, Stamp, WaitReason)>,
    tries: Vec<Attempt>,
    /// The phases that ran, with their starts.
    phases: Vec<(Phase, Stamp)>,
    ended: Option<Stamp>,
    cancelled: bool,
    /// What the first plan announced, which was confirmed.
    consent: Option<Consent>,
    /// The steps of the latest plan. Those that have succeeded take no time.
    planned: Vec<Step>,
    pace: Pace,
    is_new: bool,
    /// Whether a machine that cannot be read may be starting. Otherwise the plan alone judges it.
    awaits_machines: bool,
}

/// What is waited for before the next plan.
#[derive(Clone, Copy, PartialEq, Eq)]
enum WaitReason {
    /// A fact that a busy machine has not reported yet.
    Answer,
    /// A machine that cannot be read: it may be starting.
    Machine,
    /// A step that still runs after its result was lost, or after an earlier run.
    Step,
}

impl WaitReason {
    fn limit(self) -> Duration {
        Duration::from_mins(match self {
            Self::Answer => 1,
            Self::Machine => 5,
            Self::Step => 30,
        })
    }
}

enum ApplyState {
    /// The machines are being read.
    Reading,
    /// The machines are read again at this time.
    Waiting(Stamp),
    /// The steps of a phase run.
    Running(Box<RunningPhase>),
    Over(ApplyOutcome),
}

struct RunningPhase {
    run: Run<usize>,
    /// The steps of the phase; the jobs of `run` are their indexes.
    steps: Vec<Step>,
    boot_ids: Vec<String>,
    failed: Option<String>,
}

/// A step that ended.
struct Attempt {
    step: Step,
    /// The boot ids of the nodes before it.
    boot_ids: Vec<String>,
    /// Its result.
    result: String,
    exit: Exit,
    succeeded: bool,
}

impl Apply {
    /// Starts with the next [`Apply::read`]. `names`: the nodes.
    pub fn new(names: Vec<String>, plan: PlanFn) -> Self {
        Self {
            names,
            plan,
            state: ApplyState::Reading,
            waiting: None,
            tries: Vec::new(),
            phases: Vec::new(),
            ended: None,
            cancelled: false,
            consent: None,
            planned: Vec::new(),
            pace: Pace::default(),
            is_new: false,
            awaits_machines: true,
        }
    }

    /// For a change in which no machine starts.
    pub(crate) fn without_waiting_for_machines(self) -> Self {
        Self { awaits_machines: false, ..self }
    }

    /// Plans again from new facts, and starts the first phase that has steps.
    pub fn read(&mut self, facts: &Facts, now: Stamp) -> Vec<ApplyOrder> {
        if !matches!(self.state, ApplyState::Reading) {
            return Vec::new();
        }
        // The long wait for a step does not use up the time that a machine has for an answer.
        let held = self.waiting.take();
        let since = |wait| held.as_ref().filter(|(.., kind)| *kind == wait).map_or(now, |(_, since, _)| *since);
        if let Some((why, wait)) = self.obstacle(facts) {
            if now.since(since(wait)) >= wait.limit() {
                return self.end(ApplyOutcome::Unknown(why), now);
            }
            return self.wait(why, since(wait), wait, now);
        }
        let plan = (self.plan)(facts);
        if let Some(check) = plan.checks.iter().find(|check| check.level == Level::Unread)
            && now.since(since(WaitReason::Answer)) < WaitReason::Answer.limit()
        {
            return self.wait(check.what.clone(), since(WaitReason::Answer), WaitReason::Answer, now);
        }
        if let Some(refusal) = self.consent.get_or_insert_with(|| Consent::of(&plan)).refusal(&plan) {
            return self.end(ApplyOutcome::Refused(vec![refusal]), now);
        }
        if plan.is_refused() {
            return self.end(ApplyOutcome::Refused(plan.checks), now);
        }
        self.is_new |= plan.is_new;
        self.planned.clone_from(&plan.steps);
        let unforeseen = self.consent.iter().flat_map(|consent| consent.unforeseen(&plan)).collect::<Vec<_>>();
        let critical: Vec<_> = plan.checks.into_iter().filter(|check| check.level == Level::Critical).collect();
        match plan.steps.iter().map(|step| step.phase).min() {
            None if critical.is_empty() && unforeseen.is_empty() => self.end(ApplyOutcome::Done, now),
            None => self.end(ApplyOutcome::Refused([critical, unforeseen].concat()), now),
            Some(phase) => self.start(phase, &plan.steps, facts, now),
        }
    }

    /// Reads the machines again after a pause.
    fn wait(&mut self, why: String, since: Stamp, wait: WaitReason, now: Stamp) -> Vec<ApplyOrder> {
        self.waiting = Some((why, since, wait));
        // Reading a slow machine takes processor time from the step that is waited for.
        self.state = ApplyState::Waiting(now + (now.since(since) / 10).clamp(PAUSE, LONGEST_PAUSE));
        Vec::new()
    }

    /// What to wait for before the next plan, and why.
    fn obstacle(&self, facts: &Facts) -> Option<(String, WaitReason)> {
        if let Some(step) = facts.busy() {
            return Some((format!("a step still runs: {step}"), WaitReason::Step));
        }
        if !self.awaits_machines {
            return None;
        }
        let host = facts
            .hosts
            .iter()
            .find_map(|host| if let Probe::Unread(why) = host { Some(("libvirt host", why)) } else { None });
        let mut nodes = facts.nodes.iter().zip(&self.names);
        let node = || {
            nodes.find_map(|(node, name)| if let Probe::Unread(why) = node { Some((name.as_str(), why)) } else { None })
        };
        host.or_else(node).map(|(name, why)| (format!("{name}: cannot be read: {why}"), WaitReason::Machine))
    }

    fn start(&mut self, phase: Phase, all: &[Step], facts: &Facts, now: Stamp) -> Vec<ApplyOrder> {
        let indexes: Vec<usize> = (0..all.len()).filter(|index| all[*index].phase == phase).collect();
        let steps: Vec<Step> = indexes
            .iter()
            .map(|index| {
                let before = all[*index].after.iter();
                let after = before.filter_map(|before| indexes.iter().position(|index| index == before)).collect();
                Step { after, ..all[*index].clone() }
            })
            .collect();
        let boot_ids: Vec<_> = facts
            .nodes
            .iter()
            .map(|node| node.read().map_or_else(String::new, |machine| machine.boot.clone()))
            .collect();
        if let Some(why) = steps.iter().find_map(|step| self.retry_obstacle(step, &boot_ids)) {
            return self.end(ApplyOutcome::Failed(why), now);
        }
        if self.phases.last().is_none_or(|(last, _)| *last != phase) {
            self.phases.push((phase, now));
        }
        let parts = steps.iter().enumerate().map(|(job, step)| steps::RunStep {
            description: step.description.clone(),
            job,
            after: step.after.clone(),
            deadline: deadline(step),
            lingers: false,
            undoes: None,
        });
        let mut run = Run::new(parts.collect());
        let orders = run.poll(&mut ApplyChecks(now));
        self.state = ApplyState::Running(Box::new(RunningPhase { run, steps, boot_ids, failed: None }));
        self.dispatch(orders, now)
    }

    /// Why a step must not run again. The facts show no effect of a step that succeeded, unless a node was restarted since.
    fn retry_obstacle(&self, step: &Step, boot_ids: &[String]) -> Option<String> {
        let description = &step.description;
        let mut before = self.tries.iter().filter(|before| before.step.description == *description);
        if before.clone().any(|before| before.succeeded && before.step.job == step.job && before.boot_ids == *boot_ids)
        {
            return Some(format!("{description}: succeeded, but {}", missing_effect(&step.job)));
        }
        let last = before.nth(MAX_TRIES - 1)?;
        Some(format!("{description}: tried {MAX_TRIES} times; last result: {}", last.result))
    }

    /// Adds output of a running step, split at any place.
    pub fn push_output(&mut self, tag: RunTag, bytes: &[u8]) {
        if let ApplyState::Running(running) = &mut self.state {
            running.run.output(tag, bytes);
        }
    }

    /// Handles the end of a step. `output`: the end of its output, without secrets.
    pub fn ended(&mut self, tag: RunTag, exit: &Exit, output: &str, now: Stamp) -> Vec<ApplyOrder> {
        let ApplyState::Running(running) = &mut self.state else { return Vec::new() };
        let has_tag = |stage: &StepStage| matches!(stage, StepStage::Running { tag: out, .. } if *out == tag);
        let Some(index) = running.run.stages().position(has_tag) else { return Vec::new() };
        let step = running.steps[index].clone();
        if let (Some(StepStage::Running { since, .. }), true) = (running.run.stages().nth(index), exit.success()) {
            self.pace.add(&step, now.since(*since));
            // Its time is over.
            self.planned
                .iter_mut()
                .filter(|planned| planned.description == step.description)
                .for_each(|planned| planned.lasts = Duration::ZERO);
        }
        let result = JobResult { exit, stdout: b"", message: output }.summary();
        let is_known = match exit {
            Exit::Code(code) => !REPLAN_CODES.contains(code),
            // Waiting for ssh changes nothing, so its timeout is a known result.
            Exit::TimedOut => step.job == Job::Connect,
            _ => false,
        };
        if is_known && !exit.success() {
            running.failed.get_or_insert_with(|| format!("{}: {result}{}", step.description, firewall_hint(&step.job)));
        }
        let boot_ids = running.boot_ids.clone();
        self.tries.push(Attempt { step, boot_ids, result, exit: exit.clone(), succeeded: exit.success() });
        let exit = match (is_known, exit.success()) {
            (true, true) => Exit::Code(0),
            (true, false) => Exit::Code(1),
            // Even a step that was not started is planned again from new facts.
            (false, _) => Exit::Lost,
        };
        let orders =
            running.run.ended(tag, &JobResult { exit: &exit, stdout: b"", message: output }, &mut ApplyChecks(now));
        self.dispatch(orders, now)
    }

    /// Advances the time. Call it about once a second.
    pub fn tick(&mut self, now: Stamp) -> Vec<ApplyOrder> {
        match self.state {
            ApplyState::Waiting(next) if now >= next => {
                self.state = ApplyState::Reading;
                vec![ApplyOrder::Read]
            }
            _ => Vec::new(),
        }
    }

    /// Starts no more steps. Those that run are waited for.
    pub fn cancel(&mut self, now: Stamp) -> Vec<ApplyOrder> {
        self.cancelled = true;
        match &mut self.state {
            ApplyState::Running(running) => {
                let orders = running.run.cancel(String::new(), &mut ApplyChecks(now));
                self.dispatch(orders, now)
            }
            ApplyState::Reading | ApplyState::Waiting(_) => self.end(ApplyOutcome::Cancelled, now),
            ApplyState::Over(_) => Vec::new(),
        }
    }

    /// Passes on the orders of the run. When no step runs any more, the machines are read again.
    fn dispatch(&mut self, orders: Vec<steps::RunOrder<usize>>, now: Stamp) -> Vec<ApplyOrder> {
        let ApplyState::Running(running) = &self.state else { return Vec::new() };
        if running.run.stages().any(|stage| matches!(stage, StepStage::Running { .. })) {
            let orders = orders.into_iter().filter_map(|order| match order {
                steps::RunOrder::Run { tag, job, deadline, .. } => {
                    Some(ApplyOrder::Run { tag, step: Box::new(running.steps[job].clone()), deadline })
                }
                // The facts replace the journal.
                steps::RunOrder::Write(_) => None,
            });
            return orders.collect();
        }
        // After a lost result, other steps can fail because of it: then only the facts count.
        let is_unsure = running.run.stages().any(|stage| matches!(stage, StepStage::Unsure { .. }));
        if let Some(why) = running.failed.clone().filter(|_| !is_unsure) {
            return self.end(ApplyOutcome::Failed(why), now);
        }
        if self.cancelled {
            return self.end(ApplyOutcome::Cancelled, now);
        }
        if is_unsure {
            // Steps that leave no facts, such as tests of fence devices, are planned again with the others.
            let round = running.steps.len();
            self.tries.iter_mut().rev().take(round).for_each(|attempt| attempt.succeeded = false);
        }
        self.state = ApplyState::Reading;
        vec![ApplyOrder::Read]
    }

    fn end(&mut self, outcome: ApplyOutcome, now: Stamp) -> Vec<ApplyOrder> {
        self.ended = Some(now);
        self.state = ApplyState::Over(outcome);
        Vec::new()
    }

    /// The result; `None`: the run has not ended.
    pub fn outcome(&self) -> Option<&ApplyOutcome> {
        if let ApplyState::Over(outcome) = &self.state { Some(outcome) } else { None }
    }

    /// The steps that have ended, in that order.
    pub fn ended_steps(&self) -> Vec<EndedStep> {
        self.tries.iter().map(|attempt| EndedStep { step: attempt.step.clone(), exit: attempt.exit.clone() }).collect()
    }

    /// Whether the step with this description has been started.
    pub(crate) fn has_begun(&self, description: &str) -> bool {
        self.tries.iter().any(|attempt| attempt.step.description == description)
            || self.running().iter().any(|current| current.step.description == description)
    }

    /// What to repair after a failure; `None`: only the output of the step tells.
    pub fn failure_fix(&self) -> Option<&'static str> {
        const CHECK_DEVICE: &str = "check the address, the login and the plug of that device, then try again";
        let failed = self.tries.iter().rfind(|attempt| !attempt.succeeded)?;
        let Job::Run(argv, Input::Text(options)) = &failed.step.job else {
            return failed.step.asks_fence_device().then_some(CHECK_DEVICE);
        };
        let uses_https = Platform::of_agent(argv.program()).is_some_and(Platform::uses_https);
        if uses_https && !options.contains("\nssl_insecure=") {
            return Some(
                "check that the nodes trust the certificate of that device, and its address, login and plug; then try again",
            );
        }
        failed.step.asks_fence_device().then_some(CHECK_DEVICE)
    }

    /// Whether this run made the cluster: only then a failover test may follow without a question.
    pub fn is_new(&self) -> bool {
        self.is_new
    }

    /// The running steps.
    pub fn running(&self) -> Vec<RunningStep<'_>> {
        let ApplyState::Running(running) = &self.state else { return Vec::new() };
        let mut current = Vec::new();
        for (stage, step) in running.run.stages().zip(&running.steps) {
            if let StepStage::Running { since, .. } = stage {
                current.push(RunningStep { step, since: *since, line: stage.last_line() });
            }
        }
        current
    }

    /// How long a step is expected to take, by the speed of the machines so far.
    pub fn expected(&self, step: &Step) -> Duration {
        self.pace.expected(step)
    }

    /// How long the steps that are left are expected to take.
    pub fn remaining(&self, now: Stamp) -> Duration {
        let running = self.running();
        pace::total(&self.planned, |step| {
            let current = running.iter().find(|current| current.step.description == step.description);
            let elapsed = current.map_or(Duration::ZERO, |current| now.since(current.since));
            // A step that is overdue is not about to end.
            self.expected(step).saturating_sub(elapsed).max(elapsed / 4)
        })
    }

    /// What is waited for while no step runs, and since when.
    pub fn held(&self) -> Option<(&str, Stamp)> {
        self.waiting.as_ref().map(|(why, since, _)| (why.as_str(), *since))
    }

    /// How long each phase took until `now` or the end, in the order in which they ran.
    pub fn times(&self, now: Stamp) -> Vec<(Phase, Duration)> {
        let ends = self.phases.iter().skip(1).map(|(_, began)| *began).chain([self.ended.unwrap_or(now)]);
        self.phases.iter().zip(ends).map(|((phase, began), end)| (*phase, end.since(*began))).collect()
    }
}

impl Facts {
    /// The step that still runs on a machine, after a lost connection or an earlier run.
    pub fn busy(&self) -> Option<&str> {
        let host = self.hosts.iter().filter_map(Probe::read).map(|host| &host.machine);
        let nodes = self.nodes.iter().chain(self.others.values()).filter_map(Probe::read);
        host.chain(nodes).find_map(|machine| machine.busy.as_deref())
    }
}

/// The timeout of a step. A step runs to its end on its machine, so this only limits the wait for its result.
fn deadline(step: &Step) -> Duration {
    let least = if let Job::Await(limit, _) = step.job { limit + Duration::from_mins(1) } else { Duration::ZERO };
    least.max(step.lasts * 10).max(Duration::from_mins(10))
}

/// The firewall hint for the error of a wait for other nodes. A firewall between them is noticed only at this point.
fn firewall_hint(job: &Job) -> &'static str {
    let Job::Await(_, argv) = job else { return "" };
    match argv.program() {
        "corosync-quorumtool" => "; a firewall between the nodes must allow UDP 5405 and 5406",
        _ if argv.as_slice().iter().any(|word| word == "wait-connect") => {
            "; a firewall between the nodes must allow TCP from 7788 on"
        }
        _ if argv.as_slice().iter().any(|word| word.contains("/5403")) => {
            "; the firewall of qnetd must allow TCP 5403 from the nodes"
        }
        _ => "",
    }
}

/// The fact that is missing after a step.
fn missing_effect(job: &Job) -> String {
    match job {
        Job::Run(argv, _) | Job::Erase(_, argv) | Job::Await(_, argv) => {
            format!("the machine does not report the effect of `{argv}`")
        }
        Job::Install(packages) => format!("not all of these packages are installed: {}", packages.join(", ")),
        Job::Write { path, .. } | Job::Fetch { path, .. } | Job::Carry { path, .. } => {
            format!("{path} does not have the new content")
        }
        Job::Remove(paths) => format!("some of these files still exist: {}", paths.join(", ")),
        Job::Connect => "the machine cannot be read".to_owned(),
    }
}

/// The checks for the step runner. Only the next facts show whether a step took effect.
struct ApplyChecks(Stamp);

impl Checks<usize> for ApplyChecks {
    fn now(&self) -> Stamp {
        self.0
    }

    /// The place is part of the step.
    fn node(&mut self, _step: usize, _tries: u32) -> Option<NodeKey> {
        Some(NodeKey::new(""))
    }

    fn holds(&mut self, _step: usize) -> Option<bool> {
        None
    }

    fn stays(&mut self, _step: usize, why: &str) -> (String, bool) {
        (why.to_owned(), true)
    }

    fn refused(&mut self, _step: usize, _code: u8) -> Option<&'static str> {
        Some("failed")
    }
}
