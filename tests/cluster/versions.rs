//! Each capability once, for `.ci/run --long versions`, which plays these scenes with the Pacemaker of each Debian.

use hatui_test_harness::lab::{Lab, MIXED_PAIR, NODES};
use hatui_test_harness::scenes::After::{AsBefore, Changed};
use hatui_test_harness::scenes::Scene;
use hatui_test_harness::{gaps, wait_until};

use super::own_lab::{hatui, shell};
use super::placement::{Placement, predict};
use super::{edits, failures, logins, moves, nodes, program, stack, what_if, why};

pub(super) const ANSWERING: &[Scene] = &[
    ("status, the next failover and config", AsBefore, answers),
    ("each what-if", AsBefore, each_what_if),
    ("why", AsBefore, why::scores_match_scheduler),
    ("adopt, and a drift", AsBefore, program::adopt),
    ("sudo rules for watching", AsBefore, logins::sudoer),
    ("a tool that is not understood", Changed, unusable_tool),
    ("a failure in the findings and in the history", Changed, failed_resource),
    ("a node is lost, as what-if said", Changed, what_if::node_lost),
    ("the lost node in the history", AsBefore, lost_node_in_history),
    ("stop and start", AsBefore, stack::stop_and_start),
    ("survive", Changed, stack::survive),
];

pub(super) const ACTING: &[Scene] = &[
    ("fencing by key", Changed, nodes::fence),
    ("failover by key", AsBefore, moves::group),
    ("each action", Changed, each_action),
    ("cleanup", Changed, failures::cleanup),
    ("an edit and its undo", AsBefore, edits::change_and_undo),
    ("edits that start and stop", Changed, edits_with_effect),
    ("an edit meets a second writer", Changed, edits::second_writer),
    ("sudo rules for acting", AsBefore, program::without_root),
];

/// The output of a command on all nodes, which must lack nothing.
fn run(lab: &Lab, command: &str, codes: &[i32]) -> String {
    let line = format!("{command} -n {}", lab.nodes.join(","));
    let output = lab.hatui_output(&lab.ssh_config(), &line.split(' ').collect::<Vec<_>>());
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert!(codes.contains(&output.status.code().unwrap()), "{command}: {}\n{text}", output.status);
    gaps::assert_none(&text);
    text
}

fn assert_says(lab: &Lab, command: &str, codes: &[i32], wanted: &str) {
    let text = run(lab, command, codes);
    assert!(text.contains(wanted), "{command}: no {wanted:?} in\n{text}");
}

pub(super) fn answers(lab: &Lab) {
    let active = Placement::settled(lab).active_node("web-ip").to_owned();
    let status = run(lab, "status", &[0, 1]);
    let takeover = status.lines().find(|line| line.contains(&format!("{active} lost")) && line.contains(" web "));
    assert!(takeover.is_some_and(|line| line.contains("recovers on ha-node-")), "{status}");
    assert!(status.contains("HEALTHY") || status.contains("[versions-mixed]"), "{status}");

    assert_says(lab, "check -t 60", &[0, 1], "no_failover=0");
    assert_says(lab, "config", &[0], "10.77.0.100");
}

fn each_what_if(lab: &Lab) {
    let active = Placement::settled(lab).active_node("web-ip").to_owned();
    assert_says(lab, &format!("what-if node-down {active}"), &[0, 1], "recovers on ha-node-");
    assert_says(lab, &format!("what-if reboot {active}"), &[0, 1], ": yes");
    assert_says(lab, "what-if resource-fail web-app", &[0, 1], "recover web-app");
    assert_says(lab, "what-if link-down 0", &[0, 1], "link 1");
    assert_says(lab, "what-if matrix", &[0, 1, 2], &format!("{active} lost"));
}

