//! A form as lines with tones.
//!
//! ```text
//!   Nodes     ● 2   ○ 3
//! ▸ Network   default ▾  192.168.122.0/24
//!   Address   192.168.122
//!             ▲ not an IP address
//! ```

use super::click::{FieldClick, FormSpot};
use super::{ChoiceRisk, FieldActivity, FieldChoice, FieldInput, Form, FormField};
use crate::app::event::{Hit, LineHit};
use crate::text::{Line, LineEdit, PageBuilder, Tone, cut, padded};

const MIN_WIDTH_WITH_SUMMARIES: usize = 96;
const MIN_LABEL_WIDTH: usize = 13;
const MAX_LABEL_WIDTH: usize = 28;

/// The columns of the cursor before a label, and of the gap after it.
const LABEL_MARGINS: usize = 4;

/// The rows that an open list needs besides its choices: its field and its frame.
const LIST_MARGINS: usize = 3;

/// The visible part of a form.
#[derive(Debug, Clone, Default)]
pub struct FormView {
    pub lines: Vec<Line>,
    /// The row of the selected field, or of the cursor of a list.
    pub cursor_row: usize,
    /// The column at which the values begin.
    pub value_column: usize,
    /// The text field that is drawn in the row of the selected field.
    pub input: Option<LineEdit>,
    pub input_row: usize,
    /// Whether some rows are scrolled out.
    pub is_cut: bool,
    pub hits: Vec<LineHit>,
}

impl FormView {
    /// Lets the next line take a click.
    fn add_hit(&mut self, field: usize, click: FieldClick) {
        self.hits.push(LineHit::whole(self.lines.len(), Hit::Form(FormSpot { field, click })));
    }

    /// Lets the next line, which is that of a closed field, take clicks.
    fn add_field_hits(&mut self, index: usize, field: &FormField) {
        self.add_hit(index, FieldClick::on(field));
        if field.input != FieldInput::Switch {
            return;
        }
        let mut start = self.value_column;
        for (at, choice) in field.choices.iter().enumerate() {
            let end = start + switch_choice(choice, false).columns();
            let hit = Hit::Form(FormSpot { field: index, click: FieldClick::Pick(at) });
            self.hits.push(LineHit { line: self.lines.len(), columns: start..end, hit });
            start = end;
        }
    }
}

impl Form {
    /// The form in at most `rows` lines, scrolled to the selected field.
    pub fn view(&self, fields: &[FormField], width: usize, rows: usize) -> FormView {
        let label_width = widest(fields.iter().map(|field| &field.label)).clamp(MIN_LABEL_WIDTH, MAX_LABEL_WIDTH);
        let mut view = FormView { value_column: label_width + LABEL_MARGINS, ..FormView::default() };
        let mut end_of_selected = 0;
        let mut section = "";
        for (index, field) in fields.iter().enumerate() {
            if core::mem::replace(&mut section, field.section) != field.section {
                view.lines.extend((index > 0).then(Line::default));
                view.lines.push(Line::of(Tone::Title, section));
            }
            if index == self.selected {
                view.input_row = view.lines.len();
                self.put_selected(field, &mut view, width, rows);
                end_of_selected = view.lines.len();
            } else {
                let sign = if field.is_changed { Line::of(Tone::Warn, "◆ ") } else { Line::plain("  ") };
                let line = sign.then(padded(&field.label, label_width) + "  ").joined(value(field));
                view.add_field_hits(index, field);
                view.lines.push(with_summary(line, field, width));
                if !field.value.is_empty() {
                    put_problem(field, &mut view, width);
                }
            }
        }
        // The next fields stay in view, so that a long form does not seem to end at the cursor.
        let ahead = (end_of_selected + rows / 3).min(view.lines.len()).saturating_sub(rows).min(view.input_row);
        let first = end_of_selected.saturating_sub(rows).max(ahead).min(view.cursor_row);
        view.input_row = view.input_row.saturating_sub(first);
        view.is_cut = view.lines.len() > rows;
        view.lines.drain(..first);
        view.lines.truncate(rows);
        view.cursor_row -= first;
        view.hits.retain(|hit| (first..first + rows).contains(&hit.line));
        for hit in &mut view.hits {
            hit.line -= first;
        }
        view
    }

