//! The released forms of the items of `cli` that have changed.

mod command;
mod parsing;
mod provision;

pub use command::CliCommand as Command;
pub use command::QueryArgs as Looking;
pub use command::{Cli, CliCommand, QueryArgs};
pub use provision::Provision;

pub use crate::cli::ActionArgs as Action;
pub use crate::cli::ConfirmArgs as Confirming;
