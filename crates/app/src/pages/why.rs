//! The why page: the explanations of the open incidents; for a resource also why it runs where it does, and not on the other nodes.

use std::collections::BTreeSet;

use super::explanation::{put_all, rendered};
use crate::forecast::why::answer::{NodeAnswer, PlacementStatus, WhyAnswer};
use crate::forecast::why::cause::{Cause, Reason};
use crate::model::claim::ClaimWord;
use crate::model::claim::Verdict;
use crate::model::cluster::findings::explanation::{ExplanationEntry, ExplanationScope};
use crate::model::cluster::headline::headline;
use crate::model::cluster::headline::verdict_word;
use crate::model::cluster::open_incident::{PastFailure, PastIncident};
use crate::model::reports::errors::NodeError;
use crate::model::units::{count, joined};
use crate::model::{
    Cluster, FailoverObstacle, Failure, Item, NodeName, Remedy, ResourceIndex, Role, Rule, Takeover, shell,
};
use crate::session::Session;
use crate::text::clock::{moment, span};
use crate::text::{CommandLayout, Line, Page, PageBuilder, PageContext, Tone, labels, padded};
use crate::wire::Stamp;

/// With more nodes, the answer begins with its cause, and the nodes that matter come first.
const FEW_NODES: usize = 3;

/// The most links of a chain, and the most waits, that are listed.
const MOST_LINKS: usize = 8;
const MOST_WAITS: usize = 4;

/// The nodes that have the same answer.
struct NodeSection<'a> {
    nodes: Vec<&'a NodeName>,
    state: Line,
    details: Vec<IndentedLine>,
}

#[derive(PartialEq)]
struct IndentedLine {
    indent: usize,
    line: Line,
    /// A fix is shown only for the first node that has it.
    is_fix: bool,
}

impl IndentedLine {
    fn new(indent: usize, line: Line) -> Self {
        Self { indent, line, is_fix: false }
    }

    fn fix(indent: usize, line: Line) -> Self {
        Self { indent, line, is_fix: true }
    }
}

/// The why page.
pub fn page(session: &Session, context: &PageContext<'_>, width: usize, layout: CommandLayout) -> Page {
    let Some(explanation) = session.explanation() else {
        return incidents_page(&session.explanation_scope(), context, width, layout);
    };
    let mut page = PageBuilder::with_layout(width, layout);
    if let Some(node) = explanation.node.as_ref().filter(|_| !session.live().is_recorded()) {
        let state = if explanation.is_over() { "" } else { "; refreshing" };
        page.put(Line::of(Tone::Dim, format!("source: {node}, at {}{state}", context.time(explanation.since))));
    }
    match &explanation.answer {
        Some(why) => {
            let incidents = put_all(context, &session.explanation_scope(), &mut page);
            let entries: Vec<&ExplanationEntry> = incidents.iter().flat_map(|incident| &incident.entries).collect();
            let steps = incidents.iter().flat_map(|incident| rendered(context.cluster, &incident.steps()));
            let fixes = steps.map(|step| Line::fix(step.as_str()).text()).collect();
            answer(context.cluster, why, &entries, fixes, &mut page);
            failures(context, why, &entries, &mut page);
            logged_errors(context, why, &mut page);
        }
        None if explanation.is_over() => {
            page.put(Line::of(Tone::Warn, format!("no such resource: {}", explanation.resource)));
        }
        None => {}
    }
    if !explanation.settings.is_empty() {
        page.heading("crm_resource --why");
        for setting in &explanation.settings {
            page.item(2, Line::plain(setting.to_string()));
        }
    }
    let title = format!("why {}", explanation.resource);
    Page { title, lines: page.into_lines(), fixed: 0, keys: &[("r", "refresh")] }
}

fn incidents_page(scope: &ExplanationScope, context: &PageContext<'_>, width: usize, layout: CommandLayout) -> Page {
    let mut page = PageBuilder::with_layout(width, layout);
    let node = if let ExplanationScope::Node(node) = scope { Some(node) } else { None };
    if put_all(context, scope, &mut page).is_empty() {
        let place = node.map_or_default(|node| format!(" on {node}"));
        let state = format!("{}: {}", verdict_word(context.cluster), headline(context.cluster, context.now));
        if context.cluster.verdict() != Verdict::Unknown {
            page.put(Line::plain(format!("No finding needs an action{place}.")));
        }
        page.put(Line::plain(state));
        put_recent_fencings(context, node, &mut page);
    }
    let title = node.map_or_else(|| "why".to_owned(), |node| format!("why {node}"));
    Page { title, lines: page.into_lines(), fixed: 0, keys: &[] }
}

