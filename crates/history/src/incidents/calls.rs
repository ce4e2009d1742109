//! The incident that an operation belongs to.

use core::time::Duration;
use std::collections::BTreeMap;

use super::super::causes::{CallCause, CallQuestion, CausalLink};
use super::super::occurrence::{AgentCall, CallTask, NodeNews, Occurrence, OccurrenceKind};
use super::super::story::{CauseCertainty, FirstCause, IncidentKind};
use super::nodes::AbsencePhase;
use super::{AT_ONCE, IncidentId, IncidentMark, Narrator, REACTION, SLOW_REACTION, within};
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::{NodeName, ServiceShape, Text};
use crate::wire::Stamp;

const DRBD_FAULTS: [IncidentKind; 4] =
    [IncidentKind::ReplicationLost, IncidentKind::SplitBrain, IncidentKind::DiskFailed, IncidentKind::DrbdFault];

#[derive(Default)]
pub(super) struct ResourcePast {
    last_failure: Option<IncidentMark>,
    /// Whether its last start or promotion has failed.
    awaits_start: bool,
    /// When its last operation other than a monitor ended on each node.
    last_actions: BTreeMap<NodeName, Stamp>,
}

impl Narrator<'_> {
    pub(super) fn read_call(&mut self, occurrence: &Occurrence, call: &AgentCall) {
        if self.uptime.is_rightly_stopped(call) {
            return;
        }
        self.open_plans.remove(&call.resource);
        if let Some(node) = self.uptime.replaced_node(call) {
            self.read_takeover(occurrence, &node);
        }
        let cause = (!call.only_checks()).then(|| self.cause_of(occurrence, call));
        let earliest = occurrence.earliest.or_else(|| self.uptime.serving_since(call).filter(|_| call.only_checks()));
        let earliest = earliest.unwrap_or_else(|| self.run_before(occurrence.at));
        let downtime = self.uptime.downtime_of(&call.resource);
        let owner = downtime.and_then(|position| self.owners.get(position).copied());
        let owner = owner.map(|id| self.successor_of(id, &call.node, occurrence.at).unwrap_or(id));
        let decided = cause.as_ref().map_or(earliest, |cause| cause.decided).min(self.run_before(earliest));
        self.uptime.apply(call, TimeRange::between(earliest, occurrence.at), decided);
        self.note_call(occurrence, call);
        let id = match (&cause, owner) {
            _ if call.is_failure() => Some(self.read_failure(occurrence, call, cause.as_ref(), owner)),
            _ if self.uptime.service_of(&call.resource).is_none() => None,
            (None, _) if self.has_new_downtime() => Some(self.read_found_stopped(occurrence, call)),
            (None, _) => owner.filter(|_| self.uptime.downtime_of(&call.resource) != downtime),
            (Some(_), Some(id)) if self.may_be_later_restart(id, occurrence, call) => None,
            (Some(cause), Some(id)) => {
                self.add_remedy(id, cause);
                Some(id)
            }
            (Some(cause), None) => self.incident_of_action(occurrence, call, cause),
        };
        if let Some(id) = id {
            self.add_to_story(id, occurrence);
        }
        if matches!(call.task, CallTask::Start | CallTask::Promote) {
            self.resources.entry(call.resource.clone()).or_default().awaits_start = call.is_failure();
        }
    }

    /// A service that seems down since `owner` may have run on a node without a log. It then starts for a later incident.
    fn successor_of(&self, owner: IncidentId, node: &NodeName, at: Stamp) -> Option<IncidentId> {
        let later = self.incident_of_node(node, at, SLOW_REACTION).max(self.incident_of_absence(at))?;
        let active = self.incidents[later].ended();
        let earlier = &self.incidents[owner];
        let has_all_logs =
            self.timeline.members.iter().all(|member| self.timeline.has_log(member, self.incidents[later].began));
        (earlier.cause.kind.is_fault() && later > owner && active.since(earlier.ended()) > REACTION && !has_all_logs)
            .then_some(later)
    }

    /// An input has only the last start of a resource. After a pause of which no log and no run tells, that start can have
    /// replaced the one that ended the downtime of `owner`.
    fn may_be_later_restart(&self, owner: IncidentId, occurrence: &Occurrence, call: &AgentCall) -> bool {
        let paused = self.incidents[owner].story.last().map_or(occurrence.at, |last| last.at);
        let began = occurrence.earliest.unwrap_or(occurrence.at);
        occurrence.is_from_input()
            && began.since(paused) > REACTION
            && !self.timeline.has_log(&call.node, began)
            && self
                .timeline
                .runs
                .until(occurrence.at)
                .last()
                .is_none_or(|run| run.at < self.incidents[owner].began.before(REACTION))
    }

    fn cause_of(&mut self, occurrence: &Occurrence, call: &AgentCall) -> CallCause {
        let past = self.resources.entry(call.resource.clone()).or_default();
        let last_action = past.last_actions.insert(call.node.clone(), occurrence.at);
        CallQuestion { timeline: self.timeline, occurrence, call, last_action }.answer()
    }

    fn run_before(&self, at: Stamp) -> Stamp {
        self.timeline.runs.until(at).last().map_or(at, |run| Stamp::from_secs(run.at.secs()))
    }

    fn has_new_downtime(&self) -> bool {
        self.uptime.downtimes.len() > self.owners.len()
    }

    /// The incident in which a resource failed within `span` before `at`.
    pub(super) fn failure_of(&self, resource: &str, at: Stamp, span: Duration) -> Option<IncidentId> {
        within(self.resources.get(&Text::new(resource))?.last_failure, at, span)
    }

    /// `cause`: why the operation ran; `owner`: the incident since which its service is down.
    fn read_failure(
        &mut self,
        occurrence: &Occurrence,
        call: &AgentCall,
        cause: Option<&CallCause>,
        owner: Option<IncidentId>,
    ) -> IncidentId {
        let at = occurrence.at;
        let began = occurrence.earliest.unwrap_or(at);
        let trigger = cause.and_then(|cause| cause.trigger.as_ref());
        let fault = trigger.filter(|trigger| trigger.trigger_kind().is_fault() && trigger.what != occurrence.what);
        // A start has also failed if the monitor right after it does.
        let past = self.resources.get(&call.resource);
        let acted = past.and_then(|past| past.last_actions.get(&call.node)).filter(|_| call.only_checks());
        let is_retry = past.is_some_and(|past| past.awaits_start) || acted.is_some_and(|end| at.since(*end) <= AT_ONCE);
        let known = owner
            .filter(|id| began.since(self.incidents[*id].ended()) <= SLOW_REACTION)
            .or_else(|| self.failure_of(&call.resource, began, if is_retry { SLOW_REACTION } else { AT_ONCE }))
            .or_else(|| self.incident_of_fault(fault?));
        let id =
            known.unwrap_or_else(|| self.begin_with(occurrence, IncidentKind::OperationFailed, Some(&call.resource)));
        if let Some(cause) = cause.filter(|_| known.is_none()) {
            self.add_reason_of_call(id, call, cause);
            self.require_all_logs(id, at);
        }
        let mark = Some(IncidentMark { id, at });
        self.resources.entry(call.resource.clone()).or_default().last_failure = mark;
        if call.task == CallTask::Stop {
            let past = self.past_of(&call.node);
            (past.threat, past.failed_stop) = (mark, Some((id, call.resource.clone())));
        }
        id
    }

    /// Tells why the cluster ran an operation that has failed. The changes of the configuration have their own list.
    fn add_reason_of_call(&mut self, id: IncidentId, call: &AgentCall, cause: &CallCause) {
        let Some(change) = cause.trigger.as_ref().filter(|trigger| !trigger.is_by_cluster()) else { return };
        if change.trigger_kind().is_fault() || change.trigger_kind() == IncidentKind::ConfigurationChanged {
            return;
        }
        let sentence = change.sentence();
        let incident = &mut self.incidents[id];
        if cause.link == CausalLink::Shown {
            incident.cause.clauses.ran_because = Some((call.task, sentence.text.clone()));
        }
        incident.began = incident.began.min(sentence.at);
        incident.add_sentence(sentence, false);
    }

    /// A probe has found that a service is down. If its node was away, it went down with that node.
    fn read_found_stopped(&mut self, occurrence: &Occurrence, call: &AgentCall) -> IncidentId {
        self.incident_of_node(&call.node, occurrence.at, SLOW_REACTION).unwrap_or_else(|| {
            let id = self.begin_with(occurrence, IncidentKind::FoundStopped, Some(&call.resource));
            self.require_all_logs(id, occurrence.at);
            id
        })
    }

    /// `None`: the operation has no known cause, and stops no service.
    fn incident_of_action(
        &mut self,
        occurrence: &Occurrence,
        call: &AgentCall,
        cause: &CallCause,
    ) -> Option<IncidentId> {
        let at = occurrence.earliest.unwrap_or(occurrence.at);
        let is_ending = matches!(call.task, CallTask::Stop | CallTask::Demote);
        if let Some(id) = self.shutdown_of(&call.node).filter(|_| is_ending) {
            return Some(id);
        }
        let stops_service = self.has_new_downtime();
        // DRBD tells the scheduler of its faults by promotion scores and constraints.
        let by_drbd = self.recent_of(&DRBD_FAULTS, at, REACTION * 2);
        let known = match &cause.trigger {
            Some(trigger) if trigger.trigger_kind().is_fault() => self.incident_of_fault(trigger),
            Some(trigger) if !trigger.is_by_cluster() || by_drbd.is_none() => {
                Some(self.incident_of_change(trigger, cause))
            }
            _ => by_drbd,
        };
        if !stops_service {
            return known.or_else(|| self.recent(at, AT_ONCE));
        }
        let id = known.unwrap_or_else(|| self.incident_without_cause(occurrence, call, cause));
        let first = CallQuestion { timeline: self.timeline, occurrence, call, last_action: None }.restarted_with();
        let first = self.uptime.services.iter().find(|service| Some(service.id.as_str()) == first);
        if let Some(first) = first.filter(|first| first.kind != ServiceShape::Single) {
            self.incidents[id].cause.clauses.restarted_with.insert(call.resource.clone(), first.id.clone());
        }
        // Each side of a split has its own DC, so their inputs cannot be compared.
        let is_cut_off =
            self.absence_of(&call.node).is_some_and(|own| own.incident == id && own.phase == AbsencePhase::CutOff);
        if cause.link == CausalLink::TimeAlone && !is_cut_off {
            self.doubt(id, format!("for {}, {}", call.resource, cause.evidence));
        }
        Some(id)
    }

    pub(super) fn incident_without_cause(
        &mut self,
        occurrence: &Occurrence,
        call: &AgentCall,
        cause: &CallCause,
    ) -> IncidentId {
        let began = occurrence.earliest.unwrap_or(occurrence.at);
        self.recent_of(&[IncidentKind::Unknown], began, AT_ONCE).unwrap_or_else(|| {
            self.begin_unexplained(occurrence, IncidentKind::Unknown, &call.resource, cause.evidence.clone())
        })
    }

    pub(super) fn incident_of_change(&mut self, change: &Occurrence, cause: &CallCause) -> IncidentId {
        let sentence = change.sentence();
        let mut begun = self.of_changes.get(&change.at).into_iter().flatten().copied();
        if let Some(id) = begun.find(|id| self.incidents[*id].cause.statement == sentence.text) {
            return id;
        }
        let first = FirstCause {
            certainty: if cause.link == CausalLink::Shown { CauseCertainty::Certain } else { CauseCertainty::Inferred },
            evidence: Some(cause.evidence.clone()),
            ..FirstCause::stated(change.trigger_kind(), change.trigger_subject(), sentence.text.clone())
        };
        let at = change.earliest.unwrap_or(change.at);
        let id = self.begin(at, first);
        self.incidents[id].add_sentence(super::Sentence { at, ..sentence }, false);
        self.of_changes.entry(change.at).or_default().push(id);
        id
    }

    /// The incident of a fault that the scheduler has seen. An input has whole seconds, so the fault can be unread yet.
    pub(super) fn incident_of_fault(&mut self, fault: &Occurrence) -> Option<IncidentId> {
        if let OccurrenceKind::Node(node, news) = &fault.what {
            if self.incident_of_node(node, fault.at, AT_ONCE).is_none() && fault.is_from_input() {
                self.read_node(fault, node, news);
            }
            return self.incident_of_node(node, fault.at, SLOW_REACTION);
        }
        let subject = fault.trigger_subject()?;
        let kind = fault.trigger_kind();
        if kind == IncidentKind::FencedOnRequest {
            return Some(self.read_threat(fault, &NodeName::new(subject), kind));
        }
        // The scheduler logs a second copy in each run.
        let span = if kind == IncidentKind::ActiveTwice { REACTION } else { AT_ONCE };
        let known = self.failure_of(subject, fault.at, span).filter(|id| {
            kind != IncidentKind::ActiveTwice || self.incidents[*id].cause.kind == kind || self.has_open_downtime(*id)
        });
        Some(known.unwrap_or_else(|| {
            let id = match kind {
                IncidentKind::ActiveTwice => self.read_second_copy(fault, subject),
                _ => self.begin_with(fault, kind, Some(subject)),
            };
            self.resources.entry(Text::new(subject)).or_default().last_failure =
                Some(IncidentMark { id, at: fault.at });
            id
        }))
    }

    /// A node that returns without a restart still runs what the others have started meanwhile.
    fn read_second_copy(&mut self, finding: &Occurrence, resource: &str) -> IncidentId {
        use IncidentKind::{ActiveTwice, ClusterSplit, DaemonFailed, NodeLost};
        let at = finding.at;
        let separation = self.recent_of(&[ClusterSplit, DaemonFailed, NodeLost], at, REACTION).filter(|id| {
            let mut since = self.timeline.between(self.incidents[*id].began, at).iter();
            !since.any(|known| matches!(known.what, OccurrenceKind::Node(_, NodeNews::Started | NodeNews::Booted)))
        });
        let known = separation.or(self.recent_of(&[ActiveTwice], at, AT_ONCE));
        let id = known.unwrap_or_else(|| self.begin_with(finding, ActiveTwice, Some(resource)));
        let cause = &mut self.incidents[id].cause;
        let is_of_device = cause.subject.as_ref().is_some_and(|first| self.uptime.service_of(first).is_none());
        match self.uptime.service_of(&Text::new(resource)) {
            // A second copy of a fence device does no harm.
            None if known.is_some() => return id,
            Some(service) if separation.is_some() => drop(cause.clauses.ran_twice.insert(service.id.to_string())),
            Some(_) if separation.is_none() && is_of_device => {
                *cause = FirstCause::stated(ActiveTwice, Some(resource), finding.sentence().text);
            }
            _ => {}
        }
        self.add_to_story(id, finding);
        id
    }

    /// Adds the change after which a service that was down starts.
    fn add_remedy(&mut self, id: IncidentId, cause: &CallCause) {
        // The status is lost with the last node, and no one has asked for that.
        let is_of_status =
            cause.trigger.as_ref().is_some_and(|trigger| trigger.trigger_kind() == IncidentKind::FailureCleared);
        if is_of_status && self.incidents[id].cause.kind == IncidentKind::AllNodesLost {
            return;
        }
        let change =
            cause.trigger.as_ref().filter(|trigger| !trigger.trigger_kind().is_fault() && !trigger.is_by_cluster());
        if let Some(change) = change.filter(|change| change.at > self.incidents[id].ended()) {
            self.incidents[id].add_sentence(change.sentence(), false);
        }
    }
}
