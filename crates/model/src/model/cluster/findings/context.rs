//! The data that the rules check, and the queries that several rules share.

use core::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use super::finding::{Finding, FindingKey};
use super::topic::Topic;
use crate::model::cluster::reducer::Cluster;
use crate::model::cluster::resource_index::ResourceIndex;
use crate::model::reports::connection::{Feed, Freshness};
use crate::model::reports::view::View;
use crate::model::state::{ClusterState, NodeConnection, NodeRow};
use crate::model::tools::corosync::LinkState;
use crate::model::tools::pacemaker::member::{Member, NodeKind, NodeState};
use crate::model::tools::pacemaker::options::option_in;
use crate::model::tools::pacemaker::resource::Primitive;
use crate::model::tools::pacemaker::status::{ClusterOptions, Failure, PacemakerStatus};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::{NodeKey, Stamp};

pub(super) use crate::model::values::units::{count, format_seconds as span, list, size};

/// The data that the rules check.
pub(in crate::model) struct RuleContext<'a> {
    /// The data of each node.
    pub(in crate::model) cluster: &'a Cluster,
    /// The combined cluster state.
    pub(in crate::model) state: &'a ClusterState,
    /// The moment of the check.
    pub(in crate::model) now: Stamp,
    primitives: Vec<&'a Primitive>,
    /// All instances of each resource, without fence devices.
    pub(super) instances: BTreeMap<&'a ResourceId, Vec<&'a Primitive>>,
    pub(super) fence_devices: Vec<&'a Primitive>,
    /// The failures by resource. That of an instance is also under the id without its number.
    failures_by_id: BTreeMap<&'a str, Vec<&'a Failure>>,
    /// The findings of the previous refresh.
    shown: BTreeSet<&'a FindingKey>,
    /// A sound cluster never needs it.
    index: OnceCell<ResourceIndex<'a>>,
}

impl<'a> RuleContext<'a> {
    pub(super) fn new(cluster: &'a Cluster, now: Stamp) -> Self {
        let state = cluster.state();
        let primitives: Vec<&Primitive> = state.status.iter().flat_map(|status| status.primitives()).collect();
        let mut instances: BTreeMap<&ResourceId, Vec<&Primitive>> = BTreeMap::new();
        let mut fence_devices: Vec<&Primitive> = Vec::new();
        for primitive in &primitives {
            if primitive.is_fence_device() {
                fence_devices.push(primitive);
            } else {
                instances.entry(&primitive.id).or_default().push(primitive);
            }
        }
        let shown = cluster.findings().iter().map(|known| &known.key).collect();
        let mut context = Self {
            cluster,
            state,
            now,
            primitives,
            instances,
            fence_devices,
            failures_by_id: BTreeMap::new(),
            shown,
            index: OnceCell::new(),
        };
        for failure in context.failures() {
            let id = &failure.resource;
            context.failures_by_id.entry(id.as_str()).or_default().push(failure);
            if id.without_instance() != id.as_str() {
                context.failures_by_id.entry(id.without_instance()).or_default().push(failure);
            }
        }
        context
    }

