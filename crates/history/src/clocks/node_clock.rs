//! How far the clock of one node was ahead at each time.

use core::time::Duration;
use std::collections::BTreeMap;

use super::stretches::{ClockReading, ClockStretch, StretchStart, locate};
use super::{DatedLog, SECOND, TOLERANCE, corrected, difference};
use crate::TimeSpan;
use crate::wire::Stamp;

/// A clock that is stepped within this time after its start was wrong from that start on.
const FIRST_SYNC: Duration = Duration::from_hours(1);

/// About the time that a time service needs to notice a wrong clock.
pub(super) const SYNC_DELAY: Duration = Duration::from_mins(15);

pub(crate) struct NodeClock {
    pub(super) stretches: Vec<ClockStretch>,
    /// The microseconds by which it is ahead from a reading on.
    pub(super) leads: BTreeMap<ClockReading, i64>,
    pub(super) open_jumps: Vec<OpenJump>,
}

/// A jump of which the records do not tell the moment or the size.
pub(super) struct OpenJump {
    pub(super) from: ClockReading,
    pub(super) to: ClockReading,
    pub(super) micros: i64,
}

impl NodeClock {
    pub(super) fn new(stretches: Vec<ClockStretch>) -> Self {
        Self { stretches, leads: BTreeMap::from([(ClockReading::start_of(0), 0)]), open_jumps: Vec::new() }
    }

    pub(super) fn lead(&self, reading: ClockReading) -> i64 {
        self.leads.range(..=reading).next_back().map_or(0, |(_, lead)| *lead)
    }

    /// The lead at a time that stands in no log, such as that of an input.
    pub(crate) fn lead_at(&self, at: Stamp) -> i64 {
        self.lead(locate(&self.stretches, at, None))
    }

    pub(super) fn true_time(&self, reading: ClockReading) -> Stamp {
        let first = self.stretches[reading.stretch].span().from;
        let is_start = reading == ClockReading::start_of(reading.stretch);
        corrected(if is_start { first } else { reading.at }, self.lead(reading))
    }

    pub(super) fn span_of(&self, jump: &OpenJump) -> TimeSpan {
        let one = self.true_time(jump.from);
        let other = self.true_time(jump.to);
        TimeSpan { from: one.min(other), to: one.max(other) }
    }

    pub(super) fn add_lead(&mut self, from: ClockReading, micros: i64) {
        self.leads.insert(from, self.lead(from));
        self.leads.range_mut(from..).for_each(|(_, lead)| *lead = lead.saturating_add(micros));
    }

    /// Takes the time after a logged step as the right one. `was_right` tells for a stretch whether it agreed with
    /// another node at their last comparison.
    pub(super) fn undo_steps(&mut self, was_right: &BTreeMap<usize, bool>) {
        let mut lead = 0;
        for stretch in (0..self.stretches.len() - 1).rev() {
            self.leads.insert(ClockReading::start_of(stretch + 1), lead);
            let span = self.stretches[stretch].span();
            let next = &self.stretches[stretch + 1];
            let to = ClockReading::start_of(stretch + 1);
            match next.start {
                // The clock has gone wrong since, as when a virtual machine was paused.
                StretchStart::Step(micros) if was_right.get(&stretch) == Some(&true) => {
                    let at = if micros < 0 { span.to } else { span.to.before(SYNC_DELAY).max(span.from) };
                    self.open_jumps.push(OpenJump { from: ClockReading { stretch, at }, to, micros });
                    lead = 0;
                }
                StretchStart::Step(micros) => {
                    lead -= micros;
                    if span.length() > FIRST_SYNC && !was_right.contains_key(&stretch) {
                        self.open_jumps.push(OpenJump { from: ClockReading::start_of(stretch), to, micros });
                    }
                }
                StretchStart::Restart => lead = 0,
                StretchStart::FirstLine | StretchStart::Disorder => {}
            }
        }
        self.leads.insert(ClockReading::start_of(0), lead);
    }

