//! The combined state of the cluster from the data of all nodes.
//!
//! Partitions are grouped by ring id; a booting node counts as one only when its Pacemaker has a DC. Each DRBD copy is
//! as its own node reports it. The source of the status is selected in this order: never one that a newer status has
//! overtaken, fresh before stale, with quorum before without, never back to an older CIB, the newest data until the DC has answered, then the DC. The last data of a
//! silent node is shown only while no other node has sent any since.

pub(crate) mod lost_primaries;
pub(crate) mod replication_history;
pub(crate) mod traffic;
use core::cmp::Reverse;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::tools::corosync::{Latency, LinkState, QuorumStatus};
use super::tools::pacemaker::member::{Member, NodeState};
use super::tools::pacemaker::resource::Primitive;
use super::tools::pacemaker::status::{Dc, PacemakerStatus};
use crate::model::reports::connection::{ConnectionError, Contact, Feed, Freshness};
use crate::model::reports::facts::known_name;
use crate::model::reports::view::View;
use crate::model::values::ids::{CibVersion, NodeId, NodeName, RingId};
use crate::model::values::text::Text;
use crate::wire::{NodeKey, Stamp};

pub(crate) mod copies;
pub(crate) mod replicas;

use replicas::ReplicaSet;
pub(crate) use replicas::{CopyPair, DrbdConnection, VerifyResult, VolumeCopy};

/// The state of a cluster at one moment.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ClusterState {
    /// The partitions, with the one that is shown first. More than one: the cluster is split.
    pub partitions: Vec<Partition>,
    /// The source of the Pacemaker status, and how fresh it is; `None`: no node sent a status.
    pub source: Option<(NodeKey, Freshness)>,
    /// The source of the constraints and options.
    pub(in crate::model) configuration_source: Option<NodeKey>,
    /// The Pacemaker status.
    pub status: Option<Arc<PacemakerStatus>>,
    /// The quorum status of the partition that is shown.
    pub quorum: Option<QuorumStatus>,
    /// The nodes, by name.
    pub nodes: Vec<NodeRow>,
    /// The links, by number and pair of nodes.
    pub links: Vec<LinkRow>,
    /// The DRBD resources.
    pub replicas: Vec<ReplicaSet>,
}

/// A partition: the nodes with the same ring.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Partition {
    /// Its ring; `None`: unknown.
    pub ring: Option<RingId>,
    /// The nodes that report this ring.
    pub sources: Vec<NodeKey>,
    /// The members of the ring.
    pub members: BTreeSet<NodeName>,
    /// Whether it has quorum.
    pub quorate: Option<bool>,
    /// Its DC.
    pub dc: Option<NodeName>,
    /// Its newest CIB version.
    pub cib: Option<CibVersion>,
}

/// A node: its state in the cluster, and hatui's connection to it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeRow {
    /// Its cluster node name; its host name until that is known.
    pub name: NodeName,
    /// Its address for hatui; `None`: not monitored.
    pub key: Option<NodeKey>,
    /// Its Corosync node id.
    pub id: Option<NodeId>,
    /// Its entry in the Pacemaker status.
    pub member: Option<Member>,
    /// Its state in the Pacemaker status.
    pub state: NodeState,
    /// Whether it is the DC of the partition that is shown.
    pub is_dc: bool,
    /// The number of resource instances that run on it.
    pub running: Option<u32>,
    /// The connection to it.
    pub sight: NodeConnection,
    /// Its partition, as an index into [`ClusterState::partitions`]; `None`: unknown.
    pub partition: Option<usize>,
}

/// The connection to a node, with the age of its data.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NodeConnection {
    /// Not monitored.
    NotMonitored,
    /// A remote or guest node: it has no feeds of its own.
    ModelOnly,
    /// Connecting, or connected without data yet; since when.
    Connecting(Stamp),
    /// Connected: the freshness of its data, and the last update.
    Connected(Freshness, Stamp),
    /// The connection was refused.
    Refused(ConnectionError),
    /// The connection is lost.
    Lost {
        /// Why.
        trouble: ConnectionError,
        /// The last update; `None`: no data ever.
        last_update: Option<Stamp>,
        /// When the next attempt starts.
        retry_at: Stamp,
    },
}

impl NodeConnection {
    /// Whether the data of the node is current.
    pub fn is_fresh(&self) -> bool {
        matches!(self, Self::Connected(Freshness::Live | Freshness::Late, _))
    }
}

