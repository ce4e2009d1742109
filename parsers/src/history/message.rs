//! The messages of Pacemaker (from 1.1.15), Corosync and DRBD that tell what happened.

use crate::drbd_log::{DrbdLine, drbd_line};
use crate::log::Entry;

/// An extended regular expression that matches each line in which [`message`] finds something.
pub const MESSAGE_PATTERN: &str = "Result of [a-z_]+ operation|Requesting local execution|state is now|Quorum lost|\
    Shutting down Pacemaker|Starting Pacemaker [0-9]|will be fenced|wants to fence|Operation '[a-z]+' |saving inputs in|\
    A processor failed|A new membership|conn[(] Connected|Resync done|Split-Brain detected|Local IO failed";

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
    let text = entry.text.split(" | ").next()?.trim_end();
    match entry.program {
        "pacemaker-controld" | "crmd" => controller(text),
        "pacemaker-fenced" | "stonith-ng" => fencer(text),
        "pacemaker-schedulerd" | "pengine" => scheduler(text),
        "pacemakerd" if text == "Shutting down Pacemaker" => Some(Message::Shutdown),
        "pacemakerd" => {
            text.strip_prefix("Starting Pacemaker ")?.starts_with(char::is_numeric).then_some(Message::Start)
        }
        "corosync" => corosync(text),
        "kernel" => kernel(text),
        _ => None,
    }
}

/// The word after a mark, without quotes and punctuation.
fn after<'a>(text: &'a str, mark: &str) -> Option<&'a str> {
    Some(text.split_once(mark)?.1.split(' ').next()?.trim_matches(['\'', ':', '(', ')', ',']))
}

fn controller(text: &str) -> Option<Message<'_>> {
    if text == "Quorum lost" {
        return Some(Message::QuorumLost);
    }
    if let Some((node, state)) = text.strip_prefix("Node ").and_then(|rest| rest.split_once(" state is now ")) {
        return match state {
            "lost" => Some(Message::Lost(node)),
            "member" => Some(Message::Member(node)),
            _ => None,
        };
    }
    let (resource, node) = (after(text, " operation for ")?, after(text, " on ")?);
    if let Some(task) = after(text, "Requesting local execution of ") {
        return Some(Message::Requested { task, resource, node });
    }
    let result = text.split_once(": ")?.1;
    // Up to 2.0.0: `7 (not running)`.
    let numbered = result.split_once(" (").filter(|(rc, _)| rc.parse::<u8>().is_ok());
    let result = numbered.map_or(result, |(_, words)| words.trim_end_matches(')'));
    Some(Message::Result { task: after(text, "Result of ")?, resource, node, result })
}

fn fencer(text: &str) -> Option<Message<'_>> {
    if let Some(action) = after(text, " wants to fence ") {
        return (action != "on")
            .then_some(Message::FenceAsked { target: after(text, ") ")?, client: after(text, "Client ")? });
    }
    after(text, "Operation ").filter(|action| matches!(*action, "reboot" | "off"))?;
    let target = after(text, " targeting ").or_else(|| after(text, " for host "))?;
    if let Some(device) = after(text, " using ").or_else(|| after(text, " with device ")) {
        let rc = after(text, " returned ").or_else(|| after(text, " returned: "));
        return Some(Message::FenceAgent { target, device, is_done: rc == Some("0") });
    }
    let (request, result) = text.split_once(": ")?;
    let delegate = after(request, " by ").or_else(|| after(request, " on ")).filter(|node| !node.starts_with('<'));
    Some(Message::Fenced { target, delegate, client: after(request, " for ")?, is_done: result.starts_with("OK") })
}

fn scheduler(text: &str) -> Option<Message<'_>> {
    if let Some(path) = after(text, "saving inputs in ") {
        return path.rsplit('/').next().map(Message::Saved);
    }
    let (subject, reason) = text.split_once(" will be fenced")?;
    Some(Message::WillBeFenced { target: subject.rsplit(' ').next()?, reason: reason.trim_start_matches([':', ' ']) })
}

fn corosync(text: &str) -> Option<Message<'_>> {
    if text.contains("A processor failed") {
        let timeout_ms = after(text, "token timed out ").and_then(|word| word.strip_suffix("ms")?.parse().ok());
        return Some(Message::TokenLost { timeout_ms });
    }
    after(text, "A new membership ").map(Message::Membership)
}

fn kernel(text: &str) -> Option<Message<'_>> {
    let line = drbd_line(text)?;
    let DrbdLine { name, rest } = line;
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
