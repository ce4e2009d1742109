//! The released forms of the items of `app` that have changed.

mod action;
mod command;
mod event;
mod mouse;
mod node_job;
mod old_names;
mod screen;

pub use command::{COMMANDS, Command, CommandEntry, HelpGroup};
pub use mouse::{Hit, Mouse};
pub(super) use screen::StoredScreen;
pub use screen::{Overlay, Screen, page};

pub use action::{CurrentAction, Offer, Stage};
pub use event::{Effect, Event};
pub use node_job::NodeJob;

pub use crate::model::units;
pub use crate::text::{Line, Page, Tone, ascii, clock};

pub use crate::app::Actions as Acts;
pub use crate::app::ClusterKind as Source;
pub use crate::app::CommandEntry as Entry;
pub use crate::app::CopiesQuery as Copies;
pub use crate::app::CurrentAction as Current;
pub use crate::app::DurationRecord as PastTime;
pub use crate::app::HelpGroup as Group;
pub use crate::app::KeyTarget as Aim;
pub use crate::app::LogSubject as LogsOf;
pub use crate::app::MAX_COMPLETIONS as OFFERED;
pub use crate::app::MIN_SIZE as NEEDED;
pub use crate::app::NodeJob as Job;
pub use crate::app::Queries as Inquiries;
pub use crate::app::Query as Inquiry;
pub use crate::app::QueryKind as Asked;
pub use crate::app::StatusLine as Aside;

/// What `Actions::current` lends. It is emptied whenever the app returns its effects.
pub(super) type LentAction = crate::wire::released::Lent<CurrentAction>;

/// The entries that `App::leftovers` lends.
pub(super) type LentEntries = crate::wire::released::Lent<Vec<crate::action::JournalEntry>>;

/// The answer in the released field `Explanation::why`.
pub(super) type WhyAnswer = crate::forecast::why::WhyAnswer;
