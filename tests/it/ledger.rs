//! Each view has the outages of the one ledger, whatever becomes of the DC, and whatever this machine's clock shows.

use std::time::Duration;

use hatui::runtime::Clock;
use hatui::runtime::state::StateDir;
use hatui::transport::SimulatedCluster;
use hatui_app::app::HistoryState;
use hatui_app::app::event::Event;
use hatui_app::text::Key;
use hatui_base::wire::{Argv, Stamp};
use hatui_history::History;
use hatui_sim::{Fault, FaultTarget, Scenario, Sim};
use hatui_ui::report;
use hatui_ui::ui::Appearance;

use crate::support::key_session::Session;
use crate::support::paint::{painted, screen_text};

const START: Stamp = Stamp::from_secs(1_767_621_600);

/// A cluster with records. The clock of the monitor's machine shows `own_start` when that of the nodes shows [`START`].
async fn start(scenario: &str, own_start: Stamp) -> Session {
    let (of_nodes, own) = (Clock::starting_at(START), Clock::starting_at(own_start));
    let sim = Sim::with_records(&Scenario::named(scenario).unwrap(), 1, START);
    let mut session = Session::on(SimulatedCluster::new(sim, move || of_nodes.now()), own, StateDir::nowhere());
    session.until_live().await;
    session
}

async fn watch(session: &mut Session, seconds: u64) {
    for _ in 0..seconds {
        session.pass(Duration::from_secs(1)).await;
        if session.wants_history {
            session.answer_history().await;
        }
    }
}

/// Runs an action until its verdict.
async fn run(session: &mut Session, action: &str) {
    let intent = hatui_action::syntax::parse(action, session.app.session.situation()).unwrap();
    for effect in session.app.preview_action(&intent) {
        session.perform(effect);
    }
    session.run_until_verdict(action).await;
}

fn inject(session: &Session, what: FaultTarget) {
    session.demo.with_sim(|sim| sim.inject(&Fault { what, repairs: false }));
}

async fn read_history(session: &mut Session) {
    session.app.read_history();
    session.answer_history().await;
}

fn history(session: &Session) -> &History {
    let Some(HistoryState::Read(history)) = session.app.history_state() else { panic!("no history") };
    history
}

/// The number of outages of `web` in the timeline, and their total.
fn total(session: &Session) -> (usize, Duration) {
    let web = history(session).services.iter().find(|total| total.service == "web").unwrap();
    (web.outages, web.down)
}

fn titles(session: &Session) -> Vec<String> {
    session.app.ledger().outages().map(|entry| entry.record.title.clone()).collect()
}

#[tokio::test(start_paused = true)]
async fn timeline_keeps_its_outages_while_the_dc_is_fenced_and_is_read_again_after_that() {
    let mut session = start(Scenario::DEFAULT, START).await;
    session.handle(Event::Resize { columns: 200, rows: 55 });
    watch(&mut session, 15).await;
    let (before, listed) = (total(&session), titles(&session));
    assert!(before.0 > 0 && before.0 == listed.len(), "{before:?} {listed:?}");

    run(&mut session, "node fence ha-node-2").await;
    session.press(&[Key::Esc]);
    read_history(&mut session).await;
    assert!(!history(&session).unread.is_empty());
    assert_eq!((total(&session), titles(&session)), (before, listed.clone()));

    watch(&mut session, 120).await;
    assert_eq!(history(&session).unread, [""; 0]);
    assert_eq!((total(&session), titles(&session)), (before, listed));
    let screen = screen_text(&painted(&mut session.app, Appearance::default(), 200, 55));
    assert!(screen.lines().any(|line| line.contains(" web ") && line.contains(" 99.9")), "{screen}");
}

#[tokio::test(start_paused = true)]
async fn timeline_has_a_watched_outage_whose_records_cannot_be_read() {
    let mut session = start(Scenario::DEFAULT, START).await;
    read_history(&mut session).await;
    let (before, _) = total(&session);
    inject(&session, FaultTarget::Resource("web-app".to_owned()));
    watch(&mut session, 40).await;
    session.demo.with_sim(|sim| sim.hide_records(1, true));
    read_history(&mut session).await;
    assert_eq!((total(&session).0, titles(&session).len()), (before + 1, before + 1));
}

#[tokio::test(start_paused = true)]
async fn history_ends_at_the_present_of_the_nodes() {
    let (minutes, hours) = (Duration::from_mins(7), Duration::from_hours(2));
    for own_start in [START.before(minutes), START + minutes, START.before(hours)] {
        let mut session = start(Scenario::DEFAULT, own_start).await;
        read_history(&mut session).await;
        let before = titles(&session).len();
        inject(&session, FaultTarget::Resource("web-app".to_owned()));
        watch(&mut session, 40).await;
        read_history(&mut session).await;

        let (history, ledger) = (history(&session), session.app.ledger());
        let watched = session.clock.now().since(own_start);
        assert!(history.until.since(START).abs_diff(watched) < Duration::from_secs(3), "{}", history.period());
        assert!(history.gaps.iter().any(|gap| gap.contains("this machine's clock")), "{:?}", history.gaps);
        let newest = history.incidents.last().and_then(|incident| incident.worst_downtime()).unwrap();
        assert!(newest.span().to > START && newest.is_measured(), "{newest:?}");
        assert_eq!(newest.shown_length(), ledger.last_figure().unwrap().length.as_shown());
        assert_eq!(titles(&session).len(), before + 1, "{:?}", titles(&session));
    }
}

