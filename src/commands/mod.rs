//! The subcommands, one per file, and their shared functions.
//!
//! An action on the command line is `run`, in `plan.rs`: `arguments.rs` adds that word before clap reads the arguments.
//! The session keeps running while `question.rs` asks, so that an answer counts only for the plan that was shown.

mod agents;
mod arguments;
mod backup;
mod check;
mod clusters_file;
mod config;
mod confirmation;
mod connect;
mod context;
mod demo;
mod dispatch;
mod drill;
mod edit_input;
mod edit_words;
mod events;
mod from_files;
mod gates;
pub mod help;
mod history;
mod ignore;
mod logins;
mod logs;
mod man;
mod metrics;
mod native;
mod notify;
mod output;
mod period;
mod plan;
mod provision;
mod question;
mod reading_verbs;
mod rolling;
mod status;
pub mod sudoers;
mod test_panic;
mod undo_list;
mod watch;
mod what_if;
mod why;

use std::io::ErrorKind;

pub use arguments::parse_command_line;
use connect::connect;
use context::Context;
use demo::scenarios;
pub use dispatch::{main, main_with};

use crate::cli::query::QueryArgs;
use crate::error::UserError;
use crate::model::Contact;
use crate::report::JsonError;
use crate::runtime::headless::HeadlessSession;
use crate::runtime::stream::Stream;
use crate::secrets::Outgoing;

/// Writes to standard output; `false`: the reader closed the pipe, which is not an error.
pub(crate) fn print(text: &str) -> Result<bool, UserError> {
    send(&Outgoing::of(text))
}

/// The same for a text that has passed the gate.
fn send(text: &Outgoing) -> Result<bool, UserError> {
    printed(Stream::Output.write(text))
}

/// The meaning of the result of a write to standard output.
fn printed(written: std::io::Result<()>) -> Result<bool, UserError> {
    match written {
        Ok(()) => Ok(true),
        Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(false),
        Err(error) => {
            Err(UserError::outside("cannot write to standard output", error.to_string(), "check its file or device"))
        }
    }
}

/// Fails if no node has reported the cluster status yet.
fn require_status(session: &HeadlessSession) -> Result<(), UserError> {
    if session.inner.live().state().status.is_some() {
        return Ok(());
    }
    let mut views = session.inner.live().views().iter();
    let refusal = views.find_map(|(node, view)| match &view.contact.value {
        Contact::Refused(error) => Some((node, error)),
        _ => None,
    });
    if let Some((node, error)) = refusal {
        let cause = format!("no node reported the Pacemaker status; {node}: {}: {}", error.word(), error.cause);
        return Err(UserError::unknown("cluster status unknown", cause, error.hint.as_str()));
    }
    let hint = "run `hatui status` to see the error of each node; for slow nodes, add --wait 60";
    Err(UserError::unknown("cluster status unknown", "no node reported the Pacemaker status", hint))
}

/// Prints an error as JSON too, if JSON was requested.
fn print_json_error(args: &QueryArgs, error: &UserError, json: impl FnOnce(JsonError<'_>) -> String) {
    if args.json {
        let _ = print(&json(JsonError::of(&error.what, &error.cause, &error.hint)));
    }
}
