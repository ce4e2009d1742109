//! A Primary that Pacemaker did not promote, or a mount that it did not make, as for a file system check or a restore.
//!
//! The agent cannot demote a device that is in use. Its stop fails too, and the node is fenced in the middle of that work.

use super::{ConnectedMember, PlanDraft, Situation};
use crate::action::stack_state::primaries;
use crate::model::fixes::quoted;
use crate::model::{DrbdName, NodeName, Role};
use crate::wire::Argv;

/// The DRBD resources that are Primary on a node without Pacemaker.
pub(super) fn outside_pacemaker<'a>(
    situation: Situation<'_>,
    node: &NodeName,
    member: ConnectedMember<'a>,
) -> Vec<&'a DrbdName> {
    primaries(member.view).filter(|name| !is_promoted(situation, node, member, name)).collect()
}

fn is_promoted(situation: Situation<'_>, node: &NodeName, member: ConnectedMember<'_>, name: &DrbdName) -> bool {
    let cib = member.stored.cib.as_ref().filter(|_| member.runs_pacemaker());
    let Some(managed) = cib.and_then(|cib| cib.drbd.get(name)) else { return false };
    let mut instances = situation.primitives().filter(|part| part.id == managed.primitive && part.on.contains(node));
    instances.any(|part| matches!(part.role, Role::Promoted | Role::Promoting | Role::Demoting))
}

pub(super) fn refuse(draft: &mut PlanDraft<'_>, name: &DrbdName, node: &NodeName) {
    let message = format!("{name} is Primary on {node} outside Pacemaker");
    draft.refuse(message, format!("end that work and unmount it; then on {node}: drbdadm secondary {}", quoted(name)));
}

/// Refuses a volume that Pacemaker has promoted, if it has more mounts than `Filesystem` resources run for it.
///
/// The number decides, because a configured directory can be a symbolic link. A volume without such a resource is mounted in a way
/// that hatui does not know.
pub(super) fn check_mounts(draft: &mut PlanDraft<'_>, node: &NodeName, member: ConnectedMember<'_>) {
    let situation = draft.situation;
    let Some(cib) = &member.stored.cib else { return };
    for (name, managed) in cib.drbd.iter().filter(|(_, managed)| !managed.filesystems.is_empty()) {
        let Some(copy) = member.stored.copies.get(name) else { continue };
        // While all services stop, the status can be newer than the list of mounts.
        let running = situation.primitives().filter(|part| cib.stop.stops_all || part.on.contains(node));
        let own: Vec<_> = running.filter_map(|part| managed.filesystems.get(&part.id)).collect();
        if copy.mounts.len() <= own.len() || !is_promoted(situation, node, member, name) {
            continue;
        }
        for mount in
            copy.mounts.iter().filter(|mount| !own.iter().any(|own| own.trim_end_matches('/') == mount.as_str()))
        {
            let unmount = Argv::new("umount").arg(mount.as_str());
            let message = format!("{name} is mounted at {mount} on {node} outside Pacemaker");
            draft.refuse(message, format!("end that work; then on {node}: {unmount}"));
        }
    }
}
