//! The output of `hatui corosync show`.

use super::provision::put;
use crate::model::units::joined;
use crate::provision::{Check, Facts, Probe};
use crate::text::{Line, Tone};

/// Each distinct file once, then the state of each node, and what a reload would read differently on the nodes.
pub fn corosync_lines(names: &[String], facts: &Facts) -> Vec<Line> {
    let reports: Vec<_> = facts.nodes.iter().map(|node| node.read()?.corosync_report()).collect();
    let texts: Vec<Option<&str>> = reports.iter().map(|report| Some(report.as_ref()?.text.as_str())).collect();
    let mut lines = Vec::new();
    for (index, text) in texts.iter().enumerate() {
        let Some(own) = text.filter(|_| !texts[..index].contains(text)) else { continue };
        let nodes = names.iter().zip(&texts).filter(|(_, other)| *other == text).map(|(name, _)| name);
        put(&mut lines, Tone::Title, &format!("# corosync.conf on {}", joined(nodes, ", ")));
        put(&mut lines, Tone::Plain, own);
        lines.push(Line::default());
    }

    for ((name, node), report) in names.iter().zip(&facts.nodes).zip(&reports) {
        let state = match (node, report.as_ref().map(|report| report.timers)) {
            (Probe::Unread(why), _) => format!("cannot be read: {why}"),
            (_, None) => "has no readable corosync.conf".to_owned(),
            (_, Some(None)) => "values in force unknown: Corosync does not run, or only root may ask it".to_owned(),
            (_, Some(Some([token, consensus]))) => format!("in force: token {token} ms, consensus {consensus} ms"),
        };
        put(&mut lines, Tone::Dim, &format!("# {name}: {state}"));
        if let Some(keys) = report.as_ref().map(|report| &report.differing_keys).filter(|keys| !keys.is_empty()) {
            put(&mut lines, Tone::Warn, &format!("# {name}: not in force as in the file: {}", keys.join(", ")));
        }
    }
    for Check { node, what, .. } in facts.corosync_differences(names) {
        put(&mut lines, Tone::Warn, &format!("# {}: {what}", node.unwrap_or_default()));
    }
    lines
}
