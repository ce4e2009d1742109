//! When an action ends, and with what.

use std::time::Duration;

use hatui_base::wire::Argv;
use hatui_sim::{Fault, FaultTarget};

use super::{MINUTE, Pair, WITH_FENCING, WITHOUT_FENCING, assert_has};

#[tokio::test(start_paused = true)]
async fn failure_that_was_not_announced_ends_the_action() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("resource stop web").await;
    pair.preview("node standby ha-node-1").await;
    pair.0.confirm("the standby").await;
    assert!(pair.0.demo.with_sim(|sim| sim.mount_by_hand(0, 0)));

    assert_has(&pair.verdict().await, &["unexpected", "of store failed on ha-node-1"]);
    pair.assert_outcome("failed");
}

#[tokio::test(start_paused = true)]
async fn stop_that_was_not_announced_ends_the_action() {
    let mut pair = Pair::changed(WITH_FENCING, &[["start = 1300", "start = 15000"]]).await;
    pair.preview("resource restart fence-ha-node-1").await;
    pair.0.confirm("the restart").await;
    pair.0.run_on_first_node(Argv::new("crm_resource").args("-r web-app --meta -p target-role -v Stopped".split(' ')));

    assert_has(&pair.verdict().await, &["unexpected: stop of web-app on ha-node-1"]);
    pair.assert_outcome("failed");
}

#[tokio::test(start_paused = true)]
async fn end_of_a_maintenance_waits_for_the_restart_that_an_edit_has_left() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("cluster maintenance on").await;
    pair.run("resource update web-ip ip=10.10.0.101").await;

    assert_has(&pair.preview("cluster maintenance off").await, &["web would be interrupted"]);
    pair.confirm().await;
    assert_eq!(pair.json()["verdict"]["down"][0]["service"], "web-app", "{}", pair.page());
    assert!(pair.serves(0));
}

#[tokio::test(start_paused = true)]
async fn undo_cleans_up_the_failures_of_its_change() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("constraint remove store-before-web").await;
    pair.preview("node standby ha-node-1").await;
    assert_has(&pair.confirm().await, &["as previewed, start of store-fs failed on ha-node-2"]);
    let down = pair.json()["verdict"]["down"].clone();
    assert!(down.as_array().unwrap().iter().all(|service| service["least_ms"] != 0), "{down}");
    pair.0.pass(MINUTE).await;
    assert!(!pair.serves(1));

    assert!(!pair.preview("undo").await.contains("would still not run"));
    assert_has(&pair.page(), &["clean up failures of store-fs"]);
    pair.confirm().await;
    assert!(pair.serves(1));
}

#[tokio::test(start_paused = true)]
async fn move_can_be_undone_at_once() {
    let mut pair = Pair::start(WITH_FENCING).await;
    let verdict = pair.run("resource move web").await;
    assert!(!verdict.contains("No undo"), "{verdict}");
}

#[tokio::test(start_paused = true)]
async fn service_stays_on_the_copy_that_is_kept_after_a_split_brain() {
    let mut pair = Pair::start(WITHOUT_FENCING).await;
    pair.0.demo.with_sim(|sim| sim.inject(&Fault { what: FaultTarget::Data(0), repairs: false }));
    pair.0.pass(MINUTE).await;

    pair.preview("drbd resolve store --keep ha-node-2").await;
    assert_eq!(pair.places("web-app"), ["Started on ha-node-2"], "{}", pair.page());
    pair.confirm().await;
    pair.assert_outcome("done");
    assert!(pair.serves(1));
}

#[tokio::test(start_paused = true)]
async fn failure_of_another_service_lets_a_move_finish() {
    let batch = "<primitive id='batch' class='ocf' provider='pacemaker' type='Dummy'>\
        <operations><op id='often' name='monitor' interval='1s'/></operations></primitive></resources>";
    let mut pair = Pair::changed(WITH_FENCING, &[["</resources>", batch]]).await;
    pair.preview("resource move web").await;
    pair.0.confirm("the move").await;
    pair.0.demo.with_sim(|sim| sim.inject(&Fault { what: FaultTarget::Resource("batch".into()), repairs: false }));

    assert_has(&pair.verdict().await, &["unexpected: monitor of batch failed"]);
    assert!(pair.serves(1));
}

#[tokio::test(start_paused = true)]
async fn failed_move_keeps_a_constraint_whose_removal_has_no_forecast() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.preview("resource move web").await;
    pair.0.confirm("the move").await;
    pair.0.previews_left = 0;
    pair.0.pass(std::time::Duration::from_secs(1)).await;
    pair.0.run_on_first_node(Argv::new("crm_attribute").args("-N ha-node-2 -l forever -n standby -v on".split(' ')));

    assert_has(&pair.verdict().await, &["its removal is unknown", "hatui constraint remove hatui-move-web"]);
    assert!(pair.0.demo.with_sim(|sim| sim.is_configured(0, "hatui-move-web")));
}

