//! The options of `hatui cluster rolling`, and of its two gates.

use core::time::Duration;
use std::path::PathBuf;

use clap::Args;

use super::query::QueryArgs;
use super::seconds;
use crate::model::NodeName;
use crate::sequence::rolling::order::{Continuation, PatchLimits, PatchOrder, RebootPolicy};
use crate::situation::gaps::GapTolerance;

/// The options of a rolling maintenance.
#[derive(Debug, Clone, Args)]
#[expect(clippy::struct_excessive_bools, reason = "flags of a command line are bools")]
pub struct RollingArgs {
    /// Nodes to work on; by default all.
    #[arg(value_name = "NODE")]
    pub names: Vec<String>,
    /// When to reboot a node after the command; by default never.
    #[arg(long, value_name = "WHEN", value_parser = RebootPolicy::ALL.map(RebootPolicy::word))]
    pub reboot: Option<String>,
    /// Resume a stopped run.
    #[arg(long)]
    pub resume: bool,
    /// Resume, and repeat the command that failed.
    #[arg(long, conflicts_with = "skip_command")]
    pub retry: bool,
    /// Resume, and skip the command that failed.
    #[arg(long)]
    pub skip_command: bool,
    /// Forget a stopped run, and leave the nodes as they are.
    #[arg(long, conflicts_with_all = ["resume", "retry", "skip_command", "reboot", "command"])]
    pub abandon: bool,
    /// Ignore this failed check, which has stopped the run.
    #[arg(long, value_name = "CHECK", value_parser = GapTolerance::check_name)]
    pub allow: Vec<String>,
    /// Stop if a service is down for longer: 30, 2min.
    #[arg(long, value_name = "SECONDS", value_parser = seconds::within(1..=86_400))]
    pub max_pause: Option<u64>,
    /// How long to watch each finished node.
    ///
    /// Its resources must work for that long before the next node starts. By default, their monitors decide, from 30 to 300 seconds.
    /// The limit is 30min, and 0 turns the wait off. A resumed run keeps it.
    #[arg(long, value_name = "SECONDS", value_parser = seconds::within(0..=1800))]
    pub soak: Option<u64>,
    /// Stop waiting for the command on a node after this time. hatui never kills the command.
    #[arg(long, value_name = "SECONDS", hide_short_help = true, value_parser = seconds::within(1..=604_800))]
    pub command_timeout: Option<u64>,
    /// Write the report to this file, as Markdown.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["dry_run", "abandon"])]
    pub report: Option<PathBuf>,
    /// Only show the preview.
    #[arg(long, conflicts_with = "yes")]
    pub dry_run: bool,
    /// Begin without a prompt.
    #[arg(long)]
    pub yes: bool,
    #[command(flatten)]
    pub query: QueryArgs,
    /// Program and its arguments. It runs as root, without a shell and without input.
    #[arg(last = true, value_name = "COMMAND")]
    pub command: Vec<String>,
}

impl RollingArgs {
    /// The work that these options ask for. The error says why they do not fit together.
    pub fn order(&self) -> Result<PatchOrder, String> {
        let continuation = if self.abandon {
            Continuation::Abandon
        } else if self.retry {
            Continuation::Retry
        } else if self.skip_command {
            Continuation::SkipCommand
        } else if self.resume {
            Continuation::Resume
        } else {
            Continuation::New
        };
        let order = PatchOrder {
            nodes: self.names.iter().map(|name| NodeName::new(name)).collect(),
            reboot: self.reboot.as_deref().and_then(RebootPolicy::named),
            command: self.command.iter().cloned().collect(),
            continuation,
            limits: PatchLimits {
                command_time: self.command_timeout.map(Duration::from_secs),
                pause: self.max_pause.map(Duration::from_secs),
                soak: self.soak.map(Duration::from_secs),
                allowed: GapTolerance::of(&self.allow),
            },
        };
        order.check()?;
        Ok(order)
    }
}

/// The options of a gate.
#[derive(Debug, Clone, Args)]
pub struct GateArgs {
    /// Longest time to wait, up to a day: 600, 10min.
    #[arg(long, value_name = "SECONDS", default_value = "600", value_parser = seconds::within(1..=86_400))]
    pub timeout: u64,
    /// Ignore this failed check. The output names each one.
    #[arg(long, value_name = "CHECK", value_parser = GapTolerance::check_name)]
    pub allow: Vec<String>,
    #[command(flatten)]
    pub query: QueryArgs,
}
