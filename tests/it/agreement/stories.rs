//! Plays in which reports of different moments meet. The seed is that of the simulator's timing.

use super::PAIR;
use super::mishaps::Mishap;
use super::play::{Play, Setting};

const LATE_PAIR: Setting = Setting { has_late_nodes: true, ..PAIR };
const SUDO_PAIR: Setting = Setting { has_sudo_rules: true, ..PAIR };
const LEAVE_FIRST: Mishap = Mishap::Ban { service: "web", node: 0 };

/// Each mishap comes with the time that follows it.
async fn play(setting: Setting, seed: u64, story: &[(Mishap, u64)]) -> Play {
    let mut play = Play::start(setting, seed).await;
    for (mishap, wait_ms) in story {
        play.cause(*mishap).await;
        play.watch_ms(*wait_ms).await;
    }
    play
}

#[tokio::test(start_paused = true)]
async fn loss_of_the_dc_sets_no_constraint_back() {
    play(LATE_PAIR, 500_420, &[(LEAVE_FIRST, 7_500), (Mishap::PowerCut(1), 4_000)]).await.assert_agreement();
}

#[tokio::test(start_paused = true)]
async fn old_report_of_a_peer_gives_no_role_to_a_resource_that_is_down() {
    let story = [(Mishap::StackStops(0), 2_000), (Mishap::PowerCut(1), 3_000)];
    play(LATE_PAIR, 501_127, &story).await.assert_agreement();
}

#[tokio::test(start_paused = true)]
async fn stop_that_a_thawed_dc_has_missed_is_one_event() {
    let story = [
        (Mishap::Ban { service: "web", node: 1 }, 8_000),
        (Mishap::Crash("web-app"), 4_500),
        (Mishap::Freeze(1), 4_500),
    ];
    let mut play = play(PAIR, 500_653, &story).await;
    play.inject(hatui_sim::FaultTarget::Hang(1), true);
    play.watch_ms(3_000).await;
    play.assert_agreement();
}

#[tokio::test(start_paused = true)]
async fn backlog_of_a_hung_login_is_not_the_present() {
    let mut play = play(LATE_PAIR, 501_913, &[(Mishap::PowerCut(0), 2_000), (Mishap::LoginHangs(1), 14_000)]).await;
    play.resume_logins();
    play.watch_ms(1_000).await;
    play.assert_agreement();
}

#[tokio::test(start_paused = true)]
async fn links_of_a_node_that_starts_show_no_loss_of_its_peer() {
    let setting = Setting { has_late_nodes: true, ..SUDO_PAIR };
    let mut play = play(setting, 501_533, &[(Mishap::StackStops(1), 6_000), (Mishap::LoginHangs(0), 11_000)]).await;
    play.repair().await;
    play.assert_agreement();
}
