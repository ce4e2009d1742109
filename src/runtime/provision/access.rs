//! How the machines of a cluster file are reached, and whether they may be changed: by the options and the configuration.

use std::path::PathBuf;

use crate::cli::Options;
use crate::config::{ClusterConfig, Config, NodeAddress};
use crate::error::UserError;
use crate::provision::{Node, Spec};
use crate::runtime::select::{ConnectionSettings, HostPaths, read_config};

/// What a command does with the machines.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// It runs no step.
    Read,
    /// It may run steps and actions.
    Change,
}

/// The permission to connect to the machines of one cluster file. No step runs without one for [`Purpose::Change`].
#[derive(Debug, Clone)]
pub(crate) struct Access {
    purpose: Purpose,
    /// The ssh configuration to use instead of ~/.ssh/config.
    pub(crate) ssh_config: Option<PathBuf>,
    /// The ssh options for the nodes.
    pub(crate) ssh_options: Vec<(String, String)>,
    /// Whether sudo is needed for a user that is named only in the ssh configuration.
    pub(crate) sudo: bool,
}

impl Access {
    /// The access to the cluster of `spec`.
    ///
    /// # Errors
    ///
    /// `--cluster` names another cluster, or the purpose is a change and the cluster is read-only.
    pub(crate) fn request(
        purpose: Purpose,
        spec: &Spec,
        options: &Options,
        paths: &HostPaths,
    ) -> Result<Self, UserError> {
        // `apply` creates a configuration that does not exist yet.
        let is_missing = options.config.as_ref().is_some_and(|path| path.try_exists().is_ok_and(|exists| !exists));
        let is_needed = purpose == Purpose::Change || options.cluster.is_some();
        let config =
            if is_needed && !is_missing { read_config(options.config.as_deref(), paths)? } else { Config::default() };
        let mut settings = ConnectionSettings::new(options);
        if let Some(cluster) = selected(spec, options, &config)? {
            settings.add(cluster);
        }
        if purpose == Purpose::Change {
            refuse_read_only(options, Some((spec, &config)))?;
        }
        let ConnectionSettings { ssh_config, ssh_options, feeds, .. } = settings;
        Ok(Self { purpose, ssh_config, ssh_options, sudo: feeds.sudo })
    }

    /// The purpose that the access was requested for.
    pub(crate) fn purpose(&self) -> Purpose {
        self.purpose
    }
}

/// Fails with `--read-only`, and if a read-only cluster of the configuration may be the one that is described.
pub(crate) fn refuse_read_only(options: &Options, described: Option<(&Spec, &Config)>) -> Result<(), UserError> {
    if options.read_only {
        return Err(UserError::usage("refused: this command changes a cluster", "remove --read-only"));
    }
    let Some((spec, config)) = described else { return Ok(()) };
    // In doubt it is the same cluster: its entry may use ssh aliases, or another name.
    let protects = |(name, cluster): &(&String, &ClusterConfig)| {
        cluster.read_only && (**name == spec.name || shares_a_node(cluster, spec))
    };
    let Some((name, _)) = config.clusters.iter().find(protects) else { return Ok(()) };
    let fix = format!("remove `read-only` under [cluster.{name}] in the clusters file");
    Err(UserError::usage(format!("refused: the cluster {name} is read-only"), fix))
}

/// The entry that `--cluster` names; `None`: no such option, or the cluster of the file has no entry yet.
fn selected<'a>(spec: &Spec, options: &Options, config: &'a Config) -> Result<Option<&'a ClusterConfig>, UserError> {
    let Some(name) = &options.cluster else { return Ok(None) };
    let entry = config.clusters.get(name);
    let what = if entry.is_some_and(|cluster| !shares_a_node(cluster, spec)) {
        format!("--cluster {name} has other nodes than the cluster file of {}", spec.name)
    // The name of an adopted cluster comes from Corosync, that of its entry from its owner.
    } else if *name == spec.name || (spec.is_adopted && entry.is_some()) {
        return Ok(entry);
    } else {
        format!("--cluster {name}: the cluster file describes {}", spec.name)
    };
    Err(UserError::usage(what, format!("name the cluster file of {name}")))
}

/// Whether a cluster of the configuration has one of these nodes: by address, ssh destination or name.
pub(crate) fn shares_a_node(cluster: &ClusterConfig, spec: &Spec) -> bool {
    let host_of = |destination: &str| Some(NodeAddress::parse(destination).ok()?.host);
    let is_node = |host: &str, node: &Node| {
        node.address.to_string() == host
            || node.ssh.as_deref().and_then(host_of).as_deref() == Some(host)
            || node.name.split('.').next() == host.split('.').next()
    };
    let mut hosts = cluster.nodes.iter().filter_map(|node| host_of(node));
    hosts.any(|host| spec.nodes.iter().chain(&spec.leaving).any(|node| is_node(&host, node)))
}
