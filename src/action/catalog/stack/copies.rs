//! Which copy is newest before a start, by the metadata on the disks.
//!
//! DRBD's agent waits only seconds for its peer, and an older copy need not know that it is older. So each such copy is marked
//! as Outdated first: then nothing promotes it before its resync.

use std::collections::BTreeSet;

use super::{Expect, Members, PlanDraft, RemarkLevel, StackState, list};
use crate::action::stack_state::primaries;
use crate::model::stored::{StoredCopy, StoredState};
use crate::model::{DiskState, DrbdName, NodeName, Relation, Text};
use crate::wire::Argv;

/// Why the metadata of a resource cannot be read on a node.
pub(super) fn unread<'a>(stored: &'a StoredState, name: &DrbdName) -> Option<&'a Text> {
    stored.unread.get(name).or_else(|| stored.unread.get(&DrbdName::new("all")))
}

/// `is_active`: the cluster has quorum, and the nodes only join it.
pub(super) fn protect_newest(
    draft: &mut PlanDraft<'_>,
    members: &Members<'_>,
    nodes: &BTreeSet<&NodeName>,
    is_active: bool,
) {
    for name in members.cib().iter().flat_map(|cib| cib.drbd.keys()) {
        let is_in_use = members.connected.values().any(|member| primaries(member.view).any(|own| own == name));
        for node in members.names.iter().filter(|_| !is_in_use) {
            let why = members
                .connected
                .get(node)
                .map_or(Some("not connected"), |member| unread(member.stored, name).map(Text::as_str));
            if let Some(why) = why {
                draft.remark(RemarkLevel::Raise, format!("{name}: {node} may have a newer copy: {why}"), "");
            }
        }
        let copies =
            members.connected.iter().filter_map(|(node, member)| Some((*node, member.stored.copies.get(name)?)));
        let copies: Vec<_> = copies.collect();
        let Some(newest) = newest(draft, name, &copies, is_active && is_in_use) else { continue };
        if !newest.iter().any(|node| nodes.contains(node)) {
            draft
                .refuse(format!("the newest copy of {name} is on {}", list(&newest)), "start all nodes: cluster start");
        }
        for (node, copy) in copies.iter().filter(|(node, _)| nodes.contains(node) && !newest.contains(node)) {
            // A connected copy has been compared already.
            let is_connected = draft.situation.replica(name).is_some_and(|replica| replica.replicates(node));
            if copy.has_disk(&DiskState::Consistent) && !is_connected && DrbdName::other_meaning(name).is_none() {
                let argv = Argv::new("drbdadm").args(["outdate", name.as_str()]);
                draft.ensure(
                    Some(node),
                    format!("mark the older copy of {name} on {node} as Outdated"),
                    argv,
                    Expect::Stack(StackState::Unobserved),
                );
            }
        }
    }
}

/// The nodes with all data of the others; `None`: there is none, or no copy at all.
fn newest<'a>(
    draft: &mut PlanDraft<'_>,
    name: &DrbdName,
    copies: &[(&'a NodeName, &StoredCopy)],
    is_served: bool,
) -> Option<Vec<&'a NodeName>> {
    let covers =
        |own: &StoredCopy, other: &StoredCopy| matches!(own.relation(other), Relation::Equal | Relation::AheadOf);
    let newest = copies.iter().filter(|(_, own)| copies.iter().all(|(_, other)| covers(own, other)));
    let newest: Vec<_> = newest.map(|(node, _)| *node).collect();
    if newest.is_empty() {
        let mut pairs = copies.iter().flat_map(|one| copies.iter().map(move |other| (one, other)));
        let ((a, own), (b, other)) =
            pairs.find(|((a, own), (b, other))| a != b && !covers(own, other) && !covers(other, own))?;
        let message = format!("{name} has no newest copy: {}", own.relation(other).explain(a, b));
        let (level, first) = if is_served {
            (RemarkLevel::Raise, "afterwards".to_owned())
        } else {
            (RemarkLevel::Refuse, format!("on both nodes: drbdadm up {name}; then"))
        };
        draft.remark(level, message, format!("{first}: drbd resolve {name} --keep NODE"));
        return None;
    }
    if newest.len() < copies.len() {
        draft.note(format!("{name}: the newest copy is on {}", list(&newest)));
    } else if copies.len() > 1 {
        draft.note(format!("{name}: the copies on {} are equally new", list(&newest)));
    }
    Some(newest)
}
