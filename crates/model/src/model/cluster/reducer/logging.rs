//! Which changes of the cluster become events.

use core::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{Cluster, FactSources};
use crate::model::cluster::event_log::history;
use crate::model::cluster::findings::Rule;
use crate::model::reports::connection::{Feed, Freshness};
use crate::model::reports::facts::{Fact, FactKey, Reported};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::wire::{NodeKey, Stamp};

/// How many DC changes are kept.
const MAX_DC_CHANGES: usize = 16;

impl Cluster {
    /// Takes what hatui has not seen from the status: at its start, and after each gap.
    fn load_history(&mut self, current: &BTreeMap<FactKey, Reported>, now: Stamp) {
        let (Some((source, freshness)), Some(status)) = (&self.state.source, &self.state.status) else { return };
        if self.logged_status.is_some() && *freshness != Freshness::Live {
            return;
        }
        let logged = self.logged_status.replace(Arc::clone(status));
        let gap_start = self.unlogged_since.take();
        let to_local_time = |node: &NodeName, second: u64| self.by_clock_of(node, second).min(now);
        match (logged, gap_start) {
            (None, _) => {
                let events = history::read(status, source, to_local_time);
                self.log.prepend(events);
            }
            (Some(logged), Some(since)) => {
                for event in history::read_new(status, &logged, since, source, to_local_time) {
                    self.log.push(event);
                }
            }
            (Some(_), None) => return,
        }

        // These are in the log now, with their own times, and must not count as changes.
        let is_told =
            |key: &FactKey| matches!(key, FactKey::Resource(_) | FactKey::Fencing(_)) && current.contains_key(key);
        self.current_facts.retain(|key, _| !is_told(key));
        for failure in status.failures.iter().filter(|failure| failure.epoch().is_some()) {
            let reported = Reported { fact: Fact::Word(failure.description().into()), source: source.clone() };
            self.current_facts.insert(FactKey::Failure(failure.resource.clone(), failure.node.clone()), reported);
        }
    }

    /// Adds the changes of the current facts to the log.
    pub(super) fn log_changes(&mut self, now: Stamp) {
        let current = self.best_facts(now);
        self.load_history(&current, now);
        if current != self.current_facts {
            self.memberships.note_joins(&self.state.nodes, now);
            for node in self.state.status.iter().flat_map(|status| self.memberships.with_known_fencing(status)) {
                let key = FactKey::Fencing(node);
                self.current_facts.extend(current.get(&key).map(|known| (key, known.clone())));
            }
            let parts = self.state.status.iter().flat_map(|status| status.primitives());
            let twice = parts.filter(|part| !self.state.active_twice(part).is_empty());
            let twice: BTreeSet<ResourceId> = twice.map(|part| part.id.clone()).collect();
            let status = self.state.status.as_deref();
            self.log.add_changes(&self.current_facts, &current, &twice, status, now);
            if let Some(status) = status {
                self.log.add_removals(&self.current_facts, &current, status, now);
            }
            self.record_dc_change(&current, now);
            self.current_facts = current;
        }
    }

    /// Adds a DC change. An election that returns the same DC is no change.
    fn record_dc_change(&mut self, facts: &BTreeMap<FactKey, Reported>, now: Stamp) {
        let Some(Fact::Word(word)) = facts.get(&FactKey::Dc).map(|facts| &facts.fact) else { return };
        let name = NodeName::new(word);
        // Each side of a split has its own DC, so a change of the source would look like an election.
        if word == "none" || self.has_finding(Rule::SplitCluster) {
            return;
        }
        let Some(before) = self.dc.replace(name.clone()).filter(|before| *before != name) else { return };
        // A drill or a rolling run takes each node away in turn.
        if self.run_mark().is_some_and(|mark| !mark.has_stopped && !mark.is_repair()) {
            return;
        }
        // A node that joins can be DC for some seconds of the election. If that repeats, it counts.
        let is_first = self.dc_returned.is_none_or(|at| now.since(at).as_secs() >= 600);
        let is_same_election = self.dc_changes.back().is_some_and(|(at, _)| now.since(*at).as_secs() < 10);
        if self.dc_before.take().is_some_and(|earlier| is_first && is_same_election && earlier == name) {
            self.dc_returned = Some(now);
            self.dc_changes.pop_back();
        } else {
            self.dc_before = Some(before);
            if self.dc_changes.len() >= MAX_DC_CHANGES {
                self.dc_changes.pop_front();
            }
            self.dc_changes.push_back((now, name));
        }
    }

    /// The current facts, each from its best source.
    ///
    /// Facts without current data keep their last value, so that missing data alone causes no events.
    fn best_facts(&self, now: Stamp) -> BTreeMap<FactKey, Reported> {
        let FactSources { source, shown, .. } = &self.fact_sources;
        let in_shown = |key: &NodeKey| shown.as_ref().is_none_or(|shown| shown.contains(key));
        let mut ranked: Vec<&NodeKey> = self.views.keys().collect();
        ranked.sort_by_key(|key| Reverse((source.as_ref() == Some(*key), in_shown(key))));
        let mut best = BTreeMap::new();
        for &key in &ranked {
            let (Some(facts), Some(view)) = (self.facts.get(key), self.views.get(key)) else { continue };
            for (fact_key, fact) in facts.iter() {
                let is_overtaken = fact_key.feed() == Feed::Pacemaker && view.answers.overtaken.is_some();
                if is_overtaken || !view.is_fresh(fact_key.feed(), now) {
                    continue;
                }
                // A node's own report about its DRBD counts, also that the resource is down.
                let is_left_to_owner = matches!(fact_key, FactKey::Disk(..) | FactKey::DrbdRole(..))
                    && ranked.iter().any(|other| *other != key && self.covers(other, fact_key, now));
                if !is_left_to_owner && !best.contains_key(fact_key) {
                    let reported = Reported { fact: fact.clone(), source: key.clone() };
                    best.insert(fact_key.clone(), reported);
                }
            }
        }
        for (key, old) in &self.current_facts {
            if !best.contains_key(key) && !ranked.iter().any(|reporter| self.covers(reporter, key, now)) {
                best.insert(key.clone(), old.clone());
            }
        }
        best
    }

    /// Whether a fact is gone if this node does not report it.
    fn covers(&self, reporter: &NodeKey, key: &FactKey, now: Stamp) -> bool {
        let Some(view) = self.views.get(reporter).filter(|view| view.is_fresh(key.feed(), now)) else { return false };
        match key {
            FactKey::Resource(_) | FactKey::Failure(..) | FactKey::Node(_) | FactKey::Fencing(_) => {
                self.state.source.as_ref().is_some_and(|(source, _)| source == reporter)
            }
            FactKey::DrbdRole(_, node) | FactKey::Disk(_, _, node) => view.name() == Some(node) && view.drbd.is_some(),
            FactKey::Connection(_, from, _) | FactKey::Replication(_, _, from, _) => {
                view.name() == Some(from) && view.drbd.is_some()
            }
            FactKey::Link(_, from, _) => view.name() == Some(from) && view.links.is_some(),
            _ => false,
        }
    }
}
