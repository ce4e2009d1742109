//! The data of each node, with its source and its age.

pub(super) mod access;
pub mod answers;
pub(super) mod cluster_identity;
pub(super) mod connection;
pub(super) mod corosync;
pub mod errors;
pub(super) mod facts;
pub(super) mod first_round;
pub mod logs;
pub mod machine;
pub mod observation;
pub(super) mod status_refresh;
pub mod values;
pub(super) mod view;
