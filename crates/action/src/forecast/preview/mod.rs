//! The preview: the cluster's own simulation of an action, before anything is changed.
//!
//! A program on the node copies the CIB to a private directory, applies the change with `cibadmin`, runs
//! `crm_simulate`, and deletes the directory. Its output contains no resource parameters, which can be secret.

mod budget;
pub(crate) mod drbd_risks;
pub(crate) mod losses;

use core::time::Duration;
use std::collections::BTreeSet;

use super::settle::{FailingTask, Forecast, apply_changes};
use crate::model::{
    Change, ChangeKind, CibVersion, NodeName, Placement, PreviewOutput, Primitive, ResourceId, Role, SimulatedStatus,
    SimulatedStep, Simulation, Skeleton, Text,
};
use crate::situation::Situation;

pub(crate) use super::settle::interrupted;
pub use crate::situation::change::{Owner, PreviewStep};

/// The program that runs on a node; its contract is `PROTOCOL.md` beside it.
pub const PROGRAM: &str = concat!(include_str!("prelude.sh"), include_str!("scheduler.sh"), include_str!("preview.sh"));

/// The preview of an action.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Preview {
    /// The version of the simulated CIB.
    pub revision: Option<CibVersion>,
    /// The simulation; `None`: there is none.
    pub simulation: Option<Simulation>,
    /// The simulation of the last step: after the constraint of a move is removed, or after a restart. `None`: not needed, or
    /// unknown.
    pub cleared: Option<Simulation>,
    /// Why the last step could not be simulated.
    pub then_unknown: Option<Text>,
    /// The configuration of the resources.
    pub skeleton: Skeleton,
    /// The output of a dry run.
    pub dry_run: Vec<Text>,
    /// Why the preview is missing or incomplete.
    pub missing: Option<Text>,
}

impl Preview {
    /// The preview from the output of the preview program.
    pub fn of(previewed: PreviewOutput) -> Self {
        let mut simulations = previewed.simulations.into_iter();
        let simulation = simulations.next();
        let second = simulations.next();
        let then_unknown = match (&simulation, &second) {
            (Some(first), Some(_)) if first.status_stays => Some(Text::new("crm_simulate printed no resulting state")),
            (_, Some(second)) if second.changes.is_none() => {
                Some(second.troubles.first().cloned().unwrap_or_else(|| Text::new("crm_simulate printed no plan")))
            }
            (Some(_), None) => previewed.failed.clone(),
            _ => None,
        };
        let cleared = second.filter(|_| then_unknown.is_none());
        Self {
            revision: previewed.revision,
            missing: previewed.failed.or_else(|| match &simulation {
                Some(simulation) if simulation.changes.is_none() => Some(
                    simulation.troubles.first().cloned().unwrap_or_else(|| Text::new("crm_simulate printed no plan")),
                ),
                Some(_) => None,
                None => Some(Text::new("no output from crm_simulate")),
            }),
            simulation,
            cleared,
            then_unknown,
            skeleton: previewed.skeleton,
            dry_run: Vec::new(),
        }
    }

    /// A missing preview, with the reason.
    pub fn missing(why: impl Into<Text>) -> Self {
        Self { missing: Some(why.into()), ..Self::default() }
    }

    /// The changes of resources.
    pub fn changes(&self) -> &[Change] {
        self.simulation.as_ref().and_then(|simulation| simulation.changes.as_deref()).unwrap_or_default()
    }

    /// The changes of resources after the last step.
    pub(crate) fn later_changes(&self) -> &[Change] {
        self.cleared.as_ref().and_then(|simulation| simulation.changes.as_deref()).unwrap_or_default()
    }

    /// The placements of all resources in the end, by the last simulation.
    pub fn placements(&self) -> Option<Placement> {
        self.afterwards().map(SimulatedStatus::placements)
    }

    /// The final placements of all resources, also if the scheduler printed only the changes; `None`: unknown.
    pub(crate) fn final_placements(&self, situation: Situation<'_>) -> Option<Placement> {
        let is_final = self.cleared.as_ref().is_none_or(Simulation::is_noop) && self.then_unknown.is_none();
        let changes =
            self.simulation.as_ref().filter(|_| is_final).and_then(|simulation| simulation.changes.as_deref());
        self.placements().or_else(|| Some(apply_changes(&situation.placements(), changes?)))
    }

    /// The cluster in the end; `None`: unknown.
    fn afterwards(&self) -> Option<&SimulatedStatus> {
        if self.then_unknown.is_some() {
            return None;
        }
        match &self.cleared {
            Some(cleared) if cleared.after.is_some() => cleared.after.as_ref(),
            // Something would move, but the target is unknown.
            Some(cleared) if !cleared.is_noop() => None,
            _ => self.simulation.as_ref()?.after.as_ref(),
        }
    }

    /// The placements of all resources before the constraint of a move is removed.
    pub(crate) fn first_placements(&self) -> Option<Placement> {
        Some(self.simulation.as_ref()?.after.as_ref()?.placements())
    }

    /// Primitives that run now, or should run, and would not run afterwards.
    pub fn stays_down(&self, situation: Situation<'_>) -> Vec<ResourceId> {
        let (stopping, absent) = self.down(situation);
        let mut down = [stopping, absent].concat();
        down.sort();
        down
    }

    /// A forecast with the primitives that stay down.
    pub fn completed(&self, mut forecast: Forecast, situation: Situation<'_>) -> Forecast {
        forecast.down = self.stays_down(situation);
        forecast.down.retain(|id| forecast.placements.get(id).is_some_and(BTreeSet::is_empty));
        forecast
    }

