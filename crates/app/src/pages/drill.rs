//! The texts of a drill: its preview, and the result of each fault. The screen, the terminal and the reports share them.

use core::time::Duration;
use std::collections::BTreeSet;

use super::action::exact_span;
use crate::action::phase_lengths;
use crate::model::claim::ClaimWord;
use crate::model::tools::copies::{CopyLoss, CopyRole, DataCopy};
use crate::model::units::{capitalized, count, format_seconds, joined, span};
use crate::sequence::drill::client::{ClientTarget, ServiceClient};
use crate::sequence::drill::engine::{DrillOutcome, HEALTH_TIMEOUT};
use crate::sequence::drill::guards::promoted_on;
use crate::sequence::drill::measured::TimeSpan;
use crate::sequence::drill::plan::FaultPlan;
use crate::sequence::drill::records::record_file;
use crate::sequence::drill::script::Drill;
use crate::sequence::drill::{ClientFigure, DrillFault, FaultResult};
use crate::sequence::logins;
use crate::session::Session;
use crate::situation::gaps;
use crate::text::{Line, PageBuilder, Tone};
use crate::wire::Stamp;

/// A shorter time without a write is normal.
const SHORT: Duration = Duration::from_secs(2);

/// More pauses are only counted.
const MOST_PAUSES: usize = 3;

/// `11 to 13 s`, `2 to 4 min`.
pub fn span_text(times: &TimeSpan) -> String {
    let (least, most) = (times.start().as_secs(), times.end().as_secs() + 1);
    if least < 120 { format!("{least} to {most} s") } else { format!("{} to {} min", least / 60, most.div_ceil(60)) }
}

/// `web recovers on ha-node-2, down 11 to 13 s`.
pub fn forecast_text(plan: &FaultPlan) -> String {
    let down = plan.downtime.as_ref().map_or_default(|times| format!(", down {} in earlier drills", span_text(times)));
    let twice = if plan.may_return_twice { ", perhaps twice" } else { "" };
    let back = plan.returns_to.as_ref().map(|node| format!("; then it is interrupted for its return to {node}{twice}"));
    let start = if plan.interrupts { "; also interrupts" } else { "; but it interrupts" };
    let others = (!plan.others.is_empty()).then(|| format!("{start} {}", joined(&plan.others, ", ")));
    format!("{}{down}{}{}", plan.forecast, back.unwrap_or_default(), others.unwrap_or_default())
}

/// Where the client has paused, that is the downtime.
pub fn outcome_text(result: &FaultResult) -> String {
    let down = result.unexplained_downtime().map(|down| format!(", down {}", down.with_bounds()));
    format!("{}{}", result.outcome, down.unwrap_or_default())
}

/// `24.2 s + 11.3 s`; of many pauses, their number and their sum.
pub fn pauses_text(result: &FaultResult) -> String {
    let lengths = || result.pauses.iter().map(|pause| pause.length(result.ended));
    match result.pauses.len() {
        ..=MOST_PAUSES => joined(lengths().map(exact_span), " + "),
        many => {
            let (sum, longest) = (exact_span(lengths().sum()), exact_span(lengths().max().unwrap_or_default()));
            format!("{sum} in {many} pauses of up to {longest}")
        }
    }
}

/// What the client and the writer have seen; `None`: neither has a figure.
pub fn client_text(result: &FaultResult) -> Option<String> {
    let of_requests = match result.client {
        ClientFigure::Unknown => None,
        ClientFigure::Uninterrupted => Some("no failed or late request".to_owned()),
        ClientFigure::Paused(pause) => {
            let start = if pause.until.is_some() { "paused" } else { "no answer for" };
            let failed = result.pauses.iter().map(|own| own.failed_requests).sum();
            Some(format!("{start} {}, {} failed", pauses_text(result), count(failed, "request")))
        }
    };
    let of_writes = result.write_pause.map(|pause| match pause {
        pause if pause < SHORT => "no write lost".to_owned(),
        pause => format!("no write lost, writes waited {}", exact_span(pause)),
    });
    let parts: Vec<String> = of_requests.into_iter().chain(of_writes).collect();
    (!parts.is_empty()).then(|| parts.join("; "))
}

