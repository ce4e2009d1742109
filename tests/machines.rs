//! The real binary on virtual machines, with DRBD under Pacemaker and real power-offs.
//!
//! One cluster serves all scenes, one after the other; a scene that fails does not hide the others.
#![expect(clippy::unwrap_used, clippy::disallowed_methods, clippy::print_stderr, reason = "a test with real processes")]

#[path = "actions/hand.rs"]
#[expect(dead_code, reason = "shared with the scenes in namespaces")]
mod hand;
#[path = "machines/handlers.rs"]
mod handlers;
#[path = "cluster/lab.rs"]
#[expect(dead_code, reason = "shared with the scenes in namespaces")]
mod lab;
#[path = "machines/load.rs"]
mod load;
#[path = "machines/nodes.rs"]
mod nodes;
#[path = "machines/power.rs"]
mod power;
#[path = "machines/promptness.rs"]
mod promptness;
#[path = "machines/replication.rs"]
mod replication;
#[path = "cluster/scenes.rs"]
mod scenes;
#[path = "cluster/shown.rs"]
#[expect(dead_code, reason = "shared with the scenes in namespaces")]
mod shown;
#[path = "machines/split_brain.rs"]
mod split_brain;
#[path = "support/terminal.rs"]
#[expect(dead_code, reason = "shared with the tests of the demo")]
mod terminal;

use std::time::Duration;

use lab::Lab;
use scenes::After::{AsBefore, Changed};
use scenes::Scene;

const SCENES: &[Scene] = &[
    ("the fence handlers of DRBD work with this Pacemaker", AsBefore, handlers::fit),
    ("a cut link, then a split brain that is ended by keys", AsBefore, split_brain::service_moves),
];

/// The long form of CI runs these on Debian 12.
const MORE: &[Scene] = &[
    ("the fence handlers of DRBD work with this Pacemaker", AsBefore, handlers::fit),
    ("a new DRBD resource: initial sync, verify, detached disk, resize", AsBefore, replication::new_resource),
    ("the node with the service loses power", AsBefore, power::cut),
];

/// The long form of CI runs these on Debian 13.
const LONG: &[Scene] = &[
    ("the fence handlers of DRBD work with this Pacemaker", AsBefore, handlers::fit),
    ("the node with the service loses power", Changed, power::cut),
    ("a node is up without its cluster stack", Changed, nodes::without_stack),
    ("a split brain that is ended by a command", AsBefore, split_brain::service_stays),
];

#[test]
fn hatui_on_virtual_machines() {
    scenes::play(lab::MACHINES, SCENES, |_| (), heal);
}

#[test]
#[ignore = "takes ten minutes"]
fn a_new_resource_and_a_power_cut_on_virtual_machines() {
    scenes::play(lab::MACHINES, MORE, |_| (), heal);
}

#[test]
#[ignore = "takes a quarter of an hour"]
fn power_cuts_and_split_brain_on_virtual_machines() {
    scenes::play(lab::MACHINES, LONG, |_| (), heal);
}

/// Measurements for BENCHMARKS.md; run by hand on an idle machine.
#[test]
#[ignore = "measures, and takes minutes"]
fn machines_are_measured() {
    let measures: &[Scene] = &[
        ("the fence handlers of DRBD work with this Pacemaker", AsBefore, handlers::fit),
        ("time from the kernel's log to the screen", AsBefore, promptness::measure),
        ("CPU time in a quiet minute", AsBefore, load::quiet),
        ("CPU time during a failover", Changed, load::failover),
    ];
    scenes::play(lab::MACHINES, measures, |_| (), heal);
}

/// Restores the initial state: nodes online, no failures, both copies UpToDate and connected.
fn heal(lab: &Lab) {
    for node in lab.nodes {
        let _ = lab.output(&["fence-fault", node, "ok"]);
        lab.run(&["power", "on", node]);
        lab.run(&["stack", "start", node]);
    }
    for node in lab.nodes {
        lab.run(&["wait-online", node, "60"]);
    }
    let _ = lab.output(&["exec", "ha-node-1", "crm_resource", "--cleanup"]);
    let _ = lab.output(&["exec", "ha-node-1", "stonith_admin", "--cleanup", "--history", "*"]);
    lab.run(&["settle", "60"]);
    until("both copies UpToDate", Duration::from_mins(3), || {
        lab.run(&["exec", "ha-node-1", "drbdadm", "dstate", "store"]).trim() == "UpToDate/UpToDate"
    });
}

/// Waits for a condition outside hatui.
fn until(what: &str, limit: Duration, is_so: impl Fn() -> bool) {
    let start = std::time::Instant::now();
    while !is_so() {
        assert!(start.elapsed() < limit, "waited {limit:?} for: {what}");
        std::thread::sleep(Duration::from_millis(500));
    }
}

/// The node that runs the service.
fn active(lab: &Lab) -> &'static str {
    let place = lab.run(&["exec", "ha-node-1", "crm_resource", "-W", "-r", "web-ip", "-Q"]);
    lab.nodes.iter().find(|node| place.contains(**node)).unwrap()
}

/// The other node.
fn other(lab: &Lab, node: &str) -> &'static str {
    lab.nodes.iter().find(|other| **other != node).unwrap()
}

/// Runs shell commands on a node, which must succeed; returns their output.
fn shell(lab: &Lab, node: &str, commands: &str) -> String {
    lab.run(&["exec", node, "sh", "-ec", commands])
}

/// A user at the screen of a healthy cluster.
fn user(lab: &Lab) -> hand::Hand {
    let terminal = lab.watching();
    terminal.wait_for("HEALTHY", 90);
    hand::Hand { terminal, state: lab.home().join("state/hatui") }
}
