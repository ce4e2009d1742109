//! The findings of `hatui status`: each first cause in full, and in short what stands under it.

use std::collections::BTreeSet;

use crate::model::cluster::findings::Severity;
use crate::model::cluster::findings::explanation::{FIRST_QUOTES, IncidentExplanation};
use crate::model::cluster::headline::headline;
use crate::model::tools::pacemaker::quotations::heaviest;
use crate::model::{Failure, Finding, FindingGroup, GroupRelation, Rule, Text, units};
use crate::pages::explanation::{entry_line, put_quote, put_top, rendered};
use crate::text::clock::moment;
use crate::text::{Importance, Line, PageBuilder, PageContext, Tone, labels};
use crate::wire::Stamp;

/// The most findings under another one that get a line. Of the others, only the subjects are named.
const MOST_LINES: usize = 5;
const MOST_SUBJECTS: usize = 12;

/// A longer fix stays with the meaning of its finding, which can warn of a step.
const FIRST_STEPS: usize = 3;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum StatusForm {
    Short,
    Full,
}

/// The finding behind the headline.
fn first_problem<'a>(context: &PageContext<'a>) -> Option<(usize, &'a Finding)> {
    let group = context.cluster.outline().groups.first().filter(|group| group.severity > Severity::Info)?;
    Some((group.lead, context.cluster.findings().get(group.lead).filter(|problem| !problem.is_ignored)?))
}

/// The top of the explanation for the trouble of the headline, and its fix.
pub(super) fn first_cause(context: &PageContext<'_>, form: StatusForm, page: &mut PageBuilder) {
    let cluster = context.cluster;
    let Some(((position, problem), explanation)) = first_problem(context).zip(cluster.first_explanation(context.now))
    else {
        return;
    };
    // The headline of a lost node or of a stopped service can be another text.
    if form == StatusForm::Short && !headline(cluster, context.now).contains(problem.title.as_str()) {
        page.item(2, entry_line(context, &explanation, &explanation.entries[0]));
    }
    put_top(context, &explanation, page);
    page.rank(Importance::Essential);
    match &rendered(cluster, &explanation.steps_at_top())[..] {
        steps @ [first, ..] if steps.len() > FIRST_STEPS => {
            page.fix(2, &[first.clone(), "all steps: hatui why".into()]);
        }
        steps => page.fix(2, steps),
    }
    if form == StatusForm::Short {
        let finding = &cluster.findings()[position];
        page.rank(Importance::Caution);
        finding.meaning.iter().for_each(|meaning| page.item(2, Line::plain(meaning.to_string())));
    }
}

/// The findings that the top of the short form has not told, each with the first step of its fix.
pub(super) fn others(context: &PageContext<'_>, page: &mut PageBuilder) {
    let cluster = context.cluster;
    let told = first_problem(context).map(|(position, _)| position);
    let explanation = cluster.first_explanation(context.now);
    let at_top: Vec<usize> =
        explanation.iter().flat_map(IncidentExplanation::top).filter_map(|entry| entry.finding).collect();
    let top = headline(cluster, context.now);
    let steps = explanation.as_ref().map_or_default(|own| rendered(cluster, &own.steps_at_top()));
    let mut printed: Vec<Text> =
        told.iter().flat_map(|position| cluster.findings()[*position].fix()).chain(steps).collect();
    let mut has_heading = false;
    for group in &cluster.outline().groups {
        let is_first = Some(group.lead) == told;
        let members = group
            .members
            .iter()
            .filter(|position| is_first && has_own_fix(cluster.findings()[**position].rule, group.relation));
        for position in members.take(MOST_LINES).chain((!is_first).then_some(&group.lead)) {
            let finding = &cluster.findings()[*position];
            let description = finding.description();
            let step = finding.fix().into_iter().next().filter(|step| !printed.contains(step));
            if finding.rule == Rule::FirstFailure
                || ((top.contains(description.as_str()) || at_top.contains(position)) && step.is_none())
            {
                continue;
            }
            if !core::mem::replace(&mut has_heading, true) {
                page.heading(if told.is_some() { "OTHER FINDINGS" } else { "FINDINGS" });
            }
            let (severity, title) =
                if is_first { (finding.severity, &description) } else { (group.severity, &group.title) };
            let title = if top.contains(title.as_str()) { &finding.key.subject } else { title };
            page.rank(if severity > Severity::Info { Importance::Trouble } else { Importance::Detail });
            page.item(2, label(severity).then(format!(" {title} [{}]", finding.rule.id())));
            page.fix(6, step.as_slice());
            printed.extend(step);
        }
    }
}

/// Whether a node's report only has words of the title, such as `OFFLINE`.
fn repeats_title(report: &str, title: &str) -> bool {
    let words = |text: &str| -> BTreeSet<String> {
        text.split([' ', ':', ',', ';', '(', ')']).map(str::to_lowercase).collect()
    };
    words(report).iter().all(|word| word.is_empty() || words(title).contains(word))
}