pub fn phases_text(result: &FaultResult) -> Option<String> {
    let events: Vec<_> = result.phases.iter().map(|(phase, after)| (*phase, result.began + *after)).collect();
    let (end, total) = first_interruption(result)?;
    let texts: Vec<String> =
        phase_lengths(&events, result.phase_hints, end, total).iter().map(super::phases::text).collect();
    (!texts.is_empty()).then(|| texts.join(", "))
}

/// The end and the length of the first interruption: by the client, or else by the cluster's reports.
pub fn first_interruption(result: &FaultResult) -> Option<(Stamp, Duration)> {
    let recovery = result.began + result.phases.last()?.1;
    let before = result.pauses.iter().filter(|pause| pause.from <= recovery);
    match before.max_by_key(|pause| pause.length(result.ended)) {
        Some(pause) => Some((pause.until?, pause.length(result.ended))),
        None => Some((recovery, result.down?.as_shown()?)),
    }
}

/// What a fault has done, in one line.
pub fn result_summary(result: &FaultResult) -> String {
    let surprise = result.surprise.as_ref().map(|why| format!("; UNEXPECTED: {why}"));
    let client = client_text(result).map(|text| format!("; client: {text}"));
    format!("{}{}{}", outcome_text(result), client.unwrap_or_default(), surprise.unwrap_or_default())
}

/// What the client asks, and whether that works.
pub fn client_description(session: &Session, client: &ServiceClient, now: Stamp) -> Line {
    let Some(target) = &client.target else {
        return Line::of(Tone::Warn, "none, so no pause is measured; name one with --client, or a command after --");
    };
    if session.is_simulated() {
        return Line::plain(format!("simulated, in place of {target}"));
    }
    let verb = if matches!(target, ClientTarget::Command(_)) { "runs" } else { "asks" };
    let mut line = Line::plain(format!("{verb} {target} from this host, 4 times a second"));
    if client.may_be_blocked {
        line = line.and(Tone::Warn, format!("; {BLOCKED_HOST}"));
    }
    match client.requests.last_result(now) {
        Some(Err(why)) => line.and(Tone::Warn, format!("; that fails, and so gives no figure: {why}")),
        Some(Ok(())) | None => line,
    }
}

pub fn writes_description(client: &ServiceClient) -> String {
    match (&client.writing, &client.target) {
        (Some(writing), _) => {
            format!("numbered records to {}", record_file(&writing.mount))
        }
        (None, Some(ClientTarget::Command(_))) => "only what your command writes".to_owned(),
        (None, _) => "nothing".to_owned(),
    }
}

/// How long all faults take: as measured before, or else the longest time that hatui waits for.
fn length_text(plans: &[FaultPlan]) -> String {
    let sum = |all: TimeSpan, one: TimeSpan| *all.start() + *one.start()..=*all.end() + *one.end();
    let measured: Option<Vec<TimeSpan>> = plans.iter().map(|plan| plan.length.clone()).collect();
    if let Some(all) = measured.and_then(|all| all.into_iter().reduce(sum)) {
        return format!("about {}, by the times of earlier drills", span_text(&all));
    }
    let has_boot = plans.iter().any(|plan| !plan.victims.is_empty());
    let slowest = if has_boot { "the nodes boot" } else { "the cluster recovers" };
    let limit = format_seconds(HEALTH_TIMEOUT.as_secs() * plans.len() as u64);
    format!("not measured yet; depends on how fast {slowest}; at most {limit}")
}

pub(super) const BLOCKED_HOST: &str =
    "a server may block a host that connects without a login; hatui stops if it finds MariaDB, MySQL or OpenSSH";

