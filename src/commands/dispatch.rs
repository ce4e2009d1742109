//! The whole program: parses the command line, runs the command, and reports its error.

use core::time::Duration;
use std::ffi::OsString;
use std::process::ExitCode;

use color_eyre::eyre::{Result, WrapErr as _};
use tokio::runtime::Builder;

use super::arguments::Arguments;
use super::context::is_stderr_coloured;
use super::demo::run_demo;
use super::provision::{corosync, repair, run_provision};
use super::sudoers::{Allow, print_edit_rules, print_rules};
use super::watch::run_monitor;
use super::{
    Context, agents, backup, check, config, connect, drill, events, gates, help, history, logs, man, metrics, notify,
    plan, print, rolling, scenarios, status, test_panic, what_if, why,
};
use crate::cli::command::{Cli, CliCommand};
use crate::cli::provision::Provision;
use crate::cli::{GivenFiles, RecordsNeed};
use crate::error::UserError;
use crate::runtime::stream::print_notice;
use crate::runtime::{crash, log_file, output_queue, start_folder};
use crate::transport::Borrowing;

/// Runs hatui with the command line of this process. It is public only for the binary.
pub fn main() -> ExitCode {
    main_with(std::env::args_os().collect(), Builder::new_multi_thread().worker_threads(2))
}

/// Runs hatui with this command line and this kind of runtime. The test of the manual gives one whose time is paused.
pub fn main_with(arguments: Vec<OsString>, runtime: &mut Builder) -> ExitCode {
    crash::install(is_stderr_coloured());
    let arguments = Arguments::new(arguments);
    if let Some(request) = &arguments.help {
        return request.answer();
    }
    match arguments.parse().map(|cli| execute(&arguments, cli, runtime)) {
        Ok(Ok(code)) => code,
        Ok(Err(error)) if arguments.is_check() => check::report_error(&UserError::from_report(&error)),
        Ok(Err(error)) => ExitCode::from(crash::report_error(error)),
        Err(usage) if usage.use_stderr() && arguments.is_check() => check::report_error(&arguments.explain(&usage)),
        Err(usage) if usage.use_stderr() => ExitCode::from(crash::report_error(arguments.explain(&usage).into())),
        Err(help) if arguments.is_check() => check::report_help(&help),
        Err(help) => ExitCode::from(Cli::report(&help)),
    }
}

fn execute(
    arguments: &Arguments,
    Cli { options, command, from, client }: Cli,
    runtime: &mut Builder,
) -> Result<ExitCode> {
    // `hatui resource fly` is a usage error, also where no cluster can be reached.
    if let Some(CliCommand::Run { action, .. }) = &command
        && arguments.is_run_implied
    {
        plan::require_action(&action.clone().words().join(" "))?;
    }
    if let Some(tip) = arguments.tip {
        print_notice(&format!("hatui: {tip}"));
    }
    if let Some(path) = &options.log {
        log_file::start(path)?;
    }
    test_panic::at_start();
    if from.is_empty() && !works_on_files(command.as_ref()) {
        start_folder::leave_volume();
    }
    let files = GivenFiles { paths: from, need: RecordsNeed::of(command.as_ref()) };
    let context = Context { files, client, borrowing: borrowing(command.as_ref()), ..Context::new(options) };
    let runtime = runtime.enable_all().build().wrap_err("cannot start the event loop")?;
    let outcome = runtime.block_on(dispatch(&context, command));
    // A blocked read of the terminal must not delay the exit.
    runtime.shutdown_timeout(Duration::from_millis(200));
    let written = output_queue::finish();
    let code = outcome?;
    super::printed(written)?;
    // A dry run of a repair exits with 1 if it has steps. For `plan`, that is the answer "possible".
    Ok(if arguments.is_plan_of_subcommand && code == ExitCode::from(1) { ExitCode::SUCCESS } else { code })
}

/// These commands keep their working directory. A drill does for its client, and leaves out the faults that would unmount it.
fn works_on_files(command: Option<&CliCommand>) -> bool {
    match command {
        Some(CliCommand::Drill(args)) => !args.command.is_empty(),
        Some(CliCommand::Provision { task }) => !matches!(task, Some(Provision::Complete(_))),
        Some(CliCommand::History(_) | CliCommand::Demo { .. }) => true,
        _ => false,
    }
}