pub(super) fn text(context: &PageContext<'_>, page: &mut PageBuilder) {
    page.heading("FINDINGS");
    let groups = &context.cluster.outline().groups;
    if groups.is_empty() && context.cluster.unknown().is_empty() {
        page.item(2, Line::plain("none"));
        if context.cluster.tables().is_compared {
            let limit = "Addresses and mounts on the nodes match the cluster status. If clients fail, check the route to the address, and the log of the service.";
            page.item(2, Line::of(Tone::Dim, limit));
        }
    } else if groups.is_empty() {
        page.item(2, Line::plain("none found, but some checks have no data: see MISSING DATA"));
    }
    let mut printed_fixes: Vec<Vec<Text>> = Vec::new();
    printed_fixes.extend(first_problem(context).map(|(position, _)| context.cluster.findings()[position].fix()));
    for group in groups {
        let finding = &context.cluster.findings()[group.lead];
        match finding.rule {
            // The headline has it, and the nodes have its causes.
            Rule::Blind if context.cluster.is_unread() => {}
            Rule::FirstFailure if group.members.is_empty() => {}
            Rule::FirstFailure => put_title(context, group, finding, page),
            Rule::NotPermitted | Rule::NodeRefused | Rule::NodeSilent => {
                put_title(context, group, finding, page);
                finding.meaning.iter().for_each(|meaning| page.item(6, Line::plain(meaning.to_string())));
                let fix = finding.fix();
                if !printed_fixes.contains(&fix) {
                    page.fix(6, &fix);
                    printed_fixes.push(fix);
                }
            }
            _ => lead(context, group, page),
        }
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

fn put_title(context: &PageContext<'_>, group: &FindingGroup, finding: &Finding, page: &mut PageBuilder) {
    let is_failure = finding.rule.is_failure();
    let since = if is_failure { time_of_failure(context, finding.since) } else { context.since(finding.since) };
    let is_headline = first_problem(context).is_some_and(|(position, _)| position == group.lead)
        && headline(context.cluster, context.now).contains(finding.title.as_str());
    let title = if is_headline { &finding.key.subject } else { &group.title };
    page.item(2, label(group.severity).then(format!(" {title} [{}], {since}", finding.rule.id())));
}

fn lead(context: &PageContext<'_>, group: &FindingGroup, page: &mut PageBuilder) {
    let Some(finding) = context.cluster.findings().get(group.lead) else { return };
    let is_failure = finding.rule.is_failure();
    let is_first = first_problem(context).is_some_and(|(position, _)| position == group.lead);
    put_title(context, group, finding, page);
    let explanation = if is_first { context.cluster.first_explanation(context.now) } else { None };
    let printed = explanation.as_ref().map_or(&[][..], |explanation| &explanation.entries[0].quotes);
    for quote in finding.quotes.iter().filter(|quote| !printed.contains(quote)) {
        put_quote(context, quote, 6, page);
    }
    if let Some(meaning) = &finding.meaning {
        page.item(6, Line::plain(meaning.to_string()));
    }
    for evidence in finding.evidence.iter().filter(|evidence| !repeats_title(&evidence.description, &finding.title)) {
        let node_name = context.node_name(&evidence.node);
        let since = match evidence.at {
            at if is_failure && at == finding.since => String::new(),
            at if is_failure => format!(", {}", time_of_failure(context, at)),
            at => format!(", {}", context.since(at)),
        };
        page.item(6, Line::plain(format!("{node_name} reports {}{since}", evidence.description)));
    }
    if !is_first || finding.steps.len() > FIRST_STEPS {
        page.fix(6, &finding.fix());
    }
}

/// Unlike other findings, a failure has its time in a recording too.
fn time_of_failure(context: &PageContext<'_>, at: Stamp) -> String {
    if context.cluster.is_recorded() && Some(at) < context.cluster.first_status() {
        format!("at {}", moment(at, context.now, context.utc_offset_s))
    } else {
        context.since(at)
    }
}

/// The failed operations whose findings stand under another one, and so are not printed in full.
pub(super) fn further_failures(context: &PageContext<'_>, failures: &[Failure], page: &mut PageBuilder) {
    let cluster = context.cluster;
    let leads = cluster.outline().groups.iter().filter_map(|group| cluster.findings().get(group.lead));
    let reported: Vec<_> =
        leads.filter(|lead| lead.rule.is_failure()).filter_map(|lead| lead.subject.resource()).collect();
    let further: Vec<_> = failures.iter().filter(|failure| !reported.iter().any(|id| failure.is_of(id))).collect();
    if !further.is_empty() {
        page.rank(Importance::Trouble);
        page.heading("FAILED OPERATIONS");
    }
    for failure in further {
        let at = cluster
            .time_of_failure(failure)
            .map_or_else(String::new, |at| format!(", {}", time_of_failure(context, at)));
        page.item(2, Line::plain(format!("{} on {}: {}{at}", failure.resource, failure.node, failure.description())));
        for line in heaviest(cluster.quotation_of(failure), FIRST_QUOTES, |line| line.weight) {
            page.quotation(6, Line::plain(line.quote()));
        }
    }
}

fn members(context: &PageContext<'_>, group: &FindingGroup, page: &mut PageBuilder) {
    let rule = |position: usize| context.cluster.findings().get(position).map(|problem| problem.rule);
    // A failure says itself what its fail counts mean.
    let is_told = |position: usize| {
        rule(group.lead).is_some_and(Rule::is_failure)
            && matches!(rule(position), Some(Rule::FailCount | Rule::FailCountReached))
    };
    let positions = group.members.iter().filter(|position| !is_told(**position));
    let all: Vec<&Finding> = positions.filter_map(|position| context.cluster.findings().get(*position)).collect();
    let heading = match group.relation {
        _ if all.is_empty() => return,
        GroupRelation::Consequences => "follows from it:",
        GroupRelation::Alike => "of the same kind:",
    };
    page.item(6, Line::of(Tone::Dim, heading));
    let listed = if group.severity == Severity::Info { 0 } else { MOST_LINES };
    for finding in all.iter().take(listed) {
        page.item(8, label(finding.severity).then(format!(" {} [{}]", finding.description(), finding.rule.id())));
        let is_new = context.cluster.findings().get(group.lead).is_none_or(|lead| lead.fix() != finding.fix());
        if is_new && has_own_fix(finding.rule, group.relation) {
            page.fix(10, &finding.fix());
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
    !rule.is_stop() && (relation == GroupRelation::Alike || !rule.ends_with_cause())
}
