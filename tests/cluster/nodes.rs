//! Actions on nodes, and maintenance.

use super::placement::{Placement, crm_mon_attribute, foretold};
use hatui_test_harness::lab::{Lab, NODES};
use hatui_test_harness::operator::{Operator, VERDICT};

fn power_log(lab: &Lab) -> String {
    std::fs::read_to_string(lab.directory.join("log/power.log")).unwrap_or_default()
}

/// Fences the node with the services: they are recovered as in the preview. A wrong name runs nothing.
pub(super) fn fence(lab: &Lab) {
    let node = Placement::settled(lab).serves("store").to_owned();
    let foretold = foretold(lab, &["stonith", "fence", &node]);
    assert_eq!(foretold.plan["confirm"].as_str(), Some(node.as_str()));
    // The node stays off, so that the result can be compared.
    lab.run(&["fence-fault", &node, "noboot"]);
    let title = format!("fence {node} (reboot)");
    let mut hand = Operator::on(lab);
    hand.press("B", "the fencing board", |screen| screen.contains("none in the fence history"));
    hand.press("r", "the checks", |screen| screen.contains(": ok at ") && !screen.contains(": running"));
    assert!(!hand.terminal.screen().contains("failed"), "{}", hand.terminal.screen());
    let before = power_log(lab);
    hand.choose("F", &format!("reboot {node}"));
    hand.ready(&title);
    foretold.is_shown(&hand.terminal.screen());
    hand.press("ha-node-9", "the typed name", |screen| screen.contains("to confirm: ha-node-9"));
    hand.press("\r", "the refusal", |screen| screen.contains("wrong name: nothing was run"));
    hand.press("\x15", "an empty field", |screen| screen.contains("to confirm: ▏"));
    hand.press("\r", "the refusal of no name", |screen| screen.contains("wrong name: nothing was run"));
    assert!(hand.audit().is_empty() && power_log(lab) == before, "a wrong name ran something");
    hand.press(&node, "the name", |screen| screen.contains(&format!("to confirm: {node}")));
    hand.press("\r", "the running action", |screen| !screen.contains("to confirm: "));
    let verdict = hand.verdict(&title, VERDICT);
    eprintln!("       {}", verdict.first);
    assert!(verdict.first.contains(": done in"), "{}", verdict.page);
    let log = power_log(lab);
    let asked = log[before.len()..].lines().filter(|line| line.contains(&format!("reboot {node}: asked"))).count();
    assert_eq!(asked, 1, "{log}");
    foretold.came(lab);
    let audit = hand.audit();
    assert!(audit.len() == 1 && audit[0].contains("stonith_admin --reboot"), "{audit:?}");
}

/// Standby, then undo with the key `u`.
pub(super) fn standby(lab: &Lab) {
    let node = Placement::settled(lab).serves("web-ip").to_owned();
    let away = foretold(lab, &["node", "standby", &node]);
    let mut hand = Operator::on(lab);
    let verdict = hand.act((1, &node), "s", "", &format!("standby {node}"));
    eprintln!("       {}", verdict.first);
    away.came(lab);
    assert_eq!(crm_mon_attribute(lab, "node", &node, "standby").as_deref(), Some("true"));
    let back = foretold(lab, &["node", "online", &node]);
    let title = format!("end standby of {node}");
    hand.terminal.keys("u");
    hand.ready(&title);
    back.is_shown(&hand.terminal.screen());
    hand.confirm();
    let verdict = hand.verdict(&title, VERDICT);
    assert!(verdict.first.contains(": done"), "{}", verdict.page);
    back.came(lab);
    assert_eq!(crm_mon_attribute(lab, "node", &node, "standby").as_deref(), Some("false"));
}

/// Maintenance of a node, a resource and the cluster; nothing moves.
pub(super) fn maintenance(lab: &Lab) {
    let before = Placement::settled(lab);
    let mut hand = Operator::on(lab);
    let node = NODES[1];
    let assert_attribute = |kind: &str, name: &str, attribute: &str, wanted: &str, what: &str| {
        assert_eq!(crm_mon_attribute(lab, kind, name, attribute).as_deref(), Some(wanted), "{what}");
    };
    let title = format!("start maintenance of {node}");
    hand.act((1, node), "m", &title, &title);
    assert_attribute("node", node, "maintenance", "true", "node in maintenance");
    hand.leave();
    let title = format!("end maintenance of {node}");
    hand.act((1, node), "m", &title, &title);
    assert_attribute("node", node, "maintenance", "false", "node out of maintenance");
    hand.leave();
    hand.act((2, "slow"), "m", "start maintenance of slow", "start maintenance of slow");
    assert_attribute("resource", "slow", "managed", "false", "slow unmanaged");
    hand.leave();
    hand.act((2, "slow"), "m", "end maintenance of slow", "end maintenance of slow");
    assert_attribute("resource", "slow", "managed", "true", "slow managed");
    hand.leave();
    hand.act((2, "slow"), "m", "maintenance of the whole cluster", "start maintenance of the cluster");
    assert_attribute("cluster_options", "", "maintenance-mode", "true", "cluster in maintenance");
    hand.leave();
    let title = "end maintenance of the cluster";
    hand.act((2, "slow"), "m", title, title);
    assert_attribute("cluster_options", "", "maintenance-mode", "false", "cluster out of maintenance");
    assert_eq!(Placement::settled(lab), before, "something moved");
    assert_eq!(hand.audit().len(), 6);
}
