//! From bytes to observations: the watchers on the nodes, their frames, and the meaning of errors.
//!
//! Pure: bytes and times in, [`Observation`]s out. Unreadable data becomes an observation too.

mod answers;
mod cib;
mod configuration;
mod copies;
mod corosync;
mod decode;
mod dependencies;
mod drbd;
mod drbd_json;
mod drbd_options;
mod errors;
mod fence_setup;
mod files;
mod logs;
mod migration;
mod pacemaker;
mod policies;
mod preview;
mod redact;
mod sections;
mod skeleton;
mod sources;
pub(crate) mod stored;
pub(crate) mod survival;

pub use answers::{read_parameters, read_revision, read_why};
#[doc(hidden)]
pub use cib::{read_cib, read_cib_piece};
pub use copies::{COPIES_LIMIT, copies_argv, read_copies};
pub use decode::{Decoded, FeedDecoder, RawOutput};
pub use drbd_options::read_drbd_options;
pub use errors::{connection_error, read_permission_hint, sudo_refused, tool_error};
pub use fence_setup::read_fence_setup;
pub use files::{FILES_LIMIT, files_argv, read_files};
pub use logs::{LOGS_LIMIT, logs_argv, read_logs};
pub use preview::{PREVIEW_LIMIT, preview_argv, read_preview};
pub use redact::without_secrets;
pub(crate) use sources::root_program;
pub use sources::{FeedOptions, KEEPALIVE, STREAM_DEADLINE, keepalive, node_program, tool_argv, tool_path, watch_argv};

pub(crate) use answers::read_fence_devices;
pub(crate) use cib::public_value;
pub(crate) use configuration::read_configuration;
pub(crate) use errors::is_denied;
pub(crate) use fence_setup::fence_setup;
pub(crate) use hatui_parsers::skeleton::milliseconds as read_milliseconds;
pub(crate) use redact::{cleaned_text, errors_without_secrets, quotes_secret};
pub(crate) use sections::locations;

pub use crate::model::Observation;

pub use crate::compat::observe::*;