/// A fencing erases the failures of its node from the status, so only the history can explain it.
fn put_recent_fencings(context: &PageContext<'_>, asked: Option<&NodeName>, page: &mut PageBuilder) {
    let cluster = context.cluster;
    for row in cluster.state().nodes.iter().filter(|row| asked.is_none_or(|node| *node == row.name)) {
        let Some(event) = cluster.fencing_to_explain(&row.name, context.now) else { continue };
        let time = cluster.time_of_fencing(event).map_or_default(|at| format!(" at {}", context.time(at)));
        let reason = cluster.fence_reason(event).map_or_default(|reason| format!(": {reason}"));
        let history = cluster.render(&shell!["history"].into());
        page.item(0, Line::plain(format!("{} was fenced{time}{reason}; its timeline: {history}", row.name)));
    }
}

/// `fixes`: those that the page has already.
fn answer(
    cluster: &Cluster,
    why: &WhyAnswer,
    entries: &[&ExplanationEntry],
    mut fixes: BTreeSet<String>,
    page: &mut PageBuilder,
) {
    if let Some(node) = &why.fencing {
        page.put(Line::of(Tone::Bad, format!("waits for fencing of {node}")));
    }
    if let Some(missing) = &why.missing {
        page.put(Line::of(Tone::Warn, format!("no scores from the scheduler: {missing}")));
    }
    if let Some(Err(missing)) = cluster.cib().whole()
        && why.has_gaps()
    {
        page.put(Line::of(
            Tone::Warn,
            format!("cannot judge sets, tickets and utilization without the whole CIB: {missing}"),
        ));
    }
    chain_ends(cluster, why, entries, &fixes, page);
    for (node, _, takeover) in cluster.readiness().failovers.answers().filter(|(_, id, _)| **id == why.resource) {
        let claim = takeover.claim();
        let text = match takeover {
            Takeover::On(next) => next.statement(ClaimWord::CanTakeOver(&next.names())),
            _ => claim.statement(ClaimWord::Spare),
        };
        page.put(Line::plain(format!("if {node} is lost: ")).and(Tone::of_claim(&claim), text));
    }
    let sections = sections(cluster, why);
    let single = sections.iter().filter(|section| section.nodes.len() == 1).flat_map(|section| &section.nodes);
    let widest = single.map(|node| crate::text::builder::columns(node.as_str())).max().unwrap_or(0);
    for section in sections {
        page.blank();
        match section.nodes.as_slice() {
            [one] => page.hanging(Line::of(Tone::Accent, padded(one.as_str(), widest + 2)), section.state),
            many => page.put(Line::of(Tone::Accent, format!("{}: ", joined(many, ", "))).joined(section.state)),
        }
        for detail in section.details {
            if !detail.is_fix || fixes.insert(detail.line.text()) {
                page.item(detail.indent, detail.line);
            }
        }
    }
}

