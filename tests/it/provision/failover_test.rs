//! The failover tests on a simulated cluster, and the programs that they run on the machines.

use std::io::Write as _;
use std::process::{Command, Stdio};
use std::time::Duration;

use hatui_action::sequence::drill::engine::DrillOutcome;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_base::wire::{Argv, Stamp};
use hatui_model::model::{NodeConnection, NodeName};
use hatui_provision::failover_test::client::ClientEvent;
use hatui_provision::failover_test::order::TestOrder;
use hatui_provision::failover_test::{FailoverTest, TestEvent};
use hatui_provision::failover_test::{TestPart, writer_argv};
use hatui_provision::spec::ServiceKind;
use hatui_provision::{Input, Job, Step};
use hatui_test_harness::{Sandbox, require_command};
use hatui_ui::report::failover_test::{failover_test_json, failover_test_text};
use regex::Regex;

use crate::support::key_session::{Session, stage};
use crate::support::provision_fixtures::{blank, existing, facts, golden};
use crate::support::provisioning::in_sandbox::InSandbox as _;

fn failover_test(parts: &[TestPart], now: Stamp) -> FailoverTest {
    let spec = existing();
    let facts = facts(crate::support::provisioning::volumes::with_files(&spec, [blank(&spec, 0), blank(&spec, 1)]));
    FailoverTest::new(&spec, facts, parts, now)
}

async fn two_nodes() -> Session {
    let mut session = Session::start("two-nodes").await;
    session.app = session.app.checking(hatui_app::session::CheckScope::Equipment);
    session
}

/// Performs the orders of a failover test on a simulated cluster. Returns the steps.
async fn run_test(session: &mut Session, test: &mut FailoverTest) -> Vec<Step> {
    run_test_with(session, test, |boots| boots.to_string(), Some).await
}

/// Runs a failover test; `id` gives the boot id for each number of restarts, and `found` the records that a client finds;
/// `None`: it cannot connect.
async fn run_test_with(
    session: &mut Session,
    test: &mut FailoverTest,
    id: fn(u32) -> String,
    mut found: impl FnMut(u64) -> Option<u64>,
) -> Vec<Step> {
    let (mut boots, mut is_lost) = ([0, 0], [false; 2]);
    let (mut is_writing, mut record, mut restored) = (false, 0, None);
    let mut steps = Vec::new();
    let mut client: Option<u64> = None;
    let start = session.clock.now();
    while test.outcome().is_none() {
        // A test that takes minutes waits for a timeout.
        let pause = if session.clock.now().since(start) > Duration::from_mins(4) { 5000 } else { 500 };
        session.pass(Duration::from_millis(pause)).await;
        let now = session.clock.now();
        for (at, name) in ["ha-node-1", "ha-node-2"].into_iter().enumerate() {
            let row = session.app.session.live().state().node(&NodeName::new(name));
            let is_off = row.is_some_and(|row| matches!(row.sight, NodeConnection::Lost { .. }));
            boots[at] += u32::from(is_lost[at] && !is_off);
            is_lost[at] = is_off;
        }
        if restored.is_some_and(|at| now >= at) {
            session.demo.inject('h').unwrap();
            restored = None;
        }
        if is_writing {
            record += 1;
            test.handle(TestEvent::Wrote(record), now);
        }
        if let Some(number) = &mut client {
            *number += 1;
            test.handle_client(0, ClientEvent::Acknowledged(*number), now);
        }
        match test.next_order(session.app.session.situation(), session.app.session.actions().stopwatch()) {
            Some(TestOrder::Act(intent)) => {
                is_writing = false;
                for effect in session.app.preview_action(&intent) {
                    session.perform(effect);
                }
                session.run_until_verdict(&intent.title()).await;
                let Some(Stage::Over { verdict, .. }) = stage(&session.app) else { panic!("not over") };
                let is_done = verdict.outcome.exit_code() < 2;
                let ended = if is_done { Ok(String::new()) } else { Err(verdict.notes.join("; ")) };
                test.handle(TestEvent::Ended(ended), session.clock.now());
                session.press(&[Key::Esc]);
            }
            Some(TestOrder::Run(step)) => {
                is_writing = false;
                // The demo offers to cut the power of the node with the service only.
                let name = step.description.rsplit(' ').next().unwrap();
                let is_offered =
                    session.demo.faults().iter().any(|offer| offer.description == format!("power off {name}"));
                let ended = if step.description.starts_with("cut the links") {
                    session.demo.inject('s').unwrap();
                    restored = Some(now + Duration::from_mins(2));
                    Ok(String::new())
                } else if step.description.starts_with("turn ") {
                    Ok(String::new())
                } else if is_offered {
                    session.demo.inject('k').unwrap();
                    Ok(String::new())
                } else {
                    Err("the demo cannot do that".to_owned())
                };
                test.handle(TestEvent::Ended(ended), now);
                steps.push(*step);
            }
            Some(TestOrder::Check) => {
                let ids = boots.map(id);
                let checked = if is_lost == [false; 2] { Ok(ids) } else { Err("a node is off".to_owned()) };
                test.handle(TestEvent::Checked(checked.map(Vec::from)), now);
            }
            Some(TestOrder::Write(_)) => {
                is_writing = true;
                test.handle(TestEvent::Found(record), now);
            }
            Some(TestOrder::Client(order)) => {
                let last = order.argv.as_slice().last().unwrap().parse().unwrap();
                let records = found(last);
                let event = records.map_or_else(|| ClientEvent::Ended("timeout".to_owned()), ClientEvent::Found);
                test.handle_client(0, event, now);
                client = records.and(Some(last));
            }
            None => {}
        }
    }
    steps
}

