//! `status` and `why` name the cause that is at hand, and print no fix that loses data without saying so.

use std::time::Duration;

use crate::support::reports::why_text;
use hatui::runtime::state::StateDir;
use hatui_app::app::App;
use hatui_app::session::CheckScope;
use hatui_app::text::Key;
use hatui_base::wire::Argv;
use hatui_model::model::ResourceId;
use hatui_sim::{Fault, FaultTarget, Scenario};
use hatui_ui::report::{TextOptions, text};

use crate::failover::checked;
use crate::node_programs::output_after;
use crate::support::key_session::Session;

const WIDTH: usize = 400;

pub(crate) fn status(app: &App) -> String {
    text(app.session.live(), None, app.session.now(), &TextOptions { width: WIDTH, ..TextOptions::default() })
}

async fn status_with(session: &mut Session, part: &str) -> String {
    for _ in 0..60 {
        let status = status(&session.app);
        if status.contains(part) {
            return status;
        }
        session.pass(Duration::from_secs(2)).await;
    }
    panic!("no `{part}` in\n{}", status(&session.app));
}

pub(crate) async fn why(session: &mut Session, resource: &str) -> String {
    for effect in session.app.session.explain(&ResourceId::new(resource)) {
        session.perform(effect);
    }
    session.until("the answer", Duration::from_mins(1), |app| app.session.explanation().unwrap().is_over()).await;
    why_text(&session.app, WIDTH, false)
}

fn check(session: &mut Session) {
    for effect in session.app.session.check(CheckScope::Failover) {
        session.perform(effect);
    }
}

fn break_part(session: &Session, what: FaultTarget) {
    let fault = Fault { what, repairs: false };
    let entry = session.demo.faults().into_iter().find(|entry| entry.fault == fault).unwrap();
    session.demo.inject(entry.key).unwrap();
}

async fn set_standby(session: &mut Session, node: &str, value: &str) {
    session.run_on_first_node(Argv::new("crm_standby").args(["-N", node, "-v", value]));
    session.pass(Duration::from_secs(20)).await;
}

/// A session that begins in the minute after that of a failure.
async fn after_a_crash() -> Session {
    let mut session = Session::start("two-nodes").await;
    break_part(&session, FaultTarget::Resource("web-app".to_owned()));
    session.pass(Duration::from_secs(70)).await;
    let mut session = session.kill_and_restart(StateDir::nowhere());
    session.until_live().await;
    session
}

#[tokio::test(start_paused = true)]
async fn failure_is_told_once_with_its_time_and_its_journal() {
    let mut session = after_a_crash().await;
    check(&mut session);
    let status = status_with(&mut session, "ha-node-1: journal: nginx.service: Main process exited").await;
    let (_, body) = status.split_once("FINDINGS").unwrap();
    assert!(body.contains("[resource-failed], since 14:00:"), "{status}");
    assert_eq!(status.matches("monitor ").count(), 1, "{status}");

    let why = why(&mut session, "web").await;
    assert!(why.contains("web-app on ha-node-1, at 14:00:") && why.contains("status=9/KILL"), "{why}");
    assert!(why.contains("failed 1 time on ha-node-1, and must leave it after 2 more failures"), "{why}");
}

#[tokio::test(start_paused = true)]
async fn journal_gives_the_error_of_the_program_without_secrets() {
    const STUBS: &str = r#"
stub systemctl 'echo real.service'
stub journalctl 'case $* in *--unit=real.service*)
  printf "__REALTIME_TIMESTAMP=1\nSYSLOG_IDENTIFIER=%s\nPRIORITY=%s\nMESSAGE=%s\n_CMDLINE=hunter2\n\n" \
    shop 6 "FATAL: login with password=hunter2 refused" shop 6 "shutting down" systemd 3 "Failed to start Shop." ;; esac'"#;
    if output_after("", &Argv::new("true")).is_none() {
        return;
    }
    let mut session = after_a_crash().await;
    session.own_answer = Box::new(|_, argv| {
        argv.arguments().iter().find(|argument| *argument == "hatui-journal")?;
        output_after(STUBS, argv)
    });
    check(&mut session);
    let status = status_with(&mut session, "ha-node-1: journal: FATAL: login").await;
    assert!(!status.contains("hunter2"), "{status}");
}

