//! Corosync's quorum for a part of the cluster: whether the nodes get it by themselves, how they are given it, and the undo.

use core::time::Duration;

use super::lineup::{Lineup, Outset};
use super::members::ConnectedMember;
use super::{Daemon, Expect, PlanDraft, RemarkLevel, StackState, list, names};
pub(super) use crate::model::tools::outage::stored::OwnQuorum;
use crate::model::tools::outage::stored::{StoredVotes, TieRule};
use crate::model::{Fix, fix, own};
use crate::wire::Argv;

/// How long a qdevice that has just started may take to get the vote of its server.
const QDEVICE_DELAY: Duration = Duration::from_secs(15);

const QUORUM: Expect = Expect::Stack(StackState::Quorum);
const ENOUGH_VOTES: Expect = Expect::Stack(StackState::EnoughVotes);

impl Lineup<'_> {
    pub(super) fn size(&self) -> usize {
        self.nodes.len() + self.kept_out.len() + self.absent.len()
    }

    /// Whether Pacemaker runs services on this many nodes that start together.
    pub(super) fn quorum_of(&self, count: usize) -> OwnQuorum {
        self.leader.quorum_of(count, self.size())
    }

    /// Whether Corosync has quorum now, with or without Pacemaker.
    fn is_quorate(&self) -> bool {
        let mut reports = self.nodes.values().filter_map(|member| member.view.quorum.as_ref());
        self.outset == Outset::Active || reports.any(|report| report.value.quorate == Some(true))
    }

    /// The quorum of the nodes that are to run.
    pub(super) fn own_quorum(&self) -> OwnQuorum {
        if self.is_quorate() { OwnQuorum::Yes } else { self.quorum_of(self.nodes.len()) }
    }
}

/// A vote that was added by hand must go before another node returns: with it, both sides of a split can have quorum.
pub(super) fn check_added_votes(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    for (node, member) in lineup.nodes.iter().filter(|(_, member)| !member.stored.votes.is_weighted) {
        let Some(status) = member.view.quorum.as_ref().map(|report| &report.value) else { continue };
        if status.members.iter().any(|voter| Some(voter.id) == status.local && voter.votes > Some(1)) {
            // `corosync-quorumtool -v 1` is refused while quorum depends on the vote.
            let fix = fix!["a restart of Corosync removes it; first: ", own!["cluster", "stop"]];
            draft.refuse(format!("{node} has an added vote, which must go before the other nodes join"), fix);
        }
    }
}

/// The nodes that run must keep their quorum when those that stay out leave Corosync.
pub(super) fn check_without_kept_out(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    let votes = StoredVotes { waits_for_all: false, ..lineup.leader.member.stored.votes };
    // The node that breaks a tie can be the one that leaves.
    let keeps_quorum = match votes.quorum_of(lineup.nodes.len(), lineup.size()) {
        OwnQuorum::Yes => true,
        OwnQuorum::Possibly => votes.qdevice.is_some(),
        OwnQuorum::No => false,
    };
    if !lineup.kept_out.is_empty() && !keeps_quorum && !votes.is_weighted && !lineup.cib().ignores_quorum {
        let old = names(lineup.kept_out.keys().copied());
        let fix = fix![format!("power {old} off; then: "), lineup.survive()];
        draft.refuse(format!("no quorum without {old}, where the old primary of a database must not start"), fix);
    }
}

/// Lets the qdevice count again. Before the other nodes have joined, that would cost the survivors their quorum.
pub(super) fn restore_qdevice(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    // The record can be in a CIB that this plan sets aside.
    let has_survived = lineup.nodes.values().flat_map(|member| &member.stored.cib).any(|cib| cib.survival.is_some());
    // A `cluster survive` that was interrupted before its record has left Corosync running without the qdevice.
    let is_due = has_survived || (lineup.outset == Outset::Cold && !draft.steps.is_empty());
    if lineup.quorum_of(lineup.nodes.len()) != OwnQuorum::Yes {
        return;
    }
    let first = draft.steps.len();
    for (node, member) in lineup.nodes.iter().filter(|(_, member)| member.runs(Daemon::Corosync) == Some(true)) {
        if let Some(votes) = member.stored.votes.qdevice.filter(|_| is_due || lacks_qdevice(*member)) {
            if has_survived {
                draft.ensure_on(
                    node,
                    "count the qdevice again",
                    set_qdevice_votes(votes),
                    Expect::Stack(StackState::Unobserved),
                );
            }
            draft.run_on_named(node, format!("start the qdevice on {node}"), qdevice_unit("start"));
        }
    }
    draft.guard_from(first, &lineup.membership());
}

/// A start of Pacemaker or a restart of Corosync leaves the qdevice stopped.
pub(super) fn lacks_qdevice(member: ConnectedMember<'_>) -> bool {
    let is_stopped = member.view.quorum.as_ref().is_some_and(|report| !report.value.has_flag("Qdevice"));
    is_stopped && member.stored.votes.qdevice.is_some()
}

