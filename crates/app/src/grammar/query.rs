//! The options of the commands that query a cluster.

use core::time::Duration;

use clap::error::ErrorKind;
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Args, Command, FromArgMatches};

use super::seconds;

/// The source and the output format of a command.
#[derive(Debug, Clone, Args)]
// clap leaves the group of a struct with a flattened field empty.
#[group(args = ["json", "demo", "wait"])]
pub struct QueryArgs {
    /// Print JSON.
    #[arg(long)]
    pub json: bool,
    /// Use a simulated cluster.
    ///
    /// `hatui demo --list` lists the scenarios. The default is `recovered`.
    #[arg(long, value_name = "SCENARIO", num_args = 0..=1, default_missing_value = "recovered", conflicts_with_all = ["node", "cluster"])]
    pub demo: Option<String>,
    #[command(flatten)]
    pub wait: WaitOption,
}

/// The option `--wait`. It is not derived, because a derived field cannot tell a given value from the default.
#[derive(Debug, Clone, Copy)]
pub struct WaitOption {
    pub seconds: u64,
    pub is_given: bool,
}

impl WaitOption {
    /// The longest wait for data from the nodes.
    pub fn duration(self) -> Duration {
        Duration::from_secs(self.seconds)
    }

    /// The limit for simulations; the default sets none.
    pub fn given(self) -> Option<Duration> {
        self.is_given.then(|| self.duration())
    }
}

impl Args for WaitOption {
    fn augment_args(command: Command) -> Command {
        let help = "Longest time to wait for data from the nodes, from 1 to 600 seconds, such as 30 or 2min. If you give it, it also limits each simulation";
        let option = Arg::new("wait").long("wait").value_name("SECONDS").default_value("10");
        command.arg(option.value_parser(seconds::within(1..=600)).help("Longest wait for the nodes").long_help(help))
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl FromArgMatches for WaitOption {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let seconds = matches.get_one("wait").ok_or_else(|| clap::Error::new(ErrorKind::MissingRequiredArgument))?;
        Ok(Self { seconds: *seconds, is_given: matches.value_source("wait") == Some(ValueSource::CommandLine) })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        Self::from_arg_matches(matches).map(|wait| *self = wait)
    }
}
