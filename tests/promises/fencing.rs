//! The fence devices that a release has added for a platform, and the node attributes with which its drill has verified or refuted them.

use hatui_test_harness::require_command;
use serde_json::Value;

use crate::{Home, RELEASE_0_8, RELEASE_0_9, released};

const NODES: [&str; 2] = ["ha-node-1", "ha-node-2"];

/// The nodes whose loss `what-if` answers with an unverified device.
fn unverified(home: &Home, cib: &str) -> Vec<&'static str> {
    std::fs::write(home.0.join("cib.xml"), cib).unwrap();
    let is_unverified = |node: &&str| {
        let output = home.hatui(&format!("what-if node-down {node} --json --from cib.xml"));
        let document: Value = serde_json::from_slice(&output.stdout).unwrap();
        let answer = &document["answers"][0];
        assert_eq!(answer["fences"][0]["node"], *node, "{document:#}");
        answer["reasons"].to_string().contains(&format!("fence-{node} is not verified"))
    };
    NODES.into_iter().filter(is_unverified).collect()
}

/// The upgrade step for devices with a plug of their own.
fn with_host_argument(cib: &str) -> String {
    let list = regex::Regex::new(r#"<nvpair id="([^"]*)" name="pcmk_host_list""#).unwrap();
    list.replace_all(cib, r#"<nvpair id="$1-argument" name="pcmk_host_argument" value="plug"/>$0"#).into_owned()
}

#[test]
fn devices_that_release_0_8_has_verified_are_verified_once_their_call_has_one_plug() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let home = Home::new("verified");
    for platform in ["pve", "vbox"] {
        let cib = |name: &str| released(RELEASE_0_8, &format!("fencing/{platform}/cib-{name}.xml"));
        assert_eq!(unverified(&home, &with_host_argument(&cib("completed"))), NODES, "{platform}");
        assert!(unverified(&home, &cib("verified")).contains(&NODES[1]), "{platform}");
        assert_eq!(unverified(&home, &with_host_argument(&cib("verified"))), [""; 0], "{platform}");
    }
}

#[test]
fn attribute_of_release_0_8_verifies_only_its_device_with_that_address_and_plug() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let home = Home::new("verified-changed");
    let cib = with_host_argument(&released(RELEASE_0_8, "fencing/pve/cib-verified.xml"));
    for (old, new, expected) in [
        (r#"name="hatui-verified-fence-ha-node-1""#, r#"name="other""#, &NODES[..1]),
        (r#"name="plug" value="102""#, r#"name="plug" value="100""#, &NODES[1..]),
        (r#"name="ip" value="10.77.0.1""#, r#"name="ip" value="10.77.0.2""#, &NODES[..]),
    ] {
        assert!(cib.contains(old), "{old}");
        assert_eq!(unverified(&home, &cib.replace(old, new)), expected, "{new}");
    }
}

#[test]
fn refutation_and_failed_call_of_release_0_9_stand_before_and_after_the_upgrade_step() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let home = Home::new("refuted");
    let stored = released(RELEASE_0_9, "fencing/cib-refuted.xml");
    for (cib, has_two_plugs) in [(with_host_argument(&stored), false), (stored, true)] {
        std::fs::write(home.0.join("cib.xml"), cib).unwrap();
        let status: Value = serde_json::from_slice(&home.hatui("status --json --from cib.xml").stdout).unwrap();
        let severity = |rule: &str| {
            let finding = status["findings"].as_array().unwrap().iter().find(|finding| finding["rule"] == rule);
            finding.and_then(|finding| finding["severity"].as_str())
        };
        assert_eq!(severity("fence-refuted"), Some("critical"), "{status:#}");
        assert_eq!(severity("fence-call-failed"), Some("warning"), "{status:#}");
        assert_eq!(severity("fence-plug-conflict").is_some(), has_two_plugs, "{status:#}");
    }
}
