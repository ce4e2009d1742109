//! Which service will run where after a start, and which will not: the scheduler's answer, with votes and copies.

mod causes;
mod question;

pub(super) use causes::grant_fix;

use super::lineup::{Lineup, Outset};
use super::volume::StartingVolume;
use super::{Answered, Expect, PlanDraft, PreviewRequest, RemarkLevel, Situation, StackState, names};
use crate::forecast::settle::NODE_UP;
use crate::model::tools::outage::stored::StartedCluster;
use crate::model::{Fix, Item, NodeName, Primitive, ResourceId, Text};
use crate::situation::change::PreviewStep;
use crate::situation::remark::Remark;

/// The scheduler's answer, or why there is none.
#[derive(Clone, Copy)]
pub(super) struct Prospect<'a>(Result<&'a StartedCluster, &'a Text>);

impl<'a> Prospect<'a> {
    /// Asks the scheduler. The promotion scores depend on where DRBD runs, so a first answer corrects that for the second.
    pub(super) fn ask(
        situation: Situation<'a>,
        lineup: &Lineup<'_>,
        volumes: &mut [StartingVolume<'_>],
    ) -> Answered<Self> {
        let first = Self::ask_once(situation, lineup, volumes)?;
        for volume in volumes.iter_mut() {
            if let Some(clone) = first.0.ok().and_then(|forecast| forecast.resource(&volume.managed.clone)) {
                volume.running.retain(|node| clone.primitives().any(|instance| instance.on.contains(node)));
            }
        }
        Self::ask_once(situation, lineup, volumes)
    }

    fn ask_once(situation: Situation<'a>, lineup: &Lineup<'_>, volumes: &[StartingVolume<'_>]) -> Answered<Self> {
        let question = question::question(situation, lineup, volumes);
        situation.cluster.forecasts().answer(&question).map(|answer| Self(answer.as_ref())).ok_or(question)
    }

    /// The services. A DRBD resource counts only if nothing runs on it.
    fn services(self, lineup: &Lineup<'_>) -> Vec<&'a Item> {
        let carriers: Vec<_> = lineup.cib().drbd.values().filter(|managed| !managed.dependents.is_empty()).collect();
        let services = self.0.into_iter().flat_map(StartedCluster::services);
        services.filter(|service| carriers.iter().all(|managed| managed.clone != *service.id())).collect()
    }

    /// Whether a service will run that is down now. Without an answer: whether nothing is known against that.
    pub(super) fn starts_a_service(self, situation: Situation<'_>, lineup: &Lineup<'_>) -> bool {
        if self.0.is_err() {
            return causes::of_cluster(lineup).is_none() && StackState::ServicesRun.check(situation).is_err();
        }
        let mut running = self.services(lineup).into_iter().filter(|service| !service.serving_nodes().is_empty());
        running.any(|service| StackState::ServicesUp(vec![service.id().clone()]).check(situation).is_err())
    }

    /// Whether there are services, and none of them will run.
    pub(super) fn runs_nothing(self, lineup: &Lineup<'_>) -> bool {
        let services = self.services(lineup);
        !services.is_empty() && services.iter().all(|service| service.serving_nodes().is_empty())
    }

    /// The nodes on which a service will serve; `None`: unknown.
    pub(super) fn serving_nodes(self, service: &ResourceId) -> Option<Vec<&'a NodeName>> {
        Some(self.0.ok()?.resource(service)?.serving_nodes().into_iter().collect())
    }

    /// Whether a volume will be promoted, and something will run on it.
    pub(super) fn uses(self, volume: &StartingVolume<'_>, lineup: &Lineup<'_>) -> bool {
        let Ok(forecast) = self.0 else {
            let is_usable = volume.keeper(&volume.running).is_some() && volume.quorum_hindrance().is_none();
            return is_usable && causes::of_cluster(lineup).is_none();
        };
        let is_promoted =
            forecast.resource(&volume.managed.clone).is_some_and(|clone| !clone.serving_nodes().is_empty());
        let dependents = &volume.managed.dependents;
        let mut parts = dependents.iter().filter_map(|id| forecast.resource(id)).flat_map(Item::primitives);
        is_promoted && (dependents.is_empty() || parts.any(|part| !part.on.is_empty()))
    }

    /// Says which services will not run, and why.
    pub(super) fn report_down(
        self,
        draft: &mut PlanDraft<'_>,
        lineup: &Lineup<'_>,
        volumes: &[StartingVolume<'_>],
        level: RemarkLevel,
    ) {
        for service in self.services(lineup).into_iter().filter(|service| service.serving_nodes().is_empty()) {
            let hindrance = causes::of_service(service, lineup, volumes);
            draft.remark(level, format!("{} would not run: {}", service.id(), hindrance.cause), hindrance.fix);
        }
        if self.0.is_err() {
            let of_volumes = volumes.iter().filter_map(|volume| causes::of_volume(volume, lineup));
            for hindrance in causes::of_cluster(lineup).into_iter().chain(of_volumes) {
                draft.remark(level, format!("services would not run: {}", hindrance.cause), hindrance.fix);
            }
        }
    }

    /// Says which services will run where, and waits for them. `conditions`: what that depends on, and cannot be known now.
    pub(super) fn await_services(
        self,
        draft: &mut PlanDraft<'_>,
        lineup: &Lineup<'_>,
        volumes: &[StartingVolume<'_>],
        conditions: &[String],
    ) {
        let state = match self.0 {
            Ok(forecast) => {
                if !forecast.fenced.is_empty() {
                    draft.remark(
                        RemarkLevel::Raise,
                        format!("the cluster would fence {}", names(&forecast.fenced)),
                        Fix::default(),
                    );
                }
                let mut running = self.services(lineup);
                running.retain(|service| !service.serving_nodes().is_empty());
                if let Some(join) = join_step(draft.situation, lineup, volumes) {
                    draft.request = PreviewRequest::Copy(vec![join]);
                } else {
                    draft.remarks.splice(0..0, running.iter().map(|service| will_run(service, volumes, conditions)));
                    draft.request =
                        PreviewRequest::None(format!("by the scheduler, on the CIB of {}", lineup.leader.node));
                }
                StackState::ServicesUp(running.iter().map(|service| service.id().clone()).collect())
            }
            Err(why) => {
                draft.warn(format!("unknown which services would run: {why}"));
                if causes::of_cluster(lineup).is_some() {
                    StackState::ServicesUp(Vec::new())
                } else {
                    StackState::ServicesRun
                }
            }
        };
        if state != StackState::ServicesUp(Vec::new()) {
            draft.wait_long_for(state.clone());
            draft.expected.push(Expect::Stack(state));
        }
    }
}

/// The preview of nodes that only join a cluster that serves. Its forecast is that of any action, so it has a move back.
fn join_step(situation: Situation<'_>, lineup: &Lineup<'_>, volumes: &[StartingVolume<'_>]) -> Option<PreviewStep> {
    let is_serving = lineup.outset == Outset::Active
        && situation.is_fresh()
        && situation.unclean().is_empty()
        && !lineup.cib().stop.stops_all
        && volumes.iter().all(|volume| volume.is_served(lineup) && volume.split_brain().is_none());

    let joiners = lineup.nodes.iter().filter(|(_, member)| !member.runs_pacemaker());
    let events: Vec<_> = joiners.flat_map(|(node, _)| [NODE_UP.to_owned(), node.to_string()]).collect();
    (is_serving && !events.is_empty()).then_some(PreviewStep::Plan(events))
}

/// The scheduler's choice, then the other nodes that may be promoted: the agent that reports its score first wins, also
/// during the resync of its copy.
fn places(service: &Item, volumes: &[StartingVolume<'_>]) -> String {
    let chosen = service.serving_nodes();
    let needed: Vec<_> = volumes.iter().filter(|volume| volume.carries(service.id())).collect();
    let rivals = needed.first().into_iter().flat_map(|volume| &volume.running).filter(|node| {
        !chosen.contains(*node) && needed.iter().all(|volume| volume.user.is_none() && may_promote(volume, node))
    });
    rivals.fold(names(service.serving_nodes()), |places, node| format!("{places} or {node}"))
}

/// The handler's constraint does not count: it goes with the resync, which can end before the promotion.
fn may_promote(volume: &StartingVolume<'_>, node: &NodeName) -> bool {
    volume.running.contains(node) && !volume.parted.contains(&node)
}

fn will_run(service: &Item, volumes: &[StartingVolume<'_>], conditions: &[String]) -> Remark {
    let mut conditions = conditions.to_vec();
    if service.is_promotable() && !service.primitives().any(Primitive::is_drbd) {
        conditions.push("its agent promotes it".to_owned());
    }
    let condition = if conditions.is_empty() { String::new() } else { format!(", if {}", conditions.join(" and ")) };
    Remark::new(RemarkLevel::Note, format!("{} would run on {}{condition}", service.id(), places(service, volumes)))
}
