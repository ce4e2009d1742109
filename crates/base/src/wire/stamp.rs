//! Timestamps, the only time in the pure layers.

use core::ops::Add;
use core::time::Duration;

use jiff::Timestamp;
use jiff::civil::Date;

const EPOCH: Date = Date::constant(1970, 1, 1);

/// A point in time: microseconds since 1970-01-01 00:00 UTC, by the clock of the host that hatui runs on.
///
/// Stamps never go back within a session, even if the clock is set back.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Stamp(u64);

impl Stamp {
    /// The stamp `micros` microseconds after the epoch.
    pub const fn from_micros(micros: u64) -> Self {
        Self(micros)
    }

    /// The stamp `seconds` seconds after the epoch.
    pub const fn from_secs(seconds: u64) -> Self {
        Self(seconds.saturating_mul(1_000_000))
    }

    /// Microseconds since the epoch.
    pub const fn micros(self) -> u64 {
        self.0
    }

    /// Whole seconds since the epoch.
    pub const fn secs(self) -> u64 {
        self.0 / 1_000_000
    }

    /// The time in UTC, as ISO 8601 with a space: `2026-11-25 22:00:00Z`.
    pub fn utc(self) -> String {
        let (year, month, day) = civil(self.secs() / 86_400);
        let second = self.secs() % 86_400;
        format!("{year:04}-{month:02}-{day:02} {:02}:{:02}:{:02}Z", second / 3600, second / 60 % 60, second % 60)
    }

    /// Parses a time of RFC 3339, such as that of [`Stamp::utc`]; `None` for another format, or a time before the epoch.
    pub fn from_utc(text: &str) -> Option<Self> {
        let time: Timestamp = text.parse().ok()?;
        time.as_microsecond().try_into().ok().map(Self)
    }

    /// The time `span` earlier, not before the epoch.
    #[must_use]
    pub fn before(self, span: Duration) -> Self {
        Self(self.0.saturating_sub(u64::try_from(span.as_micros()).unwrap_or(u64::MAX)))
    }

    /// The time since `earlier`; zero if `earlier` is later.
    pub const fn since(self, earlier: Self) -> Duration {
        Duration::from_micros(self.0.saturating_sub(earlier.0))
    }
}

/// The year, month and day that is `days` days after 1970-01-01 in the Gregorian calendar.
pub fn civil(days: u64) -> (u64, u64, u64) {
    // The calendar repeats after 400 years, and that of jiff ends with the year 9999.
    const DAYS_OF_400_YEARS: u64 = 146_097;
    let date = EPOCH.saturating_add(Duration::from_hours(days % DAYS_OF_400_YEARS * 24));
    (date.year() as u64 + days / DAYS_OF_400_YEARS * 400, date.month() as u64, date.day() as u64)
}

impl Add<Duration> for Stamp {
    type Output = Self;

    fn add(self, duration: Duration) -> Self {
        Self(self.0.saturating_add(u64::try_from(duration.as_micros()).unwrap_or(u64::MAX)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stamp_is_formatted_in_utc() {
        assert_eq!(Stamp::from_secs(1_800_000_000).utc(), "2027-01-15 08:00:00Z");
        assert_eq!(Stamp::from_secs(253_402_300_800).utc(), "10000-01-01 00:00:00Z");
        assert_eq!(Stamp::from_secs(951_782_400).utc(), "2000-02-29 00:00:00Z");
    }

    #[test]
    fn utc_format_round_trips() {
        for secs in [0, 951_782_399, 951_782_400, 951_868_800, 1_800_000_000, 4_102_444_799] {
            let at = Stamp::from_secs(secs);
            assert_eq!(Stamp::from_utc(&at.utc()), Some(at), "{}", at.utc());
        }
        assert_eq!(Stamp::from_utc("2027-01-15T08:00:00Z"), Some(Stamp::from_secs(1_800_000_000)));
        for text in
            ["", "Z", "2027-01-15", "2027-01-15 08:00:00", "2027-13-15 08:00:00Z", "x-1-1 1:1:1Z", "1-1-1-1 1:1:1Z"]
        {
            assert_eq!(Stamp::from_utc(text), None, "{text}");
        }
    }

    #[test]
    fn time_since_later_stamp_is_zero() {
        let (early, late) = (Stamp::from_secs(10), Stamp::from_secs(12));
        assert_eq!(late.since(early), Duration::from_secs(2));
        assert_eq!(early.since(late), Duration::ZERO);
        assert_eq!(early + Duration::from_secs(2), late);
    }
}
