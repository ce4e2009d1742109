//! Keys on a copy, with agents that are not named like their volumes.

use std::time::Duration;

use hatui_action::action::intent::Intent;
use hatui_app::app::Subject;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_model::model::{DrbdName, NodeName};

use super::{Pair, WITH_FENCING};
use crate::support::key_session::stage;

const LOGS: &str = "[[drbd]]\nname = 'logs'\nnodes = ['ha-node-1', 'ha-node-2']\nminor = 1\nport = 7789\n\
                    backing = '/dev/vg0/logs'\nsize_kib = 1024\nrate_kib = 1024\nwrites_kib = 0\nactivity_log_kib = 1024\n[[drbd]]";

const LOGS_CLONE: &str = r#"<clone id="logs-clone">
  <meta_attributes id="logs-meta"><nvpair id="logs-roles" name="promotable" value="true"/>
    <nvpair id="logs-notify" name="notify" value="true"/></meta_attributes>
  <primitive id="logs-drbd" class="ocf" provider="linbit" type="drbd">
    <instance_attributes id="logs-parameters"><nvpair id="logs-name" name="drbd_resource" value="logs"/></instance_attributes>
  </primitive>
</clone><group id="web">"#;

async fn with_two_volumes(is_second_managed: bool) -> Pair {
    let clone = if is_second_managed { LOGS_CLONE } else { r#"<group id="web">"# };
    let changes = [
        [r#"<primitive id="store" "#, r#"<primitive id="store-drbd" "#],
        ["store = \"store: promotion is lost\"", ""],
        [r#"<group id="web">"#, clone],
        ["[[drbd]]", LOGS],
    ];
    let mut pair = Pair::changed(WITH_FENCING, &changes).await;
    pair.0.pass(Duration::from_secs(20)).await;
    pair
}

/// What a key does on the Secondary copy of a volume.
async fn intent_of(pair: &mut Pair, volume: &str, key: char) -> Option<Intent> {
    let replicas = &pair.0.app.session.live().state().replicas;
    let replica = replicas.iter().find(|replica| replica.name.as_str() == volume).unwrap();
    let node = ["ha-node-2", "ha-node-1"].map(NodeName::new).into_iter().find(|node| !replica.is_primary(node));
    let copy = Subject::Copy(DrbdName::new(volume), 0, node.unwrap());
    pair.0.press(&[Key::Esc, Key::Char('3'), Key::Char('g')]);
    for _ in 0..10 {
        if pair.0.app.selected().as_ref() != Some(&copy) {
            pair.0.press(&[Key::Down]);
        }
    }
    assert_eq!(pair.0.app.selected(), Some(copy));
    pair.0.pass(Duration::from_secs(2)).await;
    pair.0.press(&[Key::Char(key)]);
    pair.0.pass(Duration::from_secs(5)).await;
    match stage(&pair.0.app)? {
        Stage::Ready { plan, .. } => Some(plan.intent.clone()),
        _ => None,
    }
}

#[tokio::test(start_paused = true)]
async fn keys_on_a_copy_move_the_clone_that_the_configuration_names() {
    let mut pair = with_two_volumes(true).await;
    for (volume, key) in [("store", 'f'), ("store", 'p'), ("logs", 'f'), ("logs", 'p')] {
        let intent = intent_of(&mut pair, volume, key).await;
        let clone = format!("{volume}-clone");
        assert!(matches!(&intent, Some(Intent::Move { resource, .. }) if resource.as_str() == clone), "{intent:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn keys_on_a_volume_without_an_agent_leave_pacemaker_alone() {
    let mut pair = with_two_volumes(false).await;
    assert_eq!(intent_of(&mut pair, "logs", 'f').await, None);
    let intent = intent_of(&mut pair, "logs", 'p').await;
    assert!(matches!(&intent, Some(Intent::Drbd { resource, .. }) if resource.as_str() == "logs"), "{intent:?}");
}
