//! Running plans with a fault at each step: the commands, temporary changes that are left, and the verdict.

mod actions;
mod driver;
mod faults;
mod services;
mod stopwatch;
mod stories;

use std::fmt::Write as _;

use crate::support::golden::assert_golden;
use crate::support::world::World;
use actions::{ACTIONS, ActionCase, Effect};
use driver::{Report, drive, version};
use faults::{FAULTS, Fault};
use hatui_action::action::catalog::plan;
use hatui_action::action::{Execution, ExecutionOrder};
use hatui_action::forecast::preview::Preview;
use hatui_action::syntax::parse;
use hatui_base::wire::Exit;

/// The report as text.
fn report_text(report: &Report) -> String {
    let mut text = format!("  {} after {} s", report.verdict.outcome.word(), report.verdict.took.as_secs());
    if let hatui_action::action::Outcome::Moved(moved) = &report.verdict.outcome {
        for change in moved {
            let _ = write!(text, "; {change}");
        }
    }
    text.push('\n');
    for note in &report.verdict.notes {
        let _ = writeln!(text, "    - {note}");
    }
    let mut ran: Vec<String> = Vec::new();
    for same in report.ran.chunk_by(|a, b| a == b) {
        let times = if same.len() == 1 { String::new() } else { format!(" ({} times)", same.len()) };
        ran.push(format!("{} {}{times}", same[0].0 + 1, same[0].1));
    }
    let _ = writeln!(text, "    ran: {}", if ran.is_empty() { "nothing".to_owned() } else { ran.join(", ") });
    if !report.left.is_empty() {
        let left: Vec<String> =
            report.left.iter().map(hatui_action::action::journal::TemporaryChange::description).collect();
        let _ = writeln!(text, "    left: {}", left.join(", "));
    }
    text
}

/// Asserts the conditions that must hold with any fault.
fn assert_invariants(action: &str, fault: Fault, step: usize, report: &Report) {
    let what = format!("{action}: {fault:?} at step {}: {:?}", step + 1, report.verdict);
    // A command that may have run is never run again. Only an undo is, once the status has shown that it was lost.
    let is_shown_lost =
        matches!(fault, Fault::LostWithoutEffect | Fault::TimesOut) && report.undo_steps.contains(&step);
    for (at, (number, _)) in report.ran.iter().enumerate() {
        let mut before = report.ran[..at].iter().filter(|(other, _)| other == number);
        assert!(
            (is_shown_lost && *number == step) || before.all(|(_, exit)| exit.starts_with("not started")),
            "run again: {what}"
        );
    }
    // The action ends.
    assert!(report.verdict.took.as_secs() < 20 * 60, "it takes too long: {what}");
    // Each temporary change is undone, or the verdict reports it.
    let reported = report.verdict.notes.iter().any(|note| note.starts_with("not undone: "));
    assert_eq!(report.left.is_empty(), !reported, "the journal and the notes differ: {what}");
    // A constraint that still exists is in the journal.
    assert!(!report.lease_exists || reported || action == "move-for-good", "constraint left without a note: {what}");
    // If something had changed since the preview, nothing was run.
    if matches!(report.verdict.outcome, hatui_action::action::Outcome::Moved(_)) {
        assert!(report.ran.is_empty(), "command run after a change: {what}");
    }
    // What did not take effect was not undone either.
    let has = |text: &str| report.verdict.notes.iter().any(|note| note.contains(text));
    assert!(!has("it did not take effect") || !has("temporary changes were undone"), "contradiction: {what}");
    // Every verdict except a full success has a note.
    let moved = matches!(report.verdict.outcome, hatui_action::action::Outcome::Moved(_));
    let done = report.verdict.outcome == hatui_action::action::Outcome::Done;
    assert!(done || moved || !report.verdict.notes.is_empty(), "no cause given: {what}");
    // A service that is down against the preview is the first note, and a failure.
    if has("unexpected: ") {
        assert!(report.verdict.outcome.exit_code() >= 2 && report.verdict.notes[0].contains(" down; "), "{what}");
    }
    assert!(!report.ran_on_fence_target, "command run on the node to be fenced: {what}");
}

#[test]
fn every_step_of_every_plan_survives_every_fault() {
    for action in ACTIONS {
        let mut text = format!("{}\n", action.command);
        for fault in FAULTS {
            for step in 0..action.steps.len() {
                if fault.once && step > 0 {
                    continue;
                }
                let report = drive(action, fault.fault, step);
                assert_invariants(action.name, fault.fault, step, &report);
                let at =
                    if action.steps.len() == 1 || fault.once { String::new() } else { format!(", step {}", step + 1) };
                let _ = write!(text, "\n> {}{at}\n{}", fault.description, report_text(&report));
            }
        }
        assert_golden("plans", format!("executions-{}", action.name), text);
    }
}

#[test]
fn every_plan_succeeds_without_a_fault() {
    for action in ACTIONS {
        if action.name == "drbd-connect" {
            continue;
        }
        let report = drive(action, Fault::None, 0);
        assert_eq!(
            report.verdict.outcome,
            hatui_action::action::Outcome::Done,
            "{}: {:?}",
            action.name,
            report.verdict
        );
        assert_eq!(report.ran.len(), action.steps.len(), "{}", action.name);
        assert!(report.left.is_empty(), "{}", action.name);
    }
}

