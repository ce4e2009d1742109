//! What the first data of a node must already show, because a command may get no more.

use hatui_app::app::App;
use hatui_app::session::{ClusterEvent, ClusterKind};
use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::Feed;

use super::{NONCE, fixture, frame, hello};

/// The app after the first frames of one node, whose clock shows this time.
fn first_reading(document: &[u8], epoch: u64) -> App {
    let node = NodeKey::new("node-2");
    let now = Stamp::from_secs(epoch);
    let mut app = App::new(ClusterKind::Real, None, std::slice::from_ref(&node), now);
    let about_node =
        [frame("units", "rc=0", Some(b"pacemakerd Pacemaker 9.0.1")), frame("clock", &format!("s={epoch}"), None)];
    for (feed, frames) in
        [(Feed::Corosync, about_node.concat()), (Feed::Pacemaker, frame("document", "rc=0", Some(document)))]
    {
        app.handle(ClusterEvent::FeedStarted { node: node.clone(), feed, nonce: NONCE.to_owned() }, now);
        app.handle(
            ClusterEvent::FeedBytes { node: node.clone(), feed, bytes: [hello(feed, "node-2"), frames].concat() },
            now,
        );
    }
    app.handle(ClusterEvent::Tick, now);
    app
}

#[test]
fn unreadable_status_is_in_the_first_line_with_the_version() {
    let app = first_reading(b"<new-format/>", 1_000_000);
    let line = hatui_model::model::cluster::headline::headline(app.session.live(), app.session.now());
    assert!(line.starts_with("cluster status unknown: unreadable pacemaker 9.0.1 output on node-2"), "{line}");
}

#[test]
fn slow_operation_is_found_in_the_first_status() {
    const STOP_BEGAN: u64 = 1_795_416_284;
    let document = fixture("pacemaker-2.1.5-namespaces/standby-transition/node-1/crm_mon.xml");
    let is_found = [50, 70].map(|age| {
        let app = first_reading(&document, STOP_BEGAN + age);
        app.session.live().findings().iter().any(|finding| finding.rule.id() == "operation-slow")
    });
    assert_eq!(is_found, [false, true]);
}
