//! Times in the two formats of Pacemaker, and scores.

use jiff::civil;
use jiff::fmt::strtime;
use jiff::fmt::temporal::Pieces;
use jiff::tz::Offset;

use crate::xml::{Element, Fault, Text};

/// A time, as text and parsed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Time<'a> {
    /// The text.
    pub text: Text<'a>,
    /// Seconds since 1970-01-01 00:00:00 UTC. Times without a zone count as UTC. `None`: unknown format or empty.
    pub at: Option<i64>,
}

impl<'a> From<Text<'a>> for Time<'a> {
    fn from(text: Text<'a>) -> Self {
        let time = text.trim();
        let at = if time.starts_with(char::is_alphabetic) { ctime(time) } else { iso(time) };
        Self { text, at }
    }
}

/// `Tue May  5 12:04:36 2020`
fn ctime(text: &str) -> Option<i64> {
    let mut parts = strtime::parse("%a %b %e %H:%M:%S %Y", text).ok()?;
    parts.set_weekday(None);
    seconds_at(parts.to_datetime().ok()?, Offset::UTC)
}

/// `2020-05-08 15:21:24.000001 -04:00`, also with `Z` or `T`, and without time or zone.
fn iso(text: &str) -> Option<i64> {
    // Unlike ISO 8601, Pacemaker writes a space before the zone.
    let text = match text.rsplit_once(' ') {
        Some((local, zone)) if zone.starts_with(['+', '-', 'Z']) => Text::Owned([local, zone].concat()),
        _ => Text::Borrowed(text),
    };
    let pieces = Pieces::parse(text.as_bytes()).ok()?;
    let local = pieces.date().to_datetime(pieces.time().unwrap_or_default());
    seconds_at(local, pieces.to_numeric_offset().unwrap_or(Offset::UTC))
}

fn seconds_at(local: civil::DateTime, offset: Offset) -> Option<i64> {
    Some(offset.to_timestamp(local).ok()?.as_second())
}

/// The number that Pacemaker writes as INFINITY.
const INFINITY: i64 = 1_000_000;

/// Parses a score, weight or count from the CIB or a tool. INFINITY is 1 000 000, and no number exceeds it.
pub(crate) fn score(text: &str) -> Option<i64> {
    match text {
        "INFINITY" | "+INFINITY" | "infinity" | "+infinity" => Some(INFINITY),
        "-INFINITY" | "-infinity" => Some(-INFINITY),
        number => number.parse::<i64>().ok().map(|number| number.clamp(-INFINITY, INFINITY)),
    }
}

impl<'a> Element<'_, 'a> {
    pub(crate) fn time(self, name: &str) -> Option<Time<'a>> {
        self.text(name).map(Time::from)
    }

    pub(crate) fn score(self, name: &str) -> Result<Option<i64>, Fault> {
        self.value(name, "a score: a number or INFINITY", score)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds(text: &str) -> Option<i64> {
        Time::from(Text::from(text)).at
    }

    #[test]
    fn ctime_and_iso_times_are_parsed() {
        assert_eq!(seconds("Tue May  5 12:04:36 2020"), Some(1_588_680_276));
        assert_eq!(seconds("2020-05-08 15:21:24Z"), Some(1_588_951_284));
        assert_eq!(seconds("2020-05-08 11:21:24 -04:00"), Some(1_588_951_284));
        assert_eq!(seconds("2020-05-08 11:21:24.012345 -04:00"), Some(1_588_951_284));
        assert_eq!(seconds("2020-05-08T15:21:24"), Some(1_588_951_284));
        assert_eq!(seconds("1970-01-01"), Some(0));
        assert_eq!(seconds("2000-02-29 00:00:00Z"), Some(951_782_400));
        assert_eq!(seconds("1969-12-31 23:59:59Z"), Some(-1));
    }

    #[test]
    fn unknown_time_format_gives_no_timestamp() {
        for text in ["", "yesterday", "2020-13-01", "Tue Mai  5 12:04:36 2020", "2020-05-08 15:21:24Zulu", "(null)"] {
            assert_eq!(seconds(text), None, "{text}");
        }
    }

    #[test]
    fn scores_are_limited_to_infinity() {
        assert_eq!(["-INFINITY", "-2000000"].map(score), [Some(-INFINITY); 2]);
        assert_eq!(["INFINITY", "99999999999"].map(score), [Some(INFINITY); 2]);
        assert_eq!(["-10000", "much"].map(score), [Some(-10_000), None]);
    }
}
