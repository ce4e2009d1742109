//! Expected states, checked against the model, never against exit codes.

use std::collections::BTreeSet;

use super::lease::Lease;
use super::stack_state::{StackState, Unmet};
use crate::model::{
    ConnectionState, DiskState, DrbdName, DrbdRole, FenceStatus, Item, Member, NodeName, NodeState, ResourceId, Role,
    Text, VolumeCopy,
};
use crate::situation::operands::ActionTarget;
use crate::situation::{FoundResource, Situation};

/// An expected state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Expect {
    /// A primitive runs exactly there, in these roles, as previewed.
    Placed(ResourceId, BTreeSet<(NodeName, Role)>),
    /// All parts of a resource run on a node.
    Serves(ResourceId, NodeName),
    /// An instance of a promotable clone is promoted on a node, or not.
    Promoted(ResourceId, NodeName, bool),
    /// No part of a resource runs anywhere.
    Stopped(ResourceId),
    /// A resource, group or clone runs somewhere.
    Runs(ResourceId),
    /// No part of a resource runs on a node.
    NotOn(ResourceId, NodeName),
    /// A node is in standby, or not.
    Standby(NodeName, bool),
    /// A node is in maintenance, or not.
    NodeMaintenance(NodeName, bool),
    /// The whole cluster is in maintenance, or not.
    ClusterMaintenance(bool),
    /// A resource is in maintenance, or not.
    ResourceMaintenance(ResourceId, bool),
    /// A resource is managed, or not.
    Managed(ResourceId, bool),
    /// The target role of a resource is Stopped, or not.
    ToldToStop(ResourceId, bool),
    /// The target role of a promotable clone is Unpromoted, or not.
    ToldToDemote(ResourceId, bool),
    /// The status shows no failure.
    NoFailures(ActionTarget),
    /// A node was fenced. The text is the end of its last fencing before, from the fencing history.
    Fenced(NodeName, Option<Text>),
    /// A node is not UNCLEAN.
    NotUnclean(NodeName),
    /// No managed resource runs on a node.
    Idle(NodeName),
    /// A location constraint exists, or not.
    Constraint(Text, bool),
    /// The constraint of this very move exists: not one with the same id from somewhere else.
    Leased(Lease),
    /// A DRBD resource is connected on a node, or disconnected.
    DrbdConnected(DrbdName, NodeName, bool),
    /// A DRBD resource has this role on a node.
    DrbdRole(DrbdName, NodeName, DrbdRole),
    /// The resync from or to a node is paused, or running.
    DrbdPaused(DrbdName, NodeName, bool),
    /// A verify is running.
    DrbdVerifies(DrbdName, NodeName),
    /// A resync to a node is running.
    DrbdFetches(DrbdName, NodeName),
    /// A DRBD resource is connected on a node, or tries to connect.
    DrbdConnects(DrbdName, NodeName),
    /// All copies on a node are UpToDate.
    DrbdUpToDate(DrbdName, NodeName),
    /// The resync to a node has ended.
    DrbdSynced(DrbdName, NodeName),
    /// A node has a disk for each volume.
    DrbdAttached(DrbdName, NodeName),
    /// All volumes together are larger than this, in KiB.
    DrbdGrown(DrbdName, NodeName, u64),
    /// No verify is running.
    DrbdVerified(DrbdName, NodeName),
    /// A state during a stop or a start of the cluster.
    Stack(StackState),
}

/// Whether an expected state holds.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ExpectResult {
    /// It holds.
    Yes,
    /// It does not hold; the actual state.
    No(String),
    /// Unknown; the missing data.
    Unknown(String),
}

impl ExpectResult {
    fn of(yes: bool, actual: impl FnOnce() -> String) -> Self {
        if yes { Self::Yes } else { Self::No(actual()) }
    }
}

/// Placements as text: `Started on ha-node-1`.
fn describe_placements(placements: &BTreeSet<(NodeName, Role)>) -> String {
    if placements.is_empty() {
        return "stopped".to_owned();
    }
    placements.iter().map(|(node, role)| format!("{role} on {node}")).collect::<Vec<_>>().join(", ")
}

