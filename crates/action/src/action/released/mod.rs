//! The released forms of the items of `action` that have changed.

mod intent;
mod journal;
mod old_names;
mod plan;
mod remark;

pub use intent::{Intent, StackTask, parse};
pub use journal::JournalEntry;
pub use plan::{ActionPlan, Undo, plan};
pub use remark::Refusal;

pub use crate::forecast::preview::Preview;
pub use crate::forecast::whatif::interrupted;
pub use crate::forecast::{preview, whatif, why};
pub use crate::situation::{
    ActionTarget, DrbdTask, FenceAction, RemainingResource, RemarkLevel, Situation, Switch, native,
};
pub use crate::syntax::{SyntaxError, completions, nearest};

pub use crate::action::ActionPlan as Plan;
pub use crate::action::ActionStep as Step;
pub use crate::action::ActionVerdict as Verdict;
pub use crate::action::BasisChange as Moved;
pub use crate::action::ExecutionOrder as Order;
pub use crate::action::ExecutionProgress as Progress;
pub use crate::action::ExpectResult as Held;
pub use crate::action::OutagePhase as Phase;
pub use crate::action::OutageTimeline as Course;
pub use crate::action::PhaseMark as Mark;
pub use crate::action::PreviewRequest as Request;
pub use crate::action::ServiceOutage as Outage;
pub use crate::action::StepNode as At;
pub use crate::action::TemporaryChange as Left;
pub use crate::action::TimeRange as Moment;
pub use crate::situation::ActionTarget as Of;
pub use crate::situation::FenceAction as FenceHow;
pub use crate::situation::RemainingResource as Still;
pub use crate::situation::RemarkLevel as Level;
pub use crate::situation::headline::Detail as Remark;
pub use crate::syntax::SyntaxError as WordsError;

/// Rolling maintenance by hand.
pub mod rolling {
    pub use crate::sequence::released::*;
    pub use crate::sequence::rolling::by_hand::{Rolling, RollingNode, RollingNodeState, RollingPhase};
}

/// The plan that `Execution::plan` lends. The plan of an execution never changes.
pub(super) type LentPlan = crate::wire::released::Lent<ActionPlan>;
