//! The verbs of pcs, crmsh and drbdadm that only print. Each stands for `hatui status`, `hatui config` or `hatui agents`.

use crate::syntax::help::{VerbHelp, VerbKind};
use crate::syntax::{refused_edit, without_tool};

struct ReadingVerb {
    names: &'static [&'static str],
    /// Further spellings, which the help does not list.
    aliases: &'static [&'static str],
    arguments: &'static str,
    description: &'static str,
    examples: &'static [&'static str],
    /// The words that replace the name.
    command: &'static str,
}

/// `app::shown_by` is asked first, and knows more spellings of the verbs that print the configuration.
const VERBS: &[ReadingVerb] = &[
    ReadingVerb {
        names: &["cluster status"],
        aliases: &["status", "status cluster", "status full", "status status", "cluster show"],
        arguments: "",
        description: "print the whole status",
        examples: &[""],
        command: "status",
    },
    ReadingVerb {
        names: &["resource status", "resource list", "resource locate"],
        aliases: &["resource group list"],
        arguments: "[RESOURCE...] [NODE...]",
        description: "print where the resources run",
        examples: &["", "web"],
        command: "status resources",
    },
    ReadingVerb {
        names: &["resource failcount", "stonith failcount"],
        aliases: &["resource failcount show", "stonith failcount show"],
        arguments: "[show] [RESOURCE...] [NODE...]",
        description: "print fail counts and failed operations",
        examples: &["", "show ha-node-2"],
        command: "status failures",
    },
    ReadingVerb {
        names: &["node status", "node show", "node list"],
        aliases: &["status nodes both", "status nodes config", "status nodes corosync"],
        arguments: "[NODE...]",
        description: "print the state of the nodes",
        examples: &[""],
        command: "status nodes",
    },
    ReadingVerb {
        names: &["drbd status"],
        aliases: &["drbd status all", "drbd show", "drbd list", "drbd role", "drbd cstate", "drbd dstate"],
        arguments: "[DRBD-RESOURCE...]",
        description: "print roles, disks, connections and resyncs",
        examples: &["", "store"],
        command: "status drbd",
    },
    ReadingVerb {
        names: &["quorum status", "corosync status"],
        aliases: &["quorum device status", "corosync status ring", "corosync status quorum"],
        arguments: "",
        description: "print the votes and the Corosync links",
        examples: &[""],
        command: "status quorum",
    },
    ReadingVerb {
        names: &["stonith status"],
        aliases: &[],
        arguments: "[DEVICE...] [NODE...]",
        description: "print where the fence devices run",
        examples: &[""],
        command: "status fence-devices",
    },
    ReadingVerb {
        names: &["stonith history"],
        aliases: &["stonith history show"],
        arguments: "[show] [NODE...]",
        description: "print the fencings, newest first",
        examples: &["", "show ha-node-1"],
        command: "status fence-history",
    },
    ReadingVerb {
        names: &["resource config", "resource show"],
        aliases: &["resource constraints"],
        arguments: "[RESOURCE...]",
        description: "print the configuration of resources",
        examples: &["web"],
        command: "config",
    },
    ReadingVerb {
        names: &["stonith config", "stonith show"],
        aliases: &[],
        arguments: "[DEVICE...]",
        description: "print the fence devices and levels",
        examples: &[""],
        command: "config",
    },
    ReadingVerb {
        names: &["constraint config", "constraint show", "constraint list"],
        aliases: &[],
        arguments: "",
        description: "print the constraints with their ids",
        examples: &[""],
        command: "config constraints",
    },
    ReadingVerb {
        names: &["property config", "property show", "property list"],
        aliases: &[],
        arguments: "",
        description: "print the cluster properties",
        examples: &[""],
        command: "config properties",
    },
    ReadingVerb {
        names: &["configure show"],
        aliases: &[],
        arguments: "[ID...]",
        description: "print the configuration",
        examples: &["", "web"],
        command: "config",
    },
    ReadingVerb {
        names: &["resource agents", "ra list"],
        aliases: &[],
        arguments: "[CLASS] [PROVIDER] [FILTER]",
        description: "list the installed agents",
        examples: &["", "ocf heartbeat", "ipaddr"],
        command: "agents",
    },
    ReadingVerb {
        names: &["resource describe", "ra info"],
        aliases: &["ra meta"],
        arguments: "AGENT",
        description: "print the parameters of an agent",
        examples: &["IPaddr2", "ocf:linbit:drbd"],
        command: "agents --describe",
    },
    ReadingVerb {
        names: &["stonith list"],
        aliases: &[],
        arguments: "[FILTER]",
        description: "list the installed fence agents",
        examples: &["", "ipmi"],
        command: "agents stonith",
    },
    ReadingVerb {
        names: &["stonith describe"],
        aliases: &[],
        arguments: "FENCE-AGENT",
        description: "print the parameters of a fence agent",
        examples: &["fence_ipmilan"],
        command: "agents --describe",
    },
];

impl ReadingVerb {
    fn spellings(&self) -> impl Iterator<Item = &'static str> {
        self.names.iter().chain(self.aliases).copied()
    }
}

pub(super) fn help() -> impl Iterator<Item = VerbHelp> {
    VERBS.iter().map(|verb| VerbHelp {
        kind: VerbKind::Reading,
        names: verb.names.to_vec(),
        arguments: verb.arguments.to_owned(),
        description: verb.description,
        examples: verb.examples,
        terms: &[],
    })
}

/// `resource list` prints the resources in crmsh and in the monitor, and the agents in pcs.
pub(super) fn tip(command: &str) -> Option<&'static str> {
    let is_ambiguous = command.starts_with("resource list") && translate(command)?.first() == Some(&"status");
    is_ambiguous.then_some("these are the resources; `hatui resource agents` lists the installed agents")
}

/// The subcommand that a command stands for, with its arguments; `None`: it has no such verb.
pub(super) fn translate(command: &str) -> Option<Vec<&str>> {
    if refused_edit(command).is_some() {
        return None;
    }
    let mut tokens = without_tool(command);
    match tokens[..] {
        ["resource" | "stonith"] if command.starts_with("pcs ") => tokens.push("status"),
        ["resource", "list", ..] if command.starts_with("pcs ") => tokens[1] = "agents",
        ["resource", "list", filter] if filter.contains(':') && !command.starts_with("crm ") => tokens[1] = "agents",
        // crmsh has the resource before the verb.
        ["resource", "failcount", _, "show", ..] => tokens.swap(2, 3),
        _ => {}
    }

    (1..=tokens.len()).rev().find_map(|length| {
        let (name, arguments) = tokens.split_at(length);
        let verb = VERBS.iter().find(|verb| verb.spellings().any(|known| known.split(' ').eq(name.iter().copied())))?;
        Some(verb.command.split(' ').chain(arguments.iter().copied()).collect())
    })
}

/// The verb that a command begins with, with at most one mistake.
pub(super) fn similar(command: &str) -> Option<&'static str> {
    let tokens = without_tool(command);
    VERBS.iter().flat_map(ReadingVerb::spellings).find(|name| {
        let typed = tokens.get(..name.split(' ').count()).unwrap_or_default().join(" ");
        strsim::osa_distance(&typed, name) <= 1
    })
}
