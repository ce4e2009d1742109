//! Rolling maintenance with a command, by keys on the simulator.

mod evidence;

use std::time::Duration;

use hatui::runtime::state::StateDir;
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::app::screen::Overlay;
use hatui_app::session::ClusterEvent;
use hatui_app::text::Key;
use hatui_base::wire::Argv;
use hatui_model::model::{Finding, SshHop, SshRoute, Text};
use hatui_sim::{Fault, FaultTarget, Scenario};
use hatui_ui::ui::Appearance;

use crate::support::key_session::Session;
use crate::support::paint::{painted, screen_text};

const LIMIT: Duration = Duration::from_mins(15);
const UPGRADE: &str = "--reboot if-needed -- /root/upgrade.sh";

pub(crate) const ENDS: [&str; 5] = ["stopped at", "stopped: ", "refused:", "done: ", "done, but"];
const TWO_NODES: &str = include_str!("../../crates/sim/src/scenarios/two-nodes.toml");

/// The page, with single spaces.
pub(crate) fn page(app: &App) -> String {
    let lines =
        hatui_app::app::pages::page(app, &Overlay::Rolling { scroll: 0 }, 200).into_iter().flat_map(|page| page.lines);
    lines.map(|line| line.text()).collect::<Vec<_>>().join(" ").split_whitespace().collect::<Vec<_>>().join(" ")
}

pub(crate) async fn until_shown(session: &mut Session, wanted: &str) -> String {
    let has_ended = |text: &str| ENDS.iter().any(|end| text.contains(end));
    session.until(wanted, LIMIT, |app| page(app).contains(wanted) || has_ended(&page(app))).await;
    let text = page(&session.app);
    assert!(text.contains(wanted), "{wanted} is not in: {text}");
    text
}

pub(crate) fn order(session: &mut Session, rest: &str) {
    session.handle(Event::Resize { columns: 200, rows: 80 });
    let keys: Vec<_> = format!(":cluster rolling {rest}").chars().map(Key::Char).chain([Key::Enter]).collect();
    session.press(&keys);
}

/// Confirms an order, and returns its preview.
pub(crate) async fn begin(session: &mut Session, rest: &str) -> String {
    order(session, rest);
    let preview = until_shown(session, "confirms all steps").await;
    session.pass(Duration::from_secs(2)).await;
    session.press(&[Key::Char('y')]);
    preview
}

async fn restarted(session: Session) -> Session {
    let mut session = session.kill_and_restart(StateDir::nowhere());
    session.pass(Duration::from_secs(40)).await;
    session
}

#[tokio::test(start_paused = true)]
async fn passive_node_goes_first_and_the_service_moves_once() {
    let mut session = Session::start("two-nodes").await;
    let preview = begin(&mut session, UPGRADE).await;
    let order = "1. ha-node-2 interrupts nothing 2. ha-node-1 web interrupted, then on ha-node-2";
    assert!(preview.contains(order), "{preview}");
    let result = until_shown(&mut session, "done: the cluster is fully redundant").await;
    assert!(result.contains("1. ha-node-2 done, rebooted 2. ha-node-1 done, rebooted"), "{result}");
    assert_eq!(result.matches("(simulated: /root/upgrade.sh").count(), 2, "{result}");
}

#[tokio::test(start_paused = true)]
async fn return_to_a_preferred_node_is_announced() {
    let preference = r#"<constraints><rsc_location id="home" rsc="web" node="ha-node-1" score="2000"/>"#;
    let text = TWO_NODES.replace("<constraints>", preference);
    let mut session = Session::start_in(&Scenario::from_toml(&text).unwrap(), |_| ()).await;
    let preview = begin(&mut session, "-- true").await;
    assert!(preview.contains("web interrupted on its return, perhaps twice, then on ha-node-1"), "{preview}");
    let result = until_shown(&mut session, "done: the cluster is fully redundant").await;
    assert!(result.contains("ha-node-1 needs a reboot") && !result.contains("rebooted"), "{result}");
}

