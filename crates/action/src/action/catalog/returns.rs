//! The remarks on a node that an action brings back.

use super::{NodeName, PlanDraft, RemarkLevel};
use crate::model::cluster::returns::{ReturnHarm, ReturnObstacle};
use crate::situation::remark::{Consequence, Remark};

impl PlanDraft<'_> {
    pub(super) fn check_return(&mut self, node: &NodeName) {
        let situation = self.situation;
        let is_fencing_off = situation.status().is_some_and(|status| status.options.fencing_enabled == Some(false));
        if let Some(why) =
            situation.cluster.past().filter(|past| past.all.is_empty()).and_then(|past| past.unread.as_ref())
        {
            let note = Remark::new(RemarkLevel::Note, format!("earlier fencings not checked: {why}"));
            self.remarks.extend((!self.remarks.contains(&note)).then_some(note));
        }
        for ReturnObstacle { harm, cause, fix } in situation.cluster.return_obstacles(node, situation.now) {
            let remark = match harm {
                ReturnHarm::FailedStop if is_fencing_off => {
                    Remark::new(RemarkLevel::Raise, format!("{cause}, so its service would stop and stay blocked"))
                }
                ReturnHarm::FailedStop => Remark::of_consequence(
                    Consequence::Fencing(node.clone()),
                    format!("{cause}, so its service would be interrupted, and {node} fenced"),
                ),
                ReturnHarm::Restart => {
                    Remark::new(RemarkLevel::Raise, format!("{cause}, so its service would be stopped on both"))
                }
                ReturnHarm::NoJoin => Remark::new(RemarkLevel::Raise, format!("{node} would not join: {cause}")),
                ReturnHarm::NoSpare => Remark::new(RemarkLevel::Warn, cause),
                ReturnHarm::SameFailure => Remark::of_consequence(
                    Consequence::Fencing(node.clone()),
                    format!("{cause}; unless that is repaired, it is fenced again"),
                ),
                ReturnHarm::Unknown => {
                    Remark::new(RemarkLevel::Warn, format!("{cause}; unknown whether that is repaired"))
                }
            };
            self.remarks.push(remark.help(fix));
        }
    }
}
