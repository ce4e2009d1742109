//! The promotion scores that agents set once they run: at once, and after a copy has caught up.

use std::collections::{BTreeMap, BTreeSet};

use super::copies::{Copies, CopyStanding};
use super::rounds::set_score;
use super::transition::{PlacedPrimitive, Transition, nodes_of, running_on};
use super::{Forecast, ForecastInputs, OldCopy};
use crate::model::tools::chain::VolumeChain;
use crate::model::tools::cib::CibElement;
use crate::model::tools::copies::profiles::Election;
use crate::model::{NodeName, Placement, ResourceId, Role};
use crate::situation::Situation;
use crate::situation::change::PreviewStep;
use crate::situation::command::native;

/// Stands for the promotion score of an unknown agent. It is so low that only a constraint moves the promoted role there.
const LEAST_SCORE: &str = "1";

/// The agents of databases prefer their last primary by about this score.
const PRIMARY_SCORE: &str = "1001";

/// What the agents have set in the rounds so far.
#[derive(Debug, Clone, Default)]
pub(super) struct Attributes {
    standings: BTreeMap<PlacedPrimitive, CopyStanding>,
    /// The instances of other agents that have started.
    started: BTreeSet<PlacedPrimitive>,
    /// Those of them that have joined a promoted instance, and may need time before they can take over.
    joined: BTreeSet<PlacedPrimitive>,
    /// All instances that have started, also those that run now.
    restarted: BTreeSet<PlacedPrimitive>,
    /// The old copies that the last round has offered for promotion.
    pub(super) offered: Vec<OldCopy>,
}

/// What the agents have to go by.
#[derive(Clone, Copy)]
pub(super) struct AgentContext<'a> {
    pub(super) volumes: &'a [VolumeChain],
    pub(super) inputs: &'a ForecastInputs,
    pub(super) situation: Situation<'a>,
}

/// What changes in the CIB when the copies have caught up.
#[derive(Debug, Clone, Default)]
pub(super) struct CatchUp {
    pub(super) steps: Vec<PreviewStep>,
    pub(super) conditions: BTreeSet<String>,
    pub(super) has_unknown_agent: bool,
}

impl<'a> AgentContext<'a> {
    /// Whether a transition starts or promotes a copy that only the disks tell about.
    pub(super) fn needs_disks(self, transition: &Transition) -> bool {
        self.copies(&transition.after).any(|copies| {
            nodes_of(&transition.started, copies.primitive).any(|node| copies.is_new(node))
                || nodes_of(&transition.promoted, copies.primitive).any(|node| !copies.is_current(node))
        })
    }

    fn copies<'p>(self, placement: &'p Placement) -> impl Iterator<Item = Copies<'p>>
    where
        'a: 'p,
    {
        self.volumes.iter().filter_map(move |volume| {
            Some(Copies {
                name: volume.name.as_ref()?,
                primitive: &volume.primitive,
                running: running_on(placement, &volume.primitive),
                disks: self.inputs.disks.as_ref(),
                situation: self.situation,
            })
        })
    }

    pub(super) fn configured(self, id: &ResourceId) -> Option<CibElement<'a>> {
        self.inputs.cib.as_ref()?.root().section("resources")?.find(id)
    }

    fn set_standing(self, id: &ResourceId, node: &NodeName, standing: CopyStanding) -> Option<PreviewStep> {
        set_score(
            self.situation,
            id,
            node,
            standing.score(self.configured(id).and_then(|own| own.parameter("adjust_master_score"))),
        )
    }

    /// Whether a copy has the promotion score of a standing.
    fn has_score(self, id: &ResourceId, node: &NodeName, standing: CopyStanding) -> bool {
        let score = standing.score(self.configured(id).and_then(|own| own.parameter("adjust_master_score")));
        self.situation.cluster.promotion_score(id, node) == Some(score)
    }

    /// Whether the promotion score of an UpToDate copy is still that from before its resync. The next monitor or promotion raises it.
    fn has_low_score(self, id: &ResourceId, node: &NodeName) -> bool {
        !self.inputs.is_of_returns && self.has_score(id, node, CopyStanding::CatchingUp)
    }
}

