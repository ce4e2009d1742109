//! A PostgreSQL that replicates itself, on the simulator. Its standby on ha-node-3 lags.

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::time::Duration;

use hatui_action::action::intent::Intent;
use hatui_action::action::plan::ActionPlan;
use hatui_app::app::App;
use hatui_app::session::actions::Stage;
use hatui_app::session::{CheckScope, ClusterEvent};
use hatui_app::text::Key;
use hatui_base::wire::Argv;
use hatui_model::model::claim::Verdict;
use hatui_sim::Scenario;
use hatui_ui::ui::{Appearance, Symbols, Theme};
use serde_json::Value;

use crate::failover::status;
use crate::support::key_session::{Session, stage};
use crate::support::paint;

const SCENARIO: &str = include_str!("../../crates/sim/src/scenarios/postgresql.toml");
const MINUTE: Duration = Duration::from_mins(1);

fn is_question(argv: &Argv) -> bool {
    argv.arguments().iter().any(|word| word == "hatui-database")
}

async fn changed(old: &str, new: &str) -> Session {
    assert!(SCENARIO.contains(old));
    Session::start_in(&Scenario::from_toml(&SCENARIO.replace(old, new)).unwrap(), |_| ()).await
}

async fn ask(session: &mut Session) {
    for effect in session.app.session.check(CheckScope::Failover) {
        session.perform(effect);
    }
    let is_answered = |status: Value| status["copies"][0]["asked_at"].is_string() && status["failover"].is_array();
    session.until("the answers", MINUTE, |app| is_answered(status(app))).await;
}

async fn previewed(session: &mut Session, action: &str) -> ActionPlan {
    let intent: Intent = hatui_action::syntax::parse(action, session.app.session.situation()).unwrap();
    for effect in session.app.preview_action(&intent) {
        session.perform(effect);
    }
    session.until(action, MINUTE, |app| matches!(stage(app), Some(Stage::Ready { .. }))).await;
    ready_plan(&session.app)
}

fn ready_plan(app: &App) -> ActionPlan {
    let Some(Stage::Ready { plan, .. }) = stage(app) else { panic!("{:#?}", stage(app)) };
    (**plan).clone()
}

fn remarks(plan: &ActionPlan) -> String {
    plan.remarks.iter().map(|remark| remark.text.as_str()).collect::<Vec<_>>().join("\n")
}

fn screen(session: &mut Session, columns: u16, rows: u16) -> String {
    let appearance = Appearance { theme: Theme::NoColor, symbols: Symbols::Unicode, clock: 0 };
    paint::screen_text(&paint::painted(&mut session.app, appearance, columns, rows))
}

/// Counts the questions to ha-node-2, which gives this answer while there is one.
fn answer_on_second(session: &mut Session) -> (Rc<Cell<u32>>, Rc<RefCell<Option<&'static str>>>) {
    let (count, answer) = (Rc::new(Cell::new(0)), Rc::new(RefCell::new(None::<&str>)));
    let shared = (count.clone(), answer.clone());
    session.own_answer = Box::new(move |node, argv| {
        (node.as_str() == "ha-node-2" && is_question(argv)).then(|| count.set(count.get() + 1))?;
        answer.borrow().map(str::to_owned)
    });
    shared
}

#[tokio::test(start_paused = true)]
async fn lagging_standby_is_named_in_each_view() {
    let mut session = Session::start("postgresql").await;
    ask(&mut session).await;
    let finding = session.finding("copy-behind").unwrap();
    assert_eq!(finding.title.as_str(), "db on ha-node-3 is not replicating: 31.0 MiB behind");
    let status = status(&session.app);
    assert_eq!(status["copies"][0]["copies"][2]["lag_bytes"], 31 << 20);
    assert_eq!(status["failover"][0]["loss"], "last-commits");
    let overview = screen(&mut session, 140, 40);
    assert!(overview.contains("Replication (PostgreSQL)") && overview.contains("asynchronous"), "{overview}");
    session.press(&[Key::Char('S')]);
    let stage = screen(&mut session, 140, 40);
    assert!(stage.contains("31.0 MiB behind") && stage.contains("replicating"), "{stage}");
}

#[tokio::test(start_paused = true)]
async fn asynchronous_standbys_that_keep_up_are_no_warning() {
    let mut session = changed("ha-node-3 = 31_744", "").await;
    ask(&mut session).await;
    assert_eq!(session.app.session.live().verdict(), Verdict::Healthy);
}

