//! Reads the situations in `findings/*.toml` and `plans/situations.toml`, and plays them on the model.

pub(crate) mod cluster;
pub(crate) mod play;
pub(crate) mod replication;
pub(crate) mod situation;
pub(crate) mod words;
