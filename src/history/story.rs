//! An incident in words.

use core::time::Duration;
use std::collections::BTreeSet;

use super::occurrence::{
    AgentCall, CallResult, CallTask, DrbdNews, NodeNews, Occurrence, OccurrenceKind, RecordName, is_daemon,
};
use super::uptime::ServiceKind;
use crate::action::{Downtime, TimeRange};
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// A cause with all that followed from it.
#[derive(Debug, Clone)]
pub(crate) struct Incident {
    pub(crate) began: Stamp,
    pub(crate) cause: FirstCause,
    /// The changes of the configuration shortly before it.
    pub(crate) changes_before: Vec<Sentence>,
    pub(crate) story: Vec<Sentence>,
    pub(crate) downtimes: Vec<ServiceDowntime>,
    pub(crate) redundancy: Redundancy,
}

#[derive(Debug, Clone)]
pub(crate) struct FirstCause {
    pub(crate) kind: IncidentKind,
    /// The node or resource.
    pub(crate) subject: Option<Text>,
    pub(crate) text: Text,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum IncidentKind {
    NodeLost,
    ClusterSplit,
    NodeShutdown,
    NodeJoined,
    FencedOnRequest,
    Fenced,
    OperationFailed,
    ConfigurationChanged,
    AttributeChanged,
    ReplicationLost,
    SplitBrain,
    DiskFailed,
    Unknown,
}

/// Whether the nodes and copies that an incident took away are back.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Redundancy {
    Kept,
    /// The nodes have joined; no resync has ended since.
    NodesBack(Stamp),
    /// The resync has ended.
    Back(Stamp),
    /// The records do not show it.
    Unknown,
}

#[derive(Debug, Clone)]
pub(crate) struct Sentence {
    pub(crate) at: Stamp,
    pub(crate) text: Text,
    pub(crate) source: RecordName,
}

#[derive(Debug, Clone)]
pub(crate) struct ServiceDowntime {
    pub(crate) service: Text,
    pub(super) kind: ServiceKind,
    pub(crate) from_node: NodeName,
    pub(crate) began: TimeRange,
    /// When and where it ran again; `None`: not within the records.
    pub(crate) back: Option<(TimeRange, NodeName)>,
}

/// Several nodes tell the same within this time.
const ECHO: Duration = Duration::from_secs(5);

impl Incident {
    pub(crate) fn ended(&self) -> Stamp {
        self.story.last().map_or(self.began, |sentence| sentence.at)
    }

    pub(super) fn add_sentence(&mut self, sentence: Sentence, can_repeat: bool) {
        let mut recent = self.story.iter().rev().take(50).take_while(|earlier| sentence.at.since(earlier.at) < ECHO);
        if can_repeat || recent.all(|earlier| earlier.text != sentence.text) {
            self.story.push(sentence);
        }
    }

    /// Two downtimes that can have begun together are one: without logs, each resource of a group gives its own.
    pub(super) fn add_downtime(&mut self, next: ServiceDowntime) {
        match self.downtimes.iter_mut().rfind(|known| known.service == next.service) {
            Some(known) if next.began.earliest <= known.began.earliest => {
                (known.began, known.back) = (next.began, next.back);
            }
            _ => self.downtimes.push(next),
        }
    }

    /// The longest downtime, or one without an end, and how many other services were down.
    pub(crate) fn downtime_summary(&self) -> Option<String> {
        let worst = self.downtimes.iter().max_by_key(|down| down.length().map_or(Duration::MAX, Downtime::most))?;
        let services: BTreeSet<_> = self.downtimes.iter().map(|down| &down.service).collect();
        Some(match services.len() - 1 {
            0 => worst.summary(),
            others => format!("{} (+{others} more)", worst.summary()),
        })
    }
}

impl ServiceDowntime {
    pub(crate) fn length(&self) -> Option<Downtime> {
        self.back.as_ref().map(|(ended, _)| Downtime::of(self.began, *ended))
    }

    /// `web down 4–6 s`. Always a range: records are not exact.
    pub(crate) fn summary(&self) -> String {
        match self.length() {
            Some(length) if length.most().as_secs() < 10 => {
                let [least, most] = [length.least().as_millis() / 100, length.most().as_millis().div_ceil(100)];
                format!("{} down {}.{}–{}.{} s", self.service, least / 10, least % 10, most / 10, most % 10)
            }
            Some(length) => format!("{} down {length}", self.service),
            None => format!("{} down to the end of the records", self.service),
        }
    }

