//! The options and commands of the command line. Their doc comments are the text of `--help` and of the manual.

mod config;
mod from;
mod history;
mod monitoring;
mod released;
mod scope;
mod seconds;

use std::ffi::OsString;
use std::path::PathBuf;

use clap::error::ErrorKind;
use clap::{Args, CommandFactory as _, FromArgMatches as _, Parser, Subcommand, ValueEnum};

pub(crate) use config::ConfigArgs;
pub(crate) use from::RecordsNeed;
pub use history::HistoryArgs;
pub use monitoring::{CheckArgs, MetricsArgs};
pub(crate) use monitoring::{MonitoringArgs, UnreachableState};
pub use released::*;
pub(crate) use scope::options_with_value;

/// The version, with the commit where it is known: `0.2.0 (1a2b3c4)`.
pub(crate) const VERSION: &str = env!("HATUI_VERSION");

/// Monitor and manage Pacemaker, Corosync and DRBD clusters from a terminal.
///
/// Without a command, hatui opens the full-screen monitor. It shows the nodes given with --node or the cluster given with
/// --cluster; without these options, the cluster this host belongs to, or else the only cluster in clusters.toml.
/// hatui connects with your ssh and installs nothing on the nodes. A package has its documentation in /usr/share/doc/hatui.
#[derive(Debug, Parser)]
#[command(
    name = "hatui",
    version,
    max_term_width = 100,
    subcommand_help_heading = "Commands",
    disable_help_subcommand = false,
    subcommands = [ConfigArgs::command()],
    arg = from::option()
)]
pub struct Cli {
    /// The options that every command takes.
    #[command(flatten)]
    pub options: Options,
    /// The command; `None`: the full-screen monitor.
    #[command(subcommand)]
    pub command: Option<CliCommand>,
}

impl Cli {
    /// Parses the command line of this process. Prints usage errors, help and version itself.
    ///
    /// # Errors
    ///
    /// The exit code after such output: 0 for help and version, 64 for every usage error, since 1 to 3 are verdicts.
    pub fn read() -> Result<Self, u8> {
        let arguments: Vec<OsString> = std::env::args_os().collect();
        Self::parse_in_scope(Self::command(), &arguments).map(|(cli, _)| cli).map_err(|error| Self::report(&error))
    }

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
    pub(crate) fn parse_in_scope(root: clap::Command, words: &[OsString]) -> Result<(Self, Extras), clap::Error> {
        let mut command = scope::hide_unused(root.version(VERSION));
        let matches = command.try_get_matches_from_mut(words)?;
        match scope::misuse(&matches) {
            Some(misuse) => Err(command.error(ErrorKind::ArgumentConflict, misuse)),
            None => Ok((Self::from_arg_matches(&matches)?, Extras::of(&matches, words))),
        }
    }
}

/// The options that no public type has a field for.
#[derive(Debug, Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "flags of a command line are bools")]
pub(crate) struct Extras {
    /// `--from`.
    pub(crate) from: Vec<PathBuf>,
    /// What the command needs of these files.
    pub(crate) need: RecordsNeed,
    /// `provision plan --details`.
    pub(crate) details: bool,
    /// `status --all`.
    pub(crate) all: bool,
    /// `status --validate`.
    pub(crate) validate: bool,
    /// `--wait`, if it was given. Its default does not limit simulations.
    pub(crate) wait: Option<u64>,
    /// `hatui config`.
    pub(crate) config: Option<ConfigArgs>,
    /// `sudoers --for`.
    pub(crate) dialect: SudoDialect,
    /// `sudoers --edit`.
    pub(crate) edit: bool,
}

