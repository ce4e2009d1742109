//! The placement of each primitive: the best of the nodes that its colocations allow.

use super::cluster::{INFINITY, NodeIx, RscIx, RscKind, SimRole, WorkingSet, add, compare_names};

impl WorkingSet {
    /// Places all resources in the order of the configuration. The target of a colocation comes first.
    pub(super) fn place_all(&mut self) {
        for top in self.tops.clone() {
            self.assign(top, None);
        }
    }

    /// Places a resource if it is not placed yet.
    pub(super) fn assign(&mut self, rsc: RscIx, prefer: Option<NodeIx>) -> Option<NodeIx> {
        match self.rscs[rsc].kind {
            RscKind::Group => self.assign_group(rsc, prefer),
            RscKind::Clone => {
                self.assign_clone(rsc);
                None
            }
            RscKind::Primitive => self.assign_primitive(rsc, prefer),
        }
    }

    fn assign_group(&mut self, rsc: RscIx, prefer: Option<NodeIx>) -> Option<NodeIx> {
        let group = &mut self.rscs[rsc];
        if group.is_assigned || group.is_assigning {
            return group.children.first().copied().and_then(|first| self.rscs[first].assigned);
        }
        group.is_assigning = true;
        let members = group.children.clone();
        // From now on, a colocation with the group is one with its last member.
        let with_this = core::mem::take(&mut group.with_this);
        if let Some(last) = members.last() {
            self.rscs[*last].with_this.extend(with_this);
        }
        let assignments: Vec<Option<NodeIx>> = members.iter().map(|member| self.assign(*member, prefer)).collect();
        let group = &mut self.rscs[rsc];
        (group.is_assigning, group.is_assigned) = (false, true);
        assignments.first().copied().flatten()
    }

    fn assign_primitive(&mut self, rsc: RscIx, prefer: Option<NodeIx>) -> Option<NodeIx> {
        // A member is placed with its group or clone.
        let parent = self.rscs[rsc].parent.filter(|parent| !self.rscs[*parent].is_assigning);
        if let Some(parent) = parent.filter(|_| !self.rscs[rsc].is_assigned) {
            self.assign(parent, prefer);
        }
        let resource = &mut self.rscs[rsc];
        if resource.is_assigned {
            return resource.assigned;
        }
        if resource.is_assigning {
            return None;
        }
        resource.is_assigning = true;
        let (this_with, with_this) = (resource.this_with.clone(), resource.with_this.clone());
        for at in this_with {
            let primary = self.colocations[at].with;
            self.assign(primary, None);
            self.apply_colocation(rsc, at);
        }
        for at in with_this {
            let (dependent, score) = (self.colocations[at].rsc, self.colocations[at].score);
            let mut scores = self.rscs[rsc].scores.clone();
            let factor = score as f32 / INFINITY as f32;
            self.merge(dependent, &mut scores, factor, Merge { rollback: true, positive: false });
            self.rscs[rsc].scores = scores;
        }
        let resource = &mut self.rscs[rsc];
        if resource.next == SimRole::Stopped {
            resource.scores.fill(-INFINITY);
        }
        resource.is_assigning = false;
        if !resource.managed {
            resource.next = resource.role;
            let place = resource.running.first().copied();
            self.commit_assignment(rsc, place, true)
        } else if self.options.stop_all {
            self.commit_assignment(rsc, None, true)
        } else {
            let best = self.best_node(rsc, prefer);
            self.commit_assignment(rsc, best, false)
        }
    }

    /// Makes a choice final.
    fn commit_assignment(&mut self, rsc: RscIx, chosen: Option<NodeIx>, force: bool) -> Option<NodeIx> {
        let score = chosen.map_or(0, |node| self.rscs[rsc].scores[node]);
        let good = chosen.filter(|node| force || (score >= 0 && self.nodes[*node].available()));
        let resource = &mut self.rscs[rsc];
        resource.is_assigned = true;
        resource.assigned = good;
        resource.assigned_score = score;
        match good {
            Some(node) => self.nodes[node].load += 1,
            None if force && !resource.managed => {}
            None => resource.next = SimRole::Stopped,
        }
        good
    }

    /// Undoes a choice.
    pub(super) fn undo_assignment(&mut self, rsc: RscIx, next: SimRole) {
        let resource = &mut self.rscs[rsc];
        resource.is_assigned = false;
        resource.next = next;
        if let Some(node) = resource.assigned.take() {
            self.nodes[node].load -= 1;
        }
    }

    /// The best node by score; of equals the one where it runs, then the one with the fewest resources, then by name.
    fn best_node(&self, rsc: RscIx, prefer: Option<NodeIx>) -> Option<NodeIx> {
        let resource = &self.rscs[rsc];
        let weight = |node: NodeIx| if self.nodes[node].available() { resource.scores[node] } else { -INFINITY };
        let running = resource.running.first().copied();
        let mut nodes: Vec<NodeIx> = (0..self.nodes.len()).collect();
        nodes.sort_by(|a, b| {
            let weights = weight(*b).cmp(&weight(*a));
            let loads = self.nodes[*a].load.cmp(&self.nodes[*b].load);
            let active = (running == Some(*b)).cmp(&(running == Some(*a)));
            weights.then(loads).then(active).then_with(|| compare_names(&self.nodes[*a].name, &self.nodes[*b].name))
        });
        let best = nodes.first().copied()?;
        if let Some(node) =
            prefer.filter(|node| resource.scores[*node] >= resource.scores[best] && self.nodes[*node].available())
        {
            return Some(node);
        }
        let stays =
            running.filter(|node| weight(*node) == weight(best) && weight(best) > 0 && self.nodes[*node].available());
        Some(stays.unwrap_or(best))
    }

