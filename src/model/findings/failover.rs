//! DRBD under Pacemaker: mistakes that show only at the next failover.

use super::context::RuleContext;
use super::{RuleResult, critical, raise, unknown, warning};
use crate::model::{DrbdPolicies, Feed, Item, NodeName, Primitive, ReplicaSet, Text, Version};

/// The first version of Pacemaker that writes node states into the CIB as timestamps.
const TIMESTAMPS: Version = Version(2, 1, 7);

/// The first version of drbd-utils whose fence handlers read such timestamps.
const READS_TIMESTAMPS: Version = Version(9, 28, 0);

/// Whether a version is older than `limit`; `None`: unknown.
fn is_older(reported: Option<&Text>, limit: Version) -> Option<bool> {
    Some(Version::parse(reported?)? < limit)
}

/// Whether a fence-peer handler waits in vain with these versions of Pacemaker and drbd-utils; `None`: unknown.
pub(crate) fn handler_hangs(handler: &str, pacemaker: Option<&Text>, utils: Option<&Text>) -> Option<bool> {
    // A custom handler or a timeout avoids the problem.
    if !handler.starts_with("/usr/lib/drbd/crm-fence-peer") || handler.contains("--timeout") {
        return Some(false);
    }
    match (is_older(pacemaker, TIMESTAMPS), is_older(utils, READS_TIMESTAMPS)) {
        (Some(true), _) | (_, Some(false)) => Some(false),
        (Some(false), Some(true)) => Some(true),
        _ => None,
    }
}

/// DRBD fencing, where Pacemaker manages DRBD and fences nodes.
pub(super) fn drbd_fencing(context: &RuleContext<'_>) -> Vec<RuleResult> {
    let fences = context.status_options().is_some_and(|options| options.fencing_enabled == Some(true));
    if !fences || !context.manages_drbd() {
        return Vec::new();
    }
    context.state.replicas.iter().filter_map(|replica| check_resource(context, replica)).collect()
}

/// DRBD resources that are used by hand, beside a Pacemaker that has no storage.
pub(super) fn drbd_outside_pacemaker(context: &RuleContext<'_>) -> Vec<RuleResult> {
    // DRBD 9 promotes a copy by itself when one of these opens it.
    const OPENING_AGENTS: [&str; 4] = [":Filesystem", ":VirtualDomain", ":LVM-activate", ":iSCSILogicalUnit"];
    let may_use_drbd =
        |part: &Primitive| part.is_drbd() || OPENING_AGENTS.iter().any(|agent| part.agent.ends_with(agent));
    // Any promotable clone can be another agent for DRBD.
    let has_promotable = context.status().is_some_and(|status| status.resources.iter().any(Item::is_promotable));
    if !context.status_is_fresh() || has_promotable || context.primitives().any(may_use_drbd) {
        return Vec::new();
    }
    let results = context.state.replicas.iter().filter_map(|replica| {
        let (name, node) = (&replica.name, replica.primaries().next()?);
        let finding = warning(
            "drbd-unmanaged",
            name,
            format!("no failover for DRBD {name}: Primary on {node}, outside Pacemaker"),
        )
        .meaning("If this node is lost, Pacemaker neither promotes nor mounts the other copy")
        .help(format!("unmount its file system; then on {node}: drbdadm secondary {name}"))
        .help(format!("then add a promotable clone of ocf:linbit:drbd with drbd_resource={name}"))
        .help("and a Filesystem resource, colocated with the Promoted role and ordered after the promotion");
        Some(raise(context.with_evidence(Feed::Drbd, finding, [(node, "role:Primary".to_owned())])))
    });
    results.collect()
}

fn check_resource(context: &RuleContext<'_>, replica: &ReplicaSet) -> Option<RuleResult> {
    let unknown = |missing| Some(unknown("failover-hangs", &replica.name, missing));
    if replica.policies.is_empty() {
        return unknown("DRBD configuration unknown");
    }
    let pacemaker = context.status().and_then(|status| status.version.as_ref());
    for (node, policies) in &replica.policies {
        let Some(handler) = fence_handler(policies) else {
            // DRBD quorum replaces DRBD fencing.
            if policies.quorum.as_ref().is_some_and(|quorum| *quorum != "off") {
                continue;
            }
            return Some(unfenced_finding(context, replica, node, policies));
        };
        match handler_hangs(handler, pacemaker, context.version(node, "drbd-utils")) {
            Some(false) => {}
            Some(true) => return Some(hang_finding(context, replica, node, handler)),
            None => return unknown("versions of Pacemaker and drbd-utils unknown"),
        }
    }
    None
}

/// The handler that DRBD calls when the peer is lost; `None`: it calls none.
fn fence_handler(policies: &DrbdPolicies) -> Option<&str> {
    policies.fencing.as_ref().filter(|fencing| **fencing != "dont-care")?;
    policies.fence_peer.as_deref()
}

fn hang_finding(context: &RuleContext<'_>, replica: &ReplicaSet, node: &NodeName, handler: &str) -> RuleResult {
    let name = &replica.name;
    let title = format!("DRBD {name}: next failover will hang: drbd-utils too old for this Pacemaker");
    let finding = critical("failover-hangs", name, title)
        .meaning(
            "The fence-peer handler of drbd-utils before 9.28 cannot read the node states of Pacemaker 2.1.7 and \
             later. It never sees that the lost node was fenced: the promotion times out, and the service stays down \
             until that node is back",
        )
        .help(format!(
            "install drbd-utils 9.28 or later on all nodes; until then, in the resource file on all nodes: \
             fence-peer \"{handler} --timeout N\"; (N: duration of a fencing in seconds, plus 10)"
        ));
    raise(context.with_evidence(Feed::Drbd, finding, [(node, format!("fence-peer: {handler}"))]))
}

fn unfenced_finding(
    context: &RuleContext<'_>,
    replica: &ReplicaSet,
    node: &NodeName,
    policies: &DrbdPolicies,
) -> RuleResult {
    let name = &replica.name;
    let title = format!("DRBD {name}: fencing not configured: a failover can lose the last writes");
    let finding = warning("drbd-unfenced", name, title)
        .meaning("After a lost connection the older copy can be promoted, since DRBD does not mark it as Outdated")
        .help(format!(
            "in the resource file on all nodes: fencing resource-and-stonith, and the handlers crm-fence-peer and \
             crm-unfence-peer of drbd-utils; then on all nodes: drbdadm adjust {name}"
        ));
    let fencing = policies.fencing.as_deref().unwrap_or("dont-care");
    let handler = policies.fence_peer.as_deref().unwrap_or("none");
    raise(context.with_evidence(Feed::Drbd, finding, [(node, format!("fencing: {fencing}, fence-peer: {handler}"))]))
}
