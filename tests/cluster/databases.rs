//! PostgreSQL under PAF and Redis, with a client that counts its acknowledged rows.

use hatui_test_harness::lab::{Kind, Lab, NODES, PAF_PAIR, PAF_TRIO, REDIS_PAIR};
use hatui_test_harness::wait_until;

use crate::own_lab::try_all;

struct DatabaseScene {
    name: &'static str,
    lab: Kind,
    play: fn(&Lab),
}

/// Part of each CI run.
const USUAL: &[DatabaseScene] =
    &[DatabaseScene { name: "paf: a move, and one to a broken copy", lab: PAF_TRIO, play: |lab| moves(lab, "pgsqld") }];

const FURTHER: &[DatabaseScene] = &[
    DatabaseScene { name: "redis: a move, and one to a broken copy", lab: REDIS_PAIR, play: |lab| moves(lab, "redis") },
    DatabaseScene { name: "paf: runs", lab: PAF_TRIO, play: runs },
    DatabaseScene { name: "redis: runs", lab: REDIS_PAIR, play: runs },
    DatabaseScene { name: "paf: a crashed primary", lab: PAF_TRIO, play: crashed_primary },
    DatabaseScene { name: "paf: starts of the whole cluster", lab: PAF_PAIR, play: starts },
    DatabaseScene { name: "paf: the primary survives a power cut", lab: PAF_PAIR, play: |lab| survives(lab, NODES[0]) },
    DatabaseScene { name: "paf: the standby survives a power cut", lab: PAF_PAIR, play: |lab| survives(lab, NODES[1]) },
];

pub(super) fn some_keep_their_rows() {
    play(USUAL);
}

pub(super) fn more_keep_their_rows() {
    play(FURTHER);
}

fn play(scenes: &[DatabaseScene]) {
    let play_one = |scene: &&DatabaseScene| {
        let lab = Lab::up(scene.lab, env!("CARGO_BIN_EXE_hatui"));
        // An agent's own output can have these words.
        lab.expect_gaps();
        lab.run(&["client", "start"]);
        (scene.play)(&lab);
    };
    try_all(scenes.iter().collect(), 1, |scene| scene.name.to_owned(), play_one);
}

/// Asserts the exit code of a command and a part of its output, whose lines are joined.
#[track_caller]
fn expect(lab: &Lab, command: &str, code: i32, phrase: &str) {
    let nodes = lab.nodes.join(",");
    let arguments: Vec<&str> = ["-n", &nodes].into_iter().chain(command.split(' ')).collect();
    let output = lab.hatui_output(&lab.ssh_config(), &arguments);
    let text = String::from_utf8([output.stderr, output.stdout].concat()).unwrap();
    let joined = text.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(output.status.code() == Some(code) && joined.contains(phrase), "{command}: {}\n{text}", output.status);
}

fn assert_no_lost_row(lab: &Lab) {
    let tally = lab.run(&["client", "stop"]);
    assert!(tally.contains(" lost=0 "), "{tally}");
}

fn moves(lab: &Lab, name: &str) {
    expect(lab, "cluster wait", 0, "");
    expect(lab, "status --wait 60", 0, "; loses the last commits");
    expect(lab, &format!("resource move {name}-clone ha-node-2 --yes --wait 60"), 0, "done in");
    expect(lab, "cluster wait", 0, "");

    lab.run(&["copy", NODES[0], "break"]);
    expect(lab, "status --wait 60", 1, &format!("{name} on ha-node-1 is not replicating: not connected"));
    expect(lab, &format!("resource move {name}-clone ha-node-1 --yes --wait 60"), 2, &format!("data-loss:{name}"));
    assert_no_lost_row(lab);
}

fn runs(lab: &Lab) {
    expect(lab, "cluster rolling --yes -- true", 0, "the cluster is fully redundant");
    expect(lab, "drill --only move,link --confirm hatui-lab", 0, "moved to");
    let standby =
        if lab.run(&["exec", NODES[0], "ip", "address"]).contains("10.77.0.100") { NODES[1] } else { NODES[0] };
    lab.run(&["copy", standby, "break"]);
    expect(lab, "cluster rolling --yes -- true", 2, "is not replicating");
    expect(lab, "drill --confirm hatui-lab", 2, "is not replicating");
    assert_no_lost_row(lab);
}

