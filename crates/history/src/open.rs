//! The incidents as the model takes them, so that the present trouble can begin with its first failure.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::occurrence::{AgentCall, CallResult, CallTask, NodeNews, Occurrence, OccurrenceKind};
use super::story::{Incident, IncidentKind, Redundancy};
use super::timeline::Timeline;
use super::warnings::lines_of_stack;
use super::{History, period};
use crate::model::cluster::open_incident::{
    LONGEST_ROUND, PastFailure, PastFault, PastIncident, PastIncidents, PastLine, PastStart, START_UP,
};
use crate::model::units::millis;
use crate::model::{Failure, NodeName, ResourceId, Text};
use crate::observe::read_cib;
use crate::wire::Stamp;

/// The most kinds of failures that an incident keeps.
const MOST_FAILURES: usize = 20;

/// The most other incidents between two rounds of a fencing loop.
const MOST_BETWEEN_ROUNDS: usize = 20;

const NOT_RUNNING: u32 = 7;

/// A start after which its resource fails on that node within this time does not show that it works.
const PROBATION: Duration = Duration::from_mins(2);

/// For how long Corosync runs before Pacemaker starts.
const COROSYNC_FIRST: Duration = Duration::from_secs(5);

/// When each resource and each fence device has last worked.
#[derive(Debug, Default)]
pub(super) struct LastWorked {
    started: BTreeMap<Text, Stamp>,
    fenced_with: BTreeMap<Text, Stamp>,
}

impl LastWorked {
    pub(super) fn of(occurrences: &[Occurrence]) -> Self {
        let mut found = Self::default();
        let mut next_failures: BTreeMap<(&Text, &NodeName), Stamp> = BTreeMap::new();
        for occurrence in occurrences.iter().rev() {
            if let OccurrenceKind::Node(_, NodeNews::FenceAgent { device, is_done: true }) = &occurrence.what {
                found.fenced_with.entry(device.clone()).or_insert(occurrence.at);
            }
            let Some(call) = occurrence.agent_call() else { continue };
            let instance = (&call.resource, &call.node);
            if call.is_failure() {
                next_failures.insert(instance, occurrence.at);
            } else if matches!(call.task, CallTask::Start | CallTask::Promote)
                && next_failures.get(&instance).is_none_or(|failed| failed.since(occurrence.at) > PROBATION)
            {
                found.started.entry(call.resource.clone()).or_insert(occurrence.at);
            }
        }
        found
    }
}

/// The last start of Pacemaker on each node, with what its stack has logged then.
pub(super) fn last_starts(timeline: &Timeline) -> Vec<PastStart> {
    let mut last: BTreeMap<&NodeName, Stamp> = BTreeMap::new();
    for occurrence in &timeline.occurrences {
        if let OccurrenceKind::Node(node, NodeNews::Started) = &occurrence.what {
            last.insert(node, occurrence.at);
        }
    }
    let mut starts = Vec::new();
    for (node, at) in last {
        let lines = lines_of_stack(&timeline.warnings, node, &(at.before(COROSYNC_FIRST)..=at + START_UP));
        starts.push(PastStart { node: node.clone(), at, lines });
    }
    starts
}

impl Incident {
    pub(super) fn add_failure(&mut self, occurrence: &Occurrence, call: &AgentCall) {
        let began = occurrence.earliest.filter(|_| call.task != CallTask::Monitor).unwrap_or(occurrence.at);
        let failure = Failure {
            resource: ResourceId::new(&call.resource),
            task: Some(Text::new(call.task.word())),
            interval_ms: None,
            node: call.node.clone(),
            code: (call.result == CallResult::NotRunning).then_some(NOT_RUNNING),
            code_words: None,
            status: None,
            reason: if let CallResult::Failed(reason) = &call.result { Some(reason.clone()) } else { None },
            last_change: Some(period::timestamp(began).strftime("%F %T +00:00").to_string().into()),
            exec_ms: Some(millis(occurrence.at.since(began))),
        };
        let (description, at) = (occurrence.sentence().text, occurrence.at);
        keep_failure(
            &mut self.failures,
            PastFailure { failure, description, began, ended: at, last: at, is_repaired: false },
        );
    }

    fn in_short(&self) -> PastIncident {
        use IncidentKind::{AllNodesLost, Fenced, FencedOnRequest, NodeJoined, NodeLost, NodeShutdown, Unknown};
        let (kind, quotes) = (self.cause.kind, &self.cause.quotes);
        let is_plain =
            matches!(kind, NodeLost | AllNodesLost | NodeShutdown | NodeJoined | Fenced | FencedOnRequest | Unknown);
        // A split that has ended explains nothing, whatever is down now.
        let is_over = self.has_rejoined && matches!(kind, IncidentKind::ClusterSplit | IncidentKind::QuorumLost);
        let quotes =
            quotes.iter().map(|own| PastLine { at: own.at, node: own.source.node.clone(), line: own.line.clone() });
        let open = self.downtimes.iter().filter(|downtime| downtime.back.is_none());
        PastIncident {
            began: self.began,
            cause: (!is_over && (!is_plain || quotes.len() > 0)).then(|| self.cause.text().into()),
            is_fault: (kind.is_fault() && kind != NodeShutdown) || !self.failures.is_empty(),
            failures: self.failures.clone(),
            quotes: quotes.collect(),
            fenced: self.fenced.iter().map(|(node, _)| node.clone()).collect(),
            returned: self.returned.clone(),
            missing_node: self
                .cause
                .subject
                .as_deref()
                .filter(|_| self.redundancy == Redundancy::Unknown && !is_over)
                .map(NodeName::new),
            down: open.map(|downtime| ResourceId::new(&downtime.service)).collect(),
        }
    }
}

