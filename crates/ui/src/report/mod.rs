//! The output of the subcommands: text and JSON (`docs/reference/json`).
//!
//! Pure: a cluster and a time in, text out. Unknown facts are printed as unknown, never omitted.

pub mod agents;
pub mod applying;
pub mod changes;
pub mod check;
pub mod completion;
pub mod config;
pub mod corosync;
mod current;
pub mod drill;
mod events;
mod failover;
pub mod failover_test;
mod findings;
pub mod fleet;
mod folded;
pub mod history;
mod json;
mod json_error;
mod line;
mod lines;
mod logs;
mod machines;
mod markdown;
pub mod message;
pub mod metrics;
mod overview;
mod plan;
pub mod provision;
pub mod rolling;
pub mod run_record;
mod section;
mod short;
mod status_filter;
mod text;
mod whatif;
mod why;

pub use events::{event_lines, events_json};
pub(crate) use failover_test::passed_lines;
pub use json::{VERSION, json, unknown_json};
pub use json_error::JsonError;
pub use line::line;
pub use lines::plain;
pub use logs::{log_lines, logs_json};
pub use overview::overview_text;
pub(crate) use overview::overview_with_machines;
pub use overview::{connection_lines, overview_lines};
pub use plan::{plan_json, plan_lines, warning_lines};
pub(crate) use provision::check_lines;
pub use section::StatusSection;
pub use short::{fitted_status_lines, short_status_lines};
pub use text::status_lines;
pub use text::{TextOptions, text};
pub use whatif::{what_if_json, what_if_lines};
pub use why::{file_diff_lines, incident_lines, open_incident_lines, why_json, why_lines};