#[tokio::test(start_paused = true)]
async fn failed_command_leaves_the_next_node_alone_and_is_repeated_only_on_request() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, "-- false").await;
    let result = until_shown(&mut session, "stopped at ha-node-2 (command)").await;
    assert!(result.contains("exit code 1") && result.contains("ha-node-1 not touched"), "{result}");

    for (rest, refusal) in [("-- true", "the earlier run of `false` has not ended"), ("--resume", "--skip-command")] {
        order(&mut session, rest);
        until_shown(&mut session, refusal).await;
    }
    begin(&mut session, "--retry -- true").await;
    until_shown(&mut session, "done: the cluster is fully redundant").await;
    order(&mut session, "--resume");
    until_shown(&mut session, "no rolling maintenance has begun").await;
}

#[tokio::test(start_paused = true)]
async fn killed_run_is_resumed_without_a_second_command() {
    for moment in ["ha-node-2: put", "ha-node-2 │ (simulated", "ha-node-2: reboot", "ha-node-2: end standby"] {
        let mut session = Session::start("two-nodes").await;
        begin(&mut session, UPGRADE).await;
        until_shown(&mut session, moment).await;
        let mut session = restarted(session).await;
        begin(&mut session, "--resume").await;
        let result = until_shown(&mut session, "done: the cluster is fully redundant").await;
        assert!(result.matches("ha-node-2 │ (simulated").count() <= 1, "{moment}: {result}");
        assert_eq!(result.matches("done, rebooted").count(), 2, "{moment}: {result}");
    }
}

#[tokio::test(start_paused = true)]
async fn run_that_another_hatui_has_resumed_stops() {
    let mut first = Session::start("two-nodes").await;
    begin(&mut first, UPGRADE).await;
    until_shown(&mut first, "ha-node-2 │ (simulated").await;
    let mut second = first.second().await;
    begin(&mut second, "--resume").await;
    until_shown(&mut second, "ha-node-2: reboot").await;
    until_shown(&mut first, "another hatui has taken over").await;
}

#[tokio::test(start_paused = true)]
async fn lost_terminal_finishes_the_present_node() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, UPGRADE).await;
    until_shown(&mut session, "ha-node-2: run").await;
    session.handle(ClusterEvent::HangUp);
    session.until_quit(LIMIT).await;
    let result = page(&session.app);
    assert!(result.contains("ha-node-2 done, rebooted 2. ha-node-1 not touched"), "{result}");
}

#[tokio::test(start_paused = true)]
async fn command_without_a_result_stops_the_run() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, UPGRADE).await;
    until_shown(&mut session, "ha-node-2 │ (simulated").await;
    session.run_on_first_node(Argv::new("stonith_admin").args(["--reboot", "ha-node-2"]));
    let result = until_shown(&mut session, "stopped at ha-node-2").await;
    assert!(result.contains("ha-node-1 not touched"), "{result}");
}

#[tokio::test(start_paused = true)]
async fn interruption_that_was_not_announced_stops_the_run() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, UPGRADE).await;
    until_shown(&mut session, "ha-node-2: run").await;
    let xml = r#"<rsc_location id="new" rsc="web" node="ha-node-2" score="INFINITY"/>"#;
    session.run_on_first_node(Argv::new("cibadmin").args(["--create", "--scope", "constraints", "--xml-text", xml]));
    until_shown(&mut session, "would interrupt web, which was not announced").await;
}

#[tokio::test(start_paused = true)]
async fn failed_preview_is_tried_again_before_it_stops_the_run() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, UPGRADE).await;
    until_shown(&mut session, "ha-node-2 done").await;
    session.previews_left = 0;
    let result = until_shown(&mut session, "no simulation").await;
    assert!(result.contains("the preview is incomplete: trying again"), "{result}");
}

