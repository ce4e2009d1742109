//! A frozen node that thaws before it is fenced serves again, without any start.

use core::time::Duration;

use super::super::downtime::LikelyTime;
use super::super::occurrence::{NodeNews, Occurrence};
use super::{Stopped, Uptime, loss_time, widened};
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::{NodeName, ServiceShape, Text};
use crate::wire::Stamp;

/// How long a node can have run before the others count it as a member.
const JOINING_TIME: Duration = Duration::from_secs(3);

/// Corosync joins so long before Pacemaker logs its start, at the most.
const START_DELAY: Duration = Duration::from_secs(30);

pub(super) struct SuspendedNode {
    lost: TimeRange,
    resources: Vec<Text>,
}

impl Uptime<'_> {
    /// Notes what serves on a node before it is lost.
    pub(super) fn suspend(&mut self, node: &NodeName, lost: TimeRange, stopped: Stopped) {
        if stopped == Stopped::Surely {
            self.suspended.remove(node);
            return;
        }
        let own = self.serving.iter().filter(|(_, places)| places.contains_key(node));
        let resources: Vec<_> = own.map(|(resource, _)| resource.clone()).collect();
        if !resources.is_empty() {
            self.suspended.insert(node.clone(), SuspendedNode { lost, resources });
        }
    }

    /// Lets a node that has joined go on serving, if its own log shows that it has only stood still.
    pub(crate) fn resume(&mut self, node: &NodeName, joined: Stamp) {
        let Some(SuspendedNode { lost, resources }) = self.suspended.remove(node) else { return };
        if !self.has_stood_still(node, lost, joined) {
            return;
        }

        let mut resumed = Vec::new();
        for resource in resources {
            let Some(service) = self.service_of(&resource) else { continue };
            // Other records have it running on that node after the loss.
            if self.open.get(&service.id).is_some_and(|open| {
                self.downtimes[open.position].likely.from > lost.latest + JOINING_TIME
                    && service.kind != ServiceShape::Clone
            }) {
                continue;
            }
            let places = self.serving.entry(resource).or_default();
            if places.is_empty() || service.kind == ServiceShape::Clone {
                places.insert(node.clone(), joined);
                resumed.push(service);
            }
        }
        let thaw = LikelyTime::middle(TimeRange::between(joined.before(JOINING_TIME), joined));
        for service in resumed {
            if !self.is_down(service)
                && let Some(open) = self.open.remove(&service.id)
            {
                self.downtimes[open.position].end(widened(thaw), node);
            }
        }
    }

    fn has_stood_still(&self, node: &NodeName, lost: TimeRange, joined: Stamp) -> bool {
        let is_new_start =
            |known: &Occurrence| matches!(known.news_of(node), Some(NodeNews::Started | NodeNews::Booted));
        let is_own_call = |known: &Occurrence| known.agent_call().is_some_and(|call| call.node == *node);
        // What it has missed, it logs only when it runs again.
        let thawed = joined.before(JOINING_TIME);
        let lines = self.timeline.logged.get(node).map_or_default(Vec::as_slice);
        self.timeline.has_log(node, joined)
            && !lines.iter().any(|at| (lost.latest..thawed).contains(at))
            && !self.timeline.between(lost.earliest, joined + START_DELAY).iter().any(is_new_start)
            && !self.timeline.between(lost.latest, thawed).iter().any(is_own_call)
            && loss_time::survival(self.timeline, node, lost).is_none()
    }
}
