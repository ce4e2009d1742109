//! The clock of hatui: the only code that reads the time.
//!
//! It is the wall clock at the start plus monotonic time, and follows forward jumps after a suspend. Temporary
//! constraints expire by the clocks of the nodes instead, which are read each minute.
#![expect(clippy::disallowed_methods, reason = "this is the one clock")]

use core::time::Duration;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{SystemTime, UNIX_EPOCH};

use tokio::time::Instant;

use crate::wire::Stamp;

/// The difference from which the wall clock counts as having jumped ahead: after a suspend, or because it was set.
const JUMP: Duration = Duration::from_secs(2);

/// The total jump of the wall clock ahead of the monotonic clock, in microseconds. The latter stops during a suspend.
static AHEAD: AtomicU64 = AtomicU64::new(0);

/// A clock that never goes back: the wall clock at the start plus the monotonic time since then.
#[derive(Debug, Clone, Copy)]
pub struct Clock {
    base: Stamp,
    started: Instant,
    /// Whether it follows forward jumps of the wall clock.
    follows: bool,
    /// How many times as fast as real time it runs.
    speed: u32,
}

impl Clock {
    /// A clock that starts now. After a suspend it agrees with the wall clock again.
    pub fn start() -> Self {
        // `now` adds earlier jumps again.
        let ahead = Duration::from_micros(AHEAD.load(Ordering::Relaxed));
        Self { base: wall().before(ahead), started: Instant::now(), follows: true, speed: 1 }
    }

    /// A clock that starts at `base` and stops during a suspend, for the demo and tests.
    pub fn starting_at(base: Stamp) -> Self {
        Self { base, started: Instant::now(), follows: false, speed: 1 }
    }

    /// This clock, `speed` times as fast: the demo runs faster than real time.
    #[must_use]
    pub fn faster(self, speed: u32) -> Self {
        Self { speed, ..self }
    }

    /// How long a time by this clock really takes.
    pub fn real(&self, time: Duration) -> Duration {
        time / self.speed.max(1)
    }

    /// The current time.
    pub fn now(&self) -> Stamp {
        let steady = self.base + self.started.elapsed() * self.speed;
        if !self.follows {
            return steady;
        }
        let known = Duration::from_micros(AHEAD.load(Ordering::Relaxed));
        let ahead = ahead(known, wall(), steady);
        if ahead > known {
            AHEAD.fetch_max(micros(ahead), Ordering::Relaxed);
        }
        steady + ahead
    }
}

fn micros(span: Duration) -> u64 {
    u64::try_from(span.as_micros()).unwrap_or(u64::MAX)
}

fn wall() -> Stamp {
    Stamp::from_micros(micros(SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default()))
}

/// The total jump of the wall clock: `known`, unless it jumped ahead again.
fn ahead(known: Duration, wall: Stamp, steady: Stamp) -> Duration {
    let measured = wall.since(steady);
    if measured > known + JUMP { measured } else { known }
}

/// The monotonic time, for timeouts.
pub(crate) fn instant() -> Instant {
    Instant::now()
}

/// The current offset of local time from UTC in seconds; 0 if the time zone is unknown.
pub(crate) fn utc_offset_seconds() -> i32 {
    jiff::ZonedDateTime::now().offset().seconds()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clock_follows_suspend_and_never_goes_back() {
        let at = Stamp::from_secs;
        let secs = Duration::from_secs;
        let ahead = |known, wall, steady| ahead(secs(known), at(wall), at(steady));
        assert_eq!(ahead(0, 1000, 1000), secs(0));
        assert_eq!(ahead(0, 1002, 1000), secs(0), "a slightly fast clock is no jump");
        assert_eq!(ahead(0, 8200, 1000), secs(7200), "two hours of sleep");
        assert_eq!(ahead(7200, 8201, 1000), secs(7200));
        assert_eq!(ahead(7200, 11_805, 1005), secs(10_800), "and another");
        assert_eq!(ahead(7200, 900, 1000), secs(7200), "set back");
        let steady = Clock::starting_at(at(5));
        assert!(steady.now() < at(60), "what starts at a moment of its own stays there");
        let now = Clock::start().now();
        assert!(now.since(wall()) < secs(2) && wall().since(now) < secs(2));
    }
}
