//! An action in one or two rows, so that the cluster stays in view. Its page has the rest.

use super::result::{durations, outage_now, outcome_sign};
use super::resync_text;
use crate::action::intent::Tense;
use crate::action::{Execution, Outcome};
use crate::model::units::format_seconds;
use crate::session::Session;
use crate::session::actions::{CurrentAction, Stage};
use crate::text::clock::unseen_text;
use crate::text::{Line, Shortener, Tone};

/// The columns that the name of an action keeps in a narrow row.
const MIN_NAME_WIDTH: usize = 20;

/// A step that gets fewer columns than this is left out.
const MIN_STEP_WIDTH: usize = 12;

/// Whether an action has ended, and its result has nothing that the user must read.
pub(crate) fn has_ended_well(current: &CurrentAction) -> bool {
    let Stage::Over { plan, verdict, .. } = &current.stage else { return false };
    let loses_data = plan.forecast.as_ref().is_some_and(|forecast| !forecast.old_copies.is_empty());
    verdict.outcome == Outcome::Done && current.outage.is_none() && unseen_text(current.unseen).is_none() && !loses_data
}

/// The rows of an action that runs or has ended, from the top. `key` ends the last one.
pub(crate) fn rows(session: &Session, current: &CurrentAction, key: Line, width: usize) -> Vec<Line> {
    let shortener = Shortener::of(session.live());
    let room = width.saturating_sub(key.columns());
    let (line, remark) = match &current.stage {
        Stage::Running { execution, .. } => {
            let by_hand = execution.by_hand(session.situation());
            (progress(session, execution, room), by_hand.map(|commands| (Tone::Warn, commands)))
        }
        Stage::Over { plan, verdict, course } => {
            let (tone, sign) = outcome_sign(&verdict.outcome);
            let (name, outcome) = if has_ended_well(current) {
                (plan.intent.phrase(Tense::Past), String::new())
            } else {
                (plan.title.clone(), format!(": {}", verdict.outcome.word()))
            };
            let outage = outage_now(session, plan, course.as_ref());
            let end = Line::of(tone, outcome).joined(durations(current, plan, verdict, outage, session));
            let name = shortener.fit(&name, room.saturating_sub(end.columns() + 2).max(MIN_NAME_WIDTH));
            let note = verdict.notes.first().map(|note| (Tone::Plain, note.clone()));
            (Line::of(tone, format!("{sign} {name}")).joined(end), note)
        }
        Stage::Refused { .. } | Stage::Previewing { .. } | Stage::Ready { .. } => return Vec::new(),
    };
    match remark {
        None => vec![line.joined(key)],
        Some((tone, text)) => {
            vec![line, Line::of(tone, format!("  {}", shortener.fit(&text, room.saturating_sub(2)))).joined(key)]
        }
    }
}

/// `↻ moving web to ha-node-2 (2 s): waiting until web runs on ha-node-2`.
fn progress(session: &Session, execution: &Execution, room: usize) -> Line {
    let shortener = Shortener::of(session.live());
    let time = format!(" ({})", format_seconds(session.now().since(execution.began()).as_secs()));
    let name = execution.plan().intent.phrase(Tense::Progress);
    let name = shortener.fit(&name, room.saturating_sub(time.len() + 2));
    let line = Line::of(Tone::Accent, format!("↻ {name}")).and(Tone::Dim, time);

    let progress = execution.progress(session.now());
    let step = match execution.syncs(session.situation()).first() {
        Some(resync) => resync_text(resync),
        // The name of a step would read as an order.
        None if progress.runs_command => String::new(),
        None => progress.description,
    };
    let room = room.saturating_sub(line.columns() + 2);
    if step.is_empty() || room < MIN_STEP_WIDTH { line } else { line.then(format!(": {}", shortener.fit(&step, room))) }
}
