//! Reads what a change of the configuration needs from this machine: a file of commands, a secret, the earlier changes.

use std::path::Path;

use super::provision::read_secret;
use super::state::StateDir;
use super::user_file::read_text;
use crate::edit::prepare::{LocalAnswer, LocalQuestion};
use crate::format::NewerFormat;
use crate::provision::spec::Secret;
use crate::syntax::parse_edit_file;

/// This blocks, so it must run outside the event loop.
pub(super) fn answer(question: &LocalQuestion, state: &StateDir) -> LocalAnswer {
    match question {
        LocalQuestion::Commands(path) => commands(path),
        LocalQuestion::Backup { path, may_be_commands } => super::backup_file::read(path, *may_be_commands),
        LocalQuestion::SecretFile(path) => secret(&Secret::File(path.clone()), "put the secret into its first line"),
        LocalQuestion::SecretVariable(name) => secret(&Secret::Env(name.clone()), "export it before hatui starts"),
        LocalQuestion::Records => match state.changes() {
            Ok(records) => LocalAnswer::Records(records),
            Err(cause) => LocalAnswer::Failed { cause, fix: NewerFormat::FIX },
        },
    }
}

fn commands(path: &str) -> LocalAnswer {
    let path = if path == "-" { "/dev/stdin" } else { path };
    match read_text(Path::new(path)) {
        Ok(text) => commands_in(path, &text),
        Err(error) => LocalAnswer::Failed { cause: format!("cannot read {path}: {}", error.cause), fix: error.fix },
    }
}

pub(super) fn commands_in(path: &str, text: &str) -> LocalAnswer {
    match parse_edit_file(text) {
        Ok(commands) => LocalAnswer::Commands(commands),
        Err(mistake) => LocalAnswer::Failed { cause: format!("{path}: {mistake}"), fix: "correct the file" },
    }
}

fn secret(source: &Secret, fix: &'static str) -> LocalAnswer {
    let text = read_secret(source)
        .and_then(|bytes| String::from_utf8(bytes).map_err(|_| "the secret is not UTF-8".to_owned()));
    text.map_or_else(|cause| LocalAnswer::Failed { cause, fix }, LocalAnswer::secret)
}
