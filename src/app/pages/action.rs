//! The page of the current action: preview, confirmation, progress, verdict.

use super::action_edit::{put_differences, put_need};
use super::{CommandLayout, Line, Page, PageBuilder, Tone, padded};
use crate::action::Detail;
use crate::action::forecast::preview::{SummaryLevel, in_order, phrase};
use crate::action::intent::Intent;
use crate::action::plan::{ActionPlan, Undo};
use crate::action::remark::{Refusal, RemarkKind};
use crate::action::{
    self, ActionVerdict, Danger, Execution, OutagePhase, OutageTimeline, Outcome, Preview, PreviewRequest, StepNode,
    TemporaryChange, WorstFirst,
};
use crate::app::App;
use crate::app::actions::{CurrentAction, Stage};
use crate::app::clock::{span, time};
use crate::app::units::{format_seconds, percent};
use crate::model::{Change, ChangeKind, FindingKey, NodeName, Problem, Simulation, Text};
use crate::wire::{Argv, Stamp};

/// Keys of the page, with their labels.
type ActionKeys = &'static [(&'static str, &'static str)];

const COPY: ActionKeys = &[("Y", "copy")];

/// The keys for a move that would be reversed after its temporary constraint is removed.
const KEEP: ActionKeys = &[("Enter", "keep the constraint"), ("Y", "copy")];

/// The page of the current action.
pub(super) fn page(app: &App, width: usize, layout: CommandLayout) -> Page {
    let Some(current) = app.actions().current_action() else {
        return Page::placeholder("action", "no action running", width);
    };
    let mut page = PageBuilder::with_layout(width, layout);
    let mut fixed = 0;
    let (title, keys): (String, ActionKeys) = match &current.stage {
        Stage::Refused { refusal, .. } if app.edit_need().is_some() => {
            (refusal.title.clone(), put_need(&mut page, app))
        }
        Stage::Refused { refusal, .. } if app.is_reading_for_action() => {
            page.put(Line::of(Tone::Accent, "reading the disks of the nodes …"));
            (refusal.title.clone(), &[])
        }
        Stage::Refused { refusal, .. } => {
            refused(&mut page, refusal);
            (refusal.title.clone(), &[])
        }
        Stage::Previewing { plan, since } => {
            let text = format!("preview running on {} … {}", plan.asked.1, span(app.now().since(*since)));
            page.put(Line::of(Tone::Accent, text));
            put_differences(&mut page, app);
            commands(&mut page, plan, None, layout);
            (plan.title.clone(), COPY)
        }
        Stage::Ready { plan, preview } => {
            fixed = confirmation(&mut page, current, plan);
            let returns = preview.needs_lasting_constraint(plan, app.situation());
            if returns {
                let choice = Line::plain("  ").and(Tone::Title, "▸[ Keep the constraint ]");
                page.verbatim(choice.and(Tone::Dim, "  (Enter)"));
                fixed = 1;
            }
            ready(app, current, (plan, preview), &mut page, layout);
            (plan.title.clone(), if returns { KEEP } else { ready_keys(current, plan) })
        }
        Stage::Running { execution, preview } => {
            let keys = running(app, execution, preview, &mut page, layout);
            (execution.action_plan().title.clone(), keys)
        }
        Stage::Over { plan, verdict, course: outage } => {
            let undo = undo_now(plan, app);
            let outage = outage_now(app, plan, outage.as_ref());
            put_verdict(plan, verdict, outage, app, &mut page);
            if let Some(outage) = outage {
                timeline(&mut page, outage, app.now(), app.utc_offset_s());
            }
            put_undo(&mut page, &undo, layout == CommandLayout::Folded);
            commands(&mut page, plan, None, layout);
            let has_undo = matches!(undo, Undo::By(_)) || app.can_undo_ended_edit();
            let keys: ActionKeys = if has_undo { &[("u", "undo"), ("Y", "copy")] } else { COPY };
            (plan.title.clone(), keys)
        }
    };
    Page { title, lines: page.into_lines(), fixed, keys }
}

