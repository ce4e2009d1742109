//! The resources in the Pacemaker status, as a tree.

use crate::model::tools::known_agents::{AgentJob, KnownAgent};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::state_macros::named_states;
use crate::model::values::text::Text;
use crate::wire::Stepwise;

named_states! {
    /// The role or target role of a resource instance.
    Role {
        /// Unknown.
        Unknown = "Unknown",
        /// Not running.
        Stopped = "Stopped",
        /// Running.
        Started = "Started",
        /// Running, promoted (Master in older versions).
        Promoted = "Promoted" | "Master",
        /// Running, not promoted (Slave in older versions).
        Unpromoted = "Unpromoted" | "Slave",
        /// A start is running.
        Starting = "Starting",
        /// A stop is running.
        Stopping = "Stopping",
        /// A live migration is running.
        Migrating = "Migrating",
        /// A promotion is running.
        Promoting = "Promoting",
        /// A demotion is running.
        Demoting = "Demoting",
    }
}

impl Role {
    /// Whether an operation is running.
    pub fn is_moving(&self) -> bool {
        matches!(self, Self::Starting | Self::Stopping | Self::Migrating | Self::Promoting | Self::Demoting)
    }
}

impl ResourceId {
    /// The id in the configuration: `db` for the numbered instance `db:0`.
    pub fn without_instance(&self) -> &str {
        self.split_once(':').map_or(self.as_str(), |(configured, _)| configured)
    }
}

/// A resource, or a set of resources.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Item {
    /// A primitive, or one instance of it in a clone.
    Primitive(Primitive),
    /// Resources that run together, in order.
    Group(Group),
    /// Instances of a resource or group on several nodes.
    Clone(CloneSet),
    /// Containers with their addresses and services.
    Bundle(Bundle),
}

impl Item {
    /// Its id.
    pub fn id(&self) -> &ResourceId {
        match self {
            Self::Primitive(primitive) => &primitive.id,
            Self::Group(group) => &group.id,
            Self::Clone(clone) => &clone.id,
            Self::Bundle(bundle) => &bundle.id,
        }
    }

    /// Whether a clone or group is disabled as a whole. Primitives have their own target role.
    pub fn is_disabled(&self) -> bool {
        match self {
            // `crm_mon` also marks a clone as disabled that may only not be promoted.
            Self::Clone(set) if set.target == Some(Role::Unpromoted) => false,
            Self::Clone(set) => set.target == Some(Role::Stopped) || set.disabled == Some(true),
            Self::Group(group) => group.disabled == Some(true),
            Self::Primitive(_) | Self::Bundle(_) => false,
        }
    }

    /// Whether it is a clone whose instances can be promoted.
    pub fn is_promotable(&self) -> bool {
        matches!(self, Self::Clone(set) if set.promotable)
    }

    /// Whether it is a promotable clone or bundle. The status shows that of a bundle only by the roles of its instances.
    pub fn has_roles(&self) -> bool {
        let roles = [Role::Promoted, Role::Unpromoted, Role::Promoting, Role::Demoting];
        self.is_promotable()
            || (matches!(self, Self::Bundle(_)) && self.primitives().any(|part| roles.contains(&part.role)))
    }

    /// The node of a service that runs on exactly one. Of a clone only the promoted instance counts.
    pub fn only_node(&self) -> Option<&NodeName> {
        let serves = |part: &&Primitive| match self {
            Self::Clone(_) => part.role == Role::Promoted,
            Self::Primitive(_) | Self::Group(_) | Self::Bundle(_) => !part.is_fence_device(),
        };
        let mut nodes = self.primitives().filter(serves).flat_map(|part| &part.on);
        let first = nodes.next()?;
        nodes.all(|node| node == first).then_some(first)
    }

    /// Its direct primitives, without those in instances or replicas.
    fn direct_primitives(&self) -> &[Primitive] {
        match self {
            Self::Primitive(primitive) => core::slice::from_ref(primitive),
            Self::Group(group) => &group.members,
            Self::Clone(_) | Self::Bundle(_) => &[],
        }
    }

    /// Every primitive in it, in order.
    pub fn primitives(&self) -> impl Iterator<Item = &Primitive> {
        let instances = if let Self::Clone(set) = self { set.instances.as_slice() } else { &[] };
        let replicas = if let Self::Bundle(bundle) = self { bundle.replicas.as_slice() } else { &[] };
        let inside = replicas.iter().flat_map(|replica| &replica.members);
        Stepwise(
            self.direct_primitives().iter().chain(instances.iter().flat_map(Self::direct_primitives)).chain(inside),
        )
    }

    /// Calls `visit` for every primitive in it, in order.
    pub fn each_primitive<'a>(&'a self, visit: &mut impl FnMut(&'a Primitive)) {
        self.primitives().for_each(visit);
    }
}

/// A primitive, or one instance of it in a clone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Primitive {
    /// Its id; the instances of an anonymous clone share one id.
    pub id: ResourceId,
    /// Its agent (`ocf:heartbeat:IPaddr2`), with single colons.
    pub agent: Text,
    /// Its role.
    pub role: Role,
    /// Its `target-role`, if set.
    pub target: Option<Role>,
    /// The nodes where it is active.
    pub on: Vec<NodeName>,
    /// The running operation, in Pacemaker's words (`Starting`, `Monitoring`).
    pub pending: Option<Text>,
    /// Whether the cluster manages it.
    pub managed: Option<bool>,
    /// Whether it is blocked: after a failed stop the cluster does not touch it until a cleanup.
    pub blocked: Option<bool>,
    /// Whether an operation of it failed.
    pub failed: Option<bool>,
    /// Whether its failures are ignored.
    pub failure_ignored: Option<bool>,
    /// Whether it is orphaned: active, but no longer configured.
    pub orphaned: Option<bool>,
    /// Whether the resource itself is in maintenance.
    pub maintenance: Option<bool>,
    /// The node that it waits for (`shutdown-lock`).
    pub locked_to: Option<NodeName>,
}

