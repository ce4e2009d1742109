//! Why a service will not run after a start, with a fix that works while the cluster is down.

use super::super::lineup::{Lineup, Outset};
use super::super::volume::{Decision, StartingVolume};
use super::super::{Hindrance, list, native, winner};
use crate::action::catalog::AFTERWARDS;
use crate::model::tools::outage::stored::STOP_OPTION;
use crate::model::{Fix, Item, NodeName, Remedy, Text, argv, fix, own};
use crate::wire::Argv;

pub(super) fn of_service(service: &Item, lineup: &Lineup<'_>, volumes: &[StartingVolume<'_>]) -> Hindrance {
    let id = service.id();
    let mut needed = volumes.iter().filter(|volume| volume.carries(id));
    // Without a usable copy, no change of the configuration would help.
    let lack = needed.clone().filter(|volume| volume.parted.is_empty()).find_map(|volume| volume.defect(lineup));
    let cause = lack.or_else(|| of_cluster(lineup)).or_else(|| needed.find_map(|volume| of_volume(volume, lineup)));
    cause.or_else(|| of_configuration(service, lineup)).unwrap_or_else(|| {
        let cause = format!("a constraint, a failure or a stopped resource keeps it from {}", lineup.names());
        Hindrance::new(cause, with_pacemaker(lineup, Fix::from(Remedy::Why(id.clone()))))
    })
}

/// Why nothing at all starts.
pub(super) fn of_cluster(lineup: &Lineup<'_>) -> Option<Hindrance> {
    let cib = lineup.cib();
    if cib.is_in_maintenance {
        return Some(Hindrance::new("maintenance-mode is on", edit(lineup, native::cluster_maintenance(false))));
    }
    if cib.stop.is_by_operator() {
        let fix = edit(lineup, native::cluster_switch(STOP_OPTION, false));
        return Some(Hindrance::new("stop-all-resources=true is not from hatui", fix));
    }
    let of_nodes: Option<Vec<_>> = lineup.nodes.keys().map(|node| of_node(node, lineup)).collect();
    of_nodes?.into_iter().next()
}

/// A fix that needs a running Pacemaker. A refused plan has not started one.
fn with_pacemaker(lineup: &Lineup<'_>, fix: impl Into<Fix>) -> Fix {
    let fix: Fix = fix.into();
    if lineup.leader.member.runs_pacemaker() {
        fix
    } else if lineup.absent.is_empty() {
        fix![AFTERWARDS, fix]
    } else {
        fix![format!("run `systemctl start pacemaker` on {}; then: ", lineup.leader.node), fix]
    }
}

/// A change of the configuration by hand.
fn edit(lineup: &Lineup<'_>, argv: Argv) -> Fix {
    // A Pacemaker that runs overwrites a change of its file.
    let when = if lineup.leader.member.runs_pacemaker() { "" } else { "before the start, " };
    let fix = format!("{when}on {}: {}", lineup.leader.node, lineup.leader.member.on_cib(argv));
    if lineup.outset == Outset::Active || lineup.absent.is_empty() {
        return Fix::advice(fix);
    }
    // Each edit raises the version, and the highest version wins when the nodes meet.
    Fix::advice(format!("with this edit, {}; {fix}", winner::lost_changes(&lineup.absent)))
}

fn of_node(node: &NodeName, lineup: &Lineup<'_>) -> Option<Hindrance> {
    let member = lineup.cib().members.get(node).filter(|_| lineup.nodes.contains_key(node))?;
    let attribute = member.is_in_standby.then_some("standby").or(member.is_in_maintenance.then_some("maintenance"))?;
    let argv = Argv::new("crm_attribute").args(["-N", node.as_str(), "-n", attribute, "-D"]);
    Some(Hindrance::new(format!("{node} is in {attribute}"), edit(lineup, argv)))
}

pub(super) fn of_volume(volume: &StartingVolume<'_>, lineup: &Lineup<'_>) -> Option<Hindrance> {
    let name = volume.name;
    if volume.is_served(lineup) {
        return None;
    }
    if let Some(hindrance) = volume.defect(lineup).or_else(|| volume.postponed.clone()) {
        return Some(hindrance);
    }
    let Some(keeper) = volume.keeper(&volume.running) else {
        let hindrance = volume.newest.iter().find_map(|node| of_node(node, lineup))?;
        return Some(Hindrance::new(format!("{}, and has the newest copy of {name}", hindrance.cause), hindrance.fix));
    };
    if volume.decision == Decision::Take {
        return volume.quorum_hindrance();
    }
    let awaited = volume.awaited_by(keeper, &volume.running);
    let is_allowed =
        volume.decision == Decision::Release || volume.running.iter().any(|node| volume.managed.allows(node));
    let cause = if !awaited.is_empty() {
        format!("the copy of {name} on {keeper} waits for {}", list(&awaited))
    } else if volume.needs_force(keeper, &volume.running) {
        format!("the copy of {name} on {keeper} is Outdated")
    } else if volume.lacks_quorum(keeper, &volume.running) {
        format!("{name} has too few copies for DRBD's quorum")
    } else if !is_allowed {
        format!("a constraint of DRBD's fencing forbids the promotion of {name} on {keeper}")
    } else {
        return None;
    };
    let fix = if volume.holders().iter().any(|node| lineup.absent.contains(node)) {
        fix![format!("if {} stays dead: ", list(&lineup.absent)), lineup.survive()]
    } else if let Some(hindrance) = volume.hosts.keys().find_map(|node| of_node(node, lineup)) {
        hindrance.fix
    } else if !is_allowed && !volume.needs_force(keeper, &volume.running) {
        fix!["if no newer copy is left, ", edit(lineup, volume.remove_constraint())]
    } else {
        let (force, demote) = (argv!["drbdadm", "primary", "--force", name], argv!["drbdadm", "secondary", name]);
        fix![format!("if no newer copy is left, afterwards on {keeper}: "), force, " && ", demote]
    };
    Some(Hindrance::new(cause, fix))
}

fn of_configuration(service: &Item, lineup: &Lineup<'_>) -> Option<Hindrance> {
    let cib = lineup.cib();
    let id = service.id();
    let mut missing = cib.tickets.iter().filter(|rule| !cib.granted_tickets.contains(&rule.ticket));
    let ticket = missing
        .find(|rule| rule.resources.contains(id) || service.primitives().any(|part| rule.resources.contains(&part.id)));
    if let Some(rule) = ticket {
        return Some(Hindrance::new(
            format!("the ticket {} is not granted", rule.ticket),
            with_pacemaker(lineup, Fix::advice(grant_fix(&rule.ticket))),
        ));
    }
    let is_unmanaged = service.primitives().any(|part| part.managed == Some(false));
    is_unmanaged.then(|| {
        Hindrance::new("it is unmanaged or in maintenance", with_pacemaker(lineup, own!["resource", "manage", id]))
    })
}

pub(in super::super) fn grant_fix(ticket: &Text) -> String {
    let grant = Argv::new("crm_ticket").args(["--ticket", ticket.as_str(), "--grant", "--force"]);
    format!("let booth grant it; without booth, and only if no other site has it: {grant}")
}
