//! Changes of the configuration in the monitor, on the simulator: preview, patch, verdict and undo.

use std::time::Duration;

use crate::support::reports::plan_text;
use hatui_action::action::Outcome;
use hatui_app::app::App;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_base::wire::Argv;

use crate::support::key_session::{Session, is_page_stable, stage};

const MINUTE: Duration = Duration::from_mins(1);

fn page(app: &App) -> String {
    plan_text(app, 200, false)
}

fn enter(session: &mut Session, text: &str) {
    session.press(&text.chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
}

async fn wait_for(session: &mut Session, text: &str) {
    session.until(text, MINUTE, |app| is_page_stable(app) && page(app).contains(text)).await;
}

async fn assert_preview(session: &mut Session, line: &str, expected: &[&str]) {
    enter(session, &format!(":{line}"));
    wait_for(session, "Preview:").await;
    let shown = page(&session.app);
    assert!(expected.iter().all(|text| shown.contains(text)), "{shown}");
}

async fn assert_ends(session: &mut Session, outcome: Outcome) {
    session
        .until("the verdict", MINUTE, |app| is_page_stable(app) && matches!(stage(app), Some(Stage::Over { .. })))
        .await;
    let Some(Stage::Over { verdict, .. }) = stage(&session.app) else { unreachable!() };
    assert_eq!(verdict.outcome, outcome, "{}", page(&session.app));
}

/// Confirms the preview, and closes its verdict.
async fn make(session: &mut Session) -> String {
    session.confirm("the change").await;
    assert_ends(session, Outcome::Done).await;
    let verdict = page(&session.app);
    session.press(&[Key::Esc]);
    verdict
}

fn write_as_someone_else(session: &mut Session, resource: &str, value: &str) {
    session.run_on_first_node(Argv::new("crm_resource").args([
        "-r",
        resource,
        "--meta",
        "-p",
        "migration-threshold",
        "-v",
        value,
    ]));
}

fn runs(app: &App, id: &str) -> bool {
    app.session
        .live()
        .state()
        .status
        .as_ref()
        .unwrap()
        .primitives()
        .any(|part| part.id.as_str() == id && !part.on.is_empty())
}

#[tokio::test(start_paused = true)]
async fn parameter_restarts_as_previewed_and_is_undone_by_a_key() {
    let mut session = Session::start("two-nodes").await;
    let expected = ["restarts web-ip and web-app", "10.10.0.101 (was 10.10.0.100)"];
    assert_preview(&mut session, "resource update web-ip ip=10.10.0.101", &expected).await;
    session.confirm("the change").await;
    assert_ends(&mut session, Outcome::Done).await;
    assert!(page(&session.app).lines().next().unwrap().contains(" down "), "{}", page(&session.app));
    session.press(&[Key::Char('u')]);
    wait_for(&mut session, "10.10.0.100 (was 10.10.0.101)").await;
    make(&mut session).await;
    enter(&mut session, ":undo");
    wait_for(&mut session, "no change left to undo").await;
}

#[tokio::test(start_paused = true)]
async fn undo_is_refused_only_if_its_own_elements_have_changed() {
    let mut session = Session::start("two-nodes").await;
    assert_preview(&mut session, "resource meta web-app migration-threshold=5", &["interrupts nothing"]).await;
    make(&mut session).await;
    assert_preview(&mut session, "undo", &["3 (was 5)"]).await;
    write_as_someone_else(&mut session, "web-ip", "9");
    wait_for(&mut session, "preview refreshed: configuration changed").await;
    write_as_someone_else(&mut session, "web-app", "9");
    wait_for(&mut session, "changed since").await;
    assert!(page(&session.app).contains("9 (was 5)"), "{}", page(&session.app));
}

#[tokio::test(start_paused = true)]
async fn undo_leaves_a_later_stop_in_the_set_that_its_change_has_created() {
    let mut session = Session::start("two-nodes").await;
    for line in ["resource meta web-ip priority=5", "resource stop web-ip", "undo"] {
        assert_preview(&mut session, line, &[]).await;
        make(&mut session).await;
    }
    let resources = session.output_on_first_node(hatui_action::situation::native::resources()).await;
    assert!(resources.contains("target-role") && !resources.contains("priority"), "{resources}");
}

#[tokio::test(start_paused = true)]
async fn refused_undo_names_the_later_constraint_of_its_resource() {
    let mut session = Session::start("two-nodes").await;
    for line in ["resource create db ocf:pacemaker:Dummy", "constraint order web then db"] {
        assert_preview(&mut session, line, &[]).await;
        make(&mut session).await;
    }
    enter(&mut session, ":undo 2");
    wait_for(&mut session, "still refers to what the undo would delete").await;
    assert!(page(&session.app).contains("hatui constraint remove order-"), "{}", page(&session.app));
}

#[tokio::test(start_paused = true)]
async fn deletion_undoes_its_stops_after_a_foreign_change() {
    let mut session = Session::start("two-nodes").await;
    assert_preview(&mut session, "resource delete web", &["a failed stop fences the node", "After the deletion"]).await;
    session.confirm("the deletion").await;
    session.until("the stops", MINUTE, |app| page(app).contains("3 of 7: wait")).await;
    write_as_someone_else(&mut session, "fence-ha-node-1", "9");
    assert_ends(&mut session, Outcome::NotDone).await;
    session.until("the start", MINUTE, |app| runs(app, "web-app")).await;
    assert!(session.app.session.journal_entries().is_empty());
}

#[tokio::test(start_paused = true)]
async fn collected_changes_are_one_patch_and_one_undo() {
    let mut session = Session::start("two-nodes").await;
    enter(&mut session, ":collect resource create cache ocf:pacemaker:Dummy");
    enter(&mut session, ":constraint location cache avoids ha-node-2");
    session.press(&[Key::Char('A')]);
    wait_for(&mut session, "start cache on ha-node-1").await;
    assert_eq!(page(&session.app).matches("--patch").count(), 1);
    make(&mut session).await;
    assert!(runs(&session.app, "cache"));
    assert_preview(&mut session, "undo", &["stops cache", "- location"]).await;
    make(&mut session).await;
    assert!(!runs(&session.app, "cache") && session.app.session.journal_entries().is_empty());
}

#[tokio::test(start_paused = true)]
async fn preview_warns_that_a_changed_resource_stays_down() {
    let mut session = Session::start("two-nodes").await;
    assert_preview(&mut session, "constraint location web avoids ha-node-1 ha-node-2", &["would stay down"]).await;
    make(&mut session).await;
    assert_preview(&mut session, "resource update web-ip ip=10.10.0.101", &["web-ip would still not run"]).await;
}

#[tokio::test(start_paused = true)]
async fn preview_names_a_new_finding_and_no_typed_secret() {
    let mut session = Session::start("two-nodes").await;
    assert_preview(&mut session, "property set stonith-enabled=false", &["[two-without-fencing]"]).await;
    session.press(&[Key::Esc]);
    enter(&mut session, ":stonith update fence-ha-node-1 password=prompt:");
    wait_for(&mut session, "password of fence-ha-node-1:").await;
    enter(&mut session, "Yq?hunter2");
    wait_for(&mut session, "restarts fence-ha-node-1").await;
    assert!(stage(&session.app).unwrap().plan().unwrap().steps[0].argv.payload().contains("\"Yq?hunter2\""));
    assert!(!format!("{} {:?}", page(&session.app), session.app).contains("hunter2"));
}

#[tokio::test(start_paused = true)]
async fn value_that_pacemaker_would_write_as_broken_xml_is_refused() {
    let mut session = Session::start("two-nodes").await;
    enter(&mut session, ":node attribute ha-node-1 site='Zürich & Bern'");
    wait_for(&mut session, "broken XML").await;
}

#[tokio::test(start_paused = true)]
async fn read_only_refuses_each_way_in() {
    let mut session = Session::start("two-nodes").await;
    session.app = session.app.read_only(true);
    for line in [":resource delete web", ":collect resource delete web", ":undo", ":edit changes.txt"] {
        enter(&mut session, line);
        assert!(stage(&session.app).is_none(), "{line}");
        assert!(session.app.screen().notice.as_ref().unwrap().starts_with("read-only"), "{line}");
    }
}
