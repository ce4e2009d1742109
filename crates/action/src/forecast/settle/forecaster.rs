//! Examines the answer of the scheduler round by round, and asks again when an agent would change the course.

use std::collections::BTreeSet;

use super::attributes::{AgentContext, Attributes, CatchUp};
use super::failures::{Elsewhere, FailedStart, Operations};
use super::measures::Measures;
use super::roles::{FailedMonitor, ResumedMonitors};
use super::rounds::{NODE_DOWN, NODE_UP, Round, RoundKind, append, fail_start, set_score, steps_of, with_repeats};
use super::transition::{PlacedPrimitive, Transition};
use super::{
    BadStage, Deferred, FailingTask, Forecast, ForecastInputs, ForeseenFailure, handover, interrupted_in,
    interrupted_services,
};
use crate::model::tools::chain::{Chains, VolumeChain};
use crate::model::units::joined;
use crate::model::{ChangeKind, NodeKind, NodeName, NodeState, Placement, PreviewOutput, Primitive, Simulation, Text};
use crate::observe::{OpenEnd, PreviewReading, chains};
use crate::situation::Situation;
use crate::situation::change::PreviewStep;

/// The most runs of the preview program after the first one. Each stage after the second adds one.
const MOST_FURTHER_RUNS: usize = 4;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ForecastNeed {
    /// A run of the preview program, for [`Forecaster::answered`].
    Simulation(Vec<PreviewStep>),
    /// The disks of the nodes, in [`ForecastInputs::disks`].
    Disks,
}

/// A forecast in the making.
#[derive(Debug, Clone)]
pub struct Forecaster {
    pub inputs: ForecastInputs,
    /// The rounds that `output` answers.
    answered: Vec<Round>,
    output: PreviewOutput,
    /// The rounds as they should be, by what has been examined.
    wanted: Vec<Round>,
    runs_left: usize,
    /// The number of examined rounds.
    examined: usize,
    /// The placement after these rounds.
    placement: Placement,
    lost: BTreeSet<NodeName>,
    present: Chains,
    chains: Chains,
    attributes: Attributes,
    measures: Measures,
    catch_up: CatchUp,
    forecast: Forecast,
}

/// A finished forecast, with one simulation for each requested stage. That simulation includes the reactions to its stage.
#[derive(Debug, Clone)]
pub struct Settled {
    pub output: PreviewOutput,
    pub forecast: Forecast,
}

impl Forecast {
    /// What the agents do with one plan of the scheduler, after the loss of some nodes.
    pub(in crate::forecast) fn of_first_round(
        simulation: &Simulation,
        lost: &[NodeName],
        inputs: ForecastInputs,
        situation: Situation<'_>,
    ) -> Self {
        let mut forecaster =
            Forecaster::new(&[PreviewStep::Plan(Vec::new())], PreviewReading::default(), inputs, situation);
        forecaster.lost.extend(lost.iter().cloned());
        forecaster.inputs.disks.get_or_insert_default();
        forecaster.examine(simulation, situation);
        Self { placements: forecaster.placement, ..forecaster.forecast }
    }
}

impl Forecaster {
    /// Begins with the output of the preview program for these steps.
    pub fn new(
        steps: &[PreviewStep],
        PreviewReading { output, repeats, open_end, after_open_ends, .. }: PreviewReading,
        inputs: ForecastInputs,
        situation: Situation<'_>,
    ) -> Self {
        let present = match &inputs.cib {
            Some(cib) => chains(cib.configuration(), situation.cluster),
            None => Chains { volumes: volumes_in_status(situation), ..Chains::default() },
        };
        let mut chains = inputs.new_chains.clone().unwrap_or_else(|| present.clone());
        // A deleted volume is stopped first.
        let kept: BTreeSet<_> = chains.volumes.iter().map(|volume| volume.primitive.clone()).collect();
        chains.volumes.extend(present.volumes.iter().filter(|volume| !kept.contains(&volume.primitive)).cloned());

        let stages = Round::requested_by(steps);
        let rounds = with_repeats(&stages, &repeats);
        let open_end = lasting(open_end, &after_open_ends, &rounds);
        let lost = situation.nodes().into_iter().filter(|node| situation.state(node).is_some_and(NodeState::is_gone));
        Self {
            forecast: Forecast { unsettled: defect(&output, rounds.len()), open_end, ..Forecast::default() },
            inputs,
            answered: rounds.clone(),
            output,
            wanted: rounds,
            runs_left: MOST_FURTHER_RUNS + stages.len().saturating_sub(2),
            examined: 0,
            placement: situation.placements(),
            lost: lost.filter(|node| situation.is_member(node)).cloned().collect(),
            present,
            chains,
            attributes: Attributes::default(),
            measures: Measures::default(),
            catch_up: CatchUp::default(),
        }
    }

