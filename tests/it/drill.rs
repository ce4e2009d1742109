//! Drills on the simulated cluster, by the keys of the stage. The manual's examples run whole ones.

use std::time::Duration;

use hatui::runtime::state::StateDir;
use hatui_action::sequence::drill::DrillFault;
use hatui_action::sequence::drill::client::ClientChoice;
use hatui_app::app::App;
use hatui_app::session::{ClusterEvent, WantedClient};
use hatui_app::text::Key;
use hatui_base::wire::Argv;
use hatui_model::model::{SshHop, SshRoute, Text};
use hatui_sim::{Fault, FaultTarget, Scenario};
use hatui_test_harness::TempFolder;
use hatui_ui::ui::{Appearance, Symbols, Theme};

use crate::config_pages::type_keys;
use crate::support::golden::assert_golden;
use crate::support::key_session::Session;
use crate::support::paint::{painted, screen_text};

const DARK: Appearance = Appearance { theme: Theme::Dark, symbols: Symbols::Unicode, clock: 0 };
const TWO_NODES: &str = include_str!("../../crates/sim/src/scenarios/two-nodes.toml");
pub(crate) const WHOLE: &str = "as predicted; the cluster is fully redundant again";

/// The metadata of an agent that fences at the storage.
const FABRIC: &str = r#"<resource-agent name="fence_scsi"><parameters/>
    <actions><action name="on" on_target="1" automatic="1"/><action name="off"/></actions></resource-agent>"#;

fn client() -> WantedClient {
    WantedClient { service: None, choice: ClientChoice::Proposed, writes: true }
}

pub(crate) fn text(session: &mut Session) -> String {
    screen_text(&painted(&mut session.app, DARK, 120, 35))
}

pub(crate) async fn until_shown(session: &mut Session, wanted: &str) -> String {
    for round in 0..400 {
        let screen = text(session);
        if screen.contains(wanted) {
            return screen;
        }
        session.pass(Duration::from_millis(if round < 80 { 500 } else { 2000 })).await;
    }
    panic!("never shown: {wanted}\n{}", text(session));
}

pub(crate) async fn begin_drill(mut session: Session, own_identity: &[&str]) -> Session {
    session.app.drill_on_stage(
        own_identity.iter().map(|id| Text::new(id)).collect(),
        client(),
        &DrillFault::usual().collect::<Vec<_>>(),
    );
    session.press(&[Key::Char('S')]);
    until_shown(&mut session, " answered ").await;
    session
}

/// Two nodes, with one text of their scenario replaced.
async fn changed(old: &str, new: &str) -> Session {
    assert!(TWO_NODES.contains(old), "{old}");
    let mut session = Session::start_in(&Scenario::from_toml(&TWO_NODES.replace(old, new)).unwrap(), |_| ()).await;
    session.own_answer =
        Box::new(|_, argv| argv.to_string().ends_with("stonith:fence_scsi").then(|| FABRIC.to_owned()));
    begin_drill(session, &[]).await
}

async fn two_nodes() -> Session {
    begin_drill(Session::start("two-nodes").await, &[]).await
}

/// Returns the screen with the question or the refusal.
pub(crate) async fn ask(session: &mut Session, key: char) -> String {
    session.press(&[Key::Char('!'), Key::Char(key)]);
    for _ in 0..60 {
        session.pass(Duration::from_millis(500)).await;
        if !text(session).contains("checking the cluster") {
            break;
        }
    }
    pause_to_read(session).await;
    text(session)
}

/// Takes the second that a person needs for a new box.
async fn pause_to_read(session: &mut Session) {
    let end = session.app.session.now() + Duration::from_secs(1);
    session.until("the end of a look", Duration::from_secs(5), |app| app.session.now() >= end).await;
}

pub(crate) async fn cause(session: &mut Session, key: char) {
    let question = ask(session, key).await;
    assert!(question.contains("y do it"), "{question}");
    session.press(&[Key::Char('y')]);
}

async fn assert_refused(session: &mut Session, key: char, reason: &str) {
    let screen = ask(session, key).await;
    assert!(screen.contains("refused: ") && screen.contains(reason), "{screen}");
    session.press(&[Key::Char('y')]);
    session.pass(Duration::from_secs(2)).await;
    assert!(!has_changed_cluster(&session.app), "{screen}");
    session.press(&[Key::Esc]);
}

