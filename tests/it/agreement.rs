//! The judge of agreement: each view says what the others say, and what is so in the simulator.
//!
//! `HATUI_FIRST_SEED` and `HATUI_SEEDS` choose other plays, and `HATUI_TRACE=1` prints their steps.

mod assertions;
mod budget;
mod costs;
mod frames;
mod known_defects;
mod mishaps;
mod outages;
mod play;
mod recorded;
mod recorded_truth;
mod scenes;
mod statements;
mod stories;
mod truth;

use hatui_test_harness::random_cib::Rng;
use hatui_test_harness::{case_count, seeds};
use known_defects::KNOWN_DEFECTS;
use mishaps::Mishap;
use play::{Play, Setting};

const PAIR: Setting = Setting { scenario: "two-nodes", has_sudo_rules: false, has_late_nodes: false };

async fn random_play(seed: u64) -> Play {
    let mut rng = Rng::new(seed);
    let scenario = if rng.once_in(3) { "three-nodes" } else { "two-nodes" };
    let setting = Setting { scenario, has_sudo_rules: rng.once_in(4), has_late_nodes: rng.once_in(2) };
    let mut play = Play::start(setting, seed).await;
    let rounds = 2 + rng.below(3);
    let asked_round = rng.below(rounds);
    for round in 0..rounds {
        play.cause(Mishap::draw(&mut rng, &play)).await;
        let longest = if rng.once_in(3) { 24_000 } else { 6_000 };
        play.watch_ms(rng.below(longest) as u64).await;
        if round == asked_round {
            play.ask_new_views().await;
        }
    }
    play.repair().await;
    match rng.below(3) {
        0 => play.ask_new_views().await,
        1 => play.compare_cost_of_loss(rng.below(play.nodes.len())).await,
        _ => {}
    }
    play.compare_outages().await;
    play
}

#[tokio::test(start_paused = true)]
async fn all_views_agree_in_random_plays() {
    let mut failed = Vec::new();
    for seed in seeds(case_count(4, 16).into()) {
        let mut play = random_play(seed).await;
        for defect in play.take_known_defects() {
            eprintln!("seed {seed} shows a known defect: {defect}");
        }
        if let Some(report) = play.report() {
            eprintln!("seed {seed}: {report}");
            failed.push(seed);
        }
    }
    assert!(failed.is_empty(), "{failed:?}");
}

/// A hung `corosync-quorumtool` is no split, a joining node stops no service, and a thawed node loses no peer.
#[tokio::test(start_paused = true)]
async fn old_and_incomplete_reports_raise_no_alarm() {
    for seed in [501_459, 501_516, 500_459] {
        random_play(seed).await.assert_agreement();
    }
}

#[tokio::test(start_paused = true)]
async fn move_of_a_service_that_is_down_adds_no_outage() {
    for seed in [900_844, 901_060, 900_692] {
        random_play(seed).await.assert_agreement();
    }
}

#[tokio::test(start_paused = true)]
async fn two_dcs_of_a_split_are_no_restless_dc() {
    random_play(901_815).await.assert_agreement();
}

/// A defect that is mended must leave the list.
#[tokio::test(start_paused = true)]
async fn each_known_defect_shows_in_its_seed() {
    for defect in KNOWN_DEFECTS.iter().take(case_count(1, u32::MAX) as usize) {
        let mut play = random_play(defect.seed).await;
        let shown = play.take_known_defects();
        assert!(shown.contains(defect.description), "seed {} no longer shows that {}", defect.seed, defect.description);
        play.assert_agreement();
    }
}

#[tokio::test(start_paused = true)]
async fn stop_that_hangs_is_moving_and_then_critical() {
    let mut play = Play::start(PAIR, 1).await;
    play.cause(Mishap::Slow { resource: "web-app", task: "stop", seconds: 19 }).await;
    play.cause(Mishap::Ban { service: "web", node: 0 }).await;
    play.watch_ms(8_000).await;
    let early = play.header();
    play.ask_new_views().await;
    play.watch_until_ms(18_500).await;
    let late = play.header();
    play.ask_new_views().await;
    play.assert_agreement();
    assert!(
        !early.contains("HEALTHY") && late.contains("CRITICAL") && late.contains("web-app Stopping"),
        "{early}\n{late}"
    );
}

