//! What the reports of all nodes show about a DRBD resource.

pub(crate) mod agents;
mod split;
pub mod stranded;
