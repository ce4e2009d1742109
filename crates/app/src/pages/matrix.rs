//! What if nodes are lost or resources fail: the matrix, one case in detail, and which nodes are safe to reboot.

mod grid;
mod readiness;

use std::collections::BTreeSet;

use super::action::moves;
use crate::action::Downtime;
use crate::forecast::whatif::timing::{ExpectedPhase, FailoverTime};
use crate::forecast::whatif::{
    Answer, AnswerClaims, AnswerReason, Matrix, Question, ResourceOutcome, ServiceOutcome, interrupted,
};
use crate::model::claim::Verdict;
use crate::model::claim::{Claim, ClaimKind, ClaimWord, REBOOT_TITLE};
use crate::model::units::count;
use crate::model::{NodeName, units};
use crate::session::{Query, QueryKind, Session};
use crate::text::clock::span;
use crate::text::{CommandLayout, Line, Page, PageBuilder, PageContext, Shortener, Tone};

/// From this many unused rows on, they show the selected case.
const MIN_SPARE_ROWS: usize = 6;

/// The tone and the sign of an outlook.
fn sign(outlook: Verdict) -> (Tone, &'static str) {
    match outlook {
        Verdict::Healthy => (Tone::Good, "●"),
        Verdict::Degraded => (Tone::Warn, "▲"),
        Verdict::Unknown => (Tone::Dim, "?"),
        Verdict::Critical => (Tone::Bad, "✗"),
    }
}

/// Where the matrix is shown. The default is for a shell.
#[derive(Debug, Clone, Copy, Default)]
pub struct MatrixPlace {
    pub(crate) chosen: Option<usize>,
    /// The rows of the page.
    pub(crate) height: usize,
    /// As a tab, it also has the readiness, and the answer of the chosen row.
    pub(crate) is_tab: bool,
}

/// The matrix: a row for each case, a column for each service. If the columns do not fit, each row has a summary.
pub fn page(session: &Session, context: &PageContext<'_>, place: MatrixPlace, width: usize) -> Page {
    let MatrixPlace { chosen, height, is_tab } = place;
    let title = "what if: nodes lost, resources failed";
    let Some(query) = session.queries().of(QueryKind::Matrix) else {
        return Page::placeholder(title, "no simulation yet", width);
    };
    let mut page = PageBuilder::new(width);
    let title = title.to_owned();
    if is_tab {
        readiness::put(session, context.cluster, &mut page);
    }
    state(session, context, query, &mut page);
    let rows = query.matrix.rows();
    if rows.is_empty() {
        page.put(Line::of(Tone::Dim, "no cluster status yet"));
        return Page { title, lines: page.into_lines(), fixed: 0, keys: &[] };
    }
    let grid = grid::Grid::fitting(&query.matrix, Shortener::of(context.cluster), width);
    page.verbatim(grid.head());
    let head = page.into_lines();
    let fixed = head.len();
    let mut page = PageBuilder::new(width);
    for (at, row) in rows.iter().enumerate() {
        let running = query.matrix.asking() == Some(&row.question);
        page.verbatim(grid.line(row, Some(at) == chosen, running, session.situation()));
    }
    let spare = height.saturating_sub(fixed + rows.len());
    if let Some(answer) = chosen
        .and_then(|row| rows.get(row))
        .and_then(|row| row.answer.as_ref())
        .filter(|_| is_tab && spare >= MIN_SPARE_ROWS)
    {
        page.blank();
        put_answer(session, answer, &mut page);
    }
    let mut body = page.into_lines();
    if body.len() > rows.len() + spare {
        body.truncate(rows.len() + spare - 1);
        body.push(Line::of(Tone::Dim, "Enter shows the rest"));
    }
    let lines = [head, body].concat();
    let keys: &[(&str, &str)] = if query.matrix.is_over() {
        &[("Enter", "details"), ("r", "refresh")]
    } else {
        &[("Enter", "details"), ("x", "stop")]
    };
    Page { title, lines, fixed, keys }
}