#[tokio::test(start_paused = true)]
async fn node_in_standby_is_worked_on_and_stays_so() {
    let mut session = Session::start("two-nodes").await;
    session.run_on_first_node(Argv::new("crm_standby").args(["-N", "ha-node-2", "-v", "on"]));
    session.pass(Duration::from_secs(20)).await;
    order(&mut session, UPGRADE);
    until_shown(&mut session, "refused: ha-node-1 is not safe to reboot").await;
    let preview = begin(&mut session, "ha-node-2 -- true").await;
    assert!(preview.contains("ha-node-2 is in standby, and stays so"), "{preview}");
    until_shown(&mut session, "done, but as before: ha-node-2 is in standby").await;
}

#[tokio::test(start_paused = true)]
async fn pinned_service_is_accepted_by_the_option_that_its_refusal_names() {
    let service = r#"<primitive id="batch" class="ocf" provider="pacemaker" type="Dummy"/></resources>"#;
    let ban = r#"<constraints><rsc_location id="pin" rsc="batch" node="ha-node-1" score="-INFINITY"/>"#;
    let text = TWO_NODES.replace("</resources>", service).replace("<constraints>", ban);
    let mut session = Session::start_in(&Scenario::from_toml(&text).unwrap(), |_| ()).await;
    order(&mut session, "-- true");
    until_shown(&mut session, "--allow service:batch").await;
    let preview = begin(&mut session, "--allow service:batch -- true").await;
    assert!(preview.contains("batch interrupted, stays down"), "{preview}");
    until_shown(&mut session, "done: the cluster is fully redundant").await;
}

#[tokio::test(start_paused = true)]
async fn shutdown_lock_stops_no_run() {
    let option = r#"<nvpair id="cib-bootstrap-options-stonith-enabled""#;
    let text = TWO_NODES.replace(option, &format!(r#"<nvpair id="lock" name="shutdown-lock" value="true"/>{option}"#));
    let mut session = Session::start_in(&Scenario::from_toml(&text).unwrap(), |_| ()).await;
    assert!(session.demo.with_sim(|sim| sim.is_configured(0, "lock")));
    begin(&mut session, "-- true").await;
    until_shown(&mut session, "done: the cluster is fully redundant").await;
}

#[tokio::test(start_paused = true)]
async fn signal_leaves_the_mark_of_a_stopped_run() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, UPGRADE).await;
    until_shown(&mut session, "ha-node-2: run").await;
    session.press(&[Key::Ctrl('z')]);
    assert!(screen_text(&painted(&mut session.app, Appearance::default(), 200, 80)).contains("not suspended"));
    session.handle(ClusterEvent::Terminate);
    session.until_quit(LIMIT).await;
    assert!(session.app.exit_messages().concat().contains("cluster rolling --resume"));
    let session = restarted(session).await;
    assert!(session.finding("run-in-progress").unwrap().title.contains("has stopped at ha-node-2"));
}

#[tokio::test(start_paused = true)]
async fn lost_quorum_device_brings_the_node_back_without_its_reboot() {
    for moment in ["ha-node-2: put", "ha-node-2: run"] {
        let mut session = with_qdevice().await;
        begin(&mut session, UPGRADE).await;
        until_shown(&mut session, moment).await;
        session.demo.with_sim(|sim| sim.set_qnetd(false));
        let result = until_shown(&mut session, "stopped at ha-node-2").await;
        assert!(result.contains("no vote from the quorum device") && !result.contains("✓ reboot"), "{result}");
        assert!(session.demo.with_sim(|sim| sim.node_truth(0).has_quorum), "{result}");

        session.demo.with_sim(|sim| sim.set_qnetd(true));
        session.pass(Duration::from_secs(40)).await;
        begin(&mut session, "--resume").await;
        assert_eq!(
            until_shown(&mut session, "done: the cluster is fully redundant").await.matches("done, rebooted").count(),
            2
        );
    }
}

async fn with_qdevice() -> Session {
    Session::start_in(&Scenario::from_toml(&TWO_NODES.replace("two_node = true", "qdevice = true")).unwrap(), |_| ())
        .await
}

