//! One thing that happened, whichever record tells it.

use core::fmt;
use core::time::Duration;

pub(super) use hatui_parsers::history::meaning::{AbortTrigger, PlannedVerb};

use super::changes::InputChange;
use super::replication::DrbdRecord;
use crate::model::{NodeName, Text};
use crate::observe::messages::public_message;
use crate::wire::Stamp;

/// A file or log of a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecordName {
    pub node: NodeName,
    pub file: Text,
}

#[derive(Debug, Clone)]
pub(super) struct Occurrence {
    /// When it had happened at the latest.
    pub(super) at: Stamp,
    /// When it began at the earliest; `None`: unknown.
    pub(super) earliest: Option<Stamp>,
    pub(super) what: OccurrenceKind,
    pub(super) source: RecordName,
    /// Whether it is an operation that only other lines imply, without the line of its result.
    pub(super) is_implied: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum OccurrenceKind {
    Operation(AgentCall),
    Node(NodeName, NodeNews),
    Drbd(Box<DrbdRecord>),
    Scheduling(SchedulingNews),
    /// Corosync has waited this long for the token.
    TokenLost(Option<Duration>),
    Changed(InputChange),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum NodeNews {
    Lost,
    /// It and the reporting node have lost each other, and both go on.
    Apart,
    Joined,
    /// The node with its id has joined under another name.
    Renamed {
        to: NodeName,
    },
    QuorumLost,
    QuorumGained,
    /// Pacemaker was asked to stop, as the node or a peer tells. Not the shutdown that follows a fatal failure.
    Shutdown,
    /// It has left Corosync's membership without any sign of a failure. Comes just before `Lost`.
    LeftCleanly {
        /// Whether Corosync has logged the request to stop.
        was_asked: bool,
    },
    Started,
    /// Its kernel has started.
    Booted,
    /// Someone has asked the operating system to reboot or to power off.
    RebootAsked {
        detail: Text,
    },
    /// A daemon of the cluster has ended without a request.
    DaemonFailed {
        daemon: Text,
        reason: Text,
    },
    /// SBD or Pacemaker resets the node on which it runs.
    ResetsItself {
        reason: Text,
    },
    WillBeFenced {
        reason: Text,
    },
    FenceAsked {
        program: Text,
    },
    FenceAgent {
        device: Text,
        is_done: bool,
    },
    Fenced {
        by: Option<NodeName>,
        program: Text,
        is_done: bool,
    },
}

/// Why the scheduler ran, and what it decided. The DC logs a trigger, then the findings and the plan, then `Saved`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum SchedulingNews {
    /// The controller wants a new transition.
    Aborted(AbortTrigger),
    /// What the scheduler reacts to, in the form in which inputs tell it.
    Trigger(InputChange),
    /// The fail count has reached `migration-threshold`. Reported once, although each later run logs it again.
    ThresholdReached {
        resource: Text,
        node: NodeName,
    },
    Planned(Box<LoggedAction>),
    Saved {
        transition: Option<u32>,
        file: Text,
    },
}

/// `* Move web ( a -> b ) due to node availability`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct LoggedAction {
    pub(super) verb: PlannedVerb,
    pub(super) resource: Text,
    /// Where the resource runs; `None` for a start.
    pub(super) from: Option<NodeName>,
    /// Where it is to run; `None` for a stop.
    pub(super) to: Option<NodeName>,
    /// The text after "due to".
    pub(super) reason: Option<Text>,
    pub(super) is_blocked: bool,
    /// Whether the resource is promoted before the action.
    pub(super) is_promoted: bool,
    /// Whether it is an instance of a clone.
    pub(super) is_instance: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct AgentCall {
    pub(super) resource: Text,
    pub(super) node: NodeName,
    pub(super) task: CallTask,
    pub(super) result: CallResult,
}

/// In the order in which they follow each other within one second.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CallTask {
    Probe,
    Monitor,
    Migrate,
    Demote,
    Stop,
    Start,
    Promote,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum CallResult {
    Ok,
    Promoted,
    NotRunning,
    /// By the status code in a CIB. A log has its own words.
    TimedOut,
    Failed(Text),
}

impl Occurrence {
    pub(super) fn new(earliest: Option<Stamp>, at: Stamp, what: OccurrenceKind, source: &RecordName) -> Self {
        Self { at, earliest, what, source: source.clone(), is_implied: false }
    }

