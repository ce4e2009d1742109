//! Stopping and starting the simulated cluster, and running it on a survivor.

mod copies;
mod databases;
mod outage;
mod reports;

use std::time::Duration;

use hatui::runtime::state::StateDir;
use hatui_action::action::{Danger, Outcome, Statement};
use hatui_app::app::App;
use hatui_app::app::pages::action_to_copy;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_base::wire::Argv;
use hatui_model::model::claim::Verdict;
use hatui_sim::Scenario;

use crate::support::key_session::{Session, is_page_stable, stage};

const MINUTES: Duration = Duration::from_mins(5);

async fn pass(session: &mut Session, seconds: u64) {
    let end = session.clock.now() + Duration::from_secs(seconds);
    session.until("some time", MINUTES, |app| app.session.now() >= end).await;
}

/// Types a command, and returns its preview or its refusal.
async fn enter(session: &mut Session, command: &str) -> String {
    session.press(&[Key::Esc]);
    session.press(&format!(":{command}").chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    pass(session, 4).await;
    shown(&session.app)
}

fn shown(app: &App) -> String {
    let lines = action_to_copy(app, 200).lines;
    lines.iter().map(|line| line.text().trim_end().to_owned() + "\n").collect()
}

async fn complete(session: &mut Session, command: &str) -> String {
    if !enter(session, command).await.contains("nothing to do") {
        session.run_until_verdict(command).await;
        let is_done =
            matches!(stage(&session.app), Some(Stage::Over { verdict, .. }) if verdict.outcome == Outcome::Done);
        assert!(is_done, "{}", shown(&session.app));
    }
    shown(&session.app)
}

async fn assert_healthy_without_fencing(session: &mut Session) {
    session.until("a healthy cluster", MINUTES, |app| app.session.live().verdict() == Verdict::Healthy).await;
    assert_eq!(session.app.session.live().state().status.as_ref().unwrap().fencing.iter().flatten().count(), 0);
}

/// Kills hatui when a command has reached a step, and starts it again.
async fn interrupt(mut session: Session, command: &str, step: usize) -> Session {
    enter(&mut session, command).await;
    session.confirm(command).await;
    let is_reached = |app: &App| !matches!(stage(app), Some(Stage::Running { execution, .. }) if execution.progress(app.session.now()).step < step);
    session.until("the step", MINUTES, is_reached).await;
    let mut session = session.kill_and_restart(StateDir::nowhere());
    pass(&mut session, 30).await;
    session
}

async fn assert_repeatable_after_each_step(scenario: &str, steps: usize) {
    for step in 0..steps {
        let mut session = interrupt(Session::start(scenario).await, "cluster stop", step).await;
        assert!(complete(&mut session, "cluster stop").await.contains("safe to power off"));
        let mut session = interrupt(session, "cluster start", step).await;
        complete(&mut session, "cluster start").await;
        assert_healthy_without_fencing(&mut session).await;
    }
}

#[tokio::test(start_paused = true)]
async fn stop_and_start_of_two_nodes_can_be_repeated_after_each_step() {
    Box::pin(assert_repeatable_after_each_step("two-nodes", 6)).await;
}

#[tokio::test(start_paused = true)]
async fn stop_and_start_of_three_nodes_can_be_repeated_after_each_step() {
    Box::pin(assert_repeatable_after_each_step("three-nodes", 8)).await;
}

async fn stopped_pair_with_a_third_vote() -> Session {
    let text = include_str!("../../crates/sim/src/scenarios/two-nodes.toml");
    let scenario =
        Scenario::from_toml(&text.replace("two_node = true", "qdevice = true\nwait_for_all = true")).unwrap();
    let mut session = Session::start_in(&scenario, |_| ()).await;
    complete(&mut session, "cluster stop").await;
    session
}

#[tokio::test(start_paused = true)]
async fn pair_with_a_third_vote_starts_without_qnetd() {
    let mut session = stopped_pair_with_a_third_vote().await;
    session.demo.with_sim(|sim| sim.set_qnetd(false));
    enter(&mut session, "cluster start").await;
    session.run_until_verdict("cluster start").await;
    assert!(
        session.finding("waits-for-all").is_none() && session.finding("resource-down").is_none(),
        "{}",
        shown(&session.app)
    );
    session.demo.with_sim(|sim| sim.set_qnetd(true));
    assert_healthy_without_fencing(&mut session).await;
}

#[tokio::test(start_paused = true)]
async fn survivor_of_a_pair_keeps_a_third_vote_that_is_there() {
    for has_qnetd in [true, false] {
        let mut session = stopped_pair_with_a_third_vote().await;
        session.demo.with_sim(|sim| {
            sim.set_qnetd(has_qnetd);
            sim.kill_node(1);
        });
        pass(&mut session, 40).await;
        enter(&mut session, "cluster survive ha-node-1").await;
        session.run_until_verdict("cluster survive").await;
        pass(&mut session, 20).await;
        let quorum = session.app.session.live().state().quorum.clone().unwrap();
        assert_eq!((quorum.quorate, quorum.has_flag("Qdevice")), (Some(true), has_qnetd), "{}", shown(&session.app));
    }
}

#[tokio::test(start_paused = true)]
async fn key_stops_the_cluster_and_undo_starts_it() {
    let mut session = Session::start("two-nodes").await;
    session.until("both nodes", MINUTES, |app| app.offers(hatui_app::app::command::Command::Stack).len() == 3).await;
    session.press(&[Key::Char('O'), Key::Char('3')]);
    let mut pages = String::new();
    for what in ["stop", "start"] {
        session
            .until("the preview", MINUTES, |app| is_page_stable(app) && matches!(stage(app), Some(Stage::Ready { .. })))
            .await;
        pages += &shown(&session.app);
        session.run_until_verdict(what).await;
        pages += &shown(&session.app);
        session.press(&[Key::Char('u')]);
    }
    for part in [
        "the copies of store are equal",
        "safe to power off: ha-node-1, ha-node-2",
        "are equally new",
        "start the whole cluster: done",
    ] {
        assert!(pages.contains(part), "{part}\n{pages}");
    }
    assert_healthy_without_fencing(&mut session).await;
}

#[tokio::test(start_paused = true)]
async fn start_names_the_newest_copy_and_refuses_diverged_ones() {
    let mut session = Session::start("two-nodes").await;
    complete(&mut session, "cluster stop ha-node-1").await;
    complete(&mut session, "cluster stop").await;
    assert!(enter(&mut session, "cluster start ha-node-1").await.contains("the newest copy of store is on ha-node-2"));
    assert!(enter(&mut session, "cluster start").await.contains("store: the newest copy is on ha-node-2"));

    let mut session = Session::start("split-brain").await;
    complete(&mut session, "cluster stop").await;
    let refusal = enter(&mut session, "cluster start").await;
    assert!(refusal.starts_with("refused") && refusal.contains("store has no newest copy"), "{refusal}");
}

#[tokio::test(start_paused = true)]
async fn survivor_needs_a_dead_peer_and_a_statement_where_no_device_answers() {
    let mut session = Session::start("two-nodes").await;
    assert!(enter(&mut session, "cluster survive ha-node-1").await.contains("another node is alive"));
    for fault in ['k', 'k', 'p'] {
        session.demo.inject(fault).unwrap();
    }
    pass(&mut session, 120).await;
    assert!(enter(&mut session, "cluster start").await.contains("if it is dead: hatui cluster survive ha-node-1"));
    let preview = enter(&mut session, "cluster survive ha-node-1").await;
    assert!(preview.contains("reports that ha-node-2 is off") && preview.contains("possibly old"), "{preview}");

    session.demo.inject('2').unwrap();
    pass(&mut session, 40).await;
    let confirmation = &stage(&session.app).unwrap().plan().unwrap().confirmation;
    assert_eq!((confirmation.danger, confirmation.name.as_str()), (Danger::Statement, "ha-node-2"));
    assert!(matches!(confirmation.statement, Statement::OffAndGivenUp(_)));
    assert!(complete(&mut session, "cluster survive ha-node-1").await.contains("drbd resolve store --keep ha-node-1"));
}

/// Both nodes lose their power after the Secondary was disconnected. ha-node-1 returns.
async fn survivor_of_a_disconnection(primary: &str) -> Session {
    let mut session = Session::start("two-nodes").await;
    complete(&mut session, &format!("resource move web {primary}")).await;
    for fault in ['d', 'k', 'k', 'p'] {
        session.demo.inject(fault).unwrap();
    }
    pass(&mut session, 120).await;
    session
}

#[tokio::test(start_paused = true)]
async fn survivor_is_current_only_if_it_has_outdated_the_other_copy() {
    for (primary, verdict, danger) in
        [("ha-node-1", "is current", Danger::Name), ("ha-node-2", "is OLD", Danger::Statement)]
    {
        let mut session = survivor_of_a_disconnection(primary).await;
        let preview = enter(&mut session, "cluster survive ha-node-1").await;
        assert!(preview.contains(&format!("the copy of store on ha-node-1 {verdict}")), "{preview}");
        let rank: u64 = preview.split("admin_epoch=\"").nth(1).unwrap().split('"').next().unwrap().parse().unwrap();
        assert!(session.clock.now().secs() / 60 - rank < 5, "a later survivor outranks an earlier one: {rank}");
        assert_eq!(stage(&session.app).unwrap().plan().unwrap().confirmation.danger, danger, "{preview}");
    }
}

#[tokio::test(start_paused = true)]
async fn survive_can_be_repeated_after_each_step_and_an_old_copy_never_becomes_current() {
    for step in 0..8 {
        let session = survivor_of_a_disconnection("ha-node-2").await;
        let mut session = interrupt(session, "cluster survive ha-node-1", step).await;
        let preview = enter(&mut session, "cluster survive ha-node-1").await;
        assert!(preview.contains("Lost: ") || preview.contains("nothing to do"), "step {step}: {preview}");
        complete(&mut session, "cluster survive ha-node-1").await;
        assert_eq!(session.app.session.situation().services_down(), Some(Vec::new()), "step {step}");
    }
}

#[tokio::test(start_paused = true)]
async fn survivor_cannot_know_that_the_other_copy_was_outdated_without_a_connection() {
    let mut session = Session::start("two-nodes").await;
    complete(&mut session, "resource move web ha-node-2").await;
    complete(&mut session, "cluster stop").await;
    session.run_on_first_node(Argv::new("drbdadm").args(["outdate", "store"]));
    pass(&mut session, 5).await;
    session.demo.inject('X').unwrap();
    pass(&mut session, 10).await;
    session.demo.inject('k').unwrap();
    pass(&mut session, 120).await;
    let preview = enter(&mut session, "cluster survive ha-node-2").await;
    assert!(preview.contains("the copy of store on ha-node-2 is possibly old"), "{preview}");
}

#[tokio::test(start_paused = true)]
async fn start_does_not_stop_services_that_run_without_quorum_and_warns() {
    let mut session = Session::start("three-nodes").await;
    session.run_on_first_node(Argv::new("crm_attribute").args([
        "-t",
        "crm_config",
        "-n",
        "no-quorum-policy",
        "-v",
        "freeze",
    ]));
    for _ in 0..2 {
        pass(&mut session, 60).await;
        session.demo.inject('x').unwrap();
    }
    pass(&mut session, 60).await;
    let preview = enter(&mut session, "cluster start").await;
    assert!(preview.contains("services run without quorum") && !preview.contains("systemctl stop"), "{preview}");
}