fn has_mark(session: &Session) -> bool {
    session.demo.with_sim(|sim| sim.is_configured(0, "hatui-run"))
}

#[tokio::test(start_paused = true)]
async fn qdevice_is_started_after_a_command_that_has_started_only_pacemaker() {
    let mut session = with_qdevice().await;
    begin(&mut session, "-- apt-get install pacemaker").await;
    until_shown(&mut session, "ha-node-2 │ (simulated").await;
    session.run_on(1, Argv::new("systemctl").args(["start", "pacemaker"]));
    until_shown(&mut session, "ha-node-2 done").await;
    assert!(session.demo.with_sim(|sim| sim.node_truth(1).votes_as_configured));
    until_shown(&mut session, "done: the cluster is fully redundant").await;
    assert!(!has_mark(&session));
}

#[tokio::test(start_paused = true)]
async fn node_without_its_qdevice_refuses_a_run() {
    let mut session = with_qdevice().await;
    session.run_on(1, Argv::new("systemctl").args(["stop", "corosync-qdevice"]));
    session.pass(Duration::from_secs(20)).await;
    session.pass(Duration::from_secs(20)).await;
    assert!(session.finding("qdevice-no-vote").is_some(), "{:#?}", session.app.session.live().findings());
    order(&mut session, UPGRADE);
    until_shown(&mut session, "refused: the cluster is not fully redundant: ha-node-2 does not run corosync-qdevice")
        .await;
}

#[tokio::test(start_paused = true)]
async fn of_two_runs_that_are_confirmed_at_once_one_begins() {
    let mut first = Session::start("three-nodes").await;
    let mut second = first.second().await;
    order(&mut first, "ha-node-3 -- true");
    order(&mut second, "ha-node-2 -- true");
    for session in [&mut first, &mut second] {
        until_shown(session, "confirms all steps").await;
        session.pass(Duration::from_secs(2)).await;
    }
    first.press(&[Key::Char('y')]);
    second.press(&[Key::Char('y')]);
    for _ in 0..20 {
        first.pass(Duration::from_millis(250)).await;
        second.pass(Duration::from_millis(250)).await;
    }
    let pages = [page(&first.app), page(&second.app)];
    assert_eq!(pages.iter().filter(|page| page.contains("stopped: ")).count(), 1, "{pages:#?}");
    assert!(has_mark(&first), "the loser has removed the mark");
}

#[tokio::test(start_paused = true)]
async fn other_operator_sees_the_run_and_gets_no_advice_against_it() {
    let mut first = Session::start("two-nodes").await;
    begin(&mut first, UPGRADE).await;
    until_shown(&mut first, "ha-node-2 │ (simulated").await;
    let mut second = first.second().await;
    second.pass(Duration::from_secs(30)).await;
    let mark = second.finding("run-in-progress").unwrap();
    assert!(mark.title.contains("rolling run") && mark.title.contains("ha-node-2"), "{mark:#?}");
    let all = format!("{:?}", second.app.session.live().findings().iter().map(Finding::fix).collect::<Vec<_>>());
    assert!(all.contains("cluster rolling --resume") && !all.contains("cluster start"), "{all}");
    order(&mut second, "ha-node-1 -- true");
    until_shown(&mut second, "refused: ").await;

    begin(&mut second, "--abandon").await;
    until_shown(&mut second, "the run is forgotten").await;
    assert!(!has_mark(&second));
}

#[tokio::test(start_paused = true)]
async fn link_that_is_lost_during_a_run_stops_it_before_the_next_node() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, "-- true").await;
    until_shown(&mut session, "ha-node-2: run").await;
    session.demo.with_sim(|sim| sim.inject(&Fault { what: FaultTarget::Link(1, 1), repairs: false }));
    let result = until_shown(&mut session, "stopped at ha-node-2 (whole again)").await;
    assert!(
        result.contains("--allow link:1:ha-node-1:ha-node-2") && result.contains("ha-node-1 not touched"),
        "{result}"
    );

    begin(&mut session, "--resume --allow link:1").await;
    until_shown(&mut session, "done, but as before: link 1").await;
}

