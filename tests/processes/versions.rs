//! The same questions to the tools of each Pacemaker, on a CIB in a file.

use std::process::Command;

use hatui_test_harness::{gaps, require};

use super::recorded::has_tools;

const ON_DEBIAN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/lab/on-debian");
const CIB: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/lab/three-nodes.xml");
const HATUI: &str = env!("CARGO_BIN_EXE_hatui");

/// A command, and parts of its output.
const QUESTIONS: &[(&str, &[&str])] = &[
    ("status", &["HEALTHY", "a lost web recovers on b"]),
    ("what-if node-down a", &["recovers on b"]),
    ("what-if reboot a", &["a: yes"]),
    ("what-if resource-fail app", &["recover app on a"]),
    ("why web", &["web must run with"]),
    ("config web", &["address", "app"]),
    ("plan resource update address state=/run/other", &["stop app on a", "start app on a"]),
    ("plan resource delete app", &["stop app on a", "After the deletion"]),
];

fn ask_all(start: &[&str]) {
    for (question, parts) in QUESTIONS {
        let mut command = Command::new(start[0]);
        command.args(&start[1..]).args(["--from", CIB]).args(question.split(' ')).env_remove("HATUI_CONFIG");
        let output = command.output().unwrap();
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        let joined = text.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(parts.iter().all(|part| joined.contains(part)), "{start:?} {question}: {parts:?}\n{text}");
        // The start and the end of the status say that a file has no data of DRBD and Corosync.
        gaps::assert_none(text.rsplit("NODES").next().unwrap().split("REPLICATION").next().unwrap());
    }
}

#[test]
fn tools_of_this_host_answer() {
    if has_tools() {
        ask_all(&[HATUI]);
    }
}

/// `HATUI_SUITES` selects other suites.
#[test]
#[ignore = "installs three systems; part of .ci/run"]
fn tools_of_each_debian_answer() {
    if require(rustix::process::geteuid().is_root(), "root") {
        let suites = std::env::var("HATUI_SUITES").unwrap_or_else(|_| "bullseye bookworm trixie".to_owned());
        for suite in suites.split(' ') {
            ask_all(&[ON_DEBIAN, suite, "--built-here", HATUI]);
        }
    }
}
