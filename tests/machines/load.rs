//! The CPU time of hatui on a node, compared with `crm_mon -1` every second.

use std::collections::BTreeSet;
use std::process::{Child, Stdio};
use std::thread::sleep;
use std::time::Duration;

use super::active_node;
use hatui_test_harness::lab::Lab;

/// How long programs run before they are measured: their start costs more.
const START: Duration = Duration::from_secs(20);

/// The CPU time of the whole node in a quiet minute.
pub(super) fn quiet(lab: &Lab) {
    let node = lab.nodes[0];
    let idle = cpu_usage(lab, node);
    let terminal = lab.start_monitor();
    terminal.wait_for("HEALTHY", 60);
    let hatui = cpu_usage(lab, node);
    drop(terminal);
    let mut other = crm_mon(lab, node);
    let crm_mon = cpu_usage(lab, node);
    other.wait().unwrap();
    eprintln!("       CPU in 0.1 %: idle {idle}, with hatui {hatui}, with crm_mon -1 every second {crm_mon}");
}

/// The CPU time of the own processes on the surviving node, in the 52 s after a power cut.
pub(super) fn failover(lab: &Lab) {
    let terminal = lab.start_monitor();
    terminal.wait_for("HEALTHY", 60);
    let victim = active_node(lab);
    let survivor = super::other_node(lab, victim);
    let mut other = crm_mon(lab, survivor);
    sleep(START);
    let markers = ["hatui-watch", "do crm_mon -1"];
    let before = markers.map(|marker| cpu_ticks(lab, survivor, marker));
    lab.run(&["power", "off", victim]);
    sleep(Duration::from_secs(52));
    for (marker, before) in markers.into_iter().zip(before) {
        let after = cpu_ticks(lab, survivor, marker);
        eprintln!("       {marker}: {} ms of CPU, {} processes", after.0.saturating_sub(before.0) * 10, after.1);
    }
    other.wait().unwrap();
}

/// Runs `crm_mon -1` every second on a node, for two minutes.
fn crm_mon(lab: &Lab, node: &str) -> Child {
    let program = "while :; do crm_mon -1 >/dev/null; sleep 1; done";
    lab.start(&["exec", node, "timeout", "120", "sh", "-c", program], Stdio::null())
}

/// The CPU time of a node in one minute, in tenths of a percent.
fn cpu_usage(lab: &Lab, node: &str) -> u64 {
    sleep(START);
    let ticks = || {
        let text = lab.run(&["exec", node, "head", "-n1", "/proc/stat"]);
        let ticks: Vec<u64> = text.split_whitespace().filter_map(|word| word.parse().ok()).collect();
        // The fourth and fifth are idle time; from the ninth on, they are part of others.
        (ticks[..8].iter().sum::<u64>(), ticks[3] + ticks[4])
    };
    let begin = ticks();
    sleep(Duration::from_mins(1));
    let end = ticks();
    let all = end.0 - begin.0;
    (all - (end.1 - begin.1)) * 1000 / all
}

/// The CPU time, in ticks of 10 ms, and the number of processes, in all process groups with `marker` in a command line.
fn cpu_ticks(lab: &Lab, node: &str, marker: &str) -> (u64, usize) {
    let program = "ps -ewwo pgid=,args=; echo; cat /proc/[0-9]*/stat 2>/dev/null; true";
    let text = lab.run(&["exec", node, "sh", "-c", program]);
    let (lines, stats) = text.split_once("\n\n").unwrap();
    let marked = lines.lines().filter(|line| line.contains(marker));
    let groups: BTreeSet<&str> = marked.filter_map(|line| line.split_whitespace().next()).collect();
    // After the name: state, parent, group; from the 12th on the times of the process and of its ended children.
    let fields = stats.lines().filter_map(|line| Some(line.rsplit_once(") ")?.1.split(' ').collect::<Vec<_>>()));
    let own: Vec<_> = fields.filter(|fields| groups.contains(fields[2])).collect();
    let ticks = own.iter().flat_map(|fields| &fields[11..15]).map(|field| field.parse::<u64>().unwrap());
    (ticks.sum(), own.len())
}
