//! The fence devices, and whether they can fence a node.

pub mod attempts;
pub mod call;
pub mod evidence;
pub(super) mod fence_setup;
pub(super) mod fenceability;
mod host_map;
pub mod identity;
pub mod platforms;
pub(crate) mod reason;
pub mod reset;
pub mod sbd;
