//! The text of an action that has ended.

use super::operations::put_commands;
use super::sections::{put_places, put_undo, remark, undo_on};
use super::{ActionKeys, COMMANDS, COPY};
use crate::action::intent::Intent;
use crate::action::plan::{ActionPlan, Undo};
use crate::action::{ActionVerdict, OutagePhase, OutageTimeline, Outcome};
use crate::model::phrases::DATA_LOSS;
use crate::pages::phases;
use crate::session::Session;
use crate::session::actions::{CurrentAction, Stage};
use crate::session::ledger::OutageFigure;
use crate::session::undo_list::undo_refusal;
use crate::syntax::to_command;
use crate::text::clock::{span, time, unseen_text};
use crate::text::{CommandLayout, Line, PageBuilder, Tone, padded};
use crate::wire::{Argv, Stamp};

const PLACES: &str = "Before → after:";

/// Puts the result for the screen; returns the keys.
pub(super) fn put(
    page: &mut PageBuilder,
    session: &Session,
    current: &CurrentAction,
    is_in_rolling: bool,
) -> ActionKeys {
    let Stage::Over { plan, verdict, course } = &current.stage else { return &[] };
    let outage = outage_now(session, plan, course.as_ref());
    page.put(verdict_line(current, plan, verdict, outage, session));
    if let Some(figure) = outage.and_then(|outage| session.ledger().figure_of(outage))
        && page.layout() == CommandLayout::Folded
    {
        phases::put(page, 2, &figure.phases);
    }
    put_notes(page, verdict);

    let undo = undo_on(page, plan).filter(|_| session.can_undo_ended_edit()).unwrap_or_else(|| undo_now(plan, session));
    let has_undo = matches!(undo, Undo::By(_)) || session.can_undo_ended_edit();
    if current.is_unfolded {
        put_commands(page, plan, None);
    } else {
        put_places(page, PLACES, &current.place_changes);
        put_undo(page, &undo, has_undo && page.layout() == CommandLayout::Folded);
        if let Some(outage) = outage {
            timeline(page, outage, session.now(), session.utc_offset_s());
        }
    }

    if is_in_rolling {
        &[("Enter", "continue"), COMMANDS, COPY]
    } else if has_undo {
        &[("Z", "undo"), COMMANDS, COPY]
    } else {
        &[COMMANDS, COPY]
    }
}

/// An ended action for a shell: the undo as arguments of `hatui`, and the verdict last. `None`: no action has ended.
pub fn result_lines(session: &Session, width: usize, hatui: &Argv) -> Option<Vec<Line>> {
    let current = session.actions().current()?;
    let Stage::Over { plan, verdict, course } = &current.stage else { return None };
    let mut page = PageBuilder::with_layout(width, CommandLayout::Whole);
    // After a success nobody needs the commands again.
    if !matches!(verdict.outcome, Outcome::Done | Outcome::DoneWithWarnings) {
        put_commands(&mut page, plan, None);
    }
    let outage = outage_now(session, plan, course.as_ref());
    if let Some(outage) = outage {
        timeline(&mut page, outage, session.now(), session.utc_offset_s());
    }
    put_places(&mut page, PLACES, &current.place_changes);

    let undo = undo_now(plan, session);
    let command = match &undo {
        Undo::By(intent) => to_command(intent, session.situation()),
        _ => session.can_undo_ended_edit().then(|| "undo".to_owned()),
    };
    if let Some(command) = command {
        page.heading("Undo:");
        page.unwrapped(Line::plain("  ").and(Tone::Key, hatui.clone().args(command.split(' ')).to_string()));
    } else if let Undo::Words(advice) = &undo {
        // The advice can contain a command.
        page.heading("Undo:");
        page.unwrapped(Line::plain(format!("  {advice}")));
    } else {
        put_undo(&mut page, &undo, false);
    }

    if !verdict.notes.is_empty() {
        page.heading("Notes:");
        put_notes(&mut page, verdict);
    }
    page.blank();
    page.unwrapped(verdict_line(current, plan, verdict, outage, session));
    Some(page.into_lines())
}

/// How to undo an ended action now: not by an action that would be refused.
fn undo_now(plan: &ActionPlan, session: &Session) -> Undo {
    if plan.intent.is_edit() && !session.was_edit_sent() {
        return Undo::No("the change was not made".to_owned());
    }
    let undo = &plan.undo;
    let Undo::By(intent) = undo else { return undo.clone() };
    // The constraints of the model can lag behind the move that has kept one.
    if matches!(intent, Intent::Clear(_)) {
        return undo.clone();
    }
    match undo_refusal(intent, session.situation(), !session.journal_entries().is_empty()) {
        None => undo.clone(),
        Some(refusal) => Undo::No(refusal.reasons.into_iter().next().map_or_default(|reason| reason.text)),
    }
}

fn verdict_line(
    current: &CurrentAction,
    plan: &ActionPlan,
    verdict: &ActionVerdict,
    outage: Option<&OutageTimeline>,
    session: &Session,
) -> Line {
    let (tone, sign) = outcome_sign(&verdict.outcome);
    let outcome = Line::of(tone, format!("{sign} {}: {}", plan.title, verdict.outcome.word()));
    outcome.joined(durations(current, plan, verdict, outage, session))
}

