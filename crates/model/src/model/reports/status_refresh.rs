//! The moment in which the cluster collects its status again.
//!
//! When a node joins, and after an election, the DC deletes the operation history of each member and adds it again. A status
//! in between shows the resources of that member as stopped. A real stop leaves its operation in the history.
//!
//! hatui keeps the last status instead, for at most 5 s.

use core::time::Duration;
use std::collections::BTreeSet;

use crate::model::tools::pacemaker::member::NodeState;
use crate::model::tools::pacemaker::resource::Role;
use crate::model::tools::pacemaker::simulation::placements_of;
use crate::model::tools::pacemaker::status::PacemakerStatus;
use crate::model::values::ids::{NodeName, ResourceId};

/// How long an incomplete status is held back, and so the longest time that it can hide an outage.
pub(in crate::model) const MAX_HOLD: Duration = Duration::from_secs(5);

impl PacemakerStatus {
    /// Whether `next` was printed while the cluster collects its status again: a resource ran on a node that is still there,
    /// and is gone from it together with its history. `reporter` is the node that reports `next`: it is there for certain.
    pub(in crate::model) fn is_collected_again(&self, next: &Self, reporter: Option<&NodeName>) -> bool {
        let up = next.members.iter().filter(|member| !member.state().is_gone()).map(|member| &member.name);
        let present: BTreeSet<&NodeName> = up.chain(reporter).collect();
        let after = placements_of(&next.resources);
        placements_of(&self.resources).iter().any(|(id, before)| {
            // A resource that was removed from the configuration has no history either.
            let Some(now) = after.get(id) else { return false };
            let (before, now) = (nodes_of(before), nodes_of(now));
            let lacks = |node: &NodeName| {
                present.contains(node) && self.has_operation(id, node) && !next.has_operation(id, node)
            };
            // A resource that already runs elsewhere was really moved.
            now.is_subset(&before) && before.difference(&now).any(|node| lacks(node))
        })
    }

    /// Whether this status may be incomplete, without an earlier one to compare it with: resources should run, none does, and
    /// none ever did.
    pub(in crate::model) fn is_blank(&self) -> bool {
        self.operations.is_empty()
            && self.primitives().all(|part| part.on.is_empty())
            && self.primitives().any(crate::model::tools::pacemaker::resource::Primitive::is_enabled)
    }

    /// Whether this status may be incomplete, without an earlier one to compare it with: a node is joining, and a resource that
    /// should run has no history.
    pub(in crate::model) fn lacks_history_during_join(&self) -> bool {
        if !self.members.iter().any(|member| member.state() == NodeState::Pending) {
            return false;
        }
        let known: BTreeSet<&str> = self.operations.iter().map(|done| done.resource.without_instance()).collect();
        self.primitives().any(|part| part.is_enabled() && !known.contains(part.id.without_instance()))
    }

    /// Whether the history has an operation of a resource on a node.
    fn has_operation(&self, resource: &ResourceId, node: &NodeName) -> bool {
        self.operations.iter().any(|operation| operation.resource == *resource && operation.node == *node)
    }
}

fn nodes_of(placements: &BTreeSet<(NodeName, Role)>) -> BTreeSet<&NodeName> {
    placements.iter().map(|(node, _)| node).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::tools::pacemaker::resource::{Item, Primitive};
    use crate::model::tools::pacemaker::status::{CompletedOperation, Task};

    #[test]
    fn status_without_history_is_blank() {
        let web = Primitive::named("web", "ocf:heartbeat:IPaddr2");
        let stopped = Primitive { target: Some(Role::Stopped), ..web.clone() };
        let status_with = |part: &Primitive| PacemakerStatus {
            resources: vec![Item::Primitive(part.clone())],
            ..PacemakerStatus::default()
        };
        assert!(status_with(&web).is_blank());
        assert!(!status_with(&stopped).is_blank() && !PacemakerStatus::default().is_blank());
        let node = NodeName::new("ha-node-1");
        let done = CompletedOperation {
            resource: web.id.clone(),
            node,
            task: Task::Stop,
            began_epoch: 0,
            took: Duration::ZERO,
        };
        assert!(!PacemakerStatus { operations: vec![done], ..status_with(&web) }.is_blank());
    }
}
