//! The page of the current action: preview, confirmation, progress, verdict.
//!
//! A preview and a result have one order: what clients notice, what runs where, and the undo. The commands are one key away.

mod confirmation;
mod operations;
mod preview;
mod result;
mod rows;
mod sections;

use self::operations::put_commands;
use self::preview::PreviewPage;
use self::sections::remark;
use super::action_edit::{put_differences, put_need};
use crate::action::Execution;
use crate::action::intent::Tense;
use crate::model::units::format_seconds;
use crate::model::{Cluster, Resync};
use crate::session::Session;
use crate::session::actions::Stage;
use crate::situation::remark::Refusal;
use crate::text::clock::span;
use crate::text::{CommandLayout, Line, Page, PageBuilder, Tone};

pub(crate) use confirmation::name_prompt;
pub(crate) use operations::{clear_preview, moves};
pub use preview::short_preview_lines;
pub use result::result_lines;
pub(crate) use result::{exact_span, timeline, took};
pub(crate) use rows::{has_ended_well, rows};

/// A key of the page, with its label.
type ActionKey = (&'static str, &'static str);
type ActionKeys = &'static [ActionKey];

const COMMANDS: ActionKey = ("@", "commands");
const COPY: ActionKey = ("Y", "copy");

/// The page of the current action. With [`CommandLayout::Whole`] a preview has its commands at the end.
pub fn page(session: &Session, width: usize, layout: CommandLayout, is_in_rolling: bool) -> Page {
    let Some(current) = session.actions().current() else {
        return Page::placeholder("action", "no action running", width);
    };
    let mut page = PageBuilder::with_layout(width, layout);
    let mut fixed = 0;
    let (title, keys): (String, ActionKeys) = match &current.stage {
        Stage::Refused { refusal, .. } if session.edit_need().is_some() => {
            (refusal.title.clone(), put_need(&mut page, session))
        }
        Stage::Refused { refusal, .. } if session.is_reading_for_action() => {
            page.put(Line::of(Tone::Accent, "reading the disks of the nodes …"));
            (refusal.title.clone(), &[])
        }
        Stage::Refused { refusal, .. } => {
            refused(&mut page, refusal, session.live());
            (refusal.title.clone(), &[])
        }
        Stage::Previewing { plan, since } => {
            let text = format!("preview running on {} … {}", plan.asked.1, span(session.now().since(*since)));
            page.put(Line::of(Tone::Accent, text));
            put_differences(&mut page, session);
            if current.is_unfolded {
                put_commands(&mut page, plan, None);
            }
            (plan.title.clone(), &[COMMANDS, COPY])
        }
        Stage::Ready { plan, preview } => {
            let keys = if preview.needs_lasting_constraint(plan, session.situation()) {
                confirmation::offer_lasting_constraint(&mut page)
            } else {
                confirmation::put(&mut page, current, plan)
            };
            fixed = page.line_count();
            PreviewPage { session, current, plan, preview }.put(&mut page);
            (plan.title.clone(), keys)
        }
        Stage::Running { execution, .. } => {
            let title = execution.plan().intent.phrase(Tense::Progress);
            (title, running(session, execution, current.is_unfolded, &mut page))
        }
        Stage::Over { plan, .. } => {
            if is_in_rolling {
                confirmation::put_only_choice(&mut page, "Continue the rolling maintenance");
            }
            fixed = page.line_count();
            (plan.title.clone(), result::put(&mut page, session, current, is_in_rolling))
        }
    };
    Page { title, lines: page.into_lines(), fixed, keys }
}

fn refused(page: &mut PageBuilder, refusal: &Refusal, cluster: &Cluster) {
    if refusal.is_needless() {
        for reason in &refusal.reasons {
            page.put(Line::plain(reason.text.as_str()));
        }
        return;
    }
    page.put(Line::of(Tone::Bad, format!("refused: {}", refusal.title)));
    for reason in &refusal.reasons {
        let fix = reason.fix.as_ref().map(|fix| cluster.render(fix));
        remark(page, Tone::Bad, "✗", &reason.text, fix.as_deref());
    }
}

/// The progress of a running action; returns the keys.
fn running(session: &Session, execution: &Execution, is_unfolded: bool, page: &mut PageBuilder) -> ActionKeys {
    let plan = execution.plan();
    let progress = execution.progress(session.now());
    let total = plan.steps.len();
    let step = (progress.step + 1).min(total);
    let mut times = format!("  {}", span(session.now().since(execution.began())));
    // A resync or verify has no timeout while it makes progress.
    let resyncs = execution.syncs(session.situation());
    if resyncs.is_empty() {
        times = format!("{times}; timeout in {}", span(progress.until.since(session.now())));
    }
    page.put(Line::of(Tone::Accent, format!("Step {step} of {total}: {}", progress.description)).and(Tone::Dim, times));
    for resync in &resyncs {
        page.note(&resync_text(resync));
    }
    if let Some(commands) = execution.by_hand(session.situation()) {
        page.put(Line::of(Tone::Warn, commands));
    }
    page.note("The action keeps running if you close this box");
    if let Some(leftovers) = &progress.cancel_leaves {
        page.note(&format!(
            "If you cancel {}, {leftovers}",
            if execution.finishing().is_some() { "again" } else { "now" }
        ));
    }
    // Folded, the dialog is small, and the cluster behind it shows the progress.
    if is_unfolded {
        put_commands(page, plan, Some(progress.step));
        if let Some(outage) = session.actions().stopwatch().running() {
            timeline(page, outage, session.now(), session.utc_offset_s());
        }
    }
    let keys: ActionKeys = &[("x", "cancel"), ("S", "stage"), COMMANDS, COPY];
    if progress.cancel_leaves.is_some() { keys } else { &keys[1..] }
}

/// `resync at 40 %, 12 s left`.
fn resync_text(resync: &Resync) -> String {
    let done = resync.done.map_or_else(|| "started".to_owned(), |done| format!("at {done}"));
    let left = resync.eta_s.map_or_default(|left| format!(", {} left", format_seconds(left)));
    format!("{} {done}{left}", if resync.verify { "verify" } else { "resync" })
}
