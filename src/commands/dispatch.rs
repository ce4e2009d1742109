//! The whole program: parses the command line, runs the command, and reports its error.

use core::time::Duration;
use std::ffi::OsString;
use std::process::ExitCode;

use clap::CommandFactory as _;
use color_eyre::eyre::{Result, WrapErr as _};
use tokio::runtime::Builder;

use super::action_help::with_actions_as_subcommands;
use super::arguments::Arguments;
use super::context::is_stderr_coloured;
use super::demo::run_demo;
use super::provision::run_provision;
use super::sudoers::{Allow, print_edit_rules, print_rules};
use super::watch::run_monitor;
use super::{
    Context, check, config, connect, events, history, logs, man, metrics, plan, print, run, scenarios, status,
    test_panic, what_if, why,
};
use crate::cli::{Cli, CliCommand, Extras};
use crate::error::UserError;
use crate::runtime::{crash, log_file};

/// Runs hatui with the command line of this process. It is public only for the binary.
#[doc(hidden)]
pub fn main() -> ExitCode {
    main_with(std::env::args_os().collect(), Builder::new_multi_thread().worker_threads(2))
}

/// Runs hatui with this command line and this kind of runtime. The test of the manual gives one whose time is paused.
#[doc(hidden)]
pub fn main_with(arguments: Vec<OsString>, runtime: &mut Builder) -> ExitCode {
    crash::install(is_stderr_coloured());
    let arguments = Arguments::new(arguments);
    match arguments.parse().map(|(cli, extras)| execute(&arguments, cli, extras, runtime)) {
        Ok(Ok(code)) => code,
        Ok(Err(error)) if arguments.is_check() => check::report_error(&UserError::from_report(&error)),
        Ok(Err(error)) => ExitCode::from(crash::report_error(error)),
        Err(usage) if arguments.is_check() => check::report_usage(&usage),
        Err(usage) => ExitCode::from(Cli::report(&usage)),
    }
}

fn execute(
    arguments: &Arguments,
    Cli { options, command }: Cli,
    extras: Extras,
    runtime: &mut Builder,
) -> Result<ExitCode> {
    // `hatui resource` is a usage error, also where no cluster can be reached.
    if let Some(CliCommand::Run { action, .. }) = &command
        && arguments.is_run_implied
    {
        plan::require_action(&action.clone().words().join(" "))?;
    }
    if let Some(path) = &options.log {
        log_file::start(path)?;
    }
    test_panic::at_start();
    let context = Context { extras, ..Context::new(options) };
    let runtime = runtime.enable_all().build().wrap_err("cannot start the event loop")?;
    let outcome = runtime.block_on(dispatch(&context, command));
    // A blocked read of the terminal must not delay the exit.
    runtime.shutdown_timeout(Duration::from_millis(200));
    outcome
}

async fn dispatch(context: &Context, command: Option<CliCommand>) -> Result<ExitCode> {
    Ok(match command {
        None => match &context.extras.config {
            Some(args) => Box::pin(config::config(context, args)).await?,
            None => Box::pin(run_monitor(context)).await?,
        },
        Some(CliCommand::Demo { list: true, .. }) => scenarios()?,
        Some(CliCommand::Demo { scenario, seed, .. }) => Box::pin(run_demo(context, &scenario, seed)).await?,
        Some(CliCommand::Status { how: args, .. }) if context.extras.all => status::all(context, &args).await?,
        Some(CliCommand::Check(args)) => Box::pin(check::check(context, &args)).await?,
        Some(CliCommand::Metrics(args)) => Box::pin(metrics::metrics(context, &args)).await?,
        Some(CliCommand::Status { line, how: args }) => status(context, &args, line).await?,
        Some(CliCommand::Events { follow, how: args }) => events(context, &args, follow).await?,
        Some(CliCommand::Plan { action, how: args }) => plan(context, &action.words(), &args).await?,
        Some(CliCommand::Run { action, confirming, how: args }) => {
            run(context, &action.words(), &args, &confirming).await?
        }
        Some(CliCommand::WhatIf { question, names, how: args }) => what_if(context, question, &names, &args).await?,
        Some(CliCommand::Why { resource, how: args }) => why(context, &resource, &args).await?,
        Some(CliCommand::Logs { name, how: args }) => logs(context, &name, &args).await?,
        Some(CliCommand::History(args)) => history::history(context, &args).await?,
        Some(CliCommand::Provision { task }) => Box::pin(run_provision(context, task.as_ref())).await?,
        Some(CliCommand::Connect { nodes }) => connect(context, &nodes).await?,
        Some(CliCommand::Sudoers { user, .. }) if context.extras.edit => {
            print_edit_rules(&user, context.extras.dialect)?
        }
        Some(CliCommand::Sudoers { user, act: true, .. }) => print_rules(&user, Allow::Act, context.extras.dialect)?,
        Some(CliCommand::Sudoers { user, preview: true, .. }) => {
            print_rules(&user, Allow::Preview, context.extras.dialect)?
        }
        Some(CliCommand::Sudoers { user, .. }) => print_rules(&user, Allow::Watch, context.extras.dialect)?,
        Some(CliCommand::Completions { shell }) => {
            let mut text = Vec::new();
            clap_complete::generate(shell, &mut with_actions_as_subcommands(Cli::command()), "hatui", &mut text);
            print(&String::from_utf8_lossy(&text)).map(|_| ExitCode::SUCCESS)?
        }
        Some(CliCommand::Man) => man::show()?,
    })
}