/// A link between two nodes, with the reports of both ends.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LinkRow {
    /// Its number, from 0.
    pub number: u32,
    /// One end, the first by name.
    pub a: NodeName,
    /// The other end.
    pub b: NodeName,
    /// The state on the first end; `None`: no current data.
    pub a_report: Option<LinkState>,
    /// The state on the other end.
    pub b_report: Option<LinkState>,
    /// The latency, from the first end that reports one.
    pub latency: Option<Latency>,
    /// Its latest averages, oldest first, in microseconds.
    pub trail: Vec<u32>,
    /// When the last points of the trail were measured, oldest first.
    pub trail_times: Vec<Stamp>,
    /// The addresses of the two ends.
    pub addresses: (Option<Text>, Option<Text>),
}

impl LinkRow {
    /// Whether no end reports a problem, and at least one reports.
    pub fn is_up(&self) -> bool {
        self.state() == Some(&LinkState::Connected)
    }

    /// The worse state of the two ends.
    pub fn state(&self) -> Option<&LinkState> {
        [&self.a_report, &self.b_report]
            .into_iter()
            .flatten()
            .max_by_key(|state| u8::from(**state != LinkState::Connected))
    }

    /// Whether the ends report different states.
    pub fn disputed(&self) -> bool {
        matches!((&self.a_report, &self.b_report), (Some(a), Some(b)) if a != b)
    }
}

impl ClusterState {
    /// Whether all DRBD copies are connected and UpToDate, among them those that this constraint of DRBD's handler protects. A
    /// DRBD resource that is down on all nodes has no entry.
    pub fn is_in_sync_for(&self, fence_constraint: &super::tools::pacemaker::config::Location) -> bool {
        let protected = fence_constraint.fenced_drbd();
        self.replicas.iter().any(|replica| Some(replica.name.as_str()) == protected)
            && self.replicas.iter().all(ReplicaSet::is_in_sync)
    }

    /// The node with a name.
    pub fn node(&self, name: &NodeName) -> Option<&NodeRow> {
        self.nodes.iter().find(|row| row.name == *name)
    }

    /// Whether the Pacemaker status is current, or only a little late.
    pub fn has_fresh_status(&self) -> bool {
        self.source.as_ref().is_some_and(|(_, freshness)| *freshness <= Freshness::Late)
    }

    /// Whether the nodes report different rings: the cluster is split, or its membership changes.
    pub fn is_partitioned(&self) -> bool {
        self.partitions.iter().filter(|partition| partition.ring.is_some()).count() > 1
    }

    /// The nodes on which a resource is active although it must run once; empty if it does. UNCLEAN nodes do not count:
    /// their resources are recovered only after fencing.
    pub(crate) fn active_twice<'a>(&self, part: &'a Primitive) -> Vec<&'a NodeName> {
        if !part.is_on_too_many_nodes() || part.orphaned == Some(true) {
            return Vec::new();
        }
        let is_unclean = |node: &NodeName| self.node(node).is_some_and(|row| row.state.is_unclean());
        let active: Vec<&NodeName> = part.on.iter().filter(|node| !is_unclean(node)).collect();
        if active.len() > 1 { active } else { Vec::new() }
    }

    /// Whether a monitored node has not sent any data yet.
    pub(crate) fn awaits_first_data(&self) -> bool {
        self.nodes.iter().any(|row| matches!(row.sight, NodeConnection::Connecting(_)))
    }

    /// Combines the views at `now`. `shown` is the source of the last status.
    pub fn of(views: &BTreeMap<NodeKey, View>, shown: Option<&NodeKey>, now: Stamp) -> Self {
        let mut partitions = partitions(views, now);
        let source = source(views, shown, now);
        let ring_of = |key: &NodeKey| partitions.iter().position(|partition| partition.sources.contains(key));
        if let Some(at) = source.as_ref().and_then(ring_of) {
            let shown = partitions.remove(at);
            partitions.insert(0, shown);
        }
        let view = source.as_ref().and_then(|key| views.get(key));
        let status = view.and_then(View::status).cloned();
        let quorum = quorum(views, partitions.first(), now);
        let nodes = nodes(views, status.as_deref(), &partitions, now);
        let links = links(views, now);
        let replicas = replicas::replicas(views, now);
        let configuration_source =
            view.and_then(|view| with_newer_sections(view, views, now)).or(source.as_ref()).cloned();
        let source = source.map(|key| {
            let freshness = views.get(&key).map_or(Freshness::Never, |view| view.status_freshness(now));
            (key, freshness)
        });
        Self { partitions, source, configuration_source, status, quorum, nodes, links, replicas }
    }
}

