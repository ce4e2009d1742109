//! What DRBD reports: copies, connections, resyncs and generations.

pub(super) mod agents;
pub mod generations;
pub mod openers;
pub(super) mod options;
pub(super) mod replication;
pub(super) mod replication_history;
pub(super) mod split;
pub mod stranded;
pub(super) mod traffic;
