//! Outages of three nodes with two volumes: `web` on `store` with two copies, `nfs` on `files` with three and DRBD's quorum.

use hatui_action::action::Outcome;
use hatui_app::session::actions::Stage;
use hatui_base::wire::Argv;
use hatui_model::model::Contact;
use hatui_model::model::claim::Verdict;
use hatui_sim::Scenario;

use super::{MINUTES, complete, enter, pass, shown};
use crate::support::key_session::{Session, stage};

/// Presses keys of the demo's menu of faults, and waits until the nodes have booted.
pub(super) async fn faults(session: &mut Session, keys: &str) {
    for key in keys.chars() {
        session.demo.inject(key).unwrap();
        pass(session, 1).await;
    }
    pass(session, 70).await;
}

#[track_caller]
pub(super) fn assert_in_order(text: &str, parts: &[&str]) {
    let flat = text.split_whitespace().collect::<Vec<_>>().join(" ");
    parts.iter().fold(flat.as_str(), |rest, part| rest.split_once(part).unwrap_or_else(|| panic!("{part}\n{text}")).1);
}

/// The lines that the manual shows for this command of the palette.
fn example_of_the_manual(command: &str) -> Vec<&'static str> {
    let rest = include_str!("../../../docs/guide/survive.md").split_once(&format!("\n:{command}\n")).unwrap().1;
    rest.lines().take_while(|line| *line != "```").map(str::trim).collect()
}

fn survived(session: &Session) -> Option<String> {
    let mut findings = session.app.session.live().findings().iter();
    findings
        .find(|finding| finding.rule.id() == "survived")
        .map(|finding| format!("{} {}", finding.title, finding.fix()[0]))
}

async fn assert_healthy(session: &mut Session) {
    session.until("a healthy cluster", MINUTES, |app| app.session.live().verdict() == Verdict::Healthy).await;
}

#[tokio::test(start_paused = true)]
async fn two_survivors_take_the_current_volume_first_and_the_doubtful_one_on_request() {
    let mut session = Session::start("outage").await;
    faults(&mut session, "KAbc").await;
    let survive = "cluster survive ha-node-2 ha-node-3";
    assert_in_order(&enter(&mut session, "cluster start").await, &["refused", survive]);
    let start = enter(&mut session, "cluster start ha-node-2 ha-node-3").await;
    assert_in_order(&start, &["web would not run: the copy of store on ha-node-2 waits for ha-node-1", survive]);

    let preview = enter(&mut session, survive).await;
    assert_in_order(
        &preview,
        &["web would not run", "possibly old", "nfs would run on", "files on ha-node-2 is current"],
    );
    assert!(!preview.contains("--force") && !preview.contains("Lost:"), "{preview}");
    assert_in_order(&preview, &example_of_the_manual(survive));
    session.run_until_verdict(survive).await;
    let Some(Stage::Over { verdict, .. }) = stage(&session.app) else { unreachable!() };
    assert_eq!(verdict.outcome, Outcome::DoneWithWarnings, "{}", shown(&session.app));

    assert_in_order(
        &enter(&mut session, survive).await,
        &["store on ha-node-2 is possibly old", "primary --force store"],
    );
    complete(&mut session, survive).await;
    assert_eq!(session.app.session.situation().services_down(), Some(Vec::new()));
}

#[tokio::test(start_paused = true)]
async fn start_ends_what_a_lone_survivor_has_set() {
    let mut session = Session::start("outage").await;
    faults(&mut session, "KBCa").await;
    let preview = enter(&mut session, "cluster survive ha-node-1").await;
    assert_in_order(
        &preview,
        &["files on ha-node-1 is possibly old", "(time unknown)", "can get quorum without ha-node-1"],
    );
    complete(&mut session, "cluster survive ha-node-1").await;
    let parts =
        ["ha-node-1 survived without ha-node-2, ha-node-3 at", "lowered to 1", "(possibly old)", "quorum of files off"];
    assert_in_order(&survived(&session).unwrap(), &parts);

    faults(&mut session, "b").await;
    complete(&mut session, "cluster start ha-node-2").await;
    assert!(survived(&session).is_some(), "one node is still missing");
    faults(&mut session, "c").await;
    let preview = enter(&mut session, "cluster start").await;
    assert_in_order(&preview, &["start pacemaker", "sed -i", "adjust files", "--delete", "hatui-survived -D"]);
    complete(&mut session, "cluster start").await;
    // The watcher reports only with its next round that DRBD's quorum is on again.
    for seconds in [1, 75] {
        pass(&mut session, seconds).await;
        assert!(
            session.app.session.live().findings().iter().all(|finding| finding.rule.id() != "drbd-unfenced"),
            "{seconds}"
        );
    }
    assert_healthy(&mut session).await;
    assert!(enter(&mut session, "cluster start").await.contains("nothing to do"));
}

