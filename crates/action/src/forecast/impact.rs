//! The forecast for a change without an intent, such as a provisioning plan.

use super::preview::change;
use super::preview::losses::{fencing, is_healthy, lost_writes};
use crate::forecast::settle::{Forecast, ForecastInputs};
use crate::model::claim::{Claim, ClaimCondition};
use crate::model::tools::outage::stored::STOP_OPTION;
use crate::model::units::joined;
use crate::model::{ChangeKind, Fix, ResourceId, Role, Text};
use crate::situation::Situation;
use crate::situation::change::{ConfigChange, PreviewStep};
use crate::situation::remark::{Remark, RemarkLevel};

/// What a change does to a running cluster.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Impact {
    /// One sentence for each interrupted service, and for each program that is killed.
    pub interruptions: Vec<String>,
    /// Fencings, lost writes and ended mounts, each with the safe way.
    pub dangers: Vec<Remark>,
    /// The checks that lack their data.
    pub unchecked: Vec<String>,
    /// Why more can happen than this.
    pub unknown: Option<Text>,
    /// Whether no client notices it.
    pub undisturbed: Option<Claim>,
}

impl Impact {
    pub fn unknown(why: &str) -> Self {
        Self { unknown: Some(Text::new(why)), ..Self::default() }
    }

    pub fn of(forecast: &Forecast, situation: Situation<'_>) -> Self {
        let fenced = forecast.fenced.iter().filter(|node| is_healthy(node, situation));
        let fencings = fenced.map(|node| fencing(node, forecast, situation));
        let losses = forecast.old_copies.iter().map(|old| lost_writes(old, situation));
        let unmounts = forecast.ended_mounts.iter().map(|text| {
            Remark::new(RemarkLevel::Refuse, text.as_str()).help(Fix::advice("end that work, and unmount it first"))
        });
        let services = forecast.interrupted.iter().map(|id| interruption(id, forecast, situation));
        let planned = match (forecast.interrupted.first(), forecast.doubt()) {
            (Some(id), _) => ClaimCondition::Services.refuted(interruption(id, forecast, situation)),
            (None, Some(why)) => ClaimCondition::Services.not_checked(why.to_string()),
            (None, None) => ClaimCondition::Services.shown("the forecast stops none"),
        };
        let lost = forecast.lost_with(&[]);
        Self {
            undisturbed: Some(situation.cluster.undisturbed(planned, &lost, &|set| forecast.moves_of(set, None))),
            interruptions: services.chain(forecast.killed_programs.iter().cloned()).collect(),
            dangers: fencings.chain(losses).chain(unmounts).collect(),
            unchecked: forecast.unchecked.iter().cloned().collect(),
            unknown: forecast.unsettled.clone(),
        }
    }
}

/// The step that stops all services.
pub fn full_stop() -> PreviewStep {
    ConfigChange::cluster_switch(STOP_OPTION, true).on_copy
}

/// A stop of all services is checked for mounts by hand also without an answer of the scheduler.
pub fn inputs(steps: &[PreviewStep], situation: Situation<'_>) -> ForecastInputs {
    let stops_all = steps.contains(&full_stop());
    let stopped = situation.primitives().filter(|part| stops_all && part.managed != Some(false));
    let assumed = stopped.flat_map(|part| part.on.iter().map(move |node| change(ChangeKind::Stop, part, node)));
    ForecastInputs { assumed: assumed.collect(), ..ForecastInputs::default() }
}

fn interruption(service: &ResourceId, forecast: &Forecast, situation: Situation<'_>) -> String {
    // A group is where its first member is.
    let first = situation.find(service).and_then(|found| found.root.primitives().next());
    let places = first.and_then(|part| forecast.placements.get(&part.id)).into_iter().flatten();
    let nodes = joined(places.filter(|(_, role)| *role != Role::Unpromoted).map(|(node, _)| node), ", ");
    if nodes.is_empty() {
        format!("{service} is stopped")
    } else {
        format!("{service} is interrupted, and is then on {nodes}")
    }
}
