//! The lines of agents and of their programs: the program that reads them on a node, and its output → the model's types.

use hatui_parsers::agent_runs::{self, Run};
use hatui_parsers::history::meaning::{DaemonEnd, Meaning, meaning, resource_in_fence_reason};
use hatui_parsers::log::{self, Entry};

use super::journal::weight;
use super::logs::QueryClock;
use super::messages::{public_message, shape};
use super::node_program;
use crate::model::cluster::fencing::reason::FenceDecision;
use crate::model::cluster::quotations::AgentLog;
use crate::model::tools::chain::ProgramLog;
use crate::model::tools::pacemaker::quotations::{
    AgentRun, AgentSubject, ERROR_OUTPUT, LineWeight, LoggedLine, RunEnd,
};
use crate::model::{ResourceId, Text};
use crate::wire::{Argv, Stamp};

const DENIED_MARK: &str = "@hatui-denied\n";
const FILE_MARK: &str = "\n@hatui-file ";
const CLOCK_MARK: &str = "@hatui-clock ";

/// `from`: when the operation began at the earliest, in seconds since 1970 by the clock of its node.
pub fn agent_log_argv(subject: &AgentSubject, from: u64, own_log: Option<&ProgramLog>) -> Argv {
    let selection = match subject {
        AgentSubject::Resource(id) => ["resource", id.without_instance()],
        AgentSubject::Fencing(target) => ["fencing", target.as_str()],
        AgentSubject::FenceDevice(id) => ["fencing", id.as_str()],
        AgentSubject::Victim(node) => ["victim", node.as_str()],
        AgentSubject::Daemons => ["daemons", "pacemakerd"],
    };
    let program = node_program("hatui-agent-log", include_str!("agent_log.sh")).args(selection).arg(from.to_string());
    let Some(log) = own_log else { return program };
    program.args([log.user.as_str(), log.key, &log.configuration]).args(&log.paths)
}

pub fn read_agent_log(output: &[u8], subject: &AgentSubject) -> AgentLog {
    let output = String::from_utf8_lossy(output);
    let (log, file) = output.split_once(FILE_MARK).unwrap_or((&output, ""));
    let runs = match subject {
        AgentSubject::Resource(id) => agent_runs::of_resource(log, id.without_instance()),
        AgentSubject::Fencing(target) => {
            agent_runs::by_target(&log::file(log)).remove(target.as_str()).unwrap_or_default()
        }
        AgentSubject::FenceDevice(id) => agent_runs::of_device(&log::file(log), id),
        AgentSubject::Victim(node) => {
            return AgentLog { decisions: decisions(log, node).unwrap_or_default(), ..AgentLog::default() };
        }
        AgentSubject::Daemons => {
            return AgentLog { is_denied: log.starts_with(DENIED_MARK), ..end_of_daemons(log).unwrap_or_default() };
        }
    };
    AgentLog {
        runs: runs.iter().map(agent_run).collect(),
        of_program: super::program_log::read(file),
        is_denied: log.starts_with(DENIED_MARK),
        ..AgentLog::default()
    }
}

pub fn agent_run(run: &Run<'_>) -> AgentRun {
    let end = match run.end {
        agent_runs::RunEnd::Good => RunEnd::Good,
        agent_runs::RunEnd::Failed => RunEnd::Failed,
        agent_runs::RunEnd::Open => RunEnd::Open,
    };
    AgentRun { task: Text::new(run.task), end, lines: run.lines.iter().filter_map(line).collect() }
}

/// `None`: it is empty.
pub(super) fn line(entry: &Entry<'_>) -> Option<LoggedLine> {
    let text = entry.text.trim();
    let reason = text.strip_prefix("ocf-exit-reason:");
    let (shown, weight) = reason.map_or_else(|| (text, weight(entry)), |reason| (reason, LineWeight::Error));
    (!shown.is_empty()).then(|| LoggedLine {
        writer: Text::new(if entry.program.is_empty() { ERROR_OUTPUT } else { entry.program }),
        text: public_message(shown),
        shape: shape("", shown),
        weight,
        epoch: None,
    })
}

fn clock(log: &str) -> Option<QueryClock> {
    let (now, zone) = log.lines().find_map(|line| line.strip_prefix(CLOCK_MARK))?.split_once(' ')?;
    Some(QueryClock::at(now.parse().ok()?, zone.parse().ok()?))
}

/// The last lines of Pacemaker can be days old, so each has its own time.
fn end_of_daemons(log: &str) -> Option<AgentLog> {
    let (run, clock) = (agent_runs::of_daemons(log)?, clock(log));
    let dated = |entry: &Entry<'_>| {
        let epoch = clock.as_ref().and_then(|clock| clock.time_of(entry)).map(Stamp::secs);
        Some(LoggedLine { epoch, ..line(entry)? })
    };
    let is_fatal = |entry| matches!(meaning(entry), Some(Meaning::DaemonEnded { end: DaemonEnd::Fatal, .. }));
    Some(AgentLog {
        runs: vec![AgentRun { lines: run.lines.iter().filter_map(dated).collect(), ..agent_run(&run) }],
        has_given_up: run.lines.iter().any(is_fatal),
        ..AgentLog::default()
    })
}

fn decisions(log: &str, victim: &str) -> Option<Vec<FenceDecision>> {
    let clock = clock(log)?;
    let mut all = Vec::new();
    for entry in &log::file(log) {
        if let Some(Meaning::WillBeFenced { target, reason } | Meaning::FencingPlanned { target, reason: Some(reason) }) =
            meaning(entry)
            && target == victim
        {
            all.push(FenceDecision {
                epoch: clock.time_of(entry)?.secs(),
                reason: public_message(reason),
                resource: resource_in_fence_reason(reason).map(ResourceId::new),
            });
        }
    }
    Some(all)
}
