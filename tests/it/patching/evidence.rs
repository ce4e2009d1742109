//! What a run waits for before it takes a further node: the monitors, and the answers to its client.

use std::time::Duration;

use hatui_action::sequence::drill::client::{ClientChoice, ClientTarget};
use hatui_app::text::Key;
use hatui_base::wire::Argv;
use hatui_sim::{Fault, FaultTarget, Scenario};
use hatui_ui::report::rolling::{rolling_json, rolling_record};
use hatui_ui::report::run_record::RecordContext;

use super::{TWO_NODES, begin, order, page, restarted, serves, until_shown};
use crate::support::key_session::Session;

const DONE: &str = "done: the cluster is fully redundant";
const APP_MONITOR: &str = r#"<op name="monitor" interval="10s" id="web-app-monitor-10s"/>"#;

async fn pair_with(old: &str, new: &str) -> Session {
    assert!(TWO_NODES.contains(old));
    Session::start_in(&Scenario::from_toml(&TWO_NODES.replace(old, new)).unwrap(), |_| ()).await
}

async fn preview(session: &mut Session, rest: &str) -> String {
    order(session, rest);
    until_shown(session, "confirms all steps").await
}

fn report(session: &Session) -> String {
    let session = &session.app.session;
    rolling_record(session, session.patching().unwrap(), &RecordContext::default()).markdown()
}

fn has_run_on_last_node(result: &str) -> bool {
    result.contains("ha-node-1 │")
}

#[tokio::test(start_paused = true)]
async fn services_work_on_the_finished_node_before_the_next_one_leaves() {
    for (rest, wait) in [
        ("-- true", Some(40)),
        ("--soak 45s -- true", Some(45)),
        ("--soak 0 -- true", None),
        ("--reboot always", Some(40)),
    ] {
        let mut session = Session::start("two-nodes").await;
        let preview = begin(&mut session, rest).await;
        assert_eq!(preview.contains("must work on the finished nodes"), wait.is_some(), "{preview}");
        assert!(!preview.contains('▲'), "{preview}");
        if let Some(wait) = wait {
            assert!(preview.contains(&format!("{wait} s before the turn of ha-node-1")), "{preview}");
            until_shown(&mut session, &format!("wait {wait} s, to see")).await;
            session.pass(Duration::from_secs(wait + 2)).await;
            let state = session.app.session.live().state();
            assert!(serves(&session, 1) && state.nodes.iter().all(|row| row.state.word() == "online"));
            assert!(state.replicas.iter().all(hatui_model::model::ReplicaSet::is_in_sync));
        }
        until_shown(&mut session, DONE).await;
        assert!(!session.demo.with_sim(|sim| sim.is_configured(0, "hatui-ban-web-on-ha-node-1")));
    }
}

#[tokio::test(start_paused = true)]
async fn soak_time_covers_the_slowest_monitor_or_the_preview_names_it() {
    // The longest interval and the longest timeout belong to different monitors.
    let two = r#"<op name="monitor" interval="50s" timeout="5s" id="a"/><op name="monitor" interval="30s" timeout="45s" id="b"/>"#;
    let slow = r#"<op name="monitor" interval="5min" timeout="60s" id="a"/>"#;
    for (monitors, rest, milliseconds, fix) in [
        (two, "-- true", 75_000, None),
        (two, "--soak 60s -- true", 60_000, Some("add --soak 75")),
        (slow, "-- true", 300_000, Some("add --soak 360")),
        (slow, "--soak 360s -- true", 360_000, None),
    ] {
        let mut session = pair_with(APP_MONITOR, monitors).await;
        let preview = preview(&mut session, rest).await;
        let json = rolling_json(&session.app.session, &RecordContext::default(), None);
        assert!(json.contains(&format!("\"soak_ms\": {milliseconds},")), "{json}");
        assert_eq!(preview.contains("to find a hang of web-app"), fix.is_some(), "{preview}");
        assert!(fix.is_none_or(|fix| preview.contains(fix)), "{preview}");
    }
}

#[tokio::test(start_paused = true)]
async fn soak_time_without_a_further_node_is_named() {
    let mut session = Session::start("two-nodes").await;
    assert!(preview(&mut session, "ha-node-2 --soak 600s -- true").await.contains("--soak has no effect"));
}

