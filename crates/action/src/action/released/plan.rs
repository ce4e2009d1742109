//! Plans as released, and the released functions that take or return them.

use super::{Intent, Refusal, Remark};
use crate::action::intent::Intent as WorkingIntent;
use crate::action::plan::{ActionPlan as WorkingPlan, Undo as WorkingUndo};
use crate::action::{ActionStep, Basis, Confirmation, Execution, ExecutionOrder, Expect, PreviewRequest, catalog};
use crate::edit::prepare::{EditIntent, EditNeed, Unprepared};
use crate::forecast::preview::Preview;
use crate::model::{NodeName, ResourceId, Skeleton};
use crate::situation::{RemarkLevel, Situation};
use crate::wire::released::{convert, convert_all};
use crate::wire::{Argv, NodeKey};

/// The plan of an action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ActionPlan {
    /// What the operator wants to do.
    pub intent: Intent,
    /// The intent as text.
    pub title: String,
    /// The state that the plan was made for.
    pub basis: Basis,
    /// The commands, in order.
    pub steps: Vec<ActionStep>,
    /// The required result, independent of the preview.
    pub expected: Vec<Expect>,
    /// The resources that the action targets. The preview warns about others.
    pub about: Vec<ResourceId>,
    /// How to undo it.
    pub undo: Undo,
    /// How to confirm it.
    pub confirmation: Confirmation,
    /// hatui's own remarks, most important first.
    pub remarks: Vec<Remark>,
    /// How to get the preview.
    pub request: PreviewRequest,
    /// The node that runs the commands: its key and its name.
    pub asked: (NodeKey, NodeName),
    /// The nodes that must not run the commands.
    pub not_asked: Vec<NodeName>,
}

/// How to undo an action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Undo {
    /// By another action.
    By(Intent),
    /// By a step outside hatui.
    Words(String),
    /// It cannot be undone; the reason.
    No(String),
}

/// The plan for an action, or why it is not possible now.
///
/// # Errors
///
/// A [`Refusal`] with all reasons, each with the next step.
pub fn plan(intent: &Intent, situation: Situation<'_>) -> Result<ActionPlan, Refusal> {
    Ok(catalog::plan(&intent.clone().into(), situation)?.into())
}

impl ActionPlan {
    /// The commands, in order.
    pub fn commands(&self) -> impl Iterator<Item = &Argv> {
        self.steps.iter().map(|step| &step.argv)
    }

    /// The plan with one more remark, which may require a stronger confirmation.
    #[must_use]
    pub fn with(self, remark: Remark) -> Self {
        WorkingPlan::from(self).with(remark.into()).into()
    }

    /// The plan, completed from the configuration: the target role to restore after a restart or a demotion. If the
    /// configuration is unknown, the one in the status stays.
    #[must_use]
    pub fn with_configuration(self, skeleton: &Skeleton) -> Self {
        WorkingPlan::from(self).with_configuration(skeleton).into()
    }

    /// The plan with its preview: bound to the simulated CIB version, completed from the configuration, with all remarks.
    #[must_use]
    pub fn previewed(self, preview: &Preview, situation: Situation<'_>) -> Self {
        WorkingPlan::from(self).previewed(preview, situation).into()
    }

    /// Whether a remark refuses the plan.
    pub fn refused(&self) -> bool {
        self.remarks.iter().any(|remark| remark.level == RemarkLevel::Refuse)
    }
}

impl Preview {
    /// The remarks that follow from the preview.
    pub fn remarks(&self, plan: &ActionPlan, situation: Situation<'_>) -> Vec<Remark> {
        convert_all(self.remarks_on(&plan.clone().into(), situation))
    }

    /// The refusal of a move whose resource would be interrupted a second time; `None`: it stays, or this is unknown.
    pub fn returns(&self, plan: &ActionPlan, situation: Situation<'_>) -> Option<Remark> {
        self.move_back_refusal(&plan.clone().into(), situation).map(Into::into)
    }
}

impl Execution {
    /// Starts a plan at `situation.now`.
    pub fn start(plan: ActionPlan, preview: &Preview, situation: Situation<'_>) -> (Self, Vec<ExecutionOrder>) {
        Self::begin(plan.into(), preview, situation)
    }

    /// The plan.
    pub fn plan(&self) -> &ActionPlan {
        self.lent_plan.get_or_init(|| self.action_plan().clone().into())
    }
}

impl From<WorkingPlan> for ActionPlan {
    fn from(plan: WorkingPlan) -> Self {
        let intent = plan.intent.into();
        Self {
            intent,
            title: plan.title,
            basis: plan.basis,
            steps: plan.steps,
            expected: plan.expected,
            about: plan.about,
            undo: convert!(plan.undo, WorkingUndo => Undo: By(intent), Words(step), No(reason)),
            confirmation: plan.confirmation,
            remarks: convert_all(plan.remarks),
            request: plan.request,
            asked: plan.asked,
            not_asked: plan.not_asked,
        }
    }
}

impl From<ActionPlan> for WorkingPlan {
    /// Only its patch shows that a released plan is an edit.
    fn from(plan: ActionPlan) -> Self {
        let is_edit = plan.intent == Intent::Clear(Vec::new()) && plan.steps.iter().any(ActionStep::is_patch);
        let intent = if is_edit {
            let prepared = Err(Unprepared::Needs(EditNeed::Configuration));
            WorkingIntent::Edit(Box::new(EditIntent { title: plan.title.clone(), prepared, checks: Vec::new() }))
        } else {
            plan.intent.into()
        };

        Self {
            intent,
            title: plan.title,
            basis: plan.basis,
            steps: plan.steps,
            expected: plan.expected,
            about: plan.about,
            undo: convert!(plan.undo, Undo => WorkingUndo: By(intent), Words(step), No(reason)),
            confirmation: plan.confirmation,
            remarks: convert_all(plan.remarks),
            request: plan.request,
            asked: plan.asked,
            forecast: None,
            not_asked: plan.not_asked,
        }
    }
}
