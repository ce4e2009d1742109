//! Identity of nodes: names, clusters and members, on simulated clusters in paused time.

use std::sync::Arc;
use std::time::Duration;

use hatui::runtime::node_task::MonitoredNode;
use hatui::runtime::{Clock, NodePool};
use hatui::transport::{SimulatedCluster, Transport};
use hatui_app::app::event::Event;
use hatui_app::app::{App, completions};
use hatui_app::session::effect::Effect;
use hatui_app::session::{ClusterEvent, ClusterKind};
use hatui_app::text::Key;
use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::reports::observation::{Observation, Observed};
use hatui_model::model::{
    Cluster, ConnectionErrorKind, Contact, Freshness, Member, NodeConnection, NodeKind, NodeName, PacemakerStatus,
    ResourceId,
};
use hatui_model::observe::FeedOptions;
use hatui_sim::{Scenario, Sim};
use tokio::sync::mpsc::Receiver;
use tokio::time::{Instant, timeout_at};

const TWO_NODES: &str = include_str!("../../crates/sim/src/scenarios/two-nodes.toml");

/// A session with nodes of several simulated clusters, at any address.
struct Session {
    app: App,
    pool: NodePool,
    events: Receiver<ClusterEvent>,
    clock: Clock,
}

fn clock() -> Clock {
    Clock::starting_at(Stamp::from_secs(1_767_621_600))
}

fn simulated(scenario: &str, clock: Clock) -> SimulatedCluster {
    let sim = Sim::new(&Scenario::from_toml(scenario).unwrap(), 7, clock.now());
    SimulatedCluster::new(sim, move || clock.now())
}

impl Session {
    /// For each node: its address, its cluster, its cluster node name.
    fn start(nodes: &[(&str, &SimulatedCluster, &str)], clock: Clock) -> Self {
        let watched: Vec<_> = nodes
            .iter()
            .map(|(address, cluster, name)| MonitoredNode {
                key: NodeKey::new(address),
                transport: Transport::Simulated((*cluster).clone(), NodeKey::new(name)),
                options: FeedOptions::default(),
            })
            .collect();
        let keys: Vec<_> = watched.iter().map(|node| node.key.clone()).collect();
        let app = App::new(ClusterKind::Real, None, &keys, clock.now());
        let (pool, _, events) = NodePool::connect(watched, clock);
        Self { app, pool, events, clock }
    }

    /// Processes events while `more` is true, at most for `limit`. Returns whether `more` ended it.
    async fn run_while(&mut self, limit: Duration, more: impl Fn(&App) -> bool) -> bool {
        let start = Instant::now();
        let mut tick = start;
        while start.elapsed() < limit {
            let event = if let Ok(event) = timeout_at(tick, self.events.recv()).await {
                event.unwrap()
            } else {
                tick += Duration::from_millis(500);
                ClusterEvent::Tick
            };
            for effect in self.app.handle(event, self.clock.now()) {
                if let Effect::Dismiss(node, _) = effect {
                    self.pool.dismiss(&node);
                }
            }
            if !more(&self.app) {
                return true;
            }
        }
        false
    }

    async fn until(&mut self, what: &str, limit: Duration, wanted: impl Fn(&App) -> bool) {
        let reached = self.run_while(limit, |app| !wanted(app)).await;
        assert!(reached, "waited {limit:?} for: {what}\n{:#?}", self.app.session.live().state().nodes);
    }
}

/// The nodes that are not monitored because they belong to another cluster, and why.
fn foreign_nodes(app: &App) -> Vec<(String, String)> {
    let views = app.session.live().views().iter();
    let others = views.filter_map(|(key, view)| match &view.contact.value {
        Contact::Refused(error) if error.kind == ConnectionErrorKind::OtherCluster => {
            Some((key.to_string(), error.cause.to_string()))
        }
        _ => None,
    });
    others.collect()
}

fn live(app: &App, name: &str) -> bool {
    let row = app.session.live().state().node(&NodeName::new(name));
    row.is_some_and(|row| matches!(row.sight, NodeConnection::Connected(Freshness::Live, _)))
}

