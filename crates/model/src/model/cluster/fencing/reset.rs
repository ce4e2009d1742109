//! Whether a fencing has really reset its node. The node's own uptime refutes a device that switches another machine, or none.

use core::time::Duration;
use std::collections::BTreeMap;

use crate::model::cluster::findings::{Finding, Rule, UNFENCE};
use crate::model::cluster::reducer::Cluster;
use crate::model::reports::view::Stamped;
use crate::model::tools::chain::agents::sbd::is_disk_agent;
use crate::model::tools::cib::{CibElement, is_true};
use crate::model::tools::fencing::evidence::DeviceTarget;
use crate::model::tools::known_agents::FenceTraits;
use crate::model::values::ids::NodeName;
use crate::wire::Stamp;

/// By how much the clocks may differ, and a report may be late.
const CLOCK_ERROR: Duration = Duration::from_secs(3);

/// A fencing that its node has survived. The node's reboot erases the evidence, so an open monitor keeps it until the cluster has it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SurvivedFencing {
    /// A device that can have reported the success, as it was then.
    pub device: DeviceTarget,
}

impl SurvivedFencing {
    /// Whether a device is that one, also after an edit or under another name.
    pub(crate) fn concerns(&self, present: &DeviceTarget) -> bool {
        present.node == self.device.node && (present.id == self.device.id || present.machine() == self.device.machine())
    }

    /// Whether the cluster has a refutation of the device, or a later verification.
    fn is_settled_by(&self, present: &DeviceTarget) -> bool {
        present.refutation().is_some()
            || (present.was_refuted && !self.device.was_refuted)
            || (present.stored.verified.is_some() && present.stored.verified != self.device.stored.verified)
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct SurvivedFencings {
    pub(crate) open: Vec<SurvivedFencing>,
    /// The last such fencing of each node. It does not count against a device that was corrected afterwards.
    noted: BTreeMap<NodeName, Stamp>,
    /// The devices that were refuted with another plug or host, and since when they are seen with their present one.
    corrected: Vec<Stamped<DeviceTarget>>,
}

impl SurvivedFencings {
    /// Whether a fencing at this time can have used the device as it is now. A corrected one can be younger than the fencing.
    pub(crate) fn may_have_used(&self, device: &DeviceTarget, at: Stamp) -> bool {
        !device.is_doubted() || self.corrected_since(device).is_some_and(|since| since + CLOCK_ERROR < at)
    }

    fn corrected_since(&self, device: &DeviceTarget) -> Option<Stamp> {
        self.corrected.iter().find(|known| known.value.is_same_switch(device)).map(|known| known.since)
    }

    pub(crate) fn updated(&self, cluster: &Cluster, now: Stamp) -> Self {
        let mut new = self.clone();
        let Some(configuration) = &cluster.readiness().configuration else { return new };
        new.corrected.clear();
        for device in configuration.fence_targets.values().flatten() {
            if device.is_doubted() && device.refutation().is_none() {
                new.corrected
                    .push(Stamped { value: device.clone(), since: self.corrected_since(device).unwrap_or(now) });
            }
        }
        for (node, devices) in &configuration.fence_targets {
            let Some(at) = cluster.not_reset(node).and_then(|_| cluster.survived_fencing(node)) else { continue };
            if new.noted.get(node).is_none_or(|noted| *noted + CLOCK_ERROR < at) {
                new.noted.insert(node.clone(), at);
                new.open.retain(|survival| survival.device.node != *node);
                let suspects = devices.iter().filter(|device| device.is_tried_first && self.may_have_used(device, at));
                new.open.extend(suspects.map(|device| SurvivedFencing { device: device.clone() }));
            }
        }
        new.open.retain(|survival| {
            let mut devices = configuration.fence_targets.get(&survival.device.node).into_iter().flatten();
            devices.any(|present| survival.concerns(present) && !survival.is_settled_by(present))
        });
        new
    }
}

impl CibElement<'_> {
    /// Whether this fence device leaves its node running. An agent without a row says so in its metadata.
    pub fn cuts_off_only(self) -> bool {
        FenceTraits::of(self.agent()).switches.only_cuts_off()
            || self.meta("provides") == Some("unfencing")
            || ["network-fencing", "network_fencing"].iter().any(|name| is_true(self.parameter(name)))
    }
}

impl Cluster {
    /// The finding that a node has kept running through its fencing, and still does.
    pub fn not_reset(&self, node: &NodeName) -> Option<&Finding> {
        let is_of_node = |problem: &&Finding| problem.rule == Rule::NotReset && problem.subject.node() == Some(node);
        self.findings().iter().find(is_of_node).filter(|_| self.survived_fencing(node).is_some())
    }

    /// The time of the last fencing that a device has reported, and that the node has survived.
    pub(crate) fn survived_fencing(&self, node: &NodeName) -> Option<Stamp> {
        let view_of = |name: &NodeName| self.views().values().find(|view| view.name() == Some(name));
        let events = self.state().status.as_ref()?.fencing.as_ref().filter(|events| !events.is_empty())?;
        let running = view_of(node)?.machine.running_period()?;
        let report_time = self.report_time(node)?;
        let mut last: Option<Stamp> = None;
        for event in events.iter().filter(|event| event.target == *node) {
            if event.action == UNFENCE {
                return None;
            }
            // The time is that of the delegate's clock. A confirmation by hand has no node as its delegate.
            let has_clock = event.delegate.as_ref().and_then(view_of).is_some_and(|view| view.clock_ahead_ms.is_some());
            let at = self.time_of_fencing(event).filter(|_| has_clock && event.has_fenced());
            last = last.max(at.filter(|at| running.start + report_time < *at && *at + CLOCK_ERROR < running.end));
        }
        last
    }

    /// How long a node may be running again before its devices report success: a third of their timeout, which is raised for slow ones.
    /// `None`: not all of them cut its power. With SBD, a node resets itself long before its fencing counts as done.
    fn report_time(&self, node: &NodeName) -> Option<Duration> {
        let setup = self.readiness().fence_setup().filter(|setup| !setup.relies_on_watchdog(node))?;
        let mut longest: Option<Duration> = None;
        for device in setup.switching_methods(node).concat() {
            let element = self.whole_cib()?.configuration().find(&device.id)?;
            if element.cuts_off_only() || is_disk_agent(element.agent()) {
                return None;
            }
            longest = longest.max(Some(*self.readiness().timeouts()?.fencings.get(&device.id)?));
        }
        Some(longest? / 3)
    }
}