    fn put_selected(&self, field: &FormField, view: &mut FormView, width: usize, rows: usize) {
        if field.input == FieldInput::Menu {
            return put_menu(self.selected, field, view);
        }
        if self.is_picking() {
            view.add_hit(self.selected, FieldClick::CloseList);
        } else {
            view.add_field_hits(self.selected, field);
        }
        view.cursor_row = view.lines.len();
        let label = Line::of(Tone::Accent, if self.is_picking() { "▾ " } else { "▸ " })
            .and(Tone::Title, padded(&field.label, view.value_column - LABEL_MARGINS))
            .then("  ");
        match &self.activity {
            FieldActivity::Picking(cursor) => {
                view.lines.push(label);
                return put_list(self.selected, field, *cursor, view, width, rows.saturating_sub(LIST_MARGINS).max(1));
            }
            FieldActivity::Searching { line, cursor } => {
                view.lines.push(label);
                view.input = Some(line.clone());
                let found = field.narrowed(line.text());
                if found.choices.is_empty() {
                    return view.lines.push(Line::of(Tone::Dim, "  no match"));
                }
                return put_list(self.selected, &found, *cursor, view, width, rows.saturating_sub(LIST_MARGINS).max(1));
            }
            FieldActivity::Typing(line) => {
                view.lines.push(label);
                view.input = Some(line.clone());
            }
            FieldActivity::Idle => {
                view.lines.push(label.joined(value(field)));
                view.input = (field.is_typed() && field.chosen().is_none()).then(|| LineEdit::proposed(&field.value));
            }
        }
        if field.input == FieldInput::Masked {
            view.input = view.input.as_ref().map(LineEdit::masked);
        }
        if self.is_checked || !(self.is_typing() || field.value.is_empty()) {
            put_problem(field, view, width);
        }
    }

    /// The explanation of the choice under the cursor, or else of the selected field.
    pub fn explanation<'f>(&self, fields: &'f [FormField]) -> &'f str {
        let Some(field) = fields.get(self.selected) else { return "" };
        let cursor = match self.activity {
            FieldActivity::Picking(cursor) => Some(cursor),
            _ => field.chosen().filter(|_| field.input == FieldInput::Menu),
        };
        cursor.and_then(|cursor| field.choices.get(cursor)?.explanation).unwrap_or(&field.explanation)
    }

    /// The keys that act within the form, with their labels.
    pub fn keys(&self, fields: &[FormField]) -> Vec<(&'static str, &'static str)> {
        let Some(field) = fields.get(self.selected) else { return Vec::new() };
        if self.is_picking() {
            return vec![("Enter", "pick"), ("Up Down", "move"), ("letters", "find"), ("Esc", "close")];
        }
        let own = match field.input {
            FieldInput::Menu => Some(("Up Down", "choose")),
            FieldInput::Switch => Some(("Space", "switch")),
            FieldInput::TickBox => Some(("Space", if field.is_ticked() { "clear" } else { "tick" })),
            FieldInput::Search => Some(("Space", "list")),
            _ => self.can_open_list(field).then_some(("Space", "list")),
        };
        own.into_iter().chain((fields.len() > 1).then_some(("Up Down", "field"))).collect()
    }
}

fn widest<'t>(texts: impl Iterator<Item = &'t String>) -> usize {
    texts.map(|text| Line::plain(text).columns()).max().unwrap_or(0)
}

fn mark(is_chosen: bool) -> Line {
    if is_chosen { Line::of(Tone::Accent, "● ") } else { Line::of(Tone::Dim, "○ ") }
}

impl FieldChoice {
    fn detail_tone(&self) -> Tone {
        if self.risk == ChoiceRisk::Destructive { Tone::Bad } else { Tone::Dim }
    }
}

fn switch_choice(choice: &FieldChoice, is_chosen: bool) -> Line {
    mark(is_chosen).and(if is_chosen { Tone::Accent } else { Tone::Dim }, &choice.label).then("   ")
}

