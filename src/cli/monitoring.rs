//! The options of `hatui check`, `hatui metrics` and `hatui notify`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};

use super::seconds;

/// The options that all three have.
#[derive(Debug, Clone, Args)]
pub(crate) struct MonitoringArgs {
    /// Do not count this finding for the result. For more, repeat the option or use commas.
    #[arg(long, value_name = "ID[:SUBJECT]", value_delimiter = ',')]
    pub(crate) ignore: Vec<String>,
    /// Longest time for one result, 2 to 600 seconds.
    #[arg(long, short, visible_alias = "wait", default_value_t = 10, value_name = "SECONDS", value_parser = seconds::within(2..=600))]
    pub(crate) timeout: u64,
    /// Use a simulated cluster.
    ///
    /// `hatui demo --list` lists the scenarios.
    #[arg(long, value_name = "SCENARIO", conflicts_with_all = ["node", "cluster"])]
    pub(crate) demo: Option<String>,
}

/// The options of `hatui check`.
#[derive(Debug, Clone, Args)]
pub struct CheckArgs {
    /// The same as --node.
    #[arg(long, short = 'H', value_name = "[USER@]HOST[:PORT]", value_delimiter = ',')]
    pub(crate) hostname: Vec<String>,
    #[command(flatten)]
    pub(crate) common: MonitoringArgs,
    /// Result if no node answers.
    #[arg(long, value_enum, value_name = "STATE", default_value = "critical")]
    pub(crate) unreachable: UnreachableState,
    /// Also print the fix of each finding.
    #[arg(long, short, action = clap::ArgAction::Count)]
    pub(crate) verbose: u8,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum UnreachableState {
    Critical,
    Unknown,
}

/// The options of `hatui metrics`.
#[derive(Debug, Clone, Args)]
pub struct MetricsArgs {
    /// Stay connected, and keep this file current for the textfile collector of the node exporter.
    #[arg(long, value_name = "FILE.prom")]
    pub(crate) file: Option<PathBuf>,
    /// Time between two updates of the file, 1 to 60 seconds.
    #[arg(long, default_value_t = 5, value_name = "SECONDS", requires = "file", value_parser = seconds::within(1..=60))]
    pub(crate) interval: u64,
    /// Write the file once, and exit.
    #[arg(long, requires = "file", conflicts_with = "interval")]
    pub(crate) once: bool,
    #[command(flatten)]
    pub(crate) common: MonitoringArgs,
}

/// The options of `hatui notify`.
#[derive(Debug, Clone, Args)]
pub struct NotifyArgs {
    /// Send one test message, and exit.
    #[arg(long)]
    pub(crate) test: bool,
    /// Write each message as a mail to this address.
    ///
    /// It is also the sender. The headers are those that `sendmail -t` needs.
    #[arg(long, value_name = "ADDRESS", value_parser = mail_address, conflicts_with = "json")]
    pub(crate) mail: Option<String>,
    /// Write each message as one line of JSON.
    #[arg(long)]
    pub(crate) json: bool,
    /// Time that a change must last.
    ///
    /// From 1 to 3600 seconds. An outage or a fencing does not wait.
    #[arg(long, default_value_t = 60, value_name = "SECONDS", value_parser = seconds::within(1..=3600))]
    pub(crate) hold: u64,
    /// Send the status after this time without a message.
    #[arg(long, default_value = "24h", value_name = "TIME", value_parser = seconds::up_to_a_week)]
    pub(crate) heartbeat: u64,
    /// Send no heartbeat.
    #[arg(long, conflicts_with = "heartbeat", hide_short_help = true)]
    pub(crate) no_heartbeat: bool,
    /// Longest time for one run of the program, 1 to 600 seconds.
    #[arg(long, default_value_t = 30, value_name = "SECONDS", value_parser = seconds::within(1..=600), hide_short_help = true)]
    pub(crate) program_timeout: u64,
    #[command(flatten)]
    pub(crate) common: MonitoringArgs,
    /// Program that reads a message from its standard input.
    ///
    /// It runs with these arguments, and without a shell. Without one, hatui prints the messages.
    #[arg(last = true, value_name = "COMMAND")]
    pub(crate) command: Vec<String>,
}

/// The address becomes part of the headers.
fn mail_address(text: &str) -> Result<String, &'static str> {
    let is_plain = text.chars().all(|c| c.is_ascii_graphic() && !"<>(),;:\\\"".contains(c));
    let has_parts =
        text.split_once('@').is_some_and(|(user, host)| !user.is_empty() && !host.is_empty() && !host.contains('@'));
    if is_plain && has_parts { Ok(text.to_owned()) } else { Err("write one address, such as ops@example.org") }
}
