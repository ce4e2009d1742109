//! The traits of clap for the released types. They delegate to the working types, so that each option is declared once.

use clap::error::ErrorKind;
use clap::{ArgMatches, Args, Command, CommandFactory, Error, FromArgMatches, Id, Parser, Subcommand};

use super::{Cli, CliCommand, Provision, QueryArgs};
use crate::cli::command::{Cli as WorkingCli, CliCommand as WorkingCommand};
use crate::cli::provision::Provision as WorkingProvision;
use crate::cli::query::QueryArgs as WorkingQuery;

/// Implements `FromArgMatches`. `$convert` returns `None` for a command that the released type does not have.
macro_rules! parsed_as {
    ($released:ty, $working:ty, $convert:expr) => {
        impl FromArgMatches for $released {
            fn from_arg_matches(matches: &ArgMatches) -> Result<Self, Error> {
                $convert(<$working>::from_arg_matches(matches)?).ok_or_else(later_command)
            }

            fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), Error> {
                let mut working = self.working();
                working.update_from_arg_matches(matches)?;
                *self = $convert(working).ok_or_else(later_command)?;
                Ok(())
            }
        }
    };
}

macro_rules! arguments_of {
    ($released:ty, $working:ty) => {
        parsed_as!($released, $working, |working| Some(Self::of(working)));

        impl Args for $released {
            fn group_id() -> Option<Id> {
                <$working>::group_id()
            }

            fn augment_args(command: Command) -> Command {
                <$working>::augment_args(command)
            }

            fn augment_args_for_update(command: Command) -> Command {
                <$working>::augment_args_for_update(command)
            }
        }
    };
}

/// Implements `Subcommand` with the released names only: a program can have commands of its own beside them.
macro_rules! subcommands_of {
    ($released:ty, $working:ty, $convert:expr, $names:literal) => {
        parsed_as!($released, $working, $convert);

        impl Subcommand for $released {
            fn augment_subcommands(command: Command) -> Command {
                with_subcommands::<Self>(command, &<$working>::augment_subcommands(Command::default()))
            }

            fn augment_subcommands_for_update(command: Command) -> Command {
                with_subcommands::<Self>(command, &<$working>::augment_subcommands_for_update(Command::default()))
            }

            fn has_subcommand(name: &str) -> bool {
                $names.split(' ').any(|released| released == name)
            }
        }
    };
}

arguments_of!(Cli, WorkingCli);
arguments_of!(QueryArgs, WorkingQuery);
subcommands_of!(Provision, WorkingProvision, Self::of, "init adopt plan apply test destroy");
subcommands_of!(
    CliCommand,
    WorkingCommand,
    Self::of,
    "demo status check metrics events plan run what-if why logs history provision connect sudoers completions man"
);

impl Parser for Cli {}

impl CommandFactory for Cli {
    fn command() -> Command {
        WorkingCli::command()
    }

    fn command_for_update() -> Command {
        WorkingCli::command_for_update()
    }
}

/// Adds those subcommands of `source` that `Released` has.
fn with_subcommands<Released: Subcommand>(command: Command, source: &Command) -> Command {
    let released = source.get_subcommands().filter(|subcommand| Released::has_subcommand(subcommand.get_name()));
    command.subcommands(released.map(|subcommand| subcommand.clone().display_order(None)))
}

fn later_command() -> Error {
    Error::raw(ErrorKind::InvalidSubcommand, "this type has no variant for the command")
}
