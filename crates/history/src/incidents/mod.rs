//! Groups occurrences by their first cause.
//!
//! A fault begins an incident. A change begins one only if the scheduler stops a service for it. What happens to a node
//! that is away, or to a service that is down, belongs to the incident that began that.

mod calls;
mod drbd;
mod fencing;
mod nodes;
mod plans;
mod restarts;

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::causes::trigger_of;
use super::changes::InputChange;
use super::occurrence::{AgentCall, CallTask, LoggedAction, NodeNews, Occurrence, OccurrenceKind, SchedulingNews};
use super::sentences::connection_text;
use super::story::{CauseCertainty, FirstCause, Incident, IncidentKind, Redundancy, Sentence};
use super::timeline::{AT_ONCE, REACTION, Timeline, UNNAMED};
use super::uptime::Uptime;
use crate::model::tools::pacemaker::quotations::AgentSubject;
use crate::model::{NodeName, ResourceId, Text};
use crate::wire::Stamp;

/// The longest pause between a cause and its next effect, if a timeout runs in between.
const SLOW_REACTION: Duration = Duration::from_mins(5);

/// How far back changes of the configuration are listed, and how many.
const JUST_BEFORE: Duration = Duration::from_mins(15);
const MOST_CHANGES: usize = 3;

/// The incident of a dead node can last for weeks.
const MOST_CHANGES_WITHIN: usize = 20;

/// The position of an incident.
type IncidentId = usize;

/// An incident, and when something happened in it.
#[derive(Clone, Copy)]
struct IncidentMark {
    id: IncidentId,
    at: Stamp,
}

struct Narrator<'a> {
    timeline: &'a Timeline,
    incidents: Vec<Incident>,
    /// The incident that the cluster works on, and its last sign of that.
    current: Option<IncidentMark>,
    uptime: Uptime<'a>,
    /// The incident of each downtime.
    owners: Vec<IncidentId>,
    away: BTreeMap<NodeName, nodes::Absence>,
    nodes: BTreeMap<NodeName, nodes::NodePast>,
    /// All nodes that the records name. A resource with such a name is the connection to a Remote or guest node.
    node_names: BTreeSet<&'a str>,
    resources: BTreeMap<Text, calls::ResourcePast>,
    /// The last plan for each resource, if it has no result.
    open_plans: BTreeMap<Text, LoggedAction>,
    /// The incidents that changes have begun, by the times of these.
    of_changes: BTreeMap<Stamp, Vec<IncidentId>>,
    token_lost: Option<&'a Occurrence>,
    replication: drbd::Replication,
    /// The changes of the configuration by operators.
    changes: Vec<Sentence>,
}

pub(super) fn find(timeline: &Timeline) -> Vec<Incident> {
    let mut narrator = Narrator {
        timeline,
        incidents: Vec::new(),
        current: None,
        uptime: Uptime::of(timeline),
        owners: Vec::new(),
        away: BTreeMap::new(),
        nodes: BTreeMap::new(),
        node_names: timeline.occurrences.iter().filter_map(node_name).collect(),
        resources: BTreeMap::new(),
        open_plans: BTreeMap::new(),
        of_changes: BTreeMap::new(),
        token_lost: None,
        replication: drbd::Replication::default(),
        changes: Vec::new(),
    };
    for occurrence in &timeline.occurrences {
        narrator.uptime.advance(occurrence);
        narrator.read(occurrence);
    }
    narrator.uptime.finish();
    narrator.finish()
}

/// Adds the changes of its time that the story lacks.
fn add_changes(incident: &mut Incident, changes: &[Sentence]) {
    let ended = incident.ended();
    let later = &changes[changes.partition_point(|change| change.at <= incident.began)..];
    for change in later.iter().take_while(|change| change.at <= ended).take(MOST_CHANGES_WITHIN) {
        if incident.story.iter().all(|known| known.text != change.text) {
            let position = incident.story.partition_point(|known| known.at <= change.at);
            incident.story.insert(position, change.clone());
        }
    }
}

fn node_name(occurrence: &Occurrence) -> Option<&str> {
    match &occurrence.what {
        OccurrenceKind::Node(node, _) => Some(node.as_str()),
        _ => occurrence.agent_call().map(|call| call.node.as_str()),
    }
}

/// The incident of a mark that is at most `span` older than `at`.
fn within(mark: Option<IncidentMark>, at: Stamp, span: Duration) -> Option<IncidentId> {
    mark.filter(|mark| at.since(mark.at) <= span).map(|mark| mark.id)
}

