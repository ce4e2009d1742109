//! Compares the cluster with a running plan: whether the expected result is reached, and if not, why.

use core::time::Duration;
use std::collections::BTreeSet;

use super::super::basis::BasisChange;
use super::super::expect::{Expect, ExpectResult, is_failure_of};
use super::super::intent::Intent;
use super::super::lease::Lease;
use super::super::plan::ActionPlan;
use super::super::stack_state::{SERVICES_LIMIT, StackState};
use super::super::verdict::NoteLevel;
use super::SETTLE_TIMEOUT;
use super::awaited::{AwaitedEvents, FirstMonitors, MonitorState};
use super::cancel::DeferredCancel;
use super::deferred::{DeferredChanges, DeferredState};
use super::edit::RunningEdit;
use super::overwritten::OverwrittenSettings;
use super::release::Release;
use super::services::PreviewedServices;
use super::surprises::Surprises;
use super::timed_stop::TimedStop;
use crate::forecast::preview::Preview;
use crate::forecast::whatif;
use crate::model::phrases::FIX;
use crate::model::{
    CibVersion, ConnectionState, Failure, Fix, NodeName, NodeState, Placement, Remedy, ReplicaSet, ResourceId, Resync,
    Role, Skeleton, Text, fix, shell, units,
};
use crate::situation::Situation;
use crate::situation::headline::Detail;
use crate::situation::operands::{DrbdTask, list};
use crate::steps::{NEWS, WaitState};
use crate::wire::{NodeKey, Stamp};

/// How long the cluster must be idle before hatui no longer waits for a previewed change. Pacemaker holds operations back on a
/// busy node, and measures its load only every 30 s.
const IDLE_TIME: Duration = Duration::from_secs(40);

/// That time for a restart, after which the DC is asked. Attributes of agents reach it sooner, unless they have a delay.
const RESTART_IDLE_TIME: Duration = Duration::from_secs(3);

/// A plan and its observed effects.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Verifier {
    pub(super) plan: ActionPlan,
    /// The previewed end state, and whether it was reached once: a returning node may change it again.
    pub(super) predicted: Vec<(Expect, bool)>,
    /// The previewed state before the last step.
    pub(super) predicted_first: Vec<(Expect, bool)>,
    pub(super) services: PreviewedServices,
    pub(super) edit: Option<RunningEdit>,
    pub(super) events: AwaitedEvents,
    pub(super) surprises: Surprises,
    monitors: FirstMonitors,
    /// `None`: there are none, or they have begun.
    deferred: Option<DeferredChanges>,
    pub(super) release: Option<Release>,
    pub(super) stops: Vec<TimedStop>,
    /// Whether its first stage takes the promoted role from an instance.
    pub(super) demotes: bool,
    pub(super) cancel: DeferredCancel,
    /// The placements of all resources, and since when they are unchanged.
    idle_since: Option<(Placement, Stamp)>,
    budget: Option<Duration>,
    pub(super) command_node: NodeKey,
    /// The step before which the version of the configuration was last compared.
    pub(super) revision_step: usize,
    pub(super) claim: VersionClaim,
    /// The changes since the preview, or since a step.
    pub(super) changes: Option<Vec<BasisChange>>,
    /// When the resync or verify that the action waits for was last seen running.
    pub(super) last_sync: Option<Stamp>,
    pub(super) before: PriorProblems,
    pub(super) overwritten: OverwrittenSettings,
    /// The members, if the forecast fences all of them. Then no status can show the result.
    last_nodes: Vec<NodeName>,
    /// The daemon whose exit has ended a wait.
    pub(super) exited: Option<super::exited::ExitedDaemon>,
}

/// The guarded write before the first change of the configuration. A query alone lets two operators pass who act at once.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum VersionClaim {
    /// With the previewed version.
    Due(CibVersion),
    Sent,
    /// It was made, or is not possible.
    Over,
}

/// Problems that existed before the action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct PriorProblems {
    failures: BTreeSet<(ResourceId, NodeName, Option<Text>)>,
    blocked: BTreeSet<ResourceId>,
    quorum: Option<bool>,
}

impl PriorProblems {
    fn of(situation: Situation<'_>) -> Self {
        let failures = situation.status().into_iter().flat_map(|status| &status.failures);
        let blocked = situation.primitives().filter(|primitive| primitive.blocked == Some(true));
        Self {
            failures: failures
                .map(|failure| (failure.resource.clone(), failure.node.clone(), failure.last_change.clone()))
                .collect(),
            blocked: blocked.map(|primitive| primitive.id.clone()).collect(),
            quorum: situation.has_quorum(),
        }
    }

