//! An action that takes a node away says what the what-if of that node says, under each `no-quorum-policy`.

use std::time::Duration;

use hatui_action::forecast::whatif::Question;
use hatui_sim::{Fault, FaultTarget};
use serde_json::json;

use super::{Pair, WITH_FENCING, assert_has};

async fn three_nodes(replacements: &[[&str; 2]]) -> Pair {
    Pair::of_scenario(include_str!("../../../crates/sim/src/scenarios/three-nodes.toml").to_owned(), replacements).await
}

/// Two of three nodes run. Returns the one with `nfs`, and the other one.
async fn on_the_last_votes(policy: &str) -> (Pair, [&'static str; 2]) {
    let policy = format!(r#"name="no-quorum-policy" value="{policy}""#);
    let mut pair = three_nodes(&[[r#"name="no-quorum-policy" value="stop""#, &policy]]).await;
    pair.run("cluster stop ha-node-3").await;
    let is_first = pair.places("nfs-ip") == ["Started on ha-node-1"];
    (pair, if is_first { ["ha-node-1", "ha-node-2"] } else { ["ha-node-2", "ha-node-1"] })
}

#[tokio::test(start_paused = true)]
async fn fencing_that_costs_the_quorum_follows_the_policy() {
    for (policy, keeps_running, is_recovered) in
        [("stop", false, false), ("suicide", false, false), ("freeze", true, false), ("ignore", true, true)]
    {
        let (mut pair, [active, passive]) = on_the_last_votes(policy).await;
        for (victim, runs) in [(passive, keeps_running), (active, is_recovered)] {
            let preview = pair.preview(&format!("node fence {victim} --off")).await;
            assert_eq!(pair.places("nfs-ip").len(), usize::from(runs), "{policy}: {preview}");
            assert_eq!(preview.contains("quorum lost"), policy != "ignore", "{policy}: {preview}");

            let answer = pair.what_if(Question::NodesDown(vec![victim.into()])).await;
            let is_down = answer.lines().any(|line| line.contains("would stay down") && line.contains("nfs"));
            assert_eq!(is_down, !runs, "{policy}: {answer}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn fencing_of_the_survivor_is_confirmed_by_its_name() {
    let (mut pair, _) = on_the_last_votes("suicide").await;
    assert_has(&pair.preview("node fence ha-node-2").await, &["ha-node-1 would be fenced by no-quorum-policy"]);
    assert_eq!(pair.json()["confirm"], "fence:ha-node-1 ha-node-2");
    assert_eq!(pair.json()["forecast"]["fenced"], json!(["ha-node-1", "ha-node-2"]));

    pair.0.confirm("the fencing").await;
    while pair.fenced().is_empty() && pair.json()["verdict"].is_null() {
        pair.0.pass(Duration::from_millis(100)).await;
    }
    pair.0.pass(Duration::from_secs(1)).await;
    // The simulated node does not fence itself.
    pair.0.demo.with_sim(|sim| sim.inject(&Fault { what: FaultTarget::Power(0), repairs: false }));
    assert_has(&pair.verdict().await, &["no node reports any more"]);
    pair.assert_outcome("done, with warnings");
}

#[tokio::test(start_paused = true)]
async fn stop_of_a_node_is_refused_only_if_the_policy_ends_the_services() {
    for (policy, is_harmless) in [("stop", false), ("suicide", false), ("freeze", true), ("ignore", true)] {
        let (mut pair, [active, _]) = on_the_last_votes(policy).await;
        let answer = pair.what_if(Question::Reboot(active.into())).await;
        assert_eq!(answer.contains("would stay down"), !is_harmless, "{policy}: {answer}");

        let preview = pair.preview(&format!("cluster stop {active}")).await;
        assert_eq!(pair.json()["state"] == "ready", is_harmless, "{policy}: {preview}");
    }
}

#[tokio::test(start_paused = true)]
async fn last_vote_stays_until_the_services_have_moved() {
    let (mut pair, [active, passive]) = on_the_last_votes("freeze").await;
    pair.preview(&format!("cluster stop {active}")).await;
    assert_has(&pair.page(), &["until the services have moved"]);
    pair.confirm().await;
    pair.assert_outcome("done");
    assert_eq!(pair.places("nfs-ip"), [format!("Started on {passive}")]);
}

#[tokio::test(start_paused = true)]
async fn no_policy_keeps_the_services_without_quorum_if_a_watchdog_fences() {
    let options =
        r#"name="no-quorum-policy" value="ignore"/><nvpair id="watchdog" name="stonith-watchdog-timeout" value="10s""#;
    let mut pair = three_nodes(&[[r#"name="no-quorum-policy" value="stop""#, options]]).await;
    pair.run("cluster stop ha-node-3").await;
    assert_has(&pair.preview("cluster stop ha-node-2").await, &["quorum is lost without ha-node-2"]);
    assert_eq!(pair.json()["state"], "refused");

    let preview = pair.preview("node fence ha-node-2").await;
    assert_eq!(pair.places("nfs-ip"), [""; 0], "{preview}");
}

#[tokio::test(start_paused = true)]
async fn node_that_is_online_already_does_not_hold_the_others_back() {
    let mut pair = three_nodes(&[]).await;
    pair.run("node standby ha-node-3").await;
    pair.run("node online ha-node-1 ha-node-3").await;
    let undo = pair.json()["undo"].to_string();
    assert!(undo.contains("ha-node-3") && !undo.contains("ha-node-1"), "{undo}");

    assert_has(&pair.preview("node online ha-node-1 ha-node-3").await, &["nothing to do"]);
}

#[tokio::test(start_paused = true)]
async fn promoted_role_stays_where_its_agent_raises_the_score() {
    let mut pair = three_nodes(&[]).await;
    for node in ["ha-node-1", "ha-node-2", "ha-node-3"] {
        let preview = pair.preview(&format!("resource promote db-clone {node}")).await;
        assert!(!preview.contains("temporary constraint is removed, the cluster would"), "{preview}");
    }
}

#[tokio::test(start_paused = true)]
async fn restart_of_a_promoted_instance_leaves_its_node_open() {
    let mut pair = three_nodes(&[[r#"id="db-before-db-ip" kind="Mandatory""#, r#"id="loose" kind="Optional""#]]).await;
    let preview = pair.preview("resource update db state=/run/db").await;
    assert_has(&preview, &["the services on db would run on ha-node-1 or ha-node-2 or ha-node-3"]);
    assert_eq!(pair.json()["forecast"]["later"][0]["action"], "promote", "{preview}");
}

#[tokio::test(start_paused = true)]
async fn copy_that_has_no_score_beside_a_primary_takes_over() {
    let name = r#"name="drbd_resource" value="store"/>"#;
    let withholding =
        format!(r#"{name}<nvpair id="withhold" name="remove_master_score_if_peer_primary" value="true"/>"#);
    let mut pair = Pair::changed(WITH_FENCING, &[[name, &withholding]]).await;

    for question in [Question::NodesDown(vec!["ha-node-1".into()]), Question::Reboot("ha-node-1".into())] {
        let answer = pair.what_if(question).await;
        assert!(!answer.contains("stays down") && !answer.contains("stay down"), "{answer}");
    }
    pair.run("resource move web").await;
    assert!(pair.serves(1));
    pair.run("node standby ha-node-2").await;
    assert!(pair.serves(0));
}
