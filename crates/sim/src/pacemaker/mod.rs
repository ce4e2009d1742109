//! Pacemaker: its CIB, its tools, its transitions and its fencer. The scheduler is in `policy`.

pub(super) mod cib_files;
pub(super) mod config;
pub(super) mod edit;
pub(super) mod fencing;
pub(super) mod live_commands;
pub(super) mod patch;
pub(super) mod preview;
pub(super) mod records;
mod refusals;
pub(super) mod status;
pub(super) mod transition;
pub(super) mod xml;
