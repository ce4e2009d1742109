//! The status for a terminal: what is wrong, why, what to do; then one row for each thing that is as it should be.

use super::findings::{self, StatusForm};
use super::status_filter::StatusFilter;
use super::{TextOptions, current, failover, folded, text};
use crate::model::pacemaker::tree::Branch;
use crate::model::units::{count, joined};
use crate::model::{Attention, Cluster, Item, Primitive, ReplicaSet, Rule};
use crate::text::{CommandLayout, Line, PageBuilder, PageContext, Tone, labels};
use crate::wire::Stamp;

pub fn short_status_lines(cluster: &Cluster, title: Option<&str>, now: Stamp, options: &TextOptions) -> Vec<Line> {
    let context = PageContext { cluster, now, utc_offset_s: options.utc_offset_s, filter: "" };
    let mut page = PageBuilder::with_layout(options.width.max(20), CommandLayout::Whole);
    text::first_line(&context, title, options, &mut page);
    findings::first_cause(&context, StatusForm::Short, &mut page);
    text::age_warning(&context, &mut page);
    findings::others(&context, &mut page);
    if !cluster.is_unread() {
        text::nodes(&context, &StatusFilter::default(), &mut page);
        resources(&context, &mut page);
        if cluster.state().has_fresh_status() {
            failover::text(cluster, &mut page);
        }
        redundancy(&context, &mut page);
        // Without the stack, it is no news that its tools give no data.
        if !cluster.has_problem(Rule::ClusterDown) {
            text::missing_data(&context, true, &mut page);
        } else if let Some(why) = cluster.past.as_ref().and_then(|past| past.unread.as_ref()) {
            page.blank();
            page.put(Line::of(Tone::Warn, why.as_str()));
        }
    }
    page.blank();
    text::time_and_source(&context, options, &mut page);
    page.put(Line::of(Tone::Dim, "All details: hatui status --full"));
    page.into_lines()
}

/// A service has one row, unless its parts differ in their states.
fn resources(context: &PageContext<'_>, page: &mut PageBuilder) {
    let Some(status) = &context.cluster.state().status else { return };
    if Attention::of(context.cluster).is_some() || status.resources.is_empty() {
        return text::resources(context, page);
    }
    page.heading("RESOURCES");
    let mut rows = Vec::new();
    for item in &status.resources {
        let parts: Vec<&Primitive> = item.primitives().collect();
        let is_plain =
            |part: &&Primitive| !part.on.is_empty() && part.problems().next().is_none() && !part.role.is_moving();
        match parts.first() {
            Some(first) if parts.iter().all(is_plain) && !matches!(item, Item::Bundle(_)) => {
                let state = folded::state(context, item, &parts);
                rows.push(vec![(Tone::Plain, item.id().to_string()), (context.role(first).0, state)]);
            }
            _ => {
                let mut tree = Vec::new();
                text::branch(context, Branch::Item(item), &StatusFilter::default(), 0, &mut tree);
                rows.extend(tree.into_iter().map(with_one_state));
            }
        }
    }
    page.table(2, rows);
}

/// Joins the role and the nodes of a row, which would otherwise align with the longest state.
fn with_one_state(mut row: Vec<(Tone, String)>) -> Vec<(Tone, String)> {
    if let Some((_, notes)) = row.pop()
        && let Some((_, state)) = row.last_mut()
    {
        *state = String::from(format!("{state} {notes}").trim_end());
    }
    row
}

/// Replication, quorum and links get their tables only if something is amiss.
fn redundancy(context: &PageContext<'_>, page: &mut PageBuilder) {
    let (cluster, state, now) = (context.cluster, context.cluster.state(), context.now);
    let mut sound = Vec::new();
    let is_in_sync = current::replication(cluster, now) && state.replicas.iter().all(ReplicaSet::is_in_sync);
    if !is_in_sync || !cluster.databases.sets.is_empty() {
        text::replication(context, &StatusFilter::default(), page);
    } else if !state.replicas.is_empty() {
        let names = joined(state.replicas.iter().map(|replica| &replica.name), ", ");
        sound.push(format!("DRBD {names}: all copies connected and UpToDate"));
    }
    let are_links_up = current::links(cluster, now)
        && state.links.iter().all(|row| !row.disputed() && row.state().map(labels::link_tone) == Some(Tone::Good));
    let quorum = state.quorum.as_ref().filter(|quorum| quorum.quorate == Some(true) && cluster.has_current_quorum(now));
    match quorum.and_then(|quorum| quorum.total_votes.zip(quorum.expected_votes)) {
        Some((votes, expected)) if are_links_up && !state.is_partitioned() => {
            let links = (!state.links.is_empty()).then(|| format!("; {} connected", count(state.links.len(), "link")));
            sound.push(format!("Quorum: {votes} of {expected} votes{}", links.unwrap_or_default()));
        }
        _ if state.quorum.is_none() && state.status.is_none() => {}
        _ => text::quorum(context, page),
    }
    if !sound.is_empty() {
        page.blank();
    }
    for line in sound {
        page.put(Line::plain(line));
    }
}
