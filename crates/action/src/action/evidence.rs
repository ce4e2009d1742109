//! When a service stopped and started, by the best evidence: the reports of its node, and the cluster's history.
//!
//! For a lost node that is its last report, for a failed resource its last good monitor. If the evidence is not one
//! point in time, the downtime is a range.

use core::time::Duration;
use std::collections::BTreeSet;

use crate::model::tools::outage::downtime::TimeRange;
use crate::model::{
    CompletedOperation, DrbdRole, Failure, FenceStatus, Freshness, NodeName, Primitive, ResourceId, Task,
};
use crate::situation::Situation;
use crate::situation::delays::{consensus, token};
use crate::wire::Stamp;

/// The longest interval between two reports of a node: that of the heartbeats.
const REPORT_INTERVAL: Duration = Duration::from_secs(2);

/// The longest delay between Corosync's notice and a status that shows the node as lost: a new DC may have to be elected first.
const ELECTION_DELAY: Duration = Duration::from_secs(10);

/// The longest total delay, if the token timeout is unknown.
const DETECTION_DELAY: Duration = Duration::from_secs(30);

/// The usual delay of the status from a node that has just taken over from a lost one, at the most.
const TAKEOVER_DELAY: Duration = Duration::from_millis(900);

/// How far the clock of a node can differ from hatui's without being corrected.
const CLOCK_ERROR: Duration = Duration::from_secs(2);

/// The resolution of the cluster's history.
const SECOND: Duration = Duration::from_secs(1);

/// The last report of any of these nodes to hatui.
pub(super) fn last_report(situation: Situation<'_>, nodes: &BTreeSet<NodeName>) -> Option<Stamp> {
    nodes.iter().filter_map(|node| situation.cluster.last_report(node)).max()
}

/// The operations of a part of a service that the nodes have reported.
fn operations_of<'a>(situation: Situation<'a>, id: &ResourceId) -> impl Iterator<Item = &'a CompletedOperation> {
    let all = situation.status().into_iter().flat_map(|status| &status.operations);
    all.filter(move |operation| operation.resource.without_instance() == id.as_str())
}

fn begin_of(operation: &CompletedOperation, situation: Situation<'_>) -> Stamp {
    situation.cluster.by_clock_of(&operation.node, operation.began_epoch)
}

/// The time between the last successful monitor and the failed one: its interval, and its own duration.
pub(super) fn detection_window(failure: &Failure) -> Duration {
    match failure.interval_ms {
        None | Some(0) => Duration::ZERO,
        Some(interval) => Duration::from_millis(interval.saturating_add(failure.exec_ms.unwrap_or_default())),
    }
}

/// The time in which the monitor of its connection has noticed the loss of a Remote node.
fn remote_window(situation: Situation<'_>, node: &NodeName) -> Option<Duration> {
    let of_connection =
        situation.status()?.failures.iter().filter(|failure| failure.resource.as_str() == node.as_str());
    of_connection.map(detection_window).filter(|window| !window.is_zero() && !situation.is_member(node)).max()
}

/// When the resources on lost nodes went down: after the last report. The status at `at` was the first to show the loss.
pub(super) fn loss_time(situation: Situation<'_>, nodes: &BTreeSet<NodeName>, at: Stamp) -> TimeRange {
    let windows: Option<Vec<_>> = nodes.iter().map(|node| remote_window(situation, node)).collect();
    if let Some(window) = windows.into_iter().flatten().max() {
        return TimeRange::between(at.before(window), at);
    }

    let cluster = situation.cluster;
    let noticed = nodes.iter().filter_map(|node| cluster.unlisted_since(node, situation.now)).fold(at, Stamp::min);
    // By default, the consensus timeout is 1.2 times the token timeout.
    let detection = token(situation).map(|token| token + consensus(situation).unwrap_or(token * 6 / 5));
    let earliest = noticed.before(detection.map_or(DETECTION_DELAY, |detection| detection + ELECTION_DELAY));
    match last_report(situation, nodes) {
        Some(report) if report >= earliest => TimeRange::between(report.min(noticed), at.min(report + REPORT_INTERVAL)),
        // hatui was not connected at that time.
        _ => TimeRange::between(earliest, at),
    }
}

/// Whether the cluster acts on the loss of a node: it fences it, has tried to, or counts it as safely offline.
pub(super) fn is_loss_noticed(situation: Situation<'_>, node: &NodeName) -> bool {
    let Some(status) = situation.status() else { return false };
    status.fencing.iter().flatten().any(|event| event.status == FenceStatus::Pending && event.target == *node)
        || situation.state(node).is_some_and(|state| {
            if state.is_unclean() { status.failed_fencing(node).is_some() } else { state.is_gone() }
        })
}

