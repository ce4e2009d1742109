//! Standby of nodes.

use super::{
    ActionPlan, ConfigChange, Expect, Intent, NodeName, PlanDraft, Refusal, RemarkLevel, ResourceId, Undo,
    warn_of_copies,
};
use crate::model::{Fix, NodeState};
use crate::situation::operands::Switch;
use crate::situation::remark::RemarkMessage;

/// Puts nodes in standby, or ends that.
pub(super) fn standby(mut draft: PlanDraft<'_>, nodes: &[NodeName], on: Switch) -> Result<ActionPlan, Refusal> {
    let situation = draft.situation;
    let enable = on == Switch::On;
    draft.name = nodes.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
    draft.keys.extend(situation.disk_keys());
    if nodes.is_empty() {
        draft.refuse("no node given", Fix::advice("give a node"));
    }
    if !situation.is_fresh() {
        draft.refuse("no current Pacemaker status", Fix::advice("wait until a node reports"));
    }
    if situation.has_quorum() == Some(false) {
        let message = "no quorum: the cluster moves nothing, and the change may be lost when other nodes join";
        draft.refuse(message, Fix::advice("bring more nodes online"));
    }
    draft.require_dc();
    let options = situation.status().map(|status| &status.options);
    if enable && options.and_then(|options| options.maintenance_mode) == Some(true) {
        draft.warn("the cluster is in maintenance mode: nothing moves until it ends");
    }
    let mut switched = Vec::new();
    for node in nodes {
        let Some(member) = situation.member(node) else {
            draft.no_such_node(node);
            continue;
        };
        let state = member.state();
        if !enable && member.standby_on_fail == Some(true) {
            let message = format!("{node} is in standby after a failure (on-fail=standby)");
            draft.refuse(message, Fix::cleanup_node(node).after_repair_of_node(node));
        } else if enable == (member.standby == Some(true)) {
            draft.skip_operand(format!("{node} is {} in standby", if enable { "already" } else { "not" }));
            continue;
        }

        switched.push(node.clone());
        if enable && !state.is_up() {
            draft.warn(format!("{node} is {}: standby applies when it is back", state.word()));
        }
        if enable && state == NodeState::Maintenance {
            draft.warn(format!("{node} is in maintenance: its resources stay until it ends"));
        }
        if enable {
            warn_of_copies(&mut draft, node);
            warn_of_staying_resources(&mut draft, node);
        } else if state.is_up() {
            draft.check_return(node);
        }
    }
    let nodes = switched.as_slice();
    if enable {
        warn_of_last_copies(&mut draft, nodes);
        for node in situation.unclean() {
            let fix = format!("fence {node}, or check why its fencing does not finish");
            draft.remark(
                RemarkLevel::Warn,
                format!("{node} is UNCLEAN: recovery waits for its fencing"),
                Fix::advice(fix),
            );
        }
    }
    let remaining: Vec<&NodeName> =
        situation.available_nodes().into_iter().filter(|node| !nodes.contains(node)).collect();
    if enable && remaining.is_empty() {
        draft.remark(
            RemarkLevel::Raise,
            RemarkMessage::outage("no other node can run resources: all services stop"),
            Fix::advice("keep one node online"),
        );
    }
    let maintained = options.and_then(|options| options.maintenance_mode) == Some(true);
    let mut until = Vec::new();
    for node in nodes {
        // Managed resources must leave the node; unmanaged ones stay.
        let up = matches!(situation.state(node), Some(NodeState::Online | NodeState::StandbyOnFail));
        if enable && !maintained && up {
            let idle = Expect::Idle(node.clone());
            until.push(idle.clone());
            draft.expected.push(idle);
        }
        let standby = Expect::Standby(node.clone(), enable);
        until.push(standby.clone());
        draft.expected.push(standby.clone());
        let message = if enable { format!("put {node} in standby") } else { format!("end standby of {node}") };
        draft.change(message, ConfigChange::standby(node, enable), vec![standby]);
    }
    let all = crate::situation::operands::list(nodes);
    let (are, stay) = if nodes.len() == 1 { ("is", "stays") } else { ("are", "stay") };
    let leaves = if enable { format!("{all} {stay} in standby") } else { format!("{all} {stay} online") };
    draft.wait(
        if enable { format!("until {all} {are} idle") } else { format!("until {all} {are} out of standby") },
        until,
        leaves,
    );
    draft.request = draft.preview_request();
    let opposite = if enable { Switch::Off } else { Switch::On };
    draft.finish(Undo::By(Intent::Standby(switched, opposite)))
}

/// Warns about DRBD resources without an UpToDate copy outside these nodes. Each node alone may be harmless.
fn warn_of_last_copies(draft: &mut PlanDraft<'_>, nodes: &[NodeName]) {
    if nodes.len() < 2 {
        return;
    }
    let situation = draft.situation;
    for replica in &situation.cluster.state().replicas {
        for volume in &replica.volumes {
            if volume.up_to_date() > 0 && replica.without(volume, nodes).current.is_empty() {
                let message = format!("no UpToDate copy of {} would stay online", replica.name);
                draft.remark(RemarkLevel::Raise, message, Fix::advice("keep one node online"));
            }
        }
    }
}

/// Warns about resources that would stay on the node.
fn warn_of_staying_resources(draft: &mut PlanDraft<'_>, node: &NodeName) {
    let here = |primitive: &&crate::model::Primitive| primitive.on.contains(node);
    let ids = |matches: fn(&crate::model::Primitive) -> bool| {
        let mut ids: Vec<&ResourceId> = draft
            .situation
            .primitives()
            .filter(here)
            .filter(|part| matches(part))
            .map(|primitive| &primitive.id)
            .collect();
        ids.sort();
        ids.dedup();
        ids
    };
    let (blocked, unmanaged) = (ids(|part| part.blocked == Some(true)), ids(|part| part.managed == Some(false)));
    let cluster_maintenance = draft.situation.status().and_then(|status| status.options.maintenance_mode) == Some(true);
    if let Some(first) = blocked.first() {
        let message = format!("blocked, and would stay on {node}: {}", crate::situation::operands::list(&blocked));
        draft.remark(RemarkLevel::Warn, message, Fix::cleanup_after_repair(first));
    }
    if let Some(first) = unmanaged.first()
        && !cluster_maintenance
        && draft.situation.state(node) != Some(NodeState::Maintenance)
    {
        let message = format!("unmanaged, and would stay on {node}: {}", crate::situation::operands::list(&unmanaged));
        draft.remark(RemarkLevel::Warn, message, Fix::advice(format!("resource manage {first}")));
    }
}
