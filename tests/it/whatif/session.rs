//! Rolling maintenance of all nodes in the simulator, controlled by keys; and the program `hatui what-if`.

use std::process::Command;
use std::time::Duration;

use hatui_action::sequence::rolling::by_hand::{RollingNodeState, RollingPhase};
use hatui_app::app::App;
use hatui_app::text::Key;
use hatui_test_harness::TempFolder;

use crate::support::key_session::Session;

fn phase(app: &App) -> &RollingPhase {
    app.rolling().expect("a maintenance").phase()
}

#[tokio::test(start_paused = true)]
async fn rolling_maintenance_of_a_simulated_cluster_waits_for_its_resyncs() {
    let mut session = Session::start("two-nodes").await;
    let minute = Duration::from_mins(1);
    session.press(&[Key::Char('R')]);
    for _ in 0..2 {
        session.until("safe to take away", minute, |app| matches!(phase(app), RollingPhase::Ready(_))).await;
        let node = session.app.rolling().unwrap().node().unwrap().clone();
        session.press(&[Key::Enter]);
        session.run_action("the standby").await;
        session.until("the node idle", minute, |app| *phase(app) == RollingPhase::Work).await;
        let runs = |app: &App| {
            let mut runs = false;
            for item in &app.session.live().state().status.as_ref().unwrap().resources {
                item.each_primitive(&mut |primitive| runs |= primitive.on.contains(&node));
            }
            runs
        };
        assert!(!runs(&session.app), "{node} is idle");
        session.press(&[Key::Enter]);
        session.run_action("the end of the standby").await;
        let is_done = |app: &App| {
            let stops = app.rolling().unwrap().stops();
            stops.iter().any(|stop| stop.node == node && stop.state == RollingNodeState::Done)
        };
        session.until("the node whole again", 10 * minute, is_done).await;
        let replicas = &session.app.session.live().state().replicas;
        let volumes = replicas.iter().flat_map(|replica| &replica.volumes);
        assert!(volumes.into_iter().all(|volume| volume.up_to_date() == 2), "{replicas:?}");
    }
    assert_eq!(*phase(&session.app), RollingPhase::Done);
}

#[tokio::test(start_paused = true)]
async fn marks_are_removed_when_the_action_starts() {
    let mut session = Session::start("three-nodes").await;
    let marked = |session: &Session| session.app.screen().marked.len();
    session.press(&[Key::Char(' '), Key::Char('s'), Key::Esc]);
    assert_eq!(marked(&session), 1, "the action was not started");
    session.press(&[Key::Char('s')]);
    session.confirm("the standby").await;
    assert_eq!(marked(&session), 0);
}

fn what_if(args: &[&str]) -> (Option<i32>, String, String) {
    let home = TempFolder::new("what-if");
    let output = Command::new(env!("CARGO_BIN_EXE_hatui"))
        .arg("what-if")
        .args(args)
        .env("HOME", &home)
        .env("LC_ALL", "C.UTF-8")
        .env_remove("HATUI_CONFIG")
        .output()
        .unwrap();
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    (output.status.code(), text(&output.stdout), text(&output.stderr))
}

#[test]
fn what_if_exit_code_matches_answer() {
    let table: &[(&[&str], i32, &str)] = &[
        (&["matrix", "--demo", "two-nodes"], 0, ": 9 recover "),
        (&["matrix", "--demo", "three-nodes"], 2, "quorum would be lost"),
        (&["node-down", "ha-node-1", "--demo", "two-nodes"], 0, "promote store on ha-node-2"),
        (&["node-down", "ha-node-1", "ha-node-2", "--demo", "three-nodes"], 2, "stays down"),
        (&["link-down", "0", "--demo", "two-nodes"], 0, "only link 1 left"),
        (&["resource-fail", "web-ip", "--demo", "two-nodes"], 0, "recover web-ip on ha-node-1"),
        (&["reboot", "ha-node-2", "--demo", "two-nodes"], 0, "ha-node-2: yes"),
        (&["node-down", "nobody", "--demo", "two-nodes"], 64, "no such node: nobody"),
        (&["node-down", "--demo", "two-nodes"], 64, "node-down NODE"),
        (&["link-down", "x", "--demo", "two-nodes"], 64, "link-down NUMBER"),
        (&["resource-fail", "web", "ha-node-2", "--demo", "two-nodes"], 64, "web does not run on ha-node-2"),
    ];
    for (args, code, expected) in table {
        let (exit, out, err) = what_if(args);
        assert_eq!(exit, Some(*code), "{args:?}\n{out}{err}");
        assert!(out.contains(expected) || err.contains(expected), "{args:?}\n{out}{err}");
    }
    let (_, out, err) = what_if(&["reboot", "--json", "--demo", "two-nodes"]);
    let expected: serde_json::Value = serde_json::from_str(&out).unwrap();
    assert_eq!((expected["simulated"].as_bool(), expected["complete"].as_bool()), (Some(true), Some(true)));
    assert_eq!(err, "", "no progress output without a terminal");
}
