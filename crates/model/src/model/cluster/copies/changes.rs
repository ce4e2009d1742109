//! What a change of its instances does to a database. Only a change that its profile lists is safe.

use std::collections::BTreeSet;

use crate::model::cluster::reducer::Cluster;
use crate::model::tools::copies::profiles::InstanceChange;
use crate::model::tools::copies::profiles::{CommitRule, Election};
use crate::model::tools::copies::{CommitWait, CopyRole, CopySet, CopyState, DataCopy};
use crate::model::values::fixes::{Fix, fix, own, shell};
use crate::model::values::ids::NodeName;
use crate::model::values::units::joined;

/// What happens to the instances of one database, by their nodes.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct InstanceMoves {
    pub lost: BTreeSet<NodeName>,
    /// Those that their agent demotes or stops, also for a moment.
    pub left: BTreeSet<NodeName>,
    pub started: BTreeSet<NodeName>,
    pub promoted: BTreeSet<NodeName>,
    /// Those that run in the end.
    pub running: BTreeSet<NodeName>,
}

/// What a change does beside the plan of the scheduler.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DataEffect {
    pub kind: DataEffectKind,
    pub text: String,
    pub fix: Fix,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DataEffectKind {
    NotChecked,
    /// Commits wait until a lost copy is given up.
    Pause,
    Hang,
    /// No instance may be promoted before others are back.
    Wait,
    /// The maker has another procedure for this.
    NoTakeover,
    /// A primary that is lost needs work before it returns.
    Repair,
    /// The same for the sound primary on this node.
    OldPrimary(NodeName),
    /// A copy is promoted that can lack writes of the last primary.
    StaleCopy,
    /// The data is only in the memory of instances that stop.
    Emptied,
    /// The agent refuses the promotion that the scheduler plans.
    NoPromotion,
}

impl DataEffect {
    fn new(kind: DataEffectKind, text: String) -> Self {
        Self { kind, text, fix: Fix::default() }
    }

    fn help(self, fix: impl Into<Fix>) -> Self {
        Self { fix: fix.into(), ..self }
    }
}

impl InstanceMoves {
    fn touches(&self, node: &NodeName) -> bool {
        self.lost.contains(node) || self.left.contains(node)
    }
}

impl CopySet {
    /// The moves if nodes are lost, and the best replica follows a primary.
    pub fn loss_of(&self, nodes: &[NodeName]) -> InstanceMoves {
        let mut moves = InstanceMoves::default();
        for copy in self.running() {
            if nodes.contains(&copy.node) { &mut moves.lost } else { &mut moves.running }.insert(copy.node.clone());
        }
        if self.primary().is_some() && !self.keeps_primary(&moves) {
            let candidates = self.running().filter(|copy| !nodes.contains(&copy.node));
            moves.promoted.extend(candidates.min_by_key(|copy| copy.loss()).map(|copy| copy.node.clone()));
        }
        moves
    }

    /// The same if the nodes stop their instances first.
    pub fn stop_of(&self, nodes: &[NodeName]) -> InstanceMoves {
        let mut moves = self.loss_of(nodes);
        moves.left = core::mem::take(&mut moves.lost);
        moves
    }

    fn keeps_primary(&self, moves: &InstanceMoves) -> bool {
        self.copies.iter().any(|copy| copy.role == CopyRole::Primary && !moves.touches(&copy.node))
    }

    fn change_of_primary(&self, moves: &InstanceMoves) -> Option<InstanceChange> {
        let promotes = !moves.promoted.is_empty();
        let Some(old) = self.copies.iter().find(|copy| copy.role == CopyRole::Primary) else {
            return promotes.then_some(InstanceChange::FirstPromotion);
        };
        if self.keeps_primary(moves) {
            return (promotes && self.profile.election != Election::All).then_some(InstanceChange::SecondPrimary);
        }
        let is_replaced = promotes && !moves.promoted.contains(&old.node);
        Some(match (moves.lost.contains(&old.node) || old.has_failed, is_replaced) {
            (true, true) => InstanceChange::Failover,
            (true, false) => InstanceChange::PrimaryLoss,
            (false, true) => InstanceChange::Switchover,
            (false, false) if self.running().count() == 1 => InstanceChange::LoneStop,
            (false, false) if promotes => InstanceChange::Restart,
            (false, false) => InstanceChange::Stop,
        })
    }

