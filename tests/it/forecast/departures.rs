//! An action that takes a node away says what the what-if of that node says, under each `no-quorum-policy`.

use hatui::action::forecast::whatif::Question;
use serde_json::json;

use super::{Pair, WITH_FENCING, assert_has};

async fn three_nodes(replacements: &[[&str; 2]]) -> Pair {
    Pair::of_scenario(include_str!("../../../src/sim/scenarios/three-nodes.toml").to_owned(), replacements).await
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
            let is_down = answer.lines().any(|line| line.contains("stays down:") && line.contains("nfs"));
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
}

#[tokio::test(start_paused = true)]
async fn stop_of_a_node_is_refused_only_if_the_policy_ends_the_services() {
    for (policy, is_harmless) in [("stop", false), ("suicide", false), ("freeze", true), ("ignore", true)] {
        let (mut pair, [active, _]) = on_the_last_votes(policy).await;
        let answer = pair.what_if(Question::Reboot(active.into())).await;
        assert_eq!(answer.contains("stays down:"), !is_harmless, "{policy}: {answer}");

        let preview = pair.preview(&format!("cluster stop {active}")).await;
        assert_eq!(pair.json()["state"] == "ready", is_harmless, "{policy}: {preview}");
    }
}

#[tokio::test(start_paused = true)]
async fn no_policy_keeps_the_services_without_quorum_if_a_watchdog_fences() {
    let options =
        r#"name="no-quorum-policy" value="ignore"/><nvpair id="watchdog" name="stonith-watchdog-timeout" value="10s""#;
    let mut pair = three_nodes(&[[r#"name="no-quorum-policy" value="stop""#, options]]).await;
    pair.run("cluster stop ha-node-3").await;
    assert_has(&pair.preview("cluster stop ha-node-2").await, &["quorum is lost without ha-node-2"]);
    assert_eq!(pair.json()["state"], "refused");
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
async fn copy_that_has_no_score_beside_a_primary_takes_over() {
    let name = r#"name="drbd_resource" value="store"/>"#;
    let withholding =
        format!(r#"{name}<nvpair id="withhold" name="remove_master_score_if_peer_primary" value="true"/>"#);
    let mut pair = Pair::changed(WITH_FENCING, &[[name, &withholding]]).await;

    for question in [Question::NodesDown(vec!["ha-node-1".into()]), Question::Reboot("ha-node-1".into())] {
        let answer = pair.what_if(question).await;
        assert!(!answer.contains("stays down"), "{answer}");
    }
    pair.run("resource move web").await;
    assert!(pair.serves(1));
    pair.run("node standby ha-node-2").await;
    assert!(pair.serves(0));
}
