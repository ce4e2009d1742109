//! `hatui config`: prints the configuration.

use core::time::Duration;
use std::process::ExitCode;
use std::sync::Arc;

use super::output::terminal_width;
use super::{Context, print, print_json_error, require_status};
use crate::app::ConfigListing;
use crate::cli::ConfigArgs;
use crate::error::UserError;
use crate::model::cib::CibReading;
use crate::report::config::{config_json, config_lines};
use crate::runtime::headless::HeadlessSession;

/// In a pipe each row is one line, for `grep`.
const UNFOLDED: usize = 1 << 16;

pub(super) async fn config(context: &Context, args: &ConfigArgs) -> Result<ExitCode, UserError> {
    let mut session = context.session(&args.query, false).await?;
    let outcome = match read(&mut session, args).await {
        Ok(listing) => {
            let text = if args.query.json {
                config_json(&session.app, Ok(&listing), &args.names)
            } else {
                context.render(config_lines(&listing, &args.names, terminal_width().unwrap_or(UNFOLDED)))
            };
            print(&text).map(|_| ExitCode::from(if listing.denied.is_some() { 3 } else { 0 }))
        }
        Err(error) => {
            print_json_error(&args.query, &error, |failed| config_json(&session.app, Err(failed), &args.names));
            Err(error)
        }
    };
    session.stop().await;
    outcome
}

async fn read(session: &mut HeadlessSession, args: &ConfigArgs) -> Result<ConfigListing, UserError> {
    const UNKNOWN: &str = "cannot read the configuration";
    require_status(session)?;
    let effects = session.app.read_cib();
    session.perform(effects);
    session.wait_while(Duration::from_secs(args.query.wait), |app| app.live().current_cib().is_none()).await;
    let cluster = session.app.live();
    let document = match cluster.cib() {
        CibReading::Whole(document) | CibReading::Partial { document, .. } => Arc::clone(document),
        CibReading::Failed(why) => {
            return Err(UserError::unknown(UNKNOWN, why.as_str(), "run `hatui status` to see the state of each node"));
        }
        CibReading::Unread => {
            return Err(UserError::unknown(UNKNOWN, format!("timeout {} s", args.query.wait), "raise --wait"));
        }
    };
    let listing = ConfigListing::new(document, cluster, session.app.now());
    match args.names.iter().find_map(|name| listing.unknown(name)) {
        Some(error) if listing.denied.is_none() => Err(UserError::usage(error, "`hatui config` lists all ids")),
        _ => Ok(listing),
    }
}