impl Expect {
    /// The expected state as a clause: `web runs on ha-node-2`.
    pub fn description(&self) -> String {
        let not = |on: bool, state: &str| if on { format!("is {state}") } else { format!("is not {state}") };
        match self {
            Self::Stack(state) => state.description(),
            Self::Placed(id, placements) => format!("{id} is {}", describe_placements(placements)),
            Self::Serves(id, node) => format!("{id} runs on {node}"),
            Self::Promoted(id, node, on) => format!("{id} {} on {node}", not(*on, "promoted")),
            Self::Stopped(id) => format!("{id} is stopped"),
            Self::Runs(id) => format!("{id} runs"),
            Self::NotOn(id, node) => format!("{id} is not on {node}"),
            Self::Standby(node, on) => format!("{node} {}", not(*on, "in standby")),
            Self::NodeMaintenance(node, on) => format!("{node} {}", not(*on, "in maintenance")),
            Self::ClusterMaintenance(on) => format!("the cluster {}", not(*on, "in maintenance")),
            Self::ResourceMaintenance(id, on) => format!("{id} {}", not(*on, "in maintenance")),
            Self::Managed(id, on) => format!("{id} {}", not(*on, "managed")),
            Self::ToldToStop(id, on) => format!("target-role of {id} {}", not(*on, "Stopped")),
            Self::ToldToDemote(id, on) => format!("target-role of {id} {}", not(*on, "Unpromoted")),
            Self::NoFailures(target) => format!("{target} has no failures"),
            Self::Fenced(node, _) => format!("fencing of {node} is complete"),
            Self::NotUnclean(node) => format!("{node} is not UNCLEAN"),
            Self::Idle(node) => format!("{node} is idle"),
            Self::Leased(lease) => format!("constraint {} exists", lease.id),
            Self::Constraint(id, true) => format!("constraint {id} exists"),
            Self::Constraint(id, false) => format!("constraint {id} is removed"),
            Self::DrbdConnected(name, node, true) => format!("{name} is connected on {node}"),
            Self::DrbdConnected(name, node, false) => format!("{name} is disconnected on {node}"),
            Self::DrbdRole(name, node, role) => format!("{name} is {} on {node}", role.word()),
            Self::DrbdPaused(name, node, true) => format!("resync of {name} on {node} is paused"),
            Self::DrbdPaused(name, node, false) => format!("resync of {name} on {node} is running"),
            Self::DrbdVerifies(name, _) => format!("verify of {name} is running"),
            Self::DrbdFetches(name, node) => format!("full resync of {name} to {node} is running"),
            Self::DrbdConnects(name, node) => format!("{name} is connecting on {node}"),
            Self::DrbdUpToDate(name, node) | Self::DrbdSynced(name, node) => format!("{name} is UpToDate on {node}"),
            Self::DrbdAttached(name, node) => format!("the disk of {name} is attached on {node}"),
            Self::DrbdGrown(name, ..) => format!("{name} is larger"),
            Self::DrbdVerified(name, _) => format!("verify of {name} is finished"),
        }
    }

