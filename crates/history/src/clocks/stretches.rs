//! The stretches of time in which the clock of one node ran evenly.
//!
//! After a step back, a clock shows the same times again, so only the order of the lines tells them apart.

use core::cmp::Reverse;
use core::mem::discriminant;

use hatui_parsers::history::meaning::{LogWarning, Meaning, TroubleTopic, WarningKind};

use super::{DatedLog, SECOND, TOLERANCE, corrected, difference};
use crate::TimeSpan;
use crate::wire::Stamp;

/// Each line is compared with each stretch, and an archive could have a million.
const MOST_STRETCHES: usize = 200;

/// The longest time from the start of Corosync to that of Pacemaker.
const START_TIME: i64 = 60 * SECOND;

/// A clock that was wrong by more than this has written its lines into another year.
const LONGEST_EXACT_STEP: i64 = 180 * 86_400 * SECOND;

/// How a stretch begins.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum StretchStart {
    FirstLine,
    /// The node has booted, or may have.
    Restart,
    /// A time service has logged a step of so many microseconds.
    Step(i64),
    /// The time goes back, as it also does between files that were joined.
    Disorder,
}

pub(super) struct ClockStretch {
    pub(super) start: StretchStart,
    /// Whether the time goes back at its start, and joined files do not explain that.
    pub(super) is_set_back: bool,
    /// The times of its lines, sorted.
    pub(super) times: Vec<Stamp>,
}

/// A time by the clock of a node. Their order is the true one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ClockReading {
    pub(super) stretch: usize,
    pub(super) at: Stamp,
}

impl ClockReading {
    pub(super) fn start_of(stretch: usize) -> Self {
        Self { stretch, at: Stamp::from_secs(0) }
    }
}

impl ClockStretch {
    pub(super) fn span(&self) -> TimeSpan {
        let from = self.times.first().copied().unwrap_or(Stamp::from_secs(0));
        TimeSpan { from, to: self.times.last().copied().unwrap_or(from) }
    }
}

/// The microseconds to the nearest of some sorted times.
pub(super) fn distance(sorted: &[Stamp], at: Stamp) -> Option<i64> {
    let around = sorted.iter().skip(sorted.partition_point(|time| *time < at).saturating_sub(1)).take(2);
    around.map(|time| difference(*time, at).abs()).min()
}

/// The microseconds by which a time service has set the clock forward. They are the last number in its message.
pub(super) fn logged_step(message: Option<Meaning<'_>>) -> Option<i64> {
    let Meaning::Warning(LogWarning { kind: WarningKind::Trouble(TroubleTopic::Clock), text, .. }) = message? else {
        return None;
    };
    let seconds = text.rsplit(' ').take(2).find_map(|word| word.parse::<f64>().ok())?;
    (2.0..4e9).contains(&seconds.abs()).then_some((seconds * 1e6) as i64)
}

/// Finds the stretch of a time. `previous` is the line before it in the same log.
pub(super) fn locate(stretches: &[ClockStretch], at: Stamp, previous: Option<ClockReading>) -> ClockReading {
    let best = stretches.iter().enumerate().min_by_key(|(number, stretch)| {
        let span = stretch.span();
        let outside = span.from.since(at).max(at.since(span.to)).as_secs();
        let goes_back = previous > Some(ClockReading { stretch: *number, at: corrected(at, -TOLERANCE) });
        (outside, goes_back, distance(&stretch.times, at).map(|micros| micros / SECOND))
    });
    ClockReading { stretch: best.map_or(0, |(number, _)| number), at }
}

/// The stretches of a node, from its logs with their lines in the written order. There is at least one.
pub(super) fn find(mut logs: Vec<&DatedLog<'_>>) -> Vec<ClockStretch> {
    // Of the logs of one time, only that which tells most about the clock is followed.
    logs.sort_by_cached_key(|log| {
        let steps = log.lines.iter().filter_map(|line| logged_step(line.message)).count();
        let starts = log.lines.iter().filter(|line| matches!(line.message, Some(Meaning::Booted | Meaning::Start)));
        Reverse((steps, starts.count(), log.lines.len()))
    });
    let mut followed: Vec<&DatedLog<'_>> = Vec::new();
    for log in logs.into_iter().take(MOST_STRETCHES) {
        if followed.iter().all(|other| other.span().within(log.span()).is_none()) {
            followed.push(log);
        }
    }
    followed.sort_by_key(|log| log.span().from);
    let current = ClockStretch { start: StretchStart::FirstLine, is_set_back: false, times: Vec::new() };
    let mut finder = StretchFinder { ended: Vec::new(), current, phase: BootPhase::Running, active_lines: 0 };
    for log in followed {
        (0..log.lines.len()).for_each(|position| finder.read_line(log, position));
    }
    finder.ended.push(finder.current);
    for stretch in &mut finder.ended {
        stretch.times.sort();
    }
    finder.ended
}

/// Not each log has the first line of the kernel, so other lines stand in for it.
#[derive(PartialEq, Eq)]
enum BootPhase {
    Running,
    GoingDown,
    Booting,
}

