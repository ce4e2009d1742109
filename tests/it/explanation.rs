//! An incident has one explanation, and each view draws it.

use std::time::Duration;

use hatui_app::session::CheckScope;
use hatui_app::text::Line;
use hatui_base::wire::{Argv, Stamp};
use hatui_model::model::NodeName;
use hatui_model::model::cluster::findings::explanation::ExplanationScope;
use hatui_model::model::cluster::headline::headline;
use hatui_sim::{Fault, FaultTarget, Scenario, Sim};
use hatui_ui::report::{TextOptions, incident_lines, short_status_lines};

use crate::causes::why;
use crate::support::key_session::Session;

const WIDTH: usize = 400;

pub(crate) const TWO_NODES: &str = include_str!("../../crates/sim/src/scenarios/two-nodes.toml");

pub(crate) async fn pair() -> Session {
    cluster(TWO_NODES).await
}

pub(crate) async fn cluster(text: &str) -> Session {
    let scenario = Scenario::from_toml(text).unwrap();
    let with_records = |sim: &mut Sim| *sim = Sim::with_records(&scenario, 1, Stamp::from_secs(1_767_621_600));
    let mut session = Session::start_in(&scenario, with_records).await;
    session.app = session.app.checking(CheckScope::Failover);
    session
}

pub(crate) async fn pass(session: &mut Session, seconds: u32) {
    for _ in 0..seconds {
        session.pass(Duration::from_secs(1)).await;
    }
}

pub(crate) async fn constrain(session: &mut Session, xml: &str) {
    session.run_on(0, Argv::new("cibadmin").args(["--create", "--scope", "constraints", "--xml-text", xml]));
    pass(session, 40).await;
}

