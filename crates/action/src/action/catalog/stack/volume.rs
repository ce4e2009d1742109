//! One DRBD resource before a start: which copy is newest, and whether Pacemaker can promote it.
//!
//! DRBD's agent waits only seconds for its peer, and an older copy need not know that it is older. So each such copy is marked
//! as Outdated first: then nothing promotes it before its resync.

use std::collections::{BTreeMap, BTreeSet};

use super::lineup::{Lineup, Outset};
use super::{
    ConnectedMember, Expect, Hindrance, Members, PlanDraft, Situation, StackState, list, names, native, primaries,
};
use crate::model::tools::outage::stored::{DrbdFile, HELD, ManagedDrbd, StoredCopy, handler_constraint_id};
use crate::model::{DiskState, DrbdName, DrbdRole, Fix, NodeName, ResourceId, argv, fix, own};
use crate::situation::operands::DrbdTask;
use crate::situation::remark::Remark;
use crate::wire::Argv;

pub(super) type NodeSet<'a> = BTreeSet<&'a NodeName>;

/// The end of each text that reports a split brain.
pub(in crate::action) const SPLIT_BRAIN: &str = "(split brain)";

/// The start of a fix that has to wait for the end of the action.
pub(in crate::action) const AFTERWARDS: &str = "afterwards: ";

const REPAIR: &str = "repair another node, or restore a backup";

/// What the plan does with a volume.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Decision {
    /// DRBD and Pacemaker decide.
    Leave,
    /// No node may promote it.
    Hold,
    /// An earlier hold ends.
    Release,
    /// The nodes whose copy has parted from the one in use may not promote it.
    Shield,
    /// Only the survivors may promote it, and what keeps them from that is overridden.
    Take,
}

#[derive(Clone)]
pub(super) struct StartingVolume<'a> {
    pub(super) name: &'a DrbdName,
    pub(super) managed: &'a ManagedDrbd,
    /// The starting nodes that have it, with a disk or without.
    pub(super) hosts: BTreeMap<&'a NodeName, ConnectedMember<'a>>,
    /// The copies that could be read, also on nodes that do not start.
    pub(super) copies: BTreeMap<&'a NodeName, &'a StoredCopy>,
    /// The nodes whose copy could not be read.
    pub(super) unseen: Vec<&'a NodeName>,
    /// The node on which Pacemaker has promoted it.
    pub(super) user: Option<&'a NodeName>,
    /// The copies with all data of the others, or of the copy in use.
    pub(super) newest: Vec<&'a NodeName>,
    /// The copies with changes that the newest lack: a split brain.
    pub(super) parted: Vec<&'a NodeName>,
    /// The hosts on which Pacemaker will run DRBD.
    pub(super) running: NodeSet<'a>,
    pub(super) decision: Decision,
    /// Why the plan leaves a usable copy alone.
    pub(super) postponed: Option<Hindrance>,
}

impl<'a> StartingVolume<'a> {
    pub(super) fn all(situation: Situation<'_>, members: &Members<'a>, lineup: &Lineup<'a>) -> Vec<Self> {
        lineup.cib().drbd.iter().map(|(name, managed)| Self::read(situation, members, lineup, name, managed)).collect()
    }

    fn read(
        situation: Situation<'_>,
        members: &Members<'a>,
        lineup: &Lineup<'a>,
        name: &'a DrbdName,
        managed: &'a ManagedDrbd,
    ) -> Self {
        let files: Vec<_> = members.connected.values().filter_map(|member| member.stored.files.get(name)).collect();
        let holders: NodeSet<'_> = files.iter().flat_map(|file| &file.holders).collect();
        // Without names that match the cluster's, each node may have a copy.
        let is_named = !holders.is_empty() && holders.is_subset(&members.names);
        let readable = members.connected.iter().filter(|(_, member)| member.stored.unread(name).is_none());
        let copies: BTreeMap<_, _> =
            readable.filter_map(|(node, member)| Some((*node, member.stored.copies.get(name)?))).collect();
        let unseen = members.names.iter().copied().filter(|node| {
            let is_unread = members.connected.get(node).is_none_or(|member| member.stored.unread(name).is_some());
            if is_named { holders.contains(node) && !copies.contains_key(node) } else { is_unread }
        });
        let mut hosts = lineup.nodes.clone();
        hosts.retain(|node, _| copies.contains_key(node) || files.iter().any(|file| file.diskless.contains(*node)));
        let user = hosts.iter().find(|(node, member)| {
            let is_primary = member.drbd(name).is_some_and(|own| own.role == Some(DrbdRole::Primary));
            is_primary && !primaries::outside_pacemaker(situation, node, **member).contains(&name)
        });
        let running = hosts.keys().filter(|node| lineup.cib().members.get(**node).is_none_or(|own| !own.is_in_standby));
        let mut volume = Self {
            name,
            managed,
            unseen: unseen.collect(),
            user: user.map(|(node, _)| *node),
            newest: Vec::new(),
            parted: Vec::new(),
            running: running.copied().collect(),
            hosts,
            copies,
            decision: Decision::Leave,
            postponed: None,
        };
        volume.compare_copies(situation);
        volume
    }