    /// Drops problems that are gone: if they come back, they are new.
    pub(super) fn drop_resolved(&mut self, situation: Situation<'_>) {
        if !situation.is_fresh() {
            return;
        }
        let now = Self::of(situation);
        self.failures.retain(|failure| now.failures.contains(failure));
        self.blocked.retain(|id| now.blocked.contains(id));
    }
}

impl Verifier {
    pub(super) fn new(
        plan: ActionPlan,
        preview: &Preview,
        edit: Option<RunningEdit>,
        situation: Situation<'_>,
    ) -> Self {
        let services = PreviewedServices::of(&plan, preview, situation);
        let mut changed: BTreeSet<&ResourceId> = preview.changes().iter().map(|change| &change.resource).collect();
        if edit.is_some() {
            changed.extend(preview.later_changes().iter().map(|change| &change.resource));
        }
        changed.retain(|id| !services.stopped_by_drbd.contains(id));
        let expectations = |placements: Option<Placement>| -> Vec<(Expect, bool)> {
            let placements = placements.into_iter().flatten().filter(|(id, _)| changed.contains(id));
            // After a stop of the cluster there is no status to compare.
            let placements = placements.filter(|_| !plan.intent.stops_cluster());
            placements.map(|(id, placements)| (Expect::Placed(id, placements), false)).collect()
        };

        let forecast = plan.forecast.as_deref().filter(|_| !plan.intent.stops_cluster());
        let mut monitors = FirstMonitors::delayed_by(forecast.map_or_default(|own| own.attribute_delay));
        if let Some(end) = forecast.and(preview.placements()) {
            for simulation in preview.simulation.iter().chain(&preview.cleared) {
                monitors.add(simulation, &preview.skeleton, &end);
            }
            monitors.also_on(forecast.iter().flat_map(|forecast| forecast.rivals.values().flatten()));
        }

        let mut last_nodes = whatif::members(situation);
        if !last_nodes.iter().all(|node| forecast.is_some_and(|forecast| forecast.fenced.contains(node))) {
            last_nodes.clear();
        }

        Self {
            last_nodes,
            events: AwaitedEvents::new(&plan, preview, situation),
            surprises: Surprises::new(&plan, preview, situation),
            monitors,
            deferred: forecast.and_then(|forecast| DeferredChanges::of(forecast, situation)),
            release: None,
            stops: TimedStop::all_of(&plan),
            demotes: demotes(&plan, preview, situation),
            cancel: DeferredCancel::No,
            predicted: expectations(preview.placements()),
            predicted_first: expectations(preview.first_placements()),
            services,
            edit,
            idle_since: None,
            budget: preview.budget_with(forecast, situation).filter(|_| !plan.intent.is_of_stack()),
            command_node: plan.asked.0.clone(),
            revision_step: 0,
            claim: preview.revision.map_or(VersionClaim::Over, VersionClaim::Due),
            changes: None,
            last_sync: None,
            exited: None,
            before: PriorProblems::of(situation),
            overwritten: OverwrittenSettings::default(),
            plan,
        }
    }

    /// The last word on an action after which no node reports, if its forecast has said so.
    pub(super) fn foreseen_silence(&self, situation: Situation<'_>) -> Option<String> {
        (!self.last_nodes.is_empty() && !situation.is_fresh()).then(|| {
            let nodes = list(&self.last_nodes);
            let fix = Fix::from(shell!["status"]);
            format!("no node reports any more: the preview announced the fencing of {nodes}; {FIX} {fix}")
        })
    }

    /// The timeout of the wait after a step: by the operation timeouts of the preview, with a reserve.
    pub(super) fn timeout(&self, step: usize) -> Duration {
        let wait = self.plan.steps.get(step).and_then(|step| step.wait.as_ref());
        let default = wait
            .map_or(if self.plan.intent.starts_stack() { SERVICES_LIMIT } else { SETTLE_TIMEOUT }, |wait| wait.at_most);
        self.budget.map_or(default, |budget| {
            (budget + Duration::from_secs(15)).clamp(Duration::from_secs(45), Duration::from_mins(30))
        })
    }

    /// Chooses the best connected node again; `false`: there is none.
    pub(super) fn choose_node(&mut self, situation: Situation<'_>) -> bool {
        let excluded: Vec<&NodeName> = self.plan.not_asked.iter().collect();
        let found = situation.command_node(&excluded);
        let is_found = found.is_some();
        if let Some((key, _)) = found {
            self.command_node = key;
        }
        is_found
    }