/// The first ten lines of the status after a failure of web-app, whose agent has these parameters.
async fn first_lines_after_failure(parameters: &'static str, stubs: &'static str, awaited: &str) -> String {
    let agent = format!(r#"class="ocf" provider="heartbeat" type="anything">{parameters}"#);
    let scenario = include_str!("../../crates/sim/src/scenarios/two-nodes.toml")
        .replace(r#"class="systemd" type="nginx">"#, &agent);
    let mut session = Session::start_in(&Scenario::from_toml(&scenario).unwrap(), |_| ()).await;
    session.own_answer = Box::new(move |_, argv| {
        argv.arguments().iter().find(|argument| *argument == "hatui-agent-log")?;
        output_after(stubs, argv)
    });
    break_part(&session, FaultTarget::Resource("web-app".to_owned()));
    check(&mut session);
    let status = status_with(&mut session, awaited).await;
    assert!(!status.contains("usual") && !status.contains("earlier cause") && !status.contains("hunter2"), "{status}");
    status.lines().take(10).collect::<Vec<_>>().join("\n")
}

#[tokio::test(start_paused = true)]
async fn failed_run_is_quoted_without_what_a_good_one_writes() {
    const STUBS: &str = "
sed 's/^/2026-01-05T14:00:00+0000 ha-node-1 /' >/run/lines <<END
pacemaker-controld[1]: notice: Requesting local execution of start operation for web-app on ha-node-1
pacemaker-controld[1]: notice: Result of start operation for web-app on ha-node-1: error
pacemaker-controld[1]: notice: web-app_start_0@ha-node-1 output [ error: an earlier cause ]
anything(web-app)[20]: ERROR: the usual complaint 1
anything(web-app)[30]: ERROR: the usual complaint 2
anything(web-app)[30]: INFO: port 80 is busy, password=hunter2
pacemaker-controld[1]: notice: Result of monitor operation for web-app on ha-node-1: not running
pacemaker-controld[1]: notice: web-app_monitor_10000@ha-node-1 output [ giving up ]
END
# The journal knows no unit for most lines of an agent.
stub journalctl 'case $* in *_TRANSPORT=syslog*) cat /run/lines ;; *) grep -v anything /run/lines ;; esac'";
    if output_after("", &Argv::new("true")).is_none() {
        return;
    }
    let first = first_lines_after_failure("", STUBS, "port 80 is busy").await;
    let places = ["anything(web-app): port 80 is busy", "stderr: giving up", "fix:"].map(|part| first.find(part));
    assert!(places.is_sorted() && places[0].is_some(), "{first}");
}

#[tokio::test(start_paused = true)]
async fn log_of_the_program_is_quoted_unless_it_is_a_link() {
    const LOG: &str = r#"<instance_attributes id="own"><nvpair id="own-log" name="logfile" value="/var/log/app.log"/></instance_attributes>"#;
    const FILE: &str = "stub journalctl true; printf 'ready\\nFATAL: no such table\\nbye\\n' >/var/log/app.log";
    const LINK: &str = "echo 'FATAL: hunter2' >/var/log/other; ln -s other /var/log/app.log
stub journalctl 'echo 2026-01-05T14:00:00+0000 n \"anything(web-app)[3]: INFO: linked\"
  echo 2026-01-05T14:00:00+0000 n pacemaker-controld[1]: notice: Result of monitor operation for web-app on ha-node-1: error'";
    if output_after("", &Argv::new("true")).is_none() {
        return;
    }
    let first = first_lines_after_failure(LOG, FILE, "no such table").await;
    assert!(first.contains("ha-node-1: app.log: FATAL: no such table") && !first.contains("bye"), "{first}");
    first_lines_after_failure(LOG, LINK, "linked").await;
}

#[tokio::test(start_paused = true)]
async fn journal_gives_the_mistake_that_a_bound_unit_has_found() {
    const STUBS: &str = r#"
stub systemctl 'case $* in *BindsTo*) echo helper.service ;; esac'
stub journalctl 'case $* in *--unit=helper.service*)
  printf "__REALTIME_TIMESTAMP=1\nSYSLOG_IDENTIFIER=shop\nPRIORITY=6\nMESSAGE=%s\n\n" \
    "LOG: unrecognized configuration parameter max_conections" "FATAL: configuration file contains errors"
  printf "__REALTIME_TIMESTAMP=2\nSYSLOG_IDENTIFIER=systemd\nPRIORITY=5\nMESSAGE=%s\n\n" \
    "helper.service: Main process exited, code=exited, status=1/FAILURE" "Stopping tracker.service..."
  printf "__REALTIME_TIMESTAMP=%s\nSYSLOG_IDENTIFIER=tracker\nPRIORITY=3\nMESSAGE=Broken pipe\n\n" $(seq 3 3000) ;; esac'"#;
    if output_after("", &Argv::new("true")).is_none() {
        return;
    }
    let mut session = after_a_crash().await;
    session.own_answer = Box::new(|_, argv| {
        argv.arguments().iter().find(|argument| *argument == "hatui-journal")?;
        output_after(STUBS, argv)
    });
    check(&mut session);
    status_with(&mut session, "ha-node-1: journal: LOG: unrecognized").await;
}

#[tokio::test(start_paused = true)]
async fn maintenance_mode_is_the_cause_of_no_failover() {
    let mut session = checked("two-nodes").await;
    session.run_on_first_node(Argv::new("crm_attribute").args([
        "-t",
        "crm_config",
        "-n",
        "maintenance-mode",
        "-v",
        "true",
    ]));
    let all = status_with(&mut session, "STAYS DOWN").await + &why(&mut session, "store-clone").await;
    assert!(all.contains("the cluster is in maintenance mode"), "{all}");
    assert!(!all.contains("no reason") && !all.contains("such as replication"), "{all}");
}

#[tokio::test(start_paused = true)]
async fn why_names_the_constraint_that_prefers_a_node() {
    let mut session = checked("two-nodes").await;
    let location = r#"<rsc_location id="home" rsc="web" node="ha-node-1" score="INFINITY"/>"#;
    session.run_on_first_node(Argv::new("cibadmin").args([
        "--create",
        "--scope",
        "constraints",
        "--xml-text",
        location,
    ]));
    session.pass(Duration::from_secs(10)).await;
    for standby in ["off", "on"] {
        set_standby(&mut session, "ha-node-1", standby).await;
        for resource in ["web", "store-clone"] {
            let why = why(&mut session, resource).await;
            assert!(why.contains("web prefers ha-node-1: score INFINITY\n    constraint home"), "{why}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn old_copy_is_offered_only_after_the_safe_way() {
    let mut session = checked("two-nodes").await;
    set_standby(&mut session, "ha-node-1", "on").await;
    let both_present = status_with(&mut session, "node online").await;
    assert!(!both_present.contains("old copy"), "{both_present}");

    break_part(&session, FaultTarget::Stack(1));
    let all = status_with(&mut session, "first bring back ha-node-2").await + &why(&mut session, "web").await;
    let fixes: Vec<_> = all.lines().filter(|line| line.contains("node online")).collect();
    assert!(fixes.len() > 1 && fixes.iter().all(|fix| fix.contains("an old copy would lose writes")), "{all}");
}

#[tokio::test(start_paused = true)]
async fn outdated_copy_without_its_peer_names_survive() {
    let mut session = checked("two-nodes").await;
    break_part(&session, FaultTarget::Replication(0));
    status_with(&mut session, "Outdated").await;
    break_part(&session, FaultTarget::Stack(0));
    status_with(&mut session, "stopped cleanly").await;
    let status = status_with(&mut session, "cluster survive ha-node-2").await;
    let why = why(&mut session, "web").await;
    assert!(why.contains("cluster survive ha-node-2") && !why.contains("wait until"), "{why}");
    assert!(!status.contains("wait for the end") && !status.contains("reconnect the nodes"), "{status}");
}

#[tokio::test(start_paused = true)]
async fn earlier_fencing_does_not_explain_a_clean_stop() {
    let mut session = Session::start("two-nodes").await;
    session.run_on_first_node(Argv::new("stonith_admin").args(["--reboot", "ha-node-2"]));
    status_with(&mut session, "fenced by").await;
    status_with(&mut session, "HEALTHY").await;
    // The demo stops the stack only on the node with the services.
    set_standby(&mut session, "ha-node-1", "on").await;
    // Pacemaker keeps the operations of a node after its clean stop, and the simulator does not.
    let cib = session.output_on_first_node(Argv::new("cibadmin").arg("-Q")).await;
    break_part(&session, FaultTarget::Stack(1));
    // This session reads no log.
    status_with(&mut session, "stopped, not fenced").await;

    let mut session = session.kill_and_restart(StateDir::nowhere());
    session.own_cib = Some(cib);
    check(&mut session);
    status_with(&mut session, "stopped cleanly").await;
}

#[tokio::test(start_paused = true)]
async fn start_is_no_fix_while_corosync_refuses_its_file() {
    let mut session = checked("two-nodes").await;
    break_part(&session, FaultTarget::Stack(0));
    status_with(&mut session, "stopped cleanly").await;
    session.send_frame(0, "refusal rc=0", "parser error: /dev/fd/63:7: Line is not opening or closing section");
    let status = status_with(&mut session, "corosync -t: parser error: /etc/corosync/corosync.conf:7").await;
    assert!(status.contains("fix: correct corosync.conf") && !status.contains("stopped cleanly"), "{status}");
}

#[tokio::test(start_paused = true)]
async fn node_that_is_powered_on_gets_its_verdict() {
    let mut session = checked("two-nodes").await;
    session.run_on_first_node(Argv::new("stonith_admin").args(["--fence", "ha-node-2"]));
    status_with(&mut session, "fenced by").await;
    session.press(&":node fence ha-node-2 on".chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    let began = session.app.session.now();
    session.run_action("the power").await;
    assert!(session.app.session.now().since(began) < Duration::from_mins(1), "{}", status(&session.app));
}
