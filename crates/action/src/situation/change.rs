//! A change of the configuration: the command for the cluster, and its equivalent for a copy of the CIB.
//!
//! The cluster's own commands never run on a copy: some versions contact the live daemons even if `CIB_file` is set.

use super::command::native;
use crate::model::tools::cib::CibXml;
use crate::model::{NodeName, ResourceId};
use crate::wire::Argv;

/// A change of the configuration.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ConfigChange {
    /// The command for the cluster.
    pub(crate) argv: Argv,
    /// Its equivalent for a copy.
    pub(crate) on_copy: PreviewStep,
}

impl ConfigChange {
    fn attribute(argv: Argv, owner: Owner, name: &str, value: Option<&str>) -> Self {
        Self { argv, on_copy: PreviewStep::Attribute(owner, name.to_owned(), value.map(ToOwned::to_owned)) }
    }

    /// Standby of a node, or its end.
    pub(crate) fn standby(node: &NodeName, on: bool) -> Self {
        let argv = if on { native::standby(node) } else { native::online(node) };
        Self::attribute(argv, Owner::Node(node.clone()), "standby", on.then_some("on"))
    }

    /// Maintenance of a node, or its end.
    pub(crate) fn node_maintenance(node: &NodeName, on: bool) -> Self {
        let argv = native::node_maintenance(node, on);
        Self::attribute(argv, Owner::Node(node.clone()), "maintenance", on.then_some("true"))
    }

    /// Maintenance of the whole cluster, or its end.
    pub(crate) fn cluster_maintenance(on: bool) -> Self {
        Self::cluster_switch("maintenance-mode", on)
    }

    /// A cluster option that is true, or removed.
    pub(crate) fn cluster_switch(name: &str, on: bool) -> Self {
        Self::attribute(native::cluster_switch(name, on), Owner::Cluster, name, on.then_some("true"))
    }

    /// A meta attribute of a resource; `None` removes it.
    pub(crate) fn meta(resource: &ResourceId, name: &str, value: Option<&str>) -> Self {
        Self::attribute(native::meta(resource, name, value), Owner::Resource(resource.clone()), name, value)
    }

    /// A ban of a resource, or of its promoted role, from a node; `role` as the cluster's version spells it.
    pub(crate) fn ban(resource: &ResourceId, node: &NodeName, role: Option<&str>) -> Self {
        let xml = CibXml::with_id("rsc_location", &format!("cli-ban-{resource}-on-{node}"))
            .attribute("rsc", resource.as_str())
            .attribute("role", role.unwrap_or("Started"))
            .attribute("node", node.as_str())
            .attribute("score", "-INFINITY")
            .into_line();
        Self { argv: native::ban(resource, node, role), on_copy: PreviewStep::Try(native::add_constraint(&xml)) }
    }

    /// A patch, which is the same for a copy.
    pub(crate) fn patch(xml: &str) -> Self {
        Self::constraint(native::patch(xml))
    }

    /// A constraint added or removed by `cibadmin`, which works the same on a copy.
    pub(crate) fn constraint(argv: Argv) -> Self {
        Self { on_copy: PreviewStep::Try(argv.clone()), argv }
    }
}

/// One step on the copy of the CIB.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PreviewStep {
    /// Runs `cibadmin` on it: the only command that never touches the live cluster.
    Try(Argv),
    /// Sets or removes an attribute, with the same result as the cluster's own commands.
    Attribute(Owner, String, Option<String>),
    /// Removes failures from its status: of one resource or all, on one node or all.
    Forget(Option<ResourceId>, Option<NodeName>),
    /// Removes the history of a resource on a node from its status: the resource no longer runs there.
    Lose(ResourceId, NodeName),
    /// Runs `crm_simulate`, with these extra arguments. The copy is then the simulated result.
    Plan(Vec<String>),
}

/// The owner of an attribute.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Owner {
    /// A node.
    Node(NodeName),
    /// A resource: a meta attribute.
    Resource(ResourceId),
    /// The whole cluster: an option.
    Cluster,
}

impl PreviewStep {
    /// What the preview program reads from its standard input for this step.
    pub fn payload(&self) -> &str {
        if let Self::Try(argv) = self { argv.payload() } else { "" }
    }

    /// The arguments for the preview program.
    pub fn args(&self) -> Vec<String> {
        let counted = |name: &str, args: &[String]| {
            let mut all = vec![name.to_owned(), args.len().to_string()];
            all.extend(args.iter().cloned());
            all
        };
        match self {
            Self::Try(argv) if !argv.payload().is_empty() => vec!["patch".to_owned(), argv.payload().len().to_string()],
            Self::Try(argv) => counted("try", argv.as_slice()),
            Self::Plan(args) => counted("plan", args),
            Self::Attribute(owner, name, value) => {
                let (kind, id) = match owner {
                    Owner::Node(node) => ("node", node.as_str()),
                    Owner::Resource(resource) => ("resource", resource.as_str()),
                    Owner::Cluster => ("cluster", "cluster"),
                };
                let verb = if value.is_some() { "set" } else { "unset" };
                [verb, kind, id, name.as_str()].into_iter().chain(value.as_deref()).map(ToOwned::to_owned).collect()
            }
            Self::Forget(resource, node) => {
                let resource = resource.as_ref().map_or("*", ResourceId::as_str);
                let node = node.as_ref().map_or("*", NodeName::as_str);
                vec!["forget".to_owned(), resource.to_owned(), node.to_owned()]
            }
            Self::Lose(resource, node) => vec!["lose".to_owned(), resource.to_string(), node.to_string()],
        }
    }
}