    /// Notes which previewed states are reached. `last`: the last step has started.
    pub(super) fn record_reached(&mut self, last: bool, situation: Situation<'_>) {
        self.track_idle(situation);
        if !self.syncs(situation).is_empty() {
            self.last_sync = Some(situation.now);
        }
        self.events.track(situation);
        // Before the last step or a restart, the end state may be reached only because nothing has happened yet.
        let last = last && self.events.open().next().is_none();
        let is_node_open = self.plan.forecast.as_ref().is_some_and(|forecast| !forecast.rivals.is_empty());
        let in_the_end = self.predicted.iter_mut().filter(|_| last);
        for (expect, reached) in in_the_end.chain(&mut self.predicted_first) {
            *reached |=
                expect.holds(situation) == ExpectResult::Yes || (is_node_open && has_same_roles(expect, situation));
        }
    }

    /// Whether an earlier step can have raised the epoch.
    pub(super) fn has_changed_before(&self, step: usize) -> bool {
        self.plan.steps.iter().take(step).any(|step| step.bumps > 0)
    }

    /// Notes a change of the configuration by someone else, while the action is at this step.
    pub(super) fn track_epoch(&mut self, step: usize, situation: Situation<'_>) {
        if let Some((admin_epoch, epoch)) = self.plan.basis.revision {
            let own: u64 = self.plan.steps.iter().take(step + 1).skip(self.revision_step).map(|step| step.bumps).sum();
            self.overwritten.track((admin_epoch, epoch.saturating_add(own)), situation);
        }
    }

    /// The states that the action must reach. The deferred changes may end them again.
    pub(super) fn required(&self) -> &[Expect] {
        let has_deferred = self.plan.forecast.as_ref().is_some_and(|forecast| forecast.deferred.is_some());
        if has_deferred && self.deferred.is_none() && !self.plan.intent.is_of_stack() {
            &[]
        } else {
            &self.plan.expected
        }
    }

    pub(super) fn awaits_deferred(&self) -> bool {
        self.deferred.as_ref().is_some_and(DeferredChanges::is_awaited)
    }

    /// Follows the deferred changes from now on, if they have begun; `false`: not at this moment.
    pub(super) fn follow_deferred(&mut self, situation: Situation<'_>) -> bool {
        let have_begun = self.deferred.as_ref().is_some_and(|deferred| deferred.have_begun(situation));
        if have_begun {
            self.begin_deferred();
        }
        have_begun
    }

    pub(super) fn begin_deferred(&mut self) {
        let Some((changes, forecast)) = self.deferred.take().zip(self.plan.forecast.as_ref()) else { return };
        let changed: BTreeSet<_> = forecast.deferred_changes().iter().map(|change| &change.resource).collect();
        self.predicted.retain(|(state, _)| !matches!(state, Expect::Placed(id, _) if changed.contains(id)));
        self.predicted.extend(changes.end.into_iter().map(|state| (state, false)));
        if let Some(deferred) = &forecast.deferred {
            self.monitors.add(&deferred.simulation, &Skeleton::default(), &forecast.placements);
        }
    }

    /// What is still to come once the forecast has come true; `None`: it is near enough to wait for it.
    pub(super) fn outlook(&mut self, situation: Situation<'_>) -> Option<Vec<Detail<NoteLevel>>> {
        let mut notes = Vec::new();
        match self.deferred.as_mut().map(|deferred| deferred.state(situation)) {
            Some(DeferredState::Near) => return None,
            Some(DeferredState::Far(note)) => notes.push(Detail::new(NoteLevel::Information, note)),
            None => {}
        }
        match self.monitors.state(situation) {
            MonitorState::Awaited => return None,
            MonitorState::Late(note) => notes.push(note),
            MonitorState::Passed => {}
        }
        Some(notes)
    }

