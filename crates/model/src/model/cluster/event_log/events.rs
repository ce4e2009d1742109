//! The event log. Events come from changes of facts, not from the logs of the tools, and from the history of the cluster.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::starts::KnownStarts;
use crate::model::cluster::findings::Severity;
use crate::model::cluster::findings::Severity::{Critical, Info, Warning};
use crate::model::reports::facts::{Fact, FactKey, Reported};
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::tools::pacemaker::member::NodeState;
use crate::model::tools::pacemaker::resource::Role;
use crate::model::tools::pacemaker::status::{FenceStatus, PacemakerStatus};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::model::values::units::format_seconds;
use crate::wire::{NodeKey, Stamp};

/// An event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogEvent {
    /// When hatui received it; for an event from the history, when it happened.
    pub at: Stamp,
    /// The source: the node that reported it.
    pub source: NodeKey,
    /// The node, resource or link; `cluster` for the whole cluster.
    pub subject: Text,
    /// What happened, to be read after the subject.
    pub description: Text,
    /// The severity; [`Severity::Info`] for normal operation.
    pub severity: Severity,
    /// Whether it comes from the history of the cluster.
    pub from_history: bool,
}

/// The latest events, oldest first.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct EventLog {
    entries: VecDeque<LogEvent>,
    /// How many older events were dropped.
    dropped: usize,
    /// The last state of each pair of nodes: the same report from the other end is no event.
    pair_states: BTreeMap<FactKey, Text>,
    starts: KnownStarts,
}

impl EventLog {
    /// How many events are kept.
    pub(crate) const KEPT: usize = 2000;

    /// Adds an event.
    pub fn push(&mut self, event: LogEvent) {
        if self.entries.len() >= Self::KEPT {
            self.entries.pop_front();
            self.dropped += 1;
        }
        self.entries.push_back(event);
    }

    /// Adds older events before all others, oldest first.
    pub(in crate::model) fn prepend(&mut self, history: Vec<LogEvent>) {
        let existing = core::mem::take(&mut self.entries);
        for event in history.into_iter().chain(existing) {
            self.push(event);
        }
    }

    /// All events, newest first.
    pub fn newest_first(&self) -> impl Iterator<Item = &LogEvent> {
        self.entries.iter().rev()
    }

    /// The numbers of the kept events. An event keeps its number, counted from the first event of all.
    pub fn numbers(&self) -> core::ops::Range<usize> {
        self.dropped..self.dropped + self.entries.len()
    }

    /// The event with this number; `None`: dropped.
    pub fn get(&self, number: usize) -> Option<&LogEvent> {
        self.entries.get(number.checked_sub(self.dropped)?)
    }

    /// The number of kept events.
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Whether there are no events.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Adds the events of all changes between two states of the facts. `twice`: the resources that are active on several
    /// nodes, but must run once.
    pub(in crate::model) fn add_changes(
        &mut self,
        old: &BTreeMap<FactKey, Reported>,
        new: &BTreeMap<FactKey, Reported>,
        twice: &BTreeSet<ResourceId>,
        status: Option<&PacemakerStatus>,
        at: Stamp,
    ) {
        let before = |key: &FactKey| old.get(key).map(|old| &old.fact);
        let mut changes: Vec<(&FactKey, &Reported)> =
            new.iter().filter(|(key, reported)| before(key) != Some(&reported.fact)).collect();
        // Within one ring the members are the same, whatever they are called.
        if new.get(&FactKey::Ring).is_some_and(|ring| before(&FactKey::Ring) == Some(&ring.fact)) {
            changes.retain(|(key, _)| **key != FactKey::Members);
        }
        changes.sort_by_key(|(key, reported)| order(key, &reported.fact));
        let starts = status.map_or_default(KnownStarts::of);
        for (key, reported) in changes {
            if let Some((pair, word)) = pair_state(key, &reported.fact) {
                let known = self.pair_states.insert(pair, word.clone());
                // Each end that becomes StandAlone is an event.
                if word != "StandAlone" && known == Some(word) {
                    continue;
                }
            }
            let mut lines = self.lines_of(key, before(key), Some(&reported.fact), status, &starts);
            if matches!(key, FactKey::Resource(id) if twice.contains(id)) {
                for (.., severity) in &mut lines {
                    *severity = Warning;
                }
            }
            self.push_lines(lines, &reported.source, at);
        }
        for (key, reported) in old.iter().filter(|(key, _)| !new.contains_key(key)) {
            if let Some((pair, _)) = pair_state(key, &reported.fact) {
                self.pair_states.remove(&pair);
            }
            self.push_lines(self.lines_of(key, Some(&reported.fact), None, status, &starts), &reported.source, at);
        }
        self.starts.add(starts);
    }