pub(super) fn outcome_sign(outcome: &Outcome) -> (Tone, &'static str) {
    match outcome {
        Outcome::Done => (Tone::Good, "●"),
        Outcome::DoneWithWarnings => (Tone::Warn, "▲"),
        Outcome::Cancelled => (Tone::Dim, "○"),
        Outcome::NotDone | Outcome::Unknown | Outcome::Moved(_) => (Tone::Bad, "✗"),
    }
}

/// What follows the outcome: how long the action took, and what it has cost.
pub(super) fn durations(
    current: &CurrentAction,
    plan: &ActionPlan,
    verdict: &ActionVerdict,
    outage: Option<&OutageTimeline>,
    session: &Session,
) -> Line {
    let is_done = matches!(verdict.outcome, Outcome::Done | Outcome::DoneWithWarnings);
    let mut line = Line::plain(format!(" {}", took(is_done, &span(verdict.took))));
    let figure = outage.and_then(|outage| session.ledger().figure_of(outage));
    if let Some(OutageFigure { service, length, is_running, .. }) = figure {
        line = if *is_running {
            line.and(Tone::Bad, format!(", {service} still down, {length} so far"))
        } else {
            line.and(Tone::Warn, format!(", {service} down {length}"))
        };
    }
    if let Some(unseen) = unseen_text(current.unseen) {
        line = line.and(Tone::Warn, format!(", downtime {unseen}"));
    }
    // The figure has only the services that went down during the action.
    if let Some(down) = current.outage.as_ref().filter(|_| figure.is_none()) {
        line = line.and(Tone::Bad, format!("; {down}"));
    }

    if let Some(old) = plan.forecast.as_ref().and_then(|forecast| forecast.old_copies.first()).filter(|_| is_done) {
        line = line.then("; ").and(Tone::Differs, DATA_LOSS).then(format!(" as confirmed: {}", old.fact()));
    }
    line
}

fn put_notes(page: &mut PageBuilder, verdict: &ActionVerdict) {
    for note in &verdict.notes {
        remark(page, Tone::Dim, "·", note, None);
    }
}

/// The timeline of an ended action. The stopwatch may have more data than at the time of the verdict.
pub(super) fn outage_now<'a>(
    session: &'a Session,
    plan: &ActionPlan,
    recorded: Option<&'a OutageTimeline>,
) -> Option<&'a OutageTimeline> {
    let recorded = recorded.filter(|_| !plan.intent.stops_cluster())?;
    let outage = session.actions().stopwatch().of_action(recorded.began).unwrap_or(recorded);
    // A timeline of the command alone adds nothing to the verdict.
    (outage.marks.len() > 1 || !outage.down.is_empty()).then_some(outage)
}

/// The duration after the word of an outcome: done `in 6 s`, failed `after 11 s`.
pub(crate) fn took(is_done: bool, length: &str) -> String {
    let preposition = if is_done { "in" } else { "after" };
    format!("{preposition} {length}")
}

/// A duration; up to two minutes to the tenth of a second.
pub(crate) fn exact_span(length: core::time::Duration) -> String {
    let tenths = length.as_millis() / 100;
    match tenths {
        0..=1199 => format!("{}.{} s", tenths / 10, tenths % 10),
        _ => span(length),
    }
}

/// The timeline of a failover or action. Only a shell gets the downtime of each resource, because the screen has one figure.
pub(crate) fn timeline(page: &mut PageBuilder, outage: &OutageTimeline, now: Stamp, utc_offset_s: i32) {
    page.heading("Timeline:");
    for mark in &outage.marks {
        let since = format!("+{}", exact_span(mark.at.since(outage.began)));
        let start = Line::of(Tone::Dim, format!("  {} ", time(mark.at, utc_offset_s)))
            .and(Tone::Accent, format!("{since:>8}  "));
        if mark.phase == OutagePhase::Healthy {
            // The services run again, but the cluster may still have problems.
            page.hanging(start, Line::plain("services running"));
        } else {
            let is_promotable =
                outage.marks.iter().any(|other| other.phase == OutagePhase::Promoted && other.of == mark.of);
            let event = if mark.phase == OutagePhase::Stopped && is_promotable { "demoted" } else { mark.phase.word() };
            page.hanging(start.and(Tone::Plain, padded(event, 10)), Line::plain(mark.of.as_str()));
        }
    }
    let is_for_shell = page.layout() == CommandLayout::Whole;
    for (id, service_outage) in outage.down.iter().filter(|_| is_for_shell) {
        let downtime = service_outage.span(now);
        let line = match service_outage.back {
            Some(_) => Line::plain(format!("{id} down ")).and(Tone::Accent, downtime.with_bounds()),
            None => Line::of(Tone::Bad, format!("{id} still down, {downtime} so far")),
        };
        let why = outage.unsure_start(id).map_or_else(String::new, |why| format!("; {why}"));
        page.item(2, line.and(Tone::Dim, why));
    }
}
