//! The durations of actions are saved for their cluster. Only completed actions count for an estimate.

use std::time::Duration;

use hatui::runtime::state::StateDir;
use hatui_action::action::intent::Intent;
use hatui_app::app::App;
use hatui_app::app::screen::Overlay;
use hatui_app::session::DurationRecord;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_model::model::claim::Verdict;
use hatui_model::model::{NodeName, NodeState, ResourceId};
use hatui_test_harness::TempFolder;

use crate::support::key_session::{Session, stage};

const MINUTE: Duration = Duration::from_mins(1);

/// A temporary state folder, removed after the test.
struct Folder(TempFolder);

impl Folder {
    fn state(&self) -> StateDir {
        StateDir::within(&self.0, "night", "desk").unwrap()
    }
}

fn move_to(node: &str) -> Intent {
    Intent::Move { resource: ResourceId::new("web"), to: NodeName::new(node), keep: false }
}

async fn begin(session: &mut Session, intent: &Intent) {
    for effect in session.app.preview_action(intent) {
        session.perform(effect);
    }
    session.confirm(&intent.title()).await;
}

fn recorded_times(session: &Session) -> Vec<(String, Option<String>)> {
    session.app.ledger().entries().map(|entry| (entry.record.title.clone(), entry.record.outcome.clone())).collect()
}

#[tokio::test(start_paused = true)]
async fn power_cut_downtime_range_is_narrow_and_contains_actual() {
    let mut session = Session::start("two-nodes").await;
    let quiet = session.app.session.now() + Duration::from_secs(10);
    session.until("ten quiet seconds", MINUTE, |app| app.session.now() >= quiet).await;
    session.demo.inject('k').unwrap();
    let cut = session.clock.now();
    let runs = |app: &App| {
        let mut log = app.session.live().log().newest_first();
        log.any(|event| event.subject == "web-app" && event.description == "Started on ha-node-2")
    };
    session.until("the service on the other node", 2 * MINUTE, runs).await;
    let actual = session.clock.now().since(cut);
    let outage = session.app.session.actions().stopwatch().latest().unwrap();
    let (id, downtime) = outage.longest(session.app.session.now()).unwrap();
    assert_eq!(id.as_str(), "web-app");
    // The status arrives a few hundredths of a second later.
    let (least, most) = (downtime.least(), downtime.most() + Duration::from_millis(200));
    assert!(least <= actual && actual <= most, "down {actual:?}, shown: {downtime}");
    assert!(downtime.most().saturating_sub(least) <= Duration::from_secs(3), "{downtime}");
}

#[tokio::test(start_paused = true)]
async fn an_outage_has_the_same_phases_in_a_later_session() {
    let page = |app: &App| {
        let page = hatui_app::app::pages::page(app, &Overlay::Times { scroll: 0 }, 120).unwrap();
        page.lines
            .iter()
            .map(hatui_app::text::Line::text)
            .filter(|line| line.contains(['█', '▓', '→']))
            .collect::<Vec<_>>()
    };
    let folder = Folder(TempFolder::new("times"));
    let mut session = Session::start("two-nodes").await;
    session.state = folder.state();
    session.demo.inject('k').unwrap();
    session.pass(3 * MINUTE).await;
    begin(&mut session, &move_to("ha-node-1")).await;
    session.pass(MINUTE).await;
    let before = page(&session.app);
    assert!(["detection", "stopping", "taking over"].iter().all(|name| before.concat().contains(name)), "{before:?}");
    session.state.finish().await;
    let mut later = session.kill_and_restart(folder.state());
    later.until_live().await;
    assert_eq!(page(&later.app), before);
}

#[tokio::test(start_paused = true)]
async fn the_headline_begins_with_the_service_and_its_downtime() {
    let mut session = Session::start("two-nodes").await;
    session.demo.inject('k').unwrap();
    let timed = |app: &App| {
        let headline = app.headline();
        headline.starts_with("web possibly down for ") && headline.contains(" s: ha-node-1 lost, ")
    };
    session.until("the service with its downtime", MINUTE, timed).await;
}

#[tokio::test(start_paused = true)]
async fn a_node_that_joins_again_interrupts_nothing() {
    let mut session = Session::start("two-nodes").await;
    session.demo.inject('k').unwrap();
    let is_logged = |app: &App, message: &str| {
        app.session.live().log().newest_first().any(|event| event.subject == "web-app" && event.description == message)
    };
    session.until("the failover", 2 * MINUTE, |app| is_logged(app, "Started on ha-node-2")).await;
    let recovered = session.app.session.now();
    let state = |app: &App| app.session.live().state().node(&NodeName::new("ha-node-1")).map(|row| row.state);
    session.until("the node back", 3 * MINUTE, |app| state(app) == Some(NodeState::Online)).await;
    let quiet = session.app.session.now() + Duration::from_secs(10);
    session.until("ten quiet seconds", MINUTE, |app| app.session.now() >= quiet).await;
    assert!(!is_logged(&session.app, "Stopped on ha-node-2"));
    let stopwatch = session.app.session.actions().stopwatch();
    let mut outages =
        stopwatch.over().iter().chain(stopwatch.running()).flat_map(|interruption| interruption.down.values());
    assert!(outages.all(|outage| outage.from.latest <= recovered), "{:?}", stopwatch.latest());
}