#[tokio::test(start_paused = true)]
async fn simulated_cluster_passes_failover_test() {
    let mut session = two_nodes().await;
    let mut test = failover_test(
        &[TestPart::Move, TestPart::FenceSecondary, TestPart::FencePrimary, TestPart::Power],
        session.clock.now(),
    );
    run_test(&mut session, &mut test).await;
    let spec = existing();
    let now = session.clock.now();
    let text = failover_test_text(&spec, &test, now, false);
    assert_eq!(test.outcome(), Some(&DrillOutcome::Proved), "{text}");
    assert_eq!(test.exit_code(), 1, "the power of one node was not cut:\n{text}");
    let numbers = Regex::new(r"\d+(\.\d)?(–\d+)? (s|min|records)\b").unwrap();
    golden("proof", numbers.replace_all(&text, "N $3"));
    golden("proof-markdown", numbers.replace_all(&failover_test_text(&spec, &test, now, true), "N $3"));
    let json: serde_json::Value = serde_json::from_str(&failover_test_json(&spec, &test, now)).unwrap();
    assert_eq!((json["state"].as_str(), json["tests"].as_array().map(Vec::len)), (Some("proved"), Some(4)));
}

/// The report of a test with a client. `network`: whom the database admits.
async fn report_with_client(network: &str, found: impl FnMut(u64) -> Option<u64>) -> String {
    let mut spec = existing();
    let facts = facts(crate::support::provisioning::volumes::with_files(&spec, [blank(&spec, 0), blank(&spec, 1)]));
    spec.volumes[0].service.kind = Some(ServiceKind::Postgresql);
    spec.volumes[0].service.clients = network.parse().ok().into_iter().collect();
    let mut session = two_nodes().await;
    let mut test = FailoverTest::new(&spec, facts, &[TestPart::Move], session.clock.now());
    run_test_with(&mut session, &mut test, |boots| boots.to_string(), found).await;
    failover_test_text(&spec, &test, session.clock.now(), false)
}

#[tokio::test(start_paused = true)]
async fn client_judges_a_move_and_the_move_back() {
    let report = report_with_client("0.0.0.0/0", Some).await;
    assert!(
        report.contains("move the service to ha-node-2") && report.contains("move the service to ha-node-1"),
        "{report}"
    );
    assert!(
        Regex::new(r"store: \d+ commits acknowledged, none lost, longest pause ").unwrap().is_match(&report),
        "{report}"
    );
}

#[tokio::test(start_paused = true)]
async fn record_that_the_client_misses_fails_test() {
    let report = report_with_client("0.0.0.0/0", |last| Some(last.min(5))).await;
    assert!(report.contains("failed: move the service to ha-node-2: data lost by the service on store"), "{report}");
    assert!(report.contains("number 6 is missing") && !report.contains("none lost"), "{report}");
}

#[tokio::test(start_paused = true)]
async fn client_has_three_attempts_to_begin() {
    for (failures, expected) in [(2, "none lost"), (3, "its client cannot use the service: timeout")] {
        let mut attempts = 0..;
        let report = report_with_client("0.0.0.0/0", |last| (attempts.next()? >= failures).then_some(last)).await;
        assert!(report.contains(expected), "{report}");
    }
}

#[tokio::test(start_paused = true)]
async fn report_without_a_client_says_that_only_the_volume_was_proved() {
    let report = report_with_client("203.0.113.0/24", |_| unreachable!()).await;
    assert!(report.contains("store: only the volume was proved: `clients` does not admit the nodes"), "{report}");
}

#[tokio::test(start_paused = true)]
async fn fencing_with_unchanged_boot_id_fails_test() {
    let mut session = two_nodes().await;
    let mut test = failover_test(&[TestPart::FenceSecondary], session.clock.now());
    run_test_with(&mut session, &mut test, |_| "same".to_owned(), Some).await;
    let Some(DrillOutcome::Failed(why)) = test.outcome() else { panic!("{:?}", test.outcome()) };
    assert!(why.contains("did not restart") && test.passed().is_empty(), "{why}");
}

#[test]
fn sbd_alone_has_no_tested_device() {
    let mut spec = existing();
    let facts = facts(crate::support::provisioning::volumes::with_files(&spec, [blank(&spec, 0), blank(&spec, 1)]));
    spec.fencing = None;
    assert!(!FailoverTest::new(&spec, facts, &TestPart::ALL, Stamp::from_secs(0)).has_tested_devices());
}

