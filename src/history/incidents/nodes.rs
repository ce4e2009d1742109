//! A node from its loss, shutdown or fencing to its return.

use core::time::Duration;

use super::super::occurrence::{NodeNews, Occurrence, OccurrenceKind, is_daemon};
use super::super::story::IncidentKind::{self, ClusterSplit, NodeLost, NodeShutdown, OperationFailed, ReplicationLost};
use super::super::story::{FirstCause, Redundancy};
use super::super::uptime::Stopped;
use super::{AT_ONCE, IncidentId, Narrator, REACTION, SLOW_REACTION};
use crate::action::TimeRange;
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// The others can pass the token on for a moment after a node has failed.
const TOKEN_MARGIN: Duration = Duration::from_secs(1);

#[derive(Clone, Copy)]
pub(super) struct Absence {
    pub(super) incident: IncidentId,
    /// The node ran until then at least.
    since: Stamp,
    phase: AbsencePhase,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum AbsencePhase {
    ShuttingDown,
    ToBeFenced,
    Gone,
    /// It runs, but not with the others.
    Alone,
}

impl Narrator<'_> {
    pub(super) fn read_node(&mut self, occurrence: &Occurrence, node: &NodeName, news: &NodeNews) {
        let at = occurrence.at;
        let absence = self.away.get(node).copied().filter(|absence| absence.phase != AbsencePhase::Alone);
        let absence = match news {
            NodeNews::Joined => {
                self.read_return(occurrence, node);
                // The reporter is not alone any more, also if the log of the other node is missing.
                let reporter = &occurrence.source.node;
                if self.away.get(reporter).is_some_and(|absence| absence.phase == AbsencePhase::Alone) {
                    let what = OccurrenceKind::Node(reporter.clone(), NodeNews::Joined);
                    self.read_return(&Occurrence { what, ..occurrence.clone() }, reporter);
                }
                return;
            }
            NodeNews::QuorumLost => {
                let known = self.recent_of(&[NodeLost, ClusterSplit, NodeShutdown], at, AT_ONCE);
                let id =
                    known.unwrap_or_else(|| self.begin_with(occurrence, IncidentKind::Unknown, Some(node.as_str())));
                return self.add_to_story(id, occurrence);
            }
            NodeNews::Apart => {
                let known = self.recent_of(&[NodeLost, ClusterSplit], at, AT_ONCE);
                let text = format!("{} and {node} lost each other", occurrence.source.node);
                let id = known.unwrap_or_else(|| self.begin_loss(occurrence, ClusterSplit, node, text));
                let absence = Absence { incident: id, since: at, phase: AbsencePhase::Alone };
                self.away.entry(occurrence.source.node.clone()).or_insert(absence);
                return self.add_to_story(id, occurrence);
            }
            NodeNews::Lost if absence.is_some_and(|absence| absence.phase == AbsencePhase::Gone) => return,
            NodeNews::Lost => {
                let absence = absence.or_else(|| self.unseen_since_start(occurrence, node));
                self.read_loss(occurrence, node, absence)
            }
            NodeNews::Shutdown if absence.is_some() => return,
            NodeNews::Shutdown => {
                let with_others = self
                    .recent_of(&[NodeShutdown], at, REACTION)
                    .filter(|id| self.away.values().any(|other| other.incident == *id));
                let after_services = self
                    .recent_of(&[IncidentKind::ConfigurationChanged], at, REACTION)
                    .filter(|id| self.has_open_downtime(*id));
                let incident = with_others
                    .or(after_services)
                    .unwrap_or_else(|| self.begin_with(occurrence, NodeShutdown, Some(node.as_str())));
                Absence { incident, since: at, phase: AbsencePhase::ShuttingDown }
            }
            NodeNews::Started => {
                let Some(absence) = absence.or_else(|| self.read_unnoticed_loss(occurrence, node)) else { return };
                self.alive.insert(node.clone(), at);
                Absence { phase: AbsencePhase::Alone, ..absence }
            }
            _ => {
                let absence = absence.or_else(|| self.unseen_since_start(occurrence, node));
                return self.read_fencing(occurrence, node, news, absence);
            }
        };
        self.set_away(node, absence, occurrence);
    }

