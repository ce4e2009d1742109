//! The released forms of the items of `cli` that have changed.

pub use crate::cli::ActionArgs as Action;
pub use crate::cli::CliCommand as Command;
pub use crate::cli::ConfirmArgs as Confirming;
pub use crate::cli::QueryArgs as Looking;
