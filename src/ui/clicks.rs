//! A click as the keys that do the same. It is read from the picture, so whatever is drawn as a key, a button or a row takes one.
//!
//! A click has no way of its own into the app. So it passes each guard that a key passes, and it can type no name.

use ratatui::buffer::{Buffer, Cell};
use ratatui::layout::{Position, Rect};
use ratatui::style::Color;

use super::hits::hit;
use super::{Appearance, Scene, Theme};
use crate::app::App;
use crate::app::event::Hit;
use crate::app::screen::Overlay;
use crate::text::{Key, Tone};
use crate::wizard::{Wizard, WizardPage};

/// No screen has more rows, so a click that needs more keys has lost its way.
const MOST_KEYS: usize = 200;
const MOST_CHOICES: usize = 8;

/// The columns after a frame in which a list has its cursor.
const CURSOR_COLUMNS: usize = 3;

const BORDERS: [char; 2] = ['│', '┃'];
const CURSORS: [char; 2] = ['▸', '▾'];
const MARKS: [char; 2] = ['●', '○'];

/// A frame in colours that tell keys from all else, whatever the theme of the user is.
#[derive(Debug)]
pub struct ScreenPicture {
    buffer: Buffer,
    text_cursor: Option<Position>,
    /// On a page that confirms, only a drawn key counts, so that no other click can end in its Enter.
    has_only_keys: bool,
}

/// A click, until all its keys are pressed.
#[derive(Debug)]
pub struct Click {
    goal: ClickGoal,
    keys_left: usize,
}

#[derive(Debug)]
enum ClickGoal {
    Press(Key),
    /// Presses `step` until the picture has this text, and then `last`.
    Show {
        text: String,
        step: Key,
        last: Option<Key>,
    },
    Select(RowWalk),
    Done,
}

/// The way of the cursor of a list to the clicked row. A list can scroll meanwhile, so rows are known by their labels.
#[derive(Debug)]
struct RowWalk {
    /// A place on the left edge of the list's frame.
    border: Position,
    step: Key,
    /// From the row of the cursor to the clicked one.
    labels: Vec<String>,
    at_end: Box<ClickGoal>,
}

impl ScreenPicture {
    /// That of the monitor, without what lies behind a dialog.
    pub fn of(app: &App, appearance: &Appearance) -> Self {
        let scene = Scene::new(app, Appearance { theme: Theme::Dark, ..*appearance });
        let (size, top) = (app.screen_state().size, app.screen_state().overlays.last());
        let mut picture = Self::painted(size, |buffer| super::paint(buffer, &scene));
        let Some(top) = top else { return picture };
        let regions = super::layout(size, app);
        let dialog = super::overlays::area(top, &regions, &scene);
        for place in regions.body.positions().filter(|place| !dialog.contains(*place)) {
            picture.buffer.cell_mut(place).map(Cell::reset);
        }
        let has_only_keys = matches!(top, Overlay::Action { .. } | Overlay::Rolling { .. } | Overlay::Drill { .. });
        Self { has_only_keys, ..picture }
    }

    /// That of the wizard.
    pub fn of_wizard(wizard: &Wizard) -> Self {
        let appearance = Appearance { theme: Theme::Dark, ..Appearance::default() };
        let picture = Self::painted(wizard.size(), |buffer| super::wizard::paint(buffer, wizard, appearance));
        Self { has_only_keys: wizard.page() >= WizardPage::Review, ..picture }
    }

    fn painted((columns, rows): (u16, u16), paint: impl FnOnce(&mut Buffer) -> Option<Position>) -> Self {
        let mut buffer = Buffer::empty(Rect::new(0, 0, columns, rows));
        let text_cursor = paint(&mut buffer);
        Self { buffer, text_cursor, has_only_keys: false }
    }

    /// One character for each column.
    fn row(&self, y: u16) -> Vec<char> {
        let cells = (0..self.buffer.area.width).filter_map(|x| self.buffer.cell((x, y)));
        cells.map(|cell| cell.symbol().chars().next().unwrap_or(' ')).collect()
    }

    fn has_text(&self, text: &str) -> bool {
        (0..self.buffer.area.height).any(|y| String::from_iter(self.row(y)).contains(text))
    }

