//! How long the whole failover test normally takes.

use core::time::Duration;

use super::parts::{TestCase, TestPart};
use crate::Facts;
use crate::spec::Spec;

/// The time of all parts. Most of it is the wait for nodes that boot.
pub fn failover_test_estimate(spec: &Spec, facts: &Facts) -> Duration {
    let is_emulated = spec.node_indexes().any(|index| facts.is_emulated(spec, index));
    // A server needs minutes for its firmware.
    let with_boot = Duration::from_secs(if is_emulated || spec.machines.is_none() { 240 } else { 90 });
    let without_boot = Duration::from_secs(if is_emulated { 90 } else { 30 });
    let tests =
        TestPart::ALL.iter().flat_map(|part| (0..spec.volumes.len()).flat_map(|volume| part.tests(spec, volume)));
    let possible = tests.filter(|test| *test != TestCase::Card || spec.has_two_links());
    possible.map(|test| if test.restarts() { with_boot } else { without_boot }).sum()
}
