//! What the nodes have, where the cluster reports something else.

use super::context::RuleContext;
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, critical, raise, warning};
use crate::model::cluster::tables::{DifferenceKind, TableDifference};
use crate::model::tools::chain::agents::HeldThing;
use crate::model::tools::pacemaker::quotations::{LineWeight, LoggedLine};
use crate::model::values::fixes::{Fix, Remedy, argv, fix, own};
use crate::model::values::ids::NodeName;

const UNNOTICED: &str = "All parts are started, so Pacemaker notices nothing";

pub(super) fn differences(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    context.cluster.tables().differences.iter().map(|difference| raise(problem(context, difference))).collect()
}

fn problem(context: &RuleContext<'_>, difference: &TableDifference) -> Finding {
    let TableDifference { resource: id, node, kind } = difference;
    let unreachable =
        |cause: String| warning(Rule::ServiceUnreachable, id, format!("{id} unreachable: {cause}")).meaning(UNNOTICED);
    match kind {
        DifferenceKind::Stray { thing, also_on } => stray(context, difference, thing, also_on.as_ref()),
        DifferenceKind::Missing(thing) => critical(
            Rule::PartMissing,
            Topic::from(id).on(node),
            format!("{id} counts as started, but {} on {node}", state(thing, "not ")),
        )
        .meaning("The cluster notices that only with the next monitor of the resource, if it has one")
        .help(fix!["let the cluster check and recover it: ", Fix::refresh(id)]),
        DifferenceKind::OtherAddress { listener, address } => {
            unreachable(format!("it listens on {listener} of {node}, not on {address}")).help(fix![
                format!("let {} listen on {address}, on each node; then: ", listener.program),
                own!["resource", "restart", id]
            ])
        }
        DifferenceKind::Blocked { port, rule } => {
            let finding = unreachable(format!("the firewall of {node} drops TCP port {port}"))
                .help(Fix::advice(format!("allow TCP port {port} in the firewall of each node")));
            super::failures::with_quotes(
                context,
                finding,
                node,
                context.now,
                vec![LoggedLine::new("firewall", rule, LineWeight::Error)],
            )
        }
        DifferenceKind::Apart { address, on } => {
            let colocation = Remedy::Edit(argv!["constraint", "colocation", "add", address, "with", id]);
            let finding = unreachable(format!("it runs on {node}, but the address {address} is on {on}"));
            if context.primitives().filter(|part| part.id == *id).count() > 1 {
                return finding.help(Fix::advice(format!(
                    "if they belong together, colocate {address} with the Promoted instance of {id}"
                )));
            }
            finding.help(fix!["if they belong together: ", colocation])
        }
    }
}

/// `address 10.0.0.5 is not`, `/srv is mounted`.
fn state(thing: &HeldThing, negation: &str) -> String {
    match thing {
        HeldThing::MountPoint(folder) => format!("{folder} is {negation}mounted"),
        HeldThing::Unit(_) => format!("{thing} is {negation}active"),
        _ => format!("{thing} is {negation}").trim_end().to_owned(),
    }
}

fn stray(
    context: &RuleContext<'_>,
    difference: &TableDifference,
    thing: &HeldThing,
    also_on: Option<&NodeName>,
) -> Finding {
    let TableDifference { resource: id, node, .. } = difference;
    let subject = Topic::from(id).on(node);
    let Some(other) = also_on else {
        return warning(
            Rule::StrayPart,
            subject,
            format!("{} on {node}, outside the cluster's control", state(thing, "")),
        )
        .meaning("The cluster does not stop it there before it starts it elsewhere")
        .help(Fix::advice(format!("find out who uses it on {node}, before the cluster starts {id}")));
    };
    let title = format!("{} on both {node} and {other}", state(thing, ""));
    let finding = match thing {
        HeldThing::Unit(_) => warning(Rule::StrayPart, subject, title),
        _ => critical(Rule::StrayPart, subject, title),
    };
    finding
        .meaning(format!("The cluster does not run {id} on {node}. Clients can reach either node, and both can write"))
        .help(context.cluster.stray_fix(difference, other))
}