impl Extras {
    fn of(matches: &clap::ArgMatches, arguments: &[OsString]) -> Self {
        let plan = matches.subcommand_matches("provision").and_then(|provision| provision.subcommand_matches("plan"));
        let dialect = matches.subcommand_matches("sudoers").and_then(|sudoers| sudoers.get_one("for").copied());
        let all = matches.subcommand_matches("status").is_some_and(|status| status.get_flag("all"));
        Self {
            from: if matches.contains_id("from") { from::paths(arguments) } else { Vec::new() },
            need: RecordsNeed::of(matches.subcommand_name()),
            all,
            config: matches.subcommand_matches(ConfigArgs::NAME).and_then(|own| ConfigArgs::from_arg_matches(own).ok()),
            validate: matches.subcommand_matches("status").is_some_and(|status| status.get_flag("validate")),
            wait: matches.subcommand().and_then(|(_, command)| Self::given_wait(command)),
            details: plan.is_some_and(|plan| plan.get_flag("details")),
            dialect: dialect.unwrap_or_default(),
            edit: matches.subcommand_matches("sudoers").is_some_and(|sudoers| sudoers.get_flag("edit")),
        }
    }

    fn given_wait(command: &clap::ArgMatches) -> Option<u64> {
        let seconds = *command.try_get_one("wait").ok()??;
        (command.value_source("wait") == Some(clap::parser::ValueSource::CommandLine)).then_some(seconds)
    }

    fn dialect() -> clap::Arg {
        let help = "The sudo of the nodes; `sudo -V` names it. The two others have no regular expressions: their rules leave out \
                    the commands with a name in them, and say what does not work then";
        let values = clap::value_parser!(SudoDialect);
        clap::Arg::new("for").long("for").value_name("SUDO").value_parser(values).default_value("sudo").help(help)
    }

    fn edit() -> clap::Arg {
        let help =
            "Include the rules for actions and for changes of the configuration. They are equal to root on every node";
        clap::Arg::new("edit").long("edit").action(clap::ArgAction::SetTrue).help(help)
    }

    fn all() -> clap::Arg {
        let help = "Print a line for each cluster of clusters.toml, worst first. Exit code: that of the worst";
        clap::Arg::new("all").long("all").action(clap::ArgAction::SetTrue).help(help).conflicts_with("line")
    }

    fn validate() -> clap::Arg {
        let help = "Also run the agents' own check, validate-all, on the next node of each service";
        clap::Arg::new("validate").long("validate").action(clap::ArgAction::SetTrue).help(help).conflicts_with("all")
    }

    fn details() -> clap::Arg {
        let help = "Also print each step with its commands and files";
        clap::Arg::new("details")
            .long("details")
            .action(clap::ArgAction::SetTrue)
            .help(help)
            .conflicts_with_all(["json", "out"])
    }
}

/// Options of every command, given before or after it.
#[derive(Debug, Clone, Default, Args)]
#[expect(clippy::struct_excessive_bools, reason = "flags of a command line are bools")]
pub struct Options {
    /// Node to connect to: a host name, address or ssh alias. For more nodes, repeat the option or use commas.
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
    /// Run privileged tools with `sudo -n`; `hatui sudoers` prints the rules for it.
    #[arg(long, global = true, help_heading = "Cluster")]
    pub sudo: bool,
    /// Refuse every change to a cluster: actions, provisioning and failover tests.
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
    /// Start on the stage: the cluster as a picture, for an audience.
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

/// The source and the output format of a command.
#[derive(Debug, Clone, Args)]
pub struct QueryArgs {
    /// Print JSON, as described in docs/*-json.md.
    #[arg(long)]
    pub json: bool,
    /// Use a simulated cluster; `hatui demo --list` lists the scenarios.
    #[arg(long, value_name = "SCENARIO", conflicts_with_all = ["node", "cluster"])]
    pub demo: Option<String>,
    /// Longest time to wait for data from the nodes, 1 to 600 seconds: 30, 30s, 2min. If given, also for a simulation.
    #[arg(long, default_value_t = 10, value_name = "SECONDS", value_parser = seconds::within(1..=600))]
    pub wait: u64,
}

/// An action.
#[derive(Debug, Clone, Args)]
#[expect(clippy::struct_excessive_bools, reason = "flags of a command line are bools")]
pub struct ActionArgs {
    /// Action in crmsh or pcs syntax: `resource move web ha-node-2`, `node standby ha-node-1`.
    #[arg(required = true, value_name = "WORDS")]
    words: Vec<String>,
    /// Node whose data is kept after a split brain, with the action `drbd resolve RESOURCE`.
    #[arg(long, value_name = "NODE")]
    keep: Option<String>,
    /// Make no snapshot of the discarded data, with `drbd resolve`.
    #[arg(long)]
    no_snapshot: bool,
    /// Only the promoted role, with `resource ban`.
    #[arg(long, alias = "master")]
    promoted: bool,
    /// An option of pcs and crmsh. It only lets a change use names and values that hatui does not know.
    #[arg(long, hide = true)]
    force: bool,
    /// Leave the node off, with `stonith fence`.
    #[arg(long)]
    off: bool,
    /// All nodes, with `cluster stop` and `cluster start`. This is the default there.
    #[arg(long = "all")]
    all_nodes: bool,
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
        ];
        let flags = flags.into_iter().filter(|(_, is_given)| *is_given).map(|(flag, _)| flag.to_owned());
        self.words.into_iter().chain(keep).chain(flags).collect()
    }
}

