//! `hatui connect`: the set-up of a cluster, a test of the logins with plain ssh, and the connections that are kept.
#![expect(clippy::disallowed_methods, reason = "ssh needs the terminal itself, not a transport")]

mod set_up;

use core::time::Duration;
use std::process::ExitCode;
use std::sync::Arc;

use super::Context;
use crate::error::UserError;
use crate::model::units::{count, format_seconds};
use crate::observe::connection_error;
use crate::runtime::logins::{has_terminal, show};
use crate::runtime::select::{ConnectionSettings, SelectedNode, prepare_ssh, requested_nodes, single_node};
use crate::runtime::start_folder;
use crate::runtime::stream::print_notice;
use crate::transport::{LoginFailure, SshTarget, close_all_kept, runtime_directory};

/// The exit code if a node was not reached.
const UNAVAILABLE: u8 = 69;

/// On a terminal, sets up the cluster of these nodes. Otherwise, and for nodes of several clusters, it only connects.
pub(super) async fn set_up_or_connect(context: &Context, nodes: &[String]) -> Result<ExitCode, UserError> {
    let mut groups = selected(context, nodes).await?.into_iter();
    if let Some((mut named, settings)) = groups.next().filter(|_| has_terminal()) {
        for (more, other) in groups {
            if other != settings {
                return connect(context, nodes).await;
            }
            named.extend(more);
        }
        return Box::pin(set_up::set_up(context, named, &settings)).await;
    }
    connect(context, nodes).await
}

/// Connects once to each of `nodes`, by default to those that the monitor would connect to, and prints the results. Each gets
/// the settings of its cluster in `clusters.toml`.
pub(crate) async fn connect(context: &Context, nodes: &[String]) -> Result<ExitCode, UserError> {
    let selected = selected(context, nodes).await?;
    let mut failed = 0_u8;
    for (SelectedNode { address, local }, settings) in
        selected.iter().flat_map(|(named, settings)| named.iter().map(move |target| (target, settings)))
    {
        if *local {
            print_notice(&format!("{}: this host, no ssh needed", address.host));
            continue;
        }
        let mut command = tokio::process::Command::new("ssh");
        if let Some(file) = &settings.ssh_config {
            command.arg("-F").arg(start_folder::resolve(file));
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
        print_notice(&format!("{}: connecting {}", address.host, context.ellipsis()));
        let status =
            command.arg("--").arg(&address.host).arg("true").status().await.map_err(|error| {
                UserError::outside("cannot start ssh", error.to_string(), "install the OpenSSH client")
            })?;
        if status.success() {
            print_notice(&format!("{}: connected", address.host));
        } else {
            failed = failed.saturating_add(1);
            print_notice(&format!("{}: connection failed; see the ssh error above", address.host));
        }
    }
    Ok(if failed == 0 { ExitCode::SUCCESS } else { ExitCode::from(UNAVAILABLE) })
}

/// The nodes with the settings of their clusters.
async fn selected(
    context: &Context,
    nodes: &[String],
) -> Result<Vec<(Vec<SelectedNode>, ConnectionSettings)>, UserError> {
    let (options, config, paths) = (&context.options, context.config()?, &context.paths);
    Ok(if nodes.is_empty() {
        let (_, named, settings) = requested_nodes(options, &config, paths).await?;
        vec![(named, settings)]
    } else {
        nodes
            .iter()
            .chain(&options.node)
            .map(|node| single_node(node, options, &config, paths))
            .collect::<Result<_, _>>()?
    })
}

async fn targets(context: &Context, nodes: &[String]) -> Result<Vec<SshTarget>, UserError> {
    let mut targets = Vec::new();
    for (named, settings) in selected(context, nodes).await? {
        let options = Arc::new(prepare_ssh(settings.ssh_config.as_deref(), &settings.ssh_options, &context.paths)?);
        for SelectedNode { address, .. } in named.into_iter().filter(|node| !node.local) {
            let options = Arc::clone(&options);
            targets.push(SshTarget { host: address.host, user: address.user, port: address.port, options });
        }
    }
    Ok(targets)
}

/// Logs in to each node, and leaves its connection open until `limit` has passed.
pub(super) async fn keep(context: &Context, nodes: &[String], limit: Duration) -> Result<ExitCode, UserError> {
    let mut code = ExitCode::SUCCESS;
    for target in targets(context, nodes).await? {
        let host = &target.host;
        if target.is_kept().await {
            show(&format!(
                "{host}: already kept, and its end stays; for a new time, first run `hatui connect --close`"
            ));
            continue;
        }
        if has_terminal() {
            target.options.set_may_ask(true);
        }
        show(&format!("{host}: connecting {}", context.ellipsis()));
        let mut shown = String::new();
        let login = target.keep(limit, |line| {
            show(line);
            line.clone_into(&mut shown);
        });
        let Err(failure) = login.await else {
            show(&format!("{host}: kept for {}", format_seconds(limit.as_secs())));
            continue;
        };
        code = ExitCode::from(UNAVAILABLE);
        if let LoginFailure::Failed(message) = &failure {
            message.lines().filter(|_| shown.is_empty()).for_each(show);
            let error = connection_error(&target.address(), message);
            show(&format!("{host}: {}; {}", error.word(), error.hint));
        }
        if failure.ends_asking() {
            break;
        }
    }
    Ok(code)
}

/// Ends the kept connections to these nodes, or else all.
pub(super) async fn close(context: &Context, nodes: &[String]) -> Result<ExitCode, UserError> {
    let mut closed = 0;
    if !nodes.is_empty() || !context.options.node.is_empty() || context.options.cluster.is_some() {
        for target in targets(context, nodes).await? {
            closed += usize::from(target.close_kept().await);
        }
    } else if let Ok(runtime) = runtime_directory(context.paths.xdg_runtime.as_deref()) {
        closed = close_all_kept(&runtime).await;
    }
    show(&format!("{} closed", count(closed, "connection")));
    Ok(ExitCode::SUCCESS)
}
