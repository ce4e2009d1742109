//! The whole command line, and its commands.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::error::ErrorKind;
use clap::{CommandFactory as _, FromArgMatches as _, Parser, Subcommand};

use super::provision::Provision;
use super::query::QueryArgs;
use super::repair::{MachineDemo, RebuildArgs, ReplaceDiskArgs, TokenArgs};
use super::{
    ActionArgs, AgentsArgs, CheckArgs, ConfigArgs, ConfirmArgs, DrillArgs, GateArgs, HistoryArgs, LogsArgs,
    MetricsArgs, NotifyArgs, Options, PartArgs, RollingArgs, SudoDialect, VERSION, WhatIf, WhyArgs, from, scope,
};

/// Monitor and manage Pacemaker, Corosync and DRBD clusters from a terminal.
///
/// Without a command, hatui opens the full-screen monitor. Select the cluster with --node or --cluster. The default is the
/// cluster that this host belongs to, or else the only one in clusters.toml. hatui connects with your ssh and installs nothing
/// on the nodes. If you installed a package, the manual is in /usr/share/doc/hatui.
#[derive(Debug, Parser)]
#[command(
    name = "hatui",
    version,
    max_term_width = 80,
    subcommand_help_heading = "Commands",
    disable_help_subcommand = false
)]
pub struct Cli {
    /// The options that every command takes.
    #[command(flatten)]
    pub options: Options,
    /// The command; `None`: the full-screen monitor.
    #[command(subcommand)]
    pub command: Option<CliCommand>,
    /// Read files instead of a live cluster.
    ///
    /// A CIB, logs, a report, a folder, or - for standard input. Can be repeated.
    #[arg(long, value_name = "FILE", global = true)]
    pub from: Vec<PathBuf>,
    /// Send test requests to the service.
    ///
    /// A URL, HOST:PORT, `auto` or `none`. `auto` is the client in clusters.toml, or else the address of the service with its usual
    /// port. hatui sends several requests a second, and the stage shows the answers.
    #[arg(long, value_name = "TARGET", global = true)]
    pub client: Option<String>,
}

impl Cli {
    /// Prints a usage error, the help or the version, and returns the exit code.
    pub(crate) fn report(error: &clap::Error) -> u8 {
        let _ = error.print();
        if error.use_stderr() { 64 } else { 0 }
    }

    /// Whether the command is `check`, even if its options are wrong.
    pub(crate) fn is_check(arguments: &[OsString]) -> bool {
        let arguments = arguments.iter().skip(1).map(|word| word.to_string_lossy().into_owned());
        scope::command_name(&Self::command(), arguments).is_some_and(|name| name == "check")
    }

    /// Parses a command line, and refuses options that their command would not obey.
    pub(crate) fn parse_in_scope(root: clap::Command, words: &[OsString]) -> Result<Self, clap::Error> {
        let mut command = scope::hide_unused(root.version(VERSION));
        let matches = command.try_get_matches_from_mut(words)?;
        if let Some(misuse) = scope::misuse(&matches) {
            return Err(command.error(ErrorKind::ArgumentConflict, misuse));
        }

        let mut cli = Self::from_arg_matches(&matches)?;
        if !cli.from.is_empty() {
            cli.from = from::paths(words);
        }
        Ok(cli)
    }
}