/// An ended action for a shell: the undo as arguments of `hatui`, and the verdict last. `None`: no action has ended.
pub(crate) fn result_lines(app: &App, width: usize, hatui: &Argv) -> Option<Vec<Line>> {
    let Stage::Over { plan, verdict, course } = &app.actions().current_action()?.stage else { return None };
    let mut page = PageBuilder::with_layout(width, CommandLayout::Whole);
    // After a success nobody needs the commands again.
    if verdict.outcome != Outcome::Done {
        commands(&mut page, plan, None, CommandLayout::Whole);
    }
    let outage = outage_now(app, plan, course.as_ref());
    // A timeline of the command alone adds nothing to the verdict.
    if let Some(outage) = outage.filter(|outage| outage.marks.len() > 1 || !outage.down.is_empty()) {
        timeline(&mut page, outage, app.now(), app.utc_offset_s());
    }
    let undo = undo_now(plan, app);
    let command = match &undo {
        Undo::By(intent) => action::to_command(intent, app.situation()),
        _ => app.can_undo_ended_edit().then(|| "undo".to_owned()),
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
    page.blank();
    put_verdict(plan, verdict, outage, app, &mut page);
    Some(page.into_lines())
}

fn refused(page: &mut PageBuilder, refusal: &Refusal) {
    if refusal.is_needless() {
        for reason in &refusal.reasons {
            page.put(Line::plain(reason.text.as_str()));
        }
        return;
    }
    page.put(Line::of(Tone::Bad, format!("refused: {}", refusal.title)));
    for reason in &refusal.reasons {
        remark(page, Tone::Bad, "✗", &reason.text, reason.fix.as_deref());
    }
}

/// The progress of a running action; returns the keys.
fn running(
    app: &App,
    execution: &Execution,
    preview: &Preview,
    page: &mut PageBuilder,
    layout: CommandLayout,
) -> ActionKeys {
    let plan = execution.action_plan();
    let progress = execution.progress(app.now());
    let total = plan.steps.len();
    let step = (progress.step + 1).min(total);
    page.put(
        Line::of(Tone::Accent, format!("Step {step} of {total}: {}", progress.words))
            .and(Tone::Dim, format!("  {}", span(app.now().since(execution.began())))),
    );
    // A resync or verify has no timeout while it makes progress.
    let resyncs = execution.syncs(app.situation());
    for resync in &resyncs {
        let done = resync.done.map_or_else(|| "started".to_owned(), |done| format!("at {}", percent(done)));
        let left = resync.eta_s.map(|left| format!(", {} left", format_seconds(left))).unwrap_or_default();
        page.note(&format!("{} {done}{left}", if resync.verify { "verify" } else { "resync" }));
    }
    if resyncs.is_empty() {
        page.note(&format!("timeout of this step in {}", span(progress.until.since(app.now()))));
    }
    page.note("Esc closes this page; the action keeps running");
    if let Some(outage) = app.actions().stopwatch().running() {
        timeline(page, outage, app.now(), app.utc_offset_s());
    }
    commands(page, plan, Some(progress.step), layout);
    changes(page, "The cluster would:", preview.simulation.as_ref());
    let Some(leftovers) = &progress.cancel_leaves else { return &[("S", "stage"), ("Y", "copy")] };
    page.heading("If you cancel now (x):");
    page.note(leftovers);
    &[("x", "cancel"), ("S", "stage"), ("Y", "copy")]
}

/// How to undo an ended action now: not by an action that would be refused.
fn undo_now(plan: &ActionPlan, app: &App) -> Undo {
    if plan.intent.is_edit() && !app.was_edit_sent() {
        return Undo::No("the change was not made".to_owned());
    }
    let undo = &plan.undo;
    let Undo::By(intent) = undo else { return undo.clone() };
    // Its plan needs a new reading of the nodes.
    if intent.is_of_stack() {
        return undo.clone();
    }
    match action::catalog::plan(intent, app.situation()) {
        Ok(_) => undo.clone(),
        // The status can still show the constraint that this move has removed.
        Err(refusal)
            if refusal.reasons.iter().all(|reason| reason.kind == RemarkKind::PendingMove)
                && app.leftovers().is_empty() =>
        {
            undo.clone()
        }
        Err(refusal) => Undo::No(refusal.reasons.into_iter().next().map(|reason| reason.text).unwrap_or_default()),
    }
}

fn remark(page: &mut PageBuilder, tone: Tone, sign: &str, text: &str, fix: Option<&str>) {
    page.hanging(Line::of(tone, format!("  {sign} ")), Line::plain(text));
    if let Some(fix) = fix.filter(|fix| !fix.is_empty()) {
        page.hanging(Line::plain("    "), Line::fix(fix));
    }
}

fn ready(
    app: &App,
    current: &CurrentAction,
    (plan, preview): (&ActionPlan, &Preview),
    page: &mut PageBuilder,
    layout: CommandLayout,
) {
    let refused = plan.refused();
    let mut summary = app.preview_summary(plan, preview).into_lines().into_iter();
    if let Some(headline) = summary.next() {
        put_summary_line(page, &headline);
    }
    if let Some(reason) = current.refreshed.as_ref().filter(|_| !refused) {
        page.put(Line::of(Tone::Warn, format!("▲ {reason}")));
    }
    for line in summary {
        put_summary_line(page, &line);
    }
    put_differences(page, app);
    match &plan.request {
        PreviewRequest::Copy(_) => changes(page, "The cluster would:", preview.simulation.as_ref()),
        PreviewRequest::DryRun(_) => {
            page.heading("drbdadm would run:");
            for line in &preview.dry_run {
                page.note(line);
            }
        }
        PreviewRequest::None(source) => {
            page.blank();
            page.note(source);
        }
    }
    if let Some(cleared) = &preview.cleared {
        let undone = plan.steps.iter().find_map(|step| step.leaves.as_ref());
        page.heading(&match undone {
            Some(TemporaryChange::Constraint { id }) => format!("After temporary constraint {id} is removed:"),
            _ if plan.intent.is_edit() => "After the deletion:".to_owned(),
            _ => "The cluster would then:".to_owned(),
        });
        put_simulation(page, cleared);
    }
    if let Some(deferred) = plan.forecast.as_ref().and_then(|forecast| forecast.deferred.as_ref()) {
        changes(page, &format!("Then, {}:", deferred.condition), Some(&deferred.simulation));
    }
    if refused {
        return;
    }
    commands(page, plan, None, layout);
    if let Some(budget) = preview.budget(app.situation()).filter(|budget| !budget.is_zero()) {
        page.heading("Time:");
        page.item(2, Line::plain(format!("operation timeouts on this path: {}", span(budget))));
        // The downtime of an earlier standby does not apply to an idle node.
        let is_harmless = plan.forecast.as_ref().is_some_and(|forecast| forecast.interrupted.is_empty());
        if let Some(last) = app.last_duration(&plan.intent).filter(|last| !is_harmless || last.down.is_none()) {
            let took = span(core::time::Duration::from_millis(last.took_ms));
            let mut text = format!("last time: {took}");
            if let (Some(downtime), Some(service)) = (last.down, &last.service) {
                text = format!("{text}, {service} down {downtime}");
            }
            page.item(2, Line::plain(text));
        }
    }
    put_undo(page, &plan.undo, false);
}

impl App {
    /// The lines at the top of a preview, with the downtimes expected from the last moves.
    pub(crate) fn preview_summary(&self, plan: &ActionPlan, preview: &Preview) -> WorstFirst<SummaryLevel> {
        preview.summary(plan, self.situation(), |parts| self.last_downtime(parts))
    }
}

fn put_summary_line(page: &mut PageBuilder, line: &Detail<SummaryLevel>) {
    let text = line.words.as_str();
    let fix = line.helps.as_deref();
    match line.level {
        SummaryLevel::Refusal | SummaryLevel::Consequence => remark(page, Tone::Bad, "✗", text, fix),
        SummaryLevel::Danger => remark(page, Tone::Bad, "▲", text, fix),
        SummaryLevel::Interruption => page.item(2, Line::of(Tone::Accent, text)),
        SummaryLevel::Warning => remark(page, Tone::Warn, "▲", text, fix),
        SummaryLevel::NoInterruption => page.item(2, Line::of(Tone::Good, text)),
        SummaryLevel::Note => remark(page, Tone::Dim, "·", text, fix),
    }
}

/// Puts the confirmation on the fixed lines at the top; returns their number.
fn confirmation(page: &mut PageBuilder, current: &CurrentAction, plan: &ActionPlan) -> usize {
    if plan.refused() {
        return 0;
    }
    let confirmation = &plan.confirmation;
    let consequence = plan.meaning_of_name();
    if let Some(consequence) = &consequence {
        page.verbatim(Line::of(Tone::Bad, format!("  {consequence}")));
    }
    match confirmation.danger {
        Danger::Confirm => {
            let (no, yes) = if current.chosen { (Tone::Dim, Tone::Bad) } else { (Tone::Title, Tone::Dim) };
            let mark =
                |chosen: bool, label: &str| if chosen { format!("▸[ {label} ]") } else { format!(" [ {label} ]") };
            let line = Line::plain("  ").and(no, mark(!current.chosen, "Cancel")).then("   ");
            page.verbatim(line.and(yes, mark(current.chosen, "Run it")));
        }
        Danger::Name | Danger::Statement => {
            let typed = current.typed.text();
            let good = confirmation.is_named(typed);
            let line = Line::plain("  type ").and(Tone::Key, confirmation.name.as_str()).then(" to confirm: ");
            let tone = if good { Tone::Good } else { Tone::Plain };
            page.verbatim(line.and(tone, format!("{typed}▏")));
            if confirmation.danger == Danger::Statement {
                let (tone, mark) = if current.stated { (Tone::Good, "[x]") } else { (Tone::Warn, "[ ]") };
                page.verbatim(
                    Line::plain("  ").and(tone, format!("{mark} {}", confirmation.statement)).and(Tone::Dim, "  (Tab)"),
                );
            }
        }
    }
    1 + usize::from(consequence.is_some()) + usize::from(confirmation.danger == Danger::Statement)
}

fn ready_keys(current: &CurrentAction, plan: &ActionPlan) -> ActionKeys {
    match (plan.confirmation.danger, &plan.intent) {
        _ if plan.refused() => COPY,
        (Danger::Confirm, Intent::Move { keep, .. }) => match (current.chosen, *keep) {
            (false, false) => &[("Tab", "choose"), ("Enter", "cancel"), ("p", "keep constraint"), ("Y", "copy")],
            (false, true) => &[("Tab", "choose"), ("Enter", "cancel"), ("p", "make temporary"), ("Y", "copy")],
            (true, false) => &[("Tab", "choose"), ("Enter", "run"), ("p", "keep constraint"), ("Y", "copy")],
            (true, true) => &[("Tab", "choose"), ("Enter", "run"), ("p", "make temporary"), ("Y", "copy")],
        },
        (Danger::Confirm, _) if current.chosen => &[("Tab", "choose"), ("Enter", "run"), ("Y", "copy")],
        (Danger::Confirm, _) => &[("Tab", "choose"), ("Enter", "cancel"), ("Y", "copy")],
        (Danger::Name, Intent::Move { keep: false, .. }) => {
            &[("Enter", "run"), ("Ctrl-P", "keep constraint"), ("Ctrl-Y", "copy")]
        }
        (Danger::Name, _) => &[("Enter", "run"), ("Ctrl-Y", "copy")],
        (Danger::Statement, _) => &[("Tab", "confirm statement"), ("Enter", "run"), ("Ctrl-Y", "copy")],
    }
}

/// The changes of a simulation under a heading.
fn changes(page: &mut PageBuilder, heading: &str, simulation: Option<&Simulation>) {
    let Some(simulation) = simulation else { return };
    page.heading(heading);
    put_simulation(page, simulation);
}

fn put_simulation(page: &mut PageBuilder, simulation: &Simulation) {
    let order = in_order(simulation);
    if order.is_empty() {
        moves(page, &simulation.nodes, simulation.changes.as_deref().unwrap_or_default());
    }
    for operation in order {
        page.item(2, Line::plain(operation));
    }
    if simulation.changes.is_none() {
        page.item(2, Line::of(Tone::Warn, "changes unknown"));
    } else if simulation.is_noop() {
        page.item(2, Line::of(Tone::Good, "no changes"));
    }
    for problem in &simulation.troubles {
        page.item(2, Line::of(Tone::Warn, problem.as_str()));
    }
}

/// Nodes that would be fenced or shut down, and changes to resources.
pub(super) fn moves(page: &mut PageBuilder, nodes: &[(NodeName, Text, Option<Text>)], changes: &[Change]) {
    // The reason for a fencing is left out: it describes the simulation, not the current state.
    for (node, task, _) in nodes {
        page.item(2, Line::of(Tone::Bad, format!("{node}: {task}")));
    }
    for change in changes {
        let tone = match change.kind {
            ChangeKind::Stop => Tone::Bad,
            ChangeKind::Promote | ChangeKind::Start => Tone::Good,
            ChangeKind::Recover => Tone::Warn,
            _ => Tone::Plain,
        };
        let mut line = Line::of(tone, phrase(change));
        if let Some(reason) = &change.reason {
            line = line.and(Tone::Dim, format!(" ({reason})"));
        }
        if change.blocked {
            line = line.and(Tone::Bad, " (blocked)");
        }
        page.item(2, line);
    }
}

/// The preview of removing a left-over constraint, for its details page.
pub(super) fn clear_preview(app: &App, key: &FindingKey, width: usize) -> Vec<Line> {
    let Some(id) = app.cluster().problem(key).and_then(Problem::left_over) else { return Vec::new() };
    let mut page = PageBuilder::new(width);
    // The builder drops an empty line at the top, so it is added below.
    page.put(Line::of(Tone::Title, "If removed now (u), the cluster would:"));
    match app.clear_preview(id) {
        None if app.is_read_only() => return Vec::new(),
        None => page.note("no preview yet"),
        Some(Ok(simulation)) => put_simulation(&mut page, simulation),
        Some(Err(why)) => page.note(&format!("no preview: {why}")),
    }
    let mut lines = vec![Line::default()];
    lines.extend(page.into_lines());
    lines
}

/// The exact commands; `at`: the running step.
fn commands(page: &mut PageBuilder, plan: &ActionPlan, at: Option<usize>, layout: CommandLayout) {
    page.heading("Commands:");
    for (number, step) in plan.steps.iter().enumerate() {
        let (tone, sign) = match at {
            Some(at) if number < at => (Tone::Good, "●"),
            Some(at) if number == at => (Tone::Accent, "↻"),
            _ => (Tone::Dim, "·"),
        };
        let host = if let StepNode::Node(node) = &step.at { node } else { &plan.asked.1 };
        let sign = Line::of(tone, format!("  {sign} "));
        match layout {
            CommandLayout::Folded => {
                page.hanging(sign, Line::plain(step.words.as_str()));
                let prompt = Line::plain("    ").and(Tone::Dim, format!("{host}# "));
                page.hanging(prompt, Line::of(Tone::Key, step.argv.to_string()));
            }
            CommandLayout::Whole => {
                page.hanging(sign, Line::plain(format!("{}:", step.description_on(host))));
                page.unwrapped(Line::plain("    ").and(Tone::Key, step.argv.to_string()));
            }
        }
        if let Some(wait) = &step.wait {
            page.hanging(Line::plain("    "), Line::of(Tone::Dim, format!("wait {}", wait.words)));
        }
    }
}

fn put_verdict(
    plan: &ActionPlan,
    verdict: &ActionVerdict,
    outage: Option<&OutageTimeline>,
    app: &App,
    page: &mut PageBuilder,
) {
    let (tone, sign) = match verdict.outcome {
        Outcome::Done => (Tone::Good, "●"),
        Outcome::DoneWithWarnings => (Tone::Warn, "▲"),
        Outcome::Cancelled => (Tone::Dim, "○"),
        Outcome::NotDone | Outcome::Unknown | Outcome::Moved(_) => (Tone::Bad, "✗"),
    };
    let mut line = Line::of(tone, format!("{sign} {}: {}", plan.title, verdict.outcome.word()));
    line = line.and(Tone::Plain, format!(" {}", took(verdict.outcome.word(), &span(verdict.took))));
    // A service that is still down is worse than any that is back.
    let services = outage.into_iter().flat_map(|outage| &outage.down);
    if let Some((id, worst)) = services.max_by_key(|(_, down)| (down.back.is_none(), down.span(app.now()).most())) {
        let downtime = worst.span(app.now());
        line = if worst.back.is_some() {
            line.and(Tone::Accent, format!(", {id} down {downtime}"))
        } else {
            line.and(Tone::Bad, format!(", {id} still down, {downtime} so far"))
        };
    }
    page.put(line);
    for note in &verdict.notes {
        remark(page, tone, "·", note, None);
    }
}

/// The timeline of an ended action. The stopwatch may have more data than at the time of the verdict.
fn outage_now<'a>(app: &'a App, plan: &ActionPlan, recorded: Option<&'a OutageTimeline>) -> Option<&'a OutageTimeline> {
    let recorded = recorded.filter(|_| !plan.intent.stops_cluster())?;
    Some(app.actions().stopwatch().of_action(recorded.began).unwrap_or(recorded))
}

/// The duration after the word of an outcome: done `in 6 s`, failed `after 11 s`.
pub(super) fn took(outcome: &str, length: &str) -> String {
    let preposition = if outcome.starts_with("done") { "in" } else { "after" };
    format!("{preposition} {length}")
}

/// How to undo the action; on the screen of one that has ended, with the key.
fn put_undo(page: &mut PageBuilder, undo: &Undo, has_key: bool) {
    let (heading, line) = match undo {
        Undo::By(intent) if has_key => ("Undo:", Line::plain(intent.title()).and(Tone::Key, "  (u)")),
        Undo::By(intent) => ("Undo:", Line::plain(intent.title())),
        Undo::Words(text) => ("Undo:", Line::plain(text.as_str())),
        Undo::No(why) if has_key => ("No undo:", Line::plain(why.as_str())),
        Undo::No(why) => ("No undo:", Line::of(Tone::Warn, why.as_str())),
    };
    page.heading(heading);
    page.item(2, line);
}

/// A duration; up to two minutes to the tenth of a second.
pub(super) fn exact_span(length: core::time::Duration) -> String {
    let tenths = length.as_millis() / 100;
    match tenths {
        0..=1199 => format!("{}.{} s", tenths / 10, tenths % 10),
        _ => span(length),
    }
}

/// The timeline of a failover or action, and the downtimes.
pub(super) fn timeline(page: &mut PageBuilder, outage: &OutageTimeline, now: Stamp, utc_offset_s: i32) {
    page.heading("Timeline:");
    for mark in &outage.marks {
        let since = exact_span(mark.at.since(outage.began));
        let start = Line::of(Tone::Dim, format!("  {} ", time(mark.at, utc_offset_s)))
            .and(Tone::Accent, format!("{since:>8}  "));
        if mark.phase == OutagePhase::Healthy {
            page.hanging(start, Line::plain(phase(mark.phase.word())));
        } else {
            let is_promotable =
                outage.marks.iter().any(|other| other.phase == OutagePhase::Promoted && other.of == mark.of);
            let event = if mark.phase == OutagePhase::Stopped && is_promotable { "demoted" } else { mark.phase.word() };
            page.hanging(start.and(Tone::Plain, padded(event, 10)), Line::plain(mark.of.as_str()));
        }
    }
    for (id, service_outage) in &outage.down {
        let downtime = service_outage.span(now);
        let line = match service_outage.back {
            Some(_) => Line::plain(format!("{id} down ")).and(Tone::Accent, downtime.to_string()),
            None => Line::of(Tone::Bad, format!("{id} still down, {downtime} so far")),
        };
        let why = outage.unsure_start(id).map_or_else(String::new, |why| format!(" ({why})"));
        page.item(2, line.and(Tone::Dim, why));
    }
}

/// A phase as text. The services run again, but the cluster may still have problems.
pub(super) fn phase(word: &str) -> &str {
    if word == OutagePhase::Healthy.word() { "services running" } else { word }
}