#[tokio::test(start_paused = true)]
async fn a_node_has_its_cluster_node_name_at_any_address() {
    let clock = clock();
    let cluster = simulated(TWO_NODES, clock);
    // The addresses are even swapped: each is the name of the other node.
    let nodes = [("ha-node-2", &cluster, "ha-node-1"), ("192.0.2.7", &cluster, "ha-node-2")];
    let mut session = Session::start(&nodes, clock);
    session
        .until("both nodes and their copies", Duration::from_secs(20), |app| {
            let copies = app.session.live().state().replicas.first().map(|replica| replica.volumes[0].copies.len());
            live(app, "ha-node-1") && live(app, "ha-node-2") && copies == Some(2)
        })
        .await;
    let rows: Vec<_> = session.app.session.live().state().nodes.iter().collect();
    let addresses: Vec<_> = rows.iter().map(|row| (row.name.as_str(), row.key.as_ref().unwrap().as_str())).collect();
    assert_eq!(addresses, [("ha-node-1", "ha-node-2"), ("ha-node-2", "192.0.2.7")]);
    // The data of a node appears under its cluster node name.
    let copies = &session.app.session.live().state().replicas[0].volumes[0].copies;
    let names: Vec<_> = copies.iter().map(|copy| copy.node.as_str()).collect();
    assert_eq!(names, ["ha-node-1", "ha-node-2"]);
}

fn keys(nodes: &[(String, String)]) -> Vec<&str> {
    nodes.iter().map(|(key, _)| key.as_str()).collect()
}

#[tokio::test(start_paused = true)]
async fn the_first_named_node_selects_the_cluster() {
    let clock = clock();
    let shop = simulated(TWO_NODES, clock);
    let base = simulated(&TWO_NODES.replace("ha-node-", "db-").replace("my_cluster", "base"), clock);
    let nodes = [
        ("z-shop-1", &shop, "ha-node-1"),
        ("a-base-1", &base, "db-1"),
        ("b-base-2", &base, "db-2"),
        ("y-shop-2", &shop, "ha-node-2"),
    ];
    let mut session = Session::start(&nodes, clock);
    session.until("two nodes of another cluster", Duration::from_secs(20), |app| foreign_nodes(app).len() == 2).await;
    session.run_while(Duration::from_secs(30), |_| true).await;
    let foreign = foreign_nodes(&session.app);
    assert_eq!(keys(&foreign), ["a-base-1", "b-base-2"]);
    assert!(foreign[0].1.contains("not in its node list"), "{foreign:?}");
    // The data of the other cluster's nodes is dropped.
    let state = session.app.session.live().state();
    assert_eq!(state.status.as_ref().unwrap().members.len(), 2);
    assert!(live(&session.app, "ha-node-1") && live(&session.app, "ha-node-2"));
    let findings: Vec<_> =
        session.app.session.live().findings().iter().map(|finding| finding.title.to_string()).collect();
    assert!(findings.iter().any(|title| title == "a-base-1 belongs to another cluster: not monitored"), "{findings:?}");
    assert!(session.app.session.raw_of(&NodeKey::new("a-base-1")).next().is_none());
}

#[tokio::test(start_paused = true)]
async fn without_data_from_the_first_node_the_next_one_selects_the_cluster() {
    let clock = clock();
    let shop = simulated(TWO_NODES, clock);
    let base = simulated(&TWO_NODES.replace("ha-node-", "db-").replace("my_cluster", "base"), clock);
    shop.inject('k').unwrap();
    let nodes = [("shop-1", &shop, "ha-node-1"), ("x-base-1", &base, "db-1"), ("a-shop-2", &shop, "ha-node-2")];
    let mut session = Session::start(&nodes, clock);
    session.until("one node of another cluster", Duration::from_secs(20), |app| foreign_nodes(app).len() == 1).await;
    assert_eq!(keys(&foreign_nodes(&session.app)), ["a-shop-2"]);
}

