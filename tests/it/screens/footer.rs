//! The footer offers what can be done to the selection now, the likeliest first.

use hatui_action::action::catalog::plan;
use hatui_app::app::command::Command;
use hatui_app::app::screen::Overlay;
use hatui_app::app::{App, Pane, Subject};
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_model::model::NodeState;
use proptest::prelude::*;
use proptest::sample::Index;

use super::DARK;
use crate::support::paint::{painted, row};
use crate::support::scenes::{demo, press, scene};
use crate::support::situations::all;

fn after_keys(mut app: App, keys: &str) -> App {
    press(&mut app, &keys.chars().map(Key::Char).collect::<Vec<_>>());
    app
}

/// The keys in the footer, each with its label.
fn footer(app: &mut App, columns: u16) -> Vec<String> {
    let text = row(&painted(app, DARK, columns, 16), 15);
    text.split("  ").map(str::trim).filter(|hint| !hint.is_empty()).map(str::to_owned).collect()
}

/// Presses the key of a hint; returns why that leads nowhere.
fn refusal(mut app: App, hint: &str) -> Option<String> {
    let key = if hint.starts_with("Enter ") { Key::Enter } else { Key::Char(hint.chars().next().unwrap()) };
    press(&mut app, &[key]);
    if let Some(Stage::Refused { refusal, .. }) = app.session.actions().current().map(|current| &current.stage) {
        // The plan of an edit waits for the configuration, which no node sends here.
        return Some(format!("{refusal:?}")).filter(|text| !text.contains("reading the configuration"));
    }
    if let Some(plan) = app.session.actions().current().and_then(|current| current.stage.plan())
        && plan.refused()
    {
        return Some(format!("{:?}", plan.remarks));
    }
    // The plan of a start waits for what the nodes have on their disks.
    if let Some(Overlay::Choose { offers, .. }) = app.screen().overlays.last()
        && Command::of_key(key) != Some(Command::Stack)
        && offers.iter().all(|offer| plan(&offer.intent, app.session.situation()).map_or(true, |plan| plan.refused()))
    {
        return Some("each entry of the menu is refused".to_owned());
    }
    app.screen().notice.clone()
}

#[test]
fn no_offered_key_is_refused() {
    let situations = all();
    let keys = "([1-6]|1|2)j{0,7}( j?){0,2}(P|||||)";
    let config = ProptestConfig {
        cases: hatui_test_harness::case_count(50, 150),
        failure_persistence: None,
        ..ProptestConfig::default()
    };
    proptest!(config, |(at in any::<Index>(), keys in keys, is_read_only in prop::bool::weighted(0.1))| {
        let situation = at.get(&situations);
        let mut app = after_keys(situation.app().read_only(is_read_only), &keys);
        for hint in footer(&mut app, 160) {
            let same = after_keys(situation.app().read_only(is_read_only), &keys);
            prop_assert_eq!(refusal(same, &hint), None, "{}: {}", situation.name, hint);
        }
    });
}

#[test]
fn a_paused_screen_offers_no_fix() {
    for (keys, is_offered) in [("6j", true), ("6jP", false)] {
        let hints = footer(&mut after_keys(scene("an UNCLEAN node with fencing disabled"), keys), 160);
        assert_eq!(hints.iter().any(|hint| hint == "E fix"), is_offered, "{hints:?}");
    }
}

#[test]
fn the_likeliest_key_comes_first_at_each_width() {
    for (situation, pane, name, first) in [
        ("two nodes with DRBD 9, healthy", Pane::Nodes, "ha-node-1", "f fail over ha-node-1"),
        ("two nodes with DRBD 9, healthy", Pane::Resources, "web", "f fail over web"),
        ("standby, and standby after", Pane::Nodes, "ha-node-3", "s online ha-node-3"),
        ("a node in maintenance", Pane::Nodes, "ha-node-1", "m end maintenance ha-node-1"),
        ("a lost node is UNCLEAN", Pane::Nodes, "ha-node-1", "F fence ha-node-1"),
        ("Pacemaker stopped on all nodes", Pane::Nodes, "ha-node-1", "O start"),
        ("a stopped group", Pane::Resources, "web", "w why"),
        ("a disabled group", Pane::Resources, "web", "t start web"),
        ("a resource that was recovered", Pane::Resources, "web", "c cleanup web"),
        ("Pacemaker is all green while both ends", Pane::Resources, "web", "D end split brain"),
    ] {
        let mut app = after_keys(demo(situation), &pane.number().to_string());
        for _ in app.rows(pane) {
            if app.target().as_deref() != Some(name) {
                press(&mut app, &[Key::Down]);
            }
        }
        for columns in [60, 80, 120] {
            let hints = footer(&mut app, columns);
            // On a narrow screen, the name makes room for the main keys.
            let without_name = first.strip_suffix(name).filter(|_| columns < 120).map(str::trim_end);
            let is_first = hints[0] == first || Some(hints[0].as_str()) == without_name;
            assert!(is_first && hints.last().unwrap() == "q quit", "{situation}: {hints:?}");
        }
    }
}

#[test]
fn nothing_moves_to_or_from_what_is_off() {
    for (situation, keys) in [("a node that left cleanly", "jj"), ("a stopped group", "2")] {
        let hints = footer(&mut after_keys(scene(situation), keys), 200);
        assert!(!hints.iter().any(|hint| hint.starts_with(['s', 'f', 'p'])), "{hints:?}");
    }
}

#[test]
fn fail_over_promote_and_fence_are_offered_wherever_they_are_not_refused() {
    const MAIN_KEYS: [&str; 3] = ["f fail over", "p promote", "F fence"];
    let (mut offered, mut wrong) = (0, Vec::new());
    for (_, name) in crate::support::scenes::SCENES {
        for keys in ["1", "1j", "2", "2jjj", "2G", "3", "4", "5", "6", "2\r", "S"] {
            let at_place = || {
                let mut app = demo(name);
                let keys: Vec<Key> =
                    keys.chars().map(|key| if key == '\r' { Key::Enter } else { Key::Char(key) }).collect();
                press(&mut app, &keys);
                app
            };
            let mut app = at_place();
            let hints = footer(&mut app, 80);
            let has_split_brain = app.cluster().state().replicas.iter().any(|replica| replica.split().is_some());
            for main in MAIN_KEYS.into_iter().filter(|main| !has_split_brain || main.starts_with('F')) {
                // For a node that is off, the key of the fencing powers it on.
                let is_offered = hints
                    .iter()
                    .any(|hint| hint.starts_with(main) || (main == "F fence" && hint.starts_with("F power on")));
                // Other tests demand that a survivor's fencing is not offered, nor a failover from what is off.
                let state = app.cluster().state();
                let has_lost_node = state.nodes.iter().any(|row| app.is_lost(&row.name));
                let is_withheld = match (main, app.selected()) {
                    ("F fence", Some(Subject::Node(_) | Subject::Resource(_))) => has_lost_node,
                    ("f fail over", Some(Subject::Node(node))) => {
                        app.is_lost(&node) || state.node(&node).is_some_and(|row| row.state != NodeState::Online)
                    }
                    _ => false,
                };
                if is_offered != refusal(at_place(), main).is_none() && (is_offered || !is_withheld) {
                    wrong.push(format!("{name}, {keys:?}, {main}: {hints:?}"));
                }
                offered += usize::from(is_offered);
            }
        }
    }
    assert!(wrong.is_empty() && offered > 50, "{offered}\n{}", wrong.join("\n"));
}
