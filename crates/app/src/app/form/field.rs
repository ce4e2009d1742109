//! The description of a field, and of the values that it offers.

/// How a field gets its value.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum FieldInput {
    /// The value is typed. Its choices are suggestions.
    #[default]
    Text,
    /// The value is typed, and shown as stars.
    Masked,
    /// One of a few short choices, which stand side by side.
    Switch,
    /// A box that is ticked or not.
    TickBox,
    /// One of its choices, from a list that opens.
    List,
    /// One of its choices, from a list that is always open. Such a field is the only one of its form.
    Menu,
    /// One of many choices. Typing opens their list and narrows it. If no choice matches, the typed text is the value.
    Search,
}

/// What it means to pick a choice.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ChoiceRisk {
    #[default]
    Harmless,
    /// Data is lost. Such a choice is picked only in the open list, never by typing or in passing.
    Destructive,
    /// The choice cannot be picked. It is listed so that nobody searches for it, and its detail gives the reason.
    Unavailable,
}

/// A value that a field offers.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct FieldChoice {
    pub value: String,
    pub label: String,
    /// Facts beside the label, such as a size.
    pub detail: String,
    /// Replaces the explanation of the field while the cursor of a list is on this choice.
    pub explanation: Option<&'static str>,
    pub risk: ChoiceRisk,
}

impl FieldChoice {
    /// A choice whose label is its value.
    pub fn new(value: impl Into<String>, detail: impl Into<String>) -> Self {
        let value = value.into();
        Self { label: value.clone(), value, detail: detail.into(), ..Self::default() }
    }
}

/// A field with its present value.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct FormField {
    pub label: String,
    pub value: String,
    /// What is shown in place of an empty value.
    pub placeholder: String,
    /// The heading above it and its neighbours; it can be empty.
    pub section: &'static str,
    /// A few words that a wide form shows beside the value.
    pub summary: String,
    /// Whether it is marked as changed.
    pub is_changed: bool,
    pub input: FieldInput,
    pub choices: Vec<FieldChoice>,
    pub explanation: String,
    /// Why the value is invalid.
    pub problem: Option<String>,
}

/// The values of a box.
const TICKED: &str = "yes";
const UNTICKED: &str = "no";

impl FormField {
    pub(crate) fn tick_box(label: &str, detail: &str, is_ticked: bool) -> Self {
        Self {
            label: label.to_owned(),
            value: if is_ticked { TICKED } else { UNTICKED }.to_owned(),
            input: FieldInput::TickBox,
            choices: [TICKED, UNTICKED].map(|value| FieldChoice::new(value, detail)).into(),
            ..Self::default()
        }
    }

    pub(crate) fn is_ticked(&self) -> bool {
        self.value == TICKED
    }

    pub(super) fn is_typed(&self) -> bool {
        matches!(self.input, FieldInput::Text | FieldInput::Masked)
    }

    /// The index of the choice that has the present value.
    pub(super) fn chosen(&self) -> Option<usize> {
        self.choices.iter().position(|choice| choice.value == self.value)
    }

    fn harmless(&self) -> impl DoubleEndedIterator<Item = (usize, &FieldChoice)> {
        self.choices.iter().enumerate().filter(|(_, choice)| choice.risk == ChoiceRisk::Harmless)
    }

    /// The harmless choice after the present one; after the last, the first.
    pub(super) fn following(&self) -> Option<usize> {
        let later = self.harmless().find(|(index, _)| Some(*index) > self.chosen());
        later.or_else(|| self.harmless().next()).map(|(index, _)| index)
    }

    /// The harmless choice before the present one; before the first, the last.
    pub(super) fn preceding(&self) -> Option<usize> {
        let earlier = self.harmless().rfind(|(index, _)| Some(*index) < self.chosen());
        earlier.or_else(|| self.harmless().next_back()).map(|(index, _)| index)
    }

    /// The field with only the choices that contain each word of a text, the best first.
    pub(super) fn narrowed(&self, text: &str) -> Self {
        let text = text.trim().to_lowercase();
        let mut field = self.clone();
        field.choices.retain(|choice| {
            let searched = format!("{} {}", choice.label, choice.detail).to_lowercase();
            text.split_whitespace().all(|word| searched.contains(word))
        });
        field.choices.sort_by_key(|choice| {
            let label = choice.label.to_lowercase();
            [
                label != text && choice.detail.to_lowercase() != text,
                !label.split(':').any(|part| part.starts_with(&text)),
                !label.contains(&text),
            ]
        });
        field
    }

    /// The first harmless choice whose label begins with a text in lower case, or else contains it.
    pub(super) fn matching(&self, text: &str) -> Option<usize> {
        self.harmless()
            .find(|(_, choice)| choice.label.to_lowercase().starts_with(text))
            .or_else(|| self.harmless().find(|(_, choice)| choice.label.to_lowercase().contains(text)))
            .map(|(index, _)| index)
    }
}
