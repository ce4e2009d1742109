//! The facts that each node reports: for the per-node view, for disagreements and for the event log.

use core::fmt;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::connection::{Feed, Freshness};
use super::peer_names::PeerNames;
use super::view::View;
use crate::model::tools::drbd::replication::{ConnectionState, DiskState, DrbdRole, Replication};
use crate::model::tools::pacemaker::member::NodeState;
use crate::model::tools::pacemaker::resource::{Item, Role};
use crate::model::tools::pacemaker::simulation::placements_of;
use crate::model::tools::pacemaker::status::{Dc, FenceStatus};
use crate::model::values::ids::{DrbdName, NodeId, NodeName, ResourceId, RingId};
use crate::model::values::text::Text;
use crate::wire::{NodeKey, Stamp};

/// A fact that one or several nodes report.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FactKey {
    /// The ring (membership) of the reporting node.
    Ring,
    /// The members of the ring.
    Members,
    /// Whether the ring has quorum.
    Quorate,
    /// The DC.
    Dc,
    /// The version of the CIB.
    Cib,
    /// Whether the cluster is in maintenance mode.
    Maintenance,
    /// The state of a node.
    Node(NodeName),
    /// The latest fencing of a node.
    Fencing(NodeName),
    /// The nodes and roles of a resource.
    Resource(ResourceId),
    /// A failed operation of a resource on a node.
    Failure(ResourceId, NodeName),
    /// The DRBD role of a node.
    DrbdRole(DrbdName, NodeName),
    /// The state of the copy of a volume on a node.
    Disk(DrbdName, u32, NodeName),
    /// A DRBD connection, as the first node reports it.
    Connection(DrbdName, NodeName, NodeName),
    /// The replication state of a volume, as the first node reports it.
    Replication(DrbdName, u32, NodeName, NodeName),
    /// A link between two nodes, as the first node reports it.
    Link(u32, NodeName, NodeName),
}

impl FactKey {
    /// The feed it comes from. Facts from a feed without current data do not count.
    pub fn feed(&self) -> Feed {
        match self {
            Self::Ring | Self::Members | Self::Quorate | Self::Link(..) => Feed::Corosync,
            Self::Dc
            | Self::Cib
            | Self::Maintenance
            | Self::Node(_)
            | Self::Fencing(_)
            | Self::Resource(_)
            | Self::Failure(..) => Feed::Pacemaker,
            Self::DrbdRole(..) | Self::Disk(..) | Self::Connection(..) | Self::Replication(..) => Feed::Drbd,
        }
    }

    /// Whether only the node itself reports it, so that no other node can contradict.
    pub fn is_own(&self) -> bool {
        matches!(self, Self::Connection(..) | Self::Replication(..) | Self::Link(..))
    }

    /// Whether a difference means a cluster split at once. Other differences may be updates in transit.
    pub(crate) fn is_membership(&self) -> bool {
        matches!(self, Self::Ring | Self::Members | Self::Quorate)
    }

    /// Whether it is a state, and not a counter that changes all the time.
    pub(crate) fn is_state(&self) -> bool {
        !matches!(self, Self::Cib)
    }
}

impl fmt::Display for FactKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ring => f.write_str("ring"),
            Self::Members => f.write_str("members"),
            Self::Quorate => f.write_str("quorate"),
            Self::Dc => f.write_str("DC"),
            Self::Cib => f.write_str("CIB version"),
            Self::Maintenance => f.write_str("maintenance mode"),
            Self::Node(node) => write!(f, "node {node}"),
            Self::Fencing(node) => write!(f, "fencing {node}"),
            Self::Resource(resource) => write!(f, "{resource}"),
            Self::Failure(resource, node) => write!(f, "failure {resource} {node}"),
            Self::DrbdRole(resource, node) => write!(f, "drbd {resource} role {node}"),
            Self::Disk(resource, volume, node) => write!(f, "drbd {resource}/{volume} disk {node}"),
            Self::Connection(resource, from, to) => write!(f, "drbd {resource} {from} to {to}"),
            Self::Replication(resource, volume, from, to) => write!(f, "drbd {resource}/{volume} {from} to {to}"),
            Self::Link(number, from, to) => write!(f, "link {number} {from} to {to}"),
        }
    }
}

/// The value of a fact.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fact {
    /// One word.
    Word(Text),
    /// A word with which a node says that it does not know the state. It contradicts no other node.
    Unknown(Text),
    /// The latest fencing of a node. `has_failed`: it, or the attempt before a pending one.
    Fencing { description: Text, is_pending: bool, has_failed: bool },
    /// Names of nodes.
    Names(BTreeSet<NodeName>),
    /// The nodes where a resource is active, with its role; empty: stopped.
    Places(BTreeSet<(NodeName, Role)>),
}

impl Fact {
    pub fn is_unknown(&self) -> bool {
        matches!(self, Self::Unknown(_))
    }

    fn of_state(word: &str, is_known: bool) -> Self {
        if is_known { Self::Word(Text::new(word)) } else { Self::Unknown(Text::new(word)) }
    }

