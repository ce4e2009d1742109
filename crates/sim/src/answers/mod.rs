//! The output of the tools on a node, in the exact format of Pacemaker 2.1.5, Corosync 3.1.7, DRBD 9.2 with utils 9.22.

mod agents;
pub(super) mod cib;
mod copies;
mod corosync;
mod crm_mon;
mod database;
pub(super) mod drbd;
pub(super) mod drbd_config;
mod equipment;
pub(super) mod logs;
pub(super) mod machine;
mod stored;
mod time;
mod why;

use std::borrow::Cow;

use super::pacemaker::status::{CibStatus, Ix, NodeStatus};
use super::pacemaker::xml::{Element, escaped};
use super::world::{SimPartition, World};
use crate::wire::Argv;

/// The output of a command, its exit code, and its duration in milliseconds.
#[derive(Debug, Clone, Default)]
pub(super) struct ToolOutput {
    pub(super) out: Vec<u8>,
    pub(super) err: Vec<u8>,
    pub(super) code: u8,
    pub(super) ms: u64,
}

impl ToolOutput {
    pub(super) fn text(out: impl Into<Vec<u8>>, ms: u64) -> Self {
        Self { out: out.into(), ms, ..Self::default() }
    }

    pub(super) fn error(err: impl Into<Vec<u8>>, code: u8, ms: u64) -> Self {
        Self { err: err.into(), code, ms, ..Self::default() }
    }
}

/// The version lines of the watcher's `units` frame.
const UNITS: &str = "corosync Corosync Cluster Engine, version '3.1.7'\n\
     pacemakerd Pacemaker 2.1.5-a3f44794f94\n\
     drbdadm DRBDADM_BUILDTAG=GIT-hash:\\ 409097fe02187f83790b88ac3e0d94f3c167adab\\ reproducible\\ build\\,\\ 2023-01-09\\ 14:51:18\n\
     systemctl disabled\n";

/// The payload of that frame, with the timers by which the simulated Corosync works.
pub(super) fn units(world: &World) -> String {
    let (token, consensus) = (world.scenario.token_ms, world.scenario.consensus_ms);
    format!("{UNITS}token {token}\nconsensus {consensus}\nping-timeout {}\n", token / 2)
}

/// The partition of a node, if its cluster stack runs.
pub(super) fn pacemaker(world: &World, node: Ix) -> Option<&SimPartition> {
    world.partition_of(node).filter(|_| world.machines[node].pacemaker)
}

/// The partition that `crm_mon` shows on a node. Until the node has joined a DC, its CIB contains only the
/// configuration and no node states. While the DC collects the history again, all resources look stopped.
fn shown_partition(world: &World, node: Ix) -> Option<Cow<'_, SimPartition>> {
    let side = pacemaker(world, node)?;
    if world.machines[node].has_joined {
        let mut shown = Cow::Borrowed(side);
        if side.is_collecting {
            shown.to_mut().status.nodes.values_mut().for_each(|status| status.instances.clear());
        }
        return Some(shown);
    }
    let mut started = SimPartition { dc: None, status: CibStatus::default(), fences: Vec::new(), ..side.clone() };
    for unseen in 0..world.machines.len() {
        started.status.node(unseen).unclean = side.configuration.has_fencing();
    }
    Some(Cow::Owned(started))
}

/// The program and its arguments, without `env A=B …`, `sudo -n` and directories.
pub(super) fn split_command(argv: &Argv) -> (&str, Vec<&str>) {
    let mut args = argv.as_slice().iter().map(String::as_str).peekable();
    while let Some(word) = args.peek() {
        match word.rsplit('/').next() {
            Some("env" | "sudo") => {
                args.next();
                while args.next_if(|word| word.starts_with('-') || word.contains('=')).is_some() {}
            }
            _ => break,
        }
    }
    let program = args.next().unwrap_or("");
    (program.rsplit('/').next().unwrap_or(program), args.collect())
}

