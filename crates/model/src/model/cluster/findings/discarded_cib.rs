//! A Pacemaker that has found no usable CIB at its start, and runs with an empty one.

use super::context::RuleContext;
use super::failures::with_quotes;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, critical, raise};
use crate::model::cluster::open_incident::PastLine;
use crate::model::values::fixes::{Fix, argv, fix};

/// A new cluster logs this too, but it has no file to set aside.
const EMPTY: &str = "Continuing with an empty configuration";

/// Follows "Archiving", and since Pacemaker 3.0 "Archived".
const SET_ASIDE: &str = " unusable file /var/lib/pacemaker/cib/cib.xml as ";

pub(super) fn check(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    // A node that has lost its own CIB gets that of its peer.
    if context.status().is_none_or(|status| !status.resources.is_empty()) {
        return Vec::new();
    }
    // The watchers know the last hour, and the history the last day.
    let mut lines = Vec::new();
    for error in context.cluster.logged_errors(context.now) {
        lines.push(PastLine { at: error.last, node: error.node.clone(), line: error.logged.line() });
    }
    let starts = context.cluster.past().into_iter().flat_map(|past| &past.starts);
    lines.extend(starts.flat_map(|start| start.lines.clone()));
    let mut empty_starts = lines.iter().filter(|own| own.line.text.contains(EMPTY));
    let found = empty_starts.find_map(|start| {
        let mut own = lines.iter().filter(|own| own.node == start.node);
        own.find_map(|own| Some((start, own, saved_path(&own.line.text)?)))
    });
    let Some((start, set_aside, path)) = found else { return Vec::new() };

    let node = &start.node;
    let restore = argv!["cibadmin", "--replace", "--scope", "configuration", "--xml-file", path];
    let mut finding =
        critical(Rule::CibDiscarded, Topic::Cluster, "Pacemaker has discarded its configuration: no service is left")
            .since(start.at)
            .meaning("It found no saved CIB usable at its start, and has kept the last one under another name")
            .help(Fix::advice(
                "if a node is off or cut off, first bring it back: it can have the configuration, and newer data",
            ))
            .help(fix![
                "check the file that it has kept: ",
                Fix::at_prompt(node, argv!["crm_verify", "--xml-file", path])
            ])
            .help(fix![
                "if all nodes are online, and that is your latest configuration, this starts its services: ",
                Fix::at_prompt(node, restore)
            ]);
    for own in [set_aside, start] {
        finding = with_quotes(context, finding, node, own.at, vec![own.line.clone()]);
    }
    vec![raise(finding)]
}

fn saved_path(line: &str) -> Option<&str> {
    let (_, rest) = line.split_once(SET_ASIDE)?;
    rest.split(' ').next().filter(|path| path.starts_with("/var/lib/pacemaker/cib/cib.auto."))
}
