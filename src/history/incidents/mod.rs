//! Groups occurrences by their first cause.
//!
//! A fault begins an incident. A change begins one only if a service goes down after it. What happens to a node that is
//! away, or to a service that is down, belongs to the incident that began that.

mod nodes;

use core::time::Duration;
use std::collections::BTreeMap;

use super::occurrence::{AgentCall, CallTask, DrbdNews, Occurrence, OccurrenceKind};
use super::story::{FirstCause, Incident, IncidentKind, Redundancy, Sentence};
use super::timeline::Timeline;
use super::uptime::Uptime;
use crate::action::TimeRange;
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// The longest pause between a cause and its next effect.
const REACTION: Duration = Duration::from_secs(30);

/// The longest pause between a cause and its next effect, if a timeout runs in between.
const SLOW_REACTION: Duration = Duration::from_mins(5);

/// What happens within this time has one cause.
const AT_ONCE: Duration = Duration::from_secs(3);

/// How far back changes of the configuration are listed, and how many.
const JUST_BEFORE: Duration = Duration::from_mins(15);
const MOST_CHANGES: usize = 3;

/// The position of an incident.
type IncidentId = usize;

struct Narrator<'a> {
    timeline: &'a Timeline,
    incidents: Vec<Incident>,
    /// The incident that the cluster works on, and its last sign of that.
    current: Option<(IncidentId, Stamp)>,
    uptime: Uptime<'a>,
    /// The incident of each downtime.
    owners: Vec<IncidentId>,
    away: BTreeMap<NodeName, nodes::Absence>,
    /// When each node was last known to run.
    alive: BTreeMap<NodeName, Stamp>,
    token_lost: Option<&'a Occurrence>,
    /// The incidents since which DRBD has not resynced.
    unreplicated: Vec<IncidentId>,
    /// The incident that a resync ends.
    resyncing: Option<IncidentId>,
    changes: Vec<Sentence>,
}

pub(super) fn find(timeline: &Timeline) -> Vec<Incident> {
    let mut narrator = Narrator {
        timeline,
        incidents: Vec::new(),
        current: None,
        uptime: Uptime::default(),
        owners: Vec::new(),
        away: BTreeMap::new(),
        alive: BTreeMap::new(),
        token_lost: None,
        unreplicated: Vec::new(),
        resyncing: None,
        changes: Vec::new(),
    };
    let mut services = timeline.services.iter().peekable();
    for occurrence in &timeline.occurrences {
        while let Some((_, next)) = services.next_if(|(since, _)| *since <= occurrence.at) {
            narrator.uptime.services = next;
        }
        narrator.read(occurrence);
    }
    narrator.finish()
}

impl IncidentKind {
    /// Whether it is an incident without any downtime.
    fn is_fault(self) -> bool {
        !matches!(self, Self::ConfigurationChanged | Self::AttributeChanged | Self::NodeJoined | Self::Unknown)
    }
}

impl<'a> Narrator<'a> {
    fn read(&mut self, occurrence: &'a Occurrence) {
        match &occurrence.what {
            OccurrenceKind::Operation(call) => self.read_call(occurrence, call),
            OccurrenceKind::Node(node, news) => self.read_node(occurrence, node, news),
            OccurrenceKind::Drbd(name, news) => self.read_drbd(occurrence, name, *news),
            OccurrenceKind::TokenLost(_) => {
                self.token_lost =
                    self.token_lost.filter(|first| occurrence.at.since(first.at) < AT_ONCE).or(Some(occurrence));
            }
            OccurrenceKind::Configured(_) => {
                self.read_change(occurrence, IncidentKind::ConfigurationChanged, None);
                self.changes.push(occurrence.sentence());
            }
            OccurrenceKind::Attribute(_) if self.recent(occurrence.at, AT_ONCE).is_some() => {}
            OccurrenceKind::Attribute(_) => self.read_change(occurrence, IncidentKind::AttributeChanged, None),
        }
    }

    /// The current incident, if it was active within `span` before `at`.
    fn recent(&self, at: Stamp, span: Duration) -> Option<IncidentId> {
        self.current.filter(|(_, active)| at.since(*active) <= span).map(|(id, _)| id)
    }

    /// The last incident of one of these kinds that was active within `span` before `at`.
    fn recent_of(&self, kinds: &[IncidentKind], at: Stamp, span: Duration) -> Option<IncidentId> {
        let mut last = self.incidents.iter().enumerate().rev().take(10);
        last.find(|(_, incident)| kinds.contains(&incident.cause.kind) && at.since(incident.ended()) <= span)
            .map(|(id, _)| id)
    }

    fn begin(&mut self, at: Stamp, cause: FirstCause) -> IncidentId {
        let last = &self.changes[self.changes.len().saturating_sub(MOST_CHANGES)..];
        let changes_before = last.iter().filter(|change| at.since(change.at) <= JUST_BEFORE).cloned().collect();
        let (story, downtimes) = (Vec::new(), Vec::new());
        self.incidents.push(Incident {
            began: at,
            cause,
            changes_before,
            story,
            downtimes,
            redundancy: Redundancy::Kept,
        });
        self.incidents.len() - 1
    }

    fn begin_with(&mut self, occurrence: &Occurrence, kind: IncidentKind, subject: Option<&str>) -> IncidentId {
        self.begin(
            occurrence.at,
            FirstCause { kind, subject: subject.map(Text::new), text: occurrence.sentence().text },
        )
    }

    /// Adds a sentence, and the downtimes that have begun with it.
    fn add_to_story(&mut self, id: IncidentId, occurrence: &Occurrence) {
        self.incidents[id].add_sentence(occurrence.sentence(), matches!(occurrence.what, OccurrenceKind::Operation(_)));
        self.owners.resize(self.uptime.downtimes.len(), id);
        self.current = Some((id, occurrence.at));
    }