fn has_changed_cluster(app: &App) -> bool {
    let changes = ["--off", "hatui-drill cut", "pkill", "systemctl kill", "--reboot"];
    app.session.commands().any(|(_, command)| changes.iter().any(|change| command.description.contains(change)))
}

#[tokio::test(start_paused = true)]
async fn slow_check_of_the_failover_does_not_delay_the_end_of_a_fault() {
    let mut session = two_nodes().await;
    session.held_previews = Some(Vec::new());
    session.run_on_first_node(Argv::new("crm_attribute").args(["-N", "ha-node-2", "-n", "rack", "-v", "2"]));
    for _ in 0..25 {
        session.pass(Duration::from_secs(1)).await;
    }
    let held = session.held_previews.take().unwrap();
    assert!(!held.is_empty());
    for effect in held {
        session.perform(effect);
    }

    let began = session.app.session.now();
    cause(&mut session, 'm').await;
    until_shown(&mut session, WHOLE).await;
    let took = session.app.session.now().since(began);
    assert!(took < Duration::from_mins(1), "{took:?}");
}

#[tokio::test(start_paused = true)]
async fn power_cut_is_confirmed_acknowledged_and_measured_on_the_stage() {
    let mut session = two_nodes().await;
    let question = ask(&mut session, 'k').await;
    assert!(
        question.contains(" DRILL ") && question.contains("ha-node-1 is fenced; web recovers on ha-node-2"),
        "{question}"
    );
    session.press(&[Key::Enter]);
    assert!(!has_changed_cluster(&session.app));

    session.press(&[Key::Char('y')]);
    until_shown(&mut session, "Power cut on ha-node-1").await;
    let waiting = until_shown(&mut session, "no answer for").await;
    assert!(waiting.contains("NO ANSWER") && !waiting.contains("UNCLEAN"), "the client sees it first:\n{waiting}");
    let recovered = until_shown(&mut session, "no write lost").await;
    assert!(recovered.contains("the client waited") && !question.contains("about "), "{question}\n{recovered}");
    for (columns, rows) in [(80, 24), (120, 35), (200, 55)] {
        assert_golden(
            "stage",
            format!("drill-{columns}x{rows}"),
            screen_text(&painted(&mut session.app, DARK, columns, rows)),
        );
    }

    session.press(&[Key::Char('!'), Key::Char('k')]);
    assert!(text(&mut session).contains("one fault at a time"));
    session.press(&[Key::Esc]);
    until_shown(&mut session, WHOLE).await;
    assert!(session.app.session.journal_entries().is_empty());

    cause(&mut session, 'l').await;
    let harmless = until_shown(&mut session, WHOLE).await;
    assert!(
        !harmless.contains("fenced") && !harmless.contains("waited"),
        "the result of the fault before:\n{harmless}"
    );
    session.press(&[Key::Char('q')]);
    session.pass(Duration::from_secs(1)).await;
    assert!(session.quit && session.app.exit_messages().len() == 2, "{:?}", session.app.exit_messages());
}

#[tokio::test(start_paused = true)]
async fn killed_application_leaves_no_failure() {
    let mut session = two_nodes().await;
    cause(&mut session, 'a').await;
    until_shown(&mut session, WHOLE).await;
    assert_eq!(session.app.session.live().state().status.as_ref().unwrap().failures, []);
}

#[tokio::test(start_paused = true)]
async fn no_fault_hits_the_host_of_hatui() {
    // The machine id of the first node.
    let mut session = begin_drill(Session::start("two-nodes").await, &[&"0".repeat(32)]).await;
    for key in "Fkcal".chars() {
        assert_refused(&mut session, key, "hatui runs on ha-node-1").await;
    }
    assert!(ask(&mut session, 'P').await.contains("Fence ha-node-2 (passive)?"));

    let mut session = begin_drill(Session::start("two-nodes").await, &["HA-NODE-2"]).await;
    assert_refused(&mut session, 'P', "hatui runs on ha-node-2").await;
}

