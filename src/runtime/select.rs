//! Selects the nodes to monitor, and how to connect to each.

use core::time::Duration;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Once};

use super::node_task::MonitoredNode;
use super::start_folder;
use crate::cli::Options;
use crate::config::NodeAddress;
use crate::config::file::{ClusterConfig, Config};
use crate::error::UserError;
use crate::input::value::expand_home;
use crate::model::Text;
use crate::observe::{FeedOptions, tool_path};
use crate::runtime::stream::print_notice;
use crate::runtime::user_file;
use crate::transport::{Finished, Lane, SshOptions, SshTarget, Transport, is_overridden, runtime_directory};
use crate::wire::{Exit, NodeKey, without_domain};

/// The selected nodes and their settings.
#[derive(Debug, Clone)]
pub(crate) struct Selection {
    /// The name of the cluster in `clusters.toml`.
    pub title: Option<String>,
    /// The nodes.
    pub nodes: Vec<MonitoredNode>,
    /// Whether all actions are disabled.
    pub read_only: bool,
    /// The options for ssh.
    pub ssh: Option<Arc<SshOptions>>,
    /// The name of this host.
    pub host: Option<String>,
}

impl Selection {
    pub(crate) fn transports(&self) -> Vec<Transport> {
        self.nodes.iter().map(|node| node.transport.clone()).collect()
    }
}

/// Paths and host name from the environment.
#[derive(Debug, Clone, Default)]
pub(crate) struct HostPaths {
    /// The home directory.
    pub home: Option<PathBuf>,
    /// `$XDG_RUNTIME_DIR`.
    pub xdg_runtime: Option<PathBuf>,
    /// The default `clusters.toml`, which may not exist.
    pub clusters_file: Option<PathBuf>,
    /// The name of this host (`uname -n`).
    pub host: Option<String>,
}

/// The connection settings of a cluster.
#[derive(PartialEq, Eq)]
pub(crate) struct ConnectionSettings {
    pub(crate) ssh_config: Option<PathBuf>,
    pub(crate) ssh_options: Vec<(String, String)>,
    read_only: bool,
    pub(crate) feeds: FeedOptions,
}

impl ConnectionSettings {
    pub(crate) fn new(options: &Options) -> Self {
        Self {
            ssh_config: options.ssh_config.clone(),
            ssh_options: Vec::new(),
            read_only: options.read_only,
            feeds: FeedOptions { sudo: options.sudo, ..FeedOptions::default() },
        }
    }

    /// Adds the settings of a cluster in `clusters.toml`.
    pub(crate) fn add(&mut self, cluster: &ClusterConfig) {
        if self.ssh_config.is_none() {
            self.ssh_config.clone_from(&cluster.ssh_config);
        }
        self.ssh_options = cluster.ssh_options.clone().into_iter().collect();
        self.read_only |= cluster.read_only;
        self.feeds.sudo |= cluster.sudo;
        self.feeds.slow_s = cluster.slow_interval;
        self.feeds.limit_s = cluster.tool_limit;
    }
}

/// A selected node, with the defaults of its cluster.
pub(crate) struct SelectedNode {
    pub(crate) address: NodeAddress,
    /// Whether it is this host.
    pub(crate) local: bool,
}

/// Selects the nodes to monitor, and prepares ssh.
pub(crate) async fn select_nodes(
    options: &Options,
    config: &Config,
    paths: &HostPaths,
) -> Result<Selection, UserError> {
    let (title, named, settings) = requested_nodes(options, config, paths).await?;
    prepare_nodes(title, named, &settings, paths)
}

/// Prepares ssh for these nodes.
pub(crate) fn prepare_nodes(
    title: Option<String>,
    named: Vec<SelectedNode>,
    settings: &ConnectionSettings,
    paths: &HostPaths,
) -> Result<Selection, UserError> {
    let ssh = match prepare_ssh(settings.ssh_config.as_deref(), &settings.ssh_options, paths) {
        Ok(ssh) => Some(Arc::new(ssh)),
        // ssh is needed only if a remote node is added later.
        Err(_) if named.iter().all(|node| node.local) => None,
        Err(error) => return Err(error),
    };
    let nodes = watched(named, ssh.as_ref(), settings.feeds);
    Ok(Selection { title, nodes, read_only: settings.read_only, ssh, host: paths.host.clone() })
}

