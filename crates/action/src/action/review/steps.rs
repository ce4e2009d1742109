//! The steps on a copy of the CIB with which the forecast of a plan begins.

use crate::action::intent::Intent;
use crate::action::plan::{ActionPlan, PreviewRequest};
use crate::forecast::whatif::shutdown_steps;
use crate::model::NodeState;
use crate::situation::Situation;
use crate::situation::change::PreviewStep;
use crate::situation::operands::{DrbdTask, StackTask};

impl ActionPlan {
    /// The steps on a copy of the CIB; `None`: the scheduler does not react to the action.
    pub fn forecast_steps(&self, situation: Situation<'_>) -> Option<Vec<PreviewStep>> {
        let plan = PreviewStep::Plan(Vec::new());
        match (&self.request, &self.intent) {
            (PreviewRequest::Copy(steps), _) => Some(steps.clone()),
            (_, Intent::Drbd { resource, task: DrbdTask::Connect, .. } | Intent::Resolve { resource, .. }) => {
                situation.manager_of(resource).filter(|_| situation.is_fresh()).map(|_| vec![plan])
            }
            (_, Intent::Stack(StackTask::Stop(node)))
                if situation.is_fresh() && situation.state(node).is_some_and(NodeState::is_up) =>
            {
                Some(shutdown_steps(situation, node))
            }
            _ => None,
        }
    }
}
