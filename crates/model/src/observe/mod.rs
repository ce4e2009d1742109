//! From bytes to observations: the watchers on the nodes, their frames, and the meaning of errors.
//!
//! Pure: bytes and times in, observations out. Unreadable data becomes an observation too.
//!
//! - **`secrecy.rs` decides what is secret**: by the name, by the agent's metadata, and by the text
//!   (the layer `secrets`). The history also masks on the node, with the coarser pattern of `parsers/src/history.rs`.
//! - **Programs on the nodes collect, and Rust interprets.** Those that answer once in frames begin with `prelude.sh`.
//! - **`dependencies.rs`** says which resource depends on which: it turns all constraints into pairs.

mod agent_log;
pub mod agents;
mod answers;
mod chain;
mod cib;
mod configuration;
mod copies;
mod corosync;
pub mod database;
pub(crate) mod decode;
mod dependencies;
mod drbd;
mod drbd_json;
mod drbd_options;
mod equipment;
mod errors;
mod fail_counts;
mod fence_setup;
mod files;
mod journal;
mod location_index;
mod logs;
mod machine;
pub mod members;
pub mod messages;
mod migration;
mod needs;
pub mod openers;
mod pacemaker;
mod ping;
mod policies;
mod preview;
mod program_log;
pub mod reader;
mod recorded_operations;
mod saved_cibs;
mod secrecy;
mod sections;
pub mod setup;
mod skeleton;
mod sources;
pub mod stored;
pub mod survival;
mod tables;
mod tickets;
pub mod values;

pub use answers::{read_parameters, read_revision, read_why};
pub use cib::{read_cib, read_cib_piece};
pub use copies::{COPIES_LIMIT, copies_argv, read_copies};
pub use decode::{Decoded, FeedDecoder, RawOutput};
pub use drbd_options::read_drbd_options;
pub use errors::{connection_error, read_permission_hint, sudo_refused, tool_error, transport_error};
pub use fence_setup::read_fence_setup;
pub use files::{FILES_LIMIT, files_argv, read_files};
pub use logs::read_fence_attempts;
pub use logs::{LOGS_LIMIT, logs_argv, read_logs};
pub use preview::OpenEnd;
pub use preview::{PREVIEW_LIMIT, preview_argv, read_preview};
pub use sources::WatcherBudget;
pub use sources::root_program;
pub use sources::{FeedOptions, STREAM_DEADLINE, keepalive, node_program, tool_argv, tool_path, watch_argv};
pub use stored::power::power_command;

pub use agent_log::{agent_log_argv, agent_run, read_agent_log};
pub use answers::{parameters_of, read_fence_devices, read_is_idle, read_status};
pub use chain::{HostReport, HostSource, chains, data_layout, facts_of_nodes};
pub use cib::read_cib_sections;
pub use configuration::configuration_of;
pub use dependencies::{followers, required_orders};
use equipment::EquipmentReport;
pub use equipment::{equipment_argv, read_equipment};
pub use errors::is_denied;
pub use fail_counts::read_fail_counts;
pub use fence_setup::fence_setup;
pub use hatui_parsers::cib::milliseconds as read_milliseconds;
pub use journal::{journal_argv, read_journal};
pub use location_index::location_index;
pub use machine::read_verify_errors;
pub use needs::resource_needs;
pub use ping::{ping_argv, read_ping};
pub use preview::graph::read_graph;
pub use preview::{PreviewReading, preview_argv_within};
pub use recorded_operations::read_recorded_operations;
pub use secrecy::{is_mask, public_value, shown_value};
use sections::{location, locations};
pub use skeleton::skeleton_of;
