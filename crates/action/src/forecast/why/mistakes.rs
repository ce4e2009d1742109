//! The mistake in the configuration that is behind a failure.

use super::cause::{Cause, Reason, reason};
use super::context::WhyContext;
use crate::model::cluster::findings::TroubledAction;
use crate::model::{Fix, Item, NodeName, ResourceId, fix};

impl WhyContext<'_> {
    /// The finding that explains one of the failures among these reasons. A cleanup alone would only repeat that failure.
    pub(super) fn mistake_behind(&self, root: &Item, node: &NodeName, reasons: &[Reason]) -> Option<Reason> {
        let mut failures =
            reasons.iter().filter(|one| matches!(one.cause, Cause::HardFailure(_) | Cause::Failures { .. }));
        failures.find_map(|failure| {
            let id = ResourceId::new(failure.resource.without_instance());
            let cluster = self.situation.cluster;
            let action = TroubledAction { root, resource: &id, node, is_promotion: false };
            let problem = &cluster.findings()[cluster.foretelling(&action)?];
            let fix = fix![problem.steps.first()?.clone(), "; then: ", Fix::cleanup(&id)];
            Some(reason(&id, Cause::Misconfigured { title: problem.title.clone(), fix }))
        })
    }
}
