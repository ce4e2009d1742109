//! The times of `--since` and `--until`, as people write them and as the tools print them.

use hatui_parsers::history::{month_number, zone_offset};
use jiff::civil::{Date, DateTime, Time};
use jiff::tz::{AmbiguousOffset, Offset, TimeZone};
use jiff::{Span, Timestamp, ToSpan as _};

use super::period::{stamp, timestamp};
use crate::wire::Stamp;

const WEEKDAYS: [&str; 7] = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];

/// Why a text is no time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TimeMistake {
    Invalid,
    /// With what to write instead.
    Ambiguous(String),
}

/// Completes a time that lacks its date or its year.
#[derive(Debug, Clone, Copy)]
pub enum Nearest {
    Before(Stamp),
    After(Stamp),
}

#[derive(Debug, Clone)]
pub enum AskedTime {
    Exact(Stamp),
    /// Counted back from now.
    Ago(Stamp),
    Calendar(TimeParts),
}

/// The parts that are written, in any order.
#[derive(Debug, Clone, Default)]
pub struct TimeParts {
    year: Option<i16>,
    month: Option<i8>,
    day: Option<i8>,
    weekday: Option<usize>,
    time: Option<Time>,
    /// `24:00`.
    is_end_of_day: bool,
    zone: Option<String>,
}

fn ambiguous<T>(fix: impl Into<String>) -> Result<T, TimeMistake> {
    Err(TimeMistake::Ambiguous(fix.into()))
}

impl AskedTime {
    pub fn parse(text: &str, now: Stamp, zone: &TimeZone) -> Result<Self, TimeMistake> {
        let text = text.trim().trim_matches(['\'', '"']);
        let lower = text.to_lowercase();
        let now = timestamp(now).to_zoned_datetime(zone.clone());
        if let Some(at) = epoch(text).or_else(|| stamp(text.parse().ok()?)) {
            return Ok(Self::Exact(at));
        }
        if let Some(number) = text.strip_suffix('M').filter(|number| number.trim().parse::<i32>().is_ok()) {
            return ambiguous(format!("write {number}min or {number}months"));
        }
        if let Ok(number @ ..10_000) = text.parse::<u16>() {
            return ambiguous(format!("add a unit, as in {number}h, or write a time of day like 03:00"));
        }
        if let Some(span) = duration(&lower) {
            let at = now.checked_sub(span.abs()).ok().and_then(|at| stamp(at.timestamp()));
            return at.map(Self::Ago).ok_or(TimeMistake::Invalid);
        }
        let mut parts = TimeParts::default();
        let joined = lower.replace(" am", "am").replace(" pm", "pm");
        for word in joined.split_whitespace().map(|word| word.trim_matches([',', '[', ']'])) {
            if has_unclear_order(word) {
                return ambiguous("day and month can be swapped: write the date like 2026-10-25");
            }
            parts.read(word, now.date()).ok_or(TimeMistake::Invalid)?;
        }
        let has_date = parts.month.is_some() && parts.day.is_some();
        let has_no_date = parts.year.is_none() && parts.month.is_none() && parts.day.is_none();
        let is_whole = has_date || (has_no_date && (parts.time.is_some() || parts.weekday.is_some()));
        if is_whole { Ok(Self::Calendar(parts)) } else { Err(TimeMistake::Invalid) }
    }

    /// Whether its date or its year must come from another time.
    pub fn is_partial(&self) -> bool {
        matches!(self, Self::Calendar(parts) if parts.year.is_none())
    }

    pub fn has_date(&self) -> bool {
        !matches!(self, Self::Calendar(parts) if parts.day.is_none())
    }

    pub fn resolve(&self, nearest: Nearest, zone: &TimeZone) -> Result<Stamp, TimeMistake> {
        match self {
            Self::Exact(at) | Self::Ago(at) => Ok(*at),
            Self::Calendar(parts) => {
                let local = parts.local(nearest, zone).ok_or(TimeMistake::Invalid)?;
                // The first hours of 1970 are before the epoch in the east.
                Ok(stamp(parts.in_zone(local, zone)?).unwrap_or(Stamp::from_secs(0)))
            }
        }
    }
}

/// `@86400`, or the ten digits of a CIB and of `journalctl -o short-unix`.
fn epoch(text: &str) -> Option<Stamp> {
    let number = text.strip_prefix('@').or((text.split('.').next()?.len() == 10).then_some(text))?;
    let seconds = number.parse::<f64>().ok().filter(|seconds| (0.0..=u32::MAX.into()).contains(seconds))?;
    Some(Stamp::from_micros((seconds * 1e6).round() as u64))
}

fn duration(text: &str) -> Option<Span> {
    if text == "now" {
        return Some(Span::new());
    }
    let text = text.trim_start_matches("now").trim_start_matches([' ', '-']);
    if text.contains([':', '+']) {
        return None;
    }
    if let Some(unit) = text.strip_prefix("an ").or_else(|| text.strip_prefix("a ")) {
        return format!("1 {unit}").parse().ok();
    }
    text.parse().ok().or_else(|| {
        let days = text.strip_suffix('d')?.parse::<f64>().ok().filter(|days| days.is_finite())?;
        Span::new().try_seconds((days * 86_400.0) as i64).ok()
    })
}

fn date_numbers(word: &str) -> Option<[i16; 3]> {
    word.split(['-', '/', '.']).map(|number| number.parse().ok()).collect::<Option<Vec<_>>>()?.try_into().ok()
}

/// `01/02/2026` is in January or in February. With dots, the day is first everywhere.
fn has_unclear_order(word: &str) -> bool {
    !word.contains('.') && matches!(date_numbers(word), Some([first @ 1..=12, second @ 1..=12, _]) if first != second)
}

