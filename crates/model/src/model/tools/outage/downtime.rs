//! The downtime of a service: from the last moment when it was known to run, to the first when it is known to run again.

use core::fmt;
use core::ops::Add;
use core::time::Duration;

use serde::{Deserialize, Serialize};

use crate::model::values::units::millis;
use crate::wire::Stamp;

/// The time of an event, as a range.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TimeRange {
    /// The earliest possible time.
    pub earliest: Stamp,
    /// The latest possible time.
    pub latest: Stamp,
}

impl TimeRange {
    /// An observed event.
    pub fn at(at: Stamp) -> Self {
        Self { earliest: at, latest: at }
    }

    /// An event between two moments.
    pub fn between(earliest: Stamp, latest: Stamp) -> Self {
        Self { earliest: earliest.min(latest), latest }
    }
}

/// A downtime: a range if its exact start or end is unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Downtime {
    /// The minimum, in milliseconds.
    least_ms: u64,
    /// The maximum, in milliseconds.
    most_ms: u64,
    #[serde(default, skip_serializing_if = "DowntimeSource::is_watching")]
    source: DowntimeSource,
    /// The likeliest length by the nodes' records, in milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    likeliest_ms: Option<u64>,
}

/// Where the bounds of a downtime come from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum DowntimeSource {
    #[default]
    Watching,
    /// The nodes' logs and scheduler inputs.
    Records,
    /// The states before and after a time without data. A source of a later release counts as this one.
    #[serde(other)]
    Gap,
}

impl DowntimeSource {
    #[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
    fn is_watching(&self) -> bool {
        *self == Self::Watching
    }
}

/// Bounds closer than this, in milliseconds, are not worth showing.
const EXACT_MS: u64 = 500;

/// Between bounds further apart than this, in milliseconds, no figure is likely.
const VAGUE_MS: u64 = 60_000;

/// The same after a gap, which makes no moment in it likelier than another.
const VAGUE_AFTER_GAP_MS: u64 = 3_000;

impl Downtime {
    /// The downtime between the stop of a service and its next start.
    pub fn of(from: TimeRange, to: TimeRange) -> Self {
        Self {
            least_ms: millis(to.earliest.since(from.latest)),
            most_ms: millis(to.latest.since(from.earliest)),
            ..Self::default()
        }
    }

    /// A downtime that is known exactly.
    pub fn from_millis(milliseconds: u64) -> Self {
        Self { least_ms: milliseconds, most_ms: milliseconds, ..Self::default() }
    }

    /// The same after a time without data. The service can have run for `unseen` of its least time.
    #[must_use]
    pub fn with_gap(self, unseen: Duration) -> Self {
        Self { source: DowntimeSource::Gap, least_ms: self.least_ms.saturating_sub(millis(unseen)), ..self }
    }

    /// The same bounds, as the nodes' records give them. Without a likeliest length they stay a range.
    #[must_use]
    pub fn of_records(self, likeliest: Option<Duration>) -> Self {
        Self { source: DowntimeSource::Records, likeliest_ms: likeliest.map(millis), ..self }
    }

    /// The same without what hatui has seen to be too short or too long.
    #[must_use]
    pub fn within(self, least: Duration, most: Duration) -> Self {
        let most_ms = self.most_ms.min(millis(most));
        let least_ms = self.least_ms.max(millis(least)).min(most_ms);
        Self { least_ms, most_ms, likeliest_ms: self.likeliest_ms.map(|ms| ms.clamp(least_ms, most_ms)), ..self }
    }

    pub fn source(self) -> DowntimeSource {
        self.source
    }

    /// How far apart its bounds are.
    pub fn width(self) -> Duration {
        self.most().saturating_sub(self.least())
    }

    /// The minimum.
    pub fn least(self) -> Duration {
        Duration::from_millis(self.least_ms)
    }

    /// The maximum.
    pub fn most(self) -> Duration {
        Duration::from_millis(self.most_ms)
    }

    /// The likeliest value of a measurement.
    pub fn middle(self) -> Duration {
        Duration::from_millis(self.likeliest_ms.unwrap_or(self.least_ms.midpoint(self.most_ms)))
    }

    /// The figure as it is written, rounded down; `None`: only its bounds are.
    pub fn as_shown(self) -> Option<Duration> {
        let ms = self.figure_ms()?;
        let unit = if self.has_tenths(ms) { 100 } else { self.unit().0 };
        Some(Duration::from_millis(ms / unit * unit))
    }

    fn has_tenths(self, figure_ms: u64) -> bool {
        figure_ms < if self.is_exact() { 120_000 } else { 10_000 }
    }

    /// Both bounds, however close they are: `0.4–0.7 s`, `28–30 s`.
    pub fn bounds_text(self) -> String {
        if self.most_ms < 10_000 {
            let least = self.least_ms / 100;
            let most = self.most_ms.div_ceil(100);
            return format!("{}.{}–{}.{} s", least / 10, least % 10, most / 10, most % 10);
        }
        self.range_text()
    }

    /// The unit that suits it, in milliseconds and by name.
    fn unit(self) -> (u64, &'static str) {
        match self.most_ms {
            0..600_000 => (1000, "s"),
            600_000..7_200_000 => (60_000, "min"),
            _ => (3_600_000, "h"),
        }
    }