async fn ban(session: &mut Session, id: &str, node: &str) {
    constrain(session, &format!(r#"<rsc_location id="{id}" rsc="web" node="{node}" score="-INFINITY"/>"#)).await;
}

fn joined(lines: &[Line]) -> String {
    lines.iter().map(Line::text).collect::<Vec<_>>().join("\n")
}

/// What `status` has before its first empty line.
pub(crate) fn top(session: &Session) -> String {
    let options = TextOptions { width: WIDTH, ..TextOptions::default() };
    let status = joined(&short_status_lines(session.app.session.live(), None, session.app.session.now(), &options));
    status.split("\n\n").next().unwrap().to_owned()
}

pub(crate) fn page_of(session: &mut Session, scope: ExplanationScope) -> String {
    session.app.session.explain_scope(scope);
    joined(&incident_lines(&session.app.session, WIDTH, None))
}

#[tokio::test(start_paused = true)]
async fn reason_of_the_scheduler_and_the_last_change_are_in_each_view() {
    let session = &mut pair().await;
    ban(session, "not-on-2", "ha-node-2").await;
    ban(session, "not-on-1", "ha-node-1").await;
    session.answer_history().await;
    pass(session, 5).await;

    let cause = "web is banned on ha-node-1 (constraint not-on-1)";
    assert!(headline(session.app.session.live(), session.app.session.now()).contains(cause), "{}", top(session));
    for text in [top(session), why(session, "web").await, page_of(session, ExplanationScope::Cluster)] {
        let parts = [cause, "last change: added rsc_location not-on-1", "constraint remove not-on-1"];
        let places = parts.map(|part| text.find(part));
        assert!(places.is_sorted() && places[0].is_some() && !text.contains("find the cause"), "{text}");
    }

    let removal = r#"<rsc_location id="not-on-1"/>"#;
    session.run_on(0, Argv::new("cibadmin").args(["--delete", "--scope", "constraints", "--xml-text", removal]));
    pass(session, 40).await;
    assert!(session.finding("kept-off").is_none());
}

#[tokio::test(start_paused = true)]
async fn first_fix_has_all_steps_that_bring_the_service_back() {
    let session = &mut pair().await;
    ban(session, "cli-ban-web-on-ha-node-2", "ha-node-2").await;
    session.run_on(0, Argv::new("crm_standby").args(["-N", "ha-node-2", "-v", "on"]));
    ban(session, "not-on-1", "ha-node-1").await;

    let top = top(session);
    let fix = top.lines().find(|line| line.contains("fix: ")).unwrap();
    let steps = ["to run web on ha-node-2 now", "constraint remove cli-ban-web-on-ha-node-2", "node online ha-node-2"];
    assert!(steps.iter().all(|step| fix.contains(step)), "{top}");
}

#[tokio::test(start_paused = true)]
async fn no_step_of_the_first_fix_is_repeated() {
    let session = &mut pair().await;
    ban(session, "cli-ban-web-on-ha-node-2", "ha-node-2").await;
    ban(session, "cli-ban-web-on-ha-node-1", "ha-node-1").await;
    let top = top(session);
    assert_eq!(top.matches("constraint remove cli-ban-web-on-ha-node-1").count(), 1, "{top}");
}

#[tokio::test(start_paused = true)]
async fn failure_on_another_node_blames_no_change_that_has_worked() {
    let session = &mut pair().await;
    let change = ["-r", "web-app", "--meta", "-p", "target-role", "-v"];
    for role in ["Stopped", "Started"] {
        session.run_on(0, Argv::new("crm_resource").args(change).arg(role));
        pass(session, 20).await;
    }
    session.demo.with_sim(|sim| sim.break_configuration(1, "web-app"));
    session.run_on(0, Argv::new("crm_standby").args(["-N", "ha-node-1", "-v", "on"]));
    pass(session, 40).await;
    session.answer_history().await;
    pass(session, 5).await;
    let page = page_of(session, ExplanationScope::Cluster);
    assert!(page.contains("web-app") && !page.contains("target-role"), "{page}");
}

#[tokio::test(start_paused = true)]
async fn first_fix_lifts_no_ban_from_a_node_with_an_old_copy() {
    let session = &mut pair().await;
    ban(session, "cli-ban-web-on-ha-node-2", "ha-node-2").await;
    constrain(session, r#"<rsc_location id="cli-ban-store" rsc="store-clone" node="ha-node-2" score="-INFINITY"/>"#)
        .await;
    ban(session, "not-on-1", "ha-node-1").await;
    assert!(top(session).contains("CRITICAL") && !top(session).contains("to run web on"), "{}", top(session));
}

#[tokio::test(start_paused = true)]
async fn why_of_a_node_has_only_the_incidents_that_involve_it() {
    let session = &mut pair().await;
    session.run_on(0, Argv::new("crm_standby").args(["-N", "ha-node-2", "-v", "on"]));
    pass(session, 30).await;
    let own = page_of(session, ExplanationScope::Node(NodeName::new("ha-node-2")));
    assert!(own.contains("cause: ha-node-2 in standby"), "{own}");
    let other = page_of(session, ExplanationScope::Node(NodeName::new("ha-node-1")));
    assert!(!other.contains("cause: ha-node-2 in standby"), "{other}");
}

#[tokio::test(start_paused = true)]
async fn warning_that_foretold_a_hang_leads() {
    let session =
        &mut cluster(&TWO_NODES.replace(r#"name="notify" value="true""#, r#"name="notify" value="false""#)).await;
    pass(session, 30).await;
    let warning = session.finding("agent-refuses").unwrap().title.to_string();
    session.demo.with_sim(|sim| sim.slow_down_operation("store", "promote", Duration::from_secs(80)));
    session.run_on(0, Argv::new("crm_standby").args(["-N", "ha-node-1", "-v", "on"]));
    pass(session, 30).await;
    let why = page_of(session, ExplanationScope::Cluster);
    assert!(
        top(session).contains(&warning) && why.starts_with(&format!("cause: {warning}")),
        "{}\n{why}",
        top(session)
    );
    assert!(why.contains("follows: web DOWN"), "{why}");
}

#[tokio::test(start_paused = true)]
async fn node_that_answers_is_not_called_stopped() {
    let session = &mut pair().await;
    session.demo.with_sim(|sim| sim.hang_tool(1, "crm_mon", true));
    session.run_on(1, Argv::new("systemctl").args(["stop", "corosync"]));
    pass(session, 120).await;
    let finding = session.finding("node-offline").unwrap();
    assert!(finding.title.starts_with("ha-node-2 up, ") && !finding.fix()[0].contains("power"), "{finding:?}");
}

#[tokio::test(start_paused = true)]
async fn ban_from_a_node_without_a_copy_explains_no_fault_of_drbd() {
    for what in [FaultTarget::Replication(0), FaultTarget::Data(0), FaultTarget::Stack(0), FaultTarget::Split] {
        let session = &mut cluster(include_str!("../../crates/sim/src/scenarios/three-nodes.toml")).await;
        session.demo.with_sim(|sim| sim.inject(&Fault { what, repairs: false }));
        for _ in 0..25 {
            pass(session, 2).await;
            assert!(!top(session).contains("files-not-on-ha-node-3"), "{}", top(session));
        }
    }
}

#[tokio::test(start_paused = true)]
async fn why_repeats_cause_and_fix_only_if_it_scrolls() {
    let session = &mut pair().await;
    ban(session, "not-on-2", "ha-node-2").await;
    ban(session, "not-on-1", "ha-node-1").await;
    let whole = page_of(session, ExplanationScope::Cluster);
    let on = |rows: usize| joined(&incident_lines(&session.app.session, WIDTH, Some(rows)));
    assert_eq!(on(whole.lines().count() + 2), whole);
    let scrolled = on(whole.lines().count());
    let end = scrolled.strip_prefix(&whole).unwrap().trim_start();
    assert!(end.starts_with("cause: web is banned") && end.contains("constraint remove"), "{scrolled}");
}