#[tokio::test(start_paused = true)]
async fn resume_keeps_the_soak_time_unless_it_names_another() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, "--soak 55s -- true").await;
    until_shown(&mut session, "ha-node-2: run").await;
    let mut session = restarted(session).await;
    for (rest, wait) in [("--resume", "55 s"), ("--resume --soak 50s", "50 s")] {
        let preview = preview(&mut session, rest).await;
        assert!(preview.contains(&format!("{wait} before the turn of ha-node-1")), "{preview}");
    }
}

#[tokio::test(start_paused = true)]
async fn client_sends_only_around_moves_and_waits_and_is_in_the_report() {
    let mut session = Session::start("two-nodes").await;
    let preview = preview(&mut session, "--reboot always -- true").await;
    assert!(preview.contains("Client: asks http://10.10.0.100/"), "{preview}");
    session.pass(Duration::from_secs(2)).await;
    assert!(!session.sends_requests);
    session.press(&[Key::Char('y')]);
    for (moment, sends) in [
        ("ha-node-2: run", false),
        ("ha-node-2: reboot", false),
        ("to see that", true),
        ("ha-node-1: run", false),
        (DONE, false),
    ] {
        until_shown(&mut session, moment).await;
        assert_eq!(session.sends_requests, sends, "{moment}");
    }
    let json: serde_json::Value =
        serde_json::from_str(&rolling_json(&session.app.session, &RecordContext::default(), None)).unwrap();
    let [first, last] = [0, 1].map(|node| json["nodes"][node]["client_pauses"].as_array().unwrap().clone());
    assert!(first.is_empty() && last.len() == 1, "{json:#}");
    assert!((3000..9000).contains(&last[0]["length_ms"].as_u64().unwrap()), "{json:#}");
    let report = report(&session);
    assert!(report.contains(" s, client ") && !report.contains("no client has measured"), "{report}");
}

#[tokio::test(start_paused = true)]
async fn upgrade_that_fails_only_requests_spares_the_last_node() {
    let mut session = Session::start("two-nodes").await;
    session.demo.with_sim(|sim| sim.fail_requests(1, true));
    begin(&mut session, "--soak 20min -- true").await;
    until_shown(&mut session, "to see that").await;
    let began = session.clock.now();
    let result = until_shown(&mut session, "stopped at ha-node-1 (soak time): requests to web have failed").await;
    assert!(serves(&session, 0) && !has_run_on_last_node(&result), "{result}");
    assert!(session.clock.now().since(began) < Duration::from_mins(3), "the outage has lasted for the soak time");
}

#[tokio::test(start_paused = true)]
async fn run_goes_on_without_a_default_client_that_gets_no_answer() {
    let mut session = Session::start("two-nodes").await;
    session.demo.with_sim(|sim| (0..2).for_each(|node| sim.fail_requests(node, true)));
    let preview = begin(&mut session, "-- true").await;
    assert!(preview.contains("no answer from http://10.10.0.100/, so no requests are sent"), "{preview}");
    until_shown(&mut session, "to see that").await;
    assert!(!session.sends_requests);

    let mut session = restarted(session).await;
    begin(&mut session, "--resume").await;
    until_shown(&mut session, DONE).await;
    assert!(report(&session).contains("no client has measured"));
}

#[tokio::test(start_paused = true)]
async fn resume_does_not_drop_a_client_that_the_upgrade_has_silenced() {
    let mut session = Session::start("two-nodes").await;
    session.demo.with_sim(|sim| sim.fail_requests(1, true));
    begin(&mut session, "-- true").await;
    until_shown(&mut session, "to see that").await;
    let mut session = restarted(session).await;
    let preview = begin(&mut session, "--resume").await;
    assert!(preview.contains("which stops the run in its soak time"), "{preview}");
    let result = until_shown(&mut session, "stopped at ha-node-1 (soak time)").await;
    assert!(!has_run_on_last_node(&result) && result.contains("--client none"), "{result}");
}

