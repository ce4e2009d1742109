//! The options and commands of the command line. Their doc comments are the text of `--help` and of the manual.
//!
//! The options of a command that the palette takes too are in `grammar`.

mod agents;
pub mod command;
mod config;
mod from;
mod history;
mod monitoring;
pub(crate) mod provision;
pub(crate) mod repair;
mod scope;
mod status;

use std::path::PathBuf;

use clap::{Args, ValueEnum};

pub(crate) use agents::AgentsArgs;
pub(crate) use config::ConfigArgs;
pub(crate) use from::{GivenFiles, RecordsNeed};
pub(crate) use history::HistoryArgs;
pub(crate) use monitoring::{CheckArgs, MetricsArgs, NotifyArgs};
pub(crate) use monitoring::{MonitoringArgs, UnreachableState};
pub(crate) use scope::options_with_value;
pub(crate) use status::{PartArgs, StatusPart};

use crate::grammar::seconds;
pub(crate) use crate::grammar::{ActionArgs, ConfirmArgs, DrillArgs, GateArgs, LogsArgs, RollingArgs, WhyArgs, query};

/// The version, with the commit where it is known: `0.2.0 (1a2b3c4)`.
pub(crate) const VERSION: &str = env!("HATUI_VERSION");

/// Options of every command, given before or after it.
#[derive(Debug, Clone, Default, Args)]
#[expect(clippy::struct_excessive_bools, reason = "flags of a command line are bools")]
pub struct Options {
    /// Node to connect to.
    ///
    /// A host name, address or ssh alias. For more nodes, repeat the option or use commas.
    #[arg(
        long,
        short,
        value_name = "[USER@]HOST[:PORT]",
        value_delimiter = ',',
        global = true,
        conflicts_with = "cluster",
        help_heading = "Cluster"
    )]
    pub node: Vec<String>,
    /// Cluster from clusters.toml.
    #[arg(long, short, value_name = "NAME", global = true, help_heading = "Cluster")]
    pub cluster: Option<String>,
    /// Use sudo on the nodes.
    ///
    /// On a terminal, hatui asks for its password. Scripts need the rules that `hatui sudoers` prints.
    #[arg(long, global = true, help_heading = "Cluster")]
    pub sudo: bool,
    /// Refuse every change to a cluster.
    ///
    /// This applies to actions, provisioning and failover tests.
    #[arg(long, global = true, help_heading = "Cluster")]
    pub read_only: bool,
    /// Use this file instead of ~/.config/hatui/clusters.toml.
    #[arg(long, value_name = "FILE", global = true, env = "HATUI_CONFIG", help_heading = "Cluster")]
    pub config: Option<PathBuf>,
    /// Use this ssh configuration instead of ~/.ssh/config.
    #[arg(long, value_name = "FILE", global = true, help_heading = "Cluster")]
    pub ssh_config: Option<PathBuf>,
    /// Write a debug log.
    #[arg(long, value_name = "FILE", global = true, help_heading = "Program")]
    pub log: Option<PathBuf>,
    /// Colour theme of the screen, and of text on a terminal.
    #[arg(long, value_enum, global = true, help_heading = "Display")]
    pub theme: Option<ThemeChoice>,
    /// Use ASCII characters only; the default if the locale is not UTF-8.
    #[arg(long, global = true, help_heading = "Display")]
    pub ascii: bool,
    /// Disable mouse support.
    #[arg(long, global = true, help_heading = "Display")]
    pub no_mouse: bool,
    /// Start on the stage, a picture of the cluster for an audience.
    #[arg(long, global = true, help_heading = "Display")]
    pub stage: bool,
}

/// A colour theme.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ThemeChoice {
    /// Chosen from `NO_COLOR`, `TERM`, `COLORTERM` and `COLORFGBG`.
    #[default]
    Auto,
    /// For a dark background.
    Dark,
    /// For a light background.
    Light,
    /// The terminal's own 16 colours.
    #[value(name = "16")]
    #[serde(rename = "16")]
    Sixteen,
    /// No colours.
    None,
}

/// A sudo, by the rules that it accepts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub enum SudoDialect {
    /// sudo 1.9.10 or later.
    #[default]
    Sudo,
    /// An earlier sudo, as in Ubuntu 22.04, EL 8 and early EL 9.
    OldSudo,
    /// The sudo of Ubuntu 25.10 and later.
    SudoRs,
}

/// A question of `hatui what-if`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum WhatIf {
    /// NODE...: the nodes are lost at the same time.
    NodeDown,
    /// NUMBER: the Corosync link is down between all nodes.
    LinkDown,
    /// RESOURCE, optionally NODE: the resource fails there, or wherever it runs; of a group or clone, each member in turn.
    ResourceFail,
    /// Each node and pair of nodes lost, each resource failed.
    Matrix,
    /// NODE, or none for all: whether the node is safe to reboot.
    Reboot,
}

/// The file that describes a cluster.
#[derive(Debug, Clone, Args)]
pub struct ClusterFile {
    /// File that describes the cluster.
    #[arg(default_value = "cluster.toml", value_name = "FILE")]
    pub file: PathBuf,
}

/// What `hatui provision` may do with disks that are not blank.
#[derive(Debug, Clone, Default, clap::Args)]
pub struct UsedDisks {
    /// Allow erasing a disk that is not blank. Copy the value from the output of `plan`. Repeat the option for more disks.
    #[arg(long, value_name = "NODE:SERIAL:SIGNATURES")]
    pub erase: Vec<String>,
    /// Keep the file system on a disk, and replicate it to the other nodes. Copy the value from the output of `plan`.
    #[arg(long, value_name = "NODE:SERIAL:SIGNATURES")]
    pub import: Vec<String>,
}
