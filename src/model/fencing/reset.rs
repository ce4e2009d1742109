//! Whether a fencing has really reset its node. The node's own uptime refutes a device that switches another machine, or none.

use core::time::Duration;

use crate::model::cib::{CibElement, is_true};
use crate::model::findings::UNFENCE;
use crate::model::{Cluster, NodeName};
use crate::wire::Stamp;

/// How long a node may be running again before its device reports success.
const REPORT_TIME: Duration = Duration::from_secs(30);

/// By how much the clocks may differ, and a report may be late.
const CLOCK_ERROR: Duration = Duration::from_secs(3);

/// The agents that switch a port or a disk. Others say so in their metadata.
const CUTTING_OFF: [&str; 7] = ["scsi", "mpath", "brocade", "cisco_mds", "ifmib", "sanbox2", "aws_vpc_net"];

impl CibElement<'_> {
    /// Whether this fence device leaves its node running.
    pub(crate) fn cuts_off_only(self) -> bool {
        CUTTING_OFF.contains(&self.agent().trim_start_matches("fence_"))
            || self.meta("provides") == Some("unfencing")
            || ["network-fencing", "network_fencing"].iter().any(|name| is_true(self.parameter(name)))
    }
}

impl Cluster {
    /// The time of the last fencing that a device has reported, and that the node has survived.
    pub(crate) fn survived_fencing(&self, node: &NodeName) -> Option<Stamp> {
        let view_of = |name: &NodeName| self.views().values().find(|view| view.name() == Some(name));
        let running = view_of(node)?.machine.running_period()?;
        let mut last: Option<Stamp> = None;
        for event in self.state().status.as_ref()?.fencing.iter().flatten().filter(|event| event.target == *node) {
            if event.action == UNFENCE {
                return None;
            }
            // The time is that of the delegate's clock. A confirmation by hand has no node as its delegate.
            let has_clock = event.delegate.as_ref().and_then(view_of).is_some_and(|view| view.clock_ahead_ms.is_some());
            let at = self.time_of_fencing(event).filter(|_| has_clock && event.has_fenced());
            last = last.max(at.filter(|at| running.start + REPORT_TIME < *at && *at + CLOCK_ERROR < running.end));
        }
        last.filter(|_| self.is_fenced_by_power(node))
    }

    /// With SBD, a node resets itself long before its fencing counts as done.
    fn is_fenced_by_power(&self, node: &NodeName) -> bool {
        let (Some(setup), Some(cib)) = (self.readiness().fence_setup(), self.whole_cib()) else { return false };
        let devices = setup.switching_methods(node).concat();
        let cuts_power = |id: &str| {
            let device = cib.configuration().find(id);
            device.is_some_and(|own| !own.cuts_off_only() && !["fence_sbd", "external/sbd"].contains(&own.agent()))
        };
        !setup.relies_on_watchdog(node) && !devices.is_empty() && devices.iter().all(|device| cuts_power(&device.id))
    }
}
