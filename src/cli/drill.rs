//! The options of `hatui drill`.

use std::path::PathBuf;

use clap::Args;

use super::query::QueryArgs;
use super::seconds;

const FAULTS: [&str; 9] =
    ["move", "fence-passive", "fence-active", "power", "corosync", "application", "link", "split", "shutdown"];

/// The options of a drill.
#[derive(Debug, Clone, Args)]
pub struct DrillArgs {
    /// Service to drill; by default the first one with an address.
    #[arg(value_name = "SERVICE")]
    pub(crate) service: Option<String>,
    /// Faults to cause.
    ///
    /// By default all but shutdown, which verifies the fence devices.
    #[arg(long, value_name = "FAULT", value_delimiter = ',', value_parser = FAULTS)]
    pub(crate) only: Vec<String>,
    /// Also write records, and look for lost ones.
    ///
    /// They are numbered, and go to the service's file system.
    #[arg(long)]
    pub(crate) write: bool,
    /// Write the record as Markdown to this file.
    #[arg(long, value_name = "FILE")]
    pub(crate) report: Option<PathBuf>,
    /// Fail if a service pauses for longer: 30, 2min.
    #[arg(long, value_name = "SECONDS", value_parser = seconds::within(1..=86_400))]
    pub(crate) max_pause: Option<u64>,
    /// End the drill of a hatui that has died.
    ///
    /// The nodes stay as they are.
    #[arg(long, conflicts_with_all = ["service", "only", "write", "report", "max_pause", "dry_run", "command"])]
    pub(crate) abandon: bool,
    /// Only show the preview.
    #[arg(long, conflicts_with_all = ["confirm", "report"])]
    pub(crate) dry_run: bool,
    /// Name of the cluster; begin without a prompt.
    #[arg(long, value_name = "CLUSTER")]
    pub(crate) confirm: Option<String>,
    #[command(flatten)]
    pub(crate) query: QueryArgs,
    /// Program that is the client, and its arguments. It runs on this host, and exits with 0 for an answer.
    #[arg(last = true, value_name = "COMMAND")]
    pub(crate) command: Vec<String>,
}