    /// An estimate for the next time: `about 7 s`.
    pub fn about(self) -> String {
        match self.figure_ms() {
            Some(ms @ 0..120_000) => format!("about {} s", ((ms + 500) / 1000).max(1)),
            _ => format!("about {self}"),
        }
    }

    /// The figure, with its bounds if they are not close: `7.2 s`, `29 s (28–30 s)`.
    pub fn with_bounds(self) -> String {
        if self.is_exact() || self.figure_ms().is_none() {
            self.to_string()
        } else {
            format!("{self} ({})", self.range_text())
        }
    }

    fn range_text(self) -> String {
        let (unit, unit_name) = self.unit();
        format!("{}–{} {unit_name}", self.least_ms / unit, self.most_ms.div_ceil(unit))
    }

    fn is_exact(self) -> bool {
        self.most_ms.saturating_sub(self.least_ms) < EXACT_MS
    }

    /// The likeliest length, in milliseconds; `None`: the bounds are too far apart for one.
    fn figure_ms(self) -> Option<u64> {
        let widest = match self.source {
            DowntimeSource::Records => return self.likeliest_ms,
            DowntimeSource::Watching => VAGUE_MS,
            DowntimeSource::Gap => VAGUE_AFTER_GAP_MS,
        };
        (self.most_ms.saturating_sub(self.least_ms) <= widest).then_some(self.least_ms.midpoint(self.most_ms))
    }
}

impl Add for Downtime {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        let source = match (self.source, other.source) {
            (DowntimeSource::Gap, _) | (_, DowntimeSource::Gap) => DowntimeSource::Gap,
            (DowntimeSource::Watching, DowntimeSource::Watching) => DowntimeSource::Watching,
            _ => DowntimeSource::Records,
        };
        let figures = self.figure_ms().zip(other.figure_ms()).filter(|_| source == DowntimeSource::Records);
        Self {
            source,
            likeliest_ms: figures.map(|(own, other)| own.saturating_add(other)),
            least_ms: self.least_ms.saturating_add(other.least_ms),
            most_ms: self.most_ms.saturating_add(other.most_ms),
        }
    }
}

/// The one figure of an outage: `7.2 s`, `29 s`. After a long time without data there are only its bounds: `30–32 min`.
impl fmt::Display for Downtime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(ms) = self.figure_ms() else { return f.write_str(&self.range_text()) };
        if self.has_tenths(ms) {
            return write!(f, "{}.{} s", ms / 1000, ms % 1000 / 100);
        }
        let (unit, unit_name) = self.unit();
        write!(f, "{} {unit_name}", ms / unit)
    }
}

/// One step of a recovery.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PhaseLength {
    pub name: &'static str,
    /// In whole tenths of a second, as it is shown.
    pub length: Duration,
}

/// The names of the phases.
impl PhaseLength {
    pub const DETECTION: &'static str = "detection";
    pub const DETECTION_AND_FENCING: &'static str = "detection and fencing";
    pub const FENCING: &'static str = "fencing";
    pub const STOPPING: &'static str = "stopping";
    pub const TAKING_OVER: &'static str = "taking over";
    pub const WAITING: &'static str = "waiting for the node";
    pub const STARTING: &'static str = "starting";
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn downtime_has_one_figure_unless_it_is_vague() {
        let down = |least_ms: u64, most_ms: u64| Downtime { least_ms, most_ms, ..Downtime::default() };
        let table = [
            (down(7_200, 7_200), "7.2 s", "about 7 s"),
            (down(300, 300), "0.3 s", "about 1 s"),
            (down(7_000, 7_499), "7.2 s", "about 7 s"),
            (down(28_100, 29_900), "29 s (28–30 s)", "about 29 s"),
            (down(0, 10_000), "5.0 s (0–10 s)", "about 5 s"),
            (down(2_000, 60_000).with_gap(Duration::ZERO), "2–60 s", "about 2–60 s"),
            (down(4_000, 6_000).with_gap(Duration::ZERO), "5.0 s (4–6 s)", "about 5 s"),
            (down(9_000, 19_000).of_records(Some(Duration::from_secs(12))), "12 s (9–19 s)", "about 12 s"),
            (down(306_000, 306_000), "306 s", "about 306 s"),
            (down(1_800_000, 1_900_000), "30–32 min", "about 30–32 min"),
            (down(1_800_000, 1_800_001), "30 min", "about 30 min"),
            (down(9_000_000, 9_000_000), "2 h", "about 2 h"),
        ];
        for (downtime, text, about) in table {
            assert_eq!((downtime.with_bounds().as_str(), downtime.about().as_str()), (text, about));
        }
    }

    #[test]
    fn downtime_spans_stop_to_start() {
        let at = |second: u64| Stamp::from_secs(second);
        let (cut, back) = (TimeRange::between(at(10), at(11)), TimeRange::between(at(39), at(40)));
        let downtime = Downtime::of(cut, back);
        assert_eq!((downtime.least(), downtime.most()), (Duration::from_secs(28), Duration::from_secs(30)));
        assert_eq!(Downtime::of(back, cut), Downtime::default(), "an end before the start is no downtime");
        assert_eq!((downtime + Downtime::of(TimeRange::at(at(1)), TimeRange::at(at(3)))).to_string(), "31 s");
    }
}
