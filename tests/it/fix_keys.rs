//! Each key that a fix names is pressed on the page where it stands, and does what the fix says.

use hatui_action::action::intent::Intent;
use hatui_app::app::screen::Overlay;
use hatui_app::app::{App, Pane, pages};
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_ui::ui::Appearance;
use regex::Regex;

use crate::config_pages::type_keys;
use crate::failover::checked;
use crate::support::paint::{painted, screen_text};
use crate::support::scenes::press;
use crate::support::situations::all;

fn page_text(app: &App) -> String {
    let page = app.screen().overlays.last().and_then(|top| pages::page(app, top, 2000));
    page.into_iter().flat_map(|page| page.lines).map(|line| line.text() + "\n").collect()
}

/// The details of a row. The first frame tells the app that it has a screen.
fn details(mut app: App, pane: Pane, row: usize) -> App {
    painted(&mut app, Appearance::default(), 120, 35);
    let keys = format!("{}g{}", pane.number(), "j".repeat(row));
    press(&mut app, &keys.chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    app
}

/// The titles of the actions that a key has opened or offers.
fn offered(app: &App) -> Vec<String> {
    if let Some(Overlay::Choose { offers, .. }) = app.screen().overlays.last() {
        return offers.iter().map(|offer| offer.intent.title()).collect();
    }
    let intent = app.session.actions().current().and_then(|current| match &current.stage {
        Stage::Refused { intent, .. } => Some(&**intent),
        stage => stage.plan().map(|plan| &plan.intent),
    });
    intent.map(Intent::title).into_iter().collect()
}

/// Whether a key has done what its fix says.
fn has_done(app: &App, key: char, purpose: &str) -> bool {
    let top = app.screen().overlays.last();
    let parts: Vec<&str> = purpose.split(' ').collect();
    let offers =
        |verb: &str, name: &str| offered(app).iter().any(|title| title.starts_with(verb) && title.contains(name));
    match (key, &parts[..]) {
        ('w', _) => matches!(top, Some(Overlay::Why { .. })),
        ('L', _) => matches!(top, Some(Overlay::Logs { .. })),
        ('v', _) => matches!(top, Some(Overlay::PerNode { .. })),
        ('W', _) => matches!(top, Some(Overlay::Matrix { .. })),
        ('D', _) => matches!(top, Some(Overlay::Copies { .. })),
        // These situations have no raw output, no connection to log in to, and no program that opens the wizard.
        ('y', _) => app.screen().notice.as_deref() == Some("no output yet"),
        ('I', _) | ('E', ["complete", ..]) => app.screen().overlays.len() == 1,
        ('E', ["preview", ..]) => offered(app) == [purpose.split('`').nth(1).unwrap()],
        ('O', ["start", ..]) => offers("start the", ""),
        ('O', ["run", ..]) => offers("run the cluster", ""),
        ('c', ["clean", "up", "the", ..]) => offers("clean up", ""),
        ('u', ["clear", ..]) => offers("remove constraint", ""),
        ('m', ["end", "maintenance", "mode"]) => offers("end maintenance of the cluster", ""),
        (_, ["confirm", "that", node, ..]) => offers("confirm", node),
        (_, [verb, .., name]) => offers(verb, name),
        _ => false,
    }
}

#[test]
fn each_key_of_a_fix_does_what_it_says_on_its_page() {
    let named_key = Regex::new(r"press (\w)\b(?: to (preview `[^`]*`|[^,;\n]*))?").unwrap();
    let (mut pressed, mut wrong) = (std::collections::BTreeSet::new(), Vec::new());
    for situation in all() {
        let overview = situation.app();
        for pane in [Pane::Findings, Pane::Nodes, Pane::Resources, Pane::Replication, Pane::Quorum] {
            let most = if pane == Pane::Findings { usize::MAX } else { 4 };
            for row in
                (0..overview.rows(pane).len()).take(if overview.cluster().findings().is_empty() { 0 } else { most })
            {
                let text = page_text(&details(situation.app(), pane, row));
                for found in named_key.captures_iter(&text) {
                    let key = found[1].chars().next().unwrap();
                    let mut app = details(situation.app(), pane, row);
                    press(&mut app, &[Key::Char(key)]);
                    pressed.insert(key);
                    if !has_done(&app, key, found.get(2).map_or("", |purpose| purpose.as_str())) {
                        let (name, notice) = (&situation.name, &app.screen().notice);
                        wrong.push(format!("{name}, {pane:?} {row}: {}: {:?} {notice:?}", &found[0], offered(&app)));
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!("cEFLmOstuvw".chars().all(|key| pressed.contains(&key)), "{pressed:?}");
}

#[tokio::test(start_paused = true)]
async fn fix_of_a_what_if_is_a_command_that_runs_there() {
    let session = &mut checked("two-nodes").await;
    painted(&mut session.app, Appearance::default(), 120, 35);
    type_keys(session, "W");
    session.pass(std::time::Duration::from_secs(20)).await;
    let text = page_text(&session.app);
    assert!(!text.contains("press "), "{text}");
    let command = Regex::new(r"fix: (:stonith update .*)").unwrap().captures(&text).expect(&text)[1].to_owned();
    type_keys(session, &command);
    session.press(&[Key::Enter]);
    assert_eq!(offered(&session.app), [&command[1..]]);
}

#[tokio::test(start_paused = true)]
async fn palette_opens_on_a_refusal_whose_fix_names_it() {
    let session = &mut checked("two-nodes").await;
    type_keys(session, ":resource move fence-ha-node-1 ha-node-1");
    session.press(&[Key::Enter]);
    session.pass(std::time::Duration::from_secs(5)).await;
    let screen = screen_text(&painted(&mut session.app, Appearance::default(), 120, 35));
    assert!(screen.contains("fix: leave it where it runs") && !screen.contains("constraint remove"), "{screen}");

    type_keys(session, ":why web");
    session.press(&[Key::Enter]);
    assert!(matches!(session.app.screen().overlays.last(), Some(Overlay::Why { .. })));
}