fn partitions(views: &BTreeMap<NodeKey, View>, now: Stamp) -> Vec<Partition> {
    let mut partitions: Vec<Partition> = Vec::new();
    for (key, view) in views.iter().filter(|(_, view)| view.is_fresh(Feed::Corosync, now)) {
        let Some(quorum) = view.quorum.as_ref().map(|stamped| &stamped.value) else { continue };
        let Some(ring) = &quorum.ring else { continue };
        let members = quorum.members.iter().map(|voter| voter.name.clone());
        let dc = view.status().and_then(|status| status.dc.name().cloned());
        let cib = view.cib.as_ref().map(|stamped| stamped.value.version);
        if let Some(known) = partitions.iter_mut().find(|partition| partition.ring.as_ref() == Some(ring)) {
            known.sources.push(key.clone());
            known.members.extend(members);
            known.dc = known.dc.take().or(dc);
            known.cib = known.cib.max(cib);
        } else {
            partitions.push(Partition {
                ring: Some(ring.clone()),
                sources: vec![key.clone()],
                members: members.collect(),
                quorate: quorum.quorate,
                dc,
                cib,
            });
        }
    }
    // A booting node is alone in its ring until it finds the others. That is no split: its Pacemaker has not joined the
    // cluster yet.
    let is_booting = |partition: &Partition| {
        let mut sources = partition.sources.iter().filter_map(|key| views.get(key));
        partition.members.len() == 1 && sources.all(View::is_starting)
    };
    partitions.sort_by_key(|partition| {
        (is_booting(partition), partition.quorate != Some(true), Reverse(partition.members.len()))
    });
    let mut first = true;
    partitions.retain(|partition| core::mem::take(&mut first) || !is_booting(partition));
    partitions
}

/// How much later than the query of the DC the query of another node must begin to count as newer.
const NEWER_MARGIN: Duration = Duration::from_millis(100);

/// The criteria for the source of the status, most important first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "criteria that are independent of each other")]
struct SourceRank<'a> {
    /// Whether no other node has reported a newer status since its last answer.
    is_newest: bool,
    is_fresh: bool,
    has_quorum: bool,
    /// Only among nodes whose data is old.
    last_answer: Option<Stamp>,
    /// Whether it would not set back what is shown.
    keeps_up: bool,
    /// The start of its query, if its status is newer than the DC's.
    newer_than_dc: Option<Stamp>,
    is_dc: bool,
    cib: Option<CibVersion>,
    key: Reverse<&'a NodeKey>,
}

fn cib_of(view: &View) -> Option<CibVersion> {
    view.cib.as_ref().map(|stamped| stamped.value.version)
}

/// Whether a node has an older CIB than the one that is shown, in whole or in part. Another DC or membership has other versions.
fn is_behind(view: &View, shown: &View) -> bool {
    fn line_of(view: &View) -> (Option<&NodeName>, Option<&RingId>) {
        let ring = view.quorum.as_ref().and_then(|stamped| stamped.value.ring.as_ref());
        (view.status().and_then(|status| status.dc.name()), ring)
    }
    let has_older_status =
        cib_of(view) < cib_of(shown) && view.looked <= shown.looked && view.status() != shown.status();
    line_of(view) == line_of(shown) && (view.answers.sections < shown.answers.sections || has_older_status)
}

