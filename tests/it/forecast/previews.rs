//! What a preview says beyond the first plan of the scheduler.

use hatui_action::forecast::whatif::Question;
use serde_json::json;

use super::{MINUTE, Pair, WITH_FENCING, WITHOUT_FENCING, assert_has};

const FAILBACK: &str = "web interrupted after the resync of store: moves to ha-node-1";

#[tokio::test(start_paused = true)]
async fn return_of_a_preferred_node_announces_the_move_back_and_waits_for_it() {
    for [leave, come_back] in [["node standby", "node online"], ["cluster stop", "cluster start"]] {
        let mut pair = Pair::changed(WITH_FENCING, &[["writes_kib = 12_288", "writes_kib = 64"]]).await;
        pair.run("constraint location web prefers ha-node-1").await;
        pair.run(&format!("{leave} ha-node-1")).await;

        assert_has(&pair.preview(&format!("{come_back} ha-node-1")).await, &["web interrupted"]);
        assert_eq!(pair.places("web-app"), ["Started on ha-node-1"]);
        pair.confirm().await;
        pair.assert_outcome("done");
        assert!(pair.serves(0), "{}", pair.page());
    }
}

#[tokio::test(start_paused = true)]
async fn move_after_a_long_resync_is_named_and_not_waited_for() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("constraint location web prefers ha-node-1=1000").await;
    pair.run("node standby ha-node-1").await;
    pair.0.pass(3 * MINUTE).await;

    assert_has(&pair.preview("node online ha-node-1").await, &[FAILBACK]);
    assert_has(&pair.confirm().await, &[&format!("still to come: {FAILBACK}")]);
    assert!(pair.serves(1));
    pair.0.pass(3 * MINUTE).await;
    assert!(pair.serves(0));
}

#[tokio::test(start_paused = true)]
async fn return_of_a_node_without_a_preference_is_harmless() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("node standby ha-node-1").await;
    pair.preview("node online ha-node-1").await;

    let plan = pair.json();
    assert_eq!([&plan["remarks"], &plan["forecast"]["interrupted"]], [&json!([]); 2]);
    assert_eq!(plan["forecast"]["settled"], true);

    pair.confirm().await;
    assert!(!pair.preview("node standby ha-node-1").await.contains("last time"));
}

pub(super) async fn with_only_an_old_copy(drbd_fencing: &str) -> Pair {
    let mut pair = Pair::start(drbd_fencing).await;
    pair.run("node standby ha-node-2").await;
    pair.0.pass(MINUTE).await;
    pair.0.demo.with_sim(|sim| {
        sim.write(0, 0).unwrap();
        sim.kill_node(0);
    });
    pair.0.pass(MINUTE).await;
    pair
}

#[tokio::test(start_paused = true)]
async fn promotion_of_an_old_copy_is_confirmed_by_name() {
    let mut pair = with_only_an_old_copy(WITHOUT_FENCING).await;
    let preview = pair.preview("node online ha-node-2").await;
    assert_has(&preview, &["store would be promoted on ha-node-2, whose copy may lack", "cluster start ha-node-1"]);
    assert_eq!(pair.json()["confirm"], "data-loss:store");

    assert_has(&pair.confirm().await, &["!! DATA LOSS !! as confirmed"]);
    assert!(pair.serves(1));
}

#[tokio::test(start_paused = true)]
async fn old_copy_that_drbd_guards_waits_for_its_peer() {
    let mut pair = with_only_an_old_copy(WITH_FENCING).await;
    let preview = pair.preview("node online ha-node-2").await;
    assert_has(&preview, &["DRBD does not promote store on ha-node-2 without ha-node-1", "cluster survive ha-node-2"]);
    assert_eq!(pair.json()["consequences"], json!([]));
}

#[tokio::test(start_paused = true)]
async fn standby_below_an_unmanaged_mount_announces_the_fencing() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("resource unmanage web").await;

    let preview = pair.preview("node standby ha-node-1").await;
    assert_has(&preview, &["ha-node-1 would be fenced", "store-fs is unmanaged", "resource manage web"]);
    assert_eq!(pair.json()["confirm"], "fence:ha-node-1");
    pair.confirm().await;
    assert_eq!(pair.fenced(), [0]);
}

