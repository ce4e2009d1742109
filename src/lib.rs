//! hatui: monitors and manages Pacemaker, Corosync and DRBD clusters from a terminal.
//!
//! This library serves the program and its tests, and promises nothing.
//!
//! Each module is a layer. The pure ones come from the crates `hatui-*`.
//! `ARCHITECTURE.md` has their order, and the ways of a fact and of an action through them.
#![allow(missing_docs, reason = "most items are public only for the tests")]

pub mod cli;
pub mod commands;
pub mod config;
pub mod error;
pub mod runtime;
pub mod transport;

pub use hatui_action::action;
pub use hatui_app::app;
pub use hatui_base::{steps, wire};
pub use hatui_model::{model, observe};
pub use hatui_provision as provision;
pub use hatui_sim as sim;
pub use hatui_ui::{report, ui, wizard};

pub use hatui_action::{edit, forecast, sequence, situation, syntax};
pub use hatui_app::{session, text};

use hatui_app::pages;
use hatui_base::{format, input, secrets, spelling};
use hatui_history as history;
