//! Cluster options that actions use.

use core::time::Duration;

use super::Situation;
use crate::observe::read_milliseconds;

impl Situation<'_> {
    /// The timeout for fencing: the cluster's own, at least a minute.
    pub(crate) fn fencing_limit(&self) -> Duration {
        let of_devices = self.cluster.readiness().longest_fencing().unwrap_or_default().min(MAX_FENCING_TIMEOUT);
        Self::fencing_limit_of(self.cluster.option("stonith-timeout").map(|value| &**value)).max(of_devices)
    }

    /// The timeout for fencing, by the value of `stonith-timeout`.
    pub(crate) fn fencing_limit_of(option: Option<&str>) -> Duration {
        option
            .and_then(read_milliseconds)
            .map_or(MIN_FENCING_TIMEOUT, Duration::from_millis)
            .clamp(MIN_FENCING_TIMEOUT, MAX_FENCING_TIMEOUT)
    }
}

/// Pacemaker's default for `stonith-timeout`.
const MIN_FENCING_TIMEOUT: Duration = Duration::from_mins(1);

const MAX_FENCING_TIMEOUT: Duration = Duration::from_mins(20);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fencing_limit_follows_each_notation_within_its_bounds() {
        for (value, seconds) in [("90", 90), ("2min", 120), ("PT3M", 180), ("P1D", 1200), ("5s", 60), ("fast", 60)] {
            assert_eq!(Situation::fencing_limit_of(Some(value)), Duration::from_secs(seconds), "{value}");
        }
    }
}
