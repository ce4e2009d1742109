//! The real binary on virtual machines, with DRBD under Pacemaker and real power-offs.
//!
//! They run only with `--test machines`, and fail where no machine can run.
//! One cluster serves all scenes, one after the other; a scene that fails does not hide the others.
#![expect(clippy::unwrap_used, clippy::disallowed_methods, clippy::print_stderr, reason = "a test with real processes")]

mod forecast;
mod handlers;
mod latency;
mod libvirt;
mod load;
mod nodes;
mod outage;
mod power;
mod replication;
mod split_brain;

use std::fs::File;
use std::time::Duration;

use hatui_test_harness::lab;
use hatui_test_harness::lab::Lab;
use hatui_test_harness::operator;
use hatui_test_harness::scenes;
use hatui_test_harness::scenes::After::{AsBefore, Changed};
use hatui_test_harness::scenes::Scene;
use hatui_test_harness::screen;

/// The long form of CI runs these on Debian 12.
const SCENES: &[Scene] = &[
    ("the fence handlers of DRBD work with this Pacemaker", AsBefore, handlers::fix_fence_handlers),
    ("a cut link, then a split brain that is ended by keys", AsBefore, split_brain::service_moves),
    ("a new DRBD resource: initial sync, verify, detached disk, resize", AsBefore, replication::new_resource),
];

/// The long form of CI runs these on Debian 13.
const LONG: &[Scene] = &[
    ("the fence handlers of DRBD work with this Pacemaker", AsBefore, handlers::fix_fence_handlers),
    ("the node with the service loses power", Changed, power::cut),
    ("a node is up without its cluster stack", Changed, nodes::without_stack),
    ("a split brain that is ended by a command", AsBefore, split_brain::service_stays),
];

/// Waits until no other test runs virtual machines, in any process: emulated machines need a core each.
fn lock_machines() -> File {
    let lock = File::create(std::env::temp_dir().join("hatui-vm-tests.lock")).unwrap();
    lock.lock().unwrap();
    lock
}

fn play(scenes: &[Scene]) {
    let _lock = lock_machines();
    scenes::play(env!("CARGO_BIN_EXE_hatui"), lab::MACHINES, scenes, |_| (), heal);
}

#[test]
#[ignore = "takes ten minutes"]
fn split_brain_and_a_new_resource_on_virtual_machines() {
    play(SCENES);
}

#[test]
#[ignore = "takes a quarter of an hour"]
fn power_cuts_and_split_brain_on_virtual_machines() {
    play(LONG);
}

#[test]
#[ignore = "takes twenty minutes"]
fn outages_are_survived_on_virtual_machines() {
    play(&[
        ("stop, power off, start", AsBefore, outage::stop_power_off_start),
        ("total power loss: the last Primary survives", AsBefore, outage::primary_survives),
        ("total power loss: the last Secondary survives", AsBefore, outage::secondary_survives),
        ("an old copy survives, and the newer one returns", AsBefore, outage::old_copy_survives),
    ]);
}

#[test]
#[ignore = "takes a quarter of an hour"]
fn forecasts_come_true_on_virtual_machines() {
    play(&[
        ("a preferred node returns", AsBefore, forecast::service_moves_back),
        ("a standby below a mount by hand", Changed, forecast::held_volume_gets_its_node_fenced),
        ("only an old copy is left", AsBefore, forecast::old_copy_loses_a_write),
    ]);
}

/// Measurements for BENCHMARKS.md; run by hand on an idle machine.
#[test]
#[ignore = "measures, and takes minutes"]
fn machines_are_measured() {
    let measures: &[Scene] = &[
        ("the fence handlers of DRBD work with this Pacemaker", AsBefore, handlers::fix_fence_handlers),
        ("time from the kernel's log to the screen", AsBefore, latency::measure),
        ("CPU time in a quiet minute", AsBefore, load::quiet),
        ("CPU time during a failover", Changed, load::failover),
    ];
    play(measures);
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
fn until(what: &str, limit: Duration, condition: impl Fn() -> bool) {
    let start = std::time::Instant::now();
    while !condition() {
        assert!(start.elapsed() < limit, "waited {limit:?} for: {what}");
        std::thread::sleep(Duration::from_millis(500));
    }
}

/// The node that runs the service.
fn active_node(lab: &Lab) -> &'static str {
    let place = lab.run(&["exec", "ha-node-1", "crm_resource", "-W", "-r", "web-ip", "-Q"]);
    lab.nodes.iter().find(|node| place.contains(**node)).unwrap()
}

/// The other node.
fn other_node(lab: &Lab, node: &str) -> &'static str {
    lab.nodes.iter().find(|other| **other != node).unwrap()
}

/// Runs shell commands on a node, which must succeed; returns their output.
fn shell(lab: &Lab, node: &str, commands: &str) -> String {
    lab.run(&["exec", node, "sh", "-ec", commands])
}

/// A user at the screen of a healthy cluster.
fn user(lab: &Lab) -> operator::Operator {
    let terminal = lab.start_monitor();
    terminal.wait_for("HEALTHY", 90);
    operator::Operator { terminal, state: lab.home().join("state/hatui") }
}
