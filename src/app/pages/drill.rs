//! The texts of a drill: its preview, and the result of each fault. The screen, the terminal and the reports share them.

use core::time::Duration;
use std::collections::BTreeSet;

use super::action::{exact_span, phase};
use super::{Line, PageBuilder, Tone};
use crate::action::{Downtime, OutagePhase};
use crate::app::App;
use crate::model::units::{capitalized, count, joined, millis};
use crate::sequence::drill::client::{ClientTarget, ServiceClient};
use crate::sequence::drill::engine::DrillOutcome;
use crate::sequence::drill::guards::self_replicating;
use crate::sequence::drill::plan::FaultPlan;
use crate::sequence::drill::records::record_file;
use crate::sequence::drill::script::Drill;
use crate::sequence::drill::{ClientFigure, FaultResult};
use crate::wire::Stamp;

/// A shorter time without a write is normal.
const SHORT: Duration = Duration::from_secs(2);

/// `web recovers on ha-node-2, down about 7 s`.
pub(crate) fn forecast_text(plan: &FaultPlan) -> String {
    let about = plan.downtime.map(|downtime| format!(", down {}", Downtime::from_millis(millis(downtime)).about()));
    let start = if plan.interrupts { "; also interrupts" } else { "; but it interrupts" };
    let others = (!plan.others.is_empty()).then(|| format!("{start} {}", joined(&plan.others, ", ")));
    format!("{}{}{}", plan.forecast, about.unwrap_or_default(), others.unwrap_or_default())
}

/// Where the client has paused, that is the downtime.
pub(crate) fn outcome_text(result: &FaultResult) -> String {
    let down = result
        .down
        .filter(|_| !matches!(result.client, ClientFigure::Paused(_)))
        .map(|down| format!(", down {}", down.with_bounds()));
    format!("{}{}", result.outcome, down.unwrap_or_default())
}

/// What the client and the writer have seen; `None`: neither has a figure.
pub(crate) fn client_text(result: &FaultResult) -> Option<String> {
    let of_requests = match result.client {
        ClientFigure::Unknown => None,
        ClientFigure::Uninterrupted => Some("no failed or late request".to_owned()),
        ClientFigure::Paused(pause) => {
            let start = if pause.until.is_some() { "paused" } else { "no answer for" };
            Some(format!(
                "{start} {}, {} failed",
                exact_span(pause.length(result.ended)),
                count(pause.failed_requests, "request")
            ))
        }
    };
    let of_writes = result.write_pause.map(|pause| match pause {
        pause if pause < SHORT => "no write lost".to_owned(),
        pause => format!("no write lost, writes waited {}", exact_span(pause)),
    });
    let parts: Vec<String> = of_requests.into_iter().chain(of_writes).collect();
    (!parts.is_empty()).then(|| parts.join("; "))
}

/// The phases of the first outage, counted from the start of the fault.
pub(crate) fn phase_times(result: &FaultResult) -> Vec<(OutagePhase, Duration)> {
    let marks = || result.timeline.iter().flat_map(|outage| &outage.marks);
    let back = result
        .timeline
        .iter()
        .flat_map(|outage| outage.down.values())
        .filter_map(|own| own.back)
        .map(|back| back.latest)
        .max();
    let time = |phase: OutagePhase| {
        let mut own = marks().filter(|mark| mark.phase == phase).map(|mark| mark.at);
        let at =
            if phase == OutagePhase::Started { own.filter(|at| Some(*at) <= back).max().or(back) } else { own.next() };
        Some((phase, at?.since(result.began)))
    };
    let wanted =
        OutagePhase::ALL.into_iter().filter(|phase| !matches!(phase, OutagePhase::Command | OutagePhase::Healthy));
    let mut times: Vec<_> = wanted.filter_map(time).collect();
    times.sort_by_key(|(_, at)| *at);
    times
}

pub(crate) fn phases_text(result: &FaultResult) -> Option<String> {
    let texts: Vec<String> =
        phase_times(result).iter().map(|(own, at)| format!("{} {}", phase(own.word()), exact_span(*at))).collect();
    (!texts.is_empty()).then(|| texts.join(", "))
}

/// What a fault has done, in one line.
pub(crate) fn result_summary(result: &FaultResult) -> String {
    let surprise = result.surprise.as_ref().map(|why| format!("; SURPRISE: {why}"));
    let client = client_text(result).map(|text| format!("; client: {text}"));
    format!("{}{}{}", outcome_text(result), client.unwrap_or_default(), surprise.unwrap_or_default())
}

/// What the client asks, and whether that works.
pub(crate) fn client_description(app: &App, client: &ServiceClient, now: Stamp) -> Line {
    let Some(target) = &client.target else {
        return Line::of(Tone::Warn, "none, so no pause is measured; name one with --client");
    };
    if app.is_simulated() {
        return Line::plain(format!("simulated, in place of {target}"));
    }
    let verb = if matches!(target, ClientTarget::Command(_)) { "runs" } else { "asks" };
    let line = Line::plain(format!("{verb} {target} from this host, 4 times a second"));
    match client.requests.last_result(now) {
        Some(Err(why)) => line.and(Tone::Warn, format!("; that fails, and so gives no figure: {why}")),
        Some(Ok(())) | None => line,
    }
}

