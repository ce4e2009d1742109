//! How long the other node waits before it fences a lost one. In a split of two nodes, the difference selects the winner.

use core::time::Duration;

use crate::model::cib::CibElement;
use crate::model::{NodeName, Role, Text};
use crate::observe::read_milliseconds;
use crate::situation::Situation;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct FenceDelay {
    pub(super) least: Duration,
    pub(super) most: Duration,
}

impl FenceDelay {
    /// The time by which one of two is certainly longer.
    pub(super) fn lead(self, other: Self) -> Duration {
        self.least.saturating_sub(other.most).max(other.least.saturating_sub(self.most))
    }
}

/// The least time for which the devices of a node wait. A fencing on request has no priority delay.
pub(super) fn device_delay(situation: Situation<'_>, node: &NodeName) -> Option<Duration> {
    let methods = situation.cluster.readiness().fence_setup()?.fence_methods(node);
    let cib = situation.cluster.whole_cib()?.configuration();
    let delays = methods.iter().map(|(_, devices)| Some(of_device(cib.find(&devices.first()?.id)?, node).least));
    delays.min().flatten()
}

fn duration(text: Option<&str>) -> Duration {
    text.and_then(read_milliseconds).map(Duration::from_millis).unwrap_or_default()
}

/// The delay for a node. `None`: the configuration is unknown, or the node has several ways of fencing without an order.
pub(super) fn fence_delay(situation: Situation<'_>, node: &NodeName) -> Option<FenceDelay> {
    let (cluster, cib) = (situation.cluster, situation.cluster.whole_cib()?.configuration());
    let option = |name: &str| duration(cluster.option(name).map(Text::as_str));
    let methods = cluster.readiness().fence_setup()?.fence_methods(node);
    let of_devices = match &methods[..] {
        [] => FenceDelay { least: option("stonith-watchdog-timeout"), most: option("stonith-watchdog-timeout") },
        [(Some(_), devices), ..] | [(None, devices)] => of_device(cib.find(&devices.first()?.id)?, node),
        _ => return None,
    };
    let is_preferred = !is_fenced_outside_the_scheduler(situation) && has_highest_priority(situation, cib, node);
    let priority = if is_preferred { option("priority-fencing-delay") } else { Duration::ZERO };
    Some(FenceDelay { least: of_devices.least + priority, most: of_devices.most + priority })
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
    let (base, max, own) =
        (duration(base), duration(device.parameter("pcmk_delay_max")), duration(device.parameter("delay")));
    if max.is_zero() {
        return FenceDelay { least: base + own, most: base + own };
    }
    FenceDelay { least: base.min(max) + own, most: max + own }
}

/// DLM, and one handler of DRBD, fence at once.
fn is_fenced_outside_the_scheduler(situation: Situation<'_>) -> bool {
    let mut policies = situation.cluster.state().replicas.iter().flat_map(|replica| replica.policies.values());
    situation.primitives().any(|part| part.agent.ends_with(":controld"))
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
pub(crate) fn token(situation: Situation<'_>) -> Option<Duration> {
    situation.cluster.views().values().filter_map(|view| Some(view.token.as_ref()?.value)).max()
}