fn set_qdevice_votes(votes: usize) -> Argv {
    Argv::new("corosync-cmapctl").args(["-s", "quorum.device.votes", "u32", &votes.to_string()])
}

fn cancel_waiting() -> Argv {
    Argv::new("corosync-cmapctl").args(["-s", "quorum.cancel_wait_for_all", "u8", "1"])
}

/// `wait_for_all` also waits for the vote of a qdevice. Once all nodes have joined, that protects nothing.
pub(super) fn spare_wait_for_qdevice(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    let votes = lineup.leader.member.stored.votes;
    let mut reports = lineup.nodes.values().filter_map(|member| member.view.quorum.as_ref());
    let has_quorum = reports.any(|report| report.value.quorate == Some(true));
    if votes.waits_for_all && votes.qdevice.is_some() && lineup.absent.is_empty() && !has_quorum {
        let first = draft.steps.len();
        draft.ensure(
            Some(lineup.leader.node),
            "if there is no quorum yet: stop waiting for qnetd",
            cancel_waiting(),
            QUORUM,
        );
        draft.guard_from(first, &lineup.membership());
    }
}

fn qdevice_unit(verb: &str) -> Argv {
    Argv::new("systemctl").args([verb, "corosync-qdevice"])
}

/// Each node that joins later raises the number again.
fn expect_votes(votes: usize) -> Argv {
    Argv::new("corosync-quorumtool").args(["-e", &votes.to_string()])
}

/// Refuses votes that hatui cannot count, before anything is forced.
pub(super) fn check_countable(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    if lineup.leader.member.stored.votes.is_weighted && lineup.outset == Outset::Cold {
        let fix = "if the others are off: start Pacemaker, run `corosync-quorumtool -e VOTES` with the votes that are left, \
                   and then this action again";
        draft.refuse("corosync.conf has quorum_votes other than 1: hatui cannot give quorum safely", Fix::advice(fix));
    }
}

/// Gives the survivors quorum.
pub(super) fn gain_quorum(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    let leader = lineup.leader.node;
    let votes = lineup.leader.member.stored.votes;
    // Each write to Corosync's keys `quorum.*` makes it read its configuration again, which would end a quorum that was given.
    let is_missing = !lineup.is_quorate();
    if is_missing && votes.waits_for_all {
        draft.ensure(Some(leader), "stop waiting for the other nodes", cancel_waiting(), QUORUM);
    }
    for (node, member) in lineup.nodes.iter().filter(|_| votes.qdevice.is_some()) {
        if is_missing || member.runs(Daemon::Corosync) != Some(true) {
            draft.run_on_named(node, format!("start the qdevice on {node}"), qdevice_unit("start"));
        }
    }
    if is_missing && votes.tie != TieRule::BothHalves && lineup.nodes.len() <= votes.expected(lineup.size()) / 2 {
        if votes.qdevice.is_some() {
            go_without_qdevice(draft, lineup);
        } else {
            let description = format!("expect only the votes of {}", lineup.names());
            draft.ensure(Some(leader), description, expect_votes(lineup.nodes.len()), QUORUM);
        }
    }
    draft.wait_for("until there is quorum", [QUORUM]);
    warn_of_second_quorum(draft, lineup);
}

/// Corosync expects the votes of a qdevice even while it gives none, so they are set to 0. An added vote would work too, but only
/// a loss of quorum removes that again, whereas a node that joins restores these numbers by itself.
fn go_without_qdevice(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    if lineup.leader.member.stored.votes.waits_for_all {
        // Without the vote, Corosync has begun to wait again. The next steps must see the quorum that the second request gives.
        draft.pause("for the vote of the qdevice", QDEVICE_DELAY / 3);
        draft.ensure(
            Some(lineup.leader.node),
            "if there is no quorum yet: stop waiting again",
            cancel_waiting(),
            QUORUM,
        );
        draft.pause("for quorum with that vote", QDEVICE_DELAY * 2 / 3);
    } else {
        draft.pause("for the vote of the qdevice", QDEVICE_DELAY);
    }
    for node in lineup.nodes.keys() {
        draft.ensure_on(node, "if there is no quorum yet: stop the qdevice", qdevice_unit("stop"), ENOUGH_VOTES);
        draft.ensure_on(
            node,
            "if there is no quorum yet: stop counting the qdevice",
            set_qdevice_votes(0),
            ENOUGH_VOTES,
        );
    }
    let description = format!("if there is no quorum yet: expect only the votes of {}", lineup.names());
    draft.ensure(Some(lineup.leader.node), description, expect_votes(lineup.nodes.len()), ENOUGH_VOTES);
    draft.note("if the qdevice gives no quorum, it is stopped until `cluster start`");
}

/// Nothing on the survivors can keep the dead nodes from forming a cluster of their own.
fn warn_of_second_quorum(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    if lineup.can_be_outlived() {
        let survivors = lineup.names();
        let message = format!("{} can get quorum without {survivors}, and serve old data", list(&lineup.absent));
        let fix = format!("power a repaired node on only while it can reach {survivors}");
        draft.remark(RemarkLevel::Warn, message, Fix::advice(fix));
    }
}