/// A `crm_simulate` that exits with 0, and prints nothing that hatui knows.
fn unusable_tool(lab: &Lab) {
    let version = shell(lab, "pacemakerd --version").split_whitespace().nth(1).unwrap().to_owned();
    let stub = format!(
        "cd /usr/sbin; mv crm_simulate saved; echo 'echo Pacemaker {version}' >crm_simulate; chmod +x crm_simulate"
    );
    lab.expect_gaps();
    for node in lab.nodes {
        lab.run(&["exec", node, "sh", "-ec", &stub]);
    }
    let nodes = ["-n", &lab.nodes.join(",")];
    let answers = [&["status"][..], &["check", "-t", "60"]].map(|command| lab.run_hatui(&[command, &nodes].concat()));
    for node in lab.nodes {
        lab.run(&["exec", node, "mv", "/usr/sbin/saved", "/usr/sbin/crm_simulate"]);
    }

    for (code, text) in answers {
        let head = text.split("\n\n").next().unwrap().split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(code == 0 && head.contains(&format!("no usable answer from crm_simulate {version}")), "{text}");
    }
}

fn failed_resource(lab: &Lab) {
    let node = Placement::settled(lab).active_node("batch").to_owned();
    lab.run(&["kill-resource", "batch", &node]);
    wait_until("the failure", || shell(lab, "cibadmin -Q").contains("fail-count-batch"));
    lab.run(&["settle"]);
    lab.expect_gaps();
    let status = hatui(lab, &["status"]).1;
    assert!(status["findings"].to_string().contains("batch"), "{status:#}");
    assert_incident(lab, "operation-failed");
}

fn lost_node_in_history(lab: &Lab) {
    assert_incident(lab, "node-lost");
}

fn assert_incident(lab: &Lab, cause: &str) {
    let history = hatui(lab, &["history", "--wait", "60"]).1;
    let mut incidents = history["incidents"].as_array().unwrap().iter();
    assert!(incidents.any(|incident| incident["cause"]["kind"] == cause), "no {cause}: {history:#}");
}

/// Runs an action. The cluster must end as the preview said, and the verdict must say so.
fn act(lab: &Lab, command: &str) {
    let prediction = predict(lab, &command.split(' ').collect::<Vec<_>>());
    let confirm = prediction.plan["confirm"].as_str().map(|name| format!(" --confirm {name}")).unwrap_or_default();
    assert_says(lab, &format!("run --yes{confirm} {command}"), &[0, 1], ": done");
    prediction.assert_result(lab);
}

fn each_action(lab: &Lab) {
    let placement = Placement::settled(lab);
    let spare = placement.other_node("store");
    act(lab, &format!("resource ban batch {}", placement.active_node("batch")));
    for command in [
        "resource clear batch",
        "resource promote store-clone NODE",
        "resource stop batch",
        "resource start batch",
        "resource restart web",
        "resource unmanage batch",
        "resource manage batch",
        "node maintenance NODE",
        "node ready NODE",
        "cluster maintenance on",
        "cluster maintenance off",
        "node standby NODE",
        "node online NODE",
        "resource demote store-clone",
        "resource promote store-clone",
    ] {
        act(lab, &command.replace("NODE", spare));
    }
}

fn edits_with_effect(lab: &Lab) {
    let before = edits::configuration(lab);
    assert_says(lab, "plan resource create extra ocf:pacemaker:Dummy", &[0], "start extra on");
    assert_says(lab, "resource create extra ocf:pacemaker:Dummy --yes", &[0], ": done");
    assert!(!Placement::settled(lab).active_node("extra").is_empty());
    assert_says(lab, "plan undo", &[0], "stop extra on");
    assert_says(lab, "undo --yes --confirm extra", &[0], ": done");
    assert_eq!(edits::configuration(lab), before);

    assert_says(lab, "run --yes property set cluster-recheck-interval=10min", &[0], ": done");
    assert_says(lab, "run --yes property set stonith-watchdog-timeout=10", &[2], "SBD does not run");
    assert_says(lab, "plan resource create pair ocf:pacemaker:Stateful promotable", &[0], "start pair on");
}

/// Each node applies a patch itself, and each simulates a part of the next failover.
pub(super) fn mixed_pair() {
    let lab = Lab::up(MIXED_PAIR, env!("CARGO_BIN_EXE_hatui"));
    assert_says(&lab, "status", &[0, 1], "[versions-mixed]");
    edits::change_and_undo(&lab);
    edits_with_effect(&lab);
    for _ in lab.nodes {
        answers(&lab);
        each_what_if(&lab);
        act(&lab, &format!("resource move web {}", Placement::settled(&lab).other_node("web-ip")));
    }

    lab.run(&["fence-fault", NODES[0], "noboot"]);
    act(&lab, &format!("stonith fence {}", NODES[0]));
}