/// The source of the cluster status, by [`SourceRank`].
///
/// A newer status from another node avoids waiting for a slow or dead DC. It counts until the DC has answered a later query: in a
/// lasting difference the DC is right. The order of two statuses is the order in which their queries began, not in which they arrived.
fn source(views: &BTreeMap<NodeKey, View>, shown: Option<&NodeKey>, now: Stamp) -> Option<NodeKey> {
    let is_dc = |view: &View| {
        let dc = view.status().and_then(|status| status.dc.name());
        dc.is_some() && dc == view.name()
    };
    let has_quorum = |view: &View| match view.status().map(|status| &status.dc) {
        Some(Dc::Node { with_quorum, .. }) => *with_quorum == Some(true),
        // During an election only Corosync reports the quorum.
        Some(Dc::None) => view.quorum.as_ref().is_some_and(|stamped| stamped.value.quorate == Some(true)),
        Some(Dc::Unknown) | None => false,
    };
    let current = || views.values().filter(|view| view.is_fresh(Feed::Pacemaker, now));
    let dc = current().filter(|view| is_dc(view)).max_by_key(|view| cib_of(view));
    let newer_than_dc = |key: &NodeKey, view: &View| {
        let dc = dc.filter(|dc| !is_dc(view) && dc.status() != view.status())?;
        let (began, dc_began) = (view.looked?, dc.status_confirmed_at()?);
        // The CIB header of the status that is shown may still be in transit.
        let is_later = if shown == Some(key) {
            began >= dc_began
        } else {
            began >= dc_began + NEWER_MARGIN && cib_of(view) >= cib_of(dc)
        };
        is_later.then_some(began)
    };
    let shown_view = shown.and_then(|key| views.get(key)).filter(|view| view.is_fresh(Feed::Pacemaker, now));
    let candidates =
        views.iter().filter(|(_, view)| view.status().is_some() && !is_superseded(view, Feed::Pacemaker, views, now));
    let ranks = candidates.map(|(key, view)| {
        let is_fresh = view.is_fresh(Feed::Pacemaker, now);
        SourceRank {
            is_newest: view.answers.overtaken.is_none(),
            is_fresh,
            has_quorum: has_quorum(view),
            last_answer: view.last_answer(Feed::Pacemaker).filter(|_| !is_fresh),
            keeps_up: !shown_view.is_some_and(|shown| is_behind(view, shown)),
            newer_than_dc: newer_than_dc(key, view).filter(|_| is_fresh),
            is_dc: is_dc(view),
            cib: cib_of(view),
            key: Reverse(key),
        }
    });
    ranks.max().map(|rank| rank.key.0.clone())
}

/// A node that only listens sends the sections of the CIB late. Those of a lost DC stay in force until it has caught up.
fn with_newer_sections<'a>(source: &View, views: &'a BTreeMap<NodeKey, View>, now: Stamp) -> Option<&'a NodeKey> {
    let dc = source.status()?.dc.name();
    let is_same_line = |view: &View| {
        // The other side of a split can reach the same epoch with other changes.
        let is_known = cib_of(source).map(CibVersion::epochs) >= view.answers.sections;
        (dc.is_some() && view.status().is_some_and(|status| status.dc.name() == dc))
            || (is_known && view.is_past(Feed::Corosync))
    };
    let newer = views.iter().filter(|(_, view)| {
        view.answers.sections > source.answers.sections
            && view.feed_freshness(Feed::Pacemaker, now) <= Freshness::Late
            && is_same_line(view)
    });
    newer.max_by_key(|(_, view)| view.answers.sections).map(|(key, _)| key)
}

/// Whether a node is silent, and another one has reported a later state. That holds also after the other has stopped its daemons.
fn is_superseded(view: &View, feed: Feed, views: &BTreeMap<NodeKey, View>, now: Stamp) -> bool {
    !view.is_fresh(feed, now)
        && views.values().any(|other| other.last_state_at.get(&feed).copied() > view.last_answer(feed))
}

fn quorum(views: &BTreeMap<NodeKey, View>, partition: Option<&Partition>, now: Stamp) -> Option<QuorumStatus> {
    let reporter = partition.and_then(|partition| partition.sources.first());
    let newest = || {
        let stale =
            views.values().filter(|view| view.quorum.is_some() && !is_superseded(view, Feed::Corosync, views, now));
        stale.max_by_key(|view| (view.is_fresh(Feed::Corosync, now), view.last_answer(Feed::Corosync)))
    };
    let view = reporter.and_then(|key| views.get(key)).or_else(newest)?;
    view.quorum.as_ref().map(|stamped| stamped.value.clone())
}

fn node_connection(view: &View, now: Stamp) -> NodeConnection {
    let last_update = view.last_update();
    match &view.contact.value {
        Contact::NotMonitored => NodeConnection::NotMonitored,
        Contact::Refused(error) => NodeConnection::Refused(error.clone()),
        Contact::Lost { trouble: error, retry_at } => {
            NodeConnection::Lost { trouble: error.clone(), last_update, retry_at: *retry_at }
        }
        Contact::Connecting | Contact::Connected => match last_update {
            Some(last_update) => NodeConnection::Connected(view.freshness(now), last_update),
            None => NodeConnection::Connecting(view.contact.since),
        },
    }
}

