//! What a frame asserts about the present, and when that is true. Nodes are given by their index in the scenario.

use std::time::Duration;

use hatui_sim::CopyTruth;

use super::truth::{LATE, Moment, STATUS_TOOL, Truth, VOTES_TOOL};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Assertion {
    Role {
        node: usize,
        is_primary: bool,
    },
    Disk {
        node: usize,
        state: String,
    },
    Connection {
        node: usize,
        peer: usize,
        is_connected: bool,
    },
    /// A node is connected to a peer that has lost it.
    OneSided {
        node: usize,
        peer: usize,
    },
    Resync,
    TwoPrimaries,
    /// Two copies are not connected.
    CopiesApart,
    NoGoodCopy,
    /// A failover would lose writes, or may have.
    WritesAtRisk,
    Split,
    NoQuorum,
    /// Its Corosync is not reached by another node's.
    Unreachable(usize),
    MustBeFenced(usize),
    Fenced(usize),
    /// A primitive on a node has one of these roles.
    Works {
        node: usize,
        roles: &'static [&'static str],
    },
    Hosts {
        node: usize,
        service: String,
    },
}

fn running_copies(moment: &Moment) -> impl Iterator<Item = &CopyTruth> {
    moment.copies.iter().filter(|copy| copy.is_up && moment.runs(copy.node))
}

fn lacks_peer(copy: &CopyTruth, moment: &Moment) -> bool {
    copy.sees.len() + 1 < moment.copies.len()
}

/// Whether a node is gone, and a peer has yet to notice. That peer still reports its last state.
fn is_remembered(node: usize, moment: &Moment) -> bool {
    moment.copy(node).is_none() && running_copies(moment).any(|peer| peer.sees.contains(&node))
}

impl Assertion {
    fn holds(&self, moment: &Moment) -> bool {
        match self {
            Self::Role { node, is_primary } => {
                is_remembered(*node, moment) || moment.copy(*node).is_some_and(|copy| copy.is_primary == *is_primary)
            }
            // DRBD goes on to report a peer as Outdated that it has seen so, or has fenced.
            Self::Disk { node, state } => {
                let is_absent = running_copies(moment).any(|peer| peer.node != *node && !peer.sees.contains(node));
                is_remembered(*node, moment)
                    || (is_absent && state == "Outdated")
                    || moment.copy(*node).is_some_and(|copy| copy.disk == state)
            }
            Self::Connection { node, peer, is_connected } => {
                moment.copy(*node).is_some_and(|copy| copy.sees.contains(peer) == *is_connected)
            }
            Self::OneSided { node, peer } => {
                running_copies(moment).any(|copy| copy.node == *node && copy.sees.contains(peer))
                    && moment.copy(*peer).is_some_and(|copy| !copy.sees.contains(node))
            }
            Self::Resync => moment.copies.iter().any(|copy| copy.is_resyncing || is_remembered(copy.node, moment)),
            Self::TwoPrimaries => running_copies(moment).filter(|copy| copy.is_primary).count() > 1,
            Self::CopiesApart => running_copies(moment).any(|copy| lacks_peer(copy, moment)),
            Self::NoGoodCopy => {
                running_copies(moment).all(|copy| copy.disk != "UpToDate" || moment.hung_logins.contains(&copy.node))
            }
            Self::WritesAtRisk => {
                moment.copies.iter().any(|copy| copy.is_ahead || copy.disk != "UpToDate")
                    || running_copies(moment).any(|copy| copy.is_primary && lacks_peer(copy, moment))
            }
            Self::Split => moment.rings.len() > 1,
            Self::NoQuorum => moment.rings.is_empty() || moment.rings.iter().any(|ring| !ring.has_quorum),
            Self::Unreachable(node) => {
                !moment.runs(*node)
                    || !moment.nodes[*node].runs_corosync
                    || moment.is_split
                    || moment.rings.iter().any(|ring| !ring.members.contains(node))
            }
            Self::MustBeFenced(node) => moment.rings.iter().any(|ring| ring.unclean.contains(node)),
            Self::Fenced(node) => moment.fenced.contains(node) || !moment.nodes[*node].is_powered,
            Self::Works { node, roles } => {
                moment.roles.iter().any(|own| own.node == *node && roles.contains(&own.role))
            }
            Self::Hosts { node, service } => {
                let name = format!("ha-node-{}", node + 1);
                moment.rings.iter().filter_map(|ring| ring.services.get(service)).any(|own| own.places.contains(&name))
            }
        }
    }

    /// How late it may be.
    pub(super) fn allowed_delay(&self, truth: &Truth) -> Duration {
        match self {
            Self::MustBeFenced(_) | Self::Works { .. } | Self::Hosts { .. } => truth.allowed_delay(STATUS_TOOL),
            Self::Split | Self::NoQuorum => truth.allowed_delay(VOTES_TOOL),
            _ => LATE,
        }
    }

    /// Whether all its facts have held at one of these moments.
    pub(super) fn has_held(&self, moments: &[Moment]) -> bool {
        // While both nodes run, the report of one is always a moment ahead.
        if let Self::OneSided { node, .. } = self
            && moments.last().is_some_and(|moment| moment.runs(*node))
        {
            return true;
        }
        moments.iter().rev().any(|moment| self.holds(moment))
    }
}
