//! The arguments and options of the commands that the shell and the palette both take.
//!
//! Each is declared once, for clap. `cli` makes subcommands of them, and [`palette`] reads a typed line with the same declarations.
//! Their doc comments are the text of `--help` and of the manual.

mod action;
mod drill;
mod explanation;
pub mod mistake;
pub mod near_misses;
pub mod palette;
pub mod query;
mod rolling;
pub mod seconds;

pub use action::{ActionArgs, ConfirmArgs, with_bare_wait};
pub use drill::DrillArgs;
pub use explanation::{LogsArgs, WhyArgs};
pub use rolling::{GateArgs, RollingArgs};
