//! A Pacemaker that has found no usable CIB at its start, and runs with an empty one.
//!
//! The saved files decide. The logs count only where the files show nothing, as for a login that may not read them.

use super::context::RuleContext;
use super::failures::with_quotes;
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, critical, raise};
use crate::model::cluster::open_incident::PastLine;
use crate::model::cluster::saved_cibs::{CIB_FOLDER, SavedCib, SavedContent};
use crate::model::values::fixes::{Fix, argv, fix, shell};
use crate::model::values::ids::{CibVersion, NodeName};

/// A new cluster logs this too, but it has no file to complain of.
const EMPTY: &str = "Continuing with an empty configuration";

/// Follows the path of a file that is empty or unparsable.
const CORRUPT: &str = "/cib.xml is corrupt";

pub(super) fn check(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    // A node that has lost its own CIB gets that of its peer.
    if context.status().is_none_or(|status| !status.resources.is_empty()) {
        return Vec::new();
    }
    let files = &context.cluster.readiness().inspection.saved_cibs;
    let live = context.source().and_then(|(_, view)| view.cib.as_ref()).map(|header| header.value.version);
    let finding = match live {
        Some(live) if !files.is_empty() => by_files(context, files, live),
        _ => by_logs(context),
    };
    finding.into_iter().map(raise).collect()
}

fn by_files(context: &RuleContext<'_>, files: &[SavedCib], live: CibVersion) -> Option<Finding> {
    let last = files.iter().max_by_key(|file| (file.written, file.shows_loss(live)))?;
    if !last.shows_loss(live) {
        return None;
    }
    let mut finding = discarded();
    for SavedCib { node, path, content, .. } in files {
        let description = match content {
            SavedContent::Damaged => {
                finding = finding.help(remove_damaged_file(node));
                format!("{path} is empty or cut off")
            }
            SavedContent::WithResources(version) => {
                format!("{path} has resources, at epoch {}; the live epoch is {}", version.epoch, live.epoch)
            }
        };
        finding = finding.evidence(&context.cluster.key_for_quotes(node), context.now, description);
    }
    let whole = files.iter().filter(|file| file.content != SavedContent::Damaged);
    Some(match whole.max_by_key(|file| file.written) {
        Some(file) => finding.steps(restore(&file.node, &file.path, file.is_newer_than(live))),
        None => finding.help(restore_backup()),
    })
}

fn by_logs(context: &RuleContext<'_>) -> Option<Finding> {
    // The watchers know the last hour, and the history the last day.
    let mut lines = Vec::new();
    for error in context.cluster.logged_errors(context.now) {
        lines.push(PastLine { at: error.last, node: error.node.clone(), line: error.logged.line() });
    }
    let starts = context.cluster.past().into_iter().flat_map(|past| &past.starts);
    lines.extend(starts.flat_map(|start| start.lines.clone()));

    for start in lines.iter().filter(|own| own.line.text.contains(EMPTY)) {
        let node = &start.node;
        for complaint in lines.iter().filter(|own| own.node == *node) {
            let mut finding = discarded().since(start.at);
            if let Some(path) = set_aside_path(&complaint.line.text) {
                finding = finding.steps(restore(node, &path, false));
            } else if complaint.line.text.contains(CORRUPT) {
                finding = finding.help(remove_damaged_file(node)).help(restore_backup());
            } else {
                continue;
            }
            for own in [complaint, start] {
                finding = with_quotes(context, finding, node, own.at, vec![own.line.clone()]);
            }
            return Some(finding);
        }
    }
    None
}

/// Where `cib.xml` is now, by the paths in a line, whatever its words are. A line that names the digest too is about a folder for both.
fn set_aside_path(line: &str) -> Option<String> {
    let names: Vec<&str> = line.split(' ').filter_map(|word| word.strip_prefix(CIB_FOLDER)).collect();
    let kept = names.iter().find(|name| name.starts_with("cib.auto.")).filter(|_| names.contains(&"cib.xml"))?;
    let file = if names.contains(&"cib.xml.sig") { "/cib.xml" } else { "" };
    Some(format!("{CIB_FOLDER}{kept}{file}"))
}

fn discarded() -> Finding {
    critical(Rule::CibDiscarded, Topic::Cluster, "Pacemaker has discarded its configuration: no service is left")
        .meaning("It found no saved CIB usable at its start, and began with an empty one")
        .help(Fix::advice(
            "if a node is off or cut off, first bring it back: it can have the configuration, and newer data",
        ))
}

/// Pacemaker takes a damaged `cib.xml` for a change by hand, and writes no CIB to disk until its next start.
fn remove_damaged_file(node: &NodeName) -> Fix {
    Fix::advice(format!(
        "on {node}, move {CIB_FOLDER}cib.xml away and restart Pacemaker, because it saves no CIB over a damaged one"
    ))
}

/// The whole CIB is replaced, because the empty one has the newest schema, which refuses older syntax such as `<master>`.
fn restore(node: &NodeName, path: &str, is_newer: bool) -> Vec<Fix> {
    let mut steps = vec![
        fix!["check the last saved file: ", Fix::at_prompt(node, argv!["crm_verify", "--xml-file", path])],
        fix![
            "if all nodes are online, and that is your latest configuration, this starts its services: ",
            Fix::at_prompt(node, argv!["cibadmin", "--replace", "--xml-file", path])
        ],
    ];
    if !is_newer {
        steps.push(Fix::advice("if cibadmin refuses the file as older, raise admin_epoch in its first line"));
    }
    steps
}

fn restore_backup() -> Fix {
    fix![
        format!("look for a whole copy in {CIB_FOLDER}, or restore your backup: "),
        shell!["config", "restore", "FILE"]
    ]
}
