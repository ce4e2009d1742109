//! What is at the mouse pointer: the regions that were recorded while a frame was drawn.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};

use super::{Appearance, Scene};
use crate::app::App;
use crate::app::event::{Hit, LineHit};
use crate::text::{Key, Line, Tone, columns};

/// The regions of one frame. A later one covers the earlier ones, as on the screen.
#[derive(Debug, Default)]
pub struct HitMap(Vec<(Rect, Hit)>);

impl HitMap {
    /// That of the next frame of an app.
    pub fn of(app: &App, appearance: &Appearance) -> Self {
        let (columns, rows) = app.screen().size;
        let scene = Scene::new(app, *appearance);
        super::paint(&mut Buffer::empty(Rect::new(0, 0, columns, rows)), &scene);
        scene.into_hits()
    }

    /// What is at a column and row of the terminal, counted from 0.
    pub fn at(&self, column: u16, row: u16) -> Hit {
        let place = Position::new(column, row);
        self.0.iter().rfind(|(area, _)| area.contains(place)).map_or(Hit::Nothing, |(_, hit)| *hit)
    }

    pub(super) fn add(&mut self, area: Rect, hit: Hit) {
        self.0.push((area, hit));
    }

    /// Adds parts of the lines that are drawn in `area`.
    pub(super) fn add_in_lines(&mut self, area: Rect, hits: &[LineHit]) {
        for LineHit { line, columns, hit } in hits {
            let Some(row) = area.rows().nth(*line) else { continue };
            let [from, to] = [columns.start, columns.end].map(|column| column.min(row.width.into()) as u16);
            self.add(Rect { x: row.x + from, width: to.saturating_sub(from), ..row }, *hit);
        }
    }

    /// Adds the keys that these lines name.
    pub(super) fn add_keys<'a>(&mut self, area: Rect, lines: impl IntoIterator<Item = &'a Line>) {
        for (row, line) in area.rows().zip(lines) {
            self.add_in_lines(row, &keys_in(line));
        }
    }
}

/// Each key of a line. What follows up to the next key, its label or its button, belongs to it.
fn keys_in(line: &Line) -> Vec<LineHit> {
    let mut keys: Vec<LineHit> = Vec::new();
    let mut column = 0;
    for (tone, text) in &line.0 {
        // The digits of a list are written as a range.
        let is_key = |word: &str| word == "1-9" || Key::of_label(word).is_some();
        if *tone == Tone::Key && text.split_whitespace().all(is_key) {
            let mut start = column;
            for word in text.split(' ') {
                let end = start + columns(word);
                keys.extend(Key::of_label(word).map(|key| LineHit {
                    line: 0,
                    columns: start..end,
                    hit: Hit::Key(key),
                }));
                start = end + 1;
            }
        } else if let Some(last) = keys.last_mut()
            && !text.trim().is_empty()
        {
            last.columns.end = column + columns(text.trim_end());
        }
        column += columns(text);
    }
    keys
}

/// What the next frame of an app has at a column and row of the terminal.
pub fn hit(app: &App, appearance: &Appearance, column: u16, row: u16) -> Hit {
    HitMap::of(app, appearance).at(column, row)
}
