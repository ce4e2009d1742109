//! Whose CIB the cluster will have.
//!
//! When nodes meet, Pacemaker takes the CIB with the highest version, whoever brings it. A survivor that has died in turn has
//! the highest one, even if the other nodes have served since. Such a CIB is set aside before its node joins.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::members::CIB_FOLDER;
use super::{ConnectedMember, PlanDraft, RemarkLevel, list};
use crate::model::tools::cib::CibXml;
use crate::model::tools::outage::stored::{OwnQuorum, StoredCib, StoredVotes};
use crate::model::{Fix, NodeName};
use crate::wire::Argv;

/// What Pacemaker begins with where it has never run.
static EMPTY_CIB: LazyLock<StoredCib> = LazyLock::new(StoredCib::default);

#[derive(Clone, Copy)]
pub(super) struct CibOwner<'a> {
    pub(super) node: &'a NodeName,
    pub(super) member: ConnectedMember<'a>,
    pub(super) cib: &'a StoredCib,
}

impl<'a> CibOwner<'a> {
    pub(super) fn all(nodes: &BTreeMap<&'a NodeName, ConnectedMember<'a>>) -> Vec<Self> {
        let owners = nodes.iter().map(|(node, member)| Self {
            node,
            member: *member,
            cib: member.stored.cib.as_ref().unwrap_or(&EMPTY_CIB),
        });
        owners.collect()
    }

    pub(super) fn quorum_of(self, count: usize, nodes: usize) -> OwnQuorum {
        if self.cib.ignores_quorum { OwnQuorum::Yes } else { self.member.stored.votes.quorum_of(count, nodes) }
    }

    /// Whether this many nodes of a running cluster can go on without the others. `wait_for_all` binds only a start.
    pub(super) fn may_keep_quorum(self, count: usize, nodes: usize) -> bool {
        let votes = StoredVotes { waits_for_all: false, ..self.member.stored.votes };
        self.cib.ignores_quorum || votes.is_weighted || votes.quorum_of(count, nodes) != OwnQuorum::No
    }

    /// Whether its Pacemaker has run, with or without quorum, since hatui let the CIB of `top` outrank it.
    fn has_run_since(self, top: Self) -> bool {
        let parted = top.cib.survival.as_ref().and_then(|survival| survival.at).max(top.cib.version.raised_at());
        let is_outranked = self.cib.has_resources && self.cib.version.admin_epoch < top.cib.version.admin_epoch;
        is_outranked && parted.is_some() && self.cib.written > parted
    }

    /// Whether it has a copy with writes that the copy of `other` lacks.
    fn has_own_data(self, other: Self) -> bool {
        let theirs = &other.member.stored.copies;
        self.member.stored.copies.iter().any(|(name, own)| theirs.get(name).is_some_and(|copy| !copy.covers(own)))
    }
}

fn highest<'a>(owners: impl DoubleEndedIterator<Item = CibOwner<'a>>) -> Option<CibOwner<'a>> {
    owners.rev().max_by_key(|owner| (owner.cib.rank(), owner.member.runs_pacemaker()))
}

/// The node whose CIB all are to get. `is_active`: some of them run with quorum.
pub(super) fn choose<'a>(owners: &[CibOwner<'a>], is_active: bool) -> Option<CibOwner<'a>> {
    let top = highest(owners.iter().copied().filter(|owner| !is_active || owner.member.runs_pacemaker()))?;
    let rivals: Vec<_> = owners.iter().copied().filter(|owner| !is_active && owner.has_run_since(top)).collect();
    let size = top.cib.members.len().max(owners.len());
    let could_serve = top.quorum_of(rivals.len() + size - owners.len(), size) != OwnQuorum::No;
    // If only the survivor has written, the others have not served.
    let are_behind =
        rivals.iter().any(|rival| top.has_own_data(*rival)) && !rivals.iter().any(|rival| rival.has_own_data(top));
    highest(rivals.into_iter()).filter(|_| could_serve && !are_behind).or(Some(top))
}

/// The nodes whose CIB would replace that of the winner.
pub(super) fn outranking<'a>(owners: &[CibOwner<'a>], winner: CibOwner<'_>) -> Vec<&'a NodeName> {
    owners.iter().filter(|owner| owner.cib.rank() > winner.cib.rank()).map(|owner| owner.node).collect()
}

pub(super) fn lost_changes(nodes: &[&NodeName]) -> String {
    format!("changes of the configuration that only {} has are lost", list(nodes))
}

/// Says whose changes are overwritten. A node that only lags behind loses nothing.
pub(super) fn warn_of_losers(draft: &mut PlanDraft<'_>, owners: &[CibOwner<'_>], winner: CibOwner<'_>) {
    let differing = owners.iter().filter(|owner| owner.cib.has_resources && owner.cib.elements != winner.cib.elements);
    for owner in differing.filter(|owner| owner.cib.rank() <= winner.cib.rank()) {
        let is_outranked = owner.cib.version.admin_epoch < winner.cib.version.admin_epoch;
        let message = format!("{}: it gets the CIB of {}", lost_changes(&[owner.node]), winner.node);
        if owner.has_run_since(winner) {
            draft.remark(
                RemarkLevel::Warn,
                message,
                Fix::advice(format!("to compare them later, copy {CIB_FOLDER}/cib.xml there")),
            );
        } else if is_outranked || !owner.cib.elements.is_subset(&winner.cib.elements) {
            draft.note(message);
        }
    }
}

pub(super) fn set_aside(draft: &mut PlanDraft<'_>, node: &NodeName) {
    let message = format!("{}: its CIB is set aside as {CIB_FOLDER}.set-aside", lost_changes(&[node]));
    draft.remark(RemarkLevel::Raise, message, Fix::default());
    draft.run_on(node, format!("set the CIB of {node} aside"), set_aside_command());
}

/// Moves the whole folder: without `cib.xml`, Pacemaker would read the newest archived CIB.
pub(super) fn set_aside_command() -> Argv {
    Argv::new("mv").args(["-T", "--backup=numbered", CIB_FOLDER]).arg(format!("{CIB_FOLDER}.set-aside"))
}

/// An absent node can have been a survivor, with an `admin_epoch` that is unknown here. So the time decides: in minutes, since
/// Pacemaker has 31 bits for it.
pub(super) fn outrank_absent(draft: &mut PlanDraft<'_>, winner: CibOwner<'_>, absent: &[&NodeName]) {
    let minutes = draft.situation.cluster.forecasts().asked_at.map_or(0, |at| at.secs() / 60);
    let admin_epoch = winner.cib.version.admin_epoch.saturating_add(1).max(minutes);
    let xml = CibXml::new("cib").attribute("admin_epoch", &admin_epoch.to_string()).into_line();
    let argv = Argv::new("cibadmin").args(["--modify", "--xml-text", &xml]);
    draft.run_on(winner.node, "let this CIB outrank that of the other nodes", argv);
    draft.note(lost_changes(absent));
}
