//! Draws the explanation of an incident: its top for `status`, and all of it for `why`, the monitor and the history.

use std::collections::BTreeSet;

use crate::model::cluster::findings::Quote;
use crate::model::cluster::findings::explanation::{
    EntryKind, ExplanationEntry, ExplanationScope, IncidentExplanation,
};
use crate::model::units::count;
use crate::model::{Cluster, Fix, Text, shell};
use crate::text::clock::moment;
use crate::text::{Importance, Line, PageBuilder, PageContext, Tone, labels};

/// The most entries of one kind in the whole list.
const MOST_OF_KIND: usize = 12;

pub fn put_quote(context: &PageContext<'_>, Quote { line, .. }: &Quote, indent: usize, page: &mut PageBuilder) {
    let at = moment(line.at, context.now, context.utc_offset_s);
    let source = Line::of(Tone::Dim, format!("{at} {}:", context.node_name(&line.node)));
    page.quotation(indent, source.then(format!(" {}", line.description)));
}

/// Its time, its label and its title.
pub fn entry_line(context: &PageContext<'_>, explanation: &IncidentExplanation, entry: &ExplanationEntry) -> Line {
    let (tone, label) = match entry.kind {
        EntryKind::Cause => (labels::severity_tone(explanation.severity), "cause: "),
        EntryKind::FirstFailure => (Tone::Bad, ""),
        EntryKind::Suspect | EntryKind::Finding => (Tone::Plain, "also: "),
        EntryKind::LastChange => (Tone::Plain, "last change: "),
        EntryKind::Consequence => (Tone::Plain, "follows: "),
        EntryKind::Earlier
        | EntryKind::Owner
        | EntryKind::Ping
        | EntryKind::Difference
        | EntryKind::ChangedFile
        | EntryKind::Logged
        | EntryKind::Background => (Tone::Plain, ""),
    };
    let text = format!("{label}{}", entry.title);
    match entry.at {
        Some(at) => Line::of(Tone::Dim, format!("{} ", moment(at, context.now, context.utc_offset_s))).and(tone, text),
        None => Line::of(tone, text),
    }
}

/// A key would act on the subject of the page, and not on that of the fix.
pub fn rendered(cluster: &Cluster, steps: &[Fix]) -> Vec<Text> {
    steps.iter().map(|step| Text::from(cluster.render(step))).collect()
}

/// The entries at the top, without the fix. The headline has the title of the cause.
pub fn put_top(context: &PageContext<'_>, explanation: &IncidentExplanation, page: &mut PageBuilder) {
    for entry in explanation.top() {
        if entry.kind != EntryKind::Cause {
            page.rank(if entry.kind == EntryKind::FirstFailure { Importance::Essential } else { Importance::Evidence });
            page.item(2, entry_line(context, explanation, entry));
        }
        page.rank(Importance::Evidence);
        entry.quotes.iter().for_each(|quote| put_quote(context, quote, 2, page));
    }
}

/// The cause and the fix alone.
pub fn put_summary(context: &PageContext<'_>, explanation: &IncidentExplanation, page: &mut PageBuilder) {
    for cause in explanation.entries.iter().take(1) {
        page.item(0, entry_line(context, explanation, cause));
    }
    page.fix(2, &rendered(context.cluster, &explanation.steps()));
}

/// All entries. The fix follows those that `status` can show too.
fn put_whole(
    context: &PageContext<'_>,
    explanation: &IncidentExplanation,
    scope: &ExplanationScope,
    printed: &mut BTreeSet<Text>,
    page: &mut PageBuilder,
) {
    let cluster = context.cluster;
    let steps = rendered(cluster, &explanation.steps());
    let is_new = !steps.iter().all(|step| printed.contains(step));
    printed.extend(steps.iter().cloned());
    let telling = explanation.entries.partition_point(|entry| entry.kind < EntryKind::Consequence);
    let (first, rest) = explanation.entries.split_at(telling);
    put_entries(context, explanation, first, printed, page);
    page.fix(2, if is_new { &steps } else { &[] });
    let cause = first.first().and_then(|cause| cluster.findings().get(cause.finding?));
    if let Some(meaning) = cause.and_then(|cause| cause.meaning.as_ref()) {
        page.item(2, Line::plain(meaning.as_str()));
    }
    put_entries(context, explanation, rest, printed, page);
    if explanation.has_differing_files {
        let command = match scope {
            ExplanationScope::Resource(id) => shell!["why", id, "--diff"],
            ExplanationScope::Cluster | ExplanationScope::Node(_) => shell!["why", "--diff"],
        };
        page.item(2, Line::of(Tone::Dim, format!("the lines that differ: {}", cluster.render(&command.into()))));
    }
}

fn put_entries(
    context: &PageContext<'_>,
    explanation: &IncidentExplanation,
    entries: &[ExplanationEntry],
    printed: &mut BTreeSet<Text>,
    page: &mut PageBuilder,
) {
    for alike in entries.chunk_by(|one, next| one.kind == next.kind) {
        for entry in alike.iter().take(MOST_OF_KIND) {
            let indent = if entry.kind == EntryKind::Cause { 0 } else { 2 };
            page.item(indent, entry_line(context, explanation, entry));
            for quote in entry.all_quotes() {
                put_quote(context, quote, indent + 2, page);
            }
            let mut steps = rendered(context.cluster, &explanation.steps_of(entry));
            steps.retain(|step| printed.insert(step.clone()));
            page.fix(indent + 2, &steps);
        }
        if alike.len() > MOST_OF_KIND {
            page.item(
                2,
                Line::of(Tone::Dim, format!("and {} of this kind", count(alike.len() - MOST_OF_KIND, "more line"))),
            );
        }
    }
}

/// The explanations of the incidents in a scope, and what the history lacks.
pub fn put_all(
    context: &PageContext<'_>,
    scope: &ExplanationScope,
    page: &mut PageBuilder,
) -> Vec<IncidentExplanation> {
    let all = context.cluster.explanations(scope, context.now);
    let mut printed = BTreeSet::new();
    for (position, explanation) in all.iter().enumerate() {
        if position > 0 {
            page.blank();
        }
        put_whole(context, explanation, scope, &mut printed, page);
    }
    if let Some(why) = context.cluster.past().and_then(|past| past.unread.as_ref()) {
        page.put(Line::of(Tone::Warn, why.as_str()));
    }
    all
}