impl<'a> Narrator<'a> {
    fn read(&mut self, occurrence: &'a Occurrence) {
        match &occurrence.what {
            OccurrenceKind::Operation(call) => self.read_call(occurrence, call),
            OccurrenceKind::Node(node, news) => self.read_node(occurrence, node, news),
            OccurrenceKind::Drbd(record) => self.read_drbd(occurrence, record),
            OccurrenceKind::TokenLost(_) => {
                self.token_lost =
                    self.token_lost.filter(|first| occurrence.at.since(first.at) < AT_ONCE).or(Some(occurrence));
            }
            OccurrenceKind::Changed(change) => self.read_change(occurrence, change),
            OccurrenceKind::Scheduling(SchedulingNews::ThresholdReached { resource, .. }) => {
                if let Some(id) = self.failure_of(resource, occurrence.at, REACTION) {
                    self.add_to_story(id, occurrence);
                }
            }
            OccurrenceKind::Scheduling(SchedulingNews::Planned(action)) => {
                self.note_record(&occurrence.source.node, occurrence);
                self.read_plan(occurrence, action);
            }
            OccurrenceKind::Scheduling(_) => {
                self.note_record(&occurrence.source.node, occurrence);
                if let Some(fault) = trigger_of(occurrence).filter(|trigger| trigger.trigger_kind().is_fault()) {
                    self.incident_of_fault(&fault);
                }
            }
        }
    }

    /// The current incident, if it was active within `span` before `at`.
    fn recent(&self, at: Stamp, span: Duration) -> Option<IncidentId> {
        within(self.current, at, span)
    }

    /// The last incident of one of these kinds that was active within `span` before `at`.
    fn recent_of(&self, kinds: &[IncidentKind], at: Stamp, span: Duration) -> Option<IncidentId> {
        let mut last = self.incidents.iter().enumerate().rev().take(10);
        last.find(|(_, incident)| kinds.contains(&incident.cause.kind) && at.since(incident.ended()) <= span)
            .map(|(id, _)| id)
    }

    fn begin(&mut self, at: Stamp, cause: FirstCause) -> IncidentId {
        let before = &self.changes[..self.changes.partition_point(|change| change.at <= at)];
        let recent = before.iter().rev().take_while(|change| at.since(change.at) <= JUST_BEFORE);
        let others = recent.filter(|change| change.at != at || change.text != cause.statement);
        let mut changes_before: Vec<_> = others.take(MOST_CHANGES).cloned().collect();
        changes_before.reverse();
        self.incidents.push(Incident {
            phases: Vec::new(),
            began: at,
            cause,
            changes_before,
            has_rejoined: false,
            story: Vec::new(),
            downtimes: Vec::new(),
            has_open_plan: false,
            failed: BTreeSet::new(),
            failures: Vec::new(),
            fenced: Vec::new(),
            returned: Vec::new(),
            redundancy: Redundancy::Kept,
            warnings: Vec::new(),
        });
        self.incidents.len() - 1
    }

    /// Begins an incident whose cause is this occurrence, for certain.
    fn begin_with(&mut self, occurrence: &Occurrence, kind: IncidentKind, subject: Option<&str>) -> IncidentId {
        if let Some(call) =
            occurrence.agent_call().filter(|call| call.task == CallTask::Monitor && self.is_of_connection(call))
        {
            let text = Text::from(format!("{} was lost: its connection failed", call.resource));
            return self.begin(occurrence.at, FirstCause::stated(IncidentKind::NodeLost, subject, text));
        }
        self.begin(occurrence.at, FirstCause::stated(kind, subject, occurrence.sentence().text))
    }

    /// Begins an incident with an occurrence that is only the effect of something.
    fn begin_unexplained(&mut self, effect: &Occurrence, kind: IncidentKind, subject: &str, lack: Text) -> IncidentId {
        let cause = FirstCause::stated(
            kind,
            Some(subject),
            format!("{}, for an unknown reason", effect.sentence().text).into(),
        );
        self.begin(effect.at, FirstCause { certainty: CauseCertainty::Unknown, evidence: Some(lack), ..cause })
    }

    /// Marks a certain cause as inferred.
    fn doubt(&mut self, id: IncidentId, reason: String) {
        let cause = &mut self.incidents[id].cause;
        if cause.certainty == CauseCertainty::Certain {
            cause.certainty = CauseCertainty::Inferred;
            cause.evidence = Some(Text::from(reason));
        }
    }

    /// Doubts a cause that holds only if no node has logged an earlier one.
    fn require_all_logs(&mut self, id: IncidentId, at: Stamp) {
        let mut present = self.timeline.members.iter().filter(|node| !self.was_away_before(node, id));
        if let Some(node) = present.find(|node| !self.timeline.has_log(node, at)) {
            self.doubt_without_log(id, node, "there can be an earlier cause");
        }
    }

