//! Each frame of a failover of the pair, for each cause, place of the DC and version of DRBD.

use hatui_action::action::OutagePhase;
use hatui_app::text::Key;
use hatui_model::model::Rule;
use hatui_model::model::cluster::findings::Severity;
use hatui_sim::{FaultTarget, Scenario};
use hatui_test_harness::{case_count, seeds};

use super::PAIR;
use super::assertions::Assertion;
use super::frames::RoleEvent;
use super::mishaps::Mishap;
use super::play::Play;
use super::truth::Moment;

const TWO_NODES: &str = include_str!("../../../crates/sim/src/scenarios/two-nodes.toml");

/// The parts of the stage's captions after the loss of the active node, in their order.
const TAKEOVER: [&str; 6] =
    ["does not answer", "Fencing ", "switched off", "takes over the data", "The data is ready", "Starting "];

#[derive(Debug, Clone, Copy)]
struct Scene {
    mishap: Mishap,
    /// The node that runs the service at first. The second node is the DC.
    active: usize,
    is_drbd_84: bool,
}

fn all_scenes() -> Vec<Scene> {
    let mut scenes = Vec::new();
    for is_drbd_84 in [false, true] {
        for [active, passive] in [[0, 1], [1, 0]] {
            let mishaps = [
                Mishap::OwnFencing(active),
                Mishap::PowerCut(active),
                Mishap::Freeze(active),
                Mishap::Split,
                Mishap::OwnMove { service: "web", node: passive },
                Mishap::OwnPromotion(passive),
                Mishap::OwnFencing(passive),
                Mishap::PowerCut(passive),
                Mishap::Freeze(passive),
            ];
            scenes.extend(mishaps.map(|mishap| Scene { mishap, active, is_drbd_84 }));
        }
    }
    scenes
}

async fn start(scenario: &str, seed: u64) -> Play {
    let mut play = Play::start_in(&Scenario::from_toml(scenario).unwrap(), PAIR, seed).await;
    play.watch_ms(5_000).await;
    play
}

impl Play {
    fn has_frame_with(&self, rule: Rule, severity: Severity) -> bool {
        self.frames.iter().any(|frame| frame.severity_of(rule) == Some(severity))
    }

    fn severity_now(&self, rule: Rule) -> Option<Severity> {
        self.frames.last().unwrap().severity_of(rule)
    }

    /// Each promotion and demotion in the result has happened.
    fn compare_result(&mut self) {
        let outage = self.open.app.session.actions().stopwatch().latest();
        let marks: Vec<_> = outage.iter().flat_map(|outage| &outage.marks).filter(|mark| mark.of == "store").collect();
        let mut faults = Vec::new();
        for (phase, role) in [(OutagePhase::Promoted, "Promoting"), (OutagePhase::Stopped, "Demoting")] {
            let moments = self.truth.between(self.story.last().unwrap().0, self.truth.now().at);
            let on = |node| RoleEvent { resource: "store".to_owned(), role, node }.occurrences(moments);
            if marks.iter().filter(|mark| mark.phase == phase).count() > on(0) + on(1) {
                faults.push(format!("{} too often: {marks:?}", phase.word()));
            }
        }
        for fault in faults {
            self.complain("result", &fault);
        }
    }

    /// The captions never go back to an earlier step of the takeover.
    fn compare_order_of_captions(&mut self) {
        let frames = self.frames.iter().filter(|frame| frame.at >= self.story.last().unwrap().0);
        let mut steps: Vec<_> =
            frames.filter_map(|frame| TAKEOVER.iter().position(|part| frame.caption.contains(part))).collect();
        steps.dedup();
        if !steps.is_sorted() {
            let parts: Vec<_> = steps.iter().map(|step| TAKEOVER[*step]).collect();
            self.complain("stage", &format!("captions in a wrong order: {parts:?}"));
        }
    }
}

async fn play(scene: Scene, seed: u64) -> Play {
    let mut play = start(&format!("drbd_84 = {}\n{TWO_NODES}", scene.is_drbd_84), seed).await;
    if scene.active == 1 {
        play.cause(Mishap::Ban { service: "web", node: 0 }).await;
        play.watch_ms(9_000).await;
        play.cause(Mishap::Clear { service: "web" }).await;
        play.watch_ms(12_000).await;
    }
    assert!(play.truth.now().copy(scene.active).unwrap().is_primary, "{scene:?}");
    play.cause(scene.mishap).await;
    play.watch_ms(22_000).await;
    play.compare_result();
    play.compare_order_of_captions();
    let moments = play.truth.between(play.story.last().unwrap().0, play.truth.now().at);
    if moments.iter().all(Moment::is_sound) || !play.truth.now().serves["web"] {
        play.complain("scene", "nothing has happened, or the service is not back");
    }
    if play.has_frame_with(Rule::DrbdLastPrimary, Severity::Warning) {
        play.complain("frame", "a fenced node is said to be possibly Primary");
    }
    play
}

