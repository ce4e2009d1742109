//! Finds the services with copies, and combines what is known of each copy.

use core::time::Duration;
use std::collections::BTreeMap;

use super::answers::DatabaseAnswers;
use super::profiles::{self, CopyProfile, Election};
use super::{CommitWait, CopyRole, CopySet, CopyState, DataCopy};
use crate::model::{Cluster, DrbdRole, Item, NodeName, Primitive, ReplicaSet, ResourceId, Role, VolumeCopy};
use crate::wire::Stamp;

/// How long the answer of an instance counts.
const ANSWER_LIFE: Duration = Duration::from_mins(3);

/// The databases that replicate themselves.
#[derive(Debug, Clone, Default)]
pub(crate) struct Databases {
    /// As of the last refresh.
    pub(crate) sets: Vec<CopySet>,
    pub(crate) answers: BTreeMap<ResourceId, DatabaseAnswers>,
    /// Whether this session asks the instances by itself.
    pub(crate) are_asked: bool,
    /// When the last complete round of questions began.
    pub(crate) asked_at: Option<Stamp>,
}

impl Databases {
    /// The database of a primitive, or of a clone or bundle.
    pub(crate) fn of(&self, id: &str) -> Option<&CopySet> {
        let configured = id.split(':').next().unwrap_or(id);
        self.sets.iter().find(|set| set.name.as_str() == configured || set.service.as_str() == configured)
    }

    /// Whether an instance that can be asked has not been since then.
    pub(crate) fn await_answers(&self, since: Stamp) -> bool {
        self.asked_at < Some(since) && self.sets.iter().any(|set| set.profile.can_be_asked())
    }
}

impl Cluster {
    /// The copies of DRBD and of the databases.
    pub(crate) fn copy_sets(&self) -> Vec<CopySet> {
        self.state().replicas.iter().map(of_drbd).chain(self.databases.sets.iter().cloned()).collect()
    }

    pub(in crate::model) fn find_databases(&self, now: Stamp) -> Vec<CopySet> {
        let roots = self.state().status.iter().flat_map(|status| &status.resources);
        roots.filter(|root| root.has_roles()).filter_map(|root| self.database(root, now)).collect()
    }

    fn database(&self, root: &Item, now: Stamp) -> Option<CopySet> {
        let parts: Vec<&Primitive> =
            if let Item::Bundle(bundle) = root { bundle.payloads().collect() } else { root.primitives().collect() };
        if parts.iter().any(|part| part.is_drbd()) {
            return None;
        }
        let known = parts.iter().find_map(|part| Some((part, CopyProfile::known(&part.agent)?)));
        let has_only_data = parts.iter().all(|part| CopyProfile::may_keep_data(&part.agent));
        let (first, profile) =
            known.or(parts.first().filter(|_| has_only_data).map(|part| (part, &profiles::UNKNOWN)))?;

        let name = ResourceId::new(first.id.without_instance());
        let instances = parts.iter().filter(|part| part.id.without_instance() == name.as_str());
        let copies = instances.flat_map(|part| part.on.iter().map(|node| running_copy(part, node))).collect();
        let answers = self.databases.answers.get(&name).filter(|own| now.since(own.at) < ANSWER_LIFE);
        let asked_at = answers.map(|own| own.at);
        let mut set = CopySet {
            name,
            service: root.id().clone(),
            profile,
            copies,
            asked_at,
            is_pending: false,
            is_stalled: false,
        };
        set.copies.extend(self.stopped_copies(&set, root, now));
        set.copies.sort_by(|one, other| one.node.cmp(&other.node));

        let is_open = |copy: &DataCopy| answers.is_none_or(|own| !own.by_node.contains_key(&copy.node));
        let lacks_answer = set.copies.iter().any(|copy| copy.role == CopyRole::Standby && is_open(copy));
        let is_pending = self.databases.are_asked && profile.can_be_asked() && lacks_answer;
        let copies = set.copies.iter().map(|copy| self.completed(&set, copy.clone(), answers)).collect();
        let of_primary = set.primary().and_then(|primary| answers?.by_node.get(&primary.node)?.as_primary());
        // A standby that has just started is newer than that answer.
        let is_stalled = of_primary.is_some_and(|own| own.is_stalled) && !is_pending;
        Some(CopySet { copies, is_pending, is_stalled, ..set })
    }

