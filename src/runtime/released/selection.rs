//! The released functions that take or return `clusters.toml`.

use std::path::Path;

use crate::cli::Options;
use crate::config::Config;
use crate::error::UserError;
use crate::runtime::select::{HostPaths, Selection, read_clusters, select_nodes};

/// Selects the nodes to monitor, and prepares ssh.
pub async fn select(options: &Options, config: &Config, paths: &HostPaths) -> Result<Selection, UserError> {
    select_nodes(options, &config.clone().into(), paths).await
}

/// Reads the given `clusters.toml`, or else the default one, which need not exist.
pub fn read_config(given: Option<&Path>, paths: &HostPaths) -> Result<Config, UserError> {
    read_clusters(given, paths).map(Into::into)
}