#[tokio::test(start_paused = true)]
async fn run_stops_waiting_for_a_slow_command_and_is_resumed() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, "--command-timeout 1s -- true").await;
    until_shown(&mut session, "the command is still running on ha-node-2 after 1 s").await;
    begin(&mut session, "--resume").await;
    let result = until_shown(&mut session, "done: the cluster is fully redundant").await;
    assert!(result.matches("ha-node-2 │ (simulated").count() <= 1, "{result}");
}

#[tokio::test(start_paused = true)]
async fn pause_over_the_limit_stops_the_run() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, "--max-pause 1s -- true").await;
    let result = until_shown(&mut session, "stopped at ha-node-1").await;
    assert!(result.contains("web") && result.contains("the limit"), "{result}");
}

#[tokio::test(start_paused = true)]
async fn downtime_that_the_command_has_caused_stops_the_run() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, "-- true").await;
    until_shown(&mut session, "ha-node-2 │ (simulated").await;
    for role in ["Stopped", "Started"] {
        let arguments = ["--resource", "web", "--meta", "--set-parameter", "target-role", "--parameter-value", role];
        session.run_on_first_node(Argv::new("crm_resource").args(arguments));
        session.pass(Duration::from_secs(3)).await;
    }
    until_shown(&mut session, "UNEXPECTED: web went down, which was not announced").await;
    let result = until_shown(&mut session, "stopped at ha-node-2 (command)").await;
    assert!(result.contains("web went down") && result.contains("ha-node-1 not touched"), "{result}");
}

#[tokio::test(start_paused = true)]
async fn resume_without_a_node_left_checks_the_cluster() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, "--max-pause 1s -- true").await;
    until_shown(&mut session, "stopped at ha-node-1").await;
    session.demo.with_sim(|sim| sim.inject(&Fault { what: FaultTarget::Link(1, 1), repairs: false }));
    session.pass(Duration::from_secs(10)).await;
    begin(&mut session, "--resume").await;
    until_shown(&mut session, "done, but as before: link 1").await;
}

#[tokio::test(start_paused = true)]
async fn resume_without_quorum_brings_an_unfinished_node_back_in_standby() {
    let mut session = with_qdevice().await;
    begin(&mut session, "-- false").await;
    until_shown(&mut session, "stopped at ha-node-2 (command)").await;
    session.demo.with_sim(|sim| sim.set_qnetd(false));
    session.pass(Duration::from_secs(30)).await;
    let preview = begin(&mut session, "--resume").await;
    assert!(preview.contains("no quorum, so this only brings ha-node-2 back"), "{preview}");
    let result = until_shown(&mut session, "has only brought ha-node-2 back").await;
    let [first, second] = session.demo.with_sim(|sim| [0, 1].map(|node| sim.node_truth(node)));
    assert!(first.has_quorum && second.serves.is_empty() && result.contains("--retry"), "{result}");
}

#[tokio::test(start_paused = true)]
async fn run_is_done_only_after_the_announced_return() {
    let preference = r#"<constraints><rsc_location id="home" rsc="web" node="ha-node-1" score="2000"/>"#;
    let scenario = Scenario::from_toml(&TWO_NODES.replace("<constraints>", preference)).unwrap();
    let mut session = Session::start_in(&scenario, |_| ()).await;
    begin(&mut session, "--reboot always").await;
    until_shown(&mut session, "done: the cluster is fully redundant").await;
    assert!(session.demo.with_sim(|sim| sim.node_truth(0).serves.contains(&"web-app".to_owned())));
}

