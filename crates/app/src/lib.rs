//! A connected cluster, with or without a screen: events go in, and effects come out as plain data.
//!
//! Begin with [`session`], which a command in a shell runs alone. [`app`] adds keys, selection and pages.
//!
//! - **A session knows no screen.** It takes only a `ClusterEvent`. An `App` wraps one, and learns from its `SessionNews` what to open or
//!   close (`app/news.rs`). Provisioning keeps an `App`, because its failover test draws the stage.
//! - **A node has one budget** (`session/budget.rs`), for the watchers and the checks. The watchers only keep its times. The status of a
//!   node that merely listens can be seconds behind that of the DC.
//! - **A difference between a node and the cluster counts only if the cluster stood still** while the node was read
//!   (`session/queries/equipment/tables.rs`).
//! - **A change is stored before it is sent**: a temporary one in the journal, an edit with its undo. Only an undo is sent again, once the
//!   status shows that it had no effect. On a full disk, a move's constraint, which expires by itself, is set without its entry.
//! - **Outages have one ledger** (`session/ledger`). Stopwatch, client and history write into it. Header, timeline, result, stage, times and
//!   metrics only read it. The screen shows the client's pause, and else the cluster's downtime; its phases add up to it.
//! - **Text is harmless.** A key that changes, cancels or ends something only requests an act (`app/acts.rs`), and one guard decides
//!   (`text/key_guard.rs`). It runs a deliberate key, or says what was not run.
//!
//! This crate is a part of `hatui`, and promises nothing by itself.
#![allow(missing_docs, reason = "most items are public only for the other crates of hatui")]

use hatui_action::{action, edit, forecast, sequence, situation, syntax};
use hatui_base::{input, secrets, spelling, wire};
use hatui_history as history;
use hatui_model::{model, observe};

pub mod app;
pub mod grammar;
pub mod pages;
pub mod session;
pub mod text;
