//! Before a further node gets the command or its reboot, what runs on the finished nodes must work there for a while.
//!
//! The services leave that node by bans, while it stays online with its copies connected. So they can return at once.

use core::time::Duration;
use std::collections::BTreeMap;

use super::client::ClientStanding;
use super::order::Continuation;
use super::record::{CommandState, NodeStage};
use super::run::{PatchInput, Patching};
use super::state::StepState;
use super::steps::StepResult;
use crate::action::intent::Intent;
use crate::model::units::{joined, span};
use crate::model::{Fix, Item, LeftoverKind, NodeName, ResourceId, Text, shell};
use crate::observe::skeleton_of;
use crate::sequence::follower::OrderEnd;
use crate::sequence::guard::ExcessKey;
use crate::sequence::surprise::Surprise;
use crate::situation::ban::TimedBan;
use crate::situation::gaps::{ClusterGaps, GapKind};
use crate::situation::remark::{Remark, RemarkLevel};
use crate::situation::{Situation, Switch};

const SHORTEST: Duration = Duration::from_secs(30);
const LONGEST: Duration = Duration::from_mins(5);

/// For how long requests must fail until the service is moved back.
const LASTING_FAILURE: Duration = Duration::from_secs(5);

/// A monitor that times out at the end of the wait must still be ended, and its result must reach hatui.
const RESULT_TIME: Duration = Duration::from_secs(5);

/// With `--soak`, how long a service may need for its first answer after the move.
const LONGEST_WARM_UP: Duration = Duration::from_mins(2);

/// The limit of `--soak`.
const LONGEST_SOAK: Duration = Duration::from_mins(30);

const MOST_REPEATED_LIFTS: u8 = 2;

fn services(situation: Situation<'_>) -> impl Iterator<Item = &Item> {
    situation.status().into_iter().flat_map(|status| &status.resources)
}

/// The time within which a monitor finds that its resource hangs: its interval and its timeout.
struct DetectionTime {
    resource: ResourceId,
    time: Duration,
}

/// That of the slowest monitor of each resource on these nodes; `None`: the configuration is unknown.
fn detection_times(nodes: &[NodeName], situation: Situation<'_>) -> Option<Vec<DetectionTime>> {
    let skeleton = skeleton_of(situation.cluster.whole_cib()?.configuration());
    let mut times = Vec::new();
    for part in situation.primitives().filter(|part| !part.is_fence_device()) {
        let resource = ResourceId::new(part.id.without_instance());
        let monitors = skeleton.resources.get(&resource).into_iter().flat_map(|configured| &configured.monitors);
        let slowest = monitors.map(|monitor| monitor.interval.saturating_add(monitor.timeout)).max();
        if let Some(time) = slowest.filter(|_| part.on.iter().any(|node| nodes.contains(node))) {
            times.push(DetectionTime { resource, time });
        }
    }
    Some(times)
}

/// The bans of a run that keep services off a node.
pub(super) fn bans(node: &NodeName, situation: Situation<'_>) -> Vec<Text> {
    let known = situation.location_ids().unwrap_or_default();
    let ids = services(situation).map(|item| TimedBan::from_node(item.id(), node, None).id());
    ids.filter(|id| known.contains(id)).collect()
}

/// Whether one of them has not expired yet.
pub(super) fn is_banned(node: &NodeName, situation: Situation<'_>) -> bool {
    let ids = bans(node, situation);
    let mut locations = situation.locations().into_iter().flatten();
    locations.any(|location| ids.contains(&location.id) && !location.has_ended(situation.now_on_dc()))
}

