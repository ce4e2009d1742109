//! An incident in words.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::occurrence::{CallTask, RecordName};
use super::{FoldedWarning, IncidentRun, ServiceDowntime};
use crate::model::tools::pacemaker::quotations::{AgentSubject, LoggedLine};
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// A cause with all that followed from it.
#[derive(Debug, Clone)]
pub struct Incident {
    pub began: Stamp,
    pub cause: FirstCause,
    /// The changes of the configuration shortly before it.
    pub changes_before: Vec<Sentence>,
    pub story: Vec<Sentence>,
    pub downtimes: Vec<ServiceDowntime>,
    /// The steps of the recovery, each with the word of its phase and its first time.
    pub(crate) phases: Vec<(&'static str, Stamp)>,
    /// Whether the scheduler decided to interrupt a service, and the records lack the result.
    pub(super) has_open_plan: bool,
    /// The resources and the fencings that have failed in it.
    pub(super) failed: BTreeSet<AgentSubject>,
    /// The first failed operation of each kind, in order.
    pub(super) failures: Vec<crate::model::cluster::open_incident::PastFailure>,
    /// Each fencing that has worked, with its time.
    pub(super) fenced: Vec<(NodeName, Stamp)>,
    /// Those nodes that have joined since their last fencing.
    pub(super) returned: Vec<NodeName>,
    /// Whether the node that it began with has joined since; without such a node, any.
    pub(super) has_rejoined: bool,
    pub redundancy: Redundancy,
    /// The warnings in the logs of its time that the story does not tell.
    pub warnings: Vec<FoldedWarning>,
}

#[derive(Debug, Clone)]
pub struct FirstCause {
    pub kind: IncidentKind,
    /// The node or resource.
    pub subject: Option<Text>,
    /// What happened first.
    pub(super) statement: Text,
    pub(super) clauses: CauseClauses,
    pub certainty: CauseCertainty,
    /// What shows the cause, or why it is not certain; `None`: a line of the story states it.
    pub evidence: Option<Text>,
    /// What the agents wrote in the operations that failed or were interrupted.
    pub quotes: Vec<PastQuote>,
    /// `None`: no drill or rolling run had a turn then.
    pub run: Option<IncidentRun>,
}

#[derive(Debug, Clone)]
pub struct PastQuote {
    /// When its operation began.
    pub at: Stamp,
    pub line: LoggedLine,
    pub source: RecordName,
}

/// What further records add to a cause. [`FirstCause::text`] words it.
#[derive(Debug, Clone, Default)]
pub(super) struct CauseClauses {
    /// The nodes on which Pacemaker was asked to stop.
    pub(super) asked_to_stop: Vec<NodeName>,
    pub(super) is_in_maintenance: bool,
    /// The operation that failed, and the change for which it ran.
    pub(super) ran_because: Option<(CallTask, Text)>,
    /// The node that was fenced in its course, and the resource that had failed to stop there.
    pub(super) fenced_for_stop: Option<(NodeName, Text)>,
    /// The nodes whose last fencing in it has failed, with the reason if a log has it.
    pub(super) unfenced: BTreeMap<NodeName, Option<Text>>,
    /// The clones that restarted on all nodes, each with the clone that it follows.
    pub(super) restarted_with: BTreeMap<Text, Text>,
    pub(super) has_lost_quorum: bool,
    /// How often the same happened again.
    pub(super) repeats: usize,
    /// The services that ran on both sides of a separation.
    pub(super) ran_twice: BTreeSet<String>,
}

/// How well the records support a cause, the weakest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum CauseCertainty {
    /// The records have no cause.
    Unknown,
    /// It fits the time, but the records allow another cause.
    Inferred,
    /// The records state it, or leave no other.
    Certain,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum IncidentKind {
    NodeLost,
    AllNodesLost,
    ClusterSplit,
    QuorumLost,
    NodeShutdown,
    DaemonFailed,
    NodeJoined,
    FencedOnRequest,
    Fenced,
    OperationFailed,
    ActiveTwice,
    FoundStopped,
    FailureExpired,
    FailureCleared,
    ConfigurationChanged,
    AttributeChanged,
    TicketChanged,
    DateReached,
    ReplicationLost,
    SplitBrain,
    DiskFailed,
    WritesFrozen,
    DrbdFault,
    Unknown,
}

/// Whether the nodes and copies that an incident took away are back.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Redundancy {
    Kept,
    /// The nodes have joined; no resync has ended since.
    NodesBack(Stamp),
    /// The resync has ended.
    Back(Stamp),
    /// The records do not show it.
    Unknown,
}

#[derive(Debug, Clone)]
pub struct Sentence {
    pub at: Stamp,
    pub text: Text,
    pub source: RecordName,
}

/// Several nodes tell the same within this time.
const ECHO: Duration = Duration::from_secs(5);

impl Incident {
    pub(super) fn touches(&self, period: &core::ops::RangeInclusive<Stamp>) -> bool {
        self.ended() >= *period.start() && self.began <= *period.end()
    }

    pub fn ended(&self) -> Stamp {
        self.story.last().map_or(self.began, |sentence| sentence.at)
    }

    /// The phases of its longest downtime, in milliseconds since that began.
    pub fn phase_times(&self) -> Vec<(String, u64)> {
        let Some(down) = self.worst_downtime().filter(|down| down.back.is_some()) else { return Vec::new() };
        let span = down.span();
        let steps = self.phases.iter().copied().filter(|(_, at)| (span.from..span.to).contains(at));
        let all = steps.chain([("services running", span.to)]);
        all.map(|(word, at)| (word.to_owned(), crate::model::units::millis(at.since(span.from)))).collect()
    }

    pub(super) fn add_sentence(&mut self, sentence: Sentence, can_repeat: bool) {
        let mut recent = self.story.iter().rev().take(50).take_while(|earlier| sentence.at.since(earlier.at) < ECHO);
        if can_repeat || recent.all(|earlier| earlier.text != sentence.text) {
            self.story.push(sentence);
        }
    }
}

impl FirstCause {
    /// A cause that a record states.
    pub(super) fn stated(kind: IncidentKind, subject: Option<&str>, statement: Text) -> Self {
        let subject = subject.map(Text::new);
        Self {
            kind,
            subject,
            statement,
            clauses: CauseClauses::default(),
            certainty: CauseCertainty::Certain,
            evidence: None,
            quotes: Vec::new(),
            run: None,
        }
    }
}

impl IncidentKind {
    /// Whether it is an incident without any downtime.
    pub(super) fn is_fault(self) -> bool {
        !matches!(
            self,
            Self::ConfigurationChanged
                | Self::AttributeChanged
                | Self::TicketChanged
                | Self::DateReached
                | Self::FailureExpired
                | Self::FailureCleared
                | Self::NodeJoined
                | Self::Unknown
        )
    }
}