    /// Whether the expected state holds in this situation.
    pub fn holds(&self, situation: Situation<'_>) -> ExpectResult {
        match self {
            Self::DrbdConnected(..)
            | Self::DrbdRole(..)
            | Self::DrbdPaused(..)
            | Self::DrbdVerifies(..)
            | Self::DrbdFetches(..)
            | Self::DrbdConnects(..)
            | Self::DrbdUpToDate(..)
            | Self::DrbdSynced(..)
            | Self::DrbdAttached(..)
            | Self::DrbdGrown(..)
            | Self::DrbdVerified(..) => self.drbd_holds(situation),
            Self::Stack(state) => match state.check(situation) {
                Ok(()) => ExpectResult::Yes,
                Err(Unmet::Differs(actual)) => ExpectResult::No(actual),
                Err(Unmet::Unknown(missing)) => ExpectResult::Unknown(missing),
            },
            _ if !situation.is_fresh() || situation.status().is_none() => {
                ExpectResult::Unknown("no current Pacemaker status".to_owned())
            }
            Self::Placed(id, placements) => {
                let found = situation.placements().remove(id).unwrap_or_default();
                // The status shows a failed resource at its old place until the cluster has recovered it.
                if situation.primitives().any(|primitive| primitive.id == *id && primitive.has_failed()) {
                    return ExpectResult::No(format!("{id} failed, {}", describe_placements(&found)));
                }
                ExpectResult::of(found == *placements, || format!("{id} is {}", describe_placements(&found)))
            }
            Self::Serves(..) | Self::Promoted(..) | Self::Stopped(_) | Self::Runs(_) | Self::NotOn(..) => {
                self.runs_hold(situation)
            }
            Self::Standby(node, _) | Self::NodeMaintenance(node, _) | Self::NotUnclean(node) => {
                self.node_holds(node, situation)
            }
            Self::ClusterMaintenance(on) => match situation.status().and_then(|status| status.options.maintenance_mode)
            {
                Some(exists) => ExpectResult::of(exists == *on, || format!("maintenance-mode is {exists}")),
                None => ExpectResult::Unknown("maintenance-mode unknown".to_owned()),
            },
            Self::ResourceMaintenance(id, on) => in_maintenance(situation, id, *on),
            Self::Managed(id, on) => managed(situation, id, *on),
            Self::ToldToStop(id, on) => target_role(situation, id, *on, &Role::Stopped, is_disabled),
            Self::ToldToDemote(id, on) => target_role(situation, id, *on, &Role::Unpromoted, is_promotion_disabled),
            Self::NoFailures(target) => no_failures(situation, target),
            Self::Fenced(node, before) => fenced(situation, node, before.as_ref()),
            Self::Idle(node) => {
                let still = situation.still_on(node);
                let left: BTreeSet<&ResourceId> =
                    still.iter().filter(|still| still.managed).map(|still| still.id).collect();
                let names = left.iter().map(|id| id.as_str()).collect::<Vec<_>>().join(", ");
                ExpectResult::of(left.is_empty(), || format!("still running on {node}: {names}"))
            }
            Self::Constraint(id, wanted) => match situation.locations() {
                Some(locations) => {
                    let exists = locations.iter().any(|location| location.id == *id);
                    ExpectResult::of(exists == *wanted, || {
                        format!("constraint {id} {}", if exists { "exists" } else { "does not exist" })
                    })
                }
                None => ExpectResult::Unknown("constraints unknown".to_owned()),
            },
            Self::Leased(lease) => match situation.locations() {
                Some(locations) => match locations.iter().find(|location| location.id == lease.id) {
                    Some(location) => ExpectResult::of(lease.is(location), || {
                        format!("constraint {} is not from this action", lease.id)
                    }),
                    None => ExpectResult::No(format!("constraint {} does not exist", lease.id)),
                },
                None => ExpectResult::Unknown("constraints unknown".to_owned()),
            },
        }
    }

    fn runs_hold(&self, situation: Situation<'_>) -> ExpectResult {
        let (Self::Serves(id, _) | Self::Promoted(id, ..) | Self::Stopped(id) | Self::Runs(id) | Self::NotOn(id, _)) =
            self
        else {
            return ExpectResult::Yes;
        };
        let Some(found) = situation.find(id) else { return ExpectResult::No(format!("no such resource: {id}")) };
        let serves = found.serves_on();
        let now = || {
            let mut on = BTreeSet::new();
            for primitive in found.parts() {
                on.extend(primitive.on.iter().map(|node| (node.clone(), primitive.role.clone())));
            }
            format!("{id} is {}", describe_placements(&on))
        };
        match self {
            Self::Serves(_, node) => {
                let is_started_there = |primitive: &&crate::model::Primitive| {
                    primitive.on.as_slice() == core::slice::from_ref(node) && primitive.role == Role::Started
                };
                let wanted = found.enabled_parts();
                let bundle = matches!(found.root, Item::Bundle(_));
                let all = !wanted.is_empty() && wanted.iter().all(is_started_there);
                ExpectResult::of(if bundle { serves.contains(node) } else { all }, now)
            }
            Self::Promoted(_, node, on) => ExpectResult::of(serves.contains(node) == *on, now),
            Self::NotOn(_, node) => ExpectResult::of(!found.runs_on().contains(node), now),
            Self::Stopped(_) => {
                let stopped =
                    |primitive: &&crate::model::Primitive| primitive.on.is_empty() && primitive.role == Role::Stopped;
                ExpectResult::of(found.parts().iter().all(stopped), now)
            }
            _ => {
                let is_running =
                    |primitive: &&crate::model::Primitive| !primitive.on.is_empty() && !primitive.role.is_moving();
                let wanted = found.enabled_parts();
                let whole = match found.root {
                    Item::Group(_) => !wanted.is_empty() && wanted.iter().all(is_running),
                    _ => wanted.iter().any(is_running),
                };
                let promoted = !found.is_promotable() || !serves.is_empty() || is_promotion_disabled(&found);
                ExpectResult::of(whole && promoted, now)
            }
        }
    }

