//! The mouse: whatever is drawn as a key, a button or a choice takes a click, and no click passes a guard.

use std::collections::BTreeSet;
use std::time::Duration;

use hatui_app::app::command::KEYS;
use hatui_app::app::event::{Event, Hit};
use hatui_app::app::screen::Overlay;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_ui::ui::Appearance;
use hatui_ui::ui::hits::HitMap;

use crate::config_pages::{expect, type_keys};
use crate::failover::checked;
use crate::navigation::{click, first_screen, on_page, rows};
use crate::support::key_session::{Session, stage};
use crate::support::paint::{painted, place_of, screen_text};

/// The words that look like the key in `M menu`, with their places.
fn drawn_keys(session: &mut Session, key_style: ratatui::style::Style) -> Vec<(String, u16, u16)> {
    let buffer = painted(&mut session.app, Appearance::default(), 80, 24);
    let mut keys: Vec<(String, u16, u16)> = Vec::new();
    for (y, x) in (0..24).flat_map(|y| (0..80).map(move |x| (y, x))) {
        let cell = &buffer[(x, y)];
        match keys.last_mut() {
            _ if cell.style() != key_style || cell.symbol() == " " => {}
            Some((word, from, row)) if *row == y && usize::from(x - *from) == word.chars().count() => {
                *word += cell.symbol();
            }
            _ => keys.push((cell.symbol().to_owned(), x, y)),
        }
    }
    keys
}

async fn a_moment(session: &mut Session) {
    rows(session);
    session.pass(Duration::from_secs(2)).await;
}

#[tokio::test(start_paused = true)]
async fn each_key_that_a_page_draws_takes_a_click() {
    let first = &mut first_screen().await;
    let menu_key = place_of(&rows(first).join("\n"), "M menu");
    let key_style = painted(&mut first.app, Appearance::default(), 80, 24)[menu_key].style();

    let all = KEYS.iter().flat_map(|section| section.entries);
    let labels: BTreeSet<String> = all.flat_map(|entry| entry.keys).map(|key| key.label()).collect();
    // They also end a button, are the number of a pane behind a dialog, and are the prompt of the palette.
    let labels = &labels - &BTreeSet::from(["]", "1", ":"].map(str::to_owned));

    let (mut clicked, mut dead) = (0, Vec::new());
    for page in KEYS.iter().map(|section| section.page) {
        let Some(session) = &mut on_page(page).await else { continue };
        let keys = drawn_keys(session, key_style);
        let hits = HitMap::of(&session.app, &Appearance::default());
        for (word, x, y) in keys.into_iter().filter(|(word, ..)| labels.contains(word)) {
            let hit = hits.at(x, y);
            let is_right = match hit {
                Hit::Key(key) => key.label() == word,
                // It is behind a dialog.
                Hit::Nothing => (3..23).contains(&y),
                Hit::Overlay => false,
                _ => true,
            };
            clicked += 1;
            dead.extend((!is_right).then_some((page, word, hit)));
        }
    }
    assert_eq!(dead, []);
    assert!(clicked > 150, "{clicked}");
}

#[tokio::test(start_paused = true)]
async fn buttons_cancel_and_run_a_preview_once_it_was_drawn() {
    let session = &mut first_screen().await;
    click(session, "f fail over");
    expect(session, "", "[ Run it ]").await;
    a_moment(session).await;
    let run = place_of(&rows(session).join("\n"), "[ Run it ]");
    click(session, "[ Cancel ]");
    assert!(stage(&session.app).is_none());

    // The second half of a double click lands where the button is going to be.
    type_keys(session, "f");
    session.until("the preview", Duration::from_secs(9), |app| matches!(stage(app), Some(Stage::Ready { .. }))).await;
    session.click(run.0 + 2, run.1);
    assert!(matches!(stage(&session.app), Some(Stage::Ready { .. })));

    a_moment(session).await;
    click(session, "[ Run it ]");
    assert!(matches!(stage(&session.app), Some(Stage::Running { .. })));
}