/// The progress or the totals, and warnings that make the results doubtful.
fn state(session: &Session, context: &PageContext<'_>, query: &Query, page: &mut PageBuilder) {
    let matrix = &query.matrix;
    let (done, total) = matrix.progress();
    let node = query.node.as_ref().map_or("unknown", NodeName::as_str);
    if matrix.is_cancelled() {
        let text = format!("▲ stopped: {done} of {total} cases simulated");
        page.put(Line::of(Tone::Warn, text));
    } else if matrix.is_over() {
        let mut line = totals(session, matrix);
        if let Some(limit) = session.live().fencing_limit_of_all() {
            line = line.and(Tone::Dim, format!("; {}", limit.text));
        }
        let cib = matrix.revision().map_or_else(String::new, |version| format!(", CIB {version}"));
        let when = format!(" · source: {node} at {}{cib}", context.time(query.since));
        page.put(line.and(Tone::Dim, when));
    } else {
        let running = matrix.asking().map_or_else(|| "current state".to_owned(), Question::title);
        let text = format!("{done} of {total} simulated; now: {running} …");
        let since = span(session.now().since(query.since));
        page.put(Line::of(Tone::Accent, text).and(Tone::Dim, format!(" {since}")));
    }
    let newest = session.live().state().partitions.first().and_then(|partition| partition.cib);
    let reconfigured = match (newest, matrix.revision()) {
        (Some(now), Some(then)) => now.epochs() > then.epochs(),
        _ => false,
    };
    if matrix.has_moved() || reconfigured {
        page.put(Line::of(Tone::Warn, "▲ configuration changed since then (r: refresh)"));
    }
    if let [first, rest @ ..] = matrix.busy() {
        let more = if rest.is_empty() { String::new() } else { format!(", {} more", rest.len()) };
        page.put(Line::of(Tone::Warn, format!("▲ cluster not idle, already pending: {first}{more}")));
    }
}

/// The answers that have the same result, with one claim for all.
struct SameAnswers<'a> {
    outlook: Verdict,
    claim: Claim,
    questions: Vec<&'a Question>,
}

/// The answers by their results, the worst first.
fn by_result<'a>(session: &Session, matrix: &'a Matrix, kind: ClaimKind) -> Vec<SameAnswers<'a>> {
    let answers = matrix.answers();
    let mut all: Vec<_> =
        answers.map(|answer| (answer, matrix.claims(&answer.question).whole(session.situation()))).collect();
    all.sort_by_key(|(answer, claim)| (core::cmp::Reverse(answer.outlook), claim.holds()));
    let groups = all.chunk_by(|one, other| (one.0.outlook, one.1.holds()) == (other.0.outlook, other.1.holds()));
    let joined = groups.map(|same| SameAnswers {
        outlook: same[0].0.outlook,
        claim: Claim::of_all(kind, same.iter().map(|(_, claim)| claim.clone())),
        questions: same.iter().map(|(answer, _)| &answer.question).collect(),
    });
    joined.collect()
}

/// The result in a word or two. `against`: the word if something speaks against it.
fn result_label(outlook: Verdict, claim: &Claim, word: ClaimWord<'_>, against: &str) -> String {
    claim.label(word).unwrap_or_else(|| if outlook == Verdict::Healthy { "unchecked" } else { against }.to_owned())
}

fn totals(session: &Session, matrix: &Matrix) -> Line {
    let total = matrix.rows().len();
    let are_reboots = matrix.rows().iter().any(|row| matches!(row.question, Question::Reboot(_)));
    let mut line = Line::of(Tone::Title, format!("{}:", count(total, if are_reboots { "node" } else { "case" })));
    let kind = if are_reboots { ClaimKind::Reboot } else { ClaimKind::Recovery };
    for (index, SameAnswers { outlook, claim, questions }) in by_result(session, matrix, kind).into_iter().enumerate() {
        let are_several = are_reboots && claim.holds() && questions.len() > 1;
        if are_several && questions.len() == total {
            let nodes = if total == 2 { "Both nodes".to_owned() } else { format!("All {total} nodes") };
            return Line::of(Tone::Good, claim.statement(ClaimWord::CanBeRebooted(&nodes)));
        }
        let (word, against) =
            if are_reboots { (ClaimWord::Yes, outlook.safe()) } else { (ClaimWord::Recover, outlook.outlook()) };
        let text = format!("{} {}", questions.len(), result_label(outlook, &claim, word, against));
        line = line.then(if index == 0 { " " } else { ", " }).and(Tone::of_claim(&claim), text);
        if are_several {
            line = line.then(", one at a time");
        }
    }
    line
}

