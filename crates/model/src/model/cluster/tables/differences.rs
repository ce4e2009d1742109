//! Where the tables of the nodes contradict a cluster status.

use core::net::IpAddr;
use std::path::Path;

use super::{NodeTables, PortListener, programs_of};
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::chain::Holding;
use crate::model::tools::chain::agents::HeldThing;
use crate::model::tools::known_agents::AgentJob;
use crate::model::tools::pacemaker::member::NodeState;
use crate::model::tools::pacemaker::resource::{Item, Primitive, Role};
use crate::model::tools::pacemaker::status::PacemakerStatus;
use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::Stamp;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TableDifference {
    /// A primitive.
    pub resource: ResourceId,
    pub node: NodeName,
    pub kind: DifferenceKind,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DifferenceKind {
    /// The node has it, and the cluster does not run it there.
    Stray {
        thing: HeldThing,
        also_on: Option<NodeName>,
    },
    /// The cluster runs it there, and the node does not have it.
    Missing(HeldThing),
    /// The server listens only on other addresses than that of its service.
    OtherAddress {
        listener: PortListener,
        address: IpAddr,
    },
    Blocked {
        port: u16,
        rule: Text,
    },
    /// The server's node has no service address, and this one has no server.
    Apart {
        address: ResourceId,
        on: NodeName,
    },
}

/// A primitive on a node.
#[derive(Clone, Copy)]
struct RunningPart<'a> {
    service: &'a Item,
    part: &'a Primitive,
    node: &'a NodeName,
    address: Option<IpAddr>,
}

struct TableComparison<'a> {
    cluster: &'a Cluster,
    status: &'a PacemakerStatus,
    holdings: &'a [Holding],
    running: Vec<RunningPart<'a>>,
    now: Stamp,
}

pub fn differences(status: &PacemakerStatus, cluster: &Cluster, now: Stamp) -> Vec<TableDifference> {
    let holdings = &cluster.readiness().inspection.chains.holdings;
    let mut running = Vec::new();
    for service in status.resources.iter().filter(|item| !matches!(item, Item::Bundle(_))) {
        for part in service.primitives().filter(|part| !part.is_fence_device()) {
            let claim = holdings.iter().find(|holding| holding.primitive == part.id).map(|holding| &holding.claim);
            let address = if let Some(HeldThing::Address(address)) = claim { Some(*address) } else { None };
            running.extend(part.on.iter().map(|node| RunningPart { service, part, node, address }));
        }
    }
    let comparison = TableComparison { cluster, status, holdings, running, now };
    let mut found = Vec::new();
    for (node, tables) in &cluster.tables().nodes {
        let new =
            |resource: &ResourceId, kind| TableDifference { resource: resource.clone(), node: node.clone(), kind };
        for holding in holdings {
            found.extend(comparison.of_holding(holding, node, tables).map(|kind| new(&holding.primitive, kind)));
        }
        for server in comparison.parts_on(node) {
            found.extend(comparison.of_server(server, tables).map(|kind| new(&server.part.id, kind)));
        }
    }
    found
}

impl Cluster {
    /// What ends a stray part that `other` has too.
    pub(crate) fn stray_fix(&self, stray: &TableDifference, other: &NodeName) -> Fix {
        let TableDifference { resource: id, node, .. } = stray;
        let state = self.state();
        let mut parts = state.status.iter().flat_map(|status| status.primitives());
        let is_serving = parts.any(|part| part.id == *id && part.on.contains(other) && part.managed != Some(false));
        let is_mounted_twice = self.tables().differences.iter().any(|one| {
            one.node == *node
                && matches!(one.kind, DifferenceKind::Stray { thing: HeldThing::MountPoint(_), also_on: Some(_) })
        });
        match state.node(node).map(|row| row.state) {
            _ if is_mounted_twice => Fix::check_double_mount(),
            Some(NodeState::Online | NodeState::Standby) if is_serving => {
                fix![
                    "stop it where it does not belong: ",
                    Fix::at_prompt(node, argv!["crm_resource", "--force-stop", "-r", id])
                ]
            }
            Some(NodeState::Offline | NodeState::OfflineStandby) if is_serving && !state.is_partitioned() => {
                Fix::advice(format!("stop all parts of the service on {node} by hand, or reboot that node"))
            }
            _ => Fix::advice("decide which node keeps the service, and stop it on the other one"),
        }
    }
}

