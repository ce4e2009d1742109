//! Cleanup of failures, and a failure during an action.

use std::process::Stdio;
use std::time::Duration;

use super::leftovers::{constraints, running_node};
use super::placement::{Placement, crm_mon_attribute, foretold};
use hatui_test_harness::lab::{Lab, NODES};
use hatui_test_harness::operator::{Operator, VERDICT};
use hatui_test_harness::screen::instances;

/// Whether the screen shows a resource as failed.
fn failed(screen: &str, id: &str) -> bool {
    let nodes = NODES.map(str::to_owned);
    instances(screen, &[id.to_owned()], &nodes).iter().any(|one| one.word == "FAILED")
}

pub(super) fn cleanup(lab: &Lab) {
    let node = Placement::settled(lab).serves("batch").to_owned();
    let mut hand = Operator::on(lab);
    // The resource stays failed until cleanup.
    lab.run(&["exec", NODES[0], "crm_attribute", "-t", "op_defaults", "-n", "on-fail", "-v", "block"]);
    lab.run(&["kill-resource", "batch", &node]);
    hand.terminal.wait("the failure of batch", Duration::from_secs(30), |screen| failed(screen, "batch"));
    let foretold = foretold(lab, &["resource", "cleanup", "batch"]);
    let title = "clean up failures of batch";
    hand.select(2, "batch");
    hand.choose("c", "clean up batch");
    hand.ready(title);
    foretold.is_shown(&hand.terminal.screen());
    hand.confirm();
    let verdict = hand.verdict(title, VERDICT);
    eprintln!("       {}; foretold: {:?}", verdict.first, foretold.operations);
    assert!(verdict.first.contains(": done"), "{}", verdict.page);
    foretold.came(lab);
    assert_eq!(crm_mon_attribute(lab, "resource", "batch", "failed").as_deref(), Some("false"));
}

fn feed(lab: &Lab, args: &[&str], xml: &str) {
    let args = [&["exec", running_node(lab), "cibadmin"], args, &["--xml-text", xml]].concat();
    lab.run(&args);
}

/// The verdict shows the blocked resource and the reason; the temporary constraint is removed.
pub(super) fn stop_fails(lab: &Lab) {
    const STUBBORN: &str = r#"<primitive id="stubborn" class="ocf" provider="lab" type="Stubborn"><operations>
        <op id="stubborn-stop" name="stop" interval="0" timeout="20s" on-fail="block"/>
        <op id="stubborn-monitor" name="monitor" interval="10s" timeout="20s"/></operations></primitive>"#;
    feed(lab, &["--create", "--scope", "resources"], STUBBORN);
    let on = Placement::settled(lab).serves("stubborn").to_owned();
    lab.feed(&on, &["touch", "/run/Stubborn-stubborn.holds"], Stdio::null());
    let to = Placement::now(lab).elsewhere("stubborn");
    let title = format!("move stubborn to {to}");
    let mut hand = Operator::on(lab);
    hand.select(2, "stubborn");
    hand.choose("f", &format!("move stubborn to {to}"));
    hand.ready(&title);
    hand.confirm();
    let verdict = hand.verdict(&title, VERDICT);
    eprintln!("       {}", verdict.first);
    let wanted = [
        "failed after".to_owned(),
        "stubborn is blocked".to_owned(),
        format!("stop of stubborn failed on {on}"),
        "it is held and does not let go".to_owned(),
        "temporary changes were undone".to_owned(),
    ];
    for expected in wanted {
        assert!(verdict.contains(&expected), "{expected:?} is missing:\n{}", verdict.page);
    }
    assert_eq!(constraints(lab), Vec::<String>::new());
    let audit = hand.audit();
    assert!(audit.len() == 2 && audit[1].contains("--delete"), "{audit:?}");
    // Scripts get an exit code.
    let nodes = ["-n", NODES[0], "-n", NODES[1], "-n", NODES[2]];
    let (code, text) = lab.status(&[&["run", "--yes", "resource", "move", "stubborn", to], &nodes[..]].concat());
    assert!(code == 2 && text.contains("stubborn is blocked"), "exit {code}\n{text}");
    drop(hand);
    lab.run(&["exec", &on, "rm", "/run/Stubborn-stubborn.holds"]);
    lab.run(&["exec", &on, "crm_resource", "--cleanup", "-r", "stubborn"]);
    lab.run(&["settle", "60"]);
    feed(lab, &["--delete", "--scope", "resources"], r#"<primitive id="stubborn"/>"#);
    lab.run(&["settle", "60"]);
}