/// A drill of two nodes, of which the second one is reached through this jump host. ssh reaches the first one at 192.0.2.1.
async fn behind(name: &str, host: &str, port: u16) -> Session {
    let hop = |name, host, port| SshHop { name: Text::new(name), host: Text::new(host), port };
    let mut session = Session::start("two-nodes").await;
    let [first, second] = [0, 1].map(|node| session.demo.nodes()[node].clone());
    let direct = SshRoute { destination: hop("first", "192.0.2.1", 22), jump_hosts: Vec::new() };
    session.handle(ClusterEvent::Route(first, direct));
    let indirect = SshRoute { destination: hop("second", "192.0.2.2", 22), jump_hosts: vec![hop(name, host, port)] };
    session.handle(ClusterEvent::Route(second, indirect));
    begin_drill(session, &[]).await
}

#[tokio::test(start_paused = true)]
async fn no_fault_hits_a_jump_host() {
    for (name, host) in [("ha-node-1.example", "198.51.100.1"), ("gate", "192.0.2.1")] {
        let mut session = behind(name, host, 22).await;
        for key in "Fkcal".chars() {
            assert_refused(&mut session, key, "hatui connects through ha-node-1").await;
        }
        assert!(ask(&mut session, 'P').await.contains("Fence ha-node-2 (passive)?"));
    }
    assert_refused(&mut behind("shop", "10.10.0.100", 22).await, 'F', "hatui connects through web-ip").await;

    for (host, port) in [("198.51.100.1", 22), ("192.0.2.1", 2222)] {
        assert!(ask(&mut behind("bastion", host, port).await, 'F').await.contains("Fence ha-node-1 (active)?"));
    }
}