impl Primitive {
    /// A stopped resource with only an id and an agent.
    pub fn named(id: &str, agent: &str) -> Self {
        Self {
            id: ResourceId::new(id),
            agent: Text::new(agent),
            role: Role::Stopped,
            target: None,
            on: Vec::new(),
            pending: None,
            managed: Some(true),
            blocked: Some(false),
            failed: Some(false),
            failure_ignored: Some(false),
            orphaned: Some(false),
            maintenance: None,
            locked_to: None,
        }
    }

    /// Whether its `target-role` lets it run.
    pub fn is_enabled(&self) -> bool {
        self.target != Some(Role::Stopped)
    }

    /// Whether it is active on more than one node; during a live migration, on more than its source and its target.
    pub fn is_on_too_many_nodes(&self) -> bool {
        self.on.len() > if self.role == Role::Migrating || self.is_arriving() { 2 } else { 1 }
    }

    /// Whether it is between the two halves of a live migration, where its role is Started on both nodes.
    pub fn is_arriving(&self) -> bool {
        self.role == Role::Started && self.pending.as_deref() == Some(Role::Migrating.word())
    }

    /// Its problems, in the words used everywhere.
    pub fn problems(&self) -> impl Iterator<Item = &'static str> + use<> {
        [
            (self.failed, true, "FAILED"),
            (self.blocked, true, "blocked"),
            (self.managed, false, "unmanaged"),
            (self.orphaned, true, "orphaned"),
        ]
        .into_iter()
        .filter_map(|(flag, bad_value, word)| (flag == Some(bad_value)).then_some(word))
    }

    /// Whether it has failed, and the failure is not ignored.
    pub fn has_failed(&self) -> bool {
        self.failed == Some(true) && self.failure_ignored != Some(true)
    }

    /// Whether its agent manages an address: `ocf:heartbeat:IPaddr2`.
    pub fn has_address(&self) -> bool {
        self.known_agent() == Some(KnownAgent::IpAddr2)
    }

    /// Whether its agent mounts a file system: `ocf:heartbeat:Filesystem`.
    pub fn is_mount(&self) -> bool {
        self.job() == Some(AgentJob::Mount)
    }

    /// Whether it is a fence device.
    pub fn is_fence_device(&self) -> bool {
        self.agent.starts_with("stonith:")
    }

    /// Whether it is the connection to a Remote node, which has its name.
    pub fn is_remote_connection(&self) -> bool {
        self.agent == KnownAgent::Remote.full_name()
    }

    /// Whether it is a DRBD disk.
    pub fn is_drbd(&self) -> bool {
        self.job() == Some(AgentJob::Drbd)
    }

    /// Whether it only measures its node, or reports on the cluster.
    pub fn only_observes(&self) -> bool {
        self.job().is_some_and(AgentJob::only_observes)
    }

    /// Whether it serves clients. A fence device and an observer do not, and DRBD serves only other resources.
    pub fn has_clients(&self) -> bool {
        !self.is_fence_device() && !self.is_drbd() && !self.only_observes()
    }
}

/// Resources that run together on one node, started in order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Group {
    /// Its id.
    pub id: ResourceId,
    /// Its members, in start order.
    pub members: Vec<Primitive>,
    /// Whether the cluster manages it.
    pub managed: Option<bool>,
    /// Whether it is disabled (`target-role=Stopped`).
    pub disabled: Option<bool>,
    /// Whether it is in maintenance.
    pub maintenance: Option<bool>,
}

/// A clone: instances of a resource or group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CloneSet {
    /// Its id.
    pub id: ResourceId,
    /// Whether its instances can be promoted.
    pub promotable: bool,
    /// Its instances: primitives or groups.
    pub instances: Vec<Item>,
    /// Whether the cluster manages it.
    pub managed: Option<bool>,
    /// Whether it is disabled (`target-role=Stopped`).
    pub disabled: Option<bool>,
    /// Whether an operation of it failed.
    pub failed: Option<bool>,
    /// Whether it is in maintenance.
    pub maintenance: Option<bool>,
    /// Its `target-role`, if set.
    pub target: Option<Role>,
}

/// A bundle: containers with their addresses and services.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Bundle {
    /// Its id.
    pub id: ResourceId,
    /// The container technology (`podman`, `docker`).
    pub kind: Text,
    /// The container image.
    pub image: Text,
    /// Its replicas.
    pub replicas: Vec<BundleReplica>,
    /// Whether the cluster manages it.
    pub managed: Option<bool>,
    /// Whether an operation of it failed.
    pub failed: Option<bool>,
    /// Whether it is in maintenance.
    pub maintenance: Option<bool>,
}

/// A replica: one container of a bundle.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BundleReplica {
    /// Its number, from 0.
    pub number: u32,
    /// Its address, service, container and remote node, as far as they exist.
    pub members: Vec<Primitive>,
}