    fn set_away(&mut self, node: &NodeName, absence: Absence, occurrence: &Occurrence) {
        if let Some(earlier) = self.away.insert(node.clone(), absence) {
            self.incidents[earlier.incident].redundancy = Redundancy::Unknown;
        }
        self.add_to_story(absence.incident, occurrence);
    }

    /// A node that a lone reporter has not seen since its own start went down at an unknown time.
    fn unseen_since_start(&mut self, occurrence: &Occurrence, node: &NodeName) -> Option<Absence> {
        let own = *self.away.get(&occurrence.source.node).filter(|own| own.phase == AbsencePhase::Alone)?;
        if self.away.contains_key(node) || self.token_before(occurrence.at).is_some() {
            return None;
        }
        let ran_longer = self.incidents[own.incident].story.iter().any(|sentence| sentence.source.node == *node);
        let text = format!("{node} went down while {} was away", occurrence.source.node);
        let incident = if ran_longer { self.begin_loss(occurrence, NodeLost, node, text) } else { own.incident };
        Some(Absence { incident, since: self.last_alive(node, own.since), phase: AbsencePhase::ToBeFenced })
    }

    /// When a node was last known to run.
    fn last_alive(&self, node: &NodeName, at: Stamp) -> Stamp {
        self.alive.get(node).copied().unwrap_or(at)
    }

    /// The loss of the token that has led to a new membership, and Corosync's timeout.
    fn token_before(&self, at: Stamp) -> Option<(&Occurrence, Option<Duration>)> {
        let lost = self.token_lost?;
        let OccurrenceKind::TokenLost(timeout) = lost.what else { return None };
        (at.since(lost.at) <= timeout.map_or(REACTION * 2, |timeout| timeout * 3 + AT_ONCE)).then_some((lost, timeout))
    }

    /// DRBD, or the node that is cut off, can notice a loss first: that is no incident of its own.
    fn begin_loss(&mut self, occurrence: &Occurrence, kind: IncidentKind, node: &NodeName, text: String) -> IncidentId {
        let cause = FirstCause { kind, subject: Some(Text::new(node.as_str())), text: Text::from(text) };
        let noticed = self.token_before(occurrence.at).map(|(lost, _)| lost.sentence());
        let began = noticed.as_ref().map_or(occurrence.at, |noticed| noticed.at);
        let known = self
            .recent_of(&[ClusterSplit, IncidentKind::Unknown], occurrence.at, AT_ONCE)
            .or_else(|| self.recent_of(&[ReplicationLost], began, REACTION));
        let id = known.unwrap_or_else(|| self.begin(began, cause.clone()));
        let incident = &mut self.incidents[id];
        (incident.cause, incident.began) = (cause, incident.began.min(began));
        if let Some(noticed) = noticed {
            incident.add_sentence(noticed, false);
        }
        id
    }

    fn read_loss(&mut self, occurrence: &Occurrence, node: &NodeName, absence: Option<Absence>) -> Absence {
        let at = occurrence.at;
        let by_token =
            self.token_before(at).and_then(|(lost, timeout)| Some(lost.earliest?.before(timeout? + TOKEN_MARGIN)));
        let absence = absence.unwrap_or_else(|| {
            let with_others = self
                .recent_of(&[NodeLost], at, AT_ONCE)
                .filter(|id| self.away.values().any(|other| other.incident == *id));
            let incident =
                with_others.unwrap_or_else(|| self.begin_loss(occurrence, NodeLost, node, format!("{node} was lost")));
            Absence {
                incident,
                since: by_token.unwrap_or_else(|| self.last_alive(node, at)),
                phase: AbsencePhase::Gone,
            }
        });
        // What a clean shutdown has not stopped is unmanaged, and runs on.
        if absence.phase != AbsencePhase::ShuttingDown || by_token.is_some() {
            let since = by_token.map_or(absence.since, |failed| failed.min(absence.since));
            self.uptime.lose_node(node, TimeRange::between(since, at), Stopped::Possibly);
        }
        Absence { phase: AbsencePhase::Gone, ..absence }
    }

