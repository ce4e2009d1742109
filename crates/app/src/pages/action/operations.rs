//! The commands of hatui, and the operations of the cluster.

use crate::action::plan::{ActionPlan, StepNode};
use crate::forecast::preview::{in_order, phrase};
use crate::model::{Change, ChangeKind, Finding, FindingKey, NodeName, Simulation, Text};
use crate::session::Session;
use crate::text::{CommandLayout, Line, PageBuilder, Tone};

/// The changes of a simulation under a heading.
pub(super) fn put_operations(page: &mut PageBuilder, heading: &str, simulation: Option<&Simulation>) {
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
pub(crate) fn moves(page: &mut PageBuilder, nodes: &[(NodeName, Text, Option<Text>)], changes: &[Change]) {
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
pub(crate) fn clear_preview(session: &Session, key: &FindingKey, width: usize) -> Vec<Line> {
    let Some(id) = session.live().finding(key).and_then(Finding::left_over) else { return Vec::new() };
    let mut page = PageBuilder::new(width);
    // The builder drops an empty line at the top, so it is added below.
    page.put(Line::of(Tone::Title, "If removed now (u), the cluster would:"));
    match session.clear_preview(id) {
        None if session.is_read_only() => return Vec::new(),
        None => page.note("no preview yet"),
        Some(Ok(simulation)) => put_simulation(&mut page, simulation),
        Some(Err(why)) => page.note(&format!("no preview: {why}")),
    }
    let mut lines = vec![Line::default()];
    lines.extend(page.into_lines());
    lines
}

fn step_sign(number: usize, at: Option<usize>) -> Line {
    match at {
        Some(at) if number < at => Line::of(Tone::Good, "  ● "),
        Some(at) if number == at => Line::of(Tone::Accent, "  ↻ "),
        _ => Line::of(Tone::Dim, "  · "),
    }
}

/// The exact commands; `at`: the running step.
pub(super) fn put_commands(page: &mut PageBuilder, plan: &ActionPlan, at: Option<usize>) {
    page.heading("Commands:");
    for (number, step) in plan.steps.iter().enumerate() {
        let host = if let StepNode::Node(node) = &step.at { node } else { &plan.asked.1 };
        let sign = step_sign(number, at);
        match page.layout() {
            CommandLayout::Folded => {
                page.hanging(sign, Line::plain(step.description.as_str()));
                let prompt = Line::plain("    ").and(Tone::Dim, format!("{host}# "));
                page.hanging(prompt, Line::of(Tone::Dim, step.argv.to_string()));
            }
            CommandLayout::Whole => {
                page.hanging(sign, Line::plain(format!("{}:", step.description_on(host))));
                page.unwrapped(Line::plain("    ").and(Tone::Dim, step.argv.to_string()));
            }
        }
        if let Some(wait) = &step.wait {
            page.hanging(Line::plain("    "), Line::of(Tone::Dim, format!("wait {}", wait.description)));
        }
    }
}
