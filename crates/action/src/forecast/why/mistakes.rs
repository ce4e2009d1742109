//! The mistake in the configuration that is behind a failure.

use super::cause::{Cause, Reason, reason};
use super::context::WhyContext;
use crate::model::{Fix, Item, Problem, ResourceId, Rule, fix};

impl WhyContext<'_> {
    /// The finding that explains one of the failures among these reasons. A cleanup alone would only repeat that failure.
    pub(super) fn mistake_behind(&self, root: &Item, reasons: &[Reason]) -> Option<Reason> {
        let mut failures =
            reasons.iter().filter(|one| matches!(one.cause, Cause::HardFailure(_) | Cause::Failures { .. }));
        failures.find_map(|failure| {
            let id = ResourceId::new(failure.resource.without_instance());
            let problem = self.situation.cluster.problems().iter().find(|problem| self.explains(problem, root, &id))?;
            let fix = fix![problem.steps.first()?.clone(), "; then: ", Fix::cleanup(&id)];
            Some(reason(&id, Cause::Misconfigured { title: problem.title.clone(), fix }))
        })
    }

    fn explains(&self, problem: &Problem, root: &Item, failed: &ResourceId) -> bool {
        let subject = problem.subject.resource();
        match problem.rule {
            Rule::AgentRefuses | Rule::PathUntied | Rule::ManagedTwice | Rule::DataNotReplicated => {
                subject == Some(failed)
            }
            Rule::NoOrder | Rule::NoColocation => subject == Some(root.id()) && self.holds_device(failed),
            _ => false,
        }
    }

    fn holds_device(&self, id: &ResourceId) -> bool {
        let volumes = &self.situation.cluster.readiness().inspection.chains.volumes;
        volumes.iter().flat_map(|volume| &volume.holders).any(|holder| holder.primitive == *id)
    }
}
