//! Text that is typed into the monitor changes, cancels and ends nothing; deliberate keys do.

use std::time::Duration;

use hatui::runtime::fault_offers;
use hatui_action::action::Outcome;
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::app::screen::Overlay;
use hatui_app::session::ClusterEvent;
use hatui_app::session::actions::Stage;
use hatui_app::text::{Key, MOMENT};
use hatui_test_harness::seeds;
use proptest::sample::select;

use crate::config_pages::type_keys;
use crate::navigation::first_screen;
use crate::support::key_session::{Session, stage};
use crate::support::texts::{Keystroke, TAILS, TEXTS, Typist, evenly};
use crate::{drill, patching};

const LOOK: Duration = Duration::from_secs(2);
const LIMIT: Duration = Duration::from_mins(15);

/// The keys that lead from the overview to each pane, page and dialog.
const WAYS: [&str; 38] = [
    "1",
    "2",
    "3",
    "4",
    "5",
    "6",
    "2\n",
    "S",
    "W",
    "b",
    "B",
    "o",
    "oE",
    "o+",
    "H",
    "L",
    "Z",
    "T",
    "e",
    "v",
    "y",
    "@",
    "w",
    "D",
    "?",
    "M",
    "/",
    ":",
    "!",
    "V",
    "V\n",
    "K",
    "R",
    "1F",
    "1F1",
    "1s",
    "1s\t",
    ":cluster rolling -- true\n",
];

async fn demo() -> Session {
    let mut session = first_screen().await;
    session.handle(Event::Resize { columns: 120, rows: 35 });
    session.handle(Event::Faults(fault_offers(&session.demo.faults())));
    session
}

/// Lets time pass as the runtime does: with a frame, and with the tick that the app asks for.
async fn wait(session: &mut Session, time: Duration) {
    let end = session.clock.now() + time;
    session.app.frame_drawn();
    if let Some(at) = session.app.wake_at().filter(|at| *at < end) {
        session.pass(at.since(session.clock.now())).await;
    }
    session.pass(end.since(session.clock.now())).await;
    session.app.frame_drawn();
}

async fn type_text(session: &mut Session, text: &[Keystroke]) {
    for stroke in text {
        session.handle(Event::Key(stroke.key));
        wait(session, stroke.gap).await;
    }
}

/// Types quickly, and then looks at the screen.
async fn type_and_look(session: &mut Session, text: &str) {
    type_text(session, &evenly(text, 100)).await;
    pause_to_read(session).await;
}

async fn pause_to_read(session: &mut Session) {
    wait(session, LOOK).await;
    wait(session, MOMENT).await;
}

/// Closes whatever a text has opened, and takes a way from the overview.
async fn go(session: &mut Session, way: &str) {
    session.press(&[Key::Esc; 8]);
    if session.app.paused_since().is_some() {
        type_keys(session, "P");
    }
    for key in way.split_inclusive(|key| !way.starts_with(':') || key == '\n') {
        if key == "\t" {
            session.press(&[Key::Tab]);
        } else {
            type_keys(session, key);
        }
        wait(session, MOMENT * 2).await;
    }
    wait(session, MOMENT).await;
}

async fn assert_harmless(session: &mut Session, way: &str, text: &[Keystroke]) {
    go(session, way).await;
    type_text(session, text).await;
    assert_unchanged(session, &format!("after {way:?}: {text:?}")).await;
}

async fn assert_unchanged(session: &mut Session, case: &str) {
    wait(session, MOMENT * 2).await;
    let has_begun = is_running(&session.app) || session.app.session.is_drilling() || session.app.session.is_patching();
    assert!(!session.quit && session.changes == 0 && !has_begun, "{case}");
}

fn is_running(app: &App) -> bool {
    matches!(stage(app), Some(Stage::Running { .. }))
}

fn notice(session: &Session) -> &str {
    session.app.screen().notice.as_deref().unwrap_or_default()
}

