//! The fence devices: their settings, the call of their agents, and what is stored about them.

pub mod call;
pub mod evidence;
pub(crate) mod fence_setup;
mod host_map;
pub mod identity;
pub mod platforms;
pub mod sbd;
