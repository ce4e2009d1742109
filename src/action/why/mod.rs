//! Why a resource runs on its node, and why not on the others.
//!
//! The scores of the scheduler decide. The configuration and the status explain them. A reason that contradicts a score is
//! dropped, and a score without a known reason is shown as unexplained.

mod cause;
mod exclusion;
mod fix;
mod promotion;
mod reasons;
mod requirements;
mod settings;
mod text;

use std::collections::BTreeSet;

pub use cause::{Cause, Reason};
pub(super) use exclusion::Exclusions;
use reasons::WhyContext;

use super::preview::PreviewStep;
use super::situation::{FoundResource, Situation};
use crate::model::{CibVersion, Item, NodeName, PreviewOutput, Primitive, ResourceId, Role, Score, Text};

pub use crate::compat::action_why::*;

/// The answer for one resource.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WhyAnswer {
    /// The resource.
    pub resource: ResourceId,
    /// The UNCLEAN node that must be fenced before the resource recovers on another one; `None`: there is none.
    pub fencing: Option<NodeName>,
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
    /// The node.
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

/// The input for the preview program: the scores, and the next changes of the cluster.
pub fn question() -> Vec<String> {
    PreviewStep::Plan(vec!["--show-scores".to_owned()]).args()
}

/// The answer from the output of the preview program to [`question`]; `None`: no such resource.
pub fn explain(situation: Situation<'_>, id: &ResourceId, previewed: &PreviewOutput) -> Option<WhyAnswer> {
    let found = situation.find(id)?;
    let context = WhyContext::new(situation, previewed);
    let order = in_order(&found);
    let nodes = situation.nodes().into_iter().filter_map(|node| node_answer(&context, &found, &order, node)).collect();
    let missing = if context.has_scores() {
        None
    } else {
        let first_error = previewed.simulations.first().and_then(|simulation| simulation.troubles.first());
        let why = previewed.failed.as_ref().or(first_error).cloned();
        Some(why.unwrap_or_else(|| Text::new("crm_simulate printed no scores")))
    };
    let revision = previewed.revision.filter(|_| missing.is_none());
    Some(WhyAnswer { resource: id.clone(), fencing: awaited_fencing(situation, &found), nodes, revision, missing })
}

/// The UNCLEAN node from which the resource recovers only after fencing.
fn awaited_fencing(situation: Situation<'_>, found: &FoundResource<'_>) -> Option<NodeName> {
    let fencing_enabled = situation.status().is_some_and(|status| status.options.fencing_enabled != Some(false));
    let is_device = found.parts().iter().all(|part| part.is_fence_device());
    if !fencing_enabled || is_device || found.is_plain_clone() {
        return None;
    }
    let on = found.serves_on();
    // Every start waits for every fencing.
    let would_start = on.is_empty() && !found.root.is_disabled() && !found.enabled_parts().is_empty();
    situation.unclean().into_iter().find(|node| would_start || on.contains(*node)).cloned()
}

/// The primitives to check in order. The first one that is not placed on a node decides; a member of a group depends on those
/// before it.
fn in_order<'a>(found: &FoundResource<'a>) -> Vec<&'a ResourceId> {
    let members = match found.root {
        Item::Clone(set) => set.instances.first().map_or(&[][..], members_of),
        item => members_of(item),
    };
    let last = found.member.and_then(|member| members.iter().position(|other| other.id == member.id));
    if let Some(last) = last {
        return members.iter().take(last + 1).map(|member| &member.id).collect();
    }
    let mut ids: Vec<&ResourceId> = Vec::new();
    for part in found.parts() {
        if !ids.contains(&&part.id) {
            ids.push(&part.id);
        }
    }
    // A clone can have no instance.
    ids.extend(ids.is_empty().then(|| found.root.id()));
    ids
}

fn members_of(item: &Item) -> &[Primitive] {
    if let Item::Group(group) = item { &group.members } else { &[] }
}

/// The answer for one node; `None`: the resource has no parts.
fn node_answer<'a>(
    context: &WhyContext<'a>,
    found: &FoundResource<'a>,
    order: &[&ResourceId],
    node: &NodeName,
) -> Option<NodeAnswer> {
    let is_there = if matches!(found.root, Item::Bundle(_)) {
        order.iter().any(|id| context.is_placed(id, node))
    } else {
        found.member.is_some_and(|member| context.is_placed(&member.id, node))
    };
    let absent = || order.iter().copied().filter(|id| !is_there && !context.is_placed(id, node));
    // A member that is kept off all nodes decides, also if an earlier one only runs elsewhere.
    let missing = absent().find(|id| context.is_kept_down(found.root, id)).or_else(|| absent().next());
    let about = missing.or_else(|| order.last().copied())?;
    let score = context.score(about, node, false);
    let reasons = match missing {
        Some(missing) => context.reasons(found.root, missing, node, score),
        None => order
            .iter()
            .flat_map(|id| context.settings(found.root, id))
            .filter(|reason| reason.cause.is_block())
            .collect(),
    };
    let is_excluded = reasons.iter().any(|reason| !reason.cause.is_preference());
    let standing = match (role_on(found, node), missing) {
        (Some(role), _) => PlacementStatus::Runs(role),
        (None, None) => PlacementStatus::Starts,
        (None, Some(_)) if is_excluded => {
            context.followed(&reasons, node).map_or(PlacementStatus::Away, PlacementStatus::Follows)
        }
        (None, Some(_)) if score.is_some() => PlacementStatus::Could,
        (None, Some(_)) => PlacementStatus::Unknown,
    };
    let unpromoted = if found.is_promotable() && context.is_placed(about, node) {
        context.unpromoted(found.root, about, node)
    } else {
        Vec::new()
    };
    Some(NodeAnswer { node: node.clone(), standing, about: about.clone(), score, reasons, unpromoted })
}

/// The role of a resource on a node; `None`: it does not run there completely. Of a bundle, one replica is enough.
fn role_on(found: &FoundResource<'_>, node: &NodeName) -> Option<Role> {
    let here: Vec<&Primitive> = found.parts().iter().copied().filter(|part| part.on.contains(node)).collect();
    let all: BTreeSet<&ResourceId> = found.parts().iter().map(|part| &part.id).collect();
    let running: BTreeSet<&ResourceId> = here.iter().map(|part| &part.id).collect();
    let enough = running == all || matches!(found.root, Item::Bundle(_));
    here.last().filter(|_| enough).map(|part| part.role.clone())
}
