//! A node from its loss or shutdown to its return.

use core::time::Duration;

use super::super::occurrence::{AgentCall, CallTask, NodeNews, Occurrence, OccurrenceKind};
use super::super::story::IncidentKind::{
    self, ClusterSplit, ConfigurationChanged, DaemonFailed, NodeLost, NodeShutdown, QuorumLost, ReplicationLost,
};
use super::super::story::{FirstCause, Redundancy};
use super::super::timeline::SCHEDULER_DELAY;
use super::super::uptime::{Stopped, TOKEN_MARGIN};
use super::{AT_ONCE, IncidentId, IncidentMark, Narrator, REACTION, SLOW_REACTION, within};
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// Nodes that one command stops follow each other within this time.
const ONE_STOP: Duration = Duration::from_secs(10);

#[derive(Clone, Copy)]
pub(super) struct Absence {
    pub(super) incident: IncidentId,
    /// The node ran until then at least.
    pub(super) since: Stamp,
    pub(super) phase: AbsencePhase,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AbsencePhase {
    ShuttingDown,
    ToBeFenced,
    /// It runs on one side of a split.
    CutOff,
    Gone,
    /// It has started again, and no record shows its join yet.
    Alone,
}

#[derive(Default)]
pub(super) struct NodePast {
    /// The last sign that its Pacemaker runs; `None`: there is none since it has joined.
    pub(super) alive: Option<super::Sentence>,
    /// A fault after which it may go down: a failed stop, the end of a daemon, a request to fence it.
    pub(super) threat: Option<IncidentMark>,
    /// The last resource that failed to stop there, with the incident of that.
    pub(super) failed_stop: Option<(IncidentId, Text)>,
    /// When it last started or probed a resource.
    worked: Stamp,
    /// Its last return, or its last loss of quorum.
    last_incident: Option<IncidentMark>,
}

impl Narrator<'_> {
    pub(super) fn read_node(&mut self, occurrence: &Occurrence, node: &NodeName, news: &NodeNews) {
        match news {
            NodeNews::Joined => self.read_join(occurrence, node),
            NodeNews::Renamed { .. } => self.read_return(occurrence, node),
            NodeNews::Lost => self.read_loss(occurrence, node),
            NodeNews::Apart => self.read_split(occurrence, node),
            NodeNews::QuorumLost => self.read_quorum_loss(occurrence, node),
            NodeNews::QuorumGained => self.read_quorum_gain(occurrence, node),
            // A request to reboot can be cancelled.
            NodeNews::RebootAsked { .. } if !self.leaves_within(node, occurrence.at, SLOW_REACTION) => {}
            NodeNews::Shutdown | NodeNews::LeftCleanly { .. } | NodeNews::RebootAsked { .. } => {
                self.read_shutdown(occurrence, node);
            }
            NodeNews::Started => self.read_start(occurrence, node, AbsencePhase::Alone),
            NodeNews::Booted => self.read_start(occurrence, node, AbsencePhase::Gone),
            NodeNews::DaemonFailed { .. } if !news.is_own_fencing() => {
                if let Some(id) = self.return_in_progress(node, occurrence.at) {
                    self.add_to_story(id, occurrence);
                } else {
                    self.read_threat(occurrence, node, DaemonFailed);
                }
            }
            NodeNews::DaemonFailed { .. } | NodeNews::ResetsItself { .. } => {
                self.read_threat(occurrence, node, IncidentKind::Fenced);
            }
            NodeNews::WillBeFenced { .. }
            | NodeNews::FenceAsked { .. }
            | NodeNews::FenceAgent { .. }
            | NodeNews::Fenced { .. } => self.read_fencing(occurrence, node, news),
        }
    }

    pub(super) fn past_of(&mut self, node: &NodeName) -> &mut NodePast {
        self.nodes.entry(node.clone()).or_default()
    }

    /// Notes that Pacemaker ran on a node.
    pub(super) fn note_record(&mut self, node: &NodeName, occurrence: &Occurrence) {
        let mut sign = occurrence.saying(String::new());
        sign.at = Stamp::from_secs(sign.at.secs());
        self.past_of(node).alive = Some(sign);
    }

