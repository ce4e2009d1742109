//! The released forms of the items of `action` that have changed.

mod answer;
mod intent;
mod journal;
mod old_names;
mod plan;
mod remark;
mod why;

pub use intent::{Intent, StackTask, parse};
pub use journal::JournalEntry;
pub use plan::{ActionPlan, Undo, plan};
pub use remark::Refusal;

pub use crate::action::ActionPlan as Plan;
pub use crate::action::ActionStep as Step;
pub use crate::action::ActionTarget as Of;
pub use crate::action::ActionVerdict as Verdict;
pub use crate::action::BasisChange as Moved;
pub use crate::action::ExecutionOrder as Order;
pub use crate::action::ExecutionProgress as Progress;
pub use crate::action::ExpectResult as Held;
pub use crate::action::FenceAction as FenceHow;
pub use crate::action::OutagePhase as Phase;
pub use crate::action::OutageTimeline as Course;
pub use crate::action::PhaseMark as Mark;
pub use crate::action::PreviewRequest as Request;
pub use crate::action::RemainingResource as Still;
pub use crate::action::RemarkLevel as Level;
pub use crate::action::ServiceOutage as Outage;
pub use crate::action::StepNode as At;
pub use crate::action::SyntaxError as WordsError;
pub use crate::action::TemporaryChange as Left;
pub use crate::action::TimeRange as Moment;
pub use crate::action::headline::Detail as Remark;

pub(super) mod in_preview {
    pub use crate::action::forecast::preview::PreviewStep as Item;
}

/// Rolling maintenance by hand.
pub mod rolling {
    pub use crate::sequence::released::*;
    pub use crate::sequence::rolling::by_hand::{Rolling, RollingNode, RollingNodeState, RollingPhase};
}

pub(super) mod in_whatif {
    pub use crate::action::forecast::whatif::{
        AnswerReason as Reason, MatrixRow as Row, ResourceOutcome as Fate, ServiceOutcome as Service,
        command_node as asked,
    };
}

pub(super) mod in_why {
    pub use super::why::{Cause, NodeAnswer, Reason, WhyAnswer, explain};
    pub use crate::action::forecast::why::{NodeAnswer as Place, PlacementStatus as Standing, WhyAnswer as Why};
}

/// The plan that `Execution::plan` lends. The plan of an execution never changes.
pub(super) type LentPlan = crate::wire::released::Lent<ActionPlan>;
