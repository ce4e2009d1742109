//! Resources that may still run on a node where the cluster counts them as stopped.
//!
//! An agent that lacks its program or its configuration file answers "not installed". Most agents then report each stop as a
//! success without looking, because a failed stop would get the node fenced. That is right only where the resource never was.

use core::time::Duration;

use crate::model::cluster::reducer::Cluster;
use crate::model::tools::chain::agents::NOT_INSTALLED;
use crate::model::tools::pacemaker::status::Failure;
use crate::model::values::ids::NodeName;

/// A resource that had arrived on a node, and whose agent could not look for it there afterwards.
pub struct UnprovenStop<'a> {
    /// The operation that has answered "not installed".
    pub failure: &'a Failure,
    /// Where the cluster has started it since. `None` for a clone too, whose other instances are meant to run.
    pub also_on: Option<&'a NodeName>,
}

impl Cluster {
    pub fn unproven_stops(&self) -> Vec<UnprovenStop<'_>> {
        let Some(status) = self.state().status.as_deref() else { return Vec::new() };
        let mut stops = Vec::new();
        for failure in &status.failures {
            if failure.code != Some(NOT_INSTALLED.into()) || !self.had_arrived(failure) {
                continue;
            }
            let instances: Vec<_> = status.primitives().filter(|part| failure.is_of(&part.id)).collect();
            // These exist only inside Pacemaker's daemons.
            let has_no_process = instances.iter().any(|part| part.is_fence_device() || part.is_remote_connection());
            // Until its stop has succeeded, the cluster itself counts it as active there.
            let counts_as_active = instances.iter().any(|part| part.on.contains(&failure.node));
            if has_no_process || counts_as_active || self.is_absent_by_tables(failure) {
                continue;
            }
            let also_on = if let [only] = instances[..] { only.on.first() } else { None };
            stops.push(UnprovenStop { failure, also_on });
        }
        stops
    }

    /// Whether the operation is one that Pacemaker runs only on an active resource. A probe and a start are not.
    fn had_arrived(&self, failure: &Failure) -> bool {
        match failure.task.as_deref() {
            Some("monitor") => failure.interval_ms != Some(0) && !self.is_monitor_of_stopped_role(failure),
            Some("migrate_to" | "migrate_from" | "promote" | "demote" | "reload" | "reload-agent") => true,
            _ => false,
        }
    }

    fn is_monitor_of_stopped_role(&self, failure: &Failure) -> bool {
        let (Some(configuration), Some(interval)) = (&self.readiness().configuration, failure.interval_ms) else {
            return false;
        };
        let monitor = (failure.resource.without_instance().into(), Duration::from_millis(interval));
        configuration.timeouts.stopped_monitors.contains(&monitor)
    }

    /// Whether the node's own tables show that its address, mount or unit is gone.
    fn is_absent_by_tables(&self, failure: &Failure) -> bool {
        let Some(tables) = self.tables().nodes.get(&failure.node) else { return false };
        let mut holdings = self.readiness().inspection.chains.holdings.iter();
        holdings.any(|holding| failure.is_of(&holding.primitive) && tables.has(&holding.claim) == Some(false))
    }
}
