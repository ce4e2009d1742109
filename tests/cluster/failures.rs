//! Cleanup of failures, and a failure during an action.

use std::process::Stdio;
use std::time::Duration;

use super::leftovers::{constraints, running_node};
use super::placement::{Placement, crm_mon_attribute, predict};
use hatui_test_harness::lab::{Lab, NODES};
use hatui_test_harness::operator::{Operator, VERDICT_TIMEOUT};
use hatui_test_harness::screen::instances;

/// Whether the screen shows a resource as failed.
fn failed(screen: &str, id: &str) -> bool {
    let nodes = NODES.map(str::to_owned);
    instances(screen, &[id.to_owned()], &nodes).iter().any(|one| one.state == "FAILED")
}

pub(super) fn cleanup(lab: &Lab) {
    let node = Placement::settled(lab).active_node("batch").to_owned();
    let mut operator = Operator::on(lab);
    // The resource stays failed until cleanup.
    lab.run(&["exec", NODES[0], "crm_attribute", "-t", "op_defaults", "-n", "on-fail", "-v", "block"]);
    lab.run(&["kill-resource", "batch", &node]);
    operator.terminal.wait("the failure of batch", Duration::from_secs(30), |screen| failed(screen, "batch"));
    let prediction = predict(lab, &["resource", "cleanup", "batch"]);
    let title = "clean up failures of batch";
    operator.select(2, "batch");
    operator.choose("c", "clean up batch");
    operator.wait_for_preview(title);
    prediction.assert_shown(&mut operator);
    operator.confirm();
    let verdict = operator.verdict(title, VERDICT_TIMEOUT);
    eprintln!("       {}; foretold: {:?}", verdict.first, prediction.operations);
    assert!(verdict.first.contains(": done"), "{}", verdict.page);
    prediction.assert_result(lab);
    assert_eq!(crm_mon_attribute(lab, "resource", "batch", "failed").as_deref(), Some("false"));
}

fn cibadmin(lab: &Lab, args: &[&str], xml: &str) {
    let args = [&["exec", running_node(lab), "cibadmin"], args, &["--xml-text", xml]].concat();
    lab.run(&args);
}

/// The verdict shows the blocked resource and the reason; the temporary constraint is removed.
pub(super) fn stop_fails(lab: &Lab) {
    const STUBBORN: &str = r#"<primitive id="stubborn" class="ocf" provider="lab" type="Stubborn"><operations>
        <op id="stubborn-stop" name="stop" interval="0" timeout="20s" on-fail="block"/>
        <op id="stubborn-monitor" name="monitor" interval="10s" timeout="20s"/></operations></primitive>"#;
    cibadmin(lab, &["--create", "--scope", "resources"], STUBBORN);
    let on = Placement::settled(lab).active_node("stubborn").to_owned();
    lab.exec_with_stdin(&on, &["touch", "/run/Stubborn-stubborn.holds"], Stdio::null());
    let to = Placement::now(lab).other_node("stubborn");
    let title = format!("move stubborn to {to}");
    let mut operator = Operator::on(lab);
    operator.select(2, "stubborn");
    operator.choose("f", &format!("move stubborn to {to}"));
    operator.wait_for_preview(&title);
    operator.confirm();
    let verdict = operator.verdict(&title, VERDICT_TIMEOUT);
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
    let audit = operator.audit();
    assert!(audit.len() == 2 && audit[1].contains("--delete"), "{audit:?}");
    // Scripts get an exit code.
    let nodes = ["-n", NODES[0], "-n", NODES[1], "-n", NODES[2]];
    let (code, text) = lab.run_hatui(&[&["run", "--yes", "resource", "move", "stubborn", to], &nodes[..]].concat());
    assert!(code == 2 && text.contains("stubborn is blocked"), "exit {code}\n{text}");
    drop(operator);
    lab.run(&["exec", &on, "rm", "/run/Stubborn-stubborn.holds"]);
    lab.run(&["exec", &on, "crm_resource", "--cleanup", "-r", "stubborn"]);
    lab.run(&["settle", "60"]);
    cibadmin(lab, &["--delete", "--scope", "resources"], r#"<primitive id="stubborn"/>"#);
    lab.run(&["settle", "60"]);
}