    fn has_open_downtime(&self, id: IncidentId) -> bool {
        self.uptime.open_downtimes().any(|position| self.owners.get(position) == Some(&id))
    }

    fn read_change(&mut self, occurrence: &Occurrence, kind: IncidentKind, subject: Option<&str>) {
        let is_recovering = |id: &IncidentId| self.has_open_downtime(*id) && self.incidents[*id].cause.kind.is_fault();
        let recovering = self.recent(occurrence.at, REACTION).filter(is_recovering);
        let id = recovering.unwrap_or_else(|| self.begin_with(occurrence, kind, subject));
        self.add_to_story(id, occurrence);
    }

    fn read_call(&mut self, occurrence: &Occurrence, call: &AgentCall) {
        if self.uptime.is_rightly_stopped(call) {
            return;
        }
        let transition_before = |at: Stamp| self.timeline.transitions.range(..=at).next_back().copied().unwrap_or(at);
        let is_check = matches!(call.task, CallTask::Probe | CallTask::Monitor);
        let earliest = occurrence.earliest.or_else(|| self.uptime.serving_since(call).filter(|_| is_check));
        let earliest = earliest.unwrap_or_else(|| transition_before(occurrence.at));
        let downtime = self.uptime.downtime_of(&call.resource);
        let owner = downtime.and_then(|position| self.owners.get(position).copied());
        let recent = self.recent(earliest, REACTION);
        // A stop can have had a transition of its own.
        let decided = recent.map_or(earliest, |id| self.incidents[id].began).min(transition_before(earliest));
        self.uptime.apply(call, TimeRange::between(earliest, occurrence.at), decided);
        self.alive.insert(call.node.clone(), Stamp::from_secs(occurrence.at.secs()));
        let has_begun = self.uptime.downtimes.len() > self.owners.len();
        let id = if call.is_failure() {
            let owner = owner.filter(|id| earliest.since(self.incidents[*id].ended()) <= SLOW_REACTION);
            let fault = recent.filter(|id| !is_check && self.incidents[*id].cause.kind.is_fault());
            owner
                .or(fault)
                .unwrap_or_else(|| self.begin_with(occurrence, IncidentKind::OperationFailed, Some(&call.resource)))
        } else if is_check && !has_begun && self.uptime.downtime_of(&call.resource) == downtime {
            return;
        } else if let Some(id) = owner.or(recent) {
            id
        } else {
            let text = Text::from(format!("cause unknown: {}", occurrence.sentence().text));
            self.begin(
                occurrence.at,
                FirstCause { kind: IncidentKind::Unknown, subject: Some(call.resource.clone()), text },
            )
        };
        if call.is_failure() || self.uptime.service_of(&call.resource).is_some() {
            self.add_remedy(id, recent);
            self.add_to_story(id, occurrence);
        }
    }

    /// Adds the change after which a service that was down starts.
    fn add_remedy(&mut self, id: IncidentId, recent: Option<IncidentId>) {
        let change = recent.map(|recent| &self.incidents[recent]).filter(|change| !change.cause.kind.is_fault());
        if let Some(first) = change
            .and_then(|change| change.story.first())
            .filter(|first| first.at > self.incidents[id].ended())
            .cloned()
        {
            self.incidents[id].add_sentence(first, false);
        }
    }

    fn read_drbd(&mut self, occurrence: &Occurrence, name: &Text, news: DrbdNews) {
        use IncidentKind::{ClusterSplit, DiskFailed, ReplicationLost, SplitBrain};
        let at = occurrence.at;
        let (kind, known) = match news {
            DrbdNews::Disconnected => {
                let mut absences = self.away.values().map(|absence| absence.incident);
                let of_node = absences.find(|id| at.since(self.incidents[*id].ended()) <= REACTION * 2);
                (ReplicationLost, of_node.or_else(|| self.recent_of(&[ReplicationLost, ClusterSplit], at, REACTION)))
            }
            DrbdNews::SplitBrain => (SplitBrain, self.recent_of(&[SplitBrain], at, SLOW_REACTION)),
            DrbdNews::DiskFailed => (DiskFailed, self.recent_of(&[DiskFailed], at, REACTION)),
            DrbdNews::Resynced => {
                let ongoing =
                    self.resyncing.filter(|id| at.since(self.incidents[*id].ended()) <= Duration::from_hours(1));
                self.resyncing = self.unreplicated.last().copied().or(ongoing);
                for id in self.unreplicated.drain(..).chain(self.resyncing) {
                    self.incidents[id].add_sentence(occurrence.sentence(), false);
                    self.incidents[id].redundancy = Redundancy::Back(at);
                }
                return;
            }
        };
        let id = known.unwrap_or_else(|| self.begin_with(occurrence, kind, Some(name)));
        self.unreplicated.push(id);
        self.add_to_story(id, occurrence);
    }

    fn finish(mut self) -> Vec<Incident> {
        for (downtime, id) in self.uptime.downtimes.into_iter().zip(self.owners) {
            self.incidents[id].add_downtime(downtime);
        }
        for id in self.away.values().map(|absence| absence.incident).chain(self.unreplicated) {
            self.incidents[id].redundancy = Redundancy::Unknown;
        }
        self.incidents.retain(|incident| incident.cause.kind.is_fault() || !incident.downtimes.is_empty());
        for incident in &mut self.incidents {
            incident.story.sort_by_key(|sentence| sentence.at);
        }
        self.incidents.sort_by_key(|incident| incident.began);
        self.incidents
    }
}
