//! Narrow screens keep the meaning of texts, and what is normal is quiet.

use hatui_app::text::Key;

use super::DARK;
use crate::support::paint::{painted, row, screen_text};
use crate::support::scenes::{SCENES, demo, press};

#[test]
fn the_headline_of_a_split_brain_keeps_its_warning() {
    let mut app = demo("Pacemaker is all green while both ends");
    for columns in (60..=120).step_by(5) {
        let headline = row(&painted(&mut app, DARK, columns, 16), 0);
        assert!(headline.contains("do not fail over"), "{headline}");
    }
}

#[test]
fn the_overview_cuts_no_word() {
    for (_, situation) in SCENES {
        for (columns, rows) in [(80, 24), (120, 35)] {
            let screen = screen_text(&painted(&mut demo(situation), DARK, columns, rows));
            assert!(!screen.replace(" …", "").contains('…'), "{screen}");
        }
    }
}

#[test]
fn a_healthy_node_shows_no_age_and_no_health() {
    let mut app = demo("two nodes with DRBD 9, healthy");
    for key in [Key::Char('1'), Key::Enter] {
        press(&mut app, &[key]);
        let screen = screen_text(&painted(&mut app, DARK, 120, 50));
        assert!(!screen.contains("last update") && !screen.contains("green"), "{screen}");
        assert_eq!(screen.contains("live"), key == Key::Enter, "{screen}");
    }
}
