//! `hatui connect`: plain ssh on the terminal, which can ask for host keys and passphrases.
#![expect(clippy::disallowed_methods, reason = "ssh needs the terminal itself, not a transport")]

use std::io::Write as _;
use std::process::ExitCode;

use super::Context;
use crate::error::UserError;
use crate::runtime::select::{SelectedNode, requested_nodes, single_node};

/// Connects once to each of `nodes`, by default to those that the monitor would connect to, and prints the results. Each gets
/// the settings of its cluster in `clusters.toml`.
pub async fn connect(context: &Context, nodes: &[String]) -> Result<ExitCode, UserError> {
    let (options, config, paths) = (&context.options, context.config()?, &context.paths);
    let selected = if nodes.is_empty() {
        let (_, named, settings) = requested_nodes(options, &config, paths).await?;
        vec![(named, settings)]
    } else {
        nodes
            .iter()
            .chain(&options.node)
            .map(|node| single_node(node, options, &config, paths))
            .collect::<Result<_, _>>()?
    };
    let mut out = std::io::stderr();
    let mut failed = 0_u8;
    for (SelectedNode { address, local }, settings) in
        selected.iter().flat_map(|(named, settings)| named.iter().map(move |target| (target, settings)))
    {
        if *local {
            let _ = writeln!(out, "{}: this host, no ssh needed", address.host);
            continue;
        }
        let mut command = tokio::process::Command::new("ssh");
        if let Some(file) = &settings.ssh_config {
            command.arg("-F").arg(file);
        }
        for (name, value) in &settings.ssh_options {
            command.arg("-o").arg(format!("{name}={value}"));
        }
        if let Some(user) = &address.user {
            command.arg("-l").arg(user);
        }
        if let Some(port) = address.port {
            command.arg("-p").arg(port.to_string());
        }
        let _ = writeln!(out, "{}: connecting {}", address.host, context.ellipsis());
        let status =
            command.arg("--").arg(&address.host).arg("true").status().await.map_err(|error| {
                UserError::outside("cannot start ssh", error.to_string(), "install the OpenSSH client")
            })?;
        if status.success() {
            let _ = writeln!(out, "{}: connected", address.host);
        } else {
            failed = failed.saturating_add(1);
            let _ = writeln!(out, "{}: connection failed; see the ssh error above", address.host);
        }
    }
    Ok(if failed == 0 { ExitCode::SUCCESS } else { ExitCode::from(69) })
}
