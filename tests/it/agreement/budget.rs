//! What the monitor asks the nodes while the cluster works.

use std::time::Duration;

use hatui_base::wire::Stamp;

use super::PAIR;
use super::mishaps::Mishap;
use super::play::Play;

/// The commands and the readings of the history in a period.
fn calls(play: &Play, from: Stamp, to: Stamp) -> Vec<String> {
    let is_within = |at: &Stamp| (from..to).contains(at);
    let commands = play.open.app.session.commands().filter(|(at, _)| is_within(at));
    let commands =
        commands.map(|(_, line)| line.description.to_string()).filter(|words| !words.contains("hatui-watch"));
    commands.chain(play.history_readings.iter().filter(|at| is_within(at)).map(|_| "history".to_owned())).collect()
}

#[tokio::test(start_paused = true)]
async fn slow_move_and_slow_recovery_get_no_call_until_they_end() {
    for mishap in [Mishap::Ban { service: "web", node: 0 }, Mishap::Crash("web-ip"), Mishap::PowerCut(0)] {
        let mut play = Play::start(PAIR, 1).await;
        play.watch_ms(10_000).await;
        play.open.demo.with_sim(|sim| sim.set_operation_gap(Duration::from_secs(4)));
        for (resource, task) in [("web-app", "stop"), ("store-fs", "start"), ("web-app", "start")] {
            play.cause(Mishap::Slow { resource, task, seconds: 8 }).await;
        }
        play.cause(mishap).await;
        assert!(
            play.watch_for(|app| app.session.situation().services_down().is_some_and(|down| !down.is_empty())).await
        );
        let noticed = play.open.clock.now();
        play.watch_ms(80_000).await;
        let back = play.truth.outages().iter().find(|outage| outage.service == "web").unwrap().back.unwrap();
        assert!(back.since(noticed) > Duration::from_secs(20), "{mishap:?}");
        assert_eq!(calls(&play, noticed, back), [""; 0], "{mishap:?}");
        assert!(calls(&play, back, play.open.clock.now()).iter().any(|call| call.contains("hatui-equipment")));
        play.assert_agreement();
    }
}

#[tokio::test(start_paused = true)]
async fn move_that_has_stalled_is_investigated() {
    let mut play = Play::start(PAIR, 1).await;
    play.watch_ms(10_000).await;
    play.cause(Mishap::Slow { resource: "web-app", task: "stop", seconds: 19 }).await;
    play.cause(Mishap::Ban { service: "web", node: 0 }).await;
    let began = play.open.clock.now();
    play.watch_ms(18_500).await;
    let stalled = began + Duration::from_secs(14);
    assert_eq!(calls(&play, began, stalled), [""; 0]);
    let later = calls(&play, stalled, play.open.clock.now());
    assert!(
        later.contains(&"history".to_owned()) && later.iter().any(|call| call.contains("hatui-equipment")),
        "{later:?}"
    );
}
