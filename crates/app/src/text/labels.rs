//! States of Pacemaker, Corosync and DRBD: a short explanation and a tone for each.

use std::collections::BTreeSet;

use super::Tone;
use super::clock::{span, time};
use crate::model::claim::Verdict;
use crate::model::cluster::findings::Severity;
use crate::model::tools::logs::LogLevel;
use crate::model::units::format_seconds;
use crate::model::{
    ConnectionState, DiskState, DrbdRole, Equality, Feed, Freshness, LeftoverKind, LinkState, NodeConnection, NodeName,
    NodeState, ReplicaSet, Replication, Role, Score, View, VolumeCopy,
};
use crate::wire::Stamp;

/// `yes`, `no` or `unknown`.
pub fn yes_no(flag: Option<bool>) -> &'static str {
    match flag {
        Some(true) => "yes",
        Some(false) => "no",
        None => "unknown",
    }
}

pub fn verdict_tone(verdict: Verdict) -> Tone {
    match verdict {
        Verdict::Healthy => Tone::Good,
        Verdict::Degraded | Verdict::Unknown => Tone::Warn,
        Verdict::Critical => Tone::Bad,
    }
}

/// A value, or `unknown`.
pub fn or_unknown(value: Option<impl ToString>) -> String {
    value.map_or_else(|| "unknown".to_owned(), |value| value.to_string())
}

/// The word for a state, with its tone; `unknown` where it is not reported.
pub fn state<T>(state: Option<&T>, tone: fn(&T) -> Tone, word: fn(&T) -> &str) -> (Tone, String) {
    state.map_or((Tone::Dim, "unknown".to_owned()), |state| (tone(state), word(state).to_owned()))
}

/// The tone of a finding or event.
pub fn severity_tone(severity: Severity) -> Tone {
    match severity {
        Severity::Info => Tone::Plain,
        Severity::Warning => Tone::Warn,
        Severity::Critical => Tone::Bad,
    }
}

/// The tone of a log line.
pub fn log_tone(level: LogLevel) -> Tone {
    match level {
        LogLevel::Info | LogLevel::Notice => Tone::Plain,
        LogLevel::Warning => Tone::Warn,
        LogLevel::Error | LogLevel::Critical => Tone::Bad,
    }
}

/// The tone of a node's state.
pub fn node_tone(state: NodeState) -> Tone {
    match state {
        NodeState::Online => Tone::Good,
        NodeState::UncleanOnline | NodeState::UncleanPending | NodeState::UncleanOffline | NodeState::Offline => {
            Tone::Bad
        }
        NodeState::Unknown => Tone::Dim,
        _ => Tone::Warn,
    }
}

/// Explains the state of a node.
pub(crate) fn explain_node(state: NodeState) -> &'static str {
    match state {
        NodeState::UncleanOnline => "online, but must be fenced before its resources are recovered",
        NodeState::UncleanPending => "joining, but must be fenced before its resources are recovered",
        NodeState::UncleanOffline => "lost; must be fenced before its resources are recovered",
        NodeState::Pending => "Corosync is up, Pacemaker has not joined the cluster",
        NodeState::StandbyOnFail => "runs no resources: an operation with on-fail=standby failed here",
        NodeState::Standby => "runs no resources",
        NodeState::OfflineStandby => "offline; will run no resources when it is back",
        NodeState::Maintenance => "its resources are unmanaged: not started, stopped or monitored",
        NodeState::OfflineMaintenance => "offline; its resources will be unmanaged when it is back",
        NodeState::Online => "can run resources",
        NodeState::Offline => "offline; its resources can run elsewhere",
        NodeState::Unknown => "state not reported by any node",
    }
}

/// The tone of a resource's role; usual roles are plain.
pub(crate) fn role_tone(role: &Role) -> Tone {
    match role {
        Role::Promoted => Tone::Accent,
        Role::Started | Role::Unpromoted => Tone::Plain,
        Role::Stopped | Role::Unknown | Role::Other(_) => Tone::Dim,
        _ => Tone::Warn,
    }
}

/// The tone of a DRBD role.
pub fn drbd_role_tone(role: &DrbdRole) -> Tone {
    match role {
        DrbdRole::Primary => Tone::Accent,
        DrbdRole::Secondary => Tone::Plain,
        DrbdRole::Unknown | DrbdRole::Other(_) => Tone::Dim,
    }
}

/// The disk state of a copy, with its tone. Without a connection, `UpToDate` does not mean that it is the newest copy.
pub fn copy_state(replica: &ReplicaSet, copy: &VolumeCopy) -> (Tone, String) {
    let tone = match &copy.disk {
        Some(DiskState::UpToDate) if !replica.may_be_old(&copy.node) => Tone::Good,
        Some(DiskState::Diskless) if copy.client => Tone::Dim,
        Some(DiskState::Diskless | DiskState::Failed) => Tone::Bad,
        Some(DiskState::DUnknown) | None => Tone::Dim,
        Some(_) => Tone::Warn,
    };
    (tone, copy.disk.as_ref().map_or("unknown", DiskState::word).to_owned())
}

