//! The state of an action as released, where an edit removes no constraints.

use crate::action::{ActionPlan, ActionVerdict, Execution, Intent, OutageTimeline, Refusal};
use crate::app::App;
use crate::forecast::preview::Preview;
use crate::model::Text;
use crate::session::actions::{Offer as WorkingOffer, Stage as WorkingStage};
use crate::session::{Actions, DurationRecord};
use crate::text::LineEdit;
use crate::wire::Stamp;
use crate::wire::released::convert;

/// An entry in a menu of actions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Offer {
    /// The action.
    pub intent: Intent,
    /// Its label.
    pub words: String,
    /// A short explanation; may be empty.
    pub doc: String,
}

/// The current action.
#[derive(Debug, Clone)]
pub struct CurrentAction {
    /// Its stage.
    pub stage: Stage,
    /// The name typed to confirm it.
    pub typed: LineEdit,
    /// Whether the statement is confirmed.
    pub stated: bool,
    /// The selected button: `true` is "Run it", `false` is "Cancel".
    pub chosen: bool,
    /// Why the preview was refreshed; `None`: it is the first one.
    pub refreshed: Option<Text>,
}

/// The stage of an action.
#[derive(Debug, Clone)]
pub enum Stage {
    /// Refused. It is planned again once the reasons are gone.
    Refused {
        /// The intent.
        intent: Box<Intent>,
        /// The reasons.
        refusal: Refusal,
    },
    /// The preview is running.
    Previewing {
        /// The plan.
        plan: Box<ActionPlan>,
        /// When the preview started.
        since: Stamp,
    },
    /// The preview is done: the action can be confirmed.
    Ready {
        /// The plan.
        plan: Box<ActionPlan>,
        /// The preview.
        preview: Box<Preview>,
    },
    /// The action is running.
    Running {
        /// The execution.
        execution: Box<Execution>,
        /// The preview.
        preview: Box<Preview>,
    },
    /// The action has ended.
    Over {
        /// The plan.
        plan: Box<ActionPlan>,
        /// The verdict.
        verdict: ActionVerdict,
        /// The timeline with the downtimes; `None`: no service was down.
        course: Option<OutageTimeline>,
    },
}

impl Stage {
    /// The plan; `None`: refused.
    pub fn plan(&self) -> Option<&ActionPlan> {
        match self {
            Self::Refused { .. } => None,
            Self::Previewing { plan, .. } | Self::Ready { plan, .. } | Self::Over { plan, .. } => Some(plan),
            Self::Running { execution, .. } => Some(execution.plan()),
        }
    }

    /// Whether the action is running.
    pub fn is_running(&self) -> bool {
        matches!(self, Self::Running { .. })
    }
}

impl Actions {
    /// The current action.
    pub fn current(&self) -> Option<&CurrentAction> {
        let current = self.current_action()?;
        Some(self.lent.get_or_init(|| CurrentAction {
            stage: current.stage.clone().into(),
            typed: current.typed.clone(),
            stated: current.stated,
            chosen: current.chosen,
            refreshed: current.refreshed.clone(),
        }))
    }
}

impl App {
    /// The last successful action of the same kind.
    pub fn last_similar(&self, intent: &Intent) -> Option<&DurationRecord> {
        self.session.last_duration(&intent.clone().into())
    }
}

impl From<WorkingStage> for Stage {
    fn from(stage: WorkingStage) -> Self {
        convert!(stage, WorkingStage => Self: Running { execution, preview };
            WorkingStage::Refused { intent, refusal } => {
                Self::Refused { intent: Box::new((*intent).into()), refusal: refusal.into() }
            }
            WorkingStage::Previewing { plan, since } => Self::Previewing { plan: Box::new((*plan).into()), since },
            WorkingStage::Ready { plan, preview } => Self::Ready { plan: Box::new((*plan).into()), preview },
            WorkingStage::Over { plan, verdict, course } => {
                Self::Over { plan: Box::new((*plan).into()), verdict, course }
            }
        )
    }
}

impl From<WorkingOffer> for Offer {
    fn from(offer: WorkingOffer) -> Self {
        Self { intent: offer.intent.into(), words: offer.label, doc: offer.doc }
    }
}

impl From<Offer> for WorkingOffer {
    fn from(offer: Offer) -> Self {
        Self { intent: offer.intent.into(), label: offer.words, doc: offer.doc }
    }
}
