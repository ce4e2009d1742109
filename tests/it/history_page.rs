//! The page of the history: its screens, keys and mouse, on handmade logs.

use std::fmt::Write;
use std::time::Duration;

use hatui_app::app::App;
use hatui_app::app::event::{Event, Mouse};
use hatui_app::session::effect::Effect;
use hatui_app::text::Key;
use hatui_sim::{Scenario, Sim};
use hatui_test_harness::TempFolder;
use hatui_ui::ui::{self, Appearance, Symbols, Theme};

use crate::support::golden::assert_golden;
use crate::support::key_session::{START, Session};
use crate::support::paint::{golden, painted, screen_text};
use crate::support::scenes::{press, scene};

const DARK: Appearance = Appearance { theme: Theme::Dark, symbols: Symbols::Unicode, clock: 0 };
const ASCII: Appearance = Appearance { theme: Theme::NoColor, symbols: Symbols::Ascii, clock: 0 };

/// 2025-05-01 20:00:00 UTC.
const EVENING: i64 = 1_746_129_600;

/// Each line is `SECOND NODE TEXT`. The text is `TASK RESOURCE RESULT`, or a line of a program.
const QUIET: &str = "0 1 start web ok
    1 2 start mail ok
    43200 1 probe mail not running
    43200 2 monitor mail ok";

const NIGHT: &str = "9000 2 corosync[7]: [TOTEM ] A processor failed, forming new configuration: token timed out (3000ms), waiting 3600ms for consensus.
    9004 2 pacemaker-controld[9]: notice: Node ha-node-1 state is now lost
    9012 2 pacemaker-fenced[8]: notice: Operation 'reboot' targeting ha-node-1 by ha-node-2 for pacemaker-controld.9@ha-node-2: OK (complete)
    9016 2 start web ok
    9070 2 pacemaker-controld[9]: notice: Node ha-node-1 state is now member
    20000 2 pacemaker-based[5]: error: Something that no release has logged
    30000 2 monitor mail not running
    30002 2 stop mail ok
    30009 2 start mail ok";

/// An app at 120×35 on the page, for a night with these further lines.
fn on_page(lines: &str) -> App {
    let mut log = Vec::new();
    for line in QUIET.lines().chain(lines.lines()) {
        let fields: Vec<&str> = line.trim().splitn(5, ' ').collect();
        let at = jiff::Timestamp::new(EVENING + fields[0].parse::<i64>().unwrap(), 1000).unwrap();
        let node = format!("ha-node-{}", fields[1]);
        let text = match fields[2..] {
            [task, resource, result] if !task.ends_with(':') => {
                format!("pacemaker-controld[9]: notice: Result of {task} operation for {resource} on {node}: {result}")
            }
            _ => fields[2..].join(" "),
        };
        log.push(format!("{at} {node} {text}\n"));
    }
    log.sort();
    let folder = TempFolder::new("history-page");
    std::fs::write(folder.join("messages"), log.concat()).unwrap();
    let mut app = scene("two nodes with DRBD 9, healthy");
    text(&mut app);
    press(&mut app, &[Key::Char('H')]);
    hatui::runtime::answer_history_from(&mut app, folder.to_path_buf());
    app
}

fn text(app: &mut App) -> String {
    screen_text(&painted(app, DARK, 120, 35))
}

#[track_caller]
fn assert_shown(app: &mut App, keys: &str, wanted: &str) {
    let keys = keys.chars().map(|key| match key {
        '\n' => Key::Enter,
        '\t' => Key::Tab,
        '\x1b' => Key::Esc,
        other => Key::Char(other),
    });
    press(app, &keys.collect::<Vec<_>>());
    let screen = text(app);
    assert!(screen.contains(wanted), "{wanted}\n{screen}");
}

fn snapshot(name: &str, screen: &str) {
    assert_golden("history", name, screen);
}

#[test]
fn a_night_has_its_lanes_incidents_and_story_at_each_size() {
    let mut app = on_page(NIGHT);
    press(&mut app, &[Key::Char('j')]);
    snapshot("night-120x35", &golden(&painted(&mut app, DARK, 120, 35)));
    snapshot("night-200x60", &screen_text(&painted(&mut app, DARK, 200, 60)));
    snapshot("night-80x24-ascii", &golden(&painted(&mut app, ASCII, 80, 24)));
    snapshot("night-60x16", &screen_text(&painted(&mut app, DARK, 60, 16)));
    press(&mut app, &[Key::Enter, Key::End, Key::Up]);
    snapshot("story-80x24", &screen_text(&painted(&mut app, DARK, 80, 24)));
}

