//! DRBD under Pacemaker: mistakes that show only at the next failover.

use super::context::RuleContext;
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, critical, raise, unknown, warning};
use crate::model::reports::connection::Feed;
use crate::model::state::replicas::ReplicaSet;
use crate::model::tools::drbd::replication::{DrbdPolicies, DrbdRole};
use crate::model::tools::known_agents::{AgentData, KnownAgent};
use crate::model::tools::pacemaker::member::NodeState;
use crate::model::tools::pacemaker::resource::{Item, Primitive, Role};
use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::{DrbdName, NodeName};
use crate::model::values::text::Text;
use crate::model::values::version::Version;

/// The first version of Pacemaker that writes node states into the CIB as timestamps.
const TIMESTAMPS: Version = Version(2, 1, 7);

/// The first version of drbd-utils whose fence handlers read such timestamps.
const READS_TIMESTAMPS: Version = Version(9, 28, 0);

/// Whether a version is older than `limit`; `None`: unknown.
fn is_older(reported: Option<&Text>, limit: Version) -> Option<bool> {
    Some(Version::parse(reported?)? < limit)
}

/// Whether a fence-peer handler waits in vain with these versions of Pacemaker and drbd-utils; `None`: unknown.
pub fn handler_hangs(handler: &str, pacemaker: Option<&Text>, utils: Option<&Text>) -> Option<bool> {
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
pub(super) fn drbd_fencing(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let fences = context.status_options().is_some_and(|options| options.fencing_enabled == Some(true));
    if !fences || !context.manages_drbd() {
        return Vec::new();
    }
    context.state.replicas.iter().filter_map(|replica| check_resource(context, replica)).collect()
}

/// DRBD resources that are used by hand, beside a Pacemaker that has no storage.
pub(super) fn drbd_outside_pacemaker(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    // DRBD 9 promotes a copy by itself when an agent opens it.
    let may_use_drbd =
        |part: &Primitive| part.is_drbd() || part.known_agent().and_then(KnownAgent::data) == Some(AgentData::Device);
    // Any promotable clone can be another agent for DRBD.
    let has_promotable = context.status().is_some_and(|status| status.resources.iter().any(Item::is_promotable));
    if !context.status_is_fresh() || has_promotable || context.primitives().any(may_use_drbd) {
        return Vec::new();
    }
    let results = context.state.replicas.iter().filter_map(|replica| {
        let (name, node) = (&replica.name, replica.primaries().next()?);
        let finding = outside_pacemaker(name, Some(node));
        Some(raise(context.with_evidence(Feed::Drbd, finding, [(node, "role:Primary".to_owned())])))
    });
    results.collect()
}

pub(super) fn outside_pacemaker(name: &DrbdName, primary: Option<&NodeName>) -> Finding {
    let role = primary.map_or_else(String::new, |node| format!("Primary on {node}, "));
    let then = if primary.is_some() { "then " } else { "" };
    warning(Rule::DrbdUnmanaged, name, format!("no failover for DRBD {name}: {role}outside Pacemaker"))
        .meaning("If this node is lost, Pacemaker neither promotes nor mounts the other copy")
        .steps(primary.map(|node| demotion(name, node)))
        .help(Fix::advice(format!("{then}add a promotable clone of ocf:linbit:drbd with drbd_resource={name}")))
        .help(Fix::advice(
            "and a Filesystem resource, colocated with the Promoted role and ordered after the promotion",
        ))
        .completable()
}

fn demotion(name: &DrbdName, node: &NodeName) -> Fix {
    fix![format!("if it is mounted, unmount it; then on {node}: "), argv!["drbdadm", "secondary", name]]
}

/// DRBD resources of Pacemaker whose real role on a node is not the one that it has recorded.
pub(super) fn promoted_by_hand(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    // Several Primaries have a finding of their own.
    let replicas = context.state.replicas.iter().filter(|replica| replica.primaries().count() <= 1);
    // During a promotion, DRBD can report the new role before Pacemaker does, so the rule has a delay.
    replicas.filter_map(|replica| role_difference(context, replica)).map(raise).collect()
}

fn role_difference(context: &RuleContext<'_>, replica: &ReplicaSet) -> Option<Finding> {
    let name = &replica.name;
    let agents = context.cluster.volume_agents();
    let is_agent = |part: &Primitive| agents.agent_of(name) == Some(&part.id);
    let mut clones = context.status().filter(|_| context.status_is_fresh())?.resources.iter();
    let clone = clones.find(|item| item.is_promotable() && item.primitives().any(is_agent))?;
    let instances: Vec<_> = clone.primitives().filter(|part| is_agent(part)).collect();
    if instances.iter().any(|part| part.pending.is_some() || part.failed == Some(true)) {
        return None;
    }

    let is_unmanaged = instances.iter().any(|part| part.managed == Some(false));
    let is_promoted = |node| instances.iter().any(|part| part.role != Role::Unpromoted && part.on.contains(node));
    let is_up =
        |node| matches!(context.node_state(node), NodeState::Online | NodeState::Standby | NodeState::Maintenance);
    let by_hand = replica.primaries().find(|node| is_up(node) && !is_promoted(node));
    // Where monitors run, they report a demotion themselves.
    let mut secondaries = replica.roles.iter().filter(|(_, role)| is_unmanaged && **role == DrbdRole::Secondary);
    let (node, role, record) = match by_hand {
        Some(node) => (node, "Primary", "not promoted by Pacemaker"),
        None => {
            (secondaries.find(|(node, _)| is_up(node) && is_promoted(node))?.0, "Secondary", "Promoted in Pacemaker")
        }
    };

    let title = format!("DRBD {name}: {role} on {node}, but {record}");
    let finding = warning(Rule::DrbdNotPromoted, Topic::from(name).on(node), title);
    let finding = if is_unmanaged {
        finding
            .meaning("Once Pacemaker manages it again, its monitor fails. If the device is mounted, the node is fenced")
            .help(fix!["before that, restore the roles, or: ", argv!["crm_resource", "--refresh", "-r", clone.id()]])
    } else {
        finding
            .meaning("Pacemaker cannot promote another copy. If its stop fails on a mounted device, it fences the node")
            .help(demotion(name, node))
    };
    Some(context.with_evidence(Feed::Drbd, finding, [(node, format!("role:{role}"))]))
}

fn check_resource(context: &RuleContext<'_>, replica: &ReplicaSet) -> Option<RuleOutcome> {
    let unknown = |missing| Some(unknown(Rule::FailoverHangs, &replica.name, missing));
    if replica.policies.is_empty() {
        return unknown("DRBD configuration unknown");
    }
    let pacemaker = context.status().and_then(|status| status.version.as_ref());
    for (node, policies) in &replica.policies {
        let Some(handler) = fence_handler(policies) else {
            // DRBD quorum replaces DRBD fencing.
            if policies.quorum.as_ref().is_some_and(|quorum| {
                *quorum != "off" || super::survival::explains_quorum_off(context, &replica.name, node)
            }) {
                continue;
            }
            return Some(unfenced_finding(context, replica, node, policies));
        };
        match handler_hangs(handler, pacemaker, context.cluster.version_on(node, "drbd-utils")) {
            Some(false) => {}
            Some(true) => {
                let evidence = [(node, format!("fence-peer: {handler}"))];
                return Some(raise(context.with_evidence(
                    Feed::Drbd,
                    hanging_handler(&replica.name, handler),
                    evidence,
                )));
            }
            None => return unknown("versions of Pacemaker and drbd-utils unknown"),
        }
    }
    None
}

/// The handler that DRBD calls when the peer is lost; `None`: it calls none.
pub(super) fn fence_handler(policies: &DrbdPolicies) -> Option<&str> {
    policies.fencing.as_ref().filter(|fencing| **fencing != "dont-care")?;
    policies.fence_peer.as_deref()
}

pub(super) fn hanging_handler(name: &DrbdName, handler: &str) -> Finding {
    let title = format!("DRBD {name}: next failover will hang: drbd-utils too old for this Pacemaker");
    critical(Rule::FailoverHangs, name, title)
        .meaning(
            "The fence-peer handler of drbd-utils before 9.28 cannot read the node states of Pacemaker 2.1.7 and \
             later. It never sees that the lost node was fenced: the promotion times out, and the service stays down \
             until that node is back",
        )
        .help(Fix::advice(format!(
            "install drbd-utils 9.28 or later on all nodes; until then, in the resource file on all nodes: \
             fence-peer \"{handler} --timeout N\"; (N: duration of a fencing in seconds, plus 10)"
        )))
}

fn unfenced_finding(
    context: &RuleContext<'_>,
    replica: &ReplicaSet,
    node: &NodeName,
    policies: &DrbdPolicies,
) -> RuleOutcome {
    let finding = without_drbd_fencing(&replica.name, context.cluster.version_on(node, "drbd").map(Text::as_str));
    let fencing = policies.fencing.as_deref().unwrap_or("dont-care");
    let handler = policies.fence_peer.as_deref().unwrap_or("none");
    raise(context.with_evidence(Feed::Drbd, finding, [(node, format!("fencing: {fencing}, fence-peer: {handler}"))]))
}

/// `module`: the version of DRBD, which decides the lines to add.
pub(super) fn without_drbd_fencing(name: &DrbdName, module: Option<&str>) -> Finding {
    let lines = match module.map(FenceHandlers::of_module) {
        Some(handlers) => format!("{} {{ fencing resource-and-stonith; }} {}", handlers.section, handlers.lines()),
        None => "fencing resource-and-stonith, and the handlers crm-fence-peer and crm-unfence-peer of drbd-utils"
            .to_owned(),
    };
    warning(
        Rule::DrbdUnfenced,
        name,
        format!("DRBD {name}: fencing not configured: a failover can lose the last writes"),
    )
    .meaning("After a lost connection the older copy can be promoted, since DRBD does not mark it as Outdated")
    .help(edit_resource_file(name, &lines))
    .completable()
}

pub(super) fn edit_resource_file(name: &DrbdName, lines: &str) -> Fix {
    fix![format!("in the resource file on all nodes: {lines}; then on all nodes: "), argv!["drbdadm", "adjust", name]]
}

/// How one major version of DRBD is configured to fence through Pacemaker.
pub struct FenceHandlers {
    /// The section of the option `fencing`.
    pub section: &'static str,
    pub unfence: &'static str,
    /// The end of the names of both scripts.
    pub suffix: &'static str,
}

impl FenceHandlers {
    pub fn of_module(version: &str) -> Self {
        if version.starts_with('9') {
            Self { section: "net", unfence: "unfence-peer", suffix: ".9.sh" }
        } else {
            Self { section: "disk", unfence: "after-resync-target", suffix: ".sh" }
        }
    }

    pub(super) fn lines(&self) -> String {
        let Self { unfence, suffix, .. } = self;
        format!(
            "handlers {{ fence-peer \"/usr/lib/drbd/crm-fence-peer{suffix}\"; {unfence} \"/usr/lib/drbd/crm-unfence-peer{suffix}\"; }}"
        )
    }
}
