//! What `hatui notify` tells beside faults, drills and rolling runs, and what the other views say about planned work.

use std::time::Duration;

use hatui::runtime::Clock;
use hatui::runtime::state::StateDir;
use hatui::transport::SimulatedCluster;
use hatui_app::app::HistoryState;
use hatui_app::session::CheckScope;
use hatui_app::session::effect::ReportFormat;
use hatui_app::session::messages::{MessageTimes, MessageWatch};
use hatui_base::wire::Argv;
use hatui_sim::{Fault, FaultTarget, Scenario, Sim};
use hatui_ui::report::message::{ClusterMessage, MessageFormat};
use hatui_ui::report::{self, TextOptions};
use serde_json::Value;

use crate::support::key_session::{START, Session};
use crate::{drill, patching};

const DONE: &str = "done: the cluster is fully redundant";

/// A second hatui, which only watches.
struct Watcher {
    session: Session,
    watch: MessageWatch,
    sent: Vec<Value>,
}

async fn pair() -> Session {
    cluster("two-nodes").await
}

async fn cluster(scenario: &str) -> Session {
    let clock = Clock::starting_at(START);
    let sim = Sim::with_records(&Scenario::named(scenario).unwrap(), 7, START);
    let mut session = Session::on(SimulatedCluster::new(sim, move || clock.now()), clock, StateDir::nowhere());
    session.until_live().await;
    session
}

impl Watcher {
    fn of(mut session: Session, hold_s: u64) -> Self {
        for effect in session.app.session.check(CheckScope::Failover) {
            session.perform(effect);
        }
        let times = MessageTimes { hold: Duration::from_secs(hold_s), heartbeat: None };
        Self { watch: MessageWatch::new(times, session.clock.now()), session, sent: Vec::new() }
    }

    async fn pass(&mut self, seconds: u64) {
        for _ in 0..seconds * 2 {
            self.session.pass(Duration::from_millis(500)).await;
            let session = &self.session.app.session;
            if let Some(due) = self.watch.due(session) {
                let json = ClusterMessage::of(session, "shop", due, false).render(&MessageFormat::Json);
                self.sent.push(serde_json::from_str(&json).unwrap());
            }
        }
    }

    /// Watches while another session works.
    async fn beside<T>(&mut self, work: impl Future<Output = T>) -> T {
        tokio::select! {
            result = work => result,
            () = self.pass(7200) => panic!("the work has not ended"),
        }
    }

    fn inject(&self, what: FaultTarget, repairs: bool) {
        self.session.demo.with_sim(|sim| sim.inject(&Fault { what, repairs }));
    }

    /// Asserts the kinds of the messages since the last call, and returns their texts.
    #[track_caller]
    fn expect(&mut self, kinds: &[&str]) -> Vec<String> {
        let sent = std::mem::take(&mut self.sent);
        let texts: Vec<String> = sent.iter().map(|message| message["text"].as_str().unwrap().to_owned()).collect();
        let own: Vec<_> = sent.iter().map(|message| message["kind"].as_str().unwrap()).collect();
        assert_eq!(own, kinds, "{}", texts.join("\n"));
        texts
    }

    fn status(&self) -> String {
        let session = &self.session.app.session;
        report::text(session.live(), None, session.now(), &TextOptions { width: 300, ..TextOptions::default() })
    }

    fn metrics(&self) -> String {
        report::metrics::text(&self.session.app.session, "shop")
    }

    async fn history(&mut self, format: ReportFormat) -> String {
        let HistoryState::Read(history) = self.session.read_history().await else { panic!("no history") };
        report::history::report(&history, &history.incidents, format, false)
    }
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part} is not in:\n{text}");
    }
}