#[test]
fn the_logs_are_those_of_the_selected_incident() {
    let mut app = on_page("9004 1 pacemaker-controld[9]: notice: Node ha-node-2 state is now lost");
    assert_shown(&mut app, "GL", "logs: ha-node-2");
}

#[test]
fn without_an_incident_the_logs_are_those_of_the_dc() {
    let mut app = on_page("");
    assert_shown(&mut app, "\x1bjL", "logs: ha-node-2");
    assert_shown(&mut app, "\x1bHL", "logs: ha-node-1");
}

#[test]
fn without_incidents_the_page_tells_the_period() {
    let mut app = on_page("");
    snapshot("quiet-80x24", &screen_text(&painted(&mut app, DARK, 80, 24)));
    assert_shown(&mut app, "jhlnN\nG\n", "the records have no scheduler input");
}

#[test]
fn each_of_500_incidents_and_100_services_can_be_reached() {
    let mut lines = String::new();
    for number in 0..500 {
        let second = 900 + number * 1200;
        let name = format!("app-{:02}", number % 100);
        if number < 100 {
            writeln!(lines, "2 1 start {name} ok").unwrap();
        }
        writeln!(lines, "{second} 1 monitor {name} not running\n{} 1 start {name} ok", second + 20).unwrap();
    }
    let mut app = on_page(&lines);
    assert_shown(&mut app, "G", "500 of 500");
    snapshot("many-120x35", &text(&mut app));
    assert_shown(&mut app, "\t\tzG", "-104 of 104");
    assert_shown(&mut app, "z/app-42\n", "5 of 500, filter");
}

#[test]
fn the_keys_select_search_and_lead_back() {
    let mut app = on_page(NIGHT);
    for (keys, wanted) in [
        ("", "Incident of 2025-05-02 04:20:00"),
        ("j", "Incident of 2025-05-01 22:30:00"),
        ("g", "Warnings outside of incidents"),
        ("/FENCED web\n", "Incident of 2025-05-01 22:30:00"),
        ("?", "go to the earlier incident"),
        ("\x1b", "1 of 2, filter"),
        ("\nG", "▸22:31:10  ha-node-1 joined"),
        ("\x1b\x1b", "Incidents: 2"),
        ("\nl", "▸Cause:      the monitor of mail"),
        ("/nothing", "no match for \"nothing\""),
        ("\x1b\x1b", "1 Nodes"),
    ] {
        assert_shown(&mut app, keys, wanted);
    }
}

#[test]
fn the_mouse_selects_in_each_panel_and_the_story_is_copied() {
    let mut app = on_page(NIGHT);
    for (target, wanted) in [
        ("◆", "Incident of 2025-05-01 22:30:00"),
        ("May 02 04:20", "Incident of 2025-05-02 04:20:00"),
        ("mail stopped", "▸04:20:02  mail stopped"),
    ] {
        let screen = text(&mut app);
        let row = screen.lines().position(|line| line.contains(target)).unwrap();
        let column = screen.lines().nth(row).unwrap().split(target).next().unwrap().chars().count();
        let hit = ui::hits::hit(&app, &DARK, column as u16, row as u16);
        app.handle(Event::Mouse(Mouse::Click(hit)), app.session.now());
        assert_shown(&mut app, "", wanted);
    }
    app.handle(Event::Mouse(Mouse::Wheel(ui::hits::hit(&app, &DARK, 5, 20), 3)), app.session.now());
    let effects = app.handle(Event::ScriptedKey(Key::Char('Y')), app.session.now());
    assert!(
        matches!(&effects[..], [Effect::Copy(text)] if text.contains("ha-node-2 fenced ha-node-1 [")),
        "{effects:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn old_outages_keep_their_figures_while_a_node_is_off() {
    async fn figures(session: &mut Session, key: char) -> Vec<String> {
        session.press(&[Key::Char(key)]);
        session.answer_history().await;
        let figure = regex::Regex::new(r"\d\d:\d\d +(web down [\d.]+ s)").unwrap();
        figure.captures_iter(&text(&mut session.app)).map(|found| found[1].to_owned()).collect()
    }
    let scenario = Scenario::named("recovered").unwrap();
    let mut session = Session::start_in(&scenario, |sim| *sim = Sim::with_records(&scenario, 1, START)).await;
    let complete = figures(&mut session, 'H').await;
    assert_eq!(complete.len(), 3, "{}", text(&mut session.app));
    session.demo.inject('k').unwrap();
    session.pass(Duration::from_secs(18)).await;
    let partial = figures(&mut session, 'r').await;
    assert!(text(&mut session.app).contains("missing record"));
    assert_eq!(partial[1..], complete);
}
