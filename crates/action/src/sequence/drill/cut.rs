//! The traffic that a cut drops, as selectors of `ip xfrm policy`.

use core::net::IpAddr;
use std::collections::BTreeSet;

use super::survey::DrillSurvey;
use crate::model::{NodeName, Text};
use crate::situation::Situation;

/// The packets to or from one port, between a node and a peer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct CutTraffic {
    pub own: IpAddr,
    pub peer: IpAddr,
    pub port: CutPort,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CutPort {
    /// The port to which Corosync sends.
    Udp(u16),
    /// A port on which DRBD listens, at either end.
    Tcp(u16),
}

impl CutTraffic {
    /// The selectors for both directions, on the own node.
    pub fn selectors(self) -> Vec<String> {
        let kinds = match self.port {
            CutPort::Udp(port) => vec![format!("udp dport {port}")],
            CutPort::Tcp(port) => vec![format!("tcp sport {port}"), format!("tcp dport {port}")],
        };
        let Self { own, peer, .. } = self;
        let both = |kind: &String| {
            [format!("src {own} dst {peer} proto {kind} dir out"), format!("src {peer} dst {own} proto {kind} dir in")]
        };
        kinds.iter().flat_map(both).collect()
    }
}

/// The traffic between the active node and the others on one link, by the ports on which Corosync listens.
pub(super) fn corosync_traffic(
    survey: &DrillSurvey,
    number: u32,
    situation: Situation<'_>,
) -> Result<BTreeSet<CutTraffic>, String> {
    let end = |node: &NodeName, address: &Option<Text>| {
        let address: Option<IpAddr> = address.as_ref().and_then(|address| address.parse().ok());
        let sockets = survey.machines.get(node).into_iter().flat_map(|machine| &machine.corosync_sockets);
        let on_link: Vec<_> = sockets.filter(|socket| Some(socket.ip()) == address).collect();
        let [socket] = on_link[..] else { return Err(format!("the UDP port of link {number} on {node} is unknown")) };
        Ok(*socket)
    };
    let mut traffic = BTreeSet::new();
    let links = situation.cluster.state().links.iter().filter(|link| link.number == number);
    for link in links.filter(|link| link.a == survey.active || link.b == survey.active) {
        let (a, b) = (end(&link.a, &link.addresses.0)?, end(&link.b, &link.addresses.1)?);
        let (own, peer) = if link.a == survey.active { (a.ip(), b.ip()) } else { (b.ip(), a.ip()) };
        traffic.extend([a, b].map(|socket| CutTraffic { own, peer, port: CutPort::Udp(socket.port()) }));
    }
    Ok(traffic)
}

/// The traffic of DRBD on the active node. `None`: a Primary would write on alone, and its fencing would lose those writes.
pub(super) fn replication_traffic(survey: &DrillSurvey, situation: Situation<'_>) -> Option<BTreeSet<CutTraffic>> {
    let mut traffic = BTreeSet::new();
    let paths = &survey.machines.get(&survey.active)?.replications;
    if paths.is_empty()
        && situation.cluster.state().replicas.iter().any(|own| own.copies_on(&survey.active).next().is_some())
    {
        return None;
    }
    for path in paths {
        let policies = &situation.replica(&path.resource)?.policies;
        let suspends = policies.values().all(|own| {
            own.fence_peer.is_some() && own.fencing.as_ref().is_some_and(|policy| policy == "resource-and-stonith")
        });
        if policies.is_empty() || !suspends {
            return None;
        }
        let (own, peer) = (path.own.ip(), path.peer.ip());
        traffic.extend([path.own, path.peer].map(|end| CutTraffic { own, peer, port: CutPort::Tcp(end.port()) }));
    }
    Some(traffic)
}
