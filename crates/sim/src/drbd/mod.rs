//! DRBD: its kernel side, `drbdadm`, its agent and its fence handler.

pub(super) mod agent;
pub(super) mod data;
pub(super) mod drbdadm;
pub(super) mod fence_peer;
pub(super) mod links;
pub(super) mod log;
pub(super) mod quorum;
pub(super) mod replication;
pub(super) mod resync;
pub(super) mod roles;
pub(super) mod states;
