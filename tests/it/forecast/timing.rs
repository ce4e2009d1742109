//! How long a failover takes, by the settings in force.

use hatui::forecast::whatif::Question;

use super::{Pair, WITH_FENCING, WITHOUT_FENCING, assert_has};

const OPTION: &str = r#"<nvpair id="cib-bootstrap-options-stonith-timeout""#;
const DELAY: &str = r#"name="pcmk_delay_base" value="2s""#;

async fn loss_of(pair: &mut Pair, node: &str) -> String {
    let text = pair.what_if(Question::NodesDown(vec![node.into()])).await;
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[tokio::test(start_paused = true)]
async fn each_phase_names_its_setting() {
    let text = loss_of(&mut Pair::start(WITH_FENCING).await, "ha-node-1").await;
    let phases = ["detection 3.6 s token 1.65 s, consensus 1.98 s", "fencing delay 2.0 s pcmk_delay_base 2 s"];
    assert_has(&text, &phases);
    assert_has(
        &text,
        &["power not measured", "promote store 0.", "start web-app 1.", ", plus power", "longest known: detection"],
    );
}

#[tokio::test(start_paused = true)]
async fn priority_delays_only_the_fencing_of_the_active_node_and_is_not_shortened() {
    let option = format!(r#"<nvpair id="priority" name="priority-fencing-delay" value="15s"/>{OPTION}"#);
    let defaults = r#"<meta_attributes id="m"><nvpair id="p" name="priority" value="1"/></meta_attributes></group>"#;
    let changes = [[OPTION, &option], [DELAY, r#"name="pcmk_delay_max" value="5s""#], ["</group>", defaults]];
    let mut pair = Pair::changed(WITH_FENCING, &changes).await;
    let delay = "fencing delay 15 s to 20 s pcmk_delay_max 5 s, priority-fencing-delay 15 s";
    assert_has(&loss_of(&mut pair, "ha-node-1").await, &[delay, "Do not shorten it", "qdevice"]);
    assert!(!loss_of(&mut pair, "ha-node-2").await.contains("priority-fencing-delay"));
}

#[tokio::test(start_paused = true)]
async fn loss_of_the_passive_node_pauses_writes_only_with_drbds_fencing() {
    let text = loss_of(&mut Pair::start(WITH_FENCING).await, "ha-node-2").await;
    assert_has(
        &text,
        &["writes to store pause", "web ha-node-1 stays; writes pause", "writes pause for about 3.6 s, plus power"],
    );
    assert!(!loss_of(&mut Pair::start(WITHOUT_FENCING).await, "ha-node-2").await.contains("pause"));
}