/// When a service went down that has vanished from nodes which are silent, but not shown as lost; `None`: that is not the case.
/// A fencing erases the operations of a node, and a new DC can show that before it shows the node as offline.
pub(super) fn silence_time(
    situation: Situation<'_>,
    id: &ResourceId,
    nodes: &BTreeSet<NodeName>,
    at: Stamp,
) -> Option<TimeRange> {
    let report = last_report(situation, nodes)?;
    let is_erased = !operations_of(situation, id).any(|operation| nodes.contains(&operation.node));
    let is_silent = (Freshness::SILENT..DETECTION_DELAY).contains(&at.since(report));
    (is_erased && is_silent).then(|| TimeRange::between(report, report + REPORT_INTERVAL))
}

/// The last operation that has brought a service up on one of these nodes.
fn last_start<'a>(
    situation: Situation<'a>,
    id: &ResourceId,
    nodes: &BTreeSet<NodeName>,
) -> Option<&'a CompletedOperation> {
    let own = operations_of(situation, id).filter(|operation| nodes.contains(&operation.node));
    let starts = own.filter(|operation| matches!(operation.task, Task::Start | Task::Promote | Task::MigrateFrom));
    starts.max_by_key(|start| begin_of(start, situation) + start.took)
}

/// Whether a status shows a service on these nodes by a start from before `at`. Then no node has reported a start since.
pub(super) fn has_run_since(situation: Situation<'_>, id: &ResourceId, nodes: &BTreeSet<NodeName>, at: Stamp) -> bool {
    last_start(situation, id, nodes).is_some_and(|start| begin_of(start, situation) + start.took + REPORT_INTERVAL < at)
}

/// Whether the history has no start and no stop of a service on these nodes, as after a refresh. Then only a probe shows its state.
pub(super) fn is_erased(situation: Situation<'_>, id: &ResourceId, nodes: &BTreeSet<NodeName>) -> bool {
    let own: Vec<_> = situation.primitives().filter(|part| part.id.without_instance() == id.as_str()).collect();
    // The containers of a bundle have their history under other names.
    !own.is_empty()
        && !own.iter().any(|part| part.role.is_moving() || part.has_failed())
        && situation.status().is_some_and(|status| !status.operations.is_empty())
        && !operations_of(situation, id).any(|operation| nodes.contains(&operation.node))
}

/// Whether a service has come to these nodes by a live migration.
pub(super) fn has_migrated(situation: Situation<'_>, id: &ResourceId, nodes: &BTreeSet<NodeName>) -> bool {
    last_start(situation, id, nodes).is_some_and(|start| start.task == Task::MigrateFrom)
}

/// Whether a live migration to these nodes lacks only the stop on its source. The status shows that stop on the target.
pub(super) fn is_ending_migration(situation: Situation<'_>, id: &ResourceId, nodes: &BTreeSet<NodeName>) -> bool {
    let all = situation.status().into_iter().flat_map(|status| &status.operations);
    let of_sources = all.filter(|operation| operation.resource == *id && !nodes.contains(&operation.node));
    let last = of_sources.max_by_key(|operation| (operation.began_epoch, operation.task == Task::Stop));
    last.is_some_and(|last| last.task == Task::MigrateTo) && has_migrated(situation, id, nodes)
}

/// When a service started after the loss of a node, if the status requested at `at` was the first to show it. A slow query also
/// shows a start that ended while it ran, and a busy node reports one late.
pub(super) fn takeover_time(
    situation: Situation<'_>,
    id: &ResourceId,
    nodes: &BTreeSet<NodeName>,
    at: Stamp,
) -> TimeRange {
    let end = last_start(situation, id, nodes).map(|start| begin_of(start, situation) + start.took);
    let by = end.map_or(at, |end| (end + SECOND).min(situation.now).max(at));
    match end {
        Some(end) if end + SECOND < by.before(TAKEOVER_DELAY) => {
            TimeRange::between(end, by.min(end + SECOND + CLOCK_ERROR))
        }
        _ => TimeRange::between(by.before(TAKEOVER_DELAY), by),
    }
}

/// The time of a change that the status requested at `at` was the first to show.
pub(super) fn noticed_at(situation: Situation<'_>, at: Stamp) -> TimeRange {
    TimeRange::between(at.before(situation.cluster.source().map_or_default(crate::model::View::polling_delay)), at)
}

/// When a service began to stop on these nodes, if the status requested at `at` was the first to show it. That is late if the
/// status came from another node, which had fallen silent.
pub(super) fn stop_time(situation: Situation<'_>, id: &ResourceId, nodes: &BTreeSet<NodeName>, at: Stamp) -> TimeRange {
    let own = operations_of(situation, id).filter(|operation| nodes.contains(&operation.node));
    let stops = own.filter(|operation| matches!(operation.task, Task::Stop | Task::Demote));
    let started = last_start(situation, id, nodes).map(|start| begin_of(start, situation));
    let began = stops.map(|stop| begin_of(stop, situation)).filter(|began| Some(*began) > started).max();
    match began.filter(|began| (SECOND + CLOCK_ERROR..DETECTION_DELAY).contains(&at.since(*began))) {
        Some(began) => TimeRange::between(began, began + SECOND + CLOCK_ERROR),
        None => noticed_at(situation, at),
    }
}