#[tokio::test(start_paused = true)]
async fn failover_to_the_only_standby_names_what_it_lacks() {
    let mut session = changed("ha-node-3 = 31_744", "ha-node-2 = 2048, ha-node-3 = 31_744").await;
    ask(&mut session).await;
    let answer = &status(&session.app)["failover"][0];
    assert!(answer["answer"] == "no" && answer["cause"].to_string().contains("2.0 MiB behind"), "{answer}");
}

#[tokio::test(start_paused = true)]
async fn promotion_of_a_lagging_copy_is_confirmed_by_its_name_unless_it_is_a_fencing() {
    let mut session = changed("ha-node-3 = 31_744", "ha-node-2 = 2048, ha-node-3 = 31_744").await;
    for action in ["resource move db-clone ha-node-3", "node standby ha-node-1", "resource move db-ip ha-node-2"] {
        let plan = previewed(&mut session, action).await;
        assert!(plan.confirmation.name == "data-loss:db" && !plan.refused(), "{action}: {}", remarks(&plan));
    }
    let fencing = previewed(&mut session, "stonith fence ha-node-1").await;
    assert_eq!(fencing.confirmation.name, "ha-node-1");
    assert!(remarks(&fencing).contains("data would be lost") && remarks(&fencing).contains("rewound or rebuilt"));
}

#[tokio::test(start_paused = true)]
async fn link_that_breaks_after_the_preview_stops_the_move_before_its_first_command() {
    let mut session = Session::start("postgresql").await;
    let (_, answer) = answer_on_second(&mut session);
    assert_eq!(remarks(&previewed(&mut session, "resource move db-clone ha-node-2").await).matches("lost").count(), 0);
    session.pass(Duration::from_secs(3)).await;
    answer.replace(Some("role:slave\nposition:5\n"));
    session.press(&[Key::Tab, Key::Enter]);
    let is_new =
        |app: &App| matches!(stage(app), Some(Stage::Ready { plan, .. }) if plan.confirmation.name == "data-loss:db");
    session.until("a new preview", MINUTE, is_new).await;
    assert_eq!(status(&session.app)["constraints"].to_string().matches("hatui-move").count(), 0);
}

#[tokio::test(start_paused = true)]
async fn monitor_asks_once_a_minute_and_repeats_no_refused_login() {
    let mut session = changed("ha-node-3 = 31_744", "").await;
    let (questions, answer) = answer_on_second(&mut session);
    for effect in session.app.session.check(CheckScope::Failover) {
        session.perform(effect);
    }
    let pass = async |session: &mut Session, seconds: u32| {
        for _ in 0..seconds {
            session.pass(Duration::from_secs(1)).await;
        }
        session.handle(ClusterEvent::Tick);
    };
    pass(&mut session, 150).await;
    assert_eq!(questions.get(), 3);

    answer.replace(Some("NOAUTH Authentication required.\n"));
    pass(&mut session, 240).await;
    assert_eq!((questions.get(), session.app.session.live().verdict()), (4, Verdict::Healthy));
    assert_eq!(status(&session.app)["copies"][0]["copies"][1]["state"], "not-checked");
    let plan = previewed(&mut session, "resource move db-clone ha-node-2").await;
    assert!(remarks(&plan).contains("the copy of db on ha-node-2 is not checked: NOAUTH"), "{}", remarks(&plan));
    assert_eq!(questions.get(), 4);
}

#[tokio::test(start_paused = true)]
async fn primary_without_its_synchronous_standby_is_critical() {
    let mut session = Session::start("postgresql").await;
    session.own_answer = Box::new(|node, argv| {
        let answer = "role:master\nposition:5\nsynchronous_commit:on\nawaited:*\n";
        (node.as_str() == "ha-node-1" && is_question(argv)).then(|| answer.to_owned())
    });
    ask(&mut session).await;
    assert!(session.finding("commits-hang").is_some() && session.app.session.live().verdict() == Verdict::Critical);
}

/// A session in which a node gives this answer. Its position defaults to that of the simulated primary.
async fn with_answers(answers: &'static [(&str, &str)]) -> Session {
    let mut session = changed("ha-node-3 = 31_744", "").await;
    session.own_answer = Box::new(|node, argv| {
        let (_, answer) = answers.iter().find(|(own, _)| *own == node.as_str() && is_question(argv))?;
        Some(format!("{}\nposition:{}\n", answer.replace('|', "\n"), 5_u64 << 30))
    });
    ask(&mut session).await;
    session
}

