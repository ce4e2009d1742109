//! `hatui corosync show` and `hatui corosync token`.

use std::process::ExitCode;

use color_eyre::eyre;

use super::repair::{self, ReadNodes};
use crate::cli::repair::{ConsensusArg, MachineDemo, TokenArgs};
use crate::commands::{Context, send};
use crate::provision::repair::{Consensus, Repair, TokenChange};
use crate::provision::{Request, Task};
use crate::report::corosync::corosync_lines;
use crate::runtime::provision::Purpose;

pub(in crate::commands) async fn show(context: &Context, source: &MachineDemo) -> eyre::Result<ExitCode> {
    let nodes = ReadNodes::read(context, source, Purpose::Read, |_| ()).await?;
    nodes.connections.close().await;
    send(&context.render_verbatim(&corosync_lines(&nodes.names, &nodes.facts)))?;
    let is_whole = nodes.facts.nodes.iter().all(|node| node.read().is_some_and(|own| own.corosync_report().is_some()));
    Ok(ExitCode::from(if is_whole { 0 } else { 3 }))
}

pub(in crate::commands) async fn set_token(context: &Context, args: &TokenArgs) -> eyre::Result<ExitCode> {
    let consensus = args.consensus.map(|given| match given {
        ConsensusArg::Auto => Consensus::Auto,
        ConsensusArg::Fixed(milliseconds) => Consensus::Fixed(milliseconds),
    });
    let change = TokenChange { token: args.token, consensus, allows_lower: args.confirm.is_some() };
    let request = Request { task: Task::Repair(Repair::Token(change)), ..Request::default() };
    repair::run(context, &args.repair, request, |_| ()).await
}
