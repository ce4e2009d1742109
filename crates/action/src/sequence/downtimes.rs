//! How long each service was down in one part of a run.

use core::time::Duration;

use crate::action::{Downtime, ServiceInterruption, Stopwatch};
use crate::model::tools::outage::downtime::TimeRange;
use crate::model::units::span;
use crate::model::{Item, ResourceId};
use crate::situation::Situation;
use crate::wire::Stamp;

/// How long an announced failback is waited for. An agent raises the promotion score only with its next monitor.
pub(crate) const FAILBACK_TIME: Duration = Duration::from_secs(90);

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunDowntime {
    pub service: ResourceId,
    /// The sum of its interruptions, as the cluster has reported them.
    pub down: Downtime,
    pub interruptions: Vec<ServiceInterruption>,
}

impl RunDowntime {
    /// `None`: the service has not been down since `began`.
    pub(crate) fn of(item: &Item, began: Stamp, now: Stamp, stopwatch: &Stopwatch) -> Option<Self> {
        let parts = item.service_parts();
        let interruptions = stopwatch.interruptions_of(|id| parts.iter().any(|part| part.id == *id), began, now);
        Self::sum(item.id().clone(), interruptions)
    }

    fn sum(service: ResourceId, interruptions: Vec<ServiceInterruption>) -> Option<Self> {
        let down = interruptions.iter().map(|own| Downtime::of(own.from, own.back)).reduce(|sum, own| sum + own)?;
        Some(Self { service, down, interruptions })
    }
}

/// The services with clients that were down after a moment at which all of them were up.
pub(crate) fn since(began: Stamp, situation: Situation<'_>, stopwatch: &Stopwatch) -> Vec<RunDowntime> {
    let of_service = |item: &Item| RunDowntime::of(item, began, situation.now, stopwatch);
    let services = situation.status().into_iter().flat_map(|status| &status.resources);
    services.filter(|item| item.has_clients()).filter_map(of_service).collect()
}

/// Adds the earlier downtimes that the stopwatch has dropped, as it does for a service that someone has stopped on purpose.
pub(crate) fn keep_dropped(earlier: Vec<RunDowntime>, all: &mut Vec<RunDowntime>, situation: Situation<'_>) {
    for mut own in earlier {
        if all.iter().any(|new| new.service == own.service && new.interruptions.len() >= own.interruptions.len()) {
            continue;
        }
        let is_stopped =
            situation.find(&own.service).is_some_and(|found| found.root.primitives().any(|part| part.on.is_empty()));
        if let Some(last) = own.interruptions.last_mut().filter(|_| is_stopped) {
            last.back = TimeRange::at(situation.now);
        }
        all.retain(|new| new.service != own.service);
        all.extend(RunDowntime::sum(own.service, own.interruptions));
    }
}

/// Why a pause fails `--max-pause`; `None`: it does not.
pub(crate) fn excess(service: &ResourceId, pause: Duration, limit: Option<Duration>) -> Option<String> {
    let limit = limit.filter(|limit| pause > *limit)?;
    Some(format!("{service} paused for up to {:.1} s, and the limit is {}", pause.as_secs_f32(), span(limit, 0)))
}
