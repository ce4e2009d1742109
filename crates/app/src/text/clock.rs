//! Times as text. The time zone is passed in as an offset from UTC.

use core::time::Duration;

use crate::wire::{Stamp, civil};

/// The largest offset from UTC, in seconds; larger ones are cut to it.
const MAX_OFFSET_S: i32 = 24 * 3600;

/// The time without a status, in the place of a downtime; `None`: there was none.
pub fn unseen_text(unseen: Duration) -> Option<String> {
    (!unseen.is_zero()).then(|| format!("unknown for {} s", unseen.as_secs().max(1)))
}

/// Seconds since 1970 in local time.
fn local_secs(at: Stamp, utc_offset_s: i32) -> u64 {
    at.secs().saturating_add_signed(i64::from(utc_offset_s.clamp(-MAX_OFFSET_S, MAX_OFFSET_S)))
}

/// The time of day, `hh:mm:ss`, where local time is `utc_offset_s` seconds ahead of UTC.
pub fn time(at: Stamp, utc_offset_s: i32) -> String {
    let second = local_secs(at, utc_offset_s) % 86_400;
    format!("{:02}:{:02}:{:02}", second / 3600, second / 60 % 60, second % 60)
}

/// The day, `yyyy-mm-dd`, where local time is `utc_offset_s` seconds ahead of UTC.
pub fn date(at: Stamp, utc_offset_s: i32) -> String {
    let (year, month, day) = civil(local_secs(at, utc_offset_s) / 86_400);
    format!("{year:04}-{month:02}-{day:02}")
}

/// The time of an event, as shown at `now`: `hh:mm:ss`, of another day `mm-dd hh:mm`, after 300 days `yyyy-mm-dd`.
pub fn moment(at: Stamp, now: Stamp, utc_offset_s: i32) -> String {
    const OLD: Duration = Duration::from_hours(300 * 24);
    let second = local_secs(at, utc_offset_s);
    if second / 86_400 == local_secs(now, utc_offset_s) / 86_400 {
        return time(at, utc_offset_s);
    }
    if now.since(at) >= OLD {
        return date(at, utc_offset_s);
    }
    let (_, month, day) = civil(second / 86_400);
    format!("{month:02}-{day:02} {:02}:{:02}", second / 3600 % 24, second / 60 % 60)
}

/// The time zone: `UTC`, or the offset from it (`+02:00`).
pub fn zone(utc_offset_s: i32) -> String {
    let offset = utc_offset_s.clamp(-MAX_OFFSET_S, MAX_OFFSET_S);
    if offset == 0 {
        return "UTC".to_owned();
    }
    let minutes = offset.unsigned_abs() / 60;
    format!("{}{:02}:{:02}", if offset < 0 { '-' } else { '+' }, minutes / 60, minutes % 60)
}

/// A time for machines: UTC, `yyyy-mm-ddThh:mm:ss.mmmZ` (RFC 3339).
pub fn rfc3339(at: Stamp) -> String {
    format!("{}T{}.{:03}Z", date(at, 0), time(at, 0), at.micros() / 1000 % 1000)
}

/// A duration with its unit: `0.4 s`, `37 s`, `4 min`, `3 h`, `2 d`.
pub fn span(length: Duration) -> String {
    crate::model::units::span(length, 10)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_in_local_time() {
        let at = Stamp::from_micros(1_800_000_000_123_456);
        assert_eq!((date(at, 0), time(at, 0)), ("2027-01-15".to_owned(), "08:00:00".to_owned()));
        assert_eq!(time(at, 7200), "10:00:00");
        assert_eq!((date(at, -9 * 3600), time(at, -9 * 3600)), ("2027-01-14".to_owned(), "23:00:00".to_owned()));
        assert_eq!(rfc3339(at), "2027-01-15T08:00:00.123Z");
        assert_eq!([zone(0), zone(7200), zone(-12_600)], ["UTC", "+02:00", "-03:30"]);
    }

    #[test]
    fn moment_includes_date_of_other_days() {
        // 2027-01-15 08:00:00 UTC.
        let now = Stamp::from_secs(1_800_000_000);
        let shown = |hours: u64, offset: i32| moment(now.before(Duration::from_hours(hours)), now, offset);
        assert_eq!([shown(8, 0), shown(9, 0), shown(23, 0)], ["00:00:00", "01-14 23:00", "01-14 09:00"]);
        assert_eq!([shown(9, 7200), shown(10, -3600)], ["01:00:00", "01-14 21:00"]);
        assert_eq!([shown(24 * 299, 0), shown(24 * 300, 0)], ["03-22 08:00", "2026-03-21"]);
    }

    #[test]
    fn date_handles_leap_years() {
        let day = |seconds| date(Stamp::from_secs(seconds), 0);
        assert_eq!(day(0), "1970-01-01");
        assert_eq!([day(951_782_400), day(951_868_800)], ["2000-02-29", "2000-03-01"]);
        assert_eq!([day(1_709_164_800), day(1_735_603_200)], ["2024-02-29", "2024-12-31"]);
        assert_eq!(day(4_107_542_400), "2100-03-01");
    }

    #[test]
    fn any_time_and_any_offset_can_be_formatted() {
        for at in [Stamp::from_micros(0), Stamp::from_micros(u64::MAX)] {
            for offset in [i32::MIN, -1, 0, 1, i32::MAX] {
                assert!(!time(at, offset).is_empty() && !date(at, offset).is_empty() && !zone(offset).is_empty());
            }
        }
    }

    #[test]
    fn durations_have_one_unit() {
        let spans = [400, 9_990, 37_000, 300_000, 7_200_000, 200_000_000].map(|ms| span(Duration::from_millis(ms)));
        assert_eq!(spans, ["0.4 s", "9.9 s", "37 s", "5 min", "2 h", "2 d"]);
    }
}