    fn compare_copies(&mut self, situation: Situation<'_>) {
        let in_use =
            self.user.and_then(|user| self.copies.get(user)).filter(|copy| !copy.has_disk(&DiskState::Inconsistent));
        let best =
            in_use.or_else(|| self.copies.values().find(|own| self.copies.values().all(|other| own.covers(other))));
        for (&node, copy) in self.copies.iter().filter(|(_, copy)| !copy.has_disk(&DiskState::Inconsistent)) {
            let is_covered = best.is_some_and(|best| best.covers(copy));
            if is_covered && best.is_some_and(|best| copy.covers(best)) {
                self.newest.push(node);
            } else if !is_covered && !self.user.is_some_and(|user| self.are_connected(situation, user, node)) {
                self.parted.push(node);
            }
        }
    }

    /// Connected copies have been compared by DRBD itself.
    fn are_connected(&self, situation: Situation<'_>, one: &NodeName, other: &NodeName) -> bool {
        situation.replica(self.name).is_some_and(|replica| replica.are_connected(one, other))
    }

    /// Whether it serves now, and goes on to.
    pub(super) fn is_served(&self, lineup: &Lineup<'_>) -> bool {
        self.user.is_some() && lineup.outset == Outset::Active
    }

    pub(super) fn carries(&self, service: &ResourceId) -> bool {
        self.managed.clone == *service || self.managed.dependents.contains(service)
    }

