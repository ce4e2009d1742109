//! The stops of DRBD that the scheduler plans, checked against DRBD's quorum. Any change of the configuration can cause one.

use crate::action::intent::Intent;
use crate::action::plan::ActionPlan;
use crate::model::{Change, ChangeKind, NodeName, ReplicaSet, ResourceId, Role};
use crate::situation::Situation;
use crate::situation::drbd_quorum::{Departure, LeavingCopies, agents, stopped_by_loss};
use crate::situation::remark::Remark;

impl ActionPlan {
    /// The primitives that stop although the scheduler would run them, because a fencing costs DRBD its quorum.
    pub fn stopped_by_drbd(&self, situation: Situation<'_>) -> Vec<ResourceId> {
        match self.intent {
            Intent::Fence(..) => stopped_by_loss(situation, self.intent.emptied()),
            _ => Vec::new(),
        }
    }
}

/// The remarks against the stops among these changes that the plan does not have yet.
pub(super) fn remarks(plan: &ActionPlan, changes: &[Change], situation: Situation<'_>) -> Vec<Remark> {
    // The stops on a fenced node are not carried out.
    if matches!(plan.intent, Intent::Fence(..)) {
        return Vec::new();
    }
    let replicas = situation.cluster.state().replicas.iter();
    let remarks = replicas.filter_map(|replica| remark(replica, changes, situation));
    remarks.filter(|remark| !plan.remarks.contains(remark)).collect()
}

fn remark(replica: &ReplicaSet, changes: &[Change], situation: Situation<'_>) -> Option<Remark> {
    let agents: Vec<_> = agents(situation, replica).collect();
    let own: Vec<&Change> = changes
        .iter()
        .filter(|change| !change.blocked && agents.iter().any(|agent| agent.id == change.resource))
        .collect();
    // An action that brings a copy back is the way out of a veto.
    if own.iter().any(|change| change.kind == ChangeKind::Start) {
        return None;
    }
    let is_demoted = replica.primaries().all(|primary| {
        agents.iter().any(|agent| agent.role == Role::Promoted && agent.on.contains(primary))
            && own.iter().any(|change| change.kind.interrupts() && node_of(change) == Some(primary))
    });
    // Pacemaker demotes a clone before it stops any instance, and without a Primary there is no veto.
    if is_demoted && own.iter().all(|change| change.kind != ChangeKind::Promote) {
        return None;
    }
    let stops =
        own.iter().filter(|change| matches!(change.kind, ChangeKind::Stop | ChangeKind::Restart | ChangeKind::Move));
    let nodes: Vec<NodeName> = stops
        .filter_map(|change| node_of(change))
        .filter(|node| is_demoted || !replica.is_primary(node))
        .cloned()
        .collect();
    LeavingCopies { situation, replica, nodes: &nodes, departure: Departure::Stop }.remark()
}

fn node_of(change: &Change) -> Option<&NodeName> {
    change.from.as_ref().or(change.to.as_ref())
}
