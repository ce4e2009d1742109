//! Times in the two formats of Pacemaker, and scores.

use nom::bytes::complete::take_while_m_n;
use nom::character::complete::{char, one_of, space0, space1};
use nom::combinator::{eof, map_opt, opt};
use nom::sequence::{preceded, terminated};
use nom::{IResult, Parser};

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
        let at = terminated(iso, eof).parse(text.trim()).or_else(|_| terminated(ctime, eof).parse(text.trim()));
        let at = at.ok().map(|(_, seconds)| seconds);
        Self { text, at }
    }
}

/// A number with `least` to `most` digits, not above `max`.
fn digits(least: usize, most: usize, max: u32) -> impl Fn(&str) -> IResult<&str, u32> {
    move |input| {
        map_opt(take_while_m_n(least, most, |c: char| c.is_ascii_digit()), |text: &str| {
            text.parse().ok().filter(|&number| number <= max)
        })
        .parse(input)
    }
}

/// The name of a day or month.
fn name(input: &str) -> IResult<&str, &str> {
    take_while_m_n(3, 3, |c: char| c.is_ascii_alphabetic()).parse(input)
}

/// `Tue May  5 12:04:36 2020`
fn ctime(input: &str) -> IResult<&str, i64> {
    let month = map_opt(name, |name: &str| {
        let names = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
        (1..).zip(names).find(|(_, known)| *known == name).map(|(number, _)| number)
    });
    let (input, (_, _, month, _, day)) = (name, space1, month, space1, digits(1, 2, 31)).parse(input)?;
    let (input, (_, second_of_day, _, year)) = (space1, clock, space1, digits(4, 4, 9999)).parse(input)?;
    Ok((input, second_of_day + 86_400 * days_since_epoch(year, month, day)))
}

/// `12:04:36`: the second of the day.
fn clock(input: &str) -> IResult<&str, i64> {
    let (input, (hour, _, minute, _, second)) =
        (digits(2, 2, 23), char(':'), digits(2, 2, 59), char(':'), digits(2, 2, 60)).parse(input)?;
    Ok((input, i64::from(3600 * hour + 60 * minute + second)))
}

/// `2020-05-08 15:21:24.000001 -04:00`, also with `Z` or `T`, and without time or zone.
fn iso(input: &str) -> IResult<&str, i64> {
    let (input, (year, _, month, _, day)) =
        (digits(4, 4, 9999), char('-'), digits(1, 2, 12), char('-'), digits(1, 2, 31)).parse(input)?;
    let (input, second_of_day) = opt(preceded(one_of("T "), clock)).parse(input)?;
    let (input, _) = opt(preceded(one_of(".,"), digits(1, 9, u32::MAX))).parse(input)?;
    let (input, east) = preceded(space0, opt(offset)).parse(input)?;
    let local = second_of_day.unwrap_or(0) + 86_400 * days_since_epoch(year, month, day);
    Ok((input, local - east.unwrap_or(0)))
}

/// `Z`, `+02:00`, `+0200` or `+02`: seconds east of UTC.
fn offset(input: &str) -> IResult<&str, i64> {
    let (input, sign) = one_of("Z+-")(input)?;
    if sign == 'Z' {
        return Ok((input, 0));
    }
    let (input, (hours, _, minutes)) = (digits(2, 2, 23), opt(char(':')), opt(digits(2, 2, 59))).parse(input)?;
    let east = i64::from(3600 * hours + 60 * minutes.unwrap_or(0));
    Ok((input, if sign == '-' { -east } else { east }))
}

/// Days since 1970-01-01. The year starts in March, so that the leap day is its last day.
fn days_since_epoch(year: u32, month: u32, day: u32) -> i64 {
    let (year, month, day) = (i64::from(year), i64::from(month), i64::from(day));
    let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
    let day_of_year = (153 * month + 2) / 5 + day - 1;
    365 * year + year.div_euclid(4) - year.div_euclid(100) + year.div_euclid(400) + day_of_year - 719_468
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
