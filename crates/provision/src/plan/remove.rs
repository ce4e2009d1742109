//! Nodes and volumes that leave the cluster. The file must name them: what is only missing there is never removed.
//!
//! An entry with `remove = true` also keeps its machine reachable.

use std::collections::BTreeSet;

use super::{Level, Planner, cib, destroy, identity, machines, resource_file, restart, service};
use crate::inventory::{CorosyncConf, MachineInventory, NodeRecord};
use crate::model::HANDLER_PREFIX;
use crate::{Job, Machine, MachineId};

/// Removes a node until the controller no longer lists it. `crm_node` of Pacemaker 2.0.5 to 2.1.6 can exit before its request is
/// read, on a busy machine four times in five; the node then returns to the CIB at the next election.
const FORGET: &str = r#"for _ in $(seq 100); do
crm_node --force --remove "$1" && nodes=$(crm_node --list) || exit
case $nodes in *" $1 "*) ;; *) exit 0 ;; esac
done; echo "crm_node --list still shows $1" >&2; exit 1"#;

/// Refuses changes of the node list that nobody asked for, or that would cost the quorum.
fn check_nodes(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    let old: BTreeSet<&str> = planner.inventory.corosync_files().flat_map(CorosyncConf::names).collect();
    for name in old.iter().filter(|name| spec.nodes.iter().chain(&spec.leaving).all(|node| node.name != **name)) {
        let fix = "add it again; to remove it from the cluster, with: remove = true";
        planner.check(Level::Refused, Some(name), "in the cluster, but not in the file", fix);
    }
    let is_changed = old.len() != spec.nodes.len() || old.iter().any(|name| spec.node(name).is_none());
    let votes = planner.machines.iter().filter(|machine| machine.quorate).count();
    let most = old.len().max(spec.nodes.len());
    if is_changed && votes > 0 && 2 * votes <= most {
        let what = format!("quorum would be lost while the node list changes: {votes} of {most} votes");
        planner.check(Level::Refused, None, what, "start all nodes; add one at a time, then remove one at a time");
    }
}

/// The report of a removed node, if it is still the machine that hatui set up for this cluster.
pub(super) fn own_machine<'a>(
    planner: &Planner<'a>,
    index: usize,
) -> Option<(&'a MachineInventory<'a>, &'a NodeRecord)> {
    let (spec, machine) = (planner.spec, planner.inventory.machine(MachineId::Leaving(index))?);
    let record =
        machine.record.as_ref().filter(|record| record.cluster == spec.name && record.node == spec.leaving[index].name);
    let record = record
        .filter(|record| record.id.as_deref().zip(identity::recorded_id(planner)).is_none_or(|(own, id)| own == id));
    Some((machine, record?))
}

/// Stops the cluster on the removed nodes. Their services move first.
pub(super) fn stop_nodes(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    check_nodes(planner);
    for (index, node) in spec.leaving.iter().enumerate() {
        let name = &node.name;
        let is_member = |machine: &Machine| machine.online.contains(name) || machine.unclean.contains(name);
        let is_member = planner.machines.iter().any(is_member);
        for volume in &spec.volumes {
            if !planner.inventory.resources(&volume.name).any(|file| file.disk(name).is_some()) {
                continue;
            }
            let is_current = |index: &&usize| planner.machines[**index].replica(&volume.name).is_current();
            let current = volume.nodes.iter().filter(is_current).count();
            let is_needed_for_quorum = current == 1 && is_member && resource_file::has_redundancy(planner, volume);
            if is_needed_for_quorum {
                let what = format!("{} needs two UpToDate copies, and would keep one", volume.name);
                planner.check(Level::Refused, Some(name), what, "wait until another copy is UpToDate: hatui status");
            } else if current == 0 {
                let what = format!("may have the newest copy of {}", volume.name);
                planner.check(Level::Refused, Some(name), what, "wait until another copy is UpToDate: hatui status");
            } else if planner.active_node(&volume.name).is_none() {
                let what = format!("{} down for about 30 s: it moves to another node", volume.name);
                planner.check(Level::Downtime, Some(name), what, "");
            }
        }
        if own_machine(planner, index).is_some() {
            destroy::stop(planner, &[MachineId::Leaving(index)]);
            if is_member {
                restart::require_managed(planner);
                cib::wait(planner, &format!("the resources of {name} run elsewhere"), 15);
            }
        } else if is_member {
            let fix = format!("repair its connection, or turn it off: stonith_admin --fence {name}");
            planner.check(Level::Refused, Some(name), "cannot be read, and may still run resources", fix);
        }
    }
}

