//! The released form of [`meaning`], which cannot gain a variant. hatui does not use it.

use super::meaning::{Meaning, meaning};
use crate::drbd_log::{DrbdLine, drbd_line};
use crate::log::Entry;

/// An extended regular expression that matches each line in which [`message`] finds something.
pub const MESSAGE_PATTERN: &str = "Result of [a-z_]+ operation|Requesting local execution|state is now|Quorum lost|\
    Shutting down Pacemaker|Starting Pacemaker [0-9]|will be fenced|wants to fence|Operation '[a-z]+' |saving inputs in|\
    A processor failed|A new membership|conn[(] Connected|Resync done|Split-Brain detected|Local IO failed|\
    Operation [a-z]+ of |assumed complete|is now (lost|member)|Calculated Transition|PEngine Input stored|Stable membership";

/// The meaning of a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(missing_docs, reason = "the fields are the words of the message")]
pub enum Message<'a> {
    /// An operation begins.
    Requested { task: &'a str, resource: &'a str, node: &'a str },
    /// An operation has ended.
    Result { task: &'a str, resource: &'a str, node: &'a str, result: &'a str },
    /// A node has left the membership.
    Lost(&'a str),
    /// A node has joined it.
    Member(&'a str),
    /// This node has lost quorum.
    QuorumLost,
    /// Pacemaker is asked to stop.
    Shutdown,
    /// Pacemaker starts.
    Start,
    /// The scheduler has decided to fence.
    WillBeFenced { target: &'a str, reason: &'a str },
    /// A program asks the fencer.
    FenceAsked { target: &'a str, client: &'a str },
    /// A fence agent has ended.
    FenceAgent { target: &'a str, device: &'a str, is_done: bool },
    /// A fencing has ended.
    Fenced { target: &'a str, delegate: Option<&'a str>, client: &'a str, is_done: bool },
    /// The scheduler has saved its input under this file name.
    Saved(&'a str),
    /// Corosync misses the token. Versions before 3.1 do not print the timeout.
    TokenLost { timeout_ms: Option<u32> },
    /// Corosync has formed the membership with this id.
    Membership(&'a str),
    /// This DRBD resource has lost its connection, and no one asked for it.
    ReplicationLost(&'a str),
    /// It has refused to connect because of a split brain.
    SplitBrain(&'a str),
    /// Its disk has failed.
    DiskFailed(&'a str),
    /// Its resync is complete.
    Resynced(&'a str),
}

/// The meaning of a log entry; `None`: it tells nothing of this kind.
pub fn message<'a>(entry: &Entry<'a>) -> Option<Message<'a>> {
    if entry.program == "kernel" {
        return kernel(entry.text);
    }
    Some(match meaning(entry)? {
        Meaning::Requested { task, resource, node } => Message::Requested { task, resource, node },
        Meaning::Result { task, resource, node, result } => Message::Result { task, resource, node, result },
        Meaning::Lost(node) => Message::Lost(node),
        Meaning::Member(node) => Message::Member(node),
        Meaning::QuorumLost if entry.text.contains("Quorum lost") => Message::QuorumLost,
        Meaning::Shutdown => Message::Shutdown,
        Meaning::Start => Message::Start,
        Meaning::WillBeFenced { target, reason } => Message::WillBeFenced { target, reason },
        Meaning::FenceAsked { target, client } => Message::FenceAsked { target, client },
        Meaning::FenceAgent { target, device, failure } => {
            Message::FenceAgent { target, device, is_done: failure.is_none() }
        }
        Meaning::Fenced { target, delegate, client, failure } => {
            Message::Fenced { target, delegate, client, is_done: failure.is_none() }
        }
        Meaning::Saved { file, .. } => Message::Saved(file),
        Meaning::TokenLost { timeout_ms } => Message::TokenLost { timeout_ms },
        Meaning::Membership { id, .. } => Message::Membership(id),
        _ => return None,
    })
}

fn kernel(text: &str) -> Option<Message<'_>> {
    let line = drbd_line(text)?;
    let DrbdLine { name, rest, .. } = line;
    let next_state = line.change("conn").filter(|change| change.from == "Connected").map(|change| change.to);
    if matches!(next_state, Some("NetworkFailure" | "BrokenPipe" | "Timeout" | "ProtocolError")) {
        Some(Message::ReplicationLost(name))
    } else if rest.contains("Split-Brain detected but unresolved") {
        Some(Message::SplitBrain(name))
    } else if rest.contains("Resync done") {
        Some(Message::Resynced(name))
    } else {
        // With DRBD 8.4, each ordinary detach passes through the disk state Failed.
        rest.contains("Local IO failed").then_some(Message::DiskFailed(name))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_have_their_meaning() {
        let result = |result| Some(Message::Result { task: "monitor", resource: "db", node: "a", result });
        for (line, meaning) in [
            ("crmd[1]: notice: Result of monitor operation for db on a: 7 (not running)", result("not running")),
            (
                "pacemaker-controld[1]: notice: Result of monitor operation for db on a: error (a: b)",
                result("error (a: b)"),
            ),
            ("pacemaker-fenced[1]: notice: Client x.1 wants to fence (on) b using any device", None),
            (
                "pacemaker-fenced[1]: error: Operation 'off' targeting b for x.1@a: Error occurred (No fence device)",
                Some(Message::Fenced { target: "b", delegate: None, client: "x.1@a", is_done: false }),
            ),
            ("pacemaker-attrd[1]: notice: Node b state is now lost", None),
            (
                "corosync[1]:   [TOTEM ] A processor failed, forming new configuration.",
                Some(Message::TokenLost { timeout_ms: None }),
            ),
            (
                "kernel: drbd r0 b: conn( Connected -> NetworkFailure ) peer( Primary -> Unknown )",
                Some(Message::ReplicationLost("r0")),
            ),
            ("kernel: drbd r0 b: conn( Connected -> TearDown )", None),
            (
                "kernel: block drbd0: Split-Brain detected but unresolved, dropping connection!",
                Some(Message::SplitBrain("drbd0")),
            ),
            ("kernel: drbd r0/0 drbd0: Local IO failed in __req_mod. Detaching...", Some(Message::DiskFailed("r0"))),
            ("kernel: block drbd0: disk( UpToDate -> Failed )", None),
        ] {
            let line = format!("Dec 27 04:40:17 a {line}");
            assert_eq!(message(&crate::log::file(&line)[0]), meaning, "{line}");
        }
    }
}
