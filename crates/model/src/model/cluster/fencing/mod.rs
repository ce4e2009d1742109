//! Whether the cluster can fence a node, and what its fencings have shown.

pub mod attempts;
mod devices;
pub(crate) mod fenceability;
pub mod pings;
pub(crate) mod reason;
pub mod reset;
