//! The stage on the simulated cluster, and in every situation at every size.

use std::time::Duration;

use crate::failover::checked;
use crate::support::golden::assert_golden;
use crate::support::key_session::{Session, stage};
use crate::support::paint::{golden, painted, screen_text};
use crate::support::world::World;
use hatui_app::app::App;
use hatui_app::app::event::{Event, FaultOffer};
use hatui_app::app::screen::Overlay;
use hatui_app::session::ClusterKind;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_model::model::{Member, NodeName};
use hatui_ui::ui::{Appearance, Symbols, Theme};

const DARK: Appearance = Appearance { theme: Theme::Dark, symbols: Symbols::Unicode, clock: 0 };
const ASCII: Appearance = Appearance { theme: Theme::NoColor, symbols: Symbols::Ascii, clock: 0 };

async fn on_stage(scenario: &str) -> Session {
    let mut session = checked(scenario).await;
    session.press(&[Key::Char('S')]);
    session
}

fn text(session: &mut Session) -> String {
    screen_text(&painted(&mut session.app, DARK, 100, 28))
}

/// Waits until the stage shows a text; returns all screens until then.
async fn until_shown(session: &mut Session, wanted: &str) -> Vec<String> {
    let mut screens = vec![text(session)];
    while !screens.last().unwrap().contains(wanted) {
        assert!(screens.len() < 600, "never shown: {wanted}\n{}", screens.last().unwrap());
        let before = session.app.session.now();
        session
            .until("a moment", Duration::from_secs(5), |app| {
                app.session.now().since(before) >= Duration::from_millis(400)
            })
            .await;
        screens.push(text(session));
    }
    screens
}

fn snapshot(session: &mut Session, name: &str) {
    let (large, plain) = (painted(&mut session.app, DARK, 100, 28), painted(&mut session.app, ASCII, 80, 24));
    assert_golden("stage", format!("{name}-100x28"), golden(&large));
    assert_golden("stage", format!("{name}-80x24-ascii"), screen_text(&plain));
}

#[tokio::test(start_paused = true)]
async fn power_loss_is_shown_phase_by_phase() {
    let mut session = on_stage("two-nodes").await;
    assert!(text(&mut session).contains("if ha-node-1 is lost: web recovers on ha-node-2"));
    assert!(text(&mut session).contains("spare copy"), "the copies have no boxes");
    snapshot(&mut session, "healthy");
    session.demo.inject('k').unwrap();
    let screens = until_shown(&mut session, "● lost ── ○ fenced ── ○ data ready ── ○ started").await;
    assert!(screens.last().unwrap().contains("? web unknown"));
    snapshot(&mut session, "lost");
    until_shown(&mut session, "● lost ── ● fenced ── ● taken over ── ○ started").await;
    until_shown(&mut session, "web recovered in").await;
    let now = session.app.session.now();
    let (_, downtime) = session.app.session.actions().stopwatch().latest().unwrap().longest(now).unwrap();
    assert!(text(&mut session).contains(&format!("web recovered in {downtime}")));
    snapshot(&mut session, "recovered");
    until_shown(&mut session, "▓").await;
    snapshot(&mut session, "resync");
}

#[tokio::test(start_paused = true)]
async fn caption_tells_the_failover_and_the_dead_node_waits_for_a_key() {
    let mut session = on_stage("two-nodes").await;
    assert!(text(&mut session).contains("application web-app"));
    session.app.handle(
        Event::Faults(vec![FaultOffer { key: 'K', description: "power off ha-node-1".into(), repairs: false }]),
        session.app.session.now(),
    );
    session.press(&[Key::Char('!'), Key::Char('K')]);
    assert!(text(&mut session).contains("Power off ha-node-1"));

    session.demo.inject('K').unwrap();
    for caption in
        ["Fencing ha-node-1: switching it off", "Starting web on ha-node-2", "web runs on ha-node-2, without ha-node-1"]
    {
        until_shown(&mut session, caption).await;
    }
    let since = session.app.session.now();
    session
        .until("two minutes", Duration::from_mins(3), |app| app.session.now().since(since) > Duration::from_mins(2))
        .await;
    assert!(text(&mut session).contains("✗ fenced"));

    session.demo.inject('p').unwrap();
    until_shown(&mut session, "ha-node-1 catches up").await;
}

/// The screens, ten in a second, until one shows a text.
async fn film(session: &mut Session, end: &str) -> Vec<String> {
    let mut screens = Vec::new();
    while screens.last().is_none_or(|screen: &String| !screen.contains(end)) {
        assert!(screens.len() < 1500, "never shown: {end}\n{}", screens.last().unwrap());
        session.pass(Duration::from_millis(100)).await;
        screens.push(screen_text(&painted(&mut session.app, DARK, 120, 35)));
    }
    screens
}

fn captions(screens: &[String]) -> Vec<&str> {
    let mut captions: Vec<_> = screens.iter().map(|screen| screen.lines().nth(2).unwrap().trim()).collect();
    captions.dedup();
    captions
}

#[tokio::test(start_paused = true)]
async fn service_that_waits_for_the_only_current_copy_says_so_and_is_not_taken_over() {
    let mut session = on_stage("two-nodes").await;
    session.demo.inject('d').unwrap();
    session.pass(Duration::from_secs(5)).await;
    session.demo.inject('k').unwrap();
    let waiting = film(&mut session, "web waits for ha-node-1: only it has the latest data").await;
    assert!(!waiting.last().unwrap().contains("spare copy"), "{}", waiting.last().unwrap());
    let screens = film(&mut session, "waiting for the node").await;
    assert!(!captions(&screens).contains(&"web is down"), "{:#?}", captions(&screens));
    for screen in waiting.iter().chain(&screens) {
        assert!(["taken over", "taking over", "takes over"].iter().all(|words| !screen.contains(words)), "{screen}");
    }
}

