//! The operations by which resources have their roles. After a split, or while a DC collects its status, a role vanishes and returns
//! without one, and that is nothing new.

use std::collections::BTreeMap;

use crate::model::tools::pacemaker::resource::Role;
use crate::model::tools::pacemaker::status::{PacemakerStatus, Task};
use crate::model::values::ids::{NodeName, ResourceId};

/// For each role that a resource has had on a node, when the operation began that gave it this role.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct KnownStarts(BTreeMap<ResourceId, BTreeMap<(NodeName, Role), u64>>);

impl KnownStarts {
    /// The resources of a status that are Started, Promoted, or between two roles.
    pub(super) fn of(status: &PacemakerStatus) -> Self {
        let mut completed = BTreeMap::new();
        for done in &status.operations {
            completed.insert((done.resource.without_instance(), &done.node), done);
        }
        let mut running = BTreeMap::new();
        for begun in &status.running_operations {
            running.insert((begun.resource.without_instance(), &begun.node), begun.began_epoch);
        }
        let mut starts = Self::default();
        for part in status.primitives() {
            for node in &part.on {
                let place = (part.id.without_instance(), node);
                let last = |task| completed.get(&place).filter(|done| done.task == task).map(|done| done.began_epoch);
                let began = match &part.role {
                    Role::Started => last(Task::Start),
                    Role::Promoted => last(Task::Promote),
                    role => running.get(&place).copied().filter(|_| role.is_moving()),
                };
                if let Some(began) = began {
                    starts.0.entry(part.id.clone()).or_default().insert((node.clone(), part.role.clone()), began);
                }
            }
        }
        starts
    }

    /// Whether a resource has a role on a node by the same operation in both.
    pub(super) fn has_same(&self, other: &Self, id: &ResourceId, node: &NodeName, role: &Role) -> bool {
        let place = (node.clone(), role.clone());
        let [known, present] = [self, other].map(|starts| starts.0.get(id).and_then(|places| places.get(&place)));
        known.is_some() && known == present
    }

    pub(super) fn add(&mut self, newer: Self) {
        for (id, places) in newer.0 {
            self.0.entry(id).or_default().extend(places);
        }
    }
}
