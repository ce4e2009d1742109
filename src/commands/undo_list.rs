//! `hatui undo --list`: prints one's own changes, each with the command that undoes it.

use std::process::ExitCode;

use super::context::SelectedCluster;
use super::send;
use super::{Context, print, print_json_error, require_status};
use crate::cli::query::QueryArgs;
use crate::error::UserError;
use crate::format::NewerFormat;
use crate::report::changes::{change_lines, changes_json};
use crate::runtime::headless::HeadlessSession;
use crate::session::Session;
use crate::session::actions::StoreReading;

const UNKNOWN: &str = "changes unknown";

pub(super) async fn undo_list(context: &Context, args: &QueryArgs) -> Result<ExitCode, UserError> {
    let SelectedCluster { session, selection, clock, demo, .. } = context.cluster_or_scenario(args).await?;
    let state = context.state(demo.is_some() || session.live().is_recorded())?;
    let mut session = HeadlessSession::start(session.read_only(true), selection.nodes, clock, state);
    let reading = read(&mut session, args).await;

    let inner = &session.inner;
    let hatui = context.call_on_same_cluster(args.demo.as_deref());
    let printed = match reading {
        Ok(()) if args.json => print(&changes_json(inner, &hatui, None)),
        Ok(()) => send(&context.render(change_lines(inner, &hatui))),
        Err(error) => {
            print_json_error(args, &error, |failed| changes_json(inner, &hatui, Some(failed)));
            Err(error)
        }
    };
    session.stop().await;
    printed.map(|_| ExitCode::SUCCESS)
}

async fn read(session: &mut HeadlessSession, args: &QueryArgs) -> Result<(), UserError> {
    session.gather(args.wait.duration()).await;
    // The stop of the cluster has an undo too, so a connected node is enough.
    if session.inner.live().connected().next().is_none() {
        require_status(session)?;
    }
    session.catch_up().await;

    let effects = session.inner.read_changes();
    session.perform(effects);
    session.wait_while(args.wait.duration(), is_reading).await;
    match &session.inner.undo_list().reading {
        StoreReading::Complete => Ok(()),
        StoreReading::Pending => {
            Err(UserError::unknown(UNKNOWN, "the state directory does not respond", "raise --wait"))
        }
        StoreReading::Failed(why) => Err(UserError::unknown(UNKNOWN, why.as_str(), NewerFormat::FIX)),
    }
}

fn is_reading(session: &Session) -> bool {
    let awaits_cib = session.live().state().status.is_some() && session.live().current_cib().is_none();
    awaits_cib || session.undo_list().reading == StoreReading::Pending
}
