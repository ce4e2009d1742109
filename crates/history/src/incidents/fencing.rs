//! A fencing from its decision to its result. Its cause is a request or a decision, never the fencing itself.

use super::super::occurrence::{NodeNews, Occurrence, is_daemon};
use super::super::story::FirstCause;
use super::super::story::IncidentKind::{Fenced, FencedOnRequest, NodeLost, OperationFailed, ReplicationLost};
use super::super::uptime::Stopped;
use super::nodes::{Absence, AbsencePhase};
use super::{AT_ONCE, IncidentId, Narrator, REACTION, SLOW_REACTION};
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::{NodeName, Text};

/// Whether someone other than the scheduler wants the fencing.
fn is_requested(news: &NodeNews) -> bool {
    match news {
        NodeNews::FenceAsked { program } | NodeNews::Fenced { program, .. } => !is_daemon(program),
        NodeNews::WillBeFenced { reason } => reason.contains("was requested"),
        _ => false,
    }
}

impl Narrator<'_> {
    pub(super) fn read_fencing(&mut self, occurrence: &Occurrence, node: &NodeName, news: &NodeNews) {
        let is_done = matches!(news, NodeNews::Fenced { is_done: true, .. });
        // The decision of the scheduler says the same.
        let is_echo = matches!(news, NodeNews::FenceAsked { .. }) && !is_requested(news);
        let known = self.absence_of(node).or_else(|| self.unseen_since_start(occurrence, node));
        // The loser of a race decides to fence too, and its target stays.
        let own = self.absence_of(&occurrence.source.node);
        let loser = own.filter(|own| matches!(own.phase, AbsencePhase::Gone | AbsencePhase::CutOff));
        if is_echo && (loser.is_some() || self.absence_of(node).is_some()) {
            return;
        }
        if let Some(own) = loser.filter(|_| known.is_none() && !is_done) {
            return self.add_to_story(own.incident, occurrence);
        }
        if known.is_none() && matches!(news, NodeNews::WillBeFenced { reason } if reason.contains("no longer part")) {
            return self.read_loss(occurrence, node);
        }
        let mut absence = known.unwrap_or_else(|| {
            let since = occurrence.earliest.filter(|_| !matches!(news, NodeNews::Fenced { .. }));
            Absence {
                incident: self.incident_of_fencing(occurrence, node, news),
                since: since.or(self.last_alive(node)).unwrap_or(occurrence.at),
                phase: AbsencePhase::ToBeFenced,
            }
        });
        let has_failed = matches!(news, NodeNews::Fenced { .. })
            || known.is_none() && matches!(news, NodeNews::FenceAgent { is_done: false, .. });
        if is_done {
            self.uptime.lose_node(node, TimeRange::between(absence.since, occurrence.at), Stopped::Surely);
            absence.phase = AbsencePhase::Gone;
            self.name_failed_stop(absence.incident, node);
        } else if has_failed && absence.phase == AbsencePhase::ToBeFenced {
            self.away.remove(node);
            self.past_of(node).threat = Some(super::IncidentMark { id: absence.incident, at: occurrence.at });
            return self.add_to_story(absence.incident, occurrence);
        }
        if is_done && is_requested(news) {
            self.reconsider_loss(absence.incident, occurrence, node);
        }
        self.set_away(node, absence, occurrence);
    }

    /// A stop that fails turns an orderly change into a fencing, so it belongs to the cause.
    fn name_failed_stop(&mut self, id: IncidentId, node: &NodeName) {
        let failed = self.past_of(node).failed_stop.take().filter(|(own, _)| *own == id);
        let cause = &mut self.incidents[id].cause;
        if let Some((_, resource)) = failed.filter(|_| !matches!(cause.kind, OperationFailed | FencedOnRequest)) {
            cause.clauses.fenced_for_stop = Some((node.clone(), resource));
        }
    }

    /// The incident in which the node that has carried out a fencing has just gone down itself.
    fn incident_of_race(&self, result: &Occurrence, news: &NodeNews) -> Option<IncidentId> {
        let NodeNews::Fenced { by, is_done: true, .. } = news else { return None };
        let fencer = self.absence_of(by.as_ref().unwrap_or(&result.source.node))?;
        let is_recent = result.at.since(self.incidents[fencer.incident].ended()) <= REACTION;
        (fencer.phase == AbsencePhase::Gone && is_recent).then_some(fencer.incident)
    }

    fn incident_of_fencing(&mut self, occurrence: &Occurrence, node: &NodeName, news: &NodeNews) -> IncidentId {
        let at = occurrence.at;
        let kind = if is_requested(news) { FencedOnRequest } else { Fenced };
        let threat = self.threat_to(node, at, if is_requested(news) { REACTION } else { SLOW_REACTION });
        let known = threat.or(self.incident_of_race(occurrence, news)).or_else(|| match news {
            _ if is_requested(news) => self.recent_of(&[ReplicationLost, kind], at, AT_ONCE),
            // `db failed there`.
            NodeNews::WillBeFenced { reason } => self.failure_of(reason.split([' ', ':']).next()?, at, SLOW_REACTION),
            // The node was back before its device has answered.
            _ if self.timeline.has_open_fencing(node, at.before(AT_ONCE)) => {
                self.incident_of_node(node, at, SLOW_REACTION)
            }
            _ => self.recent_of(&[OperationFailed], at, AT_ONCE),
        });
        known.unwrap_or_else(|| {
            if kind == Fenced && !matches!(news, NodeNews::WillBeFenced { .. }) {
                let lack = Text::new("the records lack the decision to fence");
                return self.begin_unexplained(occurrence, kind, node.as_str(), lack);
            }
            let id = self.begin_with(occurrence, kind, Some(node.as_str()));
            if kind == Fenced || matches!(news, NodeNews::Fenced { .. }) {
                self.require_all_logs(id, at);
            }
            id
        })
    }

    /// The result of a fencing is sent only when its target has left. Without the log that has the request, the loss seems first.
    fn reconsider_loss(&mut self, id: IncidentId, result: &Occurrence, node: &NodeName) {
        let before = self.timeline.between(result.at.before(AT_ONCE), result.at);
        let mut news = before.iter().rev().filter_map(|earlier| earlier.news_of(node));
        let last = news.find(|news| !matches!(news, NodeNews::Fenced { .. }));
        let cause = &mut self.incidents[id].cause;
        if last == Some(&NodeNews::Lost) && matches!(cause.kind, NodeLost | Fenced) {
            *cause = FirstCause::stated(FencedOnRequest, Some(node.as_str()), result.sentence().text);
            self.doubt(id, "from the time alone: the request is not in the records".to_owned());
        }
    }
}
