//! The past of a cluster: logs and scheduler inputs become incidents, each with its cause and its downtime.
//!
//! Begin with [`history`], and then `history/incidents`.
//!
//! - **Only the history finds a first failure** (`history/open.rs`). In trouble it is read for whoever looks. The model then selects the
//!   open incident for a finding, for the check before a start, and for the comparison of a node with its peer.
//!
//! This crate is a part of `hatui`, and promises nothing by itself.
#![allow(missing_docs, reason = "most items are public only for the other crates of hatui")]

use hatui_base::wire;
use hatui_model::{model, observe};

pub mod history;
