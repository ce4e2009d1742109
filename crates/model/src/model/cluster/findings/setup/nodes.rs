//! What a node needs to take over, and to join again after it was fenced.

use std::collections::BTreeMap;

use super::super::{hosts, info, quorum, warning};
use crate::model::cluster::findings::finding::Finding;
use crate::model::cluster::findings::rules::Rule;
use crate::model::cluster::findings::topic::Topic;
use crate::model::reports::observation::KernelMismatch;
use crate::model::tools::fencing::evidence::DeviceTarget;
use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;

pub struct NodeSetup {
    pub name: NodeName,
    pub has_drbd: bool,
    pub faults: Vec<NodeFault>,
    pub differs_from: Option<CorosyncDifference>,
    pub kernel_mismatch: Option<KernelMismatch>,
    pub shares_fence_address_with: Vec<NodeName>,
    pub wrong_plug: Option<WrongPlug>,
    /// Those that can cut its power.
    pub devices: Vec<DeviceTarget>,
    pub missing_fence_agents: Vec<Text>,
    /// The systemd units that Pacemaker may start on this node.
    pub service_units: BTreeMap<Text, BootState>,
}

/// A fence device that would switch another node.
#[derive(Clone)]
pub struct WrongPlug {
    pub(crate) device: ResourceId,
    /// Its plug or its address.
    pub(crate) value: Text,
    pub(crate) other: NodeName,
}

/// A node with another corosync.conf or authkey.
pub struct CorosyncDifference {
    pub node: NodeName,
    /// The file, with the keys that differ.
    pub part: Text,
}

/// A state that a node is known to be in.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NodeFault {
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
pub enum BootState {
    Enabled,
    Disabled,
    Missing,
}

impl NodeSetup {
    /// A node without a known fault.
    pub(crate) fn named(name: NodeName) -> Self {
        Self {
            name,
            has_drbd: false,
            faults: Vec::new(),
            differs_from: None,
            kernel_mismatch: None,
            shares_fence_address_with: Vec::new(),
            wrong_plug: None,
            devices: Vec::new(),
            missing_fence_agents: Vec::new(),
            service_units: BTreeMap::new(),
        }
    }

    pub(super) fn has(&self, fault: NodeFault) -> bool {
        self.faults.contains(&fault)
    }
}

pub(super) fn check(node: &NodeSetup) -> Vec<Finding> {
    let name = &node.name;
    let mut problems: Vec<_> = node.faults.iter().filter_map(|fault| of_fault(name, *fault)).collect();
    if let Some(CorosyncDifference { node: other, part }) = &node.differs_from {
        let problem = warning(Rule::CorosyncConfDiffers, name, format!("{part} differs from that of {other}"))
            .meaning("The nodes may not find each other, at the latest after a restart of Corosync")
            .help(Fix::advice(quorum::COPY_COROSYNC_FILES));
        problems.push(problem);
    }
    problems.extend(node.kernel_mismatch.iter().map(|mismatch| hosts::kernel_mismatch(name, mismatch)));
    problems.extend(node.service_units.iter().filter_map(|(unit, state)| of_unit(name, unit, *state)));
    problems
}

fn of_fault(name: &NodeName, fault: NodeFault) -> Option<Finding> {
    Some(match fault {
        NodeFault::Offline => warning(Rule::NodeOffline, name, "not online in Pacemaker: it takes over nothing")
            .help(Fix::start_node(name, "corosync pacemaker")),
        NodeFault::NoQdeviceVote => quorum::without_qdevice_vote(name.into()),
        NodeFault::DrbdAtBoot => hosts::drbd_service_enabled(name),
        NodeFault::NoPacemakerAtBoot => not_at_boot(name.into(), name),
        // Whether these matter depends on the configuration of the fencing.
        NodeFault::FencingFailed | NodeFault::NoSbd => return None,
    })
}

/// Only information: many operators choose that, so that they can examine a fenced node first.
fn not_at_boot(subject: Topic, place: &str) -> Finding {
    info(Rule::PacemakerNotAtBoot, subject, "Pacemaker does not start at boot: after a fencing the node stays out")
        .help(Fix::advice(format!("on {place}: systemctl enable corosync pacemaker")))
}

/// Leaves one finding if Pacemaker starts at boot on no node.
pub(super) fn merge_boot_policy(problems: &mut Vec<Finding>, nodes: &[NodeSetup]) {
    if nodes.len() > 1 && nodes.iter().all(|node| node.has(NodeFault::NoPacemakerAtBoot)) {
        problems.retain(|problem| problem.rule != Rule::PacemakerNotAtBoot);
        problems.push(not_at_boot(Topic::Cluster, "each node"));
    }
}

fn of_unit(name: &NodeName, unit: &str, state: BootState) -> Option<Finding> {
    Some(match state {
        BootState::Disabled => return None,
        BootState::Enabled => warning(Rule::UnitEnabled, name, format!("{unit} starts at boot, outside Pacemaker"))
            .help(fix![format!("on {name}: "), argv!["systemctl", "disable", unit]])
            .completable(),
        BootState::Missing => missing_unit(name, unit),
    })
}

pub(crate) fn missing_unit(name: &NodeName, unit: &str) -> Finding {
    warning(Rule::UnitMissing, name, format!("{name}: {unit} does not exist: the service cannot start here"))
        .help(Fix::advice(format!("on {name}: install its package, and disable the unit")))
}

/// An address that corosync.conf gives a node.
pub(crate) struct RingAddress {
    pub(crate) key: Text,
    pub(crate) address: core::net::IpAddr,
}

pub(crate) fn lacks_ring_addresses(name: &NodeName, missing: &[RingAddress]) -> Option<Finding> {
    let each: Vec<String> = missing.iter().map(|own| format!("address {}, its {}", own.address, own.key)).collect();
    let title = format!("{name} lacks {} in corosync.conf", each.join(", and "));
    let advice = format!(
        "give {name} that address again, or correct corosync.conf on all nodes. If the link stays down, put {name} in standby, and restart its stack"
    );
    let problem = warning(Rule::RingAddressMissing, name, title)
        .meaning("The other nodes send to an address that is on none of its cards");
    (!missing.is_empty()).then(|| problem.help(Fix::advice(advice)))
}
