//! The nodes that are to run, and the start of their daemons in which no slow node is fenced.
//!
//! With quorum, Pacemaker fences each node that is no member of Corosync. So Corosync is complete before Pacemaker has quorum.

use std::collections::BTreeMap;

use super::databases::StartingDatabase;
use super::winner::{self, CibOwner};
use super::{ConnectedMember, Daemon, Expect, Members, PlanDraft, RemarkLevel, StackState, names, primaries};
use crate::action::expect::ExpectResult;
use crate::action::full_stop;
use crate::action::intent::Intent;
use crate::model::tools::outage::stored::StoredCib;
use crate::model::tools::outage::survival::{SURVIVAL_OPTION, Survival};
use crate::model::{DrbdName, Fix, NodeName, Remedy, fix, own};
use crate::situation::Situation;
use crate::situation::operands::StackTask;

/// What the plan begins with.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Outset {
    /// No Pacemaker has quorum.
    Cold,
    /// The cluster has quorum, and further nodes only join it.
    Active,
}

/// When the qdevice starts. Its vote can give quorum, and with that Pacemaker begins to act.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum QdeviceStart {
    WithCorosync,
    Later,
}

pub(super) struct Lineup<'a> {
    pub(super) nodes: BTreeMap<&'a NodeName, ConnectedMember<'a>>,
    /// The nodes on which only Corosync starts, for a moment: the others then neither wait for them nor fence them.
    pub(super) kept_out: BTreeMap<&'a NodeName, ConnectedMember<'a>>,
    /// The other members.
    pub(super) absent: Vec<&'a NodeName>,
    pub(super) outset: Outset,
    /// The node whose CIB all get.
    pub(super) leader: CibOwner<'a>,
    /// The nodes whose CIB must be set aside for that.
    pub(super) outranking: Vec<&'a NodeName>,
    /// The volumes that hatui has seen absent nodes take by `cluster survive`, of which these nodes know nothing.
    pub(super) taken_elsewhere: Vec<DrbdName>,
    /// The databases that this start promotes.
    pub(super) databases: Vec<StartingDatabase<'a>>,
}

impl<'a> Lineup<'a> {
    /// `None`: there are no nodes, or the plan is refused.
    pub(super) fn new(
        draft: &mut PlanDraft<'_>,
        members: &Members<'a>,
        mut nodes: BTreeMap<&'a NodeName, ConnectedMember<'a>>,
    ) -> Option<Self> {
        let situation = draft.situation;
        let is_active = members.is_active(situation);
        if let Some(missing) = situation.missing_stack_state() {
            draft.refuse(missing, Fix::advice("wait until it reports"));
        }
        for node in situation.unclean().into_iter().filter(|node| {
            is_active
                && nodes.get(node).is_some_and(|member| !member.runs_pacemaker())
                && situation.status().is_some_and(|status| status.dc.name().is_some())
        }) {
            let fix = fix!["wait for its fencing; or, if nothing runs there: ", own!["stonith", "confirm", node]];
            draft.remark(RemarkLevel::Raise, format!("the cluster would fence {node}: it is UNCLEAN"), fix);
        }
        let first = winner::choose(&CibOwner::all(&nodes), is_active)?;
        // A node that only joins a cluster at work is judged by the status, as any other action is.
        let is_whole = matches!(&draft.intent, Intent::Stack(StackTask::Start(named)) if named.is_empty());
        let releases = !is_active || first.cib.stop.stops_all || is_whole;
        let databases = if releases { StartingDatabase::all(situation, members, first) } else { Vec::new() };
        let old_primaries: Vec<_> = databases.iter().flat_map(|database| database.old_primaries(&nodes)).collect();
        let mut kept_out = BTreeMap::new();
        // Each node can be the old primary of another database. Then none can stay out.
        if nodes.keys().any(|node| !old_primaries.contains(node)) {
            kept_out.extend(old_primaries.into_iter().filter_map(|node| nodes.remove_entry(node)));
        }

        let owners = CibOwner::all(&nodes);
        let leader = winner::choose(&owners, is_active).filter(|_| !draft.is_refused())?;
        winner::warn_of_losers(draft, &owners, leader);
        let is_absent = |node: &&NodeName| !nodes.contains_key(node) && !kept_out.contains_key(node);
        Some(Self {
            absent: members.names.iter().copied().filter(is_absent).collect(),
            taken_elsewhere: taken_elsewhere(situation, leader.cib),
            nodes,
            kept_out,
            databases,
            outset: if is_active { Outset::Active } else { Outset::Cold },
            leader,
            outranking: winner::outranking(&owners, leader),
        })
    }