/// The confirmation of an action.
#[derive(Debug, Clone, Default, Args)]
pub struct ConfirmArgs {
    /// Run the action without a question. Without this option, hatui asks on a terminal, and elsewhere only shows the preview.
    #[arg(long)]
    pub yes: bool,
    /// Confirm a dangerous action with the name that its preview asks for, such as the node to fence. Quote several names. A
    /// wrong name is always refused.
    #[arg(long, value_name = "NAME")]
    pub confirm: Option<String>,
    /// Confirm that you have checked, on site or by iLO/IPMI, that the node is off; required by `stonith confirm`. If the node
    /// still runs, its services start twice and data is destroyed.
    #[arg(long)]
    pub seen_powered_off: bool,
    /// Confirm that you accept a possible loss of data or services; required by the most dangerous actions.
    #[arg(long)]
    pub i_know_what_this_does: bool,
}

/// A sudo, by the rules that it accepts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub(crate) enum SudoDialect {
    /// sudo 1.9.10 or later.
    #[default]
    Sudo,
    /// An earlier sudo: Ubuntu 22.04, EL 8, early EL 9.
    OldSudo,
    /// sudo-rs: Ubuntu 25.10 and later.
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

/// A task of `hatui provision`.
#[derive(Debug, Clone, Subcommand)]
pub enum Provision {
    /// Write a commented example. Never overwrites a file.
    Init {
        /// File to write; `-`: standard output.
        #[arg(default_value = "cluster.toml", value_name = "FILE")]
        file: PathBuf,
    },
    /// Write the file of a running cluster, and list what will break its next failover. Changes nothing on the nodes.
    ///
    /// Name each node with --node, or the cluster with --cluster. Afterwards `plan` shows where the cluster differs from the file. Exit code: that of `plan`. Never overwrites a file.
    Adopt {
        /// File to write; `-`: standard output, without the list.
        #[arg(default_value = "cluster.toml", value_name = "FILE")]
        file: PathBuf,
    },
    /// Print what is wrong and what `apply` would do, and change nothing.
    ///
    /// Exit code: 0 nothing to do, 1 steps, drift or a critical finding, 2 refused, 3 a machine cannot be read, 64 wrong file or usage.
    #[command(arg = Extras::details())]
    Plan {
        /// Cluster file.
        #[command(flatten)]
        file: ClusterFile,
        /// Print JSON, as described in docs/provision-json.md.
        #[arg(long)]
        json: bool,
        /// Write the files of the plan and its parts of the CIB to this directory, without secrets, instead of printing it.
        /// Existing machines are read for that; machines that hatui makes need no connection.
        #[arg(long, value_name = "DIR", conflicts_with_all = ["json", "erase", "import"])]
        out: Option<PathBuf>,
        /// Disks that are not blank.
        #[command(flatten)]
        disks: UsedDisks,
    },
    /// Do what `plan` prints, after a confirmation.
    ///
    /// If this run makes the machines and the file system, it tests the failover at the end, as `test` does.
    ///
    /// Exit code: 0 done or nothing to do, 2 refused, failed, cancelled or a critical finding remains, 3 a machine cannot be
    /// read, 64 not confirmed. After a failover test: that of `test`.
    Apply {
        /// Cluster file.
        #[command(flatten)]
        file: ClusterFile,
        /// Do not ask for a confirmation.
        #[arg(long)]
        yes: bool,
        /// Do not test the failover of a new cluster.
        #[arg(long)]
        no_proof: bool,
        /// Disks that are not blank.
        #[command(flatten)]
        disks: UsedDisks,
        /// Rebuild this dead node on a new machine or disk, with the data of the other node. Its old virtual machine is deleted; its data disk after the resync.
        #[arg(long, value_name = "NODE")]
        replace: Option<String>,
    },
    /// Test the failover: move the service, fence nodes, cut power and links. The service is interrupted several times.
    ///
    /// Exit code: 0 proved, 1 proved with warnings, 2 failed or cancelled, 3 cluster status unknown, 64 not confirmed.
    Test {
        /// Cluster file.
        #[command(flatten)]
        file: ClusterFile,
        /// Confirm with the name of the cluster.
        #[arg(long, value_name = "NAME")]
        confirm: Option<String>,
        /// Run only these parts, separated by commas. `fence` stands for both fencings.
        #[arg(long, value_name = "PART", value_delimiter = ',', value_parser = ["move", "fence", "fence-secondary", "fence-primary", "power", "links"])]
        only: Vec<String>,
        /// Also write the report to this file, as Markdown.
        #[arg(long, value_name = "FILE")]
        report: Option<PathBuf>,
        /// Print JSON, as described in docs/provision-json.md.
        #[arg(long)]
        json: bool,
    },
    /// Remove what hatui made. Data stays, unless --delete-data names its volume.
    Destroy {
        /// Cluster file.
        #[command(flatten)]
        file: ClusterFile,
        /// Confirm with the name of the cluster.
        #[arg(long, value_name = "NAME")]
        confirm: Option<String>,
        /// Also delete the data of this volume.
        #[arg(long, value_name = "VOLUME")]
        delete_data: Vec<String>,
    },
}