#[tokio::test(start_paused = true)]
async fn form_leads_to_the_preview_of_its_command_and_nodes() {
    let session = &mut Session::start("two-nodes").await;
    let screen = |session: &mut Session| screen_text(&painted(&mut session.app, Appearance::default(), 80, 24));
    screen(session);
    session.press(&[Key::Char('K'), Key::Enter]);
    assert!(screen(session).contains("type a command, or set Reboot to always"), "{}", screen(session));
    session.handle(Event::Paste("/root/upgrade.sh 'a b'".to_owned()));
    session.press(&[Key::Down, Key::Right, Key::Down, Key::Char(' ')]);
    assert!(screen(session).contains("● always"), "{}", screen(session));
    session.press(&[Key::Enter]);
    let preview = until_shown(session, "confirms all steps").await;
    assert!(preview.contains("/root/upgrade.sh 'a b'") && preview.contains("1. ha-node-2"), "{preview}");
    assert!(!preview.contains("2. ha-node-1"), "{preview}");
    assert_eq!(session.app.screen().overlays, [Overlay::Rolling { scroll: 0 }]);
}

#[tokio::test(start_paused = true)]
async fn form_of_a_stopped_run_proposes_its_way_on() {
    let session = &mut Session::start("two-nodes").await;
    begin(session, "-- false").await;
    until_shown(session, "stopped at ha-node-2 (command)").await;
    session.pass(Duration::from_secs(10)).await;
    session.press(&[Key::Char('e')]);
    let form = screen_text(&painted(&mut session.app, Appearance::default(), 80, 24));
    assert!(form.contains("▸ ● Retry") && form.contains("Abandon"), "{form}");
    session.press(&[Key::Enter]);
    until_shown(session, "confirms all steps").await;
}

fn serves(session: &Session, node: usize) -> bool {
    session.demo.with_sim(|sim| sim.node_truth(node).serves.contains(&"web-app".to_owned()))
}

/// A run whose command has broken the service on its first node.
async fn bad_upgrade() -> Session {
    let scenario = Scenario::from_toml(&format!("{TWO_NODES}fencing = 'resource-and-stonith'\n")).unwrap();
    let mut session = Session::start_in(&scenario, |_| ()).await;
    begin(&mut session, "-- true").await;
    until_shown(&mut session, "ha-node-2: run").await;
    session.demo.with_sim(|sim| sim.break_configuration(1, "web-app"));
    session
}

#[tokio::test(start_paused = true)]
async fn bad_upgrade_ends_on_the_sound_node_which_no_resume_takes() {
    let mut session = bad_upgrade().await;
    let result = until_shown(&mut session, "stopped at ha-node-1").await;
    assert!(serves(&session, 0) && result.contains("ha-node-1 back; the command has not run"), "{result}");
    session.pass(Duration::from_secs(30)).await;
    order(&mut session, "--resume");
    until_shown(&mut session, "refused: web-app has failed on ha-node-2").await;
}

#[tokio::test(start_paused = true)]
async fn resume_during_an_outage_only_brings_the_node_back() {
    let mut session = bad_upgrade().await;
    until_shown(&mut session, "UNEXPECTED").await;
    let mut session = restarted(session).await;
    let finding = format!("{:?}", session.finding("resource-failed").unwrap().fix());
    assert!(!serves(&session, 0) && finding.contains("remove hatui-ban-"), "{finding}");
    let preview = begin(&mut session, "--resume").await;
    assert!(preview.contains("web is down, so this only brings ha-node-1 back"), "{preview}");
    let result = until_shown(&mut session, "stopped at ha-node-1").await;
    assert!(serves(&session, 0) && !result.contains("ha-node-1 │"), "{result}");
}

