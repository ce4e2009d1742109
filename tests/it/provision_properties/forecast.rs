//! The forecast in a plan. Simulated machines have no scheduler, so the simulated cluster with the same nodes answers.

use std::time::Duration;

use hatui_action::forecast::preview::PreviewStep;
use hatui_app::text::Key;
use hatui_base::wire::Argv;
use hatui_provision::{forecast_steps, plan};
use hatui_sim::Scenario;
use hatui_ui::report::overview_text;

use super::changes::edit;
use super::operator::Operator;
use crate::support::key_session::Session;

fn changed_to(features: &str) -> Operator {
    let mut operator = Operator::of("");
    edit(&mut operator.deployment, features);
    operator
}

fn question(operator: &mut Operator) -> Option<Vec<PreviewStep>> {
    let facts = operator.deployment.read();
    let spec = &operator.deployment.spec;
    forecast_steps(spec, &facts, &plan(spec, &facts))
}

/// Checks the first screen of the plan, with the forecast of a session.
async fn assert_shown(operator: &mut Operator, session: &mut Session, parts: &[&str]) {
    for effect in session.app.session.forecast_impact(question(operator).unwrap()) {
        session.perform(effect);
    }
    session.until("the forecast", Duration::from_mins(1), |app| app.session.impact().is_some()).await;

    let mut facts = operator.deployment.read();
    facts.add_impact(session.app.session.impact().unwrap());
    let spec = &operator.deployment.spec;
    let text = overview_text(spec, &facts, &plan(spec, &facts), false);
    assert!(parts.iter().all(|part| text.contains(part)), "{parts:?}\n{text}");
}

#[tokio::test(start_paused = true)]
async fn only_an_answer_of_the_scheduler_gives_no_downtime() {
    let mut operator = changed_to("link");
    // The plan is merged into the demo's configuration, and no id may be there twice.
    let scenario = include_str!("../../../crates/sim/src/scenarios/two-nodes.toml").replace("store-fs", "web-fs");
    let mut session = Session::start_in(&Scenario::from_toml(&scenario).unwrap(), |_| ()).await;
    assert_shown(&mut operator, &mut session, &["interrupts:  nothing", "no downtime"]).await;

    let mut unconnected = session.kill_and_restart(hatui::runtime::state::StateDir::nowhere());
    assert_shown(&mut operator, &mut unconnected, &["interrupts:  downtime unknown: no connected node"]).await;
}

#[tokio::test(start_paused = true)]
async fn restart_under_a_mount_by_hand_is_refused() {
    let scenario = Scenario::named("two-nodes").unwrap();
    let mut session = Session::start_in(&scenario, |sim| assert!(sim.mount_by_hand(0, 0))).await;
    session.pass(Duration::from_secs(2)).await;
    assert_shown(&mut changed_to("udpu"), &mut session, &["refused", "/mnt", "end that work"]).await;
}

#[tokio::test(start_paused = true)]
async fn start_of_a_preferred_node_names_the_move_back() {
    let mut operator = Operator::of("");
    operator.shell("ha-node-2", "systemctl stop pacemaker corosync", "");

    let mut session = Session::start("two-nodes").await;
    session.press(&":cluster stop ha-node-2".chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    session.run_until_verdict("the stop").await;
    let preference = r#"<rsc_location id="prefer" rsc="web" node="ha-node-2" score="INFINITY"/>"#;
    session
        .output_on_first_node(Argv::new("cibadmin").args([
            "--create",
            "--scope",
            "constraints",
            "--xml-text",
            preference,
        ]))
        .await;
    session.pass(Duration::from_secs(5)).await;
    assert_shown(&mut operator, &mut session, &["with downtime", "web is interrupted, and is then on ha-node-2"]).await;
}

#[test]
fn scheduler_is_asked_about_a_restored_setting_and_not_about_an_empty_plan() {
    let mut operator = Operator::of("");
    assert_eq!(question(&mut operator), None);

    operator.shell("ha-node-1", "crm_attribute -t crm_config -n no-quorum-policy -v freeze", "");
    let args: Vec<_> = question(&mut operator).unwrap().iter().flat_map(PreviewStep::args).collect();
    let line = args.join(" ");
    assert!(line.starts_with("try 5 cibadmin --modify --allow-create --xml-text <configuration>"), "{line}");
    assert!(line.contains(r#"name="no-quorum-policy" value="stop""#) && line.ends_with("plan 0"), "{line}");
}
