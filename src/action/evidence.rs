//! When a service stopped and started, by the best evidence: the reports of its node, and the cluster's history.

use core::time::Duration;
use std::collections::BTreeSet;

use super::downtime::TimeRange;
use super::situation::Situation;
use crate::model::{FenceStatus, NodeName, ResourceId, Task};
use crate::wire::Stamp;

/// The longest interval between two reports of a node: that of the heartbeats.
const REPORT: Duration = Duration::from_secs(2);

/// The longest delay between Corosync's notice and a status that shows the node as lost: a new DC may have to be elected first.
const ELECTION: Duration = Duration::from_secs(10);

/// The longest total delay, if the token timeout is unknown.
const NOTICED: Duration = Duration::from_secs(30);

/// The resolution of the cluster's history.
const SECOND: Duration = Duration::from_secs(1);

/// The last report of a node to hatui; `None`: the node is not monitored.
pub(super) fn last_report(situation: Situation<'_>, node: &NodeName) -> Option<Stamp> {
    situation.cluster.views().values().find(|view| view.name() == Some(node))?.last_update()
}

/// When the resources on lost nodes went down: after the last report. The status at `at` was the first to show the loss.
pub(super) fn lost(situation: Situation<'_>, nodes: &BTreeSet<NodeName>, at: Stamp) -> TimeRange {
    let token = situation.cluster.views().values().filter_map(|view| Some(view.token.as_ref()?.value)).max();
    // Corosync waits for the token, then 1.2 times as long for consensus.
    let noticed = at.before(token.map_or(NOTICED, |token| token * 11 / 5 + ELECTION));
    match nodes.iter().filter_map(|node| last_report(situation, node)).max() {
        Some(report) if report >= noticed => TimeRange::between(report.min(at), at.min(report + REPORT)),
        // hatui was not connected at that time.
        _ => TimeRange::between(noticed, at),
    }
}

/// The latest time at which a service started, if the status requested at `at` was the first to show it. A slow query also
/// shows a start that ended while it ran.
pub(super) fn started_by(situation: Situation<'_>, id: &ResourceId, at: Stamp) -> Stamp {
    let operations = situation.status().into_iter().flat_map(|status| &status.operations);
    let starts = operations.filter(|one| one.resource == *id && matches!(one.task, Task::Start | Task::Promote));
    let ends = starts.map(|one| situation.cluster.by_clock_of(&one.node, one.began_epoch) + one.took + SECOND);
    ends.max().map_or(at, |end| end.min(situation.now).max(at))
}

/// Whether nodes were lost before a gap in the data of all nodes: they were silent already.
pub(super) fn is_lost_before(situation: Situation<'_>, nodes: &BTreeSet<NodeName>, gap: Stamp) -> bool {
    let report = nodes.iter().filter_map(|node| last_report(situation, node)).max();
    report.is_some_and(|report| report + REPORT < gap)
}

/// When a service stopped and started while hatui had no data, from `known` to `at`; `None`: the history shows no
/// interruption. `before` and `after` are the nodes that it ran on.
pub(super) fn missed(
    situation: Situation<'_>,
    id: &ResourceId,
    (before, after): (&BTreeSet<NodeName>, &BTreeSet<NodeName>),
    (known, at): (Stamp, Stamp),
) -> Option<(TimeRange, TimeRange)> {
    let status = situation.status()?;
    let last = |tasks: &[Task], nodes: &BTreeSet<NodeName>| {
        let of = status.operations.iter().filter(|one| one.resource == *id && nodes.contains(&one.node));
        let of = of.filter(|one| tasks.contains(&one.task));
        let dated = of.map(|one| (situation.cluster.by_clock_of(&one.node, one.began_epoch), one));
        dated.filter(|(began, _)| *began >= known).max_by_key(|(began, _)| *began)
    };
    let started = last(&[Task::Start, Task::Promote, Task::MigrateFrom], after);
    let back = match started {
        Some((_, one)) if one.task == Task::MigrateFrom => return None,
        Some((began, one)) => TimeRange::between(began + one.took, began + one.took + SECOND),
        None if before.is_disjoint(after) => TimeRange::between(known, at),
        None => return None,
    };
    let stopped = last(&[Task::Stop, Task::Demote], before).map(|(began, _)| TimeRange::between(began, began + SECOND));
    let fenced = || {
        let of = status.fencing.iter().flatten().filter(|event| before.contains(&event.target));
        let done = of.filter(|event| event.status == FenceStatus::Success).filter_map(|event| {
            let by = event.delegate.as_ref().unwrap_or(&event.target);
            Some(situation.cluster.by_clock_of(by, event.completed_epoch?))
        });
        done.filter(|done| *done >= known).min().map(|done| TimeRange::between(known, done + SECOND))
    };
    let from = stopped.or_else(fenced).unwrap_or_else(|| TimeRange::between(known, back.latest));
    Some((from, back))
}
