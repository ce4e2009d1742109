//! Golden screens of an action from the menu to the verdict, on the simulator in paused time.

use std::time::Duration;

use crate::support::golden::assert_golden;
use crate::support::key_session::{Session, is_page_stable, stage};
use crate::support::paint::{golden, painted};
use hatui_action::action::intent::Intent;
use hatui_action::action::{Danger, Outcome};
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::app::pages::page;
use hatui_app::app::screen::Overlay;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_model::model::NodeState;
use hatui_model::model::Progress;
use hatui_ui::ui::{Appearance, Symbols, Theme};

const MINUTE: Duration = Duration::from_mins(1);
const SIZES: [(u16, u16); 2] = [(80, 24), (120, 30)];
const DARK: Appearance = Appearance { theme: Theme::Dark, symbols: Symbols::Unicode, clock: 0 };

/// Compares the screen with its golden files, in both sizes.
fn assert_screen(name: &str, session: &mut Session) {
    for (columns, rows) in SIZES {
        session.handle(Event::Resize { columns, rows });
        let golden = golden(&painted(&mut session.app, DARK, columns, rows));
        assert_golden("actions", format!("action-{name}-{columns}x{rows}"), golden);
    }
}

/// Waits 10 s, so that all nodes have sent their data.
async fn wait_for_data(session: &mut Session) {
    let deadline = session.app.session.now() + Duration::from_secs(10);
    session.until("ten seconds", MINUTE, |app| app.session.now() >= deadline).await;
}

fn keys(text: &str) -> Vec<Key> {
    text.chars().map(Key::Char).collect()
}

/// Types a command.
fn type_command(session: &mut Session, command: &str) {
    session.press(&[Key::Char(':')]);
    session.press(&keys(command));
    session.press(&[Key::Enter]);
}

async fn expect_preview(session: &mut Session, command: &str, danger: Danger) {
    type_command(session, command);
    session.until("the preview", MINUTE, |app| matches!(stage(app), Some(Stage::Ready { .. }))).await;
    let Some(Stage::Ready { plan, .. }) = stage(&session.app) else { panic!("no plan") };
    assert_eq!(plan.confirmation.danger, danger, "{command}");
}

async fn expect_verdict(session: &mut Session, outcome: &Outcome) {
    session.until("the verdict", 10 * MINUTE, |app| matches!(stage(app), Some(Stage::Over { .. }))).await;
    let Some(Stage::Over { verdict, .. }) = stage(&session.app) else { panic!("no verdict") };
    assert_eq!(verdict.outcome, *outcome, "{verdict:?}");
    session.open_action();
}

/// The text and the keys of the page of the action.
fn action_page(app: &App) -> (String, Vec<(&'static str, &'static str)>) {
    let page = page(app, &Overlay::Action { scroll: 0 }, 200).expect("a page");
    let text: Vec<String> = page.lines.iter().map(hatui_app::text::Line::text).collect();
    (text.join("\n"), page.keys.to_vec())
}

fn has_begun(app: &App) -> bool {
    matches!(stage(app), Some(Stage::Running { execution, .. }) if execution.has_begun())
}

#[tokio::test(start_paused = true)]
async fn move_screens_match_goldens_from_menu_to_verdict() {
    let mut session = Session::start("two-nodes").await;
    wait_for_data(&mut session).await;
    session.press(&keys("m"));
    assert!(matches!(session.app.screen().overlays.last(), Some(Overlay::Choose { .. })));
    assert_screen("choose", &mut session);
    session.press(&[Key::Esc]);
    type_command(&mut session, "resource move web ha-node-1");
    assert!(matches!(stage(&session.app), Some(Stage::Refused { .. })));
    assert_screen("refused", &mut session);
    assert_eq!(action_page(&session.app).0, "nothing to do: web already runs on ha-node-1");
    session.press(&[Key::Esc]);
    type_command(&mut session, "resource move web ha-node-2");
    assert!(matches!(stage(&session.app), Some(Stage::Previewing { .. })));
    assert_screen("previewing", &mut session);
    session.press(&[Key::Esc]);
    expect_preview(&mut session, "resource move web ha-node-2", Danger::Confirm).await;
    assert_screen("ready-confirm", &mut session);
    session.press(&keys("@"));
    assert_screen("ready-commands", &mut session);
    let (text, keys) = action_page(&session.app);
    let position = |needle: &str| text.find(needle).unwrap_or_else(|| panic!("{needle} is not in\n{text}"));
    assert!(position("stop web-app on ha-node-1") < position("demote store on ha-node-1"));
    assert!(position("demote store on ha-node-1") < position("promote store on ha-node-2"));
    assert!(text.contains("Esc ▸[ Cancel ]") && text.contains("▲ web would be interrupted\n"), "{text}");
    assert!(keys.contains(&("Enter", "cancel")), "{keys:?}");
    session.press(&[Key::Tab]);
    assert!(action_page(&session.app).1.contains(&("Enter", "run")));
    session.press(&[Key::Enter]);
    session.until("the first step", MINUTE, has_begun).await;
    assert_screen("running", &mut session);
    expect_verdict(&mut session, &Outcome::Done).await;
    assert_screen("over-done", &mut session);
    session.press(&[Key::Esc, Key::Char('T')]);
    assert_screen("times", &mut session);
}

