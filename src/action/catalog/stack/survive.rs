//! Running on the only node that came back.
//!
//! Quorum comes last, so that an interrupted plan has started nothing. Before it, the return of the dead nodes is made safe: the
//! survivor's CIB outranks theirs, and allows a promotion only here. Else a node that ran longer would bring its own constraint.

use super::super::{Danger, Statement};
use super::{
    ConnectedMember, Daemon, Expect, Members, PlanDraft, RemarkLevel, Situation, StackState, Undo, copies, list, native,
};
use crate::action::intent::{DrbdTask, FenceAction};
use crate::action::stack_state::sign_of_life;
use crate::model::stored::{ManagedDrbd, PeerSigns, StoredCib, StoredCopy};
use crate::model::{DiskState, DrbdName, DrbdRole, NodeName};
use crate::wire::Argv;

const UNOBSERVED: Expect = Expect::Stack(StackState::Unobserved);

struct Survivor<'a> {
    name: &'a NodeName,
    member: ConnectedMember<'a>,
    cib: &'a StoredCib,
    signs: &'a PeerSigns,
    dead: Vec<&'a NodeName>,
}

/// What is known about the survivor's copy.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CopyAge {
    Current,
    PossiblyOld,
    Old,
}

pub(super) fn plan(draft: &mut PlanDraft<'_>, members: &Members<'_>, node: &NodeName) -> Undo {
    let undo = Undo::No("the services write to this copy".to_owned());
    let Some(member) = members.named(draft, node) else { return undo };
    let dead: Vec<_> = members.names.iter().copied().filter(|other| *other != node).collect();
    let (Some(cib), Some(signs), false) = (&member.stored.cib, &member.stored.peers, dead.is_empty()) else {
        draft.refuse(format!("{node} has no CIB with another node"), "cluster start");
        return undo;
    };
    let survivor = Survivor { name: node, member, cib, signs, dead };
    survivor.refuse_signs_of_life(draft);
    if draft.is_refused() {
        return undo;
    }
    let holds = |state: StackState| state.check(draft.situation).is_ok();
    if holds(StackState::Quorum) && holds(StackState::ServicesRun) && draft.situation.unclean().is_empty() {
        draft.refuse_needless(&format!("{node} has quorum, and runs all services"));
        return undo;
    }
    survivor.start_stack(draft);
    let unverified = survivor.fence_the_dead(draft);
    let raise = format!("<cib admin_epoch=\"{}\"/>", survivor.next_admin_epoch());
    draft.ensure(
        Some(node),
        "let this CIB outrank that of the other nodes",
        Argv::new("cibadmin").args(["--modify", "--xml-text", &raise]),
        UNOBSERVED,
    );
    let ages: Vec<_> = cib.drbd.iter().filter_map(|(name, managed)| survivor.take_copy(draft, name, managed)).collect();
    survivor.gain_quorum(draft);
    for other in &survivor.dead {
        draft.guard_from(0, &Expect::Stack(StackState::Silent((*other).clone())));
    }
    draft.release_services(Some(cib));
    draft.note(format!("changes of the configuration that only {} has are lost", list(&survivor.dead)));

    let may_lose_data = ages.iter().any(|age| *age != CopyAge::Current);
    draft.name = survivor.dead.iter().map(|other| other.as_str()).collect::<Vec<_>>().join(" ");
    draft.danger = if unverified.is_empty() { Danger::Name } else { Danger::Statement };
    if !unverified.is_empty() {
        let names = NodeName::new(&list(&unverified));
        draft.statement =
            if may_lose_data { Statement::OffAndGivenUp(names) } else { Statement::SeenPoweredOff(names) };
    }
    undo
}

/// What to do when the other nodes return.
pub(super) fn next_steps(node: &NodeName, situation: Situation<'_>) -> Vec<String> {
    let resolve = |name: &DrbdName| {
        format!(
            "its copy of {name} is resynced from {node}; if both have changed, they stay apart until: drbd resolve {name} --keep {node}"
        )
    };
    let copies = situation.cluster.state().replicas.iter().map(|replica| resolve(&replica.name));
    let first = format!("after a reboot of {node}, run this action again");
    [first, "when another node is repaired: power it on, then: cluster start".to_owned()]
        .into_iter()
        .chain(copies)
        .collect()
}

