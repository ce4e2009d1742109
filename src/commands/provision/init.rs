//! `hatui provision init` and `adopt`: an example of a cluster file, or the description of a running cluster.

use std::io::Write as _;
use std::path::Path;
use std::process::ExitCode;
use std::sync::Arc;

use super::super::{Context, print};
use crate::cli::{ClusterFile, UsedDisks};
use crate::commands::send;
use crate::config::file::Config;
use crate::error::UserError;
use crate::model::Text;
use crate::provision::spec::Spec;
use crate::provision::{EXAMPLE, Facts, Probe, adoption_obstacle, describe_cluster_hiding};
use crate::runtime::Clock;
use crate::runtime::provision::{Connections, Endpoint};
use crate::runtime::select::{prepare_ssh, requested_nodes};
use crate::runtime::stream::print_notice;
use crate::runtime::user_file;
use crate::secrets::{Exception, Outgoing};

/// The command that plans a file, quoted for a shell.
fn plan_command(cluster: Option<&str>, file: &Path) -> crate::wire::Argv {
    let cluster = cluster.into_iter().flat_map(|name| ["--cluster", name]);
    crate::wire::Argv::new("hatui").args(["provision", "plan"]).args(cluster).arg(file.to_string_lossy().as_ref())
}

/// Writes the example.
pub(super) fn init(file: &Path) -> Result<ExitCode, UserError> {
    if write(file, EXAMPLE, "init")? {
        print(&format!("{} written. Edit it, then run `{}`.\n", file.display(), plan_command(None, file)))?;
    }
    Ok(ExitCode::SUCCESS)
}

/// Writes a new file; `-`: prints it. Returns whether it is a file.
fn write(file: &Path, text: &str, task: &str) -> Result<bool, UserError> {
    let text = Outgoing::whole(text, Exception::Configuration);
    if file == Path::new("-") {
        send(&text)?;
        return Ok(false);
    }
    let written = user_file::private().create_new(true).open(file);
    written.and_then(|mut file| file.write_all(text.as_bytes())).map(|()| true).map_err(|error| {
        let what = format!("cannot write {}", file.display());
        UserError::outside(what, error.to_string(), format!("name another file: `hatui provision {task} FILE`"))
    })
}

/// Writes the file of a running cluster, and prints its plan.
pub(super) async fn adopt_cluster(context: &Context, file: &Path) -> Result<ExitCode, UserError> {
    let Context { options, paths, .. } = context;
    if options.node.is_empty() && options.cluster.is_none() {
        return Err(UserError::usage("no nodes given", "hatui provision adopt --node root@NAME --node root@NAME"));
    }
    let config = if options.cluster.is_some() { context.config()? } else { Config::default() };
    let (_, nodes, settings) = requested_nodes(options, &config, paths).await?;
    let names: &Vec<String> = &nodes.iter().map(|node| node.address.to_string()).collect();
    let ssh = Arc::new(prepare_ssh(settings.ssh_config.as_deref(), &settings.ssh_options, paths)?);
    let targets = nodes.into_iter().map(|node| Endpoint::ssh(node.address, &ssh, settings.feeds.sudo));
    let connections = Connections::running(targets.collect(), names.clone(), paths, Clock::start());
    let connections = Arc::new(connections.with_logins(true));
    connections.ask_in_background();
    let facts = connections.read().await;
    connections.close().await;
    require_read(names, &facts)?;
    let mut draft = describe_cluster_hiding(&facts, &context.state(false)?.hidden_pairs());
    for (node, name) in draft.nodes.iter_mut().zip(names) {
        node.ssh = Some(name.clone()).filter(|name| *name != format!("root@{}", node.address));
    }
    let spec_error =
        || Some((Spec::of(&draft).err()?.first()?.to_string(), "hatui status works without a file".to_owned()));
    if let Some((what, fix)) = adoption_obstacle(&facts).or_else(spec_error) {
        print_notice(&format!("refused: {}\n  fix: {}", Text::new(&what), Text::new(&fix)));
        return Ok(ExitCode::from(2));
    }
    let head = "# A running cluster, described by `hatui provision adopt`. Secrets are left out.\n";
    if !write(file, &format!("{head}{}", draft.text()), "adopt")? {
        return Ok(ExitCode::SUCCESS);
    }
    let (path, command) = (file.display(), plan_command(options.cluster.as_deref(), file));
    print(&format!("{path} written. `{command}` compares the cluster with it.\n\n"))?;
    super::plan(context, &ClusterFile { file: file.to_owned() }, false, false, &UsedDisks::default()).await
}

/// Fails if one of these nodes could not be read.
pub(super) fn require_read(names: &[String], facts: &Facts) -> Result<(), UserError> {
    for (name, node) in names.iter().zip(&facts.nodes) {
        if let Probe::Unread(why) = node {
            return Err(UserError::unknown(format!("{name} cannot be read"), why, "solve this, and run it again"));
        }
    }
    Ok(())
}