impl<'a> TableComparison<'a> {
    fn parts_on(&self, node: &NodeName) -> impl Iterator<Item = RunningPart<'a>> {
        self.running.iter().copied().filter(move |own| own.node == node)
    }

    fn of_holding(&self, holding: &Holding, node: &NodeName, tables: &NodeTables) -> Option<DifferenceKind> {
        let Holding { primitive: id, claim: thing, .. } = holding;
        match (tables.has(thing)?, self.parts_on(node).find(|own| own.part.id == *id)) {
            (false, Some(own)) => self.must_show(thing, own).then(|| DifferenceKind::Missing(thing.clone())),
            (true, None) if self.is_stray(holding, node) => {
                let mut others = self.cluster.tables().nodes.iter().filter(|(other, _)| *other != node);
                let seen = others.find(|(_, tables)| tables.has(thing) == Some(true)).map(|(other, _)| other);
                Some(DifferenceKind::Stray { thing: thing.clone(), also_on: seen.cloned() })
            }
            _ => None,
        }
    }

    /// Whether the tables would have it. A failure has a finding already.
    fn must_show(&self, thing: &HeldThing, own: RunningPart<'_>) -> bool {
        match thing {
            _ if own.part.has_failed() || own.part.managed == Some(false) => false,
            // The class `service` can mean an init script.
            HeldThing::Unit(_) => own.part.agent.starts_with("systemd:"),
            // The links on a volume are not followed.
            HeldThing::MountPoint(folder) => !self.holdings.iter().any(|other| {
                matches!(&other.claim, HeldThing::MountPoint(outer) if outer != folder && Path::new(folder.as_str()).starts_with(outer.as_str()))
            }),
            _ => true,
        }
    }

    fn is_stray(&self, holding: &Holding, node: &NodeName) -> bool {
        let id = &holding.primitive;
        let inspection = &self.cluster.readiness().inspection;
        let mut single =
            self.status.resources.iter().filter(|item| matches!(item, Item::Primitive(_) | Item::Group(_)));
        let is_of_twin =
            inspection.chains.twins(holding).any(|twin| self.parts_on(node).any(|own| own.part.id == *twin));
        let is_of_node = match &holding.claim {
            HeldThing::Address(address) => inspection.hosts.addresses.contains_key(address),
            // A node that is not meant for a service can use the same unit or folder for something else.
            _ => self.cluster.locations_allow(id, node, self.now) == Some(false),
        };
        !is_of_twin && !is_of_node && single.any(|item| item.primitives().any(|part| part.id == *id))
    }

    fn of_server(&self, server: RunningPart<'_>, tables: &NodeTables) -> Option<DifferenceKind> {
        let first = tables.listeners_of(&server.part.agent).next()?;
        let is_complete =
            matches!(server.service, Item::Clone(_)) || server.service.primitives().all(|part| !part.on.is_empty());
        if server.part.role == Role::Unpromoted || !is_complete || self.has_other_application(server.node) {
            return None;
        }
        let addresses: Vec<IpAddr> = self.parts_on(server.node).filter_map(|own| own.address).collect();
        let Some(&address) = addresses.first() else { return self.apart(server) };
        if addresses.iter().any(|address| is_served(*address, tables)) {
            return None;
        }
        let mut listeners = tables.listeners_of(&server.part.agent);
        if let Some(own) = listeners.find(|own| addresses.iter().any(|address| own.listens_on(*address))) {
            return Some(DifferenceKind::Blocked { port: own.port, rule: own.blocked_by.clone()? });
        }
        let has_front = tables.listeners.iter().any(|other| other.may_serve() && other.listens_on(address));
        (!has_front).then(|| DifferenceKind::OtherAddress { listener: first.clone(), address })
    }

    fn apart(&self, server: RunningPart<'_>) -> Option<DifferenceKind> {
        let is_everywhere = matches!(server.service, Item::Clone(_)) && server.part.role != Role::Promoted;
        let lacks_address = self.status.primitives().any(|part| part.has_address() && part.on.is_empty());
        if is_everywhere || lacks_address {
            return None;
        }
        let alone = self.running.iter().find(|own| {
            let Some((address, tables)) = own.address.zip(self.cluster.tables().nodes.get(own.node)) else {
                return false;
            };
            // A gateway has an address in each of its networks.
            let is_only = self.parts_on(own.node).filter(|other| other.address.is_some()).count() == 1;
            let are_named = !tables.listeners.iter().all(|listener| listener.program.is_empty());
            is_only && are_named && !is_served(address, tables) && !self.has_other_application(own.node)
        })?;
        Some(DifferenceKind::Apart { address: alone.part.id.clone(), on: alone.node.clone() })
    }

    /// Whether the cluster runs something there that may be what clients use, or that may bring them to the node.
    fn has_other_application(&self, node: &NodeName) -> bool {
        self.parts_on(node).any(|RunningPart { part, address, .. }| {
            use AgentJob::{Drbd, Helper, Link, Measure, Mount, StateFile, VolumeGroup};
            let is_plain = matches!(part.job(), Some(Drbd | Mount | VolumeGroup | Link | Helper | Measure | StateFile));
            !is_plain && address.is_none() && programs_of(&part.agent).is_empty()
        })
    }
}

fn is_served(address: IpAddr, tables: &NodeTables) -> bool {
    tables
        .listeners
        .iter()
        .any(|own| own.may_serve() && own.listens_on(address) && (own.blocked_by.is_none() || address.is_ipv6()))
}
