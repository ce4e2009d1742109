//! Golden screens, text and styles: every pane and overlay, in each size and theme.

use hatui_app::app::{App, Pane, Subject};
use hatui_app::session::ClusterEvent;
use hatui_app::text::Key;
use hatui_model::model::Text;
use hatui_ui::ui::{Appearance, Symbols, Theme};

use super::{DARK, SIZES, appearance};
use crate::support::golden::assert_golden;
use crate::support::paint::{golden, painted};
use crate::support::scenes::{SCENES, demo, denied, many, press, scene, with_command_log};

macro_rules! golden {
    ($name:expr, $app:expr, $appearance:expr, $size:expr) => {
        let (columns, rows) = $size;
        let painted = golden(&painted(&mut $app, $appearance, columns, rows));
        assert_golden("screens", format!("{}-{columns}x{rows}", $name), painted);
    };
}

const LOST: &str = "a lost node is UNCLEAN";
const SPLIT: &str = "a split that both";
const RESYNC: &str = "a resync with the time";
const STANDALONE: &str = "Pacemaker is all green while both ends";
const FAILED: &str = "left over, unmanaged, in maintenance";

/// The themes besides the dark one.
const MODES: [(&str, Appearance); 4] = [
    ("nocolor", appearance(Theme::NoColor, Symbols::Unicode)),
    ("light", appearance(Theme::Light, Symbols::Unicode)),
    ("sixteen", appearance(Theme::Sixteen, Symbols::Unicode)),
    ("ascii", appearance(Theme::NoColor, Symbols::Ascii)),
];

/// Each pane zoomed, in a situation where it has data.
const ZOOMED: [(&str, &str, Pane); 7] = [
    ("lost-zoom-nodes", LOST, Pane::Nodes),
    ("failed-zoom-resources", FAILED, Pane::Resources),
    ("resync-zoom-replication", RESYNC, Pane::Replication),
    ("split-zoom-quorum-links", SPLIT, Pane::Quorum),
    ("lost-zoom-quorum-links", LOST, Pane::Quorum),
    ("lost-zoom-events", LOST, Pane::Events),
    ("split-zoom-findings", SPLIT, Pane::Findings),
];

/// The overlays, with the keys that open them.
const OVERLAYS: [(&str, &str, &str); 11] = [
    ("help", LOST, "?"),
    ("palette", LOST, ":fen"),
    ("palette-empty", LOST, ":"),
    ("filter", LOST, "/web"),
    ("filtered", LOST, "/web\n"),
    ("faults", LOST, "!"),
    ("per-node", LOST, "v"),
    ("events", LOST, "e"),
    ("paused", LOST, "P"),
    ("raw", LOST, "y"),
    ("commands", LOST, "@"),
];

/// Whether a row is the wanted one.
type RowPredicate = fn(&Subject) -> bool;

/// Details of each kind of subject, opened by keys: the pane, down to the row, Enter.
const DETAILS: [(&str, &str, Pane, RowPredicate); 15] = [
    ("lost-node", LOST, Pane::Nodes, |_| true),
    ("silent-node", "a node that the cluster holds for well", Pane::Nodes, is_third),
    (
        "failed-resource",
        FAILED,
        Pane::Resources,
        |it| matches!(it, Subject::Resource(path) if path.id.as_str() == "web-fs"),
    ),
    (
        "lost-resource",
        LOST,
        Pane::Resources,
        |it| matches!(it, Subject::Resource(path) if path.id.as_str() == "web-fs"),
    ),
    ("failed-group", FAILED, Pane::Resources, |it| matches!(it, Subject::Resource(path) if path.id.as_str() == "web")),
    (
        "resync-clone",
        RESYNC,
        Pane::Resources,
        |it| matches!(it, Subject::Resource(path) if path.id.as_str() == "store-clone"),
    ),
    ("resync-replica", RESYNC, Pane::Replication, |it| matches!(it, Subject::Replica(_))),
    ("resync-copy", RESYNC, Pane::Replication, |it| matches!(it, Subject::Copy(..))),
    ("resync-sync", RESYNC, Pane::Replication, |it| matches!(it, Subject::Sync(..))),
    ("standalone-tie", STANDALONE, Pane::Replication, |it| matches!(it, Subject::Tie(..))),
    ("lost-quorum", LOST, Pane::Quorum, |it| matches!(it, Subject::Quorum)),
    ("split-partition", SPLIT, Pane::Quorum, |it| matches!(it, Subject::Partition(_))),
    ("lost-link", LOST, Pane::Quorum, |it| matches!(it, Subject::Link(..))),
    ("lost-event", LOST, Pane::Events, |_| true),
    ("lost-finding", LOST, Pane::Findings, |_| true),
];