    /// Goes on as far as the answers allow; `None`: it is ready for [`Self::finish`].
    pub fn advance(&mut self, situation: Situation<'_>) -> Option<ForecastNeed> {
        while let Some(simulation) = self.next_simulation() {
            if !self.examine(&simulation, situation) {
                return Some(ForecastNeed::Disks);
            }
            let steps = steps_of(&self.wanted);
            if self.forecast.unsettled.is_some() || steps == steps_of(&self.answered) {
                self.wanted.clone_from(&self.answered);
            } else if self.runs_left == 0 {
                self.give_up(format!("still changing after {} rounds", self.answered.len()));
            } else {
                self.runs_left -= 1;
                return Some(ForecastNeed::Simulation(steps));
            }
        }
        None
    }

    /// Takes the output of the run that was asked for. If it is incomplete, the earlier one counts.
    pub fn answered(&mut self, PreviewReading { output, repeats, open_end, after_open_ends, .. }: PreviewReading) {
        let rounds = with_repeats(&self.wanted, &repeats);
        if let Some(why) = defect(&output, rounds.len()) {
            self.forecast.open_end = self.forecast.open_end.max(open_end);
            return self.give_up(why);
        }
        // The plan stays bound to the first version, for which the earlier rounds were examined.
        self.output.simulations = output.simulations;
        self.forecast.open_end = lasting(open_end, &after_open_ends, &rounds);
        self.wanted.clone_from(&rounds);
        self.answered = rounds;
    }

    /// Asks the scheduler no more.
    pub fn give_up(&mut self, why: impl Into<Text>) {
        self.forecast.unsettled.get_or_insert_with(|| why.into());
        self.wanted.clone_from(&self.answered);
    }

    pub fn finish(self, situation: Situation<'_>) -> Settled {
        let Self { mut output, mut forecast, catch_up, .. } = self;
        let mut deferred: Option<Simulation> = None;
        let (mut lacks_result, mut has_start) = (false, true);
        for (round, simulation) in self.answered.iter().zip(core::mem::take(&mut output.simulations)) {
            // After a plan without a result, the next stage starts from a state that the cluster has left.
            has_start &= !(lacks_result && round.kind == RoundKind::Requested);
            lacks_result |= simulation.status_stays;
            let changes = simulation.changes.as_deref().filter(|_| has_start).unwrap_or_default();
            // In a later round, the failure is one that the action causes.
            let is_first = output.simulations.is_empty();
            forecast.has_recovery |= is_first && changes.iter().any(|change| change.kind == ChangeKind::Recover);
            let services = interrupted_services(changes, &forecast.fenced, situation);
            forecast.interrupted.extend(services.into_iter().map(|service| service.id().clone()));
            match (round.kind, output.simulations.last_mut(), &mut deferred) {
                (RoundKind::Deferred, _, Some(earlier)) => append(earlier, simulation),
                (RoundKind::Deferred, _, None) => deferred = Some(simulation),
                (RoundKind::Reaction, Some(stage), _) => {
                    forecast.later.extend(changes.iter().cloned());
                    append(stage, simulation);
                }
                _ => output.simulations.push(simulation),
            }
        }

        forecast.deferred = deferred.filter(has_effect).map(|simulation| Deferred {
            condition: joined(&catch_up.conditions, " and "),
            is_certain: !catch_up.has_unknown_agent,
            simulation,
        });
        let deprived = forecast.deprived.keys().filter_map(|instance| situation.find(&instance.resource));
        forecast.interrupted.extend(deprived.map(|found| found.root.id().clone()));
        if let Some(end) = forecast.open_end.filter(|end| end.never_settles()) {
            forecast.unsettled = Some(Text::new(end.description()));
        }
        if forecast.unsettled.is_some() {
            forecast.old_copies.extend(self.attributes.offered);
        }
        forecast.placements = self.placement;
        // Until its fencing, the scheduler shows resources on a lost node.
        for places in forecast.placements.values_mut() {
            places.retain(|(node, _)| !self.lost.contains(node));
        }
        Settled { output, forecast }
    }

