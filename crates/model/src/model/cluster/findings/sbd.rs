//! SBD: disks that are lost or differ, slots that keep a node out, and timeouts. Only a limit that breaks a fencing is a warning.

use std::collections::BTreeSet;

use super::context::RuleContext;
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, Severity, raise, unknown, warning};
use crate::model::reports::machine::NodeMachine;
use crate::model::tools::chain::agents::sbd::is_disk_agent;
use crate::model::tools::fencing::sbd::restore_disk;
use crate::model::tools::pacemaker::status::FenceStatus;
use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::NodeName;

pub(super) fn check(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let machines: Vec<_> = context.cluster.machines(context.now).collect();
    let mut problems = Vec::new();
    let mut results = Vec::new();
    if context.fence_devices.iter().any(|device| is_disk_agent(&device.agent)) {
        for machine in &machines {
            problems.extend(lost_disks(context, *machine));
            problems.extend(blocking_slots(context, *machine, &machines));
            problems.extend(short_msgwait(*machine));
            if machine.report.sbd.disks.iter().any(|disk| disk.header.is_none()) {
                results.push(unknown(Rule::SbdDisk, machine.name, "no permission to read the SBD disks"));
            }
        }
        problems.extend(different_disks(&machines));
    } else {
        problems.extend(machines.iter().filter_map(|machine| short_watchdog_timeout(context, *machine)));
    }
    results.extend(problems.into_iter().map(raise));
    results
}

fn lost_disks(context: &RuleContext<'_>, NodeMachine { key, name, report }: NodeMachine<'_>) -> Option<Finding> {
    let (path, _) = report.sbd.lost_disks().next()?;
    let meaning = if report.sbd.lacks_majority() {
        "The node runs on, but it cannot fence another node with SBD"
    } else {
        "SBD still fences with the other disks, but survives the loss of no further one"
    };
    let finding = warning(Rule::SbdDisk, name, format!("{name} cannot read the SBD disk {path}"))
        .meaning(meaning)
        .help(restore_disk(name, path));
    let messages = report.sbd.lost_disks().map(|(path, message)| format!("sbd -d {path} dump: {message}"));
    Some(messages.fold(finding, |finding, message| finding.evidence(key, context.now, message)))
}

/// A slot that is cleared during a fencing lets the node live, although it counts as fenced.
fn is_safely_out(context: &RuleContext<'_>, node: &NodeName) -> bool {
    let state = context.node_state(node);
    let mut events = context.state.status.iter().flat_map(|status| status.fencing.iter().flatten());
    context.status_is_fresh()
        && state.is_gone()
        && !state.is_unclean()
        && !events.any(|event| event.target == *node && event.status == FenceStatus::Pending)
}

/// A node that is missing sends no settings, so those of the others stand in.
fn blocking_slots(context: &RuleContext<'_>, machine: NodeMachine<'_>, all: &[NodeMachine<'_>]) -> Vec<Finding> {
    let mut problems = Vec::new();
    for (path, header) in machine.report.sbd.headers() {
        for node in header.fenced.iter().filter(|node| is_safely_out(context, node)) {
            let own = all.iter().find(|other| other.name == node).unwrap_or(&machine);
            if !own.report.sbd.needs_clear_slot {
                continue;
            }
            let devices = machine.report.sbd.headers().flat_map(|(path, _)| ["-d", path.as_str()]);
            let clear = argv!["sbd"].args(devices).args(["message", node.as_str(), "clear"]);
            let title = format!("{node} cannot join: its SBD slot still has the order to reset");
            problems.push(
                warning(Rule::SbdSlot, node, title)
                    .meaning("With SBD_STARTMODE=clean, a node stays out after a fencing until its slot is cleared")
                    .evidence(machine.key, context.now, format!("sbd -d {path} list: the slot of {node} is not clear"))
                    .help(fix!["when you know why it was fenced: ", Fix::at_prompt(machine.name, clear)])
                    .help(fix!["then: ", Fix::start_node(node, "corosync pacemaker")]),
            );
        }
    }
    problems
}

/// A node that hangs is reset by its watchdog. The others must not take over before that.
fn reset_too_late(waited_s: u64, watchdog_s: u32) -> Option<Severity> {
    let watchdog_s = u64::from(watchdog_s);
    let severity = if waited_s <= watchdog_s { Severity::Warning } else { Severity::Info };
    (waited_s < 2 * watchdog_s).then_some(severity)
}

const TOO_EARLY: &str = "A node that hangs can count as fenced before its watchdog has reset it";

fn short_msgwait(machine: NodeMachine<'_>) -> Option<Finding> {
    machine.report.sbd.headers().find_map(|(path, header)| {
        let (msgwait_s, watchdog_s) = (header.msgwait_s, header.watchdog_s);
        let title =
            format!("SBD disk {path}: msgwait {msgwait_s} s is less than twice the watchdog timeout of {watchdog_s} s");
        let create = argv!["sbd", "-d", path, "-1", watchdog_s, "-4", 2 * u64::from(watchdog_s), "create"];
        let finding =
            Finding::new(Rule::SbdTimeout, Topic::Cluster, reset_too_late(msgwait_s.into(), watchdog_s)?, title);
        Some(finding.meaning(TOO_EARLY).help(fix!["stop the cluster on all nodes, then write a new header: ", create]))
    })
}

fn short_watchdog_timeout(context: &RuleContext<'_>, machine: NodeMachine<'_>) -> Option<Finding> {
    let option = context.cluster.option_name("stonith-watchdog-timeout");
    let waited_s = context.cluster.readiness().timeouts()?.watchdog?.as_secs();
    let watchdog_s = machine.report.sbd.watchdog_s.filter(|_| machine.report.sbd.disks.is_empty())?;
    let title =
        format!("{option} is {waited_s} s, less than twice the watchdog timeout of {} ({watchdog_s} s)", machine.name);
    let finding = Finding::new(Rule::SbdTimeout, Topic::Cluster, reset_too_late(waited_s, watchdog_s)?, title);
    Some(finding.meaning(TOO_EARLY).help(Fix::set_option(option, &format!("{}s", 2 * u64::from(watchdog_s)))))
}

/// Nodes that have read all their disks, and have different ones.
fn different_disks(machines: &[NodeMachine<'_>]) -> Option<Finding> {
    let uuids = |machine: &NodeMachine<'_>| -> Option<BTreeSet<String>> {
        let disks = machine.report.sbd.disks.iter();
        let uuids = disks.map(|disk| Some(disk.header.as_ref()?.as_ref().ok()?.uuid.as_ref()?.to_string()));
        uuids.collect::<Option<_>>().filter(|_| machine.report.sbd.watchdog_s.is_some())
    };
    let mut known = machines.iter().filter_map(|machine| Some((machine.name, uuids(machine)?)));
    let (first, expected) = known.next()?;
    let (other, _) = known.find(|(_, own)| *own != expected)?;
    Some(
        warning(Rule::SbdDisk, Topic::Cluster, format!("{first} and {other} watch different SBD disks"))
            .meaning("A node does not get the message that fences it, and counts as fenced anyway")
            .help(Fix::advice(
                "give SBD_DEVICE the same disks on all nodes; compare their UUIDs with: sbd -d DISK dump",
            )),
    )
}
