//! In a large cluster one node of a partition sends documents, the others the versions of their CIBs only.

use hatui_app::app::App;
use hatui_app::session::effect::Effect;
use hatui_app::session::{ClusterEvent, ClusterKind};
use hatui_base::wire::{Exit, NodeKey, Stamp};
use hatui_model::model::{Cluster, Feed};

const NONCE: &str = "0123456789abcdef";
/// 500 instances on four nodes.
const DOCUMENT: &str = include_str!("../../parsers/fixtures/pacemaker-2.1.5-rendered/500-resources/crm_mon.xml");
/// Quorum output recorded on other nodes; only its ring id and the node's own id matter here.
const QUORUM: &str =
    include_str!("../../parsers/fixtures/corosync-3.1.7/node-offline-clean/node-1/corosync-quorumtool_s.txt");
const NODES: [&str; 4] = ["db-north-1", "db-north-2", "db-south-1", "db-south-2"];

struct Session {
    app: App,
    at: Stamp,
    /// Each `Effect::Pace` so far: the node, and whether it must send headers only.
    pace_orders: Vec<(String, bool)>,
}

impl Session {
    fn new() -> Self {
        let at = Stamp::from_secs(1_767_621_600);
        let keys = NODES.map(NodeKey::new);
        let app = App::new(ClusterKind::Simulated("test".to_owned()), None, &keys, at);
        let mut session = Self { app, at, pace_orders: Vec::new() };
        for node in NODES {
            session.start(node);
        }
        session.update(ClusterEvent::Tick);
        session
    }

    fn update(&mut self, event: ClusterEvent) {
        for effect in self.app.handle(event, self.at) {
            if let Effect::Pace { node, headers_only } = effect {
                self.pace_orders.push((node.as_str().to_owned(), headers_only));
            }
        }
    }

    fn send_frame(&mut self, node: &str, feed: Feed, frame: &str, payload: Option<&str>) {
        let bytes = match payload {
            Some(payload) => format!("@hatui {NONCE} {frame} bytes={}\n{payload}\n", payload.len()),
            None => format!("@hatui {NONCE} {frame}\n"),
        };
        self.update(ClusterEvent::FeedBytes { node: NodeKey::new(node), feed, bytes: bytes.into_bytes() });
    }

    /// Starts the feeds of a node with a document.
    fn start(&mut self, node: &str) {
        for feed in [Feed::Corosync, Feed::Pacemaker] {
            self.update(ClusterEvent::FeedStarted { node: NodeKey::new(node), feed, nonce: NONCE.to_owned() });
            self.send_frame(node, feed, &format!("hello v=1 feed={feed} uid=0 host={node} node={node} pid=1"), None);
        }
        let id = NODES.iter().position(|name| *name == node).expect("a node") + 1;
        let quorum = QUORUM.replace("Node ID:          1", &format!("Node ID:          {id}"));
        self.send_frame(node, Feed::Corosync, "quorum rc=0", Some(&quorum));
        self.document(node, DOCUMENT);
    }

    fn document(&mut self, node: &str, document: &str) {
        self.send_frame(node, Feed::Pacemaker, "document rc=0 ms=10", Some(document));
    }

    fn cluster(&self) -> &Cluster {
        self.app.cluster()
    }

    fn nodes_with_status(&self) -> Vec<&str> {
        let views = self.cluster().views().iter();
        views.filter(|(_, view)| view.status().is_some()).map(|(key, _)| key.as_str()).collect()
    }

    /// Passes some seconds, with heartbeats of all nodes except one.
    fn advance(&mut self, seconds: u64, silent: &str) {
        for _ in 0..seconds {
            self.at = self.at + std::time::Duration::from_secs(1);
            for node in NODES.into_iter().filter(|node| *node != silent) {
                self.send_frame(node, Feed::Corosync, "beat", None);
                self.send_frame(node, Feed::Pacemaker, "beat", None);
            }
            self.update(ClusterEvent::Tick);
        }
    }
}

#[test]
fn one_node_sends_documents_without_stale_disagreements() {
    let mut session = Session::new();
    let sender = session.nodes_with_status();
    assert_eq!(sender.len(), 1, "{sender:?}");
    let sender = sender[0].to_owned();
    // Another node's document was still in transit. Then the sender, which may not be the DC, reports a change.
    let other = NODES.into_iter().find(|node| *node != sender).expect("another");
    session.document(other, DOCUMENT);
    session.document(&sender, &DOCUMENT.replace("standby=\"false\"", "standby=\"true\""));
    session.advance(5, "");
    assert_eq!(session.nodes_with_status(), [sender.as_str()]);
    let state = session.cluster().state();
    assert_eq!(state.source.as_ref().map(|(key, _)| key.as_str()), Some(sender.as_str()));
    assert_eq!(session.cluster().disagreements(session.at).count(), 0);
}

#[test]
fn silent_sender_is_replaced() {
    let mut session = Session::new();
    let sender = session.nodes_with_status()[0].to_owned();
    session.pace_orders.clear();
    session.advance(8, &sender);
    let next: Vec<_> = session.pace_orders.iter().filter(|(_, headers_only)| !headers_only).cloned().collect();
    assert!(!next.is_empty() && next.iter().all(|(node, _)| *node != sender), "{:?}", session.pace_orders);
    session.document(&next[0].0, DOCUMENT);
    session.advance(1, &sender);
    let source = session.cluster().state().source.as_ref().map(|(key, _)| key.as_str().to_owned());
    assert_eq!(source.as_deref(), Some(next[0].0.as_str()));
}

#[test]
fn restarted_feed_gets_headers_only_order_again() {
    let mut session = Session::new();
    let (node, _) = session.pace_orders.iter().find(|(_, headers_only)| *headers_only).cloned().expect("one told so");
    session.pace_orders.clear();
    session.update(ClusterEvent::FeedEnded { node: NodeKey::new(&node), feed: Feed::Pacemaker, exit: Exit::Code(0) });
    session.start(&node);
    session.update(ClusterEvent::Tick);
    assert!(session.pace_orders.contains(&(node, true)), "{:?}", session.pace_orders);
}
