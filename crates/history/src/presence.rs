//! When each node was out of the cluster.

use core::ops::Range;
use core::time::Duration;
use std::collections::BTreeMap;

use super::Records;
use super::occurrence::{CallResult, CallTask, NodeNews, OccurrenceKind};
use super::timeline::Timeline;
use crate::model::NodeName;
use crate::wire::Stamp;

/// Corosync joins before Pacemaker starts. Within this time, both belong to one return.
const ONE_RETURN: Duration = Duration::from_mins(1);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AwayReason {
    /// It was lost or fenced.
    Lost,
    Shutdown,
    /// It started again, and no record shows when it went down.
    Unknown,
}

#[derive(Debug)]
pub struct TimeAway {
    pub time: Range<Stamp>,
    pub reason: AwayReason,
}

#[derive(Default)]
struct NodeTrack {
    ended: Vec<TimeAway>,
    open: Option<TimeAway>,
    is_leaving: bool,
    last_seen: Stamp,
    returned: Stamp,
}

impl NodeTrack {
    fn leave(&mut self, time: Range<Stamp>, otherwise: AwayReason) {
        let reason = if self.is_leaving { AwayReason::Shutdown } else { otherwise };
        self.open.get_or_insert(TimeAway { time, reason });
    }

    fn come_back(&mut self, at: Stamp) {
        if let Some(away) = self.open.take() {
            self.ended.push(TimeAway { time: away.time.start..at, ..away });
            self.is_leaving = false;
            self.returned = at;
        }
    }

    fn read(&mut self, news: &NodeNews, at: Stamp, until: Stamp) {
        match news {
            NodeNews::Shutdown | NodeNews::LeftCleanly { .. } => self.is_leaving = true,
            NodeNews::Lost => self.leave(at..until, AwayReason::Lost),
            NodeNews::Fenced { is_done: true, .. } | NodeNews::ResetsItself { .. } => {
                self.is_leaving = false;
                self.leave(at..until, AwayReason::Lost);
            }
            NodeNews::Booted => self.leave(self.last_seen..until, AwayReason::Unknown),
            NodeNews::Started => {
                if self.is_leaving || at.since(self.returned) > ONE_RETURN {
                    self.leave(self.last_seen..until, AwayReason::Unknown);
                }
                self.come_back(at);
            }
            NodeNews::Joined | NodeNews::Renamed { .. } => self.come_back(at),
            _ => {}
        }
    }
}

/// Each node with its absences, oldest first. One without a return lasts to `until`.
pub(super) fn absences(records: &Records, timeline: &Timeline, until: Stamp) -> BTreeMap<NodeName, Vec<TimeAway>> {
    let names = records.members.iter().chain(records.nodes.keys());
    let mut tracks: BTreeMap<&NodeName, NodeTrack> = names.map(|name| (name, NodeTrack::default())).collect();
    // From the last token of Corosync to the latest time at which a loss can follow from it.
    let mut silence = Range::<Stamp>::default();
    for occurrence in timeline.occurrences.iter().take_while(|occurrence| occurrence.at <= until) {
        match &occurrence.what {
            OccurrenceKind::TokenLost(Some(timeout)) => {
                silence = occurrence.at.before(*timeout)..occurrence.at + timeout.saturating_mul(3);
            }
            OccurrenceKind::Node(node, NodeNews::Lost) if silence.contains(&occurrence.at) => {
                tracks.entry(node).or_default().leave(silence.start..until, AwayReason::Lost);
            }
            OccurrenceKind::Node(node, news) => tracks.entry(node).or_default().read(news, occurrence.at, until),
            // The record of its return can be missing.
            OccurrenceKind::Operation(call) if call.task == CallTask::Start && call.result == CallResult::Ok => {
                tracks.entry(&call.node).or_default().come_back(occurrence.at);
            }
            _ => {}
        }
        if let Some(reporter) = tracks.get_mut(&occurrence.source.node) {
            reporter.last_seen = occurrence.at;
        }
    }
    // No other node is left to log that the last one has stopped.
    for track in tracks.values_mut().filter(|track| track.is_leaving && track.last_seen > track.returned) {
        track.leave(track.last_seen..until, AwayReason::Shutdown);
    }
    tracks
        .into_iter()
        .map(|(name, track)| (name.clone(), track.ended.into_iter().chain(track.open).collect()))
        .collect()
}