    /// A copy that does not run is known by what its agent has left on its node.
    fn stopped_copies(&self, set: &CopySet, root: &Item, now: Stamp) -> Vec<DataCopy> {
        let Some(status) = self.state().status.as_ref().filter(|_| root.is_promotable()) else { return Vec::new() };
        let idle = status.members.iter().map(|member| &member.name).filter(|node| set.copy(node).is_none());
        let traced = idle.filter(|node| self.published(set, node).has_trace());
        let holders = traced.filter(|node| self.locations_allow(&set.name, node, now) != Some(false));
        holders.map(|node| DataCopy::new(node, CopyRole::Stopped, CopyState::Stopped)).collect()
    }

    /// Whether the copy on another node is the primary, or has been.
    fn is_replaced(&self, set: &CopySet, node: &NodeName) -> bool {
        let has_score = |copy: &DataCopy| {
            self.promotion_score(&set.name, &copy.node).is_some_and(|score| Some(score) == set.profile.primary_score)
        };
        set.copies.iter().any(|copy| copy.node != *node && (copy.role == CopyRole::Primary || has_score(copy)))
    }

    fn completed(&self, set: &CopySet, mut copy: DataCopy, answers: Option<&DatabaseAnswers>) -> DataCopy {
        copy.veto = self.veto(&set.name, &copy.node).filter(|_| copy.role == CopyRole::Standby);
        if copy.role == CopyRole::Primary || copy.cause.is_some() {
            let is_shared = set.profile.election == Election::All && copy.state == CopyState::Current;
            return DataCopy { commit_wait: is_shared.then_some(CommitWait::Yes), ..copy };
        }
        if copy.role == CopyRole::Standby {
            copy.cause = Some(self.why_unknown(set).into());
        }
        let node = copy.node.clone();
        let is_stopped = copy.role == CopyRole::Stopped;
        // The last primary itself is the one to start again.
        if is_stopped && !self.is_replaced(set, &node) {
            return copy;
        }
        let published = self.published(set, &node).read(copy);
        match (answers, set.primary()) {
            (Some(answers), _) if is_stopped => answers.complete_stopped(published),
            (Some(answers), Some(primary)) => answers.complete_standby(published, &primary.node),
            _ => published,
        }
    }

    fn why_unknown(&self, set: &CopySet) -> &'static str {
        match set.primary() {
            None => "there is no primary",
            Some(_) if set.profile.can_be_asked() && self.databases.are_asked => "not asked yet",
            Some(_) => "the CIB does not tell",
        }
    }
}

fn running_copy(part: &Primitive, node: &NodeName) -> DataCopy {
    let is_primary = matches!(part.role, Role::Promoted | Role::Demoting);
    let copy =
        DataCopy::new(node, if is_primary { CopyRole::Primary } else { CopyRole::Standby }, CopyState::NotChecked);
    match &part.role {
        _ if part.has_failed() => copy.because(CopyState::NotChecked, "its instance has failed"),
        _ if is_primary => DataCopy { state: CopyState::Current, ..copy },
        role if role.is_moving() => copy.because(CopyState::NotChecked, role.word()),
        _ => copy,
    }
}

fn of_drbd(replica: &ReplicaSet) -> CopySet {
    let copy_on = |node: &NodeName| {
        let role = match replica.roles.get(node) {
            Some(DrbdRole::Primary) => CopyRole::Primary,
            Some(DrbdRole::Secondary) => CopyRole::Standby,
            _ => CopyRole::Stopped,
        };
        let resync = replica.resyncs().find(|resync| resync.target == *node);
        let state = match role {
            _ if replica.copies_on(node).any(|copy| copy.disk.is_none()) => CopyState::NotChecked,
            _ if resync.is_some() => CopyState::Behind,
            _ if !replica.copies_on(node).all(VolumeCopy::is_good) => CopyState::Apart,
            CopyRole::Primary => CopyState::Current,
            _ if replica.may_be_old(node) => CopyState::Apart,
            _ => CopyState::Follows,
        };
        let lag = resync.and_then(|resync| resync.left_kib).map(|kib| kib.saturating_mul(1024));
        DataCopy { lag: lag.or((state == CopyState::Follows).then_some(0)), ..DataCopy::new(node, role, state) }
    };
    let holders = replica.holders().into_iter().filter(|node| replica.copies_on(node).any(|copy| !copy.client));
    let name = ResourceId::new(&replica.name);
    let copies = holders.map(copy_on).collect();
    CopySet {
        service: name.clone(),
        name,
        profile: &profiles::DRBD,
        copies,
        asked_at: None,
        is_pending: false,
        is_stalled: false,
    }
}