pub fn put_preview(session: &Session, page: &mut PageBuilder) {
    let (Some(drill), Some(client)) = (session.drill(), session.client()) else { return };
    let plans = drill.preview.as_deref().unwrap_or_default();
    let own = plans.iter().any(|plan| plan.interrupts).then_some(&client.service);
    let others: BTreeSet<_> = plans.iter().flat_map(|plan| &plan.others).chain(&drill.endangered).collect();
    let interrupted = joined(own.into_iter().chain(others), ", ");
    if !plans.is_empty() {
        let (faults, simulated) =
            (count(plans.len(), "fault"), if session.is_simulated() { " (SIMULATED)" } else { "" });
        let harm = if interrupted.is_empty() {
            "should interrupt no service".to_owned()
        } else {
            format!("interrupts {interrupted}")
        };
        page.put(Line::of(
            Tone::Title,
            format!("This drill of {}{simulated} has {faults}, and {harm}:", client.service),
        ));
    }
    for (number, plan) in (1..).zip(plans) {
        page.hanging(Line::of(Tone::Dim, format!("  {number}. ")), Line::plain(&plan.description));
        page.item(7, Line::of(Tone::Accent, forecast_text(plan)));
    }
    put_omitted(drill, "Left out:", page);
    put_failed_calls(drill, page);
    if let Some(refusal) = drill.refusal() {
        page.blank();
        page.put(Line::of(Tone::Bad, format!("refused: {}", refusal.cause)));
        refusal.fix.iter().for_each(|fix| page.item(2, Line::fix(session.live().render(fix))));
        return;
    }

    put_listed_gaps(drill, page);
    page.blank();
    page.hanging(Line::of(Tone::Title, "Time: "), Line::plain(length_text(plans)));
    if let Some(limit) = drill.terms.max_pause {
        page.hanging(
            Line::of(Tone::Title, "Limit: "),
            Line::plain(format!("a pause of over {} fails the drill", span(limit, 0))),
        );
    }
    page.hanging(Line::of(Tone::Title, "Client: "), client_description(session, client, session.now()));
    page.hanging(
        Line::of(Tone::Title, "Writes: "),
        Line::plain(writes_description(client)).then(if client.writing.is_some() {
            ", removed at the end"
        } else {
            ""
        }),
    );
    if plans.iter().any(|plan| plan.fault == DrillFault::Shutdown) {
        page.blank();
        let risk = "If a device does not follow, hatui disables it, and you must start its machine by hand.";
        page.hanging(Line::of(Tone::Warn, "▲ "), Line::plain(risk));
        page.note("Start a machine only if hatui asks for it, because an agent cannot tell your start from its own.");
    } else if plans.len() > 1 {
        page.blank();
        page.note("The nodes change their roles, so a fault can hit a node other than the one named here.");
    }
    if plans.iter().any(|plan| !plan.victims.is_empty() && plan.fault != DrillFault::Shutdown) {
        page.note("A node that is fenced loses what it has not written to disk, and is powered on again.");
    }
    if plans.iter().any(|plan| plan.fault == DrillFault::Power) {
        page.note(
            "If the fencing after the power cut fails, hatui powers that node on itself: do not confirm that fencing.",
        );
    }
    put_replication_warning(session, plans, page);
    if let Ok(Some(text)) = logins::of_faults(plans, session.situation()) {
        page.hanging(Line::of(Tone::Warn, "▲ "), Line::plain(text));
    }
}

pub(crate) fn put_failed_calls(drill: &Drill, page: &mut PageBuilder) {
    for failure in &drill.evidence.failures {
        page.hanging(Line::of(Tone::Warn, "▲ "), Line::plain(failure));
    }
}

fn put_listed_gaps(drill: &Drill, page: &mut PageBuilder) {
    for (index, line) in gaps::lines(&drill.listed).into_iter().enumerate() {
        if index == 0 {
            page.heading("The drill goes on despite:");
        }
        page.item(2, Line::of(Tone::Warn, line.text));
    }
}

