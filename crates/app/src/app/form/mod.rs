//! Forms: fields to type into, and lists to pick from.
//!
//! A form stores no value and no question. Its owner describes the fields for each key and each frame, and applies the changes
//! that the form returns. So a value can also change from elsewhere, and fields can come and go with the answers.

mod click;
mod field;
mod view;

pub(crate) use click::FormSpot;
pub use field::{ChoiceRisk, FieldChoice, FieldInput, FormField};
pub(crate) use view::FormView;

use crate::text::{Key, LineEdit};

/// The rows that `PageUp` and `PageDown` move in a list.
const PAGE_ROWS: usize = 6;

/// What the owner of a form has to do after a key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FormAction {
    /// Store this value for the selected field, whether it is valid or not.
    Change(String),
    /// Show why the key has no effect.
    Refuse(String),
    Submit,
    Leave,
}

/// What the user is doing in the selected field.
#[derive(Debug, Clone, Default)]
enum FieldActivity {
    /// Nothing yet: typing replaces the value.
    #[default]
    Idle,
    Typing(LineEdit),
    /// Its list is open, with the cursor on this choice.
    Picking(usize),
    /// Its list is open, and has only the choices that match the text.
    Searching {
        line: LineEdit,
        cursor: usize,
    },
}

/// The selection and the unfinished input of a form.
#[derive(Debug, Clone, Default)]
pub struct Form {
    selected: usize,
    activity: FieldActivity,
    /// What was typed to find a choice.
    search: String,
    /// Whether the user has tried to submit the selected field. Until then, a value that is being typed is not wrong yet.
    is_checked: bool,
}

impl Form {
    /// A form that begins in the list of its first field, which is a [`FieldInput::Search`].
    pub(crate) fn searching(cursor: usize) -> Self {
        Self { activity: FieldActivity::Searching { line: LineEdit::default(), cursor }, ..Self::default() }
    }

    /// The index of the selected field.
    pub fn selected(&self) -> usize {
        self.selected
    }

    pub fn select(&mut self, index: usize) {
        *self = Self { selected: index, ..Self::default() };
    }

    /// Keeps the input of the selected field, which has another index now.
    pub(crate) fn follow(&mut self, index: usize) {
        self.selected = index;
    }

    pub fn is_typing(&self) -> bool {
        matches!(self.activity, FieldActivity::Typing(_))
    }

    /// Whether a letter is text now, and picks no choice.
    pub fn takes_text(&self, fields: &[FormField]) -> bool {
        !matches!(self.activity, FieldActivity::Picking(_))
            && fields.get(self.selected).is_some_and(|field| field.is_typed() || field.input == FieldInput::Search)
    }

    pub fn is_picking(&self) -> bool {
        matches!(self.activity, FieldActivity::Picking(_) | FieldActivity::Searching { .. })
    }

    /// Handles a key. Enter submits the form only if all fields are valid; otherwise it selects the first invalid one.
    pub fn press(&mut self, key: Key, fields: &[FormField]) -> Option<FormAction> {
        if self.selected >= fields.len() {
            self.select(0);
        }
        let field = fields.get(self.selected)?;
        if !matches!(key, Key::Char(_)) {
            self.search.clear();
        }
        if let FieldActivity::Picking(cursor) = self.activity {
            return self.press_in_list(key, cursor, field);
        }
        match key {
            _ if self.is_picking() => return self.press_in_search(key, field),
            Key::Enter => return self.submit(fields),
            Key::Esc => return Some(FormAction::Leave),
            _ if field.input == FieldInput::Menu => return self.choose(key, field),
            Key::Tab | Key::Down => self.select((self.selected + 1) % fields.len()),
            Key::BackTab | Key::Up => self.select((self.selected + fields.len() - 1) % fields.len()),
            Key::PageDown => self.select((self.selected + PAGE_ROWS).min(fields.len() - 1)),
            Key::PageUp => self.select(self.selected.saturating_sub(PAGE_ROWS)),
            _ if field.input == FieldInput::Search => return self.begin_search(key, field),
            Key::Char(' ') if self.can_open_list(field) => {
                self.search.clear();
                self.activity = FieldActivity::Picking(field.chosen().or_else(|| field.following()).unwrap_or(0));
            }
            _ if field.is_typed() => return self.edit(key, field),
            _ => return self.choose(key, field),
        }
        None
    }

    /// Whether Space opens a list. Within a text that is being typed, Space is a character.
    fn can_open_list(&self, field: &FormField) -> bool {
        let is_within_text = self.is_typing() && !field.value.is_empty();
        matches!(field.input, FieldInput::Text | FieldInput::List) && !field.choices.is_empty() && !is_within_text
    }

