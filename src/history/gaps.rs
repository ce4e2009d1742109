//! What the records lack. Without it, "no incident" would say too much.

use std::collections::BTreeSet;

use super::timeline::Timeline;
use super::uptime::ServiceKind;
use super::{History, Records};
use crate::model::Text;

/// The most damaged files that are named.
const MOST_NAMED: usize = 20;

/// The last ones count: they tell why the reading has ended.
pub(super) fn unread(records: &Records) -> Vec<Text> {
    let more = records.gaps.len().saturating_sub(MOST_NAMED);
    let rest = (more > 0).then(|| Text::from(format!("more files that are not read: {more}")));
    records.gaps.iter().skip(more).cloned().chain(rest).collect()
}

pub(super) fn find(records: &Records, timeline: &Timeline, history: &History) -> Vec<Text> {
    let mut gaps: Vec<String> = history.unread.iter().map(Text::to_string).collect();
    for node in records.members.iter().filter(|node| !records.nodes.contains_key(*node)) {
        gaps.push(format!("no records of {node}: its logs are missing, and its scheduler inputs if it was the DC"));
    }
    if timeline.transitions.is_empty() {
        gaps.push("no scheduler inputs: changes of the configuration and downtimes can be missing".to_owned());
    }
    for node in records.nodes.keys() {
        match timeline.logs_begin.get(node) {
            None => gaps.push(format!("no logs of {node}: causes can be missing, and times are less exact")),
            Some(begin) if begin.secs() > history.since.secs() => {
                gaps.push(format!("the logs of {node} begin at {}", history.moment(*begin)));
            }
            Some(_) => {}
        }
    }
    for (node, named) in &timeline.named_inputs {
        let read: BTreeSet<_> =
            records.cibs.iter().filter(|cib| cib.source.node == *node).map(|cib| &cib.source.file).collect();
        let missing =
            named.iter().filter(|(file, at)| (history.since..history.until).contains(*at) && !read.contains(file));
        if let Some(last) = missing.clone().map(|(_, at)| *at).max() {
            gaps.push(format!(
                "missing scheduler inputs of {node}: {}, the last of {}",
                missing.count(),
                history.moment(last)
            ));
        }
    }
    if timeline.services.iter().flat_map(|(_, all)| all).any(|service| service.kind == ServiceKind::Bundle) {
        gaps.push("the downtime of bundles is unknown".to_owned());
    }
    gaps.into_iter().map(Text::from).chain(timeline.gaps.iter().cloned()).collect()
}
