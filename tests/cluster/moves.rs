//! Successful moves.

use super::placement::{Placement, foretold};
use hatui_test_harness::lab::Lab;
use hatui_test_harness::operator::Operator;

/// The group moves together with the promoted instance that it needs.
pub(super) fn group(lab: &Lab) {
    let to = Placement::settled(lab).elsewhere("web-ip");
    let foretold = foretold(lab, &["resource", "move", "web", to]);
    let mut hand = Operator::on(lab);
    let title = format!("move web to {to}");
    hand.select(2, "web");
    hand.choose("f", &format!("move web to {to}"));
    hand.ready(&title);
    foretold.is_shown(&hand.terminal.screen());
    hand.confirm();
    let verdict = hand.verdict(&title, hatui_test_harness::operator::VERDICT);
    eprintln!("       {}", verdict.first);
    assert!(verdict.first.contains(": done in") && verdict.first.contains(" down "), "{}", verdict.page);
    foretold.came(lab);
    assert_eq!(Placement::now(lab).serves("store"), to, "store is not promoted there");
    let audit = hand.audit();
    assert!(audit.len() == 2 && audit[0].contains("--create") && audit[1].contains("--delete"), "{audit:?}");
}

/// Promotion with the key `p`, from the clone and from a node.
pub(super) fn promoted_role(lab: &Lab) {
    let from = Placement::settled(lab).serves("store").to_owned();
    let to = Placement::now(lab).elsewhere("store");
    let there = foretold(lab, &["resource", "promote", "store-clone", to]);
    let mut hand = Operator::on(lab);
    hand.act((2, "store-clone"), "p", &format!("promote store-clone on {to}"), &format!("move store-clone to {to}"));
    there.came(lab);
    hand.leave();
    let back = foretold(lab, &["resource", "promote", "store-clone", &from]);
    hand.act((1, &from), "p", "", &format!("move store-clone to {from}"));
    back.came(lab);
    assert_eq!(Placement::now(lab).serves("web-ip"), from);
}
