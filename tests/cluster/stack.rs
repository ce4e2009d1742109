//! `cluster stop`, `start` and `survive` with three nodes. A script stands in for `systemctl`; `outages` has the cases with DRBD.

use hatui_test_harness::lab::{Lab, NODES};
use hatui_test_harness::wait_until;

const ALL: &str = "ha-node-1,ha-node-2,ha-node-3";

fn run(lab: &Lab, words: &[&str]) -> (i32, String) {
    lab.run_hatui(&[&["run", "--yes", "-n", ALL], words].concat())
}

fn succeed(lab: &Lab, words: &[&str]) -> String {
    let (code, text) = run(lab, words);
    assert_eq!(code, 0, "{words:?}\n{text}");
    text
}

fn status(lab: &Lab) -> String {
    String::from_utf8(lab.output(&["exec", NODES[0], "crm_mon", "-1"]).stdout).unwrap()
}

fn assert_serving(lab: &Lab) {
    lab.run(&[
        "exec",
        NODES[0],
        "sh",
        "-c",
        "crm_resource -W -r web-app | grep 'running on' && ! cibadmin -Q | grep -e hatui-stopped -e stop-all",
    ]);
}

pub(super) fn stop_and_start(lab: &Lab) {
    let before = lab.fencings();
    assert!(
        succeed(lab, &["--confirm", NODES[2], "cluster stop", NODES[2]]).contains("safe to power off: ha-node-3\n")
    );
    let (code, text) = run(lab, &["--confirm", NODES[1], "cluster stop", NODES[1]]);
    assert!(code == 2 && text.contains("quorum is lost"), "exit {code}\n{text}");
    succeed(lab, &["cluster start", NODES[2]]);
    lab.run(&["settle"]);

    let text = succeed(lab, &["--confirm", ALL, "cluster", "stop", "--all"]);
    assert!(text.contains("safe to power off: ha-node-1, ha-node-2, ha-node-3"), "{text}");
    for node in NODES {
        assert!(!lab.output(&["exec", node, "pgrep", "-x", "corosync|pacemakerd"]).status.success(), "{node}");
    }
    // One node starts by itself. With a second one it would fence the third.
    lab.run(&["stack", "start", NODES[0]]);
    wait_until("a DC without quorum", || status(lab).contains("WITHOUT quorum"));
    succeed(lab, &["cluster start"]);
    assert_serving(lab);
    assert_eq!(lab.fencings(), before);
}

pub(super) fn survive(lab: &Lab) {
    let survive =
        |more: &[&str]| run(lab, &[&["--confirm", "ha-node-2 ha-node-3", "cluster survive", NODES[0]], more].concat());
    for node in NODES {
        lab.run(&["fence-fault", node, "noboot"]);
        lab.run(&["power", "off", node]);
    }
    lab.run(&["power", "on", NODES[0]]);
    let (code, text) = run(lab, &["cluster start"]);
    assert!(code == 2 && text.contains("waiting for ha-node-2"), "exit {code}\n{text}");
    wait_until("a DC without quorum", || status(lab).contains("WITHOUT quorum"));
    let (code, text) = run(lab, &["--confirm", NODES[0], "cluster stop"]);
    assert!(code == 2 && text.contains("the other nodes may run"), "exit {code}\n{text}");

    // Without any network, only its fence device shows that it is on.
    let cables = |state| ["0", "1", "mgmt"].map(|link| lab.run(&["link", state, NODES[1], link]));
    cables("down");
    let _ = lab.output(&["power", "on", NODES[1]]);
    let (code, text) = survive(&["--seen-powered-off"]);
    assert!(code == 2 && text.contains("reports that ha-node-2 is on"), "exit {code}\n{text}");
    lab.run(&["power", "off", NODES[1]]);
    cables("up");

    let (code, text) = run(lab, &["cluster survive", NODES[0]]);
    assert!(code == 64 && text.contains("fence-3 reports that ha-node-3 is off"), "exit {code}\n{text}");
    let (_, text) = lab.run_hatui(&["plan", "-n", ALL, "cluster survive", NODES[0]]);
    assert!(text.contains("stonith_admin --fence ha-node-3"), "{text}");
    let (code, text) = survive(&[]);
    assert_eq!(code, 0, "{text}");
    assert_serving(lab);
    let at_boot = lab.output(&["exec", NODES[0], "systemctl", "is-enabled", "corosync", "pacemaker"]);
    assert_eq!(String::from_utf8(at_boot.stdout).unwrap(), "disabled\ndisabled\n");
}