    /// When all nodes lose their power, no log tells it.
    fn read_unnoticed_loss(&mut self, occurrence: &Occurrence, node: &NodeName) -> Option<Absence> {
        let at = occurrence.at;
        self.alive.get(node)?;
        let since = self.last_alive(node, at);
        let text = format!("{node} went down before this start, without a shutdown; its last records can be lost");
        let with_others = self.away.values().map(|other| other.incident).find(|id| self.incidents[*id].began > since);
        let incident = with_others.unwrap_or_else(|| self.begin_loss(occurrence, NodeLost, node, text));
        self.uptime.doubt_downtimes();
        if self.uptime.serves_on(node) {
            self.uptime.lose_node(node, TimeRange::between(since, at), Stopped::Surely);
        }
        Some(Absence { incident, since, phase: AbsencePhase::Gone })
    }

    fn read_fencing(&mut self, occurrence: &Occurrence, node: &NodeName, news: &NodeNews, absence: Option<Absence>) {
        let at = occurrence.at;
        let is_requested =
            matches!(news, NodeNews::FenceAsked { program } | NodeNews::Fenced { program, .. } if !is_daemon(program));
        let mut absence = absence.unwrap_or_else(|| {
            let (kind, known) = if is_requested {
                let kind = IncidentKind::FencedOnRequest;
                (kind, self.recent_of(&[ReplicationLost, kind], at, AT_ONCE))
            } else {
                let kind = IncidentKind::Fenced;
                (kind, self.recent_of(&[OperationFailed, ClusterSplit, NodeLost, kind], at, SLOW_REACTION))
            };
            let incident = known.unwrap_or_else(|| self.begin_with(occurrence, kind, Some(node.as_str())));
            // A node is also fenced because it was not seen since the start.
            let was_member =
                !matches!(news, NodeNews::Fenced { .. }) && self.incidents[incident].cause.kind != NodeLost;
            let since = occurrence.earliest.filter(|_| was_member).unwrap_or_else(|| self.last_alive(node, at));
            Absence { incident, since, phase: AbsencePhase::ToBeFenced }
        });
        match news {
            NodeNews::Fenced { is_done: true, .. } => {
                self.uptime.lose_node(node, TimeRange::between(absence.since, at), Stopped::Surely);
                absence.phase = AbsencePhase::Gone;
            }
            NodeNews::Fenced { .. } if absence.phase == AbsencePhase::ToBeFenced => {
                self.away.remove(node);
                return self.add_to_story(absence.incident, occurrence);
            }
            // The decision of the scheduler says the same.
            NodeNews::FenceAsked { .. } if !is_requested && self.away.contains_key(node) => return,
            _ => {}
        }
        self.set_away(node, absence, occurrence);
    }

    fn read_return(&mut self, occurrence: &Occurrence, node: &NodeName) {
        let has_left = |absence: &Absence| absence.phase != AbsencePhase::ToBeFenced;
        let Some(Absence { incident, .. }) = self.away.get(node).copied().filter(has_left) else { return };
        self.away.remove(node);
        // Corosync joins before Pacemaker starts: that start is no sign of another loss.
        if !self.uptime.serves_on(node) {
            self.alive.remove(node);
        }
        self.incidents[incident].redundancy = Redundancy::NodesBack(occurrence.at);
        self.resyncing = Some(incident);
        self.add_to_story(incident, occurrence);
        self.read_change(occurrence, IncidentKind::NodeJoined, Some(node.as_str()));
    }
}