/// Deletes a node in Pacemaker.
pub(super) fn forget(planner: &mut Planner<'_>, name: &str) {
    let job = Job::run("sh", &["-c", FORGET, "forget", name]);
    planner.step(planner.leader_place(), format!("remove {name} from Pacemaker"), job, 1);
    planner.barrier();
}

/// Deletes the removed nodes in Pacemaker, and what hatui made for them. Their data stays.
pub(super) fn forget_nodes(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    for (index, node) in spec.leaving.iter().enumerate() {
        let (name, steps) = (node.name.as_str(), planner.plan().steps.len());
        if planner.cib().all("node").iter().any(|node| node.get("uname") == name) {
            forget(planner, name);
        }
        if spec.machines.is_some() {
            machines::remove_node(planner, node, &[]);
        } else if let Some((machine, record)) = own_machine(planner, index) {
            destroy::clean(planner, MachineId::Leaving(index), machine, record, &[]);
        } else if planner.facts.machine(MachineId::Leaving(index)).is_none() {
            let what = "cannot be read: its keys for Corosync and fencing may still be there";
            planner.check(Level::Warning, Some(name), what, "apply again when it is back, or erase its system disk");
        }
        if planner.plan().steps.len() == steps {
            planner.check(Level::Note, Some(name), "removed: its lines in the cluster file can be deleted", "");
        }
    }
}

/// Stops and removes volumes with their services. Their data stays.
pub(super) fn volumes(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    let own = planner.inventory.nodes().flat_map(|node| &node.resources).filter(|file| file.is_own);
    for name in own.map(|file| &file.name).collect::<BTreeSet<_>>() {
        if !spec.removed.contains(name) && spec.volumes.iter().all(|volume| volume.name != *name) {
            let fix = "add it again; to remove it from the cluster, with: remove = true";
            planner.check(Level::Refused, None, format!("volume {name} is in the cluster, but not in the file"), fix);
        }
    }
    for name in &spec.removed {
        let steps = planner.plan().steps.len();
        let change = cib::CibDiff::of(planner, &service::cib_part_name(name), cib::part([]));
        if planner.manages(name) {
            restart::require_managed(planner);
            if !change.is_recorded(planner) {
                let fix = "without `remove = true`: hatui provision apply; then remove it";
                planner.check(Level::Refused, None, format!("no record that hatui configured {name}"), fix);
            }
            let what = format!("{name} and its service are stopped and removed; the data stays on the disks");
            planner.check(Level::Downtime, None, what, "");
            let id = format!("{name}-clone");
            let job = Job::run(
                "crm_resource",
                &["--resource", &id, "--meta", "--set-parameter", "target-role", "--parameter-value", "Stopped"],
            );
            planner.step(planner.leader_place(), format!("stop {id}"), job, 1);
            cib::wait(planner, &format!("{name} has stopped"), 20);
            // DRBD's handler may have added its fence constraint during the stop.
            let job = cib::delete("rsc_location", &format!("{HANDLER_PREFIX}{name}-{id}"));
            planner.step(planner.leader_place(), format!("delete the fence constraint of {name}"), job, 1);
        }
        change.delete(planner, false);
        planner.barrier();
        for index in spec.node_indexes() {
            if planner.inventory.resource(index, name).is_some_and(|file| file.is_own) {
                planner.step(MachineId::Node(index), format!("stop {name}"), Job::run("drbdadm", &["down", name]), 1);
            }
            planner.remove(index, &[&resource_file::path(name), change.path()]);
            service::files::remove_others(planner, name, index, &[]);
        }
        if planner.plan().steps.len() == steps {
            planner.check(
                Level::Note,
                None,
                format!("{name} is removed: its lines in the cluster file can be deleted"),
                "",
            );
        }
    }
}