#[tokio::test(start_paused = true)]
async fn preview_says_that_no_client_is_known() {
    let mut session =
        pair_with(r#"class="systemd" type="nginx""#, r#"class="ocf" provider="pacemaker" type="Dummy""#).await;
    let preview = preview(&mut session, "-- true").await;
    assert!(preview.contains("note: no client is known, so no requests are sent"), "{preview}");
}

#[tokio::test(start_paused = true)]
async fn saved_command_runs_only_after_the_confirmation_and_reaches_no_node() {
    let mut session = Session::start("two-nodes").await;
    let command = ClientTarget::Command(Argv::new("own-probe"));
    session.app.prepare_drills(Vec::new(), Ok(ClientChoice::Given(command)));
    order(&mut session, "-- true");
    while !page(&session.app).contains("confirms all steps") {
        session.pass(Duration::from_millis(50)).await;
        assert!(!session.sends_requests && !page(&session.app).contains("refused"));
    }
    session.pass(Duration::from_secs(2)).await;
    session.press(&[Key::Char('y')]);
    until_shown(&mut session, "to see that").await;
    assert!(session.sends_requests);
    assert!(session.app.session.commands().all(|(_, line)| !line.description.contains("own-probe")));

    let mut session = restarted(session).await;
    let other = ClientTarget::Url("http://10.10.0.100/shop".to_owned());
    session.app.prepare_drills(Vec::new(), Ok(ClientChoice::Given(other)));
    assert!(preview(&mut session, "--resume").await.contains("Client: asks http://10.10.0.100/shop"));
}

#[tokio::test(start_paused = true)]
async fn resume_does_not_replace_a_chosen_client_by_the_default() {
    let mut session = Session::start("two-nodes").await;
    let shop = ClientTarget::Url("http://10.10.0.100/shop".to_owned());
    session.app.prepare_drills(Vec::new(), Ok(ClientChoice::Given(shop)));
    begin(&mut session, "-- true").await;
    until_shown(&mut session, "to see that").await;

    let mut session = restarted(session).await;
    order(&mut session, "--resume");
    let refusal = until_shown(&mut session, "this run began with a client of its own").await;
    assert!(refusal.contains("--client none") && !refusal.contains("confirms all steps"), "{refusal}");

    let mut session = restarted(session).await;
    session.app.prepare_drills(Vec::new(), Ok(ClientChoice::Nothing));
    begin(&mut session, "--resume").await;
    until_shown(&mut session, DONE).await;
}

#[tokio::test(start_paused = true)]
async fn client_tests_the_service_whose_address_it_asks() {
    const WEB: &str = r#"<group id="web">"#;
    const MAIL: &str = r#"<primitive id="mail-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="mail-values"><nvpair id="mail-address" name="ip" value="10.10.0.101"/></instance_attributes>
        <operations><op name="monitor" interval="10s" id="mail-monitor"/></operations></primitive>"#;
    let given = |address: &str| ClientChoice::Given(ClientTarget::Url(format!("http://{address}/")));
    for (choice, expected) in [
        (ClientChoice::Proposed, "to test web"),
        (given("10.10.0.100"), "to test web"),
        (given("10.10.0.101"), "to test mail-ip"),
    ] {
        let mut session = pair_with(WEB, &format!("{MAIL}{WEB}")).await;
        session.app.prepare_drills(Vec::new(), Ok(choice));
        let preview = preview(&mut session, "-- true").await;
        assert!(preview.contains(expected), "{preview}");
    }
}

/// The failure comes when the sound node has left, and Pacemaker restarts the service while that node returns.
#[tokio::test(start_paused = true)]
async fn recovery_of_a_service_does_not_keep_the_sound_node_in_standby() {
    for seconds in [0, 3, 6, 9] {
        let mut session = Session::start("two-nodes").await;
        begin(&mut session, "-- true").await;
        until_shown(&mut session, "to see that").await;
        session.pass(Duration::from_secs(34 + seconds)).await;
        session.demo.with_sim(|sim| {
            sim.crash_after_start(1, "web-app", Duration::from_secs(2));
            sim.inject(&Fault { what: FaultTarget::Resource("web-app".into()), repairs: false });
        });
        let result = until_shown(&mut session, "stopped at ha-node-1").await;
        let is_online = session.app.session.live().state().nodes.iter().all(|row| row.state.word() == "online");
        assert!(is_online && !result.contains("would interrupt"), "{seconds}: {result}");
    }
}