    fn submit(&mut self, fields: &[FormField]) -> Option<FormAction> {
        match fields.iter().position(|field| field.problem.is_some()) {
            None => {
                // If the owner refuses the value, the user can open its list again.
                self.select(self.selected);
                return Some(FormAction::Submit);
            }
            Some(invalid) if invalid == self.selected => self.is_checked = true,
            Some(invalid) => self.select(invalid),
        }
        None
    }

    fn edit(&mut self, key: Key, field: &FormField) -> Option<FormAction> {
        let mut line = match &self.activity {
            FieldActivity::Typing(line) => line.clone(),
            _ => LineEdit::proposed(&field.value),
        };
        if !line.press(key) {
            return None;
        }
        let text = line.text().trim();
        let named = field.choices.iter().find(|choice| choice.label == text && choice.risk == ChoiceRisk::Harmless);
        let value = named.map_or(text, |choice| &choice.value).to_owned();
        self.activity = FieldActivity::Typing(line);
        (value != field.value).then_some(FormAction::Change(value))
    }

    /// Picks a choice without opening a list.
    fn choose(&mut self, key: Key, field: &FormField) -> Option<FormAction> {
        let index = match key {
            Key::Right | Key::Down | Key::Tab | Key::Char(' ') => field.following()?,
            Key::Left | Key::Up | Key::BackTab => field.preceding()?,
            Key::Char(_) if field.input == FieldInput::TickBox => {
                return Some(FormAction::Refuse("Space ticks a box, or clears it".to_owned()));
            }
            Key::Char(typed) => match self.find(typed, field) {
                Some(index) => index,
                None => return Some(FormAction::Refuse("no such choice: Space shows the others".to_owned())),
            },
            _ => return None,
        };
        Some(FormAction::Change(field.choices.get(index)?.value.clone()))
    }

    fn press_in_list(&mut self, key: Key, cursor: usize, field: &FormField) -> Option<FormAction> {
        let moved = match key {
            Key::Esc => {
                self.select(self.selected);
                return None;
            }
            Key::Enter | Key::Char(' ') => return field.choices.get(cursor).map(|choice| self.pick(choice)),
            Key::Char(typed) => self.find(typed, field)?,
            _ => moved_cursor(key, cursor)?,
        };
        self.activity = FieldActivity::Picking(moved.min(field.choices.len().saturating_sub(1)));
        None
    }

    fn begin_search(&mut self, key: Key, field: &FormField) -> Option<FormAction> {
        self.activity = match key {
            Key::Char(' ') => {
                FieldActivity::Searching { line: LineEdit::default(), cursor: field.chosen().unwrap_or(0) }
            }
            Key::Char(typed) if !typed.is_control() => {
                FieldActivity::Searching { line: LineEdit::new(&typed.to_string()), cursor: 0 }
            }
            Key::Backspace | Key::Delete | Key::Ctrl('u') => return Some(FormAction::Change(String::new())),
            _ => return None,
        };
        None
    }

    fn press_in_search(&mut self, key: Key, field: &FormField) -> Option<FormAction> {
        let FieldActivity::Searching { line, cursor } = &mut self.activity else { return None };
        let choices = field.narrowed(line.text()).choices;
        if let Some(moved) = moved_cursor(key, *cursor) {
            *cursor = moved.min(choices.len().saturating_sub(1));
        } else if key == Key::Enter {
            let typed = FieldChoice::new(line.text().trim(), "");
            let choice = choices.get(*cursor).unwrap_or(&typed);
            return Some(self.pick(choice));
        } else if key == Key::Esc {
            self.select(self.selected);
        } else if line.press(key) {
            *cursor = 0;
        }
        None
    }

    fn pick(&mut self, choice: &FieldChoice) -> FormAction {
        if choice.risk == ChoiceRisk::Unavailable {
            return FormAction::Refuse(format!("cannot use {}: {}", choice.label, choice.detail.trim()));
        }
        self.select(self.selected);
        FormAction::Change(choice.value.clone())
    }

    /// The choice for all that was typed. If there is none, a new search begins with the last character.
    fn find(&mut self, typed: char, field: &FormField) -> Option<usize> {
        self.search.extend(typed.to_lowercase());
        if field.matching(&self.search).is_none() {
            self.search = typed.to_lowercase().collect();
        }
        field.matching(&self.search)
    }
}

/// Where a key moves the cursor of a list, which can be past its end.
fn moved_cursor(key: Key, cursor: usize) -> Option<usize> {
    match key {
        Key::Down | Key::Tab => Some(cursor + 1),
        Key::Up | Key::BackTab => Some(cursor.saturating_sub(1)),
        Key::PageDown => Some(cursor + PAGE_ROWS),
        Key::PageUp => Some(cursor.saturating_sub(PAGE_ROWS)),
        Key::Home => Some(0),
        Key::End => Some(usize::MAX),
        _ => None,
    }
}
