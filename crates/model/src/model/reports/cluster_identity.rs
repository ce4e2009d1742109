//! Whether two nodes belong to the same cluster.
//!
//! Only differences that a cluster split cannot cause count: both sides of a split keep the cluster name, the node list
//! and the node ids. Without enough data the nodes count as one cluster.
//!
//! One name in two memberships also shows two clusters. The first node on the command line decides which is monitored.

use core::time::Duration;

use super::connection::Feed;
use super::view::View;
use crate::model::tools::pacemaker::member::NodeKind;
use crate::model::values::ids::{NodeId, NodeName, RingId};
use crate::model::values::text::Text;
use crate::wire::Stamp;

/// How long a difference must last to count: longer than an update takes.
const MIN_MISMATCH_AGE: Duration = Duration::from_mins(1);

/// Why `node` does not belong to the cluster of `other`; `None`: it may belong to it.
pub fn cluster_mismatch(node: &View, other: &View, now: Stamp) -> Option<Text> {
    if !node.is_fresh(Feed::Pacemaker, now) || !other.is_fresh(Feed::Pacemaker, now) {
        return None;
    }
    let (me, peer) = (node.name()?, other.name()?);
    if node.status().is_some() && other.status().is_some() && !lists_node(node, peer) && !lists_node(other, me) {
        let reason = format!("not in the node list of {peer}, and {peer} not in its node list");
        return Some(Text::from(reason));
    }
    let rings = match (ring(node), ring(other)) {
        _ if !node.is_fresh(Feed::Corosync, now) || !other.is_fresh(Feed::Corosync, now) => None,
        (Some((mine, since)), Some((theirs, others_since))) => Some((mine == theirs, since.max(others_since))),
        _ => None,
    };
    let rings_differ = rings.is_some_and(|(same, _)| !same);
    if let (Some((mine, since)), Some((theirs, others_since))) = (cluster_name(node), cluster_name(other))
        && mine != theirs
        // Within a membership a new name needs a moment to reach all nodes.
        && (rings_differ || now.since(since.max(others_since)) >= MIN_MISMATCH_AGE)
    {
        return Some(Text::from(format!("cluster name {mine}, but {theirs} on {peer}")));
    }
    if rings_differ && let Some((name, mine, theirs)) = node_id_mismatch(node, other) {
        let reason = format!("{name} has node id {mine}, but {theirs} on {peer}");
        return Some(Text::from(reason));
    }
    // One node with two addresses is in one membership.
    if rings_differ && me == peer && rings.is_some_and(|(_, since)| now.since(since) >= MIN_MISMATCH_AGE) {
        let reason = format!("node name {me} also used by a node in another membership");
        return Some(Text::from(reason));
    }
    None
}

/// Whether a node name is known to the Pacemaker or Corosync of a node.
fn lists_node(view: &View, name: &NodeName) -> bool {
    let pacemaker = view.status().is_some_and(|status| status.members.iter().any(|member| member.name == *name));
    let members = view.quorum.as_ref().map_or_default(|stamped| stamped.value.members.as_slice());
    pacemaker || members.iter().any(|voter| voter.name == *name)
}

/// The ring of a node, and since when it has this state.
fn ring(view: &View) -> Option<(&RingId, Stamp)> {
    let stamped = view.quorum.as_ref()?;
    Some((stamped.value.ring.as_ref()?, stamped.since))
}

/// The cluster name in the configuration of a node, and since when.
pub(in crate::model) fn cluster_name(view: &View) -> Option<(&Text, Stamp)> {
    let stamped = view.options.as_ref()?;
    let (_, name) = stamped.value.iter().find(|(option, value)| *option == "cluster-name" && !value.is_empty())?;
    Some((name, stamped.since))
}

