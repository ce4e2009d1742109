//! The new cluster in `clusters.toml`, so that `hatui --cluster NAME` monitors it.

use std::fmt::Write as _;
use std::net::IpAddr;
use std::path::Path;

use super::super::{Context, print};
use super::{ProvisionContext, known_hosts};
use crate::commands::clusters_file::{self, nodes_line};
use crate::config::file::Config;
use crate::error::UserError;
use crate::provision::spec::{Node, Spec};
use crate::runtime::provision::{KnownHosts, proxy_command, shares_a_node};
use crate::runtime::stream::print_notice;
use crate::runtime::user_file;
use crate::secrets::{Exception, Outgoing};

/// Adds the cluster to `clusters.toml`, or prints its lines if that is not possible, and prints how to monitor it.
pub(super) fn add_and_print(context: &Context, provisioning: &ProvisionContext) -> Result<(), UserError> {
    if let Some(lines) = add(context, &provisioning.spec, &provisioning.folder) {
        print(&format!("Add these lines to clusters.toml:\n\n{lines}\n"))?;
    }
    print(&format!("Monitor it: hatui --cluster {}\n", provisioning.spec.name))?;
    Ok(())
}

/// Adds the cluster to the end of `clusters.toml`. Returns its lines if that is not possible.
pub(super) fn add(context: &Context, spec: &Spec, folder: &Path) -> Option<String> {
    let lines = entry(spec, &known_hosts(folder, spec), proxy_command(spec, context.options.ssh_config.as_deref()));
    let Some(path) = &clusters_file::path(context) else { return Some(lines) };
    let Some(text) = clusters_file::read(path) else { return Some(lines) };
    match Config::parse(&text, path).ok().and_then(|mut config| config.clusters.remove(&spec.name)) {
        Some(known) if shares_a_node(&known, spec) => {
            // Nodes were added, removed or moved. Lines that the user edited stay.
            let old = lines
                .replace(&nodes_line(spec.nodes.iter().map(Node::login)), &nodes_line(known.nodes.iter().cloned()));
            let is_own = known
                .nodes
                .iter()
                .all(|node| node.split_once('@').is_some_and(|(_, host)| host.parse::<IpAddr>().is_ok()));
            let is_written = || is_own && text.contains(&old) && replace_list(path, text.replace(&old, &lines)).is_ok();
            (old != lines && !is_written() && known.nodes.len() != spec.nodes.len())
                .then(|| format!("# Instead of its present lines:\n{lines}"))
        }
        Some(_) => Some(format!("# Instead of the present cluster with this name, which has other nodes:\n{lines}")),
        None => (!clusters_file::append(path, &lines)).then_some(lines),
    }
}

/// Removes the host keys of a destroyed cluster, and its lines in `clusters.toml` unless the user edited them.
pub(super) fn remove(context: &Context, ProvisionContext { spec, folder, .. }: &ProvisionContext) {
    let keys = known_hosts(folder, spec);
    let lines = entry(spec, &keys, proxy_command(spec, context.options.ssh_config.as_deref()));
    let mut known = KnownHosts::read(&keys);
    known.remove(&spec.nodes.iter().chain(&spec.leaving).map(|node| node.address).collect::<Vec<_>>());
    known.write(&keys);
    let Some(path) = &clusters_file::path(context) else { return };
    let Some(rest) = clusters_file::read(path).and_then(|text| without_entry(&text, &lines)) else { return };
    if let Err(error) = replace_list(path, rest) {
        print_notice(&format!("hatui: {} stays in {}: {error}", spec.name, path.display()));
    }
}

/// A file without the lines of a cluster; `None`: it does not have exactly these.
fn without_entry(text: &str, lines: &str) -> Option<String> {
    let (before, after) = text.split_once(lines)?;
    (after.trim().is_empty() || after.trim_start().starts_with('[')).then(|| format!("{before}{}", after.trim_start()))
}

/// The lines of the cluster. `proxy_command`: the `ProxyCommand`.
fn entry(spec: &Spec, known_hosts: &Path, proxy_command: Option<String>) -> String {
    let mut lines = format!("[cluster.{}]\n{}", spec.name, nodes_line(spec.nodes.iter().map(Node::login)));
    if spec.nodes.iter().any(|node| node.user != "root") {
        lines.push_str("sudo = true\n");
    }
    if spec.machines.is_some() {
        let path = toml::Value::String(format!("\"{}\"", known_hosts.display()));
        let proxy_command = proxy_command.map_or_else(String::new, |proxy_command| {
            format!(", ProxyCommand = {}", toml::Value::String(proxy_command))
        });
        let _ = writeln!(lines, "ssh-options = {{ UserKnownHostsFile = {path}{proxy_command} }}");
    }
    lines
}

fn replace_list(path: &std::path::Path, text: String) -> std::io::Result<()> {
    user_file::replace(path, &Outgoing::whole(text, Exception::Configuration))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::provision::EXAMPLE;

    #[test]
    fn same_name_is_same_cluster_only_with_shared_node() {
        let spec = Spec::parse(EXAMPLE).unwrap();
        for (nodes, is_same) in [
            (r#""root@192.168.122.220", "192.168.122.222:22""#, true),
            (r#""ha-node-1.example.org", "other""#, true),
            (r#""root@10.0.0.1", "root@10.0.0.2""#, false),
        ] {
            let text = format!("[cluster.my_cluster]\nnodes = [{nodes}]\n");
            let config = Config::parse(&text, Path::new("/home/me/clusters.toml")).unwrap();
            assert_eq!(shares_a_node(config.cluster("my_cluster").unwrap(), &spec), is_same, "{nodes}");
        }
    }

    #[test]
    fn adding_and_removing_entry_preserves_user_text() {
        let spec = Spec::parse(EXAMPLE).unwrap();
        let path = Path::new("/home/me/clusters.toml");
        let proxy_command = "ssh -W '[%h]:%p' -- kvm-1";
        let lines = entry(&spec, Path::new("/home/me/my_cluster.known_hosts"), Some(proxy_command.to_owned()));
        for (text, is_possible) in [
            ("", true),
            ("# mine\n[cluster.shop]\nnodes = [\"a\"]", true),
            ("cluster = { shop = { nodes = [\"a\"] } }\n", false),
            ("not valid", false),
        ] {
            let added = clusters_file::text_to_append(text, &lines, path);
            assert_eq!(added.is_some(), is_possible, "{text}");
            let Some(added) = added else { continue };
            let config = Config::parse(&format!("{text}{added}"), path).unwrap();
            let cluster = config.cluster("my_cluster").unwrap();
            assert_eq!(cluster.nodes, ["root@192.168.122.220", "root@192.168.122.222"]);
            assert_eq!(cluster.ssh_options["UserKnownHostsFile"], "\"/home/me/my_cluster.known_hosts\"");
            assert_eq!(cluster.ssh_options["ProxyCommand"], proxy_command);
            assert_eq!(without_entry(&format!("{text}{added}"), &lines).as_deref().map(str::trim), Some(text));
            assert_eq!(without_entry(&format!("{text}{added}read-only = true\n"), &lines), None);
        }
    }
}
