//! A cluster that runs by `cluster survive`. Only `cluster start` ends that state, and lets a node with a past return.
//!
//! Until then provisioning keeps all that the survivors depend on, and starts only machines without a CIB and without data.

use super::{Level, Planner, Task, corosync_conf, machines};
use crate::inventory::COROSYNC_CONF;
use crate::model::tools::outage::survival::{CopyAge, SUSPENDED_MARK};
use crate::model::{DrbdName, NodeName};

/// The fix that starts a stopped cluster or a node, and ends what `cluster survive` has set.
pub(super) const START: &str = "hatui cluster start";

/// Names the state, and the disks that may have writes which the survivors lack.
pub(super) fn report(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    let Some(survival) = planner.inventory.survival() else { return };
    // The test would power off the only nodes on which the services may run.
    let level = if planner.request.task == Task::Test { Level::Refused } else { Level::Warning };
    let what = format!("{}: what `cluster survive` has set stays in force", survival.summary());
    planner.check(level, None, what, format!("when all nodes are repaired or replaced: {START}"));
    for index in spec.node_indexes() {
        for volume in spec.volumes_on(index) {
            let was_current = survival.copies.get(&DrbdName::new(&volume.name)) == Some(&CopyAge::Current);
            if is_given_up(planner, index) && !was_current {
                let what = format!("its old disk may have the only copy of newer writes to {}", volume.name);
                planner.check(Level::Warning, Some(&spec.nodes[index].name), what, "keep that disk");
            }
        }
    }
}

/// Refuses what would endanger the survivors. Returns whether there is nothing of that kind.
pub(super) fn check(planner: &mut Planner<'_>) -> bool {
    let spec = planner.spec;
    let absent: Vec<_> = spec.node_indexes().filter(|index| !has_joined(planner, *index)).collect();
    if planner.inventory.survival().is_none() || absent.is_empty() {
        return true;
    }
    let checks_before = planner.plan().checks.len();
    for index in absent {
        check_absent(planner, index);
    }
    let wanted = corosync_conf::text(planner);
    for index in spec.node_indexes() {
        let machine = &planner.machines[index];
        if machine.has_added_votes {
            let what = "has an added vote: with another node, both sides of a split could have quorum";
            let fix = format!("hatui cluster stop; then: hatui cluster survive {}", machine.name);
            planner.refuse(index, what, fix);
        } else if has_joined(planner, index) && machine.text(COROSYNC_CONF) != Some(&wanted) {
            let what = "a change of corosync.conf would reset the votes that give the survivors quorum";
            planner.refuse(index, what, "make this change when all nodes are repaired or replaced");
        }
    }
    planner.plan().checks.len() == checks_before
}

/// An old CIB can outrank that of the cluster, and an old copy can have writes of its own. `cluster start` checks both.
fn check_absent(planner: &mut Planner<'_>, node_index: usize) {
    let node = &planner.spec.nodes[node_index];
    match planner.inventory.node(node_index) {
        Some(found) => {
            let has_data = found.report.drbd.replicas.values().any(|copy| copy.format != 0 && !copy.is_new);
            if has_data || found.cib.has_resources() {
                let what = "not in the cluster: after `cluster survive`, its CIB and copies must be checked first";
                planner.refuse(node_index, what, START);
            }
        }
        None if machines::is_new_machine(planner.spec, planner.facts, node) => {}
        None => {
            let fix = format!(
                "if it is repaired: power it on, then: {START}; if it is dead: hatui provision apply --replace {}",
                node.name
            );
            planner.refuse(node_index, "off: after `cluster survive`, provisioning does not start it", fix);
        }
    }
}

fn has_joined(planner: &Planner<'_>, node_index: usize) -> bool {
    planner.inventory.is_online(&planner.spec.nodes[node_index].name)
}

/// Whether there are survivors, and this node is not among them.
pub(super) fn was_dead(planner: &Planner<'_>, node_index: usize) -> bool {
    let name = NodeName::new(&planner.spec.nodes[node_index].name);
    planner.inventory.survival().is_some_and(|survival| !survival.nodes.contains(&name))
}

/// Whether the survivors still run without this node.
pub(super) fn is_given_up(planner: &Planner<'_>, node_index: usize) -> bool {
    was_dead(planner, node_index) && !has_joined(planner, node_index)
}

/// Whether the disks of a replaced node stay. Even a copy that counted as current lacks the writes to one that was forced unseen.
pub(super) fn keeps_old_disks(planner: &Planner<'_>) -> bool {
    planner.inventory.survival().is_some()
}

/// Whether DRBD's quorum is off in this resource file for a survivor. With release 0.2.0, the operator did that by hand.
pub(super) fn suspends_quorum(planner: &Planner<'_>, node_index: usize, volume: &str) -> bool {
    let text = planner.machines[node_index].text(&super::resource_file::path(volume)).unwrap_or_default();
    let is_off = planner.inventory.resource(node_index, volume).and_then(|file| file.option("quorum")) == Some("off");
    text.contains(SUSPENDED_MARK) || (is_off && planner.inventory.survival().is_some())
}

/// Whether a survivor runs Corosync without its qdevice, whose vote `cluster survive` has set to 0.
pub(super) fn suspends_qdevice(planner: &Planner<'_>, node_index: usize) -> bool {
    let machine = &planner.machines[node_index];
    planner.inventory.survival().is_some_and(|survival| survival.nodes.contains(&NodeName::new(&machine.name)))
        && !machine.members.is_empty()
        && !machine.unit("corosync-qdevice").active
}
