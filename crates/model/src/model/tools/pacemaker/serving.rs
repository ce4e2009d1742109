//! The one definition of "serves".
//!
//! A service is a top-level resource. It serves while each of its parts does, and a part serves while some instance of it does.
//! An instance serves if it has not failed, has the role that the shape of its service asks for, and is on a node that is not
//! lost. A live migration serves throughout.
//!
//! | service | its parts | an instance must be |
//! |---|---|---|
//! | primitive, group | each primitive | started |
//! | clone | each cloned primitive | started |
//! | promotable clone | each cloned primitive | promoted |
//! | bundle | the resource in its containers, or else the containers | started; promoted, if it has roles |
//! | Remote or guest node | its connection; its machine | started |
//!
//! Fence devices and the agents that measure a node serve no one.

use std::collections::BTreeSet;

use super::resource::{Item, Primitive, Role};
use crate::model::values::ids::{NodeName, ResourceId};

/// How many instances a service has, and which of them serve.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServiceShape {
    /// On one node: a primitive or a group.
    Single,
    /// On several nodes.
    Clone,
    /// On several nodes, with the role Promoted.
    Promotable,
}

impl ServiceShape {
    pub fn serves_as(self, role: &Role) -> bool {
        match self {
            Self::Promotable => *role == Role::Promoted,
            Self::Single | Self::Clone => {
                !matches!(role, Role::Stopped | Role::Starting | Role::Stopping | Role::Unknown)
            }
        }
    }

    /// The nodes on which an instance serves.
    pub fn nodes_of<'a>(
        self,
        instance: &'a Primitive,
        lost: &BTreeSet<NodeName>,
    ) -> impl Iterator<Item = &'a NodeName> {
        // The status shows the old role of a failed resource until its recovery.
        let serves = self.serves_as(&instance.role) && !instance.has_failed();
        instance.on.iter().filter(move |node| serves && !lost.contains(*node))
    }
}

/// Something that a service needs on at least one node.
#[derive(Debug, Clone)]
pub struct ServicePart<'a> {
    /// The primitive, without an instance number. For containers without a resource in them, their bundle.
    pub id: ResourceId,
    pub shape: ServiceShape,
    pub instances: Vec<&'a Primitive>,
    /// Whether the configuration lets it serve.
    pub is_wanted: bool,
}

impl ServicePart<'_> {
    pub fn serving_nodes(&self, lost: &BTreeSet<NodeName>) -> BTreeSet<NodeName> {
        self.instances.iter().flat_map(|instance| self.shape.nodes_of(instance, lost)).cloned().collect()
    }

    /// Whether it should serve, and does not.
    pub fn is_down(&self, lost: &BTreeSet<NodeName>) -> bool {
        self.is_wanted && self.serving_nodes(lost).is_empty()
    }

    /// The resources of a Remote node run on without its connection, so only they have a downtime.
    pub fn has_clients(&self) -> bool {
        !self.instances.iter().all(|instance| instance.is_remote_connection())
    }
}

impl Item {
    pub fn shape(&self) -> ServiceShape {
        match self {
            _ if self.has_roles() => ServiceShape::Promotable,
            Self::Clone(_) => ServiceShape::Clone,
            Self::Bundle(bundle) if bundle.replicas.len() > 1 => ServiceShape::Clone,
            Self::Primitive(_) | Self::Group(_) | Self::Bundle(_) => ServiceShape::Single,
        }
    }

