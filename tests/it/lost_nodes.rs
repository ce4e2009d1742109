//! What hatui makes of the last report of a node that its peers have lost, and which node a peer of DRBD is.

use hatui_action::action::catalog::plan;
use hatui_action::syntax::parse;
use hatui_base::wire::Stamp;
use hatui_model::model::reports::observation::{Observation, Observed};
use hatui_model::model::{Cluster, ConnectionState, DrbdStatus, Feed, NodeName, ReplicaSet, Rule};

use crate::support::replicated::{change_connection, replicated};
use crate::support::world::World;

const LOST: &str = "connection = 'Connecting', peer_role = 'Unknown', peer_disk = 'DUnknown', replication = 'Off'";

fn store(world: &World) -> &ReplicaSet {
    &world.situation().cluster.state().replicas[0]
}

/// The Primary falls silent, and a second later its peer reports the loss.
fn after_loss(mut world: World) -> World {
    world.apply("by = ['ha-node-1']\nsilent = true");
    world.advance(1);
    world.apply(&format!("by = ['ha-node-2']\ndrbd.store = {{ {LOST} }}"));
    world
}

fn pair() -> World {
    World::named("two nodes with DRBD 9, healthy")
}

/// The remarks on a promotion of the second copy by hand that need a confirmation by name.
fn consequences_of_promotion(mut world: World) -> Vec<String> {
    world.apply("by = ['ha-node-2']\nnodes = { ha-node-2 = 'maintenance' }");
    world.advance(7);
    let intent = parse("drbd primary store ha-node-2", world.situation()).unwrap();
    let remarks = plan(&intent, world.situation()).unwrap().remarks;
    remarks.into_iter().filter(|remark| remark.consequence().is_some()).map(|remark| remark.text).collect()
}

#[test]
fn lost_node_is_asked_at_once_and_believed_when_it_answers() {
    let mut world = after_loss(pair());
    let situation = world.situation();
    let asked = situation.cluster.contradictions(situation.now);
    assert!(asked.iter().any(|own| own.node.as_str() == "ha-node-1" && own.feed == Feed::Corosync), "{asked:?}");
    assert_eq!((store(&world).primaries().count(), store(&world).lost_primaries.len()), (0, 1));

    world.apply("by = ['ha-node-1']\nsilent = false");
    world.advance(1);
    assert_eq!((store(&world).primaries().count(), store(&world).lost_primaries.len()), (1, 0));
}

#[test]
fn promotion_beside_a_lost_primary_needs_its_named_confirmation() {
    let remarks = consequences_of_promotion(after_loss(pair()));
    assert!(
        matches!(&remarks[..], [only] if only.contains("ha-node-1 was Primary, and may still write")),
        "{remarks:?}"
    );
}

#[test]
fn promotion_is_refused_while_a_lost_primary_may_still_answer() {
    let mut world = after_loss(pair());
    world.apply("by = ['ha-node-2']\nnodes = { ha-node-2 = 'maintenance' }");
    let intent = parse("drbd primary store ha-node-2", world.situation()).unwrap();
    let refusal = plan(&intent, world.situation()).unwrap_err();
    assert!(refusal.reasons.iter().any(|reason| reason.text.contains("was Primary on ha-node-1")), "{refusal:?}");
}

#[test]
fn copy_is_no_longer_left_behind_when_its_primary_is_back_after_a_takeover() {
    let mut world = pair();
    world.apply(&format!("drbd.store = {{ {LOST} }}"));
    world.apply("by = ['ha-node-1']\nsilent = true");
    world.advance(7);
    world.apply("by = ['ha-node-2']\ndrbd.store = { role = 'Primary' }");
    assert_eq!(store(&world).left_behind.len(), 1);

    world.apply("by = ['ha-node-1']\nsilent = false\ndrbd.store = { role = 'Secondary' }");
    world.advance(1);
    assert_eq!(store(&world).left_behind.len(), 1);
    world.apply("drbd.store = { connection = 'Connected', peer_disk = 'UpToDate', replication = 'Established' }");
    assert_eq!(store(&world).left_behind.len(), 0);
}

#[test]
fn promotion_of_a_copy_that_was_left_behind_names_the_writes() {
    let mut world = pair();
    world.apply(&format!("drbd.store = {{ {LOST} }}"));
    world.apply("by = ['ha-node-1']\nsilent = true");
    let remarks = consequences_of_promotion(world);
    assert!(remarks.iter().any(|text| text.contains("may lack the last writes of ha-node-1")), "{remarks:?}");
}

#[test]
fn primary_that_was_suspended_leaves_no_copy_behind() {
    let mut world = pair();
    world.apply(&format!("by = ['ha-node-1']\ndrbd.store = {{ suspended = ['fencing'], {LOST} }}"));
    let mut world = after_loss(world);
    world.advance(7);
    assert_eq!((store(&world).left_behind.len(), store(&world).lost_primaries.len()), (0, 1));
}

/// The first report of the Secondary arrives before hatui knows which node its peer is.
#[test]
fn earlier_name_of_a_primary_is_no_lost_node() {
    let named = replicated(2, 1, |_, _| ()).cluster;
    let mut cluster = Cluster::new(named.views().keys().cloned(), Stamp::default());
    for (key, view) in named.views().iter().rev() {
        let mut status = DrbdStatus::clone(&view.drbd.as_ref().unwrap().value);
        for peer in status.resources.values_mut().flat_map(|resource| resource.peers.values_mut()) {
            peer.name = None;
        }
        for seen in [Observed::Hello(Feed::Drbd, view.identity.clone().unwrap()), Observed::Drbd(status.into())] {
            cluster.observe(&Observation { node: key.clone(), at: Stamp::default(), seen });
        }
        cluster.refresh(Stamp::default());
        assert_eq!(cluster.state().replicas[0].primaries().count(), 1);
    }
    assert!(cluster.state().replicas[0].lost_primaries.is_empty() && !cluster.has_finding(Rule::DrbdLastPrimary));
}

#[test]
fn floating_peers_are_known_by_their_node_ids() {
    for nodes in [2, 3] {
        let situation = replicated(nodes, 1, |own, status| {
            // Neither the order nor the numbers are those of the nodes.
            for resource in status.resources.values_mut() {
                resource.peers =
                    core::mem::take(&mut resource.peers).into_iter().map(|(id, peer)| (9 - id, peer)).collect();
                for (id, peer) in &mut resource.peers {
                    peer.name = Some(NodeName::new(&format!("10.{own}.0.{id}:7788")));
                }
            }
        });
        let replica = &situation.cluster.state().replicas[0];
        assert_eq!((replica.holders().len(), replica.primaries().count()), (nodes as usize, 1), "{replica:?}");
        assert!(replica.is_in_sync() && !situation.cluster.has_finding(Rule::DrbdTwoPrimaries));
    }
}

#[test]
fn floating_peer_outside_the_cluster_is_no_member() {
    let situation = replicated(2, 1, |own, status| {
        change_connection(own, [1, 2], status, |peer| {
            (peer.name, peer.connection) = (Some(NodeName::new("192.0.2.9:7788")), Some(ConnectionState::Connected));
        });
        status.resources.retain(|_, _| own == 1);
        for resource in status.resources.values_mut() {
            resource.peers = core::mem::take(&mut resource.peers).into_values().map(|peer| (7, peer)).collect();
        }
    });
    let holders = situation.cluster.state().replicas[0].holders();
    assert_eq!(Vec::from_iter(holders.iter().map(|node| node.as_str())), ["192.0.2.9:7788", "ha-node-1"]);
}
