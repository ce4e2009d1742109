//! States without a whole cluster stack: DRBD or Corosync alone, a stopped cluster, a node that is dead at the start.

use std::collections::BTreeMap;

use crate::support::world::World;
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::app::screen::Overlay;
use hatui_app::session::ClusterKind;
use hatui_app::text::Key;
use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::claim::Verdict;
use hatui_model::model::cluster::headline::headline;
use hatui_model::model::reports::observation::{Observation, Observed};
use hatui_model::model::{Cluster, ConnectionError, ConnectionErrorKind, Contact, NodeId, Text};

/// The healthy pair with DRBD, after `change` has replaced or dropped each observation. No node reports a cluster node name.
fn pair(change: impl Fn(Observed) -> Option<Observed>) -> (Cluster, Stamp) {
    let World { mut nodes, now, .. } = World::named("two nodes with DRBD 9, healthy");
    let mut cluster = Cluster::new(nodes.keys().map(|name| NodeKey::new(name)), now);
    for node in nodes.values_mut() {
        node.named = false;
        for observation in node.initial_observations(now) {
            if let Some(seen) = change(observation.seen.clone()) {
                cluster.observe(&Observation { seen, ..observation });
            }
        }
    }
    cluster.refresh(now);
    (cluster, now)
}

fn error(kind: ConnectionErrorKind) -> ConnectionError {
    ConnectionError { kind, cause: Text::new("as the tool says"), hint: Text::new(""), obstacle: None }
}

/// Replaces Pacemaker's data by an error, and keeps Corosync's if it runs.
fn without_status(kind: ConnectionErrorKind, has_corosync: bool) -> impl Fn(Observed) -> Option<Observed> {
    move |observed| match observed {
        Observed::Pacemaker(_) => Some(Observed::NoPacemaker(error(kind))),
        Observed::Cib(_) | Observed::Options(_) | Observed::Constraints { .. } => None,
        Observed::Quorum(_) | Observed::Links(_) if !has_corosync => None,
        other => Some(other),
    }
}

fn rules(cluster: &Cluster) -> Vec<&str> {
    cluster.findings().iter().map(|finding| finding.rule.id()).collect()
}

#[test]
fn stopped_cluster_shows_its_copies_under_the_host_names() {
    let (cluster, _) = pair(without_status(ConnectionErrorKind::NotRunning, false));
    let copies: Vec<&str> =
        cluster.state().replicas[0].volumes[0].copies.iter().map(|copy| copy.node.as_str()).collect();
    assert_eq!((copies, rules(&cluster)), (vec!["ha-node-1", "ha-node-2"], vec!["cluster-down"]));
}

#[test]
fn headline_names_what_runs_without_pacemaker() {
    for (has_corosync, running) in [(true, "Corosync and DRBD"), (false, "DRBD")] {
        let (cluster, now) = pair(without_status(ConnectionErrorKind::Missing, has_corosync));
        assert_eq!((cluster.verdict(), rules(&cluster)), (Verdict::Healthy, vec!["without-pacemaker"]));
        assert_eq!(headline(&cluster, now).as_str(), format!("{running} without Pacemaker: services not monitored"));
    }
}

#[test]
fn drbd_without_pacemaker_has_its_menu() {
    let (cluster, now) = pair(without_status(ConnectionErrorKind::Missing, false));
    let mut app = App::new(ClusterKind::Real, None, &[], now).with_cluster(cluster);
    for key in ['3', 'd'] {
        app.handle(Event::ScriptedKey(Key::Char(key)), now);
    }
    assert!(matches!(app.screen().overlays.last(), Some(Overlay::Choose { .. })), "{:?}", app.screen().notice);
}

#[test]
fn pacemaker_without_its_tools_is_unknown() {
    let (cluster, _) = pair(|observed| match observed {
        Observed::Versions(_) => Some(Observed::Versions(vec![(Text::new("pacemaker"), Text::new("2.1.5"))])),
        other => without_status(ConnectionErrorKind::Missing, true)(other),
    });
    assert_eq!((cluster.verdict(), rules(&cluster)), (Verdict::Unknown, vec!["blind", "tool-missing", "tool-missing"]));
}

#[test]
fn loopback_address_is_the_headline() {
    let (cluster, now) = pair(|mut observed| {
        if let Observed::Links(links) = &mut observed {
            links[0].address = Some(Text::new("127.0.1.1"));
        }
        Some(observed)
    });
    assert!(headline(&cluster, now).starts_with("ha-node-1: Corosync bound to 127.0.1.1"));
    assert!(cluster.findings()[0].fix()[0].contains("/etc/hosts"));
}

#[test]
fn node_that_is_dead_at_the_start_has_one_row() {
    let World { nodes, now, .. } = World::named("two nodes with DRBD 9, healthy");
    let (alive, dead) = (&nodes["ha-node-1"], NodeKey::new("root@192.0.2.2"));
    let mut cluster = Cluster::new([NodeKey::new("ha-node-1"), dead.clone()], now);
    let list =
        Observed::NodeList(BTreeMap::from([(Text::new("192.0.2.1"), NodeId(1)), (Text::new("192.0.2.2"), NodeId(2))]));
    let lost = Contact::Lost { trouble: error(ConnectionErrorKind::Broken), retry_at: now };
    let lost = Observation { node: dead.clone(), at: now, seen: Observed::Contact(lost) };
    for observation in alive.initial_observations(now).into_iter().chain(alive.observations([list], now)).chain([lost])
    {
        cluster.observe(&observation);
    }
    cluster.refresh(now);
    let rows: Vec<_> = cluster.state().nodes.iter().map(|row| (row.name.as_str(), row.key.clone())).collect();
    assert_eq!(rows, [("ha-node-1", Some(NodeKey::new("ha-node-1"))), ("ha-node-2", Some(dead))]);
}

#[test]
fn missing_vote_without_pacemaker_is_not_healthy() {
    let (cluster, now) = pair(|mut observed| {
        if let Observed::Quorum(quorum) = &mut observed {
            quorum.total_votes = Some(1);
        }
        without_status(ConnectionErrorKind::Missing, true)(observed)
    });
    assert_eq!(cluster.verdict(), Verdict::Degraded);
    assert!(headline(&cluster, now).contains("only 1 of 2 votes"));
}
