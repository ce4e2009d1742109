//! Losses that follow from a setting of SBD, DRBD or a fence device.

use hatui_action::forecast::whatif::Question;
use hatui_app::session::CheckScope;
use hatui_base::wire::Argv;
use hatui_model::model::NodeName;
use hatui_sim::{Fault, FaultTarget};
use serde_json::json;

use super::previews::with_only_an_old_copy;
use super::{MINUTE, Pair, WITH_FENCING, WITHOUT_FENCING, assert_has};
use crate::failover::status;

fn loss_of(node: &str) -> Question {
    Question::NodesDown(vec![NodeName::new(node)])
}

impl Pair {
    fn report_policies(&mut self, options: &str) {
        for node in [0, 1] {
            self.0.send_frame(node, "policies rc=0", &format!("resource store {{\n{options}"));
        }
    }

    async fn next_failover(&mut self) -> String {
        for effect in self.0.app.session.check(CheckScope::Failover) {
            self.0.perform(effect);
        }
        self.0.until("the next failover", 2 * MINUTE, |app| status(app)["failover"].is_array()).await;
        status(&self.0.app)["failover"].to_string()
    }
}

#[tokio::test(start_paused = true)]
async fn watchdog_timeout_needs_its_name_unless_each_node_accepts_it() {
    let has_sbd = [r#"name="have-watchdog" value="false""#, r#"name="have-watchdog" value="true""#];
    let scenario = include_str!("../../../crates/sim/src/scenarios/two-nodes.toml");
    let mut pair = Pair::of_scenario(format!("sbd = true\n{scenario}"), &[has_sbd]).await;
    pair.0.send_frame(0, "sbd rc=0", "SBD_WATCHDOG_TIMEOUT=5");
    assert_has(&pair.preview("property set stonith-watchdog-timeout=30").await, &["may exit on ha-node-2"]);
    assert_eq!(pair.json()["consequences"], json!(["cluster-exit"]));

    pair.0.send_frame(1, "sbd rc=0", "SBD_WATCHDOG_TIMEOUT=15s");
    for (value, exits) in [("10", true), ("14999ms", true), ("15", false), ("1min", false), ("-1", false)] {
        let preview = pair.preview(&format!("property set stonith-watchdog-timeout={value}")).await;
        assert_eq!(preview.contains("would exit on ha-node-2"), exits, "{preview}");
        assert_eq!(pair.json()["consequences"], if exits { json!(["cluster-exit"]) } else { json!([]) }, "{preview}");
    }
}

#[tokio::test(start_paused = true)]
async fn loss_of_a_primary_with_protocol_a_names_the_last_writes() {
    for (protocol, loses) in [("A", true), ("B", false), ("C", false)] {
        let mut pair = Pair::start(WITH_FENCING).await;
        pair.report_policies(&format!("protocol {protocol};"));
        let texts = [
            pair.next_failover().await,
            pair.what_if(loss_of("ha-node-1")).await,
            pair.preview("node fence ha-node-1").await,
        ];
        assert!(texts.iter().all(|text| text.contains("protocol A") == loses), "{texts:#?}");
        assert_eq!(pair.json()["confirm"], "ha-node-1");
        for harmless in ["node fence ha-node-2", "node standby ha-node-1", "resource move web"] {
            assert!(!pair.preview(harmless).await.contains("last writes"), "{harmless}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn promotion_of_an_old_copy_names_the_policy_that_discards_one_side() {
    let mut pair = with_only_an_old_copy(WITHOUT_FENCING).await;
    for (policy, discards) in [("consensus", false), ("discard-secondary", true)] {
        pair.report_policies(&format!("after-sb-1pri {policy};"));
        let preview = pair.preview("node online ha-node-2").await;
        assert_eq!(preview.contains("DRBD can discard the changes of one copy"), discards, "{preview}");
    }
}

#[tokio::test(start_paused = true)]
async fn split_names_the_policy_that_discards_unless_writes_wait_for_the_fencing() {
    for (fencing, discards) in [(WITHOUT_FENCING, true), (WITH_FENCING, false)] {
        let mut pair = Pair::start(fencing).await;
        pair.0.demo.inject('L').unwrap();
        pair.0.pass(MINUTE).await;
        pair.report_policies(&format!("fencing {fencing};\nafter-sb-1pri discard-secondary;"));
        let answer = pair.what_if(Question::LinkDown(0)).await;
        assert_has(&answer, &["the cluster splits"]);
        assert_eq!(answer.contains("discard the writes to store"), discards, "{answer}");
    }
}

#[tokio::test(start_paused = true)]
async fn failover_through_a_device_that_reports_too_early_says_so() {
    let cycling = r#"type="fence_ipmilan"><instance_attributes id="m"><nvpair id="c" name="method" value="cycle"/>
        </instance_attributes>"#;
    let device = r#"id="fence-ha-node-1" class="stonith" "#;
    let [old, new] = [r#"type="fence_virsh">"#, cycling].map(|rest| format!("{device}{rest}"));
    let mut pair = Pair::changed(WITH_FENCING, &[[&old, &new]]).await;
    assert_has(&pair.next_failover().await, &["can run twice, because fence-ha-node-1 has method=cycle"]);
    assert!(!Pair::start(WITH_FENCING).await.next_failover().await.contains("twice"));
}

#[tokio::test(start_paused = true)]
async fn node_that_a_drill_can_power_on_is_confirmed_as_off_only_by_name() {
    for (run, expected) in [
        ("nodes=ha-node-2 state=running", json!(["power-on:ha-node-2"])),
        ("nodes=ha-node-2 state=stopped", json!([])),
        ("nodes=ha-node-1 state=running", json!([])),
    ] {
        let mut pair = Pair::start(WITH_FENCING).await;
        let mark =
            format!("version=1 kind=drill id=1 by=root@desk since=1767621600 {run} turn=1767621600 expects=fencing");
        pair.0.run_on_first_node(Argv::new("crm_attribute").args(["-t", "crm_config", "-n", "hatui-run", "-v", &mark]));
        pair.0.demo.with_sim(|sim| {
            sim.inject(&Fault { what: FaultTarget::Fencing(1), repairs: false });
            sim.kill_node(1);
        });
        pair.0.pass(MINUTE).await;
        let page = pair.preview("stonith confirm ha-node-2").await;
        assert!(page.contains("confirm to the cluster that ha-node-2 is off"), "{page}");
        assert_eq!(pair.json()["consequences"], expected, "{page}");
    }
}
