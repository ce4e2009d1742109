//! A dead node on a new machine or disk. The ordinary plan does that; this checks that no data is lost, and removes the old
//! virtual machine.
//!
//! The machine is removed only if the plan without it is not refused. A node that joins gets its copy before Pacemaker
//! starts there. A deleted machine does not count as fenced by itself (`missing_as_off`): it may have been moved to
//! another host.

use super::forecast::{self, PlanReach};
use super::{Level, Planner, Request, Task, identity, machines, survival};
use crate::inventory::MachineInventory;
use crate::model::HANDLER_PREFIX;
use crate::model::units::joined;
use crate::{Input, Probe};

/// Plans what comes before the ordinary plan. Returns whether there is anything.
pub(super) fn steps(planner: &mut Planner<'_>, name: &str) -> bool {
    let spec = planner.spec;
    let Some(index) = spec.nodes.iter().position(|node| node.name == name) else {
        let fix = format!("use {}", spec.names().join(" or "));
        planner.check(Level::Refused, None, format!("no node {name}"), fix);
        return true;
    };
    if !identity::check(planner) {
        return true;
    }
    let given_up: Vec<_> =
        spec.node_indexes().filter(|other| *other != index && survival::is_given_up(planner, *other)).collect();
    for other in spec.node_indexes().filter(|other| *other != index && !given_up.contains(other)) {
        // The data comes from the survivors. This node may be new too, and still be in its resync.
        if survival::was_dead(planner, index) && survival::was_dead(planner, other) {
            continue;
        }
        let Some(machine) = planner.inventory.node(other) else {
            let what = format!("cannot be read: the newest data may be on {name}");
            planner.check(Level::Unread, Some(&spec.nodes[other].name), what, "repair this node first");
            continue;
        };
        if let Some((what, fix)) =
            spec.volumes_on(other).find_map(|volume| obstacle(planner, &volume.name, machine, name))
        {
            planner.refuse(other, what, fix);
        }
    }
    // A volume can have no copy on any survivor.
    if !planner.is_refused()
        && let Some((what, fix)) = spec.volumes_on(index).find_map(|volume| left_down(planner, &volume.name, name))
    {
        planner.refuse(index, what, fix);
    }
    if !planner.is_refused() {
        machines::discard(planner, index);
    }
    if !planner.plan().steps.is_empty() {
        check_rebuild(planner, index, &given_up);
    }
    let is_planned = planner.is_refused() || !planner.plan().steps.is_empty();
    if is_planned {
        survival::report(planner);
        forecast::report(planner, PlanReach::UntilBoot);
    }
    is_planned
}

/// Refuses the removal of a machine unless the new one can be made. `given_up`: the other nodes that the survivors run without.
fn check_rebuild(planner: &mut Planner<'_>, node_index: usize, given_up: &[usize]) {
    let spec = planner.spec;
    let name = spec.nodes[node_index].name.as_str();
    let mut facts = machines::facts_without(spec, planner.facts, &spec.nodes[node_index]);
    // Otherwise each of two dead nodes would have to be replaced before the other.
    for &other in given_up {
        let node = &spec.nodes[other];
        if matches!(facts.nodes[other], Probe::Absent) && !machines::is_new_machine(spec, &facts, node) {
            facts = machines::facts_without(spec, &facts, node);
            let what = format!("off too: this run stops before {name} is built again");
            let fix = format!("afterwards repair it, or: hatui provision apply --replace {}", node.name);
            planner.check(Level::Warning, Some(&node.name), what, fix);
        }
    }
    let next = Request { task: Task::Apply, ..planner.request.clone() }.plan(spec, &facts);
    let mut inputs = next.steps.iter().map(|step| step.job.input());
    if inputs.any(|input| matches!(input, Input::Secret(secret) if !facts.secrets.contains_key(secret))) {
        planner.refuse(
            node_index,
            "a secret of the cluster file is missing on this host",
            "create it, or use another host",
        );
    }
    for check in next.checks.into_iter().filter(|check| check.level <= Level::Refused) {
        planner.check(check.level, check.node.as_deref(), check.what, check.fix);
    }
    let fate = if survival::keeps_old_disks(planner) { "kept" } else { "deleted when the resync has ended" };
    let what = format!("then it is built again in {} steps; its old data is {fate}", next.steps.len());
    planner.check(Level::Note, Some(name), what, "");
}

