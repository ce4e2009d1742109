//! All that can follow `hatui`: the commands by task, and the verbs.

use std::sync::LazyLock;

use clap::{Arg, Command};

use super::subcommand_verbs;
use crate::commands::{backup, reading_verbs};
use crate::model::units::capitalized;
use crate::syntax::help::{VerbHelp, VerbKind, changing_verbs};

/// The commands for one task. Each is a subcommand, a noun or a verb.
#[derive(Debug)]
pub struct CommandGroup {
    pub title: &'static str,
    pub(super) common: &'static [&'static str],
    /// `-h` only names these.
    pub(super) rare: &'static [&'static str],
    /// Other spellings of commands that are listed.
    aliases: &'static [&'static str],
}

impl CommandGroup {
    pub fn names(&self) -> impl Iterator<Item = &'static str> {
        self.listed().chain(self.aliases.iter().copied())
    }

    /// Those that `--help` lists.
    pub fn listed(&self) -> impl Iterator<Item = &'static str> {
        self.common.iter().chain(self.rare).copied()
    }
}

const LOOK: &str = "Look";
const OPERATE: &str = "Operate";
const CONFIGURE: &str = "Change the configuration";

pub const TASKS: &[CommandGroup] = &[
    CommandGroup {
        title: "Start here",
        common: &["demo", "connect", "failover", "promote", "fence"],
        rare: &[],
        aliases: &[],
    },
    CommandGroup {
        title: LOOK,
        common: &["status", "why", "what-if", "history", "logs", "config"],
        rare: &["events", "agents"],
        aliases: &["ra", "quorum", "corosync-conf"],
    },
    CommandGroup {
        title: OPERATE,
        common: &["resource", "node", "cluster", "drbd", "plan", "drill"],
        rare: &["stonith", "corosync", "run"],
        aliases: &[
            "move",
            "demote",
            "standby",
            "online",
            "rolling",
            "wait",
            "may-go",
            "token",
            "replace-disk",
            "rebuild",
        ],
    },
    CommandGroup {
        title: CONFIGURE,
        common: &["constraint", "edit", "undo"],
        rare: &["property", "configure"],
        aliases: &[],
    },
    CommandGroup {
        title: "Set up",
        common: &["provision", "check"],
        rare: &["notify", "metrics", "sudoers", "completions", "man"],
        aliases: &[],
    },
];

/// The examples of the subcommands. One that is also a verb has those of the verb.
const EXAMPLES: &[&str] = &[
    "status --node ha-node-1",
    "status resources web",
    "why web",
    "what-if node-down ha-node-1",
    "what-if reboot",
    "history --since 3d",
    "logs web",
    "config web",
    "config constraints",
    "config backup shop.xml",
    "config restore shop.xml",
    "agents ipaddr",
    "agents --describe IPaddr2",
    "events --follow",
    "plan node standby ha-node-1",
    "run --yes resource move web ha-node-2",
    "drill --dry-run",
    "drill --only move,power --client http://shop.example/ --report drill.md",
    "drill --stage",
    "demo",
    "demo split-brain",
    "provision",
    "provision init",
    "provision adopt --node ha-node-1,ha-node-2",
    "provision complete --node admin@ha-node-1",
    "provision plan",
    "provision apply",
    "provision test --only move",
    "provision destroy",
    "check -H ha-node-1,ha-node-2 --ignore link-slow",
    "metrics --file /var/lib/prometheus/node-exporter/hatui.prom",
    "notify --test --mail ops@example.org -- sendmail -t",
    "notify --json -- curl -fsS --json @- --config webhook.curl",
    "connect root@ha-node-1 root@ha-node-2",
    "sudoers --user operator --act",
    "completions bash",
    "man",
];

/// Every verb, from the tables that parse them.
pub static VERBS: LazyLock<Vec<VerbHelp>> = LazyLock::new(|| {
    reading_verbs::help().chain([backup::help()]).chain(changing_verbs()).chain(subcommand_verbs::help()).collect()
});