/// A node that returns from its fencing, and fails in the same way, is still in one incident, although its service has run meanwhile.
fn join_loops(incidents: impl Iterator<Item = PastIncident>) -> Vec<PastIncident> {
    let mut all: Vec<PastIncident> = Vec::new();
    for next in incidents {
        let repeats = |earlier: &PastIncident| {
            let first = next.failures.first().map(|first| first.failure.key());
            let fencing = earlier.failures.iter().filter(|past| earlier.fenced.contains(&past.failure.node));
            let mut recent = fencing.filter(|past| next.began.since(past.last) <= LONGEST_ROUND);
            recent.any(|past| Some(past.failure.key()) == first)
        };
        let Some(position) = (0..all.len()).rev().take(MOST_BETWEEN_ROUNDS).find(|at| repeats(&all[*at])) else {
            all.push(next);
            continue;
        };
        let mut joined = all.remove(position);
        for failure in next.failures {
            keep_failure(&mut joined.failures, failure);
        }
        if joined.quotes.is_empty() {
            joined.quotes = next.quotes;
        }
        joined.returned.retain(|node| !next.fenced.contains(node));
        joined.returned.extend(next.returned);
        joined.fenced.extend(next.fenced);
        all.push(PastIncident { down: next.down, missing_node: next.missing_node, ..joined });
    }
    all
}

pub(super) fn keep_failure(failures: &mut Vec<PastFailure>, new: PastFailure) {
    let is_alike =
        |own: &&mut PastFailure| own.failure.key() == new.failure.key() && own.failure.task == new.failure.task;
    if let Some(known) = failures.iter_mut().find(is_alike) {
        (known.last, known.is_repaired) = (new.last, new.is_repaired);
    } else if failures.len() < MOST_FAILURES {
        failures.push(new);
    }
}

/// Marks the failures after which their resource was started on that node, or promoted if that is what had failed,
/// and the fenced nodes that have returned.
pub(super) fn mark_repairs(incidents: &mut [Incident], occurrences: &[Occurrence]) {
    let mut last_good: BTreeMap<(&str, &NodeName, CallTask), Stamp> = BTreeMap::new();
    let mut last_join: BTreeMap<&NodeName, Stamp> = BTreeMap::new();
    for occurrence in occurrences {
        if let OccurrenceKind::Node(node, NodeNews::Joined) = &occurrence.what {
            last_join.insert(node, occurrence.at);
        }
        if let Some(call) = occurrence.agent_call().filter(|call| !call.is_failure()) {
            last_good.insert((&call.resource, &call.node, call.task), occurrence.at);
        }
    }
    for incident in &mut *incidents {
        let last_fencings: BTreeMap<&NodeName, &Stamp> = incident.fenced.iter().map(|(node, at)| (node, at)).collect();
        let returned = last_fencings.into_iter().filter(|(node, fenced)| last_join.get(node) > Some(fenced));
        incident.returned = returned.map(|(node, _)| node.clone()).collect();
        let subject =
            incident.cause.subject.as_deref().filter(|name| last_join.keys().any(|node| node.as_str() == *name));
        let mut joins = last_join.iter().filter(|(node, _)| subject.is_none_or(|name| node.as_str() == name));
        incident.has_rejoined = joins.any(|(_, at)| *at > incident.began);
    }
    for past in incidents.iter_mut().flat_map(|incident| &mut incident.failures) {
        let Failure { resource, node, task, .. } = &past.failure;
        let proof = if task.as_deref() == Some(CallTask::Promote.word()) { CallTask::Promote } else { CallTask::Start };
        past.is_repaired = last_good.get(&(resource.as_str(), node, proof)).is_some_and(|at| *at > past.last);
    }
}

impl History {
    pub fn past_incidents(&self) -> PastIncidents {
        let last = self.states.iter().rfind(|state| state.has_configuration);
        let cib = last.and_then(|state| read_cib(self.documents.text(&state.document).as_bytes()).ok());
        PastIncidents {
            all: join_loops(self.incidents.iter().map(Incident::in_short)),
            unread: self.unread.first().map(|why| format!("history incomplete: {why}").into()),
            last_cib: cib.map(Arc::new),
            changes: self.changes.clone(),
            started: self.last_worked.started.clone(),
            fenced_with: self.last_worked.fenced_with.clone(),
            starts: self.starts.clone(),
            faults_since_sync: self.faults_since_sync(),
        }
    }

    fn faults_since_sync(&self) -> Vec<PastFault> {
        use IncidentKind::{AllNodesLost, ClusterSplit, DaemonFailed, DiskFailed, NodeLost, ReplicationLost};
        let mut faults = Vec::new();
        for incident in &self.incidents {
            let kind = incident.cause.kind;
            if matches!(incident.redundancy, Redundancy::Back(_)) {
                faults.clear();
            } else if matches!(
                kind,
                NodeLost | AllNodesLost | ClusterSplit | DaemonFailed | ReplicationLost | DiskFailed
            ) {
                faults.push(PastFault { at: incident.began, description: incident.cause.text().into() });
            }
        }
        faults
    }
}
