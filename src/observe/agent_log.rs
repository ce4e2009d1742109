//! The lines of agents and of their programs: the program that reads them on a node, and its output → the model's types.

use hatui_parsers::agent_runs::{self, Run};
use hatui_parsers::log::{self, Entry, When};

use super::journal::weight;
use super::messages::{public_message, shape};
use super::node_program;
use crate::model::Text;
use crate::model::chain::ProgramLog;
use crate::model::pacemaker::quotations::{AgentLog, AgentRun, AgentSubject, LineWeight, LoggedLine, RunEnd};
use crate::wire::Argv;

const DENIED_MARK: &str = "@hatui-denied\n";
const FILE_MARK: &str = "\n@hatui-file\n";

/// Of a program's log without an error, these last lines count.
const LAST_LINES: usize = 2;

/// `from`: when the operation began at the earliest, in seconds since 1970 by the clock of its node.
pub(crate) fn agent_log_argv(subject: &AgentSubject, from: u64, own_log: Option<&ProgramLog>) -> Argv {
    let selection = match subject {
        AgentSubject::Resource(id) => ["resource", id.without_instance()],
        AgentSubject::Fencing(target) => ["fencing", target.as_str()],
        AgentSubject::Daemons => ["daemons", "pacemakerd"],
    };
    let file = own_log.into_iter().flat_map(|log| [log.path.as_str(), log.user.as_str()]);
    node_program("hatui-agent-log", include_str!("agent_log.sh")).args(selection).arg(from.to_string()).args(file)
}

pub(crate) fn read_agent_log(output: &[u8], subject: &AgentSubject, own_log: Option<&ProgramLog>) -> AgentLog {
    let output = String::from_utf8_lossy(output);
    let (log, file) = output.split_once(FILE_MARK).unwrap_or((&output, ""));
    let runs = match subject {
        AgentSubject::Resource(id) => agent_runs::of_resource(log, id.without_instance()),
        AgentSubject::Fencing(target) => {
            agent_runs::by_target(&log::file(log)).remove(target.as_str()).unwrap_or_default()
        }
        AgentSubject::Daemons => agent_runs::of_daemons(log).into_iter().collect(),
    };
    AgentLog {
        runs: runs.iter().map(agent_run).collect(),
        of_program: own_log.map(|log| last_errors(&log.path, file)).unwrap_or_default(),
        is_denied: log.starts_with(DENIED_MARK),
        ..AgentLog::default()
    }
}

pub(crate) fn agent_run(run: &Run<'_>) -> AgentRun {
    let end = match run.end {
        agent_runs::RunEnd::Good => RunEnd::Good,
        agent_runs::RunEnd::Failed => RunEnd::Failed,
        agent_runs::RunEnd::Open => RunEnd::Open,
    };
    AgentRun { task: Text::new(run.task), end, lines: run.lines.iter().filter_map(line).collect() }
}

/// `None`: it is empty.
fn line(entry: &Entry<'_>) -> Option<LoggedLine> {
    let text = entry.text.trim();
    let reason = text.strip_prefix("ocf-exit-reason:");
    let (shown, weight) = reason.map_or_else(|| (text, weight(entry)), |reason| (reason, LineWeight::Error));
    (!shown.is_empty()).then(|| LoggedLine {
        writer: Text::new(if entry.program.is_empty() { "stderr" } else { entry.program }),
        text: public_message(shown),
        shape: shape("", shown),
        weight,
    })
}

fn last_errors(path: &str, end_of_file: &str) -> Vec<LoggedLine> {
    let entry = |text| Entry { when: When::Epoch(0), program: path, level: None, text };
    let mut lines: Vec<LoggedLine> = end_of_file.lines().map(entry).filter_map(|entry| line(&entry)).collect();
    if lines.iter().any(|line| line.weight >= LineWeight::Complaint) {
        lines.retain(|line| line.weight >= LineWeight::Complaint);
    } else {
        lines.drain(..lines.len().saturating_sub(LAST_LINES));
    }
    // The agent can only tell that the program has failed.
    lines.into_iter().map(|line| LoggedLine { weight: LineWeight::OfProgram, ..line }).collect()
}
