//! `hatui check`: a monitoring plugin. All goes to standard output, and each error of its own is UNKNOWN.

use core::time::Duration;
use std::process::ExitCode;

use super::{Context, ignore, print};
use crate::cli::{CheckArgs, UnreachableState};
use crate::error::UserError;
use crate::model::claim::Verdict;
use crate::report::check::{self, CheckOptions};
use crate::runtime::reader::ReadMode;
use crate::runtime::state::StateDir;
use crate::runtime::{Clock, headless};

pub(super) async fn check(context: &Context, args: &CheckArgs) -> Result<ExitCode, UserError> {
    let (clock, timeout) = (Clock::start(), Duration::from_secs(args.common.timeout));
    let started = clock.now();
    let mut context = context.clone();
    context.options.node.extend_from_slice(&args.hostname);
    let session =
        headless::read_within(timeout, context.monitoring(&args.common, StateDir::nowhere(), ReadMode::Once)).await?;
    let options = CheckOptions {
        if_unreachable: match args.unreachable {
            UnreachableState::Critical => Verdict::Critical,
            UnreachableState::Unknown => Verdict::Unknown,
        },
        with_fixes: args.verbose > 0,
        ascii: context.is_ascii(),
        took: clock.now().since(started),
        timeout,
    };
    let result = check::result(&session.inner, &options);
    let printed = print(&result.text);
    ignore::note_mistyped_subjects(session.inner.situation());
    session.stop_quickly().await;
    printed.map(|_| ExitCode::from(result.verdict.exit_code()))
}

pub(super) fn report_error(error: &UserError) -> ExitCode {
    unknown(&check::failure(&error.to_string()))
}

/// The help and the version are UNKNOWN too: a check with these options has checked nothing.
pub(super) fn report_help(help: &clap::Error) -> ExitCode {
    unknown(&help.to_string())
}

fn unknown(text: &str) -> ExitCode {
    let _ = print(text);
    ExitCode::from(Verdict::Unknown.exit_code())
}
