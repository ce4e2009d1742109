//! The states in which a cluster is not completed.

use super::is_stopped_midway;
use crate::adoption_obstacle;
use crate::inventory::{MachineInventory, unmanages};
use crate::model::argv;
use crate::model::tools::cib::{CibElement, parse_bool};
use crate::model::tools::run_mark::RunKind;
use crate::observe::setup::HANDOVER_SET;
use crate::plan::{Level, Planner, checks, lock, objections};

/// Returns the configuration; `None`: nothing may be done.
pub(super) fn check<'a>(planner: &mut Planner<'a>) -> Option<CibElement<'a>> {
    if !checks::check_readable(planner) {
        return None;
    }
    if let Some((what, fix)) = adoption_obstacle(planner.facts) {
        planner.check(Level::Refused, None, what, fix);
        return None;
    }
    let cib = planner.cib().root()?;
    if planner.inventory.nodes().any(MachineInventory::is_own) {
        planner.check(Level::Refused, None, "hatui has made this cluster from a cluster file", "hatui provision apply");
        return None;
    }
    objections::check(planner);
    check_configuration(planner, cib);
    if !is_stopped_midway(planner.inventory) {
        check_nodes(planner);
        if planner.cib().stop_marks().stops_all {
            planner.check(Level::Refused, None, "all services are stopped", "hatui cluster start");
        }
        if !planner.is_refused() {
            check_copies(planner);
        }
    }
    if planner.is_refused() { None } else { Some(cib) }
}

fn check_configuration(planner: &mut Planner<'_>, cib: CibElement<'_>) {
    // The scheduler plans nothing for these, so it could not judge a change.
    if let Some(pair) = cib.all("nvpair").iter().find(|pair| unmanages(**pair) && !pair.id().contains(HANDOVER_SET)) {
        let what = format!("something is in maintenance or unmanaged, by {}", pair.id());
        planner.check(Level::Refused, None, what, "end that first; hatui status shows how");
    }
    if cib.option("symmetric-cluster").and_then(parse_bool) == Some(false) {
        let what = "symmetric-cluster=false: only you can decide where new resources may run";
        planner.check(Level::Refused, None, what, "follow the fixes of hatui status by hand");
    }
    if planner.inventory.survival().is_some() {
        planner.check(
            Level::Refused,
            None,
            "`cluster survive` has not ended",
            "end that first; hatui status shows how",
        );
    }
    lock::check(planner, RunKind::Completion);
}

fn check_nodes(planner: &mut Planner<'_>) {
    let leader = planner.machines[planner.leader().unwrap_or_default()].clone();
    for (index, node) in planner.spec.nodes.iter().enumerate() {
        if !leader.online.contains(&node.name) {
            planner.refuse(
                index,
                "not online in the cluster",
                argv!["hatui", "cluster", "start", node.name].to_string(),
            );
        } else if leader.standby.contains(&node.name) {
            planner.refuse(index, "in standby", argv!["hatui", "node", "online", node.name].to_string());
        }
    }
}

fn check_copies(planner: &mut Planner<'_>) {
    for file in planner.inventory.distinct_resources() {
        let name = &file.name;
        let mut down: Vec<usize> = Vec::new();
        let mut is_used = planner.manages(name);
        for index in planner.spec.node_indexes() {
            let copy = planner.machines[index].replica(name);
            if file.disk(&planner.machines[index].name).is_none() {
                continue;
            }
            is_used |= copy.is_up();
            if !copy.is_up() {
                down.push(index);
            } else if !copy.is_up_to_date() || !copy.is_connected() {
                let what = format!("DRBD {name} is {}, {}: the copies may differ", copy.disk, copy.connection);
                planner.refuse(
                    index,
                    what,
                    "wait until all copies are connected and UpToDate; hatui status shows the cause",
                );
            }
        }
        // A resource that runs nowhere is left alone.
        if is_used {
            for index in down {
                planner.refuse(index, format!("DRBD {name} is down"), argv!["drbdadm", "up", name].to_string());
            }
        }
    }
}
