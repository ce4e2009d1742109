//! Changes to a cluster: what would happen, the plan, its execution and its verdict; and drills and rolling runs, which consist of these.
//!
//! Begin with `action/intent.rs`, and follow one intent through `action/catalog`, `action/review` and `action/execution`.
//!
//! - **"Whole" has one definition** (`situation/gaps.rs`). Only that file can make a `WholeCluster`. A drill needs one for its next fault,
//!   and a rolling run waits for one before it marks a node as done. Each caller decides which gaps it tolerates; `GapTolerance` does so by
//!   their identities.
//! - **A return has one forecast** (`forecast/returns.rs`): the forecaster's answer to `node standby` and `node online`. A node that
//!   `cluster start` joins to a serving cluster is forecast like any action. Other starts have a question of their own, because they begin
//!   with the disks.
//! - **The first line is the worst line.** The headline of a preview, an answer or a verdict is selected from the details
//!   (`situation/headline.rs`).
//! - **An edit's objections are findings** (`edit/apply/review.rs`).
//! - **Drills and rolling runs only select the next step** (`sequence`). They are pure scripts, and a session carries out their orders.
//!   Each state goes to one `RunGuard` (`sequence/guard.rs`) with the `RunBudget` of the preview. A step that takes something away has a
//!   `Clearance` as its argument, and only the guard makes one.
//! - **The service comes before the run** (`action/open_outage.rs`). One that is down withholds each `Clearance`, and leads each result.
//! - **A run has a mark in the CIB.** Pacemaker decides each write of it, so no check in hatui can race (`sequence/mark.rs`).
//!
//! This crate is a part of `hatui`, and promises nothing by itself.
#![allow(missing_docs, reason = "most items are public only for the other crates of hatui")]

use hatui_base::{secrets, spelling, steps, wire};
use hatui_model::{model, observe};

pub mod action;
pub mod edit;
pub mod forecast;
pub mod sequence;
pub mod situation;
pub mod syntax;
