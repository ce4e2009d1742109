//! The connections of Corosync and DRBD that are down although both ends run.

use core::net::IpAddr;

use super::NodeTables;
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::corosync::LinkState;
use crate::model::tools::drbd::replication::ConnectionState;
use crate::model::values::ids::{DrbdName, NodeName};
use crate::model::values::text::Text;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PathUse {
    Link(u32),
    Drbd(DrbdName),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PathEnd {
    pub address: IpAddr,
    /// `None`: unknown.
    pub(crate) port: Option<u16>,
    /// The rule of the node's firewall that drops what arrives there.
    pub(crate) blocked_by: Option<Text>,
}

pub struct BrokenPath<'a> {
    pub(crate) purpose: PathUse,
    pub sides: [PathSide<'a>; 2],
}

pub struct PathSide<'a> {
    pub(crate) node: &'a NodeName,
    pub(crate) tables: &'a NodeTables,
    pub end: &'a PathEnd,
}

impl PathUse {
    /// `Corosync's UDP port 5405`.
    pub(crate) fn port_name(&self, end: &PathEnd) -> String {
        let name = if matches!(self, Self::Link(_)) { "Corosync's UDP port" } else { "DRBD's TCP port" };
        end.port.map_or_else(|| name.to_owned(), |port| format!("{name} {port}"))
    }
}

impl BrokenPath<'_> {
    /// `None`: unknown.
    pub(crate) fn passes_ping(&self) -> Option<bool> {
        let [one, other] = &self.sides;
        one.tables.pings.get(&other.end.address).max(other.tables.pings.get(&one.end.address)).copied()
    }
}

impl Cluster {
    pub fn broken_paths(&self) -> Vec<BrokenPath<'_>> {
        let mut paths = Vec::new();
        for link in &self.state().links {
            let reports = [&link.a_report, &link.b_report];
            if !reports.contains(&&None) && reports.contains(&&Some(LinkState::Disconnected)) {
                paths.extend(self.path(PathUse::Link(link.number), [&link.a, &link.b]));
            }
        }
        for replica in &self.state().replicas {
            for tie in &replica.ties {
                if tie.a_report == Some(ConnectionState::Connecting) && tie.b_report == tie.a_report {
                    paths.extend(self.path(PathUse::Drbd(replica.name.clone()), [&tie.a, &tie.b]));
                }
            }
        }
        paths
    }

    fn path<'a>(&'a self, purpose: PathUse, nodes: [&'a NodeName; 2]) -> Option<BrokenPath<'a>> {
        let [one, other] = nodes.map(|node| {
            let tables = self.tables().nodes.get(node)?;
            Some(PathSide { node, tables, end: tables.ends.get(&purpose)? })
        });
        Some(BrokenPath { sides: [one?, other?], purpose })
    }
}
