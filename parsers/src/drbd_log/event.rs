//! The meaning of DRBD's state changes, and of the messages that report what no state shows.

use super::StateChange;

/// Something that has happened to a connection, a copy or the writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DrbdEvent {
    /// The connection has ended, and no one asked for that.
    ConnectionLost,
    /// One side has closed the connection.
    ConnectionClosed,
    /// DRBD 8 has reached the peer. The lines of its devices follow.
    Handshake,
    /// Writes are replicated, and no resync is needed.
    Replicating,
    /// The link is congested, so the Primary has stopped replicating.
    Congested,
    /// A resync is prepared, or runs.
    Resyncing,
    /// A resync is complete.
    Resynced,
    /// The resync that has just ended could not copy some blocks.
    ResyncFailed,
    /// The disk is being attached.
    Attaching,
    /// The local copy is no longer `UpToDate`.
    CopyStale,
    /// The local copy is `UpToDate`.
    CopyCurrent,
    /// The copy of the peer is no longer known to be `UpToDate`.
    PeerCopyStale,
    /// The copy of the peer is `UpToDate`.
    PeerCopyCurrent,
    /// The local disk has returned an error, or no answer.
    DiskFailed,
    /// The disk of the peer has failed, or was detached: DRBD 8 has the same states for both.
    PeerDiskGone,
    /// This node is Primary.
    Promoted,
    /// This node is Secondary.
    Demoted,
    /// The peer that is no longer connected was Primary.
    PrimaryGone,
    /// Writes wait.
    Frozen(FreezeReason),
    /// Writes continue.
    Resumed,
    /// This node has lost DRBD's own quorum.
    QuorumLost,
    /// Both copies have changed, and DRBD refuses to connect them.
    SplitBrain,
    /// A policy `after-sb-…` has discarded the changes of one copy.
    SplitBrainSolvedByPolicy(DiscardedCopy),
    /// An operator has discarded the changes of one copy.
    SplitBrainSolvedByOperator(DiscardedCopy),
    /// The copies have no common origin.
    UnrelatedData,
    /// An online verification has found blocks that differ.
    OutOfSync,
    /// A request has failed, because no good copy can be reached.
    NoData,
    /// `primary --force` has declared the local copy `UpToDate`.
    Forced,
}

/// Why writes wait.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FreezeReason {
    /// The peer must be fenced first.
    Fencing,
    /// The node has no quorum.
    Quorum,
    /// No good copy can be reached.
    NoData,
    /// `drbdadm suspend-io`.
    Operator,
    /// DRBD 8 logs no reason.
    Unknown,
}

/// The copy whose changes are lost after a split brain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DiscardedCopy {
    /// That of the node which logs the line.
    Local,
    /// That of its peer.
    Peer,
}

fn is_resync(state: &str) -> bool {
    state.contains("Sync") || state.starts_with("WFBitMap")
}

/// DRBD 8 has the states of the replication in the field of the connection.
fn is_connected(state: &str) -> bool {
    is_resync(state) || matches!(state, "Connected" | "VerifyS" | "VerifyT" | "Ahead" | "Behind")
}

pub(super) fn of_change(field: &str, StateChange { from, to }: StateChange<'_>) -> Option<DrbdEvent> {
    Some(match (field, from, to) {
        ("conn", _, "NetworkFailure" | "BrokenPipe" | "Timeout" | "ProtocolError") if is_connected(from) => {
            DrbdEvent::ConnectionLost
        }
        ("conn", _, "Disconnecting" | "TearDown") if is_connected(from) => DrbdEvent::ConnectionClosed,
        ("conn", _, "WFReportParams") => DrbdEvent::Handshake,
        ("conn", "WFReportParams", "Connected") | ("repl", "Off", "Established") => DrbdEvent::Replicating,
        ("conn" | "repl", _, "Ahead" | "Behind") => DrbdEvent::Congested,
        ("conn" | "repl", ..) if is_resync(to) => DrbdEvent::Resyncing,
        ("disk", _, "Attaching") => DrbdEvent::Attaching,
        ("disk" | "pdsk", "Inconsistent", "UpToDate") => DrbdEvent::Resynced,
        ("disk", _, "UpToDate") => DrbdEvent::CopyCurrent,
        ("disk", "UpToDate", _) => DrbdEvent::CopyStale,
        ("pdsk", _, "UpToDate") => DrbdEvent::PeerCopyCurrent,
        ("pdsk", "UpToDate" | "Inconsistent", "Failed" | "Diskless") => DrbdEvent::PeerDiskGone,
        ("pdsk", "UpToDate", _) | ("pdsk", _, "Inconsistent") => DrbdEvent::PeerCopyStale,
        ("role", _, "Primary") => DrbdEvent::Promoted,
        ("role", _, "Secondary") => DrbdEvent::Demoted,
        ("peer", "Primary", "Unknown") => DrbdEvent::PrimaryGone,
        ("susp" | "susp-io", _, "0" | "no") => DrbdEvent::Resumed,
        ("susp" | "susp-io", "0" | "no", _) => DrbdEvent::Frozen(freeze_reason(to)),
        ("quorum", _, "no") => DrbdEvent::QuorumLost,
        _ => return None,
    })
}

fn freeze_reason(reasons: &str) -> FreezeReason {
    match reasons.split(',').next() {
        Some("fencing") => FreezeReason::Fencing,
        Some("quorum") => FreezeReason::Quorum,
        Some("no-disk") => FreezeReason::NoData,
        Some("user") => FreezeReason::Operator,
        _ => FreezeReason::Unknown,
    }
}

/// The beginnings of messages.
const MESSAGES: [(&str, DrbdEvent); 8] = [
    ("Resync done", DrbdEvent::Resynced),
    // The state Failed proves nothing: with DRBD 8, each ordinary detach passes through it.
    ("Local IO failed", DrbdEvent::DiskFailed),
    ("Local backing device failed", DrbdEvent::DiskFailed),
    ("meta-data IO operation timed out", DrbdEvent::DiskFailed),
    ("Unrelated data", DrbdEvent::UnrelatedData),
    ("Online verify found", DrbdEvent::OutOfSync),
    ("IO ERROR: neither local nor remote", DrbdEvent::NoData),
    ("Forced to consider local data as UpToDate", DrbdEvent::Forced),
];

pub(super) fn of_message(message: &str) -> Option<DrbdEvent> {
    if message.split_once(' ').is_some_and(|(_, rest)| rest.starts_with("failed blocks")) {
        return Some(DrbdEvent::ResyncFailed);
    }
    let Some(outcome) = message.strip_prefix("Split-Brain detected") else {
        return MESSAGES.iter().find(|(start, _)| message.starts_with(start)).map(|(_, event)| *event);
    };
    let discarded = if outcome.contains("from peer node") { DiscardedCopy::Local } else { DiscardedCopy::Peer };
    Some(if outcome.contains("automatically") {
        DrbdEvent::SplitBrainSolvedByPolicy(discarded)
    } else if outcome.contains("manually") {
        DrbdEvent::SplitBrainSolvedByOperator(discarded)
    } else {
        DrbdEvent::SplitBrain
    })
}
