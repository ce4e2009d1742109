//! The warnings and errors that are no step of a story: each with its incident or by itself, folded and counted.

use core::cmp::Reverse;
use core::fmt::Write as _;
use core::ops::RangeInclusive;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::history::meaning::{LogWarning, TroubleTopic, WarningKind};

use super::TimeSpan;
use super::occurrence::RecordName;
use super::story::{Incident, IncidentKind, Sentence};
use crate::model::cluster::open_incident::PastLine;
use crate::model::tools::pacemaker::quotations::LoggedLine;
use crate::model::{NodeName, Text};
use crate::observe::messages::{MOST_READ, first_characters, public_message, shape};
use crate::wire::Stamp;

/// A warning belongs to an incident if it is this near to a line of the story.
const NEAR: Duration = Duration::from_mins(1);

/// How long before an incident a trouble of a node belongs to it.
const LEAD_UP: Duration = Duration::from_mins(10);

/// The most troubles that open a story.
const MOST_TROUBLES: usize = 4;

/// The most different messages in one list. The others are only counted.
const MOST_MESSAGES: usize = 200;

/// One line. It has no `Debug`, because the search for secrets is too slow to run before the lines are folded.
pub(super) struct LoggedWarning {
    pub(super) at: Stamp,
    source: RecordName,
    program: Text,
    level: WarningLevel,
    kind: WarningKind,
    text: String,
    count: usize,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum WarningLevel {
    Warning,
    Error,
}

/// The lines of one program that differ only in their numbers.
#[derive(Debug, Clone)]
pub struct FoldedWarning {
    pub first: Stamp,
    pub last: Stamp,
    pub count: usize,
    pub nodes: Vec<NodeName>,
    pub program: Text,
    pub level: WarningLevel,
    /// What a trouble below the cluster is about; `None`: any other warning.
    pub topic: Option<&'static str>,
    /// The first of the lines, without secrets, and its log.
    pub text: Text,
    pub source: RecordName,
}

impl LoggedWarning {
    pub(super) fn new(at: Stamp, warning: LogWarning<'_>, source: RecordName) -> Self {
        Self {
            at,
            source,
            program: Text::new(warning.program),
            level: if warning.is_error { WarningLevel::Error } else { WarningLevel::Warning },
            kind: warning.kind,
            text: first_characters(warning.text, MOST_READ).to_owned(),
            count: warning.count as usize,
        }
    }

    /// The node on which Corosync has stood still, and for how long until this line; `None`: it tells something else.
    pub(super) fn stall(&self) -> Option<(&NodeName, TimeSpan)> {
        let length = hatui_parsers::history::meaning::stall_length(&self.text)?;
        Some((&self.source.node, TimeSpan { from: self.at.before(length), to: self.at }))
    }

    fn topic(&self) -> Option<&'static str> {
        let WarningKind::Trouble(topic) = self.kind else { return None };
        Some(match topic {
            TroubleTopic::Memory => "memory",
            TroubleTopic::Disk => "disk",
            TroubleTopic::Network => "network",
            TroubleTopic::Stall => "stall",
            TroubleTopic::Load => "load",
            TroubleTopic::Hardware => "hardware",
            TroubleTopic::Crash => "crash",
            TroubleTopic::Clock => "clock",
            TroubleTopic::Watchdog => "watchdog",
        })
    }

    fn shape(&self) -> String {
        shape(&self.program, &self.text)
    }

    /// Pacemaker notes a high load on healthy nodes too, so that counts only before a fault.
    fn is_load(&self) -> bool {
        self.kind == WarningKind::Trouble(TroubleTopic::Load)
    }

    /// Why DRBD has lost a connection is news if no loss of a node explains that.
    fn only_repeats(&self, incident: &Incident) -> bool {
        let is_of_drbd = matches!(incident.cause.kind, IncidentKind::ReplicationLost | IncidentKind::WritesFrozen);
        self.kind == WarningKind::Echo && !(is_of_drbd && self.program.as_str() == "kernel")
    }

