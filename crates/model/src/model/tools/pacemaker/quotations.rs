//! The evidence of one operation: all that its agent wrote in it, less what a good run writes too, and the end of its program's log.
//!
//! No rule selects the lines. Their weights only decide which come first where there is little room.

use std::collections::BTreeSet;

use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;

/// The writer of what the commands of an agent print.
pub(crate) const ERROR_OUTPUT: &str = "stderr";

/// The most lines of a run, and of a program's log.
pub(super) const MOST_LINES: usize = 10;

/// What has run.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum AgentSubject {
    Resource(ResourceId),
    FenceDevice(ResourceId),
    /// The scheduler, which has had this node fenced.
    Victim(NodeName),
    /// With its target.
    Fencing(NodeName),
    /// Pacemaker itself, which has ended. Its one run has the lines of that end.
    Daemons,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogKey {
    pub subject: AgentSubject,
    pub node: NodeName,
}

#[derive(Debug, Clone)]
pub struct AgentRun {
    pub task: Text,
    pub end: RunEnd,
    pub(crate) lines: Vec<LoggedLine>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RunEnd {
    Good,
    Failed,
    Open,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LoggedLine {
    /// The program, or the file.
    pub writer: Text,
    pub text: Text,
    /// What its repetitions share.
    pub shape: String,
    pub weight: LineWeight,
    /// Its time by the clock of its node; `None`: that of its operation.
    pub(crate) epoch: Option<u64>,
}

/// How much a line tells about a failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LineWeight {
    Routine,
    Warning,
    /// It follows any failure.
    Closing,
    /// What a command of the agent has printed, in no words of an error.
    Output,
    /// How the process ended, or which assertion or dependency failed.
    OfSystemd,
    Complaint,
    Error,
    /// From the end of the program's own log.
    OfProgram,
}

impl LoggedLine {
    pub(crate) fn new(writer: &str, text: &str, weight: LineWeight) -> Self {
        Self { writer: Text::new(writer), text: Text::new(text), shape: text.to_owned(), weight, epoch: None }
    }

    /// `is_error`: otherwise it is a warning.
    pub fn of_daemon(daemon: &str, is_error: bool, text: &str) -> Self {
        let (level, weight) = if is_error { ("error", LineWeight::Error) } else { ("warning", LineWeight::Warning) };
        Self::new(daemon, &format!("{level}: {text}"), weight)
    }

    /// `mysql(db): no such file`.
    pub fn quote(&self) -> String {
        format!("{}: {}", self.writer, self.text)
    }
}

/// At most `most` of some lines, in their order: the heaviest, and of equal ones the first, because later errors follow from it.
/// The last that tells anything has a place too, because a message of several lines ends with its reason.
pub fn heaviest<T>(lines: Vec<T>, most: usize, weight: impl Fn(&T) -> LineWeight) -> Vec<T> {
    let last = lines.iter().rposition(|line| weight(line) > LineWeight::Closing);
    let mut numbered: Vec<_> = lines.into_iter().enumerate().collect();
    numbered.sort_by_cached_key(|(_, line)| core::cmp::Reverse(weight(line)));
    if let Some(rank) = numbered.iter().position(|(position, _)| Some(*position) == last)
        && (2..=rank).contains(&most)
    {
        numbered.swap(most - 1, rank);
    }
    numbered.truncate(most);
    numbered.sort_by_key(|(position, _)| *position);
    numbered.into_iter().map(|(_, line)| line).collect()
}

/// A line that ends with a colon only announces the next one, which therefore weighs as much.
pub(crate) fn weigh_continuations<'a>(lines: impl IntoIterator<Item = &'a mut LoggedLine>) {
    let mut announced = LineWeight::Routine;
    for line in lines {
        line.weight = line.weight.max(announced);
        announced = if line.text.ends_with(':') { line.weight } else { LineWeight::Routine };
    }
}

impl AgentRun {
    /// Its lines, less what a good one among `all` runs of its subject writes too.
    pub fn unusual_lines<'a>(&self, all: impl Iterator<Item = &'a Self>) -> Vec<LoggedLine> {
        // A stop can succeed, and yet repeat the error of the start before it.
        let usual = all.filter(|other| other.end == RunEnd::Good).flat_map(|good| {
            good.lines.iter().filter(|line| good.task == self.task || line.weight == LineWeight::Routine)
        });
        let mut known: BTreeSet<&str> = usual.map(|line| line.shape.as_str()).collect();
        let mut lines: Vec<LoggedLine> = self.lines.iter().filter(|line| known.insert(&line.shape)).cloned().collect();
        for line in lines.iter_mut().filter(|line| line.weight == LineWeight::Routine && line.writer == ERROR_OUTPUT) {
            line.weight = LineWeight::Output;
        }
        weigh_continuations(&mut lines);
        heaviest(lines, MOST_LINES, |line| line.weight)
    }
}

impl LogKey {
    pub fn of_daemons(node: &NodeName) -> Self {
        Self { subject: AgentSubject::Daemons, node: node.clone() }
    }

    pub fn of_resource(resource: &ResourceId, node: &NodeName) -> Self {
        Self { subject: AgentSubject::Resource(ResourceId::new(resource.without_instance())), node: node.clone() }
    }
}
