//! What DRBD reports: copies, connections, resyncs and generations.

pub mod generations;
pub mod openers;
pub(crate) mod options;
pub(crate) mod replication;
pub(crate) mod split;