/// The end of a temporary standby does not change the configuration.
#[test]
fn two_node_online_succeeds_with_or_without_epoch_change() {
    let action = ActionCase {
        name: "online-of-two",
        situation: "plans: two nodes of three are in standby",
        command: "node online ha-node-2 ha-node-3",
        steps: &[
            Effect {
                immediate: "nodes = { ha-node-2 = \"online\" }",
                delayed: "resources = { \"db-clone+/db\" = [\"Promoted ha-node-1\", \"Unpromoted ha-node-2\", \"Stopped\"] }",
            },
            Effect {
                immediate: "nodes = { ha-node-3 = \"online\" }",
                delayed: "resources = { \"db-clone+/db\" = [\"Promoted ha-node-1\", \"Unpromoted ha-node-2\", \"Unpromoted ha-node-3\"] }",
            },
        ],
    };
    for fault in [Fault::None, Fault::EpochStays] {
        let report = drive(&action, fault, 0);
        assert_eq!(report.verdict.outcome, hatui_action::action::Outcome::Done, "{fault:?}: {:?}", report.verdict);
        assert_eq!(report.ran.len(), 2, "{fault:?}");
    }
    // A change by others is still detected.
    let report = drive(&action, Fault::ConfigurationMovesBefore, 1);
    assert_eq!(report.verdict.outcome, hatui_action::action::Outcome::NotDone, "{:?}", report.verdict);
    assert_eq!(report.ran.len(), 1);
}

/// A daemon that restarts refuses queries for a moment.
#[test]
fn failed_step_check_is_retried_after_pause() {
    let mut world = World::named("three nodes, healthy");
    let intent = parse("node standby ha-node-1", world.situation()).expect("an action");
    let preview = Preview { revision: Some(version(&world)), ..Preview::default() };
    let plan = plan(&intent, world.situation()).expect("a plan").previewed(&preview, world.situation());
    let (mut execution, mut orders) = Execution::begin(plan, &preview, world.situation());
    let mut checks = Vec::new();
    for second in 0..10 {
        for order in core::mem::take(&mut orders) {
            let ExecutionOrder::Run { tag, changes: false, .. } = order else {
                panic!("run without a check: {order:?}")
            };
            checks.push(second);
            let stderr = b"Could not connect to controller: Connection refused";
            let more = execution.ran(tag, &Exit::Code(102), b"", stderr, world.situation());
            assert!(more.is_empty(), "no pause: {more:?}");
        }
        world.advance(1);
        orders = execution.poll(world.situation());
    }
    assert_eq!(checks, [0, 1, 3]);
    let verdict = execution.verdict().expect("a verdict");
    assert!(verdict.notes[0].starts_with("CIB version unknown: exit 102"), "{verdict:?}");
}

/// The status shows the constraints up to some seconds late.
#[test]
fn cancelled_move_removes_constraint_despite_stale_status() {
    let mut world = World::named("plans: an earlier move left an expired constraint");
    let intent = parse("resource move web ha-node-2", world.situation()).expect("an action");
    let preview = Preview { revision: Some(version(&world)), ..Preview::default() };
    let plan = plan(&intent, world.situation()).expect("a plan").previewed(&preview, world.situation());
    let (mut execution, mut orders) = Execution::begin(plan, &preview, world.situation());
    let mut ran: Vec<String> = Vec::new();
    while ran.len() < 3 {
        let Some(order) = orders.pop() else {
            assert_eq!(ran.len(), 2, "{ran:?}");
            assert!(execution.cancel(world.situation()).is_empty() && execution.finishing().is_some());
            orders = execution.cancel(world.situation());
            assert!(!orders.is_empty() || execution.verdict().is_some(), "not cancelled");
            continue;
        };
        let ExecutionOrder::Run { tag, argv, changes, .. } = order else { continue };
        let mut cib = String::new();
        if changes {
            ran.push(argv.to_string());
            world.bump_epoch(1);
        } else {
            let version = version(&world);
            cib =
                format!("<cib admin_epoch=\"{}\" epoch=\"{}\" num_updates=\"0\"/>", version.admin_epoch, version.epoch);
        }
        orders = execution.ran(tag, &Exit::Code(0), cib.as_bytes(), b"", world.situation());
    }
    let [_, created, removed] = ran.as_slice() else { panic!("{ran:?}") };
    assert!(created.starts_with("cibadmin --create") && removed.starts_with("cibadmin --delete"), "{ran:?}");
}

#[test]
fn journal_tells_steps_with_the_same_description_apart() {
    let mut world = World::named("three nodes, healthy");
    let intent = parse("resource restart web", world.situation()).expect("an action");
    let mut plan = plan(&intent, world.situation()).expect("a plan");
    plan.steps[1].description = plan.steps[0].description.clone();
    let (mut execution, orders) = Execution::begin(plan, &Preview::default(), world.situation());
    let [ExecutionOrder::Remember(_), ExecutionOrder::Run { tag, .. }] = orders.as_slice() else {
        panic!("{orders:?}")
    };

    world.apply("resources = { 'web/web-fs' = 'Stopped target=Stopped', 'web/web-ip' = 'Stopped target=Stopped' }");
    let orders = execution.ran(*tag, &Exit::Code(0), b"", b"", world.situation());
    assert!(matches!(orders.as_slice(), [ExecutionOrder::Run { .. }]), "the start leaves nothing: {orders:?}");
}