fn is_third(subject: &Subject) -> bool {
    matches!(subject, Subject::Node(name) if name.as_str() == "ha-node-3")
}

/// Types keys; `\n` is Enter.
fn type_keys(app: &mut App, keys: &str) {
    let keys: Vec<Key> = keys.chars().map(|c| if c == '\n' { Key::Enter } else { Key::Char(c) }).collect();
    press(app, &keys);
}

/// The details of the first wanted row of a pane.
fn details(start: &str, pane: Pane, wanted: RowPredicate) -> App {
    let mut app = scene(start);
    press(&mut app, &[Key::Char(pane.number())]);
    for _ in 0..app.rows(pane).len() {
        if app.selected().is_some_and(|subject| wanted(&subject)) {
            press(&mut app, &[Key::Enter]);
            assert_eq!(app.screen().overlays.len(), 1);
            return app;
        }
        press(&mut app, &[Key::Down]);
    }
    panic!("{start}: no such row in {}", pane.title());
}

#[test]
fn overviews_match_goldens() {
    for (name, start) in SCENES {
        for size in SIZES {
            golden!(format!("{name}-overview"), scene(start), DARK, size);
        }
    }
    for size in SIZES {
        golden!("denied-overview", denied(), DARK, size);
    }
    golden!("many-overview", many(1000), DARK, (80, 24));
    golden!("lost-overview", scene(LOST), DARK, (60, 16));
    golden!("lost-too-small", scene(LOST), DARK, (50, 10));
}

#[test]
fn zoomed_panes_match_goldens() {
    for pane in Pane::ALL {
        assert!(ZOOMED.iter().any(|(_, _, zoomed)| *zoomed == pane), "{} is missing", pane.title());
    }
    for (name, start, pane) in ZOOMED {
        for size in SIZES {
            let mut app = scene(start);
            press(&mut app, &[Key::Char(pane.number()), Key::Char('z')]);
            golden!(name, app, DARK, size);
        }
    }
}

#[test]
fn overlays_match_goldens() {
    for (name, start, keys) in OVERLAYS {
        for size in SIZES {
            let mut app = demo(start);
            if ["raw", "commands"].contains(&name) {
                app = with_command_log(app);
            }
            type_keys(&mut app, keys);
            golden!(format!("over-{name}"), app, DARK, size);
        }
    }
    for size in SIZES {
        let mut app = demo(LOST);
        let failed = ClusterEvent::Failed(Text::new("the watcher of ha-node-1 could not be started: no such program"));
        app.handle(failed, app.session.now());
        golden!("over-failure", app, DARK, size);
    }
}

#[test]
fn details_match_goldens() {
    for (name, start, pane, wanted) in DETAILS {
        for size in SIZES {
            golden!(format!("details-{name}"), details(start, pane, wanted), DARK, size);
        }
    }
}

#[test]
fn themes_match_goldens() {
    for (mode, theme) in MODES {
        golden!(format!("lost-overview-{mode}"), scene(LOST), theme, (80, 24));
        golden!(format!("resync-overview-{mode}"), scene(RESYNC), theme, (80, 24));
        golden!(format!("blind-overview-{mode}"), scene("all nodes fall silent"), theme, (80, 24));
        golden!(format!("details-lost-node-{mode}"), details(LOST, Pane::Nodes, |_| true), theme, (80, 24));
        for (name, keys) in [("per-node", "v"), ("help", "?"), ("paused", "P"), ("palette", ":s")] {
            let mut app = demo(SPLIT);
            type_keys(&mut app, keys);
            golden!(format!("split-{name}-{mode}"), app, theme, (80, 24));
        }
    }
}
