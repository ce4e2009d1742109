//! The options and commands of the command line. Their doc comments are the text of `--help` and of the manual.

mod agents;
pub mod command;
mod config;
mod drill;
mod from;
mod history;
mod monitoring;
pub(crate) mod provision;
pub(crate) mod query;
pub(crate) mod repair;
mod rolling;
mod scope;
mod seconds;
mod status;

use std::path::PathBuf;

use clap::{Args, ValueEnum};

pub(crate) use agents::AgentsArgs;
pub(crate) use config::ConfigArgs;
pub(crate) use drill::DrillArgs;
pub(crate) use from::{GivenFiles, RecordsNeed};
pub(crate) use history::HistoryArgs;
pub(crate) use monitoring::{CheckArgs, MetricsArgs, NotifyArgs};
pub(crate) use monitoring::{MonitoringArgs, UnreachableState};
pub(crate) use rolling::{GateArgs, RollingArgs};
pub(crate) use scope::options_with_value;
pub(crate) use status::{PartArgs, StatusPart};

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

/// An action.
#[derive(Debug, Clone, Args)]
#[expect(clippy::struct_excessive_bools, reason = "flags of a command line are bools")]
pub struct ActionArgs {
    /// Action in the syntax of crmsh or pcs.
    #[arg(required = true, value_name = "WORDS")]
    words: Vec<String>,
    // Each of these options belongs to some verbs, whose help explains it.
    #[arg(long, hide = true, value_name = "NODE")]
    keep: Option<String>,
    #[arg(long, hide = true)]
    no_snapshot: bool,
    #[arg(long, hide = true, alias = "master")]
    promoted: bool,
    /// Allow unknown agents, names and values.
    #[arg(long, hide = true)]
    force: bool,
    #[arg(long, hide = true)]
    off: bool,
    #[arg(long = "all", hide = true)]
    all_nodes: bool,
    #[arg(long, hide = true)]
    no_wait: bool,
}

impl ActionArgs {
    /// Its words, as typed in the monitor.
    pub fn words(self) -> Vec<String> {
        let keep = self.keep.map(|node| format!("--keep {node}"));
        let flags = [
            ("--no-snapshot", self.no_snapshot),
            ("--promoted", self.promoted),
            ("--force", self.force),
            ("--off", self.off),
            ("--all", self.all_nodes),
            ("--no-wait", self.no_wait),
        ];
        let flags = flags.into_iter().filter(|(_, is_given)| *is_given).map(|(flag, _)| flag.to_owned());
        self.words.into_iter().chain(keep).chain(flags).collect()
    }
}

/// The confirmation of an action.
#[derive(Debug, Clone, Default, Args)]
pub struct ConfirmArgs {
    /// Run the action without a prompt.
    ///
    /// Without this option, hatui asks on a terminal, and elsewhere only shows the preview.
    #[arg(long)]
    pub yes: bool,
    /// Confirm a dangerous action by name.
    ///
    /// Give the name that the preview asks for, such as the node to fence, or a consequence such as
    /// `data-loss:store`. Put several names in one pair of quotes. A wrong name is always refused.
    #[arg(long, value_name = "NAME")]
    pub confirm: Option<String>,
    /// Confirm that the node is off.
    ///
    /// `stonith confirm` requires this. Check the node on site or by iLO/IPMI first. If the node
    /// still runs, its services start twice and data is destroyed.
    #[arg(long)]
    pub seen_powered_off: bool,
    /// Accept a possible loss of data or services.
    ///
    /// Required by the most dangerous actions.
    #[arg(long)]
    pub i_know_what_this_does: bool,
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
