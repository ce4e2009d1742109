//! A fence device is believed only for what it was seen to do. The faulty one is that of the passive node.

pub(crate) mod workstation;

use std::time::Duration;

use hatui_base::wire::Argv;
use hatui_model::model::cluster::findings::Severity;
use hatui_sim::{Fault, FaultTarget, FencePlatform, PluggedMachine, PowerAction, Scenario, Sim};
use workstation::Standing::{NotVerified, Refuted, Verified};
use workstation::{DrillEnd, Workstation};

const TWO_NODES: &str = include_str!("../../crates/sim/src/scenarios/two-nodes.toml");
const ACTIVE: usize = 0;
const PASSIVE: usize = 1;

const OWN_MACHINE: Option<PluggedMachine> = None;
const OLD_MACHINE: Option<PluggedMachine> = Some(PluggedMachine::Other { is_on: false });
const NAMESAKE: Option<PluggedMachine> = Some(PluggedMachine::Other { is_on: true });

/// `machine`: what the plug of the passive node switches. Plugs are the nodes' names, or the numbers 101 and 102.
async fn pair(agent: &str, machine: Option<PluggedMachine>) -> Workstation {
    let prefix = if ["fence_pve", "fence_apc"].contains(&agent) { "10" } else { "ha-node-" };
    let text = TWO_NODES
        .replace("fence_virsh", agent)
        .replace(r#"name="plug" value="ha-node-"#, &format!(r#"name="port" value="{prefix}"#));
    let plugs = machine.map(|machine| (format!("{prefix}2"), machine)).into_iter().collect();
    Workstation::at(&Scenario::from_toml(&text).unwrap(), FencePlatform { plugs, ..FencePlatform::default() }).await
}

async fn drill(workstation: &mut Workstation, faults: &str) -> DrillEnd {
    workstation.drill(faults, |_| ()).await
}

async fn with_refuted_device() -> Workstation {
    let mut workstation = pair("fence_pve", OLD_MACHINE).await;
    drill(&mut workstation, "shutdown").await;
    assert_eq!(workstation.standing(PASSIVE), Some(Refuted), "{}", workstation.status());
    workstation
}

async fn with_read_only_user() -> Workstation {
    let mut workstation = pair("fence_pve", OWN_MACHINE).await;
    workstation.sim(|sim| sim.platform().read_only_users.insert("fence".to_owned()));
    workstation.owners_patience = Duration::from_mins(1);
    workstation
}

/// The administrator has the passive node fenced, without hatui.
async fn fence_by_hand(workstation: &mut Workstation) {
    workstation.run_tool("stonith_admin --reboot ha-node-2").await;
    workstation.wait(Duration::from_secs(90)).await;
}

fn severity(workstation: &Workstation, rule: &str) -> Option<Severity> {
    workstation.session.finding(rule).map(|finding| finding.severity)
}

fn has_switched(sim: &mut Sim) -> bool {
    sim.fence_calls().iter().any(|call| call.action != PowerAction::Status)
}

/// What the fencing board, what-if, its matrix and a drill say about the passive node.
async fn views(workstation: &mut Workstation) -> [String; 4] {
    [
        workstation.board().await,
        workstation.what_if_down(PASSIVE).await,
        workstation.what_if_each_down(&[ACTIVE, PASSIVE]).await,
        drill(workstation, "fence-passive").await.text,
    ]
}

#[tokio::test(start_paused = true)]
async fn split_with_the_plug_of_an_old_machine_lets_both_nodes_serve() {
    let mut workstation = pair("fence_pve", OLD_MACHINE).await;
    workstation.sim(|sim| sim.platform().plugs.insert("101".to_owned(), PluggedMachine::Other { is_on: false }));
    workstation.sim(|sim| sim.inject(&Fault { what: FaultTarget::Split, repairs: false }));
    workstation.wait(Duration::from_secs(40)).await;
    for node in [ACTIVE, PASSIVE] {
        assert!(workstation.sim(|sim| sim.node_truth(node).serves.contains(&"web-ip".to_owned())), "{node}");
    }
}

#[tokio::test(start_paused = true)]
async fn all_views_agree_before_and_after_a_verification() {
    let mut workstation = pair("fence_pve", OWN_MACHINE).await;
    assert!(workstation.is_healthy(), "{}", workstation.status());
    for view in views(&mut workstation).await {
        assert!(view.contains("not verified"), "{view}");
    }
    assert!(!workstation.sim(has_switched));

    assert!(drill(&mut workstation, "shutdown").await.has_passed);
    assert_eq!([ACTIVE, PASSIVE].map(|node| workstation.standing(node)), [Some(Verified); 2]);
    assert!(workstation.is_healthy(), "{}", workstation.status());
    for view in views(&mut workstation).await {
        assert!(!view.contains("not verified") && !view.contains("refuted"), "{view}");
    }
}

#[tokio::test(start_paused = true)]
async fn device_that_calls_its_running_node_off_is_refuted_in_all_views() {
    let mut workstation = with_refuted_device().await;
    assert_eq!(severity(&workstation, "fence-refuted"), Some(Severity::Critical));
    assert!(!workstation.is_healthy());
    for view in views(&mut workstation).await {
        assert!(view.contains("refuted"), "{view}");
    }
    assert!(!workstation.sim(has_switched));
}

#[tokio::test(start_paused = true)]
async fn one_drill_refutes_each_device_that_calls_its_running_node_off() {
    let mut workstation = pair("fence_pve", OLD_MACHINE).await;
    workstation.sim(|sim| sim.platform().plugs.insert("101".to_owned(), PluggedMachine::Other { is_on: false }));
    drill(&mut workstation, "shutdown").await;
    assert_eq!([ACTIVE, PASSIVE].map(|node| workstation.standing(node)), [Some(Refuted); 2]);
}

#[tokio::test(start_paused = true)]
async fn early_start_by_hand_refutes_nothing_and_ends_the_trust_in_a_name() {
    let mut workstation = pair("fence_virsh", NAMESAKE).await;
    workstation.owners_patience = Duration::from_mins(1);
    let end = drill(&mut workstation, "shutdown").await;
    assert_eq!(workstation.standing(PASSIVE), Some(NotVerified), "{}", end.text);
}

#[tokio::test(start_paused = true)]
async fn device_that_does_not_follow_a_shutdown_is_refuted_and_no_fix_starts_it() {
    let mut workstation = pair("fence_vmware_rest", NAMESAKE).await;
    let end = drill(&mut workstation, "shutdown").await;
    assert_eq!(workstation.standing(PASSIVE), Some(Refuted), "{}", end.text);
    assert_eq!(severity(&workstation, "fence-refuted"), Some(Severity::Critical));
    for text in [end.text, workstation.status(), workstation.what_if_down(PASSIVE).await] {
        assert!(!text.contains("start fence-ha-node-2") && !text.contains("-d target-role"), "{text}");
    }
    assert!(!workstation.sim(has_switched));
}

#[tokio::test(start_paused = true)]
async fn drill_stores_that_a_fenced_node_has_not_rebooted() {
    let mut workstation = pair("fence_virsh", NAMESAKE).await;
    assert!(!drill(&mut workstation, "fence-passive").await.has_passed);
    // Without the fence history, only the drill's evidence is left.
    workstation.sim(|sim| [ACTIVE, PASSIVE].map(|node| sim.power_off(node)));
    workstation.wait(Duration::from_secs(10)).await;
    workstation.sim(|sim| [ACTIVE, PASSIVE].map(|node| sim.power_on(node)));
    workstation.wait(Duration::from_secs(90)).await;
    workstation.restart().await;
    assert_eq!(workstation.standing(PASSIVE), Some(Refuted), "{}", workstation.status());
    assert_eq!(severity(&workstation, "fence-refuted"), Some(Severity::Critical));
    assert!(workstation.status().contains("did not reboot"), "{}", workstation.status());
}

#[tokio::test(start_paused = true)]
async fn monitor_sees_that_a_fenced_node_has_not_rebooted_and_writes_nothing() {
    let mut workstation = pair("fence_virsh", NAMESAKE).await;
    fence_by_hand(&mut workstation).await;
    assert_eq!(severity(&workstation, "not-reset"), Some(Severity::Critical), "{}", workstation.status());
    assert_eq!(workstation.standing(PASSIVE), Some(Refuted));
    assert!(!workstation.status().contains("--reboot ha-node-2"), "{}", workstation.status());
    let cib = workstation.session.output_on_first_node(Argv::new("cibadmin").args(["--query"])).await;
    assert!(workstation.session.changes == 0 && cib.contains("<nodes") && !cib.contains("hatui-"), "{cib}");
}

#[tokio::test(start_paused = true)]
async fn drill_ends_as_soon_as_a_node_survives_its_fencing() {
    let mut workstation = pair("fence_virsh", NAMESAKE).await;
    let (mut rounds, mut leftovers) = (0, Vec::new());
    let watch = |workstation: &Workstation| {
        rounds += 1;
        leftovers = workstation.session.app.session.drill_leftovers("hatui");
    };
    let end = workstation.drill("fence-passive", watch).await;
    assert!(rounds < 60 && end.text.contains("turn it off by hand now"), "{rounds}: {}", end.text);
    assert_eq!(leftovers, ["ha-node-2 runs outside the cluster, and must be turned off by hand"]);
    assert_eq!(workstation.standing(PASSIVE), Some(Refuted));
}

#[tokio::test(start_paused = true)]
async fn devices_that_cut_no_power_are_not_refuted_by_a_running_node() {
    for agent in ["fence_sbd", "fence_kdump", "fence_brocade"] {
        let mut workstation = pair(agent, NAMESAKE).await;
        fence_by_hand(&mut workstation).await;
        assert_ne!(workstation.standing(PASSIVE), Some(Refuted), "{agent}");
        assert_eq!(severity(&workstation, "not-reset"), None, "{agent}");
    }
}

#[tokio::test(start_paused = true)]
async fn outlet_of_a_pdu_need_not_follow_a_shutdown() {
    let mut workstation = pair("fence_apc", NAMESAKE).await;
    let end = drill(&mut workstation, "shutdown").await;
    assert_eq!(workstation.standing(PASSIVE), Some(NotVerified), "{}", end.text);
    assert!(workstation.is_healthy(), "{}", workstation.status());
}

#[tokio::test(start_paused = true)]
async fn failed_call_is_a_warning_until_one_works() {
    let mut workstation = with_read_only_user().await;
    drill(&mut workstation, "shutdown").await;
    assert_eq!(severity(&workstation, "fence-call-failed"), Some(Severity::Warning), "{}", workstation.status());
    assert_eq!(severity(&workstation, "fence-refuted"), None);

    workstation.sim(|sim| sim.platform().read_only_users.clear());
    let end = drill(&mut workstation, "shutdown").await;
    assert!(end.has_passed && workstation.is_healthy(), "{}\n{}", end.text, workstation.status());
}

#[tokio::test(start_paused = true)]
async fn failed_fencing_of_a_drill_ends_the_trust_in_a_name() {
    let mut workstation = pair("fence_virsh", OWN_MACHINE).await;
    workstation.sim(|sim| sim.platform().read_only_users.insert("fence".to_owned()));
    let end = drill(&mut workstation, "fence-passive").await;
    assert_eq!(workstation.standing(PASSIVE), Some(NotVerified), "{}", end.text);
    assert_eq!(severity(&workstation, "fence-call-failed"), Some(Severity::Warning), "{}", workstation.status());
}

#[tokio::test(start_paused = true)]
async fn status_call_that_fails_is_a_warning_until_one_works() {
    let mut workstation = pair("fence_virsh", OWN_MACHINE).await;
    let is_check = |argv: &Argv| argv.to_string().contains("--check fence-ha-node-2");
    workstation.session.own_answer =
        Box::new(move |_, argv| is_check(argv).then(|| "ha-node-2 fence-ha-node-2 124\n".to_owned()));
    let end = drill(&mut workstation, "fence-passive").await;
    assert!(!end.has_passed && !workstation.sim(has_switched), "{}", end.text);
    assert_eq!(workstation.standing(PASSIVE), Some(Verified));
    assert_eq!(severity(&workstation, "fence-call-failed"), Some(Severity::Warning), "{}", workstation.status());
    for view in [end.text, workstation.board().await, workstation.what_if_down(PASSIVE).await] {
        assert!(view.contains("has failed to report the power"), "{view}");
    }
    workstation.session.own_answer = Box::new(|_, _| None);
    drill(&mut workstation, "move").await;
    assert!(workstation.is_healthy(), "{}", workstation.status());
}

#[tokio::test(start_paused = true)]
async fn no_edit_ends_a_refutation() {
    for (setting, expected, level) in [
        ("password=prompt:\nother", Refuted, Severity::Critical),
        ("pve_node=pve2 ipport=8006 --force", Refuted, Severity::Critical),
        ("port=202", NotVerified, Severity::Warning),
        ("ip=10.10.0.2", NotVerified, Severity::Warning),
    ] {
        let mut workstation = with_refuted_device().await;
        assert!(workstation.run(&format!("stonith update fence-ha-node-2 {setting}")).await, "{setting}");
        workstation.restart().await;
        assert_eq!(workstation.standing(PASSIVE), Some(expected), "{setting}");
        assert_eq!(severity(&workstation, "fence-refuted"), Some(level), "{setting}\n{}", workstation.status());
        assert!(!workstation.is_healthy(), "{setting}");
    }
}

#[tokio::test(start_paused = true)]
async fn drill_verifies_a_corrected_plug_and_ends_the_warning() {
    let mut workstation = with_refuted_device().await;
    assert!(workstation.run("stonith update fence-ha-node-2 port=202").await);
    workstation.restart().await;
    let end = drill(&mut workstation, "shutdown").await;
    assert!(end.has_passed && workstation.is_healthy(), "{}\n{}", end.text, workstation.status());
}

/// The passive node survives its fencing, and is then restarted by hand.
async fn survive_fencing_and_reboot(workstation: &mut Workstation) {
    fence_by_hand(workstation).await;
    let first_fix = workstation.session.finding("not-reset").unwrap().fix()[0].to_string();
    assert!(first_fix.contains("hatui-refuted-fence-ha-node-2=not-reset:"), "{first_fix}");
    workstation.sim(|sim| sim.power_off(PASSIVE));
    workstation.wait(Duration::from_secs(10)).await;
    workstation.start_by_hand(PASSIVE);
    workstation.wait(Duration::from_mins(2)).await;
}

async fn with_rebooted_survivor() -> Workstation {
    let mut workstation = pair("fence_virsh", NAMESAKE).await;
    survive_fencing_and_reboot(&mut workstation).await;
    workstation
}

#[tokio::test(start_paused = true)]
async fn monitor_keeps_a_survival_after_the_reboot_until_it_is_stored() {
    let mut workstation = with_rebooted_survivor().await;
    assert_eq!(severity(&workstation, "not-reset"), Some(Severity::Critical), "{}", workstation.status());
    assert_eq!(workstation.standing(PASSIVE), Some(Refuted));

    let status = workstation.status();
    let first_fix = regex::Regex::new("(node attribute [^`\n]*)").unwrap().captures(&status).expect(&status);
    assert!(workstation.run(&first_fix[1]).await);
    workstation.wait(Duration::from_secs(20)).await;
    assert_eq!(severity(&workstation, "not-reset"), None, "{}", workstation.status());
    workstation.restart().await;
    assert_eq!(severity(&workstation, "fence-refuted"), Some(Severity::Critical), "{}", workstation.status());
}

#[tokio::test(start_paused = true)]
async fn survival_stays_a_warning_after_a_new_plug_until_a_drill_verifies_that() {
    let mut workstation = with_rebooted_survivor().await;
    assert!(workstation.run("stonith update fence-ha-node-2 port=new").await);
    workstation.wait(Duration::from_secs(20)).await;
    assert_eq!(severity(&workstation, "not-reset"), Some(Severity::Warning), "{}", workstation.status());
    assert_eq!(workstation.standing(PASSIVE), Some(NotVerified));
    let end = drill(&mut workstation, "shutdown").await;
    assert!(end.has_passed && workstation.is_healthy(), "{}\n{}", end.text, workstation.status());
}

#[tokio::test(start_paused = true)]
async fn survival_refutes_a_device_again_whose_plug_was_changed_before() {
    let mut workstation = pair("fence_virsh", NAMESAKE).await;
    assert!(workstation.run("node attribute ha-node-2 hatui-refuted-fence-ha-node-2=not-reset:host/old").await);
    workstation.wait(Duration::from_secs(20)).await;
    assert_eq!(workstation.standing(PASSIVE), Some(NotVerified));

    survive_fencing_and_reboot(&mut workstation).await;
    assert_eq!(severity(&workstation, "not-reset"), Some(Severity::Critical), "{}", workstation.status());
    assert_eq!(workstation.standing(PASSIVE), Some(Refuted));
}

#[tokio::test(start_paused = true)]
async fn past_fencing_is_shown_and_verifies_nothing() {
    let mut workstation = pair("fence_pve", OWN_MACHINE).await;
    fence_by_hand(&mut workstation).await;
    assert_eq!(workstation.standing(PASSIVE), Some(NotVerified));
    assert!(workstation.is_healthy(), "{}", workstation.status());
    let board = workstation.board().await;
    assert_eq!(board.matches("none in the fence history").count(), 1, "{board}");
}

#[tokio::test(start_paused = true)]
async fn drill_makes_no_ambiguous_call_and_its_fix_makes_it_clear() {
    let mut workstation = pair("fence_pve", OWN_MACHINE).await;
    workstation.run_tool("crm_resource -r fence-ha-node-2 -p pcmk_host_argument -v plug").await;
    workstation.restart().await;
    assert_eq!(severity(&workstation, "fence-plug-conflict"), Some(Severity::Warning), "{}", workstation.status());
    let end = drill(&mut workstation, "shutdown").await;
    let fix = "stonith update fence-ha-node-2 pcmk_host_argument=port";
    assert!(!end.has_passed && end.text.contains(fix), "{}", end.text);
    assert!(workstation.sim(|sim| sim.fence_calls().iter().all(|call| call.target != PASSIVE)));

    assert!(workstation.run(fix).await);
    workstation.restart().await;
    let end = drill(&mut workstation, "shutdown").await;
    assert!(end.has_passed && workstation.is_healthy(), "{}\n{}", end.text, workstation.status());
}

#[tokio::test(start_paused = true)]
async fn last_words_of_a_drill_never_use_the_device_that_it_has_refuted() {
    let mut workstation = pair("fence_pve", Some(PluggedMachine::Node("ha-node-1".to_owned()))).await;
    let mut after_refutation = Vec::new();
    let watch = |workstation: &Workstation| {
        if workstation.page().contains("is refuted") || workstation.page().contains("does not switch") {
            after_refutation.extend(workstation.session.app.session.drill_leftovers("hatui"));
        }
    };
    workstation.drill("shutdown", watch).await;
    assert!(after_refutation.iter().any(|line| line.contains("must be started by hand")), "{after_refutation:?}");
    assert!(after_refutation.iter().all(|line| !line.contains("ha-node-2 is down; fix")), "{after_refutation:?}");
}

#[tokio::test(start_paused = true)]
async fn drill_that_verifies_a_device_ends_its_refutation() {
    let mut workstation = with_refuted_device().await;
    workstation.sim(|sim| sim.platform().plugs.clear());
    let end = drill(&mut workstation, "shutdown").await;
    assert_eq!(workstation.standing(PASSIVE), Some(Verified), "{}", end.text);
    assert!(workstation.is_healthy(), "{}", workstation.status());
}

#[tokio::test(start_paused = true)]
async fn operators_word_ends_a_refutation() {
    let mut workstation = with_refuted_device().await;
    workstation.sim(|sim| sim.platform().plugs.clear());
    let status = workstation.status();
    let word = regex::Regex::new("hatui (node attribute [^`\n]*)").unwrap().captures(&status).expect(&status);
    assert!(workstation.run(&word[1]).await);
    workstation.restart().await;
    assert_eq!(workstation.standing(PASSIVE), Some(Verified), "{}", workstation.status());
    assert!(workstation.is_healthy(), "{}", workstation.status());
}

#[tokio::test(start_paused = true)]
async fn wrong_plug_ends_the_trust_in_the_other_names_at_its_address() {
    let mut workstation = pair("fence_virsh", OLD_MACHINE).await;
    assert_eq!(workstation.standing(ACTIVE), Some(Verified));
    drill(&mut workstation, "shutdown").await;
    assert_eq!([ACTIVE, PASSIVE].map(|node| workstation.standing(node)), [Some(NotVerified), Some(Refuted)]);
}

#[tokio::test(start_paused = true)]
async fn denied_start_shows_at_once_and_a_start_by_hand_verifies_nothing() {
    let mut workstation = with_read_only_user().await;
    let mut pages = Vec::new();
    let keep_page = |workstation: &Workstation| {
        let has_failed = workstation.sim(|sim| sim.fence_calls().iter().any(|call| call.has_failed));
        pages.extend(has_failed.then(|| workstation.page()));
    };
    let end = workstation.drill("shutdown", keep_page).await;
    // The first page can precede the end of the call.
    assert!(pages[1].contains("failed"), "{}", pages[1]);
    assert_eq!(workstation.standing(PASSIVE), Some(NotVerified));
    assert!(!end.has_passed && !end.text.contains("hatui powered"), "{}", end.text);
}

#[tokio::test(start_paused = true)]
async fn start_that_succeeds_after_a_failed_one_verifies_nothing() {
    let mut workstation = with_read_only_user().await;
    workstation.owners_patience = Duration::from_mins(10);
    let allow_after_failure = |workstation: &Workstation| {
        if workstation.sim(|sim| sim.fence_calls().iter().any(|call| call.has_failed)) {
            workstation.sim(|sim| sim.platform().read_only_users.clear());
        }
    };
    let end = workstation.drill("shutdown", allow_after_failure).await;
    let has_started =
        |sim: &mut Sim| sim.fence_calls().iter().any(|call| call.action == PowerAction::On && !call.has_failed);
    assert!(workstation.sim(has_started) && !end.text.contains("hatui powered"), "{}", end.text);
    assert_eq!(workstation.standing(PASSIVE), Some(NotVerified));
}

#[tokio::test(start_paused = true)]
async fn name_verifies_only_where_no_namesake_can_exist() {
    for (agent, expected) in
        [("fence_virsh", Verified), ("fence_vmware_rest", NotVerified), ("fence_vbox", NotVerified)]
    {
        assert_eq!(pair(agent, OWN_MACHINE).await.standing(PASSIVE), Some(expected), "{agent}");
    }
}

#[tokio::test(start_paused = true)]
async fn attribute_of_release_0_8_still_verifies() {
    let mut workstation = pair("fence_pve", OWN_MACHINE).await;
    workstation.run_tool("crm_attribute -N ha-node-2 -n hatui-verified-fence-ha-node-2 -v 10.10.0.1/102").await;
    workstation.restart().await;
    assert_eq!(workstation.standing(PASSIVE), Some(Verified));
}
