//! Golden screens of situations, and rules for all screens.

mod footer;
mod goldens;
mod legibility;
mod quiet;

use std::sync::Arc;

use crate::support::paint::{painted, screen_text};
use crate::support::scenes::{SCENES, demo, denied, many, press, scene};
use crate::support::situations::{all, named};
use crate::support::{hostile, paint, situations};
use hatui_app::app::event::Hit;
use hatui_app::app::screen::MIN_SIZE;
use hatui_app::app::{App, Pane, Subject};
use hatui_app::text::Key;
use hatui_model::model::reports::observation::Observed;
use hatui_model::model::{Item, Latency, NodeId, PacemakerStatus, Primitive, Text};
use hatui_ui::ui::{self, Appearance, Symbols, Theme};
use ratatui::buffer::{Buffer, Cell};
use ratatui::style::{Color, Modifier};
use unicode_width::UnicodeWidthStr;

const SIZES: [(u16, u16); 3] = [(80, 24), (120, 30), (200, 60)];

const fn appearance(theme: Theme, symbols: Symbols) -> Appearance {
    Appearance { theme, symbols, clock: 0 }
}

const DARK: Appearance = Appearance { theme: Theme::Dark, symbols: Symbols::Unicode, clock: 0 };

/// The apps for the rules below.
fn many_screens() -> Vec<App> {
    let mut apps: Vec<App> = all().iter().map(situations::Situation::app).collect();
    apps.push(many(300));
    apps
}

#[test]
fn every_size_can_be_drawn() {
    let mut apps: Vec<App> = SCENES.iter().map(|(_, start)| demo(start)).collect();
    apps.push(many(50));
    for app in &mut apps {
        for columns in (1..=250).step_by(23).chain([59, 60, 99, 100, 250]) {
            for rows in (1..=80).step_by(13).chain([15, 16, 80]) {
                painted(app, DARK, columns, rows);
            }
        }
    }
}

/// Whether the screen has a box of heavy lines with both sides and all corners.
fn has_whole_box(buffer: &Buffer) -> bool {
    let symbol = |x, y| buffer.cell((x, y)).map_or("", Cell::symbol);
    buffer.area.positions().filter(|corner| symbol(corner.x, corner.y) == "┏").any(|corner| {
        let Some(right) = (corner.x..buffer.area.width).find(|x| symbol(*x, corner.y) == "┓") else { return false };
        let mut sides = (corner.y + 1..buffer.area.height).map(|y| [symbol(corner.x, y), symbol(right, y)]);
        sides.find(|ends| *ends != ["┃", "┃"]) == Some(["┗", "┛"])
    })
}

#[test]
fn every_overlay_fits_every_size() {
    for keys in [":x", "/web", "!", "v", "e", "@", "?", "y"] {
        let mut app = demo("a lost node is UNCLEAN");
        let mut plain = demo("a lost node is UNCLEAN");
        press(&mut app, &keys.chars().map(Key::Char).collect::<Vec<_>>());

        for (columns, rows) in [(1, 1), (12, 3), (60, 16), (80, 24), (131, 17), (250, 80)] {
            let buffer = painted(&mut app, DARK, columns, rows);
            let overview = painted(&mut plain, DARK, columns, rows);
            let context = format!("{keys} at {columns} x {rows}:\n{}", screen_text(&buffer));
            assert_eq!(paint::row(&buffer, 0), paint::row(&overview, 0), "the header is covered: {context}");
            if columns < MIN_SIZE.0 || app.screen().overlays.is_empty() {
                continue;
            }

            assert!(paint::row(&buffer, rows - 1).contains("Esc"), "no way back: {context}");
            // The filter is a line in place of the footer.
            assert!(keys == "/web" || has_whole_box(&buffer), "the box is cut: {context}");
        }
    }
}

