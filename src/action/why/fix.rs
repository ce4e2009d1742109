//! What removes each cause.

use super::cause::reason;
use super::{Cause, Reason};
use crate::action::command::native::is_id;
use crate::model::findings::{ADD_FENCE_DEVICE, SHOW_HEALTH, START_MISSING};
use crate::model::{LeftoverKind, NodeName, NodeState, ResourceId, Restriction, RestrictionOrigin, Text};

/// A way to remove a cause.
struct Fix {
    /// What comes before the command; it ends with a space.
    lead: String,
    /// The same in hatui's palette.
    own: Option<String>,
    command: String,
}

impl Fix {
    fn run(command: impl Into<String>) -> Self {
        Self { lead: String::new(), own: None, command: command.into() }
    }

    fn after(self, lead: impl AsRef<str>) -> Self {
        Self { lead: format!("{} ", lead.as_ref()), ..self }
    }

    fn or_own(self, own: impl Into<String>) -> Self {
        Self { own: Some(own.into()), ..self }
    }
}

const AFTER_REPAIR: &str = "repair the cause, then:";

impl Reason {
    /// The command or the steps that remove the reason on a node; `None`: another node is only preferred, or it is unknown.
    pub fn fix(&self, node: &NodeName) -> Option<String> {
        self.way_out(node).map(|fix| fix.lead + &fix.command)
    }

    /// The same, with hatui's own command first.
    pub(crate) fn fix_in_hatui(&self, node: &NodeName) -> Option<String> {
        let Fix { lead, own, command } = self.way_out(node)?;
        let own = own.map_or_else(String::new, |own| format!(":{own}, or: "));
        let lead = if own.is_empty() { lead } else { lead.replace(": ", " ") };
        Some(format!("{lead}{own}{command}"))
    }

    fn way_out(&self, node: &NodeName) -> Option<Fix> {
        let id = &self.resource;
        let lift = |restriction: Restriction| Fix::run(restriction.fix(&RestrictionOrigin::Resource(id.clone())));
        // The failure can be on another node.
        let cleanup = || Fix::run(format!("crm_resource --cleanup -r {id}")).or_own(format!("resource cleanup {id}"));
        Some(match &self.cause {
            Cause::StopAll => Fix::run("crm_attribute -n stop-all-resources -D"),
            Cause::MaintenanceMode => {
                Fix::run("crm_attribute -n maintenance-mode -v false").or_own("property set maintenance-mode=false")
            }
            Cause::Stopped => lift(Restriction::Stopped).or_own(format!("resource start {id}")),
            Cause::NotToPromote => lift(Restriction::Unpromoted),
            Cause::Unmanaged => lift(Restriction::Unmanaged).or_own(format!("resource manage {id}")),
            Cause::Maintenance => lift(Restriction::Maintenance).or_own(format!("resource maintenance {id} off")),
            Cause::Default { name, .. } | Cause::Override { name, .. } => {
                let restriction = Restriction::ALL.into_iter().find(|restriction| *name == restriction.attribute())?;
                Fix::run(restriction.fix(&RestrictionOrigin::Defaults(id.clone())))
            }
            Cause::Blocked => cleanup(),
            Cause::OnFail { .. } => cleanup().after(AFTER_REPAIR),
            Cause::Failures { .. } => Fix::run(format!("crm_resource --cleanup -r {id} -N {node}"))
                .or_own(format!("resource cleanup {id} {node}")),
            // Only a refresh repeats a probe.
            Cause::HardFailure(failure) => refresh(id, &failure.node).after(AFTER_REPAIR),
            Cause::ActiveTwice(nodes) if nodes.contains(node) => {
                let others: Vec<_> = nodes.iter().filter(|other| *other != node).map(NodeName::as_str).collect();
                Fix::run(format!("crm_resource --force-stop -r {id} && crm_resource --refresh -r {id}"))
                    .after(format!("to keep it here, on {}:", others.join(" and ")))
            }
            Cause::Locked(locked) => refresh(id, locked),
            Cause::Promotion(cause) => return reason(id, (**cause).clone()).way_out(node),
            Cause::Follower { because, .. } => return because.way_out(node),
            Cause::With { with: other, .. }
            | Cause::SameAttribute { with: other, .. }
            | Cause::After { first: other, .. }
            | Cause::NoConnection(other) => Fix::run(format!("hatui why {other}")).after("find the cause:"),
            Cause::TooFewInstances { first, .. } => Fix::run(format!("bring more instances of {first} up")),
            Cause::NoPromotionScore => {
                Fix::run(format!("hatui logs {id}")).after("repair what its agent waits for, such as replication; see:")
            }
            Cause::Attribute { name, constraint, .. } => {
                Fix::run(format!("repair what sets {name} on {node}, or correct {constraint}"))
            }
            Cause::NodeHealth | Cause::NodeHealthYellow => Fix::run(SHOW_HEALTH),
            Cause::NoFenceDevice => Fix::run(ADD_FENCE_DEVICE),
            Cause::NoQuorum => Fix::run(START_MISSING),
            Cause::ShuttingDown => start_stack(node).after(format!("when it is down, on {node}:")),
            Cause::Node(state) => return of_node(*state, node),
            cause => return of_configuration(cause, id, node),
        })
    }
}