impl Attributes {
    /// What the agents set after a transition. Adds the copies that are old or wait to the forecast.
    pub(super) fn after(
        &mut self,
        transition: &Transition,
        context: AgentContext<'_>,
        forecast: &mut Forecast,
    ) -> Vec<PreviewStep> {
        let mut steps = Vec::new();
        self.offered.clear();
        for copies in context.copies(&transition.after) {
            let has_primary = copies
                .running
                .iter()
                .any(|node| PlacedPrimitive::new(copies.primitive, node).is_promoted_in(&transition.after));
            let has_start = nodes_of(&transition.started, copies.primitive).any(|node| copies.is_new(node));
            let starting: BTreeSet<_> = nodes_of(&transition.started, copies.primitive).cloned().collect();
            if starting.len() > 1 && starting.len() == copies.running.len() {
                forecast.rivals.insert(copies.primitive.clone(), starting);
            }

            for node in &copies.running {
                let instance = PlacedPrimitive::new(copies.primitive, node);
                let is_promoted = transition.promoted.contains(&instance);
                if (has_start || is_promoted) && (copies.is_new(node) || !copies.is_good(node)) {
                    steps.extend(self.new_score(&copies, node, has_start, context, forecast));
                } else if is_promoted && context.has_low_score(copies.primitive, node) {
                    self.standings.insert(instance.clone(), CopyStanding::Complete);
                    steps.extend(context.set_standing(copies.primitive, node, CopyStanding::Complete));
                }

                let is_usable = self.standings.get(&instance) != Some(&CopyStanding::Unusable);
                let old = copies.old_copy(node).filter(|old| is_usable && !forecast.old_copies.contains(old));
                if is_promoted {
                    forecast.old_copies.extend(old);
                } else if self.standings.contains_key(&instance) && !has_primary {
                    self.offered.extend(old);
                }
            }
        }

        for instance in &transition.started {
            steps.extend(self.of_other_agent(instance, transition, context, forecast));
        }
        self.note_promotions(transition, context, forecast);
        steps
    }

    /// Where a start sets new scores, any instance can win the promotion that follows it.
    fn note_promotions(&mut self, transition: &Transition, context: AgentContext<'_>, forecast: &mut Forecast) {
        self.restarted.extend(transition.started.iter().cloned());
        let of_database = |instance: &PlacedPrimitive| {
            let set = context.situation.cluster.databases().of(&instance.resource)?;
            Some(PlacedPrimitive::new(&set.name, &instance.node))
        };
        forecast.left.extend(transition.demoted.iter().chain(&transition.stopped).filter_map(of_database));
        forecast.started.extend(transition.started.iter().filter_map(of_database));
        let is_volume = |id: &ResourceId| context.volumes.iter().any(|volume| volume.primitive == *id);
        for instance in transition.promoted.iter().filter(|instance| !is_volume(&instance.resource)) {
            let id = ResourceId::new(instance.resource.without_instance());
            forecast.promoted.insert(PlacedPrimitive::new(&id, &instance.node), true);
            let set = context.situation.cluster.databases().of(&id);
            if set.is_some_and(|set| set.profile.election == Election::ByStart) && self.restarted.contains(instance) {
                for node in running_on(&transition.after, &instance.resource) {
                    forecast.promoted.entry(PlacedPrimitive::new(&id, node)).or_insert(false);
                }
            }
        }
    }

    /// Without a start, a running copy has its score already, unless it loses its peer.
    fn new_score(
        &mut self,
        copies: &Copies<'_>,
        node: &NodeName,
        has_start: bool,
        context: AgentContext<'_>,
        forecast: &mut Forecast,
    ) -> Option<PreviewStep> {
        let Some(standing) = copies.standing(node) else {
            let name = copies.name;
            forecast.unchecked.insert(format!("promotion of {name} on {node} not checked: its disk cannot be read"));
            return None;
        };
        let is_unusable = standing == CopyStanding::Unusable;
        if !(has_start || is_unusable)
            || self.standings.insert(PlacedPrimitive::new(copies.primitive, node), standing) == Some(standing)
        {
            return None;
        }

        forecast.waiting_copies.extend(copies.waiting(node).filter(|_| is_unusable && has_start));
        context.set_standing(copies.primitive, node, standing)
    }

    fn of_other_agent(
        &mut self,
        instance: &PlacedPrimitive,
        transition: &Transition,
        context: AgentContext<'_>,
        forecast: &Forecast,
    ) -> Option<PreviewStep> {
        let PlacedPrimitive { resource, node } = instance;
        let is_promotable = instance.role_in(&transition.after) == Some(&Role::Unpromoted);
        if !is_promotable || context.volumes.iter().any(|volume| volume.primitive == *resource) {
            return None;
        }

        let cluster = context.situation.cluster;
        let keeps_score = if context.situation.primitives().any(|part| part.id == *resource && part.on.contains(node)) {
            // The copy of the CIB still has the attributes of an instance that restarts. A victim returns with its scores.
            !forecast.fenced.contains(node) || context.inputs.victims.contains(node)
        } else {
            // A score without an instance is a permanent one. That of a guest node can be its host's.
            let has_score = context.situation.is_member(node) && cluster.promotion_score(resource, node).is_some();
            let is_by_score =
                cluster.databases().of(resource).is_none_or(|set| set.profile.election == Election::ByScore);
            has_score && is_by_score && cluster.veto(resource, node).is_none()
        };
        if keeps_score || !self.started.insert(instance.clone()) {
            return None;
        }
        if transition.after.get(resource)?.iter().any(|(_, role)| *role == Role::Promoted) {
            if context.inputs.is_of_returns {
                return set_score(context.situation, resource, node, LEAST_SCORE);
            }
            self.joined.insert(instance.clone());
            return None;
        }
        let running = running_on(&transition.after, resource);
        let score = match cluster.databases().of(resource) {
            Some(set) if set.last_primary.as_ref() == Some(node) => PRIMARY_SCORE,
            Some(set) if !cluster.published(set, node).may_be_first() => return None,
            Some(set) if set.profile.election == Election::All && set.awaited().any(|own| !running.contains(own)) => {
                return None;
            }
            _ => LEAST_SCORE,
        };
        set_score(context.situation, resource, node, score)
    }

