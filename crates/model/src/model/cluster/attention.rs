//! Which resources and nodes of a large cluster are shown first, while the others are folded.

use std::collections::BTreeMap;

use crate::model::cluster::findings::Severity;
use crate::model::cluster::reducer::Cluster;
use crate::model::state::NodeRow;
use crate::model::tools::pacemaker::member::{NodeKind, NodeState};
use crate::model::tools::pacemaker::resource::{Item, Primitive};
use crate::model::values::ids::ResourceId;

/// Above these numbers, the lists no longer fit on a screen.
const MANY_PRIMITIVES: usize = 30;
const MANY_NODES: usize = 8;

/// The resources that warnings and critical findings are about, with the rank of the first such finding.
pub struct Attention<'a>(BTreeMap<&'a ResourceId, usize>);

impl<'a> Attention<'a> {
    /// `None`: the cluster is small enough to be shown whole, in its own order.
    pub fn of(cluster: &'a Cluster) -> Option<Self> {
        cluster.state().status.as_ref()?.primitives().nth(MANY_PRIMITIVES)?;
        let groups = cluster.outline().groups.iter().filter(|group| group.severity > Severity::Info);
        let problems =
            groups.flat_map(super::findings::FindingGroup::positions).filter_map(|at| cluster.findings().get(at));
        let mut ranks = BTreeMap::new();
        for (rank, problem) in problems.filter(|problem| !problem.is_ignored).enumerate() {
            if let Some(id) = problem.subject.resource() {
                ranks.entry(id).or_insert(rank);
            }
        }
        let state = cluster.state();
        let lost: Vec<_> = state.nodes.iter().filter(|row| row.state.is_unclean()).map(|row| &row.name).collect();
        for part in state.status.as_ref()?.primitives() {
            if is_broken(part) || part.on.iter().any(|node| lost.contains(&node)) {
                ranks.entry(&part.id).or_insert(cluster.findings().len());
            }
        }
        Some(Self(ranks))
    }

    /// The place of a top-level resource among those that need attention; `None`: it needs none.
    pub fn rank(&self, item: &Item) -> Option<usize> {
        let ids = item.primitives().map(|part| &part.id).chain([item.id()]);
        ids.filter_map(|id| self.0.get(id).copied()).min()
    }

    /// Whether its parts tell more than its summary: one has failed, or a group has stopped halfway.
    pub fn shows_parts(&self, item: &Item) -> bool {
        let is_halfway = matches!(item, Item::Group(_))
            && item.primitives().any(|part| part.on.is_empty())
            && item.primitives().any(|part| !part.on.is_empty());
        item.primitives().any(is_broken) || (is_halfway && self.rank(item).is_some())
    }
}

fn is_broken(part: &Primitive) -> bool {
    part.has_failed() || part.blocked == Some(true)
}

impl Cluster {
    pub fn has_many_nodes(&self) -> bool {
        self.state().nodes.len() > MANY_NODES
    }

    /// The nodes in their own order. Of many, those that are not online come first, and guest nodes last.
    pub fn nodes_by_attention(&self) -> Vec<&NodeRow> {
        let mut rows: Vec<&NodeRow> = self.state().nodes.iter().collect();
        if self.has_many_nodes() {
            rows.sort_by_cached_key(|row| {
                let is_guest = row.member.as_ref().is_some_and(|member| matches!(member.kind, NodeKind::Guest(_)));
                (!row.state.is_unclean(), row.state == NodeState::Online, is_guest)
            });
        }
        rows
    }
}