/// A command.
#[derive(Debug, Clone, Subcommand)]
pub enum CliCommand {
    /// Try the monitor on a simulated cluster; `!` injects faults.
    Demo {
        /// Scenario. `provision` builds the cluster first, on simulated machines.
        #[arg(default_value = "recovered")]
        scenario: String,
        /// Seed of the simulation. The same seed gives the same cluster.
        #[arg(long, default_value_t = 1, value_name = "NUMBER")]
        seed: u64,
        /// List the scenarios and exit.
        #[arg(long)]
        list: bool,
    },
    /// Print the cluster status, or a part of it.
    Status {
        /// Print one line of at most 200 characters, for a ticket.
        #[arg(long, conflicts_with = "json")]
        line: bool,
        /// Source and output format.
        #[command(flatten)]
        query: QueryArgs,
        /// Print a line for each cluster of clusters.toml, worst first. The worst one sets the exit code.
        #[arg(long, conflicts_with = "line")]
        all: bool,
        /// Also run the agents' validate-all on the node that would take over each service.
        #[arg(long, conflicts_with = "all")]
        validate: bool,
        /// The part to print.
        #[command(flatten)]
        selection: PartArgs,
    },
    /// Run as a check plugin for Icinga, Nagios and the like.
    #[command(version)]
    Check(CheckArgs),
    /// Print metrics for Prometheus, or keep them current in a file.
    Metrics(MetricsArgs),
    /// Stay connected, and give a program a message when there is trouble.
    Notify(NotifyArgs),
    /// Print the event log, oldest event first.
    ///
    /// It starts with the cluster's fencing and operation history.
    Events {
        /// Print new events as they happen, until interrupted.
        #[arg(long, short)]
        follow: bool,
        /// Source and output format.
        #[command(flatten)]
        query: QueryArgs,
    },
    /// Preview an action without running it.
    Plan {
        /// Action.
        #[command(flatten)]
        action: ActionArgs,
        /// Source and output format.
        #[command(flatten)]
        query: QueryArgs,
    },
    /// Preview an action, ask, and run it; the word `run` is optional.
    Run {
        /// Action.
        #[command(flatten)]
        action: ActionArgs,
        /// Confirmation.
        #[command(flatten)]
        confirming: ConfirmArgs,
        /// Source and output format.
        #[command(flatten)]
        query: QueryArgs,
    },
    /// Predict the effect of a failure or a reboot.
    ///
    /// The cluster's own scheduler (`crm_simulate`) runs on a copy of the configuration, so nothing changes.
    WhatIf {
        /// The failure to simulate: node-down NODE, link-down NUMBER or resource-fail ID. `matrix` simulates all of these, and
        /// `reboot` shows which nodes are safe to reboot.
        #[arg(value_enum, value_name = "QUESTION", hide_possible_values = true)]
        question: WhatIf,
        /// Nodes, link number or resource, depending on the question.
        #[arg(value_name = "NAME")]
        names: Vec<String>,
        /// Source and output format.
        #[command(flatten)]
        query: QueryArgs,
    },
    /// Explain a problem, or why a resource runs where it does.
    ///
    /// hatui prints the cause, the evidence and the fix for each open incident. For a resource, it also prints the scheduler's
    /// reasons for each node.
    Why(WhyArgs),
    /// Print the latest log lines of a node, or about a resource.
    ///
    /// hatui reads the journal or the log files. It prints the messages of Pacemaker and the resource agents (notice and
    /// above), those of Corosync, and the kernel's messages about DRBD.
    Logs(LogsArgs),
    /// List past incidents, each with its cause and its downtime.
    ///
    /// It reads the scheduler inputs, the logs and the fence history of all nodes, and needs root there. hatui need not have
    /// been running. Times are in this host's time zone, unless TZ is set.
    History(HistoryArgs),
    /// Build, check or repair a cluster; alone, it opens a wizard.
    ///
    /// Without a task, a wizard asks questions, writes cluster.toml and builds the cluster. `hatui provision init` writes
    /// an example of this file. After an interruption, run `apply` or the wizard again to continue.
    Provision {
        /// Task; without one, the wizard.
        #[command(subcommand)]
        task: Option<Provision>,
    },
    /// Log in to a cluster through one node, and save the cluster.
    ///
    /// hatui finds the other nodes, and lets ssh ask for their host keys and passwords. It then offers to use sudo and to save
    /// the cluster, so that `hatui` alone opens it. Without a terminal, hatui only connects once to each node with plain ssh.
    Connect {
        /// Nodes to log in to; by default those that the monitor would connect to. Their ssh settings in clusters.toml apply.
        #[arg(value_name = "[USER@]HOST[:PORT]", value_delimiter = ',')]
        nodes: Vec<String>,
        /// Log in, and leave the connections open for this time, such as 8h.
        #[arg(long, value_name = "TIME", value_parser = super::seconds::up_to_a_week)]
        keep: Option<u64>,
        /// Close the connections that --keep left open. Without nodes or --cluster, close all of them.
        #[arg(long, conflicts_with = "keep")]
        close: bool,
    },
    /// Print the sudo rules for a user who is not root.
    Sudoers {
        /// User name.
        #[arg(long, default_value = "operator")]
        user: String,
        /// Include the rules for previews, what-if, why and resource parameters. The user can then read the whole
        /// configuration, including the passwords of fence devices.
        #[arg(long)]
        preview: bool,
        /// Include the rules for actions and their previews. They give full control of the cluster.
        #[arg(long)]
        act: bool,
        /// Include the rules for actions and for changes of the configuration. They amount to root access on every node.
        #[arg(long)]
        edit: bool,
        /// Which sudo the nodes have, as `sudo -V` shows. old-sudo and sudo-rs lack regular expressions, so their rules omit
        /// each command that takes a name. The output says what then does not work.
        #[arg(id = "for", long, value_enum, value_name = "SUDO", default_value = "sudo")]
        dialect: SudoDialect,
    },
    /// Print a shell completion script.
    #[command(alias = "completion")]
    Completions {
        /// Shell.
        shell: clap_complete::Shell,
        /// Print the names in clusters.toml instead. The script uses this.
        #[arg(long)]
        clusters: bool,
    },
    /// Show the manual page; in a pipe, print its source.
    Man,
    /// Print the configuration of the cluster, without its secrets.
    ///
    /// For a resource, it also prints what the resource inherits, what it needs, and what needs it.
    Config(ConfigArgs),
    /// List the installed agents, or describe one with its parameters.
    ///
    /// hatui asks only one node.
    Agents(AgentsArgs),
    /// Run a command on one node at a time; also `cluster rolling`.
    ///
    /// Each node goes into standby and stops its cluster stack, runs the command, reboots if necessary, and rejoins. The next
    /// node starts when the cluster is fully redundant again. This needs root on the nodes.
    Rolling(RollingArgs),
    /// Wait until the cluster is fully redundant; also `cluster wait`.
    ///
    /// That means that all nodes are online, all copies are UpToDate, all services run, and the next failover would work.
    Wait(GateArgs),
    /// Wait until a node may leave the cluster; also `node may-go`.
    ///
    /// That means that the other nodes pass the checks of `cluster wait`, and this node is safe to reboot.
    MayGo {
        /// Node that is to leave.
        #[arg(value_name = "NODE")]
        name: String,
        /// Timeout, source and output format.
        #[command(flatten)]
        gate: GateArgs,
    },
    /// Print corosync.conf of each node; also `corosync show`.
    ///
    /// hatui adds the token in force, and the values that the file has and Corosync has not loaded.
    CorosyncConf(MachineDemo),
    /// Change the token timeout without a restart; also `corosync token`.
    ///
    /// hatui compares the files and keys of all nodes, edits corosync.conf, and reloads it. After a failure it restores what it wrote. This needs
    /// root on the nodes.
    Token(TokenArgs),
    /// Copy a DRBD resource to a blank disk; also `drbd replace-disk`.
    ///
    /// The disk is the one that the resource file names. hatui creates the metadata, starts the copy, and shows the resync. This
    /// needs root on the nodes.
    ReplaceDisk(ReplaceDiskArgs),
    /// Make a new machine the partner again; also `node rebuild`.
    ///
    /// The machine has the name and the addresses of the old one. hatui copies the files of its peer, tests the fencing by a shutdown,
    /// lets it join, and shows the resync. This needs root on both machines.
    Rebuild(RebuildArgs),
    /// Test the failover with real faults, and measure the downtime.
    ///
    /// A preview lists the faults and their forecasts. You confirm it with the cluster's name. With --stage, the monitor opens
    /// instead, and `!` causes one fault at a time, without a report. A drill needs root on the nodes.
    Drill(DrillArgs),
}