    /// The one kind of change that matters most. `None`: no instance changes.
    fn change(&self, moves: &InstanceMoves) -> Option<InstanceChange> {
        if let Some(change) = self.change_of_primary(moves) {
            Some(change)
        } else if !moves.lost.is_empty() {
            Some(InstanceChange::ReplicaLoss)
        } else if !moves.left.is_empty() {
            Some(InstanceChange::ReplicaStop)
        } else {
            (!moves.started.is_empty()).then_some(InstanceChange::ReplicaStart)
        }
    }

    /// Whether commits still return once instances are gone.
    pub(crate) fn effect_on_commits(&self, moves: &InstanceMoves) -> Option<DataEffect> {
        let (name, keeps_primary) = (&self.name, self.keeps_primary(moves));
        let loses_instance = self.running().any(|copy| !moves.running.contains(&copy.node));
        let not_checked = |why: &str| {
            Some(DataEffect::new(DataEffectKind::NotChecked, format!("commits of {name} not checked: {why}")))
        };
        if self.primary().is_none() {
            let is_alone = !moves.promoted.is_empty() && moves.running.len() == 1 && self.copies.len() > 1;
            let can_wait = is_alone && matches!(self.profile.commits, CommitRule::Replicas { .. });
            return not_checked("they can need a replica, and none would run").filter(|_| can_wait);
        }
        // The setting of the next primary can differ.
        let of_successor = moves.promoted.first().and_then(|node| self.copy(node)?.needed);
        let needs_more = of_successor.zip(self.needed).is_some_and(|(next, present)| next > present);
        if !(loses_instance || needs_more) || (!keeps_primary && moves.promoted.is_empty()) {
            return None;
        }
        let members = self.needed.unwrap_or_default().max(self.running().count());
        let replicas = self.replicas_left(moves);
        match (self.profile.commits, of_successor.or(self.needed)) {
            (CommitRule::Replicas { .. }, None) => {
                return not_checked("its primary has not reported how many replicas they need");
            }
            (CommitRule::Replicas { setting }, Some(needed)) if replicas.len() < needed => {
                let shortage = crate::model::tools::copies::shortage(needed, replicas.len());
                let hang =
                    DataEffect::new(DataEffectKind::Hang, format!("the commits of {name} would hang: {shortage}"));
                return Some(
                    hang.help(Fix::advice(format!("add a replica, or lower {setting} on all nodes for that time"))),
                );
            }
            (CommitRule::Replicas { .. }, Some(needed)) => {
                if replicas.iter().filter(|copy| copy.state != CopyState::NotChecked).count() < needed {
                    return not_checked("they would need a replica that has not answered");
                }
                if let Some(copy) = self.lagging_substitute(moves) {
                    return not_checked(&format!("they can then wait for {}, which is behind", copy.node));
                }
            }
            (CommitRule::Majority, Some(_)) if moves.lost.len() * 2 >= members => {
                let text = format!("the commits of {name} can hang: the other members would have no majority");
                return Some(
                    DataEffect::new(DataEffectKind::Hang, text).help(Fix::advice("add a member or an arbitrator")),
                );
            }
            (CommitRule::Majority, None) if moves.lost.len() * 2 >= members => {
                return not_checked("the other members would have no majority");
            }
            _ => {}
        }
        let mut lost = self.running().filter(|copy| keeps_primary && moves.lost.contains(&copy.node));
        let awaited = lost.find(|copy| copy.commit_wait == Some(CommitWait::Yes))?;
        Some(DataEffect::new(DataEffectKind::Pause, format!("commits of {name} pause until it drops {}", awaited.node)))
    }

