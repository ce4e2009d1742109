//! What each node has right now, by its own tables: addresses, mounts, active units, listeners and the rules of its firewall.
//!
//! `differences` compares that with the cluster status, and `paths` tells why two nodes have no connection.

mod differences;
mod paths;
mod servers;

use core::fmt;
use core::net::{IpAddr, SocketAddr};
use std::collections::BTreeMap;

use crate::model::cluster::reducer::Cluster;
use crate::model::tools::chain::agents::HeldThing;
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;

pub use differences::{DifferenceKind, TableDifference, differences};
pub(crate) use paths::{BrokenPath, PathEnd, PathUse};
pub use servers::programs_of;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct NodeTables {
    /// Each with whether the node announces it to its network.
    pub addresses: BTreeMap<IpAddr, bool>,
    /// The mount points and units that were asked for, each with whether it is mounted or active.
    pub(crate) held: BTreeMap<HeldThing, bool>,
    pub(crate) listeners: Vec<PortListener>,
    /// The names in `corosync.conf`; `None`: it does not resolve.
    pub(crate) names: BTreeMap<Text, Option<IpAddr>>,
    /// Whether an address has answered.
    pub(crate) pings: BTreeMap<IpAddr, bool>,
    /// Where Corosync and DRBD receive on this node.
    pub(crate) ends: BTreeMap<PathUse, PathEnd>,
    /// The node of `corosync.conf` whose address this machine has.
    pub(crate) listed_as: Option<NodeName>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PortListener {
    /// `None`: all addresses.
    pub(crate) address: Option<IpAddr>,
    pub(crate) port: u16,
    /// Empty if the login may not see it.
    pub(crate) program: Text,
    /// The rule that drops each new connection over IPv4.
    pub(crate) blocked_by: Option<Text>,
}

#[derive(Debug, Clone, Default)]
pub struct ClusterTables {
    pub nodes: BTreeMap<NodeName, NodeTables>,
    /// Only those during whose reading the cluster stood still.
    pub differences: Vec<TableDifference>,
    pub is_compared: bool,
}

impl Cluster {
    /// What a node has of the services, for people; `None`: it was not read.
    pub fn things_on(&self, node: &NodeName) -> Option<Vec<String>> {
        let tables = self.tables().nodes.get(node)?;
        let claims = self.readiness().inspection.chains.holdings.iter().map(|holding| &holding.claim);
        let mut things: Vec<String> =
            claims.filter(|thing| tables.has(thing) == Some(true)).map(ToString::to_string).collect();
        for listener in tables.listeners.iter().filter(|listener| listener.is_of_server()) {
            let text = format!("{} on {listener}", listener.program);
            if !things.contains(&text) {
                things.push(text);
            }
        }
        Some(things)
    }
}

impl NodeTables {
    /// `None`: unknown.
    pub(crate) fn has(&self, thing: &HeldThing) -> Option<bool> {
        let HeldThing::Address(address) = thing else { return self.held.get(thing).copied() };
        match self.addresses.get(address) {
            Some(false) => None,
            found => Some(found.is_some()),
        }
    }

    pub(crate) fn listeners_of<'a>(&'a self, agent: &str) -> impl Iterator<Item = &'a PortListener> + use<'a> {
        let programs = programs_of(agent);
        self.listeners.iter().filter(move |listener| programs.contains(&listener.program.as_str()))
    }

    pub(crate) fn unresolved_name(&self) -> Option<&Text> {
        self.names.iter().find(|(_, address)| address.is_none()).map(|(name, _)| name)
    }
}

impl PortListener {
    fn listens_on(&self, address: IpAddr) -> bool {
        self.address.is_none_or(|own| own == address)
    }

    pub(crate) fn conflicts_with(&self, other: &Self) -> bool {
        self.port == other.port && other.address.is_none_or(|address| self.listens_on(address))
    }
}

impl fmt::Display for PortListener {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.address {
            Some(address) => SocketAddr::new(address, self.port).fmt(f),
            None => write!(f, "*:{}", self.port),
        }
    }
}