/// The nodes from `--cluster` or `--node`, else of the cluster this host belongs to, else of the only cluster in the file;
/// with the name of their cluster and the connection settings.
pub(crate) async fn requested_nodes(
    options: &Options,
    config: &Config,
    paths: &HostPaths,
) -> Result<(Option<String>, Vec<SelectedNode>, ConnectionSettings), UserError> {
    let mut settings = ConnectionSettings::new(options);
    let mut title = None;
    let named = if let Some(name) = &options.cluster {
        title = Some(name.clone());
        from_cluster(config.cluster(name)?, &mut settings, paths)?
    } else if !options.node.is_empty() {
        mark_local(parse_all(&options.node)?, paths)
    } else {
        match (detect().await, config.clusters.iter().collect::<Vec<_>>().as_slice()) {
            (Ok(nodes), _) => nodes,
            (Err(_), [(name, cluster)]) => {
                title = Some((*name).clone());
                from_cluster(cluster, &mut settings, paths)?
            }
            (Err(error), []) => return Err(error),
            (Err(_), several) => {
                let names: Vec<_> = several.iter().map(|(name, _)| name.as_str()).collect();
                return Err(UserError::usage(
                    "no cluster selected: clusters.toml has several",
                    format!("choose one with --cluster: {}", names.join(", ")),
                ));
            }
        }
    };
    // A read-only cluster stays so, if its nodes are named or detected. An entry that is selected has its own setting.
    let is_selected = |listed: NodeAddress| named.iter().any(|node| node.address.is_same_machine(&listed));
    settings.read_only |= title.is_none() && config.protected_nodes().any(is_selected);
    Ok((title, named, settings))
}

/// Adds the transport to each node: local for this host, ssh for the others.
fn watched(named: Vec<SelectedNode>, ssh: Option<&Arc<SshOptions>>, options: FeedOptions) -> Vec<MonitoredNode> {
    let each = unique(named).into_iter().filter_map(|(key, node)| {
        let transport = match (ssh, node.local) {
            (_, true) => Transport::Local,
            (Some(ssh), false) => Transport::Ssh(SshTarget {
                host: node.address.host,
                user: node.address.user,
                port: node.address.port,
                options: Arc::clone(ssh),
            }),
            (None, false) => return None,
        };
        Some(MonitoredNode { key, transport, options })
    });
    each.collect()
}

fn from_cluster(
    cluster: &ClusterConfig,
    settings: &mut ConnectionSettings,
    paths: &HostPaths,
) -> Result<Vec<SelectedNode>, UserError> {
    settings.add(cluster);
    Ok(mark_local(configured_nodes(cluster)?, paths))
}

/// The nodes of a cluster in `clusters.toml`, with its default user and port.
fn configured_nodes(cluster: &ClusterConfig) -> Result<Vec<SelectedNode>, UserError> {
    let mut named = parse_all(&cluster.nodes)?;
    for node in &mut named {
        node.address = cluster.with_defaults(node.address.clone());
    }
    Ok(named)
}

/// One node with the settings that it gets when its cluster is opened: the cluster of `--cluster`, else the first in
/// `clusters.toml` that has this node. A user or port in `node` wins.
pub(crate) fn single_node(
    node: &str,
    options: &Options,
    config: &Config,
    paths: &HostPaths,
) -> Result<(Vec<SelectedNode>, ConnectionSettings), UserError> {
    let (mut settings, mut address) = (ConnectionSettings::new(options), NodeAddress::parse(node)?);
    let clusters = match &options.cluster {
        Some(name) => vec![config.cluster(name)?],
        None => config.clusters.values().collect(),
    };
    for cluster in clusters {
        let same = |known: &SelectedNode| {
            let port = known.address.port.unwrap_or(22);
            known.address.host == address.host && address.port.is_none_or(|given| given == port)
        };
        let known = configured_nodes(cluster)?.into_iter().find(same).map(|known| known.address);
        if known.is_some() || options.cluster.is_some() {
            settings.add(cluster);
            // A member that the file does not name is reached like the others.
            let (user, port) = known.map_or((cluster.user.clone(), cluster.port), |known| (known.user, known.port));
            address.user = address.user.or(user);
            address.port = address.port.or(port);
            break;
        }
    }
    Ok((mark_local(vec![SelectedNode { address, local: false }], paths), settings))
}

/// Marks this host, which needs no ssh. An address with a user or a port is always reached by ssh.
fn mark_local(mut named: Vec<SelectedNode>, paths: &HostPaths) -> Vec<SelectedNode> {
    for node in named.iter_mut().filter(|node| node.address.user.is_none() && node.address.port.is_none()) {
        node.local = is_local_host(paths.host.as_deref(), &node.address.host);
    }
    named
}