#[tokio::test(start_paused = true)]
async fn service_that_is_down_needs_its_name() {
    let service = r#"<primitive id="batch" class="ocf" provider="pacemaker" type="Dummy"/></resources>"#;
    let ban = |n: u8| format!(r#"<rsc_location id="ban-{n}" rsc="batch" node="ha-node-{n}" score="-INFINITY"/>"#);
    let bans = format!("<constraints>{}{}", ban(1), ban(2));
    let text = TWO_NODES.replace("</resources>", service).replace("<constraints>", &bans);
    let mut session = Session::start_in(&Scenario::from_toml(&text).unwrap(), |_| ()).await;
    order(&mut session, "-- true");
    assert!(until_shown(&mut session, "refused: batch is down").await.contains("--allow service:batch"));
    begin(&mut session, "--allow service:batch -- true").await;
    until_shown(&mut session, "done, but as before: batch is down").await;
}

#[tokio::test(start_paused = true)]
async fn loss_of_the_serving_node_stops_the_run_at_once() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, "-- true").await;
    until_shown(&mut session, "ha-node-2 │ (simulated").await;
    session.demo.with_sim(|sim| sim.kill_node(0));
    session.pass(Duration::from_secs(45)).await;
    let result = page(&session.app);
    assert!(result.contains("stopped at ha-node-2") && result.contains("no data from ha-node-1"), "{result}");
}

#[tokio::test(start_paused = true)]
async fn retry_during_an_outage_names_the_way_back_and_keeps_the_failure() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, "-- false").await;
    until_shown(&mut session, "stopped at ha-node-2 (command)").await;
    session.demo.with_sim(|sim| sim.break_configuration(0, "web-app"));
    session.demo.with_sim(|sim| sim.inject(&Fault { what: FaultTarget::Resource("web-app".into()), repairs: false }));
    session.pass(Duration::from_mins(1)).await;
    assert!(page(&session.app).contains("web is down"), "{}", page(&session.app));
    order(&mut session, "--retry");
    assert!(until_shown(&mut session, "refused: web is down").await.contains("--skip-command"));
    begin(&mut session, "--skip-command").await;
    let result = until_shown(&mut session, "stopped at ha-node-2").await;
    assert!(result.contains("ha-node-2: end standby of ha-node-2"), "{result}");
}

#[tokio::test(start_paused = true)]
async fn run_that_ends_in_its_soak_time_leaves_no_ban() {
    for is_killed in [false, true] {
        let mut session = Session::start("two-nodes").await;
        begin(&mut session, "-- true").await;
        until_shown(&mut session, "to see that").await;
        if is_killed {
            session = restarted(session).await;
            begin(&mut session, "--resume").await;
            until_shown(&mut session, "done: the cluster is fully redundant").await;
        } else {
            session.handle(ClusterEvent::Terminate);
            let result = until_shown(&mut session, "stopped at ha-node-1 (soak time): on your request").await;
            assert!(result.contains("ha-node-1 online; the command has not run"), "{result}");
        }
        assert!(!session.demo.with_sim(|sim| sim.is_configured(0, "hatui-ban-web-on-ha-node-1")));
    }
}

#[tokio::test(start_paused = true)]
async fn move_back_after_a_failed_soak_is_no_unexpected_event() {
    let service = r#"<primitive id="batch" class="ocf" provider="pacemaker" type="Dummy"/></resources>"#;
    let with = r#"<constraints><rsc_colocation id="with" rsc="batch" with-rsc="web" score="INFINITY"/>"#;
    let text = TWO_NODES.replace("</resources>", service).replace("<constraints>", with);
    let mut session = Session::start_in(&Scenario::from_toml(&text).unwrap(), |_| ()).await;
    begin(&mut session, "-- true").await;
    until_shown(&mut session, "to see that").await;
    session.demo.with_sim(|sim| sim.inject(&Fault { what: FaultTarget::Resource("web-app".into()), repairs: false }));
    let result = until_shown(&mut session, "stopped at ha-node-1").await;
    assert!(serves(&session, 0) && !result.contains("batch went down"), "{result}");

    order(&mut session, "--abandon");
    let preview = until_shown(&mut session, "confirms").await;
    assert!(preview.contains("ha-node-1 online; the command has not run ▲"), "{preview}");
}

async fn killed_in_soak_time() -> Session {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, "-- true").await;
    until_shown(&mut session, "to see that").await;
    restarted(session).await
}