/// What stays connected or changes the cluster must not depend on a connection that the user can close.
fn borrowing(command: Option<&CliCommand>) -> Borrowing {
    use CliCommand::{Drill, Events, MayGo, Metrics, Notify, Rolling, Run, Wait};
    match command {
        None | Some(Run { .. } | Rolling(_) | Drill(_) | Wait(_) | MayGo { .. } | Events { follow: true, .. }) => {
            Borrowing::IfRefused
        }
        Some(Metrics(args)) if args.file.is_some() => Borrowing::IfRefused,
        Some(Notify(args)) if !args.test => Borrowing::IfRefused,
        Some(_) => Borrowing::First,
    }
}

async fn dispatch(context: &Context, command: Option<CliCommand>) -> Result<ExitCode> {
    Ok(match command {
        None => Box::pin(run_monitor(context)).await?,
        Some(CliCommand::Demo { list: true, .. }) => scenarios()?,
        Some(CliCommand::Demo { scenario, seed, .. }) => Box::pin(run_demo(context, &scenario, seed)).await?,
        Some(CliCommand::Status { all: true, query, .. }) => status::all(context, &query).await?,
        Some(CliCommand::Status { line, query, validate, selection, .. }) => {
            status::status(context, &query, line, validate, &selection).await?
        }
        Some(CliCommand::Agents(args)) => Box::pin(agents::agents(context, &args)).await?,
        Some(CliCommand::Config(args)) if args.backup => Box::pin(backup::backup(context, &args)).await?,
        Some(CliCommand::Config(args)) => Box::pin(config::config(context, &args)).await?,
        Some(CliCommand::Check(args)) => Box::pin(check::check(context, &args)).await?,
        Some(CliCommand::Metrics(args)) => Box::pin(metrics::metrics(context, &args)).await?,
        Some(CliCommand::Notify(args)) => Box::pin(notify::notify(context, &args)).await?,
        Some(CliCommand::Events { follow, query }) => events::events(context, &query, follow).await?,
        Some(CliCommand::Plan { action, query }) => plan::plan(context, &action.words(), &query).await?,
        Some(CliCommand::Run { action, confirming, query }) => {
            plan::run(context, &action.words(), &query, &confirming).await?
        }
        Some(CliCommand::WhatIf { question, names, query }) => {
            what_if::what_if(context, question, &names, &query).await?
        }
        Some(CliCommand::Why(args)) => why::why(context, args.resource.as_deref(), args.diff, &args.query).await?,
        Some(CliCommand::Rolling(args)) => Box::pin(rolling::rolling(context, &args)).await?,
        Some(CliCommand::Drill(args)) => Box::pin(drill::drill(context, &args)).await?,
        Some(CliCommand::Wait(args)) => Box::pin(gates::wait(context, None, &args)).await?,
        Some(CliCommand::MayGo { name, gate }) => Box::pin(gates::wait(context, Some(&name), &gate)).await?,
        Some(CliCommand::CorosyncConf(args)) => Box::pin(corosync::show(context, &args)).await?,
        Some(CliCommand::Token(args)) => Box::pin(corosync::set_token(context, &args)).await?,
        Some(CliCommand::ReplaceDisk(args)) => Box::pin(repair::replace_disk(context, &args)).await?,
        Some(CliCommand::Rebuild(args)) => Box::pin(repair::rebuild(context, &args)).await?,
        Some(CliCommand::Logs(args)) => logs::logs(context, &args.name, &args.query).await?,
        Some(CliCommand::History(args)) => history::history(context, &args).await?,
        Some(CliCommand::Provision { task }) => Box::pin(run_provision(context, task.as_ref())).await?,
        Some(CliCommand::Connect { nodes, close: true, .. }) => connect::close(context, &nodes).await?,
        Some(CliCommand::Connect { nodes, keep: Some(seconds), .. }) => {
            connect::keep(context, &nodes, Duration::from_secs(seconds)).await?
        }
        Some(CliCommand::Connect { nodes, .. }) => connect::set_up_or_connect(context, &nodes).await?,
        Some(CliCommand::Sudoers { user, edit: true, dialect, .. }) => print_edit_rules(&user, dialect)?,
        Some(CliCommand::Sudoers { user, act: true, dialect, .. }) => print_rules(&user, Allow::Act, dialect)?,
        Some(CliCommand::Sudoers { user, preview: true, dialect, .. }) => print_rules(&user, Allow::Preview, dialect)?,
        Some(CliCommand::Sudoers { user, dialect, .. }) => print_rules(&user, Allow::Watch, dialect)?,
        Some(CliCommand::Completions { clusters: true, .. }) => {
            print(&help::cluster_names(&context.config()?)).map(|_| ExitCode::SUCCESS)?
        }
        Some(CliCommand::Completions { shell, .. }) => {
            print(&help::completion_script(shell)).map(|_| ExitCode::SUCCESS)?
        }
        Some(CliCommand::Man) => man::show()?,
    })
}
