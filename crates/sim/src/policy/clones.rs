//! Instances of clones: their number, their nodes, and which are promoted.

use core::cmp::Ordering;

use super::cluster::{INFINITY, NoQuorum, NodeIx, RscIx, SimRole, WorkingSet, add, score};
use super::place::Merge;

impl WorkingSet {
    pub(super) fn assign_clone(&mut self, clone: RscIx) {
        let resource = &mut self.rscs[clone];
        if resource.is_assigned || resource.is_assigning {
            return;
        }
        resource.is_assigning = true;
        let promotable = resource.meta.promotable;
        if promotable {
            self.add_promotion_scores(clone);
        }
        for at in self.rscs[clone].with_this.clone() {
            let options = Merge { rollback: true, positive: true };
            self.merge_into(clone, at, options);
        }
        let mut instances = self.rscs[clone].children.clone();
        instances.sort_by(|a, b| self.compare_instances(*a, *b));
        self.rscs[clone].children.clone_from(&instances);
        self.distribute(clone, &instances);
        if promotable {
            self.choose_promoted(clone);
        }
        let resource = &mut self.rscs[clone];
        (resource.is_assigning, resource.is_assigned) = (false, true);
    }

    fn merge_into(&mut self, clone: RscIx, colocation: usize, options: Merge) {
        let (dependent, score) = (self.colocations[colocation].rsc, self.colocations[colocation].score);
        let mut scores = self.rscs[clone].scores.clone();
        self.merge(dependent, &mut scores, score as f32 / INFINITY as f32, options);
        self.rscs[clone].scores = scores;
    }

    /// The order in which two instances are placed.
    fn compare_instances(&self, a: RscIx, b: RscIx) -> Ordering {
        let (left, right) = (&self.rscs[a], &self.rscs[b]);
        if !left.running.is_empty() && !right.running.is_empty() {
            let counts = left.running.len().cmp(&right.running.len());
            if counts.is_ne() {
                return counts;
            }
        }
        let allowed = |rsc: RscIx| {
            let node = self.rscs[rsc].running.first().copied();
            node.is_none_or(|node| self.rscs[rsc].scores[node] >= 0)
        };
        let (can_a, can_b) = (allowed(a), allowed(b));
        let at = |rsc: RscIx, can: bool| self.rscs[rsc].running.first().copied().filter(|_| can);
        let first = can_b.cmp(&can_a).then(right.priority.cmp(&left.priority));
        if first.is_ne() {
            return first;
        }
        let (node_a, node_b) = match (at(a, can_a), at(b, can_b)) {
            (None, None) => return Ordering::Equal,
            (None, Some(_)) => return Ordering::Greater,
            (Some(_), None) => return Ordering::Less,
            (Some(a), Some(b)) => (a, b),
        };
        let up = |node: NodeIx| self.nodes[node].available();
        let parent = left.parent.unwrap_or(a);
        let count = |node: NodeIx| self.rscs[parent].counts[node];
        let colocation_score = |rsc: RscIx, node: NodeIx| {
            let mut scratch = self.clone();
            let mut scores = vec![-INFINITY; self.nodes.len()];
            scores[node] = 0;
            for at in self.rscs[parent].with_this.clone() {
                let rule = &self.colocations[at];
                let options = Merge { rollback: false, positive: true };
                scratch.merge(rule.rsc, &mut scores, rule.score as f32 / INFINITY as f32, options);
            }
            let _ = rsc;
            scores[node]
        };
        let number = |rsc: RscIx| self.rscs[rsc].id.rsplit(':').next().and_then(|n| n.parse::<usize>().ok());
        up(node_b)
            .cmp(&up(node_a))
            .then(count(node_a).cmp(&count(node_b)))
            .then(left.failed.cmp(&right.failed))
            .then_with(|| colocation_score(b, node_b).cmp(&colocation_score(a, node_a)))
            .then(number(a).cmp(&number(b)))
    }

    fn distribute(&mut self, clone: RscIx, instances: &[RscIx]) {
        let max = self.rscs[clone].meta.clone_max;
        self.rscs[clone].counts.fill(0);
        let available = self.nodes.iter().filter(|node| node.available()).count();
        let each = max.checked_div(available).unwrap_or(1).max(1);
        let all = max < available;
        let mut placed = 0;
        for instance in instances.iter().copied() {
            let resource = &self.rscs[instance];
            let stays = resource.running.first().copied().filter(|node| {
                !resource.is_assigned
                    && !resource.failed
                    && self.nodes[*node].available()
                    && resource.scores[*node] >= 0
            });
            let Some(node) = stays.filter(|node| placed < max && self.rscs[clone].counts[*node] < each) else {
                continue;
            };
            let (scores, next) = (resource.scores.clone(), resource.next);
            if self.assign_instance(clone, instance, Some(node), all) == Some(node) {
                self.rscs[clone].counts[node] += 1;
                placed += 1;
            } else {
                self.undo_assignment(instance, next);
                self.rscs[instance].scores = scores;
            }
        }
        for instance in instances.iter().copied() {
            if self.rscs[instance].is_assigned {
                continue;
            }
            if placed >= max {
                self.rscs[instance].scores.fill(-INFINITY);
                self.assign(instance, None);
            } else if let Some(node) = self.assign_instance(clone, instance, None, all) {
                self.rscs[clone].counts[node] += 1;
                placed += 1;
            }
        }
    }

