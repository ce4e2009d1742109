//! The time that a history covers, as people write it.

use core::time::Duration;

use jiff::civil::{DateTime, Time};
use jiff::tz::TimeZone;
use jiff::{Span, Timestamp};

use crate::wire::Stamp;

/// Records are read this much beyond both ends, so that an incident at an end is whole.
const MARGIN: Duration = Duration::from_hours(1);

/// `None`: as far as the records go.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Period {
    pub(crate) since: Option<Stamp>,
    pub(crate) until: Option<Stamp>,
}

impl Period {
    pub(crate) fn days_before(until: Stamp, days: u32) -> Self {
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

/// Reads `12h`, `2 days ago`, `yesterday`, `22:00` (the last one), `2026-10-25 02:30`, the same with an offset, and `@SECONDS`.
pub(crate) fn parse_time(text: &str, now: Stamp, zone: &TimeZone) -> Option<Stamp> {
    let text = text.trim();
    let now = timestamp(now).to_zoned(zone.clone());
    let local = |wall: DateTime| stamp(zone.to_timestamp(wall).ok()?);
    let time_of_day =
        |text: &str| text.split_once(':').and_then(|(hour, rest)| format!("{hour:0>2}:{rest}").parse::<Time>().ok());
    for (word, day) in [("today", now.date()), ("yesterday", now.date().yesterday().ok()?)] {
        match text.strip_prefix(word).map(str::trim) {
            Some("") => return local(day.into()),
            Some(time) => return local(day.to_datetime(time_of_day(time)?)),
            None => {}
        }
    }
    if text == "now" {
        stamp(now.timestamp())
    } else if let Some(seconds) = text.strip_prefix('@') {
        seconds.parse::<u32>().ok().map(|seconds| Stamp::from_secs(seconds.into()))
    } else if let Ok(exact) = text.parse::<Timestamp>() {
        stamp(exact)
    } else if let Ok(wall) = text.parse() {
        local(wall)
    } else if text.contains(':') {
        let time = time_of_day(text)?;
        local(if time > now.time() { now.date().yesterday().ok()? } else { now.date() }.to_datetime(time))
    } else {
        stamp(now.checked_sub(text.parse::<Span>().ok()?.abs()).ok()?.timestamp())
    }
}
