//! `hatui config`: prints the configuration.

use std::process::ExitCode;
use std::sync::Arc;

use super::context::hide_sourced_values;
use super::from_files::RecordedState;
use super::output::terminal_width;
use super::send;
use super::{Context, print_json_error, require_status};
use crate::cli::ConfigArgs;
use crate::cli::query::QueryArgs;
use crate::error::UserError;
use crate::history::CibVersions;
use crate::model::tools::cib::CibReading;
use crate::observe::read_cib;
use crate::pages::config_listing::ConfigListing;
use crate::report::config::{config_json, config_lines};
use crate::runtime::headless::HeadlessSession;
use crate::runtime::history::PastCluster;
use crate::runtime::reader::ReadMode;
use crate::runtime::state::StateDir;
use crate::session::Session;

const UNKNOWN: &str = "cannot read the configuration";

/// In a pipe each row is one line, for `grep`.
const UNFOLDED: usize = 1 << 16;

pub(super) async fn config(context: &Context, args: &ConfigArgs) -> Result<ExitCode, UserError> {
    if !context.files.paths.is_empty() {
        return Box::pin(from_files(context, args)).await;
    }
    Box::pin(from_session(context, args, context.session(&args.query, false).await?)).await
}

async fn from_session(
    context: &Context,
    args: &ConfigArgs,
    mut session: HeadlessSession,
) -> Result<ExitCode, UserError> {
    let listing = read(&mut session, args).await;
    let outcome = print_listing(context, args, &session.inner, listing);
    session.stop().await;
    outcome
}

/// The status only adds the results of rules, so a file is also listed without it, and without Pacemaker's tools.
async fn from_files(context: &Context, args: &ConfigArgs) -> Result<ExitCode, UserError> {
    let recorded = RecordedState::read(context)?;
    if let Ok(mut past) = recorded.open(args.query.wait.given()).await {
        hide_sourced_values(&mut past.session);
        let mut session = HeadlessSession::start_with(
            past.session,
            vec![past.node],
            past.clock,
            StateDir::nowhere(),
            ReadMode::Watch,
        );
        session.gather(args.query.wait.duration()).await;
        return Box::pin(from_session(context, args, session)).await;
    }
    let history = &recorded.history;
    let state = history.states.get(recorded.position);
    let text = state.map(|state| history.document(state, &CibVersions::default()));
    let mut past = PastCluster::without_state(history)?.session;
    hide_sourced_values(&mut past);
    let listing = read_cib(text.unwrap_or_default().as_bytes())
        .map(|document| match state.and_then(|state| state.at) {
            Some(at) => document.read_at(at),
            None => document,
        })
        .map(|document| ConfigListing::new(Arc::new(document), past.live(), past.now()))
        .map_err(|error| UserError::unknown(UNKNOWN, format!("invalid XML in line {}", error.line), "check the file"));
    print_listing(context, args, &past, listing.and_then(|listing| with_known_names(listing, args)))
}

fn print_listing(
    context: &Context,
    args: &ConfigArgs,
    session: &Session,
    listing: Result<ConfigListing, UserError>,
) -> Result<ExitCode, UserError> {
    let listing = listing.inspect_err(|error| {
        print_json_error(&args.query, error, |failed| config_json(session, Err(failed), &args.names));
    })?;
    let text = if args.query.json {
        config_json(session, Ok(&listing), &args.names).into()
    } else {
        context.render(config_lines(&listing, &args.names, terminal_width().unwrap_or(UNFOLDED)))
    };
    send(&text).map(|_| ExitCode::from(if listing.denied.is_some() { 3 } else { 0 }))
}

/// Waits until the configuration has arrived, or the time is over.
pub(super) async fn read_configuration(session: &mut HeadlessSession, query: &QueryArgs) -> Result<(), UserError> {
    require_status(session)?;
    let effects = session.inner.read_cib();
    session.perform(effects);
    session.wait_while(query.wait.duration(), |session| session.live().current_cib().is_none()).await;
    Ok(())
}

async fn read(session: &mut HeadlessSession, args: &ConfigArgs) -> Result<ConfigListing, UserError> {
    read_configuration(session, &args.query).await?;
    let cluster = session.inner.live();
    let document = match cluster.cib() {
        CibReading::Whole(document) | CibReading::Partial { document, .. } => Arc::clone(document),
        CibReading::Failed(why) => {
            return Err(UserError::unknown(
                UNKNOWN,
                why.description.as_str(),
                "run `hatui status` to see the state of each node",
            ));
        }
        CibReading::Unread => {
            return Err(UserError::unknown(UNKNOWN, format!("timeout {} s", args.query.wait.seconds), "raise --wait"));
        }
    };
    with_known_names(ConfigListing::new(document, cluster, session.inner.now()), args)
}

fn with_known_names(listing: ConfigListing, args: &ConfigArgs) -> Result<ConfigListing, UserError> {
    match args.names.iter().find_map(|name| listing.unknown(name)) {
        Some(_) if matches!(&args.names[..], [verb] if verb == "backup" || verb == "restore") => {
            Err(UserError::usage("missing argument: FILE", format!("hatui config {} FILE", args.names.join(" "))))
        }
        Some(error) if listing.denied.is_none() => Err(UserError::usage(error, "`hatui config` lists all ids")),
        _ => Ok(listing),
    }
}
