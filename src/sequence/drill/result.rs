//! What a fault has really done.

use core::time::Duration;

use super::client::ServiceClient;
use super::engine::RunningFault;
use super::plan::FaultPlan;
use super::requests::ClientPause;
use super::script::WatchedFault;
use super::{DrillFault, service_item, serving_node};
use crate::action::Situation;
use crate::action::operands::list;
use crate::action::{OutageTimeline, Stopwatch};
use crate::model::outage::downtime::Downtime;
use crate::model::{Item, NodeName, ResourceId};
use crate::wire::Stamp;

#[derive(Debug, Clone)]
pub(crate) struct FaultResult {
    pub(crate) plan: FaultPlan,
    pub(crate) began: Stamp,
    pub(crate) ended: Stamp,
    /// What has happened, as clauses.
    pub(crate) outcome: String,
    /// How that differs from the forecast.
    pub(crate) surprise: Option<String>,
    /// As the cluster has reported it; `None`: the service was not down.
    pub(crate) down: Option<Downtime>,
    pub(crate) timeline: Option<OutageTimeline>,
    pub(crate) client: ClientFigure,
    /// `None`: no records were written, or they were not verified.
    pub(crate) has_lost_writes: Option<bool>,
    /// The longest time between two records on one node.
    pub(crate) write_pause: Option<Duration>,
}

/// What the client has seen of a fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ClientFigure {
    /// There was no client, or it had no answer before the fault.
    Unknown,
    Uninterrupted,
    Paused(ClientPause),
}

impl FaultResult {
    /// The result of a fault so far. `restarted`: the nodes with a new boot id.
    pub(super) fn of(
        running: RunningFault<WatchedFault>,
        restarted: &[NodeName],
        client: &ServiceClient,
        situation: Situation<'_>,
        stopwatch: &Stopwatch,
    ) -> Self {
        let (RunningFault { fault, began, .. }, now, service) = (running, situation.now, &client.service);
        let parts = service_item(situation, service).map(Item::service_parts).unwrap_or_default();
        let is_part = |id: &ResourceId| parts.iter().any(|part| part.id == *id);
        let outages = || stopwatch.over().iter().chain(stopwatch.running()).filter(|outage| outage.last >= began);
        let is_new = |outage: &&OutageTimeline| {
            outage.down.iter().any(|(id, own)| is_part(id) && own.back.is_none_or(|back| back.latest > began))
        };
        let timeline = outages().find(is_new).cloned();
        // Unlike the stopwatch, the drill knows that the service was up until the fault.
        let back =
            outages().flat_map(|outage| outage.down.values()).map(|own| own.back.map_or(now, |back| back.latest)).max();
        let down = stopwatch.down_of(is_part, began, now).map(|down| down.at_most(back.unwrap_or(now).since(began)));

        let mut clauses: Vec<String> =
            (!restarted.is_empty()).then(|| format!("{} restarted", list(restarted))).into_iter().collect();
        let arrived = if fault.plan.fault == DrillFault::Move { "moved to" } else { "recovered on" };
        clauses.push(match (fault.places.as_slice(), down) {
            _ if serving_node(situation, service).is_none() => format!("{service} does not run"),
            ([_, first, .., last], _) => format!("{service} {arrived} {first}, and then moved to {last}"),
            ([_, only], _) | ([only], Some(_)) => format!("{service} {arrived} {only}"),
            _ => format!("{service} kept running"),
        });
        let client_figure = match client.requests.longest_pause(began, now) {
            _ if !fault.had_answer => ClientFigure::Unknown,
            None => ClientFigure::Uninterrupted,
            Some(pause) => ClientFigure::Paused(pause),
        };
        let outcome = clauses.join("; ");
        let plan = fault.plan;
        Self {
            plan,
            began,
            ended: now,
            outcome,
            surprise: None,
            down,
            timeline,
            client: client_figure,
            has_lost_writes: client
                .writing
                .as_ref()
                .and_then(|own| own.loss.as_ref())
                .filter(|(at, _)| *at >= began)
                .map(|_| true),
            write_pause: None,
        }
    }
}
