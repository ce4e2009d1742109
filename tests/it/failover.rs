//! The check of the next failover on the simulated cluster: header, findings, pane, what-if and board give one answer.

use std::time::Duration;

use crate::support::key_session::Session;
use crate::support::paint;
use hatui_app::app::App;
use hatui_app::session::{CheckScope, QueryKind};
use hatui_app::text::Key;
use hatui_base::wire::Argv;
use hatui_model::model::claim::Verdict;
use hatui_ui::ui::{Appearance, Symbols, Theme};
use serde_json::Value;

/// A session that checks the failover, with its first answers.
pub(crate) async fn checked(scenario: &str) -> Session {
    with_check(Session::start(scenario).await).await
}

pub(crate) async fn with_check(mut session: Session) -> Session {
    for effect in session.app.session.check(CheckScope::Failover) {
        session.perform(effect);
    }
    wait(&mut session, "the answers", |app| {
        status(app)["failover"].is_array() && !app.headline().contains("not checked")
    })
    .await;
    session
}

pub(crate) fn status(app: &App) -> Value {
    serde_json::from_str(&hatui_ui::report::json(app.session.live(), None, true, app.session.now())).unwrap()
}

async fn wait(session: &mut Session, what: &str, wanted: impl Fn(&App) -> bool) {
    session.until(what, Duration::from_mins(2), wanted).await;
}

fn has_finding(app: &App, rule: &str) -> bool {
    app.session.live().findings().iter().any(|finding| finding.rule.id() == rule)
}

fn screen(session: &mut Session, columns: u16, rows: u16) -> String {
    let appearance = Appearance { theme: Theme::NoColor, symbols: Symbols::Unicode, clock: 0 };
    paint::screen_text(&paint::painted(&mut session.app, appearance, columns, rows))
}

/// The answer for `web`.
fn answer(app: &App) -> Value {
    let status = status(app);
    let mut answers = status["failover"].as_array().into_iter().flatten();
    answers.find(|answer| answer["service"] == "web").cloned().unwrap_or_default()
}

/// Runs a command on the first node, as an administrator would.
fn run(session: &mut Session, program: &str, arguments: &[&str]) {
    session.run_on_first_node(Argv::new(program).args(arguments.iter().copied()));
}

#[tokio::test(start_paused = true)]
async fn healthy_cluster_shows_where_each_service_goes() {
    let mut session = checked("two-nodes").await;
    assert_eq!(session.app.session.live().verdict(), Verdict::Healthy);
    assert_eq!(
        (&answer(&session.app)["node"], &answer(&session.app)["to"][0]),
        (&"ha-node-1".into(), &"ha-node-2".into())
    );
    for (columns, rows) in [(80, 24), (140, 40)] {
        let screen = screen(&mut session, columns, rows);
        assert!(screen.contains("spare: ha-node-2"), "{screen}");
    }
}

#[tokio::test(start_paused = true)]
async fn quiet_cluster_is_not_asked_again() {
    let mut session = checked("three-nodes").await;
    let (commands, start) = (session.app.session.commands().count(), session.app.session.now());
    session
        .until("ten minutes", Duration::from_mins(11), |app| app.session.now().since(start) > Duration::from_mins(10))
        .await;
    assert_eq!(session.app.session.commands().count(), commands);
}

#[tokio::test(start_paused = true)]
async fn nothing_is_simulated_while_a_node_is_unclean() {
    let mut session = checked("two-nodes").await;
    session.demo.inject('1').unwrap();
    session.demo.inject('k').unwrap();
    wait(&mut session, "the lost node", |app| has_finding(app, "node-unclean")).await;
    let (commands, start) = (session.app.session.commands().count(), session.app.session.now());
    wait(&mut session, "a minute", |app| app.session.now().since(start) > Duration::from_mins(1)).await;
    let new = session.app.session.commands().count() - commands;
    let mut lines = session.app.session.commands().take(new).map(|(_, line)| &line.description);
    assert!(lines.all(|line| !line.contains("--node-fail")) && status(&session.app)["failover"].is_null());
}