#[tokio::test(start_paused = true)]
async fn preview_scrolls_by_letter_keys_and_resets_on_confirm() {
    let mut session = Session::start("two-nodes").await;
    wait_for_data(&mut session).await;
    expect_preview(&mut session, "resource move web ha-node-2", Danger::Confirm).await;
    session.press(&keys("@"));
    let scrolled = |app: &App| match app.screen().overlays.last() {
        Some(Overlay::Action { scroll }) => *scroll,
        other => panic!("not the page of the action: {other:?}"),
    };
    let kept = |app: &App| {
        let plan = stage(app).and_then(Stage::plan);
        plan.is_some_and(|plan| matches!(plan.intent, Intent::Move { keep: true, .. }))
    };
    session.press(&keys("jjjk"));
    assert_eq!((scrolled(&session.app), kept(&session.app)), (2, false));
    for (key, keeps) in [(Key::Char('p'), true), (Key::Ctrl('p'), false)] {
        session.press(&[key]);
        assert_eq!(kept(&session.app), keeps);
        session.until("the preview", MINUTE, |app| matches!(stage(app), Some(Stage::Ready { .. }))).await;
    }
    session.press(&keys("@jjj"));
    session.press(&[Key::Tab, Key::Enter]);
    assert!(matches!(stage(&session.app), Some(Stage::Running { .. })), "not confirmed");
    session.open_action();
    assert_eq!(scrolled(&session.app), 0);
}

#[tokio::test(start_paused = true)]
async fn a_refused_action_is_planned_again_once_it_is_possible() {
    let mut session = Session::start("two-nodes").await;
    wait_for_data(&mut session).await;
    session.demo.inject('k').unwrap();
    let fenced = |app: &App| app.session.live().state().nodes.iter().any(|row| row.state == NodeState::Offline);
    session.until("the fenced node", MINUTE, fenced).await;
    type_command(&mut session, "resource move web ha-node-1");
    let Some(Stage::Refused { refusal, .. }) = stage(&session.app) else { panic!("it is not refused") };
    let offline = refusal.clone();
    assert_eq!(offline.reasons[0].text.as_str(), "ha-node-1 is offline");
    let other = |app: &App| !matches!(stage(app), Some(Stage::Refused { refusal, .. }) if *refusal == offline);
    session.until("another word", MINUTE, other).await;
    session.until("the preview", MINUTE, |app| matches!(stage(app), Some(Stage::Ready { .. }))).await;
    assert_screen("ready-at-last", &mut session);
    let (text, keys) = action_page(&session.app);
    assert!(text.starts_with("  ✗ refused: the copy of store on ha-node-1 is "), "{text}");
    assert!(!text.contains("possible now") && !keys.iter().any(|(key, _)| *key == "Enter"), "{text}");
    // The remarks of an open preview are refreshed.
    let resync_remark = |app: &App| {
        let Some(Stage::Ready { plan, .. }) = stage(app) else { return None };
        let mut messages = plan.remarks.iter().map(|remark| remark.text.clone());
        messages.find(|messages| messages.contains("is Inconsistent, SyncTarget"))
    };
    session.until("a resync", MINUTE, |app| resync_remark(app).is_some()).await;
    let first = resync_remark(&session.app);
    let further = |app: &App| resync_remark(app).is_some() && resync_remark(app) != first;
    session.until("another percentage", MINUTE, further).await;
    session.until("a page that stands", MINUTE, is_page_stable).await;
    session.press(&[Key::Esc]);
    assert!(stage(&session.app).is_none(), "the page is still open");
}

