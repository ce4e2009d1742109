//! How the machines of a cluster file are reached, and whether they may be changed: by the options and `clusters.toml`.
//!
//! A command asks for `Purpose::Read` or `Purpose::Change`. `--read-only` and a read-only entry of `clusters.toml`
//! refuse the second, and no step runs on connections that were opened for the first.

use std::path::PathBuf;

use crate::cli::Options;
use crate::config::NodeAddress;
use crate::config::file::{ClusterConfig, Config};
use crate::error::UserError;
use crate::provision::spec::{Node, Spec};
use crate::runtime::select::{ConnectionSettings, HostPaths, read_clusters};
use crate::wire::without_domain;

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
    /// `--cluster` or `--node` names another cluster, or the purpose is a change and the cluster is read-only.
    pub(crate) fn request(
        purpose: Purpose,
        spec: &Spec,
        options: &Options,
        paths: &HostPaths,
    ) -> Result<Self, UserError> {
        // `apply` creates a `clusters.toml` that does not exist yet. The name may be a typing error, so the default one counts.
        let named =
            options.config.as_deref().filter(|path| options.cluster.is_some() || path.try_exists().unwrap_or(true));
        let is_needed = purpose == Purpose::Change || options.cluster.is_some();
        let config = if is_needed { read_clusters(named, paths)? } else { Config::default() };
        check_named_nodes(spec, options)?;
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

/// Fails with `--read-only`, and if a read-only cluster of `clusters.toml` may be the one that is described.
pub(crate) fn refuse_read_only(options: &Options, described: Option<(&Spec, &Config)>) -> Result<(), UserError> {
    if options.read_only {
        return Err(UserError::usage("refused: this command changes a cluster", "remove --read-only"));
    }
    let Some((spec, config)) = described else { return Ok(()) };
    // In doubt it is the same cluster. Only an entry of its own shows that equal node names are a coincidence.
    let has_own_entry = config.clusters.get(&spec.name).is_some_and(|own| overlap(own, spec) == Overlap::Destination);
    let suspicious = if has_own_entry { Overlap::Destination } else { Overlap::ShortName };
    let protects = |(name, cluster): &(&String, &ClusterConfig)| {
        cluster.read_only && (**name == spec.name || overlap(cluster, spec) >= suspicious)
    };
    let Some((name, _)) = config.clusters.iter().find(protects) else { return Ok(()) };
    let what = format!("refused: the cluster {name} is read-only");
    if *name == spec.name {
        return Err(UserError::usage(what, format!("to change it, remove `read-only` under [cluster.{name}]")));
    }
    let cause = format!("{} has one of its nodes, by address or by name", spec.name);
    let fix = "for another cluster, use other node names and addresses, or a clusters.toml of its own with --config";
    Err(UserError { cause, ..UserError::usage(what, fix) })
}

/// Fails unless each `--node` is a node of the file.
fn check_named_nodes(spec: &Spec, options: &Options) -> Result<(), UserError> {
    for name in &options.node {
        if overlap_of_node(&NodeAddress::parse(name)?, spec) < Overlap::Name {
            let what = format!("--node {name}: no node of {} in the cluster file", spec.name);
            return Err(UserError::usage(what, "name the cluster file that has this node"));
        }
    }
    Ok(())
}

/// The entry that `--cluster` names; `None`: no such option, or the cluster of the file has no entry yet.
fn selected<'a>(spec: &Spec, options: &Options, config: &'a Config) -> Result<Option<&'a ClusterConfig>, UserError> {
    let Some(name) = &options.cluster else { return Ok(None) };
    let entry = config.clusters.get(name);
    let shared = entry.map(|cluster| overlap(cluster, spec));
    let what = if *name != spec.name {
        // The name of an adopted cluster comes from Corosync, that of its entry from its owner.
        if spec.is_adopted && shared == Some(Overlap::Destination) {
            return Ok(entry);
        }
        format!("--cluster {name}: the cluster file describes {}", spec.name)
    } else if shared.is_some_and(|shared| shared < Overlap::Name) {
        format!("--cluster {name} has other nodes than the cluster file")
    } else {
        return Ok(entry);
    };
    Err(UserError::usage(what, format!("name the cluster file of {name}")))
}

/// What a cluster of `clusters.toml` shares with a cluster file, from the weakest sign of one cluster to the strongest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Overlap {
    Nothing,
    /// The name of a node up to its first dot. Many clusters have a `ha-node-1`.
    ShortName,
    /// The whole name of a node, or its host with another port.
    Name,
    /// The host and the port that ssh connects to.
    Destination,
}

fn overlap(cluster: &ClusterConfig, spec: &Spec) -> Overlap {
    cluster.addresses().map(|listed| overlap_of_node(&listed, spec)).max().unwrap_or(Overlap::Nothing)
}

fn overlap_of_node(listed: &NodeAddress, spec: &Spec) -> Overlap {
    let compare = |node: &Node| {
        let login = NodeAddress::parse(&node.login());
        if login.as_ref().is_ok_and(|login| login.is_same_machine(listed)) {
            Overlap::Destination
        } else if login.is_ok_and(|login| login.host == listed.host)
            || [&node.name, &node.address.to_string()].contains(&&listed.host)
        {
            Overlap::Name
        } else if without_domain(&node.name) == without_domain(&listed.host) {
            Overlap::ShortName
        } else {
            Overlap::Nothing
        }
    };
    spec.nodes.iter().chain(&spec.leaving).map(compare).max().unwrap_or(Overlap::Nothing)
}

/// Whether a cluster of `clusters.toml` may have one of these nodes: by address, ssh destination or name.
pub(crate) fn shares_a_node(cluster: &ClusterConfig, spec: &Spec) -> bool {
    overlap(cluster, spec) != Overlap::Nothing
}