/// A seed selects a scene, and the timing of the simulator. 36 seeds in a row play each scene once.
#[tokio::test(start_paused = true)]
async fn each_frame_of_a_failover_is_true() {
    let scenes = all_scenes();
    let mut reports = Vec::new();
    for seed in seeds(case_count(4, 9).into()) {
        // The next seed has another cause, and another variant of the cluster.
        let (cause, variant) = (seed % 9, (seed / 9 + seed % 9) % 4);
        let scene = scenes[(variant * 9 + cause) as usize];
        reports.extend(
            Box::pin(play(scene, seed)).await.report().map(|report| format!("seed {seed}, {scene:?}: {report}")),
        );
    }
    assert!(reports.is_empty(), "{}", reports.join("\n"));
}

#[tokio::test(start_paused = true)]
async fn demotion_that_a_power_cut_ends_is_not_in_the_result() {
    let mut play = start(TWO_NODES, 1).await;
    play.cause(Mishap::Slow { resource: "store", task: "demote", seconds: 8 }).await;
    play.cause(Mishap::OwnMove { service: "web", node: 1 }).await;
    play.watch_ms(5_000).await;
    assert!(play.truth.now().roles.iter().any(|own| own.role == "Demoting"));
    play.cause(Mishap::PowerCut(0)).await;
    for _ in 0..40 {
        play.watch_ms(500).await;
        assert!(
            !play.screen().contains("(Demoting on") || play.truth.now().rings[0].unclean.is_empty(),
            "{}",
            play.screen()
        );
    }
    let marks = &play.open.app.session.actions().stopwatch().latest().unwrap().marks;
    let of_store: Vec<_> = marks.iter().filter(|mark| mark.of == "store").map(|mark| mark.phase).collect();
    assert_eq!(of_store, [OutagePhase::Promoted]);

    // The history has the loss of the node as a second incident, in which only the disk goes down.
    play.repair().await;
    play.compare_outages().await;
    let services: Vec<_> =
        play.open.app.ledger().outages().map(|entry| entry.service.as_ref().unwrap().as_str()).collect();
    assert_eq!(services, ["web"]);
    play.assert_agreement();
}

