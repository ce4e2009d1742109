//! The services that run after an action according to its preview. If one of them stays down, the action has failed.

use std::collections::{BTreeMap, BTreeSet};

use super::super::evidence::is_promotion_doubtful;
use super::super::plan::ActionPlan;
use crate::forecast::preview::Preview;
use crate::model::phrases::FIX;
use crate::model::{Fix, NodeName, Primitive, Remedy, ResourceId, Role, ServiceShape};
use crate::situation::Situation;
use crate::situation::operands::list;

/// The instances of each primitive, and the nodes on which none of them serves.
struct Instances<'a> {
    by_id: BTreeMap<&'a ResourceId, Vec<&'a Primitive>>,
    absent: BTreeSet<NodeName>,
}

impl<'a> Instances<'a> {
    fn of(situation: Situation<'a>) -> Self {
        let mut by_id: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for part in situation.primitives() {
            by_id.entry(&part.id).or_default().push(part);
        }
        Self { by_id, absent: situation.cluster.absent_nodes(situation.now) }
    }
}

/// A primitive that must run on some node.
#[derive(Debug, Clone, PartialEq, Eq)]
struct PromisedService {
    id: ResourceId,
    is_promoted: bool,
    /// Whether the preview has a change for it.
    changes: bool,
}

impl PromisedService {
    fn runs(&self, instances: &Instances<'_>, situation: Situation<'_>) -> bool {
        let shape = if self.is_promoted { ServiceShape::Promotable } else { ServiceShape::Clone };
        instances.by_id.get(&self.id).into_iter().flatten().any(|part| {
            shape.nodes_of(part, &instances.absent).next().is_some()
                && !(self.is_promoted && self.changes && is_promotion_doubtful(situation, part))
        })
    }
}

/// What the preview has said about the services.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct PreviewedServices {
    promised: Vec<PromisedService>,
    /// The primitives whose stop hatui has announced, against the scheduler.
    pub(super) stopped_by_drbd: Vec<ResourceId>,
}

impl PreviewedServices {
    pub(super) fn of(plan: &ActionPlan, preview: &Preview, situation: Situation<'_>) -> Self {
        let stopped_by_drbd = plan.stopped_by_drbd(situation);
        let mut placements = preview.final_placements(situation).unwrap_or_default();
        for device in situation.primitives().filter(|part| part.is_fence_device()) {
            placements.remove(&device.id);
        }
        // The connection to a Remote node has the name of that node, and ends with it.
        if let Some(victim) = plan.intent.victim().filter(|victim| !situation.is_member(victim)) {
            placements.remove(&ResourceId::new(victim));
        }
        let instances = Instances::of(situation);
        let mut promised = Vec::new();
        for (id, mut on) in placements {
            // The scheduler still shows what it cannot move away from a node.
            on.retain(|(node, _)| !plan.intent.emptied().contains(node));
            if on.is_empty() || stopped_by_drbd.contains(&id) || plan.intent.stops_cluster() {
                continue;
            }
            let later = preview.later_changes().iter().filter(|_| plan.intent.is_edit());
            let changes = preview.changes().iter().chain(later).any(|change| change.resource == id && !change.blocked);
            let service =
                PromisedService { id, is_promoted: on.iter().any(|(_, role)| *role == Role::Promoted), changes };
            if changes || service.runs(&instances, situation) {
                promised.push(service);
            }
        }
        Self { promised, stopped_by_drbd }
    }

    /// The failure if the action ended now; `None`: all promised services run, or there is no current status.
    pub(super) fn failure(&self, situation: Situation<'_>) -> Option<String> {
        let instances = Instances::of(situation);
        let down = self.promised.iter().filter(|service| situation.is_fresh() && !service.runs(&instances, situation));
        let ids: Vec<&ResourceId> = down.map(|service| &service.id).collect();
        let first = ids.first()?;
        let fix = situation.cluster.render(&Fix::from(Remedy::Why((*first).clone())));
        Some(format!("unexpected: {} down; {FIX} {fix}", list(&ids)))
    }

    /// The warning about an announced stop. Pacemaker may show these services as running for a long time.
    pub(super) fn warning(&self) -> Option<String> {
        let ids = &self.stopped_by_drbd;
        (!ids.is_empty()).then(|| format!("DRBD has no quorum until a copy is back; down, as previewed: {}", list(ids)))
    }
}