    fn node_holds(&self, node: &NodeName, situation: Situation<'_>) -> ExpectResult {
        let members = situation.status().into_iter().flat_map(|status| &status.members);
        let Some(member): Option<&Member> = members.into_iter().find(|member| member.name == *node) else {
            return ExpectResult::No(format!("no such node: {node}"));
        };
        let state = member.state();
        let flag = |flag: Option<bool>, wanted: bool, what: &str| match flag {
            Some(actual) => ExpectResult::of(actual == wanted, || format!("{node} is {}", state.phrase())),
            None => ExpectResult::Unknown(format!("{what} of {node} unknown")),
        };
        match self {
            Self::Standby(_, on) => flag(member.standby, *on, "standby"),
            Self::NodeMaintenance(_, on) => flag(member.maintenance, *on, "maintenance"),
            _ => ExpectResult::of(!state.is_unclean() && state != NodeState::Unknown, || {
                format!("{node} is {}", state.phrase())
            }),
        }
    }

    fn drbd_holds(&self, situation: Situation<'_>) -> ExpectResult {
        let (Self::DrbdConnected(name, node, _)
        | Self::DrbdRole(name, node, _)
        | Self::DrbdPaused(name, node, _)
        | Self::DrbdVerifies(name, node)
        | Self::DrbdFetches(name, node)
        | Self::DrbdConnects(name, node)
        | Self::DrbdUpToDate(name, node)
        | Self::DrbdSynced(name, node)
        | Self::DrbdAttached(name, node)
        | Self::DrbdGrown(name, node, _)
        | Self::DrbdVerified(name, node)) = self
        else {
            return ExpectResult::Yes;
        };
        let Some(replica) = situation.replica(name) else {
            return ExpectResult::Unknown(format!("state of DRBD resource {name} unknown"));
        };
        let connection = replica.connection(node);
        let now = || format!("{name} is {}", connection.map_or("not connected", ConnectionState::word));
        let verifies = || {
            let mut syncs = replica.volumes.iter().flat_map(|volume| &volume.syncs);
            syncs.any(|resync| resync.verify && resync.is_of(node))
        };
        let mut copies = replica.copies_on(node).peekable();
        let has_copies = copies.peek().is_some();
        match self {
            Self::DrbdConnected(_, _, true) => ExpectResult::of(replica.replicates(node), now),
            Self::DrbdConnected(_, _, false) => ExpectResult::of(replica.is_alone(node), now),
            Self::DrbdRole(_, _, role) => {
                let actual = replica.roles.get(node);
                let word = actual.map_or("unknown", DrbdRole::word);
                ExpectResult::of(actual == Some(role), || format!("{name}: role {word} on {node}"))
            }
            Self::DrbdPaused(_, _, on) => {
                let mut resyncs = replica.resyncs().filter(|resync| resync.is_of(node)).peekable();
                if resyncs.peek().is_none() {
                    return ExpectResult::of(!*on, || format!("no resync of {name} on {node}"));
                }
                ExpectResult::of(resyncs.all(|resync| resync.is_suspended() == *on), || {
                    format!("resync of {name} still {}", if *on { "running" } else { "paused" })
                })
            }
            Self::DrbdVerifies(..) => ExpectResult::of(verifies(), || format!("no verify of {name} running")),
            Self::DrbdVerified(..) => ExpectResult::of(!verifies(), || format!("verify of {name} still running")),
            Self::DrbdConnects(..) => {
                ExpectResult::of(connection.is_some_and(|state| *state != ConnectionState::StandAlone), now)
            }
            Self::DrbdUpToDate(..) => ExpectResult::of(has_copies && copies.all(VolumeCopy::is_good), || {
                format!("{name} is not UpToDate on {node}")
            }),
            Self::DrbdSynced(..) => {
                // Before DRBD has compared the copies, both are UpToDate too.
                let is_idle = replica.replicates(node) && replica.resyncs().all(|resync| !resync.is_of(node));
                ExpectResult::of(is_idle && copies.all(VolumeCopy::is_good), || {
                    format!("resync of {name} to {node} not finished")
                })
            }
            Self::DrbdAttached(..) => {
                let has_disk = |copy: &VolumeCopy| {
                    let lost = [DiskState::Diskless, DiskState::Attaching, DiskState::Detaching, DiskState::Failed];
                    // A peer still reports the last state of a copy that is down.
                    copy.self_reported && copy.disk.as_ref().is_some_and(|disk| !lost.contains(disk))
                };
                ExpectResult::of(has_copies && copies.all(has_disk), || format!("{name} has no disk on {node}"))
            }
            Self::DrbdGrown(_, _, before) => {
                let grown = replica.size_kib() > *before;
                ExpectResult::of(grown, || format!("size of {name} unchanged: its disks have not grown on all nodes"))
            }
            _ => {
                let is_target = replica.resyncs().any(|resync| resync.target == *node);
                ExpectResult::of(is_target, || format!("no resync of {name} to {node}"))
            }
        }
    }
}