impl Patching {
    /// Sets how long each node waits for its turn, and names the monitors that need longer.
    pub(super) fn plan_soaks(&mut self, situation: Situation<'_>) {
        let order = &self.run.order;
        let mut too_slow = BTreeMap::new();
        for (position, node) in order.nodes.iter().enumerate() {
            let is_due = self.command_on(node) == CommandState::NotStarted && !self.was_worked_on(node);
            let has_predecessor = order.nodes[..position].iter().any(|earlier| !self.stays_in_standby(earlier));
            if !is_due || !has_predecessor || order.limits.soak == Some(Duration::ZERO) || self.is_abandoning() {
                continue;
            }
            let monitors = detection_times(&order.nodes[..=position], situation);
            let needed = monitors.as_ref().map(|all| all.iter().map(|own| own.time).fold(SHORTEST, Duration::max));
            let time = order.limits.soak.unwrap_or_else(|| needed.map_or(LONGEST, |needed| needed.min(LONGEST)));
            self.soaks.insert(node.clone(), time);
            let slower = monitors.into_iter().flatten().filter(|monitor| monitor.time > time);
            too_slow.extend(slower.map(|monitor| (monitor.resource, monitor.time)));
        }
        if let Some(needed) = too_slow.values().max() {
            let each = joined(too_slow.iter().map(|(id, time)| format!("{id} ({})", span(*time, 0))), ", ");
            let warning = format!("the soak time is too short for a monitor to find a hang of {each}");
            let fix = if *needed <= LONGEST_SOAK {
                format!("add --soak {}", needed.as_millis().div_ceil(1000))
            } else {
                "shorten the interval of that monitor".to_owned()
            };
            self.remarks.push(Remark::new(RemarkLevel::Warn, warning).help(Fix::advice(fix)));
        }
        let is_wanted =
            order.continuation == Continuation::New && order.limits.soak.is_some_and(|time| !time.is_zero());
        if is_wanted && self.soaks.is_empty() {
            let note = "--soak has no effect, because no node follows one that can run the services";
            self.remarks.push(Remark::new(RemarkLevel::Note, note));
        }
    }

    /// The services that the standby of a node would move, if it has to wait.
    pub(super) fn services_to_move(&self, node: &NodeName, situation: Situation<'_>) -> Vec<ResourceId> {
        let staying = self.accepted_down(Some(node), situation);
        let moves = |item: &&Item| {
            let is_guest = situation.status().is_some_and(|status| status.creator_of(item.id()).is_some());
            let is_plain_clone = situation.find(item.id()).is_some_and(|found| found.is_plain_clone());
            item.has_clients()
                && item.only_node() == Some(node)
                && !is_guest
                && !is_plain_clone
                && !staying.contains(item.id())
        };
        services(situation)
            .filter(|_| self.soaks.contains_key(node))
            .filter(moves)
            .map(|item| item.id().clone())
            .collect()
    }

    /// If the move fails, the run retreats, so that the bans do not stay.
    pub(super) fn vacate(&mut self, node: &NodeName, situation: Situation<'_>) -> bool {
        let services = self.services_to_move(node, situation);
        if services.is_empty() && !self.state.has_asked() {
            return true;
        }
        let result = self.take_away(Intent::Vacate { node: node.clone(), services }, situation.now);
        self.noting(result, situation)
    }

    /// The guard reports what the cluster notices.
    pub(super) fn soak(&mut self, node: &NodeName, input: &PatchInput<'_>) -> bool {
        let now = input.situation.now;
        let Some(time) = self.soaks.get(node).copied() else { return true };
        let mut is_over = now.since(self.since) >= time.saturating_add(RESULT_TIME);
        if let Some(service) = self.client.aim().map(|aim| aim.service.clone()) {
            let requests = input.client.map(|client| &client.requests);
            let pauses = requests.map_or_default(|own| own.pauses_since(self.since, now));
            let last = requests.and_then(|own| own.last_result(now));
            // The pause of the move can reach into the wait, and is an outage for as long as that is allowed.
            let warm_up = self.run.order.limits.soak.map_or(SHORTEST, |time| time.min(LONGEST_WARM_UP));
            let has_failed = pauses.iter().any(|pause| pause.from > self.since && pause.failed_requests > 0)
                || (now.since(self.since) >= warm_up && matches!(last, Some(Err(_))));
            // A network that drops a request, or that cuts this workstation off, is no reason to move the service.
            let open = pauses.iter().find(|pause| pause.until.is_none()).filter(|_| matches!(last, Some(Err(_))));
            if has_failed && open.is_some_and(|pause| now.since(pause.from) < LASTING_FAILURE) {
                return false;
            }
            if has_failed {
                let is_broken = matches!(last, Some(Err(_))) && input.situation.is_fresh();
                let why = last.and_then(Result::err).map_or_default(|why| format!(" ({why})"));
                let cause = format!("requests to {service} have failed during the soak time{why}");
                // A client that has never had an answer may be mistyped, and is no reason to move the service.
                let was_answered = self.client.state == ClientStanding::Answered;
                self.unanswered = (was_answered && is_broken).then_some(service);
                let fix = if was_answered { shell!["status"].into() } else { Self::way_without_client() };
                self.guard.note(ExcessKey::Step, Surprise::new(cause).help(fix), now);
                return false;
            }
            // A request that is late fails soon, or is answered.
            is_over &= pauses.iter().all(|pause| pause.until.is_some());
        }
        let done = joined(self.run.order.nodes.iter().filter(|own| self.stage_of(own) == NodeStage::Done), ", ");
        self.wait_for(node, format!("wait {}, to see that the resources keep working on {done}", span(time, 0)));
        is_over
    }