/// What `hatui provision` may do with disks that are not blank.
#[derive(Debug, Clone, Default, clap::Args)]
pub struct UsedDisks {
    /// Allow erasing a disk that is not blank, as `plan` names it: each signature with its UUID. Repeat the option for more
    /// disks.
    #[arg(long, value_name = "NODE:SERIAL:SIGNATURES")]
    pub erase: Vec<String>,
    /// Keep the file system on a disk, as `plan` names it, and replicate it to the other nodes.
    #[arg(long, value_name = "NODE:SERIAL:SIGNATURES")]
    pub import: Vec<String>,
}

/// A command.
#[derive(Debug, Clone, Subcommand)]
pub enum CliCommand {
    /// Open the monitor on a simulated cluster; press `!` to inject faults.
    Demo {
        /// Scenario. `provision` builds the cluster first, on simulated machines.
        #[arg(default_value = "two-nodes")]
        scenario: String,
        /// Seed of the simulation: the same seed gives the same run.
        #[arg(long, default_value_t = 1, value_name = "NUMBER")]
        seed: u64,
        /// List the scenarios and exit.
        #[arg(long)]
        list: bool,
    },
    /// Print the cluster status once. Exit code: 0 healthy, 1 degraded, 2 critical, 3 unknown.
    #[command(arg = Extras::all(), arg = Extras::validate())]
    Status {
        /// Print one line of at most 200 characters, for a ticket.
        #[arg(long, conflicts_with = "json")]
        line: bool,
        /// Source and output format.
        #[command(flatten)]
        how: QueryArgs,
    },
    /// Check the cluster as a plugin of Icinga, Nagios and the like. Exit code: 0 OK, 1 warning, 2 critical, 3 unknown or wrong usage.
    #[command(version)]
    Check(CheckArgs),
    /// Print metrics for Prometheus, or keep them current in a file.
    Metrics(MetricsArgs),
    /// Print the event log, oldest event first, starting with the cluster's fencing and operation history.
    Events {
        /// Print new events as they happen, until interrupted.
        #[arg(long, short)]
        follow: bool,
        /// Source and output format.
        #[command(flatten)]
        how: QueryArgs,
    },
    /// Preview an action without running it. Exit code: 0 possible or nothing to do, 2 refused, 3 cluster status unknown.
    Plan {
        /// Action.
        #[command(flatten)]
        action: ActionArgs,
        /// Source and output format.
        #[command(flatten)]
        how: QueryArgs,
    },
    /// Run an action, with the same preview, checks and result as on the screen. The word `run` is optional:
    /// `hatui resource move web`.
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
        how: QueryArgs,
    },
    /// Predict the effect of a node, link or resource failure, or of a reboot, without changing the cluster.
    ///
    /// The cluster's own scheduler (`crm_simulate`) runs on a copy of the configuration.
    /// Exit code: 0 all services keep running (safe to reboot), 1 services run or recover, redundancy reduced, 2 a service stays
    /// down (not safe to reboot), 3 unknown or interrupted.
    WhatIf {
        /// Question.
        #[arg(value_enum, value_name = "QUESTION")]
        question: WhatIf,
        /// Nodes, link number or resource, depending on the question.
        #[arg(value_name = "NAME")]
        names: Vec<String>,
        /// Source and output format.
        #[command(flatten)]
        how: QueryArgs,
    },
    /// Explain where a resource runs, where else it could run, and why not on the other nodes.
    ///
    /// The reasons come from the configuration, the scheduler's scores and `crm_resource --why`.
    /// Exit code: 0 explained, 3 cluster status or scores unknown.
    Why {
        /// Primitive, group, clone or bundle.
        #[arg(value_name = "RESOURCE")]
        resource: String,
        /// Source and output format.
        #[command(flatten)]
        how: QueryArgs,
    },
    /// Print the latest log lines of a node, or about a resource from all nodes.
    ///
    /// Pacemaker and resource agents from level notice, Corosync, and kernel messages about DRBD; from the journal or log files.
    /// Exit code: 0 done, 3 no node connected.
    Logs {
        /// Node or resource.
        #[arg(value_name = "NODE|RESOURCE")]
        name: String,
        /// Source and output format.
        #[command(flatten)]
        how: QueryArgs,
    },
    /// Tell what happened to the cluster: each incident with its cause, its story and the downtimes.
    ///
    /// It reads the scheduler inputs, the logs and the fence history of all nodes, and needs root there. hatui need not have
    /// been running. Times are in the zone of this host, or of TZ. Exit code: 0 done, 3 no records.
    History(HistoryArgs),
    /// Build, change or repair a cluster as a file describes it, or check one that exists.
    ///
    /// Without a task, a wizard asks for what is needed, writes cluster.toml and builds the cluster. `hatui provision init` writes
    /// an example of this file. Running `apply` or the wizard again continues where it was interrupted.
    Provision {
        /// Task; without one, the wizard.
        #[command(subcommand)]
        task: Option<Provision>,
    },
    /// Connect once with plain ssh, which can ask for host keys and passphrases.
    Connect {
        /// Nodes, with the ssh settings of their cluster in clusters.toml; by default those that the monitor would connect to.
        #[arg(value_name = "[USER@]HOST[:PORT]", value_delimiter = ',')]
        nodes: Vec<String>,
    },
    /// Print the sudo rules for a user who is not root.
    #[command(arg = Extras::edit(), arg = Extras::dialect())]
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
    },
    /// Print a shell completion script.
    Completions {
        /// Shell.
        shell: clap_complete::Shell,
    },
    /// Show the manual page; in a pipe, print its source.
    Man,
}