    fn next_simulation(&self) -> Option<Simulation> {
        let simulations = &self.output.simulations;
        let has_start = simulations.iter().take(self.examined).all(|earlier| !earlier.status_stays);
        match simulations.get(self.examined).filter(|next| next.changes.is_some() && has_start) {
            None if self.examined == 0 => {
                Some(Simulation { changes: Some(self.inputs.assumed.clone()), ..Simulation::default() })
            }
            next => next.cloned(),
        }
    }

    /// Examines the next round, and changes the wanted rounds; `false`: that needs the disks first.
    fn examine(&mut self, simulation: &Simulation, situation: Situation<'_>) -> bool {
        let round = self.answered.get(self.examined).cloned().unwrap_or(Round::new(RoundKind::Requested, Vec::new()));
        let victims = self.inputs.victims.iter().filter(|_| self.examined == 0);
        let killed: BTreeSet<_> = victims.chain(simulation.fenced_nodes()).cloned().collect();
        self.lost.retain(|node| round.nodes_after(NODE_UP).all(|joined| joined != *node));
        if self.inputs.is_of_returns && round.kind == RoundKind::Requested {
            self.lost.retain(|node| !self.inputs.victims.contains(node));
        }
        self.lost.extend(killed.iter().cloned().chain(round.nodes_after(NODE_DOWN)));
        let recovered = recovered_guests(simulation, &self.lost, situation);
        let transition = Transition::of(simulation, &self.placement, &self.lost, &recovered);
        let context = AgentContext { volumes: &self.chains.volumes, inputs: &self.inputs, situation };
        if self.inputs.disks.is_none() && context.needs_disks(&transition) {
            return false;
        }

        let operations = Operations {
            transition: &transition,
            before: &self.placement,
            earlier: &self.forecast.failures,
            fenced: &self.forecast.fenced,
            chains: &self.chains,
            present: &self.present,
            inputs: &self.inputs,
            situation,
        };
        let mut stops = operations.failed_stops();
        let mut starts = operations.failed_starts();
        let uses = operations.uses_of_mounts();
        stops.extend(uses.failed_stops);
        self.forecast.unchecked.extend(operations.unchecked());
        self.forecast.endangered.extend(operations.endangered());
        self.forecast.ended_mounts.extend(operations.ended_mounts());
        self.forecast.deprived.extend(operations.deprived());
        self.forecast.killed_programs.extend(uses.killed);
        self.forecast.assumptions.extend(uses.unchecked);
        self.forecast.unchecked.extend(uses.unchecked_fencings);

        if self.forecast.first_bad_stage.is_none() {
            let failure = stops.first().or(starts.first().map(|start| &start.failure));
            self.forecast.first_bad_stage = self.bad_stage(failure, &killed);
        }

        // Nothing of the plan follows a failed stop, so the round is planned again with that failure.
        let is_fencing_on = situation.status().is_some_and(|status| status.options.fencing_enabled != Some(false));
        if self.forecast.unsettled.is_some() && is_fencing_on {
            self.forecast.fenced.extend(stops.iter().map(|stop| stop.node.clone()));
        }
        stops.retain(|stop| !self.forecast.failures.contains(stop));
        self.forecast.failures.extend(stops.iter().cloned());
        if let Some(again) =
            self.wanted.get_mut(self.examined).filter(|_| !stops.is_empty() && self.forecast.unsettled.is_none())
        {
            for stop in stops {
                again.inject(&PlacedPrimitive::new(&stop.resource, &stop.node), "stop_0", 1);
            }
            return true;
        }

        self.forecast.fenced.extend(killed.iter().cloned());
        let kind = round.kind.of_sequel();
        let mut reaction = Round::new(kind, self.attributes.after(&transition, context, &mut self.forecast));
        let end =
            self.output.simulations.last().and_then(|last| Some(last.after.as_ref()?.placements())).unwrap_or_default();
        reaction.steps.extend(self.measures.after(&transition, &end, context, &mut self.forecast));
        reaction.steps.extend(handover::scores_after(&transition, situation, &mut self.forecast));
        handover::follow_repromotions(&transition, &mut reaction, situation, &mut self.forecast);
        // The scheduler leaves unmanaged resources on a lost node, and all of them if it lacks the quorum to fence that node.
        // The fencing erases them.
        for node in killed.iter().filter(|node| situation.is_member(node)) {
            let is_left = round.ends_quorum() && simulation.fenced_nodes().all(|fenced| fenced != node);
            if is_left || !situation.still_on(node).iter().all(|own| own.managed) {
                reaction.events.extend([NODE_DOWN.to_owned(), node.to_string()]);
            }
        }
        self.note_interruptions(simulation, situation);
        self.leave_nodes_open(&killed, &transition, situation);
        self.forecast.ends_quorum |= round.ends_quorum();
        self.add_failed_monitors(&mut reaction, simulation, &transition, situation);
        starts.retain(|start| !self.forecast.failures.contains(&start.failure));
        self.lost.retain(|node| !recovered.contains(node));
        self.placement = transition.after;
        self.examined += 1;

        self.add_reactions(reaction, starts, situation);
        if kind != RoundKind::Deferred {
            self.plan_catch_up(situation);
        }
        true
    }

