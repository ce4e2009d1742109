//! `hatui metrics`: the cluster for Prometheus, once or kept current in a file.

use core::time::Duration;
use std::path::Path;
use std::process::ExitCode;

use super::{Context, ignore, print};
use crate::cli::MetricsArgs;
use crate::error::UserError;
use crate::report::metrics::{self, FIRST_LINE};
use crate::runtime::headless::{self, HeadlessSession, StepResult};
use crate::runtime::reader::ReadMode;
use crate::runtime::start_folder;
use crate::runtime::user_file;
use crate::secrets::Outgoing;

pub(super) async fn metrics(context: &Context, args: &MetricsArgs) -> Result<ExitCode, UserError> {
    if let Some(path) = &args.file {
        check_replaceable(path)?;
    }
    // Without a state directory, only the downtimes of earlier sessions are missing.
    let state = context.state(args.common.demo.is_some()).unwrap_or_default();
    let timeout = Duration::from_secs(args.common.timeout);
    let mode = if args.file.is_some() && !args.once { ReadMode::Watch } else { ReadMode::Once };
    let mut session = headless::read_within(timeout, context.monitoring(&args.common, state, mode)).await?;
    ignore::note_mistyped_subjects(session.inner.situation());
    let name = context.monitored_name(&session.inner);
    let outcome = match &args.file {
        None => print(&metrics::text(&session.inner, &name)).map(drop),
        Some(path) if args.once => write(path, &metrics::text(&session.inner, &name)),
        Some(path) => keep_current(&mut session, &name, path, Duration::from_secs(args.interval)).await,
    };
    session.stop_quickly().await;
    outcome.map(|()| ExitCode::SUCCESS)
}

async fn keep_current(
    session: &mut HeadlessSession,
    name: &str,
    path: &Path,
    interval: Duration,
) -> Result<(), UserError> {
    session.listen();
    session.give_way();
    let mut due = session.inner.now();
    loop {
        if session.inner.now() >= due {
            write(path, &metrics::text(&session.inner, name))?;
            due = session.inner.now() + interval;
        }
        if session.step().await != StepResult::Handled {
            // The node exporter would serve the last state for ever.
            return write(path, &metrics::stopped(name, session.inner.now()));
        }
    }
}

/// Refuses a name that the node exporter would not read, and the file of another program.
fn check_replaceable(path: &Path) -> Result<(), UserError> {
    if path.extension().is_none_or(|extension| extension != "prom") {
        let what = format!("the node exporter would not read {}", path.display());
        return Err(UserError::usage(what, "choose a name that ends with .prom"));
    }
    let path = &start_folder::resolve(path);
    let is_own = |text: Vec<u8>| text.is_empty() || text.starts_with(FIRST_LINE.as_bytes());
    if path.exists() && !(path.is_file() && user_file::read_bytes(path, 64 << 20).is_ok_and(is_own)) {
        let what = format!("{} exists, and has no metrics of hatui", path.display());
        return Err(UserError::usage(what, "choose another name, or delete it"));
    }
    Ok(())
}

fn write(path: &Path, text: &str) -> Result<(), UserError> {
    user_file::publish(path, &Outgoing::of(text)).map_err(|error| {
        let fix = "its directory must exist, have room, and be writable for this user";
        UserError::outside(format!("cannot write {}", path.display()), error.to_string(), fix)
    })
}