/// The output of a command on a node at this moment.
pub(super) fn answer(world: &World, node: Ix, program: &str, args: &[&str]) -> ToolOutput {
    match (program, args) {
        ("crm_mon", _) => crm_mon::answer(world, node, args),
        ("cibadmin", _) => cib::answer(world, node, args),
        ("crmadmin", ["-S", name]) => controller_state(world, node, name),
        ("corosync-cfgtool", ["-s", ..]) => corosync::status(world, node),
        ("corosync-cfgtool", ["-n", ..]) => corosync::neighbours(world, node),
        ("corosync-quorumtool", _) => corosync::quorum(world, node),
        ("corosync-cmapctl", _) => corosync::stats(world, node),
        ("drbdsetup", ["events2", ..]) => ToolOutput::text(drbd::dump(&drbd::objects(world, node)), 4),
        ("drbdsetup", ["show", ..]) => ToolOutput::text(drbd_config::in_force(world, node), 4),
        ("drbdadm", ["dump"]) => ToolOutput::text(drbd_config::file(world, node), 12),
        ("crm_resource", ["--validate", ..]) => equipment::validate(world, node, args),
        ("bash", [_, _, _, "hatui-equipment", needs @ ..]) => equipment::report(world, node, needs),
        ("crm_resource", _) if args.contains(&"--why") => why::answer(world, node, args),
        (
            "bash",
            [.., "hatui-history", nonce, _, _, _, _, _, _] | [.., "hatui-history", nonce, _, _, _, _, _, _, _],
        ) => world.print_records(node, nonce),
        ("bash", [.., "hatui-agent-log", "daemons", _, _]) => logs::last_lines(world, node),
        ("bash", [.., "hatui-agent-log", "victim", _, _]) => logs::fence_decisions(world, node),
        ("bash", words) if words.contains(&"hatui-agent-log") => ToolOutput::text(String::new(), 15),
        ("bash", [.., "hatui-journal", unit, _, _]) => logs::journal(world, node, unit),
        ("timeout", [.., "hatui-logs", nonce]) => logs::logs(world, node, nonce),
        ("timeout", [.., "hatui-copies", nonce, _, name]) => copies::copies(world, node, nonce, name),
        ("bash", [.., "hatui-stored", nonce] | [.., "hatui-stored", nonce, "peers"]) => {
            stored::stored(world, node, nonce)
        }
        ("bash", [.., "hatui-agents", "metadata", name]) => agents::metadata(world, node, name),
        ("bash", [_, _, "hatui-database", question @ ..]) => database::answer(world, node, question),
        // A simulated device fails only by being unreachable.
        ("bash", [.., "hatui-ping", _]) if world.fence_broken.is_empty() => ToolOutput::text("0\n", 5),
        ("bash", [.., "hatui-ping", _]) => ToolOutput::text("1\n", 1000),
        ("bash", [.., "hatui-openers"]) => copies::openers(world, node),
        ("bash", [.., "hatui-agents", "installed"]) => agents::installed(world, node),
        ("bash", [.., "hatui-agents", "options"]) => agents::options(),
        ("sh", [.., "hatui-files", nonce, volume]) => copies::files(world, node, nonce, volume),
        ("crm_node", ["-n"]) if pacemaker(world, node).is_some() => {
            ToolOutput::text(format!("{}\n", world.name(node)), 20)
        }
        ("crm_node", _) => ToolOutput::error("crm_node: Connection to cluster failed: Connection refused\n", 102, 20),
        ("cat", ["/proc/sys/kernel/random/boot_id"]) => {
            ToolOutput::text(format!("{:032x}\n", world.machines[node].boot), 1)
        }
        // No simulated daemon exits by itself, so none logs a reason.
        ("sh", [.., "hatui-exit-reason", _]) | ("true", _) => ToolOutput::text("", 1),
        // The simulator refuses each configuration that it cannot use.
        ("crm_verify", _) => ToolOutput::text("", 1),
        _ => ToolOutput::error(format!("env: '{program}': No such file or directory\n"), 127, 1),
    }
}

/// `crmadmin -S NODE`.
fn controller_state(world: &World, node: Ix, name: &str) -> ToolOutput {
    let (Some(partition), Some(id)) = (pacemaker(world, node), world.machines[node].partition) else {
        return ToolOutput::error("error: Could not connect to controller: Connection refused\n", 102, 20);
    };
    let is_busy = partition.members.iter().filter_map(|node| partition.status.nodes.get(node)).any(NodeStatus::busy);
    let state = match partition.dc {
        None => "S_ELECTION",
        Some(dc) if world.name(dc) != name => "S_NOT_DC",
        Some(_) if partition.is_collecting => "S_INTEGRATION",
        Some(_) if is_busy || world.is_transition_due(id) => "S_TRANSITION_ENGINE",
        Some(_) => "S_IDLE",
    };
    ToolOutput::text(format!("Controller on {name} in state {state}: ok\n"), 20)
}

/// Escapes a value for single quotes in the documents.
fn quoted(value: &str) -> String {
    escaped(value).replace('\'', "&apos;")
}

/// The result document of a Pacemaker tool that succeeded.
fn document(request: &str, body: &str) -> String {
    let head = format!("<pacemaker-result api-version='2.25' request='{}'>", quoted(request));
    let text = format!("{head}{body}<status code='0' message='OK'/></pacemaker-result>");
    Element::parse(&text).unwrap_or_default().to_string()
}

/// The result document of a Pacemaker tool that failed.
fn failed(request: &str, code: u8, message: &str, errors: &[&str]) -> ToolOutput {
    let error = |error: &&str| format!("      <error>{}</error>\n", escaped(error));
    let errors: String = errors.iter().map(error).collect();
    let out = format!(
        "<pacemaker-result api-version=\"2.25\" request=\"{}\">\n  <status code=\"{code}\" message=\"{message}\">\n    \
         <errors>\n{errors}    </errors>\n  </status>\n</pacemaker-result>\n",
        escaped(request)
    );
    ToolOutput { out: out.into_bytes(), code, ms: 30, ..ToolOutput::default() }
}
