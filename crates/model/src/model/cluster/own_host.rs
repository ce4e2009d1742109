//! The machine that hatui runs on, and whether a change takes it away. Previews, drills and rolling runs ask this.

use core::fmt;
use std::path::PathBuf;

use crate::model::cluster::reducer::Cluster;
use crate::model::reports::view::View;
use crate::model::tools::known_agents::AgentJob;
use crate::model::tools::pacemaker::resource::Primitive;
use crate::model::tools::pacemaker::status::PacemakerStatus;
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::without_domain;

/// The machine that hatui runs on.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct OwnHost {
    name: Option<Text>,
    /// Its boot id and machine id. A container has a name and a machine id of its own, but the boot id of its host.
    ids: Vec<Text>,
    /// The files and folders that hatui or its shell keeps open.
    held: Vec<PathBuf>,
}

/// What a change takes from one node.
#[derive(Debug, Clone, Copy)]
pub enum Removal<'a> {
    Machine,
    /// This primitive stops there.
    Resource(&'a ResourceId),
}

/// How a change would end hatui.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum OwnHostLoss {
    Node(NodeName),
    /// It runs the guest node that this machine is.
    Guest(ResourceId),
    /// A virtual machine has the host name in its id.
    NamedLikeHost(ResourceId),
    /// The unmount of this directory kills the programs that use it.
    Volume(Text),
}

impl fmt::Display for OwnHostLoss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node) => write!(f, "hatui runs on {node}"),
            Self::Guest(guest) => write!(f, "hatui runs in {guest}"),
            Self::NamedLikeHost(guest) => write!(f, "hatui may run in {guest}"),
            Self::Volume(directory) => write!(f, "hatui or its shell uses {directory}"),
        }
    }
}

impl OwnHost {
    /// The machine with this host name, on which hatui keeps these paths open.
    pub fn new(name: &str, held: Vec<PathBuf>) -> Self {
        Self { name: Some(Text::new(name)), ids: Vec::new(), held }
    }

    pub fn with_ids(&self, ids: &[Text]) -> Self {
        Self { ids: ids.to_vec(), ..self.clone() }
    }

    pub fn name(&self) -> Option<&str> {
        self.name.as_deref()
    }

    /// How the first of these removals from a node would end hatui. `ids`: further names and ids that the caller has read from that node.
    pub fn loss(&self, removals: &[(Removal<'_>, &NodeName)], ids: &[&str], cluster: &Cluster) -> Option<OwnHostLoss> {
        let mut guests = Vec::new();
        if let Some(status) = cluster.state().status.as_deref().filter(|_| !removals.is_empty()) {
            guests.extend(status.primitives().filter_map(|part| Some((part, self.loss_with_guest(part, status)?))));
        }
        removals.iter().find_map(|(removal, node)| {
            if self.is_node(node, ids, cluster) {
                return match removal {
                    Removal::Machine => Some(OwnHostLoss::Node((*node).clone())),
                    Removal::Resource(id) => self.held_directory(id, cluster).map(OwnHostLoss::Volume),
                };
            }
            let is_removed = |part: &Primitive| match removal {
                Removal::Machine => part.on.contains(node),
                Removal::Resource(id) => part.id == **id,
            };
            guests.iter().find(|(part, _)| is_removed(part)).map(|(_, loss)| loss.clone())
        })
    }

    fn identities(&self) -> impl Iterator<Item = &str> {
        self.name.iter().chain(&self.ids).map(Text::as_str).filter(|own| !own.is_empty())
    }

    fn is_node(&self, node: &NodeName, ids: &[&str], cluster: &Cluster) -> bool {
        let hosts = cluster.views().values().filter(|view| view.name() == Some(node)).filter_map(View::host);
        let mut names = hosts.chain([node]).map(NodeName::as_str).chain(ids.iter().copied());
        names.any(|name| self.identities().any(|own| own.eq_ignore_ascii_case(name)))
    }

    /// `None`: the resource does not run this machine.
    fn loss_with_guest(&self, part: &Primitive, status: &PacemakerStatus) -> Option<OwnHostLoss> {
        let is_machine = part.job() == Some(AgentJob::Machine);
        for own in self.identities().map(without_domain).filter(|own| !own.is_empty()) {
            let as_node = NodeName::new(own);
            if status.resource_of_guest(&as_node) == Some(&part.id) {
                return Some(OwnHostLoss::Guest(part.id.clone()));
            }
            let has_name = part.id.to_ascii_lowercase().contains(&own.to_ascii_lowercase());
            if is_machine && has_name && status.member(&as_node).is_none() {
                return Some(OwnHostLoss::NamedLikeHost(part.id.clone()));
            }
        }
        None
    }

    fn held_directory(&self, primitive: &ResourceId, cluster: &Cluster) -> Option<Text> {
        let element = cluster.whole_cib()?.configuration().lookup("primitive", primitive)?;
        let directory =
            element.parameter("directory").filter(|path| element.job() == Some(AgentJob::Mount) && path.len() > 1)?;
        self.held.iter().any(|path| path.starts_with(directory)).then(|| Text::new(directory))
    }
}
