//! What shows that a resource has run, although the records lack its start: a plan, a monitor or a stop.

use std::collections::BTreeMap;

use super::super::downtime::{DowntimeOnset, Interruption, MissingRecord};
use super::super::occurrence::{AgentCall, CallResult, CallTask, LoggedAction, NodeNews, Occurrence, PlannedVerb};
use super::super::timeline::SAME_TIME;
use super::{OpenDowntime, PastService, Uptime};
use crate::model::{NodeName, ServiceShape, Text};
use crate::wire::Stamp;

/// The last result of a resource on a node within a downtime.
#[derive(Clone, Copy)]
pub(super) enum LastResult {
    StoppedAt(Stamp),
    /// Pacemaker counts the resource as active there, also if it has failed.
    Active,
}

/// A record that has a resource as active on a node.
#[derive(Clone, Copy)]
struct RunSign<'a> {
    resource: &'a Text,
    node: &'a NodeName,
    at: Stamp,
    /// A good monitor shows that the resource serves. A plan or a stop can also be about one that has failed.
    is_proof: bool,
}

impl Uptime<'_> {
    pub(super) fn read_plan(&mut self, action: &LoggedAction, at: Stamp) {
        let Some((node, service)) = action.from.as_ref().zip(self.service_of(&action.resource)) else { return };
        let has_served =
            service.kind == ServiceShape::Single || action.is_promoted || action.verb == PlannedVerb::Demote;
        if !has_served {
            return;
        }
        // If a resource has started before the logs begin, only the plan shows that it ran on a lost node.
        let is_news = self.read_sign(service, RunSign { resource: &action.resource, node, at, is_proof: false })
            || !self.serving.contains_key(&action.resource);
        let has_failed_to_start = self.unstarted.get(&action.resource).is_some_and(|nodes| nodes.contains(node));
        if !self.serving.contains_key(&action.resource) && !has_failed_to_start {
            self.planned_on.insert(action.resource.clone(), node.clone());
        }
        let Some(loss) = self.lost.get(node).copied().filter(|_| is_news) else { return };
        self.serving.entry(action.resource.clone()).or_default();
        self.unstarted.remove(&action.resource);
        for part in &service.parts {
            if let Some(nodes) = self.serving.get_mut(part) {
                nodes.remove(node);
            }
        }
        self.note_down(service, node, loss);
    }

    pub(super) fn read_call(&mut self, occurrence: &Occurrence, call: &AgentCall) {
        let Some(service) = self.service_of(&call.resource) else { return };
        let is_proof = call.task == CallTask::Monitor && service.is_served_by(call);
        let ends = if service.kind == ServiceShape::Promotable { CallTask::Demote } else { CallTask::Stop };
        if call.task == ends || is_proof && !self.precedes_its_start(service, call, occurrence.at) {
            let at = occurrence.earliest.unwrap_or(occurrence.at);
            self.read_sign(service, RunSign { resource: &call.resource, node: &call.node, at, is_proof });
        }
    }

    /// Inputs have whole seconds, so the first monitor can seem to come before the start.
    pub(super) fn precedes_its_start(&self, service: &PastService, monitor: &AgentCall, at: Stamp) -> bool {
        let later = self.timeline.between(at, at + SAME_TIME).iter();
        let mut begun = later.filter(|next| next.earliest <= Some(at)).filter_map(Occurrence::agent_call);
        begun.any(|call| {
            matches!(call.task, CallTask::Start | CallTask::Promote)
                && call.node == monitor.node
                && service.has(&call.resource)
        })
    }

    pub(super) fn note_result(&mut self, service: &PastService, call: &AgentCall, at: Stamp) {
        let Some(open) = self.open.get_mut(&service.id) else { return };
        let result = match (call.task, &call.result) {
            (CallTask::Stop | CallTask::Demote, CallResult::Ok) | (CallTask::Probe, CallResult::NotRunning) => {
                LastResult::StoppedAt(at)
            }
            (CallTask::Start | CallTask::Monitor | CallTask::Probe, CallResult::Ok)
                if service.kind == ServiceShape::Promotable =>
            {
                return;
            }
            _ => LastResult::Active,
        };
        open.results.insert((call.resource.clone(), call.node.clone()), result);
    }

    /// Whether a probe finds a service on a node that only seemed to have gone down. Resources outlive the cluster's daemons.
    pub(super) fn has_survived(&self, open: &OpenDowntime, call: &AgentCall, at: Stamp) -> bool {
        let downtime = &self.downtimes[open.position];
        let mut news =
            self.timeline.between(downtime.began.earliest, at).iter().filter_map(|known| known.news_of(&call.node));
        call.task == CallTask::Probe
            && downtime.onset == DowntimeOnset::NodeLoss
            && downtime.from_node == call.node
            && !open.results.contains_key(&(call.resource.clone(), call.node.clone()))
            && !news.any(|news| matches!(news, NodeNews::Booted | NodeNews::Fenced { is_done: true, .. }))
    }

    /// Ends the downtime of a service if all its resources have run. Returns whether the sign is news.
    fn read_sign(&mut self, service: &PastService, sign: RunSign<'_>) -> bool {
        // The plan names the host of a bundle, and the results name its replica.
        let Some(open) = self.open.get(&service.id).filter(|_| sign.is_proof || !service.is_bundle) else {
            return false;
        };
        let position = open.position;
        // A member of a group runs only after those before it.
        let count = service.parts.iter().position(|part| part == sign.resource).map_or(0, |own| own + 1);
        let started: Vec<_> = service.parts[..count].iter().filter(|part| self.lacks_start(open, part, sign)).collect();
        for part in &started {
            self.serving.insert(
                Text::clone(part),
                BTreeMap::from([(sign.node.clone(), self.downtimes[position].began.latest)]),
            );
        }
        if !started.is_empty() && !self.is_down(service) {
            self.open.remove(&service.id);
            let downtime = &mut self.downtimes[position];
            downtime.mark_unknown(MissingRecord::ANY_END);
            downtime.likely.to = sign.at.max(downtime.likely.from);
            // In so short a time, the resource was not started there: it had been active twice.
            if !sign.is_proof && sign.at.since(downtime.began.latest) <= SAME_TIME {
                downtime.interruption = Interruption::Retired;
            }
        }
        !started.is_empty()
    }

    fn lacks_start(&self, open: &OpenDowntime, part: &Text, sign: RunSign<'_>) -> bool {
        let downtime = &self.downtimes[open.position];
        let is_unexplained = match open.results.get(&(part.clone(), sign.node.clone())) {
            Some(LastResult::StoppedAt(at)) => sign.at > if sign.is_proof { *at } else { *at + SAME_TIME },
            Some(LastResult::Active) => false,
            None if *self.host_of(sign.node) != downtime.from_node => true,
            None => sign.is_proof && !self.lost.contains_key(&downtime.from_node) && sign.at > downtime.began.latest,
        };
        is_unexplained && self.serving.get(part).is_some_and(BTreeMap::is_empty)
    }
}
