//! The names that an operator can type, and the messages for mistyped ones.

use super::Situation;
use crate::model::units::joined;
use crate::spelling::no_such;

/// What a typed name can stand for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OperandKind {
    Resource,
    Node,
    Drbd,
}

impl OperandKind {
    fn label(self) -> &'static str {
        match self {
            Self::Resource => "resource",
            Self::Node => "node",
            Self::Drbd => "DRBD resource",
        }
    }
}

impl<'a> Situation<'a> {
    /// The top-level resources, each followed by its primitives.
    pub(crate) fn resource_names(&self) -> Vec<&'a str> {
        let mut names = Vec::new();
        for item in self.status().into_iter().flat_map(|status| &status.resources) {
            names.push(item.id().as_str());
            item.each_primitive(&mut |primitive| {
                if !names.contains(&primitive.id.as_str()) {
                    names.push(primitive.id.as_str());
                }
            });
        }
        names
    }

    pub(crate) fn node_names(&self) -> Vec<&'a str> {
        self.cluster.state().nodes.iter().map(|row| row.name.as_str()).collect()
    }

    pub(crate) fn drbd_names(&self) -> Vec<&'a str> {
        self.cluster.state().replicas.iter().map(|replica| replica.name.as_str()).collect()
    }

    /// The names of nodes, resources and DRBD resources.
    pub fn all_names(&self) -> Vec<&'a str> {
        [self.node_names(), self.resource_names(), self.drbd_names()].concat()
    }

    pub fn names_of(&self, kind: OperandKind) -> Vec<&'a str> {
        match kind {
            OperandKind::Resource => self.resource_names(),
            OperandKind::Node => self.node_names(),
            OperandKind::Drbd => self.drbd_names(),
        }
    }

    pub fn no_such_operand(&self, kinds: &[OperandKind], typed: &str) -> String {
        let label = joined(kinds.iter().map(|kind| kind.label()), " or ");
        no_such(&label, typed, kinds.iter().flat_map(|kind| self.names_of(*kind)))
    }

    pub fn no_such_resource(&self, typed: &str) -> String {
        self.no_such_operand(&[OperandKind::Resource], typed)
    }

    pub(crate) fn no_such_node(&self, typed: &str) -> String {
        self.no_such_operand(&[OperandKind::Node], typed)
    }

    pub fn no_such_node_or_resource(&self, typed: &str) -> String {
        no_such("node or resource", typed, self.all_names())
    }
}
