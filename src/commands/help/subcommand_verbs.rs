//! The verbs that are also subcommands, as `node rebuild` is `rebuild`.
//!
//! Their options are declared for clap, and nowhere else. So the help of such a verb is the page of its subcommand.

use crate::sequence::rolling::order::PatchOrder;
use crate::syntax::help::{VerbHelp, VerbKind};

struct SubcommandVerb {
    subcommand: &'static str,
    names: &'static [&'static str],
    /// Without the options.
    arguments: &'static str,
    /// For the list of the verbs of its noun.
    description: &'static str,
    examples: &'static [&'static str],
}

const VERBS: &[SubcommandVerb] = &[
    SubcommandVerb {
        subcommand: "rolling",
        names: &[PatchOrder::VERB],
        arguments: "[NODE...] -- COMMAND...",
        description: "run a command on one node at a time",
        examples: &["--reboot if-needed -- /root/upgrade.sh", "--resume"],
    },
    SubcommandVerb {
        subcommand: "wait",
        names: &["cluster wait"],
        arguments: "",
        description: "wait until the cluster is fully redundant",
        examples: &["--timeout 10min"],
    },
    SubcommandVerb {
        subcommand: "may-go",
        names: &["node may-go"],
        arguments: "NODE",
        description: "wait until a node may leave the cluster",
        examples: &["ha-node-1"],
    },
    SubcommandVerb {
        subcommand: "corosync-conf",
        names: &["corosync show", "cluster corosync"],
        arguments: "",
        description: "print corosync.conf of each node",
        examples: &[""],
    },
    SubcommandVerb {
        subcommand: "token",
        names: &["corosync token"],
        arguments: "MS",
        description: "change the token timeout without a restart",
        examples: &["5000"],
    },
    SubcommandVerb {
        subcommand: "replace-disk",
        names: &["drbd replace-disk"],
        arguments: "RESOURCE NODE",
        description: "copy a resource to a blank disk",
        examples: &["store ha-node-2"],
    },
    SubcommandVerb {
        subcommand: "rebuild",
        names: &["node rebuild"],
        arguments: "NODE",
        description: "make a new machine the partner again",
        examples: &["ha-node-2 --dry-run", "ha-node-2 --confirm gone:ha-node-2"],
    },
];

/// The rows in the table of the verbs.
pub(super) fn help() -> impl Iterator<Item = VerbHelp> {
    VERBS.iter().map(|verb| VerbHelp {
        kind: VerbKind::Subcommand(verb.subcommand),
        names: verb.names.to_vec(),
        arguments: verb.arguments.to_owned(),
        description: verb.description,
        examples: verb.examples,
        terms: &[],
    })
}

/// The subcommand that a verb stands for; `None`: it is another verb, or none.
pub(in crate::commands) fn subcommand_of(verb: &str) -> Option<&'static str> {
    VERBS.iter().find(|own| own.names.contains(&verb)).map(|own| own.subcommand)
}