    fn of_disk(disk: &DiskState) -> Self {
        Self::of_state(disk.word(), !matches!(disk, DiskState::DUnknown | DiskState::Consistent))
    }
}

impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Word(word) | Self::Unknown(word) | Self::Fencing { description: word, .. } => f.write_str(word),
            Self::Names(names) => {
                let names: Vec<_> = names.iter().map(NodeName::as_str).collect();
                f.write_str(&names.join(" "))
            }
            Self::Places(placements) if placements.is_empty() => f.write_str("Stopped"),
            Self::Places(placements) => {
                let placements: Vec<_> = placements.iter().map(|(node, role)| format!("{role} {node}")).collect();
                f.write_str(&placements.join(", "))
            }
        }
    }
}

/// A fact with its source.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reported {
    /// The fact.
    pub fact: Fact,
    /// The source: the node that reports it.
    pub source: NodeKey,
}

/// The facts that one node reports.
pub(in crate::model) fn facts_of(view: &View, names: &PeerNames<'_>) -> BTreeMap<FactKey, Fact> {
    let mut facts = BTreeMap::new();
    membership_facts(view, &mut facts);
    pacemaker_facts(view, &mut facts);
    if let Some(me) = view.name() {
        link_facts(view, me, &mut facts);
        drbd_facts(view, me, names, &mut facts);
    }
    facts
}

/// Adds a fact of one word, if it is known.
fn insert_word(facts: &mut BTreeMap<FactKey, Fact>, key: FactKey, word: Option<&str>) {
    facts.extend(word.map(|word| (key, Fact::Word(Text::new(word)))));
}

fn membership_facts(view: &View, facts: &mut BTreeMap<FactKey, Fact>) {
    if let Some(quorum) = view.quorum.as_ref().map(|stamped| &stamped.value) {
        insert_word(facts, FactKey::Ring, quorum.ring.as_ref().map(RingId::as_str));
        insert_word(facts, FactKey::Quorate, quorum.quorate.map(|quorate| if quorate { "yes" } else { "no" }));
        facts.insert(FactKey::Members, Fact::Names(quorum.members.iter().map(|voter| voter.name.clone()).collect()));
    }
    if let Some(cib) = &view.cib {
        facts.insert(FactKey::Cib, Fact::Word(Text::from(cib.value.version.to_string())));
    }
}

fn pacemaker_facts(view: &View, facts: &mut BTreeMap<FactKey, Fact>) {
    let Some(status) = view.status() else { return };
    let no_dc = (status.dc == Dc::None).then_some("none");
    insert_word(facts, FactKey::Dc, status.dc.name().map(NodeName::as_str).or(no_dc));
    insert_word(facts, FactKey::Maintenance, status.options.maintenance_mode.map(|on| if on { "on" } else { "off" }));
    for member in &status.members {
        let state = member.state();
        facts.insert(FactKey::Node(member.name.clone()), Fact::of_state(state.word(), state != NodeState::Unknown));
    }
    facts
        .extend(placements_of(&status.resources).into_iter().map(|(id, on)| (FactKey::Resource(id), Fact::Places(on))));
    for item in &status.resources {
        // Other groups are covered by their members.
        if let Item::Group(group) = item
            && group.members.is_empty()
        {
            facts.insert(FactKey::Resource(group.id.clone()), Fact::Places(BTreeSet::new()));
        }
    }
    for failure in &status.failures {
        let key = FactKey::Failure(failure.resource.clone(), failure.node.clone());
        facts.insert(key, Fact::Word(Text::from(failure.description())));
    }
    // The history is sorted newest first: in reverse order the latest fencing of each node replaces the others.
    for event in status.fencing.iter().flatten().rev() {
        let failed = status.failed_fencing(&event.target).filter(|_| event.status == FenceStatus::Pending);
        let description = match failed {
            Some(failed) => Text::from(format!("{}, last attempt {}", event.description(), failed.outcome())),
            None => event.description(),
        };
        let is_pending = event.status == FenceStatus::Pending;
        let has_failed = event.status == FenceStatus::Failed || failed.is_some();
        facts.insert(FactKey::Fencing(event.target.clone()), Fact::Fencing { description, is_pending, has_failed });
    }
}

fn link_facts(view: &View, me: &NodeName, facts: &mut BTreeMap<FactKey, Fact>) {
    for link in view.links.iter().flat_map(|stamped| &stamped.value) {
        for (id, state) in &link.peers {
            // A lost node has no name until the cluster status arrives. With a placeholder the log would list its links twice.
            let Some(peer) = known_name(view, *id) else { continue };
            insert_word(facts, FactKey::Link(link.number, me.clone(), peer), Some(state.word()));
        }
    }
}

/// The name of the node with this id, from the data in `view`.
pub(in crate::model) fn known_name(view: &View, id: NodeId) -> Option<NodeName> {
    let member = || view.status()?.members.iter().find(|member| member.id == Some(id)).map(|member| &member.name);
    let voter = || view.quorum.as_ref()?.value.members.iter().find(|voter| voter.id == id).map(|voter| &voter.name);
    member().or_else(voter).cloned()
}

