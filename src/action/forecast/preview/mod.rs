//! The preview: the cluster's own simulation of an action, before anything is changed.
//!
//! A program on the node copies the CIB to a private directory, applies the change with `cibadmin`, runs
//! `crm_simulate`, and deletes the directory. Its output contains no resource parameters, which can be secret.
//!
//! A move is simulated twice: with its constraint, and after the constraint is removed. It is refused if the resource
//! would not run on the target; also if it would return, unless the constraint is kept.

mod budget;
mod consequences;
mod copies;
pub(in crate::action) mod databases;
mod edit_effect;
mod equipment;
mod fence_action;
#[doc(hidden)]
pub mod impact;
mod move_back;
pub(crate) mod places;
mod quorum;
mod request;
mod summary;

use core::time::Duration;
use std::collections::BTreeSet;
use std::sync::Arc;

use super::settle::{FailingTask, Forecast, apply_changes};
use crate::action::danger::Danger;
use crate::action::intent::Intent;
use crate::action::operands::{Switch, list};
use crate::action::plan::{ActionPlan, PreviewRequest};
use crate::action::remark::{Remark, RemarkLevel, RemarkMessage};
use crate::action::situation::Situation;
use crate::model::units;
use crate::model::{
    Change, ChangeKind, CibVersion, Fix, NodeName, Placement, PreviewOutput, ResourceId, Role, Score, SimulatedStatus,
    SimulatedStep, Simulation, Skeleton, Text,
};

pub use super::settle::interrupted;
pub use crate::action::change::{Owner, PreviewStep};
pub(in crate::action) use consequences::{lost_protection, lost_writes};
pub(in crate::action) use copies::{chosen_copy_remark, copies_in_use, promotions};
pub(crate) use summary::SummaryLevel;

pub use crate::action::released::in_preview::*;

