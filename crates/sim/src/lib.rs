//! A simulated cluster for the demo and the tests. It answers a command with what the real tool would print.
//!
//! Begin with [`sim`], and with a scenario in `sim/scenarios`. This crate shares no code with the parsers or the model, so that it cannot
//! repeat their mistakes.
//!
//! This crate is a part of `hatui`, and promises nothing by itself.
#![allow(missing_docs, reason = "most items are public only for the other crates of hatui")]

use hatui_base::wire;

pub mod sim;