impl<'a> Survivor<'a> {
    fn refuse_signs_of_life(&self, draft: &mut PlanDraft<'_>) {
        if let Some(sign) = self.dead.iter().find_map(|node| sign_of_life(draft.situation, node)) {
            draft.refuse(format!("another node is alive: {sign}"), "if it works: cluster start; else power it off");
        }
    }

    /// A dead node can have been a survivor before, with an `admin_epoch` that is unknown here. So the time decides: in
    /// minutes, since Pacemaker has 31 bits for it, and that of the connection, so that the plan stays the same.
    fn next_admin_epoch(&self) -> u64 {
        self.cib.version.admin_epoch.saturating_add(1).max(self.member.view.contact.since.secs() / 60)
    }

    fn start_stack(&self, draft: &mut PlanDraft<'_>) {
        if self.member.stored.has_qdevice {
            let message = "with the vote of the qdevice, Pacemaker can fence at once, which powers a node on";
            draft.remark(RemarkLevel::Warn, message, "unplug a node that must stay off");
        }
        draft.switch_if_due(Daemon::Corosync, self.name, self.member, true);
        // Also if it runs: it may have no DC yet.
        draft.switch(Daemon::Pacemaker, self.name, self.member, true);
        draft.wait_for("until it is the DC", [Expect::Stack(StackState::Joined(self.name.clone()))]);
    }

