//! How long a cluster waits before it fences a lost node. In a split of two nodes, the difference selects the winner.

use core::time::Duration;

use crate::model::tools::cib::CibElement;
use crate::model::tools::known_agents::AgentJob;
use crate::model::units::span;
use crate::model::{NodeName, NodeState, Role, Text};
use crate::observe::read_milliseconds;
use crate::situation::Situation;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct FenceDelay {
    pub(crate) least: Duration,
    pub(crate) most: Duration,
    /// What it consists of, each with its value: `pcmk_delay_base 2 s`.
    pub(crate) settings: Vec<String>,
}

impl FenceDelay {
    /// The time by which one of two is certainly longer.
    pub(crate) fn lead(&self, other: &Self) -> Duration {
        self.least.saturating_sub(other.most).max(other.least.saturating_sub(self.most))
    }

    fn add(&mut self, name: &str, length: Duration) {
        if !length.is_zero() {
            self.least += length;
            self.most += length;
            self.settings.push(format!("{name} {}", setting_value(length)));
        }
    }
}

/// A configured time: `5 s`, `1.65 s`.
pub fn setting_value(length: Duration) -> String {
    if length < Duration::from_mins(2) { format!("{} s", length.as_millis() as f64 / 1000.0) } else { span(length, 0) }
}

/// The least time for which the devices of a node wait. A fencing on request has no priority delay.
pub(crate) fn device_delay(situation: Situation<'_>, node: &NodeName) -> Option<Duration> {
    let methods = situation.cluster.readiness().fence_setup()?.fence_methods(node);
    let cib = situation.cluster.whole_cib()?.configuration();
    let delays = methods.iter().map(|(_, devices)| Some(of_device(cib.find(&devices.first()?.id)?, node).least));
    delays.min().flatten()
}

fn duration(text: Option<&str>) -> Duration {
    text.and_then(read_milliseconds).map_or_default(Duration::from_millis)
}

/// The delay for a node. `None`: the configuration is unknown, or the node has several ways of fencing without an order.
pub(crate) fn fence_delay(situation: Situation<'_>, node: &NodeName) -> Option<FenceDelay> {
    let (cluster, cib) = (situation.cluster, situation.cluster.whole_cib()?.configuration());
    let option = |name: &str| duration(cluster.option(name).map(Text::as_str));
    let methods = cluster.readiness().fence_setup()?.fence_methods(node);
    let mut delay = FenceDelay::default();
    match &methods[..] {
        [] => delay.add("stonith-watchdog-timeout", option("stonith-watchdog-timeout")),
        [(Some(_), devices), ..] | [(None, devices)] => delay = of_device(cib.find(&devices.first()?.id)?, node),
        _ => return None,
    }
    // Pacemaker skips this delay while more than half of the members are online.
    let members: Vec<_> = situation.nodes().into_iter().filter(|own| situation.is_member(own)).collect();
    let staying = members.iter().filter(|own| **own != node && situation.state(own).is_some_and(NodeState::is_up));
    let is_tie = staying.count() <= members.len() / 2;
    if is_tie && !is_fenced_outside_the_scheduler(situation) && has_highest_priority(situation, cib, node) {
        delay.add("priority-fencing-delay", option("priority-fencing-delay"));
    }
    Some(delay)
}

/// The longest time for which any fencing can wait before it begins.
pub fn longest_fence_delay(cib: CibElement<'_>) -> Duration {
    let nodes: Vec<NodeName> = cib.all("node").iter().map(|node| NodeName::new(node.get("uname"))).collect();
    let mut longest = Duration::ZERO;
    for device in cib.all("primitive").into_iter().filter(|primitive| primitive.is_fence_device()) {
        longest = nodes.iter().map(|node| of_device(device, node).most).fold(longest, Duration::max);
    }
    longest + duration(cib.option("priority-fencing-delay"))
}

/// `pcmk_delay_base` can have a value for each node, and `pcmk_delay_max` includes it. `delay` is that of the agent.
fn of_device(device: CibElement<'_>, node: &NodeName) -> FenceDelay {
    let base = device.parameter("pcmk_delay_base").and_then(|base| {
        let mut values = base.split([';', ' ']).filter_map(|pair| pair.split_once(':'));
        if base.contains(':') {
            values.find(|(name, _)| *name == node.as_str()).map(|(_, own)| own)
        } else {
            Some(base)
        }
    });
    let (base, max) = (duration(base), duration(device.parameter("pcmk_delay_max")));
    let mut delay = FenceDelay::default();
    delay.add("pcmk_delay_base", if max.is_zero() { base } else { base.min(max) });
    if !max.is_zero() {
        delay.most = max;
        delay.settings.push(format!("pcmk_delay_max {}", setting_value(max)));
    }
    delay.add("delay", duration(device.parameter("delay")));
    delay
}

/// DLM, and one handler of DRBD, fence at once.
fn is_fenced_outside_the_scheduler(situation: Situation<'_>) -> bool {
    let mut policies = situation.cluster.state().replicas.iter().flat_map(|replica| replica.policies.values());
    situation.primitives().any(|part| part.job() == Some(AgentJob::Locks))
        || policies.any(|own| own.fence_peer.as_ref().is_some_and(|handler| handler.contains("stonith_admin")))
}

/// A promoted instance that has a priority counts one more.
fn has_highest_priority(situation: Situation<'_>, cib: CibElement<'_>, node: &NodeName) -> bool {
    let sum = |node: &NodeName| -> i64 {
        let parts = situation.primitives().filter(|part| part.on.contains(node));
        let priorities = parts.filter_map(|part| {
            let own: i64 = cib.find(part.id.without_instance())?.meta("priority")?.parse::<i32>().ok()?.into();
            Some(own + i64::from(own != 0 && part.role == Role::Promoted))
        });
        priorities.sum()
    };
    situation.nodes().into_iter().filter(|other| *other != node).all(|other| sum(other) < sum(node))
}

/// The token timeout of Corosync.
pub fn token(situation: Situation<'_>) -> Option<Duration> {
    situation.cluster.views().values().filter_map(|view| Some(view.timers?.token)).max()
}

/// The consensus timeout of Corosync, which follows the token timeout when a node is lost.
pub(crate) fn consensus(situation: Situation<'_>) -> Option<Duration> {
    situation.cluster.views().values().filter_map(|view| view.timers?.consensus).max()
}
