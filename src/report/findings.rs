//! The findings of `hatui status`: each first cause in full, and in short what stands under it.

use crate::app::{Line, PageBuilder, PageContext, Tone, labels, units};
use crate::model::{Finding, FindingGroup, GroupRelation, Rule, Severity};

/// The most findings under another one that get a line. Of the others, only the subjects are named.
const MOST_LINES: usize = 5;
const MOST_SUBJECTS: usize = 12;

pub(super) fn text(context: &PageContext<'_>, page: &mut PageBuilder) {
    page.heading("FINDINGS");
    let groups = &context.cluster.outline().groups;
    if groups.is_empty() && context.cluster.unknown().is_empty() {
        page.item(2, Line::plain("none"));
    } else if groups.is_empty() {
        page.item(2, Line::plain("none found, but some checks have no data: see MISSING DATA"));
    }
    for group in groups {
        lead(context, group, page);
        members(context, group, page);
    }
}

fn label(severity: Severity) -> Line {
    let text = match severity {
        Severity::Info => "info:",
        Severity::Warning => "WARNING:",
        Severity::Critical => "CRITICAL:",
    };
    Line::of(labels::severity_tone(severity), text)
}

fn lead(context: &PageContext<'_>, group: &FindingGroup, page: &mut PageBuilder) {
    let Some(finding) = context.cluster.findings().get(group.lead) else { return };
    let since = context.since(finding.since);
    page.item(2, label(group.severity).then(format!(" {} [{}], {since}", group.title, finding.key.rule)));
    if let Some(meaning) = &finding.meaning {
        page.item(6, Line::plain(meaning.to_string()));
    }
    for evidence in &finding.evidence {
        let node_name = context.node_name(&evidence.node);
        page.item(6, Line::plain(format!("{node_name} reports {}, {}", evidence.words, context.since(evidence.at))));
    }
    page.fix(6, &finding.help);
}

fn members(context: &PageContext<'_>, group: &FindingGroup, page: &mut PageBuilder) {
    let all: Vec<&Finding> = group.members.iter().filter_map(|at| context.cluster.findings().get(*at)).collect();
    let heading = match group.relation {
        _ if all.is_empty() => return,
        GroupRelation::Consequences => "follows from it:",
        GroupRelation::Alike => "of the same kind:",
    };
    page.item(6, Line::of(Tone::Dim, heading));
    let listed = if group.severity == Severity::Info { 0 } else { MOST_LINES };
    for finding in all.iter().take(listed) {
        page.item(8, label(finding.severity).then(format!(" {} [{}]", finding.words, finding.key.rule)));
        if context.cluster.problem(&finding.key).is_some_and(|problem| has_own_fix(problem.rule, group.relation)) {
            page.fix(10, &finding.help);
        }
    }
    let rest = all.get(listed..).unwrap_or_default();
    if !rest.is_empty() {
        let subjects = units::joined(rest.iter().take(MOST_SUBJECTS).map(|finding| &finding.key.subject), ", ");
        let more = if rest.len() > MOST_SUBJECTS { ", … (all with --json)" } else { "" };
        page.item(8, Line::plain(format!("{} more: {subjects}{more}", rest.len())));
    }
}

/// Whether a finding can need more than the fix of the one above it.
fn has_own_fix(rule: Rule, relation: GroupRelation) -> bool {
    let ends_with_cause = matches!(rule, Rule::FailCount | Rule::FailCountReached | Rule::NoFailover);
    !rule.is_stop() && (relation == GroupRelation::Alike || !ends_with_cause)
}