/// Whether the status has an operation that began in the second of this time, or later.
pub(super) fn has_operation_since(situation: Situation<'_>, at: Stamp) -> bool {
    let mut all = situation.status().into_iter().flat_map(|status| &status.operations);
    all.any(|operation| begin_of(operation, situation) + SECOND > at)
}

/// The latest time of what a node has recorded in this second, if the status requested at `at` was the first to show it.
pub(super) fn recorded_by(second: Option<Stamp>, at: Stamp) -> Stamp {
    second.map_or(at, |second| at.min(second + SECOND + CLOCK_ERROR))
}

/// Whether nodes were lost before a gap in the data of all nodes: they were silent already.
pub(super) fn is_lost_before(situation: Situation<'_>, nodes: &BTreeSet<NodeName>, gap: Stamp) -> bool {
    last_report(situation, nodes).is_some_and(|report| report + REPORT_INTERVAL < gap)
}

/// When a service stopped and started while hatui had no data, from `gap_start` to `at`; `None`: the history shows no
/// interruption. `before` and `after` are the nodes that it ran on.
pub(super) fn outage_in_gap(
    situation: Situation<'_>,
    id: &ResourceId,
    (before, after): (&BTreeSet<NodeName>, &BTreeSet<NodeName>),
    (gap_start, at): (Stamp, Stamp),
) -> Option<(TimeRange, TimeRange)> {
    let status = situation.status()?;
    let last = |tasks: &[Task], nodes: &BTreeSet<NodeName>| {
        let own = operations_of(situation, id).filter(|done| nodes.contains(&done.node) && tasks.contains(&done.task));
        let dated = own.map(|operation| (begin_of(operation, situation), operation));
        dated.filter(|(began, _)| *began >= gap_start).max_by_key(|(began, _)| *began)
    };
    let starts = [Task::Start, Task::Promote, Task::MigrateFrom];
    // One instance of a clone that has run on is enough.
    if before.intersection(after).any(|node| last(&starts, &BTreeSet::from([node.clone()])).is_none()) {
        return None;
    }
    let started = last(&starts, after);
    let recovery = match started {
        Some((_, operation)) if operation.task == Task::MigrateFrom => return None,
        // The status has shown its end, so a later time is an error of the clocks. A late report of a clock looks like one.
        Some((began, operation)) if began + operation.took > situation.now => {
            return Some((TimeRange::between(gap_start, at), TimeRange::between(gap_start, at)));
        }
        Some((began, operation)) => {
            TimeRange::between(began + operation.took, situation.now.min(began + operation.took + SECOND))
        }
        None if before.is_disjoint(after) => TimeRange::between(gap_start, at),
        None => return None,
    };
    // It can have run on further nodes in the gap. Only its last outage is known then.
    let is_same_start = |done: &&CompletedOperation| {
        started.is_some_and(|(at, own)| {
            done.task == own.task && (gap_start..at).contains(&begin_of(done, situation)) && !after.contains(&done.node)
        })
    };
    let hosts = operations_of(situation, id).filter(is_same_start).map(|done| done.node.clone());
    let hosts = hosts.chain(before.iter().cloned()).collect();
    let stopped = last(&[Task::Stop, Task::Demote], &hosts).map(|(began, _)| TimeRange::between(began, began + SECOND));
    let fenced = || {
        let matching = status.fencing.iter().flatten().filter(|event| before.contains(&event.target));
        let done =
            matching.filter(|event| event.has_fenced()).filter_map(|event| situation.cluster.time_of_fencing(event));
        done.filter(|done| *done >= gap_start).min().map(|done| TimeRange::between(gap_start, done + SECOND))
    };
    let from = stopped.or_else(fenced).unwrap_or_else(|| TimeRange::between(gap_start, recovery.latest));
    Some((from, recovery))
}

/// Whether this is an agent of DRBD whose volume is Primary somewhere.
pub(super) fn is_primary(situation: Situation<'_>, id: &ResourceId) -> bool {
    let replica = situation.cluster.volume_agents().volume_of(id).and_then(|name| situation.replica(name));
    replica.is_some_and(|replica| replica.primaries().next().is_some())
}

/// Whether an instance that the status shows as Promoted may only have attempted it.
///
/// Pacemaker sets the role when the promotion begins, and shows only one pending operation, so that a monitor can hide it.
pub(super) fn is_promotion_doubtful(situation: Situation<'_>, instance: &Primitive) -> bool {
    let Some(node) = instance.on.first() else { return false };
    if let Some(role) = situation.replica_of(instance).and_then(|replica| replica.roles.get(node)) {
        return *role == DrbdRole::Secondary;
    }
    let mut operations = situation.status().into_iter().flat_map(|status| &status.operations);
    instance.pending.is_some()
        && !operations.any(|done| done.task == Task::Promote && done.resource == instance.id && done.node == *node)
}
