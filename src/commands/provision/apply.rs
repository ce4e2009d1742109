//! `hatui provision apply` and `destroy`: the plan, its confirmation, the run and the result.

use std::io::{IsTerminal as _, Write as _, stderr, stdin};
use std::process::ExitCode;

use color_eyre::eyre::{self, WrapErr as _};

use super::super::{Context, print};
use super::{ProvisionContext, clusters, failover_test, request};
use crate::cli::{ClusterFile, UsedDisks};
use crate::error::UserError;
use crate::model::Text;
use crate::provision::{Apply, ApplyOutcome, PlanFn, PlanState, Request, Task, is_tested};
use crate::report::{applied_text, checks_text, provision_summary};
use crate::runtime::provision::{Log, ProgressLines, Purpose, run_apply};

/// What confirms a plan.
pub(super) enum PlanConfirmation<'a> {
    /// `--yes`.
    Yes(bool),
    /// The name of the cluster, with `--confirm`.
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
    let task = options.replace.map_or(Task::Apply, |node| Task::Replace(node.to_owned()));
    let planner = provisioning.planner(request(task, options.disks)?);
    let (is_new, was_tested) =
        match confirm_and_apply(context, provisioning, &planner, &PlanConfirmation::Yes(options.yes)).await? {
            ChangeOutcome::Done { is_new, was_tested } => {
                clusters::add_and_print(context, provisioning)?;
                (is_new, was_tested)
            }
            ChangeOutcome::NothingToDo { was_tested } => {
                // The run that made the cluster may have ended before this.
                if !provisioning.spec.is_adopted {
                    clusters::add(context, &provisioning.spec, &provisioning.folder);
                }
                (false, was_tested)
            }
            ChangeOutcome::Stopped(code) => return Ok(code),
        };
    if is_new && !options.skip_test {
        return Ok(Box::pin(failover_test::after_apply(context, provisioning)).await?);
    }
    if !was_tested && !provisioning.spec.is_adopted {
        let _ = writeln!(stderr(), "failover not tested\n  fix: hatui provision test");
    }
    Ok(ExitCode::SUCCESS)
}

/// Removes what hatui made, after the name of the cluster was given.
pub(super) async fn destroy(
    context: &Context,
    file: &ClusterFile,
    volumes: &[String],
    confirm: Option<&str>,
) -> eyre::Result<ExitCode> {
    let provisioning = ProvisionContext::open(context, file, Purpose::Change)?;
    let planner = provisioning.planner(Request { task: Task::Destroy(volumes.to_vec()), ..Request::default() });
    let changed = confirm_and_apply(context, &provisioning, &planner, &PlanConfirmation::Name(confirm)).await;
    provisioning.connections.close().await;
    Ok(match changed? {
        ChangeOutcome::Done { .. } | ChangeOutcome::NothingToDo { .. } => {
            clusters::remove(context, &provisioning);
            ExitCode::SUCCESS
        }
        ChangeOutcome::Stopped(code) => code,
    })
}

/// Whether the machines were changed as planned.
enum ChangeOutcome {
    Done {
        /// Whether the cluster is new: its service is not in use yet.
        is_new: bool,
        was_tested: bool,
    },
    /// There was nothing to do.
    NothingToDo { was_tested: bool },
    /// The plan was not completed: the exit code.
    Stopped(ExitCode),
}

