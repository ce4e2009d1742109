//! The date expressions of rules.

use jiff::civil::{Date, DateTime, Time};
use jiff::tz::Offset;
use jiff::{Span, Timestamp};

use super::{CibElement, MissingInput};
use crate::wire::Stamp;

/// A time as a CIB or a tool writes it.
#[derive(Clone, Copy)]
struct WrittenTime {
    civil: DateTime,
    offset: Offset,
}

/// Pacemaker uses the local time of the DC, and a CIB does not name that zone. So a result counts only if it is the same in each zone.
/// A recorded CIB is read in UTC, as the tools that run on it do.
pub(super) fn evaluate(expression: CibElement<'_>, now: Stamp) -> Result<bool, MissingInput> {
    let recorded = expression.execution_date();
    let now = recorded.unwrap_or(now);
    let in_utc = holds(expression, now, Offset::UTC).ok_or_else(|| expression.unreadable())?;
    let mut zones = (-24..=28).filter_map(|half_hours| Offset::from_seconds(half_hours * 1800).ok());
    if recorded.is_some() || zones.all(|zone| holds(expression, now, zone) == Some(in_utc)) {
        Ok(in_utc)
    } else {
        Err(MissingInput::TimeZone)
    }
}

/// Whether a date expression of a recorded CIB holds at another time; `None`: it is invalid.
pub fn holds_in_utc(expression: CibElement<'_>, at: Stamp) -> Option<bool> {
    holds(expression, at, Offset::UTC)
}

/// The seconds since 1970 of a time in the output of a tool, which hatui runs in UTC.
pub(in crate::model) fn printed_time(text: &str) -> Option<u64> {
    let old_format = DateTime::strptime("%a %b %e %H:%M:%S %Y", text).ok();
    let time = old_format.map(|civil| WrittenTime { civil, offset: Offset::UTC });
    time.or_else(|| WrittenTime::parse(text, Offset::UTC))?.instant()?.as_second().try_into().ok()
}

/// `None`: the expression is invalid.
fn holds(expression: CibElement<'_>, now: Stamp, zone: Offset) -> Option<bool> {
    let now = Timestamp::from_second(now.secs().try_into().ok()?).ok()?;
    let start = WrittenTime::parse(expression.get("start"), zone);
    let end = WrittenTime::parse(expression.get("end"), zone).or_else(|| start?.after(expression.child("duration")?));
    let start = start.and_then(WrittenTime::instant);
    let end = end.and_then(WrittenTime::instant);
    match expression.attribute("operation").unwrap_or("in_range") {
        "gt" => Some(now > start?),
        "lt" => Some(now < end?),
        "in_range" if start.or(end).is_some() => Some((start.unwrap_or(now)..=end.unwrap_or(now)).contains(&now)),
        "date_spec" => matches_specification(expression.child("date_spec")?, zone.to_datetime(now)),
        _ => None,
    }
}

fn matches_specification(specification: CibElement<'_>, now: DateTime) -> Option<bool> {
    for (field, range) in specification.attributes().filter(|(name, _)| *name != "id") {
        let value: i16 = match field {
            "years" => now.year(),
            "months" => now.month().into(),
            "monthdays" => now.day().into(),
            "hours" => now.hour().into(),
            "minutes" => now.minute().into(),
            "seconds" => now.second().into(),
            "yeardays" => now.day_of_year(),
            "weekyears" => now.date().iso_week_date().year(),
            "weeks" => now.date().iso_week_date().week().into(),
            "weekdays" => now.weekday().to_monday_one_offset().into(),
            _ => return None,
        };
        let (low, high) = range.split_once('-').unwrap_or((range, range));
        if !(low.parse().unwrap_or(i16::MIN)..=high.parse().unwrap_or(i16::MAX)).contains(&value) {
            return Some(false);
        }
    }
    Some(true)
}

/// Whether a rule can have this text as its start or end.
pub fn is_rule_date(text: &str) -> bool {
    WrittenTime::parse(text, Offset::UTC).is_some()
}

impl WrittenTime {
    /// ISO 8601. A time of day without an offset is in `zone`, but a date alone begins in UTC.
    fn parse(text: &str, zone: Offset) -> Option<Self> {
        let (date, rest) = text.split_once([' ', 'T']).unwrap_or((text, "00:00:00Z"));
        let formats = ["%Y-%m-%d", "%Y-%j", "%G-W%V-%u", "%Y%m%d"];
        let date = formats.into_iter().find_map(|format| Date::strptime(format, date).ok())?;
        let (time, offset) = rest.split_at(rest.find(['Z', '+', '-']).unwrap_or(rest.len()));
        let offset = match offset.split_at_checked(1) {
            None => zone,
            Some(("Z", _)) => Offset::UTC,
            Some((sign, amount)) => Offset::from_seconds(seconds(amount)? * if sign == "-" { -1 } else { 1 }).ok()?,
        };
        let civil = date.to_datetime(Time::midnight()).checked_add(Span::new().try_seconds(seconds(time)?).ok()?);
        Some(Self { civil: civil.ok()?, offset })
    }

    fn after(self, duration: CibElement<'_>) -> Option<Self> {
        let mut span = Span::new();
        for (unit, amount) in duration.attributes() {
            let amount: i64 = amount.parse().unwrap_or_default();
            let longer = match unit {
                "years" => span.try_years(amount),
                "months" => span.try_months(amount),
                "weeks" => span.try_weeks(amount),
                "days" => span.try_days(amount),
                "hours" => span.try_hours(amount),
                "minutes" => span.try_minutes(amount),
                "seconds" => span.try_seconds(amount),
                _ => continue,
            };
            span = longer.ok()?;
        }
        Some(Self { civil: self.civil.checked_add(span).ok()?, ..self })
    }

    fn instant(self) -> Option<Timestamp> {
        self.offset.to_timestamp(self.civil).ok()
    }
}

/// `9:30:00`, `09:30` or `0930`, in seconds.
fn seconds(clock: &str) -> Option<i32> {
    let clock = clock.trim().split('.').next()?;
    let numbers = clock.split(':').flat_map(|part| part.as_bytes().chunks(2));
    numbers
        .zip([3600, 60, 1])
        .map(|(digits, unit)| Some(str::from_utf8(digits).ok()?.parse::<i32>().ok()? * unit))
        .sum()
}