/// Whether `name` is this host's name `own`, with or without the domain.
pub(super) fn is_local_host(own: Option<&str>, name: &str) -> bool {
    let own = own.unwrap_or_default();
    let short = without_domain(own);
    !own.is_empty() && (name.eq_ignore_ascii_case(own) || name.eq_ignore_ascii_case(short))
}

fn parse_all(nodes: &[String]) -> Result<Vec<SelectedNode>, UserError> {
    nodes.iter().map(|node| Ok(SelectedNode { address: NodeAddress::parse(node)?, local: false })).collect()
}

/// Prepares ssh with another configuration than `~/.ssh/config`, if given, and with options that come before it.
pub(crate) fn prepare_ssh(
    config: Option<&Path>,
    options: &[(String, String)],
    paths: &HostPaths,
) -> Result<SshOptions, UserError> {
    let what = "cannot create the directory for ssh control sockets";
    let hint = "check the permissions of $XDG_RUNTIME_DIR and /tmp";
    if let Some(path) = config.filter(|path| !start_folder::resolve(path).is_file()) {
        let message = format!("no such ssh configuration: {}", path.display());
        return Err(UserError::usage(message, "check --ssh-config, or `ssh-config` in clusters.toml"));
    }
    warn_of_overridden(options);
    let config = match config {
        Some(config) => std::path::absolute(start_folder::resolve(config)).ok(),
        None => paths.home.as_ref().map(|home| home.join(".ssh/config")),
    };
    let directory = runtime_directory(paths.xdg_runtime.as_deref())
        .map_err(|error| UserError::outside(what, error.to_string(), hint))?;
    SshOptions::prepare(&directory, config.as_deref(), options)
        .map_err(|error| UserError::outside(what, error.to_string(), hint))
}

/// Prints a line for each option without an effect. Only once: a command can prepare ssh several times.
fn warn_of_overridden(options: &[(String, String)]) {
    static WARNED: Once = Once::new();
    let overridden: Vec<_> = options.iter().filter(|(name, value)| is_overridden(name, value)).collect();
    if overridden.is_empty() {
        return;
    }
    WARNED.call_once(|| {
        for (name, _) in overridden {
            print_notice(&format!("hatui: `{name}` in ssh-options has no effect: hatui sets this option"));
        }
    });
}

/// The keys of the nodes: the host, with the port if several nodes have the same host.
fn unique(named: Vec<SelectedNode>) -> Vec<(NodeKey, SelectedNode)> {
    let hosts: Vec<String> = named.iter().map(|node| node.address.host.clone()).collect();
    let mut keyed: Vec<(NodeKey, SelectedNode)> = Vec::new();
    for node in named {
        let shared = hosts.iter().filter(|host| **host == node.address.host).count() > 1;
        let key = match (shared, node.address.port) {
            (true, Some(port)) => NodeKey::new(&format!("{}:{port}", node.address.host)),
            _ => NodeKey::new(&node.address.host),
        };
        if !keyed.iter().any(|(known, _)| *known == key) {
            keyed.push((key, node));
        }
    }
    keyed
}

/// The error if no node is selected. `cause`: this host has Pacemaker, but listing its nodes failed.
fn no_cluster_error(cause: Option<String>) -> UserError {
    let hint = "name one node: `hatui connect USER@HOST`, or try `hatui demo`";
    let Some(cause) = cause else {
        return UserError::usage("no cluster selected: this host is not a cluster node", hint);
    };
    let what = "no cluster selected: cannot list the nodes of this host's cluster";
    let hint = format!("start Pacemaker, run hatui as root or as a member of haclient, or {hint}");
    UserError::unknown(what, cause, hint)
}

/// Lists the nodes of the cluster that this host belongs to.
async fn detect() -> Result<Vec<SelectedNode>, UserError> {
    let local = Transport::Local.connect(Duration::from_secs(1)).await.map_err(|_| no_cluster_error(None))?;
    let limit = Duration::from_secs(5);
    let name = local.run(&tool_path("crm_node").arg("-n"), Lane::Command, limit).await;
    if name.exit == Exit::Code(127) {
        return Err(no_cluster_error(None));
    }
    let list = local.run(&tool_path("crm_node").arg("-l"), Lane::Command, limit).await;
    parse_detected(&name, &list)
}

