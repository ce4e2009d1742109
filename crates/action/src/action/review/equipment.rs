//! Starts that the scheduler plans, and that would fail because the node lacks something.

use std::collections::BTreeSet;

use crate::model::{Change, ChangeKind};
use crate::situation::Situation;
use crate::situation::remark::{Consequence, Remark, RemarkLevel};

pub(super) fn remarks(changes: &[&Change], situation: Situation<'_>) -> Vec<Remark> {
    if situation.cluster.readiness().inspection.spares.is_empty() {
        return Vec::new();
    }
    let arrivals = changes.iter().filter(|change| change.kind != ChangeKind::Stop && !change.blocked);
    let arrivals: BTreeSet<_> = arrivals
        .filter_map(|change| Some((situation.find(&change.resource)?.root.id(), change.to.as_ref()?)))
        .collect();
    let remarks = arrivals.into_iter().filter_map(|(service, node)| {
        let comparison = situation.cluster.comparison(node, service)?;
        let obstacle = comparison.obstacle()?;
        let message = format!("{service} would not start: {}", obstacle.description);
        let is_fencing_off = situation.status().and_then(|status| status.options.fencing_enabled) == Some(false);
        let remark = match comparison.unstoppable.as_ref().filter(|_| !is_fencing_off) {
            Some(id) => Remark::of_consequence(
                Consequence::Fencing(node.clone()),
                format!("{message}; {id} then fails to stop too, and {node} is fenced"),
            ),
            None => Remark::new(RemarkLevel::Raise, message),
        };
        Some(remark.help(obstacle.fix?))
    });
    remarks.collect()
}
