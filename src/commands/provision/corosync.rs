//! `hatui corosync show` and `hatui corosync token`.

use std::process::ExitCode;
use std::sync::Arc;

use color_eyre::eyre;

use super::apply::{ChangeOutcome, ConfirmOption, review_and_run};
use super::repair::{self, EndedRepair, ReadNodes};
use crate::cli::repair::{ConsensusArg, MachineDemo, TokenArgs};
use crate::commands::{Context, print, send};
use crate::provision::repair::{Consensus, Repair, TokenChange, TokenRestore};
use crate::provision::{ProvisionSession, Request, SessionGoal, Task};
use crate::report::corosync::corosync_lines;
use crate::runtime::provision::Purpose;
use crate::runtime::stream::print_notice;

pub(in crate::commands) async fn show(context: &Context, source: &MachineDemo) -> eyre::Result<ExitCode> {
    let nodes = ReadNodes::read(context, source, Purpose::Read, |_| ()).await?;
    nodes.connections.close().await;
    send(&context.render_verbatim(&corosync_lines(&nodes.names, &nodes.facts)))?;
    let is_whole = nodes.facts.nodes.iter().all(|node| node.read().is_some_and(|own| own.corosync_report().is_some()));
    Ok(ExitCode::from(if is_whole { 0 } else { 3 }))
}

fn request(repair: Repair) -> Request {
    Request { task: Task::Repair(repair), ..Request::default() }
}

pub(in crate::commands) async fn set_token(context: &Context, args: &TokenArgs) -> eyre::Result<ExitCode> {
    let consensus = args.consensus.map(|given| match given {
        ConsensusArg::Auto => Consensus::Auto,
        ConsensusArg::Fixed(milliseconds) => Consensus::Fixed(milliseconds),
    });
    let change = TokenChange { token: args.token, consensus, allows_lower: args.confirm.is_some() };
    let Some(ended) = repair::run(context, &args.repair, request(Repair::Token(change.clone())), |_| ()).await? else {
        return Ok(ExitCode::from(2));
    };
    if matches!(ended.outcome, Ok(ChangeOutcome::Done)) {
        if let Some(arguments) = change.undo(ended.session.facts()) {
            let call = context.call_on_same_cluster(None).args(["corosync", "token"]).args(arguments);
            print(&format!("undo: {call}\n"))?;
        }
    } else if ended.session.apply().outcome().is_some()
        && let Some(Repair::RestoreToken(written)) =
            Repair::Token(change).after_failure(ended.session.facts(), &ended.session.apply().ended_steps())
    {
        restore(context, &ended, written).await;
    }
    ended.close().await
}

/// Undoes a change that has ended halfway, and names the nodes on which that has failed.
async fn restore(context: &Context, ended: &EndedRepair, written: TokenRestore) {
    let provisioning = &ended.provisioning;
    let planner = provisioning.planner(request(Repair::RestoreToken(written.clone())));
    let facts = provisioning.read_when_idle().await;
    let mut session = ProvisionSession::new(Arc::clone(&provisioning.spec), planner, SessionGoal::Repair, facts);
    if let Err(error) = review_and_run(context, provisioning, &mut session, ConfirmOption::Yes(true)).await {
        print_notice(&format!("the restore has stopped: {error}"));
    }

    let facts = provisioning.connections.read().await;
    let left: Vec<&str> =
        written.unrestored(&facts).into_iter().map(|index| provisioning.spec.nodes[index].name.as_str()).collect();
    print_notice(&if left.is_empty() {
        "nothing is left of this change, in the files or in force".to_owned()
    } else {
        let fix = "when all nodes are online, set the old or the new token; hatui corosync show compares the nodes";
        format!("not restored, or not readable: {}\n  fix: {fix}", left.join(", "))
    });
}