    /// The log lines for a change of a fact. `starts` are those of `status`.
    fn lines_of(
        &self,
        key: &FactKey,
        before: Option<&Fact>,
        after: Option<&Fact>,
        status: Option<&PacemakerStatus>,
        starts: &KnownStarts,
    ) -> Vec<EventLine> {
        let (FactKey::Resource(id), Some(_)) = (key, before) else { return changed(key, before, after) };
        let (before, after) = (roles(before), roles(after));
        let left = before.keys().filter(|node| !after.contains_key(*node));
        let mut lines: Vec<EventLine> = left.map(|node| line(id, format!("Stopped on {node}"), Info)).collect();
        for (node, role) in after.iter().filter(|(node, role)| before.get(*node) != Some(*role)) {
            // A resource has one role for all its nodes, and a fence device starts elsewhere before its lost node is fenced.
            let member = status.and_then(|status| status.member(node));
            if member.is_some_and(|member| member.state() == NodeState::UncleanOffline) {
                continue;
            }
            let still = if self.starts.has_same(starts, id, node, role) { "still " } else { "" };
            lines.push(line(id, format!("{still}{role} on {node}"), Info));
        }
        lines
    }

    /// Adds an event for each resource that is gone from the status. The fact of a group also ends with its first member.
    pub(in crate::model) fn add_removals(
        &mut self,
        old: &BTreeMap<FactKey, Reported>,
        new: &BTreeMap<FactKey, Reported>,
        status: &PacemakerStatus,
        at: Stamp,
    ) {
        for (key, reported) in old.iter().filter(|(key, _)| !new.contains_key(key)) {
            if let FactKey::Resource(id) = key
                && id.without_instance() == id.as_str()
                && !status.resources.iter().any(|item| item.has_part(id))
            {
                self.push_lines(vec![line(id, "removed from the cluster", Info)], &reported.source, at);
            }
        }
    }

    pub(in crate::model) fn add_gap(&mut self, gap: TimeRange, source: &NodeKey) {
        let length = format_seconds(gap.latest.since(gap.earliest).as_secs());
        self.push_lines(
            vec![line("cluster", format!("no data from any node for {length}"), Info)],
            source,
            gap.earliest,
        );
    }

    fn push_lines(&mut self, lines: Vec<EventLine>, source: &NodeKey, at: Stamp) {
        for (subject, description, severity) in lines {
            self.push(LogEvent { at, source: source.clone(), subject, description, severity, from_history: false });
        }
    }
}

/// The place of a change among those of one moment: causes before their effects.
fn order(key: &FactKey, fact: &Fact) -> u8 {
    match key {
        FactKey::Link(..) => 0,
        FactKey::Connection(..) | FactKey::Failure(..) => 1,
        // An UNCLEAN node is fenced; a fenced node is OFFLINE.
        FactKey::Fencing(_) if !fact.to_string().contains(FenceStatus::Pending.word()) => 1,
        _ => 2,
    }
}

/// The severity of a state, without its history.
pub(in crate::model) fn severity(key: &FactKey, fact: &Fact) -> Severity {
    changed(key, None, Some(fact)).first().map_or(Info, |(.., severity)| *severity)
}

/// The key and state of a fact between two nodes, equal for both ends: the ends of a resync use different words.
fn pair_state(key: &FactKey, fact: &Fact) -> Option<(FactKey, Text)> {
    let sorted = |from: &NodeName, to: &NodeName| {
        let (from, to) = (from.clone(), to.clone());
        if from <= to { (from, to) } else { (to, from) }
    };
    let Fact::Word(word) = fact else { return None };
    Some(match key {
        FactKey::Connection(resource, from, to) => {
            let (a, b) = sorted(from, to);
            (FactKey::Connection(resource.clone(), a, b), word.clone())
        }
        FactKey::Link(number, from, to) => {
            let (a, b) = sorted(from, to);
            (FactKey::Link(*number, a, b), word.clone())
        }
        FactKey::Replication(resource, volume, from, to) => {
            let (a, b) = sorted(from, to);
            let same = [("SyncTarget", "SyncSource"), ("PausedSyncT", "PausedSyncS"), ("VerifyT", "VerifyS")];
            let source = same.iter().find(|(target, _)| *target == word.as_str()).map(|(_, source)| *source);
            let (source, node) = source.map_or((word.as_str(), from), |source| (source, to));
            let is_directed = same.iter().any(|(_, known)| *known == source);
            let word = if is_directed { Text::from(format!("{source} {node}")) } else { word.clone() };
            (FactKey::Replication(resource.clone(), *volume, a, b), word)
        }
        _ => return None,
    })
}

/// A line of the log: subject, event, severity.
type EventLine = (Text, Text, Severity);