/// The operations behind the reasons, each once, with what the reasons lack: its time and its quotation.
fn failures(context: &PageContext<'_>, why: &WhyAnswer, entries: &[&ExplanationEntry], page: &mut PageBuilder) {
    let cluster = context.cluster;
    let Some(status) = &cluster.state().status else { return };
    let reasons = why.nodes.iter().flat_map(NodeAnswer::obstacles);
    let ends: Vec<_> =
        reasons.map(|reason| reason.behind.last().map_or(reason, |link| &link.reason).innermost()).collect();
    let own = status.resources.iter().filter(|item| *item.id() == why.resource);
    let mut ids: Vec<_> = own.flat_map(Item::primitives).map(|part| &part.id).chain([&why.resource]).collect();
    ids.extend(ends.iter().filter(|end| end.kind() == "failures").map(|end| &end.resource));

    let index = ResourceIndex::of(cluster);
    let all = status.failures.iter().chain(&status.failed_probes);
    let shown: Vec<_> = all.filter(|failure| ids.iter().any(|id| failure.is_of(id))).take(MOST_LINKS).collect();
    if !shown.is_empty() {
        page.heading("failed operations");
    }
    for failure in shown {
        // The page has begun with these.
        let first = cluster.open_incident(context.now).map_or_default(PastIncident::first_failures);
        let is_same = |past: &PastFailure| past.failure.key() == failure.key() && past.failure.task == failure.task;
        let is_first = first.iter().any(is_same);
        let is_described = is_first || ends.iter().any(|end| end.failure().map(Failure::key) == Some(failure.key()));
        let result =
            if is_described { String::new() } else { format!(": {}", cluster.with_exit_reason(failure).description()) };
        let at = cluster.time_of_failure(failure).map(|at| moment(at, context.now, context.utc_offset_s));
        let at = at.map_or_else(String::new, |at| format!(", at {at}"));
        page.item(2, Line::plain(format!("{} on {}{at}{result}", failure.resource, failure.node)));
        let quotes = || entries.iter().flat_map(|entry| entry.all_quotes());
        for line in cluster
            .quotation_of(failure)
            .iter()
            .filter(|line| quotes().all(|own| *own.line.description != line.quote()))
        {
            page.item(4, Line::plain(line.quote()));
        }
        if let Some(umbrella) = cluster.umbrella_of(failure) {
            page.item(4, Line::plain(umbrella.description()));
        }
        let cause = entries.first().and_then(|entry| cluster.findings().get(entry.finding?));
        let is_cause = cause.is_some_and(|cause| {
            cause.rule.is_failure() && cause.subject.resource().is_some_and(|id| failure.is_of(id))
        });
        if let Some(outlook) = cluster.outlook(&index, failure, context.now).filter(|_| !is_cause) {
            page.item(4, Line::plain(outlook.text));
            page.fix(4, &Vec::from_iter(outlook.fix.map(|fix| cluster.render(&fix).into())));
        }
    }
}

fn logged_errors(context: &PageContext<'_>, why: &WhyAnswer, page: &mut PageBuilder) {
    let mut errors = errors_about(context.cluster, why, context.now);
    errors.retain(|error| !context.cluster.is_told_by_operation(error));
    if !errors.is_empty() {
        page.heading("in the logs");
    }
    super::failures::put_errors(context, &errors, page);
}

/// What the nodes have logged about the resource, its parts, and those that it waits for.
pub fn errors_about<'a>(cluster: &'a Cluster, why: &WhyAnswer, now: Stamp) -> Vec<NodeError<'a>> {
    let items = cluster.state().status.iter().flat_map(|status| &status.resources);
    let parts = items.filter(|item| *item.id() == why.resource).flat_map(Item::primitives).map(|part| &part.id);
    let ids: Vec<_> =
        parts.chain(why.causes.iter().map(|cause| &cause.reason.resource)).chain([&why.resource]).collect();
    let errors = cluster.logged_errors(now).into_iter();
    errors.filter(|error| ids.iter().any(|id| error.logged.mentions(id.without_instance()))).take(MOST_WAITS).collect()
}

/// What the scheduler adds to the explanation. A short answer without a chain shows that at a glance anyway.
fn chain_ends(
    cluster: &Cluster,
    why: &WhyAnswer,
    entries: &[&ExplanationEntry],
    fixes: &BTreeSet<String>,
    page: &mut PageBuilder,
) {
    let has_chain = why.nodes.iter().flat_map(NodeAnswer::obstacles).any(|reason| !reason.behind.is_empty());
    let mut findings = entries.iter().filter_map(|entry| cluster.findings().get(entry.finding?));
    if findings.any(|finding| finding.rule == Rule::KeptOff) || !(has_chain || why.nodes.len() > FEW_NODES) {
        return;
    }
    let label = if entries.is_empty() { "cause" } else { "scheduler" };
    for cause in &why.causes {
        let fix = fix_line(cluster, &cause.reason, &cause.node);
        if fix.as_ref().is_some_and(|fix| fixes.contains(&fix.text())) {
            continue;
        }
        page.item(0, Line::of(Tone::Bad, format!("{label}: {}", cause.description())));
        if let Some(line) = fix {
            page.item(2, line);
        }
    }
}

