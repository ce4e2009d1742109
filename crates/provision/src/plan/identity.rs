//! Whether the machines of a file are one cluster, and that of this file. A name does not show it: many clusters have the default one.
//!
//! A cluster is known by its id, a virtual machine also by its address, a disk by its chain of files
//! (`machines/layers.rs`). A cluster of 0.1.0 is known by its addresses and keys until a step gives it an id.

use super::{Level, Planner, machines};
use crate::inventory::MachineInventory;

/// The ids of the cluster that its nodes and their virtual machines have recorded, each with the name of the node.
fn recorded_ids<'a>(planner: &Planner<'a>) -> Vec<(&'a str, &'a str)> {
    let (spec, facts, inventory) = (planner.spec, planner.facts, planner.inventory);
    let mut ids = Vec::new();
    for (index, node) in spec.nodes.iter().enumerate() {
        let record =
            inventory.node(index).and_then(|node| node.record.as_ref()).filter(|record| record.cluster == spec.name);
        let recorded = [record.and_then(|record| record.id.as_deref()), machines::cluster_id(spec, facts, node)];
        ids.extend(recorded.into_iter().flatten().map(|id| (node.name.as_str(), id)));
    }
    ids
}

/// The id of the cluster; `None`: it is new, or from release 0.1.0.
pub(super) fn recorded_id<'a>(planner: &Planner<'a>) -> Option<&'a str> {
    recorded_ids(planner).first().map(|(_, id)| *id)
}

/// The id that the cluster has or gets.
pub(super) fn id(planner: &Planner<'_>) -> String {
    // It goes into XML, and a machine can report anything.
    let plain = |id: &str| id.chars().filter(char::is_ascii_alphanumeric).collect();
    recorded_id(planner).map_or_else(|| planner.facts.fresh.cluster_id(), plain)
}

/// Refuses machines of different clusters, and those of another file. Returns whether there are none.
pub(super) fn check(planner: &mut Planner<'_>) -> bool {
    let (spec, before) = (planner.spec, planner.plan().checks.len());
    let ids = recorded_ids(planner);
    let by_id = ids.iter().find(|(_, id)| *id != ids[0].1).map(|(node, _)| (ids[0].0, *node));
    let nodes: Vec<_> = planner.inventory.nodes().collect();
    let stranger = nodes.iter().find(|node| are_strangers(nodes[0], node));
    let by_files = stranger.map(|node| (nodes[0].report.name.as_str(), node.report.name.as_str()));
    if let Some((one, other)) = by_id.or(by_files) {
        let what = if one == other {
            format!("{one} has the system disk of another cluster named {}", spec.name)
        } else {
            format!("{one} and {other} belong to different clusters named {}", spec.name)
        };
        planner.check(
            Level::Refused,
            None,
            what,
            "check the addresses in the cluster file, and whether an old snapshot was restored",
        );
    }
    for (index, node) in spec.nodes.iter().enumerate() {
        let Some(found) = planner.inventory.node(index).filter(|found| found.report.name != node.name) else {
            continue;
        };
        if found.record.as_ref().is_some_and(|record| record.node == found.report.name) {
            let what = format!("{} is the address of the node {}", node.address, found.report.name);
            planner.refuse(index, what, "correct `name` or `address` in the cluster file: a node cannot be renamed");
        }
    }
    machines::check_addresses(planner);
    planner.plan().checks.len() == before
}

/// Whether two nodes are from different clusters, by what release 0.1.0 recorded: each has a service, but they share neither the
/// key nor the node list of Corosync.
fn are_strangers(one: &MachineInventory<'_>, other: &MachineInventory<'_>) -> bool {
    let key = |node: &MachineInventory<'_>| node.report.files.get("/etc/corosync/authkey").map(|file| file.sum.clone());
    let lists = one.corosync.as_ref().zip(other.corosync.as_ref());
    one.cib.has_services()
        && other.cib.has_services()
        && key(one) != key(other)
        && lists.is_some_and(|(one, other)| one.nodes != other.nodes)
}
