//! The return of a node has one forecast, and an action tells of each outage until its verdict.

use std::time::Duration;

use hatui_action::forecast::whatif::Question;
use hatui_sim::{Fault, FaultTarget};
use serde_json::json;

use super::{MINUTE, Pair, WITH_FENCING, assert_has};

const HOME: &str = r#"<constraints><rsc_location id="home" rsc="web" node="ha-node-1" score="2000"/>"#;

#[tokio::test(start_paused = true)]
async fn fencing_and_reboot_announce_the_move_back() {
    let mut pair = Pair::changed(WITH_FENCING, &[["<constraints>", HOME]]).await;
    let line = "web interrupted when ha-node-1 returns, then on ha-node-1";
    assert_has(&pair.what_if(Question::Reboot("ha-node-1".into())).await, &[line]);
    assert_has(&pair.preview("node fence ha-node-1").await, &[line]);
    assert_eq!(pair.json()["forecast"]["after_reboot"]["interrupted"], json!(["web"]));
    for command in ["node fence ha-node-1 --off", "node fence ha-node-2"] {
        assert!(!pair.preview(command).await.contains("returns"), "{command}");
    }
}

#[tokio::test(start_paused = true)]
async fn attributes_that_a_fencing_erases_are_set_again_at_the_return() {
    let mut pair = Pair::changed(WITH_FENCING, &[["<constraints>", HOME]]).await;
    pair.run("resource create ping ocf:pacemaker:ping host_list=10.10.0.1 clone").await;
    pair.run("constraint location web rule score=-INFINITY not_defined pingd").await;
    assert_has(&pair.preview("node fence ha-node-1").await, &["web interrupted when ha-node-1 returns"]);
}

#[tokio::test(start_paused = true)]
async fn result_has_the_outage_that_follows_a_short_one() {
    let batch = r#"<primitive id="batch" class="ocf" provider="pacemaker" type="Dummy">
        <operations><op id="batch-monitor" name="monitor" interval="5s"/></operations></primitive></resources>"#;
    let homes = format!(r#"{HOME}<rsc_location id="batch-home" rsc="batch" node="ha-node-1" score="2000"/>"#);
    let mut pair = Pair::changed(WITH_FENCING, &[["<constraints>", &homes], ["</resources>", batch]]).await;
    pair.run("node standby ha-node-1").await;
    pair.run("node online ha-node-1").await;
    assert_has(&pair.json()["verdict"]["down"].to_string(), &["batch", "web-app"]);
}

#[tokio::test(start_paused = true)]
async fn verdict_begins_with_the_service_that_is_down_and_its_way_back() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.0.demo.with_sim(|sim| sim.break_configuration(1, "web-app"));
    pair.preview("node standby ha-node-1").await;
    pair.confirm().await;
    pair.assert_outcome("failed");
    assert_has(&pair.json()["verdict"]["notes"][0].to_string(), &["web is down", "node online ha-node-1"]);
}

#[tokio::test(start_paused = true)]
async fn return_forgets_a_failure_and_meets_its_cause_again() {
    let second = r#"<constraints><rsc_location id="home" rsc="web" node="ha-node-2" score="2000"/>"#;
    let mut pair = Pair::changed(WITH_FENCING, &[["<constraints>", second]]).await;
    pair.0.pass(MINUTE).await;
    pair.0.demo.with_sim(|sim| sim.remove_program(1, "/usr/sbin/nginx"));
    pair.0.demo.with_sim(|sim| sim.inject(&Fault { what: FaultTarget::Resource("web-app".into()), repairs: false }));
    pair.0.pass(3 * MINUTE).await;
    assert!(pair.serves(0));
    let failure = "when ha-node-2 returns, start of web-app fails on ha-node-2";
    assert_has(&pair.what_if(Question::Reboot("ha-node-2".into())).await, &[failure]);
    assert_has(&pair.preview("node fence ha-node-2").await, &[failure]);
}

#[tokio::test(start_paused = true)]
async fn fencing_erases_a_fatal_failure_but_not_its_cause() {
    let mut pair =
        Pair::changed(WITH_FENCING, &[[r#"name="ip" value="10.10.0.100""#, r#"name="ip" value="none""#]]).await;
    pair.0.pass(MINUTE).await;
    assert_has(&pair.preview("node fence ha-node-1").await, &["start of web-ip fails on ha-node-2"]);
}

#[tokio::test(start_paused = true)]
async fn verdict_names_a_service_that_was_down_before_the_action() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.0.demo.with_sim(|sim| sim.break_configuration(1, "web-app"));
    pair.preview("node standby ha-node-1").await;
    pair.confirm().await;
    pair.preview("node maintenance ha-node-2").await;
    let page = pair.confirm().await;
    assert!(page.lines().next().unwrap().contains("; web is down"), "{page}");
    assert_eq!(pair.json()["verdict"]["outage"]["services"], json!(["web"]));
}

#[tokio::test(start_paused = true)]
async fn time_without_a_status_is_unknown_in_a_verdict() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("node standby ha-node-2").await;
    assert_eq!(pair.json()["verdict"]["unknown_ms"], 0);
    pair.preview("node online ha-node-2").await;
    pair.0.confirm("the action").await;
    pair.0.pass(Duration::from_secs(1)).await;
    pair.0.demo.with_sim(|sim| (0..2).for_each(|node| sim.kill_node(node)));
    assert_has(&pair.verdict().await, &["downtime unknown for "]);
    assert!(pair.json()["verdict"]["unknown_ms"].as_u64() > Some(10_000));
}