#[tokio::test(start_paused = true)]
async fn a_click_picks_a_choice_and_types_no_name() {
    let session = &mut first_screen().await;
    click(session, "F fence");
    a_moment(session).await;
    click(session, "stays off");
    expect(session, "", "to confirm").await;

    for (y, x) in (3..23).flat_map(|y| (4..76).step_by(3).map(move |x| (y, x))) {
        if stage(&session.app).is_none() {
            expect(session, "F2", "to confirm").await;
            a_moment(session).await;
        }
        session.click(x, y);
        assert!(!matches!(stage(&session.app), Some(Stage::Running { .. })), "{x} {y}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_click_chooses_the_copy_of_a_split_brain_and_the_name_is_that_of_the_loser() {
    let session = &mut checked("split-brain").await;
    expect(session, "D", "[ keep ha-node-2 ]").await;
    a_moment(session).await;
    click(session, "[ keep ha-node-1 ]");
    expect(session, "", "type ha-node-2").await;
    assert!(rows(session).concat().contains("loses its changes"), "{:#?}", rows(session));
}

#[tokio::test(start_paused = true)]
async fn rows_completions_and_fields_take_a_click() {
    let session = &mut first_screen().await;
    expect(session, "W", "9 cases").await;
    for is_open in [false, true] {
        click(session, "ha-node-2 lost");
        assert_eq!(matches!(session.app.screen().overlays.last(), Some(Overlay::Answer { .. })), is_open);
    }

    type_keys(session, "0:confi");
    click(session, "show the configuration");
    expect(session, "", "ocf:heartbeat:IPaddr2").await;
    click(session, "ocf:heartbeat:IPaddr2");
    expect(session, "E", "Optional parameters").await;
    click(session, "cidr_netmask");
    expect(session, "16", "resource update web-ip cidr_netmask=16").await;

    expect(session, "⎋⎋+", "cluster properties").await;
    type_keys(session, "defaults");
    click(session, "operation defaults");
    assert!(rows(session)[2].contains("operation defaults"), "{:#?}", rows(session));
}

#[tokio::test(start_paused = true)]
async fn a_click_confirms_a_preview_that_text_has_reached() {
    let session = &mut first_screen().await;
    expect(session, "s", "[ Run it ]").await;
    for key in "sudo".chars() {
        session.handle(Event::Key(Key::Char(key)));
    }
    a_moment(session).await;
    click(session, "[ Run it ]");
    assert!(matches!(stage(&session.app), Some(Stage::Running { .. })));
}

#[tokio::test(start_paused = true)]
async fn a_click_beside_a_list_closes_it() {
    let session = &mut first_screen().await;
    type_keys(session, "F");
    a_moment(session).await;
    session.click(0, 4);
    assert_eq!(session.app.screen().overlays, []);
    session.press(&[Key::Char('M')]);
    click(session, "Esc back");
    assert_eq!(session.app.screen().overlays, []);
}

#[tokio::test(start_paused = true)]
async fn only_its_own_key_or_button_confirms_a_page() {
    for (keys, page, confirms) in [
        ("f", "Run it", ["y ", "Enter run"]),
        ("F1", "to confirm", ["Enter "; 2]),
        ("Ktrue\n", "Run it", ["y  [ Run it ]"; 2]),
    ] {
        let session = &mut first_screen().await;
        expect(session, keys, page).await;
        session.pass(Duration::from_secs(2)).await;
        match keys {
            "f" => session.press(&[Key::Tab]),
            "F1" => type_keys(session, "ha-node-1"),
            _ => {}
        }
        let screen = screen_text(&painted(&mut session.app, Appearance::default(), 120, 35));
        let hits = HitMap::of(&session.app, &Appearance::default());
        for (y, row) in (0..).zip(screen.lines()) {
            let is_confirming =
                |x: &u16| matches!(hits.at(*x, y), Hit::Key(Key::Enter | Key::Char('y')) | Hit::Entry(_));
            let columns = (0..120).filter(is_confirming).count();
            assert!(columns == 0 || (columns <= 16 && confirms.iter().any(|text| row.contains(text))), "{row}");
        }
    }
}