    /// Primitives that would not run afterwards: those that run now, and those that should run but do not run now either.
    pub(crate) fn down(&self, situation: Situation<'_>) -> (Vec<ResourceId>, Vec<ResourceId>) {
        let now = situation.placements();
        let Some(after) = self.final_placements(situation) else { return Default::default() };
        // Without the resulting state, nothing is known about resources that do not run now.
        let kept = self.afterwards().map(kept_down);
        let runs = |id: &ResourceId| now.get(id).is_some_and(|placements| !placements.is_empty());
        let nowhere = after.into_iter().filter(|(_, placements)| placements.is_empty()).map(|(id, _)| id);
        let (stopping, mut absent): (Vec<_>, Vec<_>) = nowhere.partition(runs);
        absent.retain(|id| kept.as_ref().is_some_and(|kept| !kept.contains(id)));
        (stopping, absent)
    }

    /// The operations of the first stage, in the order of the cluster.
    pub fn order(&self) -> Vec<String> {
        self.simulation.as_ref().map_or_default(in_order)
    }

    /// The maximum duration: the sum of all operation timeouts, and of the fencing. `None`: unknown.
    pub fn budget(&self, situation: Situation<'_>) -> Option<Duration> {
        let first = self.simulation.as_ref()?;
        let fencing = situation.fencing_limit();
        let mut sum = budget::stage_timeout(first, &self.skeleton, fencing)?;
        if let Some(cleared) = &self.cleared {
            sum += budget::stage_timeout(cleared, &self.skeleton, fencing)?;
        } else if self.then_unknown.is_some() {
            sum += budget::undo_timeout(first, &self.skeleton);
        }
        Some(sum)
    }

    /// That duration with the deferred changes, and with the operations that fail by their timeout.
    pub(crate) fn budget_with(&self, forecast: Option<&Forecast>, situation: Situation<'_>) -> Option<Duration> {
        let mut sum = self.budget(situation)?;
        let Some(forecast) = forecast else { return Some(sum) };
        if let Some(deferred) = &forecast.deferred {
            sum += budget::stage_timeout(&deferred.simulation, &self.skeleton, situation.fencing_limit())?;
        }
        for failure in forecast.failures.iter().filter(|failure| failure.task == FailingTask::Stop) {
            sum +=
                self.skeleton.timeout(&failure.resource, "demote") + self.skeleton.timeout(&failure.resource, "stop");
        }
        Some(sum)
    }
}

/// The operations of a simulation in the order of the cluster: `stop web-ip on ha-node-1`. Monitors are left out.
pub fn in_order(simulation: &Simulation) -> Vec<String> {
    const SHOWN_TASKS: [&str; 7] = ["start", "stop", "promote", "demote", "reload", "migrate_to", "migrate_from"];
    let describe = |step: &SimulatedStep| match step {
        SimulatedStep::Operation { task, resource, node, interval_ms: 0 } if SHOWN_TASKS.contains(&task.as_str()) => {
            let node = node.as_ref().map_or_else(String::new, |node| format!(" on {node}"));
            Some(format!("{task} {resource}{node}"))
        }
        SimulatedStep::Operation { .. } => None,
        SimulatedStep::Fence(action, node) => Some(format!("fence {node} ({action})")),
    };
    simulation.steps.iter().flatten().filter_map(describe).collect()
}

/// Primitives that are stopped on purpose, unmanaged ones, and fence devices, which need not run.
fn kept_down(after: &SimulatedStatus) -> BTreeSet<ResourceId> {
    let mut kept = BTreeSet::new();
    for root in &after.resources {
        let root_disabled = root.is_disabled();
        root.each_primitive(&mut |primitive| {
            let on_purpose = primitive.managed == Some(false) || primitive.target == Some(Role::Stopped);
            if root_disabled || on_purpose || primitive.is_fence_device() {
                kept.insert(primitive.id.clone());
            }
        });
    }
    kept
}

/// A change as a verb phrase, to follow "the cluster would": `move web-ip from ha-node-1 to ha-node-2`.
pub fn phrase(change: &Change) -> String {
    let id = &change.resource;
    let place = |node: Option<&NodeName>| node.map_or_else(|| "?".to_owned(), ToString::to_string);
    let (from, to) = (place(change.from.as_ref()), place(change.to.as_ref()));
    let here = change.to.as_ref().or(change.from.as_ref()).map_or_else(|| "?".to_owned(), ToString::to_string);
    match &change.kind {
        ChangeKind::Start => format!("start {id} on {here}"),
        ChangeKind::Stop => format!("stop {id} on {from}"),
        ChangeKind::Move => format!("move {id} from {from} to {to}"),
        ChangeKind::Migrate => format!("migrate {id} from {from} to {to}"),
        ChangeKind::Recover if change.to.is_some() && change.from != change.to => format!("recover {id} on {to}"),
        ChangeKind::Recover => format!("recover {id} on {here}"),
        ChangeKind::Restart => format!("restart {id} on {here}"),
        ChangeKind::Reload => format!("reload {id} on {here}"),
        ChangeKind::Promote => format!("promote {id} on {here}"),
        ChangeKind::Demote => format!("demote {id} on {from}"),
        ChangeKind::RePromote => format!("demote and promote {id} on {here}"),
        ChangeKind::Other(word) => format!("{word} {id}"),
    }
}

/// A change of a primitive on the node where it runs.
pub(crate) fn change(kind: ChangeKind, primitive: &Primitive, node: &NodeName) -> Change {
    let resource = primitive.id.clone();
    Change { kind, resource, from: Some(node.clone()), to: None, roles: None, reason: None, blocked: false }
}
