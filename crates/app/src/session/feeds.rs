//! Data from the nodes: bytes → observations → the cluster. Also decides which nodes are monitored, and how much each sends.

use std::collections::{BTreeMap, BTreeSet};

use super::context::SessionContext;
use super::effect::Effect;
use crate::model::reports::observation::{Observation, Observed};
use crate::model::{
    ConnectionError, ConnectionErrorKind, Contact, Feed, Freshness, Item, PacemakerStatus, Text, View, WatchCondition,
    cluster_mismatch,
};
use crate::observe::{Decoded, FeedDecoder, RawOutput};
use crate::wire::{Exit, NodeKey, Stamp};

/// From this many resource instances on, one node per partition sends documents and the others send headers.
const LARGE_CLUSTER: usize = 100;

impl SessionContext {
    pub(super) fn is_large_cluster(&self) -> bool {
        let resources = self.cluster.state().status.iter().flat_map(|status| &status.resources);
        resources.flat_map(Item::primitives).count() >= LARGE_CLUSTER
    }
}

/// Whether a Remote node must run Pacemaker's tools: no member has a status, or the cluster knows it by another name than its host's.
fn must_answer(remote: &View, context: &SessionContext) -> bool {
    let members = || context.cluster.views().values().filter(|view| !view.is_remote);
    if members().any(|view| view.status().is_some() && view.is_fresh(Feed::Pacemaker, context.now)) {
        let has_told_name = remote.identity.as_ref().is_some_and(|identity| identity.name.is_some());
        let is_listed = |status: &PacemakerStatus| status.members.iter().any(|own| Some(&own.name) == remote.name());
        return !has_told_name && context.cluster.state().status.as_deref().is_some_and(|status| !is_listed(status));
    }
    let mut silent = members().filter(|view| view.pacemaker.is_none());
    let may_answer = silent.any(|view| matches!(view.contact.value, Contact::Connecting | Contact::Connected));
    !may_answer || context.now.since(remote.contact.since) >= Freshness::LATE
}

/// The feeds of all nodes.
#[derive(Debug, Default)]
pub(crate) struct Feeds {
    decoders: BTreeMap<(NodeKey, Feed), FeedDecoder>,
    /// The last output of each tool, by node and tool.
    pub(crate) raw: BTreeMap<(NodeKey, &'static str), RawOutput>,
    /// The nodes that send headers only (`true`) or documents.
    headers_only: BTreeMap<NodeKey, bool>,
    /// The last report for which each feed was woken.
    woken_for: BTreeMap<(NodeKey, Feed), Stamp>,
    /// The nodes in the order given by the user: the first one selects the cluster.
    pub(super) named: Vec<NodeKey>,
    /// Nodes of other clusters: their data is ignored.
    pub(crate) dismissed: BTreeSet<NodeKey>,
    /// Whether the cluster state has to be rebuilt.
    pub(crate) stale: bool,
}

impl Feeds {
    /// The feeds of these nodes, in the order given by the user.
    pub(super) fn new(nodes: &[NodeKey]) -> Self {
        Self { named: nodes.to_vec(), ..Self::default() }
    }

    /// Handles a tick of the clock.
    pub(crate) fn tick(&mut self, context: &mut SessionContext) {
        let keys: Vec<NodeKey> = context.cluster.views().keys().cloned().collect();
        for key in keys {
            self.dismiss_foreign_nodes(&key, context);
        }
        self.stale = true;
    }

    /// Handles an observation of a node.
    pub(crate) fn observe(&mut self, node: NodeKey, observed: Observed, context: &mut SessionContext) {
        context.cluster.observe(&Observation { node, at: context.now, seen: observed });
        self.stale = true;
    }

    /// Handles the start of a feed; its frames carry this nonce.
    pub(crate) fn start(&mut self, node: NodeKey, feed: Feed, nonce: &str, context: &mut SessionContext) {
        let Some(decoder) = FeedDecoder::new(node.clone(), feed, nonce) else { return };
        if feed == Feed::Pacemaker {
            // A new feed always begins with documents.
            self.headers_only.remove(&node);
            context.cluster.observe_condition(WatchCondition::HeadersOnly(node.clone(), false));
        }
        self.decoders.insert((node, feed), decoder);
    }

    /// Handles output of a feed.
    pub(crate) fn bytes(&mut self, feed: &(NodeKey, Feed), bytes: &[u8], context: &mut SessionContext) {
        let mut decoded = Vec::new();
        if let Some(decoder) = self.decoders.get_mut(feed) {
            decoder.decode(bytes, context.now, |item| decoded.push(item));
        }
        self.apply(decoded, context);
    }

    /// Handles the end of a feed.
    pub(crate) fn end(&mut self, node: NodeKey, feed: Feed, exit: &Exit, context: &mut SessionContext) {
        let mut decoded = Vec::new();
        if let Some(mut decoder) = self.decoders.remove(&(node.clone(), feed)) {
            decoder.end(context.now, |item| decoded.push(item));
        }
        self.apply(decoded, context);
        self.observe(node, Observed::Ended(feed, Text::from(exit.to_string())), context);
    }