    /// Returns the nodes for which only the operator can state that they are off.
    fn fence_the_dead(&self, draft: &mut PlanDraft<'_>) -> Vec<&'a NodeName> {
        let mut unverified = Vec::new();
        for &node in &self.dead {
            let reports: Vec<_> = self.signs.power.iter().filter(|report| report.node == *node).collect();
            let (action, description) = match reports.first() {
                Some(first) if reports.iter().all(|report| report.is_on == Some(false)) => {
                    draft.note(format!("{} reports that {node} is off", first.device));
                    (FenceAction::Off, format!("let the fence device confirm that {node} is off"))
                }
                _ => {
                    let message = format!("no fence device reports the power of {node}: if it runs, data is destroyed");
                    draft.remark(RemarkLevel::Warn, message, "check it on site, and keep it off");
                    unverified.push(node);
                    (FenceAction::Confirm, format!("tell the cluster that {node} is off"))
                }
            };
            if self.cib.has_fencing {
                let argv = native::fence(node, action, draft.situation.fencing_limit());
                draft.ensure(Some(self.name), description, argv, Expect::NotUnclean(node.clone()));
                draft.wait_for(&format!("until {node} is not UNCLEAN"), [Expect::NotUnclean(node.clone())]);
            }
        }
        unverified
    }

    /// Makes the copy promotable, here only. `None`: it cannot be used.
    fn take_copy(&self, draft: &mut PlanDraft<'_>, name: &DrbdName, managed: &ManagedDrbd) -> Option<CopyAge> {
        let (node, copy) = (self.name, self.usable_copy(draft, name)?);
        let (clone, existing) = (&managed.clone, managed.handler_constraint.as_ref());
        let id = format!("drbd-fence-by-handler-{name}-{clone}");
        let role = existing.map_or("Master", |constraint| constraint.role.as_str());
        let argv = native::promote_only_on(node, clone, &id, role, existing.is_some());
        draft.ensure(Some(node), format!("allow the promotion of {clone} on {node} only"), argv, UNOBSERVED);
        if draft.situation.is_fresh()
            && draft.situation.find(clone).is_some_and(|found| found.serves_on().contains(node))
        {
            return Some(CopyAge::Current);
        }
        let age = self.judge(draft, name, copy, managed);
        let role = |role| Expect::DrbdRole(name.clone(), node.clone(), role);
        let attach = Argv::new("drbdadm").args(["adjust", name.as_str()]);
        draft.ensure(
            Some(node),
            format!("attach the copy of {name}"),
            attach,
            Expect::DrbdAttached(name.clone(), node.clone()),
        );
        draft.ensure(
            Some(node),
            format!("declare this copy of {name} the newest"),
            native::drbd(DrbdTask::FirstSync, name),
            role(DrbdRole::Primary),
        );
        draft.wait_for("until it is Primary", [role(DrbdRole::Primary)]);
        draft.ensure(
            Some(node),
            format!("leave {name} to Pacemaker"),
            native::drbd(DrbdTask::Secondary, name),
            role(DrbdRole::Secondary),
        );
        Some(age)
    }

    fn usable_copy(&self, draft: &mut PlanDraft<'_>, name: &DrbdName) -> Option<&'a StoredCopy> {
        let (node, stored) = (self.name, self.member.stored);
        let repair = "repair another node, or restore a backup";
        let (message, fix) = match (copies::unread(stored, name), stored.copies.get(name)) {
            (Some(why), _) => (format!("the copy of {name} on {node} cannot be read: {why}"), repair),
            (None, None) => {
                draft.warn(format!("{node} has no copy of {name}: its services stay down"));
                return None;
            }
            _ if DrbdName::other_meaning(name).is_some() => {
                (format!("drbdadm takes {name} for other resources"), "rename it")
            }
            (_, Some(copy)) if copy.has_disk(&DiskState::Inconsistent) => {
                (format!("the copy of {name} on {node} is Inconsistent: its resync had not ended"), repair)
            }
            (_, Some(copy)) if copy.needs_quorum => (
                format!("{name} needs DRBD quorum"),
                "set `quorum off;` in its file on this node until the others are back, and run drbdadm adjust",
            ),
            (None, copy) => return copy,
        };
        draft.refuse(message, fix);
        None
    }

    /// Says what is known about the copy, and what can be lost. Even the last Primary cannot know whether another node took over.
    fn judge(&self, draft: &mut PlanDraft<'_>, name: &DrbdName, copy: &StoredCopy, managed: &ManagedDrbd) -> CopyAge {
        let (node, others) = (self.name, list(&self.dead));
        let is_excluded =
            managed.handler_constraint.as_ref().is_some_and(|constraint| !constraint.allowed.contains(node));
        let (age, evidence) = if copy.has_disk(&DiskState::Outdated) {
            (CopyAge::Old, "it is marked as Outdated")
        } else if is_excluded {
            (CopyAge::Old, "DRBD's fence handler has excluded it")
        } else if managed.handler_constraint.as_ref().is_some_and(|constraint| constraint.is_forced) {
            (CopyAge::PossiblyOld, "only an earlier action of hatui has declared it the newest")
        } else if copy.all().all(|volume| volume.is_peer_outdated) {
            (
                CopyAge::Current,
                "it has marked the other copy as Outdated. If someone has forced that one since, its writes are lost",
            )
        } else if copy.all().all(|volume| volume.was_primary) {
            (CopyAge::PossiblyOld, "it was Primary, but another node may have taken over")
        } else {
            (CopyAge::PossiblyOld, "it was Secondary, and another node may have run longer")
        };
        // With several peers, the last connection need not be that to the Primary.
        let since = copy
            .replicated_until
            .filter(|_| copy.volumes.values().all(|peers| peers.len() == 1))
            .map_or_else(|| "their last connection (time unknown)".to_owned(), |at| format!("about {}", at.utc()));
        let (state, loss) = match age {
            CopyAge::Current => {
                draft.note(format!("the copy of {name} on {node} is current: {evidence}"));
                return age;
            }
            CopyAge::PossiblyOld => ("possibly old", format!("anything that {others} may have written")),
            CopyAge::Old => ("OLD", format!("all that {others} has written")),
        };
        let message = format!("the copy of {name} on {node} is {state}: {evidence}. Lost: {loss} since {since}");
        draft.remark(RemarkLevel::Raise, message, format!("to lose nothing, repair {others}, then: cluster start"));
        age
    }

    fn gain_quorum(&self, draft: &mut PlanDraft<'_>) {
        let quorum = Expect::Stack(StackState::Quorum);
        let cancel = Argv::new("corosync-cmapctl").args(["-s", "quorum.cancel_wait_for_all", "u8", "1"]);
        draft.ensure(Some(self.name), "stop waiting for the other nodes", cancel, quorum.clone());
        if !self.member.stored.is_two_node {
            draft.ensure(
                Some(self.name),
                "expect only one vote",
                Argv::new("corosync-quorumtool").args(["-e", "1"]),
                quorum.clone(),
            );
        }
        draft.wait_for("until there is quorum", [quorum]);
        if self.dead.len() > 1 {
            let message = "the other nodes have quorum without this one, if they return together and cannot reach it";
            draft.remark(RemarkLevel::Warn, message, "power them on one at a time");
        }
    }
}
