//! The start of a node. If no one has recorded its end, as after a power loss of all nodes, the start is the only sign of that.

use super::super::membership::PeerFate;
use super::super::occurrence::{NodeNews, Occurrence};
use super::super::story::{FirstCause, IncidentKind, Sentence};
use super::super::timeline::SCHEDULER_DELAY;
use super::super::uptime::{Stopped, longest_pause};
use super::nodes::{Absence, AbsencePhase};
use super::{IncidentId, JUST_BEFORE, Narrator, REACTION};
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

impl Narrator<'_> {
    /// `phase`: `Alone` when Pacemaker starts, `Gone` when only the kernel does.
    pub(super) fn read_start(&mut self, occurrence: &Occurrence, node: &NodeName, phase: AbsencePhase) {
        // A node that starts before its fencing has ended is not back yet.
        let is_gone = self.absence_of(node).is_some_and(|absence| absence.phase == AbsencePhase::Gone);
        let phase =
            if is_gone && self.timeline.awaits_fencing(node, occurrence.at) { AbsencePhase::Gone } else { phase };
        let absence = self.absence_of(node).or_else(|| self.read_unnoticed_end(occurrence, node));
        if let Some(split) = absence.filter(|absence| absence.phase == AbsencePhase::CutOff) {
            self.end_services(node, self.last_alive(node).unwrap_or(split.since).max(split.since), occurrence.at);
        }
        if phase == AbsencePhase::Alone {
            self.note_record(node, occurrence);
        }
        let Some(absence) = absence else { return };
        // An unmanaged service survives a restart of Pacemaker, but no reboot.
        if phase == AbsencePhase::Gone {
            self.end_services(node, absence.since, occurrence.at);
        }
        self.past_of(node).threat = None;
        self.set_away(node, Absence { phase, ..absence }, occurrence);
    }

    /// A service has started elsewhere without a stop on `node`. If the log of that node goes on with a start, it was down.
    pub(super) fn read_takeover(&mut self, start: &Occurrence, node: &NodeName) {
        let was_down = !self.away.contains_key(node)
            && self.timeline.has_log(node, start.at)
            && self.timeline.fate_of(node, start.at) == PeerFate::Restarted;
        let Some(since) = self.last_alive(node).filter(|_| was_down) else { return };
        let threat = self.threat_to(node, since, SCHEDULER_DELAY);
        let incident = threat.unwrap_or_else(|| self.incident_of_lone_end(start, node, since));
        self.end_services(node, since, start.at);
        self.owners.resize(self.uptime.downtimes.len(), incident);
        self.away.insert(node.clone(), Absence { incident, since, phase: AbsencePhase::Gone });
    }

    /// The incident from which a node is returning. A daemon that is restarted meanwhile only delays that return.
    pub(super) fn return_in_progress(&self, node: &NodeName, at: Stamp) -> Option<IncidentId> {
        self.incident_of_node(node, at, SCHEDULER_DELAY).filter(|_| self.timeline.is_starting(node, at))
    }

    /// The last record of a node before it was off.
    fn last_record(&self, node: &NodeName, start: Stamp) -> Option<Sentence> {
        let sign = self.nodes.get(node)?.alive.clone()?;
        let lines = self.timeline.logged.get(node);
        let pause = lines.and_then(|lines| longest_pause(lines, TimeRange::between(sign.at, start)));
        Some(Sentence { at: pause.map_or(sign.at, |pause| pause.from.max(sign.at)), ..sign })
    }

    fn end_services(&mut self, node: &NodeName, since: Stamp, at: Stamp) {
        if self.uptime.serves_on(node) {
            self.uptime.lose_node(node, TimeRange::between(since, at), Stopped::Surely);
        }
    }

    fn read_unnoticed_end(&mut self, start: &Occurrence, node: &NodeName) -> Option<Absence> {
        let since = self.last_alive(node).filter(|alive| Some(alive) > self.timeline.stopped_at_first.get(node))?;
        if let Some(incident) = self.threat_to(node, since, SCHEDULER_DELAY) {
            return Some(Absence { incident, since, phase: AbsencePhase::Gone });
        }
        let timeline = self.timeline;
        let peers: Vec<_> =
            timeline.members.iter().filter(|peer| *peer != node && !self.away.contains_key(*peer)).collect();
        let is_total =
            !peers.is_empty() && peers.iter().all(|peer| timeline.fate_of(peer, start.at) != PeerFate::Other);
        self.uptime.doubt_downtimes();
        let incident = if is_total {
            self.begin_total_loss(start, node, peers)
        } else {
            self.incident_of_lone_end(start, node, since)
        };
        self.end_services(node, since, start.at);
        Some(Absence { incident, since, phase: AbsencePhase::Gone })
    }

    /// The incident of a peer that decided to fence a node when its log ended, and went down before it logged the result.
    fn incident_of_unlogged_fencing(&self, node: &NodeName, start: Stamp) -> Option<IncidentId> {
        let end = self.last_record(node, start)?.at;
        if start.since(end) > JUST_BEFORE {
            return None;
        }
        let mut near = self.timeline.between(end.before(REACTION), end + REACTION).iter();
        let decision = near.find(|known| matches!(known.news_of(node), Some(NodeNews::WillBeFenced { .. })))?;
        Some(self.away.get(&decision.source.node)?.incident)
    }

    fn incident_of_lone_end(&mut self, start: &Occurrence, node: &NodeName, since: Stamp) -> IncidentId {
        let with_others = self.away.values().map(|other| other.incident).find(|id| self.incidents[*id].began > since);
        with_others.or(self.incident_of_unlogged_fencing(node, start.at)).unwrap_or_else(|| {
            let text = format!("{node} went down before this start, without a shutdown; its last records can be lost");
            let id = self.begin_loss(start, IncidentKind::NodeLost, node, text);
            self.doubt(id, format!("no node has recorded how {node} went down"));
            id
        })
    }

    fn begin_total_loss<'n>(
        &mut self,
        start: &Occurrence,
        node: &'n NodeName,
        mut nodes: Vec<&'n NodeName>,
    ) -> IncidentId {
        nodes.push(node);
        let signs = nodes.iter().filter_map(|node| self.last_record(node, start.at));
        let last = signs.max_by_key(|sign| sign.at);
        // A node that had gone much earlier than another one would have been reported as lost.
        let all_ran = last.as_ref().map_or(start.at, |last| last.at.before(REACTION));
        // A quiet cluster logs nothing for days, and its last record is then far from the outage.
        let last = last.filter(|last| start.at.since(last.at) <= JUST_BEFORE);
        let text = Text::new("all nodes went down without a shutdown, as in a power loss");
        let cause = FirstCause {
            evidence: Some(Text::new("each node started again, and none recorded a shutdown or the loss of another")),
            ..FirstCause::stated(IncidentKind::AllNodesLost, None, text)
        };
        let incident = self.begin(last.as_ref().map_or(start.at, |last| last.at), cause);
        if let Some(last) = last {
            let text = Text::new("last record of the cluster before the outage");
            self.incidents[incident].add_sentence(Sentence { text, ..last }, false);
        }
        self.require_all_logs(incident, all_ran);
        self.require_all_logs(incident, start.at);
        for node in nodes {
            let since = self.last_alive(node).map_or(all_ran, |alive| alive.max(all_ran));
            self.end_services(node, since, start.at);
            self.away.insert(node.clone(), Absence { incident, since, phase: AbsencePhase::Gone });
        }
        incident
    }

    /// A node that a lone reporter has not seen since its own start went down at an unknown time.
    pub(super) fn unseen_since_start(&mut self, occurrence: &Occurrence, node: &NodeName) -> Option<Absence> {
        let reporter = &occurrence.source.node;
        let own = *self.away.get(reporter).filter(|own| own.phase == AbsencePhase::Alone)?;
        let has_started = self.timeline.has_log(reporter, occurrence.at);
        if !has_started || self.away.contains_key(node) || self.token_before(occurrence.at).is_some() {
            return None;
        }
        let mut incident = own.incident;
        if self.incidents[incident].story.iter().any(|sentence| sentence.source.node == *node) {
            let text = format!("{node} went down while {reporter} was away");
            incident = self.begin_loss(occurrence, IncidentKind::NodeLost, node, text);
            self.doubt(incident, format!("no node has recorded how {node} went down"));
        }
        Some(Absence { incident, since: self.last_alive(node).unwrap_or(own.since), phase: AbsencePhase::ToBeFenced })
    }
}
