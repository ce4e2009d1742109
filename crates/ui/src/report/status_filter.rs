//! The resources and nodes that a part of the status is narrowed to.

use super::current;
use crate::model::tools::pacemaker::tree::Branch;
use crate::model::{DrbdName, NodeName, ResourceId, ResourceIndex};
use crate::situation::Situation;
use crate::situation::names::OperandKind;

/// An empty list selects all of its kind.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct StatusFilter {
    /// Each with its primitives.
    resources: Vec<ResourceId>,
    nodes: Vec<NodeName>,
    replicas: Vec<DrbdName>,
}

impl StatusFilter {
    /// Reads each name as the first kind that has it; `node=NAME` of pcs is always a node. The error is a message.
    pub(super) fn of(names: &[String], kinds: &[OperandKind], situation: Situation<'_>) -> Result<Self, String> {
        let mut filter = Self::default();
        for name in names {
            match name.strip_prefix("node=") {
                Some(node) if kinds.contains(&OperandKind::Node) => {
                    filter.add(node, &[OperandKind::Node], situation)?;
                }
                _ => filter.add(name, kinds, situation)?,
            }
        }
        Ok(filter)
    }

    fn add(&mut self, name: &str, kinds: &[OperandKind], situation: Situation<'_>) -> Result<(), String> {
        match kinds.iter().find(|kind| can_be(**kind, name, situation)) {
            Some(OperandKind::Resource) => {
                let id = ResourceId::new(name);
                let index = ResourceIndex::of(situation.cluster);
                self.resources.extend(index.parts(&id).iter().map(|part| part.id.clone()));
                self.resources.push(id);
            }
            Some(OperandKind::Node) => self.nodes.push(NodeName::new(name)),
            Some(OperandKind::Drbd) => self.replicas.push(DrbdName::new(name)),
            None if kinds.is_empty() => return Err(format!("unexpected argument: {name}")),
            None => return Err(situation.no_such_operand(kinds, name)),
        }
        Ok(())
    }

    pub(super) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    pub(super) fn has_node(&self, node: &NodeName) -> bool {
        self.nodes.is_empty() || self.nodes.contains(node)
    }

    pub(super) fn has_replica(&self, name: &DrbdName) -> bool {
        self.replicas.is_empty() || self.replicas.contains(name)
    }

    pub(super) fn has_resource(&self, id: &ResourceId) -> bool {
        self.resources.is_empty() || self.resources.iter().any(|own| own.without_instance() == id.without_instance())
    }

    pub(super) fn has_resource_on(&self, id: &ResourceId, node: &NodeName) -> bool {
        self.has_resource(id) && self.has_node(node)
    }

    /// Whether the resource, or one within it, is selected.
    pub(super) fn has_branch(&self, branch: Branch<'_>) -> bool {
        let mut nodes = branch.primitive().into_iter().flat_map(|primitive| &primitive.on);
        let is_on_node = self.nodes.is_empty() || nodes.any(|node| self.has_node(node));
        (is_on_node && self.has_resource(branch.id()))
            || branch.children().into_iter().any(|child| self.has_branch(child))
    }
}

/// Whether a name can be of a kind. Without data, no name counts as wrong.
fn can_be(kind: OperandKind, name: &str, situation: Situation<'_>) -> bool {
    let cluster = situation.cluster;
    match kind {
        OperandKind::Drbd if !current::replication(cluster, situation.now) => true,
        OperandKind::Resource | OperandKind::Node if cluster.state().status.is_none() => true,
        OperandKind::Resource => ResourceIndex::of(cluster).get(&ResourceId::new(name)).is_some(),
        OperandKind::Node | OperandKind::Drbd => situation.names_of(kind).contains(&name),
    }
}