#[tokio::test(start_paused = true)]
async fn previews_have_effect_places_and_undo_in_order_and_fold_their_commands() {
    let mut session = Session::start("two-nodes").await;
    wait_for_data(&mut session).await;
    for (command, danger, effect, place) in [
        ("resource restart web", Danger::Confirm, "▲ web would be interrupted", "ha-node-1, restarted"),
        ("resource stop web", Danger::Confirm, "▲ web stays stopped", "→  stopped"),
        ("stonith fence ha-node-1", Danger::Name, "▲ web would be interrupted", "→  ha-node-2"),
        ("resource delete store-fs", Danger::Name, "!! DATA LOSS !!", "→  stopped"),
        ("node standby ha-node-1 ha-node-2", Danger::Statement, "all services stop", "→  nowhere"),
    ] {
        expect_preview(&mut session, command, danger).await;
        let (text, labels) = action_page(&session.app);
        let positions = [effect, "Now → after:", place, "ndo:"].map(|part| text.find(part));
        assert!(positions[0].is_some() && positions.is_sorted(), "{text}");
        assert!(text.matches("fix:").count() <= 1 && !text.contains("Commands:"), "{text}");
        assert!(labels.contains(&("@", "commands")), "{labels:?}");

        session.until("a page that stands", MINUTE, is_page_stable).await;
        session.press(&keys("@"));
        let (text, _) = action_page(&session.app);
        assert!(text.contains("Commands:") && !text.contains('@'), "{text}");
        session.press(&[Key::Esc]);
    }
}

#[tokio::test(start_paused = true)]
async fn result_within_a_rolling_maintenance_offers_to_continue() {
    let mut session = Session::start("two-nodes").await;
    wait_for_data(&mut session).await;
    session.press(&keys("R"));
    wait_for_data(&mut session).await;
    session.press(&[Key::Enter]);
    wait_for_data(&mut session).await;
    session.press(&[Key::Tab, Key::Enter]);
    expect_verdict(&mut session, &Outcome::Done).await;
    assert!(action_page(&session.app).1.contains(&("Enter", "continue")));

    wait_for_data(&mut session).await;
    session.press(&[Key::Enter]);
    assert!(matches!(session.app.screen().overlays.last(), Some(Overlay::Rolling { .. })));
}

#[tokio::test(start_paused = true)]
async fn wrong_confirmation_name_runs_nothing() {
    let mut session = Session::start("two-nodes").await;
    wait_for_data(&mut session).await;
    expect_preview(&mut session, "stonith fence ha-node-2", Danger::Name).await;
    assert_screen("ready-name", &mut session);
    session.press(&keys("ha-node-1"));
    session.press(&[Key::Enter]);
    assert!(matches!(stage(&session.app), Some(Stage::Ready { .. })), "the action was started");
    assert!(session.app.screen().notice.as_deref().unwrap().contains("wrong name"));
    assert_screen("wrong-name", &mut session);
    session.press(&[Key::Backspace, Key::Char('2'), Key::Enter]);
    session.until("the first step", MINUTE, has_begun).await;
    assert!(matches!(stage(&session.app), Some(Stage::Running { .. })), "the right name was refused");
}

#[tokio::test(start_paused = true)]
async fn confirming_a_fenced_node_needs_a_name_and_a_statement() {
    let mut session = Session::start("two-nodes").await;
    wait_for_data(&mut session).await;
    // Its fence device is broken: only a person can check that it is off.
    session.demo.inject('1').unwrap();
    session.demo.inject('k').unwrap();
    let unclean = |app: &App| app.session.live().state().nodes.iter().any(|row| row.state.is_unclean());
    session.until("an unclean node", MINUTE, unclean).await;
    wait_for_data(&mut session).await;
    expect_preview(&mut session, "stonith confirm ha-node-1", Danger::Statement).await;
    assert_screen("ready-statement", &mut session);
}

#[tokio::test(start_paused = true)]
async fn confirmation_without_quorum_has_a_preview_and_says_that_nothing_recovers() {
    let mut session = Session::start("three-nodes").await;
    wait_for_data(&mut session).await;
    session.demo.inject('k').unwrap();
    session.demo.inject('k').unwrap();
    let unclean = |app: &App| {
        app.session.live().state().nodes.iter().find(|row| row.state.is_unclean()).map(|row| row.name.clone())
    };
    session.until("an unclean node", MINUTE, |app| unclean(app).is_some()).await;
    wait_for_data(&mut session).await;
    let node = unclean(&session.app).unwrap();
    expect_preview(&mut session, &format!("stonith confirm {node}"), Danger::Statement).await;
    let Some(Stage::Ready { preview, .. }) = stage(&session.app) else { panic!("no preview") };
    assert_eq!(preview.missing, None);
    session.press(&keys(&node));
    session.press(&[Key::Tab, Key::Enter]);
    expect_verdict(&mut session, &Outcome::DoneWithWarnings).await;
    let Some(Stage::Over { verdict, .. }) = stage(&session.app) else { panic!("no verdict") };
    assert!(verdict.notes[0].contains(" are down; fix: "), "{verdict:?}");
    assert!(verdict.notes[1].starts_with("no quorum: no service is recovered; fix: "), "{verdict:?}");
}

