//! Scores of resources for nodes before any is placed: preferences, stickiness, failures.

use super::cluster::{INFINITY, NodeIx, RscIx, RscKind, WorkingSet, add};

impl WorkingSet {
    /// Adds all scores that do not depend on the places of other resources.
    pub(super) fn apply_scores(&mut self) {
        for at in 0..self.locations.len() {
            let location = self.locations[at].clone();
            if location.role.is_none() {
                self.prefer(location.rsc, &location.scores);
            }
        }
        for rsc in 0..self.rscs.len() {
            if self.rscs[rsc].kind == RscKind::Primitive {
                self.apply_stickiness(rsc);
                self.apply_migration_threshold(rsc);
            }
        }
        for rsc in 0..self.rscs.len() {
            // A member of a group is colocated with the one before it.
            if self.rscs[rsc].kind == RscKind::Group {
                let members = self.rscs[rsc].children.clone();
                for pair in members.windows(2) {
                    self.colocations.push(super::cluster::RscColocation {
                        id: "#group-members".to_owned(),
                        rsc: pair[1],
                        with: pair[0],
                        with_role: None,
                        score: INFINITY,
                    });
                }
            }
        }
        self.list_colocations();
    }

    /// Applies scores of a location constraint. Those for a group are its first member's.
    fn prefer(&mut self, rsc: RscIx, scores: &[(NodeIx, i32)]) {
        for (node, value) in scores {
            let own = &mut self.rscs[rsc].scores[*node];
            *own = add(*own, *value);
        }
        let children = self.rscs[rsc].children.clone();
        let group = self.rscs[rsc].kind == RscKind::Group;
        for child in children.into_iter().take(if group { 1 } else { usize::MAX }) {
            self.prefer(child, scores);
        }
    }

    fn apply_stickiness(&mut self, rsc: RscIx) {
        let resource = &self.rscs[rsc];
        if !resource.managed {
            let here: Vec<(NodeIx, i32)> = resource.running.iter().map(|node| (*node, INFINITY)).collect();
            self.prefer(rsc, &here);
            return;
        }
        let [node] = resource.running[..] else { return };
        if resource.meta.stickiness != 0 {
            let stickiness = resource.meta.stickiness;
            self.prefer(rsc, &[(node, stickiness)]);
        }
    }

    /// Bans a primitive, or its clone, from nodes where it failed too often.
    fn apply_migration_threshold(&mut self, rsc: RscIx) {
        let resource = &self.rscs[rsc];
        let threshold = resource.meta.threshold;
        let bans = resource.fail_counts.iter().filter(|(_, count)| threshold > 0 && **count >= threshold);
        let bans: Vec<(NodeIx, i32)> = bans.map(|(node, _)| (*node, -INFINITY)).collect();
        if !bans.is_empty() {
            let whole = self.clone_of(rsc).unwrap_or(rsc);
            self.prefer(whole, &bans);
        }
    }

    /// Gives each primitive and clone the colocations that it takes part in, in the order in which they count.
    fn list_colocations(&mut self) {
        for at in 0..self.colocations.len() {
            let rule = &self.colocations[at];
            let (rsc, with) = (rule.rsc, rule.with);
            let first =
                if self.rscs[rsc].kind == RscKind::Group { self.rscs[rsc].children.first() } else { Some(&rsc) };
            let first = first.copied();
            if let Some(rsc) = first {
                self.rscs[rsc].this_with.push(at);
            }
            self.rscs[with].with_this.push(at);
        }
        for rsc in 0..self.rscs.len() {
            let mut with = core::mem::take(&mut self.rscs[rsc].this_with);
            with.sort_by_key(|at| self.rank(*at, self.colocations[*at].with));
            let mut with_this = core::mem::take(&mut self.rscs[rsc].with_this);
            with_this.sort_by_key(|at| self.rank(*at, self.colocations[*at].rsc));
            (self.rscs[rsc].this_with, self.rscs[rsc].with_this) = (with, with_this);
        }
    }

    fn rank(&self, colocation: usize, other: RscIx) -> (i32, u8, bool, String) {
        let other = &self.rscs[other];
        let kind = match other.kind {
            RscKind::Clone => 0,
            RscKind::Group => 1,
            RscKind::Primitive => 2,
        };
        (-other.priority, kind, !other.meta.promotable, self.colocations[colocation].id.clone())
    }
}
