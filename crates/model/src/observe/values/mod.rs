//! The tables of the states that the tools print. A word is sound only if its table says so.
//!
//! A field that no table has means nothing, so a later version of a tool can add fields without an alarm.

pub mod crm_mon;
pub mod drbd;

use crate::model::Text;
use crate::model::tools::tool_value::{Soundness, ToolValue, ValueSubject};

/// The fields of one tool.
#[derive(Debug)]
pub struct ToolTable {
    pub states: &'static [StateField],
    /// Names, counters, times, and what follows from the states. Separated by spaces.
    pub other_fields: &'static str,
}

#[derive(Debug)]
pub struct StateField {
    pub name: &'static str,
    /// The words of each row are separated by spaces.
    pub words: &'static [(Soundness, &'static str)],
    /// Whether the rules of this field also report a word that is not listed. Otherwise such a word is a trouble.
    pub has_open_rule: bool,
    /// What a listed trouble means.
    pub meaning: &'static str,
}

impl StateField {
    const fn new(name: &'static str, words: &'static [(Soundness, &'static str)]) -> Self {
        Self { name, words, has_open_rule: false, meaning: "" }
    }

    const fn with_open_rule(self) -> Self {
        Self { has_open_rule: true, ..self }
    }

    const fn meaning(self, meaning: &'static str) -> Self {
        Self { meaning, ..self }
    }
}

impl ToolTable {
    /// The value, if it is passing or a trouble.
    fn judge(&self, field: &str, word: &str, subject: impl FnOnce() -> ValueSubject) -> Option<ToolValue> {
        let field = self.states.iter().find(|state| state.name == field)?;
        let row = field.words.iter().find(|(_, words)| words.split(' ').any(|own| own.eq_ignore_ascii_case(word)));
        let soundness = match row {
            Some((soundness, _)) => *soundness,
            None if field.has_open_rule => Soundness::Ruled,
            None => Soundness::Trouble,
        };
        matches!(soundness, Soundness::Passing | Soundness::Trouble).then(|| ToolValue {
            subject: subject(),
            field: field.name,
            word: Text::new(word),
            soundness,
            meaning: row.map(|_| field.meaning),
        })
    }
}
