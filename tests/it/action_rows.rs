//! A confirmed action has rows above the footer, and leaves the screen to the cluster.

use std::time::Duration;

use hatui_app::app::App;
use hatui_app::app::screen::Overlay;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_ui::ui::{Appearance, layout};

use crate::config_pages::type_keys;
use crate::failover::checked;
use crate::support::key_session::{Session, stage};
use crate::support::paint::{painted, screen_text};

const LIMIT: Duration = Duration::from_mins(2);

async fn confirmed(keys: &str) -> Session {
    let mut session = checked("two-nodes").await;
    session.app = session.app.on_service();
    type_keys(&mut session, keys);
    session.confirm("the action").await;
    session
}

fn screen(session: &mut Session, (columns, rows): (u16, u16)) -> String {
    screen_text(&painted(&mut session.app, Appearance::default(), columns, rows))
}

fn row_above_footer(screen: &str) -> &str {
    screen.trim_end().lines().nth_back(1).unwrap()
}

fn is_over(app: &App) -> bool {
    matches!(stage(app), Some(Stage::Over { .. }))
}

fn previewed_title(session: &Session) -> Option<&str> {
    stage(&session.app).filter(|_| !is_over(&session.app))?.plan().map(|plan| plan.title.as_str())
}

#[tokio::test(start_paused = true)]
async fn both_copies_stay_in_view_in_each_frame_of_an_action() {
    for (keys, progress, past) in [
        ("f", "↻ moving web to ha-node-2 (", "● moved web to ha-node-2 in "),
        ("p", "↻ moving store-clone to ha-node-2 (", "● moved store-clone to ha-node-2 in "),
        ("F1", "↻ fencing ha-node-1 (reboot) (", "● fenced ha-node-1 (reboot) in "),
    ] {
        let session = &mut confirmed(keys).await;
        for frame in 0.. {
            let has_ended = is_over(&session.app);
            for size in [(80, 24), (120, 35), (200, 55)] {
                let screen = screen(session, size);
                let row = row_above_footer(&screen);
                assert!(row.contains(if has_ended { past } else { progress }), "{screen}");
                assert!(row.contains("(a: details)") && session.app.screen().overlays.is_empty(), "{screen}");
                assert!(!row.contains(": wait ") && !row.contains(": check "), "progress is no order: {row}");
                let copies = screen.split_once("3 Replication").map_or("", |(_, rest)| rest);
                assert!(copies.contains("ha-node-1") && copies.contains("ha-node-2"), "{screen}");
                // A status line would take its row from the panes.
                assert_eq!(layout(size, &session.app).status, None);
            }
            if has_ended {
                break;
            }
            assert!(frame < 400, "{keys} does not end");
            session.pass(Duration::from_millis(250)).await;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn rows_of_a_result_move_no_border_and_esc_removes_them() {
    for size in [(80, 24), (120, 35)] {
        let session = &mut confirmed("f").await;
        session.until("the result", LIMIT, is_over).await;
        let with_rows = screen(session, size);
        let places = layout(size, &session.app);
        session.press(&[Key::Esc]);
        assert!(with_rows.contains("web down") && !screen(session, size).contains("(a: details)"), "{with_rows}");
        assert_eq!(layout(size, &session.app), places);
    }
}

#[tokio::test(start_paused = true)]
async fn details_are_one_key_away_also_after_the_rows_have_gone() {
    let session = &mut confirmed("f").await;
    type_keys(session, "a");
    assert!(screen(session, (80, 24)).contains("Step 1 of"));
    session.press(&[Key::Esc]);

    session.until("the result", LIMIT, is_over).await;
    session.pass(Duration::from_secs(61)).await;
    assert!(session.app.action_rows(80).is_empty());
    type_keys(session, "a");
    assert!(screen(session, (80, 24)).contains("move web to ha-node-2: done in"));
}

#[tokio::test(start_paused = true)]
async fn trouble_opens_the_result_but_waits_for_one_who_types() {
    for is_typing in [false, true] {
        let session = &mut confirmed("f").await;
        session.demo.with_sim(|sim| sim.break_configuration(1, "web-app"));
        type_keys(session, if is_typing { ":node" } else { "" });
        session.until("the result", LIMIT, is_over).await;
        if is_typing {
            assert!(matches!(session.app.screen().overlays[..], [Overlay::Palette { .. }]));
            session.press(&[Key::Esc]);
        }
        let screen = screen(session, (80, 24));
        assert!(screen.contains("┃ ✗ move web to ha-node-2: failed after"), "{screen}");
    }
}

#[tokio::test(start_paused = true)]
async fn result_with_trouble_survives_two_quick_escapes() {
    let session = &mut confirmed("f").await;
    session.demo.with_sim(|sim| sim.break_configuration(1, "web-app"));
    session.until("the result", LIMIT, is_over).await;
    session.press(&[Key::Esc, Key::Esc]);
    assert!(is_over(&session.app));
}

#[tokio::test(start_paused = true)]
async fn x_cancels_from_the_overview() {
    let session = &mut confirmed("f").await;
    assert!(screen(session, (80, 24)).contains("x cancel"));
    type_keys(session, "x");
    session.until("the result", LIMIT, is_over).await;
    let screen = screen(session, (80, 24));
    assert!(screen.contains("finished despite the cancel"), "{screen}");
}

#[tokio::test(start_paused = true)]
async fn u_undoes_if_there_is_nothing_to_clear() {
    let session = &mut confirmed("f").await;
    session.until("the result", LIMIT, is_over).await;
    session.pass(Duration::from_secs(3)).await;
    type_keys(session, "u");
    assert_eq!(previewed_title(session), Some("move web to ha-node-1"));

    session.press(&[Key::Esc]);
    type_keys(session, "u");
    assert!(matches!(session.app.screen().overlays[..], [Overlay::Changes { .. }]));
}

#[tokio::test(start_paused = true)]
async fn undo_from_the_list_runs_on_the_overview() {
    let session = &mut confirmed("f").await;
    session.until("the result", LIMIT, is_over).await;
    type_keys(session, "Z");
    session.pass(Duration::from_secs(3)).await;
    session.press(&[Key::Enter]);
    session.confirm("the undo").await;
    let screen = screen(session, (80, 24));
    assert!(screen.contains("3 Replication") && screen.contains("↻ moving web to ha-node-1"), "{screen}");
}