#[tokio::test(start_paused = true)]
async fn the_downtime_of_a_move_is_shown_as_planned_until_the_service_is_back() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, &move_to("ha-node-2")).await;
    let planned = |app: &App| {
        let label = app.planned_downtime();
        label.is_some_and(|label| label.starts_with("web down ") && label.ends_with(" s: moving web to ha-node-2"))
    };
    session.until("the planned downtime", MINUTE, planned).await;
    let over = |app: &App| {
        let runs = matches!(stage(app), Some(Stage::Running { .. }));
        assert!(
            !runs || app.session.live().verdict() != Verdict::Critical || planned(app),
            "{:?}",
            app.session.live().findings()
        );
        !runs
    };
    session.until("the verdict", 5 * MINUTE, over).await;
    assert_eq!(session.app.planned_downtime(), None);
    // Downtime that the preview did not show is unplanned, also while an action runs.
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, &move_to("ha-node-2")).await;
    session.demo.inject('k').unwrap();
    let critical = |app: &App| app.session.live().verdict() == Verdict::Critical && app.planned_downtime().is_none();
    session.until("the accident", MINUTE, critical).await;
}

#[tokio::test(start_paused = true)]
async fn estimate_uses_only_completed_actions_of_this_cluster() {
    let folder = Folder(TempFolder::new("times"));
    let elsewhere = DurationRecord {
        cluster: "other".to_owned(),
        at: 5,
        title: "move web to ha-node-2".to_owned(),
        kind: "move web".to_owned(),
        took_ms: 7,
        down: None,
        service: None,
        still_down: false,
        planned: false,
        outcome: None,
        phases: Vec::new(),
    };
    folder.state().keep_time(&elsewhere).unwrap();
    let mut session = Session::start("two-nodes").await;
    session.state = folder.state();
    let past = session.state.read_past().unwrap();
    session.handle(past);
    assert!(recorded_times(&session).is_empty() && session.app.session.last_duration(&move_to("ha-node-2")).is_none());
    begin(&mut session, &move_to("ha-node-2")).await;
    session.until("the verdict", 5 * MINUTE, |app| matches!(stage(app), Some(Stage::Over { .. }))).await;
    session.press(&[Key::Esc]);
    let took = session.app.session.last_duration(&move_to("ha-node-1")).unwrap().took_ms;
    assert!(took > 7);
    let done = ("move web to ha-node-2".to_owned(), Some("done".to_owned()));
    assert_eq!(recorded_times(&session), core::slice::from_ref(&done));
    let constraint_removed = |app: &App| {
        let mut locations = app.session.live().views().values().filter_map(|view| view.locations.as_ref());
        locations.all(|locations| locations.value.iter().all(|location| !location.id.starts_with("hatui-")))
    };
    session.until("no constraint", MINUTE, constraint_removed).await;
    // A cancelled action is shown, but does not count.
    begin(&mut session, &move_to("ha-node-1")).await;
    session.press(&[Key::Char('x')]);
    session.pass(Duration::from_secs(1)).await;
    session.press(&[Key::Char('x')]);
    session.until("the verdict", 5 * MINUTE, |app| matches!(stage(app), Some(Stage::Over { .. }))).await;
    session.until("its time", 5 * MINUTE, |app| app.ledger().entries().count() == 2).await;
    let cancelled = ("move web to ha-node-1".to_owned(), Some("cancelled".to_owned()));
    assert_eq!(recorded_times(&session), [cancelled.clone(), done.clone()]);
    assert_eq!(session.app.session.last_duration(&move_to("ha-node-1")).unwrap().took_ms, took);
    // The next session reads the same times.
    let mut next = session.kill_and_restart(folder.state());
    next.until_live().await;
    assert_eq!(recorded_times(&next), [cancelled, done]);
}

#[tokio::test(start_paused = true)]
async fn split_that_the_passive_node_loses_is_no_outage() {
    let mut session = Session::start("two-nodes").await;
    session.demo.inject('s').unwrap();
    let is_fenced = |app: &App| {
        let marks = app.session.actions().stopwatch().running().into_iter().flat_map(|outage| &outage.marks);
        marks.map(|mark| mark.phase.word()).any(|phase| phase == "fenced")
    };
    session.until("the fencing", MINUTE, is_fenced).await;
    let outage = session.app.session.actions().stopwatch().running().unwrap();
    assert_eq!((outage.title.as_str(), outage.down.len()), ("ha-node-2 lost", 0), "{outage:#?}");
    session.pass(3 * MINUTE).await;
    assert_eq!(recorded_times(&session), []);
}
