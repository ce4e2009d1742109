//! `clusters.toml` as released: without the client.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde::Deserialize;

use super::file::{ClusterConfig as WorkingCluster, Config as WorkingConfig};
use crate::cli::ThemeChoice;
use crate::error::UserError;

/// The content of `clusters.toml`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// Colour theme.
    #[serde(default)]
    pub theme: Option<ThemeChoice>,
    /// Whether only ASCII characters are used.
    #[serde(default)]
    pub ascii: bool,
    /// Whether the mouse is used; default yes.
    #[serde(default)]
    pub mouse: Option<bool>,
    /// The clusters, by name.
    #[serde(default, rename = "cluster")]
    pub clusters: BTreeMap<String, ClusterConfig>,
}

/// One cluster of `clusters.toml`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct ClusterConfig {
    /// The nodes, as `[USER@]HOST[:PORT]`.
    pub nodes: Vec<String>,
    /// The default user.
    #[serde(default)]
    pub user: Option<String>,
    /// The default port.
    #[serde(default)]
    pub port: Option<u16>,
    /// The ssh configuration to use instead of ~/.ssh/config.
    #[serde(default)]
    pub ssh_config: Option<PathBuf>,
    /// Options from `ssh_config(5)`: `ProxyJump = "bastion"`.
    #[serde(default)]
    pub ssh_options: BTreeMap<String, String>,
    /// The polling interval of data that rarely changes, in seconds, 1 to 600; default 10.
    #[serde(default)]
    pub slow_interval: Option<u16>,
    /// The timeout of each tool on a node, in seconds, 1 to 120; default 15.
    #[serde(default)]
    pub tool_limit: Option<u16>,
    /// Whether privileged tools run with `sudo -n`.
    #[serde(default)]
    pub sudo: bool,
    /// Whether every change is refused: actions, provisioning and failover tests.
    #[serde(default)]
    pub read_only: bool,
    /// The findings that do not count for the verdict, as `ID` or `ID:SUBJECT`.
    #[serde(default)]
    pub ignore: Vec<String>,
}

impl Config {
    /// Parses the text of the `clusters.toml` at `path`.
    pub fn parse(text: &str, path: &Path) -> Result<Self, UserError> {
        WorkingConfig::parse(text, path).map(Into::into)
    }

    /// The cluster called `name`.
    pub fn cluster(&self, name: &str) -> Result<&ClusterConfig, UserError> {
        WorkingConfig::from(self.clone()).cluster(name).map(|_| &self.clusters[name])
    }
}

impl From<WorkingConfig> for Config {
    fn from(WorkingConfig { theme, ascii, mouse, clusters }: WorkingConfig) -> Self {
        Self { theme, ascii, mouse, clusters: clusters.into_iter().map(|(name, own)| (name, own.into())).collect() }
    }
}

impl From<Config> for WorkingConfig {
    fn from(Config { theme, ascii, mouse, clusters }: Config) -> Self {
        Self { theme, ascii, mouse, clusters: clusters.into_iter().map(|(name, own)| (name, own.into())).collect() }
    }
}

impl From<WorkingCluster> for ClusterConfig {
    fn from(cluster: WorkingCluster) -> Self {
        let WorkingCluster {
            nodes,
            user,
            port,
            ssh_config,
            ssh_options,
            slow_interval,
            tool_limit,
            sudo,
            read_only,
            ignore,
            ..
        } = cluster;
        Self { nodes, user, port, ssh_config, ssh_options, slow_interval, tool_limit, sudo, read_only, ignore }
    }
}

impl From<ClusterConfig> for WorkingCluster {
    fn from(cluster: ClusterConfig) -> Self {
        let ClusterConfig {
            nodes,
            user,
            port,
            ssh_config,
            ssh_options,
            slow_interval,
            tool_limit,
            sudo,
            read_only,
            ignore,
        } = cluster;
        Self {
            nodes,
            user,
            port,
            ssh_config,
            ssh_options,
            slow_interval,
            tool_limit,
            sudo,
            read_only,
            ignore,
            ..Self::default()
        }
    }
}
