//! The status for a terminal: what is wrong, why, what to do; then one row for each thing that is as it should be.

use super::findings::{self, StatusForm};
use super::status_filter::StatusFilter;
use super::{TextOptions, current, failover, folded, text};
use crate::model::tools::pacemaker::tree::Branch;
use crate::model::units::{count, joined};
use crate::model::{Attention, Cluster, Item, LinkRow, Primitive, ReplicaSet, Rule};
use crate::text::{
    CommandLayout, FittedPage, Importance, Line, OmittedTopic, PageBuilder, PageContext, RankedRow, TerminalSize, Tone,
    columns,
};
use crate::wire::Stamp;

/// The rows of the terminal that stay free: for the command line above, and for the prompt below.
const PROMPT_ROWS: usize = 2;

const FULL_FORM: &str = "hatui status --full";

pub fn short_status_lines(cluster: &Cluster, title: Option<&str>, now: Stamp, options: &TextOptions) -> Vec<Line> {
    page(cluster, title, now, options).into_lines()
}

/// As much of the short form as fits on a terminal with its prompt.
pub fn fitted_status_lines(
    cluster: &Cluster,
    title: Option<&str>,
    now: Stamp,
    options: &TextOptions,
    terminal: TerminalSize,
) -> Vec<Line> {
    let room = TerminalSize { rows: terminal.rows.saturating_sub(PROMPT_ROWS), ..terminal };
    let FittedPage { mut lines, omitted } = page(cluster, title, now, options).fitted(room);
    if let Some(last) = lines.last_mut().filter(|_| !omitted.is_empty()) {
        *last = omission(&omitted, terminal.columns);
    }
    lines
}

/// One row that names what is left out. While that is trouble, it names only the topics that have some.
fn omission(omitted: &[OmittedTopic], width: usize) -> Line {
    let has_trouble = omitted.iter().any(|topic| topic.has_trouble);
    let (tone, start) = if has_trouble { (Tone::Warn, "More trouble in") } else { (Tone::Dim, "Not shown:") };
    let names: Vec<String> = omitted
        .iter()
        .filter(|topic| topic.has_trouble == has_trouble)
        .map(|topic| format!("{}{}", if topic.is_partly_shown && !has_trouble { "some " } else { "" }, topic.name))
        .collect();
    let with_first = |number: usize| {
        let more = if number < names.len() { ", …" } else { "" };
        format!("{start} {}{more}; see {FULL_FORM}", names[..number].join(", "))
    };
    let fitting = (1..=names.len()).rev().map(with_first).find(|text| columns(text) <= width);
    Line::of(tone, fitting.unwrap_or_else(|| format!("More: {FULL_FORM}")))
}

fn page(cluster: &Cluster, title: Option<&str>, now: Stamp, options: &TextOptions) -> PageBuilder {
    let context = PageContext { cluster, now, utc_offset_s: options.utc_offset_s, filter: "" };
    let mut page = PageBuilder::with_layout(options.width.max(20), CommandLayout::Whole);
    page.topic("evidence", Importance::Essential);
    text::first_line(&context, title, options, &mut page);
    findings::first_cause(&context, StatusForm::Short, &mut page);
    page.rank(Importance::Essential);
    text::age_warning(&context, &mut page);
    page.topic("findings", Importance::Trouble);
    findings::others(&context, &mut page);
    if !cluster.is_unread() {
        page.topic("nodes", Importance::Trouble);
        text::nodes(&context, &StatusFilter::default(), &mut page);
        page.topic("resources", Importance::Summary);
        resources(&context, &mut page);
        if cluster.state().has_fresh_status() {
            page.topic("failover", Importance::Sound);
            failover::text(cluster, &mut page);
        }
        redundancy(&context, &mut page);
        page.topic("missing data", Importance::Trouble);
        // Without the stack, it is no news that its tools give no data.
        if !cluster.has_finding(Rule::ClusterDown) {
            text::missing_data(&context, true, &mut page);
        } else if let Some(why) = cluster.past().and_then(|past| past.unread.as_ref()) {
            page.blank();
            page.put(Line::of(Tone::Warn, why.as_str()));
        }
    }
    page.blank();
    page.topic("source", Importance::Summary);
    text::time_and_source(&context, options, &mut page);
    page.topic("help", Importance::Essential);
    page.unwrapped(Line::of(Tone::Dim, format!("All details: {FULL_FORM}")));
    page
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
                let cells = vec![(Tone::Plain, item.id().to_string()), (context.role(first).0, state)];
                rows.push(RankedRow { importance: folded::importance(context, &parts), cells });
            }
            _ => {
                let mut tree = Vec::new();
                text::branch(context, Branch::Item(item), &StatusFilter::default(), 0, &mut tree);
                rows.extend(tree.into_iter().map(with_one_state));
            }
        }
    }
    page.ranked_table(2, rows);
}

/// Joins the role and the nodes of a row, which would otherwise align with the longest state.
fn with_one_state(mut row: RankedRow) -> RankedRow {
    if let Some((_, notes)) = row.cells.pop()
        && let Some((_, state)) = row.cells.last_mut()
    {
        *state = String::from(format!("{state} {notes}").trim_end());
    }
    row
}

struct SoundTopic {
    name: &'static str,
    summary: String,
}

/// Replication, quorum and links get their tables only if something is amiss.
fn redundancy(context: &PageContext<'_>, page: &mut PageBuilder) {
    let (cluster, state, now) = (context.cluster, context.cluster.state(), context.now);
    let mut sound = Vec::new();
    let is_in_sync = current::replication(cluster, now) && state.replicas.iter().all(ReplicaSet::is_in_sync);
    if !is_in_sync || !cluster.databases().sets.is_empty() {
        page.topic("replication", Importance::Trouble);
        text::replication(context, &StatusFilter::default(), page);
    } else if !state.replicas.is_empty() {
        let names = joined(state.replicas.iter().map(|replica| &replica.name), ", ");
        sound.push(SoundTopic {
            name: "replication",
            summary: format!("DRBD {names}: all copies connected and UpToDate"),
        });
    }
    let are_links_up = current::links(cluster, now) && state.links.iter().all(LinkRow::is_up);
    page.topic("quorum", Importance::Trouble);
    let quorum = state.quorum.as_ref().filter(|quorum| quorum.quorate == Some(true) && cluster.has_current_quorum(now));
    match quorum.and_then(|quorum| quorum.total_votes.zip(quorum.expected_votes)) {
        Some((votes, expected)) if are_links_up && !state.is_partitioned() => {
            let links = (!state.links.is_empty()).then(|| format!("; {} connected", count(state.links.len(), "link")));
            let summary = format!("Quorum: {votes} of {expected} votes{}", links.unwrap_or_default());
            sound.push(SoundTopic { name: "quorum", summary });
        }
        _ if state.quorum.is_none() && state.status.is_none() => {}
        _ => text::quorum(context, page),
    }
    if !sound.is_empty() {
        page.blank();
    }
    for topic in sound {
        page.topic(topic.name, Importance::Summary);
        page.put(Line::plain(topic.summary));
    }
}