fn date(word: &str) -> Option<Date> {
    match date_numbers(word) {
        Some(
            [year @ 1970..=9999, month @ ..=12, day @ ..=31]
            | [day @ ..=31, month @ ..=12, year @ 1970..=9999]
            | [month @ ..=12, day @ 13..=31, year @ 1970..=9999],
        ) => Date::new(year, month as i8, day as i8).ok(),
        _ => word.parse().ok().filter(|_| word.len() == 8),
    }
}

/// `None`: the part is written twice.
fn set<T>(part: &mut Option<T>, value: T) -> Option<()> {
    part.replace(value).is_none().then_some(())
}

impl TimeParts {
    fn read(&mut self, word: &str, today: Date) -> Option<()> {
        match word {
            "at" => return Some(()),
            "today" => return self.set_date(today),
            "yesterday" => return self.set_date(today.yesterday().ok()?),
            "midnight" => return self.read_time("0:00"),
            "noon" => return self.read_time("12:00"),
            _ => {}
        }
        let date_end = word.find(['t', '_']).unwrap_or(word.len());
        if let Some(date) = date(&word[..date_end]) {
            self.set_date(date)?;
            word.get(date_end + 1..).map_or(Some(()), |time| self.read_time(time))
        } else if let Some(weekday) = WEEKDAYS.iter().position(|name| word.len() >= 3 && name.starts_with(word)) {
            set(&mut self.weekday, weekday)
        } else if let Some(month) = month_number(word) {
            set(&mut self.month, month.cast_signed())
        } else if !word.starts_with(|c: char| c.is_ascii_digit()) {
            (self.time.is_some() || self.day.is_some()).then(|| set(&mut self.zone, word.to_uppercase()))?
        } else {
            match word.parse::<i16>() {
                Ok(year @ 1970..) => set(&mut self.year, year),
                Ok(day @ 1..=31) if self.day.is_none() => set(&mut self.day, day as i8),
                _ => self.read_time(word),
            }
        }
    }

    fn set_date(&mut self, date: Date) -> Option<()> {
        set(&mut self.year, date.year())?;
        set(&mut self.month, date.month())?;
        set(&mut self.day, date.day())
    }

    fn read_time(&mut self, word: &str) -> Option<()> {
        let end = word.find(|c: char| !c.is_ascii_digit() && !matches!(c, ':' | '.' | ',')).unwrap_or(word.len());
        let hour_end = word[..end].find(':').unwrap_or(end);
        let mut hour: u8 = word[..hour_end].parse().ok()?;
        match &word[end..] {
            "am" if (1..=12).contains(&hour) => hour %= 12,
            "pm" if (1..=12).contains(&hour) => hour = hour % 12 + 12,
            _ if hour_end == end && self.day.is_none() => return None,
            "" => {}
            zone => set(&mut self.zone, zone.to_uppercase())?,
        }
        self.is_end_of_day = matches!(&word[..end], "24:00" | "24:00:00");
        let time = if self.is_end_of_day {
            Time::midnight()
        } else {
            format!("{hour:02}{}", &word[hour_end..end]).parse().ok()?
        };
        set(&mut self.time, time)
    }

    fn offset(&self) -> Option<Offset> {
        Offset::from_seconds(zone_offset(self.zone.as_ref()?)?).ok()
    }

    fn on(&self, date: Date) -> Option<DateTime> {
        let is_that_day = self.month.is_none_or(|month| month == date.month())
            && self.day.is_none_or(|day| day == date.day())
            && self.weekday.is_none_or(|weekday| weekday == date.weekday().to_monday_zero_offset() as usize);
        let date = if self.is_end_of_day { date.tomorrow().ok()? } else { date };
        is_that_day.then(|| date.to_datetime(self.time.unwrap_or_default()))
    }

    fn local(&self, nearest: Nearest, zone: &TimeZone) -> Option<DateTime> {
        if let Some(year) = self.year {
            return self.on(Date::new(year, self.month?, self.day?).ok()?);
        }
        let (Nearest::Before(at) | Nearest::After(at)) = nearest;
        let start = self.offset().unwrap_or_else(|| zone.to_offset(timestamp(at))).to_datetime(timestamp(at));
        let is_after = matches!(nearest, Nearest::After(_));
        let dates = start.date().series(if is_after { 1.day() } else { (-1).day() }).take(4 * 366);
        dates.filter_map(|date| self.on(date)).find(|local| (*local > start) == is_after)
    }

    fn in_zone(&self, local: DateTime, zone: &TimeZone) -> Result<Timestamp, TimeMistake> {
        let readings = zone.to_ambiguous_timestamp(local);
        if let Some(name) = &self.zone {
            // hatui prints the names of the user's own zone, also those that other zones have too.
            let mut own = [readings.earlier(), readings.later()].into_iter().flatten();
            let own = own.find(|at| zone.to_offset_info(*at).abbreviation().eq_ignore_ascii_case(name));
            let at = own.or_else(|| self.offset()?.to_timestamp(local).ok());
            return at.map_or_else(|| ambiguous(format!("write an offset like +01:00 in place of {name}")), Ok);
        }
        match readings.offset() {
            AmbiguousOffset::Unambiguous { .. } => readings.compatible().map_err(|_| TimeMistake::Invalid),
            AmbiguousOffset::Gap { before, after } | AmbiguousOffset::Fold { before, after } => {
                ambiguous(format!("the clocks were changed at this time: add the offset {before} or {after}"))
            }
        }
    }
}