    pub(super) fn note_call(&mut self, occurrence: &Occurrence, call: &AgentCall) {
        self.note_record(&call.node, occurrence);
        if matches!(call.task, CallTask::Start | CallTask::Promote | CallTask::Probe) && !call.is_failure() {
            self.past_of(&call.node).worked = occurrence.at;
        }
        // A probe shows that a node is back, also if its join is not in the records.
        if let Some(absence) = self.away.get_mut(&call.node)
            && call.task == CallTask::Probe
        {
            // After the end of a daemon, Pacemaker can return although the node has never left Corosync.
            let has_respawned = matches!(absence.phase, AbsencePhase::Gone | AbsencePhase::ToBeFenced)
                && self.incidents[absence.incident].cause.kind == DaemonFailed;
            absence.phase = if absence.phase == AbsencePhase::CutOff { absence.phase } else { AbsencePhase::Alone };
            if has_respawned {
                let what = OccurrenceKind::Node(call.node.clone(), NodeNews::Joined);
                self.read_return(&Occurrence { what, ..occurrence.clone() }, &call.node);
            }
        }
    }

    /// When a node was last known to run.
    pub(super) fn last_alive(&self, node: &NodeName) -> Option<Stamp> {
        Some(self.nodes.get(node)?.alive.as_ref()?.at)
    }

    /// The absence of a node that has not started since.
    pub(super) fn absence_of(&self, node: &NodeName) -> Option<Absence> {
        self.away.get(node).copied().filter(|absence| absence.phase != AbsencePhase::Alone)
    }

    pub(super) fn was_away_before(&self, node: &NodeName, id: IncidentId) -> bool {
        self.absence_of(node).is_some_and(|absence| absence.incident != id && absence.phase == AbsencePhase::Gone)
    }

    pub(super) fn shutdown_of(&self, node: &NodeName) -> Option<IncidentId> {
        self.absence_of(node)
            .filter(|absence| absence.phase == AbsencePhase::ShuttingDown)
            .map(|absence| absence.incident)
    }

    pub(super) fn threat_to(&self, node: &NodeName, at: Stamp, span: Duration) -> Option<IncidentId> {
        let threat = self.nodes.get(node).and_then(|past| {
            // A node that works again after the end of a daemon has got over it.
            let threat = past.threat?;
            let is_over = past.worked > threat.at && self.incidents[threat.id].cause.kind == DaemonFailed;
            within(Some(threat), at, if is_over { span.min(REACTION) } else { span })
        });
        // The connection to a Remote node is a resource with the name of the node.
        threat.or(self.failure_of(node.as_str(), at, span))
    }

    /// The incident in which a node is away, or had a part within `span` before `at`.
    pub(super) fn incident_of_node(&self, node: &NodeName, at: Stamp, span: Duration) -> Option<IncidentId> {
        let past = self.nodes.get(node).into_iter().flat_map(|past| [past.threat, past.last_incident]);
        let last = within(past.flatten().max_by_key(|mark| mark.at), at, span);
        self.absence_of(node)
            .map(|absence| absence.incident)
            .or(last)
            .or(self.away.get(node).map(|alone| alone.incident))
    }

    /// The incident of a node that is away, if the cluster still reacts to it.
    pub(super) fn incident_of_absence(&self, at: Stamp) -> Option<IncidentId> {
        let incidents = self.away.values().map(|absence| absence.incident);
        incidents.filter(|id| at.since(self.incidents[*id].ended()) <= REACTION * 2).max()
    }

    pub(super) fn set_away(&mut self, node: &NodeName, absence: Absence, occurrence: &Occurrence) {
        if let Some(earlier) = self.away.insert(node.clone(), absence) {
            self.incidents[earlier.incident].redundancy = Redundancy::Unknown;
        }
        self.add_to_story(absence.incident, occurrence);
    }

    /// The last incident of this kind, if it is recent and a node is still away in it.
    fn ongoing(&self, kind: IncidentKind, at: Stamp, span: Duration) -> Option<IncidentId> {
        let id = self.recent_of(&[kind], at, span)?;
        self.away.values().any(|other| other.incident == id && other.phase != AbsencePhase::Alone).then_some(id)
    }

    fn is_alone(&self, node: &NodeName) -> bool {
        self.away.get(node).is_some_and(|absence| absence.phase == AbsencePhase::Alone)
    }

    fn leaves_within(&self, node: &NodeName, at: Stamp, span: Duration) -> bool {
        let mut later = self.timeline.between(at, at + span).iter();
        later.any(|next| matches!(next.news_of(node), Some(NodeNews::Shutdown | NodeNews::Lost | NodeNews::Booted)))
    }