pub(crate) fn writes_description(client: &ServiceClient) -> String {
    match (&client.writing, &client.target) {
        (Some(writing), _) => {
            format!("numbered records to {}", record_file(&writing.mount))
        }
        (None, Some(ClientTarget::Command(_))) => "only what your command writes".to_owned(),
        (None, _) => "nothing".to_owned(),
    }
}

/// Why a drill has not begun.
pub(crate) fn refusal(drill: &Drill) -> Option<&str> {
    let (DrillOutcome::Failed(why) | DrillOutcome::Unknown(why)) = drill.course.outcome.as_ref()? else { return None };
    drill.results.is_empty().then(|| why.strip_prefix("before the first fault: ").unwrap_or(why))
}

pub(crate) fn put_preview(app: &App, page: &mut PageBuilder) {
    let (Some(drill), Some(client)) = (app.drill(), app.client()) else { return };
    let plans = drill.preview.as_deref().unwrap_or_default();
    let own = plans.iter().any(|plan| plan.interrupts).then_some(&client.service);
    let others: BTreeSet<_> = plans.iter().flat_map(|plan| &plan.others).chain(&drill.endangered).collect();
    let interrupted = joined(own.into_iter().chain(others), ", ");
    if !plans.is_empty() {
        let (faults, simulated) = (count(plans.len(), "fault"), if app.is_simulated() { " (SIMULATED)" } else { "" });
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
    if let Some(why) = refusal(drill) {
        page.blank();
        page.put(Line::of(Tone::Bad, format!("refused: {why}")));
        if drill.preview.is_none() {
            page.item(2, Line::fix("make the cluster whole first; `hatui status` has the cause and its fix"));
        }
        return;
    }

    page.blank();
    page.hanging(Line::of(Tone::Title, "Client: "), client_description(app, client, app.now()));
    page.hanging(
        Line::of(Tone::Title, "Writes: "),
        Line::plain(writes_description(client)).then(if client.writing.is_some() {
            ", removed at the end"
        } else {
            ""
        }),
    );
    if plans.len() > 1 {
        page.blank();
        page.note("The nodes change their roles, so a fault can hit another node than it names here.");
    }
    if plans.iter().any(|plan| !plan.victims.is_empty()) {
        page.note("A node that is fenced loses what it has not written to disk, and is powered on again.");
    }
    put_replication_warning(app, plans, page);
}

fn put_replication_warning(app: &App, plans: &[FaultPlan], page: &mut PageBuilder) {
    let victims: Vec<_> = plans.iter().flat_map(|plan| plan.victims.clone()).collect();
    for id in self_replicating(&victims, app.situation()) {
        page.item(2, Line::of(Tone::Warn, format!("If {id} replicates asynchronously, it loses its last commits.")));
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
pub(crate) fn confirmation(app: &App, drill: &Drill, width: usize) -> Vec<Line> {
    let mut page = PageBuilder::new(width);
    let reason = drill.omitted.first().filter(|_| drill.preview.is_some()).map(|omitted| omitted.reason.as_str());
    match (drill.preview.iter().flatten().next(), reason.or_else(|| refusal(drill))) {
        (_, Some(why)) => page.put(Line::of(Tone::Bad, format!("refused: {why}"))),
        (Some(plan), None) => {
            page.put(Line::of(Tone::Title, format!("{}?", capitalized(&plan.description))));
            page.put(Line::of(Tone::Accent, forecast_text(plan)));
            put_replication_warning(app, core::slice::from_ref(plan), &mut page);
            page.blank();
            page.verbatim(Line::of(Tone::Key, "y").then(" do it   ").and(Tone::Key, "Esc").then(" cancel"));
        }
        (None, None) => page.put(Line::of(Tone::Dim, "checking the cluster…")),
    }
    page.into_lines()
}

/// The last line of the stage: how far the confirmed fault is.
pub(crate) fn stage_status(drill: &Drill) -> Option<Line> {
    let omitted = drill.omitted.first().filter(|_| drill.results.is_empty());
    Some(match (&drill.course.outcome, omitted) {
        _ if !drill.is_confirmed => return None,
        (Some(_), Some(omitted)) => Line::of(Tone::Warn, format!("not run: {}", omitted.reason)),
        (Some(DrillOutcome::Failed(why) | DrillOutcome::Unknown(why)), _) => {
            Line::of(Tone::Bad, format!("surprise: {why}"))
        }
        (Some(_), _) => Line::of(Tone::Good, "no surprise; the cluster is whole again"),
        (None, _) if drill.course.missing.is_empty() => return None,
        (None, _) => Line::of(Tone::Dim, format!("waiting: {}", drill.course.missing)),
    })
}
