//! The forecast begins with what is: DRBD's real roles, the programs on a mount, and what protects the data.

use crate::support::reports::plan_text;
use hatui_action::forecast::whatif::Question;
use serde_json::json;

use super::{MINUTE, Pair, WITH_FENCING, assert_has};

const FENCE_CONSTRAINT: &str = "drbd-fence-by-handler-store-store-clone";

/// In maintenance, DRBD is Secondary on ha-node-1, where Pacemaker has promoted it.
async fn demoted_by_hand() -> Pair {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("resource stop web").await;
    pair.run("cluster maintenance on").await;
    pair.run("drbd secondary store ha-node-1").await;
    pair
}

async fn findings(pair: &mut Pair) -> String {
    pair.0.pass(MINUTE).await;
    let findings = pair.0.app.cluster().findings().iter();
    findings.map(|finding| finding.title.as_str()).collect::<Vec<_>>().join("\n")
}

#[tokio::test(start_paused = true)]
async fn end_of_maintenance_below_a_mount_by_hand_announces_the_fencing() {
    let mut pair = demoted_by_hand().await;
    assert!(pair.0.demo.with_sim(|sim| sim.mount_by_hand(0, 1)));
    assert_has(&findings(&mut pair).await, &["Primary on ha-node-2, but not promoted by Pacemaker"]);

    pair.preview("resource meta web priority=2").await;
    assert_eq!(pair.json()["consequences"], json!([]));
    pair.0.previews_left = 0;
    pair.preview("cluster maintenance off").await;
    assert_eq!(pair.json()["confirm"], "fence:ha-node-2");
    pair.0.previews_left = usize::MAX;

    assert_has(&pair.preview("cluster maintenance off").await, &["ha-node-2 would be fenced", "mounted at /mnt"]);
    assert_eq!(pair.json()["confirm"], "fence:ha-node-2");
    pair.confirm().await;
    assert_eq!(pair.fenced(), [1]);
}

#[tokio::test(start_paused = true)]
async fn end_of_maintenance_after_a_demotion_by_hand_announces_the_failed_monitor() {
    let mut pair = demoted_by_hand().await;
    assert_has(&findings(&mut pair).await, &["Secondary on ha-node-1, but Promoted in Pacemaker"]);

    let preview = pair.preview("cluster maintenance off").await;
    assert_has(&preview, &["monitor of store fails on ha-node-1", "resource refresh store-clone"]);
    assert_eq!(pair.json()["consequences"], json!([]));
}

#[tokio::test(start_paused = true)]
async fn program_on_a_mount_is_named_unless_it_is_the_services_own() {
    let mut pair = Pair::start(WITH_FENCING).await;
    assert!(!pair.preview("resource move web").await.contains("kills"));
    pair.0.demo.with_sim(|sim| sim.open_file_by_hand(0, 0));

    let killed = ["the stop of store-fs kills tar (pid 4711) on ha-node-1"];
    pair.0.until("the refreshed preview", MINUTE, |app| plan_text(app, 300, false).contains(killed[0])).await;
    assert_has(&pair.what_if(Question::Reboot("ha-node-1".into())).await, &killed);
    assert!(!pair.preview("resource restart web-app").await.contains("kills"));
    assert!(!pair.preview("node fence ha-node-1").await.contains("kills"));
}

#[tokio::test(start_paused = true)]
async fn unmount_that_must_fail_is_a_fencing() {
    let fstype = r#"name="fstype" value="ext4"/>"#;
    let sparing = format!(r#"{fstype}<nvpair id="spare" name="force_unmount" value="false"/>"#);
    let mut pair = Pair::changed(WITH_FENCING, &[[fstype, &sparing]]).await;
    pair.preview("resource move web").await;
    assert_eq!(pair.json()["consequences"], json!([]));
    pair.0.demo.with_sim(|sim| sim.open_file_by_hand(0, 0));

    let cause = ["ha-node-1 would be fenced, because store-fs cannot stop", "tar (pid 4711)"];
    assert_has(&pair.what_if(Question::Reboot("ha-node-1".into())).await, &cause);
    assert_has(&pair.preview("node standby ha-node-1").await, &cause);
    assert_eq!(pair.json()["confirm"], "fence:ha-node-1");
    pair.confirm().await;
    assert_eq!(pair.fenced(), [0]);
}

#[tokio::test(start_paused = true)]
async fn removal_of_the_fence_constraint_is_a_loss_of_data() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.0.demo.with_sim(|sim| sim.kill_node(1));
    pair.0.pass(MINUTE).await;

    let removal = format!("constraint remove {FENCE_CONSTRAINT}");
    assert_has(&pair.preview(&removal).await, &["keeps an old copy of store from being promoted"]);
    assert_eq!(pair.json()["confirm"], "data-loss:store");
}

#[tokio::test(start_paused = true)]
async fn edit_that_restores_the_fence_constraint_does_not_call_it_left_over() {
    let mut pair = Pair::start(WITH_FENCING).await;
    let rule = format!("constraint-id={FENCE_CONSTRAINT} role=Promoted score=-INFINITY '#uname' ne ha-node-1");
    let preview = pair.preview(&format!("constraint location store-clone rule {rule}")).await;
    assert!(preview.contains("interrupts nothing") && !preview.contains("left over"), "{preview}");
}

#[tokio::test(start_paused = true)]
async fn stop_of_a_resource_interrupts_the_one_with_the_same_address() {
    let twin = r#"<primitive id="twin-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="twin"><nvpair id="twin-address" name="ip" value="10.10.0.100"/></instance_attributes>
        </primitive></resources>"#;
    let pin = r#"<rsc_location id="twin-home" rsc="twin-ip" node="ha-node-1" score="INFINITY"/></constraints>"#;
    let mut pair = Pair::changed(WITH_FENCING, &[["</resources>", twin], ["</constraints>", pin]]).await;

    let cause = "the stop of twin-ip removes its address 10.10.0.100";
    let preview = pair.preview("resource stop twin-ip").await;
    assert_has(&preview, &["web-ip down until its next monitor", cause, "resource refresh web-ip ha-node-1"]);
    assert_has(&pair.preview("resource delete twin-ip").await, &["web-ip interrupted", cause, "--refresh"]);
    assert_eq!(pair.json()["forecast"]["interrupted"], json!(["twin-ip", "web"]));
}

#[tokio::test(start_paused = true)]
async fn removal_of_a_clone_below_a_mount_blames_no_unmanaged_resource() {
    let mut pair = Pair::start(WITH_FENCING).await;
    let preview = pair.preview("resource unclone store-clone --force").await;
    assert!(preview.contains("would be fenced") && !preview.contains("unmanaged"), "{preview}");
}

#[tokio::test(start_paused = true)]
async fn clear_without_a_constraint_is_needless() {
    let mut pair = Pair::start(WITH_FENCING).await;
    assert_has(&pair.preview("resource clear web").await, &["nothing to do"]);
}
