//! What each size of the terminal shows, and the keys of a dialog, on the simulated cluster.

use std::collections::BTreeSet;
use std::time::Duration;

use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_ui::ui::Appearance;

use crate::config_pages::type_keys;
use crate::failover::checked;
use crate::support::key_session::{Session, stage};
use crate::support::paint::{painted, screen_text};

const LIMIT: Duration = Duration::from_secs(30);

async fn overview() -> Session {
    let mut session = checked("two-nodes").await;
    session.app = session.app.on_service();
    session
}

fn screen(session: &mut Session, columns: u16, rows: u16) -> String {
    screen_text(&painted(&mut session.app, Appearance::default(), columns, rows))
}

#[track_caller]
fn assert_shows(screen: &str, texts: &[&str]) {
    for text in texts {
        assert!(screen.contains(text), "no {text:?}:\n{screen}");
    }
}

fn is_ready(app: &App) -> bool {
    matches!(stage(app), Some(Stage::Ready { .. }))
}

fn is_over(app: &App) -> bool {
    matches!(stage(app), Some(Stage::Over { .. }))
}

async fn preview_of_a_move() -> Session {
    let mut session = overview().await;
    type_keys(&mut session, "f");
    session.until("the preview", LIMIT, is_ready).await;
    session
}

#[tokio::test(start_paused = true)]
async fn small_screen_has_every_row_of_its_panes() {
    let screen = screen(&mut overview().await, 80, 24);
    assert_shows(&screen, &["fence-ha-node-2", "web-app", "Connected", "link 1", "no problems found", "LOAD"]);
    assert!(!screen.contains('…') && !screen.contains("Resources 1-"), "{screen}");
}

#[tokio::test(start_paused = true)]
async fn large_screen_has_the_timeline_the_next_failovers_and_charts_with_axes() {
    let session = &mut overview().await;
    screen(session, 200, 55);
    session.pass(Duration::from_secs(20)).await;
    let screen = screen(session, 200, 55);
    assert_shows(
        &screen,
        &["╭ History", "Next failovers", "writes to store pause", "latency from", "-2 min", "MiB/s │"],
    );
}

#[tokio::test(start_paused = true)]
async fn cluster_stays_in_view_from_the_preview_to_the_result() {
    let session = &mut preview_of_a_move().await;
    assert_shows(&screen(session, 120, 35), &["Run it", "1 Nodes", "ha-node-1 Primary"]);

    type_keys(session, "y");
    assert_shows(&screen(session, 120, 35), &["moving web to ha-node-2", "ha-node-1 Primary"]);

    session.until("the result", LIMIT, is_over).await;
    type_keys(session, "a");
    assert_shows(&screen(session, 120, 35), &["web down", "taking over", "1 Nodes", "3 Replication"]);
}

#[tokio::test(start_paused = true)]
async fn y_that_was_typed_ahead_runs_nothing() {
    let session = &mut overview().await;
    type_keys(session, "fy");
    assert_shows(&screen(session, 80, 24), &["nothing was run: y was typed before"]);

    session.until("the preview", LIMIT, is_ready).await;
    type_keys(session, "y");
    assert!(is_ready(&session.app));
}

#[tokio::test(start_paused = true)]
async fn y_runs_no_preview_that_was_covered() {
    let session = &mut overview().await;
    type_keys(session, "f?");
    session.until("the preview", LIMIT, is_ready).await;
    screen(session, 120, 35);
    type_keys(session, "qy");
    assert!(is_ready(&session.app));
}

#[tokio::test(start_paused = true)]
async fn y_that_is_held_down_runs_nothing() {
    let session = &mut overview().await;
    type_keys(session, "f");
    session.until("the preview", LIMIT, is_ready).await;
    // A keyboard waits longer before its first repetition.
    for gap in [660, 40, 40, 2000] {
        session.handle(Event::Key(Key::Char('y')));
        screen(session, 120, 35);
        session.pass(Duration::from_millis(gap)).await;
    }
    assert!(is_ready(&session.app));
}

#[tokio::test(start_paused = true)]
async fn second_s_on_a_service_offers_to_end_the_standby() {
    let session = &mut overview().await;
    type_keys(session, "s");
    session.until("the preview", LIMIT, is_ready).await;
    screen(session, 120, 35);
    type_keys(session, "y");
    session.until("the result", LIMIT, is_over).await;
    session.press(&[Key::Esc]);
    type_keys(session, "s");
    assert_shows(&screen(session, 120, 35), &["choose a target", "▸1 end standby of ha-node-1"]);
}

#[tokio::test(start_paused = true)]
async fn y_does_not_replace_a_name() {
    let session = &mut overview().await;
    type_keys(session, "F1");
    session.until("the preview", LIMIT, is_ready).await;
    screen(session, 120, 35);
    type_keys(session, "y");
    assert!(is_ready(&session.app));
    assert_shows(&screen(session, 120, 35), &["to confirm: y"]);
}

#[tokio::test(start_paused = true)]
async fn cancel_says_that_nothing_was_run() {
    let session = &mut preview_of_a_move().await;
    session.press(&[Key::Enter]);
    assert_shows(&screen(session, 80, 24), &["cancelled: nothing was run"]);
}

#[tokio::test(start_paused = true)]
async fn no_two_rows_of_the_menu_show_the_same_keys() {
    let session = &mut overview().await;
    type_keys(session, "M/ ");
    let screen = screen(session, 80, 100);
    let entries = screen.lines().filter_map(|line| line.strip_prefix("┃   "));
    let keys: Vec<String> = entries.map(|entry| entry.chars().take(6).collect::<String>().trim().to_owned()).collect();
    let keys: Vec<&String> = keys.iter().filter(|keys| !keys.is_empty()).collect();
    assert!(keys.len() > 40 && keys.iter().collect::<BTreeSet<_>>().len() == keys.len(), "{screen}");
}
