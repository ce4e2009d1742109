//! What Pacemaker prints, against fixtures and hostile input.

#![expect(clippy::unwrap_used, clippy::expect_used, reason = "a test that cannot go on must fail there")]
#![expect(clippy::disallowed_methods, reason = "tests read fixtures, and are told by the environment to bless goldens")]

mod fixtures;
mod golden;
mod handmade;
mod hostile;
mod simulations;
mod why_output;

/// The CPU time of this thread. Unlike the clock, it does not depend on the load of the machine.
fn cpu_seconds() -> i64 {
    rustix::time::clock_gettime(rustix::time::ClockId::ThreadCPUTime).tv_sec
}