#[test]
fn panes_do_not_overlap() {
    for app in &mut many_screens() {
        for (columns, rows) in [(60, 16), (80, 24), (100, 20), (120, 30), (200, 60)] {
            let buffer = painted(app, DARK, columns, rows);
            let regions = ui::layout((columns, rows), app);
            for (at, pane) in regions.panes.iter().enumerate() {
                assert_eq!(pane.area.intersection(regions.body), pane.area);
                for other in regions.panes.iter().skip(at + 1) {
                    assert!(!pane.area.intersects(other.area), "{:?} {:?}", pane.pane, other.pane);
                }
                for y in pane.area.top() + 1..pane.area.bottom() - 1 {
                    if pane.boxed {
                        let edges = [pane.area.left(), pane.area.right() - 1];
                        let edges = edges.map(|x| buffer.cell((x, y)).expect("a cell").symbol().to_owned());
                        assert!(edges.iter().all(|edge| edge == "│" || edge == "┃"), "{:?} {y}: {edges:?}", pane.pane);
                    }
                }
            }
            if let Some(details) = regions.aside {
                assert_eq!(details.area.intersection(regions.body), details.area);
                assert!(!regions.panes.iter().any(|pane| pane.area.intersects(details.area)));
            }
            assert!(regions.panes.iter().any(|pane| pane.pane == app.screen().focus));
            let (shown, hidden) = (regions.panes.len(), regions.hidden.len());
            assert_eq!(shown + hidden, Pane::ALL.len());
        }
    }
}

#[test]
fn the_mouse_hits_what_is_drawn() {
    for app in &mut many_screens() {
        for (columns, rows) in [(80, 24), (120, 30)] {
            painted(app, DARK, columns, rows);
            let regions = ui::layout((columns, rows), app);
            let hits = ui::hits::HitMap::of(app, &DARK);
            for pane in &regions.panes {
                for (row, _, place) in pane.visible_rows(app) {
                    for y in place.top()..place.bottom() {
                        let hit = hits.at(place.x + 1, y);
                        assert_eq!(hit, Hit::Pane(pane.pane, Some(row)));
                    }
                }
                assert_eq!(hits.at(pane.area.x, pane.area.y), Hit::Pane(pane.pane, None));
            }
            if let (Some(strip), Some(first)) = (regions.strip, regions.hidden.first()) {
                assert_eq!(hits.at(strip.x + 1, strip.y), Hit::Pane(*first, None));
            }
        }
    }
}

#[test]
fn the_keys_of_the_footer_can_be_clicked() {
    let mut app = demo("three nodes");
    let buffer = painted(&mut app, DARK, 120, 30);
    let footer = paint::row(&buffer, 29);
    for (word, command) in
        [("q quit", hatui_app::app::command::Command::Quit), ("? help", hatui_app::app::command::Command::Help)]
    {
        let at = footer.find(word).expect("the word is there");
        assert_eq!(ui::hits::hit(&app, &DARK, u16::try_from(at).expect("small"), 29), Hit::Footer(command));
    }
}

#[test]
fn symbols_are_one_column_wide_or_ascii() {
    for app in &mut many_screens() {
        for cell in painted(app, DARK, 120, 30).content() {
            assert_eq!(cell.symbol().width(), 1, "{:?}", cell.symbol());
        }
        for cell in painted(app, appearance(Theme::NoColor, Symbols::Ascii), 80, 24).content() {
            assert!(cell.symbol().is_ascii(), "{:?}", cell.symbol());
        }
    }
}

#[test]
fn the_theme_without_colours_has_none() {
    for app in &mut many_screens() {
        for cell in painted(app, appearance(Theme::NoColor, Symbols::Unicode), 80, 24).content() {
            assert_eq!((cell.fg, cell.bg), (Color::Reset, Color::Reset));
        }
    }
}

#[test]
fn no_control_characters_are_drawn() {
    let mut app = hostile::cluster().app();
    for keys in ["", "/\u{202e}x", "1", "2z", "5"] {
        press(&mut app, &keys.chars().map(Key::Char).collect::<Vec<_>>());
        press(&mut app, &[Key::Enter]);
        for (columns, rows) in SIZES {
            for cell in painted(&mut app, DARK, columns, rows).content() {
                assert_eq!(Text::new(cell.symbol()), cell.symbol());
            }
        }
    }
}

