//! `hatui provision apply` and `destroy`: a session on the command line.

use std::process::ExitCode;
use std::sync::Arc;

use color_eyre::eyre::{self, WrapErr as _};

use super::super::{Context, print};
use super::prompt::{ask, check_name, not_confirmed};
use super::{ProvisionContext, clusters, failover_test, request};
use crate::cli::{ClusterFile, UsedDisks};
use crate::commands::send;
use crate::error::UserError;
use crate::model::Text;
use crate::provision::spec::Spec;
use crate::provision::{
    Apply, ApplyOutcome, PlanState, ProvisionSession, Request, SessionEvent, SessionGoal, SessionOrder, SessionStage,
    Task, is_tested,
};
use crate::report::applying::applied_text;
use crate::report::provision::checks_text;
use crate::report::{connection_lines, overview_lines};
use crate::runtime::provision::{Log, Purpose, RepairRun, fencing_notice, run_steps};
use crate::runtime::stream::{Stream, print_notice};

/// The option that can confirm a plan without a question.
#[derive(Clone, Copy)]
pub(super) enum ConfirmOption<'a> {
    /// Whether `--yes` was given.
    Yes(bool),
    /// The value of `--confirm`.
    Name(Option<&'a str>),
}

/// What `hatui provision apply` may do.
pub(super) struct ApplyOptions<'a> {
    /// The permissions for disks that are not blank.
    pub(super) disks: &'a UsedDisks,
    /// The dead node whose machine is replaced.
    pub(super) replace: Option<&'a str>,
    /// Whether the run starts without a prompt.
    pub(super) yes: bool,
    /// Whether the failover test of a new cluster is skipped.
    pub(super) skip_test: bool,
}

/// Applies the cluster file. The failover of a new cluster is tested at the end.
pub(super) async fn apply(context: &Context, file: &ClusterFile, options: &ApplyOptions<'_>) -> eyre::Result<ExitCode> {
    let provisioning = ProvisionContext::open(context, file, Purpose::Change)?;
    let applied = apply_on(context, &provisioning, options).await;
    provisioning.connections.close().await;
    applied
}

async fn apply_on(
    context: &Context,
    provisioning: &ProvisionContext,
    options: &ApplyOptions<'_>,
) -> eyre::Result<ExitCode> {
    let spec = &provisioning.spec;
    let task = options.replace.map_or(Task::Apply, |node| Task::Replace(node.to_owned()));
    let goal = if options.skip_test { SessionGoal::Apply } else { SessionGoal::ApplyAndTest };
    let mut session = begin(provisioning, request(task, options.disks)?, goal).await?;
    let outcome = review_and_run(context, provisioning, &mut session, ConfirmOption::Yes(options.yes), None).await?;
    print_fencings(provisioning, &session).await;
    match outcome {
        ChangeOutcome::Stopped(code) => return Ok(code),
        _ if spec.is_adopted => return Ok(ExitCode::SUCCESS),
        ChangeOutcome::Done => clusters::add_and_print(context, provisioning)?,
        // The run that made the cluster may have ended before this.
        ChangeOutcome::NothingToDo => drop(clusters::add(context, spec, &provisioning.folder)),
    }
    for line in connection_lines(spec) {
        print(&format!("{line}\n"))?;
    }
    if session.stage() == SessionStage::Testing {
        return Ok(Box::pin(failover_test::after_apply(context, provisioning)).await?);
    }
    if !is_tested(session.facts()) {
        print_untested(spec, "hatui provision test");
    }
    Ok(ExitCode::SUCCESS)
}

/// Names the nodes that were fenced while a cluster that already ran was changed.
async fn print_fencings(provisioning: &ProvisionContext, session: &ProvisionSession) {
    if session.apply().outcome().is_none() || session.facts().lock_site().node.is_none() {
        return;
    }
    for fencing in provisioning.connections.inspect().await.fencings_since(session.facts()) {
        print_notice(&fencing_notice(&fencing));
    }
}

/// Names the commands that prove the failover. `test` leaves out the devices that are not verified.
pub(super) fn print_untested(spec: &Spec, test: &str) {
    let first = if spec.may_need_verification() { "hatui drill --only shutdown; then: " } else { "" };
    print_notice(&format!("failover not tested\n  fix: {first}{test}"));
}

/// Removes what hatui made, after the name of the cluster was given.
pub(super) async fn destroy(
    context: &Context,
    file: &ClusterFile,
    volumes: &[String],
    confirm: Option<&str>,
) -> eyre::Result<ExitCode> {
    let provisioning = ProvisionContext::open(context, file, Purpose::Change)?;
    let request = Request { task: Task::Destroy(volumes.to_vec()), ..Request::default() };
    let outcome = async {
        let mut session = begin(&provisioning, request, SessionGoal::Destroy).await?;
        review_and_run(context, &provisioning, &mut session, ConfirmOption::Name(confirm), None).await
    };
    let outcome = outcome.await;
    provisioning.connections.close().await;
    Ok(match outcome? {
        ChangeOutcome::Done | ChangeOutcome::NothingToDo => {
            clusters::remove(context, &provisioning);
            ExitCode::SUCCESS
        }
        ChangeOutcome::Stopped(code) => code,
    })
}

