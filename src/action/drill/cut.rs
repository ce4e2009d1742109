//! The traffic that a cut drops, as selectors of `ip xfrm policy`.

use core::net::IpAddr;

/// The packets to or from one port, between a node and a peer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct CutTraffic {
    pub(crate) own: IpAddr,
    pub(crate) peer: IpAddr,
    pub(crate) port: CutPort,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum CutPort {
    /// The port to which Corosync sends.
    Udp(u16),
    /// A port on which DRBD listens, at either end.
    Tcp(u16),
}

impl CutTraffic {
    /// The selectors for both directions, on the own node.
    pub(crate) fn selectors(self) -> Vec<String> {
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