#[tokio::test(start_paused = true)]
async fn mount_by_hand_counts_for_each_action_that_demotes_and_for_a_reboot() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("resource stop web").await;
    assert!(pair.0.demo.with_sim(|sim| sim.mount_by_hand(0, 0)));

    let cause = ["store is mounted at /mnt outside Pacemaker", "umount /mnt"];
    for command in [
        "node standby ha-node-1",
        "resource stop store-clone",
        "resource demote store-clone",
        "constraint location store-clone avoids ha-node-1",
        "cluster stop ha-node-1",
        "cluster stop",
    ] {
        assert_has(&pair.preview(command).await, &cause);
        assert_eq!(pair.json()["consequences"], json!(["fence:ha-node-1"]), "{command}");
    }
    assert_has(&pair.what_if(Question::Reboot("ha-node-1".into())).await, &cause);
}

#[tokio::test(start_paused = true)]
async fn mount_that_only_the_configuration_could_explain_is_not_checked_without_it() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.0.own_cib = Some("unreadable".to_owned());
    pair.run("resource stop fence-ha-node-2").await;

    let unchecked = "mounts on ha-node-1 not checked";
    assert!(!pair.preview("resource move web").await.contains(unchecked));
    assert!(pair.0.demo.with_sim(|sim| sim.mount_by_hand(0, 0)));
    assert_has(&pair.preview("resource move web").await, &[unchecked]);
}

#[tokio::test(start_paused = true)]
async fn second_mount_of_a_running_file_system_ends_with_it() {
    let mut pair = Pair::start(WITH_FENCING).await;
    assert!(pair.0.demo.with_sim(|sim| sim.mount_by_hand(0, 0)));

    assert_has(&pair.preview("resource move web").await, &["the stop of store-fs also unmounts /mnt on ha-node-1"]);
    assert_eq!(pair.json()["consequences"], json!([]));
    pair.confirm().await;
    assert!(pair.serves(1) && pair.fenced().is_empty());
}

#[tokio::test(start_paused = true)]
async fn fencing_in_maintenance_leaves_the_service_down_and_needs_no_new_name() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("cluster maintenance on").await;

    let preview = pair.preview("node fence ha-node-1").await;
    assert!(preview.contains("web-app") && preview.contains("would stay down"), "{preview}");
    assert!(!preview.contains("no service interrupted"), "{preview}");
    assert_eq!(pair.json()["confirm"], "ha-node-1");
}

#[tokio::test(start_paused = true)]
async fn order_without_promote_promises_no_recovery() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("constraint remove store-before-web").await;
    pair.run("constraint order start store-clone then start web").await;

    let failure = ["start of store-fs fails on ha-node-2", "[no-order]"];
    assert_has(&pair.preview("node standby ha-node-1").await, &failure);
    assert_has(&pair.page(), &["store may fail to stop, which gets its node fenced"]);
    assert_has(&pair.what_if(Question::NodesDown(vec!["ha-node-1".into()])).await, &failure);
}

#[tokio::test(start_paused = true)]
async fn new_member_of_a_group_says_what_its_failed_start_does() {
    let mut pair = Pair::start(WITH_FENCING).await;
    let preview = pair.preview("resource create cache ocf:pacemaker:Dummy --group web --before web-app").await;
    assert_has(&preview, &["if the start of cache fails, all of web is interrupted", "web-app cannot run without it"]);
}

#[tokio::test(start_paused = true)]
async fn demoted_clone_is_not_disabled() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("resource demote store-clone").await;
    assert!(!pair.preview("resource promote store-clone ha-node-2").await.contains("target-role=Stopped"));
    pair.run("resource promote store-clone").await;
    assert!(pair.serves(0) || pair.serves(1));
}

#[tokio::test(start_paused = true)]
async fn careless_edit_is_confirmed_by_its_consequence_also_with_force() {
    let mut pair = Pair::start(WITH_FENCING).await;
    for [command, name] in [
        ["resource delete store-fs --force", "data-loss:web-app"],
        ["resource update store-fs device=/dev/sdb1 --force", "data-loss:web-app"],
        ["resource update web-ip ip=10.10.1.12 --force", "node-loss"],
        ["property set stonith-watchdog-timeout=10 --force", "cluster-exit"],
    ] {
        let preview = pair.preview(command).await;
        assert_eq!(pair.json()["confirm"], name, "{preview}");
    }
    let preview = pair.preview("resource update store-fs device=LABEL=local").await;
    assert_has(&preview, &["unknown whether LABEL=local is the DRBD device"]);
}

