//! Golden screens and texts.

use crate::support::reports::what_if_text;
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::app::pages::page;
use hatui_app::app::screen::Overlay;
use hatui_app::session::effect::Effect;
use hatui_app::session::{ClusterEvent, DurationRecord, QueryKind};
use hatui_app::text::Key;
use hatui_model::model::reports::observation::Observed;
use hatui_model::model::{Item, NodeName, Primitive, Role};
use hatui_ui::report::what_if_json;
use hatui_ui::ui::{Appearance, Symbols, Theme};

use super::stub_scheduler::{answer_all, preview_run, reply};
use crate::support::golden::assert_golden;
use crate::support::paint::{golden, painted};
use crate::support::situations::named;

const THREE: &str = "three nodes, healthy";
const TWO: &str = "two nodes with DRBD 9, healthy";
const DARK: Appearance = Appearance { theme: Theme::Dark, symbols: Symbols::Unicode, clock: 0 };
const ASCII: Appearance = Appearance { theme: Theme::NoColor, symbols: Symbols::Ascii, clock: 0 };
const SIZES: [(u16, u16); 3] = [(80, 24), (120, 30), (200, 60)];

macro_rules! golden {
    ($name:expr, $app:expr, $appearance:expr, $size:expr) => {
        let (columns, rows) = $size;
        let painted = golden(&painted(&mut $app, $appearance, columns, rows));
        assert_golden("what_if", format!("{}-{columns}x{rows}", $name), painted);
    };
}

macro_rules! golden_text {
    ($name:expr, $text:expr) => {
        assert_golden("report", $name, $text);
    };
}

fn press(app: &mut App, key: Key) -> Vec<Effect> {
    let now = app.session.now();
    app.handle(Event::ScriptedKey(key), now)
}

fn sized_app(start: &str, (columns, rows): (u16, u16)) -> App {
    let mut app = named(start).app();
    let now = app.session.now();
    app.handle(Event::Resize { columns, rows }, now);
    app
}

fn answered_app(start: &str, key: char, size: (u16, u16)) -> App {
    let mut app = sized_app(start, size);
    let effects = press(&mut app, Key::Char(key));
    answer_all(&mut app, effects);
    app
}

#[test]
fn matrix_matches_golden() {
    for size in SIZES {
        golden!("what-if-matrix", answered_app(THREE, 'W', size), DARK, size);
        let mut app = answered_app(THREE, 'W', size);
        for _ in 0..3 {
            press(&mut app, Key::Down);
        }
        press(&mut app, Key::Enter);
        golden!("what-if-answer", app, DARK, size);
    }
    golden!("what-if-two-nodes", answered_app(TWO, 'W', (80, 24)), DARK, (80, 24));
    golden!("what-if-matrix-ascii", answered_app(THREE, 'W', (80, 24)), ASCII, (80, 24));
}

#[test]
fn pending_and_cancelled_matrix_match_golden() {
    let size = (80, 24);
    let mut app = sized_app(THREE, size);
    let mut effects = press(&mut app, Key::Char('W'));
    for _ in 0..8 {
        super::stub_scheduler::answer_side_queries(&mut app, &effects);
        let (run, args) = preview_run(&effects).unwrap();
        let stdout = reply(&app, &args);
        effects = super::stub_scheduler::finish_run(&mut app, run, stdout);
    }
    golden!("what-if-asking", app, DARK, size);
    press(&mut app, Key::Char('x'));
    answer_all(&mut app, effects);
    golden!("what-if-cancelled", app, DARK, size);
}

#[test]
fn many_services_leave_room_for_the_summary_only() {
    let mut situation = named(THREE);
    let mut status = (**situation.cluster.state().status.as_ref().unwrap()).clone();
    for number in 0..20 {
        let mut primitive = Primitive::named(&format!("service-{number:02}"), "ocf:heartbeat:Dummy");
        primitive.role = Role::Started;
        primitive.on = vec![NodeName::new(&format!("ha-node-{}", number % 3 + 1))];
        status.resources.push(Item::Primitive(primitive));
    }
    let status = std::sync::Arc::new(status);
    for node in ["ha-node-1", "ha-node-2", "ha-node-3"] {
        situation.observe(node, [Observed::Pacemaker(status.clone())]);
    }
    let mut app = situation.app();
    let now = app.session.now();
    app.handle(Event::Resize { columns: 80, rows: 24 }, now);
    let effects = press(&mut app, Key::Char('W'));
    answer_all(&mut app, effects);
    press(&mut app, Key::Char('G'));
    golden!("what-if-many", app, DARK, (80, 24));
    press(&mut app, Key::Char('g'));
    press(&mut app, Key::PageDown);
    assert!(
        matches!(app.screen().overlays.last(), Some(Overlay::Matrix { chosen, scroll }) if scroll <= chosen && *chosen > 9)
    );
}

#[test]
fn pages_fit_every_width() {
    let app = answered_app(THREE, 'W', (80, 24));
    for width in 1..160 {
        for overlay in [Overlay::Matrix { chosen: 1, scroll: 0 }, Overlay::Answer { row: 3, scroll: 0 }] {
            for line in page(&app, &overlay, width).unwrap().lines {
                assert!(line.columns() <= width, "{width}: {:?}", line.text());
            }
        }
    }
}

