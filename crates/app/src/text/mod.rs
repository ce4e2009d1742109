//! Text with tones, for the screen and for the shell. It has no colours, and knows neither of them.
//!
//! | file | has |
//! |---|---|
//! | `line.rs`, `cells.rs` | `Line`, `Tone` and `Page`; columns of a fixed width |
//! | `builder.rs`, `list.rs` | wrapping and cutting to a width; tables |
//! | `fit.rs` | which blocks of a page get room on a terminal |
//! | `shorten.rs` | shorter forms of a text that does not fit. It drops whole clauses from the end, so write the state first |
//! | `context.rs` | the cluster and the time that a page shows |
//! | `labels.rs`, `copy_lines.rs` | the explanation and the tone of each state |
//! | `line_edit.rs`, `key.rs` | a field of one line, and the keys that edit it |
//! | `key_guard.rs`, `burst.rs`, `escape_tail.rs` | whether a key is deliberate, or part of a text |
//! | `clock.rs`, `ascii.rs` | times; replacements for signs |

pub mod ascii;
pub(crate) mod builder;
mod burst;
mod cells;
mod claim_lines;
pub mod clock;
mod context;
pub mod copy_lines;
mod escape_tail;
mod fit;
mod key;
mod key_guard;
pub mod labels;
mod line;
mod line_edit;
pub(crate) mod list;
mod shorten;

pub use builder::{CommandLayout, PageBuilder, columns, cut, cut_middle, padded};
pub use burst::KeyRole;
pub use context::PageContext;
pub use fit::{FittedPage, Importance, OmittedTopic, RankedRow, TerminalSize};
pub use key::Key;
pub use key_guard::MOMENT;
pub use key_guard::{ActKind, DeliberateAct, KeyGuard, KeyRuling};
pub use line::{Line, Page, Tone};
pub use line_edit::LineEdit;
pub use list::list_lines;
pub use shorten::{Shortener, first_fitting};
