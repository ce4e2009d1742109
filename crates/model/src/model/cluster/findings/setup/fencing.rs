//! Whether the configuration can fence each node.

use super::super::fencing::{UnfencedCluster, failed_earlier, failed_now};
use super::super::readiness::cannot_be_fenced;
use super::{ClusterSetup, NodeFault, NodeSetup, WrongPlug, critical, warning};
use crate::model::cluster::findings::finding::Finding;
use crate::model::cluster::findings::rules::Rule;
use crate::model::tools::chain::agents::sbd;
use crate::model::tools::fencing::fence_setup::{FenceDevice, FenceSetup};
use crate::model::tools::known_agents::{FenceSwitch, FenceTraits};
use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::NodeName;

pub(super) fn check(setup: &ClusterSetup<'_>) -> Vec<Finding> {
    let fencing = setup.fencing;
    let unfenced = UnfencedCluster { nodes: setup.nodes.len(), has_drbd: setup.nodes.iter().any(|node| node.has_drbd) };
    if !fencing.is_enabled {
        return vec![unfenced.disabled_by(setup.fencing_option, fencing.devices.len())];
    }
    if fencing.devices.is_empty() && !fencing.has_watchdog {
        return vec![unfenced.without_device()];
    }
    let mut problems = Vec::new();
    for node in &setup.nodes {
        problems.extend(methods(setup, &node.name));
        problems.extend(devices(fencing, node));
    }
    problems
}

fn methods(setup: &ClusterSetup<'_>, target: &NodeName) -> Vec<Finding> {
    let fencing = setup.fencing;
    let users: Vec<_> = setup.nodes.iter().map(|node| &node.name).filter(|user| *user != target).collect();
    if !fencing.relies_on_watchdog(target) && !users.iter().any(|user| fencing.can_fence(user, target)) {
        return vec![cannot_be_fenced(target, "cannot be fenced", &fencing.obstacle(target, &users))];
    }
    fencing.broken_levels(target).into_iter().map(|index| broken_level(target, index)).collect()
}

fn broken_level(target: &NodeName, index: u8) -> Finding {
    let level = format!("//fencing-level[@target='{target}'][@index='{index}']");
    let deletion =
        Fix::edit(argv!["stonith", "level", "remove", index, target], argv!["cibadmin", "--delete", "--xpath", level]);
    warning(Rule::FenceLevelBroken, target, format!("fencing level {index} names a device that cannot fence it"))
        .help(fix!["correct it; or, if it names this node and no pattern, delete it: ", deletion])
}

fn devices(fencing: &FenceSetup, node: &NodeSetup) -> Vec<Finding> {
    let name = &node.name;
    let mut problems: Vec<Finding> = node.devices.iter().flat_map(super::super::devices::problems).collect();
    if sbd::is_needed(fencing) && node.has(NodeFault::NoSbd) {
        let title = "SBD does not run: the node would count as fenced, and run on";
        problems.push(
            critical(Rule::SbdStopped, name, title)
                .help(Fix::advice(format!("on {name}: systemctl enable sbd; then reboot it"))),
        );
    }
    if let Some(WrongPlug { device, value, other }) = &node.wrong_plug {
        let what =
            if value.as_str() == other.as_str() { format!("the plug {other}") } else { format!("{other}'s {value}") };
        problems.push(
            critical(Rule::FenceWrongNode, name, format!("{device} has {what}: the wrong node is fenced"))
                .help(Fix::advice(format!("correct ip, plug or pcmk_host_map of {device}"))),
        );
    }
    // A device that Pacemaker asks for its nodes has one address for all of them.
    if fencing.devices.iter().all(|device| device.targets.is_some()) {
        for other in &node.shares_fence_address_with {
            let title =
                format!("its fence device has the plug or address of that of {other}: the wrong node is fenced");
            problems.push(
                critical(Rule::FenceAddressShared, name, title)
                    .help(Fix::advice("correct the parameters of one of them")),
            );
        }
    }
    if node.has(NodeFault::FencingFailed) {
        problems.push(if node.has(NodeFault::Offline) { failed_now(name, "") } else { failed_earlier(name, "") });
    }
    if node.has_drbd && fencing.fence_methods(name).iter().any(|(_, devices)| devices.iter().copied().all(cuts_disks)) {
        let title = "fencing only cuts off shared disks: the node could still write to its DRBD copy";
        problems.push(
            critical(Rule::FenceCutsDisksOnly, name, title)
                .help(Fix::advice("add a device that cuts the power to the same level")),
        );
    }
    for agent in &node.missing_fence_agents {
        let title = format!("{agent} is missing: this node cannot fence with it");
        problems.push(
            warning(Rule::FenceAgentMissing, name, title)
                .help(Fix::advice("install the same fence agents on all nodes")),
        );
    }
    problems
}

fn cuts_disks(device: &FenceDevice) -> bool {
    FenceTraits::of(&device.agent).switches == FenceSwitch::Disks
}