    /// The loss of all data that is only in memory. A primary that starts empty also empties its replicas.
    fn effect_on_memory(&self, moves: &InstanceMoves) -> Option<DataEffect> {
        let runs_on = |node: &NodeName| {
            self.running().any(|copy| copy.node == *node)
                && moves.running.contains(node)
                && !moves.started.contains(node)
        };
        let is_kept = if moves.promoted.is_empty() {
            moves.running.iter().any(runs_on)
        } else {
            moves.promoted.iter().all(runs_on)
        };
        if !self.profile.may_not_save || is_kept || self.keeps_primary(moves) {
            return None;
        }
        let is_source = |copy: &&DataCopy| {
            self.primary().is_none_or(|primary| primary.node == copy.node) || moves.promoted.contains(&copy.node)
        };
        let sources: Vec<&DataCopy> = self.running().filter(is_source).collect();
        let name = &self.name;
        if let Some(copy) = sources.iter().find(|copy| copy.saves == Some(false)) {
            let text = format!("{name} has its data only in memory on {}, and would start without it", copy.node);
            let fix = Fix::advice("first turn on `appendonly` or `save` in each instance, and in its file");
            return Some(DataEffect::new(DataEffectKind::Emptied, text).help(fix));
        }
        let copy = sources.iter().find(|copy| copy.saves.is_none())?;
        let text = format!("whether {name} saves its data on {} is not checked", copy.node);
        Some(DataEffect::new(DataEffectKind::NotChecked, text))
    }

    /// The refusal of a promotion for which too few instances run.
    pub fn refused_promotion(&self, moves: &InstanceMoves) -> Option<DataEffect> {
        let (all, left) = (self.copies.len(), moves.running.len());
        if !self.profile.promotes_by_majority || moves.promoted.is_empty() || 2 * left > all {
            return None;
        }
        let text = format!("{} is not promoted: its agent needs {} of {all} replicas", self.name, all / 2 + 1);
        let fix = Fix::advice("add a third replica, which can be configuration-only");
        Some(DataEffect::new(DataEffectKind::NoPromotion, text).help(fix))
    }

    /// The limit of a database whose commits need each of its instances.
    pub fn lacks_spare(&self) -> Option<String> {
        let hangs = |copy: &&DataCopy| {
            let effect = self.effect_on_commits(&self.loss_of(core::slice::from_ref(&copy.node)));
            effect.is_some_and(|effect| effect.kind == DataEffectKind::Hang)
        };
        let nodes = joined(self.running().filter(hangs).map(|copy| &copy.node), " or ");
        (self.stall.is_none() && !nodes.is_empty()).then(|| format!("{} takes no writes without {nodes}", self.name))
    }

    /// A replica that is behind, and whose priority can give it the place of a synchronous one that leaves.
    fn lagging_substitute(&self, moves: &InstanceMoves) -> Option<&DataCopy> {
        let stays = |copy: &DataCopy| moves.running.contains(&copy.node) && !moves.promoted.contains(&copy.node);
        self.running().find(|copy| copy.commit_wait == Some(CommitWait::Yes) && !stays(copy))?;
        self.running().find(|copy| copy.commit_wait == Some(CommitWait::Perhaps) && copy.state.is_bad() && stays(copy))
    }

    /// The replicas that can confirm a commit in the end. Redis counts each one that follows.
    fn replicas_left(&self, moves: &InstanceMoves) -> Vec<&DataCopy> {
        let is_named = |copy: &DataCopy| matches!(copy.commit_wait, Some(CommitWait::Yes | CommitWait::Perhaps));
        let counts_all = !self.copies.iter().any(is_named);
        let left = self.running().filter(|copy| moves.running.contains(&copy.node));
        let is_able = |copy: &&DataCopy| match copy.role {
            _ if moves.promoted.contains(&copy.node) => false,
            CopyRole::Primary => moves.touches(&copy.node),
            _ => !copy.state.is_bad() && (is_named(copy) || (counts_all && copy.commit_wait.is_some())),
        };
        left.filter(is_able).collect()
    }
}

impl Cluster {
    /// Empty: no instance changes, or the change is safe. The state of a replica that is promoted is not judged here.
    pub fn data_effects(&self, set: &CopySet, moves: &InstanceMoves) -> Vec<DataEffect> {
        let Some(change) = set.change(moves) else { return Vec::new() };
        let mut effects = Vec::from_iter(self.effect_on_primary(set, change));
        let is_listed = set.profile.safe.contains(&change) || set.profile.leaves_old_primary.contains(&change);
        if let Some(why) = set.limit().or((!is_listed).then_some("it is unknown whether its agent handles that safely"))
        {
            let text = format!("{}: {change} is not checked, because {why}", set.name);
            effects.push(DataEffect::new(DataEffectKind::NotChecked, text));
        } else {
            effects.extend(set.effect_on_commits(moves));
        }
        effects.extend(set.refused_promotion(moves));
        effects.extend(set.effect_on_memory(moves));
        effects.extend(self.effect_of_absent_copies(set, change, moves));
        effects
    }

