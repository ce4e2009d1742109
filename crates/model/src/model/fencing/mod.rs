//! The fence devices, and whether they can fence a node.

pub mod attempts;
pub(super) mod fence_setup;
pub(super) mod fenceability;
pub mod identity;
pub(crate) mod reason;
mod reset;
pub mod sbd;
