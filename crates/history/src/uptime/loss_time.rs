//! When the services of a lost node most likely stopped.

use core::time::Duration;

use super::super::downtime::{LikelyTime, TimeSpan};
use super::super::membership::PeerFate;
use super::super::occurrence::{NodeNews, OccurrenceKind};
use super::super::timeline::Timeline;
use crate::model::NodeName;
use crate::model::tools::outage::downtime::TimeRange;
use crate::wire::Stamp;

/// The others can pass the token on for a moment after a node has failed.
pub(crate) const TOKEN_MARGIN: Duration = Duration::from_secs(1);

/// Corosync before 3.1 does not log its timeout. Few clusters have a longer one than this.
const LONG_TOKEN: Duration = Duration::from_secs(30);

/// The longest time from the loss of the token to the fencing that is searched.
const DETECTION: Duration = Duration::from_mins(5);

/// The longest time from the first line after a boot to the start of Pacemaker.
const BOOT: Duration = Duration::from_mins(5);

/// How long a node usually runs after the last line that reaches its disk.
const UNLOGGED_RUN: Duration = Duration::from_secs(30);

/// When a node fell silent, by the first token that Corosync has missed within `span` before `at`.
pub(crate) fn silence_before(timeline: &Timeline, at: Stamp, span: Duration) -> Option<LikelyTime> {
    timeline.between(at.before(span), at).iter().find_map(|occurrence| {
        let OccurrenceKind::TokenLost(timeout) = occurrence.what else { return None };
        let noticed = LikelyTime::of(occurrence);
        let earliest = noticed.range.earliest.before(timeout.unwrap_or(LONG_TOKEN) + TOKEN_MARGIN);
        Some(LikelyTime {
            range: TimeRange::between(earliest, occurrence.at),
            likeliest: noticed.likeliest.before(timeout.unwrap_or_default()),
        })
    })
}

/// Narrows the time in which a node has stopped serving.
pub(super) fn loss_time(timeline: &Timeline, node: &NodeName, mut range: TimeRange) -> LikelyTime {
    // Of a node without any earlier record, the caller knows only when its loss was noticed.
    if let Some(silence) = silence_before(timeline, range.latest, LONG_TOKEN).filter(|_| range.earliest == range.latest)
    {
        range.earliest = silence.range.earliest;
    }
    let span = range.latest.since(range.earliest).min(DETECTION);
    let silence = silence_before(timeline, range.latest, span);
    let mut latest = range.latest;
    let mut has_restarted = false;
    for occurrence in timeline.between(range.latest.before(span), range.latest) {
        match &occurrence.what {
            OccurrenceKind::Node(target, NodeNews::FenceAgent { is_done: true, .. }) if target == node => {
                latest = occurrence.at;
            }
            OccurrenceKind::Node(_, NodeNews::Started | NodeNews::Booted) => has_restarted = true,
            _ => {}
        }
    }
    match survival(timeline, node, range).filter(|_| !has_restarted) {
        Some(NodeSurvival::CutOff) => return LikelyTime::middle(TimeRange::between(range.earliest, latest)),
        Some(NodeSurvival::WithoutDaemon) => return LikelyTime::latest(TimeRange::between(range.earliest, latest)),
        None => {}
    }
    match silence {
        Some(silence) => {
            let range = TimeRange::between(range.earliest.max(silence.range.earliest), latest);
            LikelyTime { range, likeliest: silence.likeliest.max(range.earliest).min(latest) }
        }
        None if has_restarted || is_off_unnoticed(timeline, node, range) => {
            unnoticed_end(timeline, node, TimeRange::between(range.earliest, latest))
        }
        None => {
            let loss = OccurrenceKind::Node(node.clone(), NodeNews::Lost);
            let noticed = timeline.between(range.latest.before(span), latest).iter().find(|known| known.what == loss);
            LikelyTime {
                range: TimeRange::between(range.earliest, latest),
                likeliest: noticed.map_or(latest, |loss| loss.at),
            }
        }
    }
}

/// Whether only its later start shows that a node was off.
fn is_off_unnoticed(timeline: &Timeline, node: &NodeName, range: TimeRange) -> bool {
    timeline.between(range.earliest, range.latest).iter().all(|known| known.news_of(node).is_none())
        && timeline.fate_of(node, range.latest) == PeerFate::Restarted
}

/// No one has seen the node go down. It has run until the pause in its log.
fn unnoticed_end(timeline: &Timeline, node: &NodeName, range: TimeRange) -> LikelyTime {
    let lines = timeline.logged.get(node).map_or_default(Vec::as_slice);
    let last_line = longest_pause(lines, range).map_or(range.earliest, |pause| pause.from.max(range.earliest));
    let mut end = LikelyTime::middle(TimeRange::between(last_line, range.latest));
    if end.likeliest < range.latest {
        end.likeliest = end.likeliest.min(last_line + UNLOGGED_RUN);
    }
    end
}

/// The time in which a node was off, before a start at the end of the range: the longest recent pause between its lines.
pub(crate) fn longest_pause(lines: &[Stamp], range: TimeRange) -> Option<TimeSpan> {
    let boot = range.earliest.max(range.latest.before(BOOT));
    let first = lines.partition_point(|at| *at <= boot).saturating_sub(1);
    let near = lines.get(first..lines.partition_point(|at| *at <= range.latest))?;
    let ends = near.iter().skip(1).chain([&range.latest]);
    near.iter().zip(ends).map(|(&from, &to)| TimeSpan { from, to }).max_by_key(|pause| pause.length())
}

/// Why a node that the others have lost was still running.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NodeSurvival {
    /// It can serve its clients until the fencing, or not at all.
    CutOff,
    /// Only a daemon of the cluster has ended, so its services run until the fencing.
    WithoutDaemon,
}

/// `None`: the node has itself recorded nothing of that kind in this time.
pub(super) fn survival(timeline: &Timeline, node: &NodeName, range: TimeRange) -> Option<NodeSurvival> {
    let mut own = timeline.between(range.earliest, range.latest).iter().filter(|known| known.source.node == *node);
    own.find_map(|occurrence| match occurrence.what {
        OccurrenceKind::Node(_, NodeNews::Apart) => Some(NodeSurvival::CutOff),
        OccurrenceKind::Node(_, NodeNews::DaemonFailed { .. }) => Some(NodeSurvival::WithoutDaemon),
        _ => None,
    })
}