/// Explains a DRBD disk state.
pub(crate) fn explain_disk(disk: &DiskState) -> &'static str {
    match disk {
        DiskState::Diskless => "no local disk: reads and writes go to the peer, if connected",
        DiskState::Attaching => "attaching the local disk",
        DiskState::Detaching => "detaching the local disk",
        DiskState::Failed => "I/O error on the local disk; detaching it",
        DiskState::Negotiating => "comparing its data with the peer",
        DiskState::Inconsistent => "not usable without the peer until the resync is done",
        DiskState::Outdated => "complete, but older than the peer; not used until resynced",
        DiskState::DUnknown => "unknown: no connection to this node",
        DiskState::Consistent => "complete; UpToDate or Outdated is decided once connected",
        DiskState::UpToDate => "current data",
        DiskState::Other(_) => UNKNOWN_STATE,
    }
}

/// The explanation of a DRBD state that hatui does not recognize; the state itself is shown as DRBD writes it.
const UNKNOWN_STATE: &str = "a DRBD state unknown to hatui";

/// The tone of a DRBD connection state.
pub fn connection_tone(state: &ConnectionState) -> Tone {
    match state {
        ConnectionState::Connected => Tone::Good,
        ConnectionState::StandAlone => Tone::Bad,
        _ => Tone::Warn,
    }
}

/// Explains a DRBD connection state.
pub(crate) fn explain_connection(state: &ConnectionState) -> &'static str {
    match state {
        ConnectionState::StandAlone => "will not reconnect by itself (after a split brain or a manual disconnect)",
        ConnectionState::Disconnecting => "disconnecting",
        ConnectionState::Unconnected => "about to reconnect",
        ConnectionState::Timeout => "no answer from the peer in time",
        ConnectionState::BrokenPipe => "connection to the peer broke",
        ConnectionState::NetworkFailure => "network to the peer failed",
        ConnectionState::ProtocolError => "invalid data from the peer: compare the DRBD versions",
        ConnectionState::TearDown => "the peer is closing the connection",
        ConnectionState::Connecting => "trying to reach the peer",
        ConnectionState::Connected => "writes go to both nodes",
        ConnectionState::Other(_) => UNKNOWN_STATE,
    }
}

/// Explains a DRBD replication state.
pub(crate) fn explain_replication(state: &Replication) -> &'static str {
    match state {
        Replication::Off => "not connected, not replicating",
        Replication::Established => "writes go to both nodes",
        Replication::StartingSyncS | Replication::StartingSyncT => "full resync starting",
        Replication::WFBitMapS | Replication::WFBitMapT => "exchanging the list of changed blocks",
        Replication::WFSyncUUID => "resync about to start",
        Replication::SyncSource => "resync running, this node sends",
        Replication::SyncTarget => "resync running, this node receives; not usable without the peer until done",
        Replication::VerifyS | Replication::VerifyT => "online verify running; no data is changed",
        Replication::PausedSyncS | Replication::PausedSyncT => "resync paused",
        Replication::Ahead => "network too slow: the peer falls behind, a resync follows",
        Replication::Behind => "behind the peer; a resync follows",
        Replication::Other(_) => UNKNOWN_STATE,
    }
}

/// Describes unequal copies of a DRBD resource, with the duration: `ha-node-2 behind for 12 min`; `None`: they are equal.
pub fn divergence(replica: &ReplicaSet, now: Stamp) -> Option<String> {
    let since = match replica.equality() {
        Equality::Equal => return None,
        Equality::Until(at) => format!(" for {}", format_seconds(now.since(at).as_secs())),
        Equality::NotSeen => String::new(),
    };
    let old = |copy: &VolumeCopy| matches!(copy.disk, Some(DiskState::Inconsistent | DiskState::Outdated));
    let differ = replica
        .volumes
        .iter()
        .any(|volume| volume.out_of_sync_kib.is_some_and(|kib| kib > 0) || volume.copies.iter().any(old));
    let copies = || replica.volumes.iter().flat_map(|volume| &volume.copies).filter(|copy| !copy.client);
    let behind: BTreeSet<&NodeName> = copies().filter(|copy| !copy.is_good()).map(|copy| &copy.node).collect();
    let has_source = copies().any(VolumeCopy::is_good) && replica.split().is_none();
    Some(match behind.first() {
        _ if !differ => format!("not replicated{since}"),
        Some(node) if has_source && behind.len() == 1 => format!("{node} behind{since}"),
        Some(_) if has_source => format!("{} copies behind{since}", behind.len()),
        _ => format!("copies differ{since}"),
    })
}