fn sections<'a>(cluster: &Cluster, why: &'a WhyAnswer) -> Vec<NodeSection<'a>> {
    let mut places: Vec<&NodeAnswer> = why.nodes.iter().collect();
    let has_many = places.len() > FEW_NODES;
    if has_many {
        places.sort_by_cached_key(|place| {
            (
                place.is_foreign(),
                not_selected(place).is_some(),
                !matches!(place.standing, PlacementStatus::Runs(_) | PlacementStatus::Starts),
            )
        });
    }
    let mut sections: Vec<NodeSection<'a>> = Vec::new();
    for place in places {
        let lack = lack_of(cluster, place);
        let (tone, text) = match &lack {
            Some(lack) => (Tone::Bad, format!("would not start here: {}", lack.description)),
            None => failed_here(cluster, place).map_or_else(|| standing(place, why), |state| (Tone::Bad, state)),
        };
        // The score of a follower is -INFINITY until the other resource is promoted there.
        let score =
            place.score.filter(|_| !matches!(place.standing, PlacementStatus::Follows(_)) && !place.is_foreign());
        let state =
            Line::of(tone, text).and(Tone::Dim, score.map_or_else(String::new, |score| format!(" (score {score})")));
        // The fix would be another command for each of many nodes that are left out on purpose.
        let mut details = match not_selected(place).filter(|_| has_many && place.standing == PlacementStatus::Away) {
            Some(reason) => with_details(reason, constraint_line(reason)),
            None => details(cluster, place),
        };
        details.splice(
            ..0,
            lack.and_then(|lack| lack.fix).map(|fix| IndentedLine::fix(2, Line::fix(cluster.render(&fix)))),
        );
        let may_join = has_many || place.obstacles().any(|reason| !reason.behind.is_empty());
        match sections.iter_mut().find(|known| may_join && known.state == state && known.details == details) {
            Some(known) => known.nodes.push(&place.node),
            None => sections.push(NodeSection { nodes: vec![&place.node], state, details }),
        }
    }
    sections
}

/// What a node lacks on which the scheduler would start the service.
pub fn lack_of(cluster: &Cluster, place: &NodeAnswer) -> Option<FailoverObstacle> {
    let is_allowed =
        matches!(place.standing, PlacementStatus::Starts | PlacementStatus::Could | PlacementStatus::Follows(_));
    let mut services = cluster.state().status.as_ref().filter(|_| is_allowed)?.resources.iter();
    let service =
        services.find(|item| *item.id() == place.about || item.primitives().any(|part| part.id == place.about))?;
    cluster.lack_on(&place.node, service.id())
}

/// The scheduler counts a failed resource as started until it has stopped it.
fn failed_here(cluster: &Cluster, place: &NodeAnswer) -> Option<String> {
    let is_placed = matches!(place.standing, PlacementStatus::Runs(_)) && place.reasons.is_empty();
    let items = cluster.state().status.as_ref().filter(|_| is_placed)?.resources.iter();
    let mut parts =
        items.flat_map(|item| item.primitives().filter(|part| part.id == place.about || *item.id() == place.about));
    let failed = parts.find(|part| {
        part.failed == Some(true) && part.failure_ignored != Some(true) && part.on.contains(&place.node)
    })?;
    let wait = cluster.awaited_operation(&failed.id).map_or_else(String::new, |wait| format!("; {wait}"));
    Some(if failed.id == place.about { format!("FAILED{wait}") } else { format!("{} FAILED{wait}", failed.id) })
}

fn not_selected(place: &NodeAnswer) -> Option<&Reason> {
    place.reasons.iter().find(|reason| matches!(reason.cause, Cause::Exclusive { .. } | Cause::NotEnabled))
}

fn details(cluster: &Cluster, place: &NodeAnswer) -> Vec<IndentedLine> {
    let mut lines = Vec::new();
    let mut described = BTreeSet::new();
    let reasons = place.reasons.iter().chain(place.waits.iter().take(MOST_WAITS));
    for reason in reasons.filter(|reason| described.insert((reason.description(), reason.constraint()))) {
        lines.extend(reason_lines(cluster, reason, place));
    }
    if place.waits.len() > MOST_WAITS {
        let line = Line::of(Tone::Dim, format!("and for {} more", place.waits.len() - MOST_WAITS));
        lines.push(IndentedLine::new(2, line));
    }
    if !place.unpromoted.is_empty() {
        lines.push(IndentedLine::new(2, Line::of(Tone::Warn, "not promoted:")));
    }
    lines.extend(place.unpromoted.iter().flat_map(|reason| reason_lines(cluster, reason, place)));
    lines
}