fn drbd_facts(view: &View, me: &NodeName, names: &PeerNames<'_>, facts: &mut BTreeMap<FactKey, Fact>) {
    let Some(drbd) = &view.drbd else { return };
    for (name, resource) in &drbd.value.resources {
        let role = |node: &NodeName| FactKey::DrbdRole(name.clone(), node.clone());
        let disk = |volume: u32, node: &NodeName| FactKey::Disk(name.clone(), volume, node.clone());
        if let Some(reported) = &resource.role {
            facts.insert(role(me), Fact::of_state(reported.word(), *reported != DrbdRole::Unknown));
        }
        for (&number, volume) in &resource.volumes {
            // A node that is diskless on purpose has no copy.
            let reported = volume.disk.as_ref().filter(|_| volume.client != Some(true));
            facts.extend(reported.map(|state| (disk(number, me), Fact::of_disk(state))));
        }
        for (&id, peer) in &resource.peers {
            let Some(other) = &names.name(name, me, id, peer) else { continue };
            // DRBD 8.4 is polled with sudo: what it reports about the copy of the peer can be old.
            let linked = peer.name.is_some() && peer.connection == Some(ConnectionState::Connected);
            let key = FactKey::Connection(name.clone(), me.clone(), other.clone());
            insert_word(facts, key, peer.connection.as_ref().map(ConnectionState::word));
            let reported = peer.role.as_ref().filter(|role| linked && **role != DrbdRole::Unknown);
            insert_word(facts, role(other), reported.map(DrbdRole::word));
            for (&number, volume) in &peer.volumes {
                let has_copy = linked && volume.client != Some(true);
                let reported = volume.disk.as_ref().filter(|disk| has_copy && **disk != DiskState::DUnknown);
                facts.extend(reported.map(|state| (disk(number, other), Fact::of_disk(state))));
                let key = FactKey::Replication(name.clone(), number, me.clone(), other.clone());
                insert_word(facts, key, volume.replication.as_ref().map(Replication::word));
            }
        }
    }
}

/// The facts of all nodes, side by side: the per-node view.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PerNodeView {
    /// The nodes, in order, with the freshness of their data.
    pub nodes: Vec<(NodeKey, Freshness)>,
    /// One row for each fact.
    pub rows: Vec<PerNodeRow>,
}

/// One fact, as each node reports it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PerNodeRow {
    /// The fact.
    pub key: FactKey,
    /// The value on each node, in the order of [`PerNodeView::nodes`]; `None`: not reported.
    pub cells: Vec<Option<Fact>>,
    /// Whether current data of the nodes differs.
    pub differs: bool,
}

/// The facts that each node reports.
pub(in crate::model) type FactsByNode = BTreeMap<NodeKey, Arc<BTreeMap<FactKey, Fact>>>;

/// Puts the facts of all nodes side by side.
pub fn per_node(facts: &FactsByNode, views: &BTreeMap<NodeKey, View>, now: Stamp) -> PerNodeView {
    side_by_side(keys(facts), facts, views, now)
}

pub(in crate::model) fn side_by_side(
    keys: BTreeSet<&FactKey>,
    facts: &FactsByNode,
    views: &BTreeMap<NodeKey, View>,
    now: Stamp,
) -> PerNodeView {
    let nodes: Vec<_> = facts
        .keys()
        .map(|key| (key.clone(), views.get(key).map_or(Freshness::Never, |view| view.freshness(now))))
        .collect();
    let row = |key: &FactKey| PerNodeRow {
        key: key.clone(),
        cells: facts.values().map(|facts| facts.get(key).cloned()).collect(),
        differs: differs(key, facts, views, now),
    };
    PerNodeView { nodes, rows: keys.into_iter().map(row).collect() }
}

/// All facts that any node reports, in order.
fn keys(facts: &FactsByNode) -> BTreeSet<&FactKey> {
    facts.values().flat_map(|facts| facts.keys()).collect()
}

/// Whether current data of the nodes differs in a fact.
fn differs(key: &FactKey, facts: &FactsByNode, views: &BTreeMap<NodeKey, View>, now: Stamp) -> bool {
    // The last report of a node that stopped sending is no disagreement.
    let is_fresh =
        |node: &NodeKey| views.get(node).is_some_and(|view| view.feed_freshness(key.feed(), now) == Freshness::Live);
    let mut fresh = facts
        .iter()
        .filter(|(node, _)| is_fresh(node))
        .filter_map(|(_, facts)| facts.get(key))
        .filter(|fact| !fact.is_unknown());
    let first = fresh.next();
    key.is_state() && first.is_some_and(|first| fresh.any(|fact| fact != first))
}

/// The facts in which current data of the nodes differs.
pub(in crate::model) fn differing(facts: &FactsByNode, views: &BTreeMap<NodeKey, View>, now: Stamp) -> Vec<FactKey> {
    keys(facts).into_iter().filter(|key| differs(key, facts, views, now)).cloned().collect()
}
