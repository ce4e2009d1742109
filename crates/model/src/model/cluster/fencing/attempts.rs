//! Which device has fenced a node, and which has failed. Only the fencer's log tells: the fence history has just the last result.

use core::fmt;
use core::time::Duration;

use crate::model::cluster::reducer::Cluster;
use crate::model::tools::fencing::fence_setup::switches_nothing;
use crate::model::values::ids::{NodeName, ResourceId};
use crate::wire::Stamp;

/// The clock of a node is known to about this.
const CLOCK_SLACK: Duration = Duration::from_secs(2);

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeviceAttempt {
    pub at: Stamp,
    pub target: NodeName,
    pub device: ResourceId,
    /// The first level of the target that has the device.
    pub level: Option<u8>,
    pub has_failed: bool,
    /// Whether it fails by design, as kdump does for a node that writes no dump.
    may_fail: bool,
}

impl DeviceAttempt {
    pub(crate) fn new(at: Stamp, target: NodeName, device: ResourceId, has_failed: bool, cluster: &Cluster) -> Self {
        let mut attempt = Self { at, target, device, level: None, has_failed, may_fail: false };
        let methods = cluster.readiness().fence_setup().map(|setup| setup.fence_methods(&attempt.target));
        for (level, devices) in methods.unwrap_or_default() {
            if let Some(own) = devices.iter().find(|own| own.id == attempt.device) {
                (attempt.level, attempt.may_fail) = (level, switches_nothing(&own.agent));
                break;
            }
        }
        attempt
    }

    pub fn is_fault(&self) -> bool {
        self.has_failed && !self.may_fail
    }
}

impl fmt::Display for DeviceAttempt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let level = self.level.map_or_default(|level| format!(" (level {level})"));
        let result = if self.has_failed { "has failed to fence" } else { "has fenced" };
        write!(f, "{}{level} {result} {}", self.device, self.target)
    }
}

impl Cluster {
    /// Oldest first. They are read only during a run.
    pub fn fence_attempts(&self, since: Stamp) -> Vec<&DeviceAttempt> {
        let all = self.readiness().fence_attempts.values().flatten();
        let mut attempts: Vec<&DeviceAttempt> = all.filter(|own| own.at + CLOCK_SLACK >= since).collect();
        attempts.sort_by_key(|own| own.at);
        attempts
    }
}
