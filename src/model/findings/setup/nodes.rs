//! What a node needs to take over, and to join again after it was fenced.

use std::collections::BTreeMap;

use super::super::{critical, hosts, warning};
use crate::model::{Fix, KernelMismatch, NodeName, Problem, Rule, Text, argv};

pub(crate) struct NodeSetup {
    pub(crate) name: NodeName,
    pub(crate) has_drbd: bool,
    pub(crate) faults: Vec<NodeFault>,
    /// A node with another corosync.conf or authkey.
    pub(crate) differs_from: Option<NodeName>,
    pub(crate) kernel_mismatch: Option<KernelMismatch>,
    pub(crate) shares_fence_address_with: Vec<NodeName>,
    pub(crate) missing_fence_agents: Vec<Text>,
    /// The systemd units that Pacemaker may start on this node.
    pub(crate) service_units: BTreeMap<Text, BootState>,
}

/// A state that a node is known to be in.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum NodeFault {
    Offline,
    FencingFailed,
    /// Corosync runs without SBD.
    NoSbd,
    NoQdeviceVote,
    DrbdAtBoot,
    NoPacemakerAtBoot,
}

/// Whether systemd starts a unit by itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum BootState {
    Enabled,
    Disabled,
    Missing,
}

impl NodeSetup {
    pub(super) fn has(&self, fault: NodeFault) -> bool {
        self.faults.contains(&fault)
    }
}

pub(super) fn check(node: &NodeSetup) -> Vec<Problem> {
    let name = &node.name;
    let mut problems: Vec<_> = node.faults.iter().filter_map(|fault| of_fault(name, *fault)).collect();
    if let Some(other) = &node.differs_from {
        let title = format!("corosync.conf or authkey differs from that of {other}: the node may not join again");
        problems.push(warning(Rule::CorosyncConfDiffers, name, title).help("copy the right file to all nodes"));
    }
    problems.extend(node.kernel_mismatch.iter().map(|mismatch| hosts::kernel_mismatch(name, mismatch)));
    problems.extend(node.service_units.iter().filter_map(|(unit, state)| of_unit(name, unit, *state)));
    problems
}

fn of_fault(name: &NodeName, fault: NodeFault) -> Option<Problem> {
    Some(match fault {
        NodeFault::Offline => warning(Rule::NodeOffline, name, "not online in Pacemaker: it takes over nothing")
            .help(Fix::start_node(name, "corosync pacemaker")),
        NodeFault::NoQdeviceVote => {
            critical(Rule::QdeviceNoVote, name, "no vote from the qdevice: the loss of a node can cost the quorum")
                .help("systemctl enable --now corosync-qdevice; corosync-qdevice-tool -s")
        }
        NodeFault::DrbdAtBoot => hosts::drbd_service_enabled(name),
        NodeFault::NoPacemakerAtBoot => warning(
            Rule::PacemakerNotAtBoot,
            name,
            "Pacemaker does not start at boot: after a fencing the node stays out",
        )
        .help("systemctl enable corosync pacemaker"),
        // Whether these matter depends on the configuration of the fencing.
        NodeFault::FencingFailed | NodeFault::NoSbd => return None,
    })
}

fn of_unit(name: &NodeName, unit: &str, state: BootState) -> Option<Problem> {
    Some(match state {
        BootState::Disabled => return None,
        BootState::Enabled => warning(Rule::UnitEnabled, name, format!("{unit} starts at boot, outside Pacemaker"))
            .help(argv!["systemctl", "disable", unit]),
        BootState::Missing => {
            critical(Rule::UnitMissing, name, format!("{unit} does not exist: the service cannot start here"))
                .help("install its package, and disable the unit")
        }
    })
}
