//! Sequences of actions that run with nobody watching: drills, and rolling maintenance. No I/O.

pub mod drill;
pub(crate) mod released;
pub mod rolling;
