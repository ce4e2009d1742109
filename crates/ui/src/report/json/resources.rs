//! The Pacemaker status: options, resources, failures, fencing, constraints.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::model::tools::pacemaker::tree::Branch;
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
    let primitive = branch.primitive();
    let flag = |flag: fn(&Primitive) -> Option<bool>| primitive.and_then(flag);
    let (kind, target, failed, promotable) = match branch {
        Branch::Item(Item::Group(_)) => ("group", None, None, None),
        Branch::Item(Item::Clone(set)) => ("clone", set.target.as_ref(), set.failed, Some(set.promotable)),
        Branch::Item(Item::Bundle(set)) => ("bundle", None, set.failed, None),
        Branch::Item(Item::Primitive(primitive)) | Branch::Member(primitive) => {
            ("primitive", primitive.target.as_ref(), primitive.failed, None)
        }
    };
    let [managed, disabled, maintenance] = branch.flags();
    json!({
        "id": branch.id(),
        "kind": kind,
        "agent": primitive.map(|primitive| &primitive.agent),
        "role": primitive.map(|primitive| &primitive.role).filter(|role| **role != Role::Unknown).map(Role::word),
        "target": target.map(Role::word),
        "nodes": primitive.map_or_default(|primitive| primitive.on.as_slice()),
        "runs_on": branch.primitives().into_iter().flat_map(|part| &part.on).collect::<BTreeSet<_>>(),
        "pending": primitive.and_then(|primitive| primitive.pending.as_ref()),
        "managed": managed,
        "blocked": flag(|primitive| primitive.blocked),
        "failed": failed,
        "failure_ignored": flag(|primitive| primitive.failure_ignored),
        "orphaned": flag(|primitive| primitive.orphaned),
        "maintenance": maintenance,
        "disabled": disabled,
        "locked_to": primitive.and_then(|primitive| primitive.locked_to.as_ref()),
        "promotable": promotable,
        "members": branch.children().into_iter().map(resource).collect::<Value>(),
    })
}

pub(super) fn failures(status: &PacemakerStatus) -> Value {
    let to_json = |failure: &Failure| {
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
    status.failures.iter().map(to_json).collect()
}

pub(super) fn fail_counts(status: &PacemakerStatus) -> Value {
    let to_json = |count: &FailCount| {
        json!({
            "resource": count.resource,
            "node": count.node,
            "count": count.count.to_string(),
            "threshold": count.threshold.map(|threshold| threshold.to_string()),
            "node_time": count.last_failure,
        })
    };
    status.fail_counts.iter().map(to_json).collect()
}

pub(super) fn fencing(status: &PacemakerStatus) -> Option<Value> {
    let to_json = |event: &FenceEvent| {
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
    Some(status.fencing.as_ref()?.iter().map(to_json).collect())
}

/// The location constraints.
pub(super) fn constraints(cluster: &Cluster) -> Option<Value> {
    let locations = cluster.locations()?;
    let to_json = |location: &Location| {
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
    Some(locations.value.iter().map(to_json).collect())
}