#[tokio::test(start_paused = true)]
async fn dead_node_is_told_at_once_and_its_return_when_it_has_held() {
    let mut watcher = Watcher::of(pair().await, 60);
    watcher.pass(70).await;
    watcher.expect(&[]);

    watcher.inject(FaultTarget::Death(0), false);
    watcher.pass(20).await;
    let texts = watcher.expect(&["outage", "fencing"]);
    assert_has(&texts[0], &["shop (SIMULATED): web is down", "ha-node-1"]);
    assert_has(&texts[1], &["shop (SIMULATED): ha-node-1 was fenced by ha-node-2"]);
    watcher.pass(200).await;
    let texts = watcher.expect(&["change"]);
    assert_has(
        &texts[0],
        &["DEGRADED: shop (SIMULATED): ha-node-1 OFFLINE", "fix: ", "web was down ", "web is no longer down"],
    );

    watcher.inject(FaultTarget::Death(0), true);
    watcher.inject(FaultTarget::Power(0), true);
    watcher.pass(200).await;
    let texts = watcher.expect(&["change", "recovery"]);
    assert_has(&texts[0], &["resync", "over: ha-node-1 OFFLINE"]);
    assert_has(&texts[1], &["HEALTHY: shop (SIMULATED): recovered"]);
}

#[tokio::test(start_paused = true)]
async fn silent_cluster_is_a_message_that_ends_no_finding() {
    let mut watcher = Watcher::of(pair().await, 10);
    watcher.inject(FaultTarget::Link(0, 1), false);
    watcher.pass(30).await;
    assert_has(&watcher.expect(&["change"])[0], &["new: link 1"]);

    let hang = |watcher: &Watcher, hangs| {
        (0..2).for_each(|node| watcher.session.demo.with_sim(|sim| sim.hang_login(node, hangs)));
    };
    hang(&watcher, true);
    watcher.pass(120).await;
    let texts = watcher.expect(&["change"]);
    assert!(texts[0].starts_with("UNKNOWN: shop (SIMULATED): ") && !texts[0].contains("over: "), "{}", texts[0]);

    watcher.inject(FaultTarget::Link(0, 1), true);
    hang(&watcher, false);
    watcher.pass(90).await;
    assert_has(&watcher.expect(&["recovery"])[0], &["over: link 1"]);
}

#[tokio::test(start_paused = true)]
async fn link_that_flaps_is_one_message() {
    let mut watcher = Watcher::of(pair().await, 60);
    for round in 0..24 {
        watcher.inject(FaultTarget::Link(0, 1), round % 2 == 1);
        watcher.pass(15).await;
    }
    assert_has(&watcher.expect(&["change"])[0], &["comes and goes: link 1"]);
    watcher.pass(70).await;
    watcher.expect(&["recovery"]);
}

#[tokio::test(start_paused = true)]
async fn heartbeat_follows_a_time_without_messages() {
    let mut watcher = Watcher::of(pair().await, 60);
    let times = MessageTimes { hold: Duration::from_mins(1), heartbeat: Some(Duration::from_secs(40)) };
    watcher.watch = MessageWatch::new(times, watcher.session.clock.now());
    watcher.pass(100).await;
    assert_has(&watcher.expect(&["heartbeat", "heartbeat"])[0], &["HEALTHY: shop (SIMULATED): heartbeat; 2 nodes"]);
}

