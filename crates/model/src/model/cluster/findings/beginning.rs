//! A state has a beginning too. What was logged then is evidence for it, although no operation has failed.

use super::explanation::{EntryKind, ExplanationEntry, FIRST_QUOTES};
use super::finding::{Finding, Quote};
use super::involved::InvolvedThings;
use crate::model::cluster::open_incident::{PastIncidents, PastStart, START_UP};
use crate::model::cluster::reducer::Cluster;
use crate::model::cluster::resource_index::ResourceIndex;
use crate::model::tools::pacemaker::quotations::{LineWeight, heaviest};
use crate::model::tools::pacemaker::resource::Item;
use crate::wire::Stamp;

const MOST_FAULTS: usize = 2;

/// `problems`: the cause, and what follows from it.
pub(super) fn entries(
    cluster: &Cluster,
    index: &ResourceIndex<'_>,
    problems: &[&Finding],
    things: &InvolvedThings,
    now: Stamp,
) -> Vec<ExplanationEntry> {
    let Some(past) = cluster.past() else { return Vec::new() };
    let began = cluster.open_incident(now).map(|incident| incident.began);
    let mut entries = Vec::new();
    if problems.iter().any(|problem| problem.subject.drbd().is_some() && problem.rule.opens_incident(problem.severity))
    {
        let faults = &past.faults_since_sync;
        for fault in &faults[faults.len().saturating_sub(MOST_FAULTS)..] {
            if !problems.iter().any(|problem| problem.title.contains(fault.description.as_str())) {
                let entry = ExplanationEntry::new(EntryKind::Earlier, format!("earlier: {}", fault.description));
                entries.push(ExplanationEntry { at: Some(fault.at), ..entry });
            }
        }
    }
    let last_sign = began.map(|at| at.before(START_UP)).max(last_start_of_resources(past, index, things));
    let is_everywhere = things.nodes.is_empty() || !things.resources.is_empty();
    for start in past.starts.iter().filter(|start| last_sign < Some(start.at)) {
        if is_everywhere || things.nodes.contains(&start.node) {
            entries.extend(of_start(cluster, start, problems, &entries));
        }
    }
    entries
}

/// When all the involved resources have last started; `None`: the records lack that for one, or there is none.
fn last_start_of_resources(past: &PastIncidents, index: &ResourceIndex<'_>, things: &InvolvedThings) -> Option<Stamp> {
    let parts = things.resources.iter().filter_map(|id| index.root(id)).flat_map(Item::primitives);
    parts.map(|part| past.started.get(part.id.without_instance()).copied()).min()?
}

/// `None`: the start has no error that is not quoted yet.
fn of_start(
    cluster: &Cluster,
    start: &PastStart,
    problems: &[&Finding],
    earlier: &[ExplanationEntry],
) -> Option<ExplanationEntry> {
    let node = cluster.key_for_quotes(&start.node);
    let errors = start.lines.iter().filter(|own| own.line.weight == LineWeight::Error);
    let mut quotes: Vec<Quote> = errors.map(|own| Quote::new(&node, own.at, own.line.clone())).collect();
    let shown =
        problems.iter().flat_map(|problem| &problem.quotes).chain(earlier.iter().flat_map(|entry| &entry.quotes));
    let shown: Vec<&Quote> = shown.collect();
    quotes
        .retain(|quote| !shown.iter().any(|known| known.line.description.starts_with(quote.line.description.as_str())));
    if quotes.is_empty() {
        return None;
    }
    let entry = ExplanationEntry::new(EntryKind::Earlier, format!("Pacemaker started on {} with errors", start.node));
    Some(ExplanationEntry { at: Some(start.at), quotes: heaviest(quotes, FIRST_QUOTES, |quote| quote.weight), ..entry })
}
