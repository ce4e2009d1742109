//! Times as columns.

use core::ops::Range;
use core::time::Duration;

use crate::history::History;
use crate::wire::Stamp;

const HOUR: u64 = 3600;
const DAY: u64 = 24 * HOUR;

/// The distances between ticks, in seconds. Above these, it is a number of days.
const STEPS: [u64; 17] =
    [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, HOUR, 2 * HOUR, 3 * HOUR, 6 * HOUR, 12 * HOUR];

pub(super) struct TimeAxis {
    pub(super) time: Range<Stamp>,
    pub(super) width: usize,
}

pub(super) struct AxisTick {
    pub(super) column: usize,
    pub(super) label: String,
}

impl TimeAxis {
    fn length(&self) -> Duration {
        self.time.end.since(self.time.start).max(Duration::from_secs(1))
    }

    /// A time outside of the axis is at its edge.
    pub(super) fn column(&self, at: Stamp) -> usize {
        let column = at.since(self.time.start).as_micros() * self.width as u128 / self.length().as_micros();
        column.min(self.width.saturating_sub(1) as u128) as usize
    }

    /// Each column that a time touches, so that the shortest outage is visible in a month.
    pub(super) fn columns(&self, time: &Range<Stamp>) -> Range<usize> {
        if time.end < self.time.start || time.start > self.time.end {
            return 0..0;
        }
        self.column(time.start)..self.column(time.end.max(time.start)) + 1
    }

    /// Whether a time is less than a tenth of a column.
    pub(super) fn is_tiny(&self, time: &Range<Stamp>) -> bool {
        time.end.since(time.start).as_micros() * 10 * (self.width as u128) < self.length().as_micros()
    }

    /// Round times of the local clock, as many as have room for their labels.
    pub(super) fn ticks(&self, history: &History) -> Vec<AxisTick> {
        let least_step = |label: u64| (self.length().as_secs() * (label + 2)).div_ceil(self.width.max(1) as u64);
        let step = STEPS.into_iter().find(|step| *step >= least_step(if *step < 60 { 8 } else { 6 }));
        let step = step.unwrap_or_else(|| least_step(8).next_multiple_of(DAY));
        let offset = |second: u64| i64::from(history.utc_offset_s(Stamp::from_secs(second)));
        let start = self.time.start.secs();
        let first = start.saturating_add_signed(offset(start)).next_multiple_of(step.min(DAY));
        let mut ticks = Vec::new();
        for local in (0..self.width as u64).map(|index| first + index * step) {
            // The offset changes with summer time.
            let at = Stamp::from_secs(local.saturating_sub_signed(offset(local.saturating_sub_signed(offset(start)))));
            if at >= self.time.end {
                break;
            }
            let format = match step {
                ..60 => "%H:%M:%S",
                _ if step > 60 * DAY => "%b %Y",
                _ if local.is_multiple_of(DAY) => "%b %d",
                _ => "%H:%M",
            };
            if at >= self.time.start {
                ticks.push(AxisTick { column: self.column(at), label: history.format(at, format) });
            }
        }
        ticks
    }
}
