//! How much of a period the records cover.

use core::time::Duration;

use super::downtime::{Interruption, NEVER, TimeSpan, length_text};
use super::occurrence::{NodeNews, Occurrence, OccurrenceKind};
use super::story::IncidentKind;
use super::timeline::Timeline;
use super::uptime::longest_pause;
use super::{Incident, Records};
use crate::action::TimeRange;
use crate::model::NodeName;
use crate::wire::Stamp;

/// The longest time from a stop to the start elsewhere.
const SOON: Duration = Duration::from_mins(5);

/// A shorter pause in the records hides nothing.
const SHORTEST_GAP: Duration = Duration::from_secs(5);

/// While the recorded nodes are off for this long, another node can take a service over.
const SHORTEST_RESTART: Duration = Duration::from_secs(20);

#[derive(Debug, Default)]
pub(crate) struct Coverage {
    /// The times of which no node has records, oldest first.
    pub(crate) missing: Vec<TimeSpan>,
    length: Duration,
}

impl Coverage {
    pub(super) fn of(records: &Records, timeline: &Timeline, period: TimeSpan) -> Self {
        let mut missing = unrecorded(records, timeline);
        missing = missing.into_iter().filter_map(|span| span.within(period)).collect();
        missing.retain(|span| span.length() >= SHORTEST_GAP);
        Self { missing, length: period.length() }
    }

    fn missing_time(&self) -> Duration {
        self.missing.iter().map(|span| span.length()).sum()
    }

    pub(crate) fn percent(&self) -> f64 {
        percent_without(self.missing_time(), self.length).unwrap_or(100.0)
    }

    pub(crate) fn sentence(&self) -> String {
        if self.missing.is_empty() {
            return "The records cover the whole period.".to_owned();
        }
        let share = (self.percent() * 10.0).floor() / 10.0;
        format!("The records cover {share} % of the period: {} are missing.", length_text(self.missing_time()))
    }
}

/// What is left of a time without a part of it, rounded down so that only all of it is 100; `None`: the time is empty.
pub(super) fn percent_without(part: Duration, whole: Duration) -> Option<f64> {
    (!whole.is_zero()).then(|| (whole.saturating_sub(part).div_duration_f64(whole) * 100_000.0).floor() / 1000.0)
}

/// All times without records.
fn unrecorded(records: &Records, timeline: &Timeline) -> Vec<TimeSpan> {
    let mut covered = Vec::new();
    for (node, lines) in &timeline.logged {
        let Some((first, last)) = lines.first().zip(lines.last()) else { continue };
        let mut from = *first;
        for pause in pauses(timeline, node, lines) {
            covered.push(TimeSpan { from, to: pause.from });
            from = pause.to;
        }
        // A node that was read just now has had nothing to log since its last line.
        let is_live = records.nodes.get(node).is_some_and(|node| node.ahead.is_some());
        covered.push(TimeSpan { from, to: if is_live { NEVER } else { *last } });
    }
    // Between two inputs the scheduler has had nothing to do, unless the logs show that its node was off.
    for (earlier, later) in records.cibs.iter().zip(records.cibs.iter().skip(1)) {
        let Some((from, to)) = earlier.at.zip(later.at) else { continue };
        let lines = timeline.logged.get(&earlier.source.node);
        let is_same_dc = later.is_input && later.source.node == earlier.source.node;
        if lines.is_none_or(|lines| lines.first() > Some(&from) || is_same_dc && lines.last() < Some(&to)) {
            covered.push(TimeSpan { from, to });
        }
    }
    covered.sort_by_key(|span| span.from);
    let mut missing = Vec::new();
    let mut reached = Stamp::from_secs(0);
    for span in covered {
        if span.from > reached {
            missing.push(TimeSpan { from: reached, to: span.from });
        }
        reached = reached.max(span.to);
    }
    missing.push(TimeSpan { from: reached, to: NEVER });
    missing
}

/// The times in which a node was off: the longest pause of its logs before each start.
fn pauses(timeline: &Timeline, node: &NodeName, lines: &[Stamp]) -> Vec<TimeSpan> {
    let mut pauses = Vec::new();
    let mut active = Stamp::from_secs(0);
    for occurrence in timeline.occurrences.iter().filter(|occurrence| occurrence.source.node == *node) {
        match &occurrence.what {
            OccurrenceKind::Node(_, NodeNews::Started | NodeNews::Booted) => {
                pauses.extend(longest_pause(lines, TimeRange::between(active, occurrence.at)));
                active = occurrence.at;
            }
            OccurrenceKind::Node(_, NodeNews::Shutdown | NodeNews::DaemonFailed { .. })
            | OccurrenceKind::Operation(_) => {
                active = occurrence.at;
            }
            _ => {}
        }
    }
    pauses
}

/// A node logs only its own operations. So a service that seems down for long may have run on a node without records.
pub(super) fn doubt_unrecorded(incidents: &mut [Incident], records: &Records, timeline: &Timeline) {
    let unlogged: Vec<_> = timeline.members.iter().filter(|node| !timeline.logged.contains_key(*node)).collect();
    // One bare log need not name the other nodes at all.
    let is_lone_log = unlogged.is_empty() && records.members.is_empty() && timeline.logged.len() == 1;
    if timeline.logged.is_empty() || unlogged.is_empty() && !is_lone_log {
        return;
    }
    let partial = incidents.iter_mut().filter(|incident| incident.cause.kind != IncidentKind::AllNodesLost);
    for downtime in partial.flat_map(|incident| &mut incident.downtimes) {
        let span = downtime.span();
        if downtime.interruption == Interruption::Down
            && span.length() >= SHORTEST_RESTART
            && (is_unobserved(records, timeline, span)
                || span.length() > SOON && !has_records_of_dc(timeline, span.from))
            && (is_lone_log || unlogged.iter().any(|node| !is_gone(timeline, node, span.to.min(span.from + SOON))))
        {
            downtime.interruption = Interruption::Unrecorded;
            downtime.back = None;
        }
    }
}

/// Whether each node with a log has restarted in this time, and no other node has saved an input in it.
fn is_unobserved(records: &Records, timeline: &Timeline, span: TimeSpan) -> bool {
    let mut inputs = records.cibs.iter().filter(|cib| cib.at.is_some_and(|at| (span.from..span.to).contains(&at)));
    let mut starts = timeline.logged.keys().map(|node| OccurrenceKind::Node(node.clone(), NodeNews::Started));
    starts.all(|start| timeline.between(span.from, span.to).iter().any(|known| known.what == start))
        && inputs.all(|cib| timeline.logged.contains_key(&cib.source.node))
}

/// The log and the inputs of the DC show the operations of all nodes.
fn has_records_of_dc(timeline: &Timeline, at: Stamp) -> bool {
    let near = at.before(SOON)..at + SOON;
    timeline.between(near.start, near.end).iter().any(|known| matches!(known.what, OccurrenceKind::Scheduling(_)))
        || timeline.transitions.range(near).next().is_some()
}

fn is_gone(timeline: &Timeline, node: &NodeName, at: Stamp) -> bool {
    let last = |occurrence: &Occurrence| match &occurrence.what {
        OccurrenceKind::Node(subject, news @ (NodeNews::Joined | NodeNews::Lost)) if subject == node => {
            Some(*news == NodeNews::Lost)
        }
        _ => None,
    };
    timeline.between(at.before(Duration::from_hours(24)), at).iter().rev().find_map(last) == Some(true)
}
