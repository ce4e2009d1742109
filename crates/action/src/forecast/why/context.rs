//! The data in which the reasons are searched: the status, the configuration and the scheduler's result.

use core::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::answer::NodeAnswer;
use crate::model::cluster::drbd::stranded::StrandedVolume;
use crate::model::{
    Change, Item, Location, NodeName, NodeScore, Placement, PlacementRules, PreviewOutput, ResourceId, ResourceIndex,
    Role, Score, SimulatedStatus, Stamped, TransitionGraph, Utilization,
};
use crate::situation::Situation;

pub(super) struct WhyContext<'a> {
    pub(super) situation: Situation<'a>,
    pub(super) previewed: &'a PreviewOutput,
    pub(super) graph: Option<&'a TransitionGraph>,
    pub(super) index: ResourceIndex<'a>,
    pub(super) locations: Option<&'a Stamped<Vec<Location>>>,
    /// What the resources use on each node after the simulation.
    pub(super) used: OnceCell<BTreeMap<NodeName, Utilization>>,
    pub(super) stranded: Vec<StrandedVolume>,
    scores: Option<BTreeMap<&'a str, Vec<&'a NodeScore>>>,
    blocked: BTreeMap<&'a str, Vec<&'a Change>>,
    /// The placements of all resources after the simulation; if unknown, the current ones.
    after: Placement,
    /// Many chains pass through the same resource.
    answers: RefCell<BTreeMap<ResourceId, BTreeMap<NodeName, Rc<NodeAnswer>>>>,
}

impl<'a> WhyContext<'a> {
    pub(super) fn new(
        situation: Situation<'a>,
        previewed: &'a PreviewOutput,
        graph: Option<&'a TransitionGraph>,
    ) -> Self {
        let cluster = situation.cluster;
        let simulation = previewed.simulations.first();
        let after = simulation.and_then(|simulation| simulation.after.as_ref());
        let scores = simulation.and_then(|simulation| simulation.scores.as_ref());
        let changes = simulation.into_iter().flat_map(|simulation| simulation.changes.iter().flatten());
        let mut index = ResourceIndex::of(cluster);
        if let Some(counts) = previewed.revision.and_then(|version| cluster.fail_counts_at(version)) {
            index.add_fail_counts(cluster, counts);
        }
        Self {
            situation,
            previewed,
            graph,
            index,
            locations: cluster.locations(),
            stranded: cluster.stranded_volumes(situation.now),
            used: OnceCell::new(),
            scores: scores.map(|scores| by_resource(scores.iter(), |entry| &entry.resource)),
            blocked: by_resource(changes.filter(|change| change.blocked), |change| &change.resource),
            after: with_plain_ids(after.map_or_else(|| situation.placements(), SimulatedStatus::placements)),
            answers: RefCell::default(),
        }
    }

    pub(super) fn rules(&self) -> Option<&'a PlacementRules> {
        self.situation.cluster.readiness().rules()
    }

    /// The meta attribute that is in force for a resource. Without the whole configuration, only its own is known.
    pub(super) fn meta(&self, id: &ResourceId, name: &str) -> Option<&'a str> {
        match self.situation.cluster.configured_resource(id) {
            Some(resource) => resource.meta(name),
            None => Some(self.previewed.skeleton.own_meta(id, name)?.as_str()),
        }
    }

    pub(super) fn has_scores(&self) -> bool {
        self.scores.is_some()
    }

    pub(super) fn score(&self, id: &ResourceId, node: &NodeName) -> Option<Score> {
        self.scores_of(id).find(|entry| !entry.promotion && entry.node == *node).map(|entry| entry.score)
    }

    pub(super) fn promotion_score(&self, id: &ResourceId, node: &NodeName) -> Option<Score> {
        self.scores_of(id).find(|entry| entry.promotion && entry.node == *node).map(|entry| entry.score)
    }

    fn scores_of(&self, id: &ResourceId) -> impl Iterator<Item = &NodeScore> {
        self.scores.as_ref().and_then(|all| all.get(id.without_instance())).into_iter().flatten().copied()
    }

    /// The changes of a primitive that the scheduler wants, but cannot carry out.
    pub(super) fn blocked_changes(&self, id: &ResourceId) -> &[&'a Change] {
        self.blocked.get(id.without_instance()).map_or_default(Vec::as_slice)
    }

    /// The nodes and roles of a primitive after the simulation.
    pub(super) fn placements(&self, id: &ResourceId) -> impl Iterator<Item = &(NodeName, Role)> {
        self.after.get(id).into_iter().flatten()
    }

    /// Whether a primitive runs on a node after the simulation.
    pub(super) fn is_placed(&self, id: &ResourceId, node: &NodeName) -> bool {
        self.placements(id).any(|(on, _)| on == node)
    }

    pub(super) fn is_nowhere(&self, id: &ResourceId) -> bool {
        self.placements(id).next().is_none()
    }

    /// The nodes that have all parts of a resource after the simulation, in a role if one is given; `None`: no such resource.
    pub(super) fn nodes_of(&self, id: &ResourceId, role: Option<&Role>) -> Option<BTreeSet<NodeName>> {
        Some(self.nodes_of_parts(id, role)?.into_iter().reduce(|all, one| &all & &one).unwrap_or_default())
    }

    /// The nodes of each part. A bundle is one part, on the hosts of its containers.
    pub(super) fn nodes_of_parts(&self, id: &ResourceId, role: Option<&Role>) -> Option<Vec<BTreeSet<NodeName>>> {
        let found = self.index.get(id)?;
        if let Item::Bundle(bundle) = found.root
            && bundle.id == *id
        {
            let nodes = bundle.payloads().flat_map(|part| self.nodes_in_role(&part.id, role));
            return Some(vec![nodes.map(|node| self.host(&node).unwrap_or(node)).collect()]);
        }
        let ids: BTreeSet<&str> = found.parts.iter().map(|part| part.id.without_instance()).collect();
        Some(ids.into_iter().map(|id| self.nodes_in_role(&ResourceId::new(id), role)).collect())
    }

    fn nodes_in_role(&self, id: &ResourceId, role: Option<&Role>) -> BTreeSet<NodeName> {
        let all =
            self.placements(id).filter(|(_, actual)| role.is_none_or(|role| actual == role || *role == Role::Started));
        all.map(|(node, _)| node.clone()).collect()
    }

    pub(super) fn shared_answer(&self, id: &ResourceId, node: &NodeName) -> Option<Rc<NodeAnswer>> {
        if let Some(known) = self.answers.borrow().get(id).and_then(|by_node| by_node.get(node)) {
            return Some(Rc::clone(known));
        }
        let answer = Rc::new(self.node_answer(id, node)?);
        self.answers.borrow_mut().entry(id.clone()).or_default().insert(node.clone(), Rc::clone(&answer));
        Some(answer)
    }
}

fn by_resource<'a, T>(all: impl Iterator<Item = &'a T>, id: fn(&T) -> &ResourceId) -> BTreeMap<&'a str, Vec<&'a T>> {
    let mut sorted: BTreeMap<&str, Vec<&T>> = BTreeMap::new();
    for entry in all {
        sorted.entry(id(entry).as_str()).or_default().push(entry);
    }
    sorted
}

/// Lists the numbered instances of a clone also under the id of their primitive.
fn with_plain_ids(mut placements: Placement) -> Placement {
    let numbered = placements.iter().filter(|(id, _)| id.contains(':'));
    let plain: Vec<_> = numbered.map(|(id, on)| (ResourceId::new(id.without_instance()), on.clone())).collect();
    for (id, on) in plain {
        placements.entry(id).or_default().extend(on);
    }
    placements
}