#[tokio::test(start_paused = true)]
async fn standby_that_commits_need_is_not_stopped_without_a_warning() {
    const ANY_TWO: &str = "role:master|synchronous_commit:on|awaited:ANY 2 (*)|sender:streaming quorum ha-node-2|\
                           sender:streaming quorum ha-node-3";
    let mut session = with_answers(&[("ha-node-1", ANY_TWO)]).await;
    assert_eq!(session.app.session.live().verdict(), Verdict::Healthy);
    let plan = previewed(&mut session, "node standby ha-node-3").await;
    assert!(remarks(&plan).contains("would hang: they need 2 replicas, and have 1"), "{}", remarks(&plan));
    assert!(!crate::support::reports::plan_text(&session.app, 200, false).contains("no service interrupted"));
}

const ANY_ONE: &str = "role:master|synchronous_commit:on|awaited:ANY 1 (*)|sender:streaming quorum ha-node-2|sender:streaming quorum ha-node-3";
const STALLED: &str = "role:slave|receiver:streaming|position:5";

#[tokio::test(start_paused = true)]
async fn standby_that_is_stalled_or_silent_does_not_replace_a_sound_one() {
    for (answers, remark) in [
        (&[("ha-node-1", ANY_ONE), ("ha-node-3", STALLED)], "would hang: they need 1 replica, and have 0"),
        (&[("ha-node-1", ANY_ONE), ("ha-node-3", "no answer")], "commits of db not checked"),
    ] {
        let mut session = with_answers(answers).await;
        assert!(session.finding("commits-hang").is_none());
        let plan = previewed(&mut session, "node standby ha-node-2").await;
        assert!(remarks(&plan).contains(remark), "{}", remarks(&plan));
        assert!(!crate::support::reports::plan_text(&session.app, 200, false).contains("no service interrupted"));
        assert!(!remarks(&previewed(&mut session, "node standby ha-node-3").await).contains("commits"));
    }
}

#[tokio::test(start_paused = true)]
async fn commits_hang_if_the_standbys_that_they_wait_for_are_stalled() {
    const FIRST: &str = "role:master|synchronous_commit:on|awaited:*|sender:streaming sync ha-node-2|sender:streaming potential ha-node-3";
    let hangs = async |answers| with_answers(answers).await.finding("commits-hang").is_some();
    assert!(hangs(&[("ha-node-1", ANY_ONE), ("ha-node-2", STALLED), ("ha-node-3", STALLED)]).await);
    assert!(hangs(&[("ha-node-1", FIRST), ("ha-node-2", STALLED)]).await);
    assert!(!hangs(&[("ha-node-1", FIRST), ("ha-node-3", STALLED)]).await);
}

#[tokio::test(start_paused = true)]
async fn commits_hang_on_a_paused_replay_only_if_they_wait_for_it() {
    const PAUSED: &str = "role:slave|receiver:streaming|paused:true";
    const APPLIED: &str = "role:master|synchronous_commit:remote_apply|awaited:*|sender:streaming sync ha-node-2|sender:streaming async ha-node-3";
    const FLUSHED: &str =
        "role:master|synchronous_commit:on|awaited:*|sender:streaming sync ha-node-2|sender:streaming async ha-node-3";
    let hangs = async |answers| with_answers(answers).await.finding("commits-hang").is_some();
    assert!(hangs(&[("ha-node-1", APPLIED), ("ha-node-2", PAUSED)]).await);
    assert!(!hangs(&[("ha-node-1", APPLIED), ("ha-node-3", PAUSED)]).await);
    assert!(!hangs(&[("ha-node-1", FLUSHED), ("ha-node-2", PAUSED)]).await);
}

#[tokio::test(start_paused = true)]
async fn paused_replay_and_an_upstream_are_shown_without_an_alarm() {
    let mut session = with_answers(&[
        ("ha-node-1", "role:master|synchronous_commit:on|sender:streaming async ha-node-2"),
        ("ha-node-2", "role:slave|receiver:streaming|paused:true|replayed:4294967296|sender:streaming async ha-node-3"),
    ])
    .await;
    let copies = &status(&session.app)["copies"][0]["copies"];
    assert!(copies[1]["state"] == "not-replayed" && copies[1]["lag_bytes"] == 1 << 30, "{copies}");
    assert!(copies[2]["state"] == "follows" && copies[2]["cause"] == "it streams from ha-node-2", "{copies}");
    assert_eq!(session.app.session.live().verdict(), Verdict::Healthy);
    assert!(remarks(&previewed(&mut session, "resource move db-clone ha-node-2").await).contains("replay paused"));
}