/// Shows the plan, and runs it if it is confirmed.
async fn confirm_and_apply(
    context: &Context,
    provisioning: &ProvisionContext,
    planner: &PlanFn,
    confirmation: &PlanConfirmation<'_>,
) -> eyre::Result<ChangeOutcome> {
    let (mut facts, mut plan) = provisioning.read_and_plan_when_idle(planner).await?;
    loop {
        print(&provision_summary(&provisioning.spec, &facts, &plan))?;
        match plan.state() {
            PlanState::Done if plan.exit_code() == 0 => {
                return Ok(ChangeOutcome::NothingToDo { was_tested: is_tested(&facts) });
            }
            PlanState::Due => {}
            _ => return Ok(ChangeOutcome::Stopped(ExitCode::from(plan.exit_code().max(2)))),
        }
        if !confirm_or_prompt(confirmation, &provisioning.spec.name)? {
            break;
        }
        // The machines may have changed while the prompt was open.
        let (new_facts, new_plan) = provisioning.read_and_plan_when_idle(planner).await?;
        let is_same = new_plan == plan;
        (facts, plan) = (new_facts, new_plan);
        if is_same {
            break;
        }
        let _ = writeln!(stderr(), "\nThe machines changed meanwhile. This is the new plan:");
    }
    let log = Log::open(&provisioning.folder.join(format!("{}.log", provisioning.spec.name)), provisioning.clock)?;
    let mut lines = ProgressLines::new(&context.environment.term, context.is_ascii());
    let names = provisioning.spec.names();
    let mut apply = Apply::new(names, PlanFn::clone(planner));
    run_apply(
        &mut apply,
        &facts,
        (&provisioning.spec, &provisioning.connections),
        provisioning.clock,
        &log,
        &mut lines,
    )
    .await
    .wrap_err("cannot listen for signals")?;
    Ok(print_result(provisioning, &apply, &log, is_tested(&facts))?)
}

/// Prints the result of a run. `was_tested`: whether the failover had been tested before.
fn print_result(
    provisioning: &ProvisionContext,
    apply: &Apply,
    log: &Log,
    was_tested: bool,
) -> Result<ChangeOutcome, UserError> {
    let (name, log) = (&provisioning.spec.name, log.path().display());
    let again = "run the same command again: it continues from there";
    let (code, text) = match apply.outcome() {
        Some(ApplyOutcome::Done) => {
            print(&format!("{name}: done after {}\n", applied_text(apply, provisioning.clock.now())))?;
            return Ok(ChangeOutcome::Done { is_new: apply.is_new(), was_tested });
        }
        Some(ApplyOutcome::Refused(checks)) => (2, format!("{name}: stopped\n{}", checks_text(checks))),
        Some(ApplyOutcome::Failed(why)) => {
            (2, format!("{name}: failed: {}\n  log: {log}\n  fix: {again}\n", Text::new(why)))
        }
        Some(ApplyOutcome::Cancelled) => (2, format!("{name}: cancelled\n  fix: {again}\n")),
        Some(ApplyOutcome::Unknown(why)) => {
            return Err(UserError::unknown(format!("{name}: stopped"), Text::new(why).as_str(), again));
        }
        None => {
            let running: Vec<&str> = apply.running().iter().map(|current| current.step.words.as_str()).collect();
            (
                3,
                format!(
                    "{name}: left while these steps run to their end:\n  {}\n  fix: {again}\n",
                    running.join("\n  ")
                ),
            )
        }
    };
    let _ = write!(stderr(), "{text}");
    Ok(ChangeOutcome::Stopped(ExitCode::from(code)))
}

/// Whether the user was asked on the terminal, and agreed. `false`: an option confirmed it.
pub(super) fn confirm_or_prompt(confirmation: &PlanConfirmation<'_>, cluster: &str) -> eyre::Result<bool> {
    let (expected, hint) = match confirmation {
        PlanConfirmation::Yes(true) => return Ok(false),
        PlanConfirmation::Name(Some(name)) if *name == cluster => return Ok(false),
        PlanConfirmation::Name(Some(name)) => {
            let what = format!("not started: the name to confirm is {cluster}, not {name}");
            return Err(UserError::usage(what, format!("add --confirm {cluster}")).into());
        }
        PlanConfirmation::Yes(false) => ("yes", "add --yes".to_owned()),
        PlanConfirmation::Name(None) => (cluster, format!("add --confirm {cluster}")),
    };
    if stdin().is_terminal() && stderr().is_terminal() {
        write!(stderr(), "\nType {expected} to start: ").wrap_err("cannot ask for the confirmation")?;
        let mut answer = String::new();
        stdin().read_line(&mut answer).wrap_err("cannot read the confirmation")?;
        if answer.trim() == expected {
            return Ok(true);
        }
    }
    Err(UserError::usage("not started: not confirmed", hint).into())
}
