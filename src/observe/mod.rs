//! From bytes to observations: the watchers on the nodes, their frames, and the meaning of errors.
//!
//! Pure: bytes and times in, [`Observation`]s out. Unreadable data becomes an observation too.
//!
//! - **`secrecy.rs` decides what is secret**: by the name, by the agent's metadata, and by the text
//!   (the layer `secrets`). The history also masks on the node, with the coarser pattern of `parsers/src/history.rs`.
//! - **Programs on the nodes collect, and Rust interprets.** Those that answer once in frames begin with `prelude.sh`.
//! - **`dependencies.rs`** says which resource depends on which: it turns all constraints into pairs.
//! - **The other CIB readers of `hatui-parsers`** are forms of `cib::read` that stay because they are released. hatui
//!   uses none.

mod agent_log;
pub(crate) mod agents;
mod answers;
mod chain;
mod cib;
mod configuration;
mod copies;
mod corosync;
pub(crate) mod database;
#[doc(hidden)]
pub mod decode;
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
pub(crate) mod members;
pub(crate) mod messages;
mod migration;
mod needs;
pub(crate) mod openers;
mod pacemaker;
mod policies;
mod preview;
mod program_log;
#[doc(hidden)]
pub mod reader;
mod recorded_operations;
mod released;
mod secrecy;
mod sections;
pub(crate) mod setup;
mod skeleton;
mod sources;
pub(crate) mod stored;
pub(crate) mod survival;
mod tables;
mod tickets;
#[doc(hidden)]
pub mod values;

pub use crate::secrets::without_secrets;
#[doc(hidden)]
pub use agents::read_agent_metadata;
pub use answers::{read_parameters, read_revision, read_why};
#[doc(hidden)]
pub use cib::{read_cib, read_cib_piece};
pub use copies::{COPIES_LIMIT, copies_argv, read_copies};
pub use decode::{FeedDecoder, RawOutput};
pub use drbd_options::read_drbd_options;
pub use errors::{connection_error, read_permission_hint, sudo_refused, tool_error};
pub use fence_setup::read_fence_setup;
pub use files::{FILES_LIMIT, files_argv, read_files};
pub(crate) use logs::read_fence_attempts;
pub use logs::{LOGS_LIMIT, logs_argv, read_logs};
pub(crate) use preview::OpenEnd;
pub use preview::{PREVIEW_LIMIT, preview_argv, read_preview};
pub(crate) use sources::WatcherBudget;
pub(crate) use sources::root_program;
pub use sources::{FeedOptions, KEEPALIVE, STREAM_DEADLINE, keepalive, node_program, tool_argv, tool_path, watch_argv};
#[doc(hidden)]
pub use stored::power_command;

pub(crate) use agent_log::{agent_log_argv, agent_run, read_agent_log};
pub(crate) use answers::{parameters_of, read_fence_devices, read_is_idle, read_status};
pub(crate) use chain::{chains, data_layout, facts_of_files};
pub(crate) use cib::read_cib_sections;
pub(crate) use configuration::configuration_of;
pub(crate) use dependencies::{followers, required_orders};
pub(crate) use equipment::{EquipmentReport, equipment_argv, read_equipment};
pub(crate) use errors::is_denied;
pub(crate) use fail_counts::read_fail_counts;
pub(crate) use fence_setup::fence_setup;
pub(crate) use hatui_parsers::skeleton::milliseconds as read_milliseconds;
pub(crate) use journal::{journal_argv, read_journal};
pub(crate) use location_index::location_index;
pub(crate) use machine::read_verify_errors;
pub(crate) use needs::resource_needs;
pub(crate) use preview::graph::read_graph;
pub(crate) use preview::{PreviewReading, preview_argv_within};
pub(crate) use recorded_operations::read_recorded_operations;
pub(crate) use secrecy::{is_mask, public_value, shown_value};
pub(crate) use sections::locations;
pub(crate) use setup::new_problems;
pub(crate) use skeleton::of as skeleton_of;

pub use released::*;