    /// The stage of the examined round, if that has a failure or a new fencing.
    fn bad_stage(&self, failure: Option<&ForeseenFailure>, killed: &BTreeSet<NodeName>) -> Option<BadStage> {
        let begun = self.answered.iter().take(self.examined + 1).filter(|own| own.kind == RoundKind::Requested);
        let number = begun.count().saturating_sub(1);
        let fenced = killed - &self.forecast.fenced;
        let is_intended = number == 0 && !self.inputs.victims.is_empty();
        (!is_intended && (failure.is_some() || !fenced.is_empty())).then(|| BadStage {
            number,
            failure: failure.cloned(),
            fenced,
        })
    }

    /// A service can migrate in one round, and be restarted on its new node in the next.
    fn note_interruptions(&mut self, simulation: &Simulation, situation: Situation<'_>) {
        if self.examined == 0 {
            return;
        }
        for root in interrupted_in(&self.placement, simulation.changes.as_deref().unwrap_or_default(), situation) {
            if !root.serving_nodes().is_empty() && !root.primitives().all(Primitive::is_drbd) {
                self.forecast.interrupted.insert(root.id().clone());
            }
        }
    }

    /// The resources of a fenced Remote node wait for its connection. They go elsewhere only after that has failed on each member.
    fn leave_nodes_open(&mut self, killed: &BTreeSet<NodeName>, transition: &Transition, situation: Situation<'_>) {
        let remotes = killed.iter().filter(|node| situation.member(node).is_some_and(|it| it.kind == NodeKind::Remote));
        for remote in remotes {
            for PlacedPrimitive { resource, node } in &transition.started {
                if PlacedPrimitive::new(resource, remote).role_in(&self.placement).is_some() {
                    self.forecast.rivals.entry(resource.clone()).or_default().extend([node.clone(), remote.clone()]);
                }
            }
        }
    }

    fn add_failed_monitors(
        &mut self,
        reaction: &mut Round,
        simulation: &Simulation,
        transition: &Transition,
        situation: Situation<'_>,
    ) {
        let monitors = ResumedMonitors { simulation, transition, skeleton: &self.output.skeleton, situation };
        let failing = self.chains.volumes.iter().flat_map(|volume| monitors.failing(volume));
        for FailedMonitor { failure, interval_ms, exit_code } in failing {
            if !self.forecast.failures.contains(&failure) {
                let instance = PlacedPrimitive::new(&failure.resource, &failure.node);
                reaction.inject(&instance, &format!("monitor_{interval_ms}"), exit_code);
                self.forecast.failures.push(failure);
            }
        }
    }

