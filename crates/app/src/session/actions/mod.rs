//! Actions: one at a time, from the intent to the verdict.

pub(super) mod audit;
mod edit;
mod flow;
mod leftovers;
mod previewing;
pub(crate) mod quit;
mod unattended;
mod undo_list;

use core::time::Duration;
use std::collections::BTreeMap;

use super::effect::Effect;
use crate::action::intent::Intent;
use crate::action::journal::JournalEntry;
use crate::action::open_outage::OpenOutage;
use crate::action::plan::ActionPlan;
use crate::action::review::places::PlaceChange;
use crate::action::{ActionVerdict, Execution, OutageTimeline, RunTag, Stopwatch};
use crate::forecast::preview::Preview;
use crate::model::{Placement, Text};
use crate::session::Session;
use crate::session::context::SessionNews;
use crate::situation::Situation;
use crate::situation::remark::Refusal;
use crate::text::LineEdit;
use crate::wire::{RunId, Stamp};

pub(super) use previewing::PreviewQueries;
pub use undo_list::StoreReading;
use undo_list::UndoList;

/// The state of actions.
#[derive(Debug, Default)]
pub struct Actions {
    pub(crate) stopwatch: Stopwatch,
    pub(super) ledger: super::ledger::OutageLedger,
    pub(crate) current: Option<CurrentAction>,
    pub(crate) edits: Box<edit::Edits>,
    pub(crate) undo_list: UndoList,
    /// The running commands of the current action, with the tag that the execution gave them.
    runs: BTreeMap<RunId, RunTag>,
    queries: Box<previewing::PreviewQueries>,
    /// The forecast for the removal of the temporary constraint, after a failure.
    release: Option<Box<super::forecast::ForecastRun>>,
    /// The number of the current preview.
    plan_number: u64,
    /// Changes left over from earlier sessions.
    past_leftovers: Vec<JournalEntry>,
    /// Temporary changes of this session that are not undone yet.
    own_leftovers: Vec<JournalEntry>,
    /// Whether the user quits while an action runs.
    pub(crate) quit_state: quit::QuitState,
    /// Whether a person has sent the signal to quit, and no session manager, which follows it with SIGKILL.
    is_attended: bool,
    /// Whether the left-over changes of earlier sessions were offered for undo.
    leftovers_offered: bool,
    /// Whether the page of the running action shows its steps instead of the stage.
    pub(crate) shows_commands: bool,
    /// When the last action got its verdict.
    pub(crate) finished_at: Stamp,
}

/// An entry in a menu of actions.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Offer {
    /// The action.
    pub intent: Intent,
    /// Its label.
    pub label: String,
    /// A short explanation; may be empty.
    pub doc: String,
}

/// The current action.
#[derive(Debug, Clone)]
#[expect(clippy::struct_excessive_bools, reason = "facts that are independent of each other")]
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
    /// Whether its page shows the exact commands.
    pub(crate) is_unfolded: bool,
    /// Where the resources ran when it was confirmed.
    places_before: Placement,
    /// What has started, stopped or moved, once it is done.
    pub(crate) place_changes: Vec<PlaceChange>,
    /// For how long no node had a status while it ran.
    pub unseen: Duration,
    /// The services that were down at its verdict, and are still.
    pub outage: Option<OpenOutage>,
    /// The notes of its verdict without those about the present state.
    own_notes: Vec<String>,
    /// Whether a node that it brings back has failed itself, or someone has undone its change.
    pub(crate) must_not_repeat: bool,
}

/// The stage of an action.
#[derive(Debug, Clone)]
pub enum Stage {
    /// Refused. It is planned again once the reasons are gone.
    Refused { intent: Box<Intent>, refusal: Refusal },
    /// The preview is running.
    Previewing {
        plan: Box<ActionPlan>,
        /// When the preview started.
        since: Stamp,
    },
    /// The preview is done: the action can be confirmed.
    Ready { plan: Box<ActionPlan>, preview: Box<Preview> },
    /// The action is running.
    Running { execution: Box<Execution>, preview: Box<Preview> },
    /// The action has ended.
    Over {
        plan: Box<ActionPlan>,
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
        self.current.as_ref()
    }

    /// A number that rises each time an action is planned, also when its preview is refreshed.
    pub fn plan_number(&self) -> u64 {
        self.plan_number
    }

    /// The stopwatch for downtimes.
    pub fn stopwatch(&self) -> &Stopwatch {
        &self.stopwatch
    }

    /// Whether an action has not ended: refused, in preview or running.
    pub(crate) fn is_active(&self) -> bool {
        self.current.as_ref().is_some_and(|current| !matches!(current.stage, Stage::Over { .. }))
    }

    /// Whether the current action is for this intent.
    pub(super) fn has_intent(&self, wanted: &Intent) -> bool {
        self.current.as_ref().is_some_and(|current| match &current.stage {
            Stage::Refused { intent, .. } => **intent == *wanted,
            stage => stage.plan().is_some_and(|plan| plan.intent == *wanted),
        })
    }

    /// Drops an action that has not begun.
    pub(super) fn discard(&mut self, context: &mut super::context::SessionContext) {
        if !self.is_running() {
            self.current = None;
            context.announce(SessionNews::ActionHidden);
        }
    }

    pub(crate) fn is_running(&self) -> bool {
        self.current.as_ref().is_some_and(|current| current.stage.is_running())
    }
}

impl Session {
    /// The state of actions.
    pub fn actions(&self) -> &Actions {
        &self.actions
    }

    /// Plans an action and starts its preview.
    pub fn preview_action(&mut self, intent: &Intent) -> Vec<Effect> {
        self.begin_action(intent);
        self.take_effects()
    }

    /// Confirms the action, for scripts: `typed` is the name to confirm, `stated` confirms the statement of the plan.
    pub fn confirm_action(&mut self, typed: &str, stated: bool) -> Vec<Effect> {
        if let Some(current) = &mut self.actions.current {
            (current.typed, current.stated) = (LineEdit::new(typed), stated);
        }
        self.actions.confirm(&mut self.context);
        self.take_effects()
    }

    /// The left-over changes in this cluster, of earlier sessions and of this one.
    pub fn journal_entries(&self) -> Vec<&JournalEntry> {
        self.actions.leftovers(&self.context)
    }

    /// The cluster for actions: live, also while the display is paused.
    pub fn situation(&self) -> Situation<'_> {
        self.context.situation()
    }
}
