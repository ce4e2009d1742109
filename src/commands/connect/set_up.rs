//! `hatui connect` on a terminal: from one node to a cluster that `hatui` alone opens.

use std::fmt::Write as _;
use std::process::ExitCode;

use super::UNAVAILABLE;
use crate::commands::logins::{JoinedCluster, SudoOffer, allow_prompts, join_cluster};
use crate::commands::{Context, clusters_file};
use crate::config::NodeAddress;
use crate::config::file::{ClusterConfig, Config};
use crate::error::UserError;
use crate::model::{argv, shell_line};
use crate::runtime::logins::{FirstLogin, show};
use crate::runtime::node_task::{MonitoredNode, login_error};
use crate::runtime::prompt;
use crate::runtime::select::{ConnectionSettings, SelectedNode, prepare_nodes};
use crate::runtime::start_folder::resolve;
use crate::runtime::stream::print_notice;
use crate::transport::{Borrowing, NewHostKeys, SshTarget};
use crate::wire::TransportError;

/// The cluster as `clusters.toml` would have it.
struct NewEntry {
    /// The nodes that were reached.
    nodes: Vec<String>,
    /// Those among them that are not proved to be members.
    strangers: Vec<String>,
    uses_sudo: bool,
    is_read_only: bool,
}

pub(super) async fn set_up(
    context: &Context,
    named: Vec<SelectedNode>,
    settings: &ConnectionSettings,
) -> Result<ExitCode, UserError> {
    let config = context.config()?;
    let mut selection = prepare_nodes(None, named, settings, &context.paths)?;
    allow_prompts(&selection);
    if let Some(ssh) = &selection.ssh {
        ssh.set_borrowing(Borrowing::IfRefused);
        ssh.set_host_keys(NewHostKeys::AsConfigured);
    }
    let JoinedCluster { logins, surveys } = match join_cluster(&mut selection, &config, SudoOffer::Made).await {
        Ok(joined) => joined,
        Err(failed) => {
            show(&format!("{}: {}", failed.host, failed.cause().ok_or_else(|| failed.error())?));
            print_notice("  fix: check the user and the password, then run this again");
            return Ok(ExitCode::from(UNAVAILABLE));
        }
    };

    let mut entry =
        NewEntry { nodes: Vec::new(), strangers: Vec::new(), uses_sudo: false, is_read_only: selection.read_only };
    let mut code = ExitCode::SUCCESS;
    for (node, login) in selection.nodes.iter().zip(&logins) {
        if report(node, login) {
            entry.nodes.push(address_of(node));
            if node.transport.sudo().is_some_and(|sudo| sudo.needs_own_password()) {
                entry.strangers.push(node.key.to_string());
            }
            entry.uses_sudo |= node.transport.sudo().is_some_and(|sudo| sudo.is_enabled());
        } else {
            code = ExitCode::from(UNAVAILABLE);
        }
    }
    if !entry.nodes.is_empty() {
        let name = surveys.iter().map(|survey| survey.cluster_name.as_str()).find(|name| !name.is_empty());
        offer_to_save(context, &config, &entry, name.unwrap_or("cluster"), code == ExitCode::SUCCESS).await;
    }
    if selection.nodes.iter().filter_map(|node| node.transport.ssh()).any(SshTarget::needs_prompt) {
        show("ssh prompts again for each command. To stay logged in, run this again with --keep 8h.");
    }
    Ok(code)
}

fn address_of(node: &MonitoredNode) -> String {
    node.transport.ssh().map_or_else(|| node.key.to_string(), SshTarget::address)
}

/// Prints the result for a node. Returns whether hatui can use it.
fn report(node: &MonitoredNode, login: &FirstLogin) -> bool {
    let sudo = node.transport.sudo();
    let failure = match (login, sudo.as_ref().and_then(|sudo| sudo.refusal())) {
        (FirstLogin::Reached, None) => {
            let way = if node.transport.ssh().is_some() { "connected" } else { "this host, no ssh needed" };
            let rights = if sudo.is_some_and(|sudo| sudo.is_enabled()) { ", with sudo" } else { "" };
            show(&format!("{}: {way}{rights}", node.key));
            return true;
        }
        (FirstLogin::Reached, Some(refusal)) => TransportError::Sudo(refusal),
        (FirstLogin::Failed(error), _) => error.clone(),
        (FirstLogin::Slow, _) => "timed out".into(),
    };
    let error = login_error(&node.transport, node.key.as_str(), &failure);
    show(&format!("{}: {}", node.key, error.word()));
    if error.cause != error.word() {
        show(&format!("  {}", error.cause));
    }
    show(&format!("  fix: {}", error.hint));
    false
}

