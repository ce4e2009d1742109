//! The released view of the screen and of the mouse, over pages and keys that it cannot name.

use crossterm::event::{Event as Raw, KeyModifiers, MouseButton, MouseEvent, MouseEventKind};
use hatui::app::{App, ClusterKind, Command, Event, Hit, Key, Mouse, Overlay, Pane};
use hatui::runtime::input;
use hatui::ui::Appearance;
use hatui::wire::Stamp;

fn app_after(keys: &str) -> App {
    let mut app = App::new(ClusterKind::Real, None, &[], Stamp::from_secs(1));
    app.update(Event::Resize { columns: 120, rows: 35 }, app.now());
    for key in keys.chars() {
        app.update(Event::Key(Key::Char(key)), app.now());
    }
    app
}

#[test]
fn configuration_hides_itself_and_the_pages_below_it() {
    let mut app = app_after("e");
    let events = [Overlay::Events { scroll: 0 }];
    assert_eq!(app.screen().overlays, events);

    for (key, overlays) in [('o', &[][..]), ('?', &[Overlay::Help { scroll: 0 }]), ('q', &[]), ('q', &events)] {
        app.update(Event::Key(Key::Char(key)), app.now());
        assert_eq!(app.screen().overlays, overlays, "after {key}");
    }
}

#[test]
fn click_on_a_newer_command_of_the_footer_is_its_key() {
    let app = app_after("");
    let clicks = (0..120).filter_map(|column| {
        let kind = MouseEventKind::Down(MouseButton::Left);
        let click = MouseEvent { kind, column, row: 34, modifiers: KeyModifiers::NONE };
        input::event(&Raw::Mouse(click), &app, &Appearance::default())
    });
    let events: Vec<Event> = clicks.collect();

    assert!(events.contains(&Event::Key(Key::Char('M'))), "{events:?}");
    assert!(events.contains(&Event::Mouse(Mouse::Click(Hit::Footer(Command::Help)))), "{events:?}");
    assert_eq!(Command::of_key(Key::Char('o')), None);
}

#[test]
fn pane_stands_for_a_panel_of_the_history() {
    let mut app = app_after("H");
    app.update(Event::Mouse(Mouse::Click(Hit::Pane(Pane::Events, None))), app.now());
    assert_eq!(app.screen().overlays.last(), Some(&Overlay::Incident { scroll: 0 }));
}
