//! One small cluster for each kind of element.

use std::time::{Duration, SystemTime};

use serde_json::json;

use super::{DUMMY, RECORDED, Record, Sections, bundle, clone, findings, items, location, primitive, service};

fn sections(resources: String, constraints: String) -> Sections {
    Sections { resources, constraints, ..Sections::default() }
}

fn only_on_a(resource: &str) -> String {
    location(resource, "a", "0").replace("/>", r#" resource-discovery="exclusive"/>"#)
}

#[test]
fn a_clone_is_complete_on_the_nodes_that_it_is_meant_for() {
    let resources = clone("confined", "") + &clone("follower", "") + &clone("short", "");
    let together = r#"<rsc_colocation id="with" rsc="follower" with-rsc="confined" score="INFINITY"/>"#;
    let bans = location("short", "b", "-INFINITY") + &location("short", "c", "-INFINITY");
    let Some(record) = Record::running("clones", &sections(resources, only_on_a("confined") + together + &bans)) else {
        return;
    };
    record.replace(r#"<rsc_location id="short-on-b".*"#, "");
    let status = record.ask("status");
    assert!(findings(&status, "confined").is_empty() && findings(&status, "follower").is_empty(), "{status}");
    assert_eq!(
        findings(&status, "short"),
        [
            "short: 1 of 2 instances running",
            "short is stopped on c, because short is banned there (constraint short-on-c)"
        ]
    );
}

#[test]
fn a_bundle_is_promoted_on_another_host_and_its_service_can_fail() {
    let Some(record) = Record::running("bundle", &sections(bundle("box", 3, 1), String::new())) else { return };
    let answer = record.ask("what-if|node-down|a");
    let outcome = service(&answer, "box");
    assert_eq!(json!([outcome["now"], outcome["fate"], outcome["then"]]), json!([["a"], "recovered", ["b"]]));
    assert_eq!(answer["outlook"], "fine", "{answer}");
    let failure = record.ask("what-if|node-down|box-0");
    assert_eq!(failure["answers"][0]["question"]["resource"], "box-podman-0");
    assert_ne!(failure["outlook"], "unknown", "{failure}");
}

#[test]
fn a_service_in_a_guest_is_lost_with_the_only_host() {
    let resources = primitive("vm", "remote-node=guest") + &primitive("app", "");
    let constraints = only_on_a("vm") + &only_on_a("app").replace(r#""a""#, r#""guest""#);
    let Some(record) = Record::running("guest", &sections(resources, constraints)) else { return };
    assert_eq!(service(&record.ask("what-if|node-down|a"), "app")["fate"], "down");
}

#[test]
fn the_loss_of_a_guest_is_detected_without_a_monitor_of_its_machine() {
    let machine = r#"<primitive id="vm" class="ocf" provider="pacemaker" type="Dummy">
<meta_attributes id="vm-meta"><nvpair id="vm-node" name="remote-node" value="guest"/></meta_attributes></primitive>"#;
    let cluster = sections(primitive("app", "") + machine, location("app", "guest", "100"));
    let Some(record) = Record::running("unmonitored-guest", &cluster) else { return };
    assert_ne!(service(&record.ask("what-if|node-down|guest"), "app")["fate"], "down");
}

#[test]
fn an_offline_node_is_explained_by_its_resource_or_by_what_is_not_recorded() {
    let remote = primitive("far", "target-role=Stopped").replace("Dummy", "remote");
    let resources = primitive("vm", "remote-node=guest target-role=Stopped") + &remote;
    let Some(record) = Record::new("offline", &sections(resources, String::new())) else { return };
    record.advance(&["--node-fail", "c"]);
    let status = record.ask("status");
    assert_eq!(findings(&status, "guest"), ["guest node guest OFFLINE: vm disabled"]);
    assert_eq!(findings(&status, "far")[0], "remote node far OFFLINE: connection disabled");
    assert_eq!(findings(&status, "c"), ["c OFFLINE, stopped or fenced (fence history not recorded)"]);
}

#[test]
fn a_rule_bans_a_fence_device_and_a_disabled_service_needs_no_failover() {
    let ban = r#"<rsc_location id="ban" rsc-pattern="^fen"><rule id="rule" score="-INFINITY">
<expression id="test" attribute="&#35;uname" operation="ne" value="c"/></rule></rsc_location>"#;
    let cluster = sections(primitive("app", "target-role=Started"), location("app", "a", "5") + ban);
    let Some(record) = Record::running("device", &cluster) else { return };
    record.replace(r#"value="Started""#, r#"value="Stopped""#);
    let status = record.ask("status");
    assert_eq!(findings(&status, "c"), ["c cannot be fenced: fence device fence banned from the other nodes"]);
    assert!(findings(&status, "a").is_empty(), "{status}");
}

#[test]
fn an_order_between_a_tag_and_a_template_holds_for_their_resources() {
    let derived = format!(r#"<template id="base" {DUMMY}/><primitive id="app" template="base"/>"#);
    let order = r#"<rsc_order id="order" first="storage" then="base"/>"#.to_owned();
    let others = r#"<tags><tag id="storage"><obj_ref id="disk"/></tag></tags>"#.to_owned();
    let cluster = Sections { others, ..sections(derived + &primitive("disk", "target-role=Stopped"), order) };
    let Some(record) = Record::new("tags", &cluster) else { return };
    let status = record.ask("status");
    assert!(findings(&status, "app")[0].contains("waits for disk"), "{status}");
}

#[test]
fn a_failure_expires_by_the_time_of_the_record() {
    let resources = primitive("recent", "failure-timeout=600") + &primitive("old", "failure-timeout=30");
    let Some(record) = Record::running("failures", &sections(resources, only_on_a("recent") + &only_on_a("old")))
    else {
        return;
    };
    let failures = ["--op-inject=recent_monitor_10000@a=7", "--op-inject=old_monitor_10000@a=7"];
    record.simulate(&[&failures[..], &["--save-input", record.file.to_str().unwrap()]].concat());
    record.replace(r#"(last-rc-change|value)="\d{10}""#, &format!(r#"$1="{}""#, RECORDED - 60));
    let status = record.ask("status");
    let failed: Vec<_> = items(&status["failures"]).iter().map(|failure| &failure["resource"]).collect();
    assert_eq!(failed, ["recent"], "{status}");
    assert!(status.to_string().contains("22:12:20"), "{status}");
}

#[test]
fn a_dated_ban_holds_at_the_time_of_a_plain_file() {
    let ban = r#"<rsc_location id="ban" rsc="app"><rule id="rule" score="-INFINITY">
<expression id="test" attribute="site" operation="ne" value="west"/>
<date_expression id="until" operation="lt" end="2023-11-15"/></rule></rsc_location>"#;
    let Some(record) = Record::running("dated", &sections(primitive("app", ""), ban.to_owned())) else { return };
    record.replace(r#"execution-date="\d+""#, "");
    let file = std::fs::File::open(&record.file).unwrap();
    file.set_modified(SystemTime::UNIX_EPOCH + Duration::from_secs(RECORDED)).unwrap();
    assert_eq!(service(&record.ask("what-if|node-down|a"), "app")["fate"], "down");
}

#[test]
fn a_record_opens_although_a_lost_ticket_has_all_nodes_fenced() {
    let ticket = r#"<rsc_ticket id="needs" ticket="site" rsc="app" loss-policy="fence"/>"#.to_owned();
    let Some(record) = Record::new("ticket", &sections(clone("app", ""), ticket)) else { return };
    record.advance(&["--ticket-grant", "site"]);
    record.replace(r#"granted="true""#, r#"granted="false""#);
    record.replace(r#"dc-uuid="1""#, "");
    let status = record.ask("status");
    assert_eq!(items(&status["nodes"]).len(), 3, "{status}");
}

#[test]
fn a_frozen_resource_needs_its_ticket_and_no_cleanup() {
    let ticket = r#"<rsc_ticket id="needs" rsc="app" ticket="site" loss-policy="freeze"/>"#.to_owned();
    let Some(record) = Record::new("frozen", &sections(primitive("app", ""), ticket)) else { return };
    record.advance(&["--ticket-grant", "site"]);
    record.advance(&["--ticket-revoke", "site"]);
    let status = record.ask("status");
    assert_eq!(findings(&status, "app"), ["app blocked on b (loss-policy=freeze)"]);
    assert!(status["headline"].to_string().contains("ticket site not granted"), "{status}");
    assert!(!status.to_string().contains("cleanup"), "{status}");
}

#[test]
fn a_clone_whose_instances_all_restart_does_not_keep_running() {
    let order = r#"<rsc_order id="order" first="disk" then="web"/>"#;
    let cluster = sections(primitive("disk", "") + &clone("web", ""), location("disk", "a", "5") + order);
    let Some(record) = Record::running("restarts", &cluster) else { return };
    assert_eq!(service(&record.ask("what-if|node-down|a"), "web")["fate"], "recovered");
}

#[test]
fn a_ban_by_a_rule_names_what_applies_to_its_resource() {
    let bans = r#"<rsc_location id="of-other" rsc="other"><rule id="shared" score="-INFINITY">
<expression id="test" attribute="site" operation="ne" value="home" value-source="meta"/></rule></rsc_location>
<rsc_location id="of-app" rsc="app1"><rule id-ref="shared"/></rsc_location>
<rsc_location id="by-pattern" rsc-pattern="^app(.)"><rule id="ready" score="-INFINITY">
<expression id="is-ready" attribute="ready-%1" operation="not_defined"/></rule></rsc_location>"#;
    let resources = primitive("other", "") + &primitive("app1", "home=north");
    let Some(record) = Record::new("shared-rule", &sections(resources, bans.to_owned())) else { return };
    let answer = record.ask("why|app1").to_string();
    for text in ["of-app", "site ne the meta attribute home", "ready-1 is not set"] {
        assert!(answer.contains(text), "{text}: {answer}");
    }
    assert!(!answer.contains("of-other"), "{answer}");
}

#[test]
fn a_pending_start_is_down_and_needs_no_repair() {
    let Some(record) = Record::new("starting", &sections(primitive("app", ""), String::new())) else { return };
    let pending = r#"$0<lrm id="1"><lrm_resources><lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="app_last_0" operation="start" interval="0" call-id="-1" op-status="-1" rc-code="193"/>
</lrm_resource></lrm_resources></lrm>"#;
    record.replace(r#"<node_state id="1"[^>]*>"#, pending);
    let status = record.ask("status");
    assert_eq!(findings(&status, "app"), ["app DOWN: Starting on a"]);
    assert!(status.to_string().contains("wait for the start to finish"), "{status}");
}

#[test]
fn dates_in_a_configuration_without_a_status_are_evaluated() {
    let expired = r#"<rsc_location id="old" rsc="fence"><rule id="rule" score="5">
<date_expression id="end" operation="lt" end="2000-01-01"/></rule></rsc_location>"#;
    let Some(record) = Record::new("no-status", &sections(String::new(), expired.to_owned())) else { return };
    record.replace(r#"(?s) execution-date="\d+"|<status>.*</status>"#, "");
    let listing = record.ask("config|old").to_string();
    assert!(listing.contains("selects no node"), "{listing}");
}

#[test]
fn resources_that_the_status_leaves_out_are_named() {
    let resources = clone("none", "clone-max=0") + &bundle("box", 0, 0) + &clone("all", "");
    let Some(record) = Record::running("unlisted", &sections(resources, String::new())) else { return };
    let status = record.ask("status");
    assert_eq!(findings(&status, "none"), ["none has no instance: clone-max=0"]);
    // Pacemaker gives a bundle at least one replica.
    assert!(findings(&status, "box").is_empty() && findings(&status, "all").is_empty(), "{status}");
}

#[test]
fn an_agent_that_only_observes_is_no_service() {
    for (agent, is_service) in
        [("storage-mon", false), ("ifspeed", false), ("ClusterMon", false), ("MailTo", false), ("Dummy", true)]
    {
        let cluster = sections(primitive("app", "").replace("Dummy", agent), location("app", "a", "5"));
        let Some(record) = Record::running(&format!("observer-{agent}"), &cluster) else { return };
        let plan = record.ask("plan|resource|restart|app");
        assert_eq!(plan["preview"]["claim"]["holds"] == false, is_service, "{agent}: {plan}");
    }
}
