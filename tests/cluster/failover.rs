//! The answer about the next failover, compared with what happens when the node really loses its power.
//!
//! Each case gets a cluster of its own, on which the resource `app` runs on the node that is lost.

mod cases;

use cases::{Case, Expected};
use hatui_test_harness::lab::{Lab, NODES};

use crate::own_lab::{configure, hatui, shell, try_all, wait_until_idle};

/// The cases that each run of CI tries.
pub(super) fn some_answers_come_true() {
    try_all(cases::all().into_iter().filter(|case| case.is_quick).collect(), 1, name, compare);
}

pub(super) fn all_answers_come_true() {
    try_all(cases::all(), 3, name, compare);
}

fn name(case: &Case) -> String {
    case.name.to_owned()
}

fn compare(case: &Case) {
    let (lab, lost) = (set_up(case), case.lost);
    let (code, status) = hatui(&lab, &["status"]);
    let mut answers = status["failover"].as_array().into_iter().flatten();
    let answer = answers.find(|answer| answer["node"] == lost && answer["service"] == case.service);
    let answer = answer.unwrap_or_else(|| panic!("{}: no answer in {:#}", case.name, status["failover"]));
    let (what_if_code, what_if) = hatui(&lab, &["what-if", "node-down", lost]);
    let context = format!("{}\n{answer:#}\n{}\n{:#}", case.name, status["headline"], what_if["answers"][0]["reasons"]);

    lab.run(&["fence-fault", lost, "noboot"]);
    lab.run(&["power", "off", lost]);
    shell(&lab, &format!("until {}; do sleep 0.2; done", loss_is_noticed(lost)));
    wait_until_idle(&lab, Some(lost));
    let recovered_on = node_of_app(&lab).filter(|node| *node != lost);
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

/// A condition for the shell. A Remote node is lost when its connection fails.
fn loss_is_noticed(node: &str) -> String {
    format!("crm_node --list | grep -q ' {node} lost' || cibadmin -Q -o status | grep -q 'fail-count-{node}#'")
}

fn set_up(case: &Case) -> Lab {
    let lab = case.nodes.start();
    shell(&lab, case.before);
    configure(&lab, &case.configuration());
    wait_until_idle(&lab, None);
    shell(&lab, case.after);
    if case.stops_third_node {
        lab.run(&["stack", "stop", NODES[2]]);
    }
    wait_until_idle(&lab, None);
    assert_eq!(node_of_app(&lab), Some(case.lost), "{}\n{}", case.name, lab.run(&["status"]));
    lab
}

fn node_of_app(lab: &Lab) -> Option<&'static str> {
    let located = shell(lab, "crm_resource --locate --quiet -r app");
    // On a node that cannot be fenced it still counts as active.
    NODES.into_iter().rfind(|node| located.contains(node))
}