#[tokio::test(start_paused = true)]
async fn move_to_a_node_in_resync_does_not_offer_to_keep_the_constraint() {
    let mut session = Session::start("two-nodes").await;
    wait_for_data(&mut session).await;
    for fault in ['w', 'd'] {
        session.demo.inject(fault).unwrap();
        wait_for_data(&mut session).await;
    }
    session.demo.inject('c').unwrap();
    session.until("the resync", MINUTE, |app| app.session.live().state().replicas[0].resyncs().next().is_some()).await;
    type_command(&mut session, "resource move web ha-node-2");
    let has_ended = |app: &App| matches!(stage(app), Some(Stage::Ready { .. } | Stage::Refused { .. }));
    session.until("the refusal", MINUTE, has_ended).await;
    let screen = golden(&painted(&mut session.app, DARK, 120, 30));
    assert!(
        screen.contains("resync") && !screen.contains("eep the constraint") && !screen.contains("cibadmin"),
        "{screen}"
    );
}

#[tokio::test(start_paused = true)]
async fn cancelled_move_screen_matches_golden() {
    let mut session = Session::start("two-nodes").await;
    wait_for_data(&mut session).await;
    expect_preview(&mut session, "resource move web ha-node-2", Danger::Confirm).await;
    session.press(&[Key::Tab, Key::Enter]);
    session.until("the first step", MINUTE, has_begun).await;
    session.press(&keys("x"));
    assert_screen("running-cancelled", &mut session);
    session.press(&keys("x"));
    expect_verdict(&mut session, &Outcome::Cancelled).await;
    assert_screen("over-cancelled", &mut session);
}

#[tokio::test(start_paused = true)]
async fn node_failure_during_move_ends_not_done_without_undo() {
    let mut session = Session::start("two-nodes").await;
    wait_for_data(&mut session).await;
    let danger = Danger::Confirm;
    expect_preview(&mut session, "resource move web ha-node-2", danger).await;
    session.press(&[Key::Tab, Key::Enter]);
    expect_verdict(&mut session, &Outcome::Done).await;
    session.press(&[Key::Esc]);
    wait_for_data(&mut session).await;
    expect_preview(&mut session, "resource move web ha-node-1", danger).await;
    let (text, _) = action_page(&session.app);
    assert!(text.contains("▲ web would be down about "), "the first move was timed: {text}");
    session.press(&[Key::Tab, Key::Enter]);
    session.until("the first step", MINUTE, has_begun).await;
    session.demo.inject('k').unwrap();
    expect_verdict(&mut session, &Outcome::NotDone).await;
    assert_screen("over-not-done", &mut session);
    let (text, keys) = action_page(&session.app);
    assert!(text.contains("  · ha-node-2 failed during \"add temporary constraint"), "{text}");
    assert!(text.contains("ha-node-2 was fenced during this action"), "{text}");
    assert!(!text.contains("temporary changes were undone"), "{text}");
    // It cannot move back to a node that was just fenced.
    assert!(text.contains("\nNo undo:\n  ha-node-2 is ") && !keys.contains(&("Z", "undo")), "{text}");
}

/// Whether all copies are connected and UpToDate, and no constraint of DRBD's handler is left.
fn is_healthy_again(app: &App) -> bool {
    let left = app.session.situation().location_ids().unwrap_or_default();
    app.session.live().state().replicas.iter().all(hatui_model::model::ReplicaSet::is_in_sync)
        && !left.iter().any(|id| id.starts_with("drbd-fence-by-handler"))
}