fn fenced(situation: Situation<'_>, node: &NodeName, before: Option<&Text>) -> ExpectResult {
    let Some(history) = situation.status().and_then(|status| status.fencing.as_ref()) else {
        // This version has no fencing history: the node counts as fenced once it is offline and not UNCLEAN.
        let off = situation.state(node).is_some_and(|state| !state.is_unclean() && !state.is_up());
        return if off {
            ExpectResult::Yes
        } else {
            ExpectResult::Unknown(format!("fencing of {node} unknown: no fencing history"))
        };
    };
    if situation.last_switched(node).as_ref() > before {
        return ExpectResult::Yes;
    }
    match history.iter().find(|event| event.target == *node).map(|event| &event.status) {
        Some(FenceStatus::Pending) => ExpectResult::No(format!("fencing of {node} pending")),
        Some(FenceStatus::Failed) => ExpectResult::No(format!("last fencing of {node} failed")),
        _ => ExpectResult::No(format!("{node} not fenced")),
    }
}

/// Whether a resource is in maintenance; if the status does not show that, whether it is unmanaged.
fn in_maintenance(situation: Situation<'_>, id: &ResourceId, wanted: bool) -> ExpectResult {
    let Some(found) = situation.find(id) else { return ExpectResult::No(format!("no such resource: {id}")) };
    let own = match found.root {
        Item::Group(group) => group.maintenance,
        Item::Clone(set) => set.maintenance,
        Item::Bundle(bundle) => bundle.maintenance,
        Item::Primitive(_) => None,
    };
    let reported: Vec<bool> = found.parts().iter().filter_map(|primitive| primitive.maintenance).collect();
    let actual = if own == Some(true) || reported.contains(&true) {
        true
    } else if own.is_some() || !reported.is_empty() {
        false
    } else {
        return managed(situation, id, !wanted);
    };
    ExpectResult::of(actual == wanted, || format!("{id} is {}in maintenance", if actual { "" } else { "not " }))
}