    fn effect_on_primary(&self, set: &CopySet, change: InstanceChange) -> Option<DataEffect> {
        let (name, old) = (&set.name, &set.primary()?.node);
        let published = self.published(set, old);
        if change == InstanceChange::Switchover && !set.profile.procedure.is_empty() {
            let text = format!("for {}, a move or a standby of the primary is no takeover", set.profile.program);
            return Some(DataEffect::new(DataEffectKind::NoTakeover, text).help(Fix::joined(published.procedure())));
        }
        if !set.profile.leaves_old_primary.contains(&change) {
            return None;
        }
        let text =
            format!("afterwards, {name} must be {} on {old} before it starts there", published.need_after_loss()?);
        let replica = set.running().find(|copy| copy.node != *old);
        let fix = match (change, replica) {
            (InstanceChange::Failover | InstanceChange::PrimaryLoss, _) => {
                return Some(DataEffect::new(DataEffectKind::Repair, text));
            }
            (InstanceChange::Restart | InstanceChange::Stop, Some(replica)) => {
                fix!["to avoid that, stop each replica first: ", own!["node", "standby", replica.node]]
            }
            _ => fix![shell!["status"], " then shows the steps"],
        };
        Some(DataEffect::new(DataEffectKind::OldPrimary(old.clone()), text).help(fix))
    }

    /// Where a start sets the score, any of the copies that start together can win. One in standby can be old.
    fn effect_of_race(&self, set: &CopySet, moves: &InstanceMoves) -> Option<DataEffect> {
        let is_open = set.profile.election == Election::ByStart && set.running().next().is_none();
        let newest = set.last_primary.as_ref().filter(|_| is_open)?;
        let rivals = moves.running.iter().filter(|node| *node != newest && self.published(set, node).may_be_first());
        let rival = rivals.max_by_key(|node| self.is_in_standby(node))?;
        let text = format!("{} can be promoted on {rival}, whose copy can lack the last writes of {newest}", set.name);
        let kind = if self.is_in_standby(rival) { DataEffectKind::StaleCopy } else { DataEffectKind::NotChecked };
        Some(DataEffect::new(kind, text).help(Fix::advice(format!("let it start on {newest} alone first"))))
    }

    /// What follows if the database goes on without the copies that may be the newest.
    fn effect_of_absent_copies(
        &self,
        set: &CopySet,
        change: InstanceChange,
        moves: &InstanceMoves,
    ) -> Option<DataEffect> {
        let name = &set.name;
        if set.keeps_primary(moves) || (moves.started.is_empty() && moves.promoted.is_empty()) {
            return None;
        }
        if let Some(newest) = &set.last_primary
            && let Some(new) = moves.promoted.first().filter(|_| !moves.promoted.contains(newest))
        {
            let is_source = |copy: &DataCopy| match copy.role {
                CopyRole::Primary => true,
                CopyRole::Replica => set.profile.election != Election::ByStart,
                CopyRole::Stopped => false,
            };
            let has_followed = set.copy(new).is_some_and(|copy| copy.role == CopyRole::Replica)
                && set.copy(newest).is_some_and(is_source);
            let text = format!("{name} is promoted on {new}, whose copy can lack the last writes of {newest}");
            let effect = DataEffect::new(DataEffectKind::StaleCopy, text);
            return (!has_followed).then(|| effect.help(self.way_to_copy(set, newest)));
        }
        if let Some(race) = self.effect_of_race(set, moves) {
            return Some(race);
        }
        let absent: Vec<&NodeName> = set.awaited().filter(|node| !moves.running.contains(*node)).collect();
        let first = absent.first().filter(|_| change != InstanceChange::LoneStop)?;
        let text = format!("{name} can stay down: its agent waits for {}", joined(&absent, ", "));
        Some(DataEffect::new(DataEffectKind::Wait, text).help(self.way_to_copy(set, first)))
    }
}
