//! Judges a plan by its preview: the remarks that follow, and the confirmation that they require.
//!
//! A move is simulated twice: with its constraint, and after the constraint is removed. It is refused if the resource
//! would not run on the target; also if it would return, unless the constraint is kept.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::move_back::Preferences;
use super::{consequences, copies, databases, equipment, own_host, quorum};
use crate::action::danger::Danger;
use crate::action::intent::Intent;
use crate::action::plan::{ActionPlan, PreviewRequest};
use crate::forecast::preview::drbd_risks::copies_in_use;
use crate::forecast::preview::losses::is_healthy;
use crate::forecast::preview::{Preview, phrase};
use crate::forecast::settle::apply_changes;
use crate::model::{Change, ChangeKind, CibVersion, Fix, ResourceId, Role, Score, Text, fix, units};
use crate::observe::OpenEnd;
use crate::situation::Situation;
use crate::situation::operands::{StackTask, Switch, list};
use crate::situation::remark::{Remark, RemarkKind, RemarkLevel};

impl Preview {
    /// The remarks that follow from the preview.
    pub(crate) fn remarks_on(&self, plan: &ActionPlan, situation: Situation<'_>) -> Vec<Remark> {
        let mut remarks = Vec::new();
        if let Some(why) = &self.missing {
            return vec![missing_remark(plan, why)];
        }
        let Some(simulation) = &self.simulation else { return remarks };
        remarks.extend(quorum::remarks(plan, self.changes(), situation));
        for (node, task, reason) in &simulation.nodes {
            let is_intended = plan.intent.victim() == Some(node);
            let is_reported = plan.forecast.as_ref().is_some_and(|forecast| forecast.fenced.contains(node))
                && is_healthy(node, situation);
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
            let kind = RemarkKind::StaysDown(unintended.iter().map(|id| ResourceId::new(id)).collect());
            remarks.push(Remark { kind, ..Remark::new(level, message) });
        }
        let mut demoted = self.stays_demoted(situation);
        demoted.retain(|id| !matches!(plan.intent, Intent::Demote(_)) || !plan.is_about(id, situation));
        if unintended.is_empty() && !demoted.is_empty() {
            remarks.push(Remark::new(RemarkLevel::Raise, format!("{} would be promoted nowhere", list(&demoted))));
        }
        let absent: Vec<&ResourceId> = absent.iter().filter(|id| plan.is_about(id, situation)).collect();
        if let Some(first) = absent.first().filter(|_| plan.may_start()) {
            let names = list(&absent);
            let message = format!("{names} would still not run");
            remarks.push(Remark::new(RemarkLevel::Warn, message).help(Fix::ask_why(first)));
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
                    .help(Fix::advice("keep the constraint, or put the other node in standby")),
                );
            }
        }
        if let Some(why) = self.then_unknown.as_ref().filter(|_| !plan.has_no_end()) {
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
            remarks.push(Remark::new(RemarkLevel::Refuse, message).help(why_fix(plan)));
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

    /// Primitives that are promoted now, and would run afterwards without a promoted instance.
    pub(super) fn stays_demoted(&self, situation: Situation<'_>) -> Vec<ResourceId> {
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
        let promoted = situation.primitives().filter(|part| part.role == Role::Promoted);
        let promoted: BTreeSet<&ResourceId> = promoted.map(|part| &part.id).collect();
        after.into_keys().filter(|id| promoted.contains(id)).collect()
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
    if let (Intent::Move { to, .. }, Some(service)) = (&plan.intent, plan.about.first())
        && let Some(lack) = situation.cluster.lack_on(to, service)
    {
        let message = format!("{service} would not start: {}", lack.description);
        return Remark { fix: lack.fix, ..Remark::new(RemarkLevel::Refuse, message) };
    }
    if let Some(failure) = plan.forecast.as_ref().and_then(|forecast| forecast.failures.first()) {
        return Remark::new(RemarkLevel::Refuse, failure.to_string()).help(failure.fix.clone());
    }
    if let Intent::Move { resource, to, .. } = &plan.intent
        && let Some(found) = situation.find(resource)
        && let Some(copy) = copies_in_use(situation, &found.serves_on(), to).into_iter().next()
    {
        return Remark { level: RemarkLevel::Refuse, ..copy };
    }
    if let Intent::Move { resource, to, .. } = &plan.intent
        && let Some(found) = situation.find(resource)
        && let Some(part) = found
            .root
            .primitives()
            .find(|part| !part.is_drbd() && situation.cluster.veto(&part.id, to) == Some(Score::MinusInfinity))
    {
        let message = format!("the agent of {} forbids a promotion on {to}: its score there is -INFINITY", part.id);
        return Remark::new(RemarkLevel::Refuse, message).help(why_fix(plan));
    }
    if let Intent::Move { resource, to, .. } = &plan.intent
        && let Some(pins) = Preferences::of([resource], to, Score::Infinity, situation)
    {
        let message = format!("the cluster would not move it: {}", pins.description());
        return Remark::new(RemarkLevel::Refuse, message).help(pins.removal());
    }
    Remark::new(RemarkLevel::Refuse, "the cluster would not move it: another constraint or score keeps it there")
        .help(fix!["move the resource that it runs with, or ", why_fix(plan)])
}

fn why_fix(plan: &ActionPlan) -> Fix {
    let resource = if let Intent::Move { resource, .. } = &plan.intent { resource.clone() } else { "RESOURCE".into() };
    Fix::ask_why(&resource)
}

/// The remark on a last step that could not be simulated.
fn last_step_remark(plan: &ActionPlan, why: &Text) -> Remark {
    if matches!(plan.intent, Intent::Move { .. }) {
        let message = format!("unknown whether it moves back after the constraint is removed: {why}");
        Remark::new(RemarkLevel::Raise, message).help(Fix::advice("keep the constraint"))
    } else {
        Remark::new(RemarkLevel::Warn, format!("unknown where it starts again: {why}"))
    }
}

impl ActionPlan {
    /// Whether the cluster would get stuck, or never come to rest.
    pub(super) fn has_no_end(&self) -> bool {
        self.forecast.as_ref().is_some_and(|forecast| forecast.open_end >= Some(OpenEnd::Endless))
    }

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
        let old_primaries = databases::old_primaries(&plan, situation);
        if let Some(mut forecast) = plan.forecast.take() {
            Arc::make_mut(&mut forecast).old_primaries = old_primaries;
            databases::follow_elections(Arc::make_mut(&mut forecast), &plan, situation);
            consequences::complete(Arc::make_mut(&mut forecast), &plan);
            plan.forecast = Some(forecast);
        }
        // Without a preview, the plan is bound to the version that the nodes report.
        let reported = situation.cluster.state().partitions.first().and_then(|partition| partition.cib);
        let version = preview.revision.or(reported.filter(|_| matches!(plan.request, PreviewRequest::Copy(_))));
        plan.basis.revision = version.map(CibVersion::epochs);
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
        if let Some(remark) = own_host::remark(&plan, preview, situation.cluster) {
            plan = plan.with(remark);
        }
        consequences::raise_skipped_maintenance(&mut plan, preview);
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
        if matches!(
            self.intent,
            Intent::Resolve { .. } | Intent::Drbd { .. } | Intent::Fence(..) | Intent::Stack(StackTask::Survive(_))
        ) {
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
