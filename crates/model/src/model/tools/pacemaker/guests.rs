//! Guest nodes, and the parts of the bundles that provide some of them.

use super::member::{Member, NodeKind};
use super::resource::{Bundle, BundleReplica, Item, Primitive};
use super::status::PacemakerStatus;
use crate::model::values::ids::{NodeName, ResourceId};

impl BundleReplica {
    /// `crm_mon` lists the address, the service, the container and the connection, as far as they exist.
    pub fn container(&self) -> Option<&Primitive> {
        self.members.iter().rfind(|member| !member.is_remote_connection())
    }

    /// The connection to its guest node, which has the same name. Only a replica with a service has one.
    pub fn connection(&self) -> Option<&Primitive> {
        self.members.last().filter(|member| member.is_remote_connection())
    }

    /// The resource that the cluster runs inside the container.
    pub fn service(&self) -> Option<&Primitive> {
        self.connection().and(self.members.iter().nth_back(2))
    }
}

impl Bundle {
    /// Of each replica, the part that its users need: the service, or else the container.
    pub fn payloads(&self) -> impl Iterator<Item = &Primitive> {
        self.replicas.iter().filter_map(|replica| replica.service().or_else(|| replica.container()))
    }
}

impl PacemakerStatus {
    pub fn member(&self, node: &NodeName) -> Option<&Member> {
        self.members.iter().find(|member| member.name == *node)
    }

    /// The virtual machine or container of a guest node.
    pub fn resource_of_guest(&self, guest: &NodeName) -> Option<&ResourceId> {
        if let NodeKind::Guest(resource) = &self.member(guest)?.kind { Some(resource) } else { None }
    }

    /// The node that a guest node runs on.
    pub fn host_of(&self, guest: &NodeName) -> Option<&NodeName> {
        let resource = self.resource_of_guest(guest)?;
        self.primitives().find(|part| part.id == *resource)?.on.first()
    }

    /// The configured resource for which Pacemaker has made this one: a bundle, or the virtual machine of a guest node.
    pub fn creator_of(&self, id: &ResourceId) -> Option<&ResourceId> {
        let bundle = self.resources.iter().find(|item| {
            let Item::Bundle(bundle) = item else { return false };
            let mut services = bundle.replicas.iter().filter_map(BundleReplica::service);
            item.primitives().any(|part| part.id == *id) && services.all(|service| service.id != *id)
        });
        bundle.map(Item::id).or_else(|| self.resource_of_guest(&NodeName::new(id)))
    }

    /// The bundle of a guest node. Such a node runs nothing else.
    pub fn bundle_of(&self, guest: &NodeName) -> Option<&Bundle> {
        let container = self.resource_of_guest(guest)?;
        self.resources.iter().find_map(|item| match item {
            Item::Bundle(bundle) if item.primitives().any(|part| part.id == *container) => Some(bundle),
            _ => None,
        })
    }
}