#[tokio::test(start_paused = true)]
async fn confirmed_exit_of_the_cluster_is_in_the_forecast_and_in_the_verdict() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.preview("property set stonith-watchdog-timeout=10").await;
    assert_eq!(pair.json()["forecast"]["placements"], serde_json::json!([]));

    pair.confirm().await;
    pair.assert_outcome("done, with warnings");
}

#[tokio::test(start_paused = true)]
async fn manage_of_a_group_removes_the_attribute_from_the_member_that_has_it() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("resource meta web-ip is-managed=false migration-threshold=4").await;
    pair.0.pass(MINUTE).await;
    assert_has(&pair.preview("resource manage web").await, &["crm_resource -r web-ip --meta -d is-managed"]);
    pair.confirm().await;
    pair.assert_outcome("done");
}

/// Lets the DC answer this, whatever it does.
fn answer_for_dc(pair: &mut Pair, output: &'static str) {
    pair.0.own_answer = Box::new(move |_, argv| (argv.program() == "crmadmin").then(|| output.to_owned()));
}

const BUSY: &str = "Controller on ha-node-1 in state S_TRANSITION_ENGINE: ok";

#[tokio::test(start_paused = true)]
async fn refresh_warns_of_what_is_ordered_after_it_and_reports_a_restart() {
    let mut pair = Pair::start(WITH_FENCING).await;
    assert!(!pair.preview("resource refresh web").await.contains("can restart"));
    assert_has(&pair.preview("resource refresh store-clone").await, &["can restart during the probes", ": web"]);
    answer_for_dc(&mut pair, BUSY);
    pair.0.confirm("the refresh").await;
    for change in ["-p target-role -v Stopped", "-d target-role"] {
        pair.0.pass(Duration::from_secs(5)).await;
        pair.0.run_on_first_node(Argv::new("crm_resource").args(format!("-r web-app --meta {change}").split(' ')));
    }
    pair.0.own_answer = Box::new(|_, _| None);

    assert_has(&pair.verdict().await, &["with warnings", "restarted during the probes: web-app"]);
}

#[tokio::test(start_paused = true)]
async fn wait_for_a_busy_dc_ends_with_a_warning() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.preview("node maintenance ha-node-2").await;
    answer_for_dc(&mut pair, BUSY);
    assert_has(&pair.confirm().await, &["with warnings", "still busy after 60 s"]);
}

#[tokio::test(start_paused = true)]
async fn verdict_waits_for_other_work_also_if_the_dc_cannot_be_asked() {
    for is_denied in [false, true] {
        let mut pair = Pair::changed(WITH_FENCING, &[["start = 2050", "start = 15000"]]).await;
        pair.run("resource stop web-app").await;
        pair.0.run_on_first_node(Argv::new("crm_resource").args("-r web-app --meta -d target-role".split(' ')));
        if is_denied {
            answer_for_dc(&mut pair, "");
        }
        pair.run("resource refresh fence-ha-node-1").await;
        assert!(
            pair.0.app.session.live().state().status.as_ref().unwrap().primitives().all(|part| !part.role.is_moving())
        );
    }
}

#[tokio::test(start_paused = true)]
async fn setting_that_was_overwritten_is_not_waited_for() {
    let ban = ["resource ban web ha-node-2", "constraint remove cli-ban-web-on-ha-node-2"];
    let table = [
        (ban.as_slice(), "crm_resource --ban -r web -N ha-node-2", ["with warnings", "has been set again"]),
        (&["node standby ha-node-1"], "crm_standby -N ha-node-1 -D", ["failed", "changed by someone else"]),
    ];
    for (commands, foreign, expected) in table {
        let mut pair = Pair::start(WITH_FENCING).await;
        let (last, earlier) = commands.split_last().unwrap();
        for command in earlier {
            pair.run(command).await;
        }
        pair.preview(last).await;
        pair.0.confirm(last).await;
        let (began, (program, arguments)) = (pair.0.app.session.now(), foreign.split_once(' ').unwrap());
        pair.0.pass(Duration::from_millis(20)).await;
        pair.0.run_on_first_node(Argv::new(program).args(arguments.split(' ')));

        assert_has(&pair.verdict().await, &expected);
        assert!(pair.0.app.session.now().since(began) < Duration::from_secs(20), "{last}");
    }
}

#[tokio::test(start_paused = true)]
async fn service_that_stays_down_after_a_fencing_is_not_called_restarted() {
    let mut pair = Pair::start(WITH_FENCING).await;
    pair.run("cluster maintenance on").await;
    pair.preview("node fence ha-node-1").await;
    let page = pair.confirm().await;
    assert!(page.contains("still down") && !page.contains("restarted"), "{page}");
}
