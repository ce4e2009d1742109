//! Follows what each incident has taken from the redundancy, for each volume and peer, until all of it is back.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::drbd_log::DrbdEvent;

use super::super::Sentence;
use super::super::occurrence::Occurrence;
use super::{DrbdRecord, LoggedVolume, is_same_host};
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// The volumes of a resource report within this time after it has connected.
const HANDSHAKE: Duration = Duration::from_secs(10);

/// The most deficits that are followed at once. An archive could name a million volumes.
const MOST_DEFICITS: usize = 2000;

/// The most incidents that one resync is charged to.
const MOST_WAITING: usize = 100;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum MissingPart {
    Connection,
    LocalCopy,
    PeerCopy,
    /// The blocks that a resync has yet to copy.
    Blocks,
}

/// Something that a node reports as missing.
struct Deficit {
    part: MissingPart,
    reporter: NodeName,
    volume: LoggedVolume,
    peer: Option<NodeName>,
    incidents: BTreeSet<usize>,
    /// When its resource last reached the peer.
    handshake: Option<Stamp>,
    ended: Option<Stamp>,
}

#[derive(Default)]
pub(crate) struct MissingCopies {
    deficits: Vec<Deficit>,
    resources: BTreeSet<Text>,
    minors: BTreeSet<u32>,
    /// For each incident and resource, the line with which its last deficit ended.
    returns: BTreeMap<usize, BTreeMap<Text, Sentence>>,
}

fn part_lost_by(event: DrbdEvent) -> Option<MissingPart> {
    match event {
        DrbdEvent::ConnectionLost | DrbdEvent::ConnectionClosed | DrbdEvent::SplitBrain | DrbdEvent::UnrelatedData => {
            Some(MissingPart::Connection)
        }
        DrbdEvent::CopyStale | DrbdEvent::DiskFailed => Some(MissingPart::LocalCopy),
        DrbdEvent::PeerCopyStale | DrbdEvent::PeerDiskGone => Some(MissingPart::PeerCopy),
        DrbdEvent::Resyncing
        | DrbdEvent::ResyncFailed
        | DrbdEvent::Congested
        | DrbdEvent::OutOfSync
        | DrbdEvent::SplitBrainSolvedByPolicy(_)
        | DrbdEvent::SplitBrainSolvedByOperator(_) => Some(MissingPart::Blocks),
        _ => None,
    }
}

impl Deficit {
    /// Whether a line is about the same two nodes, from either side.
    fn has_nodes_of(&self, record: &DrbdRecord, reporter: &NodeName) -> bool {
        if self.reporter == *reporter {
            self.peer.as_ref().is_none_or(|peer| record.can_have_peer(peer))
        } else {
            record.can_have_peer(&self.reporter) && self.peer.as_ref().is_none_or(|peer| is_same_host(peer, reporter))
        }
    }

    /// The lines of both sides count, because the log of one can end early.
    fn is_ended_by(&self, event: DrbdEvent, record: &DrbdRecord, reporter: &NodeName) -> bool {
        let is_own = self.reporter == *reporter;
        // With three nodes, a line about the local disk says too little about the other two.
        if record.peer.is_none() && self.peer.is_some() {
            return false;
        }
        match (event, self.part) {
            (DrbdEvent::Resynced | DrbdEvent::CopyCurrent, MissingPart::LocalCopy) if record.peer.is_none() => is_own,
            (DrbdEvent::Resynced, _)
            | (DrbdEvent::Resyncing | DrbdEvent::PeerCopyCurrent, MissingPart::Connection | MissingPart::PeerCopy)
            | (DrbdEvent::Replicating, MissingPart::Connection) => true,
            (DrbdEvent::PeerCopyCurrent | DrbdEvent::Resyncing, MissingPart::LocalCopy) => !is_own,
            _ => false,
        }
    }
}

impl MissingCopies {
    fn is_about(&self, deficit: &Deficit, occurrence: &Occurrence, record: &DrbdRecord) -> bool {
        let is_same_volume = deficit.volume.overlaps(&record.volume).unwrap_or_else(|| {
            let is_only_volume = self.resources.len() <= 1 && self.minors.len() <= 1;
            is_only_volume || deficit.handshake.is_some_and(|at| occurrence.at.since(at) <= HANDSHAKE)
        });
        is_same_volume && deficit.has_nodes_of(record, &occurrence.source.node)
    }

