//! The answer for a resource: its standing on each node, with the reasons.

use std::collections::BTreeSet;

use super::cause::{Cause, ChainLink, Reason};
use super::context::WhyContext;
use crate::model::{
    CibVersion, FailCount, Item, NodeName, PreviewOutput, Primitive, ResourceId, ResourceIndex, Role, Score, Text,
    TransitionGraph,
};
use crate::situation::Situation;

/// The answer for one resource.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WhyAnswer {
    pub resource: ResourceId,
    /// The UNCLEAN node that must be fenced before the resource recovers on another one; `None`: there is none.
    pub fencing: Option<NodeName>,
    /// The ends of the chains that keep it, its promotion or one of its replicas off all nodes.
    pub causes: Vec<ChainLink>,
    /// Each node, in the order of the status.
    pub nodes: Vec<NodeAnswer>,
    /// The version of the CIB for the scores; `None`: no scores.
    pub revision: Option<CibVersion>,
    /// Why there are no scores.
    pub missing: Option<Text>,
}

/// The answer for one node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeAnswer {
    pub node: NodeName,
    /// Whether the resource runs there, or could.
    pub standing: PlacementStatus,
    /// The primitive for score and reasons: of a group, the first member that is not placed there.
    pub about: ResourceId,
    /// The scheduler's score of the node for this primitive; `None`: unknown.
    pub score: Option<Score>,
    /// Why it is not placed there, most important first. Where it is placed: why it is blocked.
    pub reasons: Vec<Reason>,
    /// Why its instance there is not promoted. Empty: it is promoted, or has no such role.
    pub unpromoted: Vec<Reason>,
    /// What its planned start or promotion there waits for.
    pub waits: Vec<Reason>,
}

/// Whether a resource runs on a node, or could.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PlacementStatus {
    /// It runs there. If there are reasons, the cluster would stop or move it.
    Runs(Role),
    /// The cluster would start it there.
    Starts,
    /// It could run there, but another node is preferred.
    Could,
    /// It follows the promoted role of this resource, which could be promoted there.
    Follows(ResourceId),
    /// It cannot run there.
    Away,
    /// Unknown: no score, and no known reason.
    Unknown,
}

impl PlacementStatus {
    /// The value in JSON.
    pub fn word(&self) -> &'static str {
        match self {
            Self::Runs(_) => "runs",
            Self::Starts => "starts",
            Self::Could => "could",
            Self::Follows(_) => "follows",
            Self::Away => "away",
            Self::Unknown => "unknown",
        }
    }
}

/// What an answer can use besides the status and the simulation.
#[derive(Debug, Clone, Default)]
pub struct FurtherEvidence {
    pub graph: Option<TransitionGraph>,
    /// Those in the CIB, of which the status can lack some.
    pub fail_counts: Vec<FailCount>,
}

/// Whether there is an answer for an id. Unlike an action, a question can name all numbered instances of a clone at once.
pub fn can_explain(situation: Situation<'_>, id: &ResourceId) -> bool {
    situation.has_resource(id) || (!id.contains(':') && ResourceIndex::of(situation.cluster).get(id).is_some())
}

/// `None`: no such resource.
pub fn explain(
    situation: Situation<'_>,
    id: &ResourceId,
    previewed: &PreviewOutput,
    evidence: &FurtherEvidence,
) -> Option<WhyAnswer> {
    let mut context = WhyContext::new(situation, previewed, evidence.graph.as_ref());
    context.index.add_fail_counts(situation.cluster, &evidence.fail_counts);
    let root = context.index.root(id)?;
    let mut nodes: Vec<_> = situation.nodes().into_iter().filter_map(|node| context.node_answer(id, node)).collect();
    for place in &mut nodes {
        context.add_chains(place);
        context.add_attractions(root, place);
        place.waits = context.waits(root, place);
    }
    let missing = (!context.has_scores()).then(|| {
        let first_error = previewed.simulations.first().and_then(|simulation| simulation.troubles.first());
        previewed
            .failed
            .as_ref()
            .or(first_error)
            .cloned()
            .unwrap_or_else(|| Text::new("crm_simulate printed no scores"))
    });
    Some(WhyAnswer {
        resource: id.clone(),
        fencing: context.awaited_fencing(id, &nodes),
        causes: context.first_causes(id, &nodes),
        nodes,
        revision: previewed.revision.filter(|_| missing.is_none()),
        missing,
    })
}

