//! The lines of a log that tell something.

use core::time::Duration;
use std::collections::BTreeMap;

use hatui_parsers::history::{Message, message};
use hatui_parsers::log::{self, When};

use super::occurrence::{
    AgentCall, CallResult, DrbdNews, NodeNews, Occurrence, OccurrenceKind, RecordName, end_of_second, program_of,
};
use crate::model::{NodeName, Text};
use crate::observe::cleaned_text;
use crate::wire::Stamp;

#[derive(Debug, Default)]
pub(super) struct RecordedLog {
    /// The first line, which tells how far back the log goes, and those with a meaning.
    pub(super) lines: Vec<String>,
}

/// A line with its time.
#[derive(Debug, Clone, Copy)]
pub(super) struct DatedLine<'a, Time> {
    pub(super) at: Time,
    pub(super) message: Option<Message<'a>>,
}

impl RecordedLog {
    /// Returns whether the line is kept.
    pub(super) fn add(&mut self, line: &str) -> bool {
        let is_kept = log::file(line).first().is_some_and(|entry| self.lines.is_empty() || message(entry).is_some());
        if is_kept {
            self.lines.push(line.to_owned());
        }
        is_kept
    }

    pub(super) fn entries(&self) -> impl DoubleEndedIterator<Item = DatedLine<'_, When>> {
        self.lines.iter().filter_map(|line| {
            let entry = log::file(line).pop()?;
            let exact = line.split(' ').next()?.parse().ok().and_then(super::period::stamp);
            Some(DatedLine { at: exact.map_or(entry.when, |at| When::Epoch(at.micros())), message: message(&entry) })
        })
    }
}

/// What the lines of one log tell.
pub(super) fn occurrences(lines: &[DatedLine<'_, Stamp>], source: &RecordName) -> Vec<Occurrence> {
    let has_fractions = lines.iter().any(|line| line.at.micros() % 1_000_000 != 0);
    let mut requests = BTreeMap::new();
    let occurrences = lines.iter().filter_map(|line| {
        let earliest = match line.message? {
            Message::Requested { task, resource, node } => {
                requests.insert([task, resource, node], line.at);
                return None;
            }
            // A monitor finds what has failed at some time before.
            Message::Result { task, resource, node, .. } => {
                requests.remove(&[task, resource, node]).filter(|_| task != "monitor")
            }
            _ => Some(line.at),
        };
        let at = if has_fractions { line.at } else { end_of_second(line.at) };
        Some(Occurrence { at, earliest, what: kind_of(line.message?, &source.node)?, source: source.clone() })
    });
    occurrences.collect()
}

fn kind_of(message: Message<'_>, reporter: &NodeName) -> Option<OccurrenceKind> {
    let about = |node: &str, news| OccurrenceKind::Node(NodeName::new(node), news);
    let own = reporter.as_str();
    Some(match message {
        Message::Result { task, resource, node, result } => {
            OccurrenceKind::Operation(AgentCall::new(task, resource, node, call_result(result)?)?)
        }
        Message::Lost(node) if node != own => about(node, NodeNews::Lost),
        Message::Member(node) if node != own => about(node, NodeNews::Joined),
        Message::QuorumLost => about(own, NodeNews::QuorumLost),
        Message::Shutdown => about(own, NodeNews::Shutdown),
        Message::Start => about(own, NodeNews::Started),
        Message::WillBeFenced { target, reason } => {
            about(target, NodeNews::WillBeFenced { reason: cleaned_text(reason) })
        }
        Message::FenceAsked { target, client } => about(target, NodeNews::FenceAsked { program: program_of(client) }),
        Message::FenceAgent { target, device, is_done } => {
            about(target, NodeNews::FenceAgent { device: Text::new(device), is_done })
        }
        Message::Fenced { target, delegate, client, is_done } => {
            OccurrenceKind::fenced(target, delegate, client, is_done)
        }
        Message::TokenLost { timeout_ms } => {
            OccurrenceKind::TokenLost(timeout_ms.map(|ms| Duration::from_millis(ms.into())))
        }
        Message::ReplicationLost(name) => OccurrenceKind::Drbd(Text::new(name), DrbdNews::Disconnected),
        Message::SplitBrain(name) => OccurrenceKind::Drbd(Text::new(name), DrbdNews::SplitBrain),
        Message::DiskFailed(name) => OccurrenceKind::Drbd(Text::new(name), DrbdNews::DiskFailed),
        Message::Resynced(name) => OccurrenceKind::Drbd(Text::new(name), DrbdNews::Resynced),
        Message::Requested { .. }
        | Message::Saved(_)
        | Message::Membership(_)
        | Message::Lost(_)
        | Message::Member(_) => return None,
    })
}

/// `None`: it was cancelled, or the resource runs with a warning.
fn call_result(text: &str) -> Option<CallResult> {
    let lower = text.to_lowercase();
    Some(match lower.split(" (").next()? {
        "ok" => CallResult::Ok,
        "promoted" | "master" if !lower.contains("(failed)") => CallResult::Promoted,
        "not running" => CallResult::NotRunning,
        status if ["cancelled", "pending", "degraded", "likely to fail"].iter().any(|word| status.contains(word)) => {
            return None;
        }
        _ => CallResult::failed(text),
    })
}
