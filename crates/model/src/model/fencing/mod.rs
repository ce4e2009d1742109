//! The fence devices, and whether they can fence a node.

pub mod attempts;
pub mod evidence;
pub(super) mod fence_setup;
pub(super) mod fenceability;
pub mod identity;
pub mod platforms;
pub(crate) mod reason;
mod reset;
pub mod sbd;