#[test]
fn every_demo_screen_shows_demo_marker() {
    for keys in ["", ":", "/web", "!", "v", "?", "P", "z"] {
        let mut app = demo("a lost node is UNCLEAN");
        press(&mut app, &keys.chars().map(Key::Char).collect::<Vec<_>>());
        for (columns, rows) in [(11, 1), (30, 5), (60, 16), (80, 24), (200, 60)] {
            // On a very narrow screen, PAUSED needs all columns.
            if keys == "P" && columns < 30 {
                continue;
            }
            let buffer = painted(&mut app, DARK, columns, rows);
            assert!(paint::row(&buffer, 0).contains("DEMO"), "{keys:?} {columns}x{rows}: {}", screen_text(&buffer));
        }
    }
}

#[test]
fn stale_data_is_not_shown_as_live() {
    let mut app = named("all nodes fall silent").app();
    let good = painted(&mut scene("three nodes"), DARK, 120, 30);
    assert!(screen_text(&good).contains('●'));
    let text = screen_text(&painted(&mut app, DARK, 120, 30));
    assert!(!text.contains('●'), "{text}");
    for expected in ["OLD", "was online", "was Started"] {
        assert!(text.contains(expected), "{expected} is missing:\n{text}");
    }
}

#[test]
fn a_cluster_is_not_degraded_by_a_lost_connection_of_hatui() {
    let text = screen_text(&painted(&mut scene("a node that the cluster holds for well"), DARK, 120, 30));
    assert!(text.contains("PARTLY MONITORED") && !text.contains("DEGRADED"), "{text}");
}

#[test]
fn frame_of_the_replication_shows_since_when_copies_differ() {
    for (columns, rows) in [(80, 24), (120, 30)] {
        let text = screen_text(&painted(&mut scene("a resync with the time"), DARK, columns, rows));
        let mut lines = text.lines();
        assert!(lines.next().is_some_and(|line| line.contains("DEGRADED") && line.contains("resync 62.5 %")), "{text}");
        assert!(lines.any(|line| line.contains("3 Replication") && line.contains("store: ha-node-2 behind")), "{text}");
    }
    assert!(!screen_text(&painted(&mut scene("two nodes with DRBD 9, healthy"), DARK, 120, 30)).contains(" behind"));
}

#[test]
fn missing_rights_are_shown_with_a_fix() {
    let text = screen_text(&painted(&mut denied(), DARK, 80, 24));
    for expected in ["Pacemaker (cibadmin, crm_mon)", "fix: to use sudo, press I"] {
        assert!(text.contains(expected), "{expected} is missing:\n{text}");
    }
    assert!(!text.contains("Signon"), "a tool is quoted:\n{text}");
}

#[test]
fn a_disconnected_link_shows_no_latency() {
    let mut situation = named("a lost node is UNCLEAN");
    let latency = Latency { average_us: Some(210), max_us: Some(400), samples: Some(100), down_count: Some(1) };
    let measured = [1, 3].map(|node| ((NodeId(node), 0), latency));
    situation.observe("ha-node-2", [Observed::Latency(measured.into())]);
    let mut app = situation.app();
    press(&mut app, &[Key::Char('4'), Key::Char('z')]);
    let text = screen_text(&painted(&mut app, DARK, 80, 24));
    let link_row =
        |state: &str| text.lines().find(|row| row.contains("link 0") && row.contains(state)).map(str::to_owned);
    assert!(link_row(" connected").is_some_and(|row| row.contains("0.21 ms")), "{text}");
    assert!(link_row("disconnected").is_some_and(|row| !row.contains(" ms")), "{text}");
}

#[test]
fn resources_on_a_lost_node_are_not_shown_as_running() {
    let mut app = scene("a lost node is UNCLEAN");
    let buffer = painted(&mut app, DARK, 120, 30);
    for y in 0..30 {
        let row: String = paint::row(&buffer, y).chars().take(60).collect();
        if row.contains("  ha-node-1 ") && (row.contains("Started") || row.contains("Promoted")) {
            assert!(row.contains(['?', '▾']) && row.contains("was ") && row.contains("UNCLEAN"), "{row}");
        }
    }
}

