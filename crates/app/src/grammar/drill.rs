//! The options of `hatui drill`.

use std::path::PathBuf;

use clap::Args;

use super::query::QueryArgs;
use super::seconds;
use crate::sequence::drill::DrillFault;

/// The options of a drill.
#[derive(Debug, Clone, Args)]
pub struct DrillArgs {
    /// Service to drill; by default the first one with an address.
    #[arg(value_name = "SERVICE")]
    pub service: Option<String>,
    /// Faults to cause.
    ///
    /// By default, all faults run except shutdown. That one verifies the fence devices.
    #[arg(long, value_name = "FAULT", value_delimiter = ',', value_parser = DrillFault::ALL.map(DrillFault::word))]
    pub only: Vec<String>,
    /// Also make test writes, and look for lost ones.
    ///
    /// The writes are numbered, and go to the service's file system.
    #[arg(long)]
    pub write: bool,
    /// Write the report to this file, as Markdown.
    #[arg(long, value_name = "FILE")]
    pub report: Option<PathBuf>,
    /// Fail if a service pauses for longer: 30, 2min.
    #[arg(long, value_name = "SECONDS", value_parser = seconds::within(1..=86_400))]
    pub max_pause: Option<u64>,
    /// End a drill whose hatui process has died.
    ///
    /// The nodes stay as they are.
    #[arg(long, conflicts_with_all = ["service", "only", "write", "report", "max_pause", "dry_run", "command"])]
    pub abandon: bool,
    /// Only show the preview.
    #[arg(long, conflicts_with_all = ["confirm", "report"])]
    pub dry_run: bool,
    /// Confirm with the cluster's name, without a prompt.
    #[arg(long, value_name = "CLUSTER")]
    pub confirm: Option<String>,
    #[command(flatten)]
    pub query: QueryArgs,
    /// Client program and its arguments. It runs on this host, and must exit with 0 if the service answers.
    #[arg(last = true, value_name = "COMMAND")]
    pub command: Vec<String>,
}

impl DrillArgs {
    /// The faults to cause, in the order of a whole drill.
    pub fn faults(&self) -> Vec<DrillFault> {
        if self.only.is_empty() {
            return DrillFault::usual().collect();
        }
        DrillFault::ALL.into_iter().filter(|fault| self.only.iter().any(|word| word == fault.word())).collect()
    }
}