    /// Applies a colocation to the scores of the resource that is to be with another, which is placed.
    fn apply_colocation(&mut self, rsc: RscIx, at: usize) {
        let rule = self.colocations[at].clone();
        let primary = &self.rscs[rule.with];
        match primary.kind {
            RscKind::Group => {
                let member = if rule.score >= INFINITY { primary.children.last() } else { primary.children.first() };
                if let Some(member) = member.copied() {
                    self.colocate_with_primitive(rsc, member, rule.score);
                }
            }
            RscKind::Primitive => {
                if rule.with_role.is_none_or(|role| (role == primary.next) == (rule.score > 0)) {
                    self.colocate_with_primitive(rsc, rule.with, rule.score);
                }
            }
            RscKind::Clone if !primary.is_assigned => {}
            RscKind::Clone => {
                let instances = primary.children.clone();
                let promoted = self.promotable(rule.with) && rule.with_role.is_some();
                let counts = |instance: &RscIx| {
                    let instance = &self.rscs[*instance];
                    if promoted { instance.next == SimRole::Promoted } else { !instance.blocked }
                };
                if rule.score >= INFINITY {
                    let assignments = instances.iter().filter(|instance| counts(instance)).filter_map(|instance| {
                        let instance = &self.rscs[*instance];
                        Some((instance.assigned?, if promoted { instance.assigned_score } else { 0 }))
                    });
                    let assignments: Vec<(NodeIx, i32)> = assignments.collect();
                    for (node, own) in self.rscs[rsc].scores.iter_mut().enumerate() {
                        let there = assignments.iter().find(|(place, _)| *place == node);
                        *own = there.map_or(-INFINITY, |(_, score)| add(*own, *score));
                    }
                } else if promoted {
                    let assignments: Vec<NodeIx> = instances
                        .iter()
                        .filter(|instance| counts(instance))
                        .filter_map(|instance| self.rscs[*instance].assigned)
                        .collect();
                    for node in assignments {
                        let own = &mut self.rscs[rsc].scores[node];
                        *own = add(*own, rule.score);
                    }
                } else {
                    for instance in instances {
                        self.colocate_with_primitive(rsc, instance, rule.score);
                    }
                }
            }
        }
    }

    fn colocate_with_primitive(&mut self, rsc: RscIx, primary: RscIx, score: i32) {
        let (place, settled) = (self.rscs[primary].assigned, self.rscs[primary].is_assigned);
        if !settled || (place.is_none() && score < 0) {
            return;
        }
        let before = self.rscs[rsc].scores.clone();
        let changed = before.iter().enumerate().map(|(node, own)| match place {
            None => add(*own, -score),
            Some(place) if place == node && score < INFINITY => add(*own, score),
            Some(place) if place != node && score >= INFINITY => add(*own, -score),
            Some(_) => *own,
        });
        let changed: Vec<i32> = changed.collect();
        let any = changed.iter().enumerate().any(|(node, own)| *own >= 0 && self.nodes[node].available());
        if score.abs() >= INFINITY || any {
            self.rscs[rsc].scores = changed;
        }
    }

    /// Adds the scores of a colocated resource, and of the resources that are colocated with that.
    pub(super) fn merge(&mut self, rsc: RscIx, scores: &mut Vec<i32>, factor: f32, options: Merge) {
        if self.rscs[rsc].kind == RscKind::Group {
            if let Some(first) = self.rscs[rsc].children.first().copied() {
                self.merge(first, scores, factor, options);
            }
            return;
        }
        if self.rscs[rsc].merging {
            return;
        }
        self.rscs[rsc].merging = true;
        let mut work = scores.clone();
        for (node, sum) in work.iter_mut().enumerate() {
            let own = if self.nodes[node].available() { self.rscs[rsc].scores[node] } else { -INFINITY };
            if (factor < 0.0 && own < 0) || *sum == UNDERFLOW {
                continue;
            }
            let exact = factor * own as f32;
            let mut part = (if exact < 0.0 { exact - 0.5 } else { exact + 0.5 }) as i32;
            if part == 0 && own != 0 {
                part = if factor > 0.0 { 1 } else { -1 };
            }
            let new = add(part, *sum);
            if options.positive && new < 0 && *sum > 0 {
                *sum = UNDERFLOW;
            } else if !(options.positive && new < 0) {
                *sum = new;
            }
        }
        let any = work.iter().enumerate().any(|(node, own)| *own >= 0 && self.nodes[node].available());
        if any {
            for at in self.rscs[rsc].with_this.clone() {
                let (dependent, score) = (self.colocations[at].rsc, self.colocations[at].score);
                let next = Merge { rollback: true, ..options };
                let sign = if factor < 0.0 { -1.0 } else { 1.0 };
                self.merge(dependent, &mut work, sign * score as f32 / INFINITY as f32, next);
            }
        } else if options.rollback {
            self.rscs[rsc].merging = false;
            return;
        }
        if options.positive {
            work.iter_mut().filter(|sum| **sum == UNDERFLOW).for_each(|sum| *sum = 1);
        }
        *scores = work;
        self.rscs[rsc].merging = false;
    }
}

/// Marks a score that would have become negative.
const UNDERFLOW: i32 = -(INFINITY + 1);

/// How the scores of colocated resources are added.
#[derive(Debug, Clone, Copy)]
pub(super) struct Merge {
    /// Discards the sums if no node would be left.
    pub(super) rollback: bool,
    /// Adds scores only as far as the sums do not become negative.
    pub(super) positive: bool,
}