#[tokio::test(start_paused = true)]
async fn volume_that_is_mounted_by_hand_refuses_stop_start_and_survive() {
    let mut session = Session::start("outage").await;
    complete(&mut session, "cluster stop").await;
    faults(&mut session, "m").await;
    assert_in_order(&enter(&mut session, "cluster start ha-node-2 ha-node-3").await, &["refused", "outside Pacemaker"]);
    faults(&mut session, "C").await;
    for command in ["cluster stop", "cluster start ha-node-1 ha-node-2", "cluster survive ha-node-1"] {
        assert_in_order(&enter(&mut session, command).await, &["refused", "store is Primary on", "outside Pacemaker"]);
    }
    faults(&mut session, "uc").await;
    complete(&mut session, "cluster start").await;
}

#[tokio::test(start_paused = true)]
async fn survivor_that_would_start_nothing_is_refused_with_a_fix_that_works() {
    for (before, cause) in
        [("node standby ha-node-1", "is in standby"), ("cluster maintenance on", "maintenance-mode is on")]
    {
        let mut session = Session::start("outage").await;
        complete(&mut session, before).await;
        faults(&mut session, "KBCa").await;
        let refusal = enter(&mut session, "cluster survive ha-node-1").await;
        assert_in_order(&refusal, &["refused", "web would not run", cause]);
        let Some(Stage::Refused { refusal, .. }) = stage(&session.app) else { unreachable!() };
        let fix =
            refusal.reasons[0].fix.as_ref().unwrap().to_string().split_once("on ha-node-1: env ").unwrap().1.to_owned();
        session.run_on_first_node(Argv::new("env").args(fix.split(' ')));
        pass(&mut session, 2).await;
        complete(&mut session, "cluster survive ha-node-1").await;
    }
}

#[tokio::test(start_paused = true)]
async fn last_primary_is_current_after_a_fencing_and_a_stop() {
    let mut session = Session::start("two-nodes").await;
    complete(&mut session, "stonith fence ha-node-1 --off").await;
    complete(&mut session, "cluster stop").await;
    assert_in_order(&enter(&mut session, "cluster survive ha-node-2").await, &["store on ha-node-2 is current"]);
}

#[tokio::test(start_paused = true)]
async fn majority_is_not_current_after_a_survival_that_hatui_has_seen() {
    let mut session = Session::start("outage").await;
    faults(&mut session, "KACb").await;
    complete(&mut session, "cluster survive ha-node-2").await;
    faults(&mut session, "Bac").await;
    assert_in_order(&enter(&mut session, "cluster start ha-node-1 ha-node-3").await, &["files on ha-node-1 is OLD"]);
}

/// Cuts the power of all nodes, boots these, and returns on which of them Corosync has started by itself.
async fn started_at_boot(session: &mut Session, booted: &str) -> Vec<usize> {
    faults(session, &format!("K{booted}")).await;
    let views = session.app.session.live().views().values().enumerate();
    let running = views.filter(|(_, view)| view.contact.value == Contact::Connected && view.quorum.is_some());
    running.map(|(node, _)| node).collect()
}

async fn three_nodes_after_a_power_cut(booted: &str) -> Session {
    let text = concat!("rehearses_outage = true\n", include_str!("../../../crates/sim/src/scenarios/three-nodes.toml"));
    let mut session = Session::start_in(&Scenario::from_toml(text).unwrap(), |_| ()).await;
    faults(&mut session, &format!("K{booted}")).await;
    session
}

#[tokio::test(start_paused = true)]
async fn survivor_does_not_start_at_boot_while_the_dead_nodes_can_get_quorum() {
    const SURVIVE: &str = "cluster survive ha-node-1";
    let mut session = three_nodes_after_a_power_cut("a").await;
    let preview = enter(&mut session, SURVIVE).await;
    assert_in_order(&preview, &["boot-off=ha-node-1:corosync", "systemctl disable corosync pacemaker", "outrank"]);
    complete(&mut session, SURVIVE).await;
    assert_eq!(started_at_boot(&mut session, "a").await, [0; 0]);
    complete(&mut session, SURVIVE).await;

    // The third node alone gets no quorum.
    faults(&mut session, "b").await;
    let preview = enter(&mut session, "cluster start ha-node-2").await;
    assert_in_order(&preview, &["at boot again on ha-node-1", "systemctl enable corosync pacemaker"]);
    complete(&mut session, "cluster start ha-node-2").await;
    assert_eq!(started_at_boot(&mut session, "ab").await, [0, 1]);
}