#[test]
fn reboot_page_matches_golden() {
    for size in SIZES {
        golden!("what-if-reboot", answered_app(THREE, 'b', size), DARK, size);
    }
    golden!("what-if-reboot-resync", answered_app("a resync with the time", 'b', (80, 24)), DARK, (80, 24));
    golden!("what-if-reboot-lost", answered_app("a lost node is UNCLEAN", 'b', (80, 24)), DARK, (80, 24));
}

#[test]
fn reboot_answer_reports_downtime_of_moved_service() {
    let mut app = answered_app(THREE, 'b', (80, 24));
    let assert_contains = |app: &App, expected: &str| {
        let text = what_if_text(app, QueryKind::Reboots, 200, true)
            .replace("; files not checked", "")
            .replace("; failover not checked", "");
        assert!(text.contains(expected), "{expected} is not in\n{text}");
    };
    assert_contains(&app, "ha-node-1: yes; web down during the move; db-clone down during the move");
    assert_contains(&app, "ha-node-2: yes\n");
    let past = |title: &str, kind: &str, ms: u64| {
        serde_json::from_value::<DurationRecord>(serde_json::json!({
            "cluster": "my_cluster", "at": ms, "title": title, "kind": kind, "took_ms": 90_000,
            "down": { "least_ms": ms, "most_ms": ms }, "service": "web-ip",
        }))
        .unwrap()
    };
    // A failover takes longer than a move, because of the fencing.
    let times = vec![past("move web to ha-node-2", "move web", 7200), past("ha-node-1 lost", "", 30_000)];
    let now = app.session.now();
    app.handle(ClusterEvent::Past { left: Vec::new(), times }, now);
    assert_contains(&app, "ha-node-1: yes; web down about 7 s");
    let json = what_if_json(&app.session, Ok(QueryKind::Reboots));
    let value: serde_json::Value = serde_json::from_str(&json).unwrap();
    let interrupted = &value["answers"][0]["interrupted"];
    assert_eq!(
        (interrupted[0]["service"].as_str(), interrupted[0]["last"]["most_ms"].as_u64()),
        (Some("web"), Some(7200))
    );
}

#[test]
fn rolling_maintenance_matches_golden() {
    for size in SIZES {
        golden!("rolling-ready", answered_app(THREE, 'R', size), DARK, size);
    }
    let mut app = answered_app("a resync with the time", 'R', (80, 24));
    let effects = press(&mut app, Key::Char('n'));
    answer_all(&mut app, effects);
    golden!("rolling-held", app, DARK, (80, 24));
}

#[test]
fn matrix_ignores_keys_of_other_pages() {
    let mut app = answered_app(THREE, 'W', (80, 24));
    for key in [Key::Char('z'), Key::Left, Key::Char('N'), Key::Tab] {
        press(&mut app, key);
    }
    press(&mut app, Key::Char('W'));
    assert!(matches!(app.screen().overlays.last(), Some(Overlay::Matrix { .. })), "shown again, not asked again");
    press(&mut app, Key::Esc);
    assert!(app.screen().overlays.is_empty());
}

#[test]
fn text_and_json_reports_match_golden() {
    let app = answered_app(THREE, 'W', (80, 24));
    golden_text!("what-if-matrix.text", what_if_text(&app, QueryKind::Matrix, 100, false));
    let json = what_if_json(&app.session, Ok(QueryKind::Matrix));
    let value: serde_json::Value = serde_json::from_str(&json).unwrap();
    assert_eq!(value["hatui-what-if"], 1);
    assert_eq!((value["exit_code"].as_u64(), value["outlook"].as_str()), (Some(2), Some("down")));
    assert_eq!(value["answers"].as_array().map(Vec::len), Some(14));
    let app = answered_app(TWO, 'b', (80, 24));
    golden_text!("what-if-reboot.text", what_if_text(&app, QueryKind::Reboots, 100, true));
    golden_text!("what-if-reboot.json", what_if_json(&app.session, Ok(QueryKind::Reboots)));
}

/// The document lists every key of the JSON, as `key` or `path.key`.
#[test]
fn every_json_key_is_documented() {
    let app = answered_app(THREE, 'W', (80, 24));
    let json = what_if_json(&app.session, Ok(QueryKind::Matrix));
    let value: serde_json::Value = serde_json::from_str(&json).unwrap();
    let document = std::fs::read_to_string(
        std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/reference/json/what-if.md"),
    )
    .unwrap();
    let mut missing = std::collections::BTreeSet::new();
    keys(&value, "", &mut |path| {
        // `claims.md` has the keys within a claim.
        if !document.contains(&format!("| `{path}` |")) && !path.contains("claim.") {
            missing.insert(path.to_owned());
        }
    });
    assert!(missing.is_empty(), "docs/reference/json/what-if.md does not tell of {missing:?}");
}

fn keys(value: &serde_json::Value, path: &str, visit: &mut impl FnMut(&str)) {
    match value {
        serde_json::Value::Object(map) => {
            for (key, value) in map {
                let path = if path.is_empty() { key.clone() } else { format!("{path}.{key}") };
                visit(&path);
                keys(value, &path, visit);
            }
        }
        serde_json::Value::Array(list) => {
            for value in list {
                keys(value, &format!("{path}[]"), visit);
            }
        }
        _ => {}
    }
}