    fn apply(&mut self, decoded: Vec<Decoded>, context: &mut SessionContext) {
        for item in decoded {
            match item {
                Decoded::Observed(observation) => {
                    // Each node sends measurements all the time. The next tick shows those of all nodes at once.
                    let view = context.cluster.views().get(&observation.node);
                    self.stale = self.stale || !view.is_some_and(|view| view.is_only_measurement(&observation.seen));
                    context.cluster.observe(&observation);
                    if observation.seen == Observed::Remote {
                        // Its watcher has changed its pace by itself.
                        self.headers_only.remove(&observation.node);
                    }
                    if let Observed::Pacemaker(_) | Observed::Options(_) | Observed::Quorum(_) = observation.seen {
                        self.dismiss_foreign_nodes(&observation.node, context);
                        if self.dismissed.contains(&observation.node) {
                            return;
                        }
                    }
                }
                Decoded::Raw(raw) => {
                    self.raw.insert((raw.node.clone(), raw.tool), raw);
                }
            }
        }
    }

    /// Dismisses nodes of other clusters: of two nodes that do not belong together, the one named first stays.
    fn dismiss_foreign_nodes(&mut self, node: &NodeKey, context: &mut SessionContext) {
        let rank = |key: &NodeKey| self.named.iter().position(|named| named == key).unwrap_or(usize::MAX);
        let is_monitored = |(key, _): &(&NodeKey, &View)| !self.dismissed.contains(*key);
        let views = context.cluster.views();
        let Some(own) = views.get_key_value(node).filter(is_monitored) else { return };
        let mut foreign = Vec::new();
        for other in views.iter().filter(is_monitored).filter(|(key, _)| *key != node) {
            let first = (rank(other.0), other.0) < (rank(node), node);
            let ((first, before), (later_key, after)) = if first { (other, own) } else { (own, other) };
            if let (Some(why), Some(name)) = (cluster_mismatch(after, before, context.now), before.name()) {
                foreign.push((rank(first), later_key.clone(), why, name.clone()));
            }
        }
        // Each node can be dismissed only once.
        foreign.sort_by_key(|(rank, ..)| *rank);
        for (_, key, cause, kept_node) in foreign {
            if self.dismissed.contains(node) || !self.dismissed.insert(key.clone()) {
                break;
            }
            let error = ConnectionError {
                kind: ConnectionErrorKind::OtherCluster,
                cause,
                hint: Text::new("name the nodes of one cluster only, or define each cluster in clusters.toml"),
                obstacle: None,
            };
            context.cluster.observe_condition(WatchCondition::Dismissed(
                key.clone(),
                Contact::Refused(error),
                context.now,
            ));
            self.decoders.retain(|(owner, _), _| *owner != key);
            self.raw.retain(|(owner, _), _| *owner != key);
            self.stale = true;
            context.effects.push(Effect::Dismiss(key, kept_node));
        }
    }

    /// Wakes a feed once for each report that contradicts it.
    pub(super) fn wake_contradicted(&mut self, context: &mut SessionContext) {
        for found in context.cluster.contradictions(context.now) {
            if self.woken_for.insert((found.node.clone(), found.feed), found.since) != Some(found.since) {
                context.effects.push(Effect::Wake { node: found.node, feed: found.feed });
            }
        }
    }

    /// In a large cluster, one node per partition sends documents, the others send headers. Without any status, all send
    /// documents. A Remote node sends nothing, unless only it can answer.
    pub(super) fn throttle(&mut self, context: &mut SessionContext) {
        let state = context.cluster.state();
        let large = context.is_large_cluster();
        let views = context.cluster.views();
        if !large && self.headers_only.values().all(|headers| !headers) && !views.values().any(|view| view.is_remote) {
            return;
        }
        let has_status = |key: &&NodeKey| {
            context.cluster.views().get(*key).is_some_and(|view| {
                view.status().is_some() && view.feed_freshness(Feed::Pacemaker, context.now) <= Freshness::Late
            })
        };
        let mut wanted: BTreeMap<NodeKey, bool> = BTreeMap::new();
        for partition in &state.partitions {
            let mut candidates = partition.sources.iter().filter(has_status).peekable();
            let first = candidates.peek().copied();
            // The current sender stays, so that the role does not switch between nodes.
            let sender = candidates.find(|key| self.headers_only.get(*key) == Some(&false)).or(first);
            for key in &partition.sources {
                wanted.insert(key.clone(), large && sender.is_some_and(|sender| sender != key));
            }
        }
        let remotes = views.iter().filter(|(_, view)| view.is_remote);
        wanted.extend(remotes.map(|(key, view)| (key.clone(), !must_answer(view, context))));
        for (node, headers_only) in wanted {
            if self.headers_only.insert(node.clone(), headers_only) != Some(headers_only) {
                context.cluster.observe_condition(WatchCondition::HeadersOnly(node.clone(), headers_only));
                self.stale = true;
                context.effects.push(Effect::Pace { node, headers_only });
            }
        }
    }
}
