//! A move without lasting effect: the resource would move back as soon as the temporary constraint is removed.

use super::{Preview, phrase};
use crate::action::intent::Intent;
use crate::action::plan::ActionPlan;
use crate::action::remark::{Remark, RemarkLevel};
use crate::action::situation::Situation;
use crate::model::{Change, ChangeKind};

impl Preview {
    /// Whether a move is refused only because its resource would return: with a lasting constraint it can run.
    pub(crate) fn needs_lasting_constraint(&self, plan: &ActionPlan, situation: Situation<'_>) -> bool {
        self.move_back_refusal(plan, situation).is_some_and(|refusal| plan.remarks.contains(&refusal))
    }

    /// The refusal of a move whose resource would be interrupted a second time; `None`: it stays, or this is unknown.
    #[doc(hidden)]
    pub fn move_back_refusal(&self, plan: &ActionPlan, situation: Situation<'_>) -> Option<Remark> {
        let Intent::Move { resource, to, keep: false } = &plan.intent else { return None };
        let interrupts = |change: &&Change| {
            let harmless = matches!(
                change.kind,
                ChangeKind::Start | ChangeKind::Promote | ChangeKind::Reload | ChangeKind::Other(_)
            );
            !harmless
                && !change.blocked
                && change.from.as_ref() == Some(to)
                && plan.is_about(&change.resource, situation)
        };
        let changes = self.cleared.as_ref()?.changes.iter().flatten();
        let back: Vec<String> = changes.filter(interrupts).map(phrase).collect();
        (!back.is_empty()).then(|| {
            let message = format!("after the temporary constraint is removed, the cluster would {}", back.join(", "));
            let fix = format!("keep the constraint: resource move-with-constraint {resource} {to}");
            Remark::new(RemarkLevel::Refuse, message).help(fix)
        })
    }
}
