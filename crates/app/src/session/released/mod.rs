//! The released forms that the types of a session lend. Their released paths are in `app`.

/// What `Actions::current` lends. It is emptied whenever the app returns its effects.
pub(super) type LentAction = crate::wire::released::Lent<crate::app::CurrentAction>;

/// The entries that `Session::leftovers` lends.
pub(super) type LentEntries = crate::wire::released::Lent<Vec<crate::action::JournalEntry>>;

/// The answer in the released field `Explanation::why`.
pub(super) type WhyAnswer = crate::forecast::why::WhyAnswer;
