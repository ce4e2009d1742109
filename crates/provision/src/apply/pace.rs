//! How long steps take: normally, and on machines that have shown their speed.

use core::time::Duration;
use std::collections::BTreeMap;

use crate::{Phase, Plan, Step};

/// The time of a shorter step says more about the connection than about the machine.
const LONG_STEP: Duration = Duration::from_secs(10);

/// The time of the long steps that have ended in this run.
#[derive(Debug, Default)]
pub(super) struct Pace {
    estimated: Duration,
    taken: Duration,
}

impl Pace {
    pub(super) fn add(&mut self, step: &Step, took: Duration) {
        if step.lasts >= LONG_STEP {
            self.estimated += step.lasts;
            self.taken += took;
        }
    }

    /// How long a step is expected to take on these machines. One quick step does not make all others quick.
    pub(super) fn expected(&self, step: &Step) -> Duration {
        if self.estimated.is_zero() {
            return step.lasts;
        }
        step.lasts.mul_f64(self.taken.div_duration_f64(self.estimated).clamp(0.5, 20.0))
    }
}

/// How long steps take together: one phase after another, and in parallel where their order allows.
pub(super) fn total(steps: &[Step], time_of: impl Fn(&Step) -> Duration) -> Duration {
    let mut ends: Vec<Duration> = Vec::new();
    let mut phases: BTreeMap<Phase, Duration> = BTreeMap::new();
    for step in steps {
        let before = step.after.iter().filter_map(|index| ends.get(*index)).max().copied().unwrap_or_default();
        let end = before + time_of(step);
        let longest = phases.entry(step.phase).or_default();
        *longest = end.max(*longest);
        ends.push(end);
    }
    phases.values().sum()
}

impl Plan {
    /// How long the steps normally take: one phase after another, and in parallel where their order allows.
    pub fn estimate(&self) -> Duration {
        total(&self.steps, |step| step.lasts)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Job, MachineId};

    #[test]
    fn estimates_follow_the_long_steps_of_a_run() {
        let step = |seconds| Step {
            lasts: Duration::from_secs(seconds),
            ..Step::standalone(MachineId::Node(0), String::new(), Job::run("true", &[]))
        };
        let mut pace = Pace::default();
        pace.add(&step(1), Duration::from_secs(30));
        assert_eq!(pace.expected(&step(180)), Duration::from_mins(3));
        pace.add(&step(20), Duration::from_mins(3));
        assert_eq!(pace.expected(&step(180)), Duration::from_mins(27));
    }
}
