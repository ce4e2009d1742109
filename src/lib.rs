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
mod error;
pub mod runtime;
pub mod transport;

use hatui_action::{action, edit, forecast, sequence, situation, syntax};
use hatui_app::{app, grammar, pages, session, text};
use hatui_base::{format, input, secrets, spelling, steps, wire};
use hatui_history as history;
use hatui_model::{model, observe};
use hatui_provision as provision;
use hatui_sim as sim;
use hatui_ui::{report, ui, wizard};