#[tokio::test(start_paused = true)]
async fn failed_check_of_a_device_changes_every_answer() {
    let mut session = checked("two-nodes").await;
    session.demo.inject('1').unwrap();
    session.press(&[Key::Char('B'), Key::Char('r')]);
    wait(&mut session, "the finding", |app| has_finding(app, "unfenceable")).await;
    assert_eq!(session.app.session.live().verdict(), Verdict::Degraded);
    assert!(screen(&mut session, 120, 40).contains("its resources stay down"));
    wait(&mut session, "the answer", |app| answer(app)["obstacle"] == "fencing").await;
    session.press(&[Key::Esc, Key::Char('W')]);
    wait(&mut session, "the matrix", |app| app.session.queries().is_over(QueryKind::Matrix)).await;
    let rows = session.app.session.queries().of(QueryKind::Matrix).unwrap().matrix.rows();
    let outlooks: Vec<_> = rows.iter().take(2).map(|row| row.answer.as_ref().unwrap().outlook).collect();
    assert_eq!(outlooks, [Verdict::Critical, Verdict::Healthy]);
}

#[tokio::test(start_paused = true)]
async fn service_without_another_node_is_a_finding_until_its_fix_has_run() {
    let mut session = checked("two-nodes").await;
    run(&mut session, "crm_resource", &["--ban", "-r", "web", "-N", "ha-node-2"]);
    wait(&mut session, "the end of the old answer", |app| status(app)["failover"].is_null()).await;
    wait(&mut session, "the finding", |app| has_finding(app, "no-failover")).await;
    session.press(&[Key::Char('6'), Key::Char('s')]);
    assert!(session.app.session.actions().current().is_none(), "its subject is the node that still runs the service");
    assert!(screen(&mut session, 120, 40).contains("no failover"));
    let answer = answer(&session.app);
    assert_eq!(answer["cause"], "web is banned on ha-node-2");
    assert!(answer["fix"].as_str().unwrap().contains("cli-ban-web-on-ha-node-2"));
    let ban = r#"<rsc_location id="cli-ban-web-on-ha-node-2"/>"#;
    run(&mut session, "cibadmin", &["--delete", "--scope", "constraints", "--xml-text", ban]);
    wait(&mut session, "a healthy cluster", |app| {
        app.session.live().verdict() == Verdict::Healthy && self::answer(app)["answer"] == "yes"
    })
    .await;
}

#[tokio::test(start_paused = true)]
async fn confined_service_is_no_finding() {
    let mut session = checked("two-nodes").await;
    let ban = r#"<rsc_location id="licence" rsc="web" node="ha-node-2" score="-INFINITY"/>"#;
    run(&mut session, "cibadmin", &["--create", "--scope", "constraints", "--xml-text", ban]);
    wait(&mut session, "the answer", |app| answer(app)["answer"] == "confined").await;
    assert_eq!(session.app.session.live().verdict(), Verdict::Healthy);
}

#[tokio::test(start_paused = true)]
async fn disconnected_copy_prevents_the_failover_of_its_service() {
    let mut session = checked("two-nodes").await;
    session.demo.inject('d').unwrap();
    wait(&mut session, "the answer", |app| answer(app)["answer"] == "no").await;
}

#[tokio::test(start_paused = true)]
async fn data_of_a_dead_node_is_unknown_from_the_moment_it_is_lost() {
    let mut session = checked("two-nodes").await;
    session.demo.inject('k').unwrap();
    wait(&mut session, "the lost node", |app| has_finding(app, "node-unclean")).await;
    let first = screen(&mut session, 140, 44);
    assert!(!first.contains("Connected") && !first.contains("ha-node-1: connected"), "{first}");
    let has_new_ring = |app: &App| app.session.live().state().quorum.iter().any(|quorum| quorum.members.len() == 1);
    wait(&mut session, "the new ring", has_new_ring).await;
    let second = screen(&mut session, 140, 44);
    assert!(!second.contains("partition 2"), "{second}");
}