    /// Notes each place where the time still goes back after all corrections.
    pub(super) fn note_setbacks(&mut self) {
        for (stretch, pair) in self.stretches.windows(2).enumerate().filter(|(_, pair)| pair[1].is_set_back) {
            let from = ClockReading { stretch, at: pair[0].span().to };
            let to = ClockReading::start_of(stretch + 1);
            let micros = difference(self.true_time(to), self.true_time(from));
            if micros < -TOLERANCE {
                self.open_jumps.push(OpenJump { from, to, micros });
            }
        }
    }

    /// The stretches at whose start a jump can have been.
    pub(super) fn places_of(&self, jump: &OpenJump) -> Vec<usize> {
        let between = jump.from.stretch + 1..=jump.to.stretch;
        let possible = between.filter(|stretch| self.pause_before(*stretch) + TOLERANCE >= jump.micros);
        self.evident_place(jump).map_or_else(|| possible.collect(), |stretch| vec![stretch])
    }

    /// The stretch at whose start the time goes back by about as much as in a jump.
    pub(super) fn evident_place(&self, jump: &OpenJump) -> Option<usize> {
        let pauses = jump.micros - TOLERANCE..(jump.micros / 2).min(-TOLERANCE);
        (jump.from.stretch + 1..=jump.to.stretch).find(|stretch| pauses.contains(&self.pause_before(*stretch)))
    }

    fn pause_before(&self, stretch: usize) -> i64 {
        let end = ClockReading { stretch: stretch - 1, at: self.stretches[stretch - 1].span().to };
        difference(self.true_time(ClockReading::start_of(stretch)), self.true_time(end))
    }

    /// Corrects a jump from its likeliest moment on.
    pub(super) fn add_jump(&mut self, jump: OpenJump) {
        let places = self.places_of(&jump);
        let from = places.last().map_or_else(|| self.longest_pause(&jump), |last| ClockReading::start_of(*last));
        self.add_lead(from, jump.micros);
        match places[..] {
            [] => self.open_jumps.push(jump),
            [_] => self.open_jumps.retain(|open| open.to != from),
            [first, ..] => self.open_jumps.push(OpenJump { from: ClockReading::start_of(first), to: from, ..jump }),
        }
    }

    /// The middle of the longest time without a line.
    fn longest_pause(&self, jump: &OpenJump) -> ClockReading {
        let stretch = jump.to.stretch;
        let times = self.stretches[stretch].times.iter().copied();
        let within = times.filter(|at| (jump.from..jump.to).contains(&ClockReading { stretch, at: *at }));
        let ends = within.clone().skip(1).chain([jump.to.at]);
        let longest = within.zip(ends).map(|(from, to)| TimeSpan { from, to }).max_by_key(|pause| pause.length());
        longest.map_or(jump.to, |pause| ClockReading { stretch, at: pause.from + pause.length() / 2 })
    }

    /// Leaves out the leads that are within the delay of a log line, and those that change nothing.
    pub(super) fn simplify(&mut self) {
        let mut previous = None;
        self.leads.retain(|_, lead| {
            if lead.abs() <= SECOND / 4 {
                *lead = 0;
            }
            previous.replace(*lead) != Some(*lead)
        });
    }

    /// A log with whole seconds keeps them, because they tell how exact it is.
    pub(super) fn correct(&self, log: &mut DatedLog<'_>) {
        let unit = if log.lines.iter().all(|line| line.at.micros() % 1_000_000 == 0) { SECOND } else { 1 };
        let mut previous = None;
        for line in &mut log.lines {
            previous = (self.leads.len() > 1).then(|| locate(&self.stretches, line.at, previous));
            let lead = self.lead(previous.unwrap_or(ClockReading::start_of(0)));
            line.at = corrected(line.at, lead.saturating_add(unit / 2).div_euclid(unit) * unit);
        }
    }
}