    fn assign_instance(&mut self, clone: RscIx, instance: RscIx, prefer: Option<NodeIx>, all: bool) -> Option<NodeIx> {
        let inherited = self.rscs[clone].with_this.iter().copied();
        self.rscs[instance].with_this = inherited.filter(|at| all || self.colocations[*at].score < 0).collect();
        for node in 0..self.nodes.len() {
            let parent = &self.rscs[clone];
            if !self.nodes[node].available() || parent.scores[node] < 0 || parent.counts[node] >= 1 {
                self.rscs[instance].scores[node] = -INFINITY;
            }
        }
        self.assign(instance, prefer)
    }

    /// The promotion score that the agent set on a node; `None`: it does not count.
    fn promotion_score(&self, instance: RscIx, node: NodeIx) -> Option<i32> {
        let resource = &self.rscs[instance];
        let clone = &self.rscs[resource.parent?];
        let siblings = &clone.children;
        let active = siblings.iter().find(|sibling| self.rscs[**sibling].running.contains(&node));
        let probed =
            clone.known.contains(&node) || siblings.iter().any(|sibling| self.rscs[*sibling].known.contains(&node));
        let unknown = resource.running.is_empty() && resource.known.is_empty();
        let here = resource.known.contains(&node) || resource.running.contains(&node);
        let counts = active == Some(&instance) || (active.is_none() && probed) || unknown || here;
        if !counts || resource.scores[node] < 0 {
            return None;
        }
        self.nodes[node].attributes.get(&format!("master-{}", resource.name)).map(|value| score(value))
    }

    fn add_promotion_scores(&mut self, clone: RscIx) {
        for instance in self.rscs[clone].children.clone() {
            for node in 0..self.nodes.len() {
                if !self.nodes[node].available() {
                    continue;
                }
                let offered = self.promotion_score(instance, node).unwrap_or(0);
                let resource = &mut self.rscs[instance];
                if offered > 0 {
                    resource.scores[node] = add(resource.scores[node], offered);
                }
                resource.priority = resource.priority.max(offered);
            }
        }
    }

    fn choose_promoted(&mut self, clone: RscIx) {
        let instances = self.rscs[clone].children.clone();
        self.rscs[clone].counts.fill(0);
        for instance in instances.iter().copied() {
            if self.rscs[instance].role == SimRole::Started {
                self.rscs[instance].role = SimRole::Unpromoted;
            }
            self.promotion_priority(clone, instance);
        }
        self.sort_promotable(clone);
        let mut promoted = 0;
        for instance in self.rscs[clone].children.clone() {
            let resource = &self.rscs[instance];
            let able = resource.sort_index >= 0
                && (promoted < self.rscs[clone].meta.promoted_max || !self.rscs[clone].managed)
                && self.may_be_promoted(clone, instance);
            let frozen =
                resource.role < SimRole::Promoted && !self.options.quorum && self.options.no_quorum == NoQuorum::Freeze;
            let resource = &mut self.rscs[instance];
            if able && !frozen {
                if resource.next == SimRole::Unknown {
                    resource.next = SimRole::Promoted;
                }
                promoted += 1;
                if let Some(node) = resource.assigned {
                    self.rscs[clone].counts[node] += 1;
                }
            } else {
                resource.next = if resource.assigned.is_none() { SimRole::Stopped } else { SimRole::Unpromoted };
            }
        }
    }

    fn may_be_promoted(&self, clone: RscIx, instance: RscIx) -> bool {
        let resource = &self.rscs[instance];
        let Some(node) = resource.assigned else { return false };
        if !resource.managed {
            return resource.role == SimRole::Promoted;
        }
        resource.priority >= 0 && self.nodes[node].available() && self.rscs[clone].counts[node] < 1
    }

    fn promotion_priority(&mut self, clone: RscIx, instance: RscIx) {
        let Some(node) = self.rscs[instance].assigned else { return };
        let next = self.rscs[instance].next;
        let mut priority = match next {
            SimRole::Unknown | SimRole::Started => self.promotion_score(instance, node).unwrap_or(-1),
            SimRole::Stopped | SimRole::Unpromoted => -INFINITY,
            SimRole::Promoted => self.rscs[instance].priority,
        };
        for location in self.locations.iter().filter(|location| location.rsc == clone && location.role.is_some()) {
            let scores = location.scores.iter().filter(|(at, _)| *at == node);
            for (_, value) in scores {
                priority = add(priority, *value);
            }
        }
        let resource = &mut self.rscs[instance];
        resource.priority = priority;
        resource.sort_index = if next == SimRole::Promoted { INFINITY } else { priority };
    }

    fn sort_promotable(&mut self, clone: RscIx) {
        let instances = self.rscs[clone].children.clone();
        self.rscs[clone].merging = true;
        for instance in instances.iter().copied() {
            let (index, place) = (self.rscs[instance].sort_index, self.rscs[instance].assigned);
            if let Some(node) = place.filter(|_| index >= 0) {
                let own = &mut self.rscs[clone].scores[node];
                *own = add(*own, index);
            }
        }
        for at in self.rscs[clone].with_this.clone() {
            if self.colocations[at].with_role.is_some() {
                self.merge_into(clone, at, Merge { rollback: true, positive: true });
            }
        }
        for instance in instances.iter().copied() {
            let left = &self.rscs[instance];
            let index = match left.assigned {
                _ if !left.managed && left.next == SimRole::Promoted => INFINITY,
                Some(node) if left.sort_index >= 0 => self.rscs[clone].scores[node],
                _ => left.sort_index,
            };
            self.rscs[instance].sort_index = index;
        }
        let mut sorted = instances;
        sorted.sort_by(|a, b| {
            let (left, right) = (&self.rscs[*a], &self.rscs[*b]);
            let first = right.sort_index.cmp(&left.sort_index).then(right.role.cmp(&left.role));
            first.then_with(|| self.compare_instances(*a, *b))
        });
        self.rscs[clone].children = sorted;
        self.rscs[clone].merging = false;
    }
}