    pub(crate) fn description(&self) -> String {
        match &self.back {
            Some((_, node)) if self.kind == ServiceKind::Clone => format!("{}, first back on {node}", self.summary()),
            Some((_, node)) if *node == self.from_node => format!("{}, back on {node}", self.summary()),
            Some((_, node)) => format!("{}, moved from {} to {node}", self.summary(), self.from_node),
            None => format!("{}, last on {}", self.summary(), self.from_node),
        }
    }
}

impl Occurrence {
    pub(super) fn sentence(&self) -> Sentence {
        let reporter = &self.source.node;
        self.saying(match &self.what {
            OccurrenceKind::Operation(call) => call_text(call),
            OccurrenceKind::Node(node, news) => node_text(node, news, reporter),
            OccurrenceKind::Drbd(name, DrbdNews::Disconnected) => format!("DRBD {name} lost its connection"),
            OccurrenceKind::Drbd(name, DrbdNews::SplitBrain) => format!("DRBD found a split brain of {name}"),
            OccurrenceKind::Drbd(name, DrbdNews::DiskFailed) => format!("the disk of DRBD {name} failed on {reporter}"),
            OccurrenceKind::Drbd(name, DrbdNews::Resynced) => format!("the resync of DRBD {name} ended"),
            OccurrenceKind::TokenLost(_) => format!("Corosync on {reporter} noticed that a node does not answer"),
            OccurrenceKind::Configured(text) | OccurrenceKind::Attribute(text) => text.to_string(),
        })
    }

    pub(super) fn saying(&self, text: String) -> Sentence {
        Sentence { at: self.at, text: Text::from(text), source: self.source.clone() }
    }
}

fn call_text(AgentCall { resource, node, task, result }: &AgentCall) -> String {
    let verb = match (task, result) {
        (CallTask::Probe, CallResult::NotRunning) => "was found stopped",
        (_, CallResult::NotRunning) => {
            return format!("the {} of {resource} failed on {node}: not running", task.word());
        }
        (_, CallResult::Failed(why)) => return format!("the {} of {resource} failed on {node}: {why}", task.word()),
        (CallTask::Probe | CallTask::Monitor, _) => "was found running",
        (CallTask::Migrate, _) => "arrived by live migration",
        (CallTask::Demote, _) => "was demoted",
        (CallTask::Stop, _) => "stopped",
        (CallTask::Start, _) => "started",
        (CallTask::Promote, _) => "was promoted",
    };
    format!("{resource} {verb} on {node}")
}

fn node_text(node: &NodeName, news: &NodeNews, reporter: &NodeName) -> String {
    match news {
        NodeNews::Lost => format!("{node} left the cluster"),
        NodeNews::Apart => format!("{reporter} was running, and lost contact with {node}"),
        NodeNews::Joined => format!("{node} joined the cluster"),
        NodeNews::QuorumLost => format!("{node} lost quorum"),
        NodeNews::Shutdown => format!("Pacemaker on {node} was asked to stop"),
        NodeNews::Started => format!("Pacemaker started on {node}"),
        NodeNews::WillBeFenced { reason } => format!("{reporter} decided to fence {node}: {reason}"),
        NodeNews::FenceAsked { program } => format!("{program} on {reporter} asked to fence {node}"),
        NodeNews::FenceAgent { device, is_done: true } => {
            format!("{reporter} used the fence device {device} on {node}")
        }
        NodeNews::FenceAgent { device, .. } => format!("the fence device {device} failed on {reporter}"),
        NodeNews::Fenced { is_done: false, .. } => format!("the fencing of {node} failed"),
        NodeNews::Fenced { by, program, .. } => {
            let client = if is_daemon(program) { String::new() } else { format!(" for {program}") };
            match by.as_ref().map(NodeName::as_str) {
                // Pacemaker names the delegate of `stonith_admin --confirm` "a human".
                Some("a human") => format!("an operator confirmed that {node} is off"),
                Some(by) => format!("{by} fenced {node}{client}"),
                None => format!("{node} was fenced{client}"),
            }
        }
    }
}
