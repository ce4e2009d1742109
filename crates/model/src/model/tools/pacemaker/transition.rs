//! The actions of a planned transition, and which of them wait for which.

use std::collections::{BTreeSet, VecDeque};

use super::simulation::SimulatedStep;
use crate::model::values::ids::{NodeName, ResourceId};

#[derive(Debug, Clone, Default)]
pub struct TransitionGraph {
    pub(crate) actions: Vec<PlannedAction>,
}

#[derive(Debug, Clone)]
pub struct PlannedAction {
    /// `None`: a pseudo action, which only orders others.
    pub step: Option<SimulatedStep>,
    pub is_runnable: bool,
    /// The positions of the actions that it waits for.
    pub(crate) inputs: Vec<usize>,
}

impl PlannedAction {
    fn brings_up(&self, id: &ResourceId, node: &NodeName) -> bool {
        let Some(SimulatedStep::Operation { task, resource, node: on, .. }) = &self.step else { return false };
        matches!(task.as_str(), "start" | "promote" | "migrate_from")
            && resource.as_str() == id.without_instance()
            && on.as_ref() == Some(node)
    }
}

impl TransitionGraph {
    /// All that the start or promotion of a primitive on a node waits for, the nearest first.
    pub fn before_start(&self, id: &ResourceId, node: &NodeName) -> Vec<&PlannedAction> {
        let mut open: VecDeque<_> = self.actions.iter().filter(|action| action.brings_up(id, node)).collect();
        let mut reached = BTreeSet::new();
        let mut awaited = Vec::new();
        while let Some(action) = open.pop_front() {
            for input in action.inputs.iter().filter(|at| reached.insert(**at)).filter_map(|at| self.actions.get(*at)) {
                awaited.push(input);
                open.push_back(input);
            }
        }
        awaited
    }
}
