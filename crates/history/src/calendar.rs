//! What a written time means, and the evidence for the year and the zone that most logs lack.

use core::time::Duration;
use std::collections::BTreeMap;

use hatui_parsers::history::{CalendarTime, WrittenTime};
use jiff::SignedDuration;
use jiff::civil::{Date, DateTime};
use jiff::tz::Offset;

use super::period::{stamp, timestamp};
use crate::wire::Stamp;

pub(super) const DAY: Duration = Duration::from_hours(24);

/// Local times whose offset from UTC is known.
pub(super) type Anchors = BTreeMap<DateTime, Offset>;

/// What files tell about the time from which they are.
#[derive(Debug, Default)]
pub(super) struct DateEvidence {
    /// No record is newer.
    pub(super) now: Option<Stamp>,
    /// When a report was collected.
    pub(super) collected: Option<Stamp>,
    /// The newest time with a year in any record.
    pub(super) newest: Option<Stamp>,
    /// A time with a year in `--since` or `--until`.
    pub(super) asked: Option<Stamp>,
    /// From the names or the times of the files, which copying changes.
    pub(super) guessed: Option<Stamp>,
    pub(super) offsets: Anchors,
}

impl DateEvidence {
    pub(super) fn add(&mut self, at: Option<Stamp>) {
        self.newest = self.newest.max(at.filter(|at| self.now.is_none_or(|now| *at <= now + DAY)));
    }

    pub(super) fn is_year_guessed(&self) -> bool {
        self.collected.or(self.newest).or(self.asked).is_none()
    }

    /// A log without a year ends in the twelve months before this time.
    pub(super) fn bound(&self) -> Option<Stamp> {
        let after_report = self.collected.and(self.collected.max(self.newest)).map(|at| at + DAY * 30);
        let nearest = self.newest.or(self.asked).map(|at| at + DAY * 182);
        after_report.or(nearest).or(self.guessed).into_iter().chain(self.now).min()
    }
}

/// Good enough to compare neighbours in one log.
pub(super) fn rough_seconds(time: WrittenTime) -> u64 {
    match time {
        WrittenTime::Epoch(micros) => micros / 1_000_000,
        WrittenTime::Calendar(time) => {
            (u64::from(time.month) * 31 + u64::from(time.day)) * 86_400 + time.micros / 1_000_000
        }
    }
}

pub(super) fn in_year(time: CalendarTime, year: i16) -> Option<DateTime> {
    let midnight = DateTime::from(Date::new(year, time.month.cast_signed(), time.day.cast_signed()).ok()?);
    midnight.checked_add(SignedDuration::from_micros(time.micros.cast_signed())).ok()
}

/// A time with year and zone.
pub(super) fn exact(time: WrittenTime) -> Option<Stamp> {
    match time {
        WrittenTime::Epoch(micros) => Some(Stamp::from_micros(micros)),
        WrittenTime::Calendar(time) => {
            stamp(Offset::from_seconds(time.offset?).ok()?.to_timestamp(in_year(time, time.year?)?).ok()?)
        }
    }
}

/// A time with a year, in UTC if it has no zone.
pub(super) fn approximate(time: WrittenTime) -> Option<Stamp> {
    let WrittenTime::Calendar(time) = time else { return exact(time) };
    exact(WrittenTime::Calendar(CalendarTime { offset: time.offset.or(Some(0)), ..time }))
}

/// A time without a year is in the last year in which it is not after `bound`.
pub(super) fn local_time(time: WrittenTime, bound: Stamp) -> Option<DateTime> {
    let WrittenTime::Calendar(time) = time else { return None };
    if let Some(year) = time.year {
        return in_year(time, year);
    }
    let bound = Offset::UTC.to_datetime(timestamp(bound));
    (bound.year() - 4..=bound.year()).rev().filter_map(|year| in_year(time, year)).find(|local| *local <= bound)
}

/// Notes the offset of a written time that means `at`. `None`: no zone has that offset.
pub(super) fn add_anchor(anchors: &mut Anchors, time: WrittenTime, at: Stamp) -> Option<()> {
    let local = local_time(time, at + DAY)?;
    let ahead = Offset::UTC.to_timestamp(local).ok()?.as_second() - at.secs().cast_signed();
    let offset = (ahead + 450).div_euclid(900) * 900;
    ((ahead - offset).abs() < 10 && offset.abs() <= 14 * 3600).then_some(())?;
    anchors.insert(local, Offset::from_seconds(offset as i32).ok()?);
    Some(())
}

/// Some messages have their own time in seconds since 1970.
pub(super) fn time_within(text: &str) -> Option<Stamp> {
    let rest = if text.starts_with("Setting last-failure-") || text.starts_with("Setting shutdown[") {
        text.split_once("-> ")?.1
    } else {
        text.split_once(["pe_calc-dc-", "audit("].into_iter().find(|mark| text.contains(mark))?)?.1
    };
    Some(Stamp::from_secs(rest.get(..10)?.parse::<u32>().ok()?.into()))
}
