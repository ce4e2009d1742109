//! The options of `hatui check` and `hatui metrics`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};

use super::seconds;

/// The options that both commands have.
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
