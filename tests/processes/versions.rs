//! The same questions to the tools of each Pacemaker, on a CIB in a file.

use std::process::Command;

use hatui_test_harness::{gaps, require};

use super::recorded::{DB, cib, has_tools, history_of_db};
use super::scripts::Home;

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

fn ask(start: &[&str], cib: &str, question: &str) -> String {
    let mut command = Command::new(start[0]);
    command.args(&start[1..]).args(["--from", cib]).args(question.split(' ')).env_remove("HATUI_CONFIG");
    let output = command.output().unwrap();
    String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned()
}

/// Asks about the resource `db`, which has this history on the first node.
fn ask_about(start: &[&str], history: &str, question: &str) -> String {
    let home = Home::new(&format!("versions-{}", start.len()));
    let file = home.0.join("cib.xml");
    std::fs::write(&file, cib(DB, [history, ""])).unwrap();
    ask(start, file.to_str().unwrap(), question)
}

fn ask_all(start: &[&str]) {
    // The versions have different words for an agent that has run to its end. None of them is the reason of a failure.
    let failed = history_of_db(&[("start", 1)]).replace(r#"exit-reason="""#, r#"exit-reason="disk full""#);
    let status = ask_about(start, &failed, "status --json");
    assert!(status.contains("rc 1, disk full"), "{start:?}: {status}");

    // An old record has neither the node nor the time of an operation.
    let probed = history_of_db(&[("monitor", 7)]).replace("last-rc-change", "unused");
    let why = ask_about(start, &probed, "why db");
    assert!(why.contains("would start here"), "{start:?}: {why}");

    for (question, parts) in QUESTIONS {
        let text = ask(start, CIB, question);
        let joined = text.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(parts.iter().all(|part| joined.contains(part)), "{start:?} {question}: {parts:?}\n{text}");
        // The start and the end of the status say that a file has no data of DRBD and Corosync.
        let text = text.replace("; files not checked", "");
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
