//! The arguments of `hatui status` that select a part of it.

use clap::{Args, ValueEnum};

#[derive(Debug, Clone, Default, Args)]
pub struct PartArgs {
    /// Print only this part. JSON always has all parts.
    #[arg(value_enum, conflicts_with_all = ["line", "all"])]
    pub(crate) part: Option<StatusPart>,
    /// Print only these resources or nodes.
    #[arg(value_name = "NAME", conflicts_with = "json")]
    pub(crate) names: Vec<String>,
    /// Print all findings and tables; the default in a pipe.
    #[arg(long)]
    pub(crate) full: bool,
    /// Print the short form; the default on a terminal.
    #[arg(long, conflicts_with_all = ["part", "line", "all", "json", "full"])]
    pub(crate) short: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum StatusPart {
    Nodes,
    #[value(alias = "groups")]
    Resources,
    #[value(alias = "failcounts")]
    Failures,
    Drbd,
    #[value(alias = "corosync")]
    Quorum,
    FenceDevices,
    FenceHistory,
}
