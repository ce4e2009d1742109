//! What DRBD has logged: its events in sentences, the [`copies`] that are missing, and the [`freezes`] of writes.

pub(super) mod copies;
pub(super) mod freezes;

use hatui_parsers::drbd_log::{DiscardedCopy, DrbdEvent, DrbdLine, FreezeReason};

use crate::model::{NodeName, Text};

/// One line of DRBD.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct DrbdRecord {
    pub(super) volume: LoggedVolume,
    pub(super) peer: Option<NodeName>,
    pub(super) events: Vec<DrbdEvent>,
}

/// A volume, or all volumes of a resource, as far as a line names it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct LoggedVolume {
    /// The resource, or else the device.
    pub(super) name: Text,
    names_resource: bool,
    number: Option<u32>,
    minor: Option<u32>,
}

impl LoggedVolume {
    /// `None`: unknown, because DRBD 8 names only the resource in some lines, and only the device in others.
    fn overlaps(&self, other: &Self) -> Option<bool> {
        if self.names_resource && other.names_resource {
            Some(self.name == other.name && self.number.zip(other.number).is_none_or(|(own, other)| own == other))
        } else {
            Some(self.minor? == other.minor?)
        }
    }
}

/// DRBD knows a node by its host name, which can have a domain that Pacemaker's name lacks.
pub(super) fn is_same_host(one: &NodeName, other: &NodeName) -> bool {
    one.as_str().split('.').zip(other.as_str().split('.')).all(|(one, other)| one.eq_ignore_ascii_case(other))
}

impl DrbdRecord {
    pub(super) fn of(line: DrbdLine<'_>) -> Self {
        let subject = line.subject();
        let volume = LoggedVolume {
            name: Text::new(line.name),
            names_resource: subject.resource.is_some(),
            number: subject.volume,
            minor: subject.minor,
        };
        Self { volume, peer: subject.peer.map(NodeName::new), events: line.events().collect() }
    }

    /// Whether this can be the peer of the line.
    pub(super) fn can_have_peer(&self, node: &NodeName) -> bool {
        self.peer.as_ref().is_none_or(|peer| is_same_host(peer, node))
    }

    /// The sentence for the first event that has one.
    pub(super) fn text(&self, reporter: &NodeName) -> String {
        let first = self.events.iter().find_map(|event| self.event_text(*event, reporter));
        first.unwrap_or_else(|| format!("{} changed its state on {reporter}", self.title()))
    }

    /// Most resources have only volume 0.
    fn title(&self) -> String {
        match self.volume.number {
            Some(number @ 1..) => format!("DRBD {}/{number}", self.volume.name),
            _ => format!("DRBD {}", self.volume.name),
        }
    }

    fn event_text(&self, event: DrbdEvent, reporter: &NodeName) -> Option<String> {
        let drbd = self.title();
        let peer = self.peer.as_ref().map_or_else(|| format!("the peer of {reporter}"), NodeName::to_string);
        Some(match event {
            DrbdEvent::ConnectionLost if self.peer.is_none() => format!("{drbd} lost its connection"),
            DrbdEvent::ConnectionLost => format!("{drbd} lost its connection to {peer}"),
            DrbdEvent::Congested => format!("{drbd} stopped replicating: the link is congested"),
            DrbdEvent::Resynced => format!("the resync of {drbd} ended"),
            DrbdEvent::ResyncFailed => format!("the resync of {drbd} ended with failed blocks"),
            DrbdEvent::Replicating | DrbdEvent::PeerCopyCurrent => format!("{drbd} replicates again"),
            DrbdEvent::CopyCurrent => format!("{drbd} is UpToDate again on {reporter}"),
            DrbdEvent::DiskFailed => format!("the disk of {drbd} failed on {reporter}"),
            DrbdEvent::PeerDiskGone => format!("the disk of {drbd} failed or was detached on {peer}"),
            DrbdEvent::Frozen(reason) => format!("{drbd} froze the writes on {reporter}{}", reason_text(reason)),
            DrbdEvent::Resumed => format!("{drbd} resumed the writes on {reporter}"),
            DrbdEvent::QuorumLost => format!("{drbd} lost its quorum on {reporter}"),
            DrbdEvent::SplitBrain => format!("DRBD found a split brain of {}", self.volume.name),
            DrbdEvent::SplitBrainSolvedByPolicy(discarded) | DrbdEvent::SplitBrainSolvedByOperator(discarded) => {
                let is_automatic = matches!(event, DrbdEvent::SplitBrainSolvedByPolicy(_));
                let how = if is_automatic { "automatically" } else { "by an operator" };
                let victim = if discarded == DiscardedCopy::Local { reporter.as_str() } else { &peer };
                format!("a split brain of {drbd} was resolved {how}: the changes on {victim} were discarded")
            }
            DrbdEvent::UnrelatedData => format!("{drbd} refused to connect: the copies have unrelated data"),
            DrbdEvent::OutOfSync => format!("the verification of {drbd} found blocks that differ"),
            DrbdEvent::NoData => format!("{drbd} returned I/O errors on {reporter}: no good copy was reachable"),
            DrbdEvent::Forced => format!("the copy of {drbd} on {reporter} was forced to be UpToDate"),
            DrbdEvent::ConnectionClosed
            | DrbdEvent::Handshake
            | DrbdEvent::Resyncing
            | DrbdEvent::Attaching
            | DrbdEvent::CopyStale
            | DrbdEvent::PeerCopyStale
            | DrbdEvent::Promoted
            | DrbdEvent::Demoted
            | DrbdEvent::PrimaryGone => return None,
        })
    }
}

fn reason_text(reason: FreezeReason) -> &'static str {
    match reason {
        FreezeReason::Fencing => " until its peer is fenced",
        FreezeReason::Quorum => ": no quorum",
        FreezeReason::NoData => ": no good copy was reachable",
        FreezeReason::Operator => " on request",
        FreezeReason::Unknown => "",
    }
}
