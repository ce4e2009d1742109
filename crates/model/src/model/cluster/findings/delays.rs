//! How long a command that answers once must watch, so that it finds what the monitor finds.
//!
//! Many states are normal for a moment, and become findings only after a delay. Without such a state, nothing is waited for.

use core::time::Duration;

use crate::model::cluster::reducer::Cluster;
use crate::model::state::replicas::Resync;
use crate::wire::Stamp;

/// The longest delay that is waited for. A rule with a longer one must take its start from the data, as `operation-slow` does.
pub const LONGEST_DELAY: Duration = Duration::from_secs(10);

/// The longest wait for a state to pass or for data to come, if no finding is due.
pub const SHORT_WAIT: Duration = Duration::from_millis(3500);

impl Cluster {
    /// Whether the findings can still change by time alone, for a command that has had all data since `began`.
    pub fn needs_more_time(&self, began: Stamp, now: Stamp) -> bool {
        let resyncs =
            self.state().replicas.iter().flat_map(|replica| &replica.volumes).flat_map(|volume| &volume.syncs);
        let mut moments = self.findings_due().chain(resyncs.filter_map(Resync::stalls_at));
        let is_passing = self.is_settling() || self.awaits_lost_node(now);
        (is_passing && now < began + SHORT_WAIT) || moments.any(|due| now < due && due <= began + LONGEST_DELAY)
    }
}

/// The delay that counts. Nothing passes by waiting in a recording. A command that is out of time reports what has lasted most of
/// the delay, rather than nothing.
pub(super) fn in_force(delay: Duration, cluster: &Cluster) -> Duration {
    if cluster.is_recorded() {
        Duration::ZERO
    } else if cluster.is_out_of_time() && delay <= LONGEST_DELAY {
        delay * 2 / 3
    } else {
        delay
    }
}

/// Whether a resync has made no progress for its delay. A recording has only one moment, and so shows no stall.
pub(super) fn is_stalled(resync: &Resync, cluster: &Cluster, now: Stamp) -> bool {
    let Some((since, due)) = resync.still_since.zip(resync.stalls_at()) else { return false };
    !cluster.is_recorded() && now >= since + in_force(due.since(since), cluster)
}