#[tokio::test(start_paused = true)]
async fn incomplete_group_does_not_count_as_recovered() {
    let mut session = checked("two-nodes").await;
    run(&mut session, "crm_resource", &["-r", "web-ip", "--meta", "-p", "target-role", "-v", "Stopped"]);
    wait(&mut session, "the answer", |app| answer(app)["answer"] == "no").await;
    assert!(answer(&session.app)["cause"].as_str().unwrap().contains("web-ip is disabled"), "{}", answer(&session.app));
}

#[tokio::test(start_paused = true)]
async fn command_in_a_fix_works_on_the_why_page() {
    let mut session = checked("two-nodes").await;
    run(&mut session, "crm_standby", &["-N", "ha-node-2", "-v", "on"]);
    wait(&mut session, "the standby", |app| has_finding(app, "node-standby") && answer(app)["answer"] == "no").await;
    session.press(&[Key::Char('2'), Key::Char('w')]);
    wait(&mut session, "the cause", |app| app.session.explanation().is_some_and(|shown| shown.answer.is_some())).await;
    let page = screen(&mut session, 140, 40);
    let (_, fix) = page.split_once("fix: ").unwrap_or_else(|| panic!("no fix:\n{page}"));
    let (command, _) = fix.split_once(", or: ").unwrap();
    assert!(command.starts_with(':'), "{page}");
    session.press(&command.chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    session.run_action("the end of the standby").await;
    wait(&mut session, "a failover", |app| answer(app)["answer"] == "yes").await;
}

#[tokio::test(start_paused = true)]
async fn a_fix_is_a_command_in_text_and_a_key_on_the_screen() {
    let mut session = Session::start("two-nodes").await;
    run(&mut session, "crm_attribute", &["-N", "ha-node-2", "-n", "standby", "-v", "on"]);
    wait(&mut session, "the standby", |app| has_finding(app, "node-standby")).await;
    let in_text = &status(&session.app)["findings"][0]["help"];
    assert_eq!(in_text, "`hatui node online ha-node-2`, or: crm_standby -N ha-node-2 -D");
    session.press(&[Key::Char('6'), Key::Enter]);
    let details = screen(&mut session, 120, 30);
    assert!(details.contains("press s to end standby of ha-node-2, or: crm_standby -N ha-node-2 -D"), "{details}");
}

#[tokio::test(start_paused = true)]
async fn service_box_says_that_the_quorum_would_be_lost() {
    let mut session = checked("three-nodes").await;
    session.press(&":cluster stop ha-node-3".chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    session.run_action("the stop").await;
    let answers = |app: &App| status(app)["failover"].to_string();
    wait(&mut session, "the answer", |app| answers(app).contains("\"quorum\"")).await;
    session.press(&[Key::Char('1')]);
    let screen = screen(&mut session, 200, 60);
    assert!(screen.contains("▲ no failover: quorum would be lost"), "{screen}");
}

#[tokio::test(start_paused = true)]
async fn manual_confirmation_ends_the_failed_fencing() {
    let mut session = checked("two-nodes").await;
    session.demo.inject('1').unwrap();
    session.demo.inject('k').unwrap();
    let is_retried = |app: &App| app.session.live().findings().iter().any(|one| one.title.contains("last attempt"));
    wait(&mut session, "a second attempt", is_retried).await;
    session.press(&":stonith confirm ha-node-1".chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    session.run_action("the confirmation").await;
    wait(&mut session, "the offline node", |app| has_finding(app, "node-offline")).await;

    let findings: Vec<_> = session.app.session.live().findings().iter().map(|finding| finding.title.as_str()).collect();
    assert!(
        findings.contains(&"ha-node-1 OFFLINE, fenced") && !has_finding(&session.app, "fencing-failed"),
        "{findings:?}"
    );
}
