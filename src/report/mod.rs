//! The output of the subcommands: text, JSON (`docs/reference/json`) and exit codes.
//!
//! Pure: a cluster and a time in, text out. Unknown facts are printed as unknown, never omitted.

pub(crate) mod agents;
#[doc(hidden)]
pub mod applying;
pub(crate) mod changes;
pub(crate) mod check;
pub(crate) mod config;
mod current;
pub(crate) mod drill;
mod events;
mod exit;
mod failover;
#[doc(hidden)]
pub mod failover_test;
mod findings;
pub(crate) mod fleet;
mod folded;
pub(crate) mod history;
mod json;
mod json_error;
mod line;
mod lines;
mod logs;
mod machines;
mod markdown;
#[doc(hidden)]
pub mod metrics;
mod overview;
mod plan;
#[doc(hidden)]
pub mod provision;
mod released;
pub(crate) mod rolling;
pub(crate) mod run_record;
mod section;
mod status_filter;
mod text;
mod whatif;
mod why;

pub use applying::applied_text;
pub(crate) use applying::progress_bar;
pub(crate) use events::event_lines;
pub use events::events;
pub use exit::exit_code;
pub use failover_test::passed_lines;
pub use json::{VERSION, json};
pub use json_error::JsonError;
pub use line::line;
pub(crate) use lines::plain;
pub(crate) use logs::log_lines;
pub use logs::logs;
#[doc(hidden)]
pub use overview::overview_text;
pub(crate) use overview::{connection_lines, overview_lines};
pub use plan::{plan_json, plan_text};
pub(crate) use plan::{plan_lines, warning_lines};
pub(crate) use provision::step_lines;
pub use provision::{check_lines, checks_text, provision_error_json};
pub(crate) use section::StatusSection;
pub(crate) use text::status_lines;
pub use text::{TextOptions, text};
pub(crate) use whatif::what_if_lines;
pub use whatif::{WHAT_IF_VERSION, what_if_json, what_if_text};
pub(crate) use why::why_lines;
pub use why::{WHY_VERSION, why_json, why_text};

pub use released::*;