    pub(super) fn lift_bans(&mut self, node: &NodeName, situation: Situation<'_>) -> bool {
        let ids = bans(node, situation);
        if ids.is_empty() && !self.state.has_asked() {
            return true;
        }
        let is_left = !ids.is_empty();
        let result = self.bring_back(Intent::Clear(ids), situation.now);
        // Each ban has a step of its own, and any change of the configuration between two of them ends the action.
        let is_cut_short = matches!(self.state, StepState::Acted(OrderEnd::Failed(_) | OrderEnd::Refused(_)));
        if is_cut_short && is_left && self.repeated_lifts < MOST_REPEATED_LIFTS {
            (self.repeated_lifts, self.state) = (self.repeated_lifts + 1, StepState::NEW);
            return false;
        }
        self.noting(result, situation);
        matches!(self.state, StepState::Acted(_))
    }

    /// Moves each service that has failed after the command to the node that has not had it.
    pub(super) fn move_back(&mut self, node: &NodeName, situation: Situation<'_>) -> bool {
        if let Some(service) = self.moved_back.last().cloned().filter(|_| self.state.has_asked()) {
            let result = self.bring_back(self.move_to(node, service.clone(), situation), situation.now);
            if let Err(surprise) = &result {
                self.log.add(node, format!("{service} was not moved back: {}", surprise.cause), false);
            }
            self.noting(result, situation);
            if !matches!(self.state, StepState::Acted(_)) {
                return false;
            }
            self.state = StepState::NEW;
        }
        let is_sound = !self.was_worked_on(node) && !self.stays_in_standby(node) && self.soaks.contains_key(node);
        let mut failed = self.failed_services(situation).into_iter().filter(|_| is_sound);
        let Some(service) = failed.find(|service| !self.moved_back.contains(service)) else { return true };
        self.moved_back.push(service.clone());
        self.guard.allow_further_move();
        let result = self.bring_back(self.move_to(node, service, situation), situation.now);
        self.noting(result, situation)
    }

    /// The constraint stays if the service would return to the node on which it has failed, or if it replaces a kept one.
    fn move_to(&self, node: &NodeName, service: ResourceId, situation: Situation<'_>) -> Intent {
        let mut returns = self.run.interruptions.iter().filter(|one| one.standby == Switch::Off && one.node != *node);
        let would_return = returns.any(|one| one.service == service && self.stage_of(&one.node) == NodeStage::Done);
        let is_pinned = situation.locations().into_iter().flatten().any(|location| {
            location.left_by_move() == Some(LeftoverKind::Lease)
                && location.ends.is_none()
                && location.resource.as_ref() == Some(&service)
        });
        Intent::Move { resource: service, to: node.clone(), keep: would_return || is_pinned }
    }

    /// Those that still run on a node which is done.
    fn failed_services(&self, situation: Situation<'_>) -> Vec<ResourceId> {
        let is_done = |node: &NodeName| self.stage_of(node) == NodeStage::Done;
        let mut gaps = ClusterGaps::of(situation).gaps;
        gaps.retain(|gap| gap.kind == GapKind::Failure && !self.tolerates(gap) && gap.nodes.iter().any(is_done));
        let parts = gaps.iter().filter_map(|gap| gap.resource.as_ref()).chain(&self.unanswered);
        let movable = parts.filter_map(|id| situation.find(id)).filter(|found| !found.is_plain_clone());
        let there = movable.filter(|found| found.root.has_clients() && found.root.only_node().is_some_and(is_done));
        there.map(|found| found.root.id().clone()).collect()
    }

    /// Turns the end of a step into a surprise of the guard, after which the way back goes on.
    pub(super) fn noting(&mut self, result: StepResult, situation: Situation<'_>) -> bool {
        result.unwrap_or_else(|surprise| {
            self.guard.note(ExcessKey::Step, surprise, situation.now);
            false
        })
    }
}