#[tokio::test(start_paused = true)]
async fn database_whose_commits_hang_counts_as_down() {
    let mut session = with_answers(&[("ha-node-1", ANY_ONE), ("ha-node-2", STALLED), ("ha-node-3", STALLED)]).await;
    previewed(&mut session, "node maintenance ha-node-3").await;
    session.confirm("the action").await;
    session.pass(Duration::from_secs(90)).await;
    let page = crate::support::reports::plan_text(&session.app, 200, false);
    assert!(page.contains(" is down; fix: bring a replica back"), "{page}");
}

#[tokio::test(start_paused = true)]
async fn fencing_shows_the_copy_that_the_agent_elects() {
    const PRIMARY: &str =
        "role:master|synchronous_commit:on|sender:streaming async ha-node-2|sender:streaming async ha-node-3";
    for (answers, elected) in [
        (&[("ha-node-1", PRIMARY), ("ha-node-2", STALLED)], "ha-node-3"),
        (&[("ha-node-1", PRIMARY), ("ha-node-3", STALLED)], "ha-node-2"),
    ] {
        let mut session = with_answers(answers).await;
        let plan = previewed(&mut session, "stonith fence ha-node-1").await;
        assert!(
            remarks(&plan).contains(&format!("its replication to {elected} is asynchronous")),
            "{}",
            remarks(&plan)
        );
        let page = crate::support::reports::plan_text(&session.app, 200, false);
        for name in ["db (Promoted) ", "db-ip "] {
            let row = page.lines().find(|line| line.contains(name) && line.contains('→'));
            assert!(row.is_some_and(|row| row.ends_with(elected)), "{page}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn switchover_counts_the_standbys_that_the_next_primary_needs() {
    const NEEDS_THREE: &str = "role:slave|receiver:streaming|synchronous_commit:on|awaited:ANY 3 (*)";
    let mut session = with_answers(&[("ha-node-1", ANY_ONE), ("ha-node-2", NEEDS_THREE)]).await;
    assert_eq!(session.app.session.live().verdict(), Verdict::Healthy);
    for (node, hangs) in [("ha-node-2", true), ("ha-node-3", false)] {
        let text = remarks(&previewed(&mut session, &format!("resource move db-clone {node}")).await);
        assert_eq!(text.contains("would hang: they need 3 replicas"), hangs, "{text}");
    }
}

/// The same cluster with Redis. Each answer ends with `saves`.
async fn redis(saves: &'static str) -> Session {
    let mut session = changed(r#"type="pgsqlms""#, r#"type="redis""#).await;
    session.own_answer = Box::new(move |node, argv| {
        let role = if node.as_str() == "ha-node-1" { "master" } else { "slave\nmaster_link_status:up" };
        is_question(argv).then(|| format!("role:{role}\nmaster_repl_offset:7\nmaster_replid:a\n{saves}\n"))
    });
    ask(&mut session).await;
    session
}

#[tokio::test(start_paused = true)]
async fn stop_of_a_redis_that_saves_nothing_is_confirmed_by_its_name() {
    for (saves, consequences, is_open) in [("saves:no", 1, false), ("saves:yes", 0, false), ("", 0, true)] {
        let mut session = redis(saves).await;
        for action in ["resource restart db-clone", "resource stop db-clone", "cluster stop"] {
            let plan = previewed(&mut session, action).await;
            let (named, text) = (plan.consequences(), remarks(&plan));
            assert_eq!(Vec::from_iter(named), vec!["data-loss:db"; consequences], "{action}: {text}");
            assert_eq!(text.contains("saves its data on ha-node-1 is not checked"), is_open, "{action}: {text}");
        }
        for action in ["resource move db-clone ha-node-2", "node standby ha-node-1", "node standby ha-node-3"] {
            let plan = previewed(&mut session, action).await;
            assert!(
                plan.consequences().is_empty() && !remarks(&plan).contains("saves"),
                "{action}: {}",
                remarks(&plan)
            );
        }
    }
}
