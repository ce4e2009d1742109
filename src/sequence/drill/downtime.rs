//! How long a service would be down, by the timeouts of the cluster and by how long its operations took last time.

use core::time::Duration;

use super::delays::fence_delay;
use crate::action::Situation;
use crate::model::{Item, Primitive, Task};
use crate::observe::skeleton_of;

/// What the scheduler and the controller add to an operation.
const OVERHEAD: Duration = Duration::from_millis(100);

/// A fence device that has no record yet.
const SWITCHING: Duration = Duration::from_secs(2);

/// How an outage begins.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum OutageCause {
    Move,
    /// The cluster fences the node on request.
    Fencing,
    /// The cluster must first notice that the node is gone.
    Loss,
    /// A monitor must first notice that the last part is dead.
    Failure,
}

impl OutageCause {
    pub(crate) const ALL: [Self; 4] = [Self::Move, Self::Fencing, Self::Loss, Self::Failure];
}

/// `None`: the service does not run on one node, or a timeout is unknown.
pub(crate) fn computed_downtime(situation: Situation<'_>, service: &Item, cause: OutageCause) -> Option<Duration> {
    let (status, node) = (situation.status()?, service.only_node()?);
    let took = |part: &Primitive, task: Task| {
        let own = status.operations.iter().filter(|done| done.resource == part.id && done.task == task);
        own.map(|done| done.took).max().unwrap_or_default() + OVERHEAD
    };
    let parts = || service.primitives().filter(|_| !service.is_promotable());
    // What is promoted beside a service nearly always carries it.
    let carriers = status.resources.iter().filter(|item| item.is_promotable() && item.only_node() == Some(node));
    let promoted: Vec<&Primitive> = carriers.filter_map(|item| item.primitives().next()).collect();
    let total = |of_parts: Task, of_promoted: Task| {
        let slowest = promoted.iter().map(|part| took(part, of_promoted)).max().unwrap_or_default();
        parts().map(|part| took(part, of_parts)).sum::<Duration>() + slowest
    };

    let takeover = total(Task::Start, Task::Promote);
    Some(match cause {
        OutageCause::Move => total(Task::Stop, Task::Demote) + takeover,
        OutageCause::Fencing => SWITCHING + takeover,
        // Corosync waits for its token, and then for a consensus, which is 1.2 tokens by default.
        OutageCause::Loss => {
            let delay = fence_delay(situation, node).unwrap_or_default();
            token(situation)?.mul_f32(2.2) + (delay.least + delay.most) / 2 + SWITCHING + takeover
        }
        OutageCause::Failure => {
            let part = service.primitives().last()?;
            let skeleton = skeleton_of(situation.cluster.whole_cib()?.configuration());
            let interval = skeleton.resources.get(&part.id)?.monitors.iter().map(|(interval, _)| *interval).min()?;
            interval / 2 + took(part, Task::Stop) + took(part, Task::Start)
        }
    })
}

/// The token timeout of Corosync.
pub(super) fn token(situation: Situation<'_>) -> Option<Duration> {
    situation.cluster.views().values().filter_map(|view| Some(view.token.as_ref()?.value)).max()
}