fn managed(situation: Situation<'_>, id: &ResourceId, wanted: bool) -> ExpectResult {
    let Some(found) = situation.find(id) else { return ExpectResult::No(format!("no such resource: {id}")) };
    let parts = found.parts();
    let mut reported: Vec<bool> = parts.iter().filter_map(|primitive| primitive.managed).collect();
    // A group can be unmanaged although its members are not.
    if let Item::Group(group) = found.root
        && wanted
        && group.id == *id
    {
        reported.extend(group.managed);
    }
    if reported.is_empty() {
        return ExpectResult::Unknown(format!("is-managed of {id} unknown"));
    }
    let word = if wanted { "unmanaged" } else { "managed" };
    ExpectResult::of(reported.iter().all(|actual| *actual == wanted), || format!("{id} is {word}"))
}

/// Whether a resource has this target role.
fn target_role(
    situation: Situation<'_>,
    id: &ResourceId,
    wanted: bool,
    role: &Role,
    has: fn(&FoundResource<'_>) -> bool,
) -> ExpectResult {
    let Some(found) = situation.find(id) else { return ExpectResult::No(format!("no such resource: {id}")) };
    let has = has(&found);
    ExpectResult::of(has == wanted, || format!("target-role of {id} is {}{role}", if has { "" } else { "not " }))
}

/// Whether the target role of a promotable clone is Unpromoted, set on the clone or on the resource in it.
pub(crate) fn is_promotion_disabled(found: &FoundResource<'_>) -> bool {
    let root = matches!(found.root, Item::Clone(set) if set.target == Some(Role::Unpromoted));
    let parts = found.parts();
    let all = !parts.is_empty() && parts.iter().all(|primitive| primitive.target == Some(Role::Unpromoted));
    found.is_promotable() && (root || all)
}

/// Whether the target role of a resource is Stopped, set on the resource or on its group or clone.
pub(super) fn is_disabled(found: &FoundResource<'_>) -> bool {
    let root = found.root.is_disabled();
    let parts = found.parts();
    root || (!parts.is_empty() && parts.iter().all(|primitive| primitive.target == Some(Role::Stopped)))
}

/// Whether a resource has the mark of a temporary stop, or inherits it.
pub(super) fn is_stopped_temporarily(situation: Situation<'_>, id: &ResourceId) -> bool {
    let Some(found) = situation.find(id) else { return false };
    is_disabled(&found) && found.parts().iter().any(|part| situation.cluster.is_stopped_temporarily(&part.id))
}

fn no_failures(situation: Situation<'_>, target: &ActionTarget) -> ExpectResult {
    let Some(status) = situation.status() else { return ExpectResult::Unknown("no Pacemaker status".to_owned()) };
    let failure =
        status.failures.iter().find(|failure| is_failure_of(target, &failure.resource, &failure.node, situation));
    let count = status.fail_counts.iter().find(|count| {
        is_failure_of(target, &count.resource, &count.node, situation) && count.count != crate::model::Count::Of(0)
    });
    match (failure, count) {
        (Some(failure), _) => ExpectResult::No(format!("{} failed on {}", failure.resource, failure.node)),
        (None, Some(count)) => {
            ExpectResult::No(format!("{} has fail count {} on {}", count.resource, count.count, count.node))
        }
        (None, None) => ExpectResult::Yes,
    }
}

/// Whether a failure on a node belongs to `target`.
pub(super) fn is_failure_of(
    target: &ActionTarget,
    failed: &ResourceId,
    on: &NodeName,
    situation: Situation<'_>,
) -> bool {
    match target {
        ActionTarget::Cluster => true,
        ActionTarget::Node(node) => on == node,
        ActionTarget::Resource(id) => concerns(situation, id, failed),
        ActionTarget::ResourceOn(id, node) => on == node && concerns(situation, id, failed),
    }
}

/// Whether the failed resource is `id` or a part of it.
pub(super) fn concerns(situation: Situation<'_>, id: &ResourceId, failed: &ResourceId) -> bool {
    id == failed
        || situation.find(id).is_some_and(|found| found.parts().iter().any(|primitive| primitive.id == *failed))
}
