//! One interruption of a service, and its one figure: the measured time, or else the likeliest one with its bounds.

use core::time::Duration;
use std::collections::BTreeSet;

use super::Incident;
use super::occurrence::Occurrence;
use super::story::IncidentKind;
use crate::model::tools::outage::downtime::{Downtime, TimeRange};
use crate::model::units::millis;
use crate::model::{NodeName, ServiceShape, Text};
use crate::wire::Stamp;

/// Within a longer range, no moment deserves to be called likely.
const LONGEST_GUESS: Duration = Duration::from_mins(30);

/// How far apart the bounds of a length are if its two ends are only known to the second.
const ROUNDING: Duration = Duration::from_secs(2);

/// The end of what has none in the records.
pub(super) const NEVER: Stamp = Stamp::from_secs(1 << 36);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TimeSpan {
    pub from: Stamp,
    pub to: Stamp,
}

impl TimeSpan {
    pub(crate) fn length(self) -> Duration {
        self.to.since(self.from)
    }

    pub fn overlaps(self, other: Self) -> bool {
        self.from <= other.to && other.from <= self.to
    }

    /// The part within another span; `None`: it is empty.
    pub(super) fn within(self, other: Self) -> Option<Self> {
        Some(Self { from: self.from.max(other.from), to: self.to.min(other.to) }).filter(|part| part.from < part.to)
    }
}

/// A moment of which the records give only bounds.
#[derive(Debug, Clone, Copy)]
pub(super) struct LikelyTime {
    pub(super) range: TimeRange,
    pub(super) likeliest: Stamp,
}

impl LikelyTime {
    pub(super) fn of(occurrence: &Occurrence) -> Self {
        Self::middle(TimeRange::between(occurrence.earliest.unwrap_or(occurrence.at), occurrence.at))
    }

    pub(super) fn latest(range: TimeRange) -> Self {
        Self { range, likeliest: range.latest }
    }

    pub(super) fn middle(range: TimeRange) -> Self {
        let width = range.latest.since(range.earliest);
        if width > LONGEST_GUESS { Self::latest(range) } else { Self { range, likeliest: range.earliest + width / 2 } }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Interruption {
    Down,
    /// The service was down until it was deleted.
    DownUntilDeleted,
    /// It was stopped in order to be deleted, has turned out to have run on, or has no clients: that is no downtime.
    Retired,
    /// It ran, but DRBD let its writes wait.
    Frozen,
    FrozenUntilDown,
}

/// The first record of a downtime.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum DowntimeOnset {
    /// A stop, a demotion, or another operation that has failed.
    Operation,
    FailedMonitor,
    /// The loss of its node, or a probe that misses it afterwards.
    NodeLoss,
    /// Only the next start shows that the service had stopped.
    StartElsewhere,
}

/// Why the length of an interruption is unknown.
#[derive(Debug, Clone, Copy)]
pub(super) enum MissingRecord {
    Beginning,
    /// It failed or its node was lost, and it may have run on.
    Stop,
    /// It ran again within these bounds. The later one can be [`NEVER`].
    End(TimeRange),
}

impl MissingRecord {
    pub(super) const ANY_END: Self = Self::End(TimeRange { earliest: Stamp::from_secs(0), latest: NEVER });
}

#[derive(Debug, Clone)]
pub struct ServiceDowntime {
    pub service: Text,
    pub from_node: NodeName,
    pub(crate) began: TimeRange,
    /// When and where it ran again; `None`: not within the records.
    pub back: Option<(TimeRange, NodeName)>,
    pub(super) interruption: Interruption,
    pub(super) onset: DowntimeOnset,
    /// The last start before it, or 0 if the records have none.
    pub(super) ran_since: Stamp,
    pub(super) missing: Option<MissingRecord>,
    pub(super) likely: TimeSpan,
    /// The figure of hatui's own stopwatch.
    pub(super) measured: Option<Downtime>,
    pub measured_phases: Vec<crate::model::tools::outage::downtime::PhaseLength>,
    kind: ServiceShape,
}

impl ServiceDowntime {
    pub(super) fn new(service: &Text, kind: ServiceShape, node: &NodeName, began: LikelyTime) -> Self {
        Self {
            service: service.clone(),
            from_node: node.clone(),
            began: began.range,
            back: None,
            interruption: Interruption::Down,
            onset: DowntimeOnset::Operation,
            ran_since: Stamp::from_secs(0),
            missing: None,
            likely: TimeSpan { from: began.likeliest, to: NEVER },
            measured: None,
            measured_phases: Vec::new(),
            kind,
        }
    }

    pub(super) fn end(&mut self, at: LikelyTime, node: &NodeName) {
        self.back = Some((at.range, node.clone()));
        self.likely.to = at.likeliest.max(self.likely.from);
    }