fn standing(place: &NodeAnswer, why: &WhyAnswer) -> (Tone, String) {
    match &place.standing {
        PlacementStatus::Runs(role) if why.fencing.as_ref() == Some(&place.node) => {
            (Tone::Bad, format!("{role}, node must be fenced first"))
        }
        PlacementStatus::Runs(role) if place.reasons.is_empty() => (labels::role_tone(role), role.to_string()),
        PlacementStatus::Runs(role) if place.reasons.iter().any(|reason| reason.cause.is_block()) => {
            (Tone::Bad, format!("{role}, blocked"))
        }
        PlacementStatus::Runs(Role::Migrating) => (Tone::Accent, "Migrating away".to_owned()),
        PlacementStatus::Runs(role) => (Tone::Warn, format!("{role}, but would not stay here")),
        PlacementStatus::Starts if place.waits.iter().any(|wait| matches!(wait.cause, Cause::AwaitsUnfencing(_))) => {
            (Tone::Warn, "cannot start here before unfencing".to_owned())
        }
        PlacementStatus::Starts if why.fencing.is_some() => (Tone::Warn, "would start here after fencing".to_owned()),
        PlacementStatus::Starts if !place.waits.is_empty() => (Tone::Warn, "would start here, but waits".to_owned()),
        PlacementStatus::Starts => (Tone::Good, "would start here".to_owned()),
        PlacementStatus::Could => (Tone::Plain, "could run here".to_owned()),
        PlacementStatus::Follows(with) => (Tone::Plain, format!("is allowed here: follows {with} (Promoted)")),
        PlacementStatus::Away => (Tone::Warn, "cannot run here".to_owned()),
        PlacementStatus::Unknown => (Tone::Dim, "unknown".to_owned()),
    }
}

/// A reason, its constraint, its chain and its fix.
fn reason_lines(cluster: &Cluster, reason: &Reason, place: &NodeAnswer) -> Vec<IndentedLine> {
    let mut below = Vec::from_iter(constraint_line(reason));
    let mut earlier = place.obstacles().take_while(|other| !core::ptr::eq(*other, reason));
    let is_repeated = !reason.behind.is_empty() && earlier.any(|other| other.behind.last() == reason.behind.last());
    // The other resource is no problem if the node can take over, or if there is an earlier reason.
    let is_harmless = matches!(&reason.cause, Cause::With { on, .. } if !on.is_empty())
        && (matches!(place.standing, PlacementStatus::Follows(_)) || place.reasons.first() != Some(reason));
    if is_harmless || is_repeated {
        return with_details(reason, below);
    }
    below.extend(chain_lines(reason));
    let mut lines = with_details(reason, below);
    if let Some(line) = fix_line(cluster, reason, &place.node) {
        lines.push(IndentedLine::fix(4, line));
    }
    lines
}

fn with_details(reason: &Reason, below: impl IntoIterator<Item = Line>) -> Vec<IndentedLine> {
    let first = IndentedLine::new(2, Line::plain(reason.description()));
    core::iter::once(first).chain(below.into_iter().map(|line| IndentedLine::new(4, line))).collect()
}

fn chain_lines(reason: &Reason) -> Vec<Line> {
    let Some((end, between)) = reason.behind.split_last() else { return Vec::new() };
    let mut lines: Vec<_> = between.iter().take(MOST_LINKS).map(|link| Line::plain(link.description())).collect();
    if between.len() > MOST_LINKS {
        lines
            .push(Line::of(Tone::Dim, format!("and so on, through {}", count(between.len() - MOST_LINKS, "resource"))));
    }
    lines.push(Line::of(Tone::Warn, end.description()));
    lines.extend(constraint_line(&end.reason));
    lines
}

fn constraint_line(reason: &Reason) -> Option<Line> {
    let origin = reason.origin().map_or_else(String::new, |left| format!(", {}", labels::left_over(left)));
    let age = reason.age().map_or_else(String::new, |age| format!(", at least {} old", span(age)));
    Some(Line::of(Tone::Dim, format!("constraint {}{origin}{age}", reason.constraint()?)))
}

fn fix_line(cluster: &Cluster, reason: &Reason, node: &NodeName) -> Option<Line> {
    let fix = reason.fix_in_hatui(node, cluster)?;
    let is_quoted = reason.failure().is_some_and(|failure| !cluster.quotation_of(failure).is_empty());
    Some(Line::fix(cluster.render(&fix.without_search(|search| is_quoted && matches!(search, Remedy::Logs(_))))))
}
