//! A Primary that Pacemaker did not promote, as for a file system check or a restore.
//!
//! The agent cannot demote a device that is in use. Its stop fails too, and the node is fenced in the middle of that work.

use super::{ConnectedMember, PlanDraft, Situation};
use crate::action::stack_state::primaries;
use crate::model::{DrbdName, Fix, NodeName, Role, quoted};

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
    draft.refuse(
        message,
        Fix::advice(format!("end that work and unmount it; then on {node}: drbdadm secondary {}", quoted(name))),
    );
}
