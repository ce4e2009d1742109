//! Finds the services with copies, and combines what is known of each copy.

use core::time::Duration;
use std::collections::BTreeMap;

use crate::model::cluster::reducer::Cluster;
use crate::model::state::VolumeCopy;
use crate::model::state::replicas::ReplicaSet;
use crate::model::tools::copies::answers::DatabaseAnswers;
use crate::model::tools::copies::profiles::{self, CopyProfile, Election};
use crate::model::tools::copies::{CommitWait, CopyRole, CopySet, CopyState, DataCopy};
use crate::model::tools::drbd::replication::DrbdRole;
use crate::model::tools::pacemaker::resource::{Item, Primitive, Role};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::wire::Stamp;

/// How long the answer of an instance counts.
const ANSWER_LIFE: Duration = Duration::from_mins(3);

/// The databases that replicate themselves.
#[derive(Debug, Clone, Default)]
pub struct Databases {
    /// As of the last refresh.
    pub sets: Vec<CopySet>,
    pub answers: BTreeMap<ResourceId, DatabaseAnswers>,
    /// Whether this session asks the instances by itself.
    pub are_asked: bool,
    /// When the last complete round of questions began.
    pub asked_at: Option<Stamp>,
}

impl Databases {
    /// The database of a primitive, or of a clone or bundle.
    pub fn of(&self, id: &str) -> Option<&CopySet> {
        let configured = id.split(':').next().unwrap_or(id);
        self.sets.iter().find(|set| set.name.as_str() == configured || set.service.as_str() == configured)
    }

    /// Whether an instance that can be asked has not been since then.
    pub fn await_answers(&self, since: Stamp) -> bool {
        self.asked_at < Some(since) && self.sets.iter().any(|set| set.profile.can_be_asked())
    }
}

impl Cluster {
    /// The copies of DRBD and of the databases.
    pub fn copy_sets(&self) -> Vec<CopySet> {
        self.state().replicas.iter().map(of_drbd).chain(self.databases().sets.iter().cloned()).collect()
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
        let answers = self.databases().answers.get(&name).filter(|own| now.since(own.at) < ANSWER_LIFE);
        let mut set = CopySet::new(name, root.id().clone(), profile, copies);
        set.asked_at = answers.map(|own| own.at);
        set.is_disabled = root.is_disabled();
        set.copies.extend(self.stopped_copies(&set, root, now));
        set.copies.sort_by(|one, other| one.node.cmp(&other.node));
        set.last_primary = self.last_primary(&set);
        set.odd_shape = self.odd_shape(&set);
        set.copies = set.copies.iter().map(|copy| self.completed(&set, copy.clone(), answers)).collect();

        let lacks_answer = set.running().any(|copy| answers.is_none_or(|own| !own.by_node.contains_key(&copy.node)));
        set.is_pending = self.databases().are_asked && profile.can_be_asked() && lacks_answer;
        if let Some(answers) = answers {
            set.copies.iter_mut().for_each(|copy| answers.complete_settings(copy));
            answers.complete_commits(&mut set);
        }
        Some(set)
    }

    /// `None` also if several copies have been the primary, and nothing tells which was later.
    fn last_primary(&self, set: &CopySet) -> Option<NodeName> {
        if set.profile.last_primary.is_empty() {
            return None;
        }
        let mut found: Vec<&DataCopy> = set.copies.iter().filter(|copy| copy.role == CopyRole::Primary).collect();
        if found.is_empty() {
            found.extend(set.copies.iter().filter(|copy| self.was_primary(set, &copy.node)));
        }
        if let [only] = found.as_slice() { Some(only.node.clone()) } else { None }
    }

    fn was_primary(&self, set: &CopySet, node: &NodeName) -> bool {
        self.published(set, node).shows(set.profile.last_primary)
    }