    /// The key that is written at a place, or whose label is.
    fn key_at(&self, at: Position) -> Option<Key> {
        let (row, x) = (self.row(at.y), usize::from(at.x));
        let style = Theme::Dark.tone(Tone::Key);
        let is_key =
            |cell: &Cell| Some(cell.fg) == style.fg && cell.modifier == style.add_modifier && cell.bg == Color::Reset;
        let looks: Vec<bool> =
            (0..self.buffer.area.width).map(|x| self.buffer.cell((x, at.y)).is_some_and(is_key)).collect();
        let (mut start, mut found) = (0, None);
        for run in looks.chunk_by(|one, next| one == next) {
            let (from, to) = (start, start + run.len());
            start = to;
            let text = String::from_iter(&row[from..to]);
            // The digits of a list are written as a range.
            let keys: Option<Vec<Key>> =
                text.split_whitespace().filter(|word| *word != "1-9").map(Key::of_label).collect();
            let Some(keys) = keys.filter(|_| run[0] && from <= x) else { continue };
            found = if x < to {
                let words_before = String::from_iter(&row[from..=x]).split_whitespace().count();
                keys.get(words_before.saturating_sub(1)).or(keys.last()).copied()
            } else {
                let label = String::from_iter(&row[to..=x]);
                let label = label.strip_prefix("  ").unwrap_or(&label);
                // In a list, the whole row belongs to the key before it.
                let before = row[..from].iter().rfind(|sign| **sign != ' ' && !CURSORS.contains(sign));
                let is_list_row = !self.has_only_keys && before.is_some_and(|sign| BORDERS.contains(sign));
                keys.last().copied().filter(|_| (is_list_row || !label.contains("  ")) && !label.contains(BORDERS))
            };
        }
        found
    }

    /// `[ LABEL ]`. Tab chooses among several, and Enter takes the chosen one.
    fn button_at(&self, at: Position) -> Option<ClickGoal> {
        let (row, x) = (self.row(at.y), usize::from(at.x));
        let from = row.get(..=x)?.iter().rposition(|sign| *sign == '[')?;
        let to = from + row[from..].iter().position(|sign| *sign == ']')?;
        let button = String::from_iter(&row[from..=to]);
        let text = String::from_iter(&row);
        let has_buttons = text.contains("▸[ ") || text.contains(" ]   [ ");
        (x <= to && button.starts_with("[ ") && has_buttons).then(|| ClickGoal::Show {
            text: format!("▸{button}"),
            step: Key::Tab,
            last: Some(Key::Enter),
        })
    }

    /// What a row has to the right of a frame.
    fn inside(&self, border: Position, y: u16) -> Option<String> {
        let row = self.row(y);
        let (edge, rest) = row.get(usize::from(border.x)..)?.split_first()?;
        BORDERS.contains(edge).then(|| rest.iter().take_while(|sign| !BORDERS.contains(sign)).collect())
    }

    /// The row of the list's cursor within this frame.
    fn cursor_row(&self, border: Position) -> Option<u16> {
        let is_inside = |y: &u16| self.inside(border, *y).is_some();
        let above = (0..border.y).rev().take_while(is_inside);
        above.chain((border.y..self.buffer.area.height).take_while(is_inside)).find(|y| {
            let text = self.inside(border, *y).unwrap_or_default();
            text.chars().take(CURSOR_COLUMNS).any(|sign| CURSORS.contains(&sign)) && !text.contains("▸[")
        })
    }

    fn label(&self, border: Position, y: u16) -> String {
        let text = self.inside(border, y).unwrap_or_default();
        let text =
            text.trim_start_matches(|sign| CURSORS.contains(&sign) || MARKS.contains(&sign) || "◆ ".contains(sign));
        text.split("  ").next().unwrap_or_default().trim_end().to_owned()
    }