#[tokio::test(start_paused = true)]
async fn abandoning_names_the_bans_that_stay() {
    let mut session = killed_in_soak_time().await;
    order(&mut session, "--abandon");
    let preview = until_shown(&mut session, "confirms").await;
    assert!(preview.contains("constraint remove hatui-ban-web-on-ha-node-1"), "{preview}");
}

#[tokio::test(start_paused = true)]
async fn bans_of_a_killed_run_are_no_way_back_to_an_old_copy() {
    for is_old in [false, true] {
        let mut session = killed_in_soak_time().await;
        if is_old {
            session.demo.with_sim(|sim| sim.inject(&Fault { what: FaultTarget::Replication(0), repairs: false }));
            session.pass(Duration::from_mins(1)).await;
        }
        session.demo.with_sim(|sim| sim.kill_node(1));
        session.pass(Duration::from_mins(1)).await;
        let cluster = session.app.session.live();
        let mut services = cluster.state().status.iter().flat_map(|status| &status.resources);
        let web = services.find(|service| service.id().as_str() == "web").unwrap();
        assert_eq!(
            cluster.way_back(&hatui_model::model::ResourceIndex::of(cluster), web, session.app.session.now()).is_none(),
            is_old,
            "{:#?}",
            cluster.findings()
        );
    }
}

#[tokio::test(start_paused = true)]
async fn expired_bans_let_no_resume_skip_its_checks() {
    let mut session = killed_in_soak_time().await;
    session.pass(Duration::from_mins(61)).await;
    let fault = Fault { what: FaultTarget::Replication(0), repairs: false };
    let entry = session.demo.faults().into_iter().find(|entry| entry.fault == fault).unwrap();
    session.demo.inject(entry.key).unwrap();
    session.pass(Duration::from_mins(1)).await;
    begin(&mut session, "--resume").await;
    let result = until_shown(&mut session, "stopped at ha-node-1").await;
    assert!(session.app.session.live().state().nodes.iter().all(|row| row.state.word() == "online"), "{result}");
}

#[tokio::test(start_paused = true)]
async fn run_that_is_cut_off_names_the_commands_for_its_node() {
    let mut session = Session::start("two-nodes").await;
    begin(&mut session, "-- true").await;
    until_shown(&mut session, "ha-node-2: run").await;
    session.demo.with_sim(|sim| (0..2).for_each(|node| sim.hang_login(node, true)));
    until_shown(&mut session, "run there: systemctl start pacemaker; crm_standby -N ha-node-2 -D").await;
}

/// A pair whose first node, which has the services, is reached through this host.
async fn behind(jump_host: &str) -> Session {
    let hop = |host| SshHop { name: Text::new(host), host: Text::new(host), port: 22 };
    let mut session = Session::start("two-nodes").await;
    let route = SshRoute { destination: hop("ha-node-1"), jump_hosts: vec![hop(jump_host)] };
    session.handle(ClusterEvent::Route(session.demo.nodes()[0].clone(), route));
    session
}

#[tokio::test(start_paused = true)]
async fn run_stops_before_the_reboot_of_its_jump_host() {
    let mut session = behind("ha-node-2").await;
    let preview = begin(&mut session, UPGRADE).await;
    assert!(preview.contains("hatui connects through ha-node-2: the run stops"), "{preview}");
    until_shown(&mut session, "ha-node-2 needs a reboot, but hatui connects through it").await;
}

#[tokio::test(start_paused = true)]
async fn jump_host_outside_the_cluster_or_without_a_reboot_stops_no_run() {
    for (jump_host, rest) in [("bastion", UPGRADE), ("ha-node-2", "--reboot never -- /root/upgrade.sh")] {
        let mut session = behind(jump_host).await;
        let preview = begin(&mut session, rest).await;
        assert!(!preview.contains("connects through"), "{preview}");
        until_shown(&mut session, "done: the cluster is fully redundant").await;
    }
}