/// One case of the matrix in detail.
pub fn answer(session: &Session, row: usize, width: usize, layout: CommandLayout) -> Page {
    let row = session.queries().of(QueryKind::Matrix).and_then(|query| query.matrix.rows().get(row));
    let Some(row) = row else { return Page::placeholder("what if", "this case no longer exists", width) };
    let title = format!("what if {}", row.question.title());
    let Some(answer) = &row.answer else { return Page::placeholder(&title, "no result yet", width) };
    let mut page = PageBuilder::with_layout(width, layout);
    put_answer(session, answer, &mut page);
    Page { title, lines: page.into_lines(), fixed: 0, keys: &[] }
}

fn node_names(nodes: &BTreeSet<NodeName>) -> String {
    if nodes.is_empty() { "nowhere".to_owned() } else { units::joined(nodes, ", ") }
}

fn service_cell(service: &ServiceOutcome, answer: &Answer, claims: &AnswerClaims) -> (Tone, String) {
    let stay = claims.stay_of(&service.id);
    // The reasons above name the volumes and the nodes.
    let pause = stay.write_pause().map(|pause| if pause.is_certain { "writes pause" } else { "writes may pause" });
    match &service.fate {
        ResourceOutcome::Unchanged if stay.holds() || service.now.is_empty() => (Tone::Dim, "unchanged".to_owned()),
        ResourceOutcome::Unchanged if let Some(pause) = pause => (Tone::of_claim(&stay), format!("stays; {pause}")),
        ResourceOutcome::Fewer(on, _) if let Some(pause) = pause => {
            (Tone::of_claim(&stay), format!("stays on {}, redundancy reduced; {pause}", node_names(on)))
        }
        ResourceOutcome::Fewer(on, _) if stay.holds() => (
            Tone::Plain,
            stay.statement_with(ClaimWord::KeepsRunning, &format!(" on {}, redundancy reduced", node_names(on))),
        ),
        ResourceOutcome::Unchanged | ResourceOutcome::Fewer(..) => {
            (Tone::of_claim(&stay), stay.statement(ClaimWord::KeepsRunning))
        }
        ResourceOutcome::Recovered(on) | ResourceOutcome::Promoted(on) => {
            let (nodes, claim) = (node_names(on), claims.recovery_of(&service.id));
            let is_promoted = matches!(service.fate, ResourceOutcome::Promoted(_));
            let word = if is_promoted { ClaimWord::PromotedOn(&nodes) } else { ClaimWord::RecoversOn(&nodes) };
            // The reasons above have the objection.
            let text = if claim.holds() {
                claims.recovery_statement(&service.id, word)
            } else {
                format!("planned on {nodes}")
            };
            (Tone::of_claim(&claim), text)
        }
        // Only a resource that serves no client can stop in a good case, such as a fence device.
        ResourceOutcome::Down if answer.outlook == Verdict::Healthy => (Tone::Dim, "stops".to_owned()),
        ResourceOutcome::Down => (Tone::Bad, "stays down".to_owned()),
        ResourceOutcome::Unknown => (Tone::Dim, "unknown".to_owned()),
    }
}

fn put_answer(session: &Session, answer: &Answer, page: &mut PageBuilder) {
    let claims = session.queries().claims(QueryKind::Matrix, &answer.question);
    let claim = claims.whole(session.situation());
    let headline = answer.headline(&claim);
    page.put(Line::of_claim(&claim, &format!("if {}: ", answer.question.title())).then(&headline));
    // The first line is repeated only for its fix.
    for reason in answer.reasons.iter().filter(|reason| reason.description != headline || reason.helps.is_some()) {
        put_reason(reason, 2, page);
    }
    let time = FailoverTime::of(answer, &claims, None, session.situation());
    if !answer.services.is_empty() && answer.revision.is_some() {
        page.heading("Services:");
        let row = |service: &ServiceOutcome| {
            let then = service_cell(service, answer, &claims);
            vec![(Tone::Plain, service.id.to_string()), (Tone::Dim, node_names(&service.now)), then]
        };
        page.table(2, answer.services.iter().map(row).collect());
    }
    if !answer.fences.is_empty() || !answer.changes.is_empty() {
        page.heading("The cluster would:");
    }
    moves(page, &answer.fences, &answer.changes);
    let budget = answer.budget.filter(|budget| !budget.is_zero());
    if time.is_some() || budget.is_some() {
        page.heading("Time:");
    }
    if let Some(time) = &time {
        page.item(2, Line::plain(time.summary()));
        let row = |phase: &ExpectedPhase| {
            vec![
                (Tone::Plain, phase.kind.to_string()),
                (Tone::Accent, phase.length_text()),
                (Tone::Dim, phase.basis.clone()),
            ]
        };
        page.table(4, time.phases.iter().map(row).collect());
        if let Some(lever) = time.lever() {
            page.item(2, Line::plain(format!("longest known phase: {lever}")));
        }
    }
    if let Some(budget) = budget {
        page.item(2, Line::plain(format!("operation and fencing timeouts on this path: {}", span(budget))));
    }
    if page.layout() == CommandLayout::Folded {
        page.conditions("Conditions:", &claim);
    }
}