    pub(super) fn index(&self) -> &ResourceIndex<'a> {
        self.index.get_or_init(|| ResourceIndex::of(self.cluster))
    }

    /// The failures of a resource, or of its instances.
    pub(super) fn failures_of(&self, id: &ResourceId) -> &[&'a Failure] {
        self.failures_by_id.get(id.as_str()).map_or(&[], Vec::as_slice)
    }

    /// The Pacemaker status that is shown; it may be old.
    pub(super) fn status(&self) -> Option<&'a PacemakerStatus> {
        self.state.status.as_deref()
    }

    /// The cluster options in the status.
    pub(super) fn status_options(&self) -> Option<&'a ClusterOptions> {
        self.status().map(|status| &status.options)
    }

    /// It is on unless the status says otherwise.
    pub(super) fn fencing_is_enabled(&self) -> bool {
        self.status_options().and_then(|options| options.fencing_enabled) != Some(false)
    }

    /// The source of the status: the node whose status is shown.
    pub(super) fn source(&self) -> Option<(&'a NodeKey, &'a View)> {
        let (key, _) = self.state.source.as_ref()?;
        Some((key, self.cluster.views().get(key)?))
    }

    /// Whether the status is current.
    pub(super) fn status_is_fresh(&self) -> bool {
        self.state.has_fresh_status()
    }

    /// The nodes with current data of a feed.
    pub(super) fn fresh(&self, feed: Feed) -> impl Iterator<Item = (&'a NodeKey, &'a View)> {
        let now = self.now;
        self.cluster.views().iter().filter(move |(_, view)| view.is_fresh(feed, now))
    }

    /// The name of a node in texts: its cluster node name, else the address that the user gave.
    pub(super) fn name_of<'k>(&self, key: &'k NodeKey) -> &'k str
    where
        'a: 'k,
    {
        self.row(key).map_or(key.as_str(), |row| row.name.as_str())
    }

    /// The seconds that a finding must last: `seconds`, but 0 if it was there at the first status, which may be the only
    /// one.
    pub(super) fn delay(&self, finding: &Finding, seconds: u64) -> u64 {
        let first = self.cluster.first_status() == Some(self.now);
        if first || self.shown.contains(&finding.key) { 0 } else { seconds }
    }

    /// The state of a node in the status.
    pub(super) fn node_state(&self, name: &NodeName) -> NodeState {
        self.state.node(name).map_or(NodeState::Unknown, |row| row.state)
    }

    /// Whether a node is offline, UNCLEAN or unreachable: then missing data is no finding of its own.
    pub(super) fn is_gone(&self, name: &NodeName) -> bool {
        (self.status_is_fresh() && self.node_state(name).is_gone())
            || self.is_unreachable(name)
            || self.cluster.is_fenced_unrecorded(name, self.now)
    }

    /// Whether the node with the address `key` is offline, UNCLEAN or unreachable.
    pub(super) fn key_is_gone(&self, key: &NodeKey) -> bool {
        self.row(key).is_some_and(|row| self.is_gone(&row.name))
    }

    /// Whether a node is down or cut off, but not yet offline or UNCLEAN in the status: hatui has no data from it, and
    /// all its links are down on the other nodes.
    pub(super) fn is_unreachable(&self, name: &NodeName) -> bool {
        let is_present = |row: &&NodeRow| row.member.is_some() && !row.state.is_gone();
        let Some(row) = self.state.node(name).filter(is_present) else { return false };
        let mut links = self.links_to(name).peekable();
        if links.peek().is_none() || links.any(|(.., state)| *state == LinkState::Connected) {
            return false;
        }
        if self.cluster.is_unanswered(name, Feed::Corosync) {
            return true;
        }

        // A node that is only cut off from the others answers.
        let is_live = matches!(row.sight, NodeConnection::Connected(Freshness::Live, _));
        let is_peer = |view: &&View| self.links_to(name).any(|(peer, ..)| view.name() == Some(peer));
        let mut peers = self.cluster.views().values().filter(is_peer);
        // A node that has just started has not tried its links yet.
        !is_live && peers.any(|peer| !peer.is_starting() && !has_joined_since_links(name, peer))
    }

    /// The links to a node as the other nodes report them: reporting node, number, state.
    pub(super) fn links_to(&self, name: &NodeName) -> impl Iterator<Item = (&'a NodeName, u32, &'a LinkState)> {
        self.state.links.iter().filter_map(move |link| {
            let (peer, report) = if link.a == *name { (&link.b, &link.b_report) } else { (&link.a, &link.a_report) };
            let involves_node = link.a == *name || link.b == *name;
            Some((peer, link.number, report.as_ref().filter(|_| involves_node)?))
        })
    }

    /// The row of the node with the address `key`.
    pub(super) fn row(&self, key: &NodeKey) -> Option<&'a NodeRow> {
        self.state.nodes.iter().find(|row| row.key.as_ref() == Some(key))
    }

    /// Whether corosync.conf or the authkey differs between the nodes.
    pub(super) fn has_other_corosync_files(&self) -> bool {
        self.cluster
            .readiness()
            .inspection
            .problems
            .iter()
            .any(|problem| problem.rule == super::Rule::CorosyncConfDiffers)
    }

    /// Whether any node must be fenced.
    pub(super) fn any_unclean(&self) -> bool {
        self.state.nodes.iter().any(|row| row.state.is_unclean())
    }

    /// The value of a cluster option in the CIB.
    pub(super) fn option(&self, name: &str) -> Option<&'a Text> {
        option_in(self.options()?.1, name)
    }

    /// The cluster options in the CIB, with their source.
    pub(super) fn options(&self) -> Option<(&'a NodeKey, &'a [(Text, Text)])> {
        self.configured(|view| Some(view.options.as_ref()?.value.as_slice()))
    }

    /// A part of the configuration: from the source of the status, else from any node with current data.
    pub(super) fn configured<T>(&self, select: impl Fn(&'a View) -> Option<T>) -> Option<(&'a NodeKey, T)> {
        let from_view = |(key, view): (&'a NodeKey, &'a View)| Some((key, select(view)?));
        self.cluster
            .configuration_source()
            .and_then(from_view)
            .or_else(|| self.fresh(Feed::Pacemaker).find_map(from_view))
    }

    pub(super) fn has_quorum(&self) -> Option<bool> {
        self.cluster.has_quorum(self.now)
    }

    /// The nodes of the cluster.
    pub(super) fn members(&self) -> &'a [Member] {
        self.status().map_or_default(|status| status.members.as_slice())
    }

    /// The nodes that run Corosync.
    pub(super) fn full_members(&self) -> impl Iterator<Item = &'a Member> {
        self.members().iter().filter(|member| !matches!(member.kind, NodeKind::Remote | NodeKind::Guest(_)))
    }

    /// Every primitive; for a clone one for each instance.
    pub(super) fn primitives(&self) -> impl Iterator<Item = &'a Primitive> {
        self.primitives.iter().copied()
    }

    /// The failed operations that were not cleaned up.
    pub(super) fn failures(&self) -> &'a [Failure] {
        self.status().map_or_default(|status| status.failures.as_slice())
    }

    /// Whether Pacemaker manages DRBD.
    pub(super) fn manages_drbd(&self) -> bool {
        self.primitives().any(Primitive::is_drbd)
    }

    /// Whether any DRBD resource is known.
    pub(super) fn has_drbd(&self) -> bool {
        !self.state.replicas.is_empty()
    }

    /// Adds facts from a feed, each with the node that reports it.
    pub(super) fn with_evidence<'n>(
        &self,
        feed: Feed,
        mut finding: Finding,
        reports: impl IntoIterator<Item = (&'n NodeName, String)>,
    ) -> Finding {
        for (name, text) in reports {
            let Some((key, view)) = self.fresh(feed).find(|(_, view)| view.name() == Some(name)) else { continue };
            let since = match feed {
                Feed::Pacemaker => view.pacemaker.as_ref().map(|reports| reports.since),
                Feed::Corosync => view.links.as_ref().map(|reports| reports.since),
                Feed::Drbd => view.drbd.as_ref().map(|reports| reports.since),
            };
            finding = finding.evidence(key, since.unwrap_or(self.now), text);
        }
        finding
    }

    /// Adds a fact from the Pacemaker status, with its subject: the source reports it about others too.
    pub(super) fn with_status_evidence(&self, finding: Finding, text: impl AsRef<str>) -> Finding {
        let Some((key, view)) = self.source() else { return finding };
        let at = view.pacemaker.as_ref().map_or(self.now, |stamped| stamped.since);
        let subject = finding.subject.to_string();
        let text = text.as_ref();
        if finding.subject == Topic::Cluster || text.contains(subject.as_str()) {
            finding.evidence(key, at, text)
        } else {
            finding.evidence(key, at, format!("{subject} {text}"))
        }
    }
}

/// ` on a and b`; empty without nodes.
pub(crate) fn on(nodes: &[impl AsRef<str>]) -> String {
    if nodes.is_empty() { String::new() } else { format!(" on {}", list(nodes)) }
}

/// Whether any of these nodes is in maintenance mode.
pub(super) fn in_maintenance(context: &RuleContext<'_>, on: &[NodeName]) -> bool {
    on.iter().any(|node| matches!(context.node_state(node), NodeState::Maintenance | NodeState::OfflineMaintenance))
}

/// Whether a peer has reported a ring with this node after its links, which are the past then.
fn has_joined_since_links(node: &NodeName, peer: &View) -> bool {
    let (Some(votes), Some(links)) = (&peer.quorum, &peer.links) else { return false };
    votes.since > links.since && votes.value.members.iter().any(|voter| voter.name == *node)
}
