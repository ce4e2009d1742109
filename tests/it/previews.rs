//! Golden previews: a command in a situation, and the simulation of the cluster → the plan with its remarks.

mod clipboard;
mod daemons;
mod move_back;
mod program;
mod real;
mod rows;
pub(crate) mod short_simulations;
mod time;
mod versions;

use std::fmt::Write as _;

use crate::support::golden::assert_golden;
use crate::support::world::World;
use hatui_action::action::Danger;
use hatui_action::action::catalog::plan;
use hatui_action::action::plan::ActionPlan;
use hatui_action::forecast::preview::{Preview, phrase};
use hatui_action::situation::Situation;
use hatui_action::situation::remark::RemarkLevel;
use hatui_action::syntax::parse;
use hatui_model::model::{Item, Role};

/// The plan after its preview, as text.
fn preview_text(plan: &ActionPlan, preview: &Preview, situation: Situation<'_>) -> String {
    let mut text = String::new();
    let danger = match plan.confirmation.danger {
        _ if plan.refused() => "refused".to_owned(),
        Danger::Confirm => "confirm".to_owned(),
        Danger::Name => format!("type {}", plan.confirmation.name),
        Danger::Statement => format!("type {}, and confirm: {}", plan.confirmation.name, plan.confirmation.statement),
    };
    let _ = writeln!(text, "  {} [{danger}]", plan.title);
    for remark in &plan.remarks {
        let level = match remark.level {
            RemarkLevel::Note => "note",
            RemarkLevel::Warn => "warn",
            RemarkLevel::Raise => "raise",
            RemarkLevel::Refuse => "refuse",
        };
        let fix = remark.fix.as_ref().map_or_else(String::new, |fix| format!(" ({fix})"));
        let _ = writeln!(text, "    {level}: {}{fix}", remark.text);
    }
    let phrases = |changes: &[hatui_model::model::Change]| changes.iter().map(phrase).collect::<Vec<_>>().join("; ");
    let _ = writeln!(text, "  first: {}", phrases(preview.changes()));
    if let Some(cleared) = &preview.cleared {
        let _ = writeln!(text, "  then: {}", phrases(cleared.changes.as_deref().unwrap_or_default()));
    }
    if let Some(why) = &preview.then_unknown {
        let _ = writeln!(text, "  then: unknown: {why}");
    }
    let down: Vec<String> = preview.stays_down(situation).iter().map(ToString::to_string).collect();
    if !down.is_empty() {
        let _ = writeln!(text, "  stays down: {}", down.join(", "));
    }
    let budget = preview.budget(situation).map_or_else(|| "unknown".to_owned(), |it| format!("{} s", it.as_secs()));
    let _ = writeln!(text, "  at most: {budget}");
    text
}

fn row(command: &str, stages: &str, world: &World) -> String {
    let situation = world.situation();
    let intent = parse(command, situation).unwrap_or_else(|error| panic!("{command}: {error}"));
    let outcome = match plan(&intent, situation) {
        Err(refusal) => format!("  REFUSED WITHOUT A PREVIEW: {refusal}\n"),
        Ok(plan) => {
            let preview = Preview::of(short_simulations::preview_output(stages, world));
            preview_text(&plan.previewed(&preview, situation), &preview, situation)
        }
    };
    format!("> {command}\n  cluster: {stages}\n{outcome}")
}

#[test]
fn previews_match_goldens() {
    for (name, situation, rows) in rows::ROWS {
        let world = World::named(situation);
        let mut text = format!("{}\n", world.name.trim_start_matches("plans: "));
        for (command, stages) in *rows {
            text.push('\n');
            text.push_str(&row(command, stages, &world));
        }
        assert_golden("previews", *name, text);
    }
}

#[test]
fn confirming_lost_node_warns_of_stale_standalone_copy() {
    let world = World::named("plans: a node is lost after its copies were disconnected");
    let text = row("stonith confirm ha-node-1", "promote store ha-node-2", &world);
    for expected in [
        "raise: store on ha-node-2: StandAlone, may be older than the copy on ha-node-1",
        "warn: fencing of ha-node-1 failed: No route to host (check the fence device, then try again: fence ha-node-1)",
    ] {
        assert!(text.contains(expected), "{expected} is not in\n{text}");
    }
}

#[test]
fn without_a_preview_a_restart_restores_the_target_role_in_the_status() {
    let mut world = World::named("three nodes, healthy");
    world.status(|status| {
        for item in &mut status.resources {
            if let Item::Group(group) = item {
                group.members.iter_mut().for_each(|member| member.target = Some(Role::Started));
            }
        }
    });
    world.use_sudo_rules();
    let situation = world.situation();
    let intent = parse("resource restart web-ip", situation).unwrap();
    let plan = plan(&intent, situation).unwrap().previewed(&Preview::missing("not started"), situation);
    let last = plan.commands().last().unwrap().to_string();
    assert_eq!(last, "crm_resource -r web-ip --meta -p target-role -v Started");
}
