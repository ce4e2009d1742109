//! Commands on nodes: the running ones, and the log.

use core::time::Duration;
use std::collections::{BTreeMap, VecDeque};

use super::context::SessionContext;
use super::effect::{Effect, NodeJob};
use super::{Audit, CommandLine};
use crate::action::journal::JournalEntry;
use crate::model::{PreviewOutput, Text, WatchCondition};
use crate::observe::{PREVIEW_LIMIT, PreviewReading};
use crate::session::Session;
use crate::wire::{Argv, Exit, NodeKey, RunId, Stamp};

/// The length of the log, in commands.
const MAX_LOG_ENTRIES: usize = 1000;

/// How much standard error goes into the audit, in bytes.
const MAX_AUDIT_STDERR: usize = 400;

/// Commands on nodes.
#[derive(Debug, Default)]
pub(crate) struct Runs {
    /// The log, oldest first.
    pub(super) log: VecDeque<(Stamp, CommandLine)>,
    running: BTreeMap<RunId, RunningCommand>,
    last_id: u64,
    /// The timeout that the user has given for queries and previews.
    query_limit: Option<Duration>,
    /// The journal entry to write before the next change.
    pub(super) pending_entry: Option<JournalEntry>,
}

/// A running command.
#[derive(Debug)]
struct RunningCommand {
    at: Stamp,
    line: CommandLine,
    /// The entry in the audit, if the command changes something.
    audit: Option<Audit>,
    /// The journal entry that was written before the command.
    journal_entry: Option<JournalEntry>,
}

/// The end of a command: its exit and its output.
pub(crate) struct CommandResult {
    pub(crate) exit: Exit,
    pub(crate) stdout: Vec<u8>,
    pub(crate) stderr: Vec<u8>,
    /// The nonce of its frames, if it prints frames.
    pub(crate) nonce: Option<String>,
}

impl CommandResult {
    /// The result of the preview program.
    pub(super) fn preview_output(&self) -> PreviewOutput {
        self.preview_reading().output
    }

    pub(super) fn preview_reading(&self) -> PreviewReading {
        let error = match &self.exit {
            Exit::Code(0) => None,
            Exit::Code(124) => Some("timed out".to_owned()),
            _ => Some(self.error_message()),
        };
        PreviewReading::of(self.nonce.as_deref().unwrap_or_default(), &self.stdout, error.as_deref())
    }

    /// The exit status and error output of a failed command.
    pub(super) fn error_message(&self) -> String {
        let stderr = Text::from_bytes(self.stderr.trim_ascii());
        if stderr.is_empty() { self.exit.to_string() } else { format!("{}: {stderr}", self.exit) }
    }
}

impl Session {
    /// Replaces the timeouts of queries and previews.
    pub fn limit_queries(&mut self, limit: Option<Duration>) {
        self.context.runs.query_limit = limit;
    }

    /// Shortens the delays, for a command that must answer before all findings are due; or ends that.
    pub fn set_out_of_time(&mut self, is_out_of_time: bool) {
        self.context.cluster.observe_condition(WatchCondition::OutOfTime(is_out_of_time));
    }

    /// Tells that ssh can ask the user for a password.
    pub fn set_terminal(&mut self) {
        self.context.cluster.observe_condition(WatchCondition::Terminal);
    }

    pub fn query_limit(&self) -> Option<Duration> {
        self.context.runs.query_limit
    }

    pub fn has_running_commands(&self) -> bool {
        !self.context.runs.running.is_empty()
    }
}

impl SessionContext {
    /// The timeout of a preview.
    pub(super) fn preview_limit(&self) -> Duration {
        self.runs.query_limit.unwrap_or(PREVIEW_LIMIT)
    }

    /// Runs the preview program with these arguments, for a query.
    pub(super) fn run_preview(&mut self, node: NodeKey, args: Vec<String>) -> RunId {
        self.run_query(node, NodeJob::preview_of(args), PREVIEW_LIMIT)
    }

    /// Runs a command that changes nothing, for a query.
    pub(super) fn run_query(&mut self, node: NodeKey, job: NodeJob, deadline: Duration) -> RunId {
        self.start(node, job, self.runs.query_limit.unwrap_or(deadline), false, None)
    }

    /// Runs a command that changes nothing, and that an action waits for.
    pub(super) fn run_check(&mut self, node: NodeKey, job: NodeJob, deadline: Duration) -> RunId {
        self.start(node, job, deadline, true, None)
    }

    /// The id of the action with this number, unique among sessions.
    pub(super) fn plan_id(&self, number: u64) -> String {
        format!("{:x}-{number}", self.started_at.micros())
    }

    /// Runs a command that changes something, for the action with this number and title.
    pub(super) fn run_change(
        &mut self,
        node: NodeKey,
        argv: Argv,
        deadline: Duration,
        (plan, title): (u64, &str),
    ) -> RunId {
        let audit = Audit {
            at: self.now,
            cluster: self.name(),
            node: node.clone(),
            argv: argv.clone(),
            exit: None,
            stderr: Text::new(""),
            took: Duration::ZERO,
            plan: self.plan_id(plan),
            title: title.to_owned(),
        };
        self.start(node, NodeJob::Change(argv), deadline, true, Some(audit))
    }

    fn start(
        &mut self,
        node: NodeKey,
        job: NodeJob,
        deadline: Duration,
        for_action: bool,
        audit: Option<Audit>,
    ) -> RunId {
        self.runs.last_id += 1;
        let run = RunId(self.runs.last_id);
        let line = CommandLine { node: node.clone(), description: Text::from(job.to_string()), ended: None };
        self.log(line.clone());
        let first = if audit.is_some() { self.runs.pending_entry.take() } else { None };
        self.runs.running.insert(run, RunningCommand { at: self.now, line, audit, journal_entry: first.clone() });
        self.effects.push(Effect::Run { run, node, job, deadline, for_action, first });
        run
    }

    /// Adds a command to the log.
    pub(crate) fn log(&mut self, line: CommandLine) {
        if self.runs.log.len() >= MAX_LOG_ENTRIES {
            self.runs.log.pop_front();
        }
        self.runs.log.push_back((self.now, line));
    }

    /// Handles the end of a command: updates the log, and the audit if it changed something. `false`: no such command was
    /// running.
    pub(super) fn finish_run(&mut self, run: RunId, output: &CommandResult) -> bool {
        let Some(RunningCommand { at, line, audit, journal_entry: first }) = self.runs.running.remove(&run) else {
            return false;
        };
        let took = self.now.since(at);
        if let Some((_, running)) = self.runs.log.iter_mut().rev().find(|(_, other)| *other == line) {
            running.ended = Some((output.exit.clone(), took));
        }
        if let Some(audit) = audit {
            let stderr = output.stderr.trim_ascii();
            let stderr = Text::from_bytes(stderr.get(..stderr.len().min(MAX_AUDIT_STDERR)).unwrap_or_default());
            self.effects.push(Effect::Audit(Audit { exit: Some(output.exit.clone()), stderr, took, ..audit }));
        }
        if let (Exit::NotStarted(_), Some(first)) = (&output.exit, first) {
            // The journal entry may be missing too: the next change writes it first.
            self.runs.pending_entry = Some(first);
        }
        true
    }

    /// Ends hatui now. Running commands go into the audit without an exit.
    pub fn quit(&mut self) {
        for RunningCommand { at, audit, .. } in core::mem::take(&mut self.runs.running).into_values() {
            let took = self.now.since(at);
            self.effects.extend(audit.map(|audit| Effect::Audit(Audit { took, ..audit })));
        }
        self.effects.push(Effect::Quit);
    }
}