    fn odd_shape(&self, set: &CopySet) -> Option<&'static str> {
        let primaries = set.copies.iter().filter(|copy| copy.role == CopyRole::Primary).count();
        if primaries > 1 && set.profile.election != Election::All && !set.profile.safe.is_empty() {
            return Some("it has several primaries");
        }
        let source = set.profile.site?;
        let sites: Vec<&str> =
            set.copies.iter().filter_map(|copy| self.published(set, &copy.node).value(source)).collect();
        let is_shared = sites.iter().enumerate().any(|(at, site)| sites[..at].contains(site));
        is_shared.then_some("a site has several nodes")
    }

    /// A copy that does not run is known by what its agent has left on its node.
    fn stopped_copies(&self, set: &CopySet, root: &Item, now: Stamp) -> Vec<DataCopy> {
        let Some(status) = self.state().status.as_ref().filter(|_| root.is_promotable()) else { return Vec::new() };
        let idle = status.members.iter().map(|member| &member.name).filter(|node| set.copy(node).is_none());
        let traced = idle.filter(|node| self.published(set, node).has_trace());
        let holders = traced
            .filter(|node| self.was_primary(set, node) || self.locations_allow(&set.name, node, now) != Some(false));
        holders.map(|node| DataCopy::new(node, CopyRole::Stopped, CopyState::Stopped)).collect()
    }

    /// Whether the copy on another node is the primary, or has been.
    fn is_replaced(&self, set: &CopySet, node: &NodeName) -> bool {
        let mut others = set.copies.iter().filter(|copy| copy.node != *node);
        others.any(|copy| copy.role == CopyRole::Primary || self.was_primary(set, &copy.node))
    }

    fn completed(&self, set: &CopySet, mut copy: DataCopy, answers: Option<&DatabaseAnswers>) -> DataCopy {
        if copy.role == CopyRole::Replica {
            copy.awaits_election = self.published(set, &copy.node).shows(set.profile.late_score);
            copy.veto = self.veto(&set.name, &copy.node).filter(|_| !copy.awaits_election);
        }
        let is_shared = set.profile.election == Election::All;
        if copy.cause.is_some() || (copy.role == CopyRole::Primary && !is_shared) {
            return copy;
        }
        if copy.role != CopyRole::Stopped {
            copy = copy.because(CopyState::NotChecked, self.why_unknown(set));
        }
        // Its promotion shows only that it has joined.
        if copy.role == CopyRole::Primary {
            copy.commit_wait = Some(CommitWait::Yes);
            return if let Some(answers) = answers { answers.complete_member(copy) } else { copy };
        }
        let node = copy.node.clone();
        let is_stopped = copy.role == CopyRole::Stopped;
        // The last primary itself is the one to start again.
        let needs_work_anyway = set.profile.repair.is_some_and(|repair| !repair.last_steps.is_empty());
        if is_stopped && !needs_work_anyway && !self.is_replaced(set, &node) {
            return copy;
        }
        let published = self.published(set, &node).read(copy);
        match (answers, set.primary()) {
            (Some(answers), _) if is_stopped => answers.complete_stopped(published),
            (Some(answers), Some(primary)) if !is_shared => answers.complete_replica(published, &primary.node),
            _ => published,
        }
    }

    fn why_unknown(&self, set: &CopySet) -> &'static str {
        match set.primary() {
            None => "there is no primary",
            Some(_) if set.profile.can_be_asked() && self.databases().are_asked => "not asked yet",
            Some(_) => "the CIB does not tell",
        }
    }
}

fn running_copy(part: &Primitive, node: &NodeName) -> DataCopy {
    let is_primary = matches!(part.role, Role::Promoted | Role::Demoting);
    let copy =
        DataCopy::new(node, if is_primary { CopyRole::Primary } else { CopyRole::Replica }, CopyState::NotChecked);
    match &part.role {
        _ if part.has_failed() => {
            DataCopy { has_failed: true, ..copy.because(CopyState::NotChecked, "its instance has failed") }
        }
        _ if is_primary => DataCopy { state: CopyState::Current, ..copy },
        role if role.is_moving() => copy.because(CopyState::NotChecked, role.word()),
        _ => copy,
    }
}

fn of_drbd(replica: &ReplicaSet) -> CopySet {
    let copy_on = |node: &NodeName| {
        let role = match replica.roles.get(node) {
            Some(DrbdRole::Primary) => CopyRole::Primary,
            Some(DrbdRole::Secondary) => CopyRole::Replica,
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
    CopySet::new(name.clone(), name, &profiles::DRBD, copies)
}
