//! The machines below the cluster, before they cause an outage: full file systems, memory, load, and stalls of Corosync.

use core::time::Duration;

use super::context::{RuleContext, count, size};
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, Severity, critical, info, raise, unknown, warning};
use crate::model::reports::machine::{FillLevel, NodeMachine};
use crate::model::tools::chain::agents::HeldThing;
use crate::model::values::fixes::{Fix, argv, fix, own};
use crate::model::values::units::{joined, span};

/// Pacemaker needs little room, so a large disk that is nearly full is no danger to it.
const ROOM_OF_STACK_KIB: u64 = 256 * 1024;

const ENOUGH_MEMORY_KIB: u64 = 512 * 1024;

/// The load for each CPU at which operations begin to time out, in hundredths.
const HIGH_LOAD: u32 = 400;

const STALLS_COUNT_FOR: Duration = Duration::from_hours(1);

/// One stall is over soon; so many in an hour will come again.
const ONE_STALL_WARNS_FOR: Duration = Duration::from_mins(5);
const REPEATED_STALLS: usize = 3;

/// A machine is busy for this long after its boot, such as the one after a fencing.
const START_UP: Duration = Duration::from_mins(10);

/// Only a token timeout below the default lets Corosync record a shorter stall.
const LONG_STALL: Duration = Duration::from_secs(2);

pub(super) fn check(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for machine in context.cluster.machines(context.now) {
        let full = context.cluster.fill_levels(machine).filter_map(|level| full(context, machine, level));
        results.extend(full.chain(memory(machine)).chain(load(machine)).chain(stalls(context, machine)).map(raise));
        if let Some(Err(why)) = &machine.report.file_systems {
            results.push(unknown(Rule::DiskFull, machine.name, &format!("{}: {why}", machine.name)));
        }
    }
    results
}

/// Service addresses on a card that is down. Their agent sees only that they are configured.
pub(super) fn cards(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for machine in context.cluster.machines(context.now).filter(|machine| !machine.report.down_cards.is_empty()) {
        for holding in &context.cluster.readiness().inspection.chains.holdings {
            let (id, node) = (&holding.primitive, machine.name);
            let HeldThing::Address(address) = &holding.claim else { continue };
            let Some(card) = machine.report.down_cards.get(address) else { continue };
            if !context.primitives().any(|part| part.id == *id && part.on.contains(node)) {
                continue;
            }
            let finding = critical(Rule::CardDown, id, format!("{id} unreachable: its card {card} is down on {node}"))
                .meaning("Pacemaker does not notice that without a resource of ethmonitor or ping")
                .evidence(machine.key, context.now, format!("{address} on {card}, state DOWN"))
                .help(fix![
                    "check the cable and the switch port; if the card is turned off: ",
                    Fix::at_prompt(node, argv!["ip", "link", "set", card, "up"])
                ])
                .help(fix!["or move the address to another node: ", own!["resource", "ban", id, node]]);
            results.push(raise(finding));
        }
    }
    results
}

fn full(context: &RuleContext<'_>, machine: NodeMachine<'_>, level: &FillLevel) -> Option<Finding> {
    let (name, folder, percent) = (machine.name, &level.mount_point, level.percent());
    let is_volume = context.cluster.is_volume(level);
    let lacks_inodes = level.inode_percent.is_some_and(|percent| percent >= 99);
    let severity = match percent {
        _ if lacks_inodes => Severity::Warning,
        90.. if !level.stack_folders.is_empty() && level.free_kib < ROOM_OF_STACK_KIB => Severity::Warning,
        95.. if is_volume => Severity::Warning,
        90.. if is_volume => Severity::Info,
        _ => return None,
    };
    let (state, option) = if lacks_inodes {
        ("has almost no inodes left".to_owned(), "--inodes")
    } else {
        (format!("is {}", level.description()), "-h")
    };
    let meaning = if is_volume {
        "When it is full, the service fails on any node, because its data moves with it".to_owned()
    } else {
        format!("Pacemaker and Corosync write to {}, and fail when it is full", joined(&level.stack_folders, ", "))
    };
    let subject = Topic::FileSystem { folder: folder.clone(), node: name.clone() };
    let largest = Fix::at_prompt(name, argv!["du", "-x", option, "-d", 2, folder]);
    Some(
        Finding::new(Rule::DiskFull, subject, severity, format!("{name}: {folder} {state}"))
            .meaning(meaning)
            .help(fix!["make room, or enlarge it; see what fills it: ", largest]),
    )
}

