//! When hatui's checks give way to Pacemaker. A query takes the processor from the agents, just when a failover needs it.
//!
//! One status cannot show that the cluster is idle: between two operations it shows nothing pending, and on a slow node that
//! lasts for seconds. So the cluster counts as working until its CIB has been quiet for a time that grows with the node's slowness.

use core::time::Duration;

use crate::model::CibVersion;
use crate::wire::Stamp;

/// The quiet time, as a multiple of the duration of one status query, and its bounds.
const QUIET_FACTOR: u32 = 8;
const LEAST_QUIET: Duration = Duration::from_secs(2);
const MOST_QUIET: Duration = Duration::from_secs(20);

/// Some clusters are never quiet. After this time of work, the checks no longer wait.
const MOST_WAITING: Duration = Duration::from_mins(2);

/// What the nodes report at one moment.
#[derive(Debug, Clone, Copy)]
pub(super) struct ClusterLoad {
    pub(super) cib: Option<CibVersion>,
    /// Whether the status shows an operation or a fencing that has not ended.
    pub(super) has_pending: bool,
    /// The duration of the last status query on the slowest node.
    pub(super) price: Duration,
}

#[derive(Debug, Default)]
pub(crate) struct NodeBudget {
    cib: Option<CibVersion>,
    work: Option<ClusterWork>,
}

#[derive(Debug, Clone, Copy)]
struct ClusterWork {
    began: Stamp,
    quiet_at: Stamp,
}

impl NodeBudget {
    /// Call it after each change of the cluster's state.
    pub(super) fn observe(&mut self, load: ClusterLoad, now: Stamp) {
        let before = core::mem::replace(&mut self.cib, load.cib);
        self.work.take_if(|work| now >= work.quiet_at);
        if load.has_pending || (before.is_some() && before != load.cib) {
            let quiet_at = now + (load.price * QUIET_FACTOR).clamp(LEAST_QUIET, MOST_QUIET);
            self.work.get_or_insert(ClusterWork { began: now, quiet_at }).quiet_at = quiet_at;
        }
    }

    /// Whether a check that has an earlier answer must wait.
    pub(crate) fn gives_way(&self, now: Stamp) -> bool {
        self.work.is_some_and(|work| now < work.quiet_at && now.since(work.began) < MOST_WAITING)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The seconds in which the checks wait, if the CIB changes in each of `changes`.
    fn waiting(changes: &[u64], price_ms: u64) -> Vec<u64> {
        let mut budget = NodeBudget::default();
        let waits = |second: &u64| {
            let num_updates = changes.iter().filter(|change| *change <= second).count() as u64;
            let cib = Some(CibVersion { num_updates, ..CibVersion::default() });
            let now = Stamp::from_secs(*second);
            budget.observe(ClusterLoad { cib, has_pending: false, price: Duration::from_millis(price_ms) }, now);
            budget.gives_way(now)
        };
        (0..400).filter(waits).collect()
    }

    #[test]
    fn checks_wait_through_the_gaps_of_a_slow_node_only() {
        assert_eq!(waiting(&[], 1000), [0_u64; 0]);
        assert_eq!(waiting(&[5, 10], 40), [5, 6, 10, 11]);
        assert_eq!(waiting(&[5, 10], 1000), (5..18).collect::<Vec<_>>());
        assert_eq!(waiting(&[5], 60_000), (5..25).collect::<Vec<_>>());
    }

    #[test]
    fn cluster_that_is_never_quiet_gets_its_checks() {
        assert_eq!(waiting(&(5..400).collect::<Vec<_>>(), 40), (5..125).collect::<Vec<_>>());
    }
}