#[test]
fn a_hidden_pane_is_shown_when_focused() {
    let mut app = scene("a lost node is UNCLEAN");
    painted(&mut app, DARK, 80, 24);
    let hidden = ui::layout((80, 24), &app).hidden;
    assert!(!hidden.is_empty());
    for pane in hidden {
        press(&mut app, &[Key::Char(pane.number())]);
        let regions = ui::layout((80, 24), &app);
        assert!(
            regions.panes.iter().any(|shown| shown.pane == pane && (shown.shown.1 > 0 || shown.rows.is_empty())),
            "{pane:?}"
        );
    }
}

#[test]
fn spare_rows_show_details_of_the_selection() {
    let mut app = scene("two nodes with DRBD 9, healthy");
    for (name, key) in [("service web", '1'), ("service web", '2'), ("replication store", '3')] {
        press(&mut app, &[Key::Char(key)]);
        let text = screen_text(&painted(&mut app, DARK, 200, 60));
        assert!(text.contains(&format!("╭ {name} ─")), "{name}:\n{text}");
    }
    assert!(ui::layout((80, 24), &app).aside.is_none());
    let mut app = many(1000);
    painted(&mut app, DARK, 200, 60);
    assert!(ui::layout((200, 60), &app).aside.is_none(), "rows of a pane are hidden for it");
}

#[test]
fn the_selected_one_of_a_thousand_resources_is_visible() {
    let mut app = many(1000);
    press(&mut app, &[Key::Char('2')]);
    for keys in [vec![], vec![Key::Char('G')], vec![Key::PageUp], vec![Key::Char('g'), Key::PageDown, Key::PageDown]] {
        press(&mut app, &keys);
        let buffer = painted(&mut app, DARK, 80, 24);
        let Some(Subject::Resource(path)) = app.selected() else { panic!("no resource is selected") };
        let row = screen_text(&buffer).lines().find(|row| row.starts_with('▸')).map(str::to_owned);
        assert!(row.as_ref().is_some_and(|row| row.contains(path.id.as_str())), "{path:?}: {row:?}");
    }
}

#[test]
fn services_come_before_fence_devices_and_node_measurements() {
    let mut situation = named("three nodes");
    let status = situation.cluster.state().status.as_deref().expect("a status").clone();
    let kinds = [("ping", "ocf:pacemaker:ping"), ("fence", "stonith:fence_virsh"), ("web", "systemd:nginx")];
    let resources = kinds.map(|(id, agent)| Item::Primitive(Primitive::named(id, agent))).into();
    let status = Arc::new(PacemakerStatus { resources, ..status });
    for node in ["ha-node-1", "ha-node-2", "ha-node-3"] {
        situation.observe(node, [Observed::Pacemaker(Arc::clone(&status))]);
    }
    let rows = situation.app().rows(Pane::Resources);
    let ids = rows.iter().filter_map(|row| match &row.subject {
        Subject::Resource(path) => Some(path.id.as_str()),
        _ => None,
    });
    assert_eq!(ids.collect::<Vec<_>>(), ["web", "fence", "ping"]);
}

#[test]
fn the_focus_is_visible_without_colours() {
    let mut app = scene("three nodes");
    let plain = appearance(Theme::NoColor, Symbols::Ascii);
    let first = painted(&mut app, plain, 120, 30);
    press(&mut app, &[Key::Tab]);
    let second = painted(&mut app, plain, 120, 30);
    assert_ne!(screen_text(&first), screen_text(&second));
    let reversed = |buffer: &ratatui::buffer::Buffer| {
        buffer.content().iter().any(|cell| cell.modifier.contains(Modifier::REVERSED))
    };
    assert!(reversed(&second), "the selected row is not reversed");
}

#[test]
fn a_terminal_that_is_too_small_shows_the_needed_size() {
    let mut app = demo("three nodes");
    let text = screen_text(&painted(&mut app, DARK, MIN_SIZE.0 - 1, MIN_SIZE.1));
    assert!(text.contains("needs 60 x 16") && text.contains("has 59 x 16"), "{text}");
    assert_eq!(ui::hits::hit(&app, &DARK, 3, 3), Hit::Nothing);
}
