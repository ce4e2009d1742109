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
}

impl Period {
    pub fn days_before(until: Stamp, days: u32) -> Self {
        Self { since: Some(until.before(Duration::from_hours(24) * days)), until: Some(until) }
    }

    pub(super) fn first_record(self) -> Stamp {
        self.since.map_or(Stamp::from_secs(0), |since| since.before(MARGIN))
    }

    pub(super) fn last_record(self) -> Stamp {
        self.until.map_or(Stamp::from_secs(u32::MAX.into()), |until| until + MARGIN)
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