    pub(super) fn holders(&self) -> NodeSet<'a> {
        self.copies.keys().chain(&self.unseen).copied().collect()
    }

    pub(super) fn file(&self, node: &NodeName) -> Option<&'a DrbdFile> {
        self.hosts.get(node)?.stored.files.get(self.name)
    }

    /// The node among these whose copy is the best to promote.
    pub(super) fn keeper(&self, among: &NodeSet<'_>) -> Option<&'a NodeName> {
        let candidates = self.copies.iter().filter(|(node, _)| self.newest.contains(node) && among.contains(*node));
        let best = candidates.rev().max_by_key(|(node, copy)| {
            (copy.is_sound(), self.awaited_by(node, among).is_empty(), self.managed.allows(node))
        });
        best.map(|(node, _)| *node)
    }

    /// The nodes without which a copy stays Consistent, and gets no promotion score.
    pub(super) fn awaited_by(&self, node: &NodeName, running: &NodeSet<'_>) -> Vec<&'a NodeName> {
        let is_waiting = self.user.is_none() && self.file(node).is_some_and(DrbdFile::has_fencing);
        let Some(copy) = self.copies.get(node).filter(|_| is_waiting) else { return Vec::new() };
        self.holders().into_iter().filter(|peer| !running.contains(peer) && !copy.has_outdated(peer)).collect()
    }

    pub(super) fn needs_force(&self, keeper: &NodeName, running: &NodeSet<'_>) -> bool {
        !self.copies.get(keeper).is_some_and(|copy| copy.is_sound()) || !self.awaited_by(keeper, running).is_empty()
    }

    /// Whether DRBD's quorum needs more copies. Absent copies leave the count if all of them are known to be Outdated.
    pub(super) fn lacks_quorum(&self, keeper: &NodeName, running: &NodeSet<'_>) -> bool {
        let Some((file, copy)) = self.file(keeper).zip(self.copies.get(keeper)) else { return false };
        let holders = self.holders();
        let present = holders.intersection(running).count();
        let voters =
            if holders.difference(running).all(|peer| copy.has_outdated(peer)) { present } else { holders.len() };
        file.quorum(voters).is_some_and(|needed| present < needed.max(file.redundancy(voters)))
    }

    /// Whether Pacemaker can promote it without help, if DRBD runs on these nodes.
    pub(super) fn is_promotable(&self, running: &NodeSet<'_>) -> bool {
        self.keeper(running)
            .is_some_and(|keeper| !self.needs_force(keeper, running) && !self.lacks_quorum(keeper, running))
    }

    /// Whether it may be promoted at some time, as after the end of a standby.
    pub(super) fn may_be_promoted(&self) -> bool {
        self.is_promotable(&self.hosts.keys().copied().collect())
            && self.hosts.keys().any(|node| self.managed.allows(node))
    }

    pub(super) fn split_brain(&self) -> Option<String> {
        let mut pairs = self.parted.iter().flat_map(|one| self.copies.iter().map(move |other| (*one, other)));
        pairs.find_map(|(node, (other_node, other))| {
            let own = self.copies.get(node)?;
            let is_in_conflict = !other.covers(own) && (!own.covers(other) || self.user == Some(other_node));
            is_in_conflict.then(|| {
                format!(
                    "{} has no newest copy: {} {SPLIT_BRAIN}",
                    self.name,
                    own.relation(other).explain(node, other_node)
                )
            })
        })
    }

    /// The command that ends a split brain, and keeps the copy in use.
    pub(super) fn resolve_command(&self) -> Fix {
        own!["drbd", "resolve", self.name, "--keep", self.user.map_or("NODE", NodeName::as_str)].into()
    }

    /// Says that DRBD may end a split brain by itself when the copies meet; `None`: its options keep them apart.
    pub(super) fn automatic_discard(&self) -> Option<Hindrance> {
        let name = self.name;
        let configured = self.hosts.values().filter_map(|member| member.view.drbd_policies.as_ref()?.value.get(name));
        // A starting copy is Secondary.
        let (primaries, policy) =
            configured.flat_map(crate::model::DrbdPolicies::discarding).find(|(primaries, _)| *primaries < 2)?;
        let option = format!("after-sb-{primaries}pri {policy}");
        Some(Hindrance::new(
            format!("DRBD can discard the changes of one copy of {name} as soon as the copies connect ({option})"),
            Fix::advice(format!(
                "to keep both, first remove the options after-sb-* from all resource files, and adjust {name} where it is up"
            )),
        ))
    }

    /// Why no copy can be used, not even by force.
    pub(super) fn defect(&self, lineup: &Lineup<'_>) -> Option<Hindrance> {
        let name = self.name;
        if self.user.is_some() || !self.newest.is_empty() {
            return None;
        }
        if let Some(split) = self.split_brain() {
            // `drbd resolve` needs all copies, and must know that no Pacemaker acts on a node that it does not see.
            if !self.unseen.is_empty() || (!lineup.absent.is_empty() && !lineup.leader.member.runs_pacemaker()) {
                let fix = fix![
                    format!("choose a copy of {name}, and power off the nodes with the others; then: "),
                    own!["cluster", "survive", "NODE"]
                ];
                return Some(Hindrance::new(split, fix));
            }
            let fix = fix![
                "on each node: ",
                argv!["drbdadm", "adjust", name],
                "; then: ",
                self.resolve_command(),
                "; then: ",
                own!["cluster", "start"]
            ];
            return Some(match self.automatic_discard() {
                Some(discard) => {
                    Hindrance::new(format!("{split}; {}", discard.cause), fix![discard.fix, "; then, ", fix])
                }
                None => Hindrance::new(split, fix),
            });
        }
        let unread = lineup.nodes.iter().find_map(|(node, member)| Some((node, member.stored.unread(name)?)));
        let cause = match unread {
            Some((node, why)) => format!("the copy of {name} on {node} cannot be read: {why}"),
            None if self.copies.is_empty() => format!("{} has no copy of {name}", lineup.names()),
            None => {
                let nodes = names(self.copies.keys().copied());
                format!("the copy of {name} on {nodes} is Inconsistent: its resync had not ended")
            }
        };
        let fix = match self.unseen.as_slice() {
            [only] if unread.is_none() => {
                format!("only {only} can have a complete copy; repair it, or restore a backup")
            }
            _ => REPAIR.to_owned(),
        };
        Some(Hindrance::new(cause, Fix::advice(fix)))
    }

    /// The change of the handler's constraint that the decision needs.
    pub(super) fn constraint_change(&self) -> Option<Argv> {
        match self.decision {
            Decision::Leave => None,
            Decision::Hold => (!self.managed.is_held()).then(|| self.hold()),
            Decision::Release => Some(self.remove_constraint()),
            Decision::Shield | Decision::Take => Some(self.allow_only(&self.trusted_hosts())),
        }
    }

    fn trusted_hosts(&self) -> Vec<&'a NodeName> {
        self.hosts.keys().copied().filter(|node| !self.parted.contains(node)).collect()
    }

    pub(super) fn constraint_description(&self) -> String {
        let clone = &self.managed.clone;
        match self.decision {
            Decision::Hold => format!("allow the promotion of {clone} on no node"),
            Decision::Leave | Decision::Release => format!("allow the promotion of {clone} again"),
            Decision::Shield | Decision::Take => {
                format!("allow the promotion of {clone} on {} only", list(&self.trusted_hosts()))
            }
        }
    }

    pub(super) fn hold(&self) -> Argv {
        self.allow_only(&[&NodeName::new(HELD)])
    }

    /// Replaces a hold of the same plan.
    pub(super) fn end_hold(&self) -> Argv {
        self.write_constraint(&self.trusted_hosts(), true)
    }

    pub(super) fn allow_only(&self, nodes: &[&NodeName]) -> Argv {
        self.write_constraint(nodes, self.managed.handler_constraint.is_some())
    }

    fn write_constraint(&self, nodes: &[&NodeName], exists: bool) -> Argv {
        let existing = self.managed.handler_constraint.as_ref();
        let role = existing.map_or("Master", |constraint| constraint.role.as_str());
        let id = handler_constraint_id(self.name, &self.managed.clone);
        native::promote_only_among(nodes, &self.managed.clone, &id, role, exists)
    }

    pub(super) fn remove_constraint(&self) -> Argv {
        native::remove_constraint(&handler_constraint_id(self.name, &self.managed.clone))
    }

    /// Keeps each copy but the newest from being promoted. These steps come before any daemon starts.
    pub(super) fn protect_newest(&self, draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
        let name = self.name;
        if let Some(discard) = self.automatic_discard().filter(|_| !self.parted.is_empty()) {
            draft.remarks.push(Remark::lost_writes(name.as_str(), false, &discard.cause).help(discard.fix));
        }
        let older: Vec<_> =
            self.copies.iter().filter(|(node, _)| !self.newest.contains(node) && !self.parted.contains(node)).collect();
        if !self.newest.is_empty() && !older.is_empty() {
            draft.note(format!("{name}: the newest copy is on {}", list(&self.newest)));
        } else if self.newest.len() > 1 {
            draft.note(format!("{name}: the copies on {} are equally new", list(&self.newest)));
        }
        for (node, copy) in older.into_iter().filter(|(node, _)| self.hosts.contains_key(*node)) {
            let is_connected = self.newest.iter().any(|newest| self.are_connected(draft.situation, newest, node));
            if copy.has_disk(&DiskState::Consistent) && !is_connected && DrbdName::other_meaning(name).is_none() {
                let argv = Argv::new("drbdadm").args(["outdate", name.as_str()]);
                draft.run_on_named(node, format!("mark the older copy of {name} on {node} as Outdated"), argv);
            }
        }
        if let Some(argv) = self.constraint_change().filter(|_| self.decision != Decision::Take) {
            let leader = lineup.leader;
            let first = draft.steps.len();
            draft.run_on(leader.node, self.constraint_description(), leader.member.on_cib(argv));
            // A Pacemaker that has started meanwhile would overwrite the file.
            draft.guard_from(
                first,
                &Expect::Stack(StackState::Pacemaker(leader.node.clone(), leader.member.runs_pacemaker())),
            );
        }
    }
}

/// Makes a forced copy Secondary again.
pub(super) fn demote(draft: &mut PlanDraft<'_>, name: &DrbdName, node: &NodeName) {
    let effect = Expect::DrbdRole(name.clone(), node.clone(), DrbdRole::Secondary);
    draft.ensure(Some(node), format!("leave {name} to Pacemaker"), native::drbd(DrbdTask::Secondary, name), effect);
}