impl WhyAnswer {
    /// Whether a reason, or the end of its chain, is no more than a guess.
    pub fn has_gaps(&self) -> bool {
        self.nodes.iter().flat_map(NodeAnswer::obstacles).any(|reason| {
            let end = reason.behind.last().map_or(reason, |link| &link.reason);
            matches!(end.cause, Cause::Unexplained(_) | Cause::Named { .. })
        })
    }
}

impl NodeAnswer {
    /// The reasons that do more than prefer another node.
    pub fn obstacles(&self) -> impl Iterator<Item = &Reason> {
        self.reasons.iter().chain(&self.unpromoted).filter(|reason| !reason.cause.is_preference())
    }

    /// Whether the node is of a kind that never runs the resource.
    pub fn is_foreign(&self) -> bool {
        self.reasons.iter().any(|reason| {
            matches!(reason.cause, Cause::BundleNode | Cause::InsideBundle(_) | Cause::NotOnRemote | Cause::NotOnGuest)
        })
    }
}

impl WhyContext<'_> {
    /// The answer for one node, without chains and waits; `None`: no such resource.
    pub(super) fn node_answer(&self, id: &ResourceId, node: &NodeName) -> Option<NodeAnswer> {
        let root = self.index.root(id)?;
        if let Some(part) = self.part_of_bundle(id, node) {
            return self.node_answer(part, node);
        }
        let order = self.in_order(root, id);
        let missing = self.first_missing(root, &order, node).filter(|_| !self.is_placed(id, node));
        let about = missing.or(order.last())?;
        let score = self.score(about, node);
        let reasons: Vec<Reason> = match missing {
            Some(missing) => self.reasons(root, missing, node),
            None => order.iter().flat_map(|id| self.settings(root, id)).filter(|one| one.cause.is_block()).collect(),
        };
        let standing = match role_on(self.index.parts(id), node) {
            Some(role) => PlacementStatus::Runs(role),
            None if missing.is_none() => PlacementStatus::Starts,
            None if reasons.iter().any(|reason| !reason.cause.is_preference()) => {
                self.followed(&reasons, node).map_or(PlacementStatus::Away, PlacementStatus::Follows)
            }
            None if score.is_some() => PlacementStatus::Could,
            None => PlacementStatus::Unknown,
        };
        let has_instance = self.is_promotable(root, about) && self.is_placed(about, node);
        let unpromoted = if has_instance { self.unpromoted(root, about, node) } else { Vec::new() };
        let place = NodeAnswer {
            node: node.clone(),
            standing,
            about: about.clone(),
            score,
            reasons,
            unpromoted,
            waits: Vec::new(),
        };
        Some(self.with_stranded(root, place))
    }

    /// The primitives to check in order: a member of a group depends on those before it.
    fn in_order(&self, root: &Item, id: &ResourceId) -> Vec<ResourceId> {
        let instance = match root {
            Item::Clone(set) => set.instances.first(),
            Item::Bundle(_) => None,
            Item::Primitive(_) | Item::Group(_) => Some(root),
        };
        let mut ids = Vec::new();
        if id.contains(':') {
            ids.extend(self.index.parts(id).iter().map(|part| part.id.clone()));
        } else {
            for member in instance.into_iter().flat_map(Item::primitives) {
                ids.push(ResourceId::new(member.id.without_instance()));
                if ids.last() == Some(id) {
                    break;
                }
            }
        }
        if ids.is_empty() { vec![id.clone()] } else { ids }
    }

    /// A member that is kept off all nodes decides, also if an earlier one only runs elsewhere.
    fn first_missing<'o>(&self, root: &Item, order: &'o [ResourceId], node: &NodeName) -> Option<&'o ResourceId> {
        let absent: Vec<_> = order.iter().filter(|id| !self.is_placed(id, node)).collect();
        let kept_down = absent.iter().find(|id| self.is_kept_down(root, id));
        kept_down.or_else(|| absent.iter().find(|id| self.is_nowhere(id))).or(absent.first()).copied()
    }
}

/// The role of a resource on a node; `None`: it does not run there completely.
fn role_on(parts: &[&Primitive], node: &NodeName) -> Option<Role> {
    let here: Vec<_> = parts.iter().filter(|part| part.on.contains(node)).collect();
    let running: BTreeSet<&str> = here.iter().map(|part| part.id.without_instance()).collect();
    let last = here.last().filter(|_| parts.iter().all(|part| running.contains(part.id.without_instance())))?;
    Some(if last.is_arriving() { Role::Migrating } else { last.role.clone() })
}