    fn read_shutdown(&mut self, occurrence: &Occurrence, node: &NodeName) {
        let at = occurrence.at;
        if let Some(absence) = self.absence_of(node).filter(|absence| absence.phase != AbsencePhase::CutOff) {
            if occurrence.source.node == *node && !occurrence.is_from_input() {
                self.add_to_story(absence.incident, occurrence);
            }
            return;
        }
        if let Some(incident) = self.threat_to(node, at, AT_ONCE) {
            self.away.insert(node.clone(), Absence { incident, since: at, phase: AbsencePhase::ShuttingDown });
            return;
        }
        let after_services = self
            .recent_of(&[ConfigurationChanged], at, REACTION)
            .filter(|id| self.has_open_downtime(*id) && !self.uptime.serves_on(node));
        let with_others = self
            .ongoing(NodeShutdown, at, ONE_STOP)
            .filter(|id| self.away.values().any(|other| other.incident == *id && at.since(other.since) <= REACTION));
        if let Some(id) = with_others {
            self.add_to_shutdown(id, node);
        }
        let incident = with_others.or(after_services).unwrap_or_else(|| {
            let id = self.begin_with(occurrence, NodeShutdown, Some(node.as_str()));
            let clauses = &mut self.incidents[id].cause.clauses;
            clauses.is_in_maintenance = self.timeline.is_in_maintenance(at);
            clauses.asked_to_stop.extend((occurrence.news_of(node) == Some(&NodeNews::Shutdown)).then(|| node.clone()));
            if occurrence.news_of(node) == Some(&NodeNews::LeftCleanly { was_asked: false }) {
                self.doubt(id, "Corosync logged no failure, but the request to stop is not in the records".to_owned());
            }
            id
        });
        self.set_away(node, Absence { incident, since: at, phase: AbsencePhase::ShuttingDown }, occurrence);
    }

    /// Names a further node in the cause of a shutdown.
    fn add_to_shutdown(&mut self, id: IncidentId, node: &NodeName) {
        let others = self.away.iter().filter(|(other, absence)| absence.incident == id && *other != node);
        let asked = &mut self.incidents[id].cause.clauses.asked_to_stop;
        if !asked.is_empty() {
            *asked = others.map(|(other, _)| other).chain([node]).cloned().collect();
        }
    }

    /// Reads a fault of a node that is still a member.
    pub(super) fn read_threat(&mut self, occurrence: &Occurrence, node: &NodeName, kind: IncidentKind) -> IncidentId {
        let at = occurrence.at;
        let known = self.absence_of(node).map(|absence| absence.incident).or(self.threat_to(node, at, REACTION));
        let known = known.or_else(|| match kind {
            IncidentKind::Fenced => self.incident_of_node(node, at, REACTION),
            _ => self.recent_of(&[kind], at, AT_ONCE),
        });
        let id = known.unwrap_or_else(|| self.begin_with(occurrence, kind, Some(node.as_str())));
        if known.is_none() && kind == IncidentKind::Fenced {
            self.require_all_logs(id, at);
        }
        self.past_of(node).threat = Some(IncidentMark { id, at });
        self.add_to_story(id, occurrence);
        id
    }

    fn read_quorum_loss(&mut self, occurrence: &Occurrence, node: &NodeName) {
        let at = occurrence.at;
        // The first input after a start is compared with one from before it.
        if occurrence.is_from_input() && self.is_alone(node) {
            return;
        }
        let span = if occurrence.is_from_input() { REACTION } else { AT_ONCE };
        let leaving = self.away.values().filter(|absence| match absence.phase {
            AbsencePhase::ShuttingDown | AbsencePhase::ToBeFenced => true,
            AbsencePhase::CutOff | AbsencePhase::Gone => at.since(self.incidents[absence.incident].ended()) <= span,
            AbsencePhase::Alone => false,
        });
        let threats = self.nodes.keys().filter_map(|other| self.threat_to(other, at, REACTION));
        let known = leaving.map(|absence| absence.incident).chain(threats).max();
        let id = known.or(self.recent_of(&[QuorumLost], at, AT_ONCE)).unwrap_or_else(|| {
            let id = self.begin_with(occurrence, QuorumLost, Some(node.as_str()));
            self.require_all_logs(id, at);
            id
        });
        let stays = self.absence_of(node).is_none() && !self.leaves_within(node, at, ONE_STOP);
        let cause = &mut self.incidents[id].cause;
        cause.clauses.has_lost_quorum |= stays && cause.kind == NodeShutdown;
        self.past_of(node).last_incident = Some(IncidentMark { id, at });
        self.add_to_story(id, occurrence);
    }