fn value(field: &FormField) -> Line {
    if field.input == FieldInput::Switch {
        let choices = field.choices.iter().map(|choice| switch_choice(choice, choice.value == field.value));
        return choices.fold(Line::default(), Line::joined);
    }
    let chosen = field.chosen().and_then(|index| field.choices.get(index));
    if field.input == FieldInput::TickBox {
        let (tone, sign) = if field.is_ticked() { (Tone::Accent, "[x]") } else { (Tone::Dim, "[ ]") };
        return Line::of(tone, format!("{sign} {}", chosen.map_or("", |choice| &choice.detail)));
    }
    let text = match chosen {
        Some(choice) => Line::of(Tone::Accent, &choice.label),
        None if field.value.is_empty() => Line::of(Tone::Dim, &field.placeholder),
        None if field.input == FieldInput::Masked => Line::of(Tone::Accent, "*".repeat(field.value.chars().count())),
        None => Line::of(Tone::Accent, &field.value),
    };
    let detail = chosen.map(|choice| Line::of(choice.detail_tone(), format!(" {}", choice.detail.trim_start())));
    text.then(if field.choices.is_empty() { "" } else { " ▾" }).joined(detail.unwrap_or_default())
}

fn with_summary(line: Line, field: &FormField, width: usize) -> Line {
    let gap = (width / 2).saturating_sub(line.columns());
    if gap < 2 || width < MIN_WIDTH_WITH_SUMMARIES || field.summary.is_empty() {
        return line;
    }
    line.then(" ".repeat(gap)).and(Tone::Dim, cut(&field.summary, width / 2))
}

fn put_problem(field: &FormField, view: &mut FormView, width: usize) {
    let Some(problem) = &field.problem else { return };
    let mut page = PageBuilder::new(width);
    page.hanging(Line::plain(" ".repeat(view.value_column)).and(Tone::Warn, "▲ "), Line::of(Tone::Warn, problem));
    view.lines.extend(page.into_lines());
}

fn put_menu(field_index: usize, field: &FormField, view: &mut FormView) {
    for (index, choice) in field.choices.iter().enumerate() {
        let is_chosen = choice.value == field.value;
        if !view.lines.is_empty() {
            view.lines.push(Line::default());
        }
        if is_chosen {
            view.cursor_row = view.lines.len();
        }
        let cursor = Line::of(Tone::Accent, if is_chosen { "▸ " } else { "  " });
        view.add_hit(field_index, FieldClick::PickAndSubmit(index));
        view.lines.push(cursor.joined(mark(is_chosen)).and(Tone::Title, &choice.label));
        view.lines.push(Line::of(Tone::Dim, format!("    {}", choice.detail)));
    }
}

/// Adds at most `rows` choices in a frame, around the cursor.
fn put_list(field_index: usize, field: &FormField, cursor: usize, view: &mut FormView, width: usize, rows: usize) {
    let count = field.choices.len();
    let first = cursor.saturating_sub(rows / 2).min(count.saturating_sub(rows));
    let inside = width.saturating_sub(2);
    // The cursor, the mark and the gap between the columns take two columns each.
    let room = inside.saturating_sub(6);
    let label_width = widest(field.choices.iter().map(|choice| &choice.label)).min(room * 2 / 3);
    view.lines.push(Line::of(Tone::Accent, format!("╭{}╮", "─".repeat(inside))));
    for (index, choice) in field.choices.iter().enumerate().skip(first).take(rows) {
        if index == cursor {
            view.cursor_row = view.lines.len();
        }
        let is_available = choice.risk != ChoiceRisk::Unavailable;
        let line = Line::of(Tone::Accent, if index == cursor { "│▸ " } else { "│  " })
            .joined(if is_available { mark(choice.value == field.value) } else { Line::plain("  ") })
            .and(if is_available { Tone::Plain } else { Tone::Dim }, padded(&choice.label, label_width))
            .then("  ")
            .and(choice.detail_tone(), padded(&choice.detail, room - label_width));
        view.add_hit(field_index, FieldClick::Pick(index));
        view.lines.push(line.and(Tone::Accent, "│"));
    }
    let position = if count > rows { format!(" {} of {count} ", cursor + 1) } else { String::new() };
    view.lines.push(Line::of(Tone::Accent, format!("╰{position:─>inside$}╯")));
}
