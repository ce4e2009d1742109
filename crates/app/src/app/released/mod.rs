//! The released forms of the items of `app` that have changed.

mod action;
mod command;
mod event;
mod face;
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

pub use crate::model::pacemaker::tree::{Branch, ResourcePath};
pub use crate::model::units;
pub use crate::session::{
    Actions, Audit, ClusterKind, CommandLine, CopiesQuery, DurationRecord, Explanation, LogSubject, Logs, Queries,
    Query, QueryKind,
};
pub use crate::text::{Key, Line, LineEdit, Page, Tone, ascii, clock};

pub use crate::app::CommandEntry as Entry;
pub use crate::app::CurrentAction as Current;
pub use crate::app::HelpGroup as Group;
pub use crate::app::KeyTarget as Aim;
pub use crate::app::MAX_COMPLETIONS as OFFERED;
pub use crate::app::MIN_SIZE as NEEDED;
pub use crate::app::NodeJob as Job;
pub use crate::app::StatusLine as Aside;
pub use crate::session::Actions as Acts;
pub use crate::session::ClusterKind as Source;
pub use crate::session::CopiesQuery as Copies;
pub use crate::session::DurationRecord as PastTime;
pub use crate::session::LogSubject as LogsOf;
pub use crate::session::Queries as Inquiries;
pub use crate::session::Query as Inquiry;
pub use crate::session::QueryKind as Asked;
