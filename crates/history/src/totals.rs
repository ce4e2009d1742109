//! The course of each service through a period, with its total downtime and its availability.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::coverage::percent_without;
use super::downtime::{Interruption, NEVER, ServiceDowntime, TimeSpan, length_text};
use super::occurrence::{CallResult, CallTask, Occurrence, OccurrenceKind};
use super::timeline::Timeline;
use super::uptime::PastService;
use super::{History, Incident};
use crate::model::units::count;
use crate::model::{ServiceShape, Text};
use crate::wire::Stamp;

/// A shorter time around an outage is an excerpt, whose percentage would only show where it was cut.
const SHORTEST_SAMPLE: Duration = Duration::from_mins(5);

/// Where two states claim the same time, the later one of these counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LaneState {
    Up,
    /// The records do not show it, or the service did not exist.
    Unknown,
    Frozen,
    Down,
}

#[derive(Debug, Clone, Copy)]
pub struct LaneSpan {
    pub span: TimeSpan,
    pub state: LaneState,
}

#[derive(Debug)]
pub struct ServiceTotal {
    pub service: Text,
    /// How often it was down or frozen. A freeze that ends in a downtime counts once.
    pub outages: usize,
    /// How many of these have an unknown length.
    pub unknown_outages: usize,
    pub down: Duration,
    pub frozen: Duration,
    /// The part of both that belongs to planned incidents.
    pub planned: Duration,
    /// The percentage of the time with a known state in which it ran and could write; `None`: that time is too short,
    /// or an outage has an unknown length.
    pub availability: Option<f64>,
    /// The whole period, oldest first.
    pub lane: Vec<LaneSpan>,
}

/// What the totals need beside the incidents of the period.
#[derive(Debug, Default)]
pub(super) struct ServiceCourses {
    lives: BTreeMap<Text, ServiceLife>,
    /// Downtimes that reach into the period from incidents outside it, or that only the ledger of outages has.
    pub(super) carried: Vec<ServiceDowntime>,
}

#[derive(Debug)]
struct ServiceLife {
    service: PastService,
    configured: Vec<TimeSpan>,
    /// From when on the records show whether it runs.
    known_since: Stamp,
}

impl ServiceCourses {
    pub(super) fn of(timeline: &Timeline, outside: Vec<Incident>) -> Self {
        let mut lives: BTreeMap<Text, ServiceLife> = BTreeMap::new();
        let ends = timeline.services.iter().skip(1).map(|(since, _)| *since).chain([NEVER]);
        for ((from, services), to) in timeline.services.iter().zip(ends) {
            for service in services.iter().filter(|service| !service.lacks_clients) {
                let mut configured = lives.remove(&service.id).map_or_default(|life| life.configured);
                let from = configured.pop_if(|last| last.to == *from).map_or(*from, |last| last.from);
                configured.push(TimeSpan { from, to });
                lives.insert(
                    service.id.clone(),
                    ServiceLife { service: service.clone(), configured, known_since: NEVER },
                );
            }
        }
        let runs = first_runs(timeline);
        let calls = timeline.occurrences.iter().filter_map(Occurrence::agent_call);
        let failed = calls.filter(|call| call.task == CallTask::Start && call.is_failure());
        let failed_starts: BTreeSet<&Text> = failed.map(|call| &call.resource).collect();
        for life in lives.values_mut() {
            let needs_promotion = life.service.kind == ServiceShape::Promotable;
            let own =
                runs.iter().filter(|(run, _)| run.is_promoted == needs_promotion && life.service.has(run.resource));
            let has_never_started = |part: &Text| {
                failed_starts.contains(part) && !runs.contains_key(&ResourceRun { resource: part, is_promoted: false })
            };
            let has_served = !life.service.parts.iter().any(has_never_started);
            life.known_since = own.map(|(_, at)| *at).min().filter(|_| has_served).unwrap_or(NEVER);
        }
        Self { lives, carried: outside.into_iter().flat_map(|incident| incident.downtimes).collect() }
    }

    /// The service that a resource belongs to.
    pub(super) fn service_of(&self, resource: &str) -> Option<&PastService> {
        self.lives.values().map(|life| &life.service).find(|service| service.has(resource))
    }

