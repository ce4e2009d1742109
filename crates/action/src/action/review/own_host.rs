//! The remark on an action that would end hatui itself, or its connections.

use crate::action::intent::Intent;
use crate::action::plan::ActionPlan;
use crate::forecast::preview::Preview;
use crate::model::cluster::own_host::{OwnHostLoss, Removal};
use crate::model::{ChangeKind, Cluster, Fix, NodeName};
use crate::situation::operands::FenceAction;
use crate::situation::remark::{Remark, RemarkLevel};

pub(super) fn remark(plan: &ActionPlan, preview: &Preview, cluster: &Cluster) -> Option<Remark> {
    let loss = loss(plan, preview, cluster)?;
    let (level, fix) = match loss {
        // A fencing is confirmed by the node's name anyway, and a guess must not refuse a run.
        OwnHostLoss::Node(_) | OwnHostLoss::NamedLikeHost(_) => (RemarkLevel::Warn, "run hatui on another machine"),
        OwnHostLoss::JumpHost(_) => {
            let message = format!("{loss}, so it can lose its connections before this action ends");
            return Some(
                Remark::new(RemarkLevel::Warn, message).help(Fix::advice("connect through another jump host")),
            );
        }
        OwnHostLoss::Guest(_) => (RemarkLevel::Raise, "run hatui on another machine"),
        OwnHostLoss::Volume(_) => {
            (RemarkLevel::Raise, "quit hatui, leave that folder with `cd /`, and start hatui again")
        }
    };
    Some(Remark::new(level, format!("{loss}, so hatui can be killed before this action ends")).help(Fix::advice(fix)))
}

fn loss(plan: &ActionPlan, preview: &Preview, cluster: &Cluster) -> Option<OwnHostLoss> {
    let mut removals = Vec::new();
    let mut changes: Vec<_> = preview.changes().iter().collect();
    if let Intent::Fence(node, FenceAction::Reboot | FenceAction::Off) = &plan.intent {
        removals.push((Removal::Machine, node));
    }
    if let Some(forecast) = &plan.forecast {
        removals.extend(forecast.fenced.iter().map(|node| (Removal::Machine, node)));
        changes.extend(&forecast.later);
    }
    // The stop of the last nodes has no plan of the scheduler.
    if preview.simulation.is_none() {
        for part in cluster.state().status.iter().flat_map(|status| status.primitives()) {
            let is_left = |node: &&NodeName| plan.intent.stops_cluster() || plan.intent.emptied().contains(node);
            removals.extend(part.on.iter().filter(is_left).map(|node| (Removal::Resource(&part.id), node)));
        }
    }
    for change in changes {
        let stops =
            matches!(change.kind, ChangeKind::Stop | ChangeKind::Move | ChangeKind::Recover | ChangeKind::Restart);
        if let Some(node) = change.from.as_ref().or(change.to.as_ref()).filter(|_| stops && !change.blocked) {
            removals.push((Removal::Resource(&change.resource), node));
        }
    }
    cluster.own_host().loss(&removals, &[], cluster)
}
