//! What a plan asks of the forecast.

use std::collections::BTreeMap;

use crate::action::intent::Intent;
use crate::action::plan::ActionPlan;
use crate::forecast::preview::change;
use crate::forecast::settle::ForecastInputs;
use crate::model::{Change, ChangeKind, Item, NodeName, ReplicaSet, Role};
use crate::situation::Situation;
use crate::situation::operands::{DrbdTask, FenceAction, StackTask, Switch};

impl ActionPlan {
    /// What the plan adds to the inputs of its forecast.
    pub fn forecast_inputs(&self, situation: Situation<'_>) -> ForecastInputs {
        let connected = match &self.intent {
            Intent::Drbd { resource, task: DrbdTask::Connect, .. } | Intent::Resolve { resource, .. } => {
                Some(resource.clone())
            }
            _ => None,
        };
        ForecastInputs {
            new_chains: self.intent.prepared_edit().map(|edit| edit.chains.clone()),
            connected,
            checks_equipment: !self.intent.is_edit(),
            assumed: self.assumed_changes(situation),
            victims: match &self.intent {
                Intent::Fence(node, FenceAction::Reboot | FenceAction::Off) => vec![node.clone()],
                _ => Vec::new(),
            },
            ..ForecastInputs::default()
        }
    }

    /// What the action does to DRBD and to the services beside it, if no constraint interferes.
    fn assumed_changes(&self, situation: Situation<'_>) -> Vec<Change> {
        let mut changes = Vec::new();
        let roots = situation.status().into_iter().flat_map(|status| &status.resources);
        for clone in roots.filter(|root| root.is_promotable()) {
            let Some(agent) = clone
                .primitives()
                .find(|part| part.is_drbd() && (part.managed != Some(false) || self.intent.resumes()))
            else {
                continue;
            };
            let primary = clone.only_node();
            // The cluster recovers a copy that was promoted by hand.
            let real = situation.replica_of(agent).filter(|_| self.intent.resumes()).into_iter();
            let by_hand = real.flat_map(ReplicaSet::primaries).filter(|node| Some(*node) != primary);
            changes.extend(by_hand.map(|node| change(ChangeKind::Stop, agent, node)));
            let is_left = primary.is_some_and(|node| self.leaves(clone, node, situation));
            if let Some(node) = primary.filter(|_| is_left) {
                let managed =
                    situation.primitives().filter(|part| part.on.contains(node) && part.managed != Some(false));
                let stopped = managed.filter(|part| !part.is_drbd() || part.id == agent.id);
                changes.extend(stopped.map(|part| change(ChangeKind::Stop, part, node)));
            }
            if primary.is_none() || is_left {
                let candidates =
                    self.candidates(clone, is_left, situation).into_iter().filter(|node| Some(*node) != primary);
                changes.extend(candidates.map(|node| change(ChangeKind::Promote, agent, node)));
            }
        }
        changes
    }

    /// Whether the action ends the promoted role of a clone on a node.
    fn leaves(&self, clone: &Item, node: &NodeName, situation: Situation<'_>) -> bool {
        let mut tied = BTreeMap::from([(clone.id().clone(), clone.id())]);
        situation.add_dependents(&mut tied);
        let is_about_a_user = self.about.iter().any(|id| tied.contains_key(id));

        match &self.intent {
            Intent::Move { to, .. } => to != node && is_about_a_user,
            Intent::Ban { node: banned, .. } | Intent::Vacate { node: banned, .. } => banned == node && is_about_a_user,
            Intent::Stop(_) | Intent::Restart(_) | Intent::Demote(_) => self.about.contains(clone.id()),
            intent => intent.stops_cluster() || intent.emptied().contains(node),
        }
    }

    /// The nodes on which the action lets the cluster promote a clone.
    fn candidates<'a>(&'a self, clone: &'a Item, is_left: bool, situation: Situation<'a>) -> Vec<&'a NodeName> {
        let running = clone.primitives().filter(|part| part.role == Role::Unpromoted).flat_map(|part| &part.on);
        let running = running.filter(|node| !self.intent.emptied().contains(node));
        let is_about_it = self.about.is_empty() || self.about.contains(clone.id());
        match &self.intent {
            Intent::Move { to, .. } if is_left => vec![to],
            Intent::Standby(nodes, Switch::Off) if !clone.is_disabled() => running.chain(nodes).collect(),
            Intent::Start(_) | Intent::PutBack { .. } | Intent::Clear(_) | Intent::Cleanup(_) if is_about_it => {
                situation.available_nodes()
            }
            Intent::Ban { .. } | Intent::Vacate { .. } | Intent::Standby(..) | Intent::Stack(StackTask::Stop(_))
                if is_left =>
            {
                running.collect()
            }
            _ if self.intent.resumes() && is_about_it => situation.available_nodes(),
            _ => Vec::new(),
        }
    }
}
