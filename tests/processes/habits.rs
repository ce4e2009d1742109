//! What people type from the habit of other tools, and what they mistype.

use crate::scripts::{Home, hatui};

#[test]
fn usual_spellings_are_understood() {
    let home = Home::new("spellings");
    assert_eq!(hatui(&home, "version").out, hatui(&home, "--version").out);
    for (call, code, text) in [
        ("plan --help", 0, "node standby NODE..."),
        ("--help", 0, "hatui resource move web"),
        ("help node standby", 0, "node standby NODE..."),
        ("--demo two-nodes resorce move web", 64, "hatui resource move RESOURCE"),
        ("nodes", 64, "fix:   hatui node\n"),
        ("cluster staus", 64, "fix:   hatui cluster status"),
        ("quorum unlock", 64, "fix:   hatui quorum -h"),
        ("quorum unblock", 64, "fix:   on a node: pcs quorum unblock"),
        ("crm resource trace web", 64, "on a node: crm resource trace ..."),
        ("alert create path=/bin/true", 64, "on a node: pcs alert ..."),
        ("status xml", 64, "on a node: pcs status xml"),
        ("--demo resource move web", 64, "--demo needs a scenario"),
        ("completions fish", 0, "unstandby"),
        ("--demo two-nodes plan resource disable web --force --wait", 0, "Preview: stop web"),
        ("pcs resource move web -h", 0, "resource move RESOURCE [NODE]"),
        ("--demo two-nodes plan resource ban store-clone ha-node-2 --promoted", 0, "ban store-clone (Promoted)"),
        ("--demo two-nodes events --wait 30s", 0, "web-app"),
        ("--demo two-nodes check --timeout 1min", 0, ";;;0;60"),
        ("--demo two-nodes check --wait 30", 0, ";;;0;30"),
        ("--demo two-nodes events --wait 1h", 64, "from 1 to 600"),
        ("--demo two-nodes provision apply", 64, "unknown option: --demo"),
        ("provision plan --demo", 64, "hatui demo provision"),
        ("completion fish", 0, "unstandby"),
        ("--demo two-nodes plan move web", 0, "Preview: move web to ha-node-2"),
        ("--demo two-nodes node standby ha-node-2 -y", 64, "use --yes"),
        ("--demo two-nodes status -o json", 64, "use --json"),
        ("--demo two-nodes status --format json", 64, "use --json"),
        ("--demo two-nodes Status", 0, "HEALTHY"),
        ("--demo two-nodes plan Node Standby ha-node-2", 0, "Preview: standby ha-node-2"),
        ("--demo two-nodes plan node standby HA-NODE-2", 64, "did you mean ha-node-2?"),
        ("--demo two-nodes plan Cluster Rolling --reboot Always", 0, "reboot"),
        ("--demo two-nodes drill --only Move --client https://h:99999/", 64, "from 1 to 65535"),
        ("--demo two-nodes cluster rolling --client https://h:99999/ -- true", 64, "from 1 to 65535"),
        ("--demo two-nodes cluster rolling --client auto -- true", 64, "add --yes"),
    ] {
        let output = hatui(&home, &call.replace(' ', "|"));
        let printed = output.out + &output.err;
        assert!(output.code == code && printed.contains(text), "{call}: {printed}");
    }
}

#[test]
fn mistyped_name_gets_a_suggestion() {
    let home = Home::new("mistyped");
    for (call, meant) in [
        ("resource move wbe", "web"),
        ("resource stop wbe", "web"),
        ("resource clear wbe", "web"),
        ("resource clear web hanode-2", "ha-node-2"),
        ("resource cleanup hanode-2", "ha-node-2"),
        ("node standby hanode-2", "ha-node-2"),
        ("drbd connect stroe", "store"),
        ("why WEB", "web"),
        ("logs web_ip", "web-ip"),
        ("what-if node-down node-1", "ha-node-1"),
        ("what-if reboot node-1", "ha-node-1"),
        ("what-if resource-fail web node-1", "ha-node-1"),
    ] {
        let output = hatui(&home, &format!("{call} --demo two-nodes").replace(' ', "|"));
        assert!(output.code == 64 && output.err.contains(&format!("did you mean {meant}?")), "{call}: {}", output.err);
    }
}

#[test]
fn mistyped_node_of_drbd_gets_a_suggestion_in_the_refusal() {
    let home = Home::new("drbd-node");
    for action in ["drbd verify store node-1", "drbd resolve store --keep node-1"] {
        let output = hatui(&home, &format!("plan|--demo|split-brain|{action}"));
        assert!(output.code == 2 && output.out.contains("did you mean ha-node-1?"), "{}", output.out);
    }
}

#[test]
fn command_in_a_fix_is_not_wrapped() {
    let output = hatui(&Home::new("whole-fix"), "status|--demo|split-brain");
    assert!(output.out.contains("hatui --demo split-brain plan drbd resolve store --keep NODE"), "{}", output.out);
}

#[test]
fn json_says_where_a_group_runs() {
    let output = hatui(&Home::new("runs-on"), "--demo|two-nodes|status|--json");
    let status: serde_json::Value = serde_json::from_str(&output.out).unwrap();
    let web = status["resources"].as_array().unwrap().iter().find(|resource| resource["id"] == "web").unwrap();
    assert_eq!([&web["runs_on"], &web["nodes"]], [&serde_json::json!(["ha-node-1"]), &serde_json::json!([])]);
}