    /// Whether it is a trouble that the node of a fault had before that fault.
    fn precedes(&self, incident: &Incident) -> bool {
        let node = &self.source.node;
        let is_affected = match incident.cause.kind {
            IncidentKind::AllNodesLost | IncidentKind::ClusterSplit => true,
            IncidentKind::OperationFailed | IncidentKind::DiskFailed => {
                incident.story.first().is_some_and(|first| first.source.node == *node)
            }
            IncidentKind::NodeLost | IncidentKind::DaemonFailed | IncidentKind::Fenced => {
                incident.cause.subject.as_deref() == Some(node.as_str())
            }
            _ => false,
        };
        is_affected && self.topic().is_some() && self.at <= incident.began
    }
}

impl FoldedWarning {
    /// `corosync on a, b: network: link 0 is down (3 times)`.
    pub fn line(&self) -> String {
        let label = self.topic.unwrap_or(if self.level == WarningLevel::Error { "error" } else { "warning" });
        let nodes = match self.nodes.len() {
            ..=3 => self.nodes.iter().map(NodeName::as_str).collect::<Vec<_>>().join(", "),
            count => format!("{count} nodes"),
        };
        let mut line = format!("{} on {nodes}: {label}: {}", self.program, self.text);
        if self.count > 1 {
            let _ = write!(line, " ({} times)", self.count);
        }
        line
    }

    fn of(lines: &[&LoggedWarning]) -> Option<Self> {
        let first = lines.iter().min_by_key(|line| line.at)?;
        let nodes: BTreeSet<_> = lines.iter().map(|line| &line.source.node).collect();
        Some(Self {
            first: first.at,
            last: lines.iter().map(|line| line.at).max()?,
            count: count_once(lines),
            nodes: nodes.into_iter().cloned().collect(),
            program: first.program.clone(),
            level: lines.iter().map(|line| line.level).max()?,
            topic: first.topic(),
            text: public_message(&first.text),
            source: first.source.clone(),
        })
    }
}

/// Gives each incident its warnings, and returns the other warnings of the period.
pub(super) fn distribute(
    warnings: &[LoggedWarning],
    incidents: &mut [Incident],
    period: &RangeInclusive<Stamp>,
) -> Vec<FoldedWarning> {
    let times = StoryTimes::of(incidents);
    let mut lists = vec![Vec::new(); incidents.len()];
    let mut others = Vec::new();
    let mut explained = BTreeSet::new();
    for warning in warnings {
        match times.incident_of(warning, incidents) {
            Some(position) if warning.only_repeats(&incidents[position]) => {
                explained.insert(warning.shape());
            }
            owner if warning.is_load() && !owner.is_some_and(|position| warning.precedes(&incidents[position])) => {}
            Some(position) if incidents[position].touches(period) => lists[position].push(warning),
            _ if period.contains(&Stamp::from_secs(warning.at.secs())) || period.contains(&warning.at) => {
                others.push(warning);
            }
            _ => {}
        }
    }
    for (incident, list) in incidents.iter_mut().zip(lists) {
        add_to_incident(incident, list);
    }
    // The scheduler logs a failure again in each run, until the cleanup.
    others.retain(|warning| warning.kind != WarningKind::Echo || !explained.contains(&warning.shape()));
    fold(others)
}

/// What the cluster stack of a node has logged in a period, each message once. Agents and the kernel are no part of it.
pub(super) fn lines_of_stack(
    warnings: &[LoggedWarning],
    node: &NodeName,
    period: &RangeInclusive<Stamp>,
) -> Vec<PastLine> {
    let is_of_stack = |warning: &LoggedWarning| warning.program != "kernel" && !warning.program.ends_with(')');
    let own = warnings.iter().filter(|one| period.contains(&one.at) && one.source.node == *node && is_of_stack(one));
    let mut folded = fold(own.filter(|warning| warning.kind != WarningKind::Echo).collect());
    folded.truncate(MOST_MESSAGES);
    folded.sort_by_key(|warning| warning.first);
    let mut lines = Vec::new();
    for warning in folded {
        let line = LoggedLine::of_daemon(&warning.program, warning.level == WarningLevel::Error, &warning.text);
        lines.push(PastLine { at: warning.first, node: node.clone(), line });
    }
    lines
}