    /// Quorum is news only if something has waited for it, or if nothing else shows that a node is back.
    fn read_quorum_gain(&mut self, occurrence: &Occurrence, node: &NodeName) {
        if self.is_alone(node) && !self.timeline.names_members_soon(occurrence.at) {
            return self.read_return(occurrence, node);
        }
        let last = self.incident_of_node(node, occurrence.at, Duration::MAX);
        if let Some(id) = last.filter(|id| self.has_open_downtime(*id) || self.incidents[*id].cause.kind == QuorumLost)
        {
            self.add_to_story(id, occurrence);
        }
    }

    fn read_split(&mut self, occurrence: &Occurrence, node: &NodeName) {
        let at = occurrence.at;
        let reporter = &occurrence.source.node;
        let known = self.absence_of(reporter).map(|own| own.incident).or(self.ongoing(ClusterSplit, at, REACTION));
        let incident = known.unwrap_or_else(|| {
            if self.timeline.was_cut_off(node, occurrence) {
                let text = format!("{reporter} and {node} lost contact; both were running");
                return self.begin_loss(occurrence, ClusterSplit, node, text);
            }
            let id = self.begin_loss(occurrence, ClusterSplit, reporter, format!("{reporter} was cut off, and fenced"));
            self.doubt_without_log(id, node, &format!("{reporter} lost it, and then went down itself"));
            id
        });
        if self.absence_of(reporter).is_none() {
            self.away.insert(reporter.clone(), Absence { incident, since: at, phase: AbsencePhase::CutOff });
        }
        self.add_to_story(incident, occurrence);
    }

    /// The loss of the token that has led to a new membership.
    pub(super) fn token_before(&self, at: Stamp) -> Option<&Occurrence> {
        let lost = self.token_lost?;
        let OccurrenceKind::TokenLost(timeout) = lost.what else { return None };
        (at.since(lost.at) <= timeout.map_or(REACTION * 2, |timeout| timeout * 3 + AT_ONCE)).then_some(lost)
    }

    /// When a node that is lost had failed at the earliest, by Corosync's timeout.
    fn failed_by_token(&self, at: Stamp) -> Option<Stamp> {
        let lost = self.token_before(at)?;
        let OccurrenceKind::TokenLost(timeout) = lost.what else { return None };
        Some(lost.earliest?.before(timeout? + TOKEN_MARGIN))
    }

    /// DRBD, or the node that is cut off, can notice a loss first: that is no incident of its own.
    pub(super) fn begin_loss(
        &mut self,
        occurrence: &Occurrence,
        kind: IncidentKind,
        node: &NodeName,
        text: String,
    ) -> IncidentId {
        let cause = FirstCause::stated(kind, Some(node.as_str()), Text::from(text));
        let noticed = self.token_before(occurrence.at).map(Occurrence::sentence);
        let began = noticed.as_ref().map_or(occurrence.at, |noticed| noticed.at);
        let known = self
            .ongoing(ClusterSplit, occurrence.at, REACTION)
            // A node without a log can be the first of its side that is reported.
            .or_else(|| self.ongoing(NodeLost, occurrence.at, AT_ONCE))
            .filter(|_| kind == ClusterSplit)
            .or_else(|| self.recent_of(&[QuorumLost], occurrence.at, AT_ONCE))
            .or_else(|| self.recent_of(&[ReplicationLost], began, REACTION));
        let id = known.unwrap_or_else(|| self.begin(began, cause.clone()));
        let incident = &mut self.incidents[id];
        incident.cause = cause;
        incident.began = incident.began.min(began);
        if let Some(noticed) = noticed {
            incident.add_sentence(noticed, false);
        }
        id
    }

    /// The incident of a node that has left without a shutdown.
    fn incident_of_loss(&mut self, occurrence: &Occurrence, node: &NodeName) -> IncidentId {
        let at = occurrence.at;
        if let Some(id) = self.threat_to(node, at, SCHEDULER_DELAY) {
            return id;
        }
        if self.timeline.was_cut_off(node, occurrence) {
            let text = format!("the links to {node} were cut; it kept running");
            let id = self.begin_loss(occurrence, ClusterSplit, node, text);
            self.incidents[id].cause.evidence = Some(Text::new("each side recorded the loss of the other"));
            return id;
        }
        if let Some(other) = self.timeline.host_across_split(occurrence) {
            let text = format!("{other} and {} lost contact; both were running", occurrence.source.node);
            let id = self.begin_loss(occurrence, ClusterSplit, other, text);
            self.doubt(id, "they lost different nodes at the same time; Corosync logs only their ids".to_owned());
            return id;
        }
        // Without the fencing in the records, a split is decided only by a later input.
        if let Some(split) = self.absence_of(node).filter(|split| at.since(split.since) <= SCHEDULER_DELAY) {
            return split.incident;
        }
        let with_others = self.ongoing(NodeLost, at, AT_ONCE).or(self.ongoing(ClusterSplit, at, AT_ONCE));
        with_others.unwrap_or_else(|| {
            let reporter = &occurrence.source.node;
            if !self.timeline.has_log(node, at) && self.timeline.is_left_alone(reporter, at) {
                let id = self.begin_loss(occurrence, ClusterSplit, reporter, format!("{reporter} was cut off"));
                self.doubt(id, "it lost several nodes and quorum at once, and their logs are missing".to_owned());
                return id;
            }
            let id = self.begin_loss(occurrence, NodeLost, node, format!("{node} was lost"));
            if !self.timeline.has_log(node, at) {
                self.doubt_without_log(id, node, "it may have failed, or have been cut off");
            }
            self.require_all_logs(id, at);
            id
        })
    }

