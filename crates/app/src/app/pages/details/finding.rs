//! Details of a finding: meaning, fix, sources.

use super::{Line, PageBuilder, PageContext, Tone};
use crate::app::App;
use crate::model::{FindingKey, GroupRelation, View};
use crate::pages::explanation::entry_line;
use crate::text::clock::span;
use crate::text::labels::severity_tone;

/// Writes the details of a finding.
pub(super) fn write(app: &App, context: &PageContext<'_>, key: &FindingKey, page: &mut PageBuilder) {
    let Some(finding) = context.cluster.findings().iter().find(|finding| finding.key == *key) else {
        page.put(Line::of(Tone::Good, format!("{} {}: no longer a problem", key.rule.id(), key.subject)));
        return;
    };
    let tone = severity_tone(finding.severity);
    page.put(Line::of(tone, format!("{}: ", finding.severity.word())).then(finding.description().to_string()));
    page.note(&context.since(finding.since));
    if let Some(meaning) = &finding.meaning {
        page.heading("Meaning:");
        page.item(2, Line::plain(meaning.to_string()));
    }
    if !finding.steps.is_empty() {
        page.heading("Fix:");
    }
    for line in &finding.fix_with_keys(|remedy| app.has_key_for(remedy)) {
        page.item(2, Line::of(Tone::Accent, line.as_str()));
    }
    relations(context, key, page);
    page.heading("Source:");
    if finding.all_evidence().next().is_none() {
        page.note("hatui, from the data of all nodes");
    }
    for evidence in finding.all_evidence() {
        let last_update = context.cluster.views().get(&evidence.node).and_then(View::last_update);
        let age = last_update.map_or_else(String::new, |last_update| {
            format!(", last update {} ago", span(context.now.since(last_update)))
        });
        let line = Line::of(Tone::Accent, context.node_name(&evidence.node))
            .then(format!(" reports {}", evidence.description));
        page.item(2, line.and(Tone::Dim, age));
    }
    page.heading("Identification:");
    page.field("rule", Line::plain(key.rule.id()));
    page.field("subject", Line::plain(key.subject.to_string()));
}

/// Writes the first cause of a finding, or what follows from it.
fn relations(context: &PageContext<'_>, key: &FindingKey, page: &mut PageBuilder) {
    let cluster = context.cluster;
    let Some(position) = cluster.findings().iter().position(|finding| finding.key == *key) else { return };
    if let Some(cause) = cluster.outline().link(position).and_then(|link| cluster.findings().get(link.first)) {
        page.heading("Cause:");
        page.item(2, Line::plain(cause.description().to_string()));
    }
    let explanation = cluster.outline().group_of(position).and_then(|group| cluster.explanation_of(group, context.now));
    if let Some(explanation) = explanation.filter(|explanation| explanation.top().len() > 1) {
        page.heading("Evidence:");
        for entry in explanation.top().into_iter().skip(1) {
            page.item(2, entry_line(context, &explanation, entry));
        }
    }
    let group = cluster.outline().group_of(position).filter(|group| group.relation == GroupRelation::Consequences);
    if let Some(group) = group.filter(|group| !group.members.is_empty()) {
        page.heading("Follows from it:");
        for member in group.members.iter().filter_map(|at| cluster.findings().get(*at)) {
            page.item(2, Line::of(severity_tone(member.severity), member.description().to_string()));
        }
    }
}
