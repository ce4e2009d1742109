//! The present findings about the target of an action. They are no remarks, so they change neither its confirmation nor its result.

use std::collections::BTreeSet;

use crate::action::intent::Intent;
use crate::action::plan::ActionPlan;
use crate::model::{Finding, ResourceId, Topic};
use crate::situation::Situation;
use crate::situation::dependencies::contained_ids;

impl ActionPlan {
    /// The findings about its nodes and resources, the worst first, without those that the operator ignores.
    pub fn findings_of_target<'a>(&self, situation: Situation<'a>) -> Vec<&'a Finding> {
        let cluster = situation.cluster;
        let nodes: Vec<_> =
            cluster.state().nodes.iter().map(|row| &row.name).filter(|node| self.intent.concerns(node)).collect();
        let mut resources: BTreeSet<&ResourceId> = self.about.iter().collect();
        for found in self.about.iter().filter_map(|id| situation.find(id)) {
            resources.extend(contained_ids(found.root));
        }
        let volume = match &self.intent {
            Intent::Drbd { resource, .. } | Intent::Resolve { resource, .. } => Some(resource),
            _ => None,
        };
        let is_target = |subject: &Topic| {
            nodes.iter().any(|node| subject.involves(node))
                || resources.iter().any(|id| cluster.concerns(subject, id))
                || (volume.is_some() && subject.drbd() == volume)
        };
        cluster.findings().iter().filter(|problem| !problem.is_ignored && is_target(&problem.subject)).collect()
    }
}
