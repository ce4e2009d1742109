//! The answer about the next failover, compared with what happens when the node really loses its power.
//!
//! Each case gets a cluster of its own, on which the resource `app` runs on the first node.

mod cases;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;

use cases::{Case, Expected};
use hatui_test_harness::lab::{self, Lab, NODES};
use serde_json::Value;

const LOST: &str = NODES[0];
const SURVIVOR: &str = NODES[1];

/// Waits until the DC is not the node in `$0`, is idle, and the CIB stays unchanged for a second.
const WAIT_UNTIL_IDLE: &str = r#"
idle() { dc=$(crmadmin -q -D 2>&1 | grep -o 'ha-node-[0-9]') && [ "$dc" != "$0" ] && crmadmin -S "$dc" | grep -q S_IDLE; }
until version=$(cibadmin -Q -n) && idle && sleep 1 && idle && [ "$version" = "$(cibadmin -Q -n)" ]; do sleep 0.2; done"#;

/// Waits until Pacemaker has noticed the loss of the node in `$0`.
const WAIT_UNTIL_LOST: &str = r#"until crm_node --list | grep -q " $0 lost"; do sleep 0.2; done"#;

/// The cases that each run of CI tries.
pub(super) fn some_answers_come_true() {
    prove(cases::all().into_iter().filter(|case| case.is_quick).collect(), 1);
}

pub(super) fn all_answers_come_true() {
    let only = std::env::var("HATUI_SCENE").unwrap_or_default();
    prove(cases::all().into_iter().filter(|case| case.name.contains(&only)).collect(), 3);
}

fn prove(cases: Vec<Case>, labs: usize) {
    let (waiting, failed) = (Mutex::new(cases.into_iter()), Mutex::new(Vec::new()));
    let next = || waiting.lock().unwrap().next();
    std::thread::scope(|scope| {
        for _ in 0..labs {
            scope.spawn(|| {
                while let Some(case) = next() {
                    let has_passed = catch_unwind(AssertUnwindSafe(|| compare(&case))).is_ok();
                    eprintln!("failover: {} … {}", case.name, if has_passed { "ok" } else { "FAILED" });
                    failed.lock().unwrap().extend((!has_passed).then_some(case.name));
                }
            });
        }
    });
    assert_eq!(failed.into_inner().unwrap(), [""; 0]);
}

fn compare(case: &Case) {
    let lab = set_up(case);
    let (code, status) = hatui(&lab, &["status", "--json"]);
    let mut answers = status["failover"].as_array().into_iter().flatten();
    let answer = answers.find(|answer| answer["node"] == LOST && answer["service"] == case.service);
    let answer = answer.unwrap_or_else(|| panic!("{}: no answer in {:#}", case.name, status["failover"]));
    let (what_if_code, what_if) = hatui(&lab, &["what-if", "node-down", LOST, "--json"]);
    let context = format!("{}\n{answer:#}\n{}\n{:#}", case.name, status["headline"], what_if["answers"][0]["reasons"]);

    lab.run(&["fence-fault", LOST, "noboot"]);
    lab.run(&["power", "off", LOST]);
    wait(&lab, WAIT_UNTIL_LOST, LOST);
    wait(&lab, WAIT_UNTIL_IDLE, LOST);
    let recovered_on = node_of_app(&lab).filter(|node| *node != LOST);
    assert_eq!(answer["to"][0].as_str(), recovered_on, "{context}");
    assert_eq!(what_if_code == 2, recovered_on.is_none(), "{context}");
    match case.expected {
        Expected::Recovers => assert_eq!(answer["answer"], "yes", "{context}"),
        Expected::Confined => assert!(answer["answer"] == "confined" && code == 0, "exit {code}: {context}"),
        Expected::StaysDown(cause) => {
            assert!(answer["answer"] == "no" && code == 1, "exit {code}: {context}");
            assert!(answer["cause"].as_str().unwrap().contains(cause), "{context}");
        }
    }
}

fn set_up(case: &Case) -> Lab {
    let lab = Lab::up(if case.has_third_node { lab::EMPTY_TRIO } else { lab::EMPTY_PAIR }, env!("CARGO_BIN_EXE_hatui"));
    let run = |command: &str| drop(lab.run(&["exec", SURVIVOR, "sh", "-c", command]));
    run(case.before);
    lab.run(&["exec", SURVIVOR, "cibadmin", "--modify", "-o", "configuration", "--xml-text", &case.configuration()]);
    wait(&lab, WAIT_UNTIL_IDLE, "");
    run(case.after);
    if case.stops_third_node {
        lab.run(&["stack", "stop", NODES[2]]);
    }
    wait(&lab, WAIT_UNTIL_IDLE, "");
    assert_eq!(node_of_app(&lab), Some(LOST), "{}\n{}", case.name, lab.run(&["status"]));
    lab
}

fn wait(lab: &Lab, program: &str, node: &str) {
    lab.run(&["exec", SURVIVOR, "timeout", "90", "sh", "-c", program, node]);
}

fn node_of_app(lab: &Lab) -> Option<&'static str> {
    let located = lab.run(&["exec", SURVIVOR, "crm_resource", "--locate", "--quiet", "-r", "app"]);
    // On a node that cannot be fenced it still counts as active.
    NODES.into_iter().rfind(|node| located.contains(node))
}

fn hatui(lab: &Lab, arguments: &[&str]) -> (i32, Value) {
    let nodes = lab.nodes.iter().flat_map(|node| ["-n", node]);
    let (code, text) = lab.run_hatui(&arguments.iter().copied().chain(nodes).collect::<Vec<_>>());
    (code, serde_json::from_str(&text).unwrap())
}