/// A node whose id differs between the two status reports.
fn node_id_mismatch<'a>(node: &'a View, other: &View) -> Option<(&'a NodeName, NodeId, NodeId)> {
    let theirs = &other.status()?.members;
    node.status()?.members.iter().filter(|member| member.kind == NodeKind::Member).find_map(|member| {
        let same = theirs.iter().find(|their| their.name == member.name && their.kind == NodeKind::Member)?;
        let (mine, their) = (member.id?, same.id?);
        (mine != their).then_some((&member.name, mine, their))
    })
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::model::reports::connection::Contact;
    use crate::model::reports::observation::{Identity, Observation, Observed};
    use crate::model::tools::corosync::{QuorumStatus, Voter};
    use crate::model::tools::pacemaker::member::Member;
    use crate::model::tools::pacemaker::status::PacemakerStatus;
    use crate::wire::NodeKey;

    /// The data of a node: name, node list with ids, ring, cluster name.
    struct NodeData<'a> {
        name: &'a str,
        list: &'a [(&'a str, u32)],
        ring: &'a str,
        cluster: Option<&'a str>,
    }

    const TWO: &[(&str, u32)] = &[("ha-node-1", 1), ("ha-node-2", 2)];

    fn node_data<'a>(name: &'a str, list: &'a [(&'a str, u32)], ring: &'a str, cluster: &'a str) -> NodeData<'a> {
        NodeData { name, list, ring, cluster: Some(cluster) }
    }

    fn second(second: u64) -> Stamp {
        Stamp::from_secs(1000 + second)
    }

    /// The view of a node: current at `now`, unchanged since `since`.
    fn view(data: &NodeData<'_>, since: Stamp, now: Stamp) -> View {
        let mut view = View::new(Contact::Connected, since);
        let member = |(name, id): &(&str, u32)| Member { id: Some(NodeId(*id)), ..Member::named(name) };
        let members = data.list.iter().map(member).collect();
        let voters =
            data.list.iter().map(|(name, id)| Voter { id: NodeId(*id), votes: None, name: NodeName::new(name) });
        let quorum =
            QuorumStatus { ring: Some(RingId::new(data.ring)), members: voters.collect(), ..QuorumStatus::default() };
        let identity = Identity { host: Text::new("host"), name: Some(NodeName::new(data.name)), uid: Some(0) };
        let mut observed = vec![
            Observed::Hello(Feed::Pacemaker, identity),
            Observed::Pacemaker(Arc::new(PacemakerStatus { members, ..PacemakerStatus::default() })),
        ];
        if !data.ring.is_empty() {
            observed.push(Observed::Quorum(quorum));
        }
        observed.extend(data.cluster.map(|name| Observed::Options(vec![(Text::new("cluster-name"), Text::new(name))])));
        let mut apply =
            |observed: Observed, at: Stamp| view.observe(&Observation { node: NodeKey::new("x"), at, seen: observed });
        for observed in observed {
            apply(observed, since);
        }
        for feed in [Feed::Pacemaker, Feed::Corosync] {
            apply(Observed::Beat(feed), now);
        }
        view
    }

    /// The result for two nodes whose data has not changed for `age_s` seconds.
    fn mismatch(a: &NodeData<'_>, b: &NodeData<'_>, age_s: u64) -> Option<String> {
        let now = second(age_s);
        cluster_mismatch(&view(a, second(0), now), &view(b, second(0), now), now).map(|why| why.to_string())
    }

    #[test]
    fn both_sides_of_a_split_are_one_cluster() {
        let split = |ring| node_data("ha-node-2", TWO, ring, "shop");
        assert_eq!(mismatch(&node_data("ha-node-1", TWO, "1.4", "shop"), &split("2.8"), 600), None);
        assert_eq!(mismatch(&node_data("ha-node-1", TWO, "1.4", "shop"), &split("1.4"), 600), None);
        // A node that was removed on one side is still known on the other.
        let removed = node_data("ha-node-1", &TWO[..1], "1.c", "shop");
        assert_eq!(mismatch(&removed, &split("2.8"), 600), None);
        // A new node lists only itself, but Corosync already lists it as a member.
        let new = node_data("ha-node-3", &[("ha-node-3", 3)], "1.10", "shop");
        let three: &[(&str, u32)] = &[("ha-node-1", 1), ("ha-node-2", 2), ("ha-node-3", 3)];
        assert_eq!(mismatch(&new, &node_data("ha-node-1", three, "1.10", "shop"), 0), None);
    }

    #[test]
    fn nodes_with_separate_node_lists_are_two_clusters() {
        let other = node_data("db-1", &[("db-1", 1), ("db-2", 2)], "1.4", "base");
        let why = mismatch(&other, &node_data("ha-node-1", TWO, "1.4", "shop"), 0).unwrap();
        assert_eq!(why, "not in the node list of ha-node-1, and ha-node-1 not in its node list");
    }

    #[test]
    fn clusters_with_equal_node_names_differ_by_cluster_name() {
        let (shop, base) = (node_data("ha-node-1", TWO, "1.4", "shop"), node_data("ha-node-2", TWO, "1.8", "base"));
        let why = mismatch(&base, &shop, 0).unwrap();
        assert_eq!(why, "cluster name base, but shop on ha-node-1");
        // Within a membership, or without a known ring, a new name may be in transit.
        for ring in ["1.4", ""] {
            let base = node_data("ha-node-2", TWO, ring, "base");
            assert_eq!(mismatch(&base, &shop, 59), None, "{ring:?}");
            assert!(mismatch(&base, &shop, 60).is_some(), "{ring:?}");
        }
        // A cluster without a name proves nothing.
        let nameless = NodeData { name: "ha-node-2", list: TWO, ring: "1.8", cluster: None };
        assert_eq!(mismatch(&nameless, &shop, 600), None);
    }

    #[test]
    fn one_name_with_two_ids_is_two_nodes() {
        let swapped: &[(&str, u32)] = &[("ha-node-1", 2), ("ha-node-2", 1)];
        let (a, b) = (node_data("ha-node-1", TWO, "1.4", "shop"), node_data("ha-node-2", swapped, "1.8", "shop"));
        let why = mismatch(&b, &a, 0).unwrap();
        assert_eq!(why, "ha-node-1 has node id 2, but 1 on ha-node-1");
        assert_eq!(mismatch(&node_data("ha-node-2", swapped, "1.4", "shop"), &a, 600), None, "one membership");
    }

    #[test]
    fn one_name_in_two_memberships_is_two_nodes() {
        let (a, b) = (node_data("ha-node-1", TWO, "1.4", "shop"), node_data("ha-node-1", TWO, "1.8", "shop"));
        assert_eq!(mismatch(&b, &a, 59), None, "one node with two addresses, between two updates");
        let why = mismatch(&b, &a, 60).unwrap();
        assert_eq!(why, "node name ha-node-1 also used by a node in another membership");
        assert_eq!(mismatch(&a, &a, 600), None);
    }

    #[test]
    fn stale_data_causes_no_mismatch() {
        let other = node_data("db-1", &[("db-1", 1)], "1.4", "base");
        let (now, then) = (second(100), second(0));
        let (old, fresh) = (view(&other, then, then), view(&node_data("ha-node-1", TWO, "1.4", "shop"), now, now));
        assert_eq!(cluster_mismatch(&old, &fresh, now), None);
        assert_eq!(cluster_mismatch(&fresh, &old, now), None);
    }
}