/// The nodes from the output of `crm_node -n` and `crm_node -l`.
fn parse_detected(name: &Finished, list: &Finished) -> Result<Vec<SelectedNode>, UserError> {
    for (flag, output) in [("-n", name), ("-l", list)] {
        match &output.exit {
            Exit::Code(0) => {}
            // Pacemaker is not installed.
            Exit::Code(127) => return Err(no_cluster_error(None)),
            exit => {
                let cause = Text::from_bytes(output.stderr.trim_ascii());
                let cause = if cause.is_empty() { exit.to_string() } else { cause.to_string() };
                return Err(no_cluster_error(Some(format!("crm_node {flag}: {cause}"))));
            }
        }
    }
    let name = String::from_utf8_lossy(&name.stdout);
    let unlisted = || no_cluster_error(Some(format!("crm_node -l does not list {}", Text::new(name.trim()))));
    parse_node_list(name.trim(), &String::from_utf8_lossy(&list.stdout)).ok_or_else(unlisted)
}

/// The nodes in `list`, the output of `crm_node -l`; `None` if `name`, this host, is not among them.
fn parse_node_list(name: &str, list: &str) -> Option<Vec<SelectedNode>> {
    let named: Vec<SelectedNode> = members(list)
        .into_iter()
        .filter_map(|member| {
            let local = member == name;
            Some(SelectedNode { address: NodeAddress::parse(&member).ok()?, local })
        })
        .collect();
    named.iter().any(|node| node.local).then_some(named)
}

/// The names in the output of `crm_node -l`: lines with id, name and state. Remote nodes have no id.
fn members(list: &str) -> Vec<String> {
    list.lines()
        .filter_map(|line| {
            let mut tokens = line.split_whitespace();
            tokens.next()?.parse::<u32>().ok().filter(|number| *number > 0)?;
            tokens.next().filter(|name| *name != "(null)").map(str::to_owned)
        })
        .collect()
}

/// Reads `clusters.toml`. A missing file counts as empty, unless the user named it.
pub(crate) fn read_clusters(given: Option<&Path>, paths: &HostPaths) -> Result<Config, UserError> {
    let Some(path) = given.or(paths.clusters_file.as_deref()) else { return Ok(Config::default()) };
    match user_file::read_text(&expand_home(path, paths.home.as_deref())) {
        Ok(text) => Ok(Config::parse(&text, path)?.with_home(paths.home.as_deref())),
        Err(error) if given.is_none() && error.is_missing => Ok(Config::default()),
        Err(error) => Err(UserError::config(format!("cannot read {}", path.display()), error.cause, error.fix)),
    }
}

#[cfg(test)]
mod tests {
    use hatui_test_harness::TempFolder;

    use super::*;

    #[test]
    fn members_parse_from_node_list() {
        let list = "1 ha-node-1 member\n2 ha-node-2 lost\n0 far member\n3 (null) lost\n\nerror: x\n";
        assert_eq!(members(list), ["ha-node-1", "ha-node-2"]);
    }

    #[test]
    fn detected_nodes_use_ssh_except_local_host() {
        let named = parse_node_list("ha-node-2", "1 ha-node-1 member\n2 ha-node-2 member\n3 ha-node-3 lost\n").unwrap();
        let hosts: Vec<_> = named.iter().map(|node| (node.address.host.as_str(), node.local)).collect();
        assert_eq!(hosts, [("ha-node-1", false), ("ha-node-2", true), ("ha-node-3", false)]);
        let directory = TempFolder::new("select");
        let ssh = Arc::new(SshOptions::prepare(&directory, None, &[]).unwrap());
        let transports: Vec<_> = watched(named, Some(&ssh), FeedOptions::default())
            .into_iter()
            .map(|node| match node.transport {
                Transport::Ssh(target) => format!("{} by ssh to {}", node.key, target.host),
                Transport::Local => format!("{} here", node.key),
                Transport::Simulated(..) | Transport::Machine(..) | Transport::Recorded(_) => unreachable!(),
            })
            .collect();
        assert_eq!(transports, ["ha-node-1 by ssh to ha-node-1", "ha-node-2 here", "ha-node-3 by ssh to ha-node-3"]);
        // This host is not in the list.
        assert!(parse_node_list("ha-node-9", "1 ha-node-1 member\n").is_none());
    }

