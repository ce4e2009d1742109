//! Moves beside the constraints of earlier moves, and beside preferences.

use std::time::Duration;

use hatui_app::text::Key;

use super::{Pair, WITH_FENCING, assert_has};

#[tokio::test(start_paused = true)]
async fn refusal_names_the_removal_of_the_constraint_that_pins_the_service() {
    let pin = r#"<constraints><rsc_location id="cli-prefer-web" rsc="web" node="ha-node-1" score="INFINITY"/>"#;
    let mut pair = Pair::changed(WITH_FENCING, &[["<constraints>", pin]]).await;
    assert_has(&pair.preview("resource move web ha-node-2").await, &["constraint remove cli-prefer-web"]);
    assert_eq!(pair.json()["state"], "refused");
    pair.run("constraint remove cli-prefer-web").await;
    pair.run("resource move web ha-node-2").await;
}

#[tokio::test(start_paused = true)]
async fn move_replaces_the_constraint_of_a_kept_move() {
    for (verb, stays) in [("move", false), ("move-with-constraint", true)] {
        let mut pair = Pair::start(WITH_FENCING).await;
        pair.run("resource move-with-constraint web ha-node-2").await;
        let result = pair.run(&format!("resource {verb} web ha-node-1")).await;
        assert!(pair.serves(0));
        assert_eq!(pair.0.demo.with_sim(|sim| sim.is_configured(0, "hatui-move-web")), stays);
        assert_has(&result, &["move web to ha-node-2 and keep the constraint"]);
    }
}

#[tokio::test(start_paused = true)]
async fn p_keeps_the_constraint_of_a_move_away_from_a_preferred_node() {
    let home = r#"<constraints><rsc_location id="home" rsc="web" node="ha-node-1" score="2000"/>"#;
    let mut pair = Pair::changed(WITH_FENCING, &[["<constraints>", home]]).await;
    assert_has(&pair.preview("resource move web ha-node-2").await, &["would not stay on ha-node-2"]);
    pair.0.pass(Duration::from_secs(3)).await;
    pair.0.press(&[Key::Char('p')]);
    pair.0.pass(Duration::from_secs(10)).await;
    assert_has(&pair.page(), &["add constraint hatui-move-web"]);
}
