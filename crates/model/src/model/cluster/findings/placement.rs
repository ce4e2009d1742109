//! What keeps a stopped resource from running, where no other finding tells. The reasons come from the scheduler's scores.

use std::collections::BTreeSet;

use super::context::RuleContext;
use super::finding::Finding;
use super::rules::Rule;
use super::{RuleOutcome, info, raise};
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::pacemaker::member::NodeState;
use crate::model::tools::pacemaker::resource::Item;
use crate::model::values::fixes::Fix;
use crate::model::values::ids::ResourceId;
use crate::model::values::text::Text;
use crate::model::values::units::joined;

/// Why a top-level resource, its promotion or one of its instances gets no node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlacementCause {
    pub resource: ResourceId,
    /// The most important first.
    pub reasons: Vec<PlacementReason>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlacementReason {
    pub description: String,
    pub constraint: Option<Text>,
    pub fix: Option<Fix>,
}

impl PlacementReason {
    fn title(&self) -> String {
        match &self.constraint {
            Some(id) => format!("{} (constraint {id})", self.description),
            None => self.description.clone(),
        }
    }
}

pub(super) fn kept_off(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for cause in &context.cluster.readiness().placement_causes {
        let Some((first, others)) = cause.reasons.split_first() else { continue };
        let fixes = cause.reasons.iter().filter_map(|reason| reason.fix.clone());
        let mut finding = info(Rule::KeptOff, &cause.resource, first.title()).steps(fixes);
        if !others.is_empty() {
            finding = finding.meaning(format!("Also: {}", joined(others.iter().map(PlacementReason::title), "; ")));
        }
        if finding.steps.is_empty() {
            finding = finding.help(Fix::ask_why(&cause.resource));
        }
        results.push(raise(finding));
    }
    results
}

impl Cluster {
    /// The top-level resources that are stopped, wholly or in part, for no reason but what the scheduler can tell.
    pub fn unexplained_stops(&self) -> BTreeSet<ResourceId> {
        let mut found = BTreeSet::new();
        for (position, problem) in self.counted_findings().enumerate() {
            let cause = self.outline().link(position).map(|link| self.findings()[link.direct].rule);
            if cause.is_none_or(|rule| rule == Rule::KeptOff) {
                found.extend(self.stopped_behind(problem).map(|root| root.id().clone()));
            }
        }
        found
    }

    /// The resource that a finding reports as stopped, or whose stopped instance leaves a DRBD copy down.
    pub(super) fn stopped_behind(&self, problem: &Finding) -> Option<&Item> {
        let status = self.state().status.as_deref()?;
        let root_of = |id: &ResourceId| status.resources.iter().find(|root| root.has_part(id));
        let root = match problem.rule {
            rule if rule.is_stop() => root_of(problem.subject.resource()?)?,
            Rule::DrbdCopiesMissing | Rule::DrbdDisconnected | Rule::DrbdOutdated => {
                let root = root_of(self.volume_agents().agent_of(problem.subject.drbd()?)?)?;
                let replica = self.state().replicas.iter().find(|own| Some(&own.name) == problem.subject.drbd())?;
                let online = status.members.iter().filter(|member| member.state() == NodeState::Online);
                // A node without a copy needs no instance. But an end that is alone may not know its peer.
                let holders: BTreeSet<_> =
                    replica.volumes.iter().flat_map(|volume| &volume.copies).map(|copy| &copy.node).collect();
                let knows_all = holders.len() > 1 && holders.iter().all(|node| status.member(node).is_some());
                let mut needed = online.filter(|member| !knows_all || holders.contains(&member.name));
                let is_missing = needed.any(|member| root.primitives().all(|part| !part.on.contains(&member.name)));
                is_missing.then_some(root)?
            }
            _ => return None,
        };
        root.primitives().all(|part| !part.role.is_moving()).then_some(root)
    }
}