#[tokio::test(start_paused = true)]
async fn cut_links_are_restored_and_the_fenced_node_returns() {
    let mut session = two_nodes().await;
    let mut test = failover_test(&[TestPart::Links], session.clock.now());
    let steps = run_test(&mut session, &mut test).await;
    let text = failover_test_text(&existing(), &test, session.clock.now(), false);
    assert_eq!(test.outcome(), Some(&DrillOutcome::Proved), "{text}");
    assert!(
        text.contains("tests passed") && text.contains("not tested: move, fence-secondary, fence-primary, power\n"),
        "{text}"
    );
    assert_eq!(test.cleaning().len(), 2, "the volume may be on each node");
    assert_rules(steps.iter().find(|step| step.description.starts_with("cut the links")).unwrap());
}

/// The kernel accepts the rules that cut the links.
fn assert_rules(step: &Step) {
    let Job::Run(argv, Input::Text(rules)) = &step.job else { panic!("{step:?}") };
    golden("proof-links", rules);
    if !require_command(&["unshare", "--net", "ip", "xfrm", "policy", "list"]) {
        return;
    }
    let mut command = Command::new("unshare");
    command.args(["--net", "sh", "-c", "\"$@\" && ip xfrm policy list", "sh"]).args(argv.as_slice());
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(rules.as_bytes()).unwrap();
    let output = String::from_utf8(child.wait_with_output().unwrap().stdout).unwrap();
    assert_eq!(output.matches("action block").count(), rules.lines().count(), "{output}");
}

#[tokio::test(start_paused = true)]
async fn nothing_is_tested_on_a_cluster_that_is_not_healthy() {
    let mut session = two_nodes().await;
    session.demo.inject('d').unwrap();
    let mut test = failover_test(&[TestPart::Move], session.clock.now());
    assert!(run_test(&mut session, &mut test).await.is_empty());
    let Some(DrillOutcome::Failed(why)) = test.outcome() else { panic!("{:?}", test.outcome()) };
    assert!(why.contains("store: not all copies connected and UpToDate"), "{why}");
    assert_eq!((test.passed().len(), test.exit_code()), (0, 2));
}

#[tokio::test(start_paused = true)]
async fn failed_operation_ends_failover_test_at_once() {
    let mut session = two_nodes().await;
    session.demo.inject('a').unwrap();
    let has_failed =
        |app: &hatui_app::app::App| !app.session.live().state().status.as_ref().unwrap().failures.is_empty();
    session.until("the failure", Duration::from_mins(1), has_failed).await;
    let began = session.clock.now();
    let mut test = failover_test(&[TestPart::Move], began);
    run_test(&mut session, &mut test).await;
    assert!(matches!(test.outcome(), Some(DrillOutcome::Failed(why)) if why.contains("crm_resource --cleanup")));
    assert!(session.clock.now().since(began) < Duration::from_secs(10));
}

#[tokio::test(start_paused = true)]
async fn cancelled_failover_test_runs_nothing() {
    let mut session = two_nodes().await;
    let mut test = failover_test(&TestPart::ALL, session.clock.now());
    test.cancel();
    run_test(&mut session, &mut test).await;
    assert_eq!((test.outcome(), test.exit_code()), (Some(&DrillOutcome::Cancelled), 2));
    assert!(test.passed().is_empty() && test.untested() == TestPart::ALL);
}

#[test]
fn missing_record_after_failover_fails_test() {
    let now = Stamp::from_secs(1_800_000_000);
    for (found, is_lost) in [(6, false), (7, false), (5, true), (0, true)] {
        let mut test = failover_test(&TestPart::ALL, now);
        test.handle(TestEvent::Wrote(6), now);
        test.handle(TestEvent::Found(found), now);
        assert_eq!(matches!(test.outcome(), Some(DrillOutcome::Failed(_))), is_lost, "{found}");
    }
}

#[test]
fn records_are_numbered_and_written_to_the_volume_only() {
    let Some(sandbox) = Sandbox::start() else { return };
    sandbox.shell("mkdir -p /run/volume && mount -t tmpfs tmpfs /run/volume");
    let writer = writer_argv("/run/volume");
    // The standard input of the writer stays open until its first new record.
    sandbox.shell("mkfifo /run/written");
    let script = r#"{ cat; cat /run/written; } | "$@" |
        { read -r found && echo "$found" && read -r new && echo "$new"; : >/run/written; cat; }"#;
    let held = Argv::new("bash").args(["-o", "pipefail", "-c", script, "bash"]);
    let held = held.args(writer.as_slice().iter().cloned()).with_input(writer.input());
    let run = || {
        let (code, output) = sandbox.run(&held, b"");
        assert_eq!(code, Some(0), "{output}");
        output.lines().map(|line| line.parse().unwrap()).collect::<Vec<u64>>()
    };
    let (first, second) = (run(), run());
    assert!(first.len() > 1 && first[0] == 0, "{first:?}");
    assert_eq!(first.last(), second.first(), "{first:?}, {second:?}");
    sandbox.shell("umount /run/volume");
    assert_eq!(sandbox.run(&held, b"").0, Some(69));
    assert_eq!(sandbox.shell("ls -A /run/volume"), "");
}