/// The status lists a node that was fenced by hand as online, until Corosync has lost it.
#[tokio::test(start_paused = true)]
async fn panes_show_no_present_role_on_a_fenced_node() {
    let mut play = start(TWO_NODES, 1).await;
    play.cause(Mishap::OwnFencing(0)).await;
    play.open.press(&[Key::Esc]);
    while !play.truth.now().fenced.contains(&0) {
        play.watch_ms(500).await;
    }
    for _ in 0..8 {
        play.watch_ms(500).await;
        let screen = play.screen();
        assert!(play.header().contains("PLANNED") && !screen.contains("● runs on ha-node-1"), "{screen}");
        let rows = screen.split(['\n', '│', '┃']).map(|row| row.split_whitespace().collect::<Vec<_>>().join(" "));
        let present = ["store Promoted ha-node-1", "Started ha-node-1", "ha-node-1 Primary", "ha-node-1 online"];
        for row in rows.filter(|row| !row.contains("was ") && !row.contains(" on ha-node-1")) {
            assert!(!present.iter().any(|text| row.contains(text)), "{row}\n{screen}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn two_primaries_after_fencings_that_reset_nothing_are_critical_at_once() {
    let mut play = start(&TWO_NODES.replace("[[fence]]", "[[fence]]\nis_miswired = true"), 1).await;
    play.cause(Mishap::Split).await;
    play.watch_ms(25_000).await;
    let both = play.truth.moments.iter().find(|moment| moment.copies.iter().all(|copy| copy.is_primary)).unwrap();
    let is_critical = |at| play.frames[at..].iter().all(|frame| frame.severity_of(Rule::DrbdTwoPrimaries).is_some());
    let found = (0..play.frames.len()).find(|at| is_critical(*at)).unwrap();
    assert!(play.frames[found].at.since(both.at).as_millis() < 200, "{}", play.frames[found]);
    assert_eq!(play.severity_now(Rule::DrbdTwoPrimaries), Some(Severity::Critical));
    play.assert_agreement();
}

/// hatui reaches only the second node. The first stays Primary, and nothing shows that it was reset.
#[tokio::test(start_paused = true)]
async fn second_primary_in_a_split_that_is_seen_from_one_side_is_a_warning() {
    let mut play = start(
        &TWO_NODES.replace(r#"name="stonith-enabled" value="true""#, r#"name="stonith-enabled" value="false""#),
        1,
    )
    .await;
    play.cause(Mishap::LoginHangs(0)).await;
    play.cause(Mishap::Split).await;
    play.watch_ms(25_000).await;
    assert!(play.truth.now().copies.iter().all(|copy| copy.is_primary));
    assert_eq!(play.severity_now(Rule::DrbdLastPrimary), Some(Severity::Warning));
    assert!(!play.has_frame_with(Rule::DrbdTwoPrimaries, Severity::Critical));
    play.resume_logins();
    play.watch_ms(20_000).await;
    assert_eq!(play.severity_now(Rule::DrbdTwoPrimaries), Some(Severity::Critical));
    assert_eq!(play.severity_now(Rule::DrbdLastPrimary), None);
    play.assert_agreement();
}

#[tokio::test(start_paused = true)]
async fn primary_that_thaws_after_a_takeover_is_critical_at_once() {
    let mut play = start(&TWO_NODES.replace("[[fence]]", "[[fence]]\nis_miswired = true"), 1).await;
    play.cause(Mishap::Freeze(0)).await;
    play.watch_ms(11_000).await;
    assert!(play.truth.now().copy(1).unwrap().is_primary);
    assert!(!play.has_frame_with(Rule::DrbdTwoPrimaries, Severity::Critical));
    play.inject(FaultTarget::Hang(0), true);
    play.watch_ms(3_000).await;
    assert!(play.has_frame_with(Rule::DrbdTwoPrimaries, Severity::Critical));
}

#[tokio::test(start_paused = true)]
async fn copy_that_was_apart_before_a_power_cut_stays_possibly_old() {
    let mut play = start(&TWO_NODES.replace("[[fence]]", "[[fence]]\nis_miswired = true"), 1).await;
    play.cause(Mishap::DrbdLinkCut).await;
    play.watch_ms(10_000).await;
    assert!(play.frames.last().unwrap().asserts(&Assertion::WritesAtRisk));
    play.cause(Mishap::PowerCut(0)).await;
    play.watch_ms(20_000).await;
    let lost = play.frames.iter().filter(|frame| frame.at.since(play.story[1].0).as_secs() >= 3);
    assert!(lost.map(|frame| frame.severity_of(Rule::DrbdMayBeOld)).all(|severity| severity.is_some()));
    assert!(play.screen().contains("may lack the last writes of ha-node-1"), "{}", play.screen());
    play.assert_agreement();
}

#[tokio::test(start_paused = true)]
async fn move_away_from_a_node_with_a_silent_connection_shows_one_primary() {
    let mut play = start(TWO_NODES, 1).await;
    play.cause(Mishap::Ban { service: "web", node: 0 }).await;
    play.cause(Mishap::LoginHangs(0)).await;
    play.watch_ms(15_000).await;
    assert!(play.truth.now().copy(1).unwrap().is_primary);
    assert_eq!(play.frames.iter().filter_map(|frame| frame.severity_of(Rule::DrbdLastPrimary)).count(), 0);
    play.assert_agreement();
}

/// The other node only listens, so its last status is older than that of the DC.
#[tokio::test(start_paused = true)]
async fn connections_that_hang_one_after_the_other_invent_no_start() {
    let mut play = start(TWO_NODES, 1).await;
    play.cause(Mishap::Slow { resource: "web-app", task: "stop", seconds: 18 }).await;
    play.cause(Mishap::ToolHangs { node: 0, tool: "crm_mon" }).await;
    play.cause(Mishap::Ban { service: "web", node: 0 }).await;
    play.watch_ms(1_500).await;
    play.cause(Mishap::LoginHangs(1)).await;
    play.watch_ms(2_000).await;
    play.cause(Mishap::LoginHangs(0)).await;
    play.watch_ms(12_000).await;
    play.assert_agreement();
}