    pub(super) fn cib(&self) -> &'a StoredCib {
        self.leader.cib
    }

    pub(super) fn names(&self) -> String {
        names(self.nodes.keys().copied())
    }

    /// Whether these nodes form the cluster without some others.
    pub(super) fn is_partial(&self) -> bool {
        self.outset == Outset::Cold && !self.absent.is_empty()
    }

    /// Whether Pacemaker starts no service before this plan lets it.
    pub(super) fn is_at_rest(&self) -> bool {
        self.outset == Outset::Cold || self.cib().stop.stops_all
    }

    /// The nodes on which Corosync must run before Pacemaker starts.
    fn voters(&self) -> impl Iterator<Item = (&'a NodeName, ConnectedMember<'a>)> {
        let kept_out = self.kept_out.iter().filter(|_| self.outset == Outset::Cold);
        self.nodes.iter().chain(kept_out).map(|(node, member)| (*node, *member))
    }

    /// `cluster VERB` for these nodes.
    pub(super) fn survive(&self) -> Remedy {
        Remedy::on_nodes("survive", self.nodes.keys().map(|node| node.as_str()))
    }

    pub(super) fn membership(&self) -> Expect {
        Expect::Stack(StackState::Membership(self.nodes.keys().copied().cloned().collect()))
    }

    fn membership_of_voters(&self) -> Expect {
        Expect::Stack(StackState::Membership(self.voters().map(|(node, _)| node.clone()).collect()))
    }

    /// Whether Pacemaker is to start on a crashed copy that it could not stop.
    pub(super) fn has_copy_that_needs_quorum(&self) -> bool {
        let mut stopped = self.nodes.iter().filter(|(_, member)| !member.runs_pacemaker());
        stopped.any(|(node, _)| self.databases.iter().any(|database| database.needs_quorum_on(node)))
    }

    /// Whether survivors are given quorum before Pacemaker starts. Beside a node that stays out, they must have their own.
    pub(super) fn needs_quorum_first(&self) -> bool {
        self.kept_out.is_empty() && self.has_copy_that_needs_quorum()
    }

    /// Refuses a Primary that Pacemaker would find, and could not demote.
    pub(super) fn check_primaries(&self, draft: &mut PlanDraft<'_>) {
        let cib = self.cib();
        for (node, member) in self.nodes.iter().chain(&self.kept_out) {
            for name in primaries::outside_pacemaker(draft.situation, node, *member) {
                let Some(managed) = cib.drbd.get(name) else { continue };
                let is_mounted = member.stored.copies.get(name).is_none_or(|copy| copy.is_mounted);
                if cib.is_in_maintenance || cib.members.get(*node).is_some_and(|own| own.is_in_maintenance) {
                    let message =
                        format!("{name} is Primary on {node}: Pacemaker takes it over when the maintenance ends");
                    draft.remark(
                        RemarkLevel::Warn,
                        message,
                        Fix::advice("if it is in use by hand, end that work first"),
                    );
                } else if (managed.is_held() || (managed.is_forced() && managed.allows(node)))
                    && member.runs_pacemaker()
                    && !is_mounted
                {
                    // An interrupted `cluster survive` leaves this. The command fails if anything has the device open.
                    super::volume::demote(draft, name, node);
                } else {
                    primaries::refuse(draft, name, node);
                }
            }
        }
    }

    /// Starts Corosync on all nodes, and waits for their membership. Returns the nodes on which Pacemaker is to start then.
    pub(super) fn start_corosync(&self, draft: &mut PlanDraft<'_>, qdevice: QdeviceStart) -> Vec<&'a NodeName> {
        super::corosync_files::compare(draft, self);
        let mut nodes: Vec<_> = self.voters().collect();
        // The first node may act on its CIB before the others have joined.
        nodes.sort_by_key(|(node, _)| *node != self.leader.node);
        let restarted = self.stop_early_pacemakers(draft);
        for node in &self.outranking {
            let first = draft.steps.len();
            winner::set_aside(draft, node);
            super::boot::after_setting_aside(draft, self, node);
            draft.guard_from(first, &Expect::Stack(StackState::Pacemaker((*node).clone(), false)));
        }
        for (node, member) in nodes.iter().filter(|(_, member)| member.runs(Daemon::Corosync) != Some(true)) {
            draft.switch(Daemon::Corosync, node, *member, true);
            if let Some(step) = draft.steps.last_mut().filter(|_| qdevice == QdeviceStart::Later) {
                step.argv = Daemon::Corosync.start();
            }
        }
        let membership = self.membership_of_voters();
        nodes.retain(|(node, _)| self.nodes.contains_key(node));
        // A wait needs a step before it, also if Corosync has just started by itself.
        let is_forming = draft.steps.is_empty() && membership.holds(draft.situation) != ExpectResult::Yes;
        let lacks_daemon =
            |member: ConnectedMember<'_>| !member.runs_pacemaker() || super::votes::lacks_qdevice(member);
        if let Some((node, member)) = nodes.iter().find(|(_, member)| is_forming && lacks_daemon(*member)) {
            draft.switch(Daemon::Corosync, node, *member, true);
        }
        draft.wait_for(&format!("until {}", membership.description()), [membership]);
        nodes.retain(|(node, member)| restarted.contains(node) || !member.runs_pacemaker());
        nodes.into_iter().map(|(node, _)| node).collect()
    }

    /// Starts Pacemaker on these nodes, and waits until all have joined.
    pub(super) fn start_pacemaker(&self, draft: &mut PlanDraft<'_>, nodes: &[&'a NodeName]) {
        let first = draft.steps.len();
        for node in nodes {
            draft.switch(Daemon::Pacemaker, node, self.nodes[node], true);
        }
        draft.guard_from(first, &self.membership_of_voters());
        let joined: Vec<_> = self.nodes.keys().map(|node| Expect::Stack(StackState::Joined((*node).clone()))).collect();
        draft.wait_for("until the nodes have joined", joined.clone());
        draft.expected.extend(joined);
    }

    /// Stops Corosync on the nodes that stay out. The scheduler starts nothing while a member without Pacemaker awaits its probes.
    pub(super) fn dismiss_kept_out(&self, draft: &mut PlanDraft<'_>) {
        for (&node, &member) in &self.kept_out {
            if self.outset == Outset::Cold {
                draft.wait_for("until the nodes have joined", [Expect::NotUnclean(node.clone())]);
            } else if member.runs(Daemon::Corosync) == Some(false) {
                continue;
            }
            draft.switch(Daemon::Corosync, node, member, false);
            draft.wait_for(&format!("until {node} has left"), [Expect::Stack(StackState::Left(node.clone()))]);
        }
    }

    /// Stops each Pacemaker that would get quorum before all nodes have joined, or pass on the wrong CIB. Returns their nodes.
    fn stop_early_pacemakers(&self, draft: &mut PlanDraft<'_>) -> Vec<&'a NodeName> {
        let situation = draft.situation;
        let joiners = self.voters().filter(|(_, member)| member.runs(Daemon::Corosync) != Some(true));
        let joiners: Vec<_> = joiners.map(|(node, _)| node).collect();
        // Pacemaker fences a lost member that returns with Corosync alone.
        let has_lost_one =
            joiners.iter().any(|node| situation.member(node).is_some_and(|own| own.expected_up == Some(true)));
        let would_fence = self.outset == Outset::Cold && (joiners.len() > 1 || has_lost_one);
        let is_idle = !self.has_active_resources(draft);
        if would_fence && !is_idle {
            let message = "services run without quorum: with quorum, Pacemaker can fence the last node before it joins";
            draft.remark(RemarkLevel::Raise, message, fix!["to avoid that, first: ", own!["cluster", "stop"]]);
        }
        let mut stopped = Vec::new();
        for (&node, member) in self.nodes.iter().filter(|(_, member)| member.runs_pacemaker()) {
            if would_fence && is_idle {
                draft.note(format!("Pacemaker on {node} stops first: with quorum it would fence the last node"));
            } else if !self.outranking.contains(&node) {
                continue;
            }
            draft.switch(Daemon::Pacemaker, node, *member, false);
            draft.wait_for("until it has stopped", [Expect::Stack(StackState::Pacemaker(node.clone(), false))]);
            stopped.push(node);
        }
        stopped
    }

    /// Whether a resource runs on a node with Pacemaker. The status also shows those of lost nodes as started.
    fn has_active_resources(&self, draft: &PlanDraft<'_>) -> bool {
        let parts = draft.situation.primitives().filter(|part| draft.situation.is_fresh() && !part.is_fence_device());
        parts.flat_map(|part| &part.on).any(|node| self.nodes.get(node).is_some_and(|member| member.runs_pacemaker()))
    }

    /// Waits for a state, also at the beginning of a plan: a wait needs a step before it.
    pub(super) fn wait_for(&self, draft: &mut PlanDraft<'_>, state: StackState) {
        if draft.steps.is_empty() && state.check(draft.situation).is_err() {
            draft.switch(Daemon::Pacemaker, self.leader.node, self.leader.member, true);
        }
        draft.wait_long_for(state);
    }

    /// Ends hatui's stop of all services.
    pub(super) fn release_services(&self, draft: &mut PlanDraft<'_>) {
        let first = draft.steps.len();
        for step in full_stop::releasing(self.cib().stop) {
            draft.add_stop_step(step);
            if step == full_stop::StopStep::Unmark {
                draft.wait_for("until the stop has ended", [Expect::Stack(StackState::StopsAll(false))]);
            }
        }
        draft.guard_from(first, &self.membership());
    }
}

/// The last report of a dead node can have a record that is later than this CIB.
fn taken_elsewhere(situation: Situation<'_>, cib: &StoredCib) -> Vec<DrbdName> {
    let options = situation.cluster.views().values().flat_map(|view| &view.options).flat_map(|options| &options.value);
    let records = options.filter(|(name, _)| *name == SURVIVAL_OPTION).map(|(_, value)| Survival::parse(value));
    let known = cib.survival.as_ref().and_then(|survival| survival.at);
    let later = records
        .filter(|record| record.at > known && record.at.is_some_and(|at| at.secs() / 60 > cib.version.admin_epoch));
    later.flat_map(|record| record.copies.into_keys()).collect()
}