    /// Whether a resource belongs to a service.
    pub(super) fn is_part(&self, resource: &str, service: &Text) -> bool {
        self.lives.get(service).is_some_and(|life| life.service.has(resource))
    }
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ResourceRun<'a> {
    resource: &'a Text,
    is_promoted: bool,
}

/// When each resource is first known to run, and to be promoted.
fn first_runs(timeline: &Timeline) -> BTreeMap<ResourceRun<'_>, Stamp> {
    let mut runs = BTreeMap::new();
    for occurrence in &timeline.occurrences {
        let OccurrenceKind::Operation(call) = &occurrence.what else { continue };
        if matches!(call.result, CallResult::Ok | CallResult::Promoted)
            && !matches!(call.task, CallTask::Stop | CallTask::Demote)
        {
            let is_promoted = call.task == CallTask::Promote || call.result == CallResult::Promoted;
            runs.entry(ResourceRun { resource: &call.resource, is_promoted }).or_insert(occurrence.at);
        }
    }
    runs
}

impl History {
    /// Computes [`History::services`] from the downtimes.
    pub(super) fn add_up(&mut self) {
        let period = TimeSpan { from: self.since, to: self.until };
        let lives = &self.courses.lives;
        let present = lives.iter().filter(|(_, life)| life.configured.iter().any(|span| span.overlaps(period)));
        let mut downtimes: BTreeMap<_, Vec<_>> = present.map(|(id, _)| (id, Vec::new())).collect();
        for downtime in self.incidents.iter().flat_map(|incident| &incident.downtimes).chain(&self.courses.carried) {
            if downtime.span().overlaps(period) || downtimes.contains_key(&downtime.service) {
                downtimes.entry(&downtime.service).or_default().push(downtime);
            }
        }
        let mut before_period: BTreeMap<&Text, Duration> = BTreeMap::new();
        for incident in self.incidents.iter().filter(|incident| incident.began >= period.from) {
            for downtime in incident.downtimes.iter().filter(|downtime| !downtime.is_frozen()) {
                let Some(span) = downtime.recorded_span() else { continue };
                *before_period.entry(&downtime.service).or_default() += period.from.since(span.from);
            }
        }
        let mut planned: BTreeMap<&Text, Vec<&ServiceDowntime>> = BTreeMap::new();
        for downtime in self.incidents.iter().filter(|own| own.is_planned()).flat_map(|own| &own.downtimes) {
            planned.entry(&downtime.service).or_default().push(downtime);
        }
        let totals = downtimes.into_iter().map(|(service, downtimes)| {
            let claims = claims(lives.get(service), &downtimes, &self.coverage.missing, period);
            let counted = downtimes.iter().filter(|down| down.interruption != Interruption::FrozenUntilDown);
            let outages: Vec<_> = counted.filter(|down| down.span().overlaps(period)).copied().collect();
            let earlier = before_period.get(service).copied().unwrap_or_default();
            let planned = planned.get(service).map_or_default(|own| interrupted_time(own, period));
            ServiceTotal { planned, ..ServiceTotal::of(service, &outages, lane(&claims, period), earlier) }
        });
        self.services = totals.collect();
    }
}

/// All that is known about the states of a service. The spans overlap.
fn claims(
    life: Option<&ServiceLife>,
    downtimes: &[&ServiceDowntime],
    missing: &[TimeSpan],
    period: TimeSpan,
) -> Vec<LaneSpan> {
    let configured = life.map_or(core::slice::from_ref(&period), |life| &life.configured);
    let mut claims: Vec<_> = configured.iter().map(|&span| LaneSpan { span, state: LaneState::Up }).collect();
    let mut unknown = missing.to_vec();
    // A service that goes down has run before.
    if let Some(life) = life.filter(|life| downtimes.iter().all(|down| down.span().from > life.known_since)) {
        unknown.push(TimeSpan { from: period.from, to: life.known_since });
    }
    for downtime in downtimes {
        unknown.extend(downtime.missing.map(|_| downtime.span()));
        let Some(span) = downtime.recorded_span() else { continue };
        claims.push(LaneSpan { span, state: if downtime.is_frozen() { LaneState::Frozen } else { LaneState::Down } });
    }
    claims.extend(unknown.into_iter().map(|span| LaneSpan { span, state: LaneState::Unknown }));
    claims
}

