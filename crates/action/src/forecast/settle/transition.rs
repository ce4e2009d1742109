//! What one round of the scheduler does to each instance.

use std::collections::BTreeSet;

use super::apply_changes;
use crate::model::{ChangeKind, NodeName, Placement, ResourceId, Role, SimulatedStatus, SimulatedStep, Simulation};

/// A primitive on a node.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PlacedPrimitive {
    pub(crate) resource: ResourceId,
    pub(crate) node: NodeName,
}

impl PlacedPrimitive {
    pub(crate) fn new(resource: &ResourceId, node: &NodeName) -> Self {
        Self { resource: resource.clone(), node: node.clone() }
    }

    /// The instances whose recurring monitor begins in a simulation.
    pub(crate) fn monitored_in(simulation: &Simulation) -> impl Iterator<Item = Self> {
        simulation.steps.iter().flatten().filter_map(|step| match step {
            SimulatedStep::Operation { task, resource, node: Some(node), interval_ms: 1.. } if *task == "monitor" => {
                Some(Self::new(resource, node))
            }
            _ => None,
        })
    }

    pub(crate) fn role_in<'p>(&self, placement: &'p Placement) -> Option<&'p Role> {
        placement.get(&self.resource)?.iter().find(|(node, _)| *node == self.node).map(|(_, role)| role)
    }

    pub(crate) fn is_promoted_in(&self, placement: &Placement) -> bool {
        matches!(self.role_in(placement), Some(Role::Promoted | Role::Promoting | Role::Demoting))
    }
}

#[derive(Debug, Default)]
pub(super) struct Transition {
    pub(super) after: Placement,
    pub(super) started: BTreeSet<PlacedPrimitive>,
    pub(super) promoted: BTreeSet<PlacedPrimitive>,
    /// Without those on lost nodes, where no agent runs.
    pub(super) stopped: BTreeSet<PlacedPrimitive>,
    pub(super) demoted: BTreeSet<PlacedPrimitive>,
    pub(super) monitored: BTreeSet<PlacedPrimitive>,
}

impl Transition {
    /// It reads the changes, because a plan that was not carried out has no operations. `recovered`: the lost nodes on which
    /// agents run again within this plan.
    pub(super) fn of(
        simulation: &Simulation,
        before: &Placement,
        lost: &BTreeSet<NodeName>,
        recovered: &BTreeSet<NodeName>,
    ) -> Self {
        let changes = simulation.changes.as_deref().unwrap_or_default();
        let after =
            simulation.after.as_ref().map_or_else(|| apply_changes(before, changes), SimulatedStatus::placements);
        let mut transition =
            Self { after, monitored: PlacedPrimitive::monitored_in(simulation).collect(), ..Self::default() };

        for change in changes.iter().filter(|change| !change.blocked) {
            for node in change.from.iter().chain(&change.to) {
                if !lost.contains(node) || recovered.contains(node) {
                    transition.add(&PlacedPrimitive::new(&change.resource, node), &change.kind, before);
                }
            }
        }
        for ended in [&mut transition.stopped, &mut transition.demoted] {
            ended.retain(|instance| !lost.contains(&instance.node));
        }
        transition
    }

    fn add(&mut self, instance: &PlacedPrimitive, kind: &ChangeKind, before: &Placement) {
        let restarts = matches!(kind, ChangeKind::Restart | ChangeKind::Recover);
        let ran = instance.role_in(before).is_some();
        let runs = instance.role_in(&self.after).is_some();
        if runs && (!ran || restarts) {
            self.started.insert(instance.clone());
        }
        if ran && (!runs || restarts) {
            self.stopped.insert(instance.clone());
        }

        let is_promoted_again = restarts || *kind == ChangeKind::RePromote;
        let was_promoted = instance.is_promoted_in(before);
        let is_promoted = instance.is_promoted_in(&self.after);
        if is_promoted && (!was_promoted || is_promoted_again) {
            self.promoted.insert(instance.clone());
        }
        if was_promoted && (!is_promoted || is_promoted_again) {
            self.demoted.insert(instance.clone());
        }
    }
}

/// The nodes of the instances of one primitive.
pub(super) fn nodes_of<'i>(
    instances: &'i BTreeSet<PlacedPrimitive>,
    id: &ResourceId,
) -> impl Iterator<Item = &'i NodeName> {
    let from_first = instances.range(PlacedPrimitive::new(id, &NodeName::new(""))..);
    from_first.take_while(move |instance| instance.resource == *id).map(|instance| &instance.node)
}

pub(super) fn running_on<'p>(placement: &'p Placement, id: &ResourceId) -> BTreeSet<&'p NodeName> {
    placement.get(id).into_iter().flatten().map(|(node, _)| node).collect()
}
