//! What people and scripts see: the screen ([`ui`]), the text and JSON of the commands ([`report`]), and the wizard of provisioning.
//!
//! Begin with `ui::draw`, which changes nothing.
//!
//! - **Each frame is searched for secrets before it is sent** (`ui/finish.rs`).
//! - **A click finds its target by regions that were recorded while drawing** (`ui/hits.rs`). It acts at once, but confirms only what has
//!   been seen for a moment.
//! - **The wizard's keys pass the same guard as the monitor's** (`wizard/acts.rs`).
//!
//! This crate is a part of `hatui`, and promises nothing by itself.
#![allow(missing_docs, reason = "most items are public only for the other crates of hatui")]

use hatui_action::{action, forecast, sequence, situation};
use hatui_app::{app, pages, session, text};
use hatui_base::{secrets, steps, wire};
use hatui_history as history;
use hatui_model::model;
use hatui_provision as provision;

pub mod report;
pub mod ui;
pub mod wizard;