    /// What changes when the copies that run in this placement have caught up: their scores, and DRBD's fence constraint.
    pub(super) fn catch_up(&self, placement: &Placement, context: AgentContext<'_>) -> CatchUp {
        let mut catch_up = CatchUp::default();
        for copies in context.copies(placement) {
            let is_connected = context.inputs.connected.as_ref() == Some(copies.name);
            for node in copies.running.iter().filter(|node| self.catches_up(&copies, node, is_connected, context)) {
                catch_up.conditions.insert(format!("after the resync of {}", copies.name));
                catch_up.steps.extend(context.set_standing(copies.primitive, node, CopyStanding::Complete));

                let is_resynced = is_connected || !copies.is_good(node);
                let locations = context.situation.locations().into_iter().flatten();
                let fences = locations.filter(|own| is_resynced && own.fenced_drbd() == Some(copies.name.as_str()));
                catch_up.steps.extend(fences.map(|own| PreviewStep::Try(native::remove_constraint(&own.id))));
            }
        }

        for PlacedPrimitive { resource, node } in
            self.joined.iter().filter(|instance| instance.role_in(placement).is_some())
        {
            catch_up.conditions.insert(format!("once {resource} can be promoted on {node}"));
            catch_up.steps.extend(set_score(context.situation, resource, node, LEAST_SCORE));
            catch_up.has_unknown_agent = true;
        }
        catch_up
    }

    fn catches_up(&self, copies: &Copies<'_>, node: &NodeName, is_connected: bool, context: AgentContext<'_>) -> bool {
        match self.standings.get(&PlacedPrimitive::new(copies.primitive, node)) {
            Some(standing) => *standing == CopyStanding::CatchingUp,
            None if is_connected => !copies.is_current(node),
            None if copies.is_good(node) => context.has_low_score(copies.primitive, node),
            None => copies.is_resync_target(node) && copies.standing(node) == Some(CopyStanding::CatchingUp),
        }
    }
}

/// Gives a DRBD copy its full promotion score, for an action that waits for the resync before its next command.
pub(crate) fn score_after_resync(situation: Situation<'_>, agent: &ResourceId, node: &NodeName) -> Option<PreviewStep> {
    let inputs = ForecastInputs { cib: situation.cluster.whole_cib().cloned(), ..ForecastInputs::default() };
    AgentContext { volumes: &[], inputs: &inputs, situation }.set_standing(agent, node, CopyStanding::Complete)
}

/// Gives each running DRBD copy its full promotion score. One that has just returned has a lower one until its next monitor.
pub(in crate::forecast) fn full_scores(situation: Situation<'_>) -> Vec<PreviewStep> {
    let inputs = ForecastInputs { cib: situation.cluster.whole_cib().cloned(), ..ForecastInputs::default() };
    let context = AgentContext { volumes: &[], inputs: &inputs, situation };
    let agents = situation.primitives().filter(|part| part.is_drbd());
    let copies = agents.flat_map(|part| part.on.iter().map(|node| (&part.id, node)));
    let low = copies.filter(|(id, node)| {
        situation.cluster.promotion_score(id, node).is_some() && !context.has_score(id, node, CopyStanding::Complete)
    });
    low.filter_map(|(id, node)| context.set_standing(id, node, CopyStanding::Complete)).collect()
}

/// The scores of the instances on a node after its return. An instance of another agent than DRBD's has its high score only while
/// it is promoted, and returns as any new instance does. The others get theirs again if a fencing has erased them.
pub(in crate::forecast) fn scores_at_return(
    node: &NodeName,
    is_fenced: bool,
    situation: Situation<'_>,
) -> Vec<PreviewStep> {
    let inputs = ForecastInputs { cib: situation.cluster.whole_cib().cloned(), ..ForecastInputs::default() };
    let context = AgentContext { volumes: &[], inputs: &inputs, situation };
    let scores = situation.primitives().filter(|part| part.on.contains(node)).filter_map(|part| {
        if part.role == Role::Promoted && !part.is_drbd() {
            return set_score(situation, &part.id, node, LEAST_SCORE);
        }
        let score = situation.cluster.promotion_score(&part.id, node).filter(|_| is_fenced)?;
        if part.is_drbd() {
            context.set_standing(&part.id, node, CopyStanding::Complete)
        } else {
            set_score(situation, &part.id, node, score)
        }
    });
    scores.collect()
}
