//! The reasons around a volume whose newest copy may be on a node that is gone.

use super::answer::NodeAnswer;
use super::cause::{Cause, Reason, reason};
use super::context::WhyContext;
use crate::model::{Item, NodeName, ResourceId};

impl WhyContext<'_> {
    pub(super) fn bad_copy(&self, id: &ResourceId, node: &NodeName) -> Option<Reason> {
        let volume = self.stranded.iter().find(|volume| volume.agent == *id)?;
        let disk = volume.copy_on(node)?.bad_disk.clone()?;
        Some(reason(id, Cause::BadCopy { name: volume.name.clone(), disk, absent: volume.absent.clone() }))
    }

    /// Marks the reasons that also keep an old copy from being promoted.
    pub(super) fn with_stranded(&self, root: &Item, mut place: NodeAnswer) -> NodeAnswer {
        for reason in place.reasons.iter_mut().chain(&mut place.unpromoted) {
            let holds_all =
                matches!(reason.cause, Cause::Node(_) | Cause::NodeHealth | Cause::MaintenanceMode | Cause::StopAll);
            let volume = self.stranded.iter().find(|volume| {
                // The return of the only absent node is the safe way itself.
                let is_safe = volume.absent == [place.node.clone()] && matches!(reason.cause, Cause::Node(_));
                !is_safe && (holds_all || volume.clone == *root.id())
            });
            reason.stranded = volume.cloned().map(Box::new);
        }
        place
    }
}
