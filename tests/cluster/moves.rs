//! Successful moves.

use super::placement::{Placement, predict};
use hatui_test_harness::lab::Lab;
use hatui_test_harness::operator::Operator;

/// The group moves together with the promoted instance that it needs.
pub(super) fn group(lab: &Lab) {
    let to = Placement::settled(lab).other_node("web-ip");
    let prediction = predict(lab, &["resource", "move", "web", to]);
    let mut operator = Operator::on(lab);
    let title = format!("move web to {to}");
    operator.select(2, "web");
    operator.choose("f", &format!("move web to {to}"));
    operator.wait_for_preview(&title);
    prediction.assert_shown(&mut operator);
    operator.confirm();
    let verdict = operator.verdict(&title, hatui_test_harness::operator::VERDICT_TIMEOUT);
    eprintln!("       {}", verdict.first);
    assert!(verdict.first.contains(": done in") && verdict.first.contains(" down "), "{}", verdict.page);
    prediction.assert_result(lab);
    assert_eq!(Placement::now(lab).active_node("store"), to, "store is not promoted there");
    let audit = operator.audit();
    assert!(audit.len() == 2 && audit[0].contains("--create") && audit[1].contains("--delete"), "{audit:?}");
}

/// Promotion with the key `p`, from the clone and from a node.
pub(super) fn promoted_role(lab: &Lab) {
    let from = Placement::settled(lab).active_node("store").to_owned();
    let to = Placement::now(lab).other_node("store");
    let forward = predict(lab, &["resource", "promote", "store-clone", to]);
    let mut operator = Operator::on(lab);
    operator.act((2, "store-clone"), "p", &format!("move store-clone to {to}"), &format!("move store-clone to {to}"));
    forward.assert_result(lab);
    operator.close_page();
    let back = predict(lab, &["resource", "promote", "store-clone", &from]);
    operator.act((1, &from), "p", "", &format!("move store-clone to {from}"));
    back.assert_result(lab);
    assert_eq!(Placement::now(lab).active_node("web-ip"), from);
}
