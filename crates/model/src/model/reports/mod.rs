//! The data of each node, with its source and its age.

pub(super) mod access;
pub mod answers;
pub(super) mod cluster_identity;
pub(super) mod connection;
mod daemons;
pub mod errors;
pub(super) mod facts;
pub mod machine;
pub mod observation;
pub(super) mod peer_names;
pub(super) mod route;
pub(crate) mod status_changes;
pub(super) mod status_refresh;
pub(super) mod view;