/// The tone of a link's state.
pub fn link_tone(state: &LinkState) -> Tone {
    match state {
        LinkState::Connected => Tone::Good,
        LinkState::Disconnected => Tone::Bad,
        LinkState::Other(_) => Tone::Warn,
    }
}

/// The tone of a freshness.
pub(crate) fn freshness_tone(freshness: Freshness) -> Tone {
    match freshness {
        Freshness::Live => Tone::Good,
        Freshness::Late => Tone::Warn,
        Freshness::Silent => Tone::Bad,
        Freshness::Never => Tone::Dim,
    }
}

/// The age of data: `last update 0.4 s ago`, `no data for 12 s`.
fn age(freshness: Freshness, last_update: Stamp, now: Stamp) -> String {
    let span = span(now.since(last_update));
    if freshness > Freshness::Late { format!("no data for {span}") } else { format!("last update {span} ago") }
}

/// The age of the data of one feed of a node, unless it is live.
pub(crate) fn feed_age(view: &View, feed: Feed, now: Stamp) -> (Tone, String) {
    let fresh = view.feed_freshness(feed, now);
    match view.last_answer(feed) {
        Some(_) if fresh == Freshness::Live => (Tone::Dim, "live".to_owned()),
        Some(last_update) => (freshness_tone(fresh), age(fresh, last_update, now)),
        None => (freshness_tone(fresh), "no data yet".to_owned()),
    }
}

/// The connection to a node in one line, and a fix if there is a problem.
pub fn node_connection(connection: &NodeConnection, now: Stamp, utc_offset_s: i32) -> (Tone, String, Option<String>) {
    match connection {
        NodeConnection::NotMonitored => {
            let fix = "add it with --node, or in clusters.toml";
            (Tone::Dim, "not monitored".to_owned(), Some(fix.to_owned()))
        }
        NodeConnection::ModelOnly => (Tone::Dim, "remote or guest node: status from the other nodes".to_owned(), None),
        NodeConnection::Connecting(since) => (Tone::Dim, format!("connecting for {}", span(now.since(*since))), None),
        NodeConnection::Connected(fresh, last_update) => {
            let fix = (*fresh == Freshness::Silent).then(|| "check if the node is down or overloaded".to_owned());
            (freshness_tone(*fresh), age(*fresh, *last_update, now), fix)
        }
        NodeConnection::Refused(error) => {
            let text = format!("{}: {}", error.word(), error.cause);
            (Tone::Bad, text, (!error.hint.is_empty()).then(|| error.hint.to_string()))
        }
        NodeConnection::Lost { trouble: error, last_update, retry_at } => {
            let last_update = last_update.map_or_else(
                || "no data yet".to_owned(),
                |last_update| {
                    format!("last update {} ago, at {}", span(now.since(last_update)), time(last_update, utc_offset_s))
                },
            );
            let next =
                if *retry_at > now { format!("retry in {}", span(retry_at.since(now))) } else { "retrying".to_owned() };
            let text = format!("{}: {}; {last_update}; {next}", error.kind.word(), error.cause);
            (Tone::Bad, text, (!error.hint.is_empty()).then(|| error.hint.to_string()))
        }
    }
}

/// A score as Pacemaker writes it; a constraint without one has a rule.
pub(crate) fn score(score: Option<Score>) -> String {
    score.map_or_else(|| "by rule or unknown".to_owned(), |score| score.to_string())
}

/// The origin of a left-over constraint.
pub(crate) fn left_over(left: LeftoverKind) -> &'static str {
    match left {
        LeftoverKind::Ban => "left over from a move or ban",
        LeftoverKind::Prefer => "left over from a move",
        LeftoverKind::Lease => "temporary constraint of a hatui move",
        LeftoverKind::DrbdHandler => "set by DRBD's fence-peer handler until the peer is UpToDate",
    }
}

/// Explains a flag of votequorum; `None`: unknown to hatui.
pub(crate) fn explain_quorum_flag(flag: &str) -> Option<&'static str> {
    Some(match flag {
        "2Node" => "one of two votes is enough; fencing decides which node survives",
        "Quorate" => "this partition has quorum",
        "WaitForAll" => "after a start, no quorum until all nodes were online once",
        "LastManStanding" => "expected votes are reduced when nodes are lost",
        "AutoTieBreaker" => {
            "in an even split, the partition with the tie-breaker node (default: lowest ID) keeps quorum"
        }
        "AllowDownscale" => "expected votes are reduced when nodes shut down cleanly",
        "Qdevice" => "a quorum device has votes",
        _ => return None,
    })
}