/// A reason with its sign, and its fix below.
pub(crate) fn put_reason(reason: &AnswerReason, indent: usize, page: &mut PageBuilder) {
    let (tone, sign) = if reason.level == Verdict::Healthy { (Tone::Dim, "·") } else { sign(reason.level) };
    let space = " ".repeat(indent);
    page.hanging(Line::plain(space.as_str()).and(tone, format!("{sign} ")), Line::plain(reason.description.as_str()));
    if let Some(fix) = reason.helps.as_deref().filter(|fix| !fix.is_empty()) {
        page.hanging(Line::plain(format!("{space}  ")), Line::fix(fix));
    }
}

/// Whether a node is safe to reboot, with the expected downtime, from the last move: `yes; web down about 7 s`.
pub(crate) fn reboot_verdict(session: &Session, answer: &Answer, claim: &Claim) -> String {
    let mut text = if answer.outlook == Verdict::Healthy {
        claim.statement(ClaimWord::Yes)
    } else {
        answer.outlook.safe().to_owned()
    };
    if answer.outlook <= Verdict::Degraded {
        for (id, parts) in interrupted(answer, session.situation()) {
            let downtime = session.last_downtime(&parts);
            let duration = downtime.map_or_else(|| "during the move".to_owned(), Downtime::about);
            text = format!("{text}; {id} down {duration}");
        }
    }
    text
}

/// Which nodes are safe to reboot, and why.
pub fn reboots(session: &Session, context: &PageContext<'_>, width: usize, layout: CommandLayout) -> Page {
    let title = &format!("{REBOOT_TITLE}?");
    let Some(query) = session.queries().of(QueryKind::Reboots) else {
        return Page::placeholder(title, "no simulation yet", width);
    };
    let mut page = PageBuilder::with_layout(width, layout);
    state(session, context, query, &mut page);
    for row in query.matrix.rows() {
        let Question::Reboot(node) = &row.question else { continue };
        page.blank();
        let Some(answer) = &row.answer else {
            page.put(Line::of(Tone::Dim, format!("· {node}: no result yet")));
            continue;
        };
        let claim = query.matrix.claims(&row.question).whole(session.situation());
        page.put(Line::of_claim(&claim, &format!("{node}: {}", reboot_verdict(session, answer, &claim))));
        for reason in &answer.reasons {
            put_reason(reason, 4, &mut page);
        }
        if claim.holds() {
            let next = format!("node standby {node}, reboot it, node online {node}");
            page.hanging(Line::plain("      "), Line::of(Tone::Dim, "next: ").and(Tone::Accent, next));
        }
    }
    for row in query.matrix.rows().iter().filter(|row| row.answer.is_some() && layout == CommandLayout::Folded) {
        let claim = query.matrix.claims(&row.question).whole(session.situation());
        page.conditions(&format!("If {}:", row.question.title()), &claim);
    }
    if query.matrix.rows().is_empty() {
        page.put(Line::of(Tone::Dim, "no cluster status yet"));
    }
    let keys: &[(&str, &str)] =
        if query.matrix.is_over() { &[("r", "refresh"), ("R", "rolling maintenance")] } else { &[("x", "stop")] };
    Page { title: title.to_owned(), lines: page.into_lines(), fixed: 0, keys }
}
