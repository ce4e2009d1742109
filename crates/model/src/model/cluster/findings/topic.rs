//! What a finding is about.

use core::fmt;

use crate::model::cluster::reducer::Cluster;
use crate::model::reports::connection::Feed;
use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;

/// The subject of a finding. Its text is part of the JSON and of `--ignore`, and must stay the same in later releases.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Topic {
    Cluster,
    /// The machine on which hatui runs.
    Hatui,
    /// A program of the cluster stack.
    Component(Text),
    /// A node, by its address while its name is unknown.
    Node(NodeName),
    Watcher {
        node: NodeName,
        feed: Feed,
    },
    Resource(ResourceId),
    ResourceOn {
        resource: ResourceId,
        node: NodeName,
    },
    Constraint(Text),
    Ticket(Text),
    /// A DRBD resource, narrowed to a volume or to the copy on a node.
    Drbd {
        name: DrbdName,
        volume: Option<u32>,
        node: Option<NodeName>,
    },
    DrbdConnection {
        name: DrbdName,
        ends: [NodeName; 2],
    },
    /// The Corosync links with this number.
    Link(u32),
    LinkBetween {
        number: u32,
        ends: [NodeName; 2],
    },
    AllLinksBetween([NodeName; 2]),
    Snapshot {
        volume: Text,
        node: NodeName,
    },
    FileSystem {
        folder: Text,
        node: NodeName,
    },
}

impl Topic {
    pub(crate) fn of_node(name: &str) -> Self {
        Self::Node(NodeName::new(name))
    }

    /// Narrows a resource or a DRBD resource to one node.
    pub(crate) fn on(&self, node: &NodeName) -> Self {
        match self.clone() {
            Self::Resource(resource) => Self::ResourceOn { resource, node: node.clone() },
            Self::Drbd { name, volume, .. } => Self::Drbd { name, volume, node: Some(node.clone()) },
            other => other,
        }
    }

    /// The node, if the subject is the node itself.
    pub fn node(&self) -> Option<&NodeName> {
        if let Self::Node(node) = self { Some(node) } else { None }
    }

    /// The one node on which the subject is.
    pub fn host(&self) -> Option<&NodeName> {
        match self {
            Self::Node(node)
            | Self::Watcher { node, .. }
            | Self::ResourceOn { node, .. }
            | Self::FileSystem { node, .. }
            | Self::Snapshot { node, .. } => Some(node),
            Self::Drbd { node, .. } => node.as_ref(),
            _ => None,
        }
    }

    pub fn resource(&self) -> Option<&ResourceId> {
        if let Self::Resource(resource) | Self::ResourceOn { resource, .. } = self { Some(resource) } else { None }
    }

    pub fn constraint(&self) -> Option<&Text> {
        if let Self::Constraint(id) = self { Some(id) } else { None }
    }

    pub fn drbd(&self) -> Option<&DrbdName> {
        if let Self::Drbd { name, .. } | Self::DrbdConnection { name, .. } = self { Some(name) } else { None }
    }

    /// Whether the subject is on this node, or ends there.
    pub fn involves(&self, node: &NodeName) -> bool {
        match self {
            Self::DrbdConnection { ends, .. } | Self::LinkBetween { ends, .. } | Self::AllLinksBetween(ends) => {
                ends.contains(node)
            }
            _ => self.host() == Some(node),
        }
    }

    /// Whether the subject includes the Corosync link with this number between two nodes.
    pub fn includes_link(&self, link: u32, ends: [&NodeName; 2]) -> bool {
        let has_ends = ends.into_iter().all(|end| self.involves(end));
        match self {
            Self::Link(number) => *number == link,
            Self::LinkBetween { number, .. } => *number == link && has_ends,
            Self::AllLinksBetween(_) => has_ends,
            _ => false,
        }
    }
}

impl Cluster {
    /// Whether a subject is this resource, or the DRBD resource or Remote node that it manages.
    pub fn concerns(&self, subject: &Topic, resource: &ResourceId) -> bool {
        subject.resource() == Some(resource)
            || subject.drbd().is_some_and(|name| self.volume_agents().agent_of(name) == Some(resource))
            || subject.node().is_some_and(|node| node.as_str() == resource.as_str())
    }
}

impl fmt::Display for Topic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Cluster => f.write_str("cluster"),
            Self::Hatui => f.write_str("hatui"),
            Self::Component(name) | Self::Constraint(name) | Self::Ticket(name) => f.write_str(name),
            Self::Node(node) => f.write_str(node),
            Self::Watcher { node, feed } => write!(f, "{node} {feed}"),
            Self::Resource(resource) => f.write_str(resource),
            Self::ResourceOn { resource, node } => write!(f, "{resource} on {node}"),
            Self::Drbd { name, volume, node } => {
                f.write_str(name)?;
                if let Some(volume) = volume {
                    write!(f, "/{volume}")?;
                }
                node.as_ref().map_or(Ok(()), |node| write!(f, " {node}"))
            }
            Self::DrbdConnection { name, ends: [a, b] } => write!(f, "{name} {a}-{b}"),
            Self::Link(number) => write!(f, "link {number}"),
            Self::LinkBetween { number, ends: [a, b] } => write!(f, "link {number} {a} {b}"),
            Self::AllLinksBetween([a, b]) => write!(f, "{a} {b}"),
            Self::Snapshot { volume: name, node } | Self::FileSystem { folder: name, node } => {
                write!(f, "{name} on {node}")
            }
        }
    }
}

impl From<&NodeName> for Topic {
    fn from(node: &NodeName) -> Self {
        Self::Node(node.clone())
    }
}

impl From<&ResourceId> for Topic {
    fn from(resource: &ResourceId) -> Self {
        Self::Resource(resource.clone())
    }
}

impl From<&DrbdName> for Topic {
    fn from(name: &DrbdName) -> Self {
        Self::Drbd { name: name.clone(), volume: None, node: None }
    }
}

impl From<&Self> for Topic {
    fn from(topic: &Self) -> Self {
        topic.clone()
    }
}