/// The program that runs on a node; its contract is `PROTOCOL.md` beside it.
pub const PROGRAM: &str =
    concat!(include_str!("../../../observe/prelude.sh"), include_str!("scheduler.sh"), include_str!("preview.sh"));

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
    pub(in crate::action) fn later_changes(&self) -> &[Change] {
        self.cleared.as_ref().and_then(|simulation| simulation.changes.as_deref()).unwrap_or_default()
    }

    /// The placements of all resources in the end, by the last simulation.
    pub fn placements(&self) -> Option<Placement> {
        self.afterwards().map(SimulatedStatus::placements)
    }

    /// The final placements of all resources, also if the scheduler printed only the changes; `None`: unknown.
    pub(in crate::action) fn final_placements(&self, situation: Situation<'_>) -> Option<Placement> {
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
    pub fn first_placements(&self) -> Option<Placement> {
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
    pub(crate) fn completed(&self, mut forecast: Forecast, situation: Situation<'_>) -> Forecast {
        forecast.down = self.stays_down(situation);
        forecast.down.retain(|id| forecast.placements.get(id).is_some_and(BTreeSet::is_empty));
        forecast
    }

    /// Primitives that are promoted now, and would run afterwards without a promoted instance.
    fn stays_demoted(&self, situation: Situation<'_>) -> Vec<ResourceId> {
        let mut after = self.final_placements(situation).unwrap_or_default();
        after.retain(|_, on| !on.is_empty() && on.iter().all(|(_, role)| *role != Role::Promoted));
        // An agent offers an instance for promotion only once it runs, which the scheduler cannot foresee.
        let later = self.cleared.iter().flat_map(|cleared| cleared.changes.iter().flatten());
        for start in self
            .changes()
            .iter()
            .chain(later)
            .filter(|change| matches!(change.kind, ChangeKind::Start | ChangeKind::Move))
        {
            after.remove(&start.resource);
        }
        after.retain(|id, _| situation.primitives().any(|part| part.id == *id && part.role == Role::Promoted));
        after.into_keys().collect()
    }

    /// Primitives that would not run afterwards: those that run now, and those that should run but do not run now either.
    fn down(&self, situation: Situation<'_>) -> (Vec<ResourceId>, Vec<ResourceId>) {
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
        self.simulation.as_ref().map(in_order).unwrap_or_default()
    }

    /// Whether any part of the resource of a move would run on the target, promoted if it is a promotable clone; `None`: no
    /// move, or unknown. The end of a split brain can be a move too.
    fn arrives(&self, plan: &ActionPlan, situation: Situation<'_>) -> Option<bool> {
        let (resource, to) = match &plan.intent {
            Intent::Move { resource, to, .. } => (resource, to),
            Intent::Resolve { keep, .. } => (plan.about.first()?, keep),
            _ => return None,
        };
        let simulation = self.simulation.as_ref()?;
        let placements = match &simulation.after {
            Some(after) => after.placements(),
            None => apply_changes(&situation.placements(), simulation.changes.as_deref()?),
        };
        let found = situation.find(resource)?;
        let serves = |role: &Role| !found.is_promotable() || *role == Role::Promoted;
        let is_on_target = |id: &ResourceId| {
            placements
                .get(id)
                .is_some_and(|placements| placements.iter().any(|(node, role)| node == to && serves(role)))
        };
        Some(found.primitives().iter().any(|primitive| is_on_target(&primitive.id)))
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

    /// The remarks that follow from the preview.
    #[doc(hidden)]
    pub fn remarks_on(&self, plan: &ActionPlan, situation: Situation<'_>) -> Vec<Remark> {
        let mut remarks = Vec::new();
        if let Some(why) = &self.missing {
            return vec![missing_remark(plan, why)];
        }
        let Some(simulation) = &self.simulation else { return remarks };
        remarks.extend(quorum::remarks(plan, self.changes(), situation));
        for (node, task, reason) in &simulation.nodes {
            let is_intended = plan.intent.victim() == Some(node);
            let is_reported = plan.forecast.as_ref().is_some_and(|forecast| forecast.fenced.contains(node))
                && consequences::is_healthy(node, situation);
            if !is_intended && !is_reported {
                let why = reason.as_ref().map_or_else(String::new, |reason| format!(": {reason}"));
                remarks.push(Remark::new(RemarkLevel::Raise, format!("side effect on {node}: {task}{why}")));
            }
        }
        let (down, absent) = self.down(situation);
        let is_intended = |id: &ResourceId| {
            plan.intent.stops_cluster()
                || plan.deletes(id)
                || matches!(plan.intent, Intent::Stop(_)) && plan.is_about(id, situation)
        };
        let is_device = |id: &&ResourceId| {
            situation.primitives().any(|primitive| primitive.id == **id && primitive.is_fence_device())
        };
        let (devices, unintended): (Vec<&ResourceId>, Vec<&ResourceId>) =
            down.iter().filter(|id| !is_intended(id)).partition(is_device);
        if !devices.is_empty() {
            // A device that may not run on the node it fences cannot run if that is the only node left.
            let names = list(&devices);
            let message = match plan.intent.emptied() {
                [] => format!("{names}: no node left to run on"),
                nodes => {
                    format!("fence device {names} cannot run until {} is online again", units::joined(nodes, " or "))
                }
            };
            remarks.push(Remark::new(RemarkLevel::Note, message));
        }
        if !unintended.is_empty() {
            let names = list(&unintended);
            // In maintenance only the forecast knows this, and a fencing needs no stronger confirmation for it.
            let is_unmanaged = matches!(plan.intent, Intent::Fence(..))
                && situation.primitives().all(|part| part.managed == Some(false));
            let level = if is_unmanaged { RemarkLevel::Warn } else { RemarkLevel::Raise };
            let message = match &plan.intent {
                Intent::Stop(_) => format!("this also stops {names}, which would stay down"),
                _ => format!("{names} would stay down"),
            };
            remarks.push(Remark::new(level, RemarkMessage::outage(message)));
        }
        let mut demoted = self.stays_demoted(situation);
        demoted.retain(|id| !matches!(plan.intent, Intent::Demote(_)) || !plan.is_about(id, situation));
        if unintended.is_empty() && !demoted.is_empty() {
            remarks.push(Remark::new(RemarkLevel::Raise, format!("{} would be promoted nowhere", list(&demoted))));
        }
        let absent: Vec<&ResourceId> = absent.iter().filter(|id| plan.is_about(id, situation)).collect();
        if !absent.is_empty() && plan.may_start() {
            let names = list(&absent);
            let message = format!("{names} would still not run");
            remarks.push(Remark::new(RemarkLevel::Warn, message).help("check its failures and bans"));
        }
        remarks.extend(self.blocked_changes(plan));
        let returns = self.move_back_refusal(plan, situation);
        let moves = matches!(plan.intent, Intent::Move { .. });
        let others = moves && returns.is_none();
        remarks.extend(returns);
        if let Some(cleared) = self.cleared.as_ref().filter(|cleared| others && !cleared.is_noop()) {
            let back: Vec<String> = cleared.changes.iter().flatten().map(phrase).collect();
            if !back.is_empty() {
                remarks.push(
                    Remark::new(
                        RemarkLevel::Warn,
                        format!("after the constraint is removed, the cluster would {}", back.join(", ")),
                    )
                    .help("keep the constraint, or put the other node in standby"),
                );
            }
        }
        if let Some(why) = &self.then_unknown {
            remarks.push(last_step_remark(plan, why));
        } else {
            remarks.extend(consequences::unsettled(plan));
        }
        // A restart promotes in its second stage.
        let cleared = self.cleared.as_ref().filter(|_| !moves).and_then(|cleared| cleared.changes.as_deref());
        let changes: Vec<&Change> = self.changes().iter().chain(cleared.unwrap_or_default()).collect();
        remarks.extend(equipment::remarks(&changes, situation));
        remarks.extend(copies::remarks(plan, changes, situation));
        if moves && (simulation.is_noop() || self.arrives(plan, situation) == Some(false)) {
            remarks.push(no_move_refusal(plan, situation));
        }
        if let Intent::Resolve { keep, .. } = &plan.intent
            && self.arrives(plan, situation) == Some(false)
        {
            let message =
                format!("the cluster would not promote DRBD on {keep}: another constraint or score prevents it");
            remarks.push(Remark::new(RemarkLevel::Refuse, message).help(why_fix(plan, situation)));
        }
        remarks
    }

    /// Without quorum each start is blocked, and the remark on the quorum says that once.
    fn blocked_changes(&self, plan: &ActionPlan) -> Vec<Remark> {
        let ends_quorum = plan.forecast.as_ref().is_some_and(|forecast| forecast.ends_quorum);
        let blocked = self.changes().iter().filter(|change| change.blocked && !ends_quorum);
        let texts = blocked.map(|change| format!("{} of {} is blocked", change.kind.word(), change.resource));
        texts.map(|text| Remark::new(RemarkLevel::Warn, text)).collect()
    }
}

/// Only the preview checks a change of the configuration against the cluster's own schema.
fn missing_remark(plan: &ActionPlan, why: &Text) -> Remark {
    if plan.intent.is_edit() {
        return Remark::new(RemarkLevel::Refuse, format!("no preview from the cluster: {why}"));
    }
    Remark::new(RemarkLevel::Raise, format!("no preview from the cluster, only hatui's own checks: {why}"))
}

/// The refusal of a move that would not bring its resource to the target.
fn no_move_refusal(plan: &ActionPlan, situation: Situation<'_>) -> Remark {
    if let Some(failure) = plan.forecast.as_ref().and_then(|forecast| forecast.failures.first()) {
        return Remark::new(RemarkLevel::Refuse, failure.to_string()).help(situation.cluster.render(&failure.fix));
    }
    if let Intent::Move { resource, to, .. } = &plan.intent
        && let Some(found) = situation.find(resource)
        && let Some(copy) = copies_in_use(situation, &found.serves_on(), to).into_iter().next()
    {
        return Remark { level: RemarkLevel::Refuse, text: format!("not possible yet: {}", copy.text), ..copy };
    }
    if let Intent::Move { resource, to, .. } = &plan.intent
        && let Some(found) = situation.find(resource)
        && let Some(part) = found
            .root
            .primitives()
            .find(|part| !part.is_drbd() && situation.cluster.veto(&part.id, to) == Some(Score::MinusInfinity))
    {
        let message = format!("the agent of {} forbids a promotion on {to}: its score there is -INFINITY", part.id);
        return Remark::new(RemarkLevel::Refuse, message).help(why_fix(plan, situation));
    }
    if let Intent::Move { resource, to, .. } = &plan.intent
        && let Some(pins) = move_back::preferences([resource], to, Score::Infinity, situation)
    {
        let message = format!("the cluster would not move it: {pins}");
        return Remark::new(RemarkLevel::Refuse, message).help(why_fix(plan, situation));
    }
    Remark::new(RemarkLevel::Refuse, "the cluster would not move it: another constraint or score keeps it there")
        .help(format!("move the resource that it runs with, or {}", why_fix(plan, situation)))
}

fn why_fix(plan: &ActionPlan, situation: Situation<'_>) -> String {
    let resource = if let Intent::Move { resource, .. } = &plan.intent { resource.clone() } else { "RESOURCE".into() };
    situation.cluster.render(&Fix::ask_why(&resource).without_keys())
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

/// The remark on a last step that could not be simulated.
fn last_step_remark(plan: &ActionPlan, why: &Text) -> Remark {
    if matches!(plan.intent, Intent::Move { .. }) {
        let message = format!("unknown whether it moves back after the constraint is removed: {why}");
        Remark::new(RemarkLevel::Raise, message).help("keep the constraint")
    } else {
        Remark::new(RemarkLevel::Warn, format!("unknown where it starts again: {why}"))
    }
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

impl ActionPlan {
    /// Whether the plan may start a resource.
    fn may_start(&self) -> bool {
        match &self.intent {
            Intent::Move { .. } | Intent::Start(_) | Intent::Restart(_) | Intent::PutBack { .. } => true,
            Intent::Cleanup(_) | Intent::Refresh(_) | Intent::Clear(_) | Intent::Manage(_, Switch::On) => true,
            Intent::Edit(_) => true,
            Intent::Standby(_, on) | Intent::Maintenance(_, on) => *on == Switch::Off,
            _ => false,
        }
    }

    /// The plan with its preview: bound to the simulated CIB version, completed from the configuration, with all remarks.
    #[must_use]
    pub fn previewed(self, preview: &Preview, situation: Situation<'_>) -> Self {
        let mut plan = self.with_configuration(&preview.skeleton);
        if let Some(mut forecast) = plan.forecast.take() {
            consequences::complete(Arc::make_mut(&mut forecast), &plan);
            plan.forecast = Some(forecast);
        }
        // Without a preview, the plan is bound to the version that the nodes report.
        let reported = situation.cluster.state().partitions.first().and_then(|partition| partition.cib);
        let version = preview.revision.or(reported.filter(|_| matches!(plan.request, PreviewRequest::Copy(_))));
        plan.basis.revision = version.map(|version| (version.admin_epoch, version.epoch));
        // A preview that is missing by design is no danger.
        let remarks = if matches!(plan.request, PreviewRequest::None(_)) {
            Vec::new()
        } else {
            preview.remarks_on(&plan, situation)
        };
        let foreseen: Vec<_> =
            plan.forecast.iter().flat_map(|forecast| consequences::remarks(&plan, forecast, situation)).collect();
        let of_databases = databases::remarks(&plan, situation);
        let mut plan = of_databases.into_iter().chain(foreseen).chain(remarks).fold(plan, ActionPlan::with);
        plan.require_consequences();
        // Keeping the constraint helps only if nothing else refuses the move.
        if plan.remarks.iter().filter(|remark| remark.level == RemarkLevel::Refuse).count() > 1 {
            let returns = preview.move_back_refusal(&plan, situation);
            plan.remarks.retain(|remark| Some(remark) != returns.as_ref());
        }
        plan
    }

    /// Makes the names of the consequences the confirmation. The node that is fenced or overwritten must still be named.
    fn require_consequences(&mut self) {
        let mut names = self.consequences();
        if names.is_empty() {
            return;
        }
        if matches!(self.intent, Intent::Resolve { .. } | Intent::Drbd { .. } | Intent::Fence(..)) {
            names.insert(self.confirmation.name.clone());
        }
        self.confirmation.danger = self.confirmation.danger.max(Danger::Name);
        self.confirmation.name = units::joined(&names, " ");
    }

    /// Whether a remark refuses the plan.
    pub fn refused(&self) -> bool {
        self.remarks.iter().any(|remark| remark.level == RemarkLevel::Refuse)
    }
}
