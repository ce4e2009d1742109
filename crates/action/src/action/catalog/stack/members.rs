//! The nodes of the cluster, with what runs on them and what they have on their disks.

use std::collections::{BTreeMap, BTreeSet};

use super::winner::{self, CibOwner};
use super::{Daemon, PlanDraft, Refusal, Situation, list};
use crate::model::tools::outage::stored::{StoredCib, StoredState};
use crate::model::{DrbdName, DrbdResource, Fix, NodeName, View, fix, own};
use crate::wire::Argv;

pub(super) const CIB_FOLDER: &str = "/var/lib/pacemaker/cib";

/// The members of the cluster, as far as they can be read.
pub(super) struct Members<'a> {
    pub(super) names: BTreeSet<&'a NodeName>,
    pub(super) connected: BTreeMap<&'a NodeName, ConnectedMember<'a>>,
}

#[derive(Clone, Copy)]
pub(super) struct ConnectedMember<'a> {
    pub(super) view: &'a View,
    pub(super) stored: &'a StoredState,
}

impl<'a> Members<'a> {
    pub(super) fn read(draft: &PlanDraft<'a>) -> Result<Self, Refusal> {
        let situation = draft.situation;
        let refusal = |message: String, fix: &str| Refusal::because(draft.intent.title(), message, Fix::advice(fix));
        let is_remote = |node: &NodeName| situation.member(node).is_some() && !situation.is_member(node);
        let mut connected = BTreeMap::new();
        for (node, view) in situation.cluster.connected().filter(|(node, _)| !is_remote(node)) {
            let stored = match situation.cluster.stored(node).map(|report| &report.state) {
                Some(Ok(stored)) => stored,
                Some(Err(why)) => {
                    let fix = "connect as root, or with --sudo and a rule for all commands";
                    return Err(refusal(format!("cannot read the disks of {node}: {why}"), fix));
                }
                None => return Err(refusal(format!("the disks of {node} are not read yet"), "wait until it reports")),
            };
            connected.insert(node, ConnectedMember { view, stored });
        }
        if connected.is_empty() {
            return Err(refusal("no node is connected".to_owned(), "power the nodes on"));
        }
        let mut members = Self { names: connected.keys().copied().collect(), connected };
        let winner = winner::choose(&CibOwner::all(&members.connected), members.is_active(situation));
        if let Some(cib) = winner.map(|owner| owner.cib).filter(|cib| !cib.members.is_empty()) {
            members.names = cib.members.keys().collect();
            members.connected.retain(|node, _| cib.members.contains_key(*node));
        }
        Ok(members)
    }

    /// The CIB in force on the nodes that run Pacemaker.
    pub(super) fn running_cib(&self) -> Option<&'a StoredCib> {
        let running = self.connected.values().filter(|member| member.runs_pacemaker());
        running.filter_map(|member| member.stored.cib.as_ref()).max_by_key(|cib| cib.version)
    }

    /// The nodes on which a daemon is known to run.
    pub(super) fn running(&self, daemon: Daemon) -> Vec<&'a NodeName> {
        self.connected.iter().filter(|(_, member)| member.runs(daemon) == Some(true)).map(|(node, _)| *node).collect()
    }

    /// Whether Pacemaker runs with quorum, so that other nodes only join it.
    pub(super) fn is_active(&self, situation: Situation<'_>) -> bool {
        situation.has_quorum() == Some(true) && !self.running(Daemon::Pacemaker).is_empty()
    }

    /// A node that the operator has named; `None`: it is refused.
    pub(super) fn named(&self, draft: &mut PlanDraft<'_>, node: &NodeName) -> Option<ConnectedMember<'a>> {
        if draft.situation.member(node).is_some() && !draft.situation.is_member(node) {
            draft.refuse(
                format!("{node} is a remote or guest node: it runs no cluster stack"),
                fix!["use ", own!["node", "standby", node], ", or ", own!["node", "online", node]],
            );
        } else if !self.names.contains(node) {
            draft.refuse(
                crate::situation::remark::no_such("node", node, self.names.iter().map(|name| name.as_str())),
                Fix::advice(format!("choose one of: {}", list(&Vec::from_iter(&self.names)))),
            );
        } else if !self.connected.contains_key(node) {
            draft.refuse(format!("{node} is not connected"), Fix::advice("power it on, or add it with --node"));
        }
        self.connected.get(node).copied()
    }
}

impl<'a> ConnectedMember<'a> {
    pub(super) fn runs_pacemaker(self) -> bool {
        self.runs(Daemon::Pacemaker) == Some(true)
    }

    /// The state of a DRBD resource; `None`: it is down.
    pub(super) fn drbd(self, name: &DrbdName) -> Option<&'a DrbdResource> {
        self.view.drbd.as_ref()?.value.resources.get(name)
    }

    /// A change of the CIB in the form that works here: on the file while Pacemaker is stopped.
    pub(super) fn on_cib(self, argv: Argv) -> Argv {
        if self.runs(Daemon::Pacemaker) == Some(false) {
            Argv::new("env").arg(format!("CIB_file={CIB_FOLDER}/cib.xml")).args(argv.as_slice())
        } else {
            argv
        }
    }

    pub(super) fn runs(self, daemon: Daemon) -> Option<bool> {
        match daemon {
            Daemon::Pacemaker => self.view.runs_pacemaker(),
            Daemon::Corosync => self.view.runs_corosync(),
        }
    }
}
