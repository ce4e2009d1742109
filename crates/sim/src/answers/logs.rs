//! Output of the program that reads the logs of a node: operations and fencing, as logged by Pacemaker.

use core::fmt::Write as _;
use core::time::Duration;

use super::super::pacemaker::status::{AgentTask, FenceState, Ix};
use super::super::world::World;
use super::ToolOutput;
use super::crm_mon::rc_text;
use crate::wire::Stamp;

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in super::super) struct SimLogLine {
    pub(in super::super) at: Stamp,
    pub(in super::super) program: &'static str,
    pub(in super::super) level: u8,
    pub(in super::super) text: String,
}

/// The log lines about the present state of the node, oldest first.
pub(in super::super) fn entries(world: &World, node: Ix) -> Vec<SimLogLine> {
    let mut entries = Vec::new();
    let node_name = world.name(node);
    for (rsc, instance) in &world.machines[node].lrm {
        for finished in [&instance.last, &instance.monitor, &instance.failure].into_iter().flatten() {
            let reason = if finished.reason.is_empty() { String::new() } else { format!(" ({})", finished.reason) };
            let found_nothing = finished.task == AgentTask::Monitor && finished.interval_ms == 0 && finished.rc == 7;
            let is_good = found_nothing || matches!(finished.rc, 0 | 8);
            let (level, severity) = if is_good { (5, "notice") } else { (4, "warning") };
            let (task, result) = (if found_nothing { "probe" } else { finished.task.name() }, rc_text(finished.rc));
            let text = format!("{severity}: Result of {task} operation for {rsc} on {node_name}: {result}{reason}");
            let ended = finished.at + Duration::from_millis(finished.exec_ms.into());
            // A scenario begins with starts and monitors of the same time, but a monitor is logged after its start.
            let at = match &instance.monitor {
                _ if finished.interval_ms > 0 => finished.at + Duration::from_micros(1),
                Some(monitor) if monitor.at >= finished.at => ended.min(monitor.at),
                _ => ended,
            };
            entries.push(SimLogLine { at, program: "pacemaker-controld", level, text });
        }
    }
    for event in world.partition_of(node).into_iter().flat_map(|partition| &partition.fences) {
        let (level, severity, result) = match event.state {
            FenceState::Pending => continue,
            FenceState::Success => (5, "notice", "OK"),
            FenceState::Failed => (3, "error", "Error occurred"),
        };
        let (target, by) = (world.name(event.target), world.name(event.delegate.unwrap_or(event.origin)));
        let requester = format!("{}@{}", event.client, world.name(event.origin));
        let text = format!(
            "{severity}: Operation '{}' targeting {target} by {by} for {requester}: {result} (complete)",
            event.action
        );
        if let Some(device) = world.device_of(event.target).filter(|_| event.delegate == Some(node)) {
            let rc = u8::from(event.state == FenceState::Failed);
            let text = format!(
                "{severity}: Operation '{}' [{}] targeting {target} using {device} returned {rc}",
                event.action, event.id
            );
            entries.push(SimLogLine {
                at: event.at.before(Duration::from_millis(4)),
                program: "pacemaker-fenced",
                level,
                text,
            });
        }
        entries.push(SimLogLine { at: event.at, program: "pacemaker-fenced", level, text });
    }
    for disk in world.disks.iter().filter(|disk| disk.end(node).is_some()) {
        let (name, peer) = (&disk.spec.name, disk.copies.iter().find(|copy| copy.node != node));
        let peer = peer.map_or("", |copy| world.name(copy.node));
        let text = format!("drbd {name} {peer}: conn( Connected -> NetworkFailure ) peer( Primary -> Unknown )");
        entries.extend(disk.lost.map(|at| SimLogLine { at, program: "kernel", level: 6, text }));
    }
    entries.sort();
    entries.dedup();
    entries
}

pub(super) fn logs(world: &World, node: Ix, nonce: &str) -> ToolOutput {
    let mut out = format!("@hatui {nonce} hello v=1 now={} zone=+0000 up=90000.00\n", world.now.secs());
    let _ = writeln!(out, "@hatui {nonce} part of=pacemaker how=journal");
    for SimLogLine { at, program, level, text } in entries(world, node) {
        let micros = at.micros();
        let _ = writeln!(
            out,
            "__REALTIME_TIMESTAMP={micros}\nPRIORITY={level}\nSYSLOG_IDENTIFIER={program}\nMESSAGE= {text}\n"
        );
    }
    let _ = writeln!(out, "@hatui {nonce} bye");
    ToolOutput::text(out, 60)
}

/// The journal of a failed unit.
pub(super) fn journal(world: &World, node: Ix, unit: &str) -> ToolOutput {
    let agent = format!("systemd:{}", unit.trim_end_matches(".service"));
    let mut text = String::new();
    for (rsc, instance) in &world.machines[node].lrm {
        let is_unit = world.scenario.configuration.primitive(rsc).is_some_and(|(_, own)| own.agent() == agent);
        let Some(failure) = instance.failure.as_ref().filter(|_| is_unit) else { continue };
        let end = if failure.interval_ms == 0 { "code=exited, status=203/EXEC" } else { "code=killed, status=9/KILL" };
        let _ = writeln!(text, "__REALTIME_TIMESTAMP={}\nSYSLOG_IDENTIFIER=systemd\nPRIORITY=4", failure.at.micros());
        let _ = writeln!(text, "MESSAGE={unit}: Main process exited, {end}");
    }
    ToolOutput::text(text, 15)
}

/// The end of the log of a Pacemaker that has been shut down.
pub(super) fn last_lines(world: &World, node: Ix) -> ToolOutput {
    let machine = &world.machines[node];
    let (at, name) = (world.now.utc().replace(' ', "T"), world.name(node));
    let line = format!("{at} {name} pacemakerd[1]: notice: Shutdown complete\n");
    ToolOutput::text(if machine.leaving && !machine.pacemaker { line } else { String::new() }, 15)
}

/// What the scheduler of a node has logged about the fencings of lost nodes.
pub(super) fn fence_decisions(world: &World, node: Ix) -> ToolOutput {
    let mut text = format!("@hatui-clock {} +0000\n", world.now.secs());
    for line in world.records.iter().filter_map(|records| records.logs.get(&node)).flatten() {
        if line.program == "pacemaker-schedulerd" {
            let _ = writeln!(
                text,
                "{} {} {}[1]: {}",
                line.at.utc().replace(' ', "T"),
                world.name(node),
                line.program,
                line.text
            );
        }
    }
    ToolOutput::text(text, 15)
}