/// The positions of the incidents, by their times.
struct StoryTimes {
    beginnings: BTreeMap<Stamp, usize>,
    sentences: BTreeMap<Stamp, usize>,
}

impl StoryTimes {
    fn of(incidents: &[Incident]) -> Self {
        let mut times = Self { beginnings: BTreeMap::new(), sentences: BTreeMap::new() };
        for (position, incident) in incidents.iter().enumerate() {
            times.beginnings.insert(incident.began, position);
            times.sentences.extend(incident.story.iter().map(|sentence| (sentence.at, position)));
        }
        times
    }

    fn incident_of(&self, warning: &LoggedWarning, incidents: &[Incident]) -> Option<usize> {
        let at = warning.at;
        let earlier = self.sentences.range(at.before(NEAR)..=at).next_back();
        let later = self.sentences.range(at..=at + NEAR).next();
        let nearest = earlier.into_iter().chain(later).min_by_key(|(time, _)| time.micros().abs_diff(at.micros()));
        let next = self.beginnings.range(at..=at + LEAD_UP).next();
        let next = next.filter(|(_, position)| warning.precedes(&incidents[**position]));
        nearest.or(next).map(|(_, position)| *position)
    }
}

fn add_to_incident(incident: &mut Incident, mut warnings: Vec<&LoggedWarning>) {
    let mut troubles =
        fold(warnings.extract_if(.., |warning| warning.precedes(incident) && !warning.is_load()).collect());
    incident.warnings = troubles.split_off(troubles.len().min(MOST_TROUBLES));
    incident.warnings.extend(fold(warnings));
    let sentences = troubles.into_iter().map(|trouble| Sentence {
        at: trouble.first,
        text: Text::from(trouble.line()),
        source: trouble.source,
    });
    incident.story.splice(..0, sentences);
    incident.story.sort_by_key(|sentence| sentence.at);
}

/// Troubles come first, then errors, then warnings, each in the order of time.
fn fold(warnings: Vec<&LoggedWarning>) -> Vec<FoldedWarning> {
    let mut by_shape = BTreeMap::<_, Vec<_>>::new();
    for warning in warnings {
        by_shape.entry(warning.shape()).or_default().push(warning);
    }
    let mut groups: Vec<_> = by_shape.into_values().collect();
    groups.sort_by_cached_key(|lines| {
        let gravity = lines.iter().map(|line| (line.topic().is_some(), line.level)).max();
        (Reverse(gravity), lines.iter().map(|line| line.at).min())
    });
    let surplus = groups.split_off(groups.len().min(MOST_MESSAGES));
    let rest = FoldedWarning::of(&surplus.concat()).map(|folded| FoldedWarning {
        program: Text::new("logs"),
        topic: None,
        text: Text::from(format!("{} other messages; choose a shorter period to see them", surplus.len())),
        ..folded
    });
    groups.iter().filter_map(|lines| FoldedWarning::of(lines)).chain(rest).collect()
}

/// A node writes a line to several logs. For each of its minutes, the log with the most lines counts.
fn count_once(lines: &[&LoggedWarning]) -> usize {
    let mut minutes = BTreeMap::<_, BTreeMap<&Text, usize>>::new();
    for line in lines {
        let logs = minutes.entry((&line.source.node, line.at.secs() / 60)).or_default();
        *logs.entry(&line.source.file).or_default() += line.count;
    }
    minutes.values().filter_map(|logs| logs.values().max()).sum()
}
