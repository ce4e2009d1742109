//! The times in which DRBD let writes wait. Pacemaker shows the service as running meanwhile.

use core::time::Duration;
use std::collections::BTreeMap;

use hatui_parsers::drbd_log::{DrbdEvent, FreezeReason};

use super::super::downtime::{Interruption, LikelyTime, ServiceDowntime};
use super::super::occurrence::{NodeNews, Occurrence, OccurrenceKind};
use super::super::timeline::Timeline;
use super::super::uptime::{Uptime, silence_before};
use super::{DrbdRecord, LoggedVolume};
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::{NodeName, ServiceShape, Text};

/// DRBD also freezes for a moment in normal operation.
const SHORTEST: Duration = Duration::from_secs(1);

/// The lines of one state change are logged within this time.
const ONE_CHANGE: Duration = Duration::from_secs(3);

/// How far apart DRBD and Corosync can notice the loss of a node.
const DETECTION: Duration = Duration::from_secs(30);

/// The most freezes that a line is compared with.
const MOST_COMPARED: usize = 500;

pub(crate) struct Freeze {
    pub(crate) began: Occurrence,
    /// `None`: the log has no such line.
    pub(crate) resumed: Option<Occurrence>,
    pub(crate) incident: Option<usize>,
    pub(crate) volume: LoggedVolume,
    reason: FreezeReason,
    ended: Option<LikelyTime>,
    /// The services that write to the volume on this node.
    services: Vec<Text>,
}

#[derive(Default)]
pub(crate) struct Freezes {
    pub(crate) all: Vec<Freeze>,
    /// The last change of the role, for each node and resource.
    roles: BTreeMap<(NodeName, Text), DrbdEvent>,
}

/// The occurrence of one event of a line.
fn only(event: DrbdEvent, occurrence: &Occurrence, record: &DrbdRecord) -> Occurrence {
    let record = DrbdRecord { events: vec![event], ..record.clone() };
    Occurrence { what: OccurrenceKind::Drbd(Box::new(record)), ..occurrence.clone() }
}

impl Freezes {
    /// Applies a line that belongs to `incident`.
    pub(crate) fn read(
        &mut self,
        occurrence: &Occurrence,
        record: &DrbdRecord,
        incident: Option<usize>,
        uptime: &Uptime<'_>,
    ) {
        let node = &occurrence.source.node;
        let copy = (node.clone(), record.volume.name.clone());
        for &event in &record.events {
            let role = self.roles.get(&copy).copied();
            match event {
                DrbdEvent::Promoted | DrbdEvent::Demoted => drop(self.roles.insert(copy.clone(), event)),
                // A Secondary freezes too when it loses quorum, but nothing writes there.
                DrbdEvent::Frozen(reason) if role != Some(DrbdEvent::Demoted) => self.all.push(Freeze {
                    began: only(event, occurrence, record),
                    resumed: None,
                    incident,
                    volume: record.volume.clone(),
                    reason,
                    ended: None,
                    services: uptime.writers_of(&record.volume.name, node),
                }),
                _ => {}
            }
            let open = self.all.iter_mut().rev().take(MOST_COMPARED).filter(|freeze| freeze.ended.is_none());
            for freeze in open.filter(|freeze| freeze.is_about(node, record)) {
                freeze.apply(event, occurrence, record);
                // DRBD 9 logs the freeze before its cause.
                if occurrence.at.since(freeze.began.at) <= ONE_CHANGE {
                    freeze.incident = freeze.incident.or(incident);
                    if event == DrbdEvent::PrimaryGone && role.is_none() && freeze.reason == FreezeReason::Quorum {
                        freeze.services.clear();
                    }
                }
            }
        }
    }
}

impl Freeze {
    fn is_about(&self, node: &NodeName, record: &DrbdRecord) -> bool {
        self.began.source.node == *node && self.volume.overlaps(&record.volume) != Some(false)
    }

    fn apply(&mut self, event: DrbdEvent, occurrence: &Occurrence, record: &DrbdRecord) {
        match event {
            DrbdEvent::Resumed => {
                self.ended = Some(LikelyTime::of(occurrence));
                self.resumed = Some(only(event, occurrence, record));
            }
            DrbdEvent::Demoted => self.ended = Some(LikelyTime::of(occurrence)),
            // The node has restarted.
            DrbdEvent::Attaching if self.reason != FreezeReason::NoData => {
                self.ended = Some(LikelyTime::middle(TimeRange::between(self.began.at, occurrence.at)));
            }
            _ => {}
        }
    }

    /// A write waits for the peer from the moment when that falls silent, which is before DRBD notices it.
    fn beginning(&self, timeline: &Timeline) -> LikelyTime {
        let at = self.began.at;
        let silence = silence_before(timeline, at + DETECTION, DETECTION * 2)
            .filter(|silence| silence.likeliest < at && self.reason != FreezeReason::Operator);
        silence.map_or(LikelyTime::of(&self.began), |silence| LikelyTime {
            range: TimeRange::between(silence.range.earliest, at),
            ..silence
        })
    }

    /// A node that is fenced logs no end.
    fn end(&self, timeline: &Timeline) -> Option<LikelyTime> {
        let until = self.ended.map_or(self.began.at + Duration::from_hours(24), |ended| ended.range.latest);
        let fencing = timeline.between(self.began.at, until).iter().find(|occurrence| {
            matches!(&occurrence.what, OccurrenceKind::Node(node, NodeNews::Fenced { is_done: true, .. })
                if *node == self.began.source.node)
        });
        let fencing = fencing.filter(|_| self.resumed.is_none());
        fencing.map(|fencing| LikelyTime::latest(TimeRange::between(self.began.at, fencing.at))).or(self.ended)
    }

    /// Whether it has kept a service waiting.
    pub(crate) fn is_noticeable(&self) -> bool {
        !self.services.is_empty() && self.ended.is_none_or(|ended| ended.range.latest.since(self.began.at) >= SHORTEST)
    }

    /// The time without writes of each service, up to one of these downtimes: no time counts twice.
    pub(crate) fn interruptions(&self, timeline: &Timeline, downtimes: &[ServiceDowntime]) -> Vec<ServiceDowntime> {
        let node = &self.began.source.node;
        let began = self.beginning(timeline);
        let ended = self.end(timeline);
        let mut interruptions = Vec::new();
        for service in &self.services {
            let mut frozen = ServiceDowntime::new(service, ServiceShape::Single, node, began);
            frozen.interruption = Interruption::Frozen;
            if let Some(ended) = ended {
                frozen.end(ended, node);
            }
            if let Some(down) =
                downtimes.iter().find(|down| down.service == *service && down.span().overlaps(frozen.span()))
            {
                frozen.interruption = Interruption::FrozenUntilDown;
                frozen.end(LikelyTime { range: down.began, likeliest: down.span().from }, node);
            }
            if frozen.span().length() >= SHORTEST {
                interruptions.push(frozen);
            }
        }
        interruptions
    }
}