#[tokio::test(start_paused = true)]
async fn known_texts_change_nothing_on_the_overview_or_in_a_preview() {
    let session = &mut demo().await;
    for (text, gap) in TEXTS.into_iter().zip([50, 150, 500].into_iter().cycle()) {
        for way in ["1", "1s"] {
            assert_harmless(session, way, &evenly(text, gap)).await;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn random_texts_change_nothing_on_any_page() {
    for seed in seeds(1) {
        let mut typist = Typist::new(seed);
        let session = &mut demo().await;
        for way in WAYS {
            for _ in 0..3 {
                assert_harmless(session, way, &typist.text()).await;
            }
        }
    }
}

#[tokio::test(start_paused = true)]
async fn texts_cancel_no_running_action() {
    for seed in seeds(2) {
        let mut typist = Typist::new(seed);
        let session = &mut demo().await;
        type_and_look(session, "f").await;
        type_text(session, &evenly("y", 700)).await;
        assert!(is_running(&session.app));
        let mut text = [evenly("xargs qq", 50), typist.text(), typist.text(), evenly("x", 50)].concat().into_iter();
        while let Some(stroke) = text.next().filter(|_| is_running(&session.app)) {
            type_text(session, &[stroke]).await;
        }
        session.until("the verdict", LIMIT, |app| !is_running(app)).await;
        assert!(matches!(stage(&session.app), Some(Stage::Over { verdict, .. }) if verdict.outcome == Outcome::Done));
        assert!(!session.quit);
    }
}

#[tokio::test(start_paused = true)]
async fn texts_stop_no_rolling_run() {
    for seed in seeds(1) {
        let mut typist = Typist::new(seed);
        let session = &mut demo().await;
        type_and_look(session, ":cluster rolling -- true\n").await;
        session.until("the preview", LIMIT, |app| patching::page(app).contains("confirms all steps")).await;
        pause_to_read(session).await;
        type_text(session, &evenly("y", 700)).await;
        assert!(session.app.session.is_patching());

        // A text replaces the preview of an action of the run.
        session.held_previews = Some(Vec::new());
        wait(session, MOMENT).await;
        while !matches!(stage(&session.app), Some(Stage::Previewing { .. })) {
            for effect in session.held_previews.take().unwrap() {
                session.perform(effect);
            }
            session.held_previews = Some(Vec::new());
            wait(session, Duration::from_millis(100)).await;
            assert!(session.app.session.is_patching());
        }
        type_text(session, &evenly("ready\n", 50)).await;
        for effect in session.held_previews.take().unwrap() {
            session.perform(effect);
        }

        let mut page = patching::page(&session.app);
        'run: while session.app.session.is_patching() {
            go(session, "").await;
            if session.app.session.is_patching() {
                type_keys(session, "R");
            }
            for stroke in typist.text() {
                page = patching::page(&session.app);
                // Once the run has ended, a letter can replace its page.
                if !session.app.session.is_patching() {
                    break 'run;
                }
                type_text(session, &[stroke]).await;
            }
            page = patching::page(&session.app);
        }
        assert!(page.contains("done: the cluster is fully redundant") && !session.quit, "{page}");
    }
}

#[tokio::test(start_paused = true)]
async fn texts_cause_no_fault_on_the_stage_of_a_drill() {
    for seed in seeds(1) {
        let mut typist = Typist::new(seed);
        let session = &mut drill::begin_drill(Session::start("two-nodes").await, &[]).await;
        for way in ["S", "S!", "S!k"].repeat(5) {
            assert_harmless(session, way, &typist.text()).await;
        }
        go(session, "S!k").await;
        drill::until_shown(session, "y do it").await;
        pause_to_read(session).await;
        type_and_look(session, "y").await;
        assert!(session.app.session.is_drilling(), "{}", drill::text(session));
    }
}

#[tokio::test(start_paused = true)]
async fn texts_stop_no_drill() {
    let mut typist = Typist::new(seeds(1).start);
    let session = &mut demo().await;
    type_and_look(session, ":drill --only move\n").await;
    drill::until_shown(session, "to confirm").await;
    pause_to_read(session).await;
    type_text(session, &evenly("test\n", 100)).await;
    wait(session, MOMENT).await;
    assert!(session.app.session.is_drilling(), "{}", drill::text(session));
    type_text(session, &[evenly("xargs x", 50), typist.text()].concat()).await;
    go(session, "").await;
    session.until("the end of the drill", LIMIT, |app| !app.session.is_drilling()).await;
    type_keys(session, "V");
    assert!(drill::text(session).contains("✓ move") && !session.quit, "{}", drill::text(session));
}

#[tokio::test(start_paused = true)]
async fn deliberate_keys_run_an_action_a_moment_after_the_last_one() {
    for (opening, confirming) in [("s", "y"), ("1s", "\t\n"), ("M\n", "y"), (":node standby ha-node-2\n", "y")] {
        let session = &mut demo().await;
        type_and_look(session, opening).await;
        type_text(session, &evenly(confirming, 100)).await;
        assert!(!is_running(&session.app), "{opening}");
        wait(session, MOMENT).await;
        assert!(is_running(&session.app), "{opening}: {}", notice(session));
    }
}

#[tokio::test(start_paused = true)]
async fn a_preview_that_text_has_opened_closes_when_the_text_ends() {
    let session = &mut demo().await;
    for text in ["ls", "sudo", "s3", "df -h1"] {
        go(session, "1").await;
        type_text(session, &evenly(text, 500)).await;
        assert!(stage(&session.app).is_some(), "{text:?} has not ended yet");
        wait(session, MOMENT).await;
        assert!(stage(&session.app).is_none() && session.app.screen().overlays.is_empty(), "{text:?}");
        assert!(notice(session).contains("the preview was closed"), "{text:?}: {}", notice(session));
    }
    for (text, way) in TEXTS.into_iter().flat_map(|text| [(text, "1"), (text, "2")]) {
        assert_harmless(session, way, &evenly(text, 100)).await;
        // These are quick commands as well.
        let stays = text == "fy";
        assert_eq!(shows_preview(session), stays, "after {way:?}: {text:?}");
    }
}

fn shows_preview(session: &Session) -> bool {
    matches!(session.app.screen().overlays.last(), Some(Overlay::Action { .. }))
}

#[tokio::test(start_paused = true)]
async fn a_preview_that_text_has_reached_needs_a_second_y() {
    for texts in [["s", "ls"], ["s", "sudo"], ["s", "u"]] {
        let session = &mut demo().await;
        for text in texts {
            type_and_look(session, text).await;
        }
        assert!(notice(session).starts_with("this is not a shell"), "{}", notice(session));
        // `l` has chosen "Run it" already.
        for key in ["\t", "\n", "\n", "y"].into_iter().skip(usize::from(texts[1] == "ls")) {
            type_and_look(session, key).await;
        }
        assert!(notice(session).ends_with("press y once") && session.changes == 0, "{}", notice(session));
        type_text(session, &evenly("y", 700)).await;
        assert!(is_running(&session.app));
    }
}

#[tokio::test(start_paused = true)]
async fn a_preview_must_be_seen_and_must_stay() {
    let session = &mut demo().await;
    session.handle(Event::Key(Key::Char('s')));
    session.pass(LOOK).await;
    type_and_look(session, "y").await;
    assert!(notice(session).contains("just changed"), "it was never drawn: {}", notice(session));

    session.handle(Event::Key(Key::Char('y')));
    session.handle(ClusterEvent::Failed("a box covers the preview".into()));
    pause_to_read(session).await;
    assert_eq!(session.changes, 0);
}

#[tokio::test(start_paused = true)]
async fn a_single_key_cancels_or_quits_and_ctrl_c_does_not_wait() {
    let session = &mut demo().await;
    type_and_look(session, "f").await;
    type_text(session, &evenly("yx", 700)).await;
    session.until("the verdict", LIMIT, |app| !is_running(app)).await;
    assert!(has_taken_cancel(session));
    type_and_look(session, "⎋q").await;
    assert!(session.quit);

    let session = &mut demo().await;
    type_text(session, &evenly("quit", 50)).await;
    session.handle(Event::Key(Key::Ctrl('c')));
    assert!(session.quit);
}

/// A move that has begun is finished, and its result tells of the cancel.
fn has_taken_cancel(session: &Session) -> bool {
    let Some(Stage::Over { verdict, .. }) = stage(&session.app) else { return false };
    verdict.outcome == Outcome::Cancelled || verdict.notes.iter().any(|note| note.contains("despite the cancel"))
}

/// Types an Esc with one of these keys joined to it, or with the tail of a split key.
async fn type_escape(session: &mut Session, typist: &mut Typist, joined: &'static [Key]) {
    if typist.draw(0..2) == 0 {
        session.handle(Event::JoinedKey(typist.draw(select(joined))));
        return wait(session, Duration::from_millis(100)).await;
    }
    let tail = typist.draw(select(&TAILS[..]));
    type_text(session, &typist.quickly(&format!("⎋{tail}"))).await;
}

#[tokio::test(start_paused = true)]
async fn texts_with_joined_and_split_keys_change_nothing() {
    const JOINED: &[Key] = &[Key::Enter, Key::Char('y'), Key::Char('F'), Key::Char('s'), Key::Up];
    for seed in seeds(1) {
        let mut typist = Typist::new(seed);
        let session = &mut demo().await;
        for way in ["1", "1s", "1s\t", "S"].repeat(5) {
            let text = typist.text();
            let (before, after) = text.split_at(typist.draw(0..=text.len()));
            go(session, way).await;
            type_text(session, &[&evenly("ls ", 100), before].concat()).await;
            type_escape(session, &mut typist, JOINED).await;
            type_text(session, after).await;
            assert_unchanged(session, &format!("after {way:?}: {text:?}")).await;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn each_esc_cancels_and_an_answer_or_a_tail_after_it_opens_nothing() {
    for seed in seeds(1) {
        let mut typist = Typist::new(seed);
        let session = &mut demo().await;
        for (way, before) in [("1s", ""), ("1s", "\t"), ("1s", "y"), ("1s", "y\n"), ("1F1", "ha-node-1")].repeat(6) {
            go(session, way).await;
            assert!(matches!(stage(&session.app), Some(Stage::Ready { .. })), "{way}");
            type_text(session, &typist.quickly(before)).await;
            type_escape(session, &mut typist, &[Key::Enter, Key::Char('y'), Key::Up]).await;
            pause_to_read(session).await;
            assert!(session.changes == 0 && stage(&session.app).is_none(), "{way:?} {before:?}");
            assert_eq!(session.app.screen().overlays, [], "{way:?} {before:?}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn no_key_that_is_joined_to_esc_confirms_or_ends_anything() {
    let named = [Key::Enter, Key::Tab, Key::Delete, Key::Right, Key::Ctrl('s'), Key::Ctrl('y'), Key::Ctrl('z')];
    let session = &mut demo().await;
    let keys = || ('!'..='~').map(Key::Char).chain(named);
    for key in keys() {
        go(session, "e").await;
        session.handle(Event::JoinedKey(key));
        assert_unchanged(session, &key.label()).await;
    }

    // The Esc closes the help, and uncovers a preview.
    for way in ["1s\t", ":cluster rolling -- true\n"] {
        go(session, way).await;
        let is_ready = |app: &App| way == "1s\t" || patching::page(app).contains("confirms all steps");
        session.until("the preview", LIMIT, is_ready).await;
        pause_to_read(session).await;
        let preview = session.app.screen().overlays.clone();
        for key in keys() {
            type_keys(session, "?");
            session.handle(Event::JoinedKey(key));
            assert!(notice(session).ends_with("was ignored"), "{way:?} {key:?}: {}", notice(session));
            assert_unchanged(session, &key.label()).await;
            assert_eq!(session.app.screen().overlays, preview, "{key:?}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn key_that_is_joined_to_esc_opens_what_it_would_open_alone() {
    let session = &mut demo().await;
    for key in "wWboZ!S:?M/L3".chars() {
        go(session, "2").await;
        type_and_look(session, &key.to_string()).await;
        let alone = session.app.screen().clone();
        go(session, "2\n").await;
        session.handle(Event::JoinedKey(Key::Char(key)));
        let joined = session.app.screen();
        assert_eq!((&joined.overlays, joined.focus), (&alone.overlays, alone.focus), "{key}");
    }

    go(session, "2\n").await;
    session.handle(Event::JoinedKey(Key::Char('q')));
    assert_eq!(notice(session), "q right after Esc was ignored");

    go(session, "2\n").await;
    session.handle(Event::JoinedKey(Key::Char('f')));
    pause_to_read(session).await;
    assert!(shows_preview(session) && session.changes == 0);
    type_text(session, &evenly("y", 700)).await;
    assert!(is_running(&session.app), "{}", notice(session));
}

#[tokio::test(start_paused = true)]
async fn quick_deliberate_keys_run_an_action() {
    for seed in seeds(1) {
        let mut typist = Typist::new(seed);
        for opening in ["f", "ff", "1jks", "W0eq1gs", "s⎋f"] {
            for answer in ["y\n", "yy", "jjy\n\n", "\t\n\n"] {
                let session = &mut demo().await;
                type_text(session, &typist.quickly(opening)).await;
                pause_to_read(session).await;
                type_text(session, &typist.quickly(answer)).await;
                wait(session, MOMENT).await;
                assert!(is_running(&session.app), "{opening:?} {answer:?}: {}", notice(session));
            }
        }
    }
}

#[tokio::test(start_paused = true)]
async fn quick_deliberate_keys_quit_or_cancel() {
    for seed in seeds(1) {
        let mut typist = Typist::new(seed);
        for keys in ["qqqq", "2jjq", "eqq", "?⎋q", "f⎋q", "\nqq", "1j:quit\n"] {
            let session = &mut demo().await;
            type_text(session, &typist.quickly(keys)).await;
            wait(session, MOMENT).await;
            assert!(session.quit, "{keys:?}: {}", notice(session));
        }
    }
    for keys in ["xx", "jx", "⎋ax"] {
        let session = &mut demo().await;
        type_and_look(session, "f").await;
        type_text(session, &[evenly("y", 700), evenly(keys, 50)].concat()).await;
        wait(session, MOMENT).await;
        session.until("the verdict", LIMIT, |app| !is_running(app)).await;
        assert!(has_taken_cancel(session), "{keys}");
    }
}

#[tokio::test(start_paused = true)]
async fn withheld_key_says_what_was_not_run_and_works_after_a_pause() {
    for seed in seeds(1) {
        let mut typist = Typist::new(seed);
        for (opening, keys) in [("", "fy"), ("", "fy\n"), ("", "fyyy"), ("f", "yjj"), ("f", "y\t\n"), ("f", "@y")] {
            let session = &mut demo().await;
            type_and_look(session, opening).await;
            type_text(session, &typist.quickly(keys)).await;
            pause_to_read(session).await;
            assert!(notice(session).starts_with("nothing was run"), "{keys:?}: {}", notice(session));
            assert_eq!(session.changes, 0);
            type_text(session, &evenly("y", 700)).await;
            assert!(is_running(&session.app), "{keys:?}: {}", notice(session));
        }
        let session = &mut demo().await;
        type_text(session, &typist.quickly("qjk")).await;
        pause_to_read(session).await;
        assert_eq!(notice(session), "did not quit: other keys came with it; pause, then press q once");
    }
}

#[tokio::test(start_paused = true)]
async fn typed_name_acts_at_once_if_the_terminal_has_taken_its_preview() {
    let session = &mut demo().await;
    // This frame has no preview yet.
    session.app.frame_sent();
    type_keys(session, "F1");
    session.pass(LOOK).await;
    session.app.frame_taken(session.clock.now());
    session.app.frame_sent();
    session.pass(LOOK).await;
    for stroke in evenly("ha-node-1\n", 0) {
        session.handle(Event::Key(stroke.key));
    }
    assert!(!is_running(&session.app) && notice(session).starts_with("nothing was run"), "{}", notice(session));

    session.app.frame_taken(session.clock.now());
    session.handle(Event::Key(Key::Enter));
    assert!(is_running(&session.app));
}
