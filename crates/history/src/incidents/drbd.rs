//! Gives each line of DRBD its incident, and each incident its frozen writes and the return of its redundancy.

use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::drbd_log::DrbdEvent;

use super::super::occurrence::Occurrence;
use super::super::replication::copies::MissingCopies;
use super::super::replication::freezes::{Freeze, Freezes};
use super::super::replication::{DrbdRecord, is_same_host};
use super::super::story::IncidentKind::{
    self, ClusterSplit, DiskFailed, DrbdFault, ReplicationLost, SplitBrain, WritesFrozen,
};
use super::super::story::Redundancy;
use super::{AT_ONCE, IncidentId, Narrator, REACTION, SLOW_REACTION};
use crate::model::NodeName;

#[derive(Default)]
pub(super) struct Replication {
    copies: MissingCopies,
    freezes: Freezes,
    /// The incident from which each node has last returned.
    returned: BTreeMap<NodeName, IncidentId>,
}

impl Replication {
    pub(super) fn node_returned(&mut self, node: &NodeName, incident: IncidentId) {
        self.returned.insert(node.clone(), incident);
    }
}

/// The kind of incident that an event begins, if it belongs to no other. DRBD's quorum is also lost by each orderly stop.
fn fault_of(event: DrbdEvent) -> Option<IncidentKind> {
    match event {
        DrbdEvent::ConnectionLost | DrbdEvent::Congested => Some(ReplicationLost),
        DrbdEvent::SplitBrain | DrbdEvent::SplitBrainSolvedByPolicy(_) | DrbdEvent::SplitBrainSolvedByOperator(_) => {
            Some(SplitBrain)
        }
        DrbdEvent::DiskFailed | DrbdEvent::PeerDiskGone => Some(DiskFailed),
        DrbdEvent::UnrelatedData | DrbdEvent::OutOfSync | DrbdEvent::NoData | DrbdEvent::ResyncFailed => {
            Some(DrbdFault)
        }
        _ => None,
    }
}

fn involves(occurrence: &Occurrence, record: &DrbdRecord, node: &NodeName) -> bool {
    is_same_host(&occurrence.source.node, node) || record.can_have_peer(node)
}

impl Narrator<'_> {
    pub(super) fn read_drbd(&mut self, occurrence: &Occurrence, record: &DrbdRecord) {
        let incident = match record.events.iter().copied().find_map(fault_of) {
            Some(kind) => Some(self.read_drbd_fault(occurrence, record, kind)),
            None => self.read_drbd_change(occurrence, record),
        };
        self.replication.copies.read(occurrence, record, incident);
        self.replication.freezes.read(occurrence, record, incident, &self.uptime);
    }

    fn read_drbd_fault(&mut self, occurrence: &Occurrence, record: &DrbdRecord, kind: IncidentKind) -> IncidentId {
        let at = occurrence.at;
        let waiting = self.replication.copies.incidents_of(occurrence, record);
        let unrepaired = waiting.iter().copied().rfind(|id| self.incidents[*id].cause.kind == kind);
        let known = match kind {
            ReplicationLost => {
                self.incident_of_absence(at).or_else(|| self.recent_of(&[kind, ClusterSplit], at, REACTION))
            }
            DrbdFault if matches!(record.events[..], [DrbdEvent::NoData | DrbdEvent::ResyncFailed]) => {
                waiting.last().copied().or_else(|| self.recent_of(&[kind], at, SLOW_REACTION))
            }
            // The failure of the second disk is an incident of its own.
            DiskFailed => self.recent_of(&[kind], at, REACTION),
            _ => unrepaired.or_else(|| self.recent_of(&[kind], at, AT_ONCE)),
        };
        let id = known.unwrap_or_else(|| self.begin_with(occurrence, kind, Some(&record.volume.name)));
        let incident = &mut self.incidents[id];
        // The peer can log the loss of a disk first, but only its own node knows the reason.
        if record.events.contains(&DrbdEvent::DiskFailed)
            && incident.story.len() == 1
            && at.since(incident.began) < AT_ONCE
        {
            incident.cause.statement = occurrence.sentence().text;
        }
        self.add_to_story(id, occurrence);
        id
    }

    /// A change that is no fault belongs to the absence of one of its nodes, or to the return from it.
    fn read_drbd_change(&mut self, occurrence: &Occurrence, record: &DrbdRecord) -> Option<IncidentId> {
        let away = self.away.iter().map(|(node, absence)| (node, absence.incident));
        let returned = self.replication.returned.iter().map(|(node, id)| (node, *id));
        let is_catching_up = record.events.contains(&DrbdEvent::Resyncing);
        let of_nodes =
            away.chain(returned.filter(|_| is_catching_up)).filter(|(node, _)| involves(occurrence, record, node));
        let incident = of_nodes
            .map(|(_, id)| id)
            .filter(|id| occurrence.at.since(self.incidents[*id].ended()) <= SLOW_REACTION)
            .max();
        let notable = [DrbdEvent::Forced, DrbdEvent::QuorumLost];
        if record.events.iter().any(|event| notable.contains(event)) {
            let waiting = self.replication.copies.incidents_of(occurrence, record).last().copied();
            let known = incident.or(waiting).or_else(|| self.recent_of(&[ReplicationLost], occurrence.at, AT_ONCE));
            if let Some(id) = known.filter(|id| self.incidents[*id].cause.kind != IncidentKind::NodeShutdown) {
                self.incidents[id].add_sentence(occurrence.sentence(), false);
            }
        }
        incident
    }

    pub(super) fn finish_replication(&mut self) {
        let Replication { copies, freezes, .. } = core::mem::take(&mut self.replication);
        for freeze in freezes.all.iter().filter(|freeze| freeze.is_noticeable()) {
            self.add_freeze(freeze);
        }
        for id in copies.waiting() {
            self.incidents[id].redundancy = Redundancy::Unknown;
        }
        let absences: BTreeSet<_> = self.away.values().map(|absence| absence.incident).collect();
        for (id, returns) in copies.into_returns().filter(|(id, _)| !absences.contains(id)) {
            let incident = &mut self.incidents[id];
            let nodes_back = if let Redundancy::NodesBack(at) = incident.redundancy { Some(at) } else { None };
            let back = returns.iter().map(|sentence| sentence.at).chain(nodes_back).max();
            incident.redundancy = back.map_or(incident.redundancy, Redundancy::Back);
            incident.story.extend(returns);
        }
    }

    fn add_freeze(&mut self, freeze: &Freeze) {
        let id =
            freeze.incident.unwrap_or_else(|| self.begin_with(&freeze.began, WritesFrozen, Some(&freeze.volume.name)));
        let incident = &mut self.incidents[id];
        incident.began = incident.began.min(freeze.began.at);
        incident.story.extend([&freeze.began].into_iter().chain(&freeze.resumed).map(Occurrence::sentence));
        for frozen in freeze.interruptions(self.timeline, &self.uptime.downtimes) {
            // A service with several DRBD resources waits for all of them at once.
            let twin = incident.downtimes.iter_mut().find(|known| {
                known.is_frozen() && known.service == frozen.service && known.span().overlaps(frozen.span())
            });
            match twin {
                Some(twin) if twin.span().length() < frozen.span().length() => *twin = frozen,
                Some(_) => {}
                None => incident.downtimes.push(frozen),
            }
        }
    }
}
