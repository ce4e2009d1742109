//! The output of the subcommands: text, JSON (`docs/reference/json`) and exit codes.
//!
//! Pure: a cluster and a time in, text out. Unknown facts are printed as unknown, never omitted.

pub(crate) mod agents;
#[doc(hidden)]
pub mod applying;
pub(crate) mod changes;
pub(crate) mod check;
pub(crate) mod completion;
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
mod short;
mod status_filter;
mod text;
mod whatif;
mod why;

pub use applying::applied_text;
pub(crate) use applying::progress_bar;
pub(crate) use events::{event_lines, events_json};
pub use exit::exit_code;
pub use failover_test::passed_lines;
pub use json::{VERSION, json};
pub use json_error::JsonError;
pub use line::line;
pub(crate) use lines::plain;
pub(crate) use logs::{log_lines, logs_json};
#[doc(hidden)]
pub use overview::overview_text;
pub(crate) use overview::{connection_lines, overview_lines};
pub(crate) use plan::{action_json, plan_lines, warning_lines};
pub use provision::{check_lines, checks_text, provision_error_json};
pub(crate) use provision::{short_description, step_lines};
pub(crate) use section::StatusSection;
pub(crate) use short::short_status_lines;
pub(crate) use text::status_lines;
pub use text::{TextOptions, text};
pub use whatif::WHAT_IF_VERSION;
pub(crate) use whatif::{answers_json, what_if_lines};
pub use why::WHY_VERSION;
pub(crate) use why::{explanation_json, file_diff_lines, trouble_lines, why_lines};

pub use released::*;