struct StretchFinder {
    ended: Vec<ClockStretch>,
    current: ClockStretch,
    phase: BootPhase,
    /// The number of lines in the current stretch up to the last one that only a running cluster logs.
    active_lines: usize,
}

impl StretchFinder {
    fn read_line(&mut self, log: &DatedLog<'_>, position: usize) {
        let line = &log.lines[position];
        if self.ended.len() >= MOST_STRETCHES {
            return self.current.times.push(line.at);
        }
        let span = self.current.span();
        if difference(span.to, line.at) > TOLERANCE {
            self.begin(StretchStart::Disorder, self.current.times.len());
            self.current.is_set_back = is_set_back(log, position, span);
        }
        match line.message {
            Some(Meaning::RebootAsked(_)) => {
                self.phase = BootPhase::GoingDown;
                self.active_lines = self.current.times.len() + 1;
            }
            Some(Meaning::Booted) => self.restart(line.at, TOLERANCE),
            Some(Meaning::Start) => {
                if self.phase != BootPhase::Booting {
                    self.restart(line.at, START_TIME);
                }
                self.phase = BootPhase::Running;
            }
            Some(Meaning::Membership { left: "", .. }) if self.phase == BootPhase::GoingDown => {
                self.restart(line.at, START_TIME);
            }
            // ntpd logs this message before it sets the clock.
            Some(Meaning::Warning(warning)) if warning.text.contains(" clock_step ") => {
                if let Some(step) = logged_step(line.message) {
                    self.current.times.push(line.at);
                    self.begin(StretchStart::Step(step), self.current.times.len());
                    return self.current.times.push(corrected(line.at, -step));
                }
            }
            Some(Meaning::Warning(_)) => {
                if let Some(step) = logged_step(line.message) {
                    self.step(line.at, step);
                }
            }
            None | Some(Meaning::Membership { .. } | Meaning::CorosyncQuorum { .. } | Meaning::Drbd(_)) => {}
            Some(_) => self.active_lines = self.current.times.len() + 1,
        }
        self.current.times.push(line.at);
    }

    /// The number of lines that are more than so many microseconds away from a time.
    fn count_before(&self, at: Stamp, margin: i64) -> usize {
        self.current.times.iter().rposition(|time| difference(at, *time).abs() > margin).map_or(0, |last| last + 1)
    }

    /// The old stretch keeps its first lines.
    fn begin(&mut self, start: StretchStart, kept: usize) {
        self.active_lines = 0;
        if kept == 0 {
            self.current.start = start;
        } else {
            let next = ClockStretch { start, is_set_back: false, times: self.current.times.split_off(kept) };
            self.ended.push(core::mem::replace(&mut self.current, next));
        }
    }

    /// The node was off in the longest pause that ends within `margin` before a line of its start.
    fn restart(&mut self, at: Stamp, margin: i64) {
        self.phase = BootPhase::Booting;
        let times = &self.current.times;
        let kept = (self.count_before(at, margin).max(self.active_lines)..=times.len()).max_by_key(|kept| {
            let end = times.get(*kept).copied().unwrap_or(at);
            times[..*kept].last().map_or(i64::MAX, |last| difference(end, *last))
        });
        // A step just before the start has begun the stretch already.
        if let Some(kept) = kept.filter(|kept| *kept > 0 || !matches!(self.current.start, StretchStart::Step(_))) {
            self.begin(StretchStart::Restart, kept);
        }
    }

    /// Other programs can log by the new time before the time service does.
    fn step(&mut self, at: Stamp, step: i64) {
        let kept = if step > 0 || self.current.start == StretchStart::Disorder {
            self.count_before(at, SECOND)
        } else {
            self.current.times.len()
        };
        let earlier = self.current.times[..kept].last().or_else(|| self.ended.last()?.times.last());
        let Some(seen) = earlier.map(|earlier| difference(at, *earlier)) else { return };
        let step = if step.abs() > LONGEST_EXACT_STEP { seen } else { step };
        // A syslog daemon that starts after the step gives the new time to all lines.
        if seen + TOLERANCE < step {
            return;
        }
        self.begin(StretchStart::Step(step), kept);
        self.current.is_set_back = false;
        if let Some(before) = self.ended.last_mut() {
            before.times.push(corrected(at, step));
        }
    }
}

/// Whether a log goes on at an earlier time. A file that was appended has copies or other kinds of lines, or ends before
/// the first one begins. A line that was only delayed is followed by the old time.
fn is_set_back(log: &DatedLog<'_>, position: usize, before: TimeSpan) -> bool {
    let rest = &log.lines[position..];
    let mut kinds = rest.iter().filter_map(|line| line.message.as_ref()).take(20).map(discriminant);
    let earlier = log.lines[..position].iter().rev().take(1000).filter_map(|line| line.message.as_ref());
    !log.recorded.has_copies
        && (10..15 * 3600).contains(&before.to.since(rest[0].at).as_secs())
        && before.length().as_secs() > 0
        && rest.last().is_some_and(|last| last.at > before.from)
        && rest.get(1).is_some_and(|next| next.at < before.to)
        && kinds.any(|kind| earlier.clone().any(|message| discriminant(message) == kind))
}