/// What a subcommand, noun or verb is for, in one line.
pub fn summary(root: &Command, name: &str) -> Option<String> {
    let about = root.find_subcommand(name).and_then(Command::get_about).map(ToString::to_string);
    about.or_else(|| noun_summary(name).or(verb(name).map(|verb| verb.description)).map(capitalized))
}

fn noun_summary(noun: &str) -> Option<&'static str> {
    Some(match noun {
        "resource" => "move, start, stop, clean up, create and change resources",
        "node" => "put nodes in standby or maintenance, or rebuild one",
        "cluster" => "stop, start and patch the cluster, or put it in maintenance",
        "drbd" => "connect and verify DRBD copies, or resolve a split brain",
        "stonith" => "fence a node, list past fencings, and set up fence devices",
        "constraint" => "set where resources run, with what, and in which order",
        "property" => "set and reset cluster properties",
        "configure" => "change the configuration in the syntax of crmsh",
        "ra" => "list and describe agents, in the syntax of crmsh",
        "quorum" => "print the votes and the Corosync links, in the syntax of pcs",
        "corosync" => "print the links and corosync.conf, or change the token",
        _ => return None,
    })
}

/// The examples of a subcommand, such as `status` or `provision plan`.
pub fn examples(name: &str) -> Vec<String> {
    if let Some(verb) = verb_of_subcommand(name) {
        return verb.example_lines(verb.names[0]);
    }
    let own = EXAMPLES.iter().filter(|line| **line == name || after(name, line).is_some());
    own.map(|line| format!("hatui {line}")).collect()
}

pub(super) fn verb(name: &str) -> Option<&'static VerbHelp> {
    VERBS.iter().find(|verb| verb.names.contains(&name))
}

/// The verb that stands for a subcommand, as `node rebuild` does for `rebuild`.
pub(super) fn verb_of_subcommand(name: &str) -> Option<&'static VerbHelp> {
    VERBS.iter().find(|verb| matches!(verb.kind, VerbKind::Subcommand(own) if own == name))
}

/// Whether verbs follow these words, as after `resource` and `resource op`. `config` has verbs too, but is a subcommand.
pub(super) fn is_noun(name: &str) -> bool {
    name != "config" && VERBS.iter().flat_map(|verb| &verb.names).any(|verb| after(name, verb).is_some())
}

/// The rest of a name that begins with the words of a noun.
pub(super) fn after<'a>(noun: &str, name: &'a str) -> Option<&'a str> {
    name.strip_prefix(noun)?.strip_prefix(' ')
}

/// The title of the task that has such verbs.
pub(super) fn task_of(kind: VerbKind) -> &'static str {
    match kind {
        VerbKind::Reading => LOOK,
        VerbKind::Action | VerbKind::Subcommand(_) => OPERATE,
        VerbKind::Saving | VerbKind::Edit | VerbKind::StoredEdit => CONFIGURE,
    }
}

/// `--demo` before a command. clap does not know it there, because `arguments.rs` moves it.
pub(super) fn demo_option() -> Arg {
    let option = Arg::new("demo").long("demo").value_name("SCENARIO").num_args(0..=1);
    option.help("Use a simulated cluster; `hatui demo --list` lists the scenarios").help_heading("Cluster")
}

/// The most used options of all such verbs, without the global ones.
pub(super) fn shared_options(root: &Command, kind: VerbKind) -> impl Iterator<Item = &Arg> {
    let ids: &[&str] = match kind {
        VerbKind::Reading | VerbKind::Saving => &["demo"],
        VerbKind::Action | VerbKind::StoredEdit => &["yes", "confirm", "json", "demo"],
        VerbKind::Subcommand(_) => &[],
        VerbKind::Edit => &["force", "yes", "confirm", "json", "demo"],
    };
    let all = root.find_subcommand("run").into_iter().flat_map(Command::get_arguments);
    all.filter(move |option| ids.contains(&option.get_id().as_str()))
}
