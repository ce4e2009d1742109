//! The hour that a log without a zone has twice, when daylight saving time ends.

use jiff::SignedDuration;
use jiff::civil::{DateTime, Weekday};
use jiff::tz::{Offset, TimeZone};

use crate::calendar::{Anchors, exact, local_time, rough_seconds};
use crate::logs::RecordedLog;
use crate::wire::Stamp;

const HOUR: SignedDuration = SignedDuration::from_hours(1);

#[derive(Clone, Copy)]
pub(super) struct RepeatedHour {
    start: DateTime,
    /// The position of the first line in standard time.
    pub(super) position: usize,
}

/// The nights of the change in Europe, in North America, and in Australia and New Zealand.
fn is_usual_change(local: DateTime) -> bool {
    matches!((local.month(), local.day(), local.hour()), (10, 25.., 1..=3) | (11, ..=7, 1) | (4, ..=7, 2))
        && local.weekday() == Weekday::Sunday
}

impl RepeatedHour {
    /// Finds the line at which the time goes back within such an hour.
    pub(super) fn of(log: &RecordedLog, bound: Stamp, zone: &TimeZone) -> Option<Self> {
        log.lines.windows(2).enumerate().filter(|_| !log.has_copies).find_map(|(position, pair)| {
            let before = rough_seconds(pair[0].time);
            let after = rough_seconds(pair[1].time);
            (after + 60 < before && after / 3600 == before / 3600 && exact(pair[1].time).is_none()).then_some(())?;
            let local = local_time(pair[1].time, bound)?;
            let is_change = is_usual_change(local) || zone.to_ambiguous_timestamp(local).is_ambiguous();
            is_change.then(|| Self { start: local.date().at(local.hour(), 0, 0, 0), position: position + 1 })
        })
    }

    pub(super) fn contains(self, local: DateTime) -> bool {
        (self.start..self.start.saturating_add(HOUR)).contains(&local)
    }

    /// Notes the offsets on both sides of the hour, of which the records may tell only one.
    pub(super) fn add_to(self, anchors: &mut Anchors, zone: &TimeZone) -> Option<()> {
        let end = self.start.saturating_add(HOUR);
        let nearest = anchors.iter().min_by_key(|(local, _)| (self.contains(**local), local.duration_since(end).abs()));
        let standard = match nearest {
            // Records that have only this hour are from around the change, so its late minutes come first.
            Some((local, offset)) if *local < self.start || (*local < end && local.minute() >= 30) => {
                offset.seconds() - 3600
            }
            Some((_, offset)) => offset.seconds(),
            None if zone.to_ambiguous_timestamp(self.start).is_ambiguous() => return None,
            None => zone.to_offset(zone.to_timestamp(end).ok()?).seconds(),
        };
        anchors.retain(|local, _| !self.contains(*local));
        let before = self.start.saturating_sub(SignedDuration::from_nanos(1));
        anchors.insert(before, Offset::from_seconds(standard + 3600).ok()?);
        anchors.insert(end, Offset::from_seconds(standard).ok()?);
        Some(())
    }
}