/// The state that counts at each time of the period.
fn lane(claims: &[LaneSpan], period: TimeSpan) -> Vec<LaneSpan> {
    let mut changes: BTreeMap<Stamp, BTreeMap<LaneState, i64>> = BTreeMap::from([(period.to, BTreeMap::new())]);
    for claim in claims {
        let Some(span) = claim.span.within(period) else { continue };
        *changes.entry(span.from).or_default().entry(claim.state).or_default() += 1;
        *changes.entry(span.to).or_default().entry(claim.state).or_default() -= 1;
    }
    let mut lane: Vec<LaneSpan> = Vec::new();
    let mut counts: BTreeMap<LaneState, i64> = BTreeMap::new();
    for (to, change) in changes {
        let state = counts.iter().rfind(|(_, count)| **count > 0).map_or(LaneState::Unknown, |(state, _)| *state);
        lane.pop_if(|last| last.state == state);
        let from = lane.last().map_or(period.from, |last| last.span.to);
        if from < to {
            lane.push(LaneSpan { span: TimeSpan { from, to }, state });
        }
        for (state, difference) in change {
            *counts.entry(state).or_default() += difference;
        }
    }
    lane
}

fn time_in(lane: &[LaneSpan], state: LaneState) -> Duration {
    lane.iter().filter(|part| part.state == state).map(|part| part.span.length()).sum()
}

/// For how long a service was down or frozen by these downtimes, which can overlap.
fn interrupted_time(downtimes: &[&ServiceDowntime], period: TimeSpan) -> Duration {
    let lane = lane(&claims(None, downtimes, &[], period), period);
    time_in(&lane, LaneState::Down) + time_in(&lane, LaneState::Frozen)
}

impl ServiceTotal {
    /// The time in which it was down or frozen, without the planned part.
    pub fn unplanned(&self) -> Duration {
        (self.down + self.frozen).saturating_sub(self.planned)
    }

    /// `earlier`: the downtime before the first record of an incident, as far as it lies before the period.
    fn of(service: &Text, outages: &[&ServiceDowntime], lane: Vec<LaneSpan>, earlier: Duration) -> Self {
        let down = earlier + time_in(&lane, LaneState::Down);
        let frozen = time_in(&lane, LaneState::Frozen);
        let known = down + frozen + time_in(&lane, LaneState::Up);
        let unknown_outages = outages.iter().filter(|outage| outage.missing.is_some()).count();
        let is_telling = outages.is_empty() || unknown_outages == 0 && known >= SHORTEST_SAMPLE;
        Self {
            service: service.clone(),
            outages: outages.len(),
            unknown_outages,
            down,
            frozen,
            planned: Duration::ZERO,
            availability: percent_without(down + frozen, known).filter(|_| is_telling),
            lane,
        }
    }

    /// `down 74 s, frozen 40 s`.
    pub fn downtime_text(&self) -> String {
        let times = [("down", self.down), ("frozen", self.frozen)].into_iter().filter(|(_, time)| !time.is_zero());
        let bound = if self.unknown_outages > 0 { "at least " } else { "" };
        let parts: Vec<_> = times.map(|(state, time)| format!("{state} {bound}{}", length_text(time))).collect();
        if parts.is_empty() {
            let text = match self.availability {
                _ if self.outages > 0 => "downtime unknown",
                None => "not seen running",
                Some(_) => "no downtime",
            };
            return text.to_owned();
        }
        let remark = match self.unknown_outages {
            0 if self.availability.is_some() => String::new(),
            0 => "; records too short for a percentage".to_owned(),
            unknown => format!(", {} of unknown length", count(unknown, "outage")),
        };
        let shares = match (self.planned.is_zero(), self.unplanned().is_zero()) {
            (true, _) => String::new(),
            (false, true) => " (all planned)".to_owned(),
            (false, false) => {
                format!(" (planned {}, unplanned {})", length_text(self.planned), length_text(self.unplanned()))
            }
        };
        parts.join(", ") + &shares + &remark
    }

    /// `99.982 %`. Only figures close to 100 need all their digits.
    pub fn availability_text(&self) -> String {
        match self.availability {
            None => "unknown".to_owned(),
            Some(percent) if percent < 99.0 => format!("{:.1} %", (percent * 10.0).floor() / 10.0),
            Some(percent) => format!("{percent} %"),
        }
    }
}
