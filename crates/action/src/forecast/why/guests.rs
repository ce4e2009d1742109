//! Bundles, guest nodes and Remote nodes: the constraints that Pacemaker adds by itself.

use super::cause::{Cause, Reason, reason};
use super::context::WhyContext;
use crate::model::{Bundle, BundleReplica, Item, NodeKind, NodeName, ResourceId, Text, is_nonzero};

/// The first replica of a bundle that has this part.
pub(super) fn replica_of<'i>(root: &'i Item, id: &ResourceId) -> Option<&'i BundleReplica> {
    let Item::Bundle(bundle) = root else { return None };
    bundle.replicas.iter().find(|replica| replica.members.iter().any(|part| part.id == *id))
}

/// Whether a primitive runs inside the containers of a bundle.
pub(super) fn is_bundled(root: &Item, id: &ResourceId) -> bool {
    let Item::Bundle(bundle) = root else { return false };
    let service = bundle.replicas.first().and_then(BundleReplica::service);
    service.is_some_and(|service| service.id.without_instance() == id.without_instance())
}

impl<'a> WhyContext<'a> {
    fn container_of(&self, guest: &NodeName) -> Option<&'a ResourceId> {
        self.situation.status()?.resource_of_guest(guest)
    }

    pub(super) fn bundle_of(&self, guest: &NodeName) -> Option<&'a Bundle> {
        if let Item::Bundle(bundle) = self.index.root(self.container_of(guest)?)? { Some(bundle) } else { None }
    }

    /// The node that runs the container of a bundle's node after the simulation.
    pub(super) fn host(&self, guest: &NodeName) -> Option<NodeName> {
        self.bundle_of(guest)?;
        self.placements(self.container_of(guest)?).next().map(|(host, _)| host.clone())
    }

    /// The part that stands for a bundle on a node: the service on its own nodes, and a container on the others.
    pub(super) fn part_of_bundle(&self, id: &ResourceId, node: &NodeName) -> Option<&'a ResourceId> {
        let root = self.index.root(id).filter(|root| root.id() == id)?;
        let Item::Bundle(bundle) = root else { return None };
        let part = match self.container_of(node).and_then(|container| replica_of(root, container)) {
            Some(replica) => replica.service()?,
            None => bundle.replicas.iter().filter_map(BundleReplica::container).min_by_key(|container| {
                (!self.is_placed(&container.id, node), !container.on.contains(node), !self.is_nowhere(&container.id))
            })?,
        };
        Some(&part.id).filter(|part| self.index.root(part).is_some_and(|root| root.id() != *part))
    }

    pub(super) fn wrong_kind_of_node(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Option<Cause> {
        let bundle = self.bundle_of(node);
        if is_bundled(root, id) {
            return bundle.is_none_or(|bundle| bundle.id != *root.id()).then(|| Cause::InsideBundle(root.id().clone()));
        }
        let needs_member =
            self.index.parts(id).iter().any(|part| part.is_fence_device() || part.is_remote_connection());
        match &self.situation.member(node)?.kind {
            _ if bundle.is_some() => Some(Cause::BundleNode),
            NodeKind::Remote | NodeKind::Guest(_) if needs_member => Some(Cause::NotOnRemote),
            NodeKind::Remote if self.provides_guest(root) && !matches!(root, Item::Bundle(_)) => {
                Some(Cause::NotOnRemote)
            }
            NodeKind::Guest(_) if self.provides_guest(root) => Some(Cause::NotOnGuest),
            _ => None,
        }
    }

    fn provides_guest(&self, root: &Item) -> bool {
        let mut members = self.situation.status().into_iter().flat_map(|status| &status.members);
        members.any(|member| matches!(&member.kind, NodeKind::Guest(resource) if self.index.is_in(resource, root)))
    }

    /// The address and the connection of a guest node run with its container, as does a resource with the meta attribute `container`.
    pub(super) fn missing_container(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Option<Reason> {
        let container = match replica_of(root, id) {
            Some(_) if is_bundled(root, id) => return None,
            Some(replica) => replica.container()?.id.clone(),
            None => {
                let is_connection = self.index.parts(id).iter().any(|part| part.is_remote_connection());
                let of_guest = self.container_of(&NodeName::new(id)).filter(|_| is_connection);
                of_guest.cloned().or_else(|| self.meta(id, "container").map(ResourceId::new))?
            }
        };
        let on = self.placements(&container).next().map(|(on, _)| on.clone());
        let is_missing = container != *id && self.index.get(&container).is_some() && on.as_ref() != Some(node);
        is_missing.then(|| reason(id, Cause::Container { container, on }))
    }

    /// That a node has as many other containers of a bundle as it may have.
    pub(super) fn replica_there(&self, root: &Item, id: &ResourceId, node: &NodeName) -> Option<Reason> {
        let Item::Bundle(bundle) = root else { return None };
        replica_of(root, id)?.container().filter(|container| container.id == *id)?;
        let configured = self.situation.cluster.configured_resource(&bundle.id);
        let limit =
            configured.and_then(|bundle| bundle.children().find_map(|part| part.attribute("replicas-per-host")));
        let limit = limit.and_then(|limit| limit.parse().ok()).unwrap_or(1);
        let containers = bundle.replicas.iter().filter_map(BundleReplica::container);
        let present = containers.filter(|container| self.is_placed(&container.id, node)).count();
        (present >= limit).then(|| reason(&bundle.id, Cause::ReplicasPerHost(limit)))
    }

    /// After a failure, the cluster leaves the connection to a Remote node stopped until `reconnect_interval` has passed.
    pub(super) fn reconnect_wait(&self, root: &Item, id: &ResourceId) -> Option<Reason> {
        self.index.parts(id).iter().find(|part| part.is_remote_connection() && self.is_nowhere(id))?;
        let failure = self.index.ties(root).failures.iter().copied().find(|failure| failure.is_of(id))?;
        let interval = Text::new(self.situation.cluster.configured_resource(id)?.parameter("reconnect_interval")?);
        is_nonzero(&interval).then(|| reason(id, Cause::ReconnectWait { failure: Box::new(failure.clone()), interval }))
    }
}