fn is_served_without(planner: &Planner<'_>, volume: &str, dead: &str) -> bool {
    planner.inventory.nodes().any(|node| node.report.name != dead && node.report.replica(volume).is_primary())
}

/// The refusal and its fix for a volume that the survivors do not run: nobody has given up the writes of the dead node.
fn left_down(planner: &Planner<'_>, volume: &str, dead: &str) -> Option<(String, String)> {
    let survivors = joined(&planner.inventory.survival()?.nodes, " ");
    (planner.manages(volume) && !is_served_without(planner, volume, dead)).then(|| {
        let what = format!("the survivors do not run {volume}: the newest data may be on {dead}");
        (what, format!("repair that node; to lose its latest writes: hatui cluster survive {survivors}"))
    })
}

/// Why the other node cannot replace the data of a dead one, and the fix.
fn obstacle(planner: &Planner<'_>, volume: &str, found: &MachineInventory<'_>, dead: &str) -> Option<(String, String)> {
    let machine = found.report;
    let replica = machine.replica(volume);
    let status = format!("drbdadm status {volume}");
    if !replica.is_up_to_date() {
        let state = replica.disk_word();
        return Some((format!("{volume} is {state}: the newest data may be on {dead}"), status));
    }
    // A stopped Pacemaker leaves its configuration, which may lack the latest constraint.
    if machine.cib.is_none() || machine.online.is_empty() {
        return Some(("Pacemaker does not run".to_owned(), "systemctl start pacemaker".to_owned()));
    }
    if let Some(reason) = dead_copy_obstacle(planner, found, volume, dead) {
        return Some(reason);
    }
    // Pacemaker promotes the other copy only after it has fenced the dead node. A virtual machine is checked on its host.
    if planner.spec.machines.is_none()
        && !planner.machines.iter().any(|machine| machine.name != dead && machine.replica(volume).is_primary())
    {
        let what = format!("the service does not run here: {dead} may still run it");
        return Some((what, format!("hatui node fence {dead}")));
    }
    None
}

/// Why the copy on a machine is not shown to have all writes of a dead node, and the fix.
pub(super) fn dead_copy_obstacle(
    planner: &Planner<'_>,
    machine: &MachineInventory<'_>,
    volume: &str,
    dead: &str,
) -> Option<(String, String)> {
    if machine.report.unclean.iter().any(|name| name == dead) {
        let fix = format!("wait until it is fenced; if that fails and it is off: stonith_admin --confirm {dead}");
        return Some((format!("{dead} is UNCLEAN: not proved to be off"), fix));
    }
    let file = machine.resource(volume).filter(|file| file.disk(dead).is_some());
    if let Some(reason) = file.and_then(|_| left_down(planner, volume, dead)) {
        return Some(reason);
    }
    // With a quorum there is no constraint, and an old copy boots as UpToDate. But only a current one becomes Primary.
    let has_quorum = file.is_some_and(|file| file.option("quorum").is_some());
    if has_quorum && !is_served_without(planner, volume, dead) && planner.manages(volume) {
        let what = format!("{volume} is Primary on no node: the newest data may be on {dead}");
        let lose =
            format!("drbdsetup resource-options {volume} --quorum=off; after the resync: drbdadm adjust {volume}");
        return Some((what, format!("start that node with its old disk; to lose its latest writes: {lose}")));
    }
    let id = format!("{HANDLER_PREFIX}{volume}-");
    machine.cib.pins(volume, dead).then(|| {
        let what =
            format!("a constraint of DRBD allows {volume} to be promoted on {dead} only: it has the newest data");
        let lose = format!("cibadmin --delete --xml-text '<rsc_location id=\"{id}{volume}-clone\"/>'");
        (what, format!("start that node with its old disk, and wait for the resync; to lose its latest writes: {lose}"))
    })
}