    fn add_reactions(&mut self, mut reaction: Round, starts: Vec<FailedStart>, situation: Situation<'_>) {
        let mut then = Round::new(reaction.kind, Vec::new());
        for FailedStart { failure, elsewhere, unpromoted } in starts {
            let others =
                situation.nodes().into_iter().filter(|node| **node != failure.node && !self.lost.contains(*node));
            let on_others = others.filter_map(|node| fail_start(situation, &failure.resource, node));
            match elsewhere {
                Elsewhere::NotTried => reaction.steps.extend(on_others),
                Elsewhere::FailsToo if failure.task == FailingTask::Start => then.steps.extend(on_others),
                Elsewhere::FailsToo | Elsewhere::MayWork => {}
            }
            reaction.steps.extend(fail_start(situation, &failure.resource, &failure.node));
            reaction
                .steps
                .extend(unpromoted.and_then(|agent| set_score(situation, &agent, &failure.node, "-INFINITY")));
            self.forecast.failures.push(failure);
        }

        let mut position = self.examined.min(self.wanted.len());
        while self.wanted.get(position).is_some_and(Round::is_repeat) {
            position += 1;
        }
        for mut round in [reaction, then] {
            let so_far = self.wanted.iter().take(position + 1).filter(|own| own.kind == round.kind);
            let known: Vec<_> = so_far.flat_map(|own| &own.steps).collect();
            round.steps.retain(|step| !known.contains(&step));
            if !round.is_empty() {
                self.wanted.insert(position, round);
                position += 1;
            }
        }
    }

    /// Makes the last round the one after the resyncs. That waits for the last other round, unless a run is due anyway.
    fn plan_catch_up(&mut self, situation: Situation<'_>) {
        let is_last = self.wanted.get(self.examined).is_none_or(|next| next.kind == RoundKind::Deferred);
        if !is_last && self.wanted == self.answered {
            return;
        }

        let context = AgentContext { volumes: &self.chains.volumes, inputs: &self.inputs, situation };
        self.catch_up = self.attributes.catch_up(&self.placement, context);
        self.wanted.retain(|round| round.kind != RoundKind::Deferred);
        if !self.catch_up.steps.is_empty() {
            self.wanted.push(Round::new(RoundKind::Deferred, self.catch_up.steps.clone()));
        }
    }
}

/// A reaction plans again whatever the round before has left open, so only a fault of the cluster lasts beyond it.
fn lasting(open_end: Option<OpenEnd>, after_open_ends: &[usize], rounds: &[Round]) -> Option<OpenEnd> {
    let is_reaction = |position: &usize| rounds.get(*position).is_some_and(|round| round.kind == RoundKind::Reaction);
    open_end.filter(|end| end.never_settles() || !after_open_ends.iter().all(is_reaction))
}

/// Why an output does not answer this many rounds.
fn defect(output: &PreviewOutput, rounds: usize) -> Option<Text> {
    let simulations = &output.simulations;
    let has_plans = simulations.len() == rounds && simulations.iter().all(|round| round.changes.is_some());
    let has_states = simulations.iter().rev().skip(1).all(|round| !round.status_stays);
    let lack = (!has_plans || !has_states).then(|| Text::new("crm_simulate printed no resulting state"));
    output.failed.clone().or(lack)
}

fn has_effect(simulation: &Simulation) -> bool {
    !simulation.nodes.is_empty() || simulation.changes.iter().flatten().any(|change| !change.blocked)
}

/// The volumes without their users, for a configuration that cannot be read.
fn volumes_in_status(situation: Situation<'_>) -> Vec<VolumeChain> {
    let clones =
        situation.status().into_iter().flat_map(|status| &status.resources).filter(|root| root.is_promotable());
    let volumes = clones.filter_map(|clone| {
        let agent = clone.primitives().find(|part| part.is_drbd())?;
        let name = situation.replica_of(agent).map_or_else(|| agent.id.as_str().into(), |replica| replica.name.clone());
        Some(VolumeChain {
            primitive: agent.id.clone(),
            clone: clone.id().clone(),
            name: Some(name),
            holders: Vec::new(),
        })
    });
    volumes.collect()
}

/// The lost guest nodes that a plan brings back. Each returns with its connection, which has the same name.
fn recovered_guests(
    simulation: &Simulation,
    lost: &BTreeSet<NodeName>,
    situation: Situation<'_>,
) -> BTreeSet<NodeName> {
    let is_guest = |node: &NodeName| situation.status().and_then(|status| status.resource_of_guest(node)).is_some();
    let is_connected = |node: &NodeName| {
        let mut changes = simulation.changes.iter().flatten().filter(|own| own.resource.as_str() == node.as_str());
        changes.any(|change| !change.blocked && change.kind != ChangeKind::Stop)
    };
    lost.iter().filter(|node| is_guest(node) && is_connected(node)).cloned().collect()
}