#[tokio::test(start_paused = true)]
async fn split_brain_screens_match_goldens_from_finding_to_resync() {
    let mut session = Session::start("split-brain").await;
    wait_for_data(&mut session).await;
    assert_screen("split-brain-found", &mut session);
    session.press(&keys("6d"));
    let read = |app: &App| app.session.copies().is_some_and(|copies| !copies.is_running());
    session.until("the copies", MINUTE, read).await;
    assert_screen("split-brain-copies", &mut session);
    session.press(&keys("f"));
    session.until("the files", MINUTE, |app| app.session.copies().unwrap().files.values().all(Option::is_some)).await;
    assert_screen("split-brain-files", &mut session);
    // Both copies have changed: none is proposed.
    session.press(&[Key::Tab, Key::Enter]);
    session.until("the preview", MINUTE, |app| matches!(stage(app), Some(Stage::Ready { .. }))).await;
    let Some(Stage::Ready { plan, .. }) = stage(&session.app) else { panic!("no plan") };
    assert_eq!((plan.confirmation.danger, plan.confirmation.name.as_str()), (Danger::Name, "ha-node-2"));
    assert_screen("split-brain-plan", &mut session);
    // The node to keep is the wrong name.
    session.press(&keys("ha-node-1"));
    session.press(&[Key::Enter]);
    assert!(matches!(stage(&session.app), Some(Stage::Ready { .. })), "the action was started");
    assert!(session.app.screen().notice.as_deref().unwrap().contains("wrong name"));
    session.press(&[Key::Backspace, Key::Char('2'), Key::Enter]);
    expect_verdict(&mut session, &Outcome::Done).await;
    assert_screen("split-brain-over", &mut session);
    session.until("both copies", MINUTE, is_healthy_again).await;
    assert!(session.app.session.live().state().replicas[0].is_primary(&"ha-node-1".into()), "the service has moved");
    session.press(&[Key::Esc]);
    session
        .until("the copies, read again", MINUTE, |app| read(app) && app.session.copies().unwrap().files.is_empty())
        .await;
    assert_screen("split-brain-copies-after", &mut session);
    let kept =
        |app: &App| app.session.live().findings().iter().find(|finding| finding.rule.id() == "snapshot-kept").cloned();
    session.until("the finding about the snapshot", MINUTE * 2, |app| kept(app).is_some()).await;
    assert!(kept(&session.app).unwrap().fix()[0].contains("on ha-node-2: lvremove vg0/store-before-"));
}

#[tokio::test(start_paused = true)]
async fn a_verify_ends_with_its_result_or_fails_with_the_connection() {
    for (is_cut, outcome, note) in
        [(false, Outcome::Done, "no differences"), (true, Outcome::NotDone, "connection lost")]
    {
        let mut session = Session::start("two-nodes").await;
        wait_for_data(&mut session).await;
        type_command(&mut session, "drbd verify store ha-node-1");
        session.confirm("the verify").await;
        let is_running = |app: &App| {
            app.session.live().state().replicas[0].volumes[0]
                .syncs
                .iter()
                .any(|sync| sync.done > Some(Progress::from_percent(10.0)))
        };
        session.until("progress", MINUTE, is_running).await;
        assert!(action_page(&session.app).0.contains("verify at 1"));
        if is_cut {
            session.demo.inject('d').unwrap();
        }
        session.until("the end", MINUTE * 5, |app| matches!(stage(app), Some(Stage::Over { .. }))).await;
        let Some(Stage::Over { verdict, .. }) = stage(&session.app) else { panic!("no verdict") };
        assert!(verdict.outcome == outcome && verdict.notes[0].ends_with(note), "{verdict:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn the_copy_of_a_lost_node_is_not_compared() {
    let mut session = Session::start("two-nodes").await;
    wait_for_data(&mut session).await;
    for fault in ['1', 'k'] {
        session.demo.inject(fault).unwrap();
    }
    let later = session.clock.now() + MINUTE / 2;
    session.until("half a minute", MINUTE, |app| app.session.now() >= later).await;
    session.press(&keys("D"));
    session.until("the copies", MINUTE, |app| !app.session.copies().unwrap().is_running()).await;
    assert_screen("copies-of-a-lost-node", &mut session);
}

#[tokio::test(start_paused = true)]
async fn split_brain_resolve_promotes_kept_copy() {
    let mut session = Session::start("two-nodes").await;
    wait_for_data(&mut session).await;
    session.demo.inject('b').unwrap();
    let split = |app: &App| app.session.live().state().replicas[0].split().is_some();
    session.until("a split brain", MINUTE, split).await;
    // The copies are read first.
    type_command(&mut session, "drbd resolve store --keep ha-node-2");
    session.until("the preview", MINUTE, |app| matches!(stage(app), Some(Stage::Ready { .. }))).await;
    let (text, _) = action_page(&session.app);
    assert!(text.contains("(Promoted)  ha-node-1  →  ha-node-2") && text.contains("changed on ha-node-1"), "{text}");
    session.run_until_verdict("the end of the split brain").await;
    let Some(Stage::Over { verdict, .. }) = stage(&session.app) else { panic!("no verdict") };
    assert_eq!(verdict.outcome, Outcome::Done, "{verdict:?}");
    session.until("both copies", MINUTE, is_healthy_again).await;
    assert!(
        session.app.session.live().state().replicas[0].is_primary(&"ha-node-2".into()),
        "the service has not moved"
    );
}
