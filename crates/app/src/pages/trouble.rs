//! The first failure of the open incident, and the node in trouble beside its peer. `status` and `why` share them.

use core::cmp::Reverse;

use crate::model::findings::Quote;
use crate::model::pacemaker::quotations::LineWeight;
use crate::model::{Cluster, Problem, ResourceId, Rule, shell};
use crate::text::clock::moment;
use crate::text::{Line, PageBuilder, PageContext, Tone};

/// The most quoted lines of a failure, so that its fix is among the first ten lines.
pub const FIRST_QUOTES: usize = 3;

/// How the C library words the errors of system calls. Such a line has a reason, where its neighbours often only report the failure.
const SYSTEM_ERRORS: [&str; 10] = [
    "No such file",
    "No such device",
    "Permission denied",
    "not permitted",
    "already in use",
    "Cannot assign",
    "No space left",
    "Read-only file",
    "resource busy",
    "Input/output error",
];

/// A routine line or a warning gives way as soon as another one tells of an error. The server's log leaves one line to its agent.
pub fn first_quotes(problem: &Problem, most: usize) -> Vec<&Quote> {
    let best = problem.quotes.iter().map(|quote| quote.weight).max().unwrap_or(LineWeight::Routine);
    let mut telling: Vec<&Quote> = problem.quotes.iter().collect();
    telling.retain(|quote| quote.weight >= best.min(LineWeight::Closing));
    let has_reason = |quote: &Quote| SYSTEM_ERRORS.iter().any(|error| quote.line.words.contains(error));
    let of_agent =
        telling.iter().copied().find(|quote| quote.weight == LineWeight::Error && best == LineWeight::OfProgram);
    let mut numbered: Vec<(usize, &Quote)> = telling.into_iter().enumerate().collect();
    numbered.sort_by_key(|(_, quote)| Reverse((has_reason(quote), Some(*quote) == of_agent, quote.weight)));
    numbered.truncate(most);
    numbered.sort_by_key(|(position, _)| *position);
    numbered.into_iter().map(|(_, quote)| quote).collect()
}

pub fn put_quote(context: &PageContext<'_>, Quote { line, .. }: &Quote, indent: usize, page: &mut PageBuilder) {
    let at = moment(line.at, context.now, context.utc_offset_s);
    let source = Line::of(Tone::Dim, format!("{at} {}:", context.node_name(&line.node)));
    page.quotation(indent, source.then(format!(" {}", line.words)));
}

pub fn put_first_failure(context: &PageContext<'_>, first: &Problem, indent: usize, page: &mut PageBuilder) {
    let at = moment(first.began(), context.now, context.utc_offset_s);
    page.item(indent, Line::of(Tone::Dim, format!("{at} ")).and(Tone::Bad, first.title.as_str()));
    for quote in first_quotes(first, FIRST_QUOTES) {
        put_quote(context, quote, 2, page);
    }
}

/// `is_own`: whether a resource concerns the page.
pub fn first_failure(context: &PageContext<'_>, is_own: &dyn Fn(&ResourceId) -> bool, page: &mut PageBuilder) {
    let first = context.cluster.problems().iter().find(|problem| problem.rule == Rule::FirstFailure);
    if let Some(first) = first.filter(|first| first.subject.resource().is_none_or(is_own)) {
        put_first_failure(context, first, 0, page);
    }
    if let Some(why) = context.cluster.past.as_ref().and_then(|past| past.unread.as_ref()) {
        page.put(Line::of(Tone::Warn, why.as_str()));
    }
}

pub fn comparisons(
    cluster: &Cluster,
    asked: &ResourceId,
    is_own: &dyn Fn(&ResourceId) -> bool,
    page: &mut PageBuilder,
) {
    let mut told = std::collections::BTreeSet::new();
    for one in
        cluster.readiness().inspection.troubles.iter().filter(|one| one.troubled.resource.as_ref().is_none_or(is_own))
    {
        let lines: Vec<_> = one.evidence.iter().chain(&one.background).filter(|line| told.insert(*line)).collect();
        if lines.is_empty() {
            continue;
        }
        let peer = one.peer.as_ref().map(|peer| format!(", compared with {peer}")).unwrap_or_default();
        page.heading(&format!("on {}{peer}", one.troubled.node));
        for line in lines {
            page.item(2, Line::plain(line.as_str()));
        }
        if !one.files.is_empty() {
            page.item(
                2,
                Line::of(
                    Tone::Dim,
                    format!("the lines that differ: {}", cluster.render(&shell!["why", asked, "--diff"].into())),
                ),
            );
        }
    }
}
