//! The Pacemaker status: options, resources, failures, fencing, constraints.

use serde_json::{Value, json};

use crate::app::Branch;
use crate::model::{Cluster, Dc, FailCount, Failure, FenceEvent, Item, Location, PacemakerStatus, Primitive, Role};

pub(super) fn cluster_state(status: &PacemakerStatus) -> Value {
    let with_quorum = if let Dc::Node { with_quorum, .. } = &status.dc { *with_quorum } else { None };
    json!({
        "dc": status.dc.name(),
        "dc_known": status.dc != Dc::Unknown,
        "dc_with_quorum": with_quorum,
        "pacemaker": status.version,
        "versions_mixed": status.mixed_version,
        "fencing_enabled": status.options.fencing_enabled,
        "symmetric": status.options.symmetric,
        "no_quorum_policy": status.options.no_quorum_policy,
        "maintenance_mode": status.options.maintenance_mode,
        "stop_all_resources": status.options.stop_all_resources,
        "last_change": status.last_change,
    })
}

pub(super) fn resources(status: &PacemakerStatus) -> Value {
    status.resources.iter().map(|item| resource(Branch::Item(item))).collect()
}

fn resource(branch: Branch<'_>) -> Value {
    let one = branch.primitive();
    let flag = |flag: fn(&Primitive) -> Option<bool>| one.and_then(flag);
    let (kind, target, failed, promotable) = match branch {
        Branch::Item(Item::Group(_)) => ("group", None, None, None),
        Branch::Item(Item::Clone(set)) => ("clone", set.target.as_ref(), set.failed, Some(set.promotable)),
        Branch::Item(Item::Bundle(set)) => ("bundle", None, set.failed, None),
        Branch::Item(Item::Primitive(one)) | Branch::Member(one) => {
            ("primitive", one.target.as_ref(), one.failed, None)
        }
    };
    let [managed, disabled, maintenance] = branch.flags();
    json!({
        "id": branch.id(),
        "kind": kind,
        "agent": one.map(|one| &one.agent),
        "role": one.map(|one| &one.role).filter(|role| **role != Role::Unknown).map(Role::word),
        "target": target.map(Role::word),
        "nodes": one.map(|one| one.on.as_slice()).unwrap_or_default(),
        "pending": one.and_then(|one| one.pending.as_ref()),
        "managed": managed,
        "blocked": flag(|one| one.blocked),
        "failed": failed,
        "failure_ignored": flag(|one| one.failure_ignored),
        "orphaned": flag(|one| one.orphaned),
        "maintenance": maintenance,
        "disabled": disabled,
        "locked_to": one.and_then(|one| one.locked_to.as_ref()),
        "promotable": promotable,
        "members": branch.children().into_iter().map(resource).collect::<Value>(),
    })
}

pub(super) fn failures(status: &PacemakerStatus) -> Value {
    let one = |failure: &Failure| {
        json!({
            "resource": failure.resource,
            "node": failure.node,
            "task": failure.task,
            "interval_ms": failure.interval_ms,
            "code": failure.code,
            "code_words": failure.code_words,
            "status": failure.status,
            "reason": failure.reason,
            "node_time": failure.last_change,
        })
    };
    status.failures.iter().map(one).collect()
}

pub(super) fn fail_counts(status: &PacemakerStatus) -> Value {
    let one = |count: &FailCount| {
        json!({
            "resource": count.resource,
            "node": count.node,
            "count": count.count.to_string(),
            "threshold": count.threshold.map(|threshold| threshold.to_string()),
            "node_time": count.last_failure,
        })
    };
    status.fail_counts.iter().map(one).collect()
}

pub(super) fn fencing(status: &PacemakerStatus) -> Option<Value> {
    let one = |event: &FenceEvent| {
        json!({
            "target": event.target,
            "action": event.action,
            "status": event.status.word(),
            "delegate": event.delegate,
            "client": event.client,
            "origin": event.origin,
            "node_time": event.completed,
            "reason": event.reason,
        })
    };
    Some(status.fencing.as_ref()?.iter().map(one).collect())
}

/// The location constraints, from the source of the status or else from any node that reports them.
pub(super) fn constraints(cluster: &Cluster) -> Option<Value> {
    let locations =
        cluster.source().into_iter().chain(cluster.views().values()).find_map(|view| view.locations.as_ref())?;
    let one = |location: &Location| {
        json!({
            "id": location.id,
            "resource": location.resource,
            "node": location.node,
            "score": location.score.map(|score| score.to_string()),
            "role": location.role,
            "ends": location.ends,
            "left_over": location.left_by_move(),
        })
    };
    Some(locations.value.iter().map(one).collect())
}