#[tokio::test(start_paused = true)]
async fn rolling_run_that_goes_well_is_planned_in_all_views() {
    let mut operator = pair().await;
    let mut watcher = Watcher::of(operator.second().await, 5);
    watcher.beside(patching::begin(&mut operator, "--reboot always -- /root/upgrade.sh")).await;
    watcher.beside(patching::until_shown(&mut operator, "ha-node-2: reboot")).await;
    assert!(watcher.status().starts_with("PLANNED WORK: a rolling run by "), "{}", watcher.status());
    let gauges = [
        r#"hatui_planned_work{cluster="shop",kind="rolling",node="ha-node-2"} 1"#,
        r#"hatui_finding_planned{cluster="shop",id="node-offline",subject="ha-node-2"} 1"#,
    ];
    assert_has(&watcher.metrics(), &gauges);

    let has_bans =
        |app: &hatui_app::app::App| app.session.live().findings().iter().any(|own| own.left_over().is_some());
    watcher.beside(operator.until("the bans", Duration::from_mins(10), has_bans)).await;
    watcher.beside(operator.pass(Duration::from_secs(3))).await;
    let status = watcher.status();
    assert!(status.contains("Set by the rolling run") && !status.contains("cibadmin"), "{status}");

    watcher.beside(patching::until_shown(&mut operator, DONE)).await;
    watcher.pass(150).await;
    watcher.expect(&[]);
    assert_has(&watcher.metrics(), &[r#"hatui_last_downtime_planned{cluster="shop",service="web"} 1"#]);

    watcher.inject(FaultTarget::Resource("web-app".to_owned()), false);
    watcher.pass(40).await;
    assert_has(
        &watcher.history(ReportFormat::Text).await,
        &["Cause:      rolling run by ", "(planned ", ", unplanned "],
    );
    let history: Value = serde_json::from_str(&watcher.history(ReportFormat::Json).await).unwrap();
    let incidents = history["incidents"].as_array().unwrap();
    let (crash, earlier) = incidents.split_last().unwrap();
    assert!(crash["planned"] == false && earlier.iter().all(|own| own["planned"] == true), "{history:#}");
}

#[tokio::test(start_paused = true)]
async fn stopped_run_ends_the_silence() {
    let mut operator = pair().await;
    let mut watcher = Watcher::of(operator.second().await, 60);
    watcher.beside(patching::begin(&mut operator, "-- false")).await;
    watcher.beside(patching::until_shown(&mut operator, "stopped at ha-node-2 (command)")).await;
    watcher.pass(150).await;
    assert_has(&watcher.expect(&["change"])[0], &["RUN: a rolling run by ", "has stopped at ha-node-2"]);
    assert!(!watcher.metrics().contains("hatui_planned_work{"));
}

#[tokio::test(start_paused = true)]
async fn turn_of_a_killed_run_is_silent_for_half_an_hour() {
    let mut operator = pair().await;
    let mut watcher = Watcher::of(operator.second().await, 60);
    watcher.beside(patching::begin(&mut operator, "-- /root/upgrade.sh")).await;
    watcher.beside(patching::until_shown(&mut operator, "ha-node-2 │ (simulated")).await;
    drop(operator);
    watcher.pass(28 * 60).await;
    watcher.expect(&[]);
    watcher.pass(4 * 60).await;
    assert_has(&watcher.expect(&["change"])[0], &["new: ha-node-2 up, cluster stack not running"]);
}

#[tokio::test(start_paused = true)]
async fn fencing_that_a_run_has_not_ordered_is_told_and_unplanned() {
    let mut operator = pair().await;
    let mut watcher = Watcher::of(operator.second().await, 60);
    watcher.beside(patching::begin(&mut operator, "-- /root/upgrade.sh")).await;
    watcher.beside(patching::until_shown(&mut operator, "ha-node-2 │ (simulated")).await;
    drop(operator);
    watcher.session.run_on_first_node(Argv::new("stonith_admin").args(["--reboot", "ha-node-2"]));
    watcher.pass(20).await;
    assert_has(&watcher.expect(&["fencing"])[0], &["ha-node-2 was fenced", "RUN: a rolling run"]);
    assert_has(&watcher.history(ReportFormat::Json).await, &["it had not ordered the fencing of ha-node-2"]);
}

#[tokio::test(start_paused = true)]
async fn lost_quorum_or_a_cluster_that_is_down_ends_the_silence_of_a_turn() {
    for (stopped, rule) in [(0..1, "no-quorum"), (0..2, "cluster-down")] {
        let mut operator = cluster("three-nodes").await;
        let mut watcher = Watcher::of(operator.second().await, 120);
        watcher.beside(patching::begin(&mut operator, "-- /root/upgrade.sh")).await;
        watcher.beside(patching::until_shown(&mut operator, "ha-node-3 │ (simulated")).await;
        drop(operator);
        assert!(watcher.session.app.session.live().planned_turn().is_some());
        stopped.for_each(|node| watcher.inject(FaultTarget::Stack(node), false));
        watcher.pass(40).await;
        let status = crate::causes::status(&watcher.session.app);
        assert!(watcher.session.finding(rule).is_some() && !status.contains("PLANNED WORK"), "{status}");
    }
}

#[tokio::test(start_paused = true)]
async fn service_that_stays_down_in_a_turn_is_told() {
    let mut operator = pair().await;
    let mut watcher = Watcher::of(operator.second().await, 120);
    watcher.beside(patching::begin(&mut operator, "-- /root/upgrade.sh")).await;
    watcher.beside(patching::until_shown(&mut operator, "ha-node-2 │ (simulated")).await;
    drop(operator);
    watcher.session.run_on_first_node(Argv::new("crm_resource").args(["--ban", "-r", "web", "-N", "ha-node-1"]));
    watcher.pass(75).await;
    assert_has(&watcher.expect(&["outage"])[0], &["web is down"]);
}

#[tokio::test(start_paused = true)]
async fn faults_of_a_drill_send_no_message_and_name_it_in_the_history() {
    let operator = pair().await;
    let mut watcher = Watcher::of(operator.second().await, 10);
    let mut operator = watcher.beside(drill::begin_drill(operator, &[])).await;
    for key in ['k', 'm', 'a', 'l'] {
        watcher.beside(drill::cause(&mut operator, key)).await;
        watcher.beside(drill::until_shown(&mut operator, drill::WHOLE)).await;
    }
    watcher.pass(30).await;
    watcher.expect(&[]);
    let history = watcher.history(ReportFormat::Text).await;
    assert_has(&history, &["Cause:      drill by ", "(all planned)"]);
    assert!(!history.contains("unplanned"), "{history}");
}

#[tokio::test(start_paused = true)]
async fn failure_that_a_drill_has_not_caused_is_told_and_unplanned() {
    let operator = pair().await;
    let mut watcher = Watcher::of(operator.second().await, 10);
    let mut operator = watcher.beside(drill::begin_drill(operator, &[])).await;
    watcher.beside(drill::cause(&mut operator, 'a')).await;
    watcher.beside(operator.pass(Duration::from_secs(2))).await;
    drop(operator);
    watcher.inject(FaultTarget::Resource("web-ip".to_owned()), false);
    watcher.pass(60).await;
    assert!(watcher.sent.iter().any(|message| message["text"].as_str().unwrap().contains("web-ip")));
    assert_has(&watcher.history(ReportFormat::Json).await, &["\"deviation\": \"web-ip failed"]);
}

#[tokio::test(start_paused = true)]
async fn fence_device_that_is_disabled_in_a_turn_is_told() {
    let mut operator = pair().await;
    let mut watcher = Watcher::of(operator.second().await, 10);
    watcher.beside(patching::begin(&mut operator, "-- /root/upgrade.sh")).await;
    watcher.beside(patching::until_shown(&mut operator, "ha-node-2 │ (simulated")).await;
    drop(operator);
    let stop = ["-r", "fence-ha-node-2", "--meta", "-p", "target-role", "-v", "Stopped"];
    watcher.session.run_on_first_node(Argv::new("crm_resource").args(stop));
    watcher.pass(40).await;
    assert_has(&watcher.expect(&["change"])[0], &["fence device fence-ha-node-2 disabled"]);
}

#[tokio::test(start_paused = true)]
async fn incident_has_the_command_for_a_vendor() {
    let mut watcher = Watcher::of(pair().await, 60);
    watcher.inject(FaultTarget::Resource("web-app".to_owned()), false);
    watcher.pass(40).await;
    for format in [ReportFormat::Text, ReportFormat::Markdown, ReportFormat::Json] {
        let command = "crm_report -S -f '2026-01-05 13:45 UTC' -t '2026-01-05 14:15 UTC'";
        assert_has(&watcher.history(format).await, &[command, "SNMP"]);
    }
}