fn put_replication_warning(session: &Session, plans: &[FaultPlan], page: &mut PageBuilder) {
    let victims: Vec<_> = plans.iter().flat_map(|plan| plan.victims.clone()).collect();
    for set in promoted_on(&victims, session.situation()) {
        let replicas = set.copies.iter().filter(|copy| copy.role == CopyRole::Replica);
        let name = &set.name;
        let warning = match replicas.map(DataCopy::loss).max() {
            Some(CopyLoss::Nothing) => continue,
            Some(CopyLoss::NotChecked) | None => {
                format!("If {name} replicates asynchronously, it loses its last commits.")
            }
            Some(_) => format!("{name} replicates asynchronously: the loss of its primary loses the last commits."),
        };
        page.item(2, Line::of(Tone::Warn, warning));
    }
}

/// The faults that were not run, apart from those of a drill that never began.
pub(crate) fn put_omitted(drill: &Drill, heading: &str, page: &mut PageBuilder) {
    if drill.preview.is_none() || drill.omitted.is_empty() {
        return;
    }
    page.heading(heading);
    for omitted in &drill.omitted {
        page.hanging(Line::of(Tone::Warn, format!("  {}: ", omitted.fault.label())), Line::plain(&omitted.reason));
    }
}

/// The question before one fault on the stage.
pub fn confirmation(session: &Session, drill: &Drill, width: usize) -> Vec<Line> {
    let mut page = PageBuilder::new(width);
    let mut keys = Line::of(Tone::Key, "Esc").then(" cancel");
    let reason = drill.omitted.first().filter(|_| drill.preview.is_some()).map(|omitted| omitted.reason.clone());
    match (drill.preview.iter().flatten().next(), reason.or_else(|| drill.refusal().map(|refusal| refusal.cause))) {
        (_, Some(why)) => page.put(Line::of(Tone::Bad, format!("refused: {why}"))),
        (Some(plan), None) => {
            page.put(Line::of(Tone::Title, format!("{}?", capitalized(&plan.description))));
            page.put(Line::of(Tone::Accent, forecast_text(plan)));
            put_listed_gaps(drill, &mut page);
            put_replication_warning(session, core::slice::from_ref(plan), &mut page);
            keys = Line::of(Tone::Key, "y").then(" do it   ").joined(keys);
        }
        (None, None) => page.put(Line::of(Tone::Dim, "checking the cluster…")),
    }
    page.blank();
    page.verbatim(keys);
    page.into_lines()
}

/// The last line of the stage: how far the confirmed fault is.
pub fn stage_status(drill: &Drill, has_details: bool) -> Option<Line> {
    let omitted = drill.omitted.first().filter(|_| drill.results.is_empty());
    if let Some(surprise) = drill.course.current.as_ref().and_then(|running| running.fault.guard.surprise()) {
        return Some(Line::of(Tone::Bad, format!("UNEXPECTED: {}; waiting for the repair", surprise.cause)));
    }
    Some(match (&drill.course.outcome, omitted) {
        _ if !drill.is_confirmed => return None,
        (Some(_), _) if drill.is_running() => Line::of(Tone::Dim, "waiting: the end of the drill"),
        (Some(_), Some(omitted)) => Line::of(Tone::Warn, format!("not run: {}", omitted.reason)),
        (Some(DrillOutcome::Failed(why) | DrillOutcome::Unknown(why)), _) => {
            Line::of(Tone::Bad, format!("unexpected: {why}"))
        }
        (Some(_), _) => match &drill.whole {
            Some(whole) => {
                Line::of(Tone::Good, format!("as predicted; {}", whole.claim().statement(ClaimWord::WholeAgain)))
            }
            None => Line::of(Tone::Dim, "cancelled"),
        },
        (None, _) if drill.course.missing.is_empty() => return None,
        (None, _) if has_details => Line::of(Tone::Dim, format!("waiting: {}", drill.course.missing)),
        (None, _) => Line::of(Tone::Dim, "waiting until the cluster is fully redundant again"),
    })
}
