//! Builds, changes and completes a cluster: the cluster file (`Spec`) and the reports of the machines (`Facts`) give one pure plan. Its
//! steps run, and the machines are read again, until the plan is empty.
//!
//! Begin with [`provision`], `provision/example.toml` and `provision/plan`.
//!
//! - **The confirmed plan is the limit.** A later plan of a run may destroy nothing more, and add no downtime.
//! - **`provision complete` is a third planner**, beside those for own and adopted clusters. Its `Spec` is the running cluster plus the
//!   answers. It merges into the CIB as provisioning does, not by the patches of edits, because each change must be judged after the
//!   probes of the one before.
//! - **A completion has no list of dangers.** The findings of the set-up run on the planned cluster, and a part that brings harm is planned
//!   away (`provision/plan/complete/review.rs`).
//!
//! This crate is a part of `hatui`, and promises nothing by itself.
#![allow(missing_docs, reason = "most items are public only for the other crates of hatui")]

use hatui_action::{action, forecast, sequence, situation};
use hatui_base::{format, input, steps, wire};
use hatui_model::{model, observe};

pub mod provision;
