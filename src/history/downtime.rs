//! One interruption of a service, and its one figure: the measured time, or else the likeliest one with its bounds.

use core::time::Duration;
use std::collections::BTreeSet;

use super::Incident;
use super::occurrence::Occurrence;
use super::story::IncidentKind;
use super::uptime::ServiceKind;
use crate::action::{Downtime, TimeRange};
use crate::model::{NodeName, Text};
use crate::wire::Stamp;

/// Within a longer range, no moment deserves to be called likely.
const LONGEST_GUESS: Duration = Duration::from_mins(30);

/// The end of what has none in the records.
pub(super) const NEVER: Stamp = Stamp::from_secs(1 << 36);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct TimeSpan {
    pub(crate) from: Stamp,
    pub(crate) to: Stamp,
}

impl TimeSpan {
    pub(crate) fn length(self) -> Duration {
        self.to.since(self.from)
    }

    pub(super) fn overlaps(self, other: Self) -> bool {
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
    /// It was stopped in order to be deleted: that is no downtime.
    Retired,
    /// It has stopped, and may have started on a node without records.
    Unrecorded,
    /// It ran, but DRBD let its writes wait.
    Frozen,
    FrozenUntilDown,
}

#[derive(Debug, Clone)]
pub(crate) struct ServiceDowntime {
    pub(crate) service: Text,
    pub(crate) from_node: NodeName,
    pub(crate) began: TimeRange,
    /// When and where it ran again; `None`: not within the records.
    pub(crate) back: Option<(TimeRange, NodeName)>,
    pub(super) interruption: Interruption,
    pub(super) likely: TimeSpan,
    /// The figure of hatui's own stopwatch.
    pub(super) measured: Option<Downtime>,
    kind: ServiceKind,
}

impl ServiceDowntime {
    pub(super) fn new(service: &Text, kind: ServiceKind, node: &NodeName, began: LikelyTime) -> Self {
        Self {
            service: service.clone(),
            from_node: node.clone(),
            began: began.range,
            back: None,
            interruption: Interruption::Down,
            likely: TimeSpan { from: began.likeliest, to: NEVER },
            measured: None,
            kind,
        }
    }

    pub(super) fn end(&mut self, at: LikelyTime, node: &NodeName) {
        self.back = Some((at.range, node.clone()));
        self.likely.to = at.likeliest.max(self.likely.from);
    }

    pub(crate) fn is_frozen(&self) -> bool {
        matches!(self.interruption, Interruption::Frozen | Interruption::FrozenUntilDown)
    }

    pub(crate) fn is_measured(&self) -> bool {
        self.measured.is_some()
    }

    /// From its likeliest beginning to its likeliest end.
    pub(crate) fn span(&self) -> TimeSpan {
        let from = self.measured.map_or(self.likely.from, |measured| self.likely.to.before(measured.middle()));
        TimeSpan { from, ..self.likely }
    }

    /// The bounds of its length; `None`: it has no end in the records.
    pub(crate) fn length(&self) -> Option<Downtime> {
        self.measured.or_else(|| self.back.as_ref().map(|(ended, _)| Downtime::of(self.began, *ended)))
    }

    pub(crate) fn likeliest(&self) -> Option<Duration> {
        self.length().map(|bounds| self.span().length().max(bounds.least()).min(bounds.most()))
    }

    /// Whether the records leave much more time open than they show.
    fn is_vague(&self) -> bool {
        self.length().is_some_and(|bounds| bounds.most() > self.span().length() + LONGEST_GUESS)
    }

    /// `web down 12 s`.
    pub(crate) fn short(&self) -> String {
        let service = &self.service;
        let state = if self.is_frozen() { "frozen" } else { "down" };
        match (self.measured, self.likeliest()) {
            (Some(measured), _) => format!("{service} {state} {measured}"),
            (_, Some(length)) if self.is_vague() => format!("{service} {state} {} or more", length_text(length)),
            (_, Some(length)) => format!("{service} {state} {}", length_text(length)),
            _ if self.interruption == Interruption::Unrecorded => format!("{service} down for an unknown time"),
            _ => format!("{service} {state} to the end of the records"),
        }
    }

    /// `web down 12 s (9–15 s)`.
    pub(crate) fn summary(&self) -> String {
        match self.length() {
            Some(_) if self.is_measured() => format!("{} (measured)", self.short()),
            Some(bounds) if self.is_vague() => format!("{} (up to {})", self.short(), length_text(bounds.most())),
            Some(bounds) if bounds.least() < bounds.most() => format!("{} ({})", self.short(), bounds.bounds_text()),
            _ => self.short(),
        }
    }

    pub(crate) fn description(&self) -> String {
        let summary = self.summary();
        let from = &self.from_node;
        match (self.interruption, &self.back) {
            (Interruption::Frozen, _) => format!("{summary}: it ran on {from}, but DRBD allowed no write"),
            (Interruption::FrozenUntilDown, _) => format!("{summary}: no write on {from} before it went down"),
            (Interruption::DownUntilDeleted, _) => format!("{summary}, until it was deleted"),
            (Interruption::Unrecorded, _) => {
                format!("{summary}: it may have moved from {from} to a node without records")
            }
            (_, Some((_, node))) if self.kind == ServiceKind::Clone => format!("{summary}, first back on {node}"),
            (_, Some((_, node))) if node == from => format!("{summary}, back on {node}"),
            (_, Some((_, node))) => format!("{summary}, moved from {from} to {node}"),
            (_, None) => format!("{summary}, last on {from}"),
        }
    }
}

/// `4.2 s`, `124 s`, `35 min`, `2 h 10 min`: the units change where those of a [`Downtime`] do.
pub(crate) fn length_text(length: Duration) -> String {
    match length.as_secs() {
        seconds @ 0..10 => format!("{seconds}.{} s", length.subsec_millis() / 100),
        seconds @ 10..600 => format!("{seconds} s"),
        seconds @ 600..7200 => format!("{} min", seconds / 60),
        seconds => format!("{} h {} min", seconds / 3600, seconds % 3600 / 60),
    }
}

impl Incident {
    /// Two downtimes that can have begun together are one: without logs, each resource of a group gives its own.
    pub(super) fn add_downtime(&mut self, next: ServiceDowntime) {
        if next.interruption == Interruption::Retired {
            return;
        }
        match self.downtimes.iter_mut().rfind(|known| known.service == next.service) {
            Some(known) if next.began.earliest <= known.began.earliest => {
                let likely = TimeSpan { from: known.likely.from.min(next.likely.from), ..next.likely };
                *known = ServiceDowntime { from_node: known.from_node.clone(), likely, ..next };
            }
            _ => self.downtimes.push(next),
        }
    }

    /// Whether no service can have run, though the records do not show which ran before.
    pub(crate) fn has_unknown_downtime(&self) -> bool {
        self.downtimes.is_empty() && self.cause.kind == IncidentKind::AllNodesLost
    }

    /// The longest downtime, or one without an end.
    pub(crate) fn worst_downtime(&self) -> Option<&ServiceDowntime> {
        self.downtimes.iter().max_by_key(|down| (!down.is_frozen(), down.likeliest().unwrap_or(Duration::MAX)))
    }

    /// The worst downtime, and how many other services were interrupted.
    pub(crate) fn downtime_summary(&self) -> Option<String> {
        let worst = self.worst_downtime()?;
        let services: BTreeSet<_> = self.downtimes.iter().map(|down| &down.service).collect();
        Some(match services.len() - 1 {
            0 => worst.short(),
            others => format!("{} (+{others} more)", worst.short()),
        })
    }
}