fn memory(NodeMachine { name, report, .. }: NodeMachine<'_>) -> Option<Finding> {
    let usage = report.usage.filter(|usage| usage.memory_percent() > 97 && usage.available_kib < ENOUGH_MEMORY_KIB)?;
    let title = format!("{name}: only {} of {} of memory available", size(usage.available_kib), size(usage.memory_kib));
    Some(
        warning(Rule::MemoryLow, name, title)
            .meaning("The node may swap or kill programs, and be fenced when Corosync does not get its turn")
            .help(fix!["see what uses it: ", Fix::at_prompt(name, argv!["ps", "-eo", "rss,comm", "--sort=rss"])]),
    )
}

fn load(NodeMachine { name, report, .. }: NodeMachine<'_>) -> Option<Finding> {
    let usage =
        report.usage.filter(|usage| usage.load.min(usage.lasting_load) >= HIGH_LOAD.saturating_mul(usage.cpus))?;
    let title = format!("{name}: load {} on {} for 5 min", usage.lasting_load / 100, count(usage.cpus as usize, "CPU"));
    Some(
        info(Rule::LoadHigh, name, title)
            .meaning("Pacemaker runs fewer operations at once, and they can time out")
            .help(fix!["see what runs or waits for a disk: ", Fix::at_prompt(name, argv!["top", "-b", "-i", "-n", 1])]),
    )
}

fn stalls(context: &RuleContext<'_>, NodeMachine { key, name, report }: NodeMachine<'_>) -> Option<Finding> {
    let dated = report.stalls.iter().map(|stall| (context.cluster.by_clock_of(name, stall.epoch), stall.delay));
    let recent: Vec<_> = dated.filter(|(at, _)| context.now.since(*at) < STALLS_COUNT_FOR).collect();
    let (at, longest) = recent.iter().copied().max_by_key(|(_, delay)| *delay)?;
    let uptime = report.usage.map_or(Duration::MAX, |usage| usage.uptime);
    let long = recent.iter().filter(|(_, delay)| *delay >= LONG_STALL).map(|(at, _)| context.now.since(*at));
    let ages: Vec<Duration> = long.filter(|age| uptime.saturating_sub(*age) >= START_UP).collect();
    let is_danger = ages.len() >= REPEATED_STALLS || ages.iter().any(|age| *age < ONE_STALL_WARNS_FOR);
    let severity = if is_danger { Severity::Warning } else { Severity::Info };
    let times = if recent.len() > 1 { format!(", {} times in the last hour", recent.len()) } else { String::new() };
    let timers = context.cluster.views().get(key).and_then(|view| view.timers);
    let token = timers.map_or_else(String::new, |timers| format!(" ({})", span(timers.token, 60)));
    let clear = argv!["corosync-cmapctl", "-m", "stats", "-s", "stats.clear.schedmiss", "u32", 1];
    Some(
        Finding::new(Rule::CorosyncStalled, name, severity, format!("{name}: Corosync stalled{times}"))
            .since(at.min(context.now))
            .evidence(key, at.min(context.now), format!("stats.schedmiss: a delay of {}", span(longest, 60)))
            .meaning(format!(
                "It got no CPU for most of the token timeout{token}. After a longer stall, the node is fenced"
            ))
            .help(Fix::advice("look for a paused or overloaded machine at that time: a snapshot, a backup, swapping"))
            .help(fix!["this ends after an hour, or with: ", Fix::at_prompt(name, clear)]),
    )
}