    /// The incidents that wait for the volume and the nodes of a line, or did until a moment ago.
    pub(crate) fn incidents_of(&self, occurrence: &Occurrence, record: &DrbdRecord) -> BTreeSet<usize> {
        let recent = self.deficits.iter().filter(|deficit| is_recent(deficit, occurrence.at));
        let related = recent.filter(|deficit| self.is_about(deficit, occurrence, record));
        related.flat_map(|deficit| deficit.incidents.iter().rev().take(MOST_WAITING).copied()).collect()
    }

    /// Applies a line. What it reports as missing is charged to `cause`; a resync also to all that wait for it.
    pub(crate) fn read(&mut self, occurrence: &Occurrence, record: &DrbdRecord, cause: Option<usize>) {
        self.resources.extend(record.volume.names_resource.then(|| record.volume.name.clone()));
        self.minors.extend(record.volume.minor);
        self.deficits.retain(|deficit| is_recent(deficit, occurrence.at));
        for event in &record.events {
            self.end_deficits(occurrence, record, *event);
        }
        for part in record.events.iter().copied().filter_map(part_lost_by) {
            let is_inherited = cause.is_none() && part != MissingPart::Connection || part == MissingPart::Blocks;
            let mut incidents = if is_inherited { self.incidents_of(occurrence, record) } else { BTreeSet::new() };
            incidents.extend(cause);
            self.add_deficit(&occurrence.source.node, record, part, incidents);
        }
    }

    fn end_deficits(&mut self, occurrence: &Occurrence, record: &DrbdRecord, event: DrbdEvent) {
        let mut deficits = core::mem::take(&mut self.deficits);
        for deficit in deficits.iter_mut().filter(|deficit| deficit.ended.is_none()) {
            if !self.is_about(deficit, occurrence, record) {
                continue;
            }
            if event == DrbdEvent::Handshake {
                deficit.handshake = Some(occurrence.at);
            } else if deficit.is_ended_by(event, record, &occurrence.source.node) {
                deficit.ended = Some(occurrence.at);
                for incident in &deficit.incidents {
                    let returns = self.returns.entry(*incident).or_default();
                    returns.insert(record.volume.name.clone(), occurrence.sentence());
                }
            }
        }
        self.deficits = deficits;
    }

    fn add_deficit(&mut self, reporter: &NodeName, record: &DrbdRecord, part: MissingPart, incidents: BTreeSet<usize>) {
        let known = self.deficits.iter_mut().filter(|known| known.ended.is_none()).find(|known| {
            known.part == part
                && known.reporter == *reporter
                && known.volume == record.volume
                && known.peer == record.peer
        });
        if let Some(known) = known {
            known.incidents.extend(incidents);
        } else if !incidents.is_empty() && self.deficits.len() < MOST_DEFICITS {
            self.deficits.push(Deficit {
                part,
                reporter: reporter.clone(),
                volume: record.volume.clone(),
                peer: record.peer.clone(),
                incidents,
                handshake: None,
                ended: None,
            });
        }
    }

    /// The incidents after which something is still missing.
    pub(crate) fn waiting(&self) -> BTreeSet<usize> {
        let open = self.deficits.iter().filter(|deficit| deficit.ended.is_none());
        open.flat_map(|deficit| deficit.incidents.iter().copied()).collect()
    }

    /// The other incidents, each with the lines that report the return of its resources.
    pub(crate) fn into_returns(self) -> impl Iterator<Item = (usize, Vec<Sentence>)> {
        let waiting = self.waiting();
        let complete = self.returns.into_iter().filter(move |(incident, _)| !waiting.contains(incident));
        complete.map(|(incident, returns)| (incident, returns.into_values().collect()))
    }
}

fn is_recent(deficit: &Deficit, at: Stamp) -> bool {
    deficit.ended.is_none_or(|ended| at.since(ended) <= HANDSHAKE)
}
