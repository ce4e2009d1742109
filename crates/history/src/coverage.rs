//! How much of a period the records cover.

use core::time::Duration;

use super::Records;
use super::blind_spots::BlindSpots;
use super::downtime::{NEVER, TimeSpan, length_text};
use super::occurrence::{NodeNews, OccurrenceKind};
use super::time_set::TimeSet;
use super::timeline::Timeline;
use super::uptime::longest_pause;
use crate::model::NodeName;
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::units::list;
use crate::wire::Stamp;

/// A shorter pause in the records hides nothing.
const SHORTEST_GAP: Duration = Duration::from_secs(5);

#[derive(Debug, Default)]
pub struct Coverage {
    /// The times of which no node has records, oldest first.
    pub missing: Vec<TimeSpan>,
    /// The nodes that have no log, or whose logs lack much of the remaining time.
    pub unlogged: Vec<NodeName>,
    lacks_nodes: bool,
    /// Whether a file or a node could not be read.
    has_unread: bool,
    length: Duration,
}

impl Coverage {
    pub(super) fn of(records: &Records, timeline: &Timeline, blind_spots: &BlindSpots<'_>, period: TimeSpan) -> Self {
        let covered = TimeSet::of(recorded(records, timeline, blind_spots).within(period));
        let missing = covered.complement().within(period).filter(|span| span.length() >= SHORTEST_GAP).collect();
        Self {
            missing,
            unlogged: blind_spots.nodes_without_log(&covered),
            lacks_nodes: blind_spots.lacks_nodes,
            has_unread: !records.gaps.is_empty(),
            length: period.length(),
        }
    }

    pub fn is_complete(&self) -> bool {
        self.missing.is_empty() && self.unlogged.is_empty() && !self.lacks_nodes
    }

    fn missing_time(&self) -> Duration {
        self.missing.iter().map(|span| span.length()).sum()
    }

    pub fn percent(&self) -> f64 {
        percent_without(self.missing_time(), self.length).unwrap_or(100.0)
    }

    pub fn sentence(&self) -> String {
        let nodes = list(&self.unlogged.iter().map(NodeName::as_str).collect::<Vec<_>>());
        let nodes = if nodes.is_empty() && self.lacks_nodes { "the other nodes".to_owned() } else { nodes };
        if self.is_complete() {
            let rest =
                if self.has_unread { "span the period, but some were not read" } else { "cover the whole period" };
            return format!("The records {rest}.");
        }
        if self.missing.is_empty() {
            return format!("The records span the period, but lack logs of {nodes}: downtimes can be missing.");
        }
        let share = (self.percent() * 10.0).floor() / 10.0;
        let rest = if nodes.is_empty() { nodes } else { format!(" The rest lacks logs of {nodes}.") };
        format!("The records cover {share} % of the period: {} are missing.{rest}", length_text(self.missing_time()))
    }
}

/// What is left of a time without a part of it, rounded down so that only all of it is 100; `None`: the time is empty.
pub(super) fn percent_without(part: Duration, whole: Duration) -> Option<f64> {
    (!whole.is_zero()).then(|| (whole.saturating_sub(part).div_duration_f64(whole) * 100_000.0).floor() / 1000.0)
}

/// All times of which a node has records.
fn recorded(records: &Records, timeline: &Timeline, blind_spots: &BlindSpots<'_>) -> TimeSet {
    let mut covered: Vec<_> = blind_spots.between_inputs.spans().collect();
    for (node, lines) in &timeline.logged {
        let Some((first, last)) = lines.first().zip(lines.last()) else { continue };
        // A node that was read just now has had nothing to log since its last line.
        let is_live = records.nodes.get(node).is_some_and(|node| node.ahead.is_some());
        let whole = TimeSet::of([TimeSpan { from: *first, to: if is_live { NEVER } else { *last } }]);
        covered.extend(whole.without(times_off(timeline, node).spans().chain(timeline.holes.of_node(node))).spans());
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
    TimeSet::of(covered)
}

/// The times in which a node was off: the longest pause of its logs before each start.
pub(super) fn times_off(timeline: &Timeline, node: &NodeName) -> TimeSet {
    let lines = timeline.logged.get(node).map_or_default(Vec::as_slice);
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
    TimeSet::of(pauses)
}
