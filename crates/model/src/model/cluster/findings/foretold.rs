//! The standing finding that has foretold a failed or hanging action, by the column `causes` of the table of rules.

use super::finding::Finding;
use super::rule::CanCause;
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::pacemaker::resource::{Item, Primitive};
use crate::model::values::ids::{NodeName, ResourceId};

/// An action that has failed, or hangs.
pub struct TroubledAction<'a> {
    pub root: &'a Item,
    pub resource: &'a ResourceId,
    pub node: &'a NodeName,
    pub is_promotion: bool,
}

impl Cluster {
    /// The position of that finding. One about the resource itself comes before one about its node.
    pub fn foretelling(&self, action: &TroubledAction<'_>) -> Option<usize> {
        self.foretelling_among(&self.foretellers(), action)
    }

    /// The positions of the findings that can foretell any action.
    pub(super) fn foretellers(&self) -> Vec<usize> {
        let problems = self.counted_findings().enumerate();
        problems.filter(|(_, problem)| problem.rule.row().causes.is_some()).map(|(position, _)| position).collect()
    }

    pub(super) fn foretelling_among(&self, foretellers: &[usize], action: &TroubledAction<'_>) -> Option<usize> {
        let all = self.findings();
        let found = foretellers.iter().copied().filter(|position| self.foretells(&all[*position], action));
        found.min_by_key(|position| all[*position].rule.row().causes)
    }

    fn foretells(&self, problem: &Finding, action: &TroubledAction<'_>) -> bool {
        let (subject, id) = (&problem.subject, ResourceId::new(action.resource.without_instance()));
        match problem.rule.row().causes {
            Some(CanCause::Action) => {
                subject.resource() == Some(&id)
                    || (subject.resource() == Some(action.root.id()) && self.holds_device(&id))
            }
            Some(CanCause::Promotion) => action.is_promotion && self.concerns(subject, &id),
            Some(CanCause::Volume) => {
                let is_drbd = action.root.primitives().any(|part: &Primitive| part.id == id && part.is_drbd());
                is_drbd && subject.node() == Some(action.node)
            }
            Some(CanCause::Split | CanCause::Host | CanCause::NoJoin | CanCause::Fencing) | None => false,
        }
    }

    fn holds_device(&self, id: &ResourceId) -> bool {
        let volumes = &self.readiness().inspection.chains.volumes;
        volumes.iter().flat_map(|volume| &volume.holders).any(|holder| holder.primitive == *id)
    }
}
