//! The mouse in a form. A click only moves the cursor; what follows is a key, so each owner of a form handles it already.

use super::{FieldActivity, FieldInput, Form, FormField};
use crate::text::Key;

/// A place in a form that takes a click.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FormSpot {
    pub(super) field: usize,
    pub(super) click: FieldClick,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FieldClick {
    Select,
    /// Opens its list, or ticks its box.
    Open,
    CloseList,
    /// The index of a choice, among those that are shown.
    Pick(usize),
    PickAndSubmit(usize),
}

impl FieldClick {
    /// What a click on the row of a closed field does.
    pub(super) fn on(field: &FormField) -> Self {
        if field.choices.is_empty() || field.input == FieldInput::Switch { Self::Select } else { Self::Open }
    }
}

impl Form {
    /// Moves the cursor to a clicked place. Returns the keys that finish the click.
    pub fn point_at(&mut self, spot: FormSpot) -> &'static [Key] {
        if spot.field != self.selected || spot.click == FieldClick::Open {
            self.select(spot.field);
        }
        if let FieldClick::Pick(choice) | FieldClick::PickAndSubmit(choice) = spot.click {
            match &mut self.activity {
                FieldActivity::Searching { cursor, .. } => *cursor = choice,
                activity => *activity = FieldActivity::Picking(choice),
            }
        }
        match spot.click {
            FieldClick::Select => &[],
            FieldClick::Open => &[Key::Char(' ')],
            FieldClick::CloseList => &[Key::Esc],
            FieldClick::Pick(_) => &[Key::Enter],
            FieldClick::PickAndSubmit(_) => &[Key::Enter, Key::Enter],
        }
    }
}
