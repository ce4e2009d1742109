//! How a repair or a completion ends on the command line: what follows a failure, and the last words.

use std::process::ExitCode;
use std::sync::Arc;

use color_eyre::eyre;

use super::ProvisionContext;
use super::apply::{ChangeOutcome, ConfirmOption, review_and_run};
use crate::commands::Context;
use crate::commands::context::user_name;
use crate::edit::action_record::RecordedUndo;
use crate::error::UserError;
use crate::provision::repair::{Repair, TokenRestore};
use crate::provision::{ApplyOutcome, ProvisionSession, Request, SessionGoal, SessionStage, Task};
use crate::runtime::provision::{RepairOperator, RepairRun};
use crate::runtime::stream::print_notice;

/// `entry`: the name of the cluster in `clusters.toml`.
pub(super) fn operator(
    context: &Context,
    provisioning: &ProvisionContext,
    entry: Option<String>,
    is_demo: bool,
) -> Result<RepairOperator, UserError> {
    Ok(RepairOperator {
        name: format!("{}@{}", user_name(), context.paths.host.as_deref().unwrap_or_default()),
        lock_name: provisioning.local_host.lock_name.clone(),
        entry,
        state: context.state(is_demo)?,
        folder: (!is_demo).then(|| provisioning.folder.clone()),
    })
}

/// Carries out what has to follow a repair that has ended halfway, without a question.
pub(super) async fn turn_back(
    context: &Context,
    provisioning: &ProvisionContext,
    repair: &Repair,
    failed: &ProvisionSession,
    run: &Arc<RepairRun>,
) {
    // The user has left, or has never confirmed.
    if failed.apply().outcome().is_none() {
        return;
    }
    let Some(next) = repair.after_failure(failed.facts(), &failed.apply().ended_steps()) else { return };
    run.turn_back().await;
    let planner = provisioning.planner(Request { task: Task::Repair(next.clone()), ..Request::default() });
    let facts = provisioning.read_when_idle().await;
    let mut session = ProvisionSession::new(Arc::clone(&provisioning.spec), planner, SessionGoal::Repair, facts);
    if let Err(error) = review_and_run(context, provisioning, &mut session, ConfirmOption::Yes(true), Some(run)).await {
        print_notice(&format!("cannot {}: {error}", session.plan().purpose.as_deref().unwrap_or("go on")));
    }
    if let Repair::RestoreToken(restore) = &next {
        print_unrestored(provisioning, restore).await;
    }
}

async fn print_unrestored(provisioning: &ProvisionContext, restore: &TokenRestore) {
    let facts = provisioning.connections.read().await;
    let mut left = Vec::new();
    for index in restore.unrestored(&facts) {
        left.push(provisioning.spec.nodes[index].name.as_str());
    }
    if left.is_empty() {
        return print_notice(
            "the token was not changed: no node has the new one in a file that hatui wrote, or in force",
        );
    }
    let fix = "when all nodes are online, set the old or the new token; hatui corosync show compares the nodes";
    print_notice(&format!("not restored, or not readable: {}\n  fix: {fix}", left.join(", ")));
}

/// Gives up the lock, records the run, and prints its last words. A run in which a node was fenced has not gone as planned.
pub(super) async fn finish(
    run: &RepairRun,
    session: &ProvisionSession,
    outcome: eyre::Result<ChangeOutcome>,
    undo: RecordedUndo,
) -> eyre::Result<ChangeOutcome> {
    let result = match outcome {
        Ok(ChangeOutcome::NothingToDo) => Some(&ApplyOutcome::Done),
        _ if session.stage() == SessionStage::Done => session.apply().outcome(),
        // No step has run.
        _ => return outcome,
    };
    let end = run.finish(result, undo).await;
    for line in &end.last_words {
        print_notice(line);
    }
    match outcome {
        Ok(ChangeOutcome::Done) if end.has_fencing => Ok(ChangeOutcome::Stopped(ExitCode::from(2))),
        outcome => outcome,
    }
}