/// Whether the machines were changed as planned.
pub(super) enum ChangeOutcome {
    Done,
    NothingToDo,
    /// The plan was not completed: the exit code.
    Stopped(ExitCode),
}

async fn begin(
    provisioning: &ProvisionContext,
    request: Request,
    goal: SessionGoal,
) -> Result<ProvisionSession, UserError> {
    let planner = provisioning.planner(request);
    let (mut facts, plan) = provisioning.read_and_plan_when_idle(&planner).await?;
    if goal != SessionGoal::Destroy {
        provisioning.file.check_values(&provisioning.spec, &facts)?;
        provisioning.connections.add_forecast(&mut facts, &plan).await;
    }
    Ok(ProvisionSession::new(Arc::clone(&provisioning.spec), planner, goal, facts))
}

/// Shows the plan, and runs it if it is confirmed.
pub(super) async fn review_and_run(
    context: &Context,
    provisioning: &ProvisionContext,
    session: &mut ProvisionSession,
    option: ConfirmOption<'_>,
    repair: Option<&Arc<RepairRun>>,
) -> eyre::Result<ChangeOutcome> {
    let ProvisionContext { spec, connections, clock, folder, .. } = provisioning;
    let mut orders = Vec::new();
    while session.stage() == SessionStage::Review {
        let plan = session.plan();
        if !context.has_json {
            send(&context.render_verbatim(&overview_lines(spec, session.facts(), plan, session.tests_failover())))?;
        }
        match plan.state() {
            PlanState::Done if plan.exit_code() == 0 => return Ok(ChangeOutcome::NothingToDo),
            PlanState::Due => orders = confirm(provisioning, session, option).await?,
            _ => return Ok(ChangeOutcome::Stopped(ExitCode::from(plan.exit_code().max(2)))),
        }
    }
    let log = match repair {
        Some(repair) => {
            repair.see(session.facts()).await;
            repair.log()
        }
        None => Arc::new(Log::of(&spec.name, folder, *clock)?),
    };
    log.lock()?;
    let mut lines = context.progress_lines();
    run_steps(session, orders, connections, *clock, &log, repair, &mut lines)
        .await
        .wrap_err("cannot listen for signals")?;
    match session.apply().outcome() {
        Some(ApplyOutcome::Done) if context.has_json => Ok(ChangeOutcome::Done),
        _ => Ok(print_result(provisioning, session.apply(), &log)?),
    }
}

/// Gets the confirmation, and returns the next orders of the session.
async fn confirm(
    provisioning: &ProvisionContext,
    session: &mut ProvisionSession,
    option: ConfirmOption<'_>,
) -> eyre::Result<Vec<SessionOrder>> {
    let (name, clock) = (&provisioning.spec.name, provisioning.clock);
    let (is_given, option) = match option {
        ConfirmOption::Yes(is_given) => (is_given, "--yes".to_owned()),
        ConfirmOption::Name(confirm) => (check_name(confirm, name)?, format!("--confirm {name}")),
    };
    if is_given {
        return Ok(session.handle(SessionEvent::Confirmed, clock.now()));
    }
    let answer = ask(session.confirmation())?;
    if session.handle(SessionEvent::Typed(answer), clock.now()) != [SessionOrder::Recheck] {
        return Err(not_confirmed(&option).into());
    }
    let mut facts = provisioning.read_when_idle().await;
    if let Some(plan) = session.plan_to_forecast(&facts) {
        provisioning.connections.add_forecast(&mut facts, &plan).await;
    }
    let orders = session.handle(SessionEvent::Read(Box::new(facts)), clock.now());
    if orders == [SessionOrder::ShowNewPlan] {
        print_notice("\nThe machines changed meanwhile. This is the new plan:");
    }
    Ok(orders)
}

/// Prints the result of a run.
fn print_result(provisioning: &ProvisionContext, apply: &Apply, log: &Log) -> Result<ChangeOutcome, UserError> {
    let (name, log) = (&provisioning.spec.name, log.path().display());
    let again = "run the same command again: it continues from there";
    let (code, text) = match apply.outcome() {
        Some(ApplyOutcome::Done) => {
            print(&format!("{name}: done after {}\n", applied_text(apply, provisioning.clock.now())))?;
            return Ok(ChangeOutcome::Done);
        }
        Some(ApplyOutcome::Refused(checks)) => (2, format!("{name}: stopped\n{}", checks_text(checks))),
        Some(ApplyOutcome::Failed(why)) => (
            2,
            format!(
                "{name}: failed: {}\n  log: {log}\n  fix: {}\n",
                Text::new(why),
                apply.failure_fix().unwrap_or(again)
            ),
        ),
        Some(ApplyOutcome::Cancelled) => (2, format!("{name}: cancelled\n  fix: {again}\n")),
        Some(ApplyOutcome::Unknown(why)) => {
            return Err(UserError::unknown(format!("{name}: stopped"), Text::new(why).as_str(), again));
        }
        None => {
            let running: Vec<&str> = apply.running().iter().map(|current| current.step.description.as_str()).collect();
            (
                3,
                format!(
                    "{name}: left while these steps run to their end:\n  {}\n  fix: {again}\n",
                    running.join("\n  ")
                ),
            )
        }
    };
    Stream::Error.show(&text.into());
    Ok(ChangeOutcome::Stopped(ExitCode::from(code)))
}