    pub(super) fn read_loss(&mut self, occurrence: &Occurrence, node: &NodeName) {
        let at = occurrence.at;
        let known = self.absence_of(node).filter(|absence| absence.phase != AbsencePhase::CutOff);
        if known.is_some_and(|absence| absence.phase == AbsencePhase::Gone) {
            return;
        }
        // A node that has hung learns late that the others have gone on without it.
        let own = self.absence_of(&occurrence.source.node).filter(|own| own.phase == AbsencePhase::Gone);
        if let Some(own) =
            own.filter(|own| known.is_none() && at.since(self.incidents[own.incident].ended()) <= SLOW_REACTION)
        {
            let what = OccurrenceKind::Node(node.clone(), NodeNews::Apart);
            return self.add_to_story(own.incident, &Occurrence { what, ..occurrence.clone() });
        }
        let by_token = self.failed_by_token(at);
        let absence = known.or_else(|| self.unseen_since_start(occurrence, node)).unwrap_or_else(|| Absence {
            incident: self.incident_of_loss(occurrence, node),
            since: by_token.or(self.last_alive(node)).unwrap_or(at),
            phase: AbsencePhase::Gone,
        });
        // What a clean shutdown has not stopped is unmanaged, and runs on.
        if absence.phase != AbsencePhase::ShuttingDown || by_token.is_some() {
            let since = by_token.map_or(absence.since, |failed| failed.min(absence.since));
            self.uptime.lose_node(node, TimeRange::between(since, at), Stopped::Possibly);
        }
        self.set_away(node, Absence { phase: AbsencePhase::Gone, ..absence }, occurrence);
    }

    fn read_join(&mut self, occurrence: &Occurrence, node: &NodeName) {
        if let Some(absence) = self.absence_of(node).filter(|_| self.timeline.awaits_fencing(node, occurrence.at)) {
            let incident = &mut self.incidents[absence.incident];
            let text = format!("{node} was back, but its fencing went on; fix: delay its start (SBD_DELAY_START)");
            incident.add_sentence(occurrence.saying(text), false);
            if incident.cause.kind == NodeLost && incident.cause.subject.as_deref() == Some(node.as_str()) {
                incident.cause.statement = Text::from(format!("{node} was lost, and was back before it was fenced"));
            }
            return;
        }
        self.read_return(occurrence, node);
        // The reporter is not alone any more, also if the log of the other node is missing.
        let reporter = &occurrence.source.node;
        if self.away.get(reporter).is_some_and(|own| matches!(own.phase, AbsencePhase::Alone | AbsencePhase::CutOff)) {
            let what = OccurrenceKind::Node(reporter.clone(), NodeNews::Joined);
            self.read_return(&Occurrence { what, ..occurrence.clone() }, reporter);
        }
    }

    fn read_return(&mut self, occurrence: &Occurrence, node: &NodeName) {
        let at = occurrence.at;
        let absence = self.away.get(node).copied().filter(|absence| absence.phase != AbsencePhase::ToBeFenced);
        let Some(absence) = absence else { return };
        self.away.remove(node);
        self.uptime.resume(node, at);
        let past = self.past_of(node);
        past.threat = None;
        past.last_incident = Some(IncidentMark { id: absence.incident, at });
        // Corosync joins before Pacemaker starts: that start is no sign of another loss.
        if matches!(absence.phase, AbsencePhase::Gone | AbsencePhase::ShuttingDown) {
            past.alive = None;
        }
        self.incidents[absence.incident].redundancy = Redundancy::NodesBack(at);
        self.replication.node_returned(node, absence.incident);
        self.add_to_story(absence.incident, occurrence);
    }
}