    /// Corosync logs only the id of a node, so that a log of that node can be among the records.
    fn doubt_without_log(&mut self, id: IncidentId, node: &NodeName, consequence: &str) {
        let lack = match self.timeline.logged.contains_key(node) {
            _ if node.as_str().starts_with(UNNAMED) => format!("the records do not show which host is {node}"),
            true => format!("no log of Pacemaker on {node} covers that time"),
            false => format!("no log of {node} covers that time"),
        };
        self.doubt(id, format!("{lack}: {consequence}"));
    }

    /// Adds a sentence, and the downtimes that have begun with it.
    fn add_to_story(&mut self, id: IncidentId, occurrence: &Occurrence) {
        let connection = occurrence.agent_call().filter(|call| self.is_of_connection(call));
        let sentence =
            connection.map_or_else(|| occurrence.sentence(), |call| occurrence.saying(connection_text(call)));
        self.incidents[id].add_sentence(sentence, matches!(occurrence.what, OccurrenceKind::Operation(_)));
        self.note_failure(id, occurrence);
        let phases = &mut self.incidents[id].phases;
        if let Some(phase) = occurrence.phase().filter(|phase| phases.iter().all(|(known, _)| known != phase)) {
            phases.push((phase, occurrence.at));
        }
        self.owners.resize(self.uptime.downtimes.len(), id);
        self.current = Some(IncidentMark { id, at: occurrence.at });
    }

    fn note_failure(&mut self, id: IncidentId, occurrence: &Occurrence) {
        if let Some(call) = occurrence.agent_call().filter(|call| call.is_failure()) {
            self.incidents[id].add_failure(occurrence, call);
        }
        let Incident { failed, cause, fenced, .. } = &mut self.incidents[id];
        match &occurrence.what {
            OccurrenceKind::Operation(call) if call.is_failure() => {
                failed.insert(AgentSubject::Resource(ResourceId::new(&call.resource)));
            }
            OccurrenceKind::Node(node, NodeNews::FenceAgent { is_done: false, .. }) => {
                failed.insert(AgentSubject::Fencing(node.clone()));
            }
            OccurrenceKind::Node(node, NodeNews::Fenced { is_done: true, .. }) => {
                cause.clauses.unfenced.remove(node);
                // Each node reports the same fencing.
                if fenced.iter().all(|(own, at)| own != node || occurrence.at.since(*at) > AT_ONCE) {
                    fenced.push((node.clone(), occurrence.at));
                }
            }
            OccurrenceKind::Node(node, NodeNews::Fenced { .. }) => {
                let mut logged = self.timeline.fence_failures.iter().filter(|failure| failure.target == *node);
                let own = logged.rfind(|failure| failure.at.secs().abs_diff(occurrence.at.secs()) <= AT_ONCE.as_secs());
                cause.clauses.unfenced.insert(node.clone(), own.map(|failure| failure.reason.clone()));
            }
            _ => {}
        }
    }

    /// The replicas of a bundle are nodes too, but an operator knows them as parts of a service.
    fn is_of_connection(&self, call: &AgentCall) -> bool {
        let stem = call.resource.rsplit_once('-').map(|(stem, _)| stem);
        self.node_names.contains(call.resource.as_str())
            && !self.uptime.services.iter().any(|service| service.is_bundle && Some(service.id.as_str()) == stem)
            && self.uptime.service_of(&call.resource).is_none_or(|service| service.id == call.resource)
    }

    fn has_open_downtime(&self, id: IncidentId) -> bool {
        self.uptime.open_downtimes().any(|position| self.owners.get(position) == Some(&id))
    }

    fn read_change(&mut self, occurrence: &Occurrence, change: &InputChange) {
        if change.kind.is_fault() {
            self.incident_of_fault(occurrence);
            return;
        }
        let recent = self.recent(occurrence.at, REACTION);
        let recovering = recent.filter(|id| self.has_open_downtime(*id) && self.incidents[*id].cause.kind.is_fault());
        let reacting = self.incident_of_absence(occurrence.at).filter(|_| occurrence.is_by_cluster());
        if let Some(id) = recovering.or(reacting) {
            self.add_to_story(id, occurrence);
        }
        if !occurrence.is_by_cluster() {
            self.changes.push(occurrence.sentence());
        }
    }

    fn finish(mut self) -> Vec<Incident> {
        for (downtime, id) in self.uptime.downtimes.iter().zip(&self.owners) {
            self.incidents[*id].add_downtime(downtime.clone());
        }
        for absence in self.away.values() {
            self.incidents[absence.incident].redundancy = Redundancy::Unknown;
        }
        self.finish_replication();
        self.incidents.retain(|incident| {
            incident.cause.kind.is_fault() || incident.has_open_plan || !incident.downtimes.is_empty()
        });
        for incident in &mut self.incidents {
            incident.story.sort_by_key(|sentence| sentence.at);
            add_changes(incident, &self.changes);
        }
        self.incidents.sort_by_key(|incident| incident.began);
        self.incidents
    }
}