    /// Whether this can be the result of an implied operation. The line about its failure can be missing.
    pub(super) fn confirms(&self, implied: &AgentCall) -> bool {
        self.agent_call().filter(|_| !self.is_implied).is_some_and(|call| {
            (call.task, &call.resource, &call.node) == (implied.task, &implied.resource, &implied.node)
                && (call.is_failure() || !implied.is_failure())
        })
    }

    /// The phase of a failover that it completes, in the words of the stopwatch.
    pub(super) fn phase(&self) -> Option<&'static str> {
        match &self.what {
            OccurrenceKind::Node(_, NodeNews::Lost) => Some("lost"),
            OccurrenceKind::Node(_, NodeNews::Fenced { is_done: true, .. }) => Some("fenced"),
            OccurrenceKind::Operation(call) if !call.is_failure() => match call.task {
                CallTask::Stop => Some("stopped"),
                CallTask::Promote => Some("promoted"),
                _ => None,
            },
            _ => None,
        }
    }

    /// One of which only the second is known.
    pub(super) fn in_second(at: Stamp, what: OccurrenceKind, source: &RecordName) -> Self {
        Self::new(Some(Stamp::from_secs(at.secs())), end_of_second(at), what, source)
    }
}

pub(super) fn end_of_second(at: Stamp) -> Stamp {
    Stamp::from_secs(at.secs()) + Duration::from_micros(999_999)
}

/// The program in the name of a client: `stonith_admin.1094@ha-node-1`.
pub(super) fn program_of(client: &str) -> Text {
    Text::new(client.split(['.', '@']).next().unwrap_or(client))
}

/// Whether a client of the fencer is Pacemaker itself.
pub(super) fn is_daemon(program: &str) -> bool {
    program.starts_with("pacemaker-") || matches!(program, "crmd" | "stonith-ng")
}

impl OccurrenceKind {
    pub(super) fn fenced(target: &str, by: Option<&str>, client: &str, is_done: bool) -> Self {
        Self::Node(
            NodeName::new(target),
            NodeNews::Fenced { by: by.map(NodeName::new), program: program_of(client), is_done },
        )
    }

    /// Whether two records can mean the same. They word a failure differently.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        let (Self::Operation(one), Self::Operation(other)) = (self, other) else { return self == other };
        (&one.resource, &one.node, one.task, one.is_failure())
            == (&other.resource, &other.node, other.task, other.is_failure())
    }
}

impl AgentCall {
    /// `None`: this task neither starts nor stops anything.
    pub(super) fn new(task: &str, resource: &str, node: &str, result: CallResult) -> Option<Self> {
        use CallTask::{Demote, Migrate, Monitor, Probe, Promote, Start, Stop};
        if task == "asyncmon" {
            let result = CallResult::Failed(Text::new("reported from outside, as by `crm_resource --fail`"));
            return Self::new("monitor", resource, node, result);
        }
        // The resource moves with the second half of a migration, but either half can fail.
        if task == "migrate_to" && !matches!(result, CallResult::Ok | CallResult::Promoted) {
            return Self::new(Migrate.word(), resource, node, result);
        }
        let task =
            [Probe, Monitor, Migrate, Demote, Stop, Start, Promote].into_iter().find(|known| known.word() == task)?;
        let resource = Text::new(resource.split(':').next().unwrap_or(resource));
        Some(Self { resource, node: NodeName::new(node), task, result })
    }

    pub(super) fn is_failure(&self) -> bool {
        self.task != CallTask::Probe && !matches!(self.result, CallResult::Ok | CallResult::Promoted)
    }
}

impl CallResult {
    /// From `error (REASON)`. Agents quote their commands in the reason, and an archive has not passed the filter of a node.
    pub(super) fn failed(text: &str) -> Self {
        Self::Failed(match text.strip_suffix(')') {
            Some(open) => Text::from(format!("{})", public_message(open))),
            None => public_message(text),
        })
    }
}

impl CallTask {
    pub(super) fn word(self) -> &'static str {
        match self {
            Self::Probe => "probe",
            Self::Monitor => "monitor",
            Self::Migrate => "migrate_from",
            Self::Demote => "demote",
            Self::Stop => "stop",
            Self::Start => "start",
            Self::Promote => "promote",
        }
    }
}

impl fmt::Display for RecordName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of {}", self.file, self.node)
    }
}
