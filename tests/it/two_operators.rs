//! Two sessions that act on one simulated cluster.

use std::time::Duration;

use crate::support::reports::plan_text;
use hatui::runtime::state::StateDir;
use hatui_action::action::Outcome;
use hatui_action::syntax::parse;
use hatui_app::app::App;
use hatui_app::session::actions::Stage;

use crate::support::key_session::{Session, stage};

const MINUTE: Duration = Duration::from_mins(1);

async fn second_session(first: &Session) -> Session {
    let mut session = Session::on(first.demo.clone(), first.clock, StateDir::nowhere());
    session.until_live().await;
    session
}

async fn preview(session: &mut Session, command: &str) -> String {
    let intent = parse(command, session.app.session.situation()).unwrap();
    for effect in session.app.preview_action(&intent) {
        session.perform(effect);
    }
    let is_shown = |app: &App| matches!(stage(app), Some(Stage::Ready { .. } | Stage::Refused { .. }));
    session.until(command, MINUTE, is_shown).await;
    plan_text(&session.app, 200, false)
}

/// Confirms the preview, and waits for the verdict or a new preview.
async fn run(session: &mut Session) -> Option<Outcome> {
    let Some(Stage::Ready { plan, .. }) = stage(&session.app) else {
        panic!("{}", plan_text(&session.app, 200, false))
    };
    let name = plan.confirmation.name.clone();
    for effect in session.app.confirm_action(&name, true) {
        session.perform(effect);
    }
    outcome(session).await
}

async fn outcome(session: &mut Session) -> Option<Outcome> {
    session.until("the end", 2 * MINUTE, |app| !matches!(stage(app), Some(Stage::Running { .. }))).await;
    if let Some(Stage::Over { verdict, .. }) = stage(&session.app) { Some(verdict.outcome.clone()) } else { None }
}

/// The outcomes of two commands that are confirmed at the same moment; `None`: it was previewed again.
async fn at_once(one: &str, other: &str) -> [Option<Outcome>; 2] {
    let mut first = Session::start("two-nodes").await;
    let mut second = second_session(&first).await;
    // A fencing needs the status of the other node too.
    tokio::join!(first.pass(Duration::from_secs(5)), second.pass(Duration::from_secs(5)));
    tokio::join!(preview(&mut first, one), preview(&mut second, other));
    tokio::join!(run(&mut first), run(&mut second)).into()
}

#[tokio::test(start_paused = true)]
async fn one_of_two_simultaneous_actions_is_refused() {
    for (one, other) in [
        ("node standby ha-node-1", "node standby ha-node-2"),
        ("resource move web ha-node-2", "node maintenance ha-node-2"),
    ] {
        let outcomes = Box::pin(at_once(one, other)).await;
        assert!(outcomes.contains(&None) && outcomes.contains(&Some(Outcome::Done)), "{one}: {outcomes:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn fencing_is_not_refused_for_another_action() {
    let [_, fencing] = Box::pin(at_once("resource unmanage web-ip", "node fence ha-node-2")).await;
    assert!(fencing.is_some());
}

#[tokio::test(start_paused = true)]
async fn stop_during_the_restart_of_another_operator_is_told_of_it_and_lasts() {
    let text = include_str!("../../crates/sim/src/scenarios/two-nodes.toml").replace("stop = 1020", "stop = 15000");
    let mut first = Session::start_in(&hatui_sim::Scenario::from_toml(&text).unwrap(), |_| ()).await;
    preview(&mut first, "resource restart web-app").await;
    first.confirm("the restart").await;
    first.pass(Duration::from_secs(2)).await;

    let mut second = second_session(&first).await;
    let stop = async {
        for (command, told) in [
            ("resource restart web-app", "another action of hatui is stopping web-app"),
            ("resource stop web-app", "stopped only temporarily"),
        ] {
            let page = preview(&mut second, command).await;
            assert!(page.contains(told) && !page.contains("nothing to do"), "{page}");
        }
        run(&mut second).await
    };
    assert_eq!(tokio::join!(outcome(&mut first), stop), (Some(Outcome::NotDone), Some(Outcome::Done)));
    assert!(plan_text(&first.app, 200, false).contains("someone else has stopped it"));
    first.pass(MINUTE).await;
    assert!(first.demo.with_sim(|sim| sim.node_truth(0).serves.iter().all(|id| id != "web-app")));
}
