//! The fence devices, and whether they can fence a node.

pub(crate) mod attempts;
pub(super) mod fence_setup;
pub(super) mod fenceability;
pub(crate) mod identity;
pub(crate) mod reason;
mod reset;
pub(crate) mod sbd;
