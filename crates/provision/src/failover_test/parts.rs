//! The parts of the failover test, their tests, and the target node of each test.

use super::steps;
use crate::model::states;
use crate::spec::{Spec, Volume};

states! {
    /// A part of the failover test, in this order.
    TestPart {
        /// The service is moved to the other node.
        Move = "move",
        /// Each node without the service is fenced.
        FenceSecondary = "fence-secondary",
        /// The Primary is fenced.
        FencePrimary = "fence-primary",
        /// The power of each node is cut, that of the Primary last.
        Power = "power",
        /// With two links, the Primary loses the card for its clients. Then all links between the nodes are cut.
        Links = "links",
    }
}

impl TestPart {
    /// Its tests with the volume that has this index. Those that are about the nodes run only with the first.
    pub(super) fn tests(self, spec: &Spec, volume: usize) -> Vec<TestCase> {
        let others = (0..spec.nodes.len() - 1).map(TargetRole::Other);
        match self {
            // A server can fail on a node that it has just left.
            Self::Move if spec.volumes.get(volume).is_some_and(|own| own.service.kind.is_some()) => {
                vec![TestCase::Move; 2]
            }
            Self::Move => vec![TestCase::Move],
            Self::FencePrimary => vec![TestCase::Fence(TargetRole::Primary)],
            Self::Links if volume > 0 => vec![TestCase::Card],
            _ if volume > 0 => Vec::new(),
            Self::FenceSecondary => others.map(TestCase::Fence).collect(),
            Self::Power => others.chain([TargetRole::Primary]).map(TestCase::Power).collect(),
            Self::Links => vec![TestCase::Card, TestCase::Links],
        }
    }

    /// The effect of this part on the service, shown before the confirmation.
    pub fn outage(self) -> String {
        match self {
            Self::Move => "move the service to the other node: down for some seconds".to_owned(),
            Self::FenceSecondary => "fence each node without the service: writes pause for some seconds".to_owned(),
            Self::FencePrimary => "fence the Primary: down until the other node takes over".to_owned(),
            Self::Power => {
                "cut the power of each node in turn: down for longer, because the loss must be noticed first".to_owned()
            }
            Self::Links => format!("cut the links between the nodes for {} s: one node is fenced", steps::CUT_SECONDS),
        }
    }
}

/// The role of the volume on the node that is tested.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TargetRole {
    /// One of the other nodes; those with a copy come first.
    Other(usize),
    Primary,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TestCase {
    Move,
    Fence(TargetRole),
    Power(TargetRole),
    /// The Primary loses the network card for its clients.
    Card,
    Links,
}

impl TestCase {
    /// Whether the service must run on the other node afterwards.
    pub(super) fn moves(self) -> bool {
        matches!(self, Self::Move | Self::Card | Self::Fence(TargetRole::Primary) | Self::Power(TargetRole::Primary))
    }

    /// Whether a node loses its power or is fenced.
    pub(super) fn restarts(self) -> bool {
        !matches!(self, Self::Move | Self::Card)
    }

    /// The target node of the test, if the service runs on `active`.
    pub(super) fn target(self, spec: &Spec, volume: &Volume, active: usize) -> usize {
        let nth = match self {
            Self::Fence(TargetRole::Primary) | Self::Power(TargetRole::Primary) | Self::Card => return active,
            Self::Fence(TargetRole::Other(nth)) | Self::Power(TargetRole::Other(nth)) => nth,
            _ => 0,
        };
        let nodes =
            volume.nodes.iter().copied().chain(spec.node_indexes().filter(|index| !volume.nodes.contains(index)));
        nodes.filter(|index| *index != active).nth(nth).unwrap_or(active)
    }

    pub(super) fn description(self, spec: &Spec, volume: &Volume, node_index: usize) -> String {
        let other = if volume.nodes.contains(&node_index) { "Secondary" } else { "no copy" };
        let (target, role) = (&spec.nodes[node_index].name, if self.moves() { "Primary" } else { other });
        let suffix = if spec.volumes.len() > 1 { format!(" of {}", volume.name) } else { String::new() };
        match self {
            Self::Move => format!("move the service{suffix} to {target}"),
            Self::Fence(_) => format!("fence {target} ({role}{suffix})"),
            Self::Power(_) => format!("cut the power of {target} ({role}{suffix})"),
            Self::Card => format!("cut the service network of {target} ({role}{suffix})"),
            Self::Links => format!("cut the links of {target}"),
        }
    }
}
