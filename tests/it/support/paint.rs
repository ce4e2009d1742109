//! A screen as text and as a map of styles, so that golden files show changes of colours too.

use std::collections::BTreeMap;

use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_base::wire::Stamp;
use hatui_ui::ui::{self, Appearance};
use ratatui::Terminal;
use ratatui::backend::TestBackend;
use ratatui::buffer::Buffer;
use ratatui::style::{Color, Modifier, Style};

/// Draws an app in a given size; the app gets the size as an event, as from a terminal.
pub(crate) fn painted(app: &mut App, appearance: Appearance, columns: u16, rows: u16) -> Buffer {
    let now: Stamp = app.session.now();
    app.handle(Event::Resize { columns, rows }, now);
    let mut terminal = Terminal::new(TestBackend::new(columns, rows)).expect("a terminal in memory");
    // `Terminal::draw` would also compare each cell with an empty screen, and copy it.
    ui::draw(&mut terminal.get_frame(), app, &appearance);
    app.frame_drawn();
    std::mem::take(terminal.current_buffer_mut())
}

/// The text of a row.
pub(crate) fn row(buffer: &Buffer, y: u16) -> String {
    (0..buffer.area.width).filter_map(|x| buffer.cell((x, y))).map(ratatui::buffer::Cell::symbol).collect()
}

/// The text of all rows, without trailing spaces.
pub(crate) fn screen_text(buffer: &Buffer) -> String {
    (0..buffer.area.height).map(|y| row(buffer, y).trim_end().to_owned() + "\n").collect()
}

fn colour(colour: Option<Color>) -> Option<String> {
    colour.filter(|colour| *colour != Color::Reset).map(|colour| colour.to_string())
}

fn style_label(style: Style) -> String {
    let mut parts = Vec::new();
    parts.extend(colour(style.fg).map(|fg| format!("colour {fg}")));
    parts.extend(colour(style.bg).map(|bg| format!("on {bg}")));
    let modifiers = [
        (Modifier::BOLD, "bold"),
        (Modifier::DIM, "dim"),
        (Modifier::UNDERLINED, "underlined"),
        (Modifier::REVERSED, "reversed"),
    ];
    parts.extend(
        modifiers.iter().filter(|(on, _)| style.add_modifier.contains(*on)).map(|(_, word)| (*word).to_owned()),
    );
    parts.join(" ")
}

/// The text, the styles as one letter for each cell, and the legend of the letters.
pub(crate) fn golden(buffer: &Buffer) -> String {
    let mut legend: BTreeMap<String, char> = BTreeMap::new();
    let mut letters = ('a'..='z').chain('A'..='Z');
    let mut map = String::new();
    for y in 0..buffer.area.height {
        let mut line = String::new();
        for x in 0..buffer.area.width {
            let Some(cell) = buffer.cell((x, y)) else { continue };
            let style = style_label(cell.style());
            if style.is_empty() {
                line.push('.');
                continue;
            }
            let letter = *legend.entry(style).or_insert_with(|| letters.next().expect("fewer styles than letters"));
            line.push(letter);
        }
        map += line.trim_end_matches('.');
        map.push('\n');
    }
    let mut meanings: Vec<_> = legend.into_iter().map(|(style, letter)| format!("{letter} {style}")).collect();
    meanings.sort();
    format!("{}---\n{map}---\n. plain\n{}\n", screen_text(buffer), meanings.join("\n"))
}

/// The column and the row at which a screen has a text first.
pub(crate) fn place_of(screen: &str, text: &str) -> (u16, u16) {
    let found = screen.lines().enumerate().find_map(|(y, row)| Some((row[..row.find(text)?].chars().count(), y)));
    let (x, y) = found.unwrap_or_else(|| panic!("no {text}:\n{screen}"));
    (x.try_into().unwrap(), y.try_into().unwrap())
}
