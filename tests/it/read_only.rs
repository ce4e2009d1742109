//! A cluster that is read-only has no actions: not in the footer, the help or the palette, on no key, by no click, and not
//! from the command line.

use std::process::Command as Process;

use crate::support::paint::{painted, screen_text};
use crate::support::scenes::scene;
use hatui_action::action::journal::{JournalEntry, TemporaryChange};
use hatui_app::app::command::{Command, HelpGroup, KeyPage};
use hatui_app::app::event::{Event, Hit, Mouse};
use hatui_app::app::pages::page;
use hatui_app::app::screen::Overlay;
use hatui_app::app::{App, completions};
use hatui_app::session::ClusterEvent;
use hatui_app::session::effect::Effect;
use hatui_app::text::Key;
use hatui_model::model::Text;
use hatui_ui::ui::{Appearance, Symbols, Theme};

const APPEARANCE: Appearance = Appearance { theme: Theme::NoColor, symbols: Symbols::Ascii, clock: 0 };
const HEALTHY: &str = "two nodes with DRBD 9, healthy";

fn send(app: &mut App, event: impl Into<Event>) -> Vec<Effect> {
    let now = app.session.now();
    app.handle(event, now)
}

/// A read-only app, with a constraint left over from an earlier session.
fn read_only() -> App {
    let mut app = scene(HEALTHY).read_only(true);
    let left = TemporaryChange::Constraint { id: Text::new("hatui-move-web") };
    let cluster = app.title().map_or_default(ToString::to_string);
    let entry = JournalEntry::new((&cluster, Vec::new()), "move web to ha-node-2", 1, &left);
    send(&mut app, ClusterEvent::Past { left: vec![entry], times: Vec::new() });
    send(&mut app, ClusterEvent::Tick);
    assert_eq!(app.session.journal_entries().len(), 1);
    app
}

fn render(app: &mut App) -> String {
    screen_text(&painted(app, APPEARANCE, 200, 60))
}

/// Asserts that nothing was requested, offered or started, and that the refusal is shown.
fn assert_refused(app: &mut App, effects: &[Effect], label: &str) {
    assert!(effects.is_empty(), "{label}: {effects:?}");
    assert!(app.session.actions().current().is_none() && app.rolling().is_none(), "{label}");
    let offers = |overlay: &Overlay| matches!(overlay, Overlay::Choose { .. } | Overlay::Action { .. });
    assert!(!app.screen().overlays.iter().any(offers), "{label}: {:?}", app.screen().overlays);
    assert!(app.screen().notice.is_some(), "{label}: nothing is said");
}

fn action_commands() -> impl Iterator<Item = (Command, Key, &'static str)> {
    let entries = KeyPage::Any.entries().iter().filter(|entry| entry.group == HelpGroup::Act);
    entries.map(|entry| (entry.command, *entry.keys.first().expect("a key"), entry.word))
}

#[test]
fn keys_palette_and_clicks_start_no_action() {
    for (command, key, word) in action_commands() {
        for pane in ['1', '2', '3', '6'] {
            let mut app = read_only();
            send(&mut app, Event::ScriptedKey(Key::Char(pane)));
            let effects = send(&mut app, Event::ScriptedKey(key));
            assert_refused(&mut app, &effects, word);
        }
        let mut app = read_only();
        let effects = send(&mut app, Event::Mouse(Mouse::Click(Hit::Footer(command))));
        assert_refused(&mut app, &effects, &format!("a click on {word}"));
        let (mut app, effects) = run_in_palette(word);
        assert_refused(&mut app, &effects, &format!("`{word}` typed"));
    }
    for line in ["node standby ha-node-1", "resource move web ha-node-2", "fence ha-node-2", "pcs resource cleanup"] {
        let (mut app, effects) = run_in_palette(line);
        assert_refused(&mut app, &effects, line);
    }
}

fn run_in_palette(line: &str) -> (App, Vec<Effect>) {
    let mut app = read_only();
    send(&mut app, Event::ScriptedKey(Key::Char(':')));
    for c in line.chars() {
        send(&mut app, Event::ScriptedKey(Key::Char(c)));
    }
    let effects = send(&mut app, Event::ScriptedKey(Key::Enter));
    (app, effects)
}

#[test]
fn screen_hides_actions_and_shows_read_only() {
    let mut app = read_only();
    let screen = render(&mut app);
    assert!(screen.contains("READ-ONLY"), "{screen}");
    let footer = screen.lines().last().expect("a footer");
    for word in ["fail over", "promote", "fence", "standby", "cleanup", "clear"] {
        assert!(!footer.contains(word), "{footer}");
    }
    assert!(!render(&mut scene(HEALTHY)).contains("READ-ONLY"));
    let help = page(&app, &Overlay::Help { scroll: 0 }, 100).expect("a page");
    let text = |line: &hatui_app::text::Line| line.0.iter().map(|(_, text)| text.as_str()).collect::<String>();
    let help: String = help.lines.iter().map(|line| text(line) + "\n").collect();
    for entry in KeyPage::Any.entries().iter().filter(|entry| entry.group == HelpGroup::Act) {
        assert!(!help.contains(entry.doc), "the help tells of {}", entry.word);
    }
    for start in ["", "res", "node sta", "fence", "take"] {
        send(&mut app, Event::ScriptedKey(Key::Char(':')));
        for c in start.chars() {
            send(&mut app, Event::ScriptedKey(Key::Char(c)));
        }
        let offered: Vec<String> = completions(&app).into_iter().map(|completion| completion.description).collect();
        let is_action = |label: &String| {
            action_commands().any(|(_, _, word)| word == label)
                || label.starts_with("node standby")
                || label.contains("move")
        };
        assert!(!offered.iter().any(is_action), "{start}: {offered:?}");
        send(&mut app, Event::ScriptedKey(Key::Esc));
    }
}

#[test]
fn plan_and_run_are_refused() {
    for args in [&["plan"][..], &["run", "--yes"]] {
        let output = Process::new(env!("CARGO_BIN_EXE_hatui"))
            .args(args)
            .args(["node standby ha-node-1", "--demo", "two-nodes", "--read-only"])
            .env_remove("HATUI_CONFIG")
            .output()
            .expect("hatui runs");
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(64), "{args:?}: {stderr}");
        assert!(stderr.contains("read-only"), "{args:?}: {stderr}");
    }
}