    fn row_at(&self, at: Position) -> Option<ClickGoal> {
        let left = self.row(at.y).get(..=usize::from(at.x))?.iter().rposition(|sign| BORDERS.contains(sign))?;
        let border = Position::new(u16::try_from(left).ok()?, at.y);
        let in_list = self.cursor_row(border);
        // The completions of a typed text have no cursor at first.
        let from = in_list.or(self.text_cursor.map(|cursor| cursor.y).filter(|y| *y < at.y))?;
        let is_completion = self.text_cursor.is_some_and(|cursor| in_list.is_none_or(|row| cursor.y < row));
        let text = self.inside(border, at.y).filter(|text| !text.trim().is_empty())?;
        let rows: Vec<u16> = if from <= at.y { (from..=at.y).collect() } else { (at.y..=from).rev().collect() };
        if text.trim_start().starts_with('▾') {
            return Some(ClickGoal::Press(Key::Esc));
        }
        let at_end = if let Some(choice) = choice_at(&text, usize::from(at.x - border.x)) {
            ClickGoal::Show { text: format!("● {choice}"), step: Key::Right, last: None }
        } else if text.trim_start_matches([' ', '▾']).contains(" ▾") {
            ClickGoal::Press(Key::Char(' '))
        } else if is_completion
            || text.trim_start_matches([' ', '▸']).starts_with(MARKS)
            || (from == at.y && self.text_cursor.is_none() && !text.contains(MARKS))
        {
            ClickGoal::Press(Key::Enter)
        } else {
            ClickGoal::Done
        };
        Some(ClickGoal::Select(RowWalk {
            border,
            step: if from <= at.y { Key::Down } else { Key::Up },
            labels: rows.into_iter().map(|y| self.label(border, y)).collect(),
            at_end: Box::new(at_end),
        }))
    }
}

/// The choice that ends or stands at a column of a row such as `Nodes  ● 2   ○ 3`.
fn choice_at(row: &str, column: usize) -> Option<String> {
    let signs: Vec<char> = row.chars().collect();
    let mark =
        signs.iter().take(column).rposition(|sign| MARKS.contains(sign)).filter(|_| row.matches(MARKS).count() > 1)?;
    Some(String::from_iter(signs.get(mark + 2..)?).split("  ").next()?.to_owned())
}

impl Click {
    /// `None`: nothing is there, or something for which the app has a `Hit` of its own.
    pub fn on_monitor(app: &App, appearance: &Appearance, column: u16, row: u16) -> Option<Self> {
        matches!(hit(app, appearance, column, row), Hit::Overlay | Hit::Nothing).then_some(())?;
        Self::at(&ScreenPicture::of(app, appearance), column, row)
    }

    /// `None`: nothing there takes a click.
    pub fn at(picture: &ScreenPicture, column: u16, row: u16) -> Option<Self> {
        let at = Some(Position::new(column, row)).filter(|at| picture.buffer.area.contains(*at))?;
        let goal = match picture.key_at(at) {
            Some(key) => ClickGoal::Press(key),
            None if picture.has_only_keys => return None,
            None => picture.button_at(at).or_else(|| picture.row_at(at))?,
        };
        Some(Self { goal, keys_left: MOST_KEYS })
    }

    /// The next key, for the picture that the keys so far have led to; `None`: the click is done.
    pub fn next_key(&mut self, picture: &ScreenPicture) -> Option<Key> {
        self.keys_left = self.keys_left.checked_sub(1)?;
        match core::mem::replace(&mut self.goal, ClickGoal::Done) {
            ClickGoal::Done => None,
            ClickGoal::Press(key) => Some(key),
            ClickGoal::Show { text, last, .. } if picture.has_text(&text) => last,
            goal @ ClickGoal::Show { step, .. } => {
                (self.goal, self.keys_left) = (goal, self.keys_left.min(MOST_CHOICES));
                Some(step)
            }
            ClickGoal::Select(walk) => self.walk(walk, picture),
        }
    }

    fn walk(&mut self, mut walk: RowWalk, picture: &ScreenPicture) -> Option<Key> {
        let is_first = self.keys_left + 1 == MOST_KEYS;
        let cursor = picture.cursor_row(walk.border).map(|y| picture.label(walk.border, y));
        let reached =
            if is_first { Some(0) } else { walk.labels.iter().position(|label| Some(label) == cursor.as_ref()) };
        // The cursor has passed the clicked row, which is none of the list, or it does not move.
        let Some(reached) = reached else { return Some(if walk.step == Key::Down { Key::Up } else { Key::Down }) };
        walk.labels.drain(..=reached);
        if walk.labels.is_empty() {
            self.goal = *walk.at_end;
            return self.next_key(picture);
        }
        let step = walk.step;
        self.goal = ClickGoal::Select(walk);
        Some(step)
    }
}
