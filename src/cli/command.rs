//! The whole command line, and its commands.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::error::ErrorKind;
use clap::{CommandFactory as _, FromArgMatches as _, Parser, Subcommand};

use super::provision::Provision;
use super::query::QueryArgs;
use super::{
    ActionArgs, AgentsArgs, CheckArgs, ConfigArgs, ConfirmArgs, DrillArgs, GateArgs, HistoryArgs, MetricsArgs, Options,
    PartArgs, RollingArgs, SudoDialect, VERSION, WhatIf, from, scope,
};

/// Monitor and manage Pacemaker, Corosync and DRBD clusters from a terminal.
///
/// Without a command, hatui opens the full-screen monitor. It shows the nodes given with --node or the cluster given with
/// --cluster; without these options, the cluster this host belongs to, or else the only cluster in clusters.toml.
/// hatui connects with your ssh and installs nothing on the nodes. A package has its documentation in /usr/share/doc/hatui.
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
    /// Read files in place of a cluster.
    ///
    /// A CIB, logs, a report, a folder, or - for standard input. Can be repeated.
    #[arg(long, value_name = "FILE", global = true)]
    pub from: Vec<PathBuf>,
    /// Ask the service several times a second.
    ///
    /// A URL, HOST:PORT, `auto` or `none`. `auto` is the client in clusters.toml, or else the address of the service with its usual
    /// port. The stage shows the answers.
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
        /// Seed of the simulation: the same seed gives the same cluster.
        #[arg(long, default_value_t = 1, value_name = "NUMBER")]
        seed: u64,
        /// List the scenarios and exit.
        #[arg(long)]
        list: bool,
    },
    /// Print the cluster status, or a part of it.
    ///
    /// Exit code: 0 healthy, 1 degraded, 2 critical, 3 unknown.
    Status {
        /// Print one line of at most 200 characters, for a ticket.
        #[arg(long, conflicts_with = "json")]
        line: bool,
        /// Source and output format.
        #[command(flatten)]
        query: QueryArgs,
        /// Print a line for each cluster of clusters.toml, worst first. Exit code: that of the worst.
        #[arg(long, conflicts_with = "line")]
        all: bool,
        /// Also run the agents' own check, validate-all, on the next node of each service.
        #[arg(long, conflicts_with = "all")]
        validate: bool,
        /// The part to print.
        #[command(flatten)]
        selection: PartArgs,
    },
    /// Check the cluster as a plugin of Icinga, Nagios and the like.
    ///
    /// Exit code: 0 OK, 1 warning, 2 critical, 3 unknown or wrong usage.
    #[command(version)]
    Check(CheckArgs),
    /// Print metrics for Prometheus, or keep them current in a file.
    Metrics(MetricsArgs),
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
    ///
    /// Exit code: 0 possible or nothing to do, 2 refused, 3 cluster status unknown.
    Plan {
        /// Action.
        #[command(flatten)]
        action: ActionArgs,
        /// Source and output format.
        #[command(flatten)]
        query: QueryArgs,
    },
    /// Preview an action, ask, and run it; the word `run` is optional.
    ///
    /// Exit code: 0 done or nothing to do, 1 done with warnings, 2 refused, failed or cancelled, 3 result or cluster status
    /// unknown, 4 not started because the cluster changed after the preview, 64 not confirmed.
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
    /// Exit code: 0 all services keep running (safe to reboot), 1 services run or recover, redundancy reduced, 2 a service stays
    /// down (not safe to reboot), 3 unknown or interrupted.
    WhatIf {
        /// What if a node (node-down NODE), a link (link-down NUMBER) or a resource (resource-fail ID) fails? matrix asks all of
        /// these, and reboot asks which nodes are safe to reboot.
        #[arg(value_enum, value_name = "QUESTION", hide_possible_values = true)]
        question: WhatIf,
        /// Nodes, link number or resource, depending on the question.
        #[arg(value_name = "NAME")]
        names: Vec<String>,
        /// Source and output format.
        #[command(flatten)]
        query: QueryArgs,
    },
    /// Explain where a resource runs, and why not on the other nodes.
    ///
    /// The reasons come from the configuration, the scheduler's scores and `crm_resource --why`.
    /// Exit code: 0 explained, 3 cluster status or scores unknown.
    Why {
        /// Primitive, group, clone or bundle.
        #[arg(value_name = "RESOURCE")]
        resource: String,
        /// Print how the files of a failed operation differ from those on the other node.
        #[arg(long, conflicts_with = "json")]
        diff: bool,
        /// Source and output format.
        #[command(flatten)]
        query: QueryArgs,
    },
    /// Print the latest log lines of a node, or about a resource.
    ///
    /// Pacemaker and resource agents from level notice, Corosync, and kernel messages about DRBD; from the journal or log files.
    /// Exit code: 0 done, 3 no node connected.
    Logs {
        /// Node or resource.
        #[arg(value_name = "NODE|RESOURCE")]
        name: String,
        /// Source and output format.
        #[command(flatten)]
        query: QueryArgs,
    },
    /// Tell what happened: each incident, its cause and its downtime.
    ///
    /// It reads the scheduler inputs, the logs and the fence history of all nodes, and needs root there. hatui need not have
    /// been running. Times are in the zone of this host, or of TZ. Exit code: 0 done, 3 no records.
    History(HistoryArgs),
    /// Build, check or repair a cluster; alone, it opens a wizard.
    ///
    /// Without a task, a wizard asks for what is needed, writes cluster.toml and builds the cluster. `hatui provision init` writes
    /// an example of this file. Running `apply` or the wizard again continues where it was interrupted.
    Provision {
        /// Task; without one, the wizard.
        #[command(subcommand)]
        task: Option<Provision>,
    },
    /// Set up the logins to a cluster, from one of its nodes.
    ///
    /// It finds the other members, lets ssh ask for their host keys and passwords, offers sudo, and offers to save the cluster, so
    /// that `hatui` alone opens it. Without a terminal, it only connects once to each node with plain ssh.
    Connect {
        /// Nodes, with the ssh settings of their cluster in clusters.toml; by default those that the monitor would connect to.
        #[arg(value_name = "[USER@]HOST[:PORT]", value_delimiter = ',')]
        nodes: Vec<String>,
        /// Log in, and leave the connections open for this time, such as 8h.
        #[arg(long, value_name = "TIME", value_parser = super::seconds::up_to_a_week)]
        keep: Option<u64>,
        /// Close the kept connections; without nodes and --cluster, all.
        #[arg(long, conflicts_with = "keep")]
        close: bool,
    },
    /// Print the sudo rules for a user who is not root.
    Sudoers {
        /// User name.
        #[arg(long, default_value = "operator")]
        user: String,
        /// Include the rules for previews, what-if, why and resource parameters. They read the whole configuration: this user
        /// can then see all passwords in it, for example of fence devices.
        #[arg(long)]
        preview: bool,
        /// Include the rules for actions and their previews. They give full control of the cluster.
        #[arg(long)]
        act: bool,
        /// Include the rules for actions and for changes of the configuration. They are equal to root on every node.
        #[arg(long)]
        edit: bool,
        /// The sudo of the nodes; `sudo -V` names it. The two others have no regular expressions: their rules leave out the
        /// commands with a name in them, and say what does not work then.
        #[arg(id = "for", long, value_enum, value_name = "SUDO", default_value = "sudo")]
        dialect: SudoDialect,
    },
    /// Print a shell completion script.
    Completions {
        /// Shell.
        shell: clap_complete::Shell,
    },
    /// Show the manual page; in a pipe, print its source.
    Man,
    /// Print the configuration of the cluster, without its secrets.
    ///
    /// For a resource, it also prints what the resource inherits, what it needs, and what needs it. Exit code: 0 done, 3 the
    /// configuration or a part of it cannot be read.
    Config(ConfigArgs),
    /// List the installed agents, or describe one with its parameters.
    ///
    /// One node is asked. Exit code: 0 done, 3 no answer, 64 no such agent.
    Agents(AgentsArgs),
    /// Run a command on one node after the other; also `cluster rolling`.
    ///
    /// Each node goes into standby and stops its cluster stack, runs the command, reboots if that is due, and returns. The next
    /// one follows when the cluster is fully redundant again. It needs root on the nodes. Exit code: 0 done, 2 refused or stopped,
    /// 3 result unknown, 64 not confirmed.
    Rolling(RollingArgs),
    /// Wait until the cluster is fully redundant; also `cluster wait`.
    ///
    /// All nodes are online, all copies are UpToDate, all services run, and the next failover would work.
    /// Exit code: 0 whole, 2 not whole in time, 3 cluster status unknown.
    Wait(GateArgs),
    /// Wait until a node may leave the cluster; also `node may-go`.
    ///
    /// The other nodes are whole, and this one is safe to reboot. Exit code: 0 it may go, 2 not in time, 3 cluster status unknown.
    MayGo {
        /// Node that is to leave.
        #[arg(value_name = "NODE")]
        name: String,
        /// Timeout, source and output format.
        #[command(flatten)]
        gate: GateArgs,
    },
    /// Prove a failover: cause faults, and measure what a client sees.
    ///
    /// One preview lists the faults with their forecasts, and the name of the cluster confirms it. With --stage, the monitor opens
    /// instead, and `!` causes one fault at a time, without a report. It needs root on the nodes. Exit code: 0 passed, 1 a fault
    /// was left out, or unproved by the client, 2 refused, a surprise or cancelled, 3 result unknown, 64 not confirmed.
    Drill(DrillArgs),
}
