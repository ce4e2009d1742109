//! The time that a history covers.

use core::time::Duration;

use jiff::Timestamp;
use jiff::tz::TimeZone;

use crate::wire::Stamp;

/// Records are read this much beyond both ends, so that an incident at an end is whole.
const MARGIN: Duration = Duration::from_hours(1);

/// `None`: as far as the records go.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Period {
    pub since: Option<Stamp>,
    pub until: Option<Stamp>,
    /// Whether each end is counted from the present of this host. It then moves to that of the nodes.
    pub is_since_relative: bool,
    pub is_until_relative: bool,
}

impl Period {
    /// The last days, if this host's clock shows `now`.
    pub fn days_before(now: Stamp, days: u32) -> Self {
        let since = now.before(Duration::from_hours(24) * days);
        Self { since: Some(since), until: Some(now), is_since_relative: true, is_until_relative: true }
    }

    /// The same on a clock that is so many microseconds ahead of this host's.
    pub(super) fn on_clock(self, ahead: i64) -> Self {
        let moved = |at: Option<Stamp>, is_relative: bool| {
            at.map(|at| Stamp::from_micros(at.micros().saturating_add_signed(if is_relative { ahead } else { 0 })))
        };
        let until = moved(self.until, self.is_until_relative);
        let since = moved(self.since, self.is_since_relative).map(|since| since.min(until.unwrap_or(since)));
        Self { since, until, ..self }
    }

    pub(super) fn first_record(self) -> Stamp {
        self.since.map_or(Stamp::from_secs(0), |since| since.before(MARGIN))
    }

    pub(super) fn last_record(self) -> Stamp {
        // The nodes' present is unknown until they are read.
        let until = self.until.filter(|_| !self.is_until_relative);
        until.map_or(Stamp::from_secs(u32::MAX.into()), |until| until + MARGIN)
    }
}

pub(super) fn timestamp(at: Stamp) -> Timestamp {
    i64::try_from(at.micros())
        .ok()
        .and_then(|micros| Timestamp::from_microsecond(micros).ok())
        .unwrap_or(Timestamp::MAX)
}

pub(super) fn stamp(at: Timestamp) -> Option<Stamp> {
    u64::try_from(at.as_microsecond()).ok().map(Stamp::from_micros)
}

/// `2026-10-25 02:30:00 CEST`.
pub fn moment(at: Stamp, zone: &TimeZone) -> String {
    timestamp(at).to_zoned_datetime(zone.clone()).strftime("%Y-%m-%d %H:%M:%S %Z").to_string()
}