#[tokio::test(start_paused = true)]
async fn good_failover_is_never_called_down_between_its_steps() {
    for fault in [Some('k'), Some('a'), None] {
        let mut session = on_stage("two-nodes").await;
        if let Some(key) = fault {
            session.demo.inject(key).unwrap();
        } else {
            session.press(&[Key::Char('f')]);
            session.confirm("the move").await;
        }
        let screens = film(&mut session, "web recovered in").await;
        let captions = captions(&screens);
        assert!(captions.iter().all(|caption| !caption.contains("is down")), "{fault:?}: {captions:#?}");
    }
}

#[tokio::test(start_paused = true)]
async fn pause_holds_the_counter() {
    let mut session = on_stage("two-nodes").await;
    session.demo.inject('k').unwrap();
    until_shown(&mut session, "web down").await;
    session.press(&[Key::Char('P')]);
    let picture = |screen: String| screen.lines().skip(2).take(24).collect::<Vec<_>>().join("\n");
    let paused = picture(text(&mut session));
    let is_over = |app: &App| app.session.actions().stopwatch().latest().is_some_and(|outage| !outage.is_down());
    session.until("the recovery", Duration::from_mins(2), is_over).await;
    assert_eq!(picture(text(&mut session)), paused);
}

#[tokio::test(start_paused = true)]
async fn failover_from_the_stage_runs_on_the_stage() {
    let mut session = on_stage("two-nodes").await;
    session.press(&[Key::Char('f')]);
    session.confirm("the move").await;
    assert_eq!(session.app.screen().overlays, [Overlay::Stage]);
    assert!(text(&mut session).contains("a action and its commands"));
    let screens = until_shown(&mut session, "web recovered in").await;
    assert!(screens.iter().any(|screen| screen.contains("web stopping")));
    assert!(screens.iter().any(|screen| screen.contains("web starting")));
    session.until("the verdict", Duration::from_mins(2), |app| matches!(stage(app), Some(Stage::Over { .. }))).await;
    session.press(&[Key::Char('a')]);
    assert!(matches!(session.app.screen().overlays.last(), Some(Overlay::Action { .. })));
}

#[tokio::test(start_paused = true)]
async fn running_action_shows_the_stage_with_its_commands_one_key_away() {
    let mut session = checked("two-nodes").await;
    session.press(&[Key::Char('s')]);
    session.confirm("the standby").await;
    session.open_action();
    let stage = text(&mut session);
    assert!(
        stage.contains("@ commands")
            && stage.contains("putting ha-node-1 in standby")
            && !stage.contains("crm_standby"),
        "{stage}"
    );
    session.press(&[Key::Char('a')]);
    assert!(text(&mut session).contains("crm_standby"));
    session.press(&[Key::Char('S')]);
    until_shown(&mut session, "down").await;
    // The verdict follows by itself.
    until_shown(&mut session, "Z undo").await;
}

#[tokio::test(start_paused = true)]
async fn other_keys_reach_no_hidden_row() {
    let mut session = on_stage("three-nodes").await;
    snapshot(&mut session, "three-nodes");
    session.press(&[Key::Char('j'), Key::Char('G')]);
    for key in "Fsmct".chars() {
        session.press(&[Key::Char(key)]);
        assert!(matches!(session.app.screen().overlays.last(), Some(Overlay::Choose { .. })), "{key}");
        session.press(&[Key::Esc]);
    }
    assert!(session.app.session.actions().current().is_none() && session.app.screen().selected.is_empty());
    assert_eq!(session.app.screen().overlays, [Overlay::Stage]);
    session.press(&[Key::Char('S')]);
    assert!(session.app.screen().overlays.is_empty());
}

#[test]
fn every_situation_shows_its_nodes_at_every_size() {
    for world in World::all() {
        let mut app = App::new(ClusterKind::Real, None, &[], world.now).with_cluster(world.cluster.clone());
        app.handle(Event::ScriptedKey(Key::Char('S')), world.now);
        for (columns, rows) in [(60, 16), (80, 24), (250, 70)] {
            let screen = screen_text(&painted(&mut app, ASCII, columns, rows));
            let picture: String = screen.lines().skip(2).collect();
            let mut nodes = app.cluster().state().nodes.iter();
            assert!(columns < 80 || nodes.all(|node| picture.contains(node.name.as_str())), "{}\n{screen}", world.name);
        }
    }
}

#[test]
fn five_nodes_are_one_row_and_more_are_tiles() {
    for (count, shown) in [(5, 5), (9, 9), (32, 10)] {
        let mut world = World::named("three nodes, healthy");
        world.status(|status| {
            let online = status.members[0].clone();
            let more = (4..=count).map(|number| Member {
                name: NodeName::new(&format!("ha-node-{number}")),
                id: None,
                ..online.clone()
            });
            status.members.extend(more);
        });
        let mut app = App::new(ClusterKind::Real, None, &[], world.now).with_cluster(world.cluster.clone());
        app.handle(Event::ScriptedKey(Key::Char('S')), world.now);
        let screen = screen_text(&painted(&mut app, ASCII, 80, 24));
        assert_eq!(screen.matches("* online").count(), shown, "{screen}");
        assert_eq!(screen.contains(&format!("+{} more nodes", count - shown)), shown < count, "{screen}");
        assert_eq!(screen.lines().filter(|line| line.contains("* online")).count() == 1, count == 5, "{screen}");
    }
}
