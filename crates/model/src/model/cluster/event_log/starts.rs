//! The operations by which resources run. After a split, or while a DC collects its status, a resource vanishes and returns
//! without one, and that is no start.

use std::collections::BTreeMap;

use crate::model::tools::pacemaker::resource::Role;
use crate::model::tools::pacemaker::status::{PacemakerStatus, Task};
use crate::model::values::ids::{NodeName, ResourceId};

/// The start or promotion by which a resource has its role on a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Start {
    task: Task,
    began_epoch: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct KnownStarts(BTreeMap<ResourceId, BTreeMap<NodeName, Start>>);

impl KnownStarts {
    /// The starts of the resources that are Started or Promoted in a status.
    pub(super) fn of(status: &PacemakerStatus) -> Self {
        let mut operations: BTreeMap<(&str, &NodeName), Start> = BTreeMap::new();
        for done in &status.operations {
            let start = Start { task: done.task, began_epoch: done.began_epoch };
            operations.insert((done.resource.without_instance(), &done.node), start);
        }
        let mut starts = Self::default();
        for part in status.primitives() {
            let task = match part.role {
                Role::Started => Task::Start,
                Role::Promoted => Task::Promote,
                _ => continue,
            };
            for node in &part.on {
                if let Some(last) = operations.get(&(part.id.without_instance(), node)).filter(|own| own.task == task) {
                    starts.0.entry(part.id.clone()).or_default().insert(node.clone(), *last);
                }
            }
        }
        starts
    }

    /// Whether a resource runs on a node by the same start in both.
    pub(super) fn has_same(&self, other: &Self, id: &ResourceId, node: &NodeName) -> bool {
        let [known, present] = [self, other].map(|starts| starts.0.get(id).and_then(|nodes| nodes.get(node)));
        known.is_some() && known == present
    }

    pub(super) fn add(&mut self, newer: Self) {
        for (id, nodes) in newer.0 {
            self.0.entry(id).or_default().extend(nodes);
        }
    }
}
