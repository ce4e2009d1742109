//! Starts that the scheduler plans, and that would fail because the node lacks something.

use std::collections::BTreeSet;

use crate::action::remark::{Remark, RemarkLevel};
use crate::action::situation::Situation;
use crate::model::{Change, ChangeKind};

pub(super) fn remarks(changes: &[&Change], situation: Situation<'_>) -> Vec<Remark> {
    if situation.cluster.readiness().inspection.standbys.is_empty() {
        return Vec::new();
    }
    let arrivals = changes.iter().filter(|change| change.kind != ChangeKind::Stop && !change.blocked);
    let arrivals: BTreeSet<_> = arrivals
        .filter_map(|change| Some((situation.find(&change.resource)?.root.id(), change.to.as_ref()?)))
        .collect();
    let remarks = arrivals.into_iter().filter_map(|(service, node)| {
        let obstacle = situation.cluster.lack_on(node, service)?;
        let message = format!("{service} would not start: {}", obstacle.description);
        Some(Remark::new(RemarkLevel::Raise, message).help(obstacle.fix?.as_str()))
    });
    remarks.collect()
}