fn crashed_primary(lab: &Lab) {
    expect(lab, "drill --only fence-active --dry-run", 2, "would have to be rewound or rebuilt");
    lab.run(&["exec", NODES[0], "systemctl", "disable", "corosync", "pacemaker"]);
    lab.run(&["exec", NODES[1], "stonith_admin", "--reboot", NODES[0]]);
    let is_up = || lab.output(&["exec", NODES[0], "true"]).status.success();
    wait_until("the boot", is_up);
    lab.run(&["settle"]);
    // A DC that notices the loss before it learns of this fencing fences the node again.
    wait_until("the last boot", is_up);
    let fencings = lab.fencings();
    expect(lab, "status --wait 60", 1, "pgsqld on ha-node-1: old primary");
    expect(lab, "cluster start --yes --wait 60", 2, "--confirm old-primary:ha-node-1");

    lab.run(&["copy", NODES[0], "rebuild"]);
    expect(lab, "cluster start --yes --wait 60", 0, "cluster stop ha-node-1");
    expect(lab, "cluster wait", 0, "");
    assert_eq!(lab.fencings(), fencings);
}

/// After a clean stop, after a power cut, and after a failover.
fn starts(lab: &Lab) {
    const STOP: &str = "cluster stop --yes --confirm ha-node-1,ha-node-2 --wait 60";
    const START: &str = "cluster start --yes --wait 60";
    let succeeds = |node: &str, command: &[&str]| lab.output(&[&["exec", node], command].concat()).status.success();
    let await_standby = || {
        wait_until("the standby", || lab.output(&["copy", NODES[1], "follows"]).status.success());
        lab.run(&["settle"]);
    };
    for node in &NODES[..2] {
        lab.run(&["exec", node, "systemctl", "disable", "corosync", "pacemaker"]);
    }
    expect(lab, STOP, 0, "safe to power off");
    expect(lab, START, 0, "");
    await_standby();

    lab.run(&["blackout"]);
    for node in &NODES[..2] {
        lab.run(&["power", "on", node]);
        wait_until("the boot", || succeeds(node, &["true"]));
    }
    expect(lab, START, 0, "");
    await_standby();
    assert_no_lost_row(lab);

    lab.run(&["exec", NODES[1], "stonith_admin", "--reboot", NODES[0]]);
    wait_until("the promotion", || succeeds(NODES[1], &["sh", "-c", "ip address | grep -q 10.77.0.100"]));
    lab.run(&["settle"]);
    wait_until("the boot", || succeeds(NODES[0], &["true"]));
    lab.run(&["client", "start"]);
    let fencings = lab.fencings();
    expect(lab, STOP, 0, "safe to power off");
    expect(lab, START, 1, "Pacemaker stays stopped on ha-node-1");
    assert_no_lost_row(lab);
    assert_eq!(lab.fencings(), fencings);
}

fn survives(lab: &Lab, survivor: &str) {
    let succeeds = |command: &[&str]| lab.output(&[&["exec", survivor], command].concat()).status.success();
    let dead = NODES[usize::from(survivor == NODES[0])];
    wait_until("the standby", || lab.output(&["copy", NODES[1], "follows"]).status.success());
    lab.run(&["exec", survivor, "systemctl", "disable", "corosync", "pacemaker"]);
    lab.run(&["blackout"]);
    lab.run(&["power", "on", survivor]);
    wait_until("the boot", || succeeds(&["true"]));

    let command = format!("cluster survive {survivor} --yes --wait 60 --confirm {dead}");
    expect(lab, &command, 2, "data-loss:pgsqld");
    expect(lab, &format!("{command},data-loss:pgsqld"), 0, "");
    assert!(succeeds(&["sh", "-c", "ip address | grep -q 10.77.0.100"]));
    assert!(!lab.output(&["exec", dead, "true"]).status.success(), "the cluster has powered {dead} on");
}