    #[test]
    fn named_local_host_needs_no_ssh() {
        let is_local = |own: &str, node: &str| {
            let paths = HostPaths { host: (!own.is_empty()).then(|| own.to_owned()), ..HostPaths::default() };
            mark_local(parse_all(&[node.to_owned()]).unwrap(), &paths)[0].local
        };
        assert!(is_local("ha-node-1", "ha-node-1") && is_local("ha-node-1", "HA-node-1"));
        assert!(
            is_local("ha-node-1.example.org", "ha-node-1")
                && is_local("ha-node-1.example.org", "ha-node-1.example.org")
        );
        // A name in another domain may be another host; so may anything where this host has no name.
        assert!(
            !is_local("ha-node-1", "ha-node-1.example.org")
                && !is_local("ha-node-1", "ha-node-2")
                && !is_local("", "ha-node-1")
        );
        for by_ssh in ["root@ha-node-1", "ha-node-1:22"] {
            assert!(!is_local("ha-node-1", by_ssh), "{by_ssh}");
        }
        let mut settings = ConnectionSettings::new(&Options::default());
        let file = "[cluster.shop]\nnodes = [\"ha-node-1\", \"ha-node-2\"]\n[cluster.far]\nnodes = [\"ha-node-1\"]\nuser = \"root\"\n";
        let config = Config::parse(file, Path::new("clusters.toml")).unwrap();
        let paths = HostPaths { host: Some("ha-node-1".to_owned()), ..HostPaths::default() };
        let mut local = |name: &str| -> Vec<bool> {
            let named = from_cluster(config.cluster(name).unwrap(), &mut settings, &paths).unwrap();
            named.iter().map(|node| node.local).collect()
        };
        assert_eq!((local("shop"), local("far")), (vec![true, false], vec![false]));
    }

    #[test]
    fn single_node_gets_cluster_settings() {
        let file = "[cluster.far]\nnodes = [\"a\", \"me@b:2222\"]\nuser = \"night\"\nport = 23\nssh-config = \"/far\"\n\
                    ssh-options = { ProxyJump = \"bastion\" }\n[cluster.near]\nnodes = [\"c\"]\n";
        let config = Config::parse(file, Path::new("clusters.toml")).unwrap();
        let resolve = |node: &str, cluster: Option<&str>| {
            let options = Options { cluster: cluster.map(str::to_owned), ..Options::default() };
            let (mut named, settings) = single_node(node, &options, &config, &HostPaths::default()).unwrap();
            let NodeAddress { user, port, .. } = named.remove(0).address;
            let jumps = settings.ssh_options == [("ProxyJump".to_owned(), "bastion".to_owned())];
            assert_eq!(jumps, settings.ssh_config == Some(PathBuf::from("/far")), "{node}");
            (user.unwrap_or_default(), port, jumps)
        };
        let expected = |user: &str, port: Option<u16>, jumps: bool| (user.to_owned(), port, jumps);
        assert_eq!(resolve("a", None), expected("night", Some(23), true));
        assert_eq!(resolve("b", None), expected("me", Some(2222), true));
        assert_eq!(resolve("root@b", None), expected("root", Some(2222), true), "what is typed wins");
        assert_eq!(resolve("b:24", None), expected("", Some(24), false), "another node");
        assert_eq!(resolve("c", None), expected("", None, false));
        assert_eq!(resolve("d", None), expected("", None, false), "in no cluster");
        assert_eq!(
            resolve("d", Some("far")),
            expected("night", Some(23), true),
            "a member that the file does not name"
        );
    }

    #[test]
    fn failing_crm_node_differs_from_missing_pacemaker() {
        let output = |exit: u8, out: &str, err: &str| Finished {
            exit: Exit::Code(exit),
            stdout: out.as_bytes().to_vec(),
            stderr: err.as_bytes().to_vec(),
        };
        let own_name = output(0, "ha-node-1\n", "");
        let list = output(0, "1 ha-node-1 member\n2 ha-node-2 lost\n", "");
        assert_eq!(parse_detected(&own_name, &list).unwrap().len(), 2);
        let error = parse_detected(&output(127, "", "not found"), &list).err().unwrap();
        assert!(error.what.contains("not a cluster node"), "{error}");
        for (name, list, cause) in [
            (
                &output(102, "", "error: Could not connect: Permission denied\n"),
                &list,
                "crm_node -n: error: Could not connect: Permission denied",
            ),
            (&own_name, &output(102, "", ""), "crm_node -l: exit 102"),
            (&own_name, &output(0, "1 ha-node-9 member\n", ""), "crm_node -l does not list ha-node-1"),
        ] {
            let error = parse_detected(name, list).err().unwrap();
            assert!(error.what.contains("cannot list the nodes"), "{error}");
            assert_eq!(error.cause, cause);
            assert_eq!(error.exit_code(), 3);
        }
    }

    #[test]
    fn two_ports_of_one_host_are_two_nodes() {
        let nodes = parse_all(&["h:22022".to_owned(), "h:22023".to_owned(), "x".to_owned(), "x".to_owned()]).unwrap();
        let keys: Vec<_> = unique(nodes).into_iter().map(|(key, _)| key.to_string()).collect();
        assert_eq!(keys, ["h:22022", "h:22023", "x"]);
    }
}