fn line(subject: impl AsRef<str>, description: impl AsRef<str>, severity: Severity) -> EventLine {
    (Text::new(subject.as_ref()), Text::new(description.as_ref()), severity)
}

/// The log lines for a change of any fact but the places of a resource.
fn changed(key: &FactKey, before: Option<&Fact>, after: Option<&Fact>) -> Vec<EventLine> {
    match (key, before, after) {
        (FactKey::Members, Some(Fact::Names(before)), Some(Fact::Names(after))) => {
            let lost = before.difference(after).map(|name| line(name, "left the membership", Critical));
            let joined = after.difference(before).map(|name| line(name, "joined the membership", Info));
            lost.chain(joined).collect()
        }
        // Fencing from before the start comes from the history.
        (FactKey::Fencing(name), _, Some(Fact::Fencing { description, is_pending, has_failed }))
            if before.is_some() || *is_pending =>
        {
            vec![line(name, format!("fencing: {description}"), if *has_failed { Critical } else { Warning })]
        }
        _ => word_changed(key, before.is_some(), after.map(ToString::to_string).as_deref()).into_iter().collect(),
    }
}

/// The role of a resource on each node.
fn roles(fact: Option<&Fact>) -> BTreeMap<NodeName, Role> {
    match fact {
        Some(Fact::Places(placements)) => placements.iter().cloned().collect(),
        _ => BTreeMap::new(),
    }
}

/// The log line for a new state: none for a normal state that is seen for the first time.
fn word_changed(key: &FactKey, known: bool, word: Option<&str>) -> Option<EventLine> {
    Some(match (key, word) {
        (FactKey::Quorate, Some("yes")) if known => line("quorum", "regained", Info),
        (FactKey::Quorate, Some("no")) => line("quorum", "lost", Critical),
        (FactKey::Dc, Some("none")) if known => line("DC", "none, election running", Warning),
        (FactKey::Dc, Some(name)) if known => line("DC", format!("now {name}"), Info),
        (FactKey::Maintenance, Some("on")) => line("cluster", "maintenance mode on", Warning),
        (FactKey::Maintenance, Some("off")) if known => line("cluster", "maintenance mode off", Info),
        (FactKey::Node(name), None) => line(name, "removed from the cluster", Info),
        (FactKey::Node(name), Some(word)) if known && word == NodeState::Online.word() => line(name, word, Info),
        (FactKey::Node(name), Some(word)) if NodeState::named(word).is_some_and(NodeState::is_unclean) => {
            line(name, word, Critical)
        }
        (FactKey::Node(name), Some(word)) if word != NodeState::Online.word() => line(name, word, Warning),
        (FactKey::Failure(id, node), Some(description)) => {
            line(id, format!("failed on {node}: {description}"), Warning)
        }
        (FactKey::Failure(id, node), None) => line(id, format!("failure on {node} cleaned up"), Info),
        (FactKey::DrbdRole(resource, node), Some(word)) if known => line(resource, format!("{word} on {node}"), Info),
        (FactKey::Disk(resource, volume, node), Some(word)) if known || drbd_severity(word) > Info => {
            line(resource, format!("volume {volume} {word} on {node}"), drbd_severity(word))
        }
        (FactKey::Connection(resource, from, to), Some(word)) if known || drbd_severity(word) > Info => {
            line(resource, format!("{from} to {to} {word}"), drbd_severity(word))
        }
        // The event of the connection covers this state.
        (FactKey::Replication(resource, volume, from, to), Some(word)) if known && word != "Off" => {
            line(resource, format!("volume {volume} {word} on {from} (peer {to})"), Info)
        }
        (FactKey::Link(number, from, to), Some(word)) if known || word != "connected" => {
            let severity = if word == "connected" { Info } else { Warning };
            line(format!("link {number}"), format!("{from} to {to} {word}"), severity)
        }
        _ => return None,
    })
}

/// The severity of the state of a DRBD copy or connection.
fn drbd_severity(word: &str) -> Severity {
    match word {
        "UpToDate" | "Attaching" | "Negotiating" | "Connected" => Info,
        "Diskless" | "Failed" | "StandAlone" => Critical,
        _ => Warning,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn event_number_is_stable_when_older_events_are_dropped() {
        let event = |number: usize| LogEvent {
            at: Stamp::default(),
            source: NodeKey::new("ha-node-1"),
            subject: Text::new("web"),
            description: Text::from(number.to_string()),
            severity: Severity::Info,
            from_history: false,
        };
        let mut log = EventLog::default();
        for number in 0..EventLog::KEPT + 3 {
            log.push(event(number));
        }
        assert_eq!(log.numbers(), 3..EventLog::KEPT + 3);
        assert_eq!((log.get(2), log.get(3)), (None, Some(&event(3))));
    }
}