fn nodes(
    views: &BTreeMap<NodeKey, View>,
    status: Option<&PacemakerStatus>,
    partitions: &[Partition],
    now: Stamp,
) -> Vec<NodeRow> {
    let named: BTreeMap<&NodeName, &NodeKey> =
        views.iter().filter_map(|(key, view)| Some((view.name()?, key))).collect();
    let dc = status.and_then(|status| status.dc.name());
    let row = |name: &NodeName, key: Option<&NodeKey>, member: Option<&Member>| {
        let view = key.and_then(|key| views.get(key));
        let has_feeds = member.is_none_or(Member::is_cluster_node);
        let unmonitored = if has_feeds { NodeConnection::NotMonitored } else { NodeConnection::ModelOnly };
        let by_itself = || view?.quorum.as_ref()?.value.local;
        NodeRow {
            name: name.clone(),
            key: key.cloned(),
            id: member.map_or_else(by_itself, |member| member.id),
            state: member.map_or(NodeState::Unknown, Member::state),
            is_dc: member.is_some() && dc == Some(name),
            running: member.and_then(|member| member.resources_running),
            member: member.cloned(),
            sight: view.map_or(unmonitored, |view| node_connection(view, now)),
            partition: key.and_then(|key| partitions.iter().position(|partition| partition.sources.contains(key))),
        }
    };
    let members = status.map_or_default(|status| status.members.as_slice());
    // Until a node reports its name, its address is compared with the names in the cluster, and with Corosync's node list.
    let by_host = |name: &NodeName| {
        let is_denied_there =
            |view: &View| view.unread_cause().is_some() && view.name().is_none() && view.host() == Some(name);
        views.iter().find(|(key, view)| key.as_str() == name.as_str() || is_denied_there(view)).map(|(key, _)| key)
    };
    let by_node_list = |id: NodeId| {
        let has_id = |key: &NodeKey| {
            let address = key.as_str().rsplit('@').next().unwrap_or_default();
            views.values().any(|view| view.node_list.as_ref().is_some_and(|list| list.value.get(address) == Some(&id)))
        };
        views.iter().find(|(key, view)| view.name().is_none() && has_id(key)).map(|(key, _)| key)
    };
    let key = |member: &Member| {
        named.get(&member.name).copied().or_else(|| by_host(&member.name)).or_else(|| by_node_list(member.id?))
    };
    let mut rows: Vec<NodeRow> = members.iter().map(|member| row(&member.name, key(member), Some(member))).collect();
    for (key, view) in views {
        if !rows.iter().any(|row| row.key.as_ref() == Some(key)) {
            rows.push(row(view.name().unwrap_or(&NodeName::new(key.as_str())), Some(key), None));
        }
    }
    rows.sort_by(|a, b| a.name.cmp(&b.name));
    rows
}

fn links(views: &BTreeMap<NodeKey, View>, now: Stamp) -> Vec<LinkRow> {
    let mut rows: BTreeMap<(u32, NodeName, NodeName), LinkRow> = BTreeMap::new();
    for view in views.values().filter(|view| view.is_fresh(Feed::Corosync, now)) {
        let (Some(me), Some(links)) = (view.name(), &view.links) else { continue };
        for link in &links.value {
            for (id, state) in &link.peers {
                // A node that has just booted has no names for the others yet.
                let named = |view| known_name(view, *id);
                let Some(peer) = named(view).or_else(|| views.values().find_map(named)) else { continue };
                let first = *me < peer;
                let (a, b) = if first { (me.clone(), peer) } else { (peer, me.clone()) };
                let row = rows.entry((link.number, a.clone(), b.clone())).or_insert_with(|| LinkRow {
                    number: link.number,
                    a,
                    b,
                    a_report: None,
                    b_report: None,
                    latency: None,
                    trail: Vec::new(),
                    trail_times: Vec::new(),
                    addresses: (None, None),
                });
                let (report, address) = if first {
                    (&mut row.a_report, &mut row.addresses.0)
                } else {
                    (&mut row.b_report, &mut row.addresses.1)
                };
                *report = Some(state.clone());
                address.clone_from(&link.address);
                let measured = view.latency.as_ref().and_then(|stamped| stamped.value.get(&(*id, link.number)));
                if row.latency.is_none_or(|latency| latency.average_us.is_none())
                    && let Some(measured) = measured
                {
                    row.latency = Some(*measured);
                    row.trail = view.latency_trail.get(&(*id, link.number)).cloned().unwrap_or_default();
                    row.trail_times.clone_from(&view.latency_times);
                }
            }
        }
    }
    rows.into_values().collect()
}