    /// The resyncs or verifies that the action waits for, unless they are stalled.
    pub(super) fn syncs<'a>(&self, situation: Situation<'a>) -> Vec<&'a Resync> {
        let awaits = matches!(self.plan.intent, Intent::Drbd { task: DrbdTask::Verify, .. } | Intent::Resolve { .. });
        let all = situation
            .cluster
            .state()
            .replicas
            .iter()
            .filter(|_| self.plan.intent.stops_cluster() || self.plan.intent.starts_stack());
        let volumes =
            self.replica(situation).filter(|_| awaits).into_iter().chain(all).flat_map(|replica| &replica.volumes);
        // A congestion can last for ever.
        let syncs = volumes.flat_map(|volume| &volume.syncs).filter(|resync| !resync.state.is_congested());
        syncs.filter(|resync| resync.stalled(situation.now).is_none()).collect()
    }

    /// The DRBD resource that the action is about.
    fn replica<'a>(&self, situation: Situation<'a>) -> Option<&'a ReplicaSet> {
        let (Intent::Drbd { resource, .. } | Intent::Resolve { resource, .. }) = &self.plan.intent else { return None };
        situation.replica(resource)
    }

    /// The end of a wait whose states are reached. After a verify, it includes the result of the verify.
    pub(super) fn reached(&self, since: Stamp, situation: Situation<'_>) -> WaitState {
        let (Intent::Drbd { task: DrbdTask::Verify, node, .. }, Some(replica)) =
            (&self.plan.intent, self.replica(situation))
        else {
            return WaitState::Over(None);
        };
        let pairs = replica.volumes.iter().flat_map(|volume| &volume.pairs);
        let mut results = pairs.filter(|pair| pair.a == *node || pair.b == *node).filter_map(|pair| pair.verified);
        if !replica.replicates(node) || results.any(|result| result.at >= since && result.found_kib.is_none()) {
            return WaitState::Failed(format!("verify of {} did not reach the end: connection lost", replica.name));
        }
        let kib = replica.volumes.iter().filter_map(|volume| volume.out_of_sync_kib).fold(0, u64::saturating_add);
        let note = || format!("{} differ between the copies; the findings have the fix", units::size(kib));
        WaitState::Over((kib > 0).then(note))
    }

    /// Notes since when the cluster is idle. An idle cluster makes no further changes by itself.
    fn track_idle(&mut self, situation: Situation<'_>) {
        let moving = situation.primitives().any(|primitive| primitive.role.is_moving());
        let waits = moving || !situation.unclean().is_empty() || !situation.being_fenced().is_empty();
        if waits || !situation.is_fresh() {
            self.idle_since = None;
            return;
        }
        let placements = situation.placements();
        if self.idle_since.as_ref().is_none_or(|(before, _)| *before != placements) {
            self.idle_since = Some((placements, situation.now));
        }
    }

    /// Whether the cluster has been idle long enough since the last step.
    pub(super) fn is_idle(&self, since: Stamp, now: Stamp) -> bool {
        self.idle_time(since, now) >= IDLE_TIME
    }

    fn idle_time(&self, since: Stamp, now: Stamp) -> Duration {
        self.idle_since.as_ref().map_or(Duration::ZERO, |(_, idle_since)| now.since(since.max(*idle_since)))
    }

    /// Whether the cluster has reached the previewed end without some restarts, and has stayed there.
    pub(super) fn has_skipped_restarts(&self, since: Stamp, situation: Situation<'_>) -> bool {
        let delay = self.plan.forecast.as_ref().map_or_default(|forecast| forecast.attribute_delay);
        self.events.awaits_only_restarts()
            && unreached(&self.predicted, situation).is_empty()
            && self.idle_time(since, situation.now) >= RESTART_IDLE_TIME + delay
    }

    /// The constraint, if the plan is a move.
    pub(super) fn lease(&self) -> Option<&Lease> {
        let effects = self.plan.steps.iter().flat_map(|step| &step.effect);
        effects.into_iter().find_map(|effect| if let Expect::Leased(lease) = effect { Some(lease) } else { None })
    }

    /// Whether the status shows the constraint of the move.
    pub(super) fn is_lease_visible(&self, situation: Situation<'_>) -> bool {
        self.lease().is_some_and(|lease| Expect::Leased(lease.clone()).holds(situation) == ExpectResult::Yes)
    }

    /// Whether a constraint with the same id exists that is not from this move. An expired one does not count: the plan
    /// has removed it, but the status may still show it.
    pub(super) fn is_lease_foreign(&self, situation: Situation<'_>) -> bool {
        let (Some(lease), now) = (self.lease(), situation.now_on_nodes()) else { return false };
        let mut all = situation.locations().into_iter().flatten();
        all.any(|location| location.id == lease.id && !lease.is(location) && !location.is_over(now))
    }

    /// A new problem that the cluster cannot recover from by itself.
    pub(super) fn stuck(&self, since: Stamp, awaited: &[Expect], situation: Situation<'_>) -> Option<String> {
        if !situation.is_fresh() {
            return None;
        }
        self.lost_target_or_quorum(situation)
            .or_else(|| self.blocked(situation))
            .or_else(|| self.permanent_failure(situation))
            .or_else(|| self.surprises.first(&self.plan, situation))
            .or_else(|| standalone_again(since, awaited, situation))
            .or_else(|| self.nothing_starts(since, awaited, situation))
    }

    /// A start does not get on, although the cluster has long been idle. DRBD's promotion can wait for its next monitor.
    fn nothing_starts(&self, since: Stamp, awaited: &[Expect], situation: Situation<'_>) -> Option<String> {
        let since = self.last_sync.map_or(since, |synced| synced.max(since));
        let is_idle = self.is_idle(since, situation.now.before(IDLE_TIME));
        // Without quorum the absent nodes stay UNCLEAN, so the cluster never counts as idle.
        let stays_without_quorum = situation.has_quorum() == Some(false) && situation.now.since(since) >= 2 * IDLE_TIME;
        let fix =
            awaited.iter().filter(|state| state.holds(situation) != ExpectResult::Yes).find_map(
                |state| match state {
                    Expect::Stack(StackState::Quorum) if stays_without_quorum => Some(Fix::from(shell!["status"])),
                    Expect::Stack(StackState::InSync(..)) if is_idle => {
                        Some(fix![shell!["status"], "; then: ", Remedy::StartCluster])
                    }
                    Expect::Stack(StackState::ServicesRun | StackState::ServicesUp(_) | StackState::RunsOn(..))
                        if is_idle =>
                    {
                        Some(Fix::from(Remedy::Why("RESOURCE".into())))
                    }
                    _ => None,
                },
            )?;
        Some(format!("{}; {FIX} {fix}", missing(awaited, situation).join(", ")))
    }

    /// The target node or the quorum was lost.
    fn lost_target_or_quorum(&self, situation: Situation<'_>) -> Option<String> {
        if let Some(node) = self.target()
            && let Some(state) = situation.state(node)
            && !matches!(state, NodeState::Online | NodeState::Unknown)
        {
            return Some(format!("target node {node} is {}", state.phrase()));
        }
        let moves = !matches!(
            self.plan.intent,
            Intent::Fence(..)
                | Intent::Drbd { .. }
                | Intent::Resolve { .. }
                | Intent::Maintenance(..)
                | Intent::Stack(_)
        );
        let options = situation.status().map(|status| &status.options);
        let ignored = options.and_then(|options| options.no_quorum_policy.as_deref()) == Some("ignore");
        let lost = situation.has_quorum() == Some(false) && self.before.quorum != Some(false);
        (moves && lost && !ignored).then(|| "quorum lost: the cluster will not start or move anything".to_owned())
    }

    /// That a fencing has recovered nothing, with the cause and the fix.
    pub(super) fn recovery_without_quorum(&self, situation: Situation<'_>) -> Option<String> {
        let is_fencing = matches!(self.plan.intent, Intent::Fence(..)) && self.plan.intent.victim().is_some();
        let lacks_quorum = situation.has_quorum() == Some(false) && !situation.cluster.ignores_quorum();
        (is_fencing && lacks_quorum).then(|| {
            format!(
                "no quorum: no service is recovered; {FIX} {}",
                situation.cluster.render(&Fix::start_missing_nodes())
            )
        })
    }

    /// The target node, if the action has one.
    fn target(&self) -> Option<&NodeName> {
        self.plan.expected.iter().find_map(|expect| match expect {
            Expect::Serves(_, node) | Expect::Promoted(_, node, true) => Some(node),
            _ => None,
        })
    }

    fn is_new(&self, failure: &Failure) -> bool {
        let key = (failure.resource.clone(), failure.node.clone(), failure.last_change.clone());
        !self.before.failures.contains(&key)
    }

    /// A resource that was blocked since the start, after a failed stop.
    fn blocked(&self, situation: Situation<'_>) -> Option<String> {
        let concerned = |id: &ResourceId| self.plan.about.is_empty() || self.plan.is_about(id, situation);
        let blocked = situation.primitives().find(|primitive| {
            primitive.blocked == Some(true) && !self.before.blocked.contains(&primitive.id) && concerned(&primitive.id)
        })?;
        let mut failures = situation.status().into_iter().flat_map(|status| &status.failures);
        let why = failures.find(|failure| failure.resource == blocked.id);
        let why = why.map_or_else(|| "cause unknown".to_owned(), describe_failure);
        Some(format!("{} is blocked: {why}", blocked.id))
    }

    /// A new failure after which the cluster does not try again on the target node.
    fn permanent_failure(&self, situation: Situation<'_>) -> Option<String> {
        let status = situation.status()?;
        let mut new = status.failures.iter().filter(|failure| self.is_new(failure));
        if let Intent::Cleanup(cleaned) = &self.plan.intent {
            let again = new.find(|failure| {
                cleaned.iter().any(|cleaned| is_failure_of(cleaned, &failure.resource, &failure.node, situation))
            })?;
            return Some(format!("failed again: {}", describe_failure(again)));
        }
        let is_exhausted = |failure: &&Failure, node: &NodeName| {
            let found = situation.find(&failure.resource);
            found.is_some_and(|found| situation.exhausted_fail_count(&found, node).is_some())
        };
        if let Some(target) = self.target() {
            let failure = new.find(|failure| {
                failure.node == *target
                    && self.plan.is_about(&failure.resource, situation)
                    && is_exhausted(failure, target)
            })?;
            return Some(describe_failure(failure));
        }
        let runs = self.edit.is_some() || self.plan.expected.iter().any(|expect| matches!(expect, Expect::Runs(_)));
        let nowhere = |failure: &&Failure| {
            let able = situation.available_nodes();
            !able.is_empty() && able.into_iter().all(|node| is_exhausted(failure, node))
        };
        let failure =
            new.find(|failure| runs && self.plan.is_about(&failure.resource, situation) && nowhere(failure))?;
        Some(format!("no node left to start on: {}", describe_failure(failure)))
    }
}

