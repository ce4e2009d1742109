//! Why nodes that run have no connection: a name, a firewall, or the network itself. Only a name is a finding of its own.

use super::context::RuleContext;
use super::failures::with_quotes;
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, raise, warning};
use crate::model::cluster::tables::{BrokenPath, PathUse};
use crate::model::reports::connection::ConnectionErrorKind;
use crate::model::reports::view::View;
use crate::model::tools::pacemaker::quotations::{LineWeight, LoggedLine};
use crate::model::values::fixes::{Fix, Remedy, argv, fix};
use crate::model::values::ids::NodeName;

/// A cause in a few words, and what ends it.
#[derive(Clone)]
pub(crate) struct NetworkFault {
    pub(crate) cause: String,
    pub(crate) fix: Fix,
}

impl NetworkFault {
    pub(crate) fn of_name(node: &NodeName, name: &str) -> Self {
        let check = Fix::at_prompt(node, argv!["getent", "ahosts", name]);
        Self {
            cause: format!("{node} cannot resolve {name}, a name in corosync.conf"),
            fix: fix![format!("add {name} to /etc/hosts, or repair DNS; check with "), check],
        }
    }

    pub(crate) fn of_firewall(node: &NodeName, port: &str) -> Self {
        Self {
            cause: format!("the firewall of {node} drops {port}"),
            fix: Fix::advice(format!("allow {port} in the firewall of each node")),
        }
    }
}

/// Where Corosync has ended, the name is a part of that finding.
pub(super) fn names(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for (node, tables) in &context.cluster.tables().nodes {
        let Some(name) = tables.unresolved_name() else { continue };
        if context.cluster.connected_view(node).and_then(View::runs_corosync) != Some(false) {
            let NetworkFault { cause, fix } = NetworkFault::of_name(node, name);
            results.push(raise(
                warning(Rule::NameUnresolved, node, cause).meaning("Corosync would not start there again").help(fix),
            ));
        }
    }
    results
}

/// Gives the findings about a lost connection their cause, and replaces the fixes that would not end it.
pub(super) fn explain(context: &RuleContext<'_>, results: &mut [RuleOutcome]) {
    let paths = context.cluster.broken_paths();
    for result in results {
        let RuleOutcome::Found(problem, _) = result else { continue };
        let mut own = paths.iter().filter(|path| concerns(context, problem, path));
        let Some((path, fault)) = own.find_map(|path| Some((path, fault(context, path)?))) else { continue };
        if matches!(problem.rule, Rule::NoQuorum | Rule::WaitsForAll | Rule::NodeOffline) {
            problem.steps.retain(|step| !step.names(|remedy| *remedy == Remedy::Survive));
        } else {
            problem.extend_title(&fault.cause);
            for side in &path.sides {
                let rule = side.end.blocked_by.iter().map(|rule| LoggedLine::new("firewall", rule, LineWeight::Error));
                **problem = with_quotes(context, (**problem).clone(), side.node, context.now, rule.collect());
            }
        }
        problem.steps.splice(..problem.steps.len().min(1), [fault.fix]);
    }
}

fn concerns(context: &RuleContext<'_>, problem: &Finding, path: &BrokenPath<'_>) -> bool {
    let nodes = path.sides.each_ref().map(|side| side.node);
    let [one, other] = nodes.map(|node| context.state.node(node).and_then(|row| row.partition));
    match (&path.purpose, problem.rule) {
        (PathUse::Link(_), Rule::SplitCluster | Rule::NoQuorum | Rule::WaitsForAll) => one != other,
        (PathUse::Link(_), Rule::NodeOffline) => {
            // The links of a node that has just started are not up yet.
            let is_starting = |node: &NodeName| {
                context.cluster.connected_view(node).and_then(View::no_status) == Some(ConnectionErrorKind::Starting)
            };
            one != other && nodes.iter().any(|node| problem.subject.involves(node) && !is_starting(node))
        }
        (PathUse::Link(number), Rule::LinkDown | Rule::LinksDown | Rule::LinkDisputed) => {
            problem.subject.includes_link(*number, nodes)
        }
        (PathUse::Drbd(name), Rule::DrbdDisconnected) => {
            problem.subject == Topic::from(name)
                || (problem.subject.drbd() == Some(name) && nodes.iter().all(|node| problem.subject.involves(node)))
        }
        _ => false,
    }
}

fn fault(context: &RuleContext<'_>, path: &BrokenPath<'_>) -> Option<NetworkFault> {
    let [one, other] = &path.sides;
    if let Some(side) = path.sides.iter().find(|side| side.end.blocked_by.is_some()) {
        return Some(NetworkFault::of_firewall(side.node, &path.purpose.port_name(side.end)));
    }
    if matches!(path.purpose, PathUse::Link(_)) {
        // These have findings of their own.
        if context.has_other_corosync_files() || path.sides.iter().any(|side| side.end.address.is_loopback()) {
            return None;
        }
        for (name, address) in &one.tables.names {
            let Some((own, theirs)) = address.zip(other.tables.names.get(name).copied().flatten()) else { continue };
            if own != theirs && (own == one.end.address || theirs == other.end.address) {
                return Some(NetworkFault {
                    cause: format!("{name} is {own} on {}, but {theirs} on {}", one.node, other.node),
                    fix: Fix::advice(
                        "correct /etc/hosts or DNS; then restart the stack on the node that had the wrong address",
                    ),
                });
            }
        }
    }
    let ends = format!("{} and {}", one.end.address, other.end.address);
    let port = path.purpose.port_name(other.end);
    Some(if path.passes_ping()? {
        NetworkFault {
            cause: format!("ping passes, but nothing connects on {port}"),
            fix: Fix::advice(format!("look for a firewall between {ends}, and check that both nodes use the same key")),
        }
    } else {
        NetworkFault {
            cause: format!("no ping between {ends}"),
            fix: Fix::advice(format!("check cables, switch, routes and firewalls between {ends}")),
        }
    })
}
