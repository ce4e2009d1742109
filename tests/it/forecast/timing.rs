//! How long a failover takes, by the settings in force.

use hatui_action::forecast::whatif::Question;
use hatui_app::session::QueryKind;
use hatui_app::session::actions::Stage;
use hatui_model::model::claim::{Claim, WritePause};

use super::{Pair, WITH_FENCING, WITHOUT_FENCING, assert_has};
use crate::support::key_session::stage;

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
        &[
            "power not measured",
            "promote store 0.",
            "start web-app 1.",
            ", plus the time for the fence device",
            "longest known phase: detection",
        ],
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
        &[
            "writes to store pause",
            "web ha-node-1 stays; writes pause",
            "writes pause for about 3.6 s, plus the time for the fence device",
        ],
    );
    assert!(!loss_of(&mut Pair::start(WITHOUT_FENCING).await, "ha-node-2").await.contains("pause"));
}

fn previewed_claim(pair: &Pair) -> Claim {
    let Some(Stage::Ready { plan, preview }) = stage(&pair.0.app) else { panic!("{}", pair.page()) };
    preview.undisturbed(plan, pair.0.app.session.situation())
}

#[tokio::test(start_paused = true)]
async fn what_if_preview_and_next_failover_have_the_same_pause() {
    let pause = WritePause { volumes: vec!["store".into()], until_fenced: vec!["ha-node-2".into()], is_certain: true };
    let mut confirmations = Vec::new();
    for (fencing, expected) in [(WITH_FENCING, Some(&pause)), (WITHOUT_FENCING, None)] {
        let mut pair = Pair::start(fencing).await;
        loss_of(&mut pair, "ha-node-2").await;
        let question = Question::NodesDown(vec!["ha-node-2".into()]);
        let of_what_if =
            pair.0.app.session.queries().of(QueryKind::Matrix).unwrap().matrix.claims(&question).stay_of(&"web".into());
        let of_failover = pair.0.app.cluster().undisturbed_without(&"ha-node-2".into());
        let page = pair.preview("fence ha-node-2").await;
        for claim in [of_what_if, of_failover, previewed_claim(&pair)] {
            assert_eq!(claim.write_pause(), expected, "{claim:?}");
        }
        assert_eq!(page.contains("writes to store pause until ha-node-2 is fenced"), expected.is_some(), "{page}");
        assert_eq!(page.contains("no service interrupted"), expected.is_none(), "{page}");
        confirmations.push([pair.json()["danger"].clone(), pair.json()["confirm"].clone()]);
    }
    assert_eq!(confirmations[0], confirmations[1]);
}

#[tokio::test(start_paused = true)]
async fn peer_that_leaves_in_order_or_has_left_pauses_no_writes() {
    let mut pair = Pair::start(WITH_FENCING).await;
    assert_eq!(pair.0.app.cluster().write_pause(&["ha-node-1".into()]), None);
    for command in ["cluster stop ha-node-2", "standby ha-node-2"] {
        assert_has(&pair.preview(command).await, &["no service interrupted"]);
        assert_eq!(previewed_claim(&pair).write_pause(), None, "{command}");
    }
    pair.confirm().await;
    pair.preview("fence ha-node-2").await;
    assert_eq!(previewed_claim(&pair).write_pause(), None);
}