async fn offer_to_save(context: &Context, config: &Config, entry: &NewEntry, cluster_name: &str, is_complete: bool) {
    let addresses: Vec<NodeAddress> = entry.nodes.iter().filter_map(|node| NodeAddress::parse(node).ok()).collect();
    let has = |cluster: &ClusterConfig, node: &NodeAddress| cluster.addresses().any(|own| own.is_same_machine(node));
    let mut known = config.clusters.iter().filter(|(_, cluster)| addresses.iter().any(|node| has(cluster, node)));
    if let Some((name, cluster)) = known.next() {
        if !addresses.iter().all(|node| has(cluster, node)) || (entry.uses_sudo && !cluster.sudo) {
            show(&format!(
                "clusters.toml has these nodes as {name}, with other settings. To use today's, write there:"
            ));
            entry.settings().lines().for_each(|line| show(&format!("  {line}")));
        }
        return show_call(context, (config.clusters.len() > 1).then_some(name));
    }

    let name = free_name(cluster_name, config);
    let Some(path) = clusters_file::path(context) else { return };
    if config.clusters.len() == 1 {
        print_notice("clusters.toml has another cluster. With two, `hatui` alone would need --cluster.");
    }
    if !is_complete {
        print_notice("Only the nodes that are connected would be saved.");
    }
    let has_doubt = entry.uses_sudo && !entry.strangers.is_empty();
    if has_doubt {
        show(&format!("Not proved to be a member: {}. A saved node gets sudo's password.", entry.strangers.join(", ")));
    }
    let question = format!("Save this cluster as {name} in {}?", path.display());
    if prompt::confirm(&question, config.clusters.is_empty() && is_complete && !has_doubt).await != Ok(true) {
        let mut context = context.clone();
        context.options.node.clone_from(&entry.nodes);
        context.options.sudo = entry.uses_sudo;
        return show(&format!("Not saved. Open the monitor with: {}", context.call_on_same_cluster(None)));
    }
    let mut lines = format!("[cluster.{name}]\n{}", entry.settings());
    if let Some(file) = context.options.ssh_config.as_deref().and_then(|file| std::path::absolute(resolve(file)).ok()) {
        let _ = writeln!(lines, "ssh-config = {}", toml::Value::from(file.display().to_string()));
    }
    if clusters_file::append(&path, &lines) {
        show_call(context, (!config.clusters.is_empty()).then_some(&name));
    } else {
        print_notice(&format!(
            "Cannot add to {}, which is unchanged. Add these lines yourself:\n\n{lines}",
            path.display()
        ));
    }
}

impl NewEntry {
    fn settings(&self) -> String {
        let sudo = if self.uses_sudo { "sudo = true\n" } else { "" };
        let read_only = if self.is_read_only { "read-only = true\n" } else { "" };
        format!("{}{sudo}{read_only}", clusters_file::nodes_line(self.nodes.iter().cloned()))
    }
}

fn show_call(context: &Context, cluster: Option<&String>) {
    let mut call = argv!["hatui"];
    if let Some(file) = &context.options.config {
        call = call.arg("--config").arg(file.display().to_string());
    }
    if let Some(name) = cluster {
        call = call.arg("--cluster").arg(name);
    }
    show(&format!("Open the monitor with: {}", shell_line(&call)));
}

/// A name for the file that needs no quotes, from the name that a node has reported.
fn free_name(reported: &str, config: &Config) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == '-';
    let plain: String = reported.chars().take(40).map(|c| if is_plain(c) { c } else { '_' }).collect();
    let plain = plain.trim_start_matches('-');
    let mut name = if plain.is_empty() { "cluster".to_owned() } else { plain.to_owned() };
    let stem = name.clone();
    let mut number = 1;
    while config.clusters.contains_key(&name) {
        number += 1;
        name = format!("{stem}-{number}");
    }
    name
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reported_name_adds_no_key_and_replaces_no_cluster() {
        let config = Config::parse("[cluster.shop]\nnodes = [\"a\"]\n", "clusters.toml".as_ref()).unwrap();
        let names = ["shop", "my_cluster", "a]\nsudo = true", "--"].map(|name| free_name(name, &config));
        assert_eq!(names, ["shop-2", "my_cluster", "a__sudo___true", "cluster"]);
    }
}