#[tokio::test(start_paused = true)]
async fn votes_follow_the_members_under_the_sudo_rules() {
    let mut play = Play::start(Setting { scenario: "three-nodes", has_sudo_rules: true, ..PAIR }, 1).await;
    play.cause(Mishap::PowerCut(1)).await;
    play.cause(Mishap::PowerCut(2)).await;
    play.watch_ms(25_000).await;
    play.assert_agreement();
    assert!(play.screen().contains("quorum NO (1/3)"), "{}", play.screen());
}

#[tokio::test(start_paused = true)]
async fn late_listener_sets_no_constraint_back() {
    let mut play = Play::start(Setting { has_late_nodes: true, ..PAIR }, 1).await;
    for pause in [2_100, 2_600, 3_100] {
        play.cause(Mishap::Ban { service: "web", node: 1 }).await;
        play.watch_ms(pause).await;
        play.cause(Mishap::Clear { service: "web" }).await;
        play.watch_ms(8_000).await;
    }
    play.assert_agreement();
}

#[tokio::test(start_paused = true)]
async fn dc_whose_tool_hangs_sets_no_service_back() {
    for has_sudo_rules in [false, true] {
        let mut play = Play::start(Setting { has_sudo_rules, ..PAIR }, 1).await;
        play.cause(Mishap::ToolHangs { node: 1, tool: "crm_mon" }).await;
        play.cause(Mishap::Ban { service: "web", node: 0 }).await;
        play.watch_ms(50_000).await;
        play.assert_agreement();
        assert!(play.screen().contains("crm_mon timed out"), "{}", play.screen());
    }
}

#[tokio::test(start_paused = true)]
async fn verdict_is_not_healthy_between_a_hang_and_its_timeout() {
    let mut play = Play::start(PAIR, 1).await;
    for node in 0..2 {
        play.cause(Mishap::ToolHangs { node, tool: "corosync-quorumtool" }).await;
    }
    let mut has_noticed = false;
    for _ in 0..240 {
        play.watch_ms(500).await;
        let is_healthy = play.screen().contains("HEALTHY");
        assert!(!(has_noticed && is_healthy), "{}", play.screen());
        has_noticed |= !is_healthy;
    }
    assert!(play.screen().contains("timed out"), "{}", play.screen());
}

#[tokio::test(start_paused = true)]
async fn move_without_connections_gets_its_downtime_from_the_records() {
    let mut play = Play::start(PAIR, 1).await;
    play.cause(Mishap::OwnMove { service: "web", node: 1 }).await;
    play.watch_ms(1_500).await;
    play.cause(Mishap::AllLoginsHang).await;
    play.watch_ms(50_000).await;
    play.repair().await;
    assert_eq!(play.compare_outages().await, 1);
    play.assert_agreement();
}

#[tokio::test(start_paused = true)]
async fn two_moves_in_a_gap_are_two_outages() {
    let mut play = Play::start(Setting { scenario: "three-nodes", ..PAIR }, 1).await;
    play.cause(Mishap::Slow { resource: "batch", task: "stop", seconds: 8 }).await;
    play.cause(Mishap::AllLoginsHang).await;
    play.watch_ms(8_000).await;
    for _ in 0..2 {
        let place = play.truth.now().rings[0].services["batch"].places.first().unwrap().clone();
        let node = play.nodes.iter().position(|node| node.as_str() == place).unwrap();
        play.cause(Mishap::Ban { service: "batch", node }).await;
        play.watch_ms(25_000).await;
    }
    play.resume_logins();
    play.watch_ms(30_000).await;
    assert_eq!(play.compare_outages().await, 2);
    play.assert_agreement();
}

#[tokio::test(start_paused = true)]
async fn outage_within_another_has_its_own_entry() {
    let mut play = Play::start(Setting { scenario: "three-nodes", ..PAIR }, 1).await;
    play.cause(Mishap::Slow { resource: "batch", task: "start", seconds: 18 }).await;
    play.cause(Mishap::Crash("batch")).await;
    play.watch_ms(12_000).await;
    play.cause(Mishap::Crash("db-ip")).await;
    play.watch_ms(15_000).await;
    play.repair().await;
    assert_eq!(play.compare_outages().await, 2);
    play.assert_agreement();
}

#[tokio::test(start_paused = true)]
async fn loss_of_each_node_costs_what_each_view_says() {
    for node in 0..2 {
        let mut play = Play::start(PAIR, 1).await;
        play.repair().await;
        play.compare_cost_of_loss(node).await;
        assert_eq!(play.compared_costs, 1);
        play.assert_agreement();
    }
}