    pub(super) fn mark_unknown(&mut self, missing: MissingRecord) {
        self.missing = Some(missing);
        self.back = None;
    }

    /// The part of [`Self::span`] that the records show.
    pub(super) fn recorded_span(&self) -> Option<TimeSpan> {
        match self.missing {
            None => Some(self.span()),
            Some(MissingRecord::End(end)) => Some(TimeSpan { from: self.began.latest, to: end.earliest }),
            Some(_) => None,
        }
    }

    pub fn is_frozen(&self) -> bool {
        matches!(self.interruption, Interruption::Frozen | Interruption::FrozenUntilDown)
    }

    pub fn is_measured(&self) -> bool {
        self.measured.is_some()
    }

    /// From its likeliest beginning to its likeliest end.
    pub fn span(&self) -> TimeSpan {
        let from = self.measured.map_or(self.likely.from, |measured| self.likely.to.before(measured.middle()));
        TimeSpan { from, ..self.likely }
    }

    /// The bounds of its length; `None`: it has no end in the records.
    pub(crate) fn length(&self) -> Option<Downtime> {
        self.measured.or_else(|| self.back.as_ref().map(|(ended, _)| Downtime::of(self.began, *ended)))
    }

    /// Its bounds and its figure, as an entry in a list of outages has them; `None`: it has no end in the records.
    pub fn of_records(&self) -> Option<Downtime> {
        Some(self.length()?.of_records(self.figure()))
    }

    /// The lower bound of its length.
    pub fn least(&self) -> Duration {
        self.length().map(Downtime::least).or(self.recorded_span().map(TimeSpan::length)).unwrap_or_default()
    }

    /// The upper bound of its length, which also some interruptions of unknown length have.
    pub fn most(&self) -> Option<Duration> {
        match self.missing {
            Some(MissingRecord::End(end)) if end.latest < NEVER => Some(end.latest.since(self.began.earliest)),
            _ => self.length().map(Downtime::most),
        }
    }

    pub fn likeliest(&self) -> Option<Duration> {
        self.length().map(|bounds| self.span().length().max(bounds.least()).min(bounds.most()))
    }

    /// The figure as [`Self::short`] writes it, rounded down.
    pub fn shown_length(&self) -> Option<Duration> {
        let of_records = || {
            self.figure()
                .map(|length| if length.as_secs() < 10 { length } else { Duration::from_secs(length.as_secs()) })
        };
        self.measured.map_or_else(of_records, Downtime::as_shown)
    }

    /// Its place among others, the worst last. One without an end counts as the longest.
    pub(super) fn gravity(&self) -> impl Ord + use<> {
        (!self.is_frozen(), self.likeliest().or(self.most()).unwrap_or(Duration::MAX))
    }

    /// The likeliest length, unless the records leave much more time open than they show. A monitor runs often.
    fn figure(&self) -> Option<Duration> {
        let is_monitored = self.onset == DowntimeOnset::FailedMonitor;
        self.likeliest().filter(|length| is_monitored || self.most() <= Some(*length + LONGEST_GUESS))
    }

    /// `web down 12 s`.
    pub fn short(&self) -> String {
        let state = if self.is_frozen() { "frozen" } else { "down" };
        let length = match (self.measured, self.figure(), self.most()) {
            (Some(measured), ..) => measured.to_string(),
            (_, Some(length), _) => length_text(length),
            _ if self.least().as_secs() > 0 => format!("at least {}", length_text(self.least())),
            (.., Some(most)) => format!("at most {}", length_text(rounded_up(most))),
            _ if matches!(self.missing, Some(MissingRecord::Stop)) => return format!("{} possibly down", self.service),
            _ => "for an unknown time".to_owned(),
        };
        format!("{} {state} {length}", self.service)
    }

    /// `web down 12 s (9–15 s)`.
    pub(crate) fn summary(&self) -> String {
        let bounds = match (self.figure().and(self.length()), self.most()) {
            _ if self.is_measured() => "measured".to_owned(),
            (Some(bounds), _) if bounds.least() < bounds.most() => bounds_text(bounds),
            (None, Some(most)) if self.least().as_secs() > 0 => format!("up to {}", length_text(rounded_up(most))),
            _ => return self.short(),
        };
        format!("{} ({bounds})", self.short())
    }