/// Without a preview, only the plan's own resources are known.
fn demotes(plan: &ActionPlan, preview: &Preview, situation: Situation<'_>) -> bool {
    let stopped = preview.changes().iter().filter(|change| change.kind.interrupts()).map(|change| &change.resource);
    let mut found = stopped.chain(&plan.about).filter_map(|id| situation.find(id));
    found.any(|found| found.root.primitives().any(|part| part.role == Role::Promoted))
}

/// Whether a resource runs as previewed, on whichever nodes.
fn has_same_roles(expect: &Expect, situation: Situation<'_>) -> bool {
    let Expect::Placed(id, places) = expect else { return false };
    let running = situation.primitives().filter(|part| part.id == *id && !part.on.is_empty());
    let mut found: Vec<_> = running.map(|part| &part.role).collect();
    let mut wanted: Vec<_> = places.iter().map(|(_, role)| role).collect();

    found.sort();
    wanted.sort();
    found == wanted
}

/// DRBD went StandAlone again after a connect.
fn standalone_again(since: Stamp, awaited: &[Expect], situation: Situation<'_>) -> Option<String> {
    if situation.now.since(since) < NEWS {
        return None;
    }
    awaited.iter().find_map(|expect| {
        let Expect::DrbdConnected(name, node, true) = expect else { return None };
        let is_standalone = situation.replica(name)?.connection(node) == Some(&ConnectionState::StandAlone);
        is_standalone.then(|| format!("{name} is StandAlone on {node} again: split brain, or refused by the peer"))
    })
}

/// The expected states that do not hold, or are unknown.
pub(super) fn missing<'a>(expected: impl IntoIterator<Item = &'a Expect>, situation: Situation<'_>) -> Vec<String> {
    let actual = |expect: &Expect| match expect.holds(situation) {
        ExpectResult::Yes => None,
        ExpectResult::No(actual) | ExpectResult::Unknown(actual) => Some(actual),
    };
    expected.into_iter().filter_map(actual).collect()
}

/// The previewed states that were never reached.
pub(super) fn unreached(predicted: &[(Expect, bool)], situation: Situation<'_>) -> Vec<String> {
    missing(predicted.iter().filter(|(_, reached)| !reached).map(|(expect, _)| expect), situation)
}

/// A failure as text: `start of web-ip failed on ha-node-2: no such address`.
pub(super) fn describe_failure(failure: &Failure) -> String {
    let reason = failure.reason.as_ref().filter(|reason| !reason.is_empty()).or(failure.code_words.as_ref());
    let reason = reason.map_or_else(String::new, |reason| format!(": {reason}"));
    let task = failure.task.as_ref().map_or("an operation", |task| task.as_str());
    format!("{task} of {} failed on {}{reason}", failure.resource, failure.node)
}