#[tokio::test(start_paused = true)]
async fn restart_has_one_length_in_its_result_and_in_the_history() {
    let mut session = start("two-nodes", START).await;
    session.demo.with_sim(|sim| sim.slow_down_operation("web-app", "stop", Duration::from_secs(3)));
    watch(&mut session, 5).await;
    run(&mut session, "resource restart web").await;
    watch(&mut session, 15).await;
    read_history(&mut session).await;
    let newest = history(&session).incidents.iter().rev().find_map(|incident| incident.worst_downtime()).unwrap();
    let result = hatui_app::pages::action::result_lines(&session.app.session, 120, &Argv::new("hatui")).unwrap();
    assert!(result.last().unwrap().text().ends_with(&newest.short()), "{:?} {}", result.last(), newest.short());
}

#[tokio::test(start_paused = true)]
async fn metrics_name_a_service_by_its_group() {
    let mut session = start(Scenario::DEFAULT, START).await;
    inject(&session, FaultTarget::Resource("web-app".to_owned()));
    watch(&mut session, 40).await;
    read_history(&mut session).await;
    let metrics = report::metrics::text(&session.app.session, "test");
    let samples: Vec<_> = metrics.lines().filter(|line| line.starts_with("hatui_last_downtime")).collect();
    assert!(samples.len() == 4 && samples.iter().all(|line| line.contains(r#"service="web""#)), "{samples:?}");
}

#[tokio::test(start_paused = true)]
async fn loss_of_an_idle_node_is_not_the_cause_of_a_later_outage() {
    let ban = Argv::new("crm_resource").args(["--ban", "-r", "web", "-N", "ha-node-1"]);
    let clear = Argv::new("crm_resource").args(["--clear", "-r", "web"]);
    for (is_crash, title) in [(true, "web-app failed"), (false, "web-app stopped")] {
        let mut session = start("two-nodes", START).await;
        inject(&session, FaultTarget::Power(1));
        session.pass(Duration::from_secs(20)).await;
        if is_crash {
            inject(&session, FaultTarget::Resource("web-app".to_owned()));
        } else {
            session.run_on_first_node(ban.clone());
            session.pass(Duration::from_secs(10)).await;
            session.run_on_first_node(clear.clone());
        }
        session.pass(Duration::from_mins(1)).await;
        assert_eq!(titles(&session), [title]);
    }
}

/// Each entry with a downtime of a service, as its title and its kind.
fn causes_of(session: &Session, service: &str) -> Vec<(String, String)> {
    let own = session.app.ledger().outages().filter(|entry| entry.service.as_ref().unwrap().as_str() == service);
    own.map(|entry| (entry.record.title.clone(), entry.record.kind.clone())).collect()
}

#[tokio::test(start_paused = true)]
async fn crash_during_an_action_is_not_its_downtime() {
    let mut session = start("three-nodes", START).await;
    session.demo.with_sim(|sim| sim.slow_down_operation("nfs-server", "stop", Duration::from_secs(15)));
    watch(&mut session, 5).await;
    let intent = hatui_action::syntax::parse("resource move nfs ha-node-2", session.app.session.situation()).unwrap();
    for effect in session.app.preview_action(&intent) {
        session.perform(effect);
    }
    session.confirm("the move").await;
    session.pass(Duration::from_secs(2)).await;
    inject(&session, FaultTarget::Resource("batch".to_owned()));
    session.pass(Duration::from_mins(3)).await;
    assert_eq!(causes_of(&session, "batch"), [("batch failed".to_owned(), String::new())]);
    assert_eq!(causes_of(&session, "nfs"), [(intent.title(), "move nfs".to_owned())]);
}

#[tokio::test(start_paused = true)]
async fn crash_and_loss_at_about_the_same_time_each_cause_their_own_outage() {
    for wait in [0, 3, 6] {
        let mut session = start("three-nodes", START).await;
        inject(&session, FaultTarget::Resource("batch".to_owned()));
        session.pass(Duration::from_secs(wait)).await;
        inject(&session, FaultTarget::Power(1));
        session.pass(Duration::from_mins(3)).await;
        assert_eq!(causes_of(&session, "batch")[0].0, "batch failed", "{wait} s");
        assert_eq!(causes_of(&session, "db-ip")[0].0, "ha-node-2 lost", "{wait} s");
    }
}