#[tokio::test(start_paused = true)]
async fn fault_is_left_out_where_it_is_not_safe() {
    const CYCLING: &str = r#"type="fence_ipmilan"><instance_attributes id="m"><nvpair id="c" name="method" value="cycle"/></instance_attributes>"#;
    let table = [
        (r#"name="pcmk_delay_base" value="2s""#, r#"name="pcmk_delay_base" value="0""#, 's', "both nodes could die"),
        (r#"name="pcmk_delay_base" value="2s""#, r#"name="pcmk_delay_max" value="30s""#, 's', "both nodes could die"),
        ("fence_virsh", "fence_scsi", 'F', "does not restart it"),
        ("fence_virsh", "fence_scsi", 'k', "does not switch the power"),
        ("fence_virsh", "fence_sbd", 'k', "does not switch the power"),
        ("fence_virsh", "fence_unknown", 'F', "no metadata from fence_unknown"),
        (r#"type="fence_virsh">"#, CYCLING, 'k', "method=cycle"),
        ("two_node = true", "qdevice = true", 'k', "could gain quorum alone"),
        ("two_node = true", "two_node = true", 's', "no drill has timed"),
        (r#"class="systemd" type="nginx""#, r#"class="ocf" provider="heartbeat" type="nginx""#, 'a', "no systemd unit"),
    ];
    for (old, new, key, reason) in table {
        assert_refused(&mut changed(old, new).await, key, reason).await;
    }
}

#[tokio::test(start_paused = true)]
async fn nothing_runs_while_a_copy_is_not_in_sync() {
    let mut session = two_nodes().await;
    session.demo.inject('d').unwrap();
    until_shown(&mut session, "needs attention").await;
    assert_refused(&mut session, 'k', "store").await;
}

#[tokio::test(start_paused = true)]
async fn fault_is_not_run_if_the_service_has_moved_since_its_question() {
    let mut session = two_nodes().await;
    assert!(ask(&mut session, 'k').await.contains("Cut the power of ha-node-1"));
    session.demo.inject('k').unwrap();
    until_shown(&mut session, "web runs on ha-node-2").await;
    until_shown(&mut session, "HEALTHY").await;
    session.pass(Duration::from_secs(3)).await;
    session.press(&[Key::Char('y')]);
    until_shown(&mut session, "not run: the cluster has changed since the preview").await;
    assert!(!has_changed_cluster(&session.app));
}

#[tokio::test(start_paused = true)]
async fn node_whose_stack_is_not_enabled_is_started_again() {
    let mut session = changed("two_node = true", "two_node = true\nstarts_at_boot = false").await;
    cause(&mut session, 'P').await;
    until_shown(&mut session, WHOLE).await;
}

#[tokio::test(start_paused = true)]
async fn foreign_failure_is_a_surprise() {
    let mut session = two_nodes().await;
    cause(&mut session, 'l').await;
    session.demo.inject('a').unwrap();
    until_shown(&mut session, "unexpected: cut link 0 of ha-node-1 for 15 s: web-app has failed").await;
}

#[tokio::test(start_paused = true)]
async fn lost_terminal_ends_hatui_after_the_present_fault() {
    let mut session = two_nodes().await;
    cause(&mut session, 'k').await;
    session.until("the power cut", Duration::from_secs(20), has_changed_cluster).await;
    session.handle(ClusterEvent::HangUp);
    session.pass(Duration::from_secs(10)).await;
    assert!(!session.quit);
    while !session.quit {
        assert!(
            session.app.session.now().since(session.app.session.live().first_status().unwrap())
                < Duration::from_mins(3)
        );
        session.pass(Duration::from_secs(1)).await;
    }
    assert!(session.app.session.journal_entries().is_empty());
    assert!(
        matches!(&session.app.exit_messages()[..], [result] if result.contains("cut the power")),
        "{:?}",
        session.app.exit_messages()
    );
}

#[tokio::test(start_paused = true)]
async fn node_that_a_killed_drill_has_left_off_is_offered_at_the_next_start() {
    let folder = TempFolder::new("drill-journal");
    let state = || StateDir::within(&folder, "night", "desk").unwrap();
    let mut session = Session::start("two-nodes").await.kill_and_restart(state());
    session.until_live().await;
    let mut session = begin_drill(session, &[]).await;
    cause(&mut session, 'k').await;
    let demo = session.demo.clone();
    session
        .until("the power cut", Duration::from_secs(20), |_| !demo.with_sim(|sim| sim.node_truth(0).is_powered))
        .await;
    demo.with_sim(|sim| sim.kill_node(0));
    until_shown(&mut session, "the client waited").await;
    demo.with_sim(|sim| sim.repair_node(0));

    let mut session = session.kill_and_restart(state());
    let offer = until_shown(&mut session, "left over from an earlier session").await;
    assert!(
        offer.contains("power ha-node-1 on") && offer.contains("from: drill: cut the power of ha-node-1"),
        "{offer}"
    );
    pause_to_read(&mut session).await;
    session.press(&[Key::Enter]);
    session.run_action("the power").await;
    session.until("an empty journal", Duration::from_mins(6), |app| app.session.journal_entries().is_empty()).await;
    assert!(demo.with_sim(|sim| sim.node_truth(0).is_powered));
    assert_eq!(std::fs::read_to_string(folder.join("journal.jsonl")).unwrap(), "");
}

#[tokio::test(start_paused = true)]
async fn fail_count_that_a_killed_drill_has_left_is_offered_at_the_next_start() {
    let folder = TempFolder::new("drill-fail-count");
    let state = || StateDir::within(&folder, "night", "desk").unwrap();
    let mut session = Session::start("two-nodes").await.kill_and_restart(state());
    session.until_live().await;
    let mut session = begin_drill(session, &[]).await;
    cause(&mut session, 'a').await;
    let has_failed =
        |app: &App| app.session.live().state().status.as_ref().is_some_and(|status| !status.failures.is_empty());
    session.until("the failure", Duration::from_mins(1), has_failed).await;
    until_shown(&mut session.kill_and_restart(state()), "clean up failures of web-app  from: drill: kill nginx").await;
}

#[tokio::test(start_paused = true)]
async fn fence_device_that_fails_to_cut_the_power_is_a_surprise() {
    let mut session = two_nodes().await;
    assert!(ask(&mut session, 'k').await.contains("y do it"));
    session.demo.inject('1').unwrap();
    session.press(&[Key::Char('y')]);
    let screen = until_shown(&mut session, "unexpected: cut the power of ha-node-1 with fence-ha-node-1: ").await;
    assert!(screen.contains("has failed") && session.demo.with_sim(|sim| sim.node_truth(0).is_powered), "{screen}");
}

#[tokio::test(start_paused = true)]
async fn client_is_on_the_stage_at_every_size() {
    for scenario in ["two-nodes", "three-nodes"] {
        let mut session = crate::failover::checked(scenario).await;
        session.app.session.want_client(client());
        session.press(&[Key::Char('S')]);
        until_shown(&mut session, " answered ").await;
        session.demo.inject('k').unwrap();
        until_shown(&mut session, "no answer for").await;
        for (columns, rows) in [(80, 24), (81, 31), (100, 33), (120, 35), (132, 46), (200, 55), (400, 120)] {
            let screen = screen_text(&painted(&mut session.app, DARK, columns, rows));
            let is_whole = ["client", "✗✗", "ha-node-2", "link 0", " cop", "no answer for"]
                .iter()
                .all(|part| screen.contains(part));
            assert!(is_whole, "{columns}x{rows}\n{screen}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn power_is_restored_although_the_fencing_fails() {
    let mut session = changed("two_node = true", "two_node = true\nonly_reboot_breaks = true").await;
    cause(&mut session, 'k').await;
    let demo = session.demo.clone();
    let is_powered = || demo.with_sim(|sim| sim.node_truth(0).is_powered);
    session.until("the power cut", Duration::from_secs(20), |_| !is_powered()).await;
    demo.with_sim(|sim| sim.inject(&Fault { what: FaultTarget::Fencing(0), repairs: false }));
    session.until("the power", Duration::from_mins(3), |_| is_powered()).await;
    until_shown(&mut session, "unexpected: cut the power of ha-node-1").await;
    assert!(session.app.session.commands().all(|(_, command)| !command.description.contains("--confirm")));
}

#[tokio::test(start_paused = true)]
async fn split_needs_a_lead_that_is_longer_than_a_real_fencing() {
    for (takes, is_offered) in [("takes_ms = 1200", true), ("takes_ms = 8000", false)] {
        let mut session = changed("takes_ms = 1200", takes).await;
        cause(&mut session, 'P').await;
        until_shown(&mut session, WHOLE).await;
        let question = ask(&mut session, 's').await;
        assert_eq!(question.contains("y do it"), is_offered, "{question}");
        assert_eq!(question.contains("and switching ha-node-2"), !is_offered, "{question}");
    }
}

#[tokio::test(start_paused = true)]
async fn failback_is_announced_and_counted() {
    let preference = r#"<constraints><rsc_location id="home" rsc="web" node="ha-node-1" score="2000"/>"#;
    let mut session = changed("<constraints>", preference).await;
    let question = ask(&mut session, 'F').await;
    assert!(question.contains("return"), "{question}");
    session.press(&[Key::Char('y')]);
    until_shown(&mut session, WHOLE).await;
    session.press(&[Key::Char('q')]);
    session.pass(Duration::from_secs(1)).await;
    let result = session.app.exit_messages().join("\n");
    assert!(result.contains(" s + "), "{result}");
}

#[tokio::test(start_paused = true)]
async fn fault_has_a_mark_that_refuses_other_runs_until_it_ends() {
    let mut first = two_nodes().await;
    let mut second = begin_drill(first.second().await, &[]).await;
    cause(&mut first, 'l').await;
    first.until("the cut", Duration::from_secs(20), has_changed_cluster).await;
    assert_refused(&mut second, 'm', "a drill").await;
    until_shown(&mut first, WHOLE).await;
    assert!(!first.demo.with_sim(|sim| sim.is_configured(0, "hatui-run")));
}

#[tokio::test(start_paused = true)]
async fn a_drill_from_the_palette_needs_the_name_and_ends_with_its_client() {
    let session = &mut Session::start("two-nodes").await;
    type_keys(session, ":drill --only Move\n");
    let preview = until_shown(session, "to confirm").await;
    assert!(preview.contains("has 1 fault, and interrupts web"), "{preview}");

    session.pass(Duration::from_secs(2)).await;
    type_keys(session, "TEST\n");
    until_shown(session, "wrong name: nothing was run").await;
    type_keys(session, "^utest\n");
    until_shown(session, "✓ move web to ha-node-2").await;

    for _ in 0..40 {
        session.pass(Duration::from_secs(1)).await;
    }
    type_keys(session, "⎋S");
    assert!(!text(session).contains("client http"), "{}", text(session));

    type_keys(session, "H");
    session.answer_history().await;
    let history = text(session);
    assert!(history.contains("web down") && !history.contains("a secret"), "its mark is no change: {history}");
}

#[tokio::test(start_paused = true)]
async fn boxes_choose_the_faults_of_the_preview() {
    let session = &mut Session::start("two-nodes").await;
    type_keys(session, "V");
    assert_eq!(until_shown(session, "choose the faults").await.matches("[x]").count(), DrillFault::usual().count());
    for _ in DrillFault::usual() {
        session.press(&[Key::Char(' '), Key::Down]);
    }
    session.press(&[Key::Enter]);
    until_shown(session, "no fault is ticked").await;
    crate::navigation::click(session, "[ ] move the service");
    session.press(&[Key::Enter]);
    let preview = until_shown(session, "to confirm").await;
    assert!(preview.contains("has 1 fault, and interrupts web") && preview.contains("move web"), "{preview}");
}

/// The two nodes with plugs that are mere numbers.
async fn with_numbered_plugs(second_device: &str) -> Session {
    let numbered = TWO_NODES.replace(r#"name="plug" value="ha-node-"#, r#"name="port" value="10"#);
    let scenario = numbered.replace("takes_ms = 1200", &format!("takes_ms = 1200\n{second_device}"));
    Session::start_in(&Scenario::from_toml(&scenario).unwrap(), |_| ()).await
}

async fn confirm_drill(session: &mut Session, faults: &str) -> String {
    type_keys(session, &format!(":drill --only {faults}\n"));
    let preview = until_shown(session, "to confirm").await;
    session.pass(Duration::from_secs(2)).await;
    type_keys(session, "test\n");
    preview
}

fn has_sent(session: &Session, words: &str) -> bool {
    session.app.session.commands().any(|(_, command)| command.description.contains(words))
}

#[tokio::test(start_paused = true)]
async fn fencing_of_the_passive_node_pauses_writes_and_its_shutdown_does_not() {
    let fencing = ask(&mut two_nodes().await, 'P').await;
    assert!(fencing.contains("writes to store pause") && !fencing.contains("keeps running"), "{fencing}");
    let shutdown = confirm_drill(&mut with_numbered_plugs("").await, "shutdown").await;
    assert!(shutdown.contains("1. shut ha-node-2 down") && !shutdown.contains("store pause"), "{shutdown}");
}

#[tokio::test(start_paused = true)]
async fn no_fault_ends_in_a_fencing_through_an_unverified_device() {
    let session = &mut begin_drill(with_numbered_plugs("").await, &[]).await;
    for key in ['P', 'F', 'k', 'c', 'a', 'l'] {
        assert_refused(session, key, "is not verified").await;
        session.press(&[Key::Esc]);
    }
}

#[tokio::test(start_paused = true)]
async fn each_node_verifies_its_device_while_it_is_passive() {
    let session = &mut with_numbered_plugs("").await;
    type_keys(session, ":drill --only fence-passive\n");
    until_shown(session, "hatui drill --only shutdown").await;
    type_keys(session, "⎋");
    session.pass(Duration::from_secs(2)).await;
    type_keys(session, ":node fence ha-node-2\n");
    until_shown(session, "fence-ha-node-2 is not verified").await;
    type_keys(session, "⎋");
    session.pass(Duration::from_secs(2)).await;

    let preview = confirm_drill(session, "shutdown").await;
    assert!(preview.contains("1. shut ha-node-2 down") && preview.contains("3. shut ha-node-1 down"), "{preview}");
    assert!(preview.contains("start its machine by hand"), "{preview}");
    until_shown(session, "fence-ha-node-1 is verified").await;
    assert!(!has_sent(session, "--off") && !has_sent(session, "--reboot"));
    session.pass(Duration::from_secs(30)).await;
    type_keys(session, "⎋");
    confirm_drill(session, "fence-passive").await;
    until_shown(session, "✓ fence ha-node-1").await;
}

#[tokio::test(start_paused = true)]
async fn device_that_does_not_follow_is_disabled_and_switches_nothing() {
    let session = &mut with_numbered_plugs("is_miswired = true").await;
    confirm_drill(session, "shutdown").await;
    until_shown(session, "fence-ha-node-2 still reports").await;
    session.pass(Duration::from_secs(30)).await;
    assert!(has_sent(session, "fence-ha-node-2 --meta -p target-role -v Stopped"));
    assert!(!has_sent(session, "--off") && !has_sent(session, "--on ") && !has_sent(session, "hatui-verified"));
    assert_eq!(
        session.app.session.commands().filter(|(_, command)| command.description.contains("poweroff")).count(),
        1
    );
    assert_eq!(session.app.session.drill_leftovers("hatui"), ["ha-node-2 is down, and must be started by hand"]);
}
