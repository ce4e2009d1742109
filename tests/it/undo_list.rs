//! The list of one's own changes in the monitor, also across sessions.

use std::time::Duration;

use crate::support::reports::plan_text;
use hatui::runtime::state::StateDir;
use hatui_app::app::App;
use hatui_app::app::pages::page;
use hatui_app::app::screen::Overlay;
use hatui_app::session::CheckScope;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_test_harness::TempFolder;

use crate::support::golden::assert_golden;
use crate::support::key_session::{Session, stage};

const MINUTE: Duration = Duration::from_mins(1);

fn state(folder: &TempFolder) -> StateDir {
    StateDir::within(folder, "night", "desk").unwrap()
}

fn enter(session: &mut Session, line: &str) {
    session.press(&format!(":{line}").chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
}

async fn after(lines: &[&str], state: StateDir) -> Session {
    let mut session = Session::start("two-nodes").await;
    session.state = state;
    for line in lines {
        enter(&mut session, line);
        session.run_action(line).await;
    }
    session
}

async fn next_session(session: Session, folder: &TempFolder) -> Session {
    let mut session = session.kill_and_restart(state(folder));
    session.app = session.app.checking(CheckScope::Failover);
    session.until_live().await;
    session
}

fn list(app: &App) -> String {
    page(app, &Overlay::Changes { scroll: 0 }, 100).unwrap().lines.iter().map(|line| line.text() + "\n").collect()
}

async fn open_list(session: &mut Session) -> String {
    session.press(&[Key::Char('Z')]);
    let is_read = |app: &App| ["reading the", "not read yet"].iter().all(|text| !list(app).contains(text));
    session.until("the list", MINUTE, is_read).await;
    list(&session.app)
}

async fn preview(session: &mut Session) -> String {
    session.until("the preview", MINUTE, |app| matches!(stage(app), Some(Stage::Ready { .. }))).await;
    plan_text(&session.app, 200, false)
}

#[tokio::test(start_paused = true)]
async fn later_session_lists_actions_and_edits_and_undoes_each_after_a_preview() {
    let folder = TempFolder::new("undo-list");
    let lines = ["resource restart web-app", "resource create db ocf:pacemaker:Dummy", "resource move web ha-node-2"];
    let mut session = next_session(after(&lines, state(&folder)).await, &folder).await;
    let mut shown = open_list(&mut session).await;

    session.press(&[Key::Enter]);
    assert!(preview(&mut session).await.contains("move web to ha-node-1"));
    session.run_action("the move back").await;
    open_list(&mut session).await;
    session.press(&[Key::Down, Key::Down, Key::Enter]);
    let undo = preview(&mut session).await;
    assert!(undo.contains("undo resource create db") && !undo.contains("passes over"), "{undo}");
    session.run_action("the undo of the edit").await;

    shown = shown + "\n" + &open_list(&mut session).await;
    let without_times = regex::Regex::new(r"\d\d:\d\d:\d\d").unwrap().replace_all(&shown, "hh:mm:ss");
    assert_golden("actions", "undo-list", without_times);
}

#[tokio::test(start_paused = true)]
async fn typed_undo_takes_the_last_edit_and_names_the_later_action() {
    let lines = ["resource meta web-app migration-threshold=5", "node standby ha-node-2"];
    let mut session = after(&lines, StateDir::nowhere()).await;
    enter(&mut session, "undo");
    let shown = preview(&mut session).await;
    assert!(shown.contains("3 (was 5)") && shown.contains("passes over the action \"standby ha-node-2\""), "{shown}");
}

#[tokio::test(start_paused = true)]
async fn list_has_the_undo_of_each_kind_of_action() {
    let mut session = after(&[], StateDir::nowhere()).await;
    for [line, undo] in [
        ["resource ban web ha-node-2", "undo: remove constraint"],
        ["resource unmanage web", "undo: manage web"],
        ["cluster maintenance on", "undo: end maintenance"],
        ["drbd disconnect store ha-node-2", "undo: drbd connect"],
        ["cluster stop", "undo: start the whole cluster"],
    ] {
        enter(&mut session, line);
        session.run_action(line).await;
        let shown = open_list(&mut session).await;
        assert!(shown.lines().nth(1).unwrap().contains(undo), "{shown}");
        session.press(&[Key::Enter]);
        session.run_action(undo).await;
    }
}

#[tokio::test(start_paused = true)]
async fn constraint_of_a_killed_move_is_listed_and_removed() {
    let folder = TempFolder::new("undo-list-killed");
    let mut session = after(&[], state(&folder)).await;
    enter(&mut session, "resource move web ha-node-2");
    session.confirm("the move").await;
    session.pass(Duration::from_secs(1)).await;
    session.state.finish().await;

    let mut session = next_session(session, &folder).await;
    session.pass(Duration::from_secs(15)).await;
    session.press(&[Key::Esc]);
    let shown = open_list(&mut session).await;
    assert!(shown.lines().next().unwrap().ends_with("left over") && shown.contains("ha-node-2: sent"), "{shown}");
    session.press(&[Key::Enter]);
    session.run_action("the removal").await;
    let shown = open_list(&mut session).await;
    assert!(session.app.session.journal_entries().is_empty() && !shown.contains("left over"));
}

#[tokio::test(start_paused = true)]
async fn changes_of_another_cluster_are_not_listed() {
    let folder = TempFolder::new("undo-list-other");
    let session = after(&["node standby ha-node-2"], state(&folder)).await;
    let file = folder.join("edits.jsonl");
    std::fs::write(&file, std::fs::read_to_string(&file).unwrap().replace("my_cluster", "shop")).unwrap();
    let shown = open_list(&mut next_session(session, &folder).await).await;
    assert!(shown.starts_with("no action or edit yet"), "{shown}");
}
