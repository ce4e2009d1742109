//! The machine that hatui runs on, and whether a change takes it away, or its way to the nodes. Previews, drills and rolling runs ask this.

use core::fmt;
use std::path::PathBuf;

use crate::model::cluster::reducer::Cluster;
use crate::model::reports::route::SshHop;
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
    /// hatui would run on, but lose its connections through this node, guest or address.
    JumpHost(Text),
}

impl fmt::Display for OwnHostLoss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node) => write!(f, "hatui runs on {node}"),
            Self::Guest(guest) => write!(f, "hatui runs in {guest}"),
            Self::NamedLikeHost(guest) => write!(f, "hatui may run in {guest}"),
            Self::JumpHost(name) => write!(f, "hatui connects through {name}"),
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
        let lost_jump_host = || removals.iter().find_map(|(removal, node)| lost_jump_host(*removal, node, cluster));
        self.loss_of_machine(removals, ids, cluster).or_else(|| lost_jump_host().map(OwnHostLoss::JumpHost))
    }

    fn loss_of_machine(
        &self,
        removals: &[(Removal<'_>, &NodeName)],
        ids: &[&str],
        cluster: &Cluster,
    ) -> Option<OwnHostLoss> {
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

/// Whether hatui reaches another node through this machine. An address or a guest on it does not count, because those can move.
pub fn is_jump_host(node: &NodeName, cluster: &Cluster) -> bool {
    let routes = cluster.views().values().filter(|view| view.name() != Some(node)).flat_map(|view| &view.route);
    routes.flat_map(|route| &route.jump_hosts).any(|hop| is_jump_node(hop, node, cluster))
}

/// The jump host that goes with a removal: the node itself, or an address or a virtual machine on it.
fn lost_jump_host(removal: Removal<'_>, node: &NodeName, cluster: &Cluster) -> Option<Text> {
    let takes_machine = matches!(removal, Removal::Machine);
    for view in cluster.views().values() {
        // The connection to a machine that goes is lost anyway.
        if takes_machine && view.name() == Some(node) {
            continue;
        }
        for hop in view.route.iter().flat_map(|route| &route.jump_hosts) {
            if takes_machine && is_jump_node(hop, node, cluster) {
                return Some(Text::new(node));
            }
            let status = cluster.state().status.as_deref()?;
            let is_removed = |part: &&Primitive| match removal {
                Removal::Machine => part.on.contains(node),
                Removal::Resource(id) => part.id == *id,
            };
            let mut removed = status.primitives().filter(is_removed);
            if let Some(part) = removed.find(|part| is_jump_resource(hop, part, status, cluster)) {
                return Some(Text::new(&part.id));
            }
        }
    }
    None
}

fn is_jump_node(hop: &SshHop, node: &NodeName, cluster: &Cluster) -> bool {
    let is_named = |name: &NodeName| {
        [&hop.name, &hop.host].iter().any(|own| without_domain(own).eq_ignore_ascii_case(without_domain(name)))
    };
    let id = cluster.state().status.as_ref().and_then(|status| status.member(node)?.id);
    for view in cluster.views().values() {
        let ring_owner = view.node_list.as_ref().and_then(|list| list.value.get(&hop.host));
        // Several machines can be behind the ports of one address.
        let is_destination = view.route.as_ref().is_some_and(|route| {
            route.destination.host.eq_ignore_ascii_case(&hop.host) && route.destination.port == hop.port
        });
        let is_own = view.name() == Some(node) && (is_destination || view.host().is_some_and(is_named));
        if is_own || (id.is_some() && ring_owner == id.as_ref()) {
            return true;
        }
    }
    is_named(node)
}

fn is_jump_resource(hop: &SshHop, part: &Primitive, status: &PacemakerStatus, cluster: &Cluster) -> bool {
    if part.has_address() {
        return cluster.configured_resource(&part.id).and_then(|own| own.parameter("ip")) == Some(hop.host.as_str());
    }
    let as_own_host = |name: &Text| OwnHost::new(name, Vec::new()).loss_with_guest(part, status).is_some();
    as_own_host(&hop.name) || as_own_host(&hop.host)
}