#[tokio::test(start_paused = true)]
async fn two_clusters_with_equal_node_names_are_recognised() {
    let clock = clock();
    let shop = simulated(TWO_NODES, clock);
    let base = simulated(&TWO_NODES.replace("my_cluster", "base"), clock);
    let nodes = [("shop-1", &shop, "ha-node-1"), ("base-1", &base, "ha-node-1"), ("base-2", &base, "ha-node-2")];
    let mut session = Session::start(&nodes, clock);
    session.until("the nodes of the other cluster", Duration::from_secs(80), |app| foreign_nodes(app).len() == 2).await;
    let foreign = foreign_nodes(&session.app);
    assert_eq!(keys(&foreign), ["base-1", "base-2"]);
    assert!(
        foreign.iter().all(|(_, why)| why.contains("cluster name base") || why.contains("another membership")),
        "{foreign:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn both_sides_of_a_split_are_one_cluster() {
    for scenario in [TWO_NODES, include_str!("../../crates/sim/src/scenarios/three-nodes.toml")] {
        let clock = clock();
        // Without fencing both sides keep running.
        let [on, off] = ["true", "false"].map(|value| format!("name=\"stonith-enabled\" value=\"{value}\""));
        let cluster = simulated(&scenario.replace(&on, &off), clock);
        let keys = cluster.nodes();
        let nodes: Vec<_> = keys.iter().map(|key| (key.as_str(), &cluster, key.as_str())).collect();
        let mut session = Session::start(&nodes, clock);
        session.until("all nodes", Duration::from_secs(20), |app| keys.iter().all(|key| live(app, key.as_str()))).await;
        cluster.inject('s').unwrap();
        session.until("the split", Duration::from_secs(20), |app| app.session.live().state().is_partitioned()).await;
        session.run_while(Duration::from_mins(3), |app| foreign_nodes(app).is_empty()).await;
        assert_eq!(foreign_nodes(&session.app), []);
        assert!(session.app.session.live().state().is_partitioned());
    }
}

#[test]
fn members_can_be_monitored_but_remote_and_guest_nodes_cannot() {
    let now = Stamp::from_secs(1000);
    let kinds = [
        ("ha-node-1", NodeKind::Member),
        ("ha-node-2", NodeKind::Member),
        ("far", NodeKind::Remote),
        ("box", NodeKind::Guest(ResourceId::new("vm"))),
    ];
    let members = kinds.map(|(name, kind)| Member { kind, online: Some(true), ..Member::named(name) });
    let status = PacemakerStatus { members: members.into(), ..PacemakerStatus::default() };
    let mut cluster = Cluster::new([NodeKey::new("ha-node-1")], now);
    for observed in [Observed::Contact(Contact::Connected), Observed::Pacemaker(Arc::new(status))] {
        cluster.observe(&Observation { node: NodeKey::new("ha-node-1"), at: now, seen: observed });
    }
    cluster.refresh(now);
    assert_eq!(cluster.state().node(&NodeName::new("ha-node-2")).unwrap().sight, NodeConnection::NotMonitored);
    for name in ["far", "box"] {
        assert_eq!(cluster.state().node(&NodeName::new(name)).unwrap().sight, NodeConnection::ModelOnly);
    }
    let findings: Vec<_> = cluster.findings().iter().filter(|finding| finding.rule.id() == "not-monitored").collect();
    assert_eq!(findings.len(), 1, "{findings:?}");
    let mut app = App::new(ClusterKind::Real, None, &[], now).with_cluster(cluster);
    let mut typed = |text: &str| -> Vec<Effect> {
        text.chars().map(Key::Char).flat_map(|key| app.handle(Event::ScriptedKey(key), now)).collect()
    };
    typed(":watch");
    let offers: Vec<_> = completions(&app).into_iter().map(|offer| offer.description).collect();
    assert_eq!(offers.iter().filter(|text| text.starts_with("watch ")).collect::<Vec<_>>(), ["watch ha-node-2"]);
    let mut run_command = |text: &str| -> Vec<Effect> {
        let mut effects = app.handle(Event::ScriptedKey(Key::Esc), now);
        effects.extend(text.chars().flat_map(|key| app.handle(Event::ScriptedKey(Key::Char(key)), now)));
        effects.extend(app.handle(Event::ScriptedKey(Key::Enter), now));
        effects
    };
    assert_eq!(run_command(":watch far"), []);
    assert_eq!(run_command(":watch box"), []);
    assert_eq!(run_command(":watch ha-node-2"), [Effect::Watch(NodeKey::new("ha-node-2"))]);
    // The node's row changes only when a connection starts: its address may be unknown.
    app.handle(ClusterEvent::Tick, now);
    assert_eq!(
        app.session.live().state().node(&NodeName::new("ha-node-2")).unwrap().sight,
        NodeConnection::NotMonitored
    );
}