fn refresh(id: &ResourceId, node: &NodeName) -> Fix {
    Fix::run(format!("crm_resource --refresh -r {id} -N {node}"))
}

fn start_stack(node: &NodeName) -> Fix {
    Fix::run("systemctl start corosync pacemaker").after(format!("once it is up, on {node}:"))
}

fn of_node(state: NodeState, node: &NodeName) -> Option<Fix> {
    Some(match state {
        NodeState::Standby => Fix::run(format!("crm_standby -N {node} -D")).or_own(format!("node online {node}")),
        NodeState::StandbyOnFail => Fix::run(format!("crm_resource --cleanup -N {node}")).after(AFTER_REPAIR),
        NodeState::Maintenance => {
            Fix::run(format!("crm_attribute -N {node} -n maintenance -D")).or_own(format!("node ready {node}"))
        }
        NodeState::Offline | NodeState::OfflineStandby | NodeState::OfflineMaintenance => start_stack(node),
        NodeState::Pending => Fix::run("systemctl start pacemaker").after(format!("if it stays pending, on {node}:")),
        // For an UNCLEAN node, the answer names the steps of the fencing.
        _ => return None,
    })
}

/// The fix for what an administrator may have configured on purpose.
fn of_configuration(cause: &Cause, id: &ResourceId, node: &NodeName) -> Option<Fix> {
    let delete = |element: &str, constraint: &Text| {
        Fix::run(format!("cibadmin --delete --xpath \"//{element}[@id='{constraint}']\""))
    };
    let allow = |more: &str| {
        let location = format!("<rsc_location id='{id}-on-{node}' rsc='{id}' node='{node}' score='0'{more}/>");
        Fix::run(format!("cibadmin --create -o constraints --xml-text \"{location}\"")).after("to allow it there:")
    };
    let set = |name: &str, value: usize| Fix::run(format!("crm_resource -r {id} --meta -p {name} -v {value}"));
    Some(match cause {
        Cause::Ban { constraint, origin: Some(LeftoverKind::Ban | LeftoverKind::Lease), .. }
        | Cause::Prefers { constraint, origin: Some(LeftoverKind::Prefer | LeftoverKind::Lease), .. } => {
            delete("rsc_location", constraint).or_own(format!("resource clear {id}"))
        }
        Cause::Ban { origin: Some(LeftoverKind::DrbdHandler), .. } => {
            Fix::run("wait until all DRBD copies are UpToDate: its handler then removes the constraint")
        }
        Cause::Ban { constraint, .. } | Cause::Rule { constraint, .. } => {
            delete("rsc_location", constraint).after("if the constraint is not needed:")
        }
        Cause::Apart { constraint, .. } => {
            delete("rsc_colocation", constraint).after("if the constraint is not needed:")
        }
        Cause::Named { constraint } => {
            Fix::run(format!("cibadmin -Q --xpath \"//*[@id='{constraint}']\"")).after("check its other resources:")
        }
        Cause::NotEnabled => allow(""),
        Cause::Exclusive { .. } => allow(" resource-discovery='exclusive'"),
        Cause::Instances { limit } => set("clone-max", limit.saturating_add(1)).after("for one more:"),
        Cause::ZeroLimit(name) => set(name, 1),
        Cause::Ticket { ticket, .. } if is_id(ticket) => {
            Fix::run(format!("crm_ticket --ticket {ticket} --activate && crm_ticket --ticket {ticket} --grant --force"))
                .after(format!("booth ticket grant {ticket}; without booth, only if no other site has it:"))
        }
        Cause::Capacity { name, needed, used, .. } if is_id(name) => {
            Fix::run(format!("crm_attribute --utilization -N {node} -n {name} -v {}", used.saturating_add(*needed)))
                .after("move other resources away; only if the node has that much:")
        }
        _ => return None,
    })
}
