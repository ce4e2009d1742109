//! Runs a program of the user on this host, without a shell.

use core::time::Duration;

use crate::model::Text;
use crate::secrets::errors_without_secrets;
use crate::transport::{Lane, Transport};
use crate::wire::{Argv, Exit};

/// After `limit`, the program is ended with all that it has started. The error is its first line of error output, or else its exit.
pub(super) async fn run(argv: &Argv, limit: Duration) -> Result<(), String> {
    let here = Transport::Local.connect(limit).await.map_err(|error| error.to_string())?;
    let finished = here.run_attended(argv, Lane::Command, limit).await;
    let errors = errors_without_secrets(finished.stderr);
    match (finished.exit, errors.trim_ascii().split(|byte| *byte == b'\n').next().unwrap_or_default()) {
        (Exit::Code(0), _) => Ok(()),
        (Exit::Code(127), _) => Err(format!("{} is not installed on this host", argv.program())),
        (exit @ Exit::TimedOut, _) | (exit, []) => Err(exit.to_string()),
        (_, error) => Err(Text::from_bytes(error).to_string()),
    }
}