#[tokio::test(start_paused = true)]
async fn former_survivor_does_not_roll_back_the_nodes_that_have_run_since() {
    let mut session = three_nodes_after_a_power_cut("a").await;
    complete(&mut session, "cluster survive ha-node-1").await;
    faults(&mut session, "Kbc").await;
    // Their fencing powers ha-node-1 on.
    pass(&mut session, 120).await;
    assert!(survived(&session).is_none(), "the CIB of ha-node-1 has replaced that of the others");

    let preview = enter(&mut session, "cluster start ha-node-1").await;
    // The record of the disabled units goes with that CIB, so they are enabled before anything that can fail.
    let order = ["set the CIB of ha-node-1 aside", "systemctl enable corosync pacemaker", "systemctl start"];
    assert_in_order(&preview, &order);
    assert_eq!(preview.matches("systemctl enable").count(), 1, "{preview}");
}

#[tokio::test(start_paused = true)]
async fn survivors_keep_starting_at_boot_if_the_dead_nodes_get_no_quorum() {
    let mut session = Session::start("outage").await;
    faults(&mut session, "KAbc").await;
    let preview = enter(&mut session, "cluster survive ha-node-2 ha-node-3").await;
    assert!(preview.contains("record who has survived") && !preview.contains("systemctl disable"), "{preview}");
}

/// A pair in which the qdevice gives quorum to either node, with a service that needs no volume. Both are stopped, and ha-node-2
/// has no power.
async fn stopped_pair_without_its_second_node() -> Session {
    let job = r#"<primitive id="job" class="ocf" provider="heartbeat" type="Dummy"/></resources>"#;
    let pair = include_str!("../../../crates/sim/src/scenarios/two-nodes.toml").replace("</resources>", job);
    let text = format!("rehearses_outage = true\n{}", pair.replace("two_node = true", "qdevice = true"));
    let mut session = Session::start_in(&Scenario::from_toml(&text).unwrap(), |_| ()).await;
    complete(&mut session, "cluster stop").await;
    faults(&mut session, "B").await;
    session
}

#[tokio::test(start_paused = true)]
async fn partial_start_disables_the_start_at_boot_while_the_absent_node_can_get_quorum() {
    const START: &str = "cluster start ha-node-1";
    let mut session = stopped_pair_without_its_second_node().await;
    let preview = enter(&mut session, START).await;
    assert_in_order(&preview, &["hatui-boot-off -v", "ha-node-1:corosync", "systemctl disable corosync", "outrank"]);
    assert!(!preview.contains("systemctl enable"), "{preview}");
    session.run_until_verdict(START).await;
    assert!(session.app.session.live().option("hatui-boot-off").is_some(), "{}", shown(&session.app));
    assert!(survived(&session).is_none());
    assert_eq!(started_at_boot(&mut session, "a").await, [0; 0]);

    faults(&mut session, "b").await;
    // ha-node-2 gets quorum alone, and fences the other node.
    pass(&mut session, 90).await;
    let preview = enter(&mut session, "cluster start ha-node-1 ha-node-2").await;
    assert_in_order(&preview, &["at boot again on ha-node-1", "systemctl enable corosync"]);
    session.run_until_verdict("the start of both").await;
    pass(&mut session, 5).await;
    assert!(session.app.session.live().option("hatui-boot-off").is_none(), "{}", shown(&session.app));
    assert_eq!(started_at_boot(&mut session, "ab").await, [0, 1]);
}

#[tokio::test(start_paused = true)]
async fn partial_start_is_undone_by_a_start_of_the_running_cluster() {
    let mut session = stopped_pair_without_its_second_node().await;
    enter(&mut session, "cluster start ha-node-1").await;
    session.run_until_verdict("the start of one").await;
    // ha-node-2 joins at its boot.
    faults(&mut session, "b").await;
    assert_in_order(&enter(&mut session, "cluster start").await, &["systemctl enable corosync", "hatui-boot-off -D"]);
    complete(&mut session, "cluster start").await;
    pass(&mut session, 5).await;
    assert!(enter(&mut session, "cluster start").await.contains("nothing to do"));
}

#[tokio::test(start_paused = true)]
async fn partial_start_of_a_majority_and_start_of_all_leave_the_start_at_boot() {
    let mut session = Session::start("outage").await;
    complete(&mut session, "cluster stop").await;
    for (start, step) in [("cluster start ha-node-1 ha-node-2", "outrank"), ("cluster start", "start pacemaker")] {
        let preview = enter(&mut session, start).await;
        assert!(preview.contains(step) && !preview.contains("at boot"), "{preview}");
    }
}