    /// Its parts, in the order in which they start.
    pub fn service_parts(&self) -> Vec<ServicePart<'_>> {
        let shape = self.shape();
        let is_allowed = !self.is_disabled() && !self.is_kept_unpromoted();
        let mut parts: Vec<ServicePart<'_>> = Vec::new();
        for (id, instance) in self.instances_by_part() {
            let is_wanted = is_allowed && instance.is_enabled() && instance.orphaned != Some(true);
            if let Some(part) = parts.iter_mut().find(|part| part.id.as_str() == id) {
                part.instances.push(instance);
                part.is_wanted |= is_wanted;
            } else {
                parts.push(ServicePart { id: ResourceId::new(id), shape, instances: vec![instance], is_wanted });
            }
        }
        parts
    }

    /// Whether a part of it should serve, and does not.
    pub fn is_down(&self, lost: &BTreeSet<NodeName>) -> bool {
        self.service_parts().iter().any(|part| part.is_down(lost))
    }

    /// A DRBD resource, a fence device and a measurement have none.
    pub fn has_clients(&self) -> bool {
        self.primitives().any(Primitive::has_clients)
    }

    /// Whether this is its own id, or that of one of its primitives.
    pub fn has_part(&self, id: &ResourceId) -> bool {
        id == self.id() || self.primitives().any(|part| part.id == *id)
    }

    /// Whether the `target-role` of a clone or bundle forbids its promotion.
    pub(crate) fn is_kept_unpromoted(&self) -> bool {
        matches!(self, Self::Clone(set) if set.target == Some(Role::Unpromoted))
            || (self.has_roles() && self.primitives().any(|part| part.target == Some(Role::Unpromoted)))
    }

    fn instances_by_part(&self) -> Vec<(&str, &Primitive)> {
        let Self::Bundle(bundle) = self else {
            let instances = self.primitives().filter(|one| !one.is_fence_device() && !one.only_observes());
            return instances.map(|instance| (instance.id.without_instance(), instance)).collect();
        };
        let payloads = bundle.replicas.iter().filter_map(|replica| match replica.service() {
            Some(service) => Some((service.id.without_instance(), service)),
            None => Some((bundle.id.as_str(), replica.container()?)),
        });
        payloads.collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::tools::pacemaker::resource::{Bundle, BundleReplica, CloneSet, Group};

    /// `db Promoted a`, `web Stopped`, `app Started a failed`, `guest=ocf:pacemaker:remote Started a`.
    fn primitive(text: &str) -> Primitive {
        let mut words = text.split(' ');
        let name = words.next().unwrap();
        let (id, agent) = name.split_once('=').unwrap_or((name, "ocf:pacemaker:Dummy"));
        let mut primitive = Primitive { role: words.next().unwrap().into(), ..Primitive::named(id, agent) };
        for word in words {
            match word {
                "failed" => primitive.failed = Some(true),
                "disabled" => primitive.target = Some(Role::Stopped),
                "demoted" => primitive.target = Some(Role::Unpromoted),
                node => primitive.on.push(NodeName::new(node)),
            }
        }
        primitive
    }

    /// Commas divide the members of a group, and semicolons the instances of a clone or the replicas of a bundle.
    fn service(kind: &str, text: &str) -> Item {
        let id = ResourceId::new("service");
        let members = |text: &str| text.split(", ").map(primitive).collect();
        let group = |text: &str| {
            Item::Group(Group {
                id: id.clone(),
                members: members(text),
                managed: None,
                disabled: None,
                maintenance: None,
            })
        };
        match kind {
            "primitive" => Item::Primitive(primitive(text)),
            "group" => group(text),
            "bundle" => Item::Bundle(Bundle {
                id,
                kind: "podman".into(),
                image: "image".into(),
                replicas: text.split("; ").map(|own| BundleReplica { number: 0, members: members(own) }).collect(),
                managed: None,
                failed: None,
                maintenance: None,
            }),
            _ => Item::Clone(CloneSet {
                id: id.clone(),
                promotable: kind == "promotable",
                instances: text.split("; ").map(group).collect(),
                managed: None,
                disabled: None,
                failed: None,
                maintenance: None,
                target: None,
            }),
        }
    }

    #[test]
    fn each_shape_is_down_while_a_part_serves_nowhere() {
        let replica = |role: &str| format!("db {role} guest, box Started a, guest=ocf:pacemaker:remote Started a");
        let table = [
            ("primitive", "web Started a".to_owned(), false),
            ("primitive", "web Starting a".to_owned(), true),
            ("primitive", "web Started a failed".to_owned(), true),
            ("primitive", "web Started lost".to_owned(), true),
            ("primitive", "web Stopped disabled".to_owned(), false),
            ("primitive", "vm Migrating a".to_owned(), false),
            ("primitive", "far=ocf:pacemaker:remote Migrating a b".to_owned(), false),
            ("primitive", "far=ocf:pacemaker:remote Stopped".to_owned(), true),
            ("primitive", "fence=stonith:fence_ipmilan Stopped".to_owned(), false),
            ("group", "fs Started a, app Started a".to_owned(), false),
            ("group", "fs Started a, app Stopping a".to_owned(), true),
            ("clone", "proxy Started a; proxy Stopped".to_owned(), false),
            ("clone", "proxy Started lost; proxy Stopped".to_owned(), true),
            ("clone", "ip:0 Stopped; ip:1 Started b".to_owned(), false),
            ("clone", "dlm Started a, fs Stopped; dlm Started b, fs Stopped".to_owned(), true),
            ("clone", "ping=ocf:pacemaker:ping Stopped".to_owned(), false),
            ("promotable", "db Promoted a; db Stopped".to_owned(), false),
            ("promotable", "db Promoting a; db Unpromoted b".to_owned(), true),
            ("promotable", "db Unpromoted a demoted".to_owned(), false),
            ("bundle", "box-0 Stopped; box-1 Started b".to_owned(), false),
            ("bundle", "box-0 Stopped; box-1 Stopped".to_owned(), true),
            ("bundle", [replica("Promoted"), replica("Unpromoted")].join("; "), false),
            ("bundle", [replica("Unpromoted"), replica("Unpromoted")].join("; "), true),
        ];
        let lost = BTreeSet::from([NodeName::new("lost")]);
        for (kind, text, is_down) in table {
            assert_eq!(service(kind, &text).is_down(&lost), is_down, "{kind}: {text}");
        }
    }
}
