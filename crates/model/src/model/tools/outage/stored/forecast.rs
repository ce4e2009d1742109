//! The scheduler's answers about a cluster that is yet to start.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::tools::pacemaker::member::NodeState;
use crate::model::tools::pacemaker::resource::{Item, Primitive, Role};
use crate::model::tools::pacemaker::simulation::{PreviewOutput, Simulation};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::Stamp;

/// More answers than one plan needs.
const KEPT_ANSWERS: usize = 16;

/// The answers for one action.
#[derive(Debug, Clone, Default)]
pub struct Forecasts {
    /// When the operator asked for the action. Its commands contain this time, and so stay the same while it is previewed.
    pub asked_at: Option<Stamp>,
    answers: Vec<(ForecastQuestion, Result<StartedCluster, Text>)>,
}

/// A run of the preview program, with the state for which its answer is valid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ForecastQuestion {
    pub node: NodeName,
    pub args: Vec<String>,
    pub rank: [u64; 2],
    pub node_states: Vec<Option<NodeState>>,
    pub failures: usize,
}

/// The cluster after its start.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StartedCluster {
    pub(crate) resources: Vec<Item>,
    /// The nodes that the scheduler would fence, although they take part.
    pub fenced: BTreeSet<NodeName>,
}

impl Forecasts {
    pub fn new(asked_at: Stamp) -> Self {
        Self { asked_at: Some(asked_at), answers: Vec::new() }
    }

    pub fn answer(&self, question: &ForecastQuestion) -> Option<&Result<StartedCluster, Text>> {
        self.answers.iter().find(|(own, _)| own == question).map(|(_, answer)| answer)
    }

    pub fn add(&mut self, question: ForecastQuestion, output: PreviewOutput) {
        self.answers.truncate(KEPT_ANSWERS);
        self.answers.insert(0, (question, StartedCluster::of(output)));
    }
}

impl StartedCluster {
    fn of(mut output: PreviewOutput) -> Result<Self, Text> {
        if let Some(why) = output.failed {
            return Err(why);
        }
        let fenced = output.simulations.iter().flat_map(Simulation::fenced_nodes).cloned().collect();
        let after =
            output.simulations.pop().and_then(|last| last.after).ok_or("crm_simulate printed no resulting state")?;
        Ok(Self { resources: after.resources, fenced })
    }

    pub fn resource(&self, id: &ResourceId) -> Option<&Item> {
        self.resources.iter().find(|item| item.id() == id)
    }

    /// The top-level resources that should serve.
    pub fn services(&self) -> impl Iterator<Item = &Item> {
        self.resources.iter().filter(|item| item.wanted_parts().next().is_some())
    }
}

impl Item {
    /// The primitives that should serve. Fence devices and the checks of a node serve nobody.
    fn wanted_parts(&self) -> impl Iterator<Item = &Primitive> {
        self.primitives().filter(|part| {
            let is_helper = part.is_fence_device() || part.only_observes();
            let is_enabled = !self.is_disabled() && part.is_enabled() && part.target != Some(Role::Unpromoted);
            is_enabled && !is_helper && part.orphaned != Some(true)
        })
    }

    /// The nodes on which it serves; none unless each of its parts does.
    pub fn serving_nodes(&self) -> BTreeSet<&NodeName> {
        let needs_promotion = matches!(self, Self::Clone(set) if set.promotable);
        let mut parts: BTreeMap<&ResourceId, Vec<&NodeName>> = BTreeMap::new();
        for part in self.wanted_parts() {
            let has_role = if needs_promotion { part.role == Role::Promoted } else { !part.role.is_moving() };
            parts.entry(&part.id).or_default().extend(part.on.iter().filter(|_| has_role && !part.has_failed()));
        }
        // Each replica of a bundle has parts of its own, and one replica is enough.
        let is_whole = matches!(self, Self::Bundle(_)) || parts.values().all(|nodes| !nodes.is_empty());
        parts.into_values().flatten().filter(|_| is_whole).collect()
    }
}