    /// The times from which the bounds of its length follow; `None`: no bounds are shown, or they differ by little.
    pub(super) fn origin_of_bounds(&self, time: impl Fn(Stamp) -> String) -> Option<String> {
        let (back, _) = self.back.as_ref().filter(|_| !self.is_measured() && !self.is_frozen())?;
        self.length().filter(|bounds| bounds.most() > bounds.least() + ROUNDING)?;
        let when = |range: TimeRange| match (time(range.earliest), time(range.latest)) {
            (earliest, latest) if earliest == latest => format!("at {latest}"),
            (earliest, latest) => format!("between {earliest} and {latest}"),
        };
        let why = match self.onset {
            DowntimeOnset::NodeLoss => "; a lost node can go on serving until it is fenced",
            DowntimeOnset::FailedMonitor => "; a failure shows only at the next monitor",
            DowntimeOnset::Operation | DowntimeOnset::StartElsewhere => "",
        };
        Some(format!("{} went down {}, and was back {}{why}", self.service, when(self.began), when(*back)))
    }

    pub(crate) fn description(&self) -> String {
        let summary = self.summary();
        let from = &self.from_node;
        if let Some(missing) = self.missing {
            let reason = match missing {
                MissingRecord::Beginning => "the records lack its stop",
                MissingRecord::Stop => "no stop or fencing shows that it did not run on",
                MissingRecord::End(end) if end.latest < NEVER => "it may have run again while records are missing",
                MissingRecord::End(_) => "its end is not in the records",
            };
            return format!("{summary}, last on {from}: {reason}");
        }
        match (self.interruption, &self.back) {
            (Interruption::Frozen, _) => format!("{summary}: it ran on {from}, but DRBD allowed no write"),
            (Interruption::FrozenUntilDown, _) => format!("{summary}: no write on {from} before it went down"),
            (Interruption::DownUntilDeleted, _) => format!("{summary}, until it was deleted"),
            (_, Some((_, node))) if self.kind == ServiceShape::Clone => format!("{summary}, first back on {node}"),
            (_, Some((_, node))) if node == from => format!("{summary}, back on {node}"),
            (_, Some((_, node))) => format!("{summary}, moved from {from} to {node}"),
            (_, None) => format!("{summary}, last on {from}"),
        }
    }
}

/// `4.2 s`, `627 s`, `2 h 10 min`. Below an hour all figures and totals are seconds, so that they can be compared and added.
pub fn length_text(length: Duration) -> String {
    match length.as_secs() {
        seconds @ 0..10 => format!("{seconds}.{} s", length.subsec_millis() / 100),
        seconds @ 10..3600 => format!("{seconds} s"),
        seconds => format!("{} h {} min", seconds / 3600, seconds % 3600 / 60),
    }
}

/// An upper bound in whole units, because [`length_text`] rounds down.
fn rounded_up(length: Duration) -> Duration {
    let unit = if length.as_secs() < 3600 { 1000 } else { 60_000 };
    Duration::from_millis(millis(length).div_ceil(unit).saturating_mul(unit))
}

/// The bounds of a figure, in the units of [`length_text`].
fn bounds_text(bounds: Downtime) -> String {
    let most = length_text(rounded_up(bounds.most()));
    match rounded_up(bounds.most()).as_secs() {
        0..=10 => bounds.bounds_text(),
        11..3600 => format!("{}–{most}", bounds.least().as_secs()),
        _ => format!("{} to {most}", length_text(bounds.least())),
    }
}

impl Incident {
    /// Two downtimes that can have begun together are one: without logs, each resource of a group gives its own.
    pub(super) fn add_downtime(&mut self, next: ServiceDowntime) {
        if next.interruption == Interruption::Retired {
            return;
        }
        match self.downtimes.iter_mut().rfind(|known| known.service == next.service) {
            Some(known) if known.missing.is_none() && next.began.earliest <= known.began.earliest => {
                let likely = TimeSpan { from: known.likely.from.min(next.likely.from), ..next.likely };
                *known =
                    ServiceDowntime { from_node: known.from_node.clone(), ran_since: known.ran_since, likely, ..next };
            }
            _ => self.downtimes.push(next),
        }
    }

    /// Whether services were most likely down, though the records show no downtime.
    pub fn has_unknown_downtime(&self) -> bool {
        self.downtimes.is_empty() && (self.has_open_plan || self.cause.kind == IncidentKind::AllNodesLost)
    }

    pub fn worst_downtime(&self) -> Option<&ServiceDowntime> {
        self.downtimes.iter().max_by_key(|down| down.gravity())
    }

    /// The worst downtime, and how many other services were interrupted.
    pub fn downtime_summary(&self) -> Option<String> {
        let worst = self.worst_downtime()?;
        let services: BTreeSet<_> = self.downtimes.iter().map(|down| &down.service).collect();
        Some(match services.len() - 1 {
            0 => worst.short(),
            others => format!("{} (+{})", worst.short(), crate::model::units::count(others, "resource")),
        })
    }
}