#[tokio::test(start_paused = true)]
async fn old_copy_is_found_without_the_first_or_the_second_answer_of_the_scheduler() {
    let mut pair = with_only_an_old_copy(WITHOUT_FENCING).await;
    for answers in [0, 1] {
        pair.0.previews_left = answers;
        let preview = pair.preview("node online ha-node-2").await;
        assert_eq!(pair.json()["forecast"]["settled"], false, "{preview}");
        assert_eq!(pair.json()["confirm"], "data-loss:store", "{preview}");
    }
}

#[tokio::test(start_paused = true)]
async fn missing_second_round_needs_no_further_confirmation() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("node standby ha-node-2").await;
    pair.0.previews_left = 1;

    assert_has(&pair.preview("node online ha-node-2").await, &["further changes unknown"]);
    assert_eq!(pair.json()["danger"], "confirm");
}

#[tokio::test(start_paused = true)]
async fn optional_order_holds_in_a_failover() {
    let mut pair = Pair::changed(WITH_FENCING, &[["Mandatory", "Optional"]]).await;
    assert_has(&pair.what_if(Question::NodesDown(vec!["ha-node-1".into()])).await, &["all services keep running"]);
}

#[tokio::test(start_paused = true)]
async fn resource_with_a_path_on_a_mount_that_moves_may_fail() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("resource create report ocf:pacemaker:Dummy state=/srv/store/report").await;
    pair.run("constraint location report prefers ha-node-1").await;
    for _ in ["away from it", "over it"] {
        assert_has(&pair.preview("resource move web").await, &["report may fail", "[path-untied]"]);
        pair.confirm().await;
    }
}

#[tokio::test(start_paused = true)]
async fn reversed_order_fences_one_node_and_promotes_nothing_on_the_other() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("constraint remove store-before-web").await;
    pair.run("constraint order start web then promote store-clone").await;

    assert_has(&pair.preview("node standby ha-node-1").await, &["ha-node-1 would be fenced", "is reversed"]);
    assert_eq!(pair.places("store"), ["Unpromoted on ha-node-2"]);
}

#[tokio::test(start_paused = true)]
async fn service_follows_the_attribute_of_a_ping_clone() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("resource create ping ocf:pacemaker:ping host_list=10.10.0.1 clone").await;
    pair.run("constraint location web rule score=-INFINITY not_defined pingd").await;

    assert_has(&pair.preview("resource update ping host_list=10.10.0.9").await, &["rules read pingd"]);
    pair.preview("resource ban ping-clone ha-node-1").await;
    assert_eq!(pair.places("web-app"), ["Started on ha-node-2"], "{}", pair.page());
    for command in ["resource delete ping-clone", "resource stop ping-clone"] {
        assert_has(&pair.preview(command).await, &["web-app, web-ip", "would stay down"]);
    }
    pair.confirm().await;
    assert!(!pair.serves(0) && !pair.serves(1));
    pair.run("resource start ping-clone").await;
    assert!(pair.serves(0) || pair.serves(1));
}

#[tokio::test(start_paused = true)]
async fn copies_that_start_together_leave_the_node_open() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("resource stop store-clone").await;

    assert_has(&pair.preview("resource start store-clone").await, &["would run on ha-node-1 or ha-node-2"]);
    pair.confirm().await;
    pair.assert_outcome("done");
}

#[tokio::test(start_paused = true)]
async fn nothing_runs_on_a_node_that_was_lost_in_maintenance() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("cluster maintenance on").await;
    pair.0.demo.with_sim(|sim| sim.kill_node(0));
    pair.0.pass(MINUTE).await;

    pair.preview("resource meta web priority=2").await;
    assert_eq!(pair.places("store"), ["Unpromoted on ha-node-2"]);
}

#[tokio::test(start_paused = true)]
async fn preview_lists_the_findings_about_its_target_without_a_stronger_confirmation() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("resource unmanage web-app").await;
    pair.run("node maintenance ha-node-2").await;
    for (command, listed, omitted) in [
        ("node ready ha-node-2", "node-maintenance", "resource-unmanaged"),
        ("resource manage web-app", "resource-unmanaged", "node-maintenance"),
    ] {
        let page = pair.preview(command).await;
        let (_, findings) = page.split_once("Findings about the target:").unwrap_or_else(|| panic!("{page}"));
        assert!(findings.contains(&format!("[{listed}]")) && !findings.contains(omitted), "{page}");
        assert_eq!(pair.json()["preview"]["findings"][0]["rule"], listed);
        assert_eq!(pair.json()["danger"], "confirm");
    }
}
